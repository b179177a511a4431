// protobuf_defaults - a packed object as Kubernetes sends it. Go writes each field that is no
// pointer, also when it is zero or empty; stored objects leave most of those out. Pure.
//
//     stored    metadata { name: "a" }
//     sent      metadata { name: "a" generateName: "" namespace: "" … creationTimestamp {} }
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include <protobuf-c/protobuf-c.h>

// `packed` is from msg_pack or the store; `out` is not in an arena with a limit. False: the
// message is corrupt, and `out` has a part of it.
bool protobuf_defaults_fill(const ProtobufCMessageDescriptor *type, bytes_t packed,
                            text_t *out) MUST_USE;
