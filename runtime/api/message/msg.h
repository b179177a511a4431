// msg - protobuf-c messages by their descriptors: make, copy, compare, pack, and unpack what a
// stranger sent.
//
// Every message of an API object lives in an arena. Presence follows Go: only fields of kind
// "pointer" have an unset state of their own; a scalar with has_x and value zero means unset, and
// so does an empty string.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/bytes.h"
#include "runtime/base/why.h"
#include <protobuf-c/protobuf-c.h>

// Limits on foreign bytes, kept while they are unpacked.
enum {
    MSG_DEPTH_MAX = 64,
    MSG_ELEMENTS_MAX = 200 * 1000,  // fields and list elements of one message, in all
    OBJECT_MAX_BYTES = 1536 * 1024, // one API object, packed (etcd's own limit)
    MSG_ARENA_FACTOR_MAX = 24,      // unpacked size over packed size, plus a floor
};

// Zeroed, descriptor set, proto3 strings defaulted. NULL only past the arena's limit.
void *msg_new(arena_t *arena, const ProtobufCMessageDescriptor *type) MUST_USE;
#define MSG_NEW(arena, c_type, descriptor) ((c_type *)msg_new((arena), &(descriptor)))

// Unpack into the arena what a stranger sent, closely looked at: depth, counts, UTF-8, no NUL in
// strings (but see nul.h), wire types, memory. Maps come out sorted and unique; unknown fields are
// passed over.
// ERR_MALFORMED or ERR_TOO_LARGE with a why that names the field path.
err_t msg_unpack(arena_t *arena, const ProtobufCMessageDescriptor *type, bytes_t packed,
                 void **ret_msg, why_t *why) MUST_USE;
// For bytes that we packed ourselves: the same without the close look. NULL: corrupt.
// It keeps the unknown fields of API objects (unknown_fields.h).
void *msg_unpack_own(arena_t *arena, const ProtobufCMessageDescriptor *type,
                     bytes_t packed) MUST_USE;
// The same, but its fields of type bytes are parts of `packed`: they live no longer, and are not to
// be changed.
void *msg_unpack_view(arena_t *arena, const ProtobufCMessageDescriptor *type,
                      bytes_t packed) MUST_USE;

size_t msg_packed_size(const ProtobufCMessage *msg);
bytes_t msg_pack(arena_t *arena, const ProtobufCMessage *msg); // canonical: maps sorted by key
blob_t *msg_blob(const ProtobufCMessage *msg) MUST_USE;        // the same as a blob, *returned*
void *msg_dup(arena_t *arena, const ProtobufCMessage *msg) MUST_USE; // deep copy
// A small copy that is not to be changed: it may hold one thing twice. What `like` (or NULL) has
// the same at the same place is not copied: the copy shares it, and lives no longer.
const void *msg_dup_shared(arena_t *arena, const ProtobufCMessage *msg,
                           const ProtobufCMessage *like) MUST_USE;

// Equal as API objects: unset equals empty where facts say so, and 1Ki equals 1024. A null is an
// absent message.
bool msg_equal(const ProtobufCMessage *a, const ProtobufCMessage *b);
// The same, but quantities are compared as texts: clients could not tell the two apart.
bool msg_identical(const ProtobufCMessage *a, const ProtobufCMessage *b);

// ---- fields by their JSON name ("spec.nodeName"), for selectors, printing, tests ------------------
// The field's text form, or NULL when unset. Understands a dotted path, [0] indexes, and keys of
// maps: the rest of the path after a dot ("metadata.labels.app.kubernetes.io/name"), or ['key'].
const char *msg_text_at(arena_t *arena, const ProtobufCMessage *msg, const char *path);
// The message at a path ("spec.template"); NULL: unset, or no message.
const void *msg_message_at(const ProtobufCMessage *msg, const char *path);
// A whole number by its path; false: unset, or none. Setting one makes what is missing on the way;
// false: no such field.
bool msg_int_at(const ProtobufCMessage *msg, const char *path, int64_t *ret_number);
bool msg_set_int_at(arena_t *arena, ProtobufCMessage *msg, const char *path,
                    int64_t number) MUST_USE;
// The numbers by which a path leads through packed messages; 0 ends. False: no such field, or only
// one in a list.
enum { MSG_PATH_MAX = 4 };
bool msg_path_numbers(const ProtobufCMessageDescriptor *type, const char *path,
                      uint32_t ret_numbers[MSG_PATH_MAX]) MUST_USE;
