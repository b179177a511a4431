// volume_move - the verbs `troupe volume move`, `promote` and `verify`.
#pragma once
#include "actors/machine/admin/store_ops.h"

// Shows the plan, asks, creates a VolumeMove and follows it. `claim` is "NAMESPACE/NAME". With the
// node that has the claim, it only ends a move whose VolumeMove is gone.
err_t volume_move(const store_ops_t *ops, const char *claim, const char *to, bool replicates,
                  why_t *why) MUST_USE;
// Goes on with the copy that this node has of a replicated volume, also if it is outdated.
err_t volume_promote(const store_ops_t *ops, const char *claim, const char *node,
                     why_t *why) MUST_USE;
// Has the two copies of a replicated volume compared. ERR_CORRUPT: they differ.
err_t volume_verify(const store_ops_t *ops, const char *claim, why_t *why) MUST_USE;
