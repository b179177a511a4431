// store_inner - what the files of the store actor share; nobody outside actors/store includes it.
#pragma once
#include "actors/shared/problems/problem.h"
#include "actors/store/entries.h"
#include "actors/store/store_actor.h"
#include "runtime/actor/survey.h"
#include "runtime/actor/timeouts.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "store/lessor.h"
#include "store/machine.h"
#include "store/mvcc/backlog.h"
#include "store/raft/raft.h"
#include "troupe/raft.pb-c.h"

typedef enum {
    STORE_WAITING_FOR_DISK, // DiskRecover asked
    STORE_LOADING,          // DiskRead asked: entries behind the applied one
    STORE_RUNNING,
} store_phase_t;

enum { LOG_CHECK_ENTRIES = 8 };
// Checksums of a follower's entries, while the leader reads its own.
typedef struct {
    uint64_t ask; // 0: none
    raft_index_t first;
    uint32_t crcs[LOG_CHECK_ENTRIES];
    size_t len;
} log_sums_t;

// Another member, by the name that some configuration gave it. Kept also when it is removed.
typedef struct {
    raft_id_t id;
    char *name, *address; // owned; "store/NAME"
    // The leader's: what it is to get (peers.c).
    VEC(raft_message_t) queue; // APPENDs that wait for contents or for room
    raft_index_t end;          // last entry that was queued or sent
    VEC(struct {
        raft_index_t last;
        uint64_t bytes;
    })
    sent; // not yet acknowledged
    uint64_t sent_bytes;
    int64_t progress_ms;           // when something was sent, asked for or acknowledged last
    struct snapshot_out *snapshot; // on its way to it; owned; NULL: none
    uint64_t read_ask;             // contents are being read back from the log; 0: nothing
    bool disk_full;                // as of its last answer …
    uint64_t log_room;             // … and what its log takes all the same, in bytes
    bool is_sound;                 // it has reported no damage since verify.c asked last
    log_sums_t sums;
    peer_traffic_t traffic;
    uint64_t incarnation; // that sent the last message; 0: the time since then is no pause
} member_t;

// A snapshot that is coming in.
typedef struct {
    uint64_t id, next; // id 0: none
    raft_index_t index;
    raft_term_t term;
} snapshot_in_t;

// An administrator's request that this member passed on to another.
typedef struct {
    uint64_t ask;
    caller_t *caller; // owned
} forward_t;

// How far a member of a new folder has come back; rejoin.c.
typedef enum { REJOIN_NO, REJOIN_OUT, REJOIN_IN, REJOIN_CATCHING_UP, REJOIN_PROMOTED } rejoin_t;

enum { TRANSITIONS_KEPT = 16 };
typedef struct {
    int64_t wall_ms;
    raft_term_t term;
    raft_role_t role;
    raft_id_t leader, vote;
} store_transition_t;

// A message that promises what is not durable yet.
typedef struct {
    uint64_t after_write;
    raft_message_t message; // without entries
} held_message_t;

// A read that waits for its turn.
typedef struct {
    const ProtobufCMessageDescriptor *type;
    blob_t *body;       // owned reference
    caller_t *caller;   // owned
    uint64_t number;    // raft's; ascending
    raft_index_t index; // may be served once this is applied; 0: not known yet
} pending_read_t;

typedef struct {
    uint64_t stream; // the kit's handle
    blob_t *names;   // owned; key and end point into it
    bytes_t key, end;
    bool no_put, no_delete, want_previous;
    bool created; // the first chunk has been sent
    bool wants_progress;
    revision_t next;   // first revision not yet sent …
    uint32_t next_sub; // … from this change of it on
    int64_t progress_interval_ms, progress_due_ms;
} watcher_t;

// What the leader knows of when to compact.
typedef struct {
    revision_t mark;  // may go …
    int64_t due_ms;   // … then; 0: nothing waits for it
    revision_t asked; // compaction up to here is done or proposed
    uint64_t unmeasured_bytes; // applied since the history's size was measured
    revision_t read;           // oldest revision that a client has lately read page by page …
    int64_t read_until_ms;     // … and until when it counts as needed
} history_t;

enum { SYNC_SAMPLES = 512 };
enum { STORE_ROUND_BYTES = 2 << 20 }; // of answers, and of history for watches, in a round: 10 ms
enum {
    TIMER_RAFT = 1,
    TIMER_RETRY,
    TIMER_PRUNE,
    TIMER_LEASES,
    TIMER_PROGRESS,
    TIMER_HISTORY,
    TIMER_SNAPSHOT,
    TIMER_STALLED,
    TIMER_SLOW_DISK,
    TIMER_REJOIN,
    TIMER_RECLAIM,
    TIMER_VERIFY,
    TIMER_DAMAGE,
};
enum {
    TAG_RECOVER = 1,
    TAG_READ,
    TAG_PEER,
    TAG_FORWARD,
    TAG_REJOIN,
    TAG_DAMAGE,
    TAG_SOUND,
    TAG_OWN_SUMS,
    TAG_PEER_SUMS
};

typedef struct {
    const store_args_t *args;
    char *disk; // address of our disk actor; owned
    store_phase_t phase;
    uint64_t disk_ask;            // what is asked of the disk while starting; 0: nothing
    bool stopping;                // actor_exit was called: nothing more is done
    Raftpb__DiskState disk_state; // runs not used after start

    kv_t *kv;      // the database …
    kv_t *backlog; // … and what the state machine sees of it: also what it had no room for; owned
    mvcc_t *mvcc;
    raft_t *raft;
    raft_out_t out;
    raft_options_t raft_options;
    trail_t trail;       // of the log, while starting
    raft_index_t loaded; // newest entry read while starting

    raft_id_t id;
    VEC(member_t) members;    // all but ourselves
    VEC(held_message_t) held; // ascending writes
    snapshot_in_t incoming;
    VEC(forward_t) forwards;
    uint64_t snapshots; // sent so far
    bool joins;         // its first configuration is not ours to make
    rejoin_t rejoin;
    uint64_t rejoin_ask; // 0: nothing is asked
    bool is_cluster_named; // a join has given this empty member its cluster's id
    bool is_removed;     // the others have gone on without us
    int64_t measured_ms; // see measure.c
    blob_t *verified;    // the last key that verify.c has read; NULL: it starts at the first
    char *damage;        // what a verification has found; owned; NULL: nothing
    bool has_none_aside; // no damaged store lies beside it; none is added while it runs
    bool had_log;        // its folder has had a segment; the disk actor may have another folder
    bool has_lost;       // entries that it had synced: it must vote for nobody
    bool has_led_alone;  // in this run, and it is still the only voter
    struct {
        raft_term_t term;   // the present leader's term; 0: none
        raft_index_t kept;  // the last entry from before that; 0: it is being checked, or was
        raft_index_t asked; // the same, while it is read from the disk
    } log_check;
    struct {
        uint64_t era;
        revision_t revision;             // at which `era` is the last one
        raft_term_t term, proposed_term; // in which it began; in which this member has begun one
    } eras;

    VEC(entry_t) proposals; // of this round
    uint64_t proposal_bytes;
    entries_t entries;
    VEC(pending_read_t) reads;
    uint64_t read_last;
    raft_index_t apply_to;
    bool led; // settled leadership has been announced

    lessor_t lessor;
    VEC(watcher_t) watchers;

    history_t history;
    int64_t prune_due_ms;
    int64_t reclaim_due_ms; // 0: no disk space is being freed
    uint64_t flush_asked; // log bytes when the flushed index was last looked at
    uint64_t log_bytes;
    raft_index_t cut_to;
    raft_index_t cut_wanted; // further than cut_to while a member still needs the log

    struct {
        bool full;         // what makes the store larger is refused
        char *why;         // owned
        uint64_t log_room; // bytes the log can take without another file, as of the last answer
        bool stalled;      // the backlog waits for the database to have room
        uint64_t write;    // newest one given to the disk …
        int64_t unanswered_since_ms; // … and since when one waits; 0: none
    } disk_space;

    uint32_t sync_us[SYNC_SAMPLES]; // newest samples, a ring
    uint64_t syncs;
    store_transition_t transitions[TRANSITIONS_KEPT]; // a ring
    size_t transitions_len;                           // all that were noted
    int64_t woke_ms; // this member was late until then; 0: never
} store_t;

static inline bool store_is_witness(const store_t *s) {
    return s->args->witness && streq(s->args->witness, s->args->member);
}

// Raft's clock: read for each event, as read leases stand on it.
static inline int64_t store_raft_ms(const actor_t *me) { return actor_boottime_ms(me); }

// What it said in an earlier life is lost to it: it must not speak as who it was.
static inline bool store_is_deaf(const store_t *s) {
    return s->rejoin == REJOIN_OUT || s->rejoin == REJOIN_IN;
}

static inline bool store_leads(const store_t *s) {
    return s->phase == STORE_RUNNING && raft_is_settled(s->raft);
}

// Does the core take what the leader itself proposes in this settle? Not while leadership is handed
// over: the core's timer ends that, and then settle comes again.
static inline bool store_may_propose(const store_t *s) {
    return s->led && !raft_transferee(s->raft);
}

// ---- store_actor.c ------------------------------------------------------------------------------
void store_die(actor_t *me, err_t err, const char *why);
void store_propose(actor_t *me, uint8_t kind, blob_t *data, caller_t *caller); // both taken
void store_refuse_follower(actor_t *me, const message_t *msg);                 // names the leader

// ---- consensus.c --------------------------------------------------------------------------------
void store_ask_disk(actor_t *me);
void store_on_disk_state(actor_t *me, const message_t *msg, const void *body);
void store_on_disk_entries(actor_t *me, const message_t *msg, const void *body);
void store_on_disk_synced(actor_t *me, const message_t *msg, const void *body);
void store_on_disk_failed(actor_t *me, const message_t *msg, const void *body);
void store_tick(actor_t *me);
void store_propose_all(actor_t *me);
// packed and caller taken; a question changes nothing, and is answered at once.
void store_propose_config(actor_t *me, blob_t *packed, const raft_config_t *config,
                          caller_t *caller, bool is_question);
void store_begin_reads(actor_t *me);
void store_keep_log_short(actor_t *me);

void store_step(actor_t *me, const raft_event_t *event, const Raftpb__Message *source);
raft_event_t store_event(actor_t *me, raft_event_type_t type);

// ---- peers.c ------------------------------------------------------------------------------------
void store_on_message(actor_t *me, const message_t *msg, const void *body);
void store_on_append(actor_t *me, const message_t *msg, const void *body);
void store_on_not_member(actor_t *me, const message_t *msg, const void *body);
void store_on_peer_entries(actor_t *me, const message_t *msg, const Raftpb__DiskEntries *read);
void store_on_peer_read_failed(actor_t *me, const message_t *msg);
void store_send_messages(actor_t *me);                   // what the core's last step says
void store_release_messages(actor_t *me, uint64_t upto); // this write is durable
void store_drop_appends(store_t *s);                     // we lead no more
void store_on_peer_down(actor_t *me, const char *address);

// ---- snapshots.c --------------------------------------------------------------------------------
void store_begin_snapshot(actor_t *me, raft_id_t to);
void store_drop_snapshots(store_t *s);
void store_drop_snapshot(member_t *to);
raft_index_t store_snapshot_index(const member_t *to);
void store_snapshot_progress(const member_t *to, uint64_t *ret_sent, uint64_t *ret_total);
void store_look_after_snapshots(actor_t *me); // its timer
uint64_t store_installed_index(actor_t *me);  // of the snapshot we last got; 0: none
void store_on_snapshot_chunk(actor_t *me, const message_t *msg, const void *body);
void store_on_snapshot_ack(actor_t *me, const message_t *msg, const void *body);

// ---- members.c ----------------------------------------------------------------------------------
member_t *store_member(store_t *s, raft_id_t id); // NULL: unknown, or ourselves
const char *store_member_name(store_t *s, raft_id_t id);
void store_know_member(actor_t *me, const char *name);
void store_forget_members(store_t *s);
// The configuration of a packed entry; its names are known from then on.
err_t store_learn_config(actor_t *me, bytes_t packed, raft_config_t *ret_config,
                         why_t *why) MUST_USE;
err_t store_first_config(actor_t *me, raft_config_t *ret_config, why_t *why) MUST_USE;
Store__MemberReply *store_member_reply(actor_t *me); // the arena's
raft_id_t store_best_successor(actor_t *me);
bool store_is_silent(const actor_t *me, const raft_peer_view_t *peer);
// "no leader: 1 of 3 members is up (missing: …)"
const char *store_no_leader_text(actor_t *me, bool *ret_lacks_majority);
const char *store_role_text(raft_member_role_t role);
void store_fill_members(actor_t *me, Store__PeerStatus ***ret_members, size_t *ret_len);
void store_on_member_list(actor_t *me, const message_t *msg, const void *body);
void store_on_member_add(actor_t *me, const message_t *msg, const void *body);
void store_on_member_promote(actor_t *me, const message_t *msg, const void *body);
void store_on_member_remove(actor_t *me, const message_t *msg, const void *body);
void store_on_member_try(actor_t *me, const message_t *msg, const void *body);
// An administrator's request, to who leads or to whom it names; the answer goes back to who asked.
void store_pass_to_leader(actor_t *me, const message_t *msg, const ProtobufCMessage *body);
void store_pass_to_member(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                          const char *name);
void store_on_forward_reply(actor_t *me, const message_t *msg, const void *body);
void store_on_forward_failed(actor_t *me, const message_t *msg, const Actor__Failure *failure);
void store_on_transfer(actor_t *me, const message_t *msg, const void *body);

// ---- measure.c ----------------------------------------------------------------------------------
void store_measure(actor_t *me); // at most once a second

// ---- rejoin.c -----------------------------------------------------------------------------------
void store_begin_rejoin(actor_t *me, bool is_empty); // the log and the state machine are
void store_go_on_rejoining(actor_t *me);             // TIMER_REJOIN
void store_on_rejoin_answer(actor_t *me, err_t err);
bool store_has_lost(actor_t *me, const raft_message_t *m); // … what this message says it had

// ---- verify.c -----------------------------------------------------------------------------------
void store_begin_verifying(actor_t *me);
void store_verify_step(actor_t *me); // TIMER_VERIFY
void store_on_disk_damaged(actor_t *me, const message_t *msg, const void *body);
// The member stops when the sound others are a majority without it.
void store_note_damage(actor_t *me, const char *why);
void store_ask_who_serves(actor_t *me); // TIMER_DAMAGE
void store_on_who_serves(actor_t *me, const Store__MemberReply *leader);
void store_on_peer_status(actor_t *me, const Store__StatusReply *reply);
// Appends a problem if a file that the member has open was deleted.
void store_find_deleted_file(actor_t *me, problems_t *out);

// ---- log_check.c --------------------------------------------------------------------------------
void store_note_kept_entries(actor_t *me, raft_index_t last_before); // after each step of the core
void store_check_log(actor_t *me);                                   // after entries were applied
void store_on_checked_entries(actor_t *me, const message_t *msg, const Raftpb__DiskEntries *read);
void store_on_log_check(actor_t *me, const message_t *msg, const void *body);
void store_on_log_differs(actor_t *me, const message_t *msg, const void *body);

// ---- eras.c -------------------------------------------------------------------------------------
void store_follow_eras(actor_t *me); // at the start, and after entries were applied
void store_leave_eras(actor_t *me);  // the process has no data any more

// ---- successor.c --------------------------------------------------------------------------------
void store_follow_successor(actor_t *me); // may end the actor

// ---- apply.c ------------------------------------------------------------------------------------
void store_apply(actor_t *me);
void store_serve_reads(actor_t *me);
void store_expire_leases(actor_t *me);

// ---- history.c ----------------------------------------------------------------------------------
void store_note_past_read(actor_t *me, revision_t revision); // 0: the read is of the present
void store_compact_history(actor_t *me);
void store_prune_history(actor_t *me);

// ---- space.c ------------------------------------------------------------------------------------
void store_on_disk_space(actor_t *me, const message_t *msg, const void *body);
// May this grow the store, or shrink it, now? False: the disk is full, ours or those of so many
// that there is no majority without them; `why` says whose.
bool store_has_space(actor_t *me, bool shrinks, why_t *why);
void store_tell_space(const store_t *s, Raftpb__Message *answer); // to the leader
void store_note_space(member_t *of, const Raftpb__Message *answer);
// Gives the database what it had no room for, and tries again by itself.
void store_drain_backlog(actor_t *me);
void store_note_write(actor_t *me, uint64_t write);
void store_note_synced(actor_t *me, uint64_t write, uint64_t log_room);
void store_look_at_disk(actor_t *me); // TIMER_SLOW_DISK
void store_find_problems(actor_t *me, problems_t *out);

// ---- pauses.c -----------------------------------------------------------------------------------
void store_note_lateness(actor_t *me); // call before a timeout is decided
void store_note_heard(actor_t *me, member_t *from, uint64_t incarnation); // before the core steps
void store_note_disk_wait(actor_t *me, int64_t waited_ms);

// ---- watch.c ------------------------------------------------------------------------------------
void store_on_watch(actor_t *me, const message_t *msg, const void *body);
void store_on_watch_progress(actor_t *me, const message_t *msg, const void *body);
void store_on_stream_gone(actor_t *me, const message_t *msg, const void *body);
void store_flush_watches(actor_t *me);
void store_end_watches(actor_t *me, err_t err, const char *why);

// ---- transitions.c ------------------------------------------------------------------------------
void store_note_transition(actor_t *me); // after each step of the core
survey_member_fn store_survey;
