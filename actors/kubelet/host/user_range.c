#include "actors/kubelet/host/user_range.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <errno.h>

#define FILE_NAME "user-range"

enum { RANGES = 4096 }; // more than a node has pods

// Returns the number of the range that a pod's folder has; -1: none.
static int64_t range_in(const char *pod_dir) {
    char text[16] = "";
    CLEANUP(free_charp) char *path = str_printf("%s/" FILE_NAME, pod_dir);
    if (!fs_read_start(path, text, sizeof text)) return -1;
    int64_t offset = strtoll(text, NULL, 10) - USER_RANGE_FIRST;
    return offset >= 0 && offset / USER_RANGE_IDS < RANGES ? offset / USER_RANGE_IDS : -1;
}

static err_t find_free_range(const char *pod_dir, int64_t *ret_range, why_t *why) {
    bool is_taken[RANGES] = {0};
    CLEANUP(free_charp) char *pods = str_printf("%s/..", pod_dir);
    DIR *dir = opendir(pods);
    if (!dir) return why_errno(why, errno, "%s", pods);
    for (const struct dirent *entry; (entry = readdir(dir));) {
        CLEANUP(free_charp) char *other = str_printf("%s/%s", pods, entry->d_name);
        int64_t range = range_in(other);
        if (range >= 0) is_taken[range] = true;
    }
    closedir(dir);
    for (*ret_range = 0; *ret_range < RANGES; ++*ret_range)
        if (!is_taken[*ret_range]) return ERR_OK;
    return why_set(why, ERR_OVERLOADED, "all %d ranges of user ids are in use", RANGES);
}

err_t user_range_take(const char *pod_dir, uint32_t *ret_first, why_t *why) {
    int64_t range = range_in(pod_dir);
    bool is_new = range < 0;
    err_t err = is_new ? find_free_range(pod_dir, &range, why) : ERR_OK;
    if (err) return err;
    *ret_first = (uint32_t)(USER_RANGE_FIRST + range * USER_RANGE_IDS);
    CLEANUP(free_charp) char *path = str_printf("%s/" FILE_NAME, pod_dir);
    CLEANUP(free_charp) char *text = str_printf("%u\n", *ret_first);
    return is_new ? fs_replace_unsynced(path, text, strlen(text), 0600, why) : ERR_OK;
}
