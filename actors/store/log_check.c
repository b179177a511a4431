// log_check - finds a member whose log has another history than the leader's.
//
// Raft takes two entries with the same index and term for equal. That fails when the disks of some
// members are set back to a snapshot: they use indexes and terms a second time. So for each new
// leader, a follower has the last entries compared that it has kept from before:
//
//     follower: applied ─► DiskRead ─► LogCheck ─► leader: DiskRead ─► LogDiffers ─► damage
//
// The core also reports an entry whose term is above that of the leader's next one.
// Both sides read only committed entries, which are equal in a sound cluster. A message that is
// lost is not repeated.
#include "actors/store/disk_actor.h"
#include "actors/store/store_inner.h"
#include "runtime/base/hash.h"

enum { READ_BYTES = 256 << 10, READ_TIMEOUT_MS = 10 * 1000 };

static uint32_t crc_of(const Raftpb__Entry *e) {
    return hash_crc32c((uint32_t)e->term, e->data.data, e->data.len);
}

static uint64_t read_entries(actor_t *me, raft_index_t first, uint64_t tag) {
    const store_t *s = actor_state(me);
    const Raftpb__DiskRead read = {.base.descriptor = &raftpb__disk_read__descriptor,
                                   .first = first,
                                   .bytes_max = READ_BYTES};
    return actor_ask(me, s->disk, &read.base, READ_TIMEOUT_MS, tag);
}

// ---- the follower -------------------------------------------------------------------------------
static void note_difference(actor_t *me, raft_index_t index) {
    store_note_damage(me, arena_printf(actor_arena(me),
                                       "its entry %llu is not that of the leader, so the disk of a "
                                       "master was set back to an earlier state",
                                       (unsigned long long)index));
}

void store_note_kept_entries(actor_t *me, raft_index_t last_before) {
    store_t *s = actor_state(me);
    if (s->out.differs_at && !s->damage) note_difference(me, s->out.differs_at);
    raft_term_t term = raft_leader(s->raft) ? raft_term(s->raft) : 0;
    if (term && term != s->log_check.term && !s->log_check.kept) s->log_check.kept = last_before;
    s->log_check.term = term;
    if (s->out.truncate_from && s->out.truncate_from <= s->log_check.kept)
        s->log_check.kept = s->out.truncate_from - 1;
    if (s->out.begin_after || raft_role(s->raft) == RAFT_LEADER) s->log_check.kept = 0;
}

void store_check_log(actor_t *me) {
    store_t *s = actor_state(me);
    raft_index_t kept = s->log_check.kept, base = raft_trail(s->raft)->base;
    if (!kept || mvcc_meta(s->mvcc)->applied_index < kept) return;
    s->log_check.kept = 0;
    s->log_check.asked = kept;
    if (kept > base)
        (void)read_entries(me,
                           kept - base > LOG_CHECK_ENTRIES ? kept - LOG_CHECK_ENTRIES + 1
                                                           : base + 1,
                           TAG_OWN_SUMS);
}

static void send_sums(actor_t *me, const Raftpb__DiskEntries *read) {
    store_t *s = actor_state(me);
    const member_t *leader = store_member(s, raft_leader(s->raft));
    uint32_t crcs[LOG_CHECK_ENTRIES];
    Raftpb__LogCheck check = {.base.descriptor = &raftpb__log_check__descriptor,
                              .cluster_id = mvcc_meta(s->mvcc)->cluster_id,
                              .term = raft_term(s->raft),
                              .first = read->entries[0]->index,
                              .crcs = crcs};
    for (size_t i = 0; i < read->n_entries && i < LOG_CHECK_ENTRIES; i++)
        if (read->entries[i]->index <= s->log_check.asked)
            crcs[check.n_crcs++] = crc_of(read->entries[i]);
    if (leader) actor_tell(me, leader->address, &check.base);
}

void store_on_log_differs(actor_t *me, const message_t *msg, const void *body) {
    const store_t *s = actor_state(me);
    const Raftpb__LogDiffers *differs = body;
    if (s->phase != STORE_RUNNING || s->stopping || !s->log_check.asked ||
        differs->cluster_id != mvcc_meta(s->mvcc)->cluster_id)
        return;
    note_difference(me, differs->index);
}

// ---- the leader ---------------------------------------------------------------------------------
static void report(actor_t *me, const member_t *to, raft_index_t index) {
    const store_t *s = actor_state(me);
    const Raftpb__LogDiffers differs = {.base.descriptor = &raftpb__log_differs__descriptor,
                                        .cluster_id = mvcc_meta(s->mvcc)->cluster_id,
                                        .index = index};
    actor_tell(me, to->address, &differs.base);
}

// A member whose entries are cut from this log gets a snapshot, which replaces its history.
void store_on_log_check(actor_t *me, const message_t *msg, const void *body) {
    store_t *s = actor_state(me);
    const Raftpb__LogCheck *check = body;
    const char *name = strchr(msg->from, '/');
    member_t *from = name ? store_member(s, store_member_id(name + 1)) : NULL;
    if (s->phase != STORE_RUNNING || s->stopping || !from || raft_role(s->raft) != RAFT_LEADER ||
        check->term != raft_term(s->raft) || check->cluster_id != mvcc_meta(s->mvcc)->cluster_id ||
        !check->n_crcs || check->n_crcs > LOG_CHECK_ENTRIES ||
        check->first <= raft_trail(s->raft)->base)
        return;
    raft_index_t last = check->first + check->n_crcs - 1;
    if (last > raft_trail(s->raft)->last) return report(me, from, last);
    from->sums = (log_sums_t){.ask = read_entries(me, check->first, TAG_PEER_SUMS),
                              .first = check->first,
                              .len = check->n_crcs};
    memcpy(from->sums.crcs, check->crcs, check->n_crcs * sizeof *check->crcs);
}

static void compare_sums(actor_t *me, const member_t *from, const Raftpb__DiskEntries *read) {
    for (size_t i = 0; i < read->n_entries && i < from->sums.len; i++)
        if (read->entries[i]->index == from->sums.first + i &&
            crc_of(read->entries[i]) != from->sums.crcs[i])
            return report(me, from, from->sums.first + i);
}

void store_on_checked_entries(actor_t *me, const message_t *msg, const Raftpb__DiskEntries *read) {
    const store_t *s = actor_state(me);
    if (s->stopping || !read->n_entries) return;
    if (msg->tag == TAG_OWN_SUMS) return send_sums(me, read);
    for (const member_t *m = s->members.at; m < s->members.at + s->members.len; m++)
        if (m->sums.ask == msg->in_reply_to) compare_sums(me, m, read);
}
