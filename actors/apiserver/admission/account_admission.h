// account_admission - what service accounts give to pods and Secrets: the image pull secrets and
// the volume with a token of a pod's account; and the token of a Secret that is for one.
#pragma once
#include "actors/apiserver/decision/decide.h"

// Two admission plugins' `mutate`.
bool account_admit_pod(deciding_t *d);
bool account_admit_secret(deciding_t *d);
// Refuses a mirror pod that names an account or a Secret, and a pod with a Secret that its account
// does not allow (kubernetes.io/enforce-mountable-secrets).
bool account_check_pod(deciding_t *d);
