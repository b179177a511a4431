#include "actors/machine/backup/backup_due.h"
#include "actors/machine/backup/backup_folder.h"
#include "runtime/base/clock.h"
#include "runtime/base/text.h"
#include "runtime/format/time_zone.h"
#include <limits.h>
#include <time.h>
#include <unistd.h>

static int64_t utc_offset_ms(const void *unused, int64_t wall_ms) {
    struct tm parts = {0};
    tzset();
    (void)localtime_r(&(time_t){wall_ms / 1000}, &parts);
    return parts.tm_gmtoff * 1000LL;
}

backup_schedule_t backup_due_schedule(const backup_config_t *config) {
    return (backup_schedule_t){.interval_ms = config->interval_ms,
                               .hour = config->hour,
                               .now_wall_ms = clock_wall_ms(),
                               .utc_offset_ms = utc_offset_ms};
}

int64_t backup_due_file_in_ms(arena_t *arena, const topology_vars_t *vars,
                              const backup_config_t *config) {
    const backup_schedule_t schedule = backup_due_schedule(config);
    return backup_schedule_due_in_ms(&schedule, backup_last(arena, vars).made_wall_ms);
}

// The zones "Etc/GMT" have the sign of POSIX, in which the east is negative.
const char *backup_due_zone_name(arena_t *arena) {
    char link[PATH_MAX] = {};
    (void)!readlink("/etc/localtime", link, sizeof link - 1);
    const char *in_link = strstr(link, "zoneinfo/");
    const int hours = (int)(utc_offset_ms(nullptr, clock_wall_ms()) / (INT64_C(3600) * 1000));
    const char *const names[] = {getenv("TZ"), in_link ? in_link + strlen("zoneinfo/") : nullptr,
                                 hours ? arena_printf(arena, "Etc/GMT%+d", -hours) : nullptr};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        const time_zone_t *zone;
        why_t why;
        if (!is_empty(names[i]) && !time_zone_load(arena, names[i], &zone, &why))
            return arena_strdup(arena, names[i]);
    }
    return "UTC";
}
