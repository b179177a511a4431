// leases - keeps the renewals of the Leases of kubelets and gateways in memory
// (actors/shared/liveness/own_lease.h), and stores the newest one when it is needed:
//
//     a client gets or lists the Lease      before the answer
//     a client watches it                   at once, each time
//     no renewal for half of its duration   without the annotation LEASE_ON_DEMAND: it now expires
//
// So clients see only stored objects, each with a resourceVersion of its own. The controllers are
// no such clients: they read the annotation. Private to the API server.
#pragma once
#include "actors/apiserver/server/server.h"

void leases_on_renewal(actor_t *me, const message_t *msg, const void *body);
void leases_on_change(actor_t *me, bytes_t path); // call it when the cache has the change
void leases_reset(actor_t *me);                   // the cache is loaded anew

// Call these for an authorized read, of any kind. True: the job runs again when the renewals are
// stored, or after two seconds. The stream of a watch counts as a watcher from here on.
bool leases_delay_read(actor_t *me, job_t *job, const selection_t *selection);
bool leases_delay_get(actor_t *me, job_t *job, const char *ns, const char *name); // of a Lease
