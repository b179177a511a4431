// Reports the pauses of members and of this member's disk (actors/shared/liveness/allowances.h).
//
// A member that was stopped or cut off sees all others pause. So only a leader with a majority
// reports another member, and a member that was late reports itself.
#include "actors/shared/liveness/allowances.h"
#include "actors/store/store_inner.h"
#include "troupe/pauses.pb-c.h"

enum {
    LATE_MS = 200,
    EXCUSED_MS = 1000, // a member that is always late must still stand for election
    PAUSE_MIN_MS = 2 * RAFT_ELECTION_TIMEOUT_DEFAULT_MS, // any leader is replaced by then
};

static void report(actor_t *me, raft_id_t id, const char *cause, int64_t length_ms) {
    store_t *s = actor_state(me);
    const raft_config_t *config = raft_config(s->raft);
    const raft_member_t *member = raft_config_find(config, id);
    const bool has_own_keys = s->args->election_timeout_ms || s->args->heartbeat_ms;
    if (has_own_keys || raft_config_voters(config) < 2 || !member ||
        member->role == RAFT_MEMBER_LEARNER)
        return;
    const Pauses__Pause pause = {.base.descriptor = &pauses__pause__descriptor,
                                 .machine = store_member_name(s, id),
                                 .cause = cause,
                                 .length_ms = length_ms};
    actor_tell(me, "apiserver", &pause.base);
}

void store_note_lateness(actor_t *me) {
    store_t *s = actor_state(me);
    if (actor_late_ms(me) < LATE_MS || actor_now_ms(me) < s->woke_ms + EXCUSED_MS) return;
    s->woke_ms = actor_now_ms(me);
    raft_excuse(s->raft, store_raft_ms(me));
    if (actor_late_ms(me) >= PAUSE_MIN_MS) report(me, s->id, PAUSE_PROCESS, actor_late_ms(me));
}

void store_note_heard(actor_t *me, member_t *from, uint64_t incarnation) {
    store_t *s = actor_state(me);
    const int64_t gap_ms = actor_now_ms(me) - from->traffic.last_ms;
    const bool leads = raft_role(s->raft) == RAFT_LEADER;
    const bool has_quorum = raft_has_quorum(s->raft, store_raft_ms(me));
    if (has_quorum && from->incarnation == incarnation && gap_ms >= PAUSE_MIN_MS)
        report(me, from->id, PAUSE_MEMBER, gap_ms);
    // Followers send each other nothing, and a leader without a majority may be cut off.
    if (leads ? !has_quorum : raft_leader(s->raft) == from->id)
        for (size_t i = 0; i < s->members.len; i++) s->members.at[i].incarnation = 0;
    peer_traffic_note(&from->traffic, actor_now_ms(me));
    from->incarnation = incarnation;
}

void store_note_disk_wait(actor_t *me, int64_t waited_ms) {
    store_t *s = actor_state(me);
    store_note_lateness(me);
    const bool was_stopped = s->woke_ms && s->woke_ms >= actor_now_ms(me) - waited_ms;
    if (waited_ms >= RAFT_DISK_STUCK_DEFAULT_MS && !was_stopped)
        report(me, s->id, PAUSE_DISK, waited_ms);
}
