#include "actors/machine/record/twin_mark.h"
#include "runtime/base/fs.h"
#include "runtime/link/twin.h"

static err_t refuse(const char *cause, why_t *why) {
    return why_set(
        why, ERR_CONFLICT,
        "%.400s If this machine is the copy, type `sudo troupe reset --delete-data`, "
        "and let it join under another name. Otherwise stop the other one, whose "
        "volumes may have newer data. Then type `sudo troupe accept original`, and start "
        "this one",
        cause);
}

bool twin_mark_set(const char *data, const char *last_words, why_t *why) {
    if (!strstr(or_empty(last_words), LINK_TWIN_TEXT)) return false;
    CLEANUP(free_charp) char *path = str_printf("%s/" TWIN_MARK, data);
    (void)!fs_replace(path, last_words, strlen(last_words), 0644, NULL);
    return refuse(last_words, why);
}

err_t twin_mark_check(const char *data, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/" TWIN_MARK, data);
    char cause[WHY_TEXT_MAX];
    return fs_read_start(path, cause, sizeof cause) ? refuse(cause, why) : ERR_OK;
}
