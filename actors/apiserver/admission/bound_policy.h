// bound_policy - finds out whether an admission policy with one of its bindings applies to a
// change, and with which parameters and variables. It serves validating and mutating policies.
// Pure.
#pragma once
#include "actors/apiserver/admission/matching.h"
#include "runtime/api/kinds/admission/admission_policy.h"

typedef struct {
    const match_resources_t *constraints, *resources; // the policy's and the binding's
    const param_kind_t *param_kind;
    const param_ref_t *param_ref;
    match_condition_t *const *conditions;
    size_t conditions_len;
    Admissionregistration__Variable *const *variables;
    size_t variables_len;
    bool ignores_faults; // failurePolicy: Ignore
} bound_policy_t;
#define BOUND_POLICY(policy, binding)                                                     \
    ((bound_policy_t){(policy)->spec->matchconstraints, (binding)->spec->matchresources,  \
                      (policy)->spec->paramkind, (binding)->spec->paramref,               \
                      (policy)->spec->matchconditions, (policy)->spec->n_matchconditions, \
                      (policy)->spec->variables, (policy)->spec->n_variables,             \
                      streq(or_empty((policy)->spec->failurepolicy), "Ignore")})

// Returns true for changes of policies and bindings: else a policy could prevent its own removal.
// So it does for the first objects, which the server needs before it accepts that removal.
// And it does for the Service of DNS: the pod of a webhook waits for that one.
// So it does when a rotation writes its Lease, and when the controller writes an operation.
bool policy_is_exempt(const deciding_t *d);

typedef struct {
    const cel_value_t *at; // the policy runs once for each; a policy without parameters has null
    size_t len;            // 0 also if the rules and selectors do not match
    const char *fault;     // NULL: none
} policy_params_t;
policy_params_t policy_params(const deciding_t *d, const bound_policy_t *bound);

typedef struct {
    view_t view;
    cel_value_t about[ABOUT_LEN];
} policy_run_t;
// Returns whether the policy applies to the change as it is now. If a condition has no value, it
// returns false and sets *ret_fault.
bool policy_begin(const deciding_t *d, const bound_policy_t *bound, cel_value_t params,
                  policy_run_t *ret_run, const char **ret_fault);
// Brings the run up to date after the object has changed.
void policy_refresh(const deciding_t *d, const bound_policy_t *bound, policy_run_t *run);
// A failure is returned as a value of the type CEL_ERROR.
cel_value_t policy_evaluate(arena_t *arena, const char *expression,
                            const cel_value_t about[ABOUT_LEN]);
