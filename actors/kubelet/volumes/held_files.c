#include "actors/kubelet/volumes/held_files.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/linux/mountinfo.h"
#include <fcntl.h>
#include <glob.h>
#include <sys/stat.h>
#include <unistd.h>

enum { DECIMAL = 10, BLOCK_BYTES = 512, TABLE_MAX_BYTES = 32 << 20, LISTS = 2 };

static void add_pids(held_files_t *held, const char *cgroup) {
    CLEANUP(free_charp)
    char *pattern = str_printf("/sys/fs/cgroup{,/pids}%s/*/cgroup.procs", cgroup);
    glob_t found = {0};
    (void)glob(pattern, GLOB_BRACE | GLOB_NOSORT, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        CLEANUP(text_done) text_t procs = TEXT_HEAP;
        if (fs_read(found.gl_pathv[i], TABLE_MAX_BYTES, &procs, NULL)) continue;
        for (char *rest = procs.at; !is_empty(rest);)
            vec_push(&held->pids, (pid_t)strtol(strsep(&rest, "\n"), NULL, DECIMAL));
    }
    globfree(&found);
}

bool held_files_begin(held_files_t *held, const char *path) {
    const bool counts_layers = has_prefix(path, HELD_IN_ALL);
    if (!counts_layers && !has_prefix(path, HELD_IN_VOLUMES)) return false;
    const char *name = strrchr(path, '/');
    *held = (held_files_t){.counts_layers = counts_layers};
    if (!name || !has_prefix(name, "/pod")) return true;
    held->own_folder = str_printf("/pods/%s/", name + strlen("/pod"));
    add_pids(held, strchr(path, ':') + 1);
    return true;
}

// The source of a volume in memory is "/", so it does not count.
static void read_mounts(held_files_t *held, pid_t pid) {
    CLEANUP(free_charp) char *path = str_printf("/proc/%d/mountinfo", pid);
    CLEANUP(mountinfo_done) mountinfo_reader_t table = mountinfo_open(path);
    imap_done(&held->mounts);
    for (mountinfo_t mount; mountinfo_next(&table, &mount);)
        if (streq(mount.point, "/") ? held->counts_layers
                                    : !!strstr(mount.source, held->own_folder))
            imap_put(&held->mounts, mount.id, held);
}

// Without AT_STATX_DONT_SYNC, the file of a server that hangs would hold up this thread.
static void count_entry(held_files_t *held, const char *name) {
    struct statx st;
    if (statx(dirfd(held->list), name, AT_STATX_DONT_SYNC, STATX_BASIC_STATS | STATX_MNT_ID, &st) ||
        !S_ISREG(st.stx_mode) || st.stx_nlink || !imap_get(&held->mounts, st.stx_mnt_id))
        return;
    const uint64_t file[] = {st.stx_dev_major, st.stx_dev_minor, st.stx_ino};
    if (imap_put(&held->seen, hash_words(file, sizeof file), held)) return;
    held->bytes += (int64_t)st.stx_blocks * BLOCK_BYTES;
    held->files++;
}

// Returns false after the last list. A process that has exited has none.
static bool begin_list(held_files_t *held) {
    if (held->list) closedir(x_steal(&held->list));
    if (held->lists_begun == held->pids.len * LISTS) return false;
    const pid_t pid = held->pids.at[held->lists_begun / LISTS];
    const bool is_first = held->lists_begun++ % LISTS == 0;
    CLEANUP(free_charp) char *path = str_printf("/proc/%d/%s", pid, is_first ? "fd" : "map_files");
    if (is_first) read_mounts(held, pid);
    held->list = opendir(path);
    return true;
}

bool held_files_step(held_files_t *held, int64_t budget_us) {
    const int64_t end_us = clock_monotonic_us() + budget_us;
    do {
        const struct dirent *entry = held->list ? readdir(held->list) : NULL;
        if (entry)
            count_entry(held, entry->d_name);
        else if (!begin_list(held))
            return false;
    } while (clock_monotonic_us() < end_us);
    return true;
}

void held_files_done(held_files_t *held) {
    if (held->list) closedir(held->list);
    free(held->own_folder);
    vec_done(&held->pids);
    imap_done(&held->mounts);
    imap_done(&held->seen);
    *held = (held_files_t){0};
}
