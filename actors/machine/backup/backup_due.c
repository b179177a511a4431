#include "actors/machine/backup/backup_due.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/shared/status/covered_volumes.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include <time.h>

#define SENT_FILE "last-backup.sent" // "PLACE WALL_MS"

static int64_t utc_offset_ms(int64_t wall_ms) {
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

int64_t backup_due_read_sent(arena_t *arena, const topology_vars_t *vars,
                             const backup_config_t *config) {
    return fs_number_after(arena_printf(arena, "%s/" SENT_FILE, vars->data),
                           volume_coverage_place(arena, config->location));
}

void backup_due_write_sent(arena_t *arena, const topology_vars_t *vars,
                           const backup_config_t *config, int64_t wall_ms) {
    const char *line =
        arena_printf(arena, "%s %lld\n", volume_coverage_place(arena, config->location),
                     (long long)wall_ms);
    (void)!fs_replace(arena_printf(arena, "%s/" SENT_FILE, vars->data), line, strlen(line), 0600,
                      NULL);
}

int64_t backup_due_file_in_ms(arena_t *arena, const topology_vars_t *vars,
                              const backup_config_t *config) {
    const backup_schedule_t schedule = backup_due_schedule(config);
    return backup_schedule_due_in_ms(&schedule, backup_last(arena, vars).made_wall_ms);
}

int64_t backup_due_check_in_ms(arena_t *arena, const topology_vars_t *vars,
                               const backup_config_t *config) {
    if (!config->is_clusters_location) return INT64_MAX;
    const backup_schedule_t schedule = backup_due_schedule(config);
    return backup_schedule_due_in_ms(&schedule, backup_due_read_sent(arena, vars, config));
}
