#include "store/rocks.h"
#include "runtime/base/fs.h"
#include "runtime/base/vec.h"
#include "runtime/io/disk_reserve.h"
#include "runtime/linux/thread_pool.h"
#include "store/rocks_reclaim.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <rocksdb/c.h>
#include <sys/stat.h>
#include <unistd.h>

enum { READ_TIER_PERSISTED = 2 }; // rocksdb/options.h: kPersistedTier, past all memtables

enum { DELETIONS_WINDOW = 4096, DELETIONS_TRIGGER = 3072, INDEX_RUNS = 8 };
enum { SHARE_KEYS = 32 }; // RocksDB's own MultiGetContext::MAX_BATCH_SIZE

// Column families, in the order of their keys.
typedef enum { FAMILY_GROWING, FAMILY_OTHERS, FAMILIES } family_t;
static const char *const family_names[FAMILIES] = {"growing", "default"};

typedef struct {
    rocksdb_t *db; // NULL: not open
    rocksdb_column_family_handle_t *families[FAMILIES];
} base_t;

typedef struct {
    VEC(kv_op_t) ops;
    size_t bytes;
} kv_pairs_t;

typedef struct {
    kv_t face;
    base_t base;
    base_t side; // being built to take its place
    rocksdb_options_t *options[FAMILIES];
    rocksdb_block_based_table_options_t *tables[FAMILIES];
    rocksdb_cache_t *cache;
    rocksdb_readoptions_t *read, *read_flushed, *read_many;
    rocksdb_writeoptions_t *write, *write_now; // which is refused where the other waits
    bool never_waits;
    rocksdb_iterator_t *cursors[FAMILIES]; // NULL: none since the last write
    rocksdb_iterator_t *cursor;            // the one that was sought last; NULL: none
    rocksdb_writebatch_t *batch;
    thread_pool_t *readers; // shares the reads of rocks_get_many
    int64_t share_ns;       // see thread_pool_run
    rocks_reclaim_t reclaim; // of the growing family
    char *path, *side_path; // owned; "…/db", "…/db.new"
    char *mark_path;        // owned; "…/db.damaged"; NULL: read only
} rocks_t;

static rocks_t *rocks_of(kv_t *kv) { return (rocks_t *)kv; }

static family_t family_of(bytes_t key) {
    static_assert(KV_GROWING < 'a', "no other space sorts before it");
    return key.len == 0 || key.at[0] <= KV_GROWING ? FAMILY_GROWING : FAMILY_OTHERS;
}

// RocksDB speaks in sentences: "Corruption: …", "IO error: … No space left …".
static err_t rocks_error(char *text, const char *what, why_t *why) {
    if (!text) return ERR_OK;
    err_t err = ERR_IO;
    if (has_prefix(text, "Corruption"))
        err = ERR_CORRUPT;
    else if (strstr(text, "No space left"))
        err = ERR_DISK_FULL;
    else if (has_prefix(text, "Result incomplete")) // "Write stall"
        err = ERR_OVERLOADED;
    else if (strstr(text, "lock"))
        err = ERR_EXISTS;
    why_set(why, err, "%s: %s", what, text);
    rocksdb_free(text);
    return err;
}

static err_t sync_folder_of(const char *path, why_t *why) {
    CLEANUP(free_charp) char *folder = str_dup_n(path, (size_t)(strrchr(path, '/') - path));
    CLEANUP(close_fdp) int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0 || fsync(fd) < 0) return why_errno(why, errno, "sync %s", folder);
    return ERR_OK;
}

// ---- damage -------------------------------------------------------------------------------------
// A bad block is found when it is read, which may be long after the next start: until then the
// member would vote and lead. So what is found stands beside the database, which is not opened any
// more.
static void leave_mark(const rocks_t *rocks, const char *text) {
    CLEANUP(close_fdp)
    int fd = open(rocks->mark_path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0) return; // the first one stays; and the next read finds it again
    (void)!write(fd, text, strlen(text));
    (void)fsync(fd);
    (void)sync_folder_of(rocks->mark_path, NULL);
}

static err_t check_mark(const rocks_t *rocks, why_t *why) {
    char text[400] = "";
    CLEANUP(close_fdp) int fd = open(rocks->mark_path, O_RDONLY | O_CLOEXEC);
    if (fd < 0 && errno == ENOENT) return ERR_OK;
    if (fd < 0) return why_errno(why, errno, "%s", rocks->mark_path);
    (void)!read(fd, text, sizeof text - 1);
    return why_set(why, ERR_CORRUPT, "damage was found while it served (%s): %s", rocks->mark_path,
                   text);
}

// Without the file CURRENT, RocksDB would make a new database and delete the tables.
static err_t check_current(const char *path, why_t *why) {
    CLEANUP(free_charp) char *current = str_printf("%s/CURRENT", path);
    if (access(current, F_OK) == 0) return ERR_OK;
    bool has_tables = false;
    DIR *files = opendir(path);
    for (const struct dirent *f; files && (f = readdir(files));)
        has_tables |= has_suffix(f->d_name, ".sst");
    if (files) closedir(files);
    return has_tables ? why_set(why, ERR_CORRUPT, "%s is missing", current) : ERR_OK;
}

// A compaction that reads the damage makes RocksDB refuse all writes. Closing a view starts one.
static void stop_compactions(const base_t *base) {
    static const char *const keys[] = {"disable_auto_compactions"}, *const values[] = {"true"};
    for (int i = 0; base->db && i < FAMILIES; i++) {
        char *error = NULL;
        rocksdb_set_options_cf(base->db, base->families[i], 1, keys, values, &error);
        rocksdb_free(error);
    }
}

// As rocks_error, of a database that serves.
static err_t serving_error(const rocks_t *rocks, char *text, const char *what, why_t *why) {
    if (text && has_prefix(text, "Corruption") && rocks->mark_path) {
        leave_mark(rocks, text);
        stop_compactions(&rocks->base);
    }
    return rocks_error(text, what, why);
}

static void drop_cursors(rocks_t *rocks) {
    for (int i = 0; i < FAMILIES; i++) {
        if (rocks->cursors[i]) rocksdb_iter_destroy(rocks->cursors[i]);
        rocks->cursors[i] = NULL;
    }
    rocks->cursor = NULL;
}

// ---- open and close ----------------------------------------------------------------------------
static void close_base(base_t *base) {
    if (!base->db) return;
    for (int i = 0; i < FAMILIES; i++) rocksdb_column_family_handle_destroy(base->families[i]);
    rocksdb_close(base->db);
    *base = (base_t){0};
}

static err_t open_base(const rocks_t *rocks, const char *path, bool read_only, base_t *ret_base,
                       why_t *why) {
    char *error = NULL;
    const rocksdb_options_t *const *options = (const rocksdb_options_t *const *)rocks->options;
    base_t base = {0};
    base.db = read_only ? rocksdb_open_for_read_only_column_families(options[0], path, FAMILIES,
                                                                     family_names, options,
                                                                     base.families, false, &error)
                        : rocksdb_open_column_families(options[0], path, FAMILIES, family_names,
                                                       options, base.families, &error);
    bool lacks_file = error && strstr(error, "No such file"); // a table or the manifest
    if (error) {
        err_t err = rocks_error(error, "open", why);
        return lacks_file ? ERR_CORRUPT : err;
    }
    *ret_base = base;
    return ERR_OK;
}

// One that has something in it, but not our families: opening would add them.
static err_t check_format(const rocks_t *rocks, why_t *why) {
    size_t len = 0;
    char *error = NULL;
    char **names = rocksdb_list_column_families(rocks->options[0], rocks->path, &len, &error);
    rocksdb_list_column_families_destroy(names, len);
    bool is_unknown = error != NULL; // there is none yet, or opening will say what is wrong with it
    rocksdb_free(error);
    if (is_unknown || len == FAMILIES) return ERR_OK;
    error = NULL;
    rocksdb_t *db = rocksdb_open_for_read_only(rocks->options[0], rocks->path, false, &error);
    if (error) return rocks_error(error, "open", why);
    rocksdb_iterator_t *at = rocksdb_create_iterator(db, rocks->read);
    rocksdb_iter_seek_to_first(at);
    bool is_empty = !rocksdb_iter_valid(at); // we died while it was made
    rocksdb_iter_destroy(at);
    rocksdb_close(db);
    if (is_empty) return ERR_OK;
    return why_set(why, ERR_UNSUPPORTED,
                   "%zu column families, this program supports %d: another format", len, FAMILIES);
}

static err_t drop_folder(const rocks_t *rocks, const char *path, why_t *why) {
    char *error = NULL;
    if (access(path, F_OK) != 0) return ERR_OK;
    rocksdb_destroy_db(rocks->options[0], path, &error);
    return rocks_error(error, "remove a copy", why);
}

static err_t make_copy(rocksdb_t *db, const char *path, why_t *why) {
    char *error = NULL;
    rocksdb_checkpoint_t *checkpoint = rocksdb_checkpoint_object_create(db, &error);
    if (!error) rocksdb_checkpoint_create(checkpoint, path, 0, &error);
    if (checkpoint) rocksdb_checkpoint_object_destroy(checkpoint);
    return rocks_error(error, "copy", why);
}

// Both families or neither, as atomic_flush has it: the C API's own flush knows one family only,
// and that a copy (of hard links) is flushed first is its other way to ask for all.
static err_t flush(const rocks_t *rocks, const base_t *base, const char *path, why_t *why) {
    CLEANUP(free_charp) char *copy = str_printf("%s.flush", path);
    err_t err = drop_folder(rocks, copy, why);
    if (err == ERR_OK) err = make_copy(base->db, copy, why);
    return err == ERR_OK ? drop_folder(rocks, copy, why) : err;
}

// ---- one after the other ------------------------------------------------------------------------
static err_t rocks_get(kv_t *kv, bytes_t key, arena_t *arena, bool flushed, bytes_t *ret_value,
                       why_t *why) {
    rocks_t *rocks = rocks_of(kv);
    char *error = NULL;
    rocksdb_pinnableslice_t *slice =
        rocksdb_get_pinned_cf(rocks->base.db, flushed ? rocks->read_flushed : rocks->read,
                              rocks->base.families[family_of(key)], (const char *)key.at, key.len,
                              &error);
    if (error) return serving_error(rocks, error, "read", why);
    *ret_value = (bytes_t){0};
    if (!slice) return ERR_OK;
    size_t len = 0;
    const char *at = rocksdb_pinnableslice_value(slice, &len);
    uint8_t *copy = arena_alloc(arena, len + 1);
    if (copy && len) memcpy(copy, at, len);
    rocksdb_pinnableslice_destroy(slice);
    if (!copy) return why_set(why, ERR_TOO_LARGE, "a value of %zu bytes does not fit", len);
    *ret_value = (bytes_t){copy, len};
    return ERR_OK;
}

// Many at once: RocksDB walks each table once for all the keys of a share that lie in it, and two
// threads take the shares. Neighbours in the order of keys go together, as they lie together.
typedef struct {
    bytes_t key;
    size_t index; // among those that are asked for
} wanted_t;
typedef struct {
    rocks_t *rocks;
    const wanted_t *wanted; // ascending
    size_t len;
    bytes_t *values;
    pthread_mutex_t lock; // of the rest
    arena_t *arena;
    err_t err;
    why_t *why;
} many_t;

static int by_key(const void *a, const void *b) {
    return bytes_cmp(((const wanted_t *)a)->key, ((const wanted_t *)b)->key);
}

// Into the arena, which is both threads'.
static void keep_values(many_t *many, const wanted_t *wanted, size_t len,
                        rocksdb_pinnableslice_t **slices) {
    size_t bytes = 0, value_len = 0;
    for (size_t i = 0; i < len; i++) {
        if (!slices[i]) continue;
        (void)rocksdb_pinnableslice_value(slices[i], &value_len);
        bytes += value_len + 1;
    }
    pthread_mutex_lock(&many->lock);
    uint8_t *to = arena_alloc(many->arena, bytes + 1);
    if (!to) many->err = why_set(many->why, ERR_TOO_LARGE, "values of %zu bytes do not fit", bytes);
    pthread_mutex_unlock(&many->lock);
    for (size_t i = 0; i < len; i++) {
        many->values[wanted[i].index] = (bytes_t){0};
        if (!slices[i]) continue;
        const char *at = rocksdb_pinnableslice_value(slices[i], &value_len);
        if (to) {
            if (value_len) memcpy(to, at, value_len);
            many->values[wanted[i].index] = (bytes_t){to, value_len};
            to += value_len + 1;
        }
        rocksdb_pinnableslice_destroy(slices[i]);
    }
}

static void get_share(void *arg, size_t number, size_t thread) {
    many_t *many = arg;
    size_t from = number * SHARE_KEYS, left = many->len - from;
    size_t len = left < SHARE_KEYS ? left : SHARE_KEYS;
    const wanted_t *wanted = many->wanted + from;
    const char *keys[SHARE_KEYS] = {0};
    size_t lens[SHARE_KEYS] = {0};
    rocksdb_pinnableslice_t *slices[SHARE_KEYS] = {0};
    char *errors[SHARE_KEYS] = {0};
    for (size_t i = 0; i < len; i++)
        keys[i] = (const char *)wanted[i].key.at, lens[i] = wanted[i].key.len;
    const base_t *base = &many->rocks->base;
    rocksdb_batched_multi_get_cf(base->db, many->rocks->read_many,
                                 base->families[family_of(wanted[0].key)], len, keys, lens, slices,
                                 errors, true);
    keep_values(many, wanted, len, slices);
    for (size_t i = 0; i < len; i++) {
        if (!errors[i]) continue;
        pthread_mutex_lock(&many->lock);
        many->err = serving_error(many->rocks, errors[i], "read", many->why);
        pthread_mutex_unlock(&many->lock);
    }
}

static err_t rocks_get_many(kv_t *kv, const bytes_t *keys, size_t len, arena_t *arena,
                            bytes_t *values, why_t *why) {
    rocks_t *rocks = rocks_of(kv);
    wanted_t wanted[KV_GET_MANY_MAX];
    for (size_t i = 0; i < len; i++) {
        assert(family_of(keys[i]) == family_of(keys[0]));
        wanted[i] = (wanted_t){keys[i], i};
    }
    qsort(wanted, len, sizeof *wanted, by_key);
    many_t many = {.rocks = rocks,
                   .wanted = wanted,
                   .len = len,
                   .values = values,
                   .arena = arena,
                   .why = why,
                   .lock = PTHREAD_MUTEX_INITIALIZER};
    size_t shares = (len + SHARE_KEYS - 1) / SHARE_KEYS;
    thread_pool_run(rocks->readers, &rocks->share_ns, get_share, &many, shares);
    return many.err;
}

static err_t cursor_error(rocks_t *rocks, why_t *why) {
    char *error = NULL;
    rocksdb_iter_get_error(rocks->cursor, &error);
    return serving_error(rocks, error, "walk", why);
}

static void use_cursor(rocks_t *rocks, family_t family) {
    const base_t *base = &rocks->base;
    if (!rocks->cursors[family])
        rocks->cursors[family] =
            rocksdb_create_iterator_cf(base->db, rocks->read, base->families[family]);
    rocks->cursor = rocks->cursors[family];
}

// Behind the last key of one family comes the first of the next.
static err_t cross_over(rocks_t *rocks, why_t *why) {
    if (rocksdb_iter_valid(rocks->cursor)) return ERR_OK;
    err_t err = cursor_error(rocks, why);
    if (err != ERR_OK || rocks->cursor != rocks->cursors[FAMILY_GROWING]) return err;
    use_cursor(rocks, FAMILY_OTHERS);
    rocksdb_iter_seek_to_first(rocks->cursor);
    return cursor_error(rocks, why);
}

static err_t rocks_seek(kv_t *kv, bytes_t key, why_t *why) {
    rocks_t *rocks = rocks_of(kv);
    use_cursor(rocks, family_of(key));
    rocksdb_iter_seek(rocks->cursor, (const char *)key.at, key.len);
    return cross_over(rocks, why);
}

static err_t rocks_next(kv_t *kv, why_t *why) {
    rocks_t *rocks = rocks_of(kv);
    assert(rocks->cursor && rocksdb_iter_valid(rocks->cursor));
    rocksdb_iter_next(rocks->cursor);
    return cross_over(rocks, why);
}

static bool rocks_here(kv_t *kv, bytes_t *ret_key, bytes_t *ret_value) {
    rocks_t *rocks = rocks_of(kv);
    if (!rocks->cursor || !rocksdb_iter_valid(rocks->cursor)) return false;
    ret_key->at = (const uint8_t *)rocksdb_iter_key(rocks->cursor, &ret_key->len);
    ret_value->at = (const uint8_t *)rocksdb_iter_value(rocks->cursor, &ret_value->len);
    return true;
}

static err_t write_to(rocks_t *rocks, const base_t *base, const rocksdb_writeoptions_t *options,
                      const kv_op_t *ops, size_t len, why_t *why) {
    rocksdb_writebatch_clear(rocks->batch);
    for (size_t i = 0; i < len; i++) {
        const kv_op_t *op = &ops[i];
        rocksdb_column_family_handle_t *family = base->families[family_of(op->key)];
        if (op->is_delete)
            rocksdb_writebatch_delete_cf(rocks->batch, family, (const char *)op->key.at,
                                         op->key.len);
        else
            rocksdb_writebatch_put_cf(rocks->batch, family, (const char *)op->key.at, op->key.len,
                                      (const char *)op->value.at, op->value.len);
    }
    char *error = NULL;
    rocksdb_write(base->db, options, rocks->batch, &error);
    return base == &rocks->base ? serving_error(rocks, error, "write", why)
                                : rocks_error(error, "write", why);
}

static rocks_family_t growing_of(const rocks_t *rocks) {
    return (rocks_family_t){rocks->base.db, rocks->base.families[FAMILY_GROWING]};
}

static err_t rocks_write(kv_t *kv, const kv_op_t *ops, size_t len, why_t *why) {
    rocks_t *rocks = rocks_of(kv);
    drop_cursors(rocks);
    const base_t *base = &rocks->base;
    err_t err =
        write_to(rocks, base, rocks->never_waits ? rocks->write_now : rocks->write, ops, len, why);
    if (!err) rocks_reclaim_count(&rocks->reclaim, growing_of(rocks), ops, len);
    return err;
}

static err_t rocks_flush(kv_t *kv, why_t *why) {
    rocks_t *rocks = rocks_of(kv);
    return flush(rocks, &rocks->base, rocks->path, why);
}

static uint64_t rocks_disk_bytes(kv_t *kv) {
    const base_t *base = &rocks_of(kv)->base;
    uint64_t sum = 0;
    for (int i = 0; i < FAMILIES; i++) {
        uint64_t bytes = 0;
        if (rocksdb_property_int_cf(base->db, base->families[i], "rocksdb.total-sst-files-size",
                                    &bytes) == 0)
            sum += bytes;
    }
    return sum;
}

static uint64_t rocks_range_bytes(kv_t *kv, bytes_t from, bytes_t end) {
    const base_t *base = &rocks_of(kv)->base;
    return rocks_family_bytes((rocks_family_t){base->db, base->families[family_of(from)]}, from,
                              end);
}

static bool rocks_reclaim(kv_t *kv) {
    rocks_t *rocks = rocks_of(kv);
    bool goes_on =
        rocks_reclaim_step(&rocks->reclaim, growing_of(rocks), rocks_disk_bytes(kv), rocks->path);
    drop_cursors(rocks); // a cursor keeps the replaced tables on the disk
    return goes_on;
}

static void rocks_destroy(kv_t *kv) {
    rocks_t *rocks = rocks_of(kv);
    rocks_reclaim_cancel(&rocks->reclaim);
    thread_pool_destroy(&rocks->readers);
    drop_cursors(rocks);
    close_base(&rocks->base);
    close_base(&rocks->side);
    free(rocks->path);
    free(rocks->side_path);
    free(rocks->mark_path);
    rocksdb_writebatch_destroy(rocks->batch);
    rocksdb_readoptions_destroy(rocks->read);
    rocksdb_readoptions_destroy(rocks->read_flushed);
    rocksdb_readoptions_destroy(rocks->read_many);
    rocksdb_writeoptions_destroy(rocks->write);
    rocksdb_writeoptions_destroy(rocks->write_now);
    for (int i = 0; i < FAMILIES; i++) {
        rocksdb_options_destroy(rocks->options[i]);
        rocksdb_block_based_options_destroy(rocks->tables[i]);
    }
    rocksdb_cache_destroy(rocks->cache);
    free(rocks);
}

// ---- whole copies -------------------------------------------------------------------------------
typedef struct {
    kv_view_t face;
    rocks_t *rocks;
    const rocksdb_snapshot_t *snapshot;
    rocksdb_readoptions_t *read;
    rocksdb_iterator_t *at[FAMILIES];
} rocks_view_t;

static err_t rocks_view_open(kv_t *kv, kv_view_t **ret_view, why_t *why) {
    rocks_view_t *view = NEW(rocks_view_t);
    view->face.ops = kv->ops;
    view->rocks = rocks_of(kv);
    const base_t *base = &view->rocks->base;
    view->snapshot = rocksdb_create_snapshot(base->db);
    view->read = rocksdb_readoptions_create();
    rocksdb_readoptions_set_snapshot(view->read, view->snapshot);
    rocksdb_readoptions_set_fill_cache(view->read, 0); // nobody reads this again
    for (int i = 0; i < FAMILIES; i++)
        view->at[i] = rocksdb_create_iterator_cf(base->db, view->read, base->families[i]);
    *ret_view = &view->face;
    return ERR_OK;
}

static bytes_t key_at(rocksdb_iterator_t *at) {
    bytes_t key;
    key.at = (const uint8_t *)rocksdb_iter_key(at, &key.len);
    return key;
}

// What follows `after` in one family, until `bytes_max` are passed.
static err_t view_read_family(const rocks_t *rocks, rocksdb_iterator_t *at, bytes_t after,
                              size_t bytes_max, arena_t *arena, kv_pairs_t *pairs, why_t *why) {
    rocksdb_iter_seek(at, (const char *)after.at, after.len);
    if (after.len && rocksdb_iter_valid(at) && bytes_eq(key_at(at), after)) rocksdb_iter_next(at);
    for (; rocksdb_iter_valid(at) && pairs->bytes < bytes_max; rocksdb_iter_next(at)) {
        bytes_t key = key_at(at), value;
        value.at = (const uint8_t *)rocksdb_iter_value(at, &value.len);
        uint8_t *copy = arena_alloc(arena, key.len + value.len + 1);
        memcpy(copy, key.at, key.len);
        if (value.len) memcpy(copy + key.len, value.at, value.len);
        vec_push(&pairs->ops, ((kv_op_t){{copy, key.len}, {copy + key.len, value.len}, false}));
        pairs->bytes += key.len + value.len;
    }
    char *error = NULL;
    rocksdb_iter_get_error(at, &error);
    return serving_error(rocks, error, "walk", why);
}

static err_t rocks_view_read(kv_view_t *face, bytes_t after, size_t bytes_max, arena_t *arena,
                             kv_op_t **ret_pairs, size_t *ret_len, why_t *why) {
    rocks_view_t *view = (rocks_view_t *)face;
    kv_pairs_t pairs = {0};
    err_t err = ERR_OK;
    for (int i = family_of(after); err == ERR_OK && i < FAMILIES; i++)
        err = view_read_family(view->rocks, view->at[i], after, bytes_max ? bytes_max : 1, arena,
                               &pairs, why);
    *ret_len = pairs.ops.len;
    *ret_pairs = ARENA_ARRAY(arena, kv_op_t, pairs.ops.len + 1);
    if (pairs.ops.len) memcpy(*ret_pairs, pairs.ops.at, pairs.ops.len * sizeof *pairs.ops.at);
    vec_done(&pairs.ops);
    return err;
}

static void rocks_view_close(kv_view_t *face) {
    rocks_view_t *view = (rocks_view_t *)face;
    for (int i = 0; i < FAMILIES; i++) rocksdb_iter_destroy(view->at[i]);
    rocksdb_readoptions_destroy(view->read);
    rocksdb_release_snapshot(view->rocks->base.db, view->snapshot);
    free(view);
}

static err_t rocks_replace_begin(kv_t *kv, why_t *why) {
    rocks_t *rocks = rocks_of(kv);
    close_base(&rocks->side);
    err_t err = drop_folder(rocks, rocks->side_path, why);
    return err == ERR_OK ? open_base(rocks, rocks->side_path, false, &rocks->side, why) : err;
}

static err_t rocks_replace_add(kv_t *kv, const kv_op_t *pairs, size_t len, why_t *why) {
    rocks_t *rocks = rocks_of(kv);
    return write_to(rocks, &rocks->side, rocks->write, pairs, len, why);
}

// 1. the copy is durable  2. one rename lets the two change names, which is all or nothing
// 3. the old one, now under the copy's name, is removed; a start does so, should we die before.
static err_t rocks_replace_end(kv_t *kv, why_t *why) {
    rocks_t *rocks = rocks_of(kv);
    err_t err = flush(rocks, &rocks->side, rocks->side_path, why);
    if (err != ERR_OK) return err;
    rocks_reclaim_cancel(&rocks->reclaim);
    drop_cursors(rocks);
    close_base(&rocks->side);
    close_base(&rocks->base);
    if (renameat2(AT_FDCWD, rocks->side_path, AT_FDCWD, rocks->path, RENAME_EXCHANGE) != 0)
        return why_errno(why, errno, "put %s in place", rocks->path);
    err = sync_folder_of(rocks->path, why);
    if (err == ERR_OK) err = open_base(rocks, rocks->path, false, &rocks->base, why);
    return err == ERR_OK ? drop_folder(rocks, rocks->side_path, why) : err;
}

static const kv_ops_t rocks_ops = {
    .get = rocks_get,
    .seek = rocks_seek,
    .next = rocks_next,
    .here = rocks_here,
    .write = rocks_write,
    .flush = rocks_flush,
    .disk_bytes = rocks_disk_bytes,
    .destroy = rocks_destroy,
    .view_open = rocks_view_open,
    .view_read = rocks_view_read,
    .view_close = rocks_view_close,
    .replace_begin = rocks_replace_begin,
    .replace_add = rocks_replace_add,
    .replace_end = rocks_replace_end,
    .get_many = rocks_get_many,
    .range_bytes = rocks_range_bytes,
    .reclaim = rocks_reclaim,
};

// ---- options ------------------------------------------------------------------------------------
static rocksdb_options_t *new_options(void) {
    rocksdb_options_t *options = rocksdb_options_create();
    rocksdb_options_set_create_if_missing(options, 1);
    rocksdb_options_set_create_missing_column_families(options, 1);
    rocksdb_options_set_atomic_flush(options, 1);
    rocksdb_options_set_write_buffer_size(options, ROCKS_MEMTABLE_BYTES);
    rocksdb_options_set_max_write_buffer_number(options, ROCKS_MEMTABLES_MAX);
    rocksdb_options_set_max_background_jobs(options, 2);
    rocksdb_options_set_max_open_files(options, 256);
    rocksdb_options_set_keep_log_file_num(options, 2);
    rocksdb_options_set_max_log_file_size(options, 1 << 20);
    rocksdb_options_set_stats_dump_period_sec(options, 0); // no wake-up when idle
    rocksdb_options_set_target_file_size_base(options, 8 << 20);
    rocksdb_options_set_max_bytes_for_level_base(options, 64 << 20);
    rocksdb_options_set_compression(options, rocksdb_lz4_compression);
    rocksdb_options_set_level_compaction_dynamic_level_bytes(options, 1);
    // A flood of deletions is compacted when it was flushed, not when the next flood comes.
    rocksdb_options_add_compact_on_deletion_collector_factory(options, DELETIONS_WINDOW,
                                                              DELETIONS_TRIGGER);
    return options;
}

static void set_options(rocks_t *rocks) {
    rocks->cache = rocksdb_cache_create_lru(ROCKS_CACHE_BYTES);
    for (int i = 0; i < FAMILIES; i++) {
        rocks->options[i] = new_options();
        rocks->tables[i] = rocksdb_block_based_options_create();
        rocksdb_block_based_options_set_block_cache(rocks->tables[i], rocks->cache);
        rocksdb_options_set_block_based_table_factory(rocks->options[i], rocks->tables[i]);
    }
    // A flush brings 4 MiB of changes with little of an index whose keys lie anywhere. Merging that
    // into one sorted run each time some have come rewrites all of the index, history included:
    // runs of like size are merged instead, which is a third to a half of that work for a million
    // revisions.
    rocksdb_options_t *others = rocks->options[FAMILY_OTHERS];
    rocksdb_options_set_compaction_style(others, rocksdb_universal_compaction);
    rocksdb_options_set_level0_file_num_compaction_trigger(others, INDEX_RUNS);
    rocksdb_options_set_level0_slowdown_writes_trigger(others, 8 * INDEX_RUNS);
    rocksdb_options_set_level0_stop_writes_trigger(others, 12 * INDEX_RUNS);
    // What is asked of the growing family is there; what is asked of the others may not be.
    rocksdb_block_based_options_set_filter_policy(rocks->tables[FAMILY_OTHERS],
                                                  rocksdb_filterpolicy_create_bloom_full(10));
    rocksdb_options_set_block_based_table_factory(others, rocks->tables[FAMILY_OTHERS]);

    rocks->read = rocksdb_readoptions_create();
    rocks->read_flushed = rocksdb_readoptions_create();
    rocks->read_many = rocksdb_readoptions_create();
    rocksdb_readoptions_set_fill_cache(rocks->read_many, 0); // scattered values: nobody comes again
    rocksdb_readoptions_set_read_tier(rocks->read_flushed, READ_TIER_PERSISTED);
    rocks->write = rocksdb_writeoptions_create();
    rocksdb_writeoptions_disable_WAL(rocks->write, 1);
    rocks->write_now = rocksdb_writeoptions_create();
    rocksdb_writeoptions_disable_WAL(rocks->write_now, 1);
    rocksdb_writeoptions_set_no_slowdown(rocks->write_now, 1);
    rocks->batch = rocksdb_writebatch_create();
    rocksdb_set_perf_level(rocksdb_disable); // it counts each comparison
}

static err_t open_db(const char *path, bool read_only, kv_t **ret_kv, why_t *why) {
    rocks_t *rocks = NEW(rocks_t);
    rocks->face.ops = &rocks_ops;
    set_options(rocks);
    rocks->readers = thread_pool_new("kv-reader", thread_pool_count_processors() > 1 ? 2 : 1);
    rocks->path = str_dup(path);
    rocks->side_path = str_printf("%s.new", path);
    if (!read_only) rocks->mark_path = str_printf("%s.damaged", path);
    err_t err = read_only ? ERR_OK : check_mark(rocks, why);
    if (err == ERR_OK) err = check_format(rocks, why);
    if (err == ERR_OK) err = open_base(rocks, path, read_only, &rocks->base, why);
    if (err == ERR_OK && !read_only)
        err = drop_folder(rocks, rocks->side_path, why); // what a crash left
    if (err != ERR_OK) {
        rocks_destroy(&rocks->face);
        return why_wrap(why, err, "database %s", path);
    }
    *ret_kv = &rocks->face;
    return ERR_OK;
}

err_t rocks_open(const char *path, kv_t **ret_kv, why_t *why) {
    if (mkdir(path, 0700) != 0 && errno != EEXIST)
        return why_errno(why, errno, "make folder %s", path);
    // RocksDB aborts the process if it cannot write its manifest while it opens.
    if (disk_check_room(path, why)) return ERR_DISK_FULL;
    err_t err = check_current(path, why);
    return err ? err : open_db(path, false, ret_kv, why);
}

void rocks_uncache(kv_t *kv) {
    rocksdb_cache_set_capacity(rocks_of(kv)->cache, 0);
    rocksdb_cache_set_capacity(rocks_of(kv)->cache, ROCKS_CACHE_BYTES);
}

static const char *find_deleted_once(const rocks_t *rocks, arena_t *arena) {
    char manifest[NAME_MAX] = "";
    const char *path = arena_printf(arena, "%s/CURRENT", rocks->path);
    if (fs_is_missing(path)) return path;
    if (fs_read_start(path, manifest, sizeof manifest))
        path = arena_printf(arena, "%s/%.*s", rocks->path, (int)strcspn(manifest, "\n"), manifest);
    const rocksdb_livefiles_t *tables = rocksdb_livefiles(rocks->base.db);
    const char *deleted = fs_is_missing(path) ? path : NULL;
    for (int i = 0; !deleted && i < rocksdb_livefiles_count(tables); i++) {
        path = arena_printf(arena, "%s%s", rocks->path, rocksdb_livefiles_name(tables, i));
        if (fs_is_missing(path)) deleted = path;
    }
    rocksdb_livefiles_destroy(tables);
    return deleted;
}

// A compaction may delete a file right after it was listed. The second list lacks that file.
const char *rocks_find_deleted(kv_t *kv, arena_t *arena) {
    const char *first = rocks_of(kv)->base.db ? find_deleted_once(rocks_of(kv), arena) : NULL;
    return first && streq(first, or_empty(find_deleted_once(rocks_of(kv), arena))) ? first : NULL;
}

void rocks_never_wait(kv_t *kv) { rocks_of(kv)->never_waits = true; }

err_t rocks_open_read_only(const char *path, kv_t **ret_kv, why_t *why) {
    CLEANUP(free_charp) char *current = str_printf("%s/CURRENT", path);
    if (check_current(path, why)) return ERR_CORRUPT;
    if (access(current, R_OK) != 0 && errno == ENOENT)
        return why_set(why, ERR_NOT_FOUND, "%s: there is no database", path);
    if (access(current, R_OK) != 0) return why_errno(why, errno, "%s", current);
    return open_db(path, true, ret_kv, why);
}

err_t rocks_checkpoint(kv_t *kv, const char *path, why_t *why) {
    return make_copy(rocks_of(kv)->base.db, path, why);
}
