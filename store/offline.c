#include "store/offline.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/io/tree_remove.h"
#include "store/damage.h"
#include "store/lineage.h"
#include "store/log/record.h"
#include "store/machine.h"
#include "store/offline_fill.h"
#include "store/rocks.h"
#include "troupe/raft.pb-c.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

enum { READ_BYTES_MAX = 1 << 20, APPLY_BYTES_MAX = 8 << 20, LOCK_TRIES = 100, LOCK_RETRY_MS = 50 };

static void tell(const progress_t *progress, const char *what, uint64_t done, uint64_t of) {
    if (progress && progress->tell) progress->tell(progress->arg, what, done, of);
}

// ---- a folder that exists -----------------------------------------------------------------------
typedef struct {
    char *log_dir, *db_dir; // owned
    journal_t *journal;     // its lock is held
    kv_t *kv;
    mvcc_t *mvcc;
} folder_t;

static void folder_close(folder_t *f) {
    mvcc_destroy(&f->mvcc);
    kv_destroy(&f->kv);
    journal_close(&f->journal);
    free(f->log_dir);
    free(f->db_dir);
}

static err_t open_log(folder_t *f, why_t *why) {
    journal_options_t options = {.dir = f->log_dir, .read_only = true};
    err_t err = journal_open(files_real(), &options, 0, &f->journal, why);
    if (err == ERR_EXISTS) why_wrap(why, err, "the store is running: run `sudo troupe down` first");
    if (err == ERR_NOT_FOUND)
        why_wrap(why, err, "not a store folder; the default is /var/lib/troupe/store");
    return err;
}

static err_t check_pair(const folder_t *f, why_t *why) {
    const meta_t *meta = mvcc_meta(f->mvcc);
    const trail_t *trail = journal_trail(f->journal);
    uint64_t log_id = journal_cluster_id(f->journal);
    if (meta->applied_index && meta->cluster_id && meta->cluster_id != log_id)
        return why_set(why, ERR_CONFLICT, "%s is of cluster %016llx, %s of %016llx", f->db_dir,
                       (unsigned long long)meta->cluster_id, f->log_dir,
                       (unsigned long long)log_id);
    if (meta->applied_index > trail->last || meta->applied_index < trail->base)
        return why_set(why, ERR_CORRUPT,
                       "%s holds the entries (%llu, %llu], but %llu were applied: entries are gone",
                       f->log_dir, (unsigned long long)trail->base, (unsigned long long)trail->last,
                       (unsigned long long)meta->applied_index);
    return ERR_OK;
}

static err_t folder_open(folder_t *f, const char *dir, why_t *why) {
    *f = (folder_t){.log_dir = str_printf("%s/log", dir), .db_dir = str_printf("%s/db", dir)};
    err_t err = open_log(f, why);
    if (err == ERR_OK) {
        err = rocks_open_read_only(f->db_dir, &f->kv, why);
        // A member that was killed before its first flush has all in its log.
        if (err == ERR_NOT_FOUND) {
            f->kv = kv_map_new();
            err = ERR_OK;
        }
    }
    if (err == ERR_OK) err = mvcc_open(f->kv, &f->mvcc, why);
    if (err == ERR_OK) err = check_pair(f, why);
    if (err != ERR_OK) folder_close(f);
    return err;
}

static offline_report_t report_of(const folder_t *f) {
    const trail_t *trail = journal_trail(f->journal);
    return (offline_report_t){
        .cluster_id = journal_cluster_id(f->journal),
        .member_id = journal_member_id(f->journal),
        .hard = journal_hard(f->journal),
        .segments = journal_segments(f->journal),
        .log_bytes = journal_bytes(f->journal),
        .torn_bytes = journal_torn_bytes(f->journal),
        .begin = trail->base,
        .last = trail->last,
        .last_term = trail_last_term(trail),
        .meta = *mvcc_meta(f->mvcc),
        .db_bytes = kv_disk_bytes(f->kv),
    };
}

err_t offline_look(const char *dir, offline_report_t *ret_report, why_t *why) {
    folder_t f;
    err_t err = folder_open(&f, dir, why);
    if (err != ERR_OK) return err;
    *ret_report = report_of(&f);
    folder_close(&f);
    return ERR_OK;
}

bool offline_has_revision_gap(const char *dir) {
    folder_t f = {.db_dir = str_printf("%s/db", dir)};
    // RocksDB starts threads that stay. They must not take the signals that the caller waits for.
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, &before);
    bool has_gap = !rocks_open_read_only(f.db_dir, &f.kv, NULL) &&
                   !mvcc_open(f.kv, &f.mvcc, NULL) &&
                   mvcc_meta(f.mvcc)->revision >= OFFLINE_REVISION_GAP;
    folder_close(&f);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return has_gap;
}

static size_t count_voters(arena_t *arena, bytes_t packed) {
    const Raftpb__Config *config = msg_unpack_own(arena, &raftpb__config__descriptor, packed);
    size_t voters = 0;
    for (size_t i = 0; config && i < config->n_members; i++) voters += !config->members[i]->learner;
    return voters;
}

static void read_voters_of_db(const char *dir, offline_voters_t *ret) {
    CLEANUP(free_charp) char *db_dir = str_printf("%s/db", dir);
    arena_t arena = {0};
    kv_t *kv = NULL;
    mvcc_t *mvcc = NULL;
    bytes_t packed = {0};
    err_t err = rocks_open_read_only(db_dir, &kv, NULL);
    if (err == ERR_OK) err = mvcc_open(kv, &mvcc, NULL);
    if (err == ERR_OK) err = mvcc_config(mvcc, &arena, &packed, NULL);
    if (err == ERR_OK && packed.at) ret->voters = count_voters(&arena, packed);
    mvcc_destroy(&mvcc);
    kv_destroy(&kv);
    arena_done(&arena);
}

// The log begins behind what the database has for sure, so its configurations are the newer ones.
static void read_voters_of_log(const char *dir, offline_voters_t *ret) {
    CLEANUP(free_charp) char *log_dir = str_printf("%s/log", dir);
    journal_options_t options = {.dir = log_dir, .read_only = true};
    journal_t *journal = NULL;
    err_t err = journal_open(files_real(), &options, 0, &journal, NULL);
    raft_index_t next = err == ERR_OK ? journal_trail(journal)->base + 1 : 0;
    while (err == ERR_OK && next <= journal_trail(journal)->last) {
        arena_t arena = {0};
        journal_entry_t *entries = NULL;
        size_t len = 0;
        err = journal_read(journal, next, READ_BYTES_MAX, &arena, &entries, &len, NULL);
        for (size_t i = 0; i < len && err == ERR_OK; i++)
            if (entries[i].kind == MACHINE_CONFIG)
                ret->voters = count_voters(&arena, entries[i].data);
        next += len;
        arena_done(&arena);
    }
    ret->log_is_read = err == ERR_OK;
    journal_close(&journal);
}

offline_voters_t offline_voters(const char *dir) {
    offline_voters_t found = {0};
    read_voters_of_db(dir, &found);
    read_voters_of_log(dir, &found);
    return found;
}

static void verify_progress(void *arg, uint64_t changes) {
    tell(arg, "checking the database, changes", changes, 0);
}

err_t offline_check(const char *dir, const progress_t *progress, offline_report_t *ret_report,
                    why_t *why) {
    folder_t f;
    tell(progress, "checking the log", 0, 0);
    err_t err = folder_open(&f, dir, why); // replays every record
    if (err != ERR_OK) return err;
    offline_report_t report = report_of(&f);
    report.tally = (mvcc_tally_t){.progress = verify_progress, .arg = (void *)progress};
    err = mvcc_verify(f.mvcc, &report.tally, why);
    if (err != ERR_OK)
        why_wrap(why, err, "database %s", f.db_dir);
    else
        *ret_report = report;
    folder_close(&f);
    return err;
}

// ---- a folder that is made ----------------------------------------------------------------------
// What both ways to a new cluster share: DIR.new with a database, to which the rest is added.
typedef struct {
    const offline_anew_t *anew;
    char *dir, *db_dir; // DIR.new; owned
    bool begun;         // and not in its place yet
    kv_t *kv;
    mvcc_t *mvcc;
} made_t;

// What did not become a whole folder is taken away.
static void remove_leftover(const char *dir) {
    CLEANUP(free_charp) char *made = str_printf("%s.new", dir);
    (void)!tree_remove(made, TREE_MOUNTS_STAY, NULL); // refuse_leftover reports what stays
}

static void made_close(made_t *m) {
    mvcc_destroy(&m->mvcc);
    kv_destroy(&m->kv);
    if (m->begun) remove_leftover(m->anew->dir);
    free(m->dir);
    free(m->db_dir);
}

static err_t refuse_leftover(const made_t *m, why_t *why) {
    arena_t arena = {0};
    const char **names;
    size_t len;
    bool there = files_list(files_real(), m->dir, &arena, &names, &len, NULL) == ERR_OK;
    arena_done(&arena);
    if (!there) return ERR_OK;
    return why_set(why, ERR_EXISTS, "%1$s is there, left by an earlier try. First type: sudo troupe accept loss %1$s", m->dir);
}

static err_t made_begin(made_t *m, const offline_anew_t *anew, why_t *why) {
    *m = (made_t){.anew = anew, .dir = str_printf("%s.new", anew->dir)};
    m->db_dir = str_printf("%s/db", m->dir);
    err_t err = offline_check_replaceable(anew->dir, why);
    if (err == ERR_OK) err = refuse_leftover(m, why);
    m->begun = err == ERR_OK;
    return err == ERR_OK ? files_make_dir(files_real(), m->dir, why) : err;
}

static err_t made_open_db(made_t *m, why_t *why) {
    err_t err = rocks_open(m->db_dir, &m->kv, why);
    return err == ERR_OK ? mvcc_open(m->kv, &m->mvcc, why) : err;
}

static offline_target_t target_of(const made_t *m) {
    return (offline_target_t){
        .anew = m->anew, .files = files_real(), .dir = m->dir, .kv = m->kv, .mvcc = m->mvcc};
}

static char *kept_name(const char *dir) {
    return str_printf("%s.before-%lld", dir, (long long)clock_wall_ms());
}

static char *parent_of(const char *dir) {
    const char *slash = strrchr(dir, '/');
    return slash ? str_dup_n(dir, slash == dir ? 1 : (size_t)(slash - dir)) : str_dup(".");
}

static err_t sync_parent(const char *dir, why_t *why) {
    CLEANUP(free_charp) char *parent = parent_of(dir);
    return files_sync_dir(files_real(), parent, why);
}

// In one step: a member that is being started again and again must never find the place empty, as
// it would begin there as if it had never voted.
static err_t exchange(const char *a, const char *b, why_t *why) {
    if (renameat2(AT_FDCWD, a, AT_FDCWD, b, RENAME_EXCHANGE) == 0) return ERR_OK;
    return why_set(why, err_from_errno(errno), "exchange %s and %s: %s", a, b, strerror(errno));
}

// Some file systems cannot exchange two folders.
static err_t replace_folder(const char *made, const char *dir, const char *kept, why_t *why) {
    err_t err = files_rename(files_real(), made, kept, why);
    if (err != ERR_OK || exchange(kept, dir, NULL) == ERR_OK) return err;
    err = files_rename(files_real(), kept, made, why);
    if (err == ERR_OK) err = files_rename(files_real(), dir, kept, why);
    return err == ERR_OK ? files_rename(files_real(), made, dir, why) : err;
}

static err_t put_in_place(made_t *m, bool there_was_one, offline_made_t *ret_made, why_t *why) {
    const char *dir = m->anew->dir;
    CLEANUP(free_charp) char *kept = NULL;
    err_t err = files_sync_dir(files_real(), m->dir, why);
    if (there_was_one) kept = m->anew->kept ? str_dup(m->anew->kept) : kept_name(dir);
    if (err == ERR_OK)
        err = kept ? replace_folder(m->dir, dir, kept, why)
                   : files_rename(files_real(), m->dir, dir, why);
    if (err == ERR_OK) m->begun = false;
    if (err == ERR_OK) err = sync_parent(dir, why);
    if (err != ERR_OK) return err;
    ret_made->revision = mvcc_meta(m->mvcc)->revision;
    ret_made->kept = x_steal(&kept);
    return ERR_OK;
}

// ---- the clusters that a new one replaces -------------------------------------------------------
// Adds the cluster `id` of the folder, and the clusters that this one had replaced. Returns what
// the configuration said while the folder was in use.
static uint64_t add_replaced(lineage_t *lineage, const char *dir, uint64_t id) {
    lineage_t before;
    lineage_add(lineage, id);
    if (lineage_read(files_real(), dir, &before, NULL) != ERR_OK) return 0;
    for (size_t i = 0; i < before.replaces_len; i++) lineage_add(lineage, before.replaces[i]);
    return before.cluster ? before.configured : id;
}

// Reads only the header of the first segment, since the rest of the log may be damaged.
static bool read_header(arena_t *arena, const char *dir, segment_header_t *ret_header) {
    const char *log_dir = arena_printf(arena, "%s/log", dir), **names = NULL;
    CLEANUP(file_close) file_t *file = NULL;
    uint8_t bytes[RECORD_SEGMENT_HEADER_BYTES] = {0};
    size_t len = 0;
    return !files_list(files_real(), log_dir, arena, &names, &len, NULL) && len &&
           !files_open(files_real(), arena_printf(arena, "%s/%s", log_dir, names[0]),
                       FILE_OPEN_READ, &file, NULL) &&
           !file_read_at(file, 0, bytes, sizeof bytes, &len, NULL) &&
           !record_get_segment(bytes, ret_header, NULL);
}

bool offline_has_log(const char *dir) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char **names = NULL;
    size_t len = 0;
    err_t err =
        files_list(files_real(), arena_printf(&arena, "%s/log", dir), &arena, &names, &len, NULL);
    if (err) return err != ERR_NOT_FOUND;
    return len && names[0][0] == '0'; // segments come first
}

bool offline_log_is_whole(const char *dir) {
    CLEANUP(free_charp) char *log_dir = str_printf("%s/log", dir);
    const journal_options_t options = {.dir = log_dir, .read_only = true};
    journal_t *journal = NULL;
    err_t err = ERR_EXISTS;
    // A member that is started again and again holds the lock for moments.
    for (int tries = 0; err == ERR_EXISTS && tries < LOCK_TRIES; tries++) {
        if (tries) poll(NULL, 0, LOCK_RETRY_MS);
        err = journal_open(files_real(), &options, 0, &journal, NULL);
    }
    bool is_whole = !err && !journal_trail(journal)->base && journal_trail(journal)->last;
    journal_close(&journal);
    return is_whole;
}

err_t offline_check_replaceable(const char *dir, why_t *why) {
    struct statx st;
    if (statx(AT_FDCWD, dir, AT_SYMLINK_NOFOLLOW, 0, &st) ||
        !(st.stx_attributes & STATX_ATTR_MOUNT_ROOT))
        return ERR_OK;
    return why_set(why, ERR_UNSUPPORTED,
                   "%s is a mount point, so a new folder cannot take its place. Stop Troupe, mount "
                   "that disk elsewhere, copy its files into %s, and type the command again",
                   dir, dir);
}

uint64_t offline_cluster_id(const char *dir) {
    CLEANUP(arena_done) arena_t arena = {0};
    segment_header_t header;
    return read_header(&arena, dir, &header) ? header.cluster_id : 0;
}

// For a moment, replace_folder gives the new folder the name that the old one is to have.
err_t offline_undo(const offline_anew_t *tried, why_t *why) {
    CLEANUP(free_charp) char *made = str_printf("%s.new", tried->dir);
    remove_leftover(tried->dir);
    if (access(tried->kept, F_OK)) return ERR_OK;
    if (offline_cluster_id(tried->kept) != tried->cluster_id)
        return access(tried->dir, F_OK) ? files_rename(files_real(), tried->kept, tried->dir, why)
                                        : ERR_OK;
    err_t err = files_rename(files_real(), tried->kept, made, why);
    remove_leftover(tried->dir);
    return err;
}

static err_t make_recovered_lineage(const made_t *m, const folder_t *f, why_t *why) {
    lineage_t lineage = {.cluster = m->anew->cluster_id};
    lineage.configured = add_replaced(&lineage, m->anew->dir, journal_cluster_id(f->journal));
    return lineage_write(files_real(), m->dir, &lineage, why);
}

// A restore replaces the clusters of this member's folders DIR.*, and that of the snapshot only with
// `succeeds`: a backup that is tried out on another machine must not stop its own cluster.
static err_t make_restored_lineage(const made_t *m, uint64_t saved_cluster, why_t *why) {
    lineage_t lineage = {.cluster = m->anew->cluster_id};
    arena_t arena = {0};
    segment_header_t own;
    if (m->anew->succeeds && read_header(&arena, m->anew->dir, &own))
        add_replaced(&lineage, m->anew->dir, own.cluster_id);
    if (m->anew->succeeds) lineage_add(&lineage, saved_cluster);
    CLEANUP(free_charp) char *parent = parent_of(m->anew->dir);
    const char *slash = strrchr(m->anew->dir, '/'), **names = NULL;
    const char *prefix = arena_printf(&arena, "%s.", slash ? slash + 1 : m->anew->dir);
    size_t len = 0;
    err_t err = files_list(files_real(), parent, &arena, &names, &len, why);
    for (size_t i = len; err == ERR_OK && i-- > 0;) { // names with a later time come first
        const char *dir = arena_printf(&arena, "%s/%s", parent, names[i]);
        segment_header_t header;
        if (has_prefix(names[i], prefix) && read_header(&arena, dir, &header) &&
            header.member_id == m->anew->member_id && header.cluster_id != lineage.cluster)
            add_replaced(&lineage, dir, header.cluster_id);
    }
    arena_done(&arena);
    return err == ERR_OK ? lineage_write(files_real(), m->dir, &lineage, why) : err;
}

// ---- recovery -----------------------------------------------------------------------------------
// The database of the new folder: a copy of the old one that shares its files.
static err_t copy_db(const folder_t *f, const made_t *m, why_t *why) {
    kv_t *old = NULL;
    err_t err = rocks_open(f->db_dir, &old, why);
    if (err == ERR_OK) err = rocks_checkpoint(old, m->db_dir, why);
    kv_destroy(&old);
    return err;
}

static err_t check_member(const offline_anew_t *anew, const folder_t *f, why_t *why) {
    if (journal_member_id(f->journal) == anew->member_id) return ERR_OK;
    return why_set(why, ERR_CONFLICT, "%s is the folder of another member than %s", anew->dir,
                   anew->member);
}

err_t offline_recover(const offline_anew_t *anew, offline_made_t *ret_made, why_t *why) {
    folder_t f;
    made_t m = {0};
    err_t err = folder_open(&f, anew->dir, why);
    if (err != ERR_OK) return err;
    err = check_member(anew, &f, why);
    if (err == ERR_OK && !journal_trail(f.journal)->last)
        err = why_set(why, ERR_NOT_FOUND, "%s has never received the cluster's data", anew->dir);
    if (err == ERR_OK) err = made_begin(&m, anew, why);
    if (err == ERR_OK) err = copy_db(&f, &m, why);
    if (err == ERR_OK) err = made_open_db(&m, why);
    const offline_target_t target = target_of(&m);
    if (err == ERR_OK) err = offline_fill_from_log(&target, f.journal, why);
    if (err == ERR_OK) err = make_recovered_lineage(&m, &f, why);
    if (err == ERR_OK) err = put_in_place(&m, true, ret_made, why);
    made_close(&m);
    folder_close(&f);
    return err;
}

// ---- restore ------------------------------------------------------------------------------------
static err_t refuse_existing(const char *dir, why_t *why) {
    arena_t arena = {0};
    const char **names;
    size_t len = 0;
    err_t err = files_list(files_real(), dir, &arena, &names, &len, NULL);
    arena_done(&arena);
    if (err == ERR_NOT_FOUND) return ERR_OK;
    return why_set(why, ERR_EXISTS, "%s is there already: restore makes a new data folder", dir);
}

err_t offline_restore(const offline_anew_t *anew, const char *snapshot_path,
                      offline_made_t *ret_made, why_t *why) {
    snapshot_reader_t *reader = NULL;
    made_t m = {0};
    bool there_was_one = anew->succeeds && access(anew->dir, F_OK) == 0;
    err_t err = there_was_one ? ERR_OK : refuse_existing(anew->dir, why);
    if (err == ERR_OK) err = snapshot_open(files_real(), snapshot_path, &reader, why);
    if (err != ERR_OK) return err;
    err = made_begin(&m, anew, why);
    if (err == ERR_OK) err = made_open_db(&m, why);
    const offline_target_t target = target_of(&m);
    if (err == ERR_OK) err = offline_fill_from_snapshot(&target, reader, why);
    if (err == ERR_OK) err = make_restored_lineage(&m, snapshot_header(reader)->cluster_id, why);
    if (err == ERR_OK) err = put_in_place(&m, there_was_one, ret_made, why);
    snapshot_reader_destroy(&reader);
    made_close(&m);
    return err;
}

// ---- rebuilding ---------------------------------------------------------------------------------
static err_t make_marked(const char *dir, const char *mark, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, mark);
    file_t *file = NULL;
    err_t err = files_make_dir(files_real(), dir, why);
    if (err == ERR_OK) err = files_open(files_real(), path, FILE_OPEN_CREATE, &file, why);
    if (err == ERR_OK) err = file_sync(file, why);
    file_close(&file);
    return err == ERR_OK ? files_sync_dir(files_real(), dir, why) : err;
}

static bool has_only(const char *dir, const char *name) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char **names = NULL;
    size_t len = 0;
    return !files_list(files_real(), dir, &arena, &names, &len, NULL) && len == 1 &&
           streq(names[0], name);
}

err_t offline_rebuild(const char *dir, const char *mark, char **ret_kept, why_t *why) {
    CLEANUP(free_charp) char *lock_path = str_printf("%s/log/lock", dir);
    CLEANUP(free_charp) char *made = kept_name(dir);
    bool exists = access(dir, F_OK) == 0;
    file_t *lock = NULL;
    *ret_kept = NULL;
    if (has_only(dir, mark)) return ERR_OK; // the newest kept folder stays the one with the data
    err_t err = exists ? files_lock(files_real(), lock_path, &lock, why) : ERR_OK;
    if (err == ERR_EXISTS) why_wrap(why, err, "the store is running: run `sudo troupe down` first");
    if (err == ERR_NOT_FOUND) err = ERR_OK; // not even a log is there
    if (err == ERR_OK) err = offline_check_replaceable(dir, why);
    if (err == ERR_OK && access(made, F_OK) == 0)
        err = why_set(why, ERR_EXISTS, "%s is there already", made);
    if (err == ERR_OK) err = make_marked(made, mark, why);
    if (err == ERR_OK)
        err = exists ? exchange(made, dir, why) : files_rename(files_real(), made, dir, why);
    if (err == ERR_OK) err = sync_parent(dir, why);
    file_close(&lock);
    if (err == ERR_OK) *ret_kept = exists ? x_steal(&made) : NULL;
    return err;
}

const char *offline_damaged_since(arena_t *arena, const char *dir, int64_t wall_ms) {
    CLEANUP(free_charp) char *parent = parent_of(dir);
    const char *slash = strrchr(dir, '/'), **names = NULL;
    const char *prefix = arena_printf(arena, "%s.before-", slash ? slash + 1 : dir);
    size_t len = 0;
    if (files_list(files_real(), parent, arena, &names, &len, NULL)) return NULL;
    for (size_t i = 0; i < len; i++) {
        const char *kept = arena_printf(arena, "%s/%s", parent, names[i]);
        if (has_prefix(names[i], prefix) &&
            strtoll(names[i] + strlen(prefix), NULL, 10) >= wall_ms && damage_read(kept, NULL))
            return kept;
    }
    return NULL;
}
