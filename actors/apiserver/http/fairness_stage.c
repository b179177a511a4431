// fairness_stage - lets requests wait for their turn (fairness_queues.h) before the API server is
// asked, as the cluster's FlowSchemas and PriorityLevelConfigurations say.
//
// A request has its seat until its answer begins. A seat gets free inside of the HTTP server, so
// the next request continues only after the server has returned.
#include "actors/apiserver/http/fairness_queues.h"
#include "actors/apiserver/http/flow_schemas.h"
#include "actors/apiserver/http/tables.h"
#include "runtime/api/helpers/flowcontrol.h"

typedef struct {
    const Flowcontrol__FlowSchema *schema;
    record_t *record; // holds the schema; NULL: it is in `defaults`
    fairness_level_t *level;
    bool is_custom; // not every cluster has it
} fairness_row_t;

typedef struct {
    fairness_t queues;
    informer_t *schemas, *levels;
    bool has_changed;
    VEC(fairness_row_t) rows; // in the order of matching
    arena_t defaults;         // the objects that hold until the informers have all
} fairness_state_t;

static fairness_state_t *state_of(actor_t *me) {
    return gateway_module_state(me, &fairness_module);
}

// ---- requests -----------------------------------------------------------------------------------
static void refuse(actor_t *me, gateway_request_t *r, const fairness_level_t *level) {
    gateway_send_too_many(me, r, level->name, "Too many requests, please try again later.\n");
}

// The last row is that of the mandatory schema "catch-all".
static const fairness_row_t *classify(const fairness_state_t *state,
                                      const flow_request_t *request) {
    size_t i = 0;
    while (i + 1 < state->rows.len && !flow_schema_matches(state->rows.at[i].schema, request)) i++;
    return &state->rows.at[i];
}

// Returns the impersonated user. Only a member of system:masters is known to have that right.
static subject_t subject_acted_as(gateway_request_t *r) {
    size_t len = 0;
    while (r->user->groups[len]) len++;
    const char **groups = ARENA_ARRAY(&r->arena, const char *, len + 2);
    memcpy(groups, r->user->groups, len * sizeof *groups);
    groups[len] = "system:authenticated";
    return (subject_t){r->user->name, r->user->uid, groups};
}

bool gateway_take_seat(actor_t *me, gateway_request_t *r) {
    const rest_route_t *route = &r->route;
    if (r->seat.level || route->kind == ROUTE_HEALTH) return true;
    bool acts_as_other = r->user->by && user_is_master(r->user->by);
    if (r->rank == SHARES_ADMIN && !acts_as_other) return true;
    const subject_t subject = acts_as_other ? subject_acted_as(r) : r->sender;
    fairness_state_t *state = state_of(me);
    const flow_request_t request = {
        .user = subject.name,
        .groups = subject.groups,
        .verb = r->verb ? r->verb : gateway_verb_of_path(&r->arena, r->http->method),
        .path = r->verb ? "" : r->http->path,
        .group = route->group,
        .plural = route->plural,
        .sub = route->sub,
        .ns = !*route->group && streq(route->plural, "namespaces") ? route->name : route->ns};
    const fairness_row_t *row = classify(state, &request);
    bool shows_row = row->is_custom || (acts_as_other && row->record);
    if (shows_row && !r->upload) { // after an upload the request has them already
        http_add_header(r->http, "X-Kubernetes-Pf-Flowschema-Uid", row->record->uid);
        http_add_header(r->http, "X-Kubernetes-Pf-Prioritylevel-Uid", row->level->uid);
    }
    if (fairness_enter(&state->queues, row->level)) {
        r->seat.level = row->level;
        return true;
    }
    if (!gateway_charge(me, r)) return false;
    r->seat.flow = flow_schema_flow(&r->arena, row->schema, &request);
    r->seat.is_awaited =
        fairness_wait(&state->queues, row->level, r->seat.flow, r->id, actor_now_ms(me));
    if (r->seat.is_awaited)
        r->seat.level = row->level;
    else
        refuse(me, r, row->level);
    return false;
}

void gateway_leave_seat(actor_t *me, gateway_request_t *r) {
    if (!r->seat.level) return;
    fairness_t *queues = &state_of(me)->queues;
    if (r->seat.is_awaited)
        fairness_forget(queues, r->seat.level, r->seat.flow, r->id);
    else
        fairness_leave(queues, r->seat.level);
    r->seat.level = NULL;
    r->seat.is_awaited = false;
}

static bool continue_next(actor_t *me) {
    bool has_any = false;
    for (uint64_t id; (id = fairness_next(&state_of(me)->queues)); has_any = true) {
        gateway_request_t *r = gateway_find(me, id);
        r->seat.is_awaited = false;
        gateway_continue(me, r);
    }
    return has_any;
}

static void refuse_late(actor_t *me) {
    const fairness_t *queues = &state_of(me)->queues;
    for (uint64_t id; (id = fairness_late(queues, actor_now_ms(me)));) {
        gateway_request_t *r = gateway_find(me, id);
        refuse(me, r, r->seat.level);
    }
    actor_gauge(me, "gateway_seats", (int64_t)queues->taken);
    actor_gauge(me, "gateway_waiting_requests", (int64_t)queues->waiting);
}

void gateway_collect_levels(actor_t *me, metrics_sink_t *sink) {
    const fairness_t *queues = &state_of(me)->queues;
    for (size_t i = 0; i < queues->levels.len; i++) {
        const fairness_level_t *level = queues->levels.at[i];
        if (level->is_deleted) continue;
        const char *labels = arena_printf(sink->arena, "priority_level=\"%s\"",
                                          metrics_escape(sink->arena, level->name));
        metrics_add_gauge(sink, "apiserver_flowcontrol_nominal_limit_seats", labels,
                          (int64_t)level->seats);
        metrics_add_gauge(sink, "apiserver_flowcontrol_current_executing_requests", labels,
                          (int64_t)level->taken);
        metrics_add_gauge(sink, "apiserver_flowcontrol_current_inqueue_requests", labels,
                          (int64_t)level->waiting);
    }
}

// ---- the configuration --------------------------------------------------------------------------
static void drop_rows(fairness_state_t *state) {
    for (size_t i = 0; i < state->rows.len; i++) record_unref(&state->rows.at[i].record);
    vec_done(&state->rows);
    arena_done(&state->defaults);
}

static bool is_default_schema(const char *name) {
    const char *known;
    for (size_t i = 0; (known = flowcontrol_name(&flowschema_kind, i)); i++)
        if (streq(known, name)) return true;
    return false;
}

// A schema whose level does not exist is ignored.
static void add_row(fairness_state_t *state, const ProtobufCMessage *object, const record_t *r) {
    const Flowcontrol__FlowSchema *schema = (const Flowcontrol__FlowSchema *)object;
    if (!schema->spec || !schema->spec->prioritylevelconfiguration) return;
    fairness_level_t *level =
        fairness_find(&state->queues, or_empty(schema->spec->prioritylevelconfiguration->name));
    if (!level) return;
    size_t at = vec_place(&state->rows, row, flow_schema_compare(row->schema, schema) < 0);
    vec_insert(&state->rows, at,
               ((fairness_row_t){schema, record_ref(r), level, r && !is_default_schema(r->name)}));
}

// Uses the objects of the cluster, or those that every cluster begins with.
static void configure(actor_t *me, bool uses_defaults) {
    const gateway_state_t *g = actor_state(me);
    fairness_state_t *state = state_of(me);
    VEC(const Flowcontrol__PriorityLevelConfiguration *) levels = {0};
    const void *object;
    drop_rows(state);
    records_t all = uses_defaults ? (records_t){0} : informer_all(state->levels);
    for (size_t i = 0; i < all.len; i++) vec_push(&levels, (const void *)all.at[i]->object);
    for (size_t i = 0;
         uses_defaults &&
         (object = flowcontrol_default(actor_arena(me), &prioritylevelconfiguration_kind, i));
         i++)
        vec_push(&levels, object);
    fairness_configure(&state->queues, (size_t)g->args.requests_max, levels.at, levels.len);
    vec_done(&levels);
    all = uses_defaults ? (records_t){0} : informer_all(state->schemas);
    for (size_t i = 0; i < all.len; i++) add_row(state, all.at[i]->object, all.at[i]);
    for (size_t i = 0;
         uses_defaults && (object = flowcontrol_default(&state->defaults, &flowschema_kind, i));
         i++)
        add_row(state, object, NULL);
}

static bool is_complete(const informer_t *informer) {
    return informer_is_synced(informer) && !informer_is_listing(informer);
}

// The mandatory objects are missing only until the API server has created them again.
static void settle(actor_t *me) {
    fairness_state_t *state = state_of(me);
    if (!state->has_changed || !is_complete(state->schemas) || !is_complete(state->levels)) return;
    state->has_changed = false;
    if (informer_get(state->schemas, "", "catch-all") &&
        informer_get(state->levels, "", "catch-all"))
        configure(me, false);
}

static void on_change(void *arg, const record_t *was, const record_t *is) {
    ((fairness_state_t *)arg)->has_changed = true;
}

static informer_t *follow(actor_t *me, const kind_t *k, uint64_t number) {
    gateway_state_t *g = actor_state(me);
    const informer_spec_t spec = {.kind = k,
                                  .tag = gateway_tag(&fairness_module, number),
                                  .shared = true};
    informer_t *informer = informers_add(&g->informers, &spec);
    informer_subscribe(informer, on_change, state_of(me));
    return informer;
}

static err_t start(actor_t *me, why_t *why) {
    state_of(me)->schemas = follow(me, &flowschema_kind, 0);
    state_of(me)->levels = follow(me, &prioritylevelconfiguration_kind, 1);
    configure(me, true);
    return ERR_OK;
}

static void stop(actor_t *me) {
    assert(!state_of(me)->queues.taken && !state_of(me)->queues.waiting);
    drop_rows(state_of(me));
    fairness_done(&state_of(me)->queues);
}

const gateway_module_t fairness_module = {.state_size = sizeof(fairness_state_t),
                                          .start = start,
                                          .on_tick = refuse_late,
                                          .tick_ms = GATEWAY_TICK_MS,
                                          .settle = settle,
                                          .after_http = continue_next,
                                          .stop = stop};
