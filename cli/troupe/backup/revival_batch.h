// revival_batch - creates objects of a backup, or deleted ones, while the cluster runs.
//
//     the Namespace ─► the data, which wait on a node ─► claims, Secrets, policies ─► workloads
//
// Objects that exist stay, so a command that was interrupted can be typed again.
#pragma once
#include "cli/troupe/admin/admin_api.h"
#include "cli/troupe/backup/revival.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/scheme.h"

typedef struct {
    backup_object_t object; // as it will be created
    revival_turn_t turn;
    Meta__ObjectMeta former; // with its UID and its owners
    const void *present;     // the object that has its name now; NULL: none
    bool awaits_webhook;     // whose server is a workload of the plan
    // The caller sets these.
    const ProtobufCMessage *former_namespace; // NULL: an earlier one that is not known
    const void *data; // the claim's data, which go to `node`; NULL: it gets none
    const char *node;
    const Core__PersistentVolume *former_volume; // the volume that had the data, or NULL
    bool is_retained; // the new volume of the data gets the policy Retain
    const char *note; // replaces the usual text of the plan; may be NULL
} revived_object_t;

typedef struct {
    arena_t *arena;
    client_t *client;
    const scheme_t *const *scheme; // borrowed; it may be replaced between two plans
    VEC(revived_object_t *) all;
} revival_batch_t;

// Lets the data of `r` wait on its node for a claim of that name and namespace.
typedef err_t (*revival_bring_fn)(void *arg, const revived_object_t *r, const char *namespace_uid,
                                  why_t *why);

// Adds the object, for the namespace `ns`. Fails while one of its name is being deleted.
err_t revival_batch_add(revival_batch_t *p, const backup_object_t *o, const char *ns,
                        revived_object_t **ret, why_t *why) MUST_USE;
const char *revival_batch_name(arena_t *arena, const revived_object_t *r); // "Secret shop/login"
// Returns what happens to the object, such as "is created".
const char *revival_batch_describe(arena_t *arena, const revived_object_t *r);
void revival_batch_print(const revival_batch_t *p);
// Prints the role and the subjects of each binding that will be created.
void revival_batch_print_bindings(const revival_batch_t *p);
// Marks each HelmChart and HelmChartConfig of the plan as unapproved that names an existing Secret
// or ConfigMap, and prints that. Admission has not guarded those objects while no chart named them.
err_t revival_batch_hold_charts(const revival_batch_t *p, why_t *why) MUST_USE;
// At the end, objects get those of their owners back that are in the plan, or still exist.
err_t revival_batch_run(const revival_batch_t *p, revival_bring_fn bring, void *arg,
                        why_t *why) MUST_USE;
void revival_batch_done(revival_batch_t *p);
