// sim_log - writes the log of a simulated container, in CRI's format. Pure.
#pragma once
#include "cri/cri.pb-c.h"
#include "runtime/base/text.h"

// Adds a line for the start, the lines of the annotation `log`, and a line for the end, if any.
void sim_log_print(text_t *out, const Cri__ContainerStatus *status);
void sim_log_print_exit(text_t *out, int64_t wall_ms, int exit_code);
