// mutating_policies - MutatingAdmissionPolicy: changes objects by expressions in CEL.
//
//     policies ─► mutating webhooks ─► policies with IfNeeded whose result has been changed since
#include "actors/apiserver/admission/admission.h"
#include "actors/apiserver/admission/bound_policy.h"
#include "actors/apiserver/admission/plugins.h"
#include "runtime/api/apply/configuration.h"
#include "runtime/api/patch/patch.h"
#include "runtime/base/budget.h"

typedef Admissionregistration__MutatingAdmissionPolicy mutating_policy_t;
typedef Admissionregistration__MutatingAdmissionPolicyBinding mutating_binding_t;

typedef struct {
    const mutating_policy_t *policy;
    const mutating_binding_t *binding;
    const ProtobufCMessage *result; // the object after its first run; NULL: it runs only once
} mutator_t;

// Returns false if the request is refused.
static bool handle_fault(deciding_t *d, const mutator_t *m, const char *fault) {
    if (BOUND_POLICY(m->policy, m->binding).ignores_faults) return true;
    const char *text = arena_printf(d->arena, "policy '%s' with binding '%s' denied request: %s",
                                    m->policy->metadata->name, m->binding->metadata->name, fault);
    Meta__Status *status =
        status_forbidden(d->arena, d->r->asked->group, d->r->asked->plural, d->r->name, text);
    status->reason = "Invalid";
    status->message = text;
    return decide_fail(d, status);
}

// ---- one mutation -------------------------------------------------------------------------------
// A patch whose operation "test" fails changes nothing.
static err_t apply_json_patch(arena_t *arena, const view_t *view, const node_t *operations,
                              ProtobufCMessage **ret_changed, why_t *why) {
    text_t json = {.arena = arena};
    node_write_json(operations, &json);
    err_t err = patch_json(arena, view->kind, view->obj, (bytes_t){(uint8_t *)json.at, json.len},
                           PATCH_WORDS_WITH_FIELD, ret_changed, why);
    return err == ERR_INVALID && has_suffix(why->text, PATCH_TEST_FAILED) ? ERR_OK : err;
}

// Leaves *ret_changed as it is if nothing changes.
static err_t mutated(arena_t *arena, const Admissionregistration__Mutation *mutation,
                     const policy_run_t *run, ProtobufCMessage **ret_changed, why_t *why) {
    const char *expression = mutation->jsonpatch ? mutation->jsonpatch->expression
                             : mutation->applyconfiguration
                                 ? mutation->applyconfiguration->expression
                                 : "";
    cel_value_t value = policy_evaluate(arena, expression, run->about);
    if (value.type == CEL_ERROR)
        return why_set(why, ERR_INVALID, "expression '%.200s' resulted in error: %s", expression,
                       value.text);
    node_t *tree = node_new(arena, NODE_NULL);
    err_t err = cel_to_node(arena, &value, tree, why);
    if (err) return err;
    if (mutation->jsonpatch) return apply_json_patch(arena, &run->view, tree, ret_changed, why);
    return configuration_apply(arena, run->view.kind, run->view.obj, tree, ret_changed, why);
}

// ---- one binding --------------------------------------------------------------------------------
static bool run_mutations(deciding_t *d, const mutator_t *m, policy_run_t *run) {
    const Admissionregistration__MutatingAdmissionPolicySpec *spec = m->policy->spec;
    for (size_t i = 0; i < spec->n_mutations; i++) {
        ProtobufCMessage *changed = NULL;
        why_t why;
        if (mutated(d->arena, spec->mutations[i], run, &changed, &why)) {
            if (!handle_fault(d, m, why.text)) return false;
        } else if (changed) {
            if (!view_replace(d, &run->view, changed)) return false;
            if (i + 1 < spec->n_mutations)
                policy_refresh(d, &BOUND_POLICY(m->policy, m->binding), run);
        }
    }
    return true;
}

static bool run_mutator(deciding_t *d, mutator_t *m) {
    const bound_policy_t bound = BOUND_POLICY(m->policy, m->binding);
    policy_params_t params = policy_params(d, &bound);
    if (params.fault) return handle_fault(d, m, params.fault);
    for (size_t i = 0; i < params.len; i++) {
        policy_run_t run;
        const char *fault = NULL;
        if (!policy_begin(d, &bound, params.at[i], &run, &fault)) {
            if (fault && !handle_fault(d, m, fault)) return false;
            continue;
        }
        if (!run_mutations(d, m, &run)) return false;
        if (streq(or_empty(m->policy->spec->reinvocationpolicy), "IfNeeded")) m->result = d->obj;
    }
    return true;
}

// ---- all ----------------------------------------------------------------------------------------
static int by_policy_and_binding(const void *a, const void *b) {
    const mutator_t *x = a, *y = b;
    int order = strcmp(x->policy->metadata->name, y->policy->metadata->name);
    return order ? order : strcmp(x->binding->metadata->name, y->binding->metadata->name);
}

static size_t mutators_of(const deciding_t *d, mutator_t **ret_all) {
    if (d->change == CHANGE_DELETE || policy_is_exempt(d)) return 0;
    found_t bindings = decide_list(d, &mutatingadmissionpolicybinding_kind, "");
    if (!bindings.len) return 0;
    mutator_t *all = *ret_all = ARENA_ARRAY(d->arena, mutator_t, bindings.len);
    size_t len = 0;
    for (size_t i = 0; i < bindings.len; i++) {
        const mutating_binding_t *binding = (const mutating_binding_t *)bindings.at[i];
        const char *name = binding->spec ? or_empty(binding->spec->policyname) : "";
        const mutating_policy_t *policy = decide_find(d, &mutatingadmissionpolicy_kind, "", name);
        if (policy && policy->spec) all[len++] = (mutator_t){policy, binding};
    }
    budget_sort(all, len, sizeof *all, by_policy_and_binding);
    return len;
}

bool policies_and_webhooks_mutate(deciding_t *d) {
    mutator_t *all = NULL;
    const ProtobufCMessage *sent = d->obj;
    webhook_results_t results;
    size_t len = mutators_of(d, &all);
    for (size_t i = 0; i < len; i++)
        if (!run_mutator(d, &all[i])) return false;
    if (!webhooks_mutate_first(d, &results)) return false;
    bool is_changed = !d->body_kind && d->obj != sent && !msg_equal(sent, d->obj);
    if (is_changed && !admission_mutate_again(d)) return false;
    if (!webhooks_mutate_again(d, &results)) return false;
    for (size_t i = 0; i < len; i++)
        if (all[i].result && !msg_equal(all[i].result, d->obj) && !run_mutator(d, &all[i]))
            return false;
    return true;
}
