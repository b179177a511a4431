// prioritylevelconfiguration - PriorityLevelConfiguration: how many requests of a level are
// processed at once, and what happens to the others.
#include "runtime/api/helpers/flowcontrol.h"
#include "runtime/api/kinds/cluster/flow.h"
#include <math.h>

typedef Flowcontrol__PriorityLevelConfiguration level_t;
typedef Flowcontrol__PriorityLevelConfigurationSpec level_spec_t;
typedef Flowcontrol__LimitedPriorityLevelConfiguration limited_t;
typedef Flowcontrol__QueuingConfiguration queuing_t;

#define TEXT_WHOLE   "must be a non-negative integer"
#define TEXT_PERCENT "must be between 0 and 100, inclusive"

static const level_spec_t *spec_of(const level_t *level) {
    static const level_spec_t nothing = {
        .base.descriptor = &flowcontrol__priority_level_configuration_spec__descriptor};
    return level->spec ? level->spec : &nothing;
}

// ---- status -------------------------------------------------------------------------------------
void check_flow_conditions(field_errors_t *e, flow_condition_t *const *at, size_t len) {
    const path_t *path = PATH(PATH(ROOT, "status"), "conditions");
    names_t types = NAMES(e->arena, at, len, flow_condition_t, type);
    for (size_t i = 0; i < len; i++) {
        const path_t *type = PATH(PATH_AT(path, i), "type");
        if (names_repeat(&types, i)) tell_duplicate(e, type, at[i]->type);
        if (is_empty(at[i]->type)) tell_required(e, type, "must not be empty");
    }
}

void flow_prepare_status(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    field_set_message(obj, "spec", field_message(old, "spec"));
    field_set_message(obj, "metadata", field_message(old, "metadata"));
}

// ---- defaults -----------------------------------------------------------------------------------
static void level_defaults(arena_t *arena, ProtobufCMessage *obj) {
    enum { SHARES = 30, QUEUES = 64, HAND_SIZE = 8, QUEUE_MAX = 50 };
    level_t *level = (level_t *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, level->spec, level_spec_t,
             flowcontrol__priority_level_configuration_spec__descriptor);
    limited_t *limited = level->spec->limited;
    if (level->spec->exempt) {
        FILL_PTR(level->spec->exempt, nominalconcurrencyshares, 0);
        FILL_PTR(level->spec->exempt, lendablepercent, 0);
    }
    if (!limited) return;
    FILL_PTR(limited, nominalconcurrencyshares, SHARES);
    FILL_PTR(limited, lendablepercent, 0);
    queuing_t *queuing = limited->limitresponse ? limited->limitresponse->queuing : NULL;
    if (!queuing) return;
    FILL_NUM(queuing, queues, QUEUES);
    FILL_NUM(queuing, handsize, HAND_SIZE);
    FILL_NUM(queuing, queuelengthlimit, QUEUE_MAX);
}

// ---- validation ---------------------------------------------------------------------------------
static void check_percent(field_errors_t *e, const path_t *path, int32_t percent) {
    if (percent < 0 || percent > 100) tell_invalid_int(e, path, percent, TEXT_PERCENT);
}

// A hand of queues is dealt by the bits of a hash, which has 60 good ones.
static void check_hand(field_errors_t *e, const path_t *path, const queuing_t *q) {
    enum { HASH_BITS = 60 };
    if (q->handsize <= 0) {
        tell_invalid_int(e, path, q->handsize, "must be positive");
    } else if (q->handsize > q->queues) {
        tell_invalid_int(e, path, q->handsize,
                         arena_printf(e->arena, "should not be greater than queues (%d)",
                                      q->queues));
    } else if (ceil(log2(q->queues) * q->handsize) > HASH_BITS) {
        tell_invalid_int(e, path, q->handsize,
                         arena_printf(e->arena,
                                      "required entropy bits of deckSize %d and handSize %d should "
                                      "not be greater than %d",
                                      q->queues, q->handsize, HASH_BITS));
    }
}

static void check_queuing(field_errors_t *e, const path_t *path, const queuing_t *q) {
    enum { QUEUES_MAX = 10 * 1000 * 1000 };
    if (q->queuelengthlimit <= 0)
        tell_invalid_int(e, PATH(path, "queueLengthLimit"), q->queuelengthlimit,
                         "must be positive");
    if (q->queues <= 0) tell_invalid_int(e, PATH(path, "queues"), q->queues, "must be positive");
    if (q->queues > QUEUES_MAX)
        tell_invalid_int(e, PATH(path, "queues"), q->queues, "must not be greater than 10000000");
    check_hand(e, PATH(path, "handSize"), q);
}

static void check_response(field_errors_t *e, const path_t *path,
                           const Flowcontrol__LimitResponse *response) {
    static const char *const types[] = {"Queue", "Reject", NULL};
    const char *type = response ? or_empty(response->type) : "";
    const queuing_t *queuing = response ? response->queuing : NULL;
    const path_t *at = PATH(path, "queuing");
    if (!is_one_of(type, types))
        tell_not_supported(e, PATH(path, "type"), type, types);
    else if (streq(type, "Reject") && queuing)
        tell_forbidden(e, at, "must be nil if limited.limitResponse.type is not Limited");
    else if (streq(type, "Queue") && !queuing)
        tell_required(e, at, "must not be empty if limited.limitResponse.type is Limited");
    else if (queuing)
        check_queuing(e, at, queuing);
}

static void check_limited(field_errors_t *e, const path_t *path, const limited_t *limited) {
    if (limited->nominalconcurrencyshares < 0)
        tell_invalid_int(e, PATH(path, "nominalConcurrencyShares"),
                         limited->nominalconcurrencyshares, TEXT_WHOLE);
    check_response(e, PATH(path, "limitResponse"), limited->limitresponse);
    check_percent(e, PATH(path, "lendablePercent"), limited->lendablepercent);
    if (limited->borrowinglimitpercent < 0)
        tell_invalid_int(e, PATH(path, "borrowingLimitPercent"), limited->borrowinglimitpercent,
                         "if specified, must be a non-negative integer");
}

static void check_exempt(field_errors_t *e, const path_t *path,
                         const Flowcontrol__ExemptPriorityLevelConfiguration *exempt) {
    if (exempt->nominalconcurrencyshares < 0)
        tell_invalid_int(e, PATH(path, "nominalConcurrencyShares"),
                         exempt->nominalconcurrencyshares, TEXT_WHOLE);
    check_percent(e, PATH(path, "lendablePercent"), exempt->lendablepercent);
}

static void check_spec(field_errors_t *e, const path_t *path, const char *name,
                       const level_spec_t *spec) {
    static const char *const types[] = {"Exempt", "Limited", NULL};
    const char *type = or_empty(spec->type);
    const path_t *limited = PATH(path, "limited"), *exempt = PATH(path, "exempt");
    if (streq(name, "exempt") != streq(type, "Exempt"))
        tell_invalid(e, PATH(path, "type"), type,
                     "type must be 'Exempt' if and only if name is 'exempt'");
    if (!is_one_of(type, types)) {
        tell_not_supported(e, PATH(path, "type"), type, types);
    } else if (streq(type, "Exempt")) {
        if (spec->limited) tell_forbidden(e, limited, "must be nil if the type is not Limited");
        if (spec->exempt) check_exempt(e, exempt, spec->exempt);
    } else {
        if (spec->exempt) tell_forbidden(e, exempt, "must be nil if the type is Limited");
        if (spec->limited)
            check_limited(e, limited, spec->limited);
        else
            tell_required(e, limited, "must not be empty when type is Limited");
    }
}

// Of the level `exempt`, the shares may be changed.
static void check_mandatory(field_errors_t *e, const path_t *path, const char *name,
                            const level_spec_t *spec) {
    const level_t *fixed =
        (const level_t *)flowcontrol_mandatory(e->arena, &prioritylevelconfiguration_kind, name);
    if (!fixed) return;
    bool is_exempt = streq(name, "exempt");
    level_spec_t have = *spec;
    if (is_exempt) have.exempt = fixed->spec->exempt;
    if (!msg_equal(&have.base, &fixed->spec->base))
        tell_invalid_raw(e, path, "{}",
                         arena_printf(e->arena, "spec of '%s'%s must equal the fixed value", name,
                                      is_exempt ? " except the 'spec.exempt' field" : ""));
}

static void level_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                  field_errors_t *e) {
    const Flowcontrol__PriorityLevelConfigurationStatus *status = ((const level_t *)obj)->status;
    if (status)
        check_flow_conditions(e, (flow_condition_t *const *)status->conditions,
                              status->n_conditions);
}

static void level_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                           field_errors_t *e) {
    const level_spec_t *spec = spec_of((const level_t *)obj);
    const char *name = or_empty(object_meta_read(obj)->name);
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    check_spec(e, path, name, spec);
    check_mandatory(e, path, name, spec);
    level_validate_status(obj, old, e);
}

// ---- texts --------------------------------------------------------------------------------------
static const queuing_t *queuing_of(const level_t *o) {
    const limited_t *limited = spec_of(o)->limited;
    return limited && limited->limitresponse ? limited->limitresponse->queuing : NULL;
}

CELL(level_type, level_t) { return or_empty(spec_of(o)->type); }
CELL(level_shares, level_t) {
    const limited_t *limited = spec_of(o)->limited;
    return limited ? cell_number(a, limited->nominalconcurrencyshares) : "<none>";
}
CELL(level_queues, level_t) {
    return queuing_of(o) ? cell_number(a, queuing_of(o)->queues) : "<none>";
}
CELL(level_hand_size, level_t) {
    return queuing_of(o) ? cell_number(a, queuing_of(o)->handsize) : "<none>";
}
CELL(level_queue_max, level_t) {
    return queuing_of(o) ? cell_number(a, queuing_of(o)->queuelengthlimit) : "<none>";
}

static const column_t level_columns[] = {
    COLUMN_NAME,
    {"Type", "Exempt: requests never wait. Limited: they may.", 0, level_type},
    {"NominalConcurrencyShares", "The level's share of the requests processed at once.", 0,
     level_shares, COLUMN_COUNT},
    {"Queues", "The number of queues.", 0, level_queues, COLUMN_COUNT},
    {"HandSize", "How many queues a flow may use.", 0, level_hand_size, COLUMN_COUNT},
    {"QueueLengthLimit", "How many requests may wait in a queue.", 0, level_queue_max,
     COLUMN_COUNT},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t prioritylevelconfiguration_kind = {
    .group = "flowcontrol.apiserver.k8s.io",
    .version = "v1",
    .name = "PriorityLevelConfiguration",
    .plural = "prioritylevelconfigurations",
    .singular = "prioritylevelconfiguration",
    .verbs = ALL_VERBS,
    .strategy = WORKLOAD,
    .type = &flowcontrol__priority_level_configuration__descriptor,
    .list_type = &flowcontrol__priority_level_configuration_list__descriptor,
    .storage_prefix = "prioritylevelconfigurations",
    .subresources = with_status,
    .defaults = level_defaults,
    .prepare_create = workload_prepare_create,
    .prepare_update = workload_prepare_update,
    .prepare_status = flow_prepare_status,
    .validate = level_validate,
    .validate_status = level_validate_status,
    .columns = level_columns,
};
