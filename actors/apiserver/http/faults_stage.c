// faults_stage - records and disturbs the requests of the program that `troupe dev explore` tests.
// Each fault is one that a real cluster can have (proto/troupe/explore.proto).
#include "actors/apiserver/http/tables.h"
#include "actors/shared/chaos/write_faults.h"
#include "runtime/api/message/packed.h"
#include "runtime/api/message/repeated.h"
#include "runtime/format/json_writer.h"
#include <unistd.h>

enum { FIELD_METADATA = 1, FIELD_NAME = 1, LOST_AFTER_MS = 100 };

typedef struct late_events {
    const ProtobufCMessage *events;
    struct late_events *next;
} late_events_t;

// Lives in the arena of its request.
struct gateway_explored {
    uint64_t process;
    Explore__Write *write; // NULL: it is a watch
    late_events_t *first, *last;
    bool awaits_dry_run;
    bool is_too_old; // a watch that goes on from an expired version
};

typedef struct {
    char *user;       // NULL: no program is explored
    uint64_t process; // counts the program's starts
    int64_t behind_revision;
    bool expires_all;
    map_t late, expiring; // the resources whose watches are held
    map_t unlisted;       // those with an expired watch, until the program reads them anew
    write_faults_t faults;
    arena_t of_faults, of_journal;
    Explore__Journal journal;
} faults_state_t;

static faults_state_t *state_of(actor_t *me) { return gateway_module_state(me, &faults_module); }

// ---- watches ------------------------------------------------------------------------------------
static bool is_open_watch(const faults_state_t *s, const gateway_request_t *r) {
    return r->explored && !r->explored->write && r->explored->process == s->process && r->ask;
}

static bool expires(const faults_state_t *s, const gateway_request_t *r) {
    return s->expires_all || map_get(&s->expiring, r->route.plural);
}

static bool is_held(const faults_state_t *s, const gateway_request_t *r) {
    return expires(s, r) || map_get(&s->late, r->route.plural) ||
           (s->behind_revision && r->translated.from_revision == s->behind_revision);
}

static void hold_watches(faults_state_t *s, const gateway_request_t *r, uint32_t faults) {
    if (faults & FAULT_BIT(LATE)) map_put(&s->late, r->route.plural, s);
    if (faults & FAULT_BIT(EXPIRED)) map_put(&s->expiring, r->route.plural, s);
}

static void keep_events(gateway_request_t *r, const ProtobufCMessage *events) {
    struct gateway_explored *watch = r->explored;
    late_events_t *held = ARENA_NEW(&r->arena, late_events_t);
    held->events = msg_dup(&r->arena, events);
    *(watch->last ? &watch->last->next : &watch->first) = held;
    watch->last = held;
}

static void expire(actor_t *me, gateway_request_t *r) {
    map_put(&state_of(me)->unlisted, r->route.plural, me);
    actor_cancel(me, r->ask);
    r->ask = 0;
    r->handler->on_end(me, r, r->id,
                       status_new(&r->arena, 410, "Expired", "too old resource version"));
}

static void release_watch(actor_t *me, gateway_request_t *r) {
    const late_events_t *held = x_steal(&r->explored->first);
    r->explored->last = NULL;
    if (held && expires(state_of(me), r)) expire(me, r);
    for (; held && r->ask; held = held->next) gateway_pass_reply(me, r, r->id, held->events);
}

static void end_holds(faults_state_t *s) {
    map_done(&s->late);
    map_done(&s->expiring);
    s->expires_all = false;
    s->behind_revision = 0;
}

static void release(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    void *r;
    for (size_t at = 0; imap_next(&g->requests, &at, NULL, &r);)
        if (is_open_watch(state_of(me), r)) release_watch(me, r);
    end_holds(state_of(me));
}

// Kubernetes answers such a list from the cache of one API server, however old that is.
static void choose_revision(faults_state_t *s, gateway_request_t *r) {
    Api__List *list = (Api__List *)r->translated.message;
    if (!streq(or_empty(list->resource_version), "0")) return;
    s->journal.lists_any_version = true;
    if (!s->behind_revision) return;
    list->resource_version = arena_printf(&r->arena, "%lld", (long long)s->behind_revision);
    list->resource_version_match = "Exact";
}

// ---- writes -------------------------------------------------------------------------------------
static const char *name_in(arena_t *arena, ProtobufCBinaryData object) {
    const bytes_t metadata = packed_at((bytes_t){object.data, object.len}, FIELD_METADATA);
    const bytes_t name = packed_at(metadata, FIELD_NAME);
    return name.len ? arena_strndup(arena, (const char *)name.at, name.len) : "";
}

static bool is_write(const gateway_request_t *r) {
    const answer_kind_t answer = r->translated.answer;
    if (streq(r->verb, "get") || streq(r->route.sub, "token") || http_query(r->http, "dryRun") ||
        r->translated.kind->strategy & STRATEGY_ANSWERED)
        return false;
    return answer == ANSWER_OBJECT || answer == ANSWER_CREATED || answer == ANSWER_DONE ||
           answer == ANSWER_DELETED || answer == ANSWER_SWEPT;
}

static bool has_precondition(const gateway_request_t *r) {
    static const char word[] = "resourceVersion";
    const ProtobufCMessage *message = r->translated.message;
    if (message->descriptor == &api__delete__descriptor)
        return !is_empty(((const Api__Delete *)message)->resource_version);
    if (streq(r->verb, "patch"))
        return memmem(r->http->body.at, r->http->body.len, word, strlen(word)) != NULL;
    return streq(r->verb, "update");
}

static Explore__Write *describe_write(gateway_request_t *r) {
    const rest_route_t *route = &r->route;
    const ProtobufCMessage *message = r->translated.message;
    Explore__Write *write = MSG_NEW(&r->arena, Explore__Write, explore__write__descriptor);
    write->verb = r->verb;
    write->resource =
        arena_printf(&r->arena, "%s%s%s", route->plural, *route->sub ? "/" : "", route->sub);
    write->namespace_ = route->ns;
    write->name = route->name;
    if (!*route->name && message->descriptor == &api__create__descriptor)
        write->name = name_in(&r->arena, ((const Api__Create *)message)->object);
    write->is_named = !is_empty(write->name);
    write->has_precondition = has_precondition(r);
    return write;
}

static void note_lease(faults_state_t *s, const Explore__Write *write) {
    Explore__Lease *lease = MSG_NEW(&s->of_journal, Explore__Lease, explore__lease__descriptor);
    lease->namespace_ = arena_strdup(&s->of_journal, write->namespace_);
    lease->name = arena_strdup(&s->of_journal, write->name);
    REPEATED_ADD(&s->of_journal, &s->journal, leases, lease);
}

// A conflict without a change would be no real one: programs may rely on the watch event.
static void change_first(actor_t *me, gateway_request_t *r) {
    const char *json = json_printf(&r->arena, "{'metadata':{'annotations':{'%s':'%llu'}}}",
                                   EXPLORE_ANNOTATION, (unsigned long long)r->id);
    const char *groups[] = {"system:masters"};
    Api__Identity other = API__IDENTITY__INIT; // the program's account may lack the right to patch
    Api__Patch patch = API__PATCH__INIT;
    other.user = "troupe:other-client";
    other.groups = groups;
    other.n_groups = LENGTH_OF(groups);
    patch.resource = translate_resource(&r->arena, &r->route);
    patch.resource->subresource = "";
    patch.type = API__PATCH__TYPE__MERGE;
    patch.patch = (ProtobufCBinaryData){strlen(json), (uint8_t *)json};
    patch.field_manager = "troupe-explore";
    patch.as = &other;
    actor_ask(me, API_SERVER, &patch.base, ANSWER_TIMEOUT_MS, gateway_tag(&faults_module, r->id));
}

static void note_write(faults_state_t *s, const Explore__Write *write) {
    REPEATED_ADD(&s->of_journal, &s->journal, writes, msg_dup(&s->of_journal, &write->base));
}

static void drop_write(faults_state_t *s, gateway_request_t *r) {
    enum { INTERNAL_ERROR = 500 };
    Explore__Write *write = r->explored->write;
    const bool crashes = write->faults & FAULT_BIT(CRASH);
    if (!crashes) write->code = INTERNAL_ERROR;
    note_write(s, write);
    s->journal.awaits_kill |= crashes;
    if (!crashes)
        gateway_send_status(r, status_new(&r->arena, INTERNAL_ERROR, "InternalError",
                                          "Internal error occurred: the store has no leader"));
}

// Returns false if the write must wait for its conflict, or is not to be made.
static bool begin_faults(actor_t *me, gateway_request_t *r) {
    faults_state_t *s = state_of(me);
    Explore__Write *write = r->explored->write;
    write->faults = write_faults_before(&s->faults, write);
    hold_watches(s, r, write->faults);
    if (write->faults & (FAULT_BIT(REFUSED) | FAULT_BIT(CRASH)))
        drop_write(s, r);
    else if (write->faults & FAULT_BIT(CONFLICT))
        change_first(me, r);
    else
        return true;
    return false;
}

// Operators send many updates that change nothing, and these must not use up a fault. Returns
// false for a request that is no update.
static bool ask_dry_run(actor_t *me, gateway_request_t *r) {
    if (!streq(r->verb, "update") && !streq(r->verb, "patch")) return false;
    translated_t trial = r->translated;
    const ProtobufCMessageDescriptor *type = trial.message->descriptor;
    const ProtobufCFieldDescriptor *dry_run =
        protobuf_c_message_descriptor_get_field_by_name(type, "dry_run");
    trial.message = arena_dup(&r->arena, trial.message, type->sizeof_message);
    *(protobuf_c_boolean *)((char *)trial.message + dry_run->offset) = true;
    translate_set_user(&r->arena, r->user, &trial);
    actor_ask(me, API_SERVER, trial.message, ANSWER_TIMEOUT_MS, gateway_tag(&faults_module, r->id));
    return r->explored->awaits_dry_run = true;
}

static void on_answer(actor_t *me, uint64_t id, const ProtobufCMessage *body) {
    gateway_request_t *r = gateway_find(me, id);
    if (!r) return;
    const bool will_change = r->explored->awaits_dry_run &&
                             r->explored->process == state_of(me)->process &&
                             body->descriptor == &api__reply__descriptor &&
                             ((const Api__Reply *)body)->outcome != API__OUTCOME__UNCHANGED;
    if (!r->explored->awaits_dry_run && body->descriptor != &api__reply__descriptor)
        r->explored->write->faults &=
            ~FAULT_BIT(CONFLICT); // admission has refused the other client
    r->explored->awaits_dry_run = false;
    if (!will_change || begin_faults(me, r)) gateway_continue(me, r);
}

// Returns true also if the reply has no object.
static bool has_mark_of_conflict(arena_t *arena, const kind_t *kind, const Api__Reply *reply) {
    void *object;
    return api_reply_object(arena, reply, kind, &object) ||
           object_annotation(object, EXPLORE_ANNOTATION);
}

static void read_outcome(gateway_request_t *r, Explore__Write *write,
                         const ProtobufCMessage *body) {
    if (body->descriptor == &api__reply__descriptor) {
        const Api__Reply *reply = (const Api__Reply *)body;
        write->is_change = reply->outcome != API__OUTCOME__UNCHANGED;
        write->revision = reply->revision;
        if (!write->is_named && reply->object) write->name = name_in(&r->arena, reply->object->raw);
        write->has_overwritten = write->faults & FAULT_BIT(CONFLICT) && streq(r->verb, "update") &&
                                 !*r->route.sub &&
                                 !has_mark_of_conflict(&r->arena, r->translated.kind, reply);
    } else if (body->descriptor == &api__delete_collection_reply__descriptor) {
        const Api__DeleteCollectionReply *reply = (const Api__DeleteCollectionReply *)body;
        write->is_change = reply->deleted > 0;
        write->revision = reply->revision;
    } else if (body->descriptor == &actor__failure__descriptor) {
        const api_failure_t failure = api_failure(&r->arena, (const Actor__Failure *)body);
        write->code = failure.status ? failure.status->code : err_http(failure.err);
    }
}

// The watch event comes first, as before a real timeout. Otherwise the two would race.
static void on_timeout(actor_t *me, uint64_t id) {
    gateway_request_t *r = gateway_find(me, id);
    if (r)
        gateway_send_status(r, status_new(&r->arena, 504, "Timeout",
                                          "Timeout: request did not complete within the allotted "
                                          "timeout"));
}

// Returns true if the answer is not to be sent.
static bool end_write(actor_t *me, gateway_request_t *r, const ProtobufCMessage *body) {
    faults_state_t *s = state_of(me);
    Explore__Write *write = r->explored->write;
    read_outcome(r, write, body);
    const uint32_t faults = write_faults_after(&s->faults, write);
    write->faults |= faults;
    hold_watches(s, r, faults);
    note_write(s, write);
    s->journal.awaits_kill |= (faults & FAULT_BIT(KILL)) != 0;
    if (!s->journal.awaits_kill && !(faults & FAULT_BIT(LOST))) return false;
    r->ask = 0;
    if (!s->journal.awaits_kill) actor_timer(me, gateway_tag(&faults_module, r->id), LOST_AFTER_MS);
    return true;
}

// ---- the stage ----------------------------------------------------------------------------------
static void follow(const faults_state_t *s, gateway_request_t *r, Explore__Write *write) {
    r->explored = ARENA_NEW(&r->arena, struct gateway_explored);
    *r->explored = (struct gateway_explored){.process = s->process, .write = write};
}

static bool begin_write(actor_t *me, gateway_request_t *r) {
    faults_state_t *s = state_of(me);
    Explore__Write *write = describe_write(r);
    if (r->translated.kind == &lease_kind) note_lease(s, write);
    if (r->translated.kind == &lease_kind || streq(r->route.plural, "events")) return true;
    follow(s, r, write);
    if (!write_faults_are_due(&s->faults, write)) return true;
    return !ask_dry_run(me, r) && begin_faults(me, r);
}

// Simulated pods send no requests, so a token is one that the program has asked for.
static bool is_of_program(const faults_state_t *s, const gateway_request_t *r) {
    const char *name = or_empty(r->sender.name);
    return s->user && (streq(name, s->user) || has_prefix(name, "system:serviceaccount:"));
}

bool gateway_disturb(actor_t *me, gateway_request_t *r) {
    faults_state_t *s = state_of(me);
    if (!is_of_program(s, r)) return true;
    if (s->journal.awaits_kill) return false; // the request ends with its connection
    s->journal.requests++;
    if (r->handler != &objects_route) return true;
    const bool is_list = r->translated.answer == ANSWER_LIST;
    const bool is_watch = r->translated.answer == ANSWER_WATCH;
    if (is_list) choose_revision(s, r);
    if (is_list || (is_watch && !r->translated.from_revision))
        map_remove(&s->unlisted, r->route.plural);
    if (is_watch) {
        s->journal.watches_opened++;
        follow(s, r, NULL);
        r->explored->is_too_old = map_get(&s->unlisted, r->route.plural);
    }
    return !is_write(r) || begin_write(me, r);
}

bool gateway_takes_reply(actor_t *me, gateway_request_t *r, const ProtobufCMessage *body) {
    faults_state_t *s = state_of(me);
    if (r->explored->process != s->process) return false;
    if (r->explored->write) return end_write(me, r, body);
    if (body->descriptor != &api__watch_events__descriptor) return false;
    if (!r->explored->is_too_old && !is_held(s, r)) return false;
    r->explored->is_too_old ? expire(me, r) : keep_events(r, body);
    return true;
}

// ---- orders -------------------------------------------------------------------------------------
static bool is_of_dev_cluster(actor_t *me) {
    const gateway_args_t *args = &((const gateway_state_t *)actor_state(me))->args;
    return args->listener_fd &&
           !access(arena_printf(actor_arena(me), "%s/../" DEV_MARK, args->pki_dir), F_OK);
}

static void begin_process(faults_state_t *s, const Explore__Order *order) {
    free(s->user);
    s->user = str_dup(order->user);
    s->process++;
    s->journal.requests = s->journal.watches_opened = 0;
    s->journal.awaits_kill = false;
    end_holds(s);
    map_done(&s->unlisted);
    s->behind_revision = order->behind_revision;
}

static void arm(faults_state_t *s, const Explore__Order *order) {
    arena_clear(&s->of_faults);
    s->faults = (write_faults_t){ARENA_ARRAY(&s->of_faults, write_fault_t, order->n_faults + 1),
                                 order->n_faults};
    for (size_t i = 0; i < order->n_faults; i++)
        s->faults.at[i].fault = msg_dup(&s->of_faults, &order->faults[i]->base);
}

static void send_journal(actor_t *me, const message_t *msg) {
    const gateway_state_t *g = actor_state(me);
    faults_state_t *s = state_of(me);
    Explore__Journal journal = s->journal;
    journal.base.descriptor = &explore__journal__descriptor;
    journal.holds =
        s->expires_all || s->behind_revision || map_len(&s->late) || map_len(&s->expiring);
    void *value;
    for (size_t at = 0; imap_next(&g->requests, &at, NULL, &value);) {
        const gateway_request_t *r = value;
        if (is_open_watch(s, r)) REPEATED_ADD(actor_arena(me), &journal, watched, r->route.plural);
        journal.has_old_watches |=
            r->explored && !r->explored->write && r->explored->process != s->process && r->ask;
    }
    actor_reply(me, msg, &journal.base);
    s->journal.writes = NULL;
    s->journal.leases = NULL;
    s->journal.n_writes = s->journal.n_leases = 0;
    arena_clear(&s->of_journal);
}

void gateway_on_explore(actor_t *me, const message_t *msg, const void *body) {
    const Explore__Order *order = body;
    faults_state_t *s = state_of(me);
    if (!is_of_dev_cluster(me)) {
        actor_fail(me, msg, ERR_FORBIDDEN, "only a cluster of `troupe dev` has these faults");
        return;
    }
    if (!is_empty(order->user)) begin_process(s, order);
    if (order->arms) arm(s, order);
    s->expires_all |= order->expires_all;
    if (order->releases) release(me);
    send_journal(me, msg);
}

static void stop(actor_t *me) {
    faults_state_t *s = state_of(me);
    free(s->user);
    end_holds(s);
    map_done(&s->unlisted);
    arena_done(&s->of_faults);
    arena_done(&s->of_journal);
}

const gateway_module_t faults_module = {.state_size = sizeof(faults_state_t),
                                        .on_timer = on_timeout,
                                        .on_message = on_answer,
                                        .stop = stop};
