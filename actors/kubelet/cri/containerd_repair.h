// containerd_repair - names the reason why Troupe's own containerd fails, and sets its state aside
// if a database in it is damaged.
//
// That state is a cache: images are pulled again, and pods get new containers. It is moved to
// DATA/containerd/damaged-TIME and deleted after a day. It stays in place while a container runs,
// on a full disk, and within an hour of the last repair.
#pragma once
#include "actors/kubelet/kubelet.h"

typedef struct {
    const kubelet_args_t *args;
    int64_t log_offset; // where the log of this run begins; 0: not known
    int crashes;        // runs in a row that have soon crashed in a database
    bool is_damaged;
    char *reason; // why containerd does not work; owned; NULL: not known
} containerd_repair_t;

// Call it before each start of containerd. Sets the state aside if that is due.
void containerd_repair_before_start(containerd_repair_t *r, actor_t *me);
void containerd_repair_on_exit(containerd_repair_t *r, actor_t *me, int64_t ran_ms);
// Call it when a request has failed that a sound containerd answers.
void containerd_repair_on_error(containerd_repair_t *r, actor_t *me, const char *error);
// Returns whether the layers or their database were deleted, and records that.
bool containerd_repair_find_lost_layers(const containerd_repair_t *r, actor_t *me);
// Returns whether the state is damaged and may be set aside now. Else `reason` has the obstacle.
bool containerd_repair_is_due(containerd_repair_t *r, actor_t *me);
// Returns the oldest folder that was set aside, and the time until its deletion. NULL: none.
const char *containerd_repair_oldest(const containerd_repair_t *r, actor_t *me,
                                     int64_t *ret_wait_ms);
void containerd_repair_done(containerd_repair_t *r);
