#include "store/offline_fill.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/canary.h"
#include "store/machine.h"
#include "troupe/raft.pb-c.h"

enum { READ_BYTES_MAX = 1 << 20 };

static void report(const progress_t *progress, const char *what, uint64_t done, uint64_t of) {
    if (progress && progress->tell) progress->tell(progress->arg, what, done, of);
}

static blob_t *config_of_one(const offline_anew_t *anew) {
    Raftpb__Member member = {PROTOBUF_C_MESSAGE_INIT(&raftpb__member__descriptor)};
    member.id = anew->member_id;
    member.name = anew->member;
    Raftpb__Member *members[] = {&member};
    Raftpb__Config config = {PROTOBUF_C_MESSAGE_INIT(&raftpb__config__descriptor)};
    config.members = members;
    config.n_members = 1;
    blob_t *blob = msg_blob(&config.base);
    return blob;
}

// Leaves the state machine as if a configuration of this member alone had been applied last.
static err_t finish_db(const offline_target_t *t, revision_t revision, raft_index_t index,
                       raft_term_t term, bool nothing_to_prune, why_t *why) {
    if (revision > INT64_MAX / 2 - t->anew->gap)
        return why_set(why, ERR_INVALID, "revision %lld leaves no room for a gap",
                       (long long)revision);
    blob_t *config = config_of_one(t->anew);
    // Not both: a revision ahead of its time would be above that of the next cluster.
    bool is_known = t->anew->least > revision;
    mvcc_anew_t anew = {.revision = is_known ? t->anew->least : revision + t->anew->gap,
                        .nothing_to_prune = nothing_to_prune,
                        .cluster_id = t->anew->cluster_id,
                        .index = index,
                        .term = term,
                        .config = blob_bytes(config)};
    mvcc_begin_anew(t->mvcc, &anew);
    err_t err = mvcc_commit(t->mvcc, why);
    if (err == ERR_OK) err = kv_flush(t->kv, why);
    blob_unref(&config);
    return err;
}

static err_t make_log(const offline_target_t *t, raft_index_t index, raft_term_t term,
                      raft_hard_t hard, why_t *why) {
    CLEANUP(free_charp) char *log_dir = str_printf("%s/log", t->dir);
    journal_options_t options = {.dir = log_dir,
                                 .cluster_id = t->anew->cluster_id,
                                 .member_id = t->anew->member_id,
                                 .segment_bytes = t->segment_bytes};
    journal_t *journal = NULL;
    err_t err = journal_open(t->files, &options, 0, &journal, why);
    if (err == ERR_OK) err = journal_append(journal, &hard, NULL, 0, why);
    if (err == ERR_OK) err = journal_restart(journal, index, term, why);
    journal_close(&journal);
    return err;
}

// Applies all entries of the log that the database lacks.
static err_t replay_all(const offline_target_t *t, journal_t *journal, why_t *why) {
    raft_index_t last = journal_trail(journal)->last;
    err_t err = ERR_OK;
    while (err == ERR_OK && mvcc_meta(t->mvcc)->applied_index < last) {
        raft_index_t first = mvcc_meta(t->mvcc)->applied_index + 1;
        arena_t arena = {0};
        journal_entry_t *entries = NULL;
        size_t len = 0;
        err = journal_read(journal, first, READ_BYTES_MAX, &arena, &entries, &len, why);
        for (size_t i = 0; i < len && err == ERR_OK; i++) {
            machine_result_t result;
            err = machine_apply(t->mvcc, &arena, entries[i].index, entries[i].term, entries[i].kind,
                                entries[i].data, &result, why);
        }
        if (err == ERR_OK) err = mvcc_commit(t->mvcc, why);
        arena_done(&arena);
        report(t->anew->progress, "replaying the log, entry", first + len - 1, last);
    }
    return err;
}

static err_t import_chunk(const offline_target_t *t, const Store__SnapshotChunk *chunk,
                          uint64_t number, revision_t revision, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; i < chunk->n_leases && err == ERR_OK; i++) {
        const Store__SnapshotLease *lease = chunk->leases[i];
        if (lease->id <= 0 || lease->ttl_ms <= 0)
            err = why_set(why, ERR_INVALID, "no lease can be like %lld", (long long)lease->id);
        if (err == ERR_OK) err = mvcc_lease_grant(t->mvcc, lease->id, lease->ttl_ms, why);
    }
    for (size_t i = 0; i < chunk->n_kvs && err == ERR_OK; i++) {
        const Store__KeyValue *kv = chunk->kvs[i];
        if (kv->mod_revision > revision || number + i > UINT32_MAX)
            err = why_set(why, ERR_INVALID, "a key is newer than the snapshot");
        if (err == ERR_OK) err = mvcc_import(t->mvcc, kv, (uint32_t)(number + i), why);
    }
    return err == ERR_OK ? mvcc_commit(t->mvcc, why) : err;
}

static err_t import_all(const offline_target_t *t, snapshot_reader_t *reader, why_t *why) {
    err_t err = ERR_OK;
    for (Store__SnapshotChunk *chunk = NULL; err == ERR_OK;) {
        arena_t arena = {0};
        uint64_t number = snapshot_read(reader)->keys;
        err = snapshot_next(reader, &arena, &chunk, why);
        bool end = err == ERR_OK && !chunk;
        if (err == ERR_OK && chunk)
            err = import_chunk(t, chunk, number, snapshot_header(reader)->revision, why);
        arena_done(&arena);
        report(t->anew->progress, "restoring, bytes", snapshot_read(reader)->bytes,
               snapshot_bytes(reader));
        if (end) break;
    }
    return err;
}

err_t offline_fill_from_log(const offline_target_t *target, journal_t *old_log, why_t *why) {
    const trail_t *trail = journal_trail(old_log);
    raft_term_t term = trail_last_term(trail);
    raft_hard_t hard = {.term = journal_hard(old_log).term};
    err_t err = CANARY(RECOVERY_SKIPS_LOG) ? ERR_OK : replay_all(target, old_log, why);
    if (!err)
        err = finish_db(target, mvcc_meta(target->mvcc)->revision, trail->last, term, false, why);
    return err ? err : make_log(target, trail->last, term, hard, why);
}

err_t offline_fill_from_snapshot(const offline_target_t *target, snapshot_reader_t *reader,
                                 why_t *why) {
    err_t err = import_all(target, reader, why);
    if (!err) err = finish_db(target, snapshot_header(reader)->revision, 1, 1, true, why);
    return err ? err : make_log(target, 1, 1, (raft_hard_t){.term = 1}, why);
}
