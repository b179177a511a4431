// Finds the cluster's problems as `troupe status` does, from the watched objects and from polls.
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/cluster_status.h"
#include "cli/troupectl/ui/ui.h"
#include "runtime/api/message/msg.h"
#include "runtime/client/api_client.h"
#include "runtime/format/json_writer.h"

enum {
    TICK_MS = 2000,
    TIMEOUT_MS = 5000,
    SHOWN_MAX = 100,
};

enum { POLL_STORE, POLL_FAULTS, POLL_ACTORS, POLL_COUNT, TIMER_TICK = POLL_COUNT };

// The API server asks every process for its faults and actors, so these polls are rare.
static const struct {
    const char *source;
    const ProtobufCMessageDescriptor *request, *reply;
    unsigned every_ticks;
} polls[POLL_COUNT] = {
    {"store", &store__status_request__descriptor, &store__status_reply__descriptor, 1},
    {STATUS_SOURCE_ACTORS, &actor__list_faults__descriptor, &actor__faults__descriptor, 5},
    {STATUS_SOURCE_ACTORS, &actor__list_actors__descriptor, &actor__actor_infos__descriptor, 5},
};

typedef struct {
    blob_t *reply; // the last one; NULL: none yet, or the last poll has failed
    char *failure; // owned; NULL: it has not
    bool is_asked;
} ui_poll_t;

typedef struct {
    ui_poll_t polls[POLL_COUNT];
    unsigned ticks;
    bool is_on;
} ui_problems_t;

static ui_problems_t *problems_of(actor_t *me) { return module_state(me, MODULE_PROBLEMS); }

static void forget(ui_poll_t *poll) {
    blob_unref(&poll->reply);
    free(x_steal(&poll->failure));
    poll->is_asked = false;
}

// Returns NULL without a reply. A failure becomes a problem, unless its source has one.
static const void *read_poll(actor_t *me, size_t index, problems_t *out) {
    const ui_poll_t *poll = &problems_of(me)->polls[index];
    if (poll->failure && !problems_have(out, PROBLEM_SOURCE_UNREADABLE, polls[index].source))
        PROBLEMS_REPORT(out, PROBLEM_SOURCE_UNREADABLE, .name = polls[index].source,
                        .cause = poll->failure,
                        .next_step = "Type `sudo troupe status` on a master.");
    return poll->reply ? msg_unpack_own(out->arena, polls[index].reply, blob_bytes(poll->reply))
                       : NULL;
}

static ProtobufCMessage *const *read_objects(actor_t *me, const kind_t *kind, size_t *ret_len,
                                             problems_t *out) {
    records_t all = {0};
    if (!ui_objects_read(me, kind, &all))
        PROBLEMS_REPORT(out, PROBLEM_SOURCE_UNREADABLE, .name = kind->plural,
                        .cause = "no API server has listed them yet",
                        .next_step = "Type `sudo troupe status` on a master.");
    ProtobufCMessage **objects = ARENA_ARRAY(out->arena, ProtobufCMessage *, all.len + 1);
    for (size_t i = 0; i < all.len; i++) objects[i] = (ProtobufCMessage *)all.at[i]->object;
    *ret_len = all.len;
    return objects;
}

static cluster_status_t read_status(actor_t *me) {
    arena_t *arena = actor_arena(me);
    cluster_status_t s = {.now_wall_ms = actor_wall_ms(me), .own = {.arena = arena}};
    s.store = read_poll(me, POLL_STORE, &s.own);
    if (s.store && is_empty(s.store->leader)) return s; // all else is out of date
    s.faults = read_poll(me, POLL_FAULTS, &s.own);
    s.actors = read_poll(me, POLL_ACTORS, &s.own);
    s.nodes = (const ProtobufCMessage *const *)read_objects(me, &node_kind, &s.nodes_len, &s.own);
    s.machines =
        (const ProtobufCMessage *const *)read_objects(me, &machine_kind, &s.machines_len, &s.own);
    s.pods = read_objects(me, &pod_kind, &s.pods_len, &s.own);
    if (problems_have(&s.own, PROBLEM_SOURCE_UNREADABLE, node_kind.plural)) return s;
    size_t len, claims_len;
    ProtobufCMessage *const *volumes = read_objects(me, &persistentvolume_kind, &len, &s.own);
    ProtobufCMessage *const *claims =
        read_objects(me, &persistentvolumeclaim_kind, &claims_len, &s.own);
    s.volumes = volume_coverage_of(arena, volumes, len, claims, claims_len);
    s.copies = copies_status(arena, volumes, len, s.nodes, s.nodes_len);
    const kind_t *const kinds[] = {&backup_kind, &volumemove_kind, &restore_kind, &upgrade_kind};
    for (size_t i = 0; i < LENGTH_OF(kinds); i++) {
        ProtobufCMessage *const *all = read_objects(me, kinds[i], &len, &s.own);
        operations_status_add(&s.operations, arena, all, len);
    }
    records_t policies = {0}; // a master of 0.4.0 lacks the kind
    if (ui_objects_read(me, &backuppolicy_kind, &policies) && policies.len)
        s.policy = (const Operations__BackupPolicy *)policies.at[0]->object;
    return s;
}

static void show(actor_t *me) {
    const cluster_status_t status = read_status(me);
    problems_t all = {.arena = actor_arena(me)}, first = all;
    text_t list = {.arena = all.arena};
    status_find_problems(&status, &all);
    for (int severity = PROBLEM_ERROR; severity >= PROBLEM_WARNING; severity--)
        for (size_t i = 0; i < all.len && first.len < SHOWN_MAX; i++)
            if ((int)all.at[i].severity == severity) problems_add(&first, all.at[i]);
    problems_print_json(&first, &list);
    page_feed_set(ui_feed(me), "problems", "",
                  json_printf(all.arena, "{'count':%zu,'first':%s}", all.len, list.at));
}

static void on_timer(actor_t *me, uint64_t id) {
    ui_problems_t *self = problems_of(me);
    if (!self->is_on) return;
    if (self->ticks) show(me); // the first tick only asks
    for (size_t i = 0; i < POLL_COUNT; i++) {
        ui_poll_t *poll = &self->polls[i];
        if (poll->is_asked || (poll->reply && self->ticks % polls[i].every_ticks)) continue;
        poll->is_asked = true;
        actor_ask(me, i == POLL_STORE ? "store" : ui_probe_server(me),
                  msg_new(actor_arena(me), polls[i].request), TIMEOUT_MS,
                  module_tag(MODULE_PROBLEMS, i));
    }
    self->ticks++;
    actor_timer(me, module_tag(MODULE_PROBLEMS, TIMER_TICK), TICK_MS);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    ui_poll_t *poll = &problems_of(me)->polls[tag_id(msg->tag)];
    forget(poll);
    poll->reply = blob_ref(msg->body);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    ui_poll_t *poll = &problems_of(me)->polls[tag_id(msg->tag)];
    const char *why = api_failure(actor_arena(me), failure->body).why;
    forget(poll);
    poll->failure = str_dup(*why ? why : err_text(failure->err));
}

static void stop(actor_t *me) {
    for (size_t i = 0; i < POLL_COUNT; i++) forget(&problems_of(me)->polls[i]);
}

static void settle(actor_t *me) {
    ui_problems_t *self = problems_of(me);
    const bool is_watched = ((ui_t *)actor_state(me))->is_watched;
    if (is_watched && !self->is_on) {
        self->ticks = 0;
        actor_timer(me, module_tag(MODULE_PROBLEMS, TIMER_TICK), 0);
    }
    self->is_on = is_watched;
}

const module_t ui_problems_module = {.state_size = sizeof(ui_problems_t),
                                     .stop = stop,
                                     .settle = settle,
                                     .on_timer = on_timer,
                                     .replies = {{&store__status_reply__descriptor, on_reply},
                                                 {&actor__faults__descriptor, on_reply},
                                                 {&actor__actor_infos__descriptor, on_reply}},
                                     .on_failure = on_failure};
