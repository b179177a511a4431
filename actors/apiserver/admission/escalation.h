// escalation - a user can grant only rights that the user has.
#pragma once
#include "actors/apiserver/decision/decide.h"

// An admission plugin's `mutate`: Kubernetes checks this before the object's other faults.
bool escalation_check(deciding_t *d);
