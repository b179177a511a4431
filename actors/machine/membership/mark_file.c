#include "actors/machine/membership/mark_file.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include <sys/stat.h>

enum { LINE_BYTES = 64, WRITE_EVERY_S = 3600, HEX = 16, DECIMAL = 10 };

era_mark_t mark_file_read(const char *folder) {
    CLEANUP(free_charp) char *path = str_printf("%s/" MARK_FILE, folder);
    char line[LINE_BYTES], *rest;
    if (!fs_read_start(path, line, sizeof line)) return (era_mark_t){0};
    era_mark_t mark = {.era = strtoull(line, &rest, HEX)};
    mark.revision = strtoll(rest, &rest, DECIMAL);
    return streq(rest, "\n") && mark.revision > 0 ? mark : (era_mark_t){0};
}

static bool is_old(const char *path) {
    struct stat file;
    return stat(path, &file) || llabs(clock_wall_ms() / 1000 - file.st_mtime) >= WRITE_EVERY_S;
}

err_t mark_file_follow(eras_t *eras, const char *folder, bool is_due, why_t *why) {
    if (eras_role(eras) < ERAS_WITNESS) return ERR_OK;
    CLEANUP(free_charp) char *path = str_printf("%s/" MARK_FILE, folder);
    const era_mark_t mark = eras_mark(eras), stored = mark_file_read(folder);
    if (mark.era == stored.era && (mark.revision == stored.revision || !(is_due || is_old(path))))
        return ERR_OK;
    CLEANUP(free_charp)
    char *line =
        str_printf("%016llx %lld\n", (unsigned long long)mark.era, (long long)mark.revision);
    return fs_replace(path, line, strlen(line), 0644, why);
}
