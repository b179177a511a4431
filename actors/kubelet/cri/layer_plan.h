// layer_plan - decides which of containerd's snapshots a power cut may have damaged. Pure.
#pragma once
#include "cri/containerd_snapshots.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/base/vec.h"

typedef VEC(const Containerd__SnapshotInfo *) layer_list_t;

// Adds the layers that were completed at or after `synced_ms`, and all snapshots on top of them.
// Each one comes before its parent, so they can be removed in this order.
void layer_plan_unsynced(const layer_list_t *all, int64_t synced_ms, layer_list_t *out);
