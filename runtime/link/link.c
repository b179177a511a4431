#include "runtime/api/message/msg.h"
#include "runtime/base/backoff.h"
#include "runtime/base/clock.h"
#include "runtime/base/hash.h"
#include "runtime/base/log.h"
#include "runtime/base/release.h"
#include "runtime/base/version.h"
#include "runtime/link/link_inner.h"
#include <errno.h>

enum {
    HELLO_ACTORS_MAX = 64 * 1024,
    ZERO_COPY_BYTES = 4096, // below it, copying is cheaper than a second allocation
    NEWS_MAX = 64 * 1024,
};

bool link_default_may_speak_as(void *arg, const char *principal, const char *address) {
    if (streq(principal, "part") || streq(principal, LINK_PRINCIPAL_HUB)) return true;
    return streq(principal, "admin") &&
           (has_prefix(address, "cli/") || has_prefix(address, "admin/"));
}

int64_t link_retry_delay_ms(unsigned attempts) {
    const backoff_t backoff = {.first_ms = LINK_RETRY_FIRST_MS, .max_ms = LINK_RETRY_MAX_MS};
    return backoff_after_ms(backoff, attempts);
}

static const char *who(const link_t *l) { return actor_address(l->me); }

// What happens all day (a command line that comes and goes) is no news.
static log_level_t level_of(const peer_t *p) {
    return p->principal && streq(p->principal->text, "admin") ? LOG_LEVEL_DEBUG : LOG_LEVEL_INFO;
}

// Peers that are refused connect again several times a second.
static bool is_logged(link_t *l, const char *what, const char *reason) {
    int64_t now_ms = actor_now_ms(l->me);
    uint64_t hash = hash_fnv64a(what, strlen(what)) ^ hash_fnv64a(reason, strlen(reason));
    for (size_t i = 0; i < LINK_REFUSALS; i++)
        if (l->refusals[i].hash == hash &&
            now_ms - l->refusals[i].logged_ms < LINK_REFUSAL_AGAIN_MS)
            return true;
    l->refusals[l->refusals_at].hash = hash;
    l->refusals[l->refusals_at].logged_ms = now_ms;
    l->refusals_at = (l->refusals_at + 1) % LINK_REFUSALS;
    return false;
}

static void log_refusal(link_t *l, err_t err, const char *what, const char *reason) {
    if (is_logged(l, what, reason)) return;
    log_line(err == ERR_CONFLICT ? LOG_LEVEL_ERROR : LOG_LEVEL_WARN, who(l), "%s: %.300s", what,
             reason);
}

// ---- out ----------------------------------------------------------------------------------------
static void free_body(void *data, void *hint) {
    blob_t *body = hint;
    blob_unref(&body);
}

static void body_to_msg(zmq_msg_t *msg, blob_t *body) {
    size_t len = body ? body->len : 0;
    int failed;
    if (len >= ZERO_COPY_BYTES) {
        failed = zmq_msg_init_data(msg, body->at, len, free_body, blob_ref(body));
    } else {
        failed = zmq_msg_init_size(msg, len);
        if (!failed && len) memcpy(zmq_msg_data(msg), body->at, len);
    }
    if (failed) abort(); // out of memory
}

static uint32_t timeout_left_ms(const envelope_t *env, int64_t now_us) {
    if (!env->is_ask || env->deadline_us == 0) return 0;
    int64_t left_ms = (env->deadline_us - now_us + 999) / 1000;
    return left_ms < 1 ? 1 : left_ms > INT32_MAX ? INT32_MAX : (uint32_t)left_ms;
}

static bytes_t name_bytes(const name_t *name) {
    return name ? (bytes_t){(const uint8_t *)name->text, name->len} : (bytes_t){0};
}

static size_t write_head(conn_t *c, const envelope_t *env, uint8_t out[static WIRE_MAX_BYTES]) {
    wire_t w = {
        .to = name_bytes(env->to),
        .from = name_bytes(env->from),
        .type = bytes_of_str(envelope_type(env)),
        .to_incarnation = env->to_incarnation,
        .from_incarnation = env->from_incarnation,
        .id = env->id,
        .in_reply_to = env->in_reply_to,
        .trace_id = env->trace_id,
        .sequence = lane_next(&c->lane),
        .epoch = env->epoch,
        .stream_seq = env->stream_seq,
        .timeout_ms = timeout_left_ms(env, actor_now_us(c->link->me)),
        .stream_window = env->stream_window,
        .push = env->push,
        .kits = env->is_kits,
    };
    return wire_write(&w, out);
}

// ERR_OK: sent. ERR_OVERLOADED: the socket takes nothing now. ERR_UNAVAILABLE: nobody is there.
static err_t put(conn_t *c, const envelope_t *env) {
    uint8_t head[WIRE_MAX_BYTES];
    size_t head_len = write_head(c, env, head);
    zmq_msg_t body;
    body_to_msg(&body, env->body);
    // Only the first frame of a message can be refused; the others follow it.
    void *socket = c->socket->socket;
    c->socket->look = true;
    int sent = c->id_len ? zmq_send(socket, c->id, c->id_len, ZMQ_SNDMORE | ZMQ_DONTWAIT) : 0;
    if (sent >= 0) sent = zmq_send(socket, head, head_len, ZMQ_SNDMORE | ZMQ_DONTWAIT);
    if (sent >= 0) sent = zmq_msg_send(&body, socket, ZMQ_DONTWAIT);
    if (sent >= 0) return ERR_OK;
    int code = errno;
    zmq_msg_close(&body);
    lane_take_back(&c->lane);
    return code == EAGAIN ? ERR_OVERLOADED : ERR_UNAVAILABLE;
}

static void block(conn_t *c) {
    if (c->is_blocked) return;
    c->is_blocked = true;
    vec_push(&c->link->blocked, c);
}

static void unblock(conn_t *c) {
    for (size_t i = 0; c->is_blocked && i < c->link->blocked.len; i++)
        if (c->link->blocked.at[i] == c) {
            vec_swap_remove(&c->link->blocked, i);
            break;
        }
    c->is_blocked = false;
}

// The greeting goes first: it waits in c->hello until the end of the round.
static bool may_put(const conn_t *c) {
    return !c->hello && c->peer->talks && lane_may_send(&c->lane);
}

// *Taken* on ERR_OK.
static err_t send_or_queue(conn_t *c, envelope_t **env) {
    if (c->lost || !c->peer) return ERR_UNAVAILABLE;
    if (!c->lane.first && may_put(c)) {
        err_t e = put(c, *env);
        if (e == ERR_OK) envelope_destroy(env);
        if (e != ERR_OVERLOADED) return e;
    }
    err_t e = lane_queue(&c->lane, env);
    if (e == ERR_OK) block(c);
    return e;
}

static bool may_flush(const conn_t *c) {
    return !c->lost && c->peer && c->lane.first && may_put(c);
}

// True: the socket took not all that may be sent.
static bool flush(conn_t *c) {
    int64_t now_us = actor_now_us(c->link->me);
    if (c->hello && !c->lost && put(c, c->hello) == ERR_OK) envelope_destroy(&c->hello);
    while (may_flush(c)) {
        envelope_t *env = c->lane.first;
        bool too_late = env->is_ask && env->deadline_us && env->deadline_us <= now_us;
        err_t e = too_late ? ERR_OK : put(c, env); // the asker's timer has spoken already
        if (e == ERR_UNAVAILABLE) conn_lose(c, "the connection is gone");
        if (e) return e == ERR_OVERLOADED;
        env = lane_pop(&c->lane);
        envelope_destroy(&env);
    }
    return c->hello && !c->lost;
}

// The links' own messages are not held back by credits, only by the socket.
static err_t put_own(conn_t *c, const ProtobufCMessage *body) {
    envelope_t env = {.type = body->descriptor, .body = msg_blob(body)};
    err_t e = put(c, &env);
    blob_unref(&env.body);
    return e;
}

// ---- Hello: what we tell ------------------------------------------------------------------------
static Actor__ActorEntry entry_of(const place_t *place) {
    return (Actor__ActorEntry){
        PROTOBUF_C_MESSAGE_INIT(&actor__actor_entry__descriptor),
        .address = place->address->text,
        .incarnation = place->incarnation,
        .ready = place->ready,
        .leader = place->leader,
        .epoch = place->epoch,
        .degraded = place->degraded,
        .process = place->link && place->process ? place->process->text : "",
        .host = place->link && place->host ? place->host->text : "",
    };
}

typedef struct {
    const link_t *link;
    arena_t *arena;
    VEC(Actor__ActorEntry *) entries;
} listing_t;
static void list_place(void *arg, const place_t *place) {
    listing_t *listing = arg;
    if (!link_lists(listing->link, place)) return;
    Actor__ActorEntry entry = entry_of(place);
    entry.address = arena_strdup(listing->arena, entry.address);
    entry.process = arena_strdup(listing->arena, entry.process);
    entry.host = arena_strdup(listing->arena, entry.host);
    vec_push(&listing->entries, arena_dup(listing->arena, &entry, sizeof entry));
}

static const char *uid_for_parts(const link_t *l) {
    if (!l->args->listen.is_for_parts) return "";
    const link_cluster_uid_t uid = link_cluster_uid(actor_cluster(l->me));
    return arena_strdup(actor_arena(l->me), uid.text);
}

// Who we are, without our actors.
static Actor__Hello introduction(const link_t *l, lane_kind_t kind, uint64_t session) {
    const link_process_t *of = &l->args->of;
    link_claim_t cluster = link_cluster_claim(actor_cluster(l->me));
    Actor__Hello hello = {PROTOBUF_C_MESSAGE_INIT(&actor__hello__descriptor)};
    hello.process = (char *)of->process;
    hello.host = of->host;
    hello.boot_id = of->boot_id;
    hello.version = (char *)TROUPE_VERSION;
    hello.lane = (char *)(kind == LANE_CONTROL ? "control" : "bulk");
    hello.session = session;
    hello.format = WIRE_FORMAT;
    hello.cluster_id = cluster.id;
    hello.cluster_firm = cluster.firm;
    hello.cluster_uid = uid_for_parts(l);
    hello.knows_parts = true; // only release 0.4.0 reads it
    hello.mark = link_own_mark(l);
    link_member_t own = link_cluster_member(actor_cluster(l->me));
    if (*own.name && own.cluster == cluster.id) {
        link_member_t *member = arena_dup(actor_arena(l->me), &own, sizeof own);
        hello.cluster_member = member->name;
        hello.cluster_replaces = member->replaces;
        hello.n_cluster_replaces = member->replaces_len;
    }
    return hello;
}

void conn_greet(conn_t *c, lane_kind_t kind, uint64_t session) {
    Actor__Hello hello = introduction(c->link, kind, session);
    listing_t listing = {c->link, actor_arena(c->link->me)};
    c->kind = kind;
    hello.whole = kind == LANE_CONTROL;
    if (hello.whole) directory_each(actor_directory(c->link->me), list_place, &listing);
    hello.actors = listing.entries.at;
    hello.n_actors = listing.entries.len;
    envelope_t *env = envelope_new();
    env->type = hello.base.descriptor;
    env->body = msg_blob(&hello.base);
    vec_done(&listing.entries);
    assert(!c->hello);
    c->hello = env;
    block(c); // a DEALER refuses it until it is connected
}

void link_changed(link_t *l, const notice_t *notice) {
    if (!link_lists(l, &notice->place) || (map_len(&l->peers) == 0 && !l->is_greeting)) return;
    if (l->news.len >= NEWS_MAX) { // nobody answers our Hello: the next one has them all
        if (l->own[LANE_CONTROL]) l->lose(l, l->own[LANE_CONTROL]);
        return;
    }
    Actor__ActorEntry entry = entry_of(&notice->place);
    entry.address = str_dup(entry.address);
    entry.process = str_dup(entry.process);
    entry.host = str_dup(entry.host);
    entry.gone = notice->gone;
    entry.reason = notice->gone ? str_dup(or_empty(notice->reason)) : "";
    vec_push(&l->news, entry);
}

static void forget_news(link_t *l) {
    for (size_t i = 0; i < l->news.len; i++) {
        free((char *)l->news.at[i].address);
        free((char *)l->news.at[i].process);
        free((char *)l->news.at[i].host);
        if (l->news.at[i].gone) free((char *)l->news.at[i].reason);
    }
    vec_reset(&l->news);
}

void link_greets(link_t *l) {
    forget_news(l);
    l->is_greeting = true;
}

// On the bulk lane: nobody hears of a death before the last words. (That a whole process is gone is
// seen by its connections.) A peer of one lane is greeted with its second, and then told all.
static void tell_news(link_t *l) {
    const bool has_mark = link_take_new_mark(l);
    if ((l->news.len == 0 && !has_mark) || (l->is_greeting && map_len(&l->peers) == 0)) return;
    Actor__Hello hello = {PROTOBUF_C_MESSAGE_INIT(&actor__hello__descriptor)};
    VEC(Actor__ActorEntry *) entries = {0};
    for (size_t i = 0; i < l->news.len; i++) vec_push(&entries, &l->news.at[i]);
    hello.process = (char *)l->args->of.process;
    hello.boot_id = l->args->of.boot_id;
    hello.version = (char *)TROUPE_VERSION;
    hello.lane = (char *)"bulk";
    hello.cluster_uid = uid_for_parts(l);
    hello.mark = has_mark ? link_own_mark(l) : NULL;
    hello.actors = entries.at;
    hello.n_actors = entries.len;
    blob_t *body = msg_blob(&hello.base);
    VEC(conn_t *) told = {0};
    size_t at = 0;
    const char *process;
    void *value;
    while (map_next(&l->peers, &at, &process, &value)) {
        const peer_t *p = value;
        if (p->lanes[LANE_CONTROL] && p->lanes[LANE_BULK]) vec_push(&told, p->lanes[LANE_BULK]);
    }
    for (size_t i = 0; i < told.len; i++) {
        if (told.at[i]->lost) continue;
        envelope_t *env = envelope_new();
        env->type = hello.base.descriptor;
        env->body = blob_ref(body);
        err_t e = send_or_queue(told.at[i], &env);
        envelope_destroy(&env);
        if (e) conn_lose(told.at[i], "it does not read");
    }
    vec_done(&told);
    blob_unref(&body);
    vec_done(&entries);
    forget_news(l);
}

// ---- peers that are refused ---------------------------------------------------------------------
void conn_refuse_as(conn_t *c, err_t err, const char *process, const char *reason) {
    if (c->lost) return;
    log_refusal(c->link, err,
                arena_printf(actor_arena(c->link->me), "%s (principal %s) is refused", process,
                             c->principal->text),
                reason);
    actor_count(c->link->me, "link_refused_total", 1);
    Actor__Failure failure = {PROTOBUF_C_MESSAGE_INIT(&actor__failure__descriptor)};
    failure.err = err;
    failure.why = (char *)reason;
    err_t e = put_own(c, &failure.base); // if it can be told
    (void)e;
    conn_lose(c, reason);
}

void conn_refuse(conn_t *c, const char *reason) {
    conn_refuse_as(c, ERR_FORBIDDEN, c->peer ? c->peer->process : "a peer", reason);
}

// An error in the log, and an alarm of the store: two clusters run where one should.
static void refuse_foreign(conn_t *c, const char *process, uint64_t cluster_id) {
    const link_t *l = c->link;
    link_cluster_t *cluster = actor_cluster(l->me);
    link_cluster_note_foreign(cluster, process, cluster_id, actor_now_ms(l->me));
    conn_refuse_as(c, ERR_CONFLICT, process,
                   arena_printf(actor_arena(l->me),
                                "%s belongs to cluster %016llx, %s to cluster %016llx", process,
                                (unsigned long long)cluster_id, l->args->of.process,
                                (unsigned long long)link_cluster_claim(cluster).id));
}

// ---- peers: what they tell ----------------------------------------------------------------------
static bool may_speak_as(const conn_t *c, const char *address) {
    const link_process_t *of = &c->link->args->of;
    if (has_prefix(address, "system/")) return link_has_process(c, address + strlen("system/"));
    if (has_prefix(address, "link/") || has_prefix(address, "steward/")) return false;
    // Handlers trust the role of tests, so it never comes from another process.
    if (streq(address, "test") || has_prefix(address, "test/")) return false;
    return of->may_speak_as(of->may_speak_as_arg, c->principal->text, address);
}

static void forget_actor(link_t *l, peer_t *p, const char *address, const char *reason) {
    peer_actor_t *a = map_remove(&p->actors, address);
    place_t place;
    if (!a) return;
    if (map_get(&l->carriers, address) == p) {
        map_remove(&l->carriers, address);
        bool found = directory_find(actor_directory(l->me), address, &place);
        if (found && name_eq(place.link, actor_full_name(l->me))) // not reached another way by now
            directory_gone(actor_directory(l->me), address, a->incarnation, reason);
        if (found) place_done(&place);
    }
    peer_actor_t *grave = &p->buried[p->buried_at++ % PEER_BURIED];
    name_unref(&grave->address);
    *grave = *a;
    free(a);
}

static bool is_ours(const link_t *l, const char *address) {
    place_t place;
    if (!directory_find(actor_directory(l->me), address, &place)) return false;
    bool ours = !place.link;
    place_done(&place);
    return ours;
}

// An actor in two places, as when its guest's machine was cut off while it was called home: the
// guest goes (moves.h).
static void yield_to_home(const link_t *l, const peer_t *p, const char *address) {
    const link_process_t *of = &l->args->of;
    const char *home = strchr(address, '/') + 1;
    if (!streq(p->host->text, home) || streq(or_empty(of->host), home)) return;
    Actor__MoveActor go = {PROTOBUF_C_MESSAGE_INIT(&actor__move_actor__descriptor)};
    go.address = (char *)address;
    go.from = (char *)of->process;
    go.to = p->process;
    actor_tell(l->me, arena_printf(actor_arena(l->me), "system/%s", of->process), &go.base);
}

static void learn_actor(conn_t *c, const Actor__ActorEntry *entry) {
    link_t *l = c->link;
    peer_t *p = c->peer;
    // A hub lists this process' own actors, too.
    if (streq(or_empty(entry->process), l->args->of.process)) return;
    // Not listed: nobody here reaches it. (A worker's pod actors, which speak to their kubelet
    // only.)
    if (!wire_is_address(bytes_of_str(entry->address)) || !may_speak_as(c, entry->address)) {
        log_debug(who(l), "%s (principal %s) may not run %.80s: not listed", p->process,
                  c->principal->text, entry->address);
        return;
    }
    if (entry->gone) {
        peer_actor_t *known = map_get(&p->actors, entry->address);
        if (known && known->incarnation <= entry->incarnation)
            forget_actor(l, p, entry->address,
                         is_empty(entry->reason) ? "its process says so" : entry->reason);
        return;
    }
    if (is_ours(l, entry->address)) {
        log_warn(who(l), "%s runs %s, and so do we: not listed", p->process, entry->address);
        yield_to_home(l, p, entry->address);
        return;
    }
    peer_actor_t *a = map_get(&p->actors, entry->address);
    if (a && a->incarnation > entry->incarnation) return; // it has spoken on the other lane
    if (a && a->incarnation < entry->incarnation) {
        forget_actor(l, p, entry->address, "it was started anew");
        a = NULL;
    }
    if (!a) {
        a = NEW(peer_actor_t);
        a->address = name_new(entry->address);
        map_put(&p->actors, entry->address, a);
    }
    a->incarnation = entry->incarnation;
    map_put(&l->carriers, entry->address, p);
    bool is_relayed = !is_empty(entry->process) && link_has_process(c, entry->process);
    bool is_far = is_relayed && l->args->connect.is_hub;
    place_t place = {.address = name_ref(a->address),
                     .incarnation = entry->incarnation,
                     .ready = entry->ready,
                     .leader = entry->leader,
                     .epoch = entry->epoch,
                     .port = actor_port(l->me),
                     .link = name_ref(actor_full_name(l->me)),
                     .process = is_relayed ? name_cut(entry->process) : name_ref(p->name),
                     .host = is_far ? name_cut(or_empty(entry->host)) : name_ref(p->host),
                     .degraded = entry->degraded,
                     .is_in_part = l->args->listen.is_for_parts,
                     .is_relayed = is_relayed};
    directory_set(actor_directory(l->me), &place);
    place_done(&place);
}

static void peer_destroy(link_t *l, peer_t **peer, const char *reason) {
    peer_t *p = x_steal(peer);
    if (p->up) log_line(level_of(p), who(l), "connection to %s lost: %s", p->process, reason);
    map_remove(&l->peers, p->process);
    for (int i = 0; i < LANES; i++)
        if (p->lanes[i]) p->lanes[i]->peer = NULL;
    const char **addresses = map_sorted_keys(&p->actors); // notices in a fixed order
    size_t len = map_len(&p->actors);
    VEC(char *) copies = {0};
    for (size_t i = 0; i < len; i++) vec_push(&copies, str_dup(addresses[i]));
    free(addresses);
    for (size_t i = 0; i < len; i++) {
        forget_actor(l, p, copies.at[i], reason);
        free(copies.at[i]);
    }
    vec_done(&copies);
    map_done(&p->actors);
    for (size_t i = 0; i < PEER_BURIED; i++) name_unref(&p->buried[i].address);
    arena_done(&p->hello_arena);
    link_cluster_leave(actor_cluster(l->me), p->cluster, link_is_local(p->principal));
    name_unref(&p->name);
    name_unref(&p->host);
    name_unref(&p->principal);
    free(p->process);
    free(p);
}

// The control lane's Hello is there, and a bulk lane to send on: the directory may know.
//
// 1. The connecting side sends a Hello on each lane.
// 2. The listening side, with both of them: knows the connecting side's actors, and talks.
// 3. The connecting side, with the answer on the control lane: knows the listening side's actors;
//    it reads the bulk lane only from then on, so that nobody unknown is heard. With both answers:
//    talks. The listening side is at 2 for sure by then.
static void raise_if_ready(peer_t *p) {
    conn_t *control = p->lanes[LANE_CONTROL], *bulk = p->lanes[LANE_BULK];
    p->talks = control && bulk && control->greeted && bulk->greeted;
    for (int i = 0; i < LANES; i++)
        if (p->talks && p->lanes[i]->lane.first) block(p->lanes[i]);
    if (p->up || !p->hello || !bulk) return;
    p->up = true;
    log_line(level_of(p), who(control->link), "%s: linked, %zu actors, principal %s", p->process,
             p->hello->n_actors, p->principal->text);
    for (size_t i = 0; i < p->hello->n_actors; i++) learn_actor(control, p->hello->actors[i]);
    p->hello = NULL;
    arena_done(&p->hello_arena);
}

static peer_t *peer_new(conn_t *c, const Actor__Hello *hello) {
    peer_t *p = NEW(peer_t);
    p->process = str_dup(hello->process);
    p->name = name_new(hello->process);
    p->host = name_cut(hello->host);
    p->boot_id = hello->boot_id;
    p->session = hello->session;
    p->principal = name_ref(c->principal);
    map_put(&c->link->peers, p->process, p);
    for (int i = 0; i < LANES; i++) {
        p->lanes[i] = c->link->own[i];
        if (p->lanes[i]) p->lanes[i]->peer = p;
    }
    return p;
}

// The machine that a peer is linked from, if it is not the one of `c`. Who was restarted comes from
// where it was, and at once; a second one with a copied key does not push out who lives. (One that
// moved to another machine is let in when the connection to the old one has ended.)
static const char *other_machine(const peer_t *p, const conn_t *c) {
    for (int i = 0; i < LANES; i++) {
        const conn_t *lane = p->lanes[i];
        if (lane && lane->machine && c->machine && !streq(lane->machine, c->machine))
            return lane->machine;
    }
    return NULL;
}

// Which peer does this Hello make the connection a lane of? NULL: refused.
static peer_t *peer_for(conn_t *c, const Actor__Hello *hello, err_t *ret_err,
                        const char **ret_why) {
    link_t *l = c->link;
    bool connecting = l->own[LANE_BULK];
    peer_t *p = map_get(&l->peers, hello->process);
    if (!p) {
        *ret_why = "too many peers";
        return map_len(&l->peers) < (connecting ? 1 : LINK_PEERS_MAX) ? peer_new(c, hello) : NULL;
    }
    if (connecting) {
        *ret_why = "its lanes do not fit together";
        return p->boot_id == hello->boot_id && p->session == hello->session ? p : NULL;
    }
    if (!name_eq(p->principal, c->principal)) {
        *ret_why = "another principal has a process of this name";
        return NULL;
    }
    if (p->boot_id == hello->boot_id && p->session == hello->session) {
        *ret_why = "this lane is there already";
        return p->lanes[c->kind] ? NULL : p;
    }
    if (p->boot_id == hello->boot_id && hello->session < p->session) {
        *ret_why = "a newer connection is there";
        return NULL;
    }
    const char *machine = p->boot_id == hello->boot_id ? NULL : other_machine(p, c);
    if (machine) {
        *ret_err = LINK_TWIN_ERR;
        *ret_why = arena_printf(actor_arena(l->me),
                                "%s is linked already, from %s: " LINK_TWIN_TEXT,
                                p->process, machine);
        return NULL;
    }
    const char *reason = p->boot_id == hello->boot_id ? "it connected anew" : "it was restarted";
    for (int i = 0; i < LANES; i++)
        if (p->lanes[i]) {
            p->lanes[i]->lost = true;
            l->lose(l, p->lanes[i]);
        }
    peer_destroy(l, &p, reason);
    return peer_new(c, hello);
}

static bool is_process_name(const char *name) {
    size_t len = strlen(name);
    if (len == 0 || len > 253) return false;
    CLEANUP(free_charp) char *address = str_printf("system/%s", name);
    return wire_is_address(bytes_of_str(address));
}

static const char *hello_mistake(const conn_t *c, const Actor__Hello *hello) {
    const link_args_t *args = c->link->args;
    if (hello->format && hello->format != WIRE_FORMAT)
        return arena_printf(actor_arena(c->link->me),
                            "its program (%.40s) speaks format %u of the wire, this one (%s) %d: "
                            "update the older one",
                            hello->version, hello->format, TROUPE_VERSION, WIRE_FORMAT);
    why_t why;
    if (release_check_step("it", hello->version, TROUPE_VERSION, &why))
        return arena_strdup(actor_arena(c->link->me), why.text);
    if (!is_process_name(hello->process)) return "its process has no valid name";
    if (streq(hello->process, args->of.process)) return "it has the name of this process";
    if (!is_empty(args->connect.peer) && !streq(hello->process, args->connect.peer))
        return "another process answers here than the one that was meant";
    if (args->listen.peer && !streq(hello->process, args->listen.peer))
        return "this socket is for another process";
    if (!streq(hello->lane, "control") && !streq(hello->lane, "bulk")) return "no such lane";
    if (hello->n_actors > HELLO_ACTORS_MAX) return "too many actors";
    return NULL;
}

// Ours, once both lanes of a peer are there: what changes from then on follows on one of them.
static void greet_back(peer_t *p) {
    for (int i = 0; i < LANES; i++)
        if (!p->lanes[i]) return;
    for (int i = 0; i < LANES; i++) conn_greet(p->lanes[i], i, p->session);
}

// Passes a refused store member on to our store. The peer needs the right to send as that member:
// a worker's key must not stop a master.
static void note_foreign_member(const conn_t *c, const Actor__Hello *hello) {
    if (is_empty(hello->cluster_member) || link_machine_mistake(c, hello->process)) return;
    const link_process_t *of = &c->link->args->of;
    const link_member_t member =
        link_member_from(hello->cluster_member, hello->cluster_id, hello->cluster_replaces,
                         hello->n_cluster_replaces);
    const char *address = arena_printf(actor_arena(c->link->me), "store/%s", member.name);
    if (wire_is_address(bytes_of_str(address)) &&
        of->may_speak_as(of->may_speak_as_arg, c->principal->text, address))
        link_cluster_note_member(actor_cluster(c->link->me), &member);
}

// With our own Hello the other side sees the same, and reports it as well.
static void introduce_to_refused(conn_t *c, lane_kind_t kind, uint64_t session, bool refuses_mark) {
    Actor__Hello ours = introduction(c->link, kind, session);
    ours.refuses_mark = refuses_mark;
    if (c->id_len > 0 && put_own(c, &ours.base)) log_debug(who(c->link), "not sent: queue full");
}

static void first_hello(conn_t *c, const Actor__Hello *hello, bytes_t packed) {
    const char *mistake = hello_mistake(c, hello);
    lane_kind_t kind = streq(hello->lane, "control") ? LANE_CONTROL : LANE_BULK;
    link_cluster_t *cluster = actor_cluster(c->link->me);
    link_claim_t claim = {hello->cluster_id, hello->cluster_firm};
    if (!mistake && !link_cluster_accepts(cluster, claim, link_is_local(c->principal))) {
        introduce_to_refused(c, kind, hello->session, false);
        note_foreign_member(c, hello);
        refuse_foreign(c, hello->process, claim.id);
        return;
    }
    bool is_server = c->id_len > 0;
    if (!mistake && !is_server && kind != c->kind) mistake = "it answers on another lane";
    if (!mistake) mistake = link_machine_mistake(c, hello->process);
    const bool is_excluded = !mistake && link_excludes(c, hello);
    if (is_excluded) introduce_to_refused(c, kind, hello->session, true);
    if (!mistake && !link_check_mark(c, hello, is_excluded)) return;
    err_t refusal = ERR_FORBIDDEN;
    if (!mistake) {
        c->kind = kind;
        c->peer = peer_for(c, hello, &refusal, &mistake);
        if (c->peer) mistake = NULL;
    }
    if (mistake) {
        conn_refuse_as(c, refusal, "a peer", mistake);
        return;
    }
    c->peer->lanes[kind] = c;
    c->greeted = true;
    if (claim.id || hello->mark) link_cluster_note_linked(cluster, hello->process);
    if (is_server) greet_back(c->peer);
    if (kind == LANE_CONTROL && link_cluster_join(cluster, claim, link_is_local(c->principal)))
        c->peer->cluster = claim;
    if (kind == LANE_CONTROL)
        c->peer->hello = msg_unpack_own(&c->peer->hello_arena, &actor__hello__descriptor, packed);
    raise_if_ready(c->peer);
    if (!c->lost) link_note_mark(c, hello);
}

static void on_hello(conn_t *c, bytes_t packed) {
    void *body;
    why_t why = {0};
    if (msg_unpack(actor_arena(c->link->me), &actor__hello__descriptor, packed, &body, &why)) {
        conn_refuse(c, why.text);
        return;
    }
    const Actor__Hello *hello = body;
    // Before the actors: an informer must not follow an API server of another cluster.
    if (c->link->args->connect.is_hub && !is_empty(hello->cluster_uid))
        link_cluster_set_uid(actor_cluster(c->link->me), hello->cluster_uid);
    if (!c->greeted) {
        first_hello(c, hello, packed);
    } else if (c->kind != LANE_BULK || hello->whole || hello->n_actors > HELLO_ACTORS_MAX ||
               !c->peer->up) {
        conn_refuse(c, "a Hello where none belongs");
    } else {
        for (size_t i = 0; i < hello->n_actors; i++) learn_actor(c, hello->actors[i]);
        if (!c->lost) link_note_mark(c, hello);
    }
}

// ---- in -----------------------------------------------------------------------------------------
static name_t *name_cached(name_t **cache, bytes_t text) {
    if (!*cache || (*cache)->len != text.len || memcmp((*cache)->text, text.at, text.len) != 0) {
        char buf[ADDRESS_MAX + 1];
        static_assert((int)WIRE_TYPE_MAX <= (int)ADDRESS_MAX, "types fit the buffer as well");
        memcpy(buf, text.at, text.len);
        buf[text.len] = 0;
        name_unref(cache);
        *cache = name_new(buf);
    }
    return name_ref(*cache);
}

// A message may overtake, on the control lane, the news of its sender on the bulk lane. An answer
// has to find the way back: whoever speaks is there, though not yet said to be ready. One that was
// told gone before does not come to life again.
static void learn_speaker(conn_t *c, const name_t *from, uint64_t incarnation) {
    peer_t *p = c->peer;
    const peer_actor_t *known = map_get(&p->actors, from->text);
    if (!incarnation || (known && known->incarnation >= incarnation)) return;
    for (size_t i = 0; i < PEER_BURIED; i++)
        if (name_eq(p->buried[i].address, from) && p->buried[i].incarnation >= incarnation) return;
    Actor__ActorEntry entry = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_entry__descriptor)};
    entry.address = from->text;
    entry.incarnation = incarnation;
    learn_actor(c, &entry);
}

// What kits send each other's kits; nobody else may pass for one.
static bool is_kits_type(const char *type) {
    static const ProtobufCMessageDescriptor *const types[] = {
        &actor__failure__descriptor,       &actor__stream_credit__descriptor,
        &actor__stream_end__descriptor,    &actor__stream_gone__descriptor,
        &actor__stream_cancel__descriptor, &actor__stream_ping__descriptor,
        &actor__ask_ping__descriptor,
    };
    for (size_t i = 0; i < LENGTH_OF(types); i++)
        if (streq(types[i]->name, type)) return true;
    return false;
}

static const char *no_right_text(const conn_t *c, const char *address) {
    arena_t *arena = actor_arena(c->link->me);
    const char *key = c->principal->text,
               *role = arena_strndup(arena, address, strcspn(address, "/"));
    if (!c->machine)
        return arena_printf(arena, "this socket gives no right to send as %s", address);
    // A message may arrive between a machine's removal and link_drop_machines.
    const char *removed = link_machine_mistake(c, c->peer->process);
    if (removed) return removed;
    if (c->proof)
        return arena_printf(arena, "%s is a %.*s of the cluster, which may not send as %s", key,
                            (int)strcspn(c->proof, " "), c->proof, address);
    return arena_printf(arena,
                        "key \"%s\" is accepted but has no right to send as %s: add {name: %s, "
                        "roles: [%s]} under `principals` in the masters' topology",
                        key, role, key, role);
}

// The asker would only see that the connection ends, and try again until its time is up.
static void answer_forbidden(conn_t *c, const envelope_t *env, const char *why) {
    Actor__Failure failure = {PROTOBUF_C_MESSAGE_INIT(&actor__failure__descriptor)};
    failure.err = ERR_FORBIDDEN;
    failure.why = (char *)why;
    envelope_t answer = {.type = failure.base.descriptor,
                         .to = env->from,
                         .from = env->to,
                         .to_incarnation = env->from_incarnation,
                         .in_reply_to = env->id,
                         .is_kits = true,
                         .body = msg_blob(&failure.base)};
    if (put(c, &answer)) log_debug(who(c->link), "%s is not sent: queue full", c->peer->process);
    blob_unref(&answer.body);
}

static void deliver(conn_t *c, const wire_t *w, bytes_t body) {
    if (!w->to.len || !w->from.len) {
        conn_refuse(c, "a message without an address");
        return;
    }
    envelope_t *env = envelope_new();
    env->to = name_cached(&c->to, w->to);
    env->from = name_cached(&c->from, w->from);
    env->type_name = name_cached(&c->type, w->type);
    env->principal = name_ref(c->principal);
    env->body = blob_from(body.at, body.len);
    env->to_incarnation = w->to_incarnation;
    env->from_incarnation = w->from_incarnation;
    env->id = w->id;
    env->in_reply_to = w->in_reply_to;
    env->trace_id = w->trace_id;
    env->epoch = w->epoch;
    env->stream_seq = w->stream_seq;
    env->sent_us = actor_now_us(c->link->me);
    env->deadline_us = w->timeout_ms ? env->sent_us + (int64_t)w->timeout_ms * 1000 : 0;
    env->stream_window = w->stream_window;
    env->push = w->push;
    env->is_ask = w->timeout_ms || w->stream_window;
    env->control = c->kind == LANE_CONTROL;
    env->is_kits = w->kits;
    const char *wrong = NULL;
    if (w->kits && !is_kits_type(env->type_name->text))
        wrong = "a message that no kit sends";
    else if (!may_speak_as(c, env->from->text))
        wrong = no_right_text(c, env->from->text);
    if (wrong) {
        if (env->is_ask) answer_forbidden(c, env, wrong);
        log_debug(who(c->link), "%s: %s -> %s, %s is refused", c->peer->process, env->from->text,
                  env->to->text, env->type_name->text);
        envelope_destroy(&env);
        conn_refuse(c, wrong);
        return;
    }
    learn_speaker(c, env->from, env->from_incarnation);
    actor_inject(c->link->me, &env);
}

static void on_credit(conn_t *c, bytes_t packed) {
    void *body;
    if (msg_unpack(actor_arena(c->link->me), &actor__lane_credit__descriptor, packed, &body,
                   NULL) ||
        !lane_credit(&c->lane, ((Actor__LaneCredit *)body)->up_to))
        conn_refuse(c, "a credit that cannot be");
}

// The other side does not want us and says why: the last thing it says.
static void on_refusal(conn_t *c, bytes_t packed) {
    void *body;
    const char *reason = "it refuses us";
    err_t err = ERR_FORBIDDEN;
    if (msg_unpack(actor_arena(c->link->me), &actor__failure__descriptor, packed, &body, NULL) ==
        ERR_OK) {
        reason = ((Actor__Failure *)body)->why;
        err = (err_t)((Actor__Failure *)body)->err;
    }
    log_refusal(c->link, err, "refused by the other side", reason);
    const twin_policy_t *twin = c->link->args->of.twin;
    if (c->link->own[LANE_BULK] && twin && twin->is_refusal(err, reason) &&
        twin_note_refusal(&c->link->twin, actor_now_ms(c->link->me))) {
        twin->report(reason);
        actor_exit_process(c->link->me, reason);
    }
    conn_lose(c, reason);
}

void conn_receive(conn_t *c, bytes_t head, bytes_t body) {
    wire_t w;
    why_t why = {0};
    if (c->lost) return;
    if (wire_read(head, &w, &why) || body.len > MESSAGE_MAX_BYTES) {
        conn_refuse(c, *why.text ? why.text : "a message that is too large");
        return;
    }
    switch (lane_receive(&c->lane, w.sequence)) {
    case LANE_IN_ORDER: break;
    case LANE_AFTER_GAP: actor_count(c->link->me, "link_gaps_total", 1); break;
    case LANE_REPEATED: actor_count(c->link->me, "link_repeats_total", 1); return;
    case LANE_OVERRUN: conn_refuse(c, "it sends more than its credit"); return;
    }
    bool is_links = !w.to.len && !w.from.len;
#define IS_TYPE(d) bytes_eq(w.type, bytes_of_str((d).name))
    if (is_links && IS_TYPE(actor__hello__descriptor))
        on_hello(c, body);
    else if (is_links && IS_TYPE(actor__lane_credit__descriptor))
        on_credit(c, body);
    else if (is_links && IS_TYPE(actor__failure__descriptor))
        on_refusal(c, body);
    else if (!c->greeted)
        conn_refuse(c, "a message before the Hello");
    else
        deliver(c, &w, body);
    Actor__LaneCredit credit = {PROTOBUF_C_MESSAGE_INIT(&actor__lane_credit__descriptor)};
    if (!c->lost && lane_grant(&c->lane, &credit.up_to) && put_own(c, &credit.base) != ERR_OK)
        conn_lose(c, "it does not read");
}

// ---- connections --------------------------------------------------------------------------------
void conn_init(conn_t *c, link_t *l, link_socket_t *socket, const char *principal) {
    *c = (conn_t){.link = l, .socket = socket, .fd = -1, .principal = name_new(principal)};
    lane_init(&c->lane);
}

void conn_done(conn_t *c) {
    assert(!c->peer);
    unblock(c);
    lane_done(&c->lane);
    envelope_destroy(&c->hello);
    name_unref(&c->principal);
    free_charp(&c->machine);
    free_charp(&c->proof);
    free_charp(&c->key);
    name_unref(&c->to);
    name_unref(&c->from);
    name_unref(&c->type);
}

void conn_lose(conn_t *c, const char *reason) {
    if (c->lost) return;
    link_t *l = c->link;
    peer_t *p = c->peer;
    c->lost = true;
    conn_t *lanes[LANES] = {c, NULL};
    if (p)
        for (int i = 0; i < LANES; i++)
            if (p->lanes[i] && p->lanes[i] != c) lanes[1] = p->lanes[i];
    if (p) peer_destroy(l, &p, reason);
    if (lanes[1]) lanes[1]->lost = true;
    for (int i = 0; i < LANES; i++)
        if (lanes[i]) l->lose(l, lanes[i]);
}

bool link_peer_is_up(const link_t *l, const conn_t *c) { return c->peer && c->peer->up; }

// ---- the link -----------------------------------------------------------------------------------
void link_init(link_t *l, actor_t *me, const link_args_t *args,
               void (*lose)(link_t *l, conn_t *c)) {
    *l = (link_t){.me = me, .args = args, .lose = lose};
}

void link_done(link_t *l) {
    size_t at = 0;
    const char *process;
    void *value;
    while (map_next(&l->peers, &at, &process, &value)) {
        peer_t *p = value;
        peer_destroy(l, &p, "the link has ended");
    }
    map_done(&l->peers);
    map_done(&l->carriers);
    forget_news(l);
    vec_done(&l->news);
    vec_done(&l->blocked);
}

// The process has learned its cluster from a better source: peers of the former id have to go.
static void drop_foreign(link_t *l) {
    link_cluster_t *cluster = actor_cluster(l->me);
    uint64_t version = link_cluster_version(cluster);
    if (version == l->cluster_version) return;
    l->cluster_version = version;
    VEC(conn_t *) foreign = {0}, misled = {0};
    size_t at = 0;
    const char *process;
    void *value;
    while (map_next(&l->peers, &at, &process, &value)) {
        const peer_t *p = value;
        if (p->lanes[LANE_CONTROL] &&
            !link_cluster_accepts(cluster, p->cluster, link_is_local(p->principal)))
            vec_push(&foreign, p->lanes[LANE_CONTROL]);
        else if (p->lanes[LANE_CONTROL] && !p->cluster.id && link_cluster_claim(cluster).firm &&
                 !streq(p->principal->text, "admin"))
            vec_push(&misled, p->lanes[LANE_CONTROL]);
    }
    // A peer that came without an id has adopted our former one, and keeps it while it is linked.
    for (size_t i = 0; i < misled.len; i++)
        conn_refuse_as(misled.at[i], ERR_UNAVAILABLE, misled.at[i]->peer->process,
                       "the cluster's id has changed");
    vec_done(&misled);
    for (size_t i = 0; i < foreign.len; i++)
        refuse_foreign(foreign.at[i], foreign.at[i]->peer->process,
                       foreign.at[i]->peer->cluster.id);
    vec_done(&foreign);
}

bool link_settle(link_t *l) {
    bool stuck = false;
    drop_foreign(l);
    link_drop_machines(l);
    link_drop_histories(l);
    tell_news(l);
    for (size_t i = 0; i < l->blocked.len;) {
        conn_t *c = l->blocked.at[i];
        stuck |= flush(c);
        if (i < l->blocked.len && l->blocked.at[i] == c &&
            ((!c->lane.first && !c->hello) || c->lost)) {
            vec_swap_remove(&l->blocked, i);
            c->is_blocked = false;
        } else {
            i++;
        }
    }
    return stuck;
}

err_t link_carry(link_t *l, envelope_t **env) {
    if (envelope_bytes(*env) > MESSAGE_MAX_BYTES) return ERR_TOO_LARGE;
    peer_t *p = map_get(&l->carriers, (*env)->to->text);
    if (!p) return ERR_UNAVAILABLE;
    if ((*env)->principal && !link_may_relay(l, *env)) return ERR_FORBIDDEN;
    conn_t *c = p->lanes[(*env)->control ? LANE_CONTROL : LANE_BULK];
    err_t e = c ? send_or_queue(c, env) : ERR_UNAVAILABLE;
    if (e == ERR_UNAVAILABLE && c && !c->lost) conn_lose(c, "the connection is gone");
    if (e == ERR_OVERLOADED) actor_count(l->me, "link_overloaded_total", 1);
    return e;
}
