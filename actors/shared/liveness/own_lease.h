// own_lease - renews the Lease of a kubelet or a gateway without a write to the store.
//
// The holder writes its Lease once, with the annotation LEASE_ON_DEMAND. From then on it sends each
// renewal to every API server, which stores it when a client reads or watches the Lease
// (actors/apiserver/cluster/leases.h). The holder has two more duties:
//
// - It writes the Lease if any server fails the renewal.
// - It monitors the role API_SERVER and renews at once on Up, since a new server has no renewal.
#pragma once
#include "runtime/actor/kit.h"

#define LEASE_ON_DEMAND "troupe.io/renewed-on-demand"

void own_lease_mark(arena_t *arena, ProtobufCMessage *lease);
// Returns true while the holder renews this Lease, although its stored renewTime may be old.
bool own_lease_is_on_demand(const ProtobufCMessage *lease);
// Each server's outcome has this tag: an Api__LeaseRenewalReply or a Failure. Without any server
// there is one Failure.
void own_lease_renew(actor_t *me, const char *holder, uint64_t tag);
