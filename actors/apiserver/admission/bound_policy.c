#include "actors/apiserver/admission/bound_policy.h"
#include "actors/shared/operations/command_lease.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/selector.h"

typedef Admissionregistration__NamedRuleWithOperations named_rule_t;

// ---- which changes ------------------------------------------------------------------------------
static bool any_named(const deciding_t *d, const kind_t *k, named_rule_t *const *rules,
                      size_t len) {
    for (size_t i = 0; i < len; i++) {
        bool is_named = rules[i]->n_resourcenames == 0;
        for (size_t j = 0; j < rules[i]->n_resourcenames; j++)
            is_named |= streq(rules[i]->resourcenames[j], d->r->name);
        if (is_named && rules[i]->rulewithoperations &&
            rule_matches(d, k, rules[i]->rulewithoperations))
            return true;
    }
    return false;
}

// A binding without rules of its own takes those of its policy.
static bool rules_match(const deciding_t *d, const kind_t *k, const void *of) {
    const match_resources_t *match = of;
    return !match->n_resourcerules || any_named(d, k, match->resourcerules, match->n_resourcerules);
}

static bool rules_exclude(const deciding_t *d, const kind_t *k, const void *of) {
    const match_resources_t *match = of;
    return any_named(d, k, match->excluderesourcerules, match->n_excluderesourcerules);
}

// NULL: they do not concern this change.
static const kind_t *version_for(const deciding_t *d, const match_resources_t *match) {
    if (!match) return change_version(d);
    const kind_t *k = matching_version(d, match->matchpolicy, rules_match, match);
    if (k && match->n_excluderesourcerules &&
        matching_version(d, match->matchpolicy, rules_exclude, match))
        return NULL;
    return k && labels_match(d, match->namespaceselector, match->objectselector) ? k : NULL;
}

static const kind_t *version_for_both(const deciding_t *d, const bound_policy_t *bound) {
    const kind_t *k = version_for(d, bound->constraints);
    return k && version_for(d, bound->resources) ? k : NULL;
}

// The rotation of a stolen key must work while the pod of a webhook is down.
static bool is_lease_of_command(const deciding_t *d) {
    return d->r->stored == &lease_kind && identity_is_role(&d->r->who, "cli") &&
           streq(or_empty(d->r->ns), COMMAND_LEASE_NAMESPACE) &&
           has_prefix(or_empty(d->r->name), ROTATION_LEASE_PREFIX);
}

// A move may have stopped the pod of a webhook, and must be able to end.
static bool is_progress_of_operation(const deciding_t *d) {
    return streq(d->r->stored->group, OPERATION_GROUP) &&
           identity_is_role(&d->r->who, "controllers");
}

static ProtobufCMessage *without_backup_notes(arena_t *arena, const ProtobufCMessage *volume) {
    Core__PersistentVolume *rest = msg_dup(arena, volume);
    Meta__ObjectMeta *meta = rest->metadata;
    const size_t len = meta->n_annotations;
    meta->n_annotations = meta->n_managedfields = 0;
    for (size_t i = 0; i < len; i++)
        if (!has_prefix(or_empty(meta->annotations[i]->key), BACKUP_OPT_OUT_KEY))
            meta->annotations[meta->n_annotations++] = meta->annotations[i];
    return &rest->base;
}

// A backup notes its outcome on each volume, also while the pod of a webhook is down.
static bool is_note_of_backup(const deciding_t *d) {
    return d->r->stored == &persistentvolume_kind && d->old && d->obj &&
           identity_is_role(&d->r->who, "controllers") &&
           msg_equal(without_backup_notes(d->arena, d->old),
                     without_backup_notes(d->arena, d->obj));
}

bool policy_is_exempt(const deciding_t *d) {
    const kind_t *k = d->r->stored;
    return k == &validatingadmissionpolicy_kind || k == &validatingadmissionpolicybinding_kind ||
           k == &mutatingadmissionpolicy_kind || k == &mutatingadmissionpolicybinding_kind ||
           change_is_internal(d) || d->r->is_first || is_lease_of_command(d) ||
           is_progress_of_operation(d) || is_note_of_backup(d) ||
           ((k == &service_kind || k == &endpoints_kind) && identity_is_role(&d->r->who, "dns"));
}

// ---- parameters ---------------------------------------------------------------------------------
static found_t select_objects(const deciding_t *d, found_t all, const Meta__LabelSelector *wanted) {
    const ProtobufCMessage **at = ARENA_ARRAY(d->arena, const ProtobufCMessage *, all.len + 1);
    const selector_t *selector;
    why_t why;
    found_t found = {at, 0};
    if (selector_from_message(d->arena, wanted, &selector, &why)) return found;
    for (size_t i = 0; i < all.len; i++)
        if (selector_matches(selector, all.at[i])) at[found.len++] = all.at[i];
    return found;
}

static found_t find_params(const deciding_t *d, const kind_t *k, const param_ref_t *ref) {
    const char *ns = !k->namespaced ? "" : !is_empty(ref->namespace_) ? ref->namespace_ : d->r->ns;
    if (is_empty(ref->name))
        return ref->selector ? select_objects(d, decide_list(d, k, ns), ref->selector)
                             : (found_t){0};
    const ProtobufCMessage **one = ARENA_ARRAY(d->arena, const ProtobufCMessage *, 1);
    *one = decide_find(d, k, ns, ref->name);
    return (found_t){one, *one != NULL};
}

policy_params_t policy_params(const deciding_t *d, const bound_policy_t *bound) {
    static const cel_value_t none = {.type = CEL_NULL};
    const param_kind_t *kind = bound->param_kind;
    const param_ref_t *ref = bound->param_ref;
    if (!version_for_both(d, bound)) return (policy_params_t){0};
    if (!kind) return (policy_params_t){&none, 1};
    const kind_t *k = scheme_by_api_version(d->world->scheme ? d->world->scheme : &scheme_compiled,
                                            or_empty(kind->apiversion), or_empty(kind->kind));
    if (!k || !k->plural)
        return (policy_params_t){
            .fault = "failed to configure policy: failed to find resource referenced by paramKind"};
    if (!ref) return (policy_params_t){&none, 1};
    found_t found = find_params(d, kind_stored(k), ref);
    if (!found.len && !streq(or_empty(ref->parameternotfoundaction), "Allow"))
        return (policy_params_t){
            .fault = "failed to configure binding: no params found for policy binding with `Deny` "
                     "parameterNotFoundAction"};
    cel_value_t *values = ARENA_ARRAY(d->arena, cel_value_t, found.len + 1);
    for (size_t i = 0; i < found.len; i++) {
        const ProtobufCMessage *obj = found.at[i] ? decide_served(d, k, found.at[i]) : NULL;
        if (found.at[i] && !obj)
            return (policy_params_t){
                .fault = "failed to configure binding: the conversion webhook of paramKind failed"};
        values[i] = cel_of_node(d->arena, obj ? object_tree(d->arena, k, obj) : NULL);
    }
    return (policy_params_t){values, found.len};
}

// ---- expressions --------------------------------------------------------------------------------
cel_value_t policy_evaluate(arena_t *arena, const char *expression,
                            const cel_value_t about[ABOUT_LEN]) {
    const cel_t *cel;
    cel_value_t value;
    why_t why;
    err_t err = cel_compile_mutation(arena, or_empty(expression), policy_variables, &cel, &why);
    if (!err) err = cel_eval(arena, cel, about, &value, &why);
    if (!err) return value;
    const char *text = arena_strdup(arena, why.text);
    return (cel_value_t){.type = CEL_ERROR, .text = text, .len = strlen(text)};
}

// The error of a variable counts only where the variable is used.
static void set_variables(arena_t *arena, const bound_policy_t *bound,
                          cel_value_t about[ABOUT_LEN]) {
    size_t len = bound->variables_len;
    const char **names = ARENA_ARRAY(arena, const char *, len + 1);
    cel_value_t *values = ARENA_ARRAY(arena, cel_value_t, len + 1);
    for (size_t i = 0; i < len; i++) {
        about[ABOUT_VARIABLES] = cel_map(arena, names, values, i); // those before it
        names[i] = or_empty(bound->variables[i]->name);
        values[i] = policy_evaluate(arena, bound->variables[i]->expression, about);
    }
    about[ABOUT_VARIABLES] = cel_map(arena, names, values, len);
}

static void look_at(const deciding_t *d, const kind_t *k, cel_value_t params, policy_run_t *run) {
    run->view = view_in(d, k);
    about_change(d, &run->view, run->about);
    run->about[ABOUT_PARAMS] = params;
}

bool policy_begin(const deciding_t *d, const bound_policy_t *bound, cel_value_t params,
                  policy_run_t *ret_run, const char **ret_fault) {
    const kind_t *k = version_for_both(d, bound);
    const char *why = NULL;
    if (!k) return false;
    look_at(d, k, params, ret_run);
    conditions_t conditions =
        conditions_check(d->arena, bound->conditions, bound->conditions_len, ret_run->about, &why);
    if (conditions == CONDITIONS_UNKNOWN) *ret_fault = why;
    if (conditions == CONDITIONS_HOLD) set_variables(d->arena, bound, ret_run->about);
    return conditions == CONDITIONS_HOLD;
}

void policy_refresh(const deciding_t *d, const bound_policy_t *bound, policy_run_t *run) {
    look_at(d, run->view.resource, run->about[ABOUT_PARAMS], run);
    set_variables(d->arena, bound, run->about);
}
