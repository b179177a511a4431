// volume_move - takes claims to another node.
//
//     mark ─► copy ─► fence ─► stop the pods ─► copy ─► compare ─► place ─► switch ─► clean up
//
// The switch changes the node affinity of the volume. Before it the old node has the data, and
// after it the new one. So after any failure the cleanup reads that field, and frees the other
// node. The mark is ANNOTATION_MOVING. A run takes it over before it acts, and its switch fails if
// another run has done so since. The fence is a file on the old node, so it needs no current cache.
#pragma once
#include "cli/troupe/admin/store_ops.h"

// `claim` is "NAMESPACE/NAME". With the node that has the claim, it only ends an unfinished move.
// With `replicates`, the switch also makes the volume a replicated one.
err_t volume_move(const store_ops_t *ops, const char *claim, const char *to, bool replicates,
                  why_t *why) MUST_USE;
// Goes on with the copy that this node has of a replicated volume, also if it is outdated.
err_t volume_promote(const store_ops_t *ops, const char *claim, const char *node,
                     why_t *why) MUST_USE;
