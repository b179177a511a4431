#include "actors/kubelet/volumes/fetch_mark.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"
#include "runtime/format/shell_word.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static const char *root_of(arena_t *arena, const char *folder) {
    return arena_strndup(arena, folder, (size_t)(strrchr(folder, '/') - folder));
}

static const char *mark_of(arena_t *arena, const char *folder) {
    return arena_printf(arena, VOLUME_FETCHED, root_of(arena, folder), strrchr(folder, '/') + 1);
}

// It is from the cache, since the folder may be the mount of a dead server. 0: there is none.
static int64_t inode_of(const char *folder) {
    struct statx st;
    return statx(AT_FDCWD, folder, AT_STATX_DONT_SYNC, STATX_INO, &st) ? 0 : (int64_t)st.stx_ino;
}

static err_t store_mark(arena_t *arena, const char *folder, int64_t inode, const char *word,
                        int64_t copy_ms, why_t *why) {
    const char *text =
        arena_printf(arena, "inode %lld\n%s %lld\n", (long long)inode, word, (long long)copy_ms);
    return fs_replace(mark_of(arena, folder), text, strlen(text), 0600, why);
}

err_t fetch_mark_write(arena_t *arena, const char *folder, const char *fetched, int64_t newest_ms,
                       why_t *why) {
    const err_t err =
        fs_make_dirs(arena_printf(arena, "%s/" VOLUME_RECORDS, root_of(arena, folder)), 0700, why);
    return err ? err : store_mark(arena, folder, inode_of(fetched), "newest", newest_ms, why);
}

// Other data may have taken the folder's name since. A replicated volume is also copied by its
// other node, and has a record that says which data are current.
bool fetch_mark_exists(arena_t *arena, const char *folder) {
    const int64_t inode = fs_number_after(mark_of(arena, folder), "inode ");
    return inode && inode_of(folder) == inode &&
           (volume_folders_is_plain(folder) ||
            fs_is_missing(arena_printf(arena, "%s/" VOLUME_REPLICA, folder)));
}

err_t fetch_mark_check(arena_t *arena, const char *folder, const char *claim, int64_t newest_ms,
                       why_t *why) {
    if (!fetch_mark_exists(arena, folder)) return ERR_OK;
    const char *mark = mark_of(arena, folder);
    int64_t later_ms = fs_number_after(mark, "later ");
    if (!later_ms) {
        if (newest_ms <= fs_number_after(mark, "newest ")) return ERR_OK;
        later_ms = newest_ms;
        (void)!store_mark(arena, folder, inode_of(folder), "later", later_ms, NULL);
    }
    char time[TIME_TEXT_MAX];
    text_t word = {.arena = arena};
    shell_word_add(&word, mark);
    return why_set(why, ERR_CONFLICT,
                   "the folder of claim %1$s is from an earlier restore, and the location has a "
                   "later copy (%2$s). To take that, stop its pods and type `sudo troupe restore "
                   "--only %1$s` on a master. To keep the folder, type on its node `sudo rm %3$s`",
                   claim, rfc3339_of_ms(later_ms, time), text_str(&word));
}

void fetch_mark_remove(arena_t *arena, const char *folder) {
    const char *mark = mark_of(arena, folder);
    if (!unlink(mark)) fs_sync_parent(mark);
}
