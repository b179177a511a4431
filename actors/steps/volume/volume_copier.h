// volume_copier - what the parts of the step COPY_VOLUMES share.
//
//     volume_copy.c        the step, and the way without a local copy
//     volume_copy_local.c  the way with a local copy
//     volume_copier.c      the freeze, and the call of restic
#pragma once
#include "actors/kubelet/volumes/volume_use.h"
#include "actors/shared/operations/node_step.h"
#include "actors/shared/restic/restic_snapshots.h"
#include "actors/steps/volume/volume_stage.h"

typedef struct {
    restic_t restic;
    const char *name, *files, *unmount_file;
    const char *owner;       // "NAMESPACE/CLAIM"
    const char *history_tag; // see copy_history.h; NULL: none
    const char *state_tag;   // see volume_stage_digest; NULL: none
    const char *id;          // the snapshot's
    bool has_history;        // other volumes are copied from several nodes
    bool is_new;             // its repository is still to be created
    volume_survey_t survey;
    restic_snapshots_t others;
} copied_volume_t;

typedef struct {
    const node_step_t *step;
    arena_t *arena;
    copied_volume_t *at;
    size_t len;
    const char *pods_cgroup, *copies;
    volume_loops_t loops;
    int64_t start_wall_ms;  // the file systems were flushed after it
    int64_t deadline_ms;    // ends the present freeze; 0: none
    int64_t frozen_ms;      // in all freezes
    int64_t moment_wall_ms; // the time of all snapshots, so that `--before` does not part them
    bool has_changed;       // a file has changed during the last pass
    bool has_frozen;        // a pod was frozen for that pass
    bool has_reflinks;      // a local copy shares the blocks of the volumes, so it takes no room
} volume_copier_t;

#define EACH_VOLUME(c, v) \
    for (copied_volume_t *v = (c)->at; !err && v < (c)->at + (c)->len; v++) // NOLINT

typedef err_t volume_copier_fn(volume_copier_t *c, void *arg, why_t *why);

static inline bool volume_copier_has_unfrozen_pods(const volume_copier_t *c) {
    return c->step->request->n_unfrozen_pods;
}
bool volume_copier_has_pods_to_freeze(const volume_copier_t *c);
// Sets `moment_wall_ms` to now.
void volume_copier_take_moment(volume_copier_t *c);
// Does that and the work while the pods are frozen. ERR_CONFLICT: a pod has started or ended.
err_t volume_copier_freeze(volume_copier_t *c, volume_copier_fn *work, void *arg,
                           why_t *why) MUST_USE;
// Repeats that a few times, until no pod starts and the work does not set `has_changed`.
err_t volume_copier_freeze_until_still(volume_copier_t *c, volume_copier_fn *work, void *arg,
                                       why_t *why) MUST_USE;
// Makes a draft of the folder that the stage shows, and sets the volume's `id`.
err_t volume_copier_send(const volume_copier_t *c, copied_volume_t *v, why_t *why) MUST_USE;

// Makes the drafts from a local copy, which is gone afterwards. ERR_UNSUPPORTED: that is not
// possible, and `why` has the reason.
err_t volume_copy_local(volume_copier_t *c, why_t *why) MUST_USE;
