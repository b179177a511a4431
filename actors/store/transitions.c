// Keeps a member's latest changes of role, term, leader and vote, and reports them with the shape
// of its log. An election takes milliseconds, so a viewer can follow it only from this history.
#include "actors/store/store_inner.h"

enum { RUNS_REPORTED = 8 };

void store_note_transition(actor_t *me) {
    store_t *s = actor_state(me);
    if (!s->out.role_changed && !s->out.has_hard && s->transitions_len) return;
    store_transition_t now = {actor_wall_ms(me), raft_term(s->raft), raft_role(s->raft),
                              raft_leader(s->raft), raft_vote(s->raft)};
    if (s->transitions_len) {
        const store_transition_t *was =
            &s->transitions[(s->transitions_len - 1) % TRANSITIONS_KEPT];
        if (was->term == now.term && was->role == now.role && was->leader == now.leader &&
            was->vote == now.vote)
            return;
    }
    s->transitions[s->transitions_len++ % TRANSITIONS_KEPT] = now;
}

static const char *name_of(store_t *s, arena_t *arena, raft_id_t id) {
    return id ? arena_strdup(arena, store_member_name(s, id)) : "";
}

static void add_transitions(store_t *s, arena_t *arena, Survey__Member *m) {
    static const char *const roles[] = {[RAFT_FOLLOWER] = "follower",
                                        [RAFT_PRE_CANDIDATE] = "pre-candidate",
                                        [RAFT_CANDIDATE] = "candidate",
                                        [RAFT_LEADER] = "leader"};
    size_t len = s->transitions_len;
    m->transitions = ARENA_ARRAY(arena, Survey__Transition *, TRANSITIONS_KEPT);
    for (size_t i = len > TRANSITIONS_KEPT ? len - TRANSITIONS_KEPT : 0; i < len; i++) {
        const store_transition_t *t = &s->transitions[i % TRANSITIONS_KEPT];
        Survey__Transition *one = msg_new(arena, &survey__transition__descriptor);
        one->wall_ms = t->wall_ms;
        one->term = t->term;
        one->role = roles[t->role];
        one->leader = name_of(s, arena, t->leader);
        one->vote = name_of(s, arena, t->vote);
        m->transitions[m->n_transitions++] = one;
    }
}

static void add_runs(const trail_t *trail, arena_t *arena, Survey__Member *m) {
    size_t len = trail->runs.len;
    m->runs = ARENA_ARRAY(arena, Survey__Run *, RUNS_REPORTED);
    for (size_t i = len > RUNS_REPORTED ? len - RUNS_REPORTED : 0; i < len; i++) {
        Survey__Run *run = msg_new(arena, &survey__run__descriptor);
        run->first_index = trail->runs.at[i].first;
        run->term = trail->runs.at[i].term;
        m->runs[m->n_runs++] = run;
    }
}

static void add_peers(actor_t *me, arena_t *arena, Survey__Member *m) {
    store_t *s = actor_state(me);
    const raft_config_t *config = raft_config(s->raft);
    m->peers = ARENA_ARRAY(arena, Survey__Peer *, RAFT_MEMBERS_MAX);
    for (size_t i = 0; i < config->len; i++) {
        Survey__Peer *peer = msg_new(arena, &survey__peer__descriptor);
        raft_peer_view_t view;
        peer->name = name_of(s, arena, config->members[i].id);
        peer->kind = store_role_text(config->members[i].role);
        if (config->members[i].id != s->id && raft_peer(s->raft, config->members[i].id, &view))
            peer->heard_ms = view.was_heard ? store_raft_ms(me) - view.heard_ms : -1;
        m->peers[m->n_peers++] = peer;
    }
}

Survey__Member *store_survey(actor_t *me, arena_t *arena) {
    store_t *s = actor_state(me);
    if (!s->raft || !s->transitions_len) return NULL;
    Survey__Member *m = msg_new(arena, &survey__member__descriptor);
    m->name = s->args->member;
    m->commit_index = raft_commit(s->raft);
    m->last_index = raft_trail(s->raft)->last;
    m->sync_us = s->syncs ? s->sync_us[(s->syncs - 1) % SYNC_SAMPLES] : 0;
    add_runs(raft_trail(s->raft), arena, m);
    add_peers(me, arena, m);
    add_transitions(s, arena, m);
    return m;
}
