// disabled - drops the fields of features that Kubernetes has off by default, or has removed.
//
// A field stays if the stored object uses the feature. Fields that Troupe's messages lack are
// dropped when they are read: see schema_drops_field. Kinds drop simple cases in their preparation.
#pragma once
#include "runtime/api/kinds.h"

// `k` is the stored kind. `old` is NULL for a new object.
void disabled_fields_drop(const kind_t *k, ProtobufCMessage *obj, const ProtobufCMessage *old);
