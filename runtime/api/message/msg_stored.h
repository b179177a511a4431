// msg_stored - packs an object for the store.
#pragma once
#include "runtime/base/bytes.h"
#include <protobuf-c/protobuf-c.h>

// Returns `before`, the length of the packed message as a varint, the message, and `after`.
// Unlike msg_pack it keeps zeros and empty structs that are set, as Kubernetes' stored form does.
blob_t *msg_blob_between(bytes_t before, const ProtobufCMessage *msg, bytes_t after) MUST_USE;
