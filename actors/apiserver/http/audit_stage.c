// audit_stage - collects what the audit log says of each request, also of those of command lines.
//
// Only the API server knows the user of each token, and the binding that allows a request. So a
// request that is written costs one more question (audit.proto).
#include "actors/apiserver/http/tables.h"
#include "runtime/base/clock.h"
#include "troupe/audit.pb-c.h"

enum { ID_MAX_BYTES = 64 };

// ---- requests over HTTPS ------------------------------------------------------------------------
void gateway_open_audit(actor_t *me, gateway_request_t *r) {
    const gateway_state_t *g = actor_state(me);
    r->audit = audit_new(me, &g->auditor, &r->arena, clock_wall_us());
    const char *id = http_request_header(r->http, "Audit-Id"); // a proxy in front has chosen it
    if (!is_empty(id) && strlen(id) <= ID_MAX_BYTES) r->audit->id = id;
    http_add_header(r->http, "Audit-Id", r->audit->id);
}

// Fills in what the gateway knows itself. A request that got 401 has no user.
static void describe(gateway_request_t *r) {
    audit_t *audit = r->audit;
    audit->uri = audit_uri(&r->arena, r->http);
    audit->verb = r->verb ? r->verb : gateway_verb_of_path(&r->arena, r->http->method);
    audit->source_ip = http_peer(r->http, &r->arena);
    audit->user_agent = http_request_header(r->http, "User-Agent");
    audit->path = r->http->path;
    if (r->verb) audit->resource = translate_resource(&r->arena, &r->route);
    if (r->user) {
        const user_t *sender = r->user->by ? r->user->by : r->user;
        const user_t named = {r->sender.name, r->sender.uid, r->sender.groups};
        audit->user = user_identity(&r->arena, sender->token ? &named : sender);
        if (r->user->by) audit->acted_as = user_identity(&r->arena, r->user);
    }
    audit_classify(audit);
}

static bool has_unknown_token(const gateway_request_t *r) {
    const user_t *sender = r->user->by ? r->user->by : r->user;
    return sender->token && streq(r->sender.name, "system:anonymous");
}

static void set_decision(audit_t *audit, const Audit__Decision *decision) {
    audit->user = decision->user ? msg_dup(audit->arena, &decision->user->base) : NULL;
    audit->decision = decision->allowed ? "allow" : "forbid";
    audit->reason = arena_strdup(audit->arena, decision->reason);
}

static void ask_decision(actor_t *me, gateway_request_t *r) {
    Audit__Explain ask = AUDIT__EXPLAIN__INIT;
    ask.verb = r->audit->verb;
    ask.path = r->verb ? "" : r->http->path;
    ask.resource = r->audit->resource;
    ask.field_selector = or_empty(http_query(r->http, "fieldSelector"));
    ask.as = user_identity(&r->arena, r->user);
    r->ask =
        actor_ask(me, API_SERVER, &ask.base, ANSWER_TIMEOUT_MS, gateway_tag(&audit_module, r->id));
}

bool gateway_begin_audit(actor_t *me, gateway_request_t *r) {
    if (!r->audit) return true;
    describe(r);
    bool is_probe = r->route.kind == ROUTE_HEALTH && !r->user->token && !r->user->by;
    if (is_probe || user_is_master(r->user)) {
        r->audit->decision = "allow";
    } else if (r->audit->level != AUDIT_NONE || has_unknown_token(r)) {
        ask_decision(me, r);
        return false;
    }
    audit_write(me, r->audit, AUDIT_RECEIVED, 0);
    return true;
}

// A request whose user is not known must not go on: the log would name no user for it.
static void on_decision(actor_t *me, uint64_t id, const ProtobufCMessage *body) {
    gateway_request_t *r = gateway_find(me, id);
    if (!r) return;
    r->ask = 0;
    const Meta__Status *failure = NULL;
    if (body->descriptor == &audit__decision__descriptor)
        set_decision(r->audit, (const Audit__Decision *)body);
    else if (body->descriptor == &actor__failure__descriptor)
        failure = gateway_failure(r, (const Actor__Failure *)body);
    bool is_refused = failure && (failure->code == 401 || has_unknown_token(r));
    if (is_refused) r->audit->user = NULL;
    audit_classify(r->audit);
    audit_write(me, r->audit, AUDIT_RECEIVED, 0);
    if (is_refused)
        gateway_send_status(r, failure);
    else
        gateway_continue(me, r);
}

void gateway_close_audit(actor_t *me, gateway_request_t *r) {
    if (!r->audit->is_classified) describe(r);
    audit_write(me, r->audit, AUDIT_RECEIVED, 0); // an early stage may have refused it
    audit_write(me, r->audit, AUDIT_COMPLETE, r->http->code);
    audit_done(r->audit);
    r->audit = NULL;
}

static const char *audit_warning(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    if (!g->auditor.log) return NULL;
    const line_log_state_t log = line_log_state(g->auditor.log);
    return log.error || log.is_dropping
               ? arena_printf(actor_arena(me),
                              "the audit log %s is not written: %s. %s. Make room on that disk, or "
                              "repair it.",
                              g->args.audit_log,
                              log.error ? strerror(log.error) : "the disk is slow",
                              log.is_dropping ? "Requests are served, but NOT recorded"
                                              : "Its lines wait in memory")
               : NULL;
}

void gateway_report_warnings(actor_t *me) {
    const char *audit = audit_warning(me), *address = gateway_address_warning(me);
    actor_set_warning(me, audit ? audit : address);
}

const gateway_module_t audit_module = {.on_message = on_decision,
                                       .on_tick = gateway_report_warnings,
                                       .tick_ms = GATEWAY_TICK_MS};

// ---- requests of command lines ------------------------------------------------------------------
static void write_command(actor_t *me, const auditor_t *auditor, const Audit__Command *command) {
    arena_t *arena = actor_arena(me);
    audit_t *audit = audit_new(me, auditor, arena, command->received_wall_ms * 1000);
    audit->uri = command->uri;
    audit->verb = command->request->verb;
    audit->user_agent = "troupectl";
    audit->path = command->request->path;
    audit->resource = command->request->resource;
    audit->acted_as = command->request->as;
    set_decision(audit, command->decision);
    audit_classify(audit);
    audit_write(me, audit, AUDIT_RECEIVED, 0);
    if (audit->resource && *command->created_name) audit->resource->name = command->created_name;
    bytes_t status = {command->status.data, command->status.len};
    if (status.len) audit->status = msg_unpack_own(arena, &meta__status__descriptor, status);
    if (audit->level >= AUDIT_REQUEST) {
        text_add(&audit->request, command->request_json);
        audit->is_request_cut = command->request_cut;
    }
    if (audit->level >= AUDIT_RESPONSE) {
        text_add(&audit->reply, command->reply_json);
        audit->is_reply_cut = command->reply_cut;
    }
    audit_write(me, audit, AUDIT_COMPLETE, command->code);
    audit_done(audit);
}

void gateway_on_command(actor_t *me, const message_t *msg, const void *body) {
    const gateway_state_t *g = actor_state(me);
    const Audit__Command *command = body;
    Audit__Logged reply = AUDIT__LOGGED__INIT;
    reply.has_policy = g->auditor.policy != NULL;
    if (g->auditor.log && command->request && command->decision)
        write_command(me, &g->auditor, command);
    actor_reply(me, msg, &reply.base);
}
