#include "actors/machine/backup/backup_folder.h"
#include "actors/machine/topology/vars.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/base/vec.h"
#include "store/snapshot.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { COMPARED_MAX_BYTES = 256 << 20 };

#define STAMP     "%Y%m%dT%H%M%SZ"
#define SIZE_FILE "last-backup.size" // "/NAME BYTES", and "sum NUMBER" in a second line

const char *backup_name(arena_t *arena, const char *node, int64_t wall_ms, bool is_encrypted) {
    char stamp[sizeof "YYYYMMDDThhmmssZ"] = "";
    struct tm parts;
    (void)strftime(stamp, sizeof stamp, STAMP, gmtime_r(&(time_t){wall_ms / 1000}, &parts));
    return arena_printf(arena, "troupe-%s-%s.backup%s", node, stamp, is_encrypted ? ".age" : "");
}

bool backup_is_listed_name(const char *name) {
    const char *dash = strrchr(name, '-');
    const char *end = dash ? strptime(dash + 1, STAMP, &(struct tm){0}) : NULL;
    return end && !*end && !strchr(name, '/');
}

// Returns -1 if the name is not that of a backup of this node.
static int64_t time_of(arena_t *arena, const char *name, const char *node) {
    const char *prefix = arena_printf(arena, "troupe-%s-", node);
    struct tm parts = {0};
    if (!has_prefix(name, prefix) || !strptime(name + strlen(prefix), STAMP, &parts)) return -1;
    int64_t wall_ms = (int64_t)timegm(&parts) * 1000;
    return streq(name, backup_name(arena, node, wall_ms, has_suffix(name, ".age"))) ? wall_ms : -1;
}

static int newest_first(const void *a, const void *b, void *now_wall_ms) {
    int64_t x = ((const backup_entry_t *)a)->made_wall_ms;
    int64_t y = ((const backup_entry_t *)b)->made_wall_ms, now = *(const int64_t *)now_wall_ms;
    if ((x > now) != (y > now)) return x > now ? 1 : -1;
    return (x < y) - (x > y);
}

backup_list_t backup_list(arena_t *arena, const char *dir, const char *node, int64_t now_wall_ms) {
    VEC(backup_entry_t) found = {0};
    DIR *files = opendir(dir);
    for (const struct dirent *f; files && (f = readdir(files));) {
        int64_t wall_ms = time_of(arena, f->d_name, node);
        if (wall_ms < 0) continue;
        vec_push(&found, ((backup_entry_t){arena_printf(arena, "%s/%s", dir, f->d_name), wall_ms}));
    }
    if (files) closedir(files);
    if (!found.len) return (backup_list_t){0};
    qsort_r(found.at, found.len, sizeof *found.at, newest_first, &now_wall_ms);
    backup_list_t list = {arena_dup(arena, found.at, found.len * sizeof *found.at), found.len};
    vec_done(&found);
    return list;
}

static char *label_path(const char *path) {
    const char *name = strrchr(path, '/') + 1;
    return str_printf("%.*s.%s.cluster", (int)(name - path), path, name);
}

err_t backup_label(const char *path, uint64_t cluster_id, why_t *why) {
    CLEANUP(free_charp) char *label = label_path(path);
    CLEANUP(free_charp) char *text = str_printf("%016llx\n", (unsigned long long)cluster_id);
    return fs_replace(label, text, strlen(text), 0600, why);
}

// Returns 0 if the id cannot be read.
static uint64_t cluster_of(const char *path, const char *label) {
    char text[32];
    if (has_suffix(path, ".age"))
        return fs_read_start(label, text, sizeof text) ? strtoull(text, NULL, 16) : 0;
    snapshot_reader_t *reader = NULL;
    if (snapshot_open(files_real(), path, &reader, NULL)) return 0;
    uint64_t id = snapshot_header(reader)->cluster_id;
    snapshot_reader_destroy(&reader);
    return id;
}

void backup_delete(const char *path) {
    CLEANUP(free_charp) char *label = label_path(path);
    if (!unlink(path)) (void)unlink(label);
}

void backup_retain(backup_list_t all, const lineage_t *own, const backup_config_t *config,
                   const char *newest) {
    VEC(const char *) paths = {0};
    for (const backup_entry_t *b = all.at; b < all.at + all.len; b++) {
        CLEANUP(free_charp) char *label = label_path(b->path);
        uint64_t id = cluster_of(b->path, label);
        if (id && (id == own->cluster || lineage_replaces(own, id))) vec_push(&paths, b->path);
    }
    size_t keep = (size_t)config->keep;
    if (!config->has_keep && paths.len > keep) keep = paths.len - 1;
    for (size_t i = keep; i < paths.len; i++)
        if (!streq(paths.at[i], newest)) backup_delete(paths.at[i]);
    vec_done(&paths);
}

backup_entry_t backup_last(arena_t *arena, const topology_vars_t *vars) {
    char path[PATH_MAX] = "";
    (void)!readlink(arena_printf(arena, "%s/last-backup", vars->data), path, sizeof path - 1);
    const char *slash = strrchr(path, '/');
    int64_t wall_ms = slash ? time_of(arena, slash + 1, vars->node) : -1;
    return wall_ms < 0 ? (backup_entry_t){0} : (backup_entry_t){arena_strdup(arena, path), wall_ms};
}

int64_t backup_interval_start_ms(arena_t *arena, const topology_vars_t *vars) {
    const backup_entry_t last = backup_last(arena, vars);
    struct stat file;
    if (last.path) return last.made_wall_ms;
    if (stat(arena_printf(arena, "%s/" SIZE_FILE, vars->data), &file) &&
        stat(vars_pid_file(arena, vars), &file))
        return 0;
    return file.st_mtime * 1000LL;
}

// Returns the CRC-32C plus one, since 0 stands for a missing line of SIZE_FILE.
static int64_t checksum_of(const char *path) {
    enum { BLOCK_BYTES = 64 << 10 };
    char block[BLOCK_BYTES];
    uint32_t crc = 0;
    CLEANUP(close_fdp) int fd = fs_open(path, O_RDONLY, 0);
    for (ssize_t got; fd >= 0 && (got = read(fd, block, sizeof block)) > 0;)
        crc = hash_crc32c(crc, block, (size_t)got);
    return (int64_t)crc + 1;
}

err_t backup_set_last(const topology_vars_t *vars, const char *path, why_t *why) {
    CLEANUP(free_charp) char *link = str_printf("%s/last-backup", vars->data);
    CLEANUP(free_charp) char *next = str_printf("%s.new", link);
    CLEANUP(free_charp) char *size_file = str_printf("%s/" SIZE_FILE, vars->data);
    struct stat st;
    (void)unlink(next);
    if (stat(path, &st) || symlink(path, next) || rename(next, link))
        return why_errno(why, errno, "%s", link);
    fs_sync_parent(link);
    CLEANUP(free_charp)
    char *size = str_printf("%s %lld\nsum %lld\n", strrchr(path, '/'), (long long)st.st_size,
                            (long long)checksum_of(path));
    return fs_replace_unsynced(size_file, size, strlen(size), 0644, why);
}

const char *backup_find_damage(const topology_vars_t *vars, const char *last) {
    CLEANUP(free_charp) char *size_file = str_printf("%s/" SIZE_FILE, vars->data);
    struct stat st;
    const int64_t bytes = fs_number_after(size_file, strrchr(last, '/'));
    if (!bytes || stat(last, &st)) return NULL;
    if (st.st_size < bytes) return "has been cut short";
    const int64_t sum = fs_number_after(size_file, "\nsum ");
    const bool can_compare = sum && st.st_size <= COMPARED_MAX_BYTES && !access(last, R_OK);
    return can_compare && checksum_of(last) != sum ? "is damaged" : NULL;
}
