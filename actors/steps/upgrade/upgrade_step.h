// upgrade_step - does one step of an upgrade or an import on this machine.
// The kubelet, or a witness's upgrader, starts it as
//
//     troupe upgrade-step DATA UNTESTED -- STEP ARGUMENT…
//
// Its output is "ok" and lines, or "error" and the reason. One version calls the steps of another,
// so these never change. New steps go into steps.proto.
#pragma once
#include "runtime/base/why.h"

[[nodiscard]] err_t upgrade_step_run(int argc, char **argv, why_t *why); // argv[0] is the verb
