// set_up_verb - `troupe backup --set-up`: tries a location, and makes it that of the cluster.
#pragma once
#include "runtime/base/why.h"

// Both take the words of `troupe backup`.
bool set_up_verb_is_typed(int argc, char **argv);
err_t set_up_verb_run(int argc, char **argv, why_t *why) MUST_USE;
