#include "actors/simulate/simulate_store.h"
#include "runtime/base/canary.h"
#include "store/lineage.h"
#include "store/offline_fill.h"

#define DATA_DIR "/data"
enum {
    SEGMENT_BYTES = 64 << 10,
    LOG_CUT_BYTES = 2 << 20, // logs are cut, and a member that was away long needs a snapshot
    LOG_FOR_PEERS_BYTES = 8 << 20,
    FLUSH_EVERY = 11, // writes of the state machine; the rest comes back from the log
};

// ---- disks --------------------------------------------------------------------------------------
static files_t *new_files(uint64_t seed) {
    files_t *files = files_fake_new(seed);
    files_fake_set_delay(files, SIMULATE_DISK_LOW_US, SIMULATE_DISK_HIGH_US);
    return files;
}

static void empty_database(simulate_member_t *m) {
    kv_destroy(&m->store.kv);
    m->store.kv = kv_map_new();
    // A disk that does not sync also loses the database's writes. Else the store would notice.
    kv_map_flush_every(m->store.kv, CANARY(DISK_ACKS_UNSYNCED) ? 0 : FLUSH_EVERY);
}

void simulate_store_init(simulate_store_t *self, simulate_member_t *members,
                         const char *const *names, size_t len, uint64_t seed) {
    *self = (simulate_store_t){.members = members, .members_len = len};
    for (size_t i = 0; i < len; i++) {
        members[i] = (simulate_member_t){.disk = {.data_dir = DATA_DIR,
                                                  .member = names[i],
                                                  .files = new_files(seed + i),
                                                  .segment_bytes = SEGMENT_BYTES,
                                                  .cluster = "simulated"},
                                         .store = {.data_dir = DATA_DIR,
                                                   .member = names[i],
                                                   .log_cut_bytes = LOG_CUT_BYTES,
                                                   .log_for_peers_bytes = LOG_FOR_PEERS_BYTES}};
        if (len > 1) members[i].store.members = (config_strings_t){names, len};
        empty_database(&members[i]);
    }
}

void simulate_store_done(simulate_store_t *self) {
    for (size_t i = 0; i < self->members_len; i++) {
        kv_destroy(&self->members[i].store.kv);
        files_fake_destroy(&self->members[i].disk.files);
    }
    if (self->backups) files_fake_destroy(&self->backups);
}

void simulate_member_lose_power(void *member) {
    const simulate_member_t *m = member;
    files_fake_crash(m->disk.files);
    kv_map_crash(m->store.kv);
}

// ---- backups ------------------------------------------------------------------------------------
static const char *backup_path(arena_t *arena, size_t number) {
    return arena_printf(arena, "/backups/%zu", number % SIMULATE_BACKUPS_KEPT);
}

static err_t save_keys(mvcc_t *mvcc, snapshot_writer_t *writer, arena_t *arena, why_t *why) {
    Store__RangeRequest range = {.base.descriptor = &store__range_request__descriptor,
                                 .key = {1, (uint8_t *)""},
                                 .range_end = {1, (uint8_t *)""}};
    for (;;) {
        Store__RangeReply *page = NULL;
        err_t err = mvcc_range(mvcc, arena, &range, &page, why);
        if (err) return err;
        const Store__SnapshotChunk chunk = {.base.descriptor = &store__snapshot_chunk__descriptor,
                                            .n_kvs = page->n_kvs,
                                            .kvs = page->kvs};
        if ((err = snapshot_add(writer, &chunk, why)) || !page->more) return err;
        ProtobufCBinaryData last = page->kvs[page->n_kvs - 1]->key;
        range.key = (ProtobufCBinaryData){last.len + 1, ARENA_ARRAY(arena, uint8_t, last.len + 1)};
        memcpy(range.key.data, last.data, last.len);
    }
}

static err_t save_leases(mvcc_t *mvcc, snapshot_writer_t *writer, arena_t *arena, why_t *why) {
    lease_info_t *leases = NULL;
    size_t len = 0;
    err_t err = mvcc_leases(mvcc, arena, &leases, &len, why);
    for (size_t i = 0; !err && i < len; i++) {
        Store__SnapshotLease lease = {.base.descriptor = &store__snapshot_lease__descriptor,
                                      .id = leases[i].id,
                                      .ttl_ms = leases[i].ttl_ms};
        const Store__SnapshotChunk chunk = {.base.descriptor = &store__snapshot_chunk__descriptor,
                                            .n_leases = 1,
                                            .leases = (Store__SnapshotLease *[]){&lease}};
        err = snapshot_add(writer, &chunk, why);
    }
    return err;
}

static err_t open_newest(const simulate_store_t *self, mvcc_t **ret_mvcc, why_t *why) {
    for (size_t i = 0; i < self->members_len; i++) {
        CLEANUP(mvcc_destroy) mvcc_t *mvcc = NULL;
        err_t err = mvcc_open(self->members[i].store.kv, &mvcc, why);
        if (err) return err;
        if (*ret_mvcc && mvcc_meta(*ret_mvcc)->revision >= mvcc_meta(mvcc)->revision) continue;
        mvcc_destroy(ret_mvcc);
        *ret_mvcc = x_steal(&mvcc);
    }
    return ERR_OK;
}

err_t simulate_store_back_up(simulate_store_t *self, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(mvcc_destroy) mvcc_t *mvcc = NULL;
    CLEANUP(snapshot_writer_destroy) snapshot_writer_t *writer = NULL;
    if (!self->backups) self->backups = files_fake_new(1);
    err_t err = open_newest(self, &mvcc, why);
    if (err) return err;
    const snapshot_header_t header = {.cluster_id = mvcc_meta(mvcc)->cluster_id,
                                      .revision = mvcc_meta(mvcc)->revision};
    const char *path = backup_path(&arena, self->backups_len++);
    err = files_make_dir(self->backups, "/backups", why);
    if (!err) err = snapshot_create(self->backups, path, &header, &writer, why);
    if (!err) err = save_keys(mvcc, writer, &arena, why);
    if (!err) err = save_leases(mvcc, writer, &arena, why);
    return err ? err : snapshot_finish(writer, why);
}

// ---- a new cluster ------------------------------------------------------------------------------
static err_t new_folder(simulate_member_t *m, uint64_t cluster_id, rng_t *rng, why_t *why) {
    const lineage_t lineage = {.cluster = cluster_id};
    m->disk.files = new_files(rng_next(rng));
    err_t err = files_make_dir(m->disk.files, DATA_DIR, why);
    return err ? err : lineage_write(m->disk.files, DATA_DIR, &lineage, why);
}

// A real member learns the new cluster's id from a link. Links are not simulated.
static err_t rebuild(simulate_member_t *m, uint64_t cluster_id, rng_t *rng, why_t *why) {
    CLEANUP(file_close) file_t *mark = NULL;
    files_fake_destroy(&m->disk.files);
    empty_database(m);
    err_t err = new_folder(m, cluster_id, rng, why);
    if (!err)
        err =
            files_open(m->disk.files, DATA_DIR "/" DISK_REJOIN_MARK, FILE_OPEN_CREATE, &mark, why);
    if (!err) err = file_sync(mark, why);
    return err ? err : files_sync_dir(m->disk.files, DATA_DIR, why);
}

// Gives `first` a new folder, and fills it from the log or from the snapshot. The caller destroys
// the old files.
static err_t found(simulate_store_t *self, simulate_member_t *first, journal_t *log,
                   snapshot_reader_t *snapshot, rng_t *rng, int64_t wall_ms, why_t *why) {
    const offline_anew_t anew = {.member = first->disk.member,
                                 .member_id = store_member_id(first->disk.member),
                                 .gap = OFFLINE_REVISION_GAP,
                                 .least = wall_ms * 1000,
                                 .cluster_id = rng_next(rng) | 1};
    CLEANUP(mvcc_destroy) mvcc_t *mvcc = NULL;
    err_t err = new_folder(first, anew.cluster_id, rng, why);
    if (!err) err = mvcc_open(first->store.kv, &mvcc, why);
    if (err) return err;
    const offline_target_t target = {.anew = &anew,
                                     .files = first->disk.files,
                                     .dir = DATA_DIR,
                                     .segment_bytes = SEGMENT_BYTES,
                                     .kv = first->store.kv,
                                     .mvcc = mvcc};
    err = log ? offline_fill_from_log(&target, log, why)
              : offline_fill_from_snapshot(&target, snapshot, why);
    if (!err) err = files_sync_dir(first->disk.files, DATA_DIR, why);
    for (simulate_member_t *m = self->members; !err && m < self->members + self->members_len; m++)
        if (m != first) err = rebuild(m, anew.cluster_id, rng, why);
    return err;
}

err_t simulate_store_restore(simulate_store_t *self, rng_t *rng, int64_t wall_ms, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(snapshot_reader_destroy) snapshot_reader_t *reader = NULL;
    simulate_member_t *first = &self->members[rng_below(rng, self->members_len)];
    const char *path = backup_path(&arena, rng_below(rng, self->backups_len));
    err_t err = snapshot_open(self->backups, path, &reader, why);
    if (err) return err;
    files_fake_destroy(&first->disk.files);
    empty_database(first);
    return found(self, first, NULL, reader, rng, wall_ms, why);
}

// Returns the log, or NULL if the member is being rebuilt or is between two steps of a snapshot.
static journal_t *open_recoverable(const simulate_member_t *m) {
    const journal_options_t options = {.dir = DATA_DIR "/log", .read_only = true};
    CLEANUP(file_close) file_t *mark = NULL;
    CLEANUP(mvcc_destroy) mvcc_t *mvcc = NULL;
    CLEANUP(journal_close) journal_t *log = NULL;
    files_fake_cut_after(m->disk.files, UINT64_MAX);
    if (!files_open(m->disk.files, DATA_DIR "/" DISK_REJOIN_MARK, FILE_OPEN_READ, &mark, NULL) ||
        journal_open(m->disk.files, &options, 0, &log, NULL) || mvcc_open(m->store.kv, &mvcc, NULL))
        return NULL;
    uint64_t applied = mvcc_meta(mvcc)->applied_index;
    const trail_t *trail = journal_trail(log);
    return applied >= trail->base && applied <= trail->last ? x_steal(&log) : NULL;
}

err_t simulate_store_recover(simulate_store_t *self, rng_t *rng, int64_t wall_ms, why_t *why) {
    size_t start = rng_below(rng, self->members_len);
    for (size_t i = 0; i < self->members_len; i++) {
        simulate_member_t *first = &self->members[(start + i) % self->members_len];
        files_t *old = first->disk.files;
        journal_t *log = open_recoverable(first);
        if (!log) continue;
        err_t err = found(self, first, log, NULL, rng, wall_ms, why);
        journal_close(&log);
        files_fake_destroy(&old);
        return err;
    }
    return why_set(why, ERR_UNAVAILABLE, "no member can be recovered");
}
