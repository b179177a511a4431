// matching - which webhooks and policies concern a change: their rules, selectors and conditions.
// Pure.
#pragma once
#include "actors/apiserver/decision/decide.h"
#include "runtime/api/cel/cel.h"
#include "runtime/api/kinds/admission/webhook.h"

// A change as one version of the kind shows it. What is deleted is `old`; NULL: none.
typedef struct {
    const kind_t *kind;
    const ProtobufCMessage *obj, *old;
    const kind_t *resource; // differs from `kind` for the body of a subresource
} view_t;
view_t view_in(const deciding_t *d, const kind_t *k);
// Makes `changed`, which has the view's version, the object of the change. False: refused.
bool view_replace(deciding_t *d, const view_t *view, ProtobufCMessage *changed);

// Returns the resource and subresource by which rules name the change.
typedef struct {
    const char *plural, *sub;
} change_resource_t;
change_resource_t change_resource(const deciding_t *d, const kind_t *k);

// Returns the version that admission takes for the asked one: the current one for a removed one.
const kind_t *change_version(const deciding_t *d);

// Returns whether the change follows from a body that was checked in its place (bodies.h).
bool change_is_internal(const deciding_t *d);
bool rule_matches(const deciding_t *d, const kind_t *k, const admission_rule_t *rule);
bool labels_match(const deciding_t *d, const Meta__LabelSelector *namespaces,
                  const Meta__LabelSelector *objects);
// Returns the first version in which `matches` holds: change_version, that of the request, or
// where an equivalent is wanted, the stored one and then any other. NULL: none.
const kind_t *matching_version(const deciding_t *d, const char *match_policy,
                               bool (*matches)(const deciding_t *d, const kind_t *k,
                                               const void *of),
                               const void *of);

// ---- conditions ---------------------------------------------------------------------------------
// What expressions about a change may use, in the order of policy_variables.
enum {
    ABOUT_OBJECT,
    ABOUT_OLD_OBJECT,
    ABOUT_REQUEST,
    ABOUT_AUTHORIZER,
    ABOUT_NAMESPACE,
    ABOUT_PARAMS,
    ABOUT_VARIABLES,
    ABOUT_LEN
};
void about_change(const deciding_t *d, const view_t *view, cel_value_t ret[ABOUT_LEN]);

typedef enum { CONDITIONS_HOLD, CONDITIONS_FAIL, CONDITIONS_UNKNOWN } conditions_t;
// UNKNOWN: none says no, and one has no value; `ret_why` tells.
conditions_t conditions_check(arena_t *arena, match_condition_t *const *conditions, size_t len,
                              const cel_value_t about[ABOUT_LEN], const char **ret_why);
