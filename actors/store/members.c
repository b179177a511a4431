// Who the members are, and an administrator's wishes about it.
//
// One change at a time, each an entry of the log; the core refuses what would let two majorities
// miss each other. A name's hash is the member's id.
#include "actors/store/disk_actor.h"
#include "actors/store/store_inner.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "store/raft_wire.h"

// ---- names --------------------------------------------------------------------------------------
member_t *store_member(store_t *s, raft_id_t id) {
    for (size_t i = 0; i < s->members.len; i++)
        if (s->members.at[i].id == id) return &s->members.at[i];
    return NULL;
}

const char *store_member_name(store_t *s, raft_id_t id) {
    if (id == s->id) return s->args->member;
    const member_t *member = store_member(s, id);
    return member ? member->name : "";
}

void store_know_member(actor_t *me, const char *name) {
    store_t *s = actor_state(me);
    raft_id_t id = store_member_id(name);
    if (id == s->id || store_member(s, id)) return;
    member_t member = {.id = id, .name = str_dup(name), .address = str_printf("store/%s", name)};
    vec_push(&s->members, member);
    actor_monitor(me, member.address);
}

void store_forget_members(store_t *s) {
    for (size_t i = 0; i < s->members.len; i++) {
        member_t *member = &s->members.at[i];
        free(member->name);
        free(member->address);
        store_drop_snapshot(member);
        vec_done(&member->queue);
        vec_done(&member->sent);
    }
    vec_done(&s->members);
    for (size_t i = 0; i < s->forwards.len; i++) caller_drop(&s->forwards.at[i].caller);
    vec_done(&s->forwards);
}

err_t store_learn_config(actor_t *me, bytes_t packed, raft_config_t *ret_config, why_t *why) {
    arena_t *arena = actor_arena(me);
    err_t err = raft_wire_get_config(arena, packed, ret_config, why);
    if (err != ERR_OK) return err;
    const Raftpb__Config *config = msg_unpack_own(arena, &raftpb__config__descriptor, packed);
    for (size_t i = 0; config && i < config->n_members; i++)
        if (!is_empty(config->members[i]->name)) store_know_member(me, config->members[i]->name);
    return ERR_OK;
}

err_t store_first_config(actor_t *me, raft_config_t *ret_config, why_t *why) {
    store_t *s = actor_state(me);
    bytes_t packed;
    err_t err = mvcc_config(s->mvcc, actor_arena(me), &packed, why);
    if (err != ERR_OK) return err;
    if (packed.at) return store_learn_config(me, packed, ret_config, why);
    raft_config_t config = {0};
    if (s->args->members.len > RAFT_MEMBERS_MAX)
        return why_set(why, ERR_INVALID, "%zu members; at most %d", s->args->members.len,
                       RAFT_MEMBERS_MAX);
    for (size_t i = 0; i < s->args->members.len; i++) {
        const char *name = s->args->members.at[i];
        raft_id_t id = store_member_id(name);
        if (raft_config_find(&config, id))
            return why_set(why, ERR_INVALID, "member %s is named twice", name);
        store_know_member(me, name);
        bool is_witness = s->args->witness && streq(s->args->witness, name);
        if (id != s->id || !s->joins)
            config.members[config.len++] =
                (raft_member_t){id, is_witness ? RAFT_MEMBER_WITNESS : RAFT_MEMBER_VOTER};
    }
    if (!s->joins && config.len && !raft_config_find(&config, s->id))
        return why_set(why, ERR_INVALID, "%s is not among the members that the cluster begins with",
                       s->args->member);
    if (!s->joins && config.len == 0 && store_is_witness(s))
        return why_set(why, ERR_INVALID, "a witness is no cluster: name the members");
    if (!s->joins && config.len == 0)
        config.members[config.len++] = (raft_member_t){s->id, RAFT_MEMBER_VOTER};
    *ret_config = config;
    return ERR_OK;
}

// How many of the voters are linked to this member, and who is not.
const char *store_no_leader_text(actor_t *me, bool *ret_lacks_majority) {
    store_t *s = actor_state(me);
    const raft_config_t *config = raft_config(s->raft);
    text_t missing = {.arena = actor_arena(me)};
    size_t voters = 0, up = 0;
    for (size_t i = 0; i < config->len; i++) {
        const raft_member_t *m = &config->members[i];
        if (m->role == RAFT_MEMBER_LEARNER) continue;
        const member_t *member = m->id == s->id ? NULL : store_member(s, m->id);
        voters++;
        if (!member || actor_is_known(me, member->address))
            up++;
        else
            text_addf(&missing, "%s%s", missing.len ? ", " : "", member->name);
    }
    *ret_lacks_majority = 2 * up <= voters;
    if (!*ret_lacks_majority) return "no leader: an election is under way";
    return arena_printf(actor_arena(me), "no leader: %zu of %zu members %s up (missing: %s)", up,
                        voters, up == 1 ? "is" : "are", text_str(&missing));
}

// ---- what is shown ------------------------------------------------------------------------------
const char *store_role_text(raft_member_role_t role) {
    return role == RAFT_MEMBER_LEARNER   ? "learner"
           : role == RAFT_MEMBER_WITNESS ? "witness"
                                         : "voter";
}

static Store__PeerStatus *member_status(actor_t *me, const raft_member_t *member) {
    store_t *s = actor_state(me);
    Store__PeerStatus *out =
        MSG_NEW(actor_arena(me), Store__PeerStatus, store__peer_status__descriptor);
    out->member = arena_strdup(actor_arena(me), store_member_name(s, member->id));
    out->role = store_role_text(member->role);
    const member_t *known = store_member(s, member->id);
    out->lacks_link = known && !actor_is_known(me, known->address);
    raft_index_t last = raft_trail(s->raft)->last;
    raft_peer_view_t view;
    if (member->id == s->id) {
        out->match_index = last;
        out->is_full = s->disk_space.full || s->disk_space.stalled;
    } else if (raft_peer(s->raft, member->id, &view)) {
        out->match_index = view.match;
        out->is_full = known && known->disk_full;
        out->lag = last > view.match ? last - view.match : 0;
        out->last_heard_ms = view.was_heard ? store_raft_ms(me) - view.heard_ms : -1;
        if (known) store_snapshot_progress(known, &out->snapshot_sent_bytes, &out->snapshot_bytes);
    }
    return out;
}

void store_fill_members(actor_t *me, Store__PeerStatus ***ret_members, size_t *ret_len) {
    store_t *s = actor_state(me);
    const raft_config_t *config = raft_config(s->raft);
    Store__PeerStatus **members =
        ARENA_ARRAY(actor_arena(me), Store__PeerStatus *, config->len + 1);
    for (size_t i = 0; i < config->len; i++) members[i] = member_status(me, &config->members[i]);
    *ret_members = members;
    *ret_len = config->len;
}

Store__MemberReply *store_member_reply(actor_t *me) {
    store_t *s = actor_state(me);
    Store__MemberReply *reply =
        MSG_NEW(actor_arena(me), Store__MemberReply, store__member_reply__descriptor);
    reply->cluster_id = mvcc_meta(s->mvcc)->cluster_id;
    reply->term = raft_term(s->raft);
    reply->leader = arena_strdup(actor_arena(me), store_member_name(s, raft_leader(s->raft)));
    store_fill_members(me, &reply->members, &reply->n_members);
    return reply;
}

// ---- wishes -------------------------------------------------------------------------------------
// Once: what another member passed on is not passed on again.
static bool is_passed_on(const message_t *msg) { return has_prefix(msg->from, "store/"); }

static void pass_on(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                    const member_t *to, int64_t timeout_ms) {
    enum { FORWARDS_MAX = 64 };
    store_t *s = actor_state(me);
    if (s->forwards.len >= FORWARDS_MAX) {
        actor_fail(me, msg, ERR_OVERLOADED, "too many requests wait for other members");
        return;
    }
    uint64_t ask =
        actor_ask_blob(me, to->address, body->descriptor, msg->body, timeout_ms, TAG_FORWARD);
    vec_push(&s->forwards, ((forward_t){ask, actor_keep_caller(me, msg)}));
}

// Whoever an administrator speaks to: the leader hears of it.
void store_pass_to_leader(actor_t *me, const message_t *msg, const ProtobufCMessage *body) {
    enum { LEADER_TIMEOUT_MS = 10 * 1000 };
    store_t *s = actor_state(me);
    const member_t *leader = store_member(s, raft_leader(s->raft));
    if (!leader || s->is_removed || is_passed_on(msg))
        store_refuse_follower(me, msg);
    else
        pass_on(me, msg, body, leader, LEADER_TIMEOUT_MS);
}

// A member that hangs must not keep who asks for all of them waiting for long.
void store_pass_to_member(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                          const char *name) {
    enum { MEMBER_TIMEOUT_MS = 2 * 1000 };
    const member_t *member = store_member(actor_state(me), store_member_id(name));
    if (!member || is_passed_on(msg))
        actor_fail(me, msg, ERR_NOT_FOUND, "there is no such member");
    else
        pass_on(me, msg, body, member, MEMBER_TIMEOUT_MS);
}

static caller_t *take_forward(store_t *s, uint64_t ask) {
    for (size_t i = 0; i < s->forwards.len; i++) {
        if (s->forwards.at[i].ask != ask) continue;
        caller_t *caller = s->forwards.at[i].caller;
        vec_swap_remove(&s->forwards, i);
        return caller;
    }
    return NULL;
}

void store_on_forward_reply(actor_t *me, const message_t *msg, const void *body) {
    caller_t *caller = take_forward(actor_state(me), msg->in_reply_to);
    if (msg->tag == TAG_REJOIN) store_on_rejoin_answer(me, ERR_OK);
    if (msg->tag == TAG_DAMAGE) store_on_who_serves(me, body);
    if (msg->tag == TAG_SOUND) store_on_peer_status(me, body);
    if (caller)
        caller_reply_blob(me, &caller, ((const ProtobufCMessage *)body)->descriptor, msg->body);
}

void store_on_forward_failed(actor_t *me, const message_t *msg, const Actor__Failure *failure) {
    caller_t *caller = take_forward(actor_state(me), msg->in_reply_to);
    if (caller) caller_fail(me, &caller, (err_t)failure->err, or_empty(failure->why));
}

// Only a settled leader may; answers it itself, or has it answered, if not.
static bool may_change(actor_t *me, const message_t *msg, const void *body) {
    store_t *s = actor_state(me);
    if (s->phase != STORE_RUNNING || s->stopping)
        actor_fail(me, msg, ERR_UNAVAILABLE, "the store is starting");
    else if (!s->led)
        store_pass_to_leader(me, msg, body);
    else
        return true;
    return false;
}

static Raftpb__Config *config_now(actor_t *me) {
    store_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    const raft_config_t *now = raft_config(s->raft);
    Raftpb__Config *config = MSG_NEW(arena, Raftpb__Config, raftpb__config__descriptor);
    config->members = ARENA_ARRAY(arena, Raftpb__Member *, now->len + 1);
    for (size_t i = 0; i < now->len; i++) {
        Raftpb__Member *m = MSG_NEW(arena, Raftpb__Member, raftpb__member__descriptor);
        m->id = now->members[i].id;
        m->name = arena_strdup(arena, store_member_name(s, m->id));
        m->learner = now->members[i].role == RAFT_MEMBER_LEARNER;
        m->witness = now->members[i].role == RAFT_MEMBER_WITNESS;
        config->members[config->n_members++] = m;
    }
    return config;
}

static Raftpb__Member *find(const Raftpb__Config *config, const char *name) {
    raft_id_t id = store_member_id(name);
    for (size_t i = 0; i < config->n_members; i++)
        if (config->members[i]->id == id) return config->members[i];
    return NULL;
}

// What a wish makes of the members. Whether that may be the next configuration is the core's to
// say.
typedef err_t member_change_t(arena_t *, Raftpb__Config *config, const void *wish, why_t *);

static err_t add(arena_t *arena, Raftpb__Config *config, const void *wish, why_t *why) {
    const Store__MemberAdd *request = wish;
    if (is_empty(request->member) || strchr(request->member, '/'))
        return why_set(why, ERR_INVALID, "a member needs a name");
    if (find(config, request->member))
        return why_set(why, ERR_EXISTS, "there is a member of this name");
    if (config->n_members >= RAFT_MEMBERS_MAX)
        return why_set(why, ERR_INVALID, "a cluster has at most %d members", RAFT_MEMBERS_MAX);
    Raftpb__Member *m = MSG_NEW(arena, Raftpb__Member, raftpb__member__descriptor);
    m->id = store_member_id(request->member);
    m->name = request->member;
    m->learner = !request->witness; // a witness has nothing to catch up with
    m->witness = request->witness;
    REPEATED_ADD(arena, config, members, m);
    return ERR_OK;
}

static err_t promote(arena_t *arena, Raftpb__Config *config, const void *wish, why_t *why) {
    Raftpb__Member *m = find(config, ((const Store__MemberPromote *)wish)->member);
    if (!m) return why_set(why, ERR_NOT_FOUND, "there is no such member");
    if (!m->learner) return why_set(why, ERR_EXISTS, "it votes already");
    m->learner = false;
    return ERR_OK;
}

static err_t remove_(arena_t *arena, Raftpb__Config *config, const void *wish, why_t *why) {
    const Raftpb__Member *m = find(config, ((const Store__MemberRemove *)wish)->member);
    if (!m) return why_set(why, ERR_NOT_FOUND, "there is no such member");
    size_t kept = 0, voters = 0;
    for (size_t i = 0; i < config->n_members; i++) {
        if (config->members[i] == m) continue;
        voters += !config->members[i]->learner;
        config->members[kept++] = config->members[i];
    }
    if (!voters)
        return why_set(why, ERR_CONFLICT, "it is the last voter: without it there is no store");
    config->n_members = kept;
    return ERR_OK;
}

static void propose_config(actor_t *me, const message_t *msg, const Raftpb__Config *config,
                           bool is_question) {
    blob_t *packed = msg_blob(&config->base);
    raft_config_t next;
    why_t why;
    err_t err = is_question ? raft_wire_get_config(actor_arena(me), blob_bytes(packed), &next, &why)
                            : store_learn_config(me, blob_bytes(packed), &next, &why);
    if (err != ERR_OK) {
        actor_fail(me, msg, ERR_INVALID, why.text);
        blob_unref(&packed);
        return;
    }
    store_propose_config(me, packed, &next, actor_keep_caller(me, msg), is_question);
}

// `wish` is the message itself, or what a MemberTry asks about.
static void change_members(actor_t *me, const message_t *msg, const void *body,
                           member_change_t *change, const void *wish) {
    store_t *s = actor_state(me);
    if (!may_change(me, msg, body)) return;
    // It may yet be undone: then nobody must have been told that what he wishes is so already.
    if (raft_config_index(s->raft) > raft_commit(s->raft)) {
        actor_fail(me, msg, ERR_CONFLICT, "an earlier change is not committed yet");
        return;
    }
    Raftpb__Config *config = config_now(me);
    why_t why;
    err_t err = change(actor_arena(me), config, wish, &why);
    if (err == ERR_OK)
        propose_config(me, msg, config, wish != body);
    else
        actor_fail(me, msg, err, why.text);
}

void store_on_member_list(actor_t *me, const message_t *msg, const void *body) {
    if (!may_change(me, msg, body)) return;
    const char *candidate = ((const Store__MemberList *)body)->candidate;
    Store__MemberReply *reply = store_member_reply(me);
    reply->candidate_lacks_link =
        !is_empty(candidate) &&
        !actor_is_known(me, arena_printf(actor_arena(me), "store/%s", candidate));
    actor_reply(me, msg, &reply->base);
}
void store_on_member_add(actor_t *me, const message_t *msg, const void *body) {
    change_members(me, msg, body, add, body);
}
void store_on_member_promote(actor_t *me, const message_t *msg, const void *body) {
    change_members(me, msg, body, promote, body);
}
void store_on_member_remove(actor_t *me, const message_t *msg, const void *body) {
    change_members(me, msg, body, remove_, body);
}

bool store_is_silent(const actor_t *me, const raft_peer_view_t *peer) {
    enum { SILENT_MS = 1000 };
    return store_raft_ms(me) - peer->heard_ms > SILENT_MS;
}

// Returns the voter that is furthest, of those that have answered lately; 0: none. One with room on
// its disk comes first.
raft_id_t store_best_successor(actor_t *me) {
    store_t *s = actor_state(me);
    const raft_config_t *config = raft_config(s->raft);
    raft_id_t best = 0;
    raft_index_t best_match = 0;
    bool best_has_room = false;
    for (size_t i = 0; i < config->len; i++) {
        raft_peer_view_t view;
        const raft_member_t *m = &config->members[i];
        if (m->role != RAFT_MEMBER_VOTER || !raft_peer(s->raft, m->id, &view)) continue;
        const member_t *member = store_member(s, m->id);
        bool has_room = !member || !member->disk_full;
        bool is_worse = has_room == best_has_room ? view.match < best_match : !has_room;
        if (store_is_silent(me, &view) || is_worse) continue;
        best = m->id;
        best_has_room = has_room;
        best_match = view.match;
    }
    return best;
}

static const char *full_voters(actor_t *me) {
    store_t *s = actor_state(me);
    const raft_config_t *config = raft_config(s->raft);
    text_t names = {.arena = actor_arena(me)};
    for (size_t i = 0; i < config->len; i++)
        if (config->members[i].role == RAFT_MEMBER_VOTER)
            text_addf(&names, "%s%s", names.len ? ", " : "",
                      store_member_name(s, config->members[i].id));
    return text_str(&names);
}

static void hand_over(actor_t *me, const message_t *msg, const void *body,
                      const Store__LeaderTransfer *wish) {
    store_t *s = actor_state(me);
    if (!may_change(me, msg, body)) return;
    raft_event_t event = store_event(me, RAFT_EVENT_TRANSFER);
    event.is_question = (const void *)wish != body;
    event.transfer_to =
        is_empty(wish->member) ? store_best_successor(me) : store_member_id(wish->member);
    if (event.transfer_to == s->id) {
        actor_reply(me, msg, &store_member_reply(me)->base);
        return;
    }
    raft_peer_view_t heir;
    if (raft_peer(s->raft, event.transfer_to, &heir) && store_is_silent(me, &heir)) {
        actor_fail(me, msg, ERR_UNAVAILABLE, "it does not answer");
        return;
    }
    store_step(me, &event, NULL);
    if (s->out.refused == ERR_NOT_FOUND)
        actor_fail(me, msg, ERR_NOT_FOUND,
                   arena_printf(actor_arena(me), "%s is %s. Those that can lead: %s",
                                or_empty(wish->member), s->out.why, full_voters(me)));
    else if (s->out.refused != ERR_OK)
        actor_fail(me, msg, s->out.refused, s->out.why);
    else
        actor_reply(me, msg, &store_member_reply(me)->base);
}

void store_on_transfer(actor_t *me, const message_t *msg, const void *body) {
    hand_over(me, msg, body, body);
}

void store_on_member_try(actor_t *me, const message_t *msg, const void *body) {
    const Store__MemberTry *try = body;
    switch (try->wish_case) {
    case STORE__MEMBER_TRY__WISH_ADD: change_members(me, msg, body, add, try->add); break;
    case STORE__MEMBER_TRY__WISH_PROMOTE:
        change_members(me, msg, body, promote, try->promote);
        break;
    case STORE__MEMBER_TRY__WISH_REMOVE: change_members(me, msg, body, remove_, try->remove); break;
    case STORE__MEMBER_TRY__WISH_TRANSFER: hand_over(me, msg, body, try->transfer); break;
    default: actor_fail(me, msg, ERR_INVALID, "unknown kind of request"); break;
    }
}
