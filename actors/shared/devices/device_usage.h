// device_usage - counts the devices that a ResourceClaim uses of a ResourceQuota. Pure.
//
// A device counts for "CLASS.deviceclass.resource.k8s.io/devices", and for the extended resources
// by which a container could have asked for it.
#pragma once
#include "runtime/api/helpers/usage.h"

// Returns a pod or a DeviceClass, or NULL.
typedef const ProtobufCMessage *device_usage_find_fn(void *arg, const kind_t *k, const char *ns,
                                                     const char *name);
// Adds to the result of usage_of. It does nothing if `obj` is no claim. `find` may be NULL.
void device_usage_add(quantities_t *usage, const ProtobufCMessage *obj, device_usage_find_fn *find,
                      void *arg);
