// volume_steps - what a node does for a master to copy volumes to the location, and to fetch one.
//
// They are steps of upgrade_step.c. A request is JSON. It has `variables` (restic.h), and volumes
// with `folder`, `claim`, `repository`, `password`, and `bytes` if they are sized. Numbers are
// strings.
#pragma once
#include "cli/troupe/restic/restic.h"
#include "cli/troupe/topology/topology.h"

#define VOLUME_COPY_STEP      "copy-volumes"
#define VOLUME_FETCH_STEP     "fetch-volume"
#define VOLUME_HOST           "troupe"      // in a volume's snapshots, whatever its node
#define VOLUME_ON_OWN_MACHINE "own machine" // the answer of a copy whose location is a local disk
#define VOLUME_IS_TORN        "NOT of one moment" // in the answer of a copy
#define VOLUME_PRESENT        "present"           // the answer of a fetch that was not needed

typedef struct {
    arena_t *arena;
    const topology_vars_t *vars;
    const node_t *request;
    text_t *answer;
} volume_step_t;

// Copies `volumes` in one freeze of their pods. The request also has `keep`, `keepIsDefault`,
// `freezeMs`, and the UIDs of `unfrozen` pods in one string. The repository of a volume with
// `hasHadCopies` is not created again, and that error has the `name` of its PersistentVolume.
err_t volume_step_copy(const volume_step_t *step, why_t *why) MUST_USE;
// Fetches the newest copy of `volume` that is not after `beforeMs`. With `namespaceUid` the data go
// to its `claim`, as by `troupe volume restore`. Otherwise they become `folder`, if that is
// missing.
// With `isEmpty` that folder is made without data.
err_t volume_step_fetch(const volume_step_t *step, why_t *why) MUST_USE;

// Reads the request from the first line of the standard input, and runs a step in a second process.
err_t volume_step_run(volume_step_t step, err_t (*run)(const volume_step_t *, why_t *),
                      why_t *why) MUST_USE;
restic_t volume_step_restic(const volume_step_t *step, const node_t *volume);
const char *volume_step_folder(const volume_step_t *step, const node_t *volume);
int64_t volume_step_number(const node_t *map, const char *key); // or 0
