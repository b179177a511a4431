#include "runtime/client/command_lease.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/client/api_client.h"

enum { EXPIRY_MS = 30 * 1000 };

const char *command_lease_holder(command_lease_t *seen, const ProtobufCMessage *lease,
                                 int64_t now_ms) {
    const Coordination__LeaseSpec *spec = lease ? ((const Coordination__Lease *)lease)->spec : NULL;
    if (!spec || is_empty(spec->holderidentity)) return NULL;
    if (seen->revision != object_revision(lease))
        *seen = (command_lease_t){.revision = object_revision(lease), .changed_ms = now_ms};
    return now_ms < seen->changed_ms + EXPIRY_MS ? spec->holderidentity : NULL;
}
