// chaos_pods - performs `troupectl chaos FAULT pods/…`.
#pragma once
#include "cli/troupectl/ctl.h"

// Gives the fault to the pods of each target. Returns the exit code.
int chaos_pods_inject(ctl_t *ctl, const Actor__FaultRule *rule, const char *const *targets,
                      size_t len);
// Adds the name of each pod that a selector among the command's words matches to these words.
void chaos_pods_add_names(ctl_t *ctl);
