// admission_policy - what validating and mutating admission policies and their bindings share.
#pragma once
#include "runtime/api/kinds/admission/webhook.h"

typedef Admissionregistration__ParamKind param_kind_t;
typedef Admissionregistration__ParamRef param_ref_t;

// The variables of a policy's expressions. Ends with NULL.
extern const char *const policy_variables[];

void check_variable_name(field_errors_t *e, const path_t *path, const char *name);
void check_param_kind(field_errors_t *e, const path_t *path, const param_kind_t *kind);
void check_param_ref(field_errors_t *e, const path_t *path, const param_ref_t *ref);
// Checks the requests that a policy selects. `match` may be NULL, which is an error.
void check_match_constraints(field_errors_t *e, const path_t *path, const match_resources_t *match);
// Refuses the operation DELETE, which has no object to change. `match` may be NULL.
void check_mutable_operations(field_errors_t *e, const path_t *path,
                              const match_resources_t *match);

// Return the cells of tables. The argument may be NULL.
const char *param_kind_text(arena_t *arena, const param_kind_t *kind);
const char *param_ref_text(arena_t *arena, const param_ref_t *ref);
