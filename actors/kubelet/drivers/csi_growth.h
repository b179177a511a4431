// csi_growth - the node's part in the expansion of a volume, as the claim's status records it.
// Pure.
//
//     the resizer: NodeResizePending ─► NodeResizeInProgress ─► status.capacity is the new size
//                                                            └► NodeResizeInfeasible
//
// Older resizers write no such state. Then the node expands when the volume is larger than the
// claim.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

typedef enum {
    GROWTH_DONE,  // the node has nothing to do for this size
    GROWTH_WAITS, // for the resizer
    GROWTH_DUE,
    GROWTH_DUE_HERE, // another node has reported it; this one expands, too, and reports nothing
} csi_growth_t;

csi_growth_t csi_growth(const Core__PersistentVolumeClaim *claim,
                        const Core__PersistentVolume *volume);
// Returns the size to expand to, as a quantity.
const char *csi_growth_size(const Core__PersistentVolumeClaim *claim,
                            const Core__PersistentVolume *volume);

// These return the claim with its next status, or NULL if that is as it is.
Core__PersistentVolumeClaim *csi_growth_begun(arena_t *arena,
                                              const Core__PersistentVolumeClaim *claim);
Core__PersistentVolumeClaim *
csi_growth_ended(arena_t *arena, const Core__PersistentVolumeClaim *claim, const char *size);
// `code` is gRPC's.
Core__PersistentVolumeClaim *csi_growth_failed(arena_t *arena,
                                               const Core__PersistentVolumeClaim *claim, int code,
                                               const char *error, int64_t now_wall_ms);
