// location - names the repositories below backupLocation, and derives their passwords.
//
//     LOCATION/cluster        the files of `troupe backup`; the user's password
//     LOCATION/volumes/NAME   one volume; HMAC-SHA256(the user's password, "volumes/NAME")
//
// A node gets the passwords of its own volumes, and the credentials of the location.
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/backup/backup_env.h"
#include "actors/shared/restic/restic.h"
#include "k8s/core_v1.pb-c.h"
#include "troupe/steps.pb-c.h"

typedef struct {
    arena_t *arena;
    const topology_vars_t *vars;
    const char *url, *password;
    const char *name;       // the URL for messages, without the password that it may have
    const char **variables; // "NAME=VALUE", without the password
    size_t variables_len;
    const char *mistake; // a likely one in the settings, or NULL. No repository is created with it
} location_t;

// Returns what is wrong with the form of a backupLocation, or NULL. Pure.
const char *location_url_mistake(const char *url);
// Takes the password and the credentials from the first of these sources, and never from two:
//
//     backup.env, if it names this address, or names none and backupLocation of the machine does
//     the cluster's set-up, if it has this address
//     backup.env
//     this process's variables
err_t location_open(arena_t *arena, const topology_vars_t *vars, const char *url, location_t *ret,
                    why_t *why) MUST_USE;
// Opens the location that the user has named. With `typed` NULL it is that of this machine's
// settings, or else that in backup.env, as on an empty machine.
err_t location_find(arena_t *arena, const topology_vars_t *vars, const char *typed, location_t *ret,
                    why_t *why) MUST_USE;
// Returns false for a folder that may be another one on each machine. The set-up has ruled that
// out.
bool location_is_shared(const location_t *l);
location_t location_from_env(arena_t *arena, const topology_vars_t *vars, const backup_env_t *env);
// Returns the key or file of this machine that wins over the address, the secrets, the retention
// or the encryption of the cluster's set-up, or NULL.
const char *location_find_override(arena_t *arena, const topology_vars_t *vars);
// Fails for a folder that is missing on this machine.
err_t location_cluster(const location_t *l, restic_t *ret, why_t *why) MUST_USE;
// The same for "cluster" or "volumes/NAME".
err_t location_repository(const location_t *l, const char *name, restic_t *ret,
                          why_t *why) MUST_USE;

// Returns what a node needs for the volumes of this step.
Steps__Access *location_access(const location_t *l, const Steps__Step *step);
