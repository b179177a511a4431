// budget_unwind - unwinds the stack and runs the CLEANUP attributes on the way. Private to
// budget.c.
#pragma once
#include <stdbool.h>

// Calls work(arg). Returns false if that called budget_unwind.
bool budget_catch(void (*work)(void *arg), void *arg);
__attribute__((noreturn)) void budget_unwind(void);
