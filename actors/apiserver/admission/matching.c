#include "actors/apiserver/admission/matching.h"
#include "actors/apiserver/admission/authorizer.h"
#include "actors/apiserver/admission/plugins.h"
#include "actors/apiserver/admission/webhook_review.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/kinds/admission/admission_policy.h"
#include "runtime/api/selector.h"

// ---- the change ---------------------------------------------------------------------------------
bool change_is_internal(const deciding_t *d) {
    return *d->r->sub && !d->body_kind && kind_has_word("scale eviction binding", d->r->sub);
}

static const ProtobufCMessage *in_version(const deciding_t *d, const kind_t *k,
                                          ProtobufCMessage *obj) {
    const kind_t *answers = k;
    if (!obj || k == d->r->stored) return obj;
    if (k == d->r->asked) return decide_answer(d, obj, &answers);
    return custom_conversion(k) ? decide_convert(d, d->r->stored->version, k, obj)
                                : k->from_stored(d->arena, obj);
}

// The commit draws the same addresses from the same random numbers, and reports any failure.
static ProtobufCMessage *with_addresses(const deciding_t *d) {
    bool is_written = d->change == CHANGE_CREATE || d->change == CHANGE_UPDATE;
    if (!d->is_valid || !is_written || d->r->stored != &service_kind) return d->obj;
    deciding_t trial = *d;
    trial.out = &(decision_t){0};
    trial.obj = msg_dup(d->arena, d->obj);
    return decide_allocate(&trial, &(alloc_plan_t){0}) ? trial.obj : d->obj;
}

view_t view_in(const deciding_t *d, const kind_t *k) {
    if (d->body_kind) return (view_t){d->body_kind, d->obj, d->old, k};
    bool is_deleted = d->change == CHANGE_DELETE;
    return (view_t){k, is_deleted ? NULL : in_version(d, k, with_addresses(d)),
                    in_version(d, k, is_deleted ? d->obj : d->old), k};
}

bool view_replace(deciding_t *d, const view_t *view, ProtobufCMessage *changed) {
    if (!d->body_kind && view->kind != d->r->stored) {
        d->obj = decide_version_to_stored(d, view->kind, changed);
        return d->obj != NULL;
    }
    decide_defaults(d, view->kind, changed);
    d->obj = changed;
    return true;
}

change_resource_t change_resource(const deciding_t *d, const kind_t *k) {
    return d->r->via_bindings ? (change_resource_t){binding_kind.plural, ""}
                              : (change_resource_t){k->plural, d->r->sub};
}

// Webhooks and policies that are written for Kubernetes do not expect a removed version.
const kind_t *change_version(const deciding_t *d) {
    return kind_is_removed(d->r->asked) ? d->r->stored : d->r->asked;
}

// ---- rules --------------------------------------------------------------------------------------
static bool has_word(const char *const *words, size_t len, const char *word) {
    for (size_t i = 0; i < len; i++)
        if (streq(words[i], "*") || streq(words[i], word)) return true;
    return false;
}

// "pods", "pods/status", "pods/*", "*/status", "*/*", "*".
static bool names_resource(const char *rule, const char *plural, const char *sub) {
    const char *slash = strchr(rule, '/');
    size_t len = slash ? (size_t)(slash - rule) : strlen(rule);
    bool is_plural =
        (len == 1 && *rule == '*') || (strlen(plural) == len && strncmp(rule, plural, len) == 0);
    const char *rule_sub = slash ? slash + 1 : "";
    return is_plural && (streq(rule_sub, sub) || streq(rule_sub, "*"));
}

bool rule_matches(const deciding_t *d, const kind_t *k, const admission_rule_t *one) {
    const Admissionregistration__Rule *rule = one->rule;
    if (!rule || !has_word(one->operations, one->n_operations, change_operation(d)) ||
        !has_word(rule->apigroups, rule->n_apigroups, k->group) ||
        !has_word(rule->apiversions, rule->n_apiversions, k->version))
        return false;
    const char *scope = or_empty(rule->scope);
    if (*scope && !streq(scope, "*") && streq(scope, "Namespaced") != k->namespaced) return false;
    change_resource_t resource = change_resource(d, k);
    for (size_t i = 0; i < rule->n_resources; i++)
        if (names_resource(rule->resources[i], resource.plural, resource.sub)) return true;
    return false;
}

// Returns the next version of the same objects that is not the stored one. `*at` begins as 0.
static const kind_t *next_equivalent(const deciding_t *d, scheme_group_t *customs, size_t *at) {
    const kind_t *stored = d->r->stored, *k;
    bool is_custom = kind_is_custom(stored);
    while ((k = is_custom ? scheme_group_next(customs) : scheme_at(&scheme_compiled, (*at)++)))
        if (k->stored_as == stored && !kind_is_removed(k)) return k;
    return NULL;
}

const kind_t *matching_version(const deciding_t *d, const char *match_policy,
                               bool (*matches)(const deciding_t *d, const kind_t *k,
                                               const void *of),
                               const void *of) {
    const kind_t *asked = d->r->asked, *stored = d->r->stored;
    if (change_version(d) != asked && matches(d, stored, of)) return stored;
    if (matches(d, asked, of)) return asked;
    if (streq(or_empty(match_policy), "Exact")) return NULL;
    if (stored != asked && matches(d, stored, of)) return stored;
    scheme_group_t customs = scheme_group(d->world->scheme ? d->world->scheme : &scheme_compiled,
                                          stored->group, strlen(stored->group));
    size_t at = 0;
    for (const kind_t *k; (k = next_equivalent(d, &customs, &at));)
        if (k != asked && matches(d, k, of)) return k;
    return NULL;
}

// ---- selectors ----------------------------------------------------------------------------------
static bool selects(const deciding_t *d, const Meta__LabelSelector *wanted,
                    const ProtobufCMessage *obj) {
    const selector_t *selector;
    why_t why;
    if (!wanted || (!wanted->n_matchlabels && !wanted->n_matchexpressions)) return true;
    if (d->change == CHANGE_CONNECT && obj == d->obj) return false; // options have no labels
    if (selector_from_message(d->arena, wanted, &selector, &why)) return false; // refused when made
    return obj && selector_matches(selector, obj);
}

static bool selects_namespace(const deciding_t *d, const Meta__LabelSelector *wanted) {
    if (!wanted) return true;
    if (d->r->stored == &namespace_kind) return selects(d, wanted, d->obj);
    return !d->r->stored->namespaced ||
           selects(d, wanted, decide_find(d, &namespace_kind, "", d->r->ns));
}

bool labels_match(const deciding_t *d, const Meta__LabelSelector *namespaces,
                  const Meta__LabelSelector *objects) {
    bool is_selected = selects(d, objects, d->obj) || (d->old && selects(d, objects, d->old));
    return is_selected && selects_namespace(d, namespaces);
}

// ---- conditions ---------------------------------------------------------------------------------
static cel_value_t of_object(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj) {
    return cel_of_node(arena, obj ? object_tree(arena, k, obj) : NULL);
}

void about_change(const deciding_t *d, const view_t *view, cel_value_t ret[ABOUT_LEN]) {
    const text_t *json = webhook_review_about(d, view);
    node_t *request = NULL;
    why_t why;
    err_t err = node_parse_json(d->arena, json->at, json->len, CODEC_NODES_MAX, &request, &why);
    assert(!err); // we wrote it
    const ProtobufCMessage *ns =
        d->r->stored->namespaced ? decide_find(d, &namespace_kind, "", d->r->ns) : NULL;
    for (size_t i = 0; i < ABOUT_LEN; i++) ret[i] = (cel_value_t){.type = CEL_NULL};
    ret[ABOUT_OBJECT] = of_object(d->arena, view->kind, view->obj);
    ret[ABOUT_OLD_OBJECT] = of_object(d->arena, view->kind, view->old);
    ret[ABOUT_REQUEST] = cel_of_node(d->arena, request);
    ret[ABOUT_AUTHORIZER] = authorizer_of(d);
    ret[ABOUT_NAMESPACE] = of_object(d->arena, &namespace_kind, ns);
}

conditions_t conditions_check(arena_t *arena, match_condition_t *const *conditions, size_t len,
                              const cel_value_t about[ABOUT_LEN], const char **ret_why) {
    conditions_t result = CONDITIONS_HOLD;
    for (size_t i = 0; i < len; i++) {
        const cel_t *cel;
        cel_value_t value;
        why_t why;
        err_t err = cel_compile(arena, conditions[i]->expression, policy_variables, &cel, &why);
        if (!err) err = cel_eval(arena, cel, about, &value, &why);
        if (!err && value.type == CEL_BOOL && !value.is_true) return CONDITIONS_FAIL;
        if (!err && value.type == CEL_BOOL) continue;
        result = CONDITIONS_UNKNOWN;
        *ret_why = arena_printf(arena, "expression '%s' resulted in error: %s",
                                conditions[i]->expression, err ? why.text : "it is no boolean");
    }
    return result;
}
