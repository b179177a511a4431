// unknown_fields - keeps the fields of API objects that only a later release knows.
//
// While versions differ, this program rewrites objects that a later one has stored. Such fields
// stay with their message (ProtobufCMessage.unknown_fields): msg_unpack_own and msg_unpack_whole
// read them, msg_dup copies them, msg_pack writes them. Comparisons and JSON do not see them.
#pragma once
#include "runtime/api/message/msg.h"

// Unpacks an object that an API server has stored, and drops unknown fields. Defaults and patches
// can take an object beyond the limits of msg_unpack on elements and memory, so these do not apply.
err_t msg_unpack_stored(arena_t *arena, const ProtobufCMessageDescriptor *type, bytes_t packed,
                        void **ret_msg, why_t *why) MUST_USE;
// The same, but keeps unknown fields. Use it only for bytes from the control plane: nothing
// validates these fields, and a later release acts on them.
err_t msg_unpack_whole(arena_t *arena, const ProtobufCMessageDescriptor *type, bytes_t packed,
                       void **ret_msg, why_t *why) MUST_USE;

// Returns `changed` with the unknown fields of `before`, which a change by way of JSON has lost.
// That is `changed` itself if `before` has none, else a copy in the arena that points into
// `before`. An item of a list is found again by its merge keys, its name, or else its whole
// content. The unknown fields of a part that was removed or replaced go with it; then
// *ret_has_dropped is set.
void *unknown_fields_restore(arena_t *arena, ProtobufCMessage *changed,
                             const ProtobufCMessage *before, bool *ret_has_dropped) MUST_USE;

// Returns whether a stored object has fields that this program does not know.
bool unknown_fields_exist(arena_t *arena, const ProtobufCMessageDescriptor *type, bytes_t packed);
