// nodeipam_plan - which part of the cluster's pod range each node gets.
//
// Pure. A node without a range gets the one that it asks for, if no node holds it, else the lowest
// free part. A part comes free when its node object is gone. A node keeps what it has, even outside
// the range.
//
// A node that was offered a part is offered the same part until its object shows a range. The write
// of an earlier offer may still take effect after it has timed out, so no other node may get that
// part.
//
// A node asks when its object was deleted while it ran: its pods still have addresses of that part.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"
#include "runtime/format/ip.h"

enum { NODEIPAM_BURST_MAX = 256 }; // ranges given out by one plan; the next plan goes on

typedef struct {
    const char *name;
    const char *range;   // spec.podCIDR; "": none yet
    const char *wanted;  // NODE_RANGE_WANTED of a node without a range; NULL or "": any
    const char *offered; // by an earlier plan, to a node without a range; NULL: nothing
} nodeipam_node_t;
typedef struct {
    cidr_t range;                 // masked
    int node_bits;                // > range.bits
    const nodeipam_node_t *nodes; // sorted by name
    size_t nodes_len;
} nodeipam_view_t;

typedef struct {
    const char *node;
    const char *range; // NULL: nothing is left
} nodeipam_action_t;
typedef struct {
    nodeipam_action_t *actions;
    size_t actions_len;
    bool cut; // NODEIPAM_BURST_MAX reached: plan again
} nodeipam_plan_t;
void nodeipam_plan(const nodeipam_view_t *view, arena_t *arena, nodeipam_plan_t *ret_plan);
void nodeipam_plan_print(const nodeipam_plan_t *plan, text_t *out);

// Returns the part of `range_ipv6` for the node that has `part`, or NULL if that is no part of the
// view's range. Both parts have the same number, so no two nodes get one. It is a /64 if the range
// has room for that.
const char *nodeipam_ipv6_part(const nodeipam_view_t *view, cidr_t range_ipv6, const char *part,
                               arena_t *arena);
