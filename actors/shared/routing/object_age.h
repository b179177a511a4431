// object_age - orders objects by their age, also after a restore. Pure.
//
// Of two Ingresses, Gateways or routes that name one host, the older one gets it. A restore creates
// them in their former order, but creation times count only whole seconds. So an annotation orders
// those of one second. It counts only inside a namespace, since tenants can write it.
#pragma once
#include "runtime/api/kinds.h"

#define OBJECT_AGE_KEY "restore.troupe.io/former-age"

// Returns a negative number if `a` is the older one. Namespace and name decide between equals.
int object_age_compare(const Meta__ObjectMeta *a, const Meta__ObjectMeta *b);
// Records the object's age in the annotation, before it is created anew.
void object_age_keep(arena_t *arena, ProtobufCMessage *object);
