// policy_types_plan - checks the expressions of a ValidatingAdmissionPolicy against the types of
// the kinds that it names. The results are warnings: the policy is in force whatever they say.
// Pure.
#pragma once
#include "k8s/admissionregistration_v1.pb-c.h"
#include "runtime/api/scheme.h"

enum { POLICY_TYPES_KINDS_MAX = 10 };

// Returns the policy's status.typeChecking. Rules with a wildcard are left out, and so are kinds
// after the first ten.
Admissionregistration__TypeChecking *
policy_types_plan(arena_t *arena, const scheme_t *scheme,
                  const Admissionregistration__ValidatingAdmissionPolicySpec *spec);

typedef struct {
    const char *names[POLICY_TYPES_KINDS_MAX + 1];
    size_t len;
} policy_definitions_t;
// Returns the CustomResourceDefinitions that the check needs. Some may not exist. `scheme` gives
// the plural of the kind of parameters.
policy_definitions_t
policy_types_definitions(arena_t *arena, const scheme_t *scheme,
                         const Admissionregistration__ValidatingAdmissionPolicySpec *spec);
