// volume_changed - makes the kubelet act on a command's change to the folders of volumes.
#pragma once
#include "actors/kubelet/volumes/volume_restore.h"
#include "actors/shared/operations/node_step.h"

// A kubelet that does not run reads the folders at its start.
void volume_changed_notify(const step_node_t *node);
// Waits until restored data are the current copy of a replicated volume. Before that, a failover
// would bring the former data back. Release the lock of the folders first.
err_t volume_changed_await(const step_node_t *node, const volume_restored_t *done,
                           why_t *why) MUST_USE;
