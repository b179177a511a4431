// backup_due - gives backup_schedule.h the clock, the time zone and the last file of this master.
#pragma once
#include "actors/machine/backup/backup_config.h"
#include "runtime/api/helpers/troupe/backup_schedule.h"

backup_schedule_t backup_due_schedule(const backup_config_t *config); // as of now
// Returns the time until this master's next file is due. The interval is not 0.
int64_t backup_due_file_in_ms(arena_t *arena, const topology_vars_t *vars,
                              const backup_config_t *config);
// Returns the name of this machine's time zone. Without one it names a zone with the same offset.
const char *backup_due_zone_name(arena_t *arena);
