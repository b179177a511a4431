#include "cli/troupe/compare/mount_table.h"
#include "runtime/base/text.h"

// The kernel writes spaces, tabs, line ends and backslashes as "\040".
static const char *unescaped(char *path) {
    char *to = path;
    for (const char *from = path; *from; from++) {
        bool is_escape = *from == '\\' && strspn(from + 1, "01234567") >= 3;
        *to++ = is_escape ? (char)strtoul((char[]){from[1], from[2], from[3], 0}, NULL, 8) : *from;
        if (is_escape) from += 3;
    }
    *to = 0;
    return path;
}

void mount_table_read(arena_t *arena, const char *mountinfo, map_t *table) {
    enum { DEVICE = 2, ROOT, POINT, OPTIONS, FIELDS };
    for (char *rest = arena_strdup(arena, mountinfo), *line; (line = strsep(&rest, "\n"));) {
        char *fields[FIELDS];
        for (size_t i = 0; i < FIELDS; i++) fields[i] = strsep(&line, " ");
        if (!fields[OPTIONS]) continue;
        mount_table_row_t *row = ARENA_NEW(arena, mount_table_row_t);
        *row = (mount_table_row_t){.device = fields[DEVICE],
                                   .is_read_only = has_prefix(fields[OPTIONS], "ro"),
                                   .is_deleted = has_suffix(fields[ROOT], "//deleted")};
        map_put(table, unescaped(fields[POINT]), row);
    }
}
