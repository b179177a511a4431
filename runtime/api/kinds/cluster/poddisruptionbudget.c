// poddisruptionbudget - PodDisruptionBudget: how many pods of an application may be evicted at
// once.
#include "k8s/policy_v1.pb-c.h"
#include "k8s/policy_v1beta1.pb-c.h"
#include "runtime/api/kinds/conditions.h"
#include "runtime/api/kinds/podspec/workload.h"
#include "runtime/api/selector.h"

// ---- defaults and conversion --------------------------------------------------------------------
// The beta's empty selector matches no pod, that of v1 matches all. Each is stored, and shown, as a
// rule about a label that no pod has (a name that Kubernetes keeps for this).
#define UNUSED_LABEL "pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match"

static bool is_empty_selector(const Meta__LabelSelector *selector) {
    return !selector->n_matchlabels && !selector->n_matchexpressions;
}

static bool is_unused_label(const Meta__LabelSelector *selector, const char *operator) {
    return !selector->n_matchlabels && selector->n_matchexpressions == 1 &&
           streq(or_empty(selector->matchexpressions[0]->key), UNUSED_LABEL) &&
           streq(or_empty(selector->matchexpressions[0]->operator_), operator);
}

static void set_unused_label(arena_t *arena, Meta__LabelSelector *selector, const char *operator) {
    Meta__LabelSelectorRequirement *r = MSG_NEW(arena, Meta__LabelSelectorRequirement,
                                                meta__label_selector_requirement__descriptor);
    r->key = UNUSED_LABEL;
    r->operator_ = operator;
    selector->matchexpressions = ARENA_ARRAY(arena, Meta__LabelSelectorRequirement *, 1);
    selector->matchexpressions[selector->n_matchexpressions++] = r;
}

// `empty`: the operator that says the same as an empty selector of the other version.
static void convert_selector(arena_t *arena, void *pdb, const char *empty, const char *other) {
    Meta__LabelSelector *selector = field_message(field_message(pdb, "spec"), "selector");
    if (!selector) return;
    if (is_empty_selector(selector))
        set_unused_label(arena, selector, empty);
    else if (is_unused_label(selector, other))
        selector->n_matchexpressions = 0;
}

static ProtobufCMessage *pdb_v1beta1_to_stored(arena_t *arena, const ProtobufCMessage *obj) {
    void *pdb = workload_repack(arena, obj, &policy__pod_disruption_budget__descriptor);
    convert_selector(arena, pdb, "Exists", "DoesNotExist");
    return pdb;
}

static ProtobufCMessage *pdb_v1beta1_from_stored(arena_t *arena, const ProtobufCMessage *obj) {
    void *pdb = workload_repack(arena, obj, &policy_v1beta1__pod_disruption_budget__descriptor);
    convert_selector(arena, pdb, "DoesNotExist", "Exists");
    return pdb;
}

// ---- validation ---------------------------------------------------------------------------------
static void check_budget(field_errors_t *e, const path_t *path, const Intstr__IntOrString *v) {
    if (!v) return;
    if (!intstr_is_str(v)) {
        check_not_negative(e, path, v->intval);
        return;
    }
    const char *text = or_empty(v->strval);
    size_t digits = strspn(text, "0123456789");
    if (!digits || !streq(text + digits, "%"))
        tell_invalid(e, path, text,
                     "a valid percent string must be a numeric string followed by an ending '%' "
                     "(e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')");
    else if (digits > 3 || strtol(text, NULL, 10) > 100)
        tell_invalid(e, path, text, "must not be greater than 100%");
}

static void pdb_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                         field_errors_t *e) {
    static const char *const policies[] = {"AlwaysAllow", "IfHealthyBudget", NULL};
    const Policy__PodDisruptionBudgetSpec *spec = ((const Policy__PodDisruptionBudget *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, true, rule_any_name);
    if (!spec) return;
    if (spec->minavailable && spec->maxunavailable)
        tell_invalid_raw(e, path, "policy.PodDisruptionBudgetSpec{}",
                         "minAvailable and maxUnavailable cannot be both set");
    check_budget(e, PATH(path, "minAvailable"), spec->minavailable);
    check_budget(e, PATH(path, "maxUnavailable"), spec->maxunavailable);
    check_label_selector(e, PATH(path, "selector"), spec->selector);
    if (spec->unhealthypodevictionpolicy && !is_one_of(spec->unhealthypodevictionpolicy, policies))
        tell_not_supported(e, PATH(path, "unhealthyPodEvictionPolicy"),
                           spec->unhealthypodevictionpolicy, policies);
}

static void pdb_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    const Policy__PodDisruptionBudgetStatus *status =
        ((const Policy__PodDisruptionBudget *)obj)->status;
    const path_t *path = PATH(ROOT, "status");
    check_meta(e, obj, old, true, rule_any_name);
    if (!status) return;
    check_conditions(strict(e), PATH(path, "conditions"), status->conditions, status->n_conditions);
    check_not_negative(e, PATH(path, "disruptionsAllowed"), status->disruptionsallowed);
    check_not_negative(e, PATH(path, "currentHealthy"), status->currenthealthy);
    check_not_negative(e, PATH(path, "desiredHealthy"), status->desiredhealthy);
    check_not_negative(e, PATH(path, "expectedPods"), status->expectedpods);
}

// ---- texts --------------------------------------------------------------------------------------
static const char *amount_text(arena_t *a, const ProtobufCMessage *obj, const char *name) {
    const Intstr__IntOrString *v = field_message(field_message(obj, "spec"), name);
    return v ? intstr_text(a, v) : "N/A";
}

CELL(pdb_min, ProtobufCMessage) { return amount_text(a, o, "minAvailable"); }
CELL(pdb_max, ProtobufCMessage) { return amount_text(a, o, "maxUnavailable"); }
CELL(pdb_allowed, ProtobufCMessage) {
    return cell_number(a, workload_int_at(o, "status", "disruptionsAllowed"));
}
static const column_t pdb_columns[] = {
    COLUMN_NAME,
    {"Min Available", "How many pods must stay available.", 0, pdb_min},
    {"Max Unavailable", "How many pods may be unavailable.", 0, pdb_max},
    {"Allowed Disruptions", "How many pods may be evicted now.", 0, pdb_allowed, COLUMN_INTEGER},
    COLUMN_AGE,
    COLUMNS_END,
};

static void describe_pdb(page_t *page, const ProtobufCMessage *obj) {
    const void *spec = field_message(obj, "spec"), *status = field_message(obj, "status");
    const void *least = field_message(spec, "minAvailable"),
               *most = field_message(spec, "maxUnavailable"),
               *selector = field_message(spec, "selector");
    page_head(page, obj);
    if (least)
        page_add(page, 0, "Min available:\t%s\n", intstr_text(page->arena, least));
    else if (most)
        page_add(page, 0, "Max unavailable:\t%s\n", intstr_text(page->arena, most));
    page_add(page, 0, "Selector:\t%s\n",
             selector ? or_none(selector_text(page->arena, selector)) : "<unset>");
    page_add(page, 0, "Status:\n");
    page_add(page, 2, "Allowed disruptions:\t%d\n", workload_count(status, "disruptionsAllowed"));
    page_add(page, 2, "Current:\t%d\n", workload_count(status, "currentHealthy"));
    page_add(page, 2, "Desired:\t%d\n", workload_count(status, "desiredHealthy"));
    page_add(page, 2, "Total:\t%d\n", workload_count(status, "expectedPods"));
    page_events(page);
}

// ---- the rows -----------------------------------------------------------------------------------
#define PDB_IN_ANY_VERSION                                                                         \
    .name = "PodDisruptionBudget", .plural = "poddisruptionbudgets",                               \
    .singular = "poddisruptionbudget", .short_names = "pdb", .verbs = ALL_VERBS,                   \
    .namespaced = true, .strategy = STRATEGY_HAS_STATUS | STRATEGY_HAS_GENERATION,                 \
    .storage_prefix = "poddisruptionbudgets", .columns = pdb_columns, .subresources = with_status, \
    .describe = describe_pdb, .defaults = spec_status_defaults

const kind_t poddisruptionbudget_kind = {
    PDB_IN_ANY_VERSION,
    .group = "policy",
    .version = "v1",
    .type = &policy__pod_disruption_budget__descriptor,
    .list_type = &policy__pod_disruption_budget_list__descriptor,
    .prepare_create = workload_prepare_create,
    .prepare_update = workload_prepare_update,
    .prepare_status = keep_spec,
    .validate = pdb_validate,
    .validate_status = pdb_validate_status,
};

const kind_t poddisruptionbudget_v1beta1_kind = {
    PDB_IN_ANY_VERSION,
    .group = "policy",
    .version = "v1beta1",
    .type = &policy_v1beta1__pod_disruption_budget__descriptor,
    .list_type = &policy_v1beta1__pod_disruption_budget_list__descriptor,
    .stored_as = &poddisruptionbudget_kind,
    .to_stored = pdb_v1beta1_to_stored,
    .from_stored = pdb_v1beta1_from_stored,
};
