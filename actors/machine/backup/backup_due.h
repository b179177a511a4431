// backup_due - gives backup_schedule.h the clock, the time zone and the files of this master.
#pragma once
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/backup_schedule.h"

backup_schedule_t backup_due_schedule(const backup_config_t *config); // as of now
// Read and write `sent_wall_ms` of backup_turn_view_t. It is 0 after a change of the location.
int64_t backup_due_read_sent(arena_t *arena, const topology_vars_t *vars,
                             const backup_config_t *config);
void backup_due_write_sent(arena_t *arena, const topology_vars_t *vars,
                           const backup_config_t *config, int64_t wall_ms);

// Return the time until this master's next file is due, and until it must check that the cluster
// has sent a backup. The second one is INT64_MAX without the cluster's location.
int64_t backup_due_file_in_ms(arena_t *arena, const topology_vars_t *vars,
                              const backup_config_t *config);
int64_t backup_due_check_in_ms(arena_t *arena, const topology_vars_t *vars,
                               const backup_config_t *config);
