#include "actors/shared/operations/command_lease.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/client/api_client.h"

enum { EXPIRY_MS = 30 * 1000 };

bool command_lease_is_of_rotation(const ProtobufCMessage *lease) {
    const Meta__ObjectMeta *meta = object_meta_read(lease);
    return streq(or_empty(meta->namespace_), COMMAND_LEASE_NAMESPACE) &&
           has_prefix(meta->name, ROTATION_LEASE_PREFIX);
}

const char *command_lease_rotating(const ProtobufCMessage *lease, int64_t now_wall_ms) {
    const Coordination__LeaseSpec *spec = ((const Coordination__Lease *)lease)->spec;
    if (!command_lease_is_of_rotation(lease) || !spec || !spec->renewtime) return NULL;
    return llabs(now_wall_ms / 1000 - spec->renewtime->seconds) < EXPIRY_MS / 1000
               ? or_empty(spec->holderidentity)
               : NULL;
}
