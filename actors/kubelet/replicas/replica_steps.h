// replica_steps - performs the steps of replica_plan.h on a side thread of host/NODE.
#pragma once
#include "actors/kubelet/host/side_threads.h"
#include "troupe/replicas.pb-c.h"

err_t replica_steps_run(side_work_t *work);  // Order
err_t replica_steps_list(side_work_t *work); // ListCopies
// Returns the key of the order's thread. A volume has one for its device, and one for its files.
const char *replica_steps_key(arena_t *arena, const Replicas__Order *order);
// Returns the value of LABEL_DRBD.
const char *replica_steps_offer(const char *run_dir);
// Kills the pods of each device that holds writes, so that they can exit. Troupe must have ended.
err_t replica_steps_evict_held(const char *data_dir, const char *run_dir, why_t *why) MUST_USE;
// Removes all devices of a node whose Troupe and containers have ended. The copies stay.
err_t replica_steps_remove_all(const char *data_dir, const char *run_dir, why_t *why) MUST_USE;
