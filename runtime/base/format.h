// format - vsnprintf with a fast path for the conversions that names and keys use.
//
// The C library needs about 900 instructions to begin a call, and a request makes twenty calls.
#pragma once
#include "runtime/base/check.h"
#include <stdarg.h>

// Has the same arguments and results as vsnprintf.
int format_print(char *to, size_t room, const char *fmt, va_list args) PRINTF_LIKE(3, 0);
