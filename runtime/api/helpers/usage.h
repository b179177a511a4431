// usage - what an object uses of the resources that a ResourceQuota limits: the admission of new
// objects and the controller that counts the present ones measure the same.
#pragma once
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/kinds.h"

#define USAGE_DEVICES_SUFFIX ".deviceclass.resource.k8s.io/devices" // follows the name of a class

// Pods that have ended, or should be gone, use nothing but their place in the store ("count/pods").
quantities_t usage_of(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                      int64_t now_wall_ms);
// Does an object of this kind use the resource? (It may use none of it at the moment.)
bool usage_has_resource(const kind_t *k, const char *resource);
// Is the object in all scopes of the quota? Only pods and volume claims are in any.
bool usage_in_scopes(const Core__ResourceQuotaSpec *quota, const ProtobufCMessage *obj);
// Whether the quota limits anything that objects of this kind use.
bool usage_is_limited(const Core__ResourceQuota *quota, const kind_t *k);
