// policy_types_plan - checks the expressions of a ValidatingAdmissionPolicy against the types of
// the kinds that it names. The results are warnings: the policy is in force whatever they say.
// Pure.
#pragma once
#include "k8s/admissionregistration_v1.pb-c.h"
#include "runtime/api/scheme.h"

// Returns the policy's status.typeChecking. Rules with a wildcard are left out, and so are kinds
// after the first ten.
Admissionregistration__TypeChecking *
policy_types_plan(arena_t *arena, const scheme_t *scheme,
                  const Admissionregistration__ValidatingAdmissionPolicySpec *spec);
