// set_up_plan - makes the cluster's next set-up of backups from the present one and from what the
// user has given, and refuses one that cannot work. Pure.
#pragma once
#include "actors/machine/backup/backup_set_up.h"
#include "runtime/io/config.h"
#include "runtime/io/options.h"

// With the value "true", each node may use its own credentials: ~/.ssh, ~/.aws, a role of a cloud.
#define SET_UP_NODE_CREDENTIALS "TROUPE_NODE_CREDENTIALS"

typedef struct {
    backup_set_up_t present;
    const char *location;            // the argument, or NULL
    backup_env_t given;              // the file or the environment
    const option_values_t *flags;    // the typed settings
    config_strings_t own_recipients; // this master's setting
    const node_t *own_retention;     // its options that differ from the defaults; may be NULL
} set_up_input_t;

// Returns the variables of a process that belong to that location.
backup_env_t set_up_plan_from_environment(arena_t *arena, const char *const *environment,
                                          const char *location);
// Lists the flags of the settings that a set-up can have, as the `family` of an option.
bool set_up_plan_flag_at(size_t index, option_t *ret_option);
// Secrets are kept only for the same address. The password is NULL if one must be made.
err_t set_up_plan(arena_t *arena, const set_up_input_t *input, backup_set_up_t *ret,
                  why_t *why) MUST_USE;
// Completes the options when it is known whether the location has backups of this cluster.
const node_t *set_up_plan_options(arena_t *arena, const set_up_input_t *input,
                                  const backup_set_up_t *next, bool has_backups);
