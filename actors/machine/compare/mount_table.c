#include "actors/machine/compare/mount_table.h"
#include "runtime/linux/mountinfo.h"

void mount_table_read(arena_t *arena, const char *mountinfo, map_t *table) {
    for (char *rest = arena_strdup(arena, mountinfo), *line; (line = strsep(&rest, "\n"));) {
        mountinfo_t mount;
        if (!mountinfo_parse(line, &mount)) continue;
        mount_table_row_t *row = ARENA_NEW(arena, mount_table_row_t);
        *row = (mount_table_row_t){.device = mount.device,
                                   .is_read_only = mount.is_read_only,
                                   .is_deleted = has_suffix(mount.source, "//deleted")};
        map_put(table, mount.point, row);
    }
}
