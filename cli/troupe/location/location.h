// location - names the repositories below backupLocation, and derives their passwords.
//
//     LOCATION/cluster        the files of `troupe backup`; the user's password
//     LOCATION/volumes/NAME   one volume; HMAC-SHA256(the user's password, "volumes/NAME")
//
// A node gets the passwords of its own volumes, and the credentials of the location.
#pragma once
#include "cli/troupe/admin/admin_api.h"
#include "cli/troupe/restic/restic.h"
#include "k8s/core_v1.pb-c.h"

#define LOCATION_SECRETS_FILE "backup.env" // in the configuration folder

typedef struct {
    arena_t *arena;
    const topology_vars_t *vars;
    const char *url, *password;
    const char *name;  // the URL for messages, without the password that it may have
    node_t *variables; // from the file, without the password
    bool shows_progress;
} location_t;

// Reads the password. Without the file, this process's variables count.
err_t location_open(arena_t *arena, const topology_vars_t *vars, const char *url, location_t *ret,
                    why_t *why) MUST_USE;
// Fails for a folder that is missing on this machine.
err_t location_cluster(const location_t *l, restic_t *ret, why_t *why) MUST_USE;

// These make the parts of a request (volume_steps.h). `claim` is "NAMESPACE/NAME".
node_t *location_request(const location_t *l);
node_t *location_volume(const location_t *l, const Core__PersistentVolume *volume,
                        const char *claim);
void location_put_number(const location_t *l, node_t *map, const char *key, int64_t number);
err_t location_call(const location_t *l, const char *node, const char *step, const node_t *request,
                    const char **ret_answer, why_t *why) MUST_USE;

// Returns the node that has the volume. NULL: there is none, or it is not clear which.
const Core__Node *location_node_of(const Core__PersistentVolume *volume, const admin_list_t *nodes);
