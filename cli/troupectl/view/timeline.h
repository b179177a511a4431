// timeline - the faults of an experiment along its time, a line for each fault. Pure.
#pragma once
#include "runtime/base/text.h"
#include "troupe/experiments.pb-c.h"

enum { TIMELINE_COLUMNS = 60 };

// Appends nothing when no fault was caused.
//   no-scheduler |▒   ▒      ▒      |    ▒ the fault, ░ until the cluster has recovered, ! it has
//   not
void timeline_print(const Experiments__Experiment *x, text_t *out);
