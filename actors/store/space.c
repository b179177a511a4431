// The disk as the store sees it: full, and slow.
//
// Full (the disk actor says so): what makes the store larger is refused before it enters the log;
// deletions, compaction and the ends of leases go on in the log's spare files. The database may
// have no room either (stalled): RocksDB then takes nothing until one of its own tries, each 5 s,
// has found some. Meanwhile what is applied waits in memory (store/mvcc/backlog.h) and is read from
// there; nothing is lost, the log has it. A database that has no time (its disk hangs) is ridden
// out alike, but nobody is refused for that.
//
// Members tell their leader: where no majority has room, what grows would never be committed, and
// is refused as on a full disk of its own. A leader with a full disk hands over if the others are a
// majority with room.
#include "actors/shared/problems/problem_table.h"
#include "actors/store/disk_actor.h"
#include "actors/store/store_inner.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/log.h"
#include "store/aside.h"
#include "store/offline.h"

enum {
    STALL_RETRY_MS = 200,
    SLOW_DISK_MS = 1000, // a sync that takes longer is an alarm
    // So much may wait for the database before deletions are refused, too. What was under way when
    // it stalled comes on top: STORE_PROPOSAL_BYTES_MAX.
    BACKLOG_BYTES_MAX = 32 << 20,
};

// ---- full ---------------------------------------------------------------------------------------
void store_on_disk_space(actor_t *me, const message_t *msg, const void *body) {
    store_t *s = actor_state(me);
    const Raftpb__DiskSpace *space = body;
    if (space->session != actor_incarnation(me)) return;
    free(s->disk_space.why);
    s->disk_space.full = space->full;
    s->disk_space.why = str_dup(or_empty(space->why));
    s->disk_space.log_room = space->log_room;
    actor_gauge(me, "store_disk_full", space->full);
    if (space->full)
        log_error(actor_address(me),
                  "the disk is full (%s): writes are refused, reads and deletes go on",
                  s->disk_space.why);
    else
        log_info(actor_address(me), "the disk has room again: writes are taken");
    if (space->full)
        actor_timer(me, TIMER_SLOW_DISK, SLOW_DISK_MS); // that room is back may get lost
}

// Deletions, compaction, the ends of leases.
static uint64_t room_to_shrink(const store_t *s) {
    return backlog_bytes(s->backlog) < BACKLOG_BYTES_MAX ? s->disk_space.log_room : 0;
}

// What is under way takes room, too.
static bool takes(const store_t *s, bool full, uint64_t log_room, bool shrinks) {
    return !full || (shrinks && log_room > s->proposal_bytes + s->entries.waiting_bytes);
}

static bool is_full(const store_t *s) { return s->disk_space.full || s->disk_space.stalled; }

void store_tell_space(const store_t *s, Raftpb__Message *answer) {
    answer->disk_full = is_full(s);
    if (answer->disk_full) answer->log_room = room_to_shrink(s);
}

void store_note_space(member_t *of, const Raftpb__Message *answer) {
    of->disk_full = answer->disk_full;
    of->log_room = answer->log_room;
}

// Names of the others whose disks are too full for this, if there is no majority without them; else
// NULL. Who is silent is no help, but not refused for either: it may be back before the request
// ends.
static const char *who_lacks_room(actor_t *me, bool shrinks) {
    store_t *s = actor_state(me);
    const raft_config_t *config = raft_config(s->raft);
    const char *names = NULL;
    size_t able = 0, full = 0;
    for (size_t i = 0; i < s->members.len; i++) full += s->members.at[i].disk_full;
    if (!full) return NULL; // as nearly always: each write asks
    for (size_t i = 0; i < config->len; i++) {
        raft_id_t id = config->members[i].id;
        const member_t *member = store_member(s, id);
        raft_peer_view_t peer;
        if (config->members[i].role == RAFT_MEMBER_LEARNER) continue;
        if (member && !takes(s, member->disk_full, member->log_room, shrinks))
            names =
                names ? arena_printf(actor_arena(me), "%s, %s", names, member->name) : member->name;
        else
            able += id == s->id || (raft_peer(s->raft, id, &peer) && !store_is_silent(me, &peer));
    }
    return able > raft_config_voters(config) / 2 ? NULL : names;
}

bool store_has_space(actor_t *me, bool shrinks, why_t *why) {
    store_t *s = actor_state(me);
    const char *refused = shrinks ? "there is no room even for deletes"
                                  : "writes are refused, reads and deletes go on";
    if (!takes(s, is_full(s), room_to_shrink(s), shrinks)) {
        (void)why_set(
            why, ERR_DISK_FULL,
            "no space left on the disk of %s (%s): %s; make room on it and writes go on by "
            "themselves",
            or_empty(s->args->data_dir),
            s->disk_space.full ? s->disk_space.why : "the database waits for room", refused);
        return false;
    }
    const char *others = who_lacks_room(me, shrinks);
    if (others)
        (void)why_set(
            why, ERR_DISK_FULL,
            "no space left on the disks of %s, and without them there is no majority: %s; "
            "make room there and writes go on by themselves",
            others, refused);
    return !others;
}

static bool others_have_room(actor_t *me) {
    store_t *s = actor_state(me);
    const raft_config_t *config = raft_config(s->raft);
    size_t able = 0;
    for (size_t i = 0; i < config->len; i++) {
        const raft_member_t *m = &config->members[i];
        const member_t *member = store_member(s, m->id);
        raft_peer_view_t peer;
        able += m->role != RAFT_MEMBER_LEARNER && m->id != s->id && member && !member->disk_full &&
                raft_peer(s->raft, m->id, &peer) && !store_is_silent(me, &peer);
    }
    return able > raft_config_voters(config) / 2;
}

static void hand_over_if_full(actor_t *me) {
    store_t *s = actor_state(me);
    if (!s->disk_space.full || !s->led || raft_transferee(s->raft) || !others_have_room(me)) return;
    raft_event_t event = store_event(me, RAFT_EVENT_TRANSFER);
    event.transfer_to = store_best_successor(me);
    const member_t *successor = store_member(s, event.transfer_to);
    if (!successor || successor->disk_full) return;
    log_warn(actor_address(me), "the disk is full: handing the lead to %s", successor->name);
    store_step(me, &event, NULL);
}

// ---- a database without room --------------------------------------------------------------------
static void note_stall(actor_t *me, const char *why) {
    store_t *s = actor_state(me);
    s->disk_space.stalled = true;
    log_error(actor_address(me), "the database has no room, memory and log keep what it lacks: %s",
              why);
    // The reserve is what it may go on with; while nothing is written, nobody else looks.
    Raftpb__DiskFull body = PROTOBUF_C_MESSAGE_INIT(&raftpb__disk_full__descriptor);
    body.session = actor_incarnation(me);
    body.why = why;
    actor_tell(me, s->disk, &body.base);
}

void store_drain_backlog(actor_t *me) {
    store_t *s = actor_state(me);
    why_t why;
    err_t err = backlog_drain(s->backlog, &why);
    if (err == ERR_DISK_FULL) {
        if (!s->disk_space.stalled) note_stall(me, why.text);
        actor_timer(me, TIMER_STALLED, STALL_RETRY_MS);
    } else if (err == ERR_OVERLOADED) {
        actor_timer(me, TIMER_STALLED, STALL_RETRY_MS);
        // A follower cannot refuse what comes: its leader is to feel that it is slow.
        if (backlog_bytes(s->backlog) >= STORE_PROPOSAL_BYTES_MAX) err = kv_flush(s->kv, &why);
        if (err != ERR_OK && err != ERR_OVERLOADED && err != ERR_DISK_FULL)
            store_die(me, err, why.text);
    } else if (err != ERR_OK) {
        store_die(me, err, why.text);
    } else if (s->disk_space.stalled) {
        s->disk_space.stalled = false;
        log_info(actor_address(me), "the database has room again");
    }
}

// ---- slow ---------------------------------------------------------------------------------------
void store_note_write(actor_t *me, uint64_t write) {
    store_t *s = actor_state(me);
    s->disk_space.write = write;
    if (s->disk_space.unanswered_since_ms) return;
    s->disk_space.unanswered_since_ms = actor_now_ms(me);
    actor_timer(me, TIMER_SLOW_DISK, SLOW_DISK_MS);
}

void store_note_synced(actor_t *me, uint64_t write, uint64_t log_room) {
    store_t *s = actor_state(me);
    s->disk_space.log_room = log_room;
    if (s->disk_space.unanswered_since_ms)
        store_note_disk_wait(me, actor_now_ms(me) - s->disk_space.unanswered_since_ms);
    // What is still under way came after what was answered: it waits since now, at most.
    s->disk_space.unanswered_since_ms = write == s->disk_space.write ? 0 : actor_now_ms(me);
}

static int64_t stuck_ms(actor_t *me) {
    const store_t *s = actor_state(me);
    int64_t since_ms = s->disk_space.unanswered_since_ms;
    return since_ms ? actor_now_ms(me) - since_ms : 0;
}

void store_look_at_disk(actor_t *me) {
    store_t *s = actor_state(me);
    int64_t stuck = stuck_ms(me);
    actor_gauge(me, "store_disk_stuck_ms", stuck >= SLOW_DISK_MS ? stuck : 0);
    if (stuck >= SLOW_DISK_MS)
        log_error(actor_address(me), "the disk has not answered for %lld ms", (long long)stuck);
    if (!s->disk_space.unanswered_since_ms && !s->disk_space.full) return;
    hand_over_if_full(me);
    Raftpb__DiskCheck check = PROTOBUF_C_MESSAGE_INIT(&raftpb__disk_check__descriptor);
    check.session = actor_incarnation(me);
    check.write = s->disk_space.write;
    check.full = s->disk_space.full;
    if (stuck >= SLOW_DISK_MS || check.full) actor_tell(me, s->disk, &check.base);
    actor_timer(me, TIMER_SLOW_DISK, SLOW_DISK_MS);
}

// ---- alarms -------------------------------------------------------------------------------------
// A member that had the data from before a restore, and has been rebuilt since it was refused.
static bool has_rejoined(actor_t *me, const link_foreign_t *peer) {
    const link_member_t own = link_cluster_member(actor_cluster(me));
    return link_member_replaces(&own, peer->id) && !streq(peer->process, actor_name(me)) &&
           actor_is_known(me, arena_printf(actor_arena(me), "store/%s", peer->process));
}

static void add_foreign_peers(actor_t *me, problems_t *out) {
    link_foreign_t *foreign;
    size_t len = link_cluster_foreign(actor_cluster(me), actor_now_ms(me), out->arena, &foreign);
    for (size_t i = 0; i < len; i++) {
        link_foreign_t *peer = &foreign[i];
        // A master also connects as NODE/moved and NODE/successor.
        peer->process = arena_strndup(out->arena, peer->process, strcspn(peer->process, "/"));
        if (has_rejoined(me, peer) || problems_have(out, PROBLEM_FOREIGN_MASTER, peer->process))
            continue;
        PROBLEMS_REPORT(out,
                        peer->id == LINK_FOREIGN_WORKER    ? PROBLEM_FOREIGN_WORKER
                        : peer->id == LINK_FOREIGN_HISTORY ? PROBLEM_OTHER_HISTORY
                                                           : PROBLEM_FOREIGN_MASTER,
                        .name = peer->process,
                        .value = arena_printf(out->arena, "%016llx", (unsigned long long)peer->id));
    }
}

void store_find_problems(actor_t *me, problems_t *out) {
    store_t *s = actor_state(me);
    arena_t *arena = out->arena;
    const char *own = s->args->member;
    const char *kept = s->args->kv || s->has_none_aside ? NULL : aside_find(arena, s->args->data_dir, 0);
    s->has_none_aside = !kept;
    if (s->damage) PROBLEMS_REPORT(out, PROBLEM_STORE_DAMAGED, .name = own, .cause = s->damage);
    if (kept) PROBLEMS_REPORT(out, PROBLEM_STORE_REPLACED, .name = own, .path = kept);
    if (s->disk_space.full)
        PROBLEMS_REPORT(out, PROBLEM_STORE_DISK_FULL, .name = own,
                        .cause = arena_printf(arena, "it stores no new objects (%s)",
                                              s->disk_space.why));
    if (s->disk_space.stalled)
        PROBLEMS_REPORT(out, PROBLEM_STORE_DISK_FULL, .name = own,
                        .cause = "the database waits for room, the log keeps the rest");
    raft_peer_view_t view;
    for (size_t i = 0; s->raft && i < s->members.len; i++) {
        const member_t *member = &s->members.at[i];
        if (!raft_peer(s->raft, member->id, &view)) continue;
        if (view.full) PROBLEMS_REPORT(out, PROBLEM_WITNESS_FULL, .name = member->name);
        if (member->disk_full)
            PROBLEMS_REPORT(out, PROBLEM_STORE_DISK_FULL, .name = member->name,
                            .cause = "it does not count for the majority that new objects need");
    }
    if (s->raft && raft_is_full(s->raft)) PROBLEMS_REPORT(out, PROBLEM_WITNESS_FULL, .name = own);
    int64_t stuck = stuck_ms(me);
    if (stuck >= SLOW_DISK_MS)
        PROBLEMS_REPORT(out, PROBLEM_STORE_DISK_STUCK, .name = own,
                        .value = arena_printf(arena, "%lld", (long long)stuck));
    add_foreign_peers(me, out);
}
