#include "actors/machine/record/twin_mark.h"
#include "runtime/base/fs.h"

static err_t refuse(const char *cause, why_t *why) {
    return why_set(
        why, ERR_CONFLICT,
        "%.400s If this machine is the copy, type `sudo troupe reset --delete-data`, "
        "and let it join under another name. Otherwise stop the other one, whose "
        "volumes may have newer data. Then type `sudo troupe accept original`, and start "
        "this one",
        cause);
}

err_t twin_mark_set(const char *data, const char *cause, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/" TWIN_MARK, data);
    (void)!fs_replace(path, cause, strlen(cause), 0644, NULL);
    return refuse(cause, why);
}

err_t twin_mark_check(const char *data, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/" TWIN_MARK, data);
    char cause[WHY_TEXT_MAX];
    return fs_read_start(path, cause, sizeof cause) ? refuse(cause, why) : ERR_OK;
}
