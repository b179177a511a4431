// deleted - names the copies of deleted objects that `troupe undelete` brings back, and decides
// which are kept. Pure.
//
//     /deleted/<namespace>/<time>/<bytes>/<prefix>/<path>%<user>    the object in stored form
//
// A copy is written with the first step of a deletion, so it has the object before any finalizer
// has run. The key has all that a list needs. No API server caches these keys, and earlier releases
// ignore them. A Namespace counts for itself, and a PersistentVolume for its claim's namespace.
#pragma once
#include "runtime/api/kinds.h"

#define DELETED_KEYS     "/deleted/"
#define DELETED_KEYS_END "/deleted0"

enum {
    DELETED_MAX_BYTES = 64 << 20,
    DELETED_MIN_BYTES = 1024, // each copy counts for at least this, which limits their number
};

typedef struct {
    const char *key;
    const char *ns;    // "": of the cluster
    const char *place; // the object's own key behind KEYS_REGISTRY: "secrets/shop/login"
    const char *user;
    int64_t wall_ms, bytes;
    const char *id; // the key without DELETED_KEYS and without the user
} deleted_copy_t;

// Returns false if a controller makes the object again, or if it would repeat finished work.
bool deleted_is_kept(const kind_t *stored, const ProtobufCMessage *object);
// Returns whether the object gets a second copy at its removal. A deleted claim stays while a pod
// uses it, so its first copy may expire before its data reach the trash. A deleted volume stays
// with its claim, and may get the policy Retain meanwhile.
bool deleted_ends_late(const kind_t *stored, const ProtobufCMessage *object, int64_t now_wall_ms);
// Returns the key of a copy with `bytes` bytes.
const char *deleted_key(arena_t *arena, const kind_t *stored, const ProtobufCMessage *object,
                        const char *user, int64_t wall_ms, size_t bytes);
// Returns false for a key of another form. The texts are copied into the arena.
bool deleted_parse(arena_t *arena, bytes_t key, deleted_copy_t *ret);
bool deleted_is_secret(const deleted_copy_t *copy);

// Moves the copies that must go to the front, and returns their number. These are the ones before
// `oldest_wall_ms`. Above `max_bytes`, the namespaces that hold most also lose their oldest.
size_t deleted_choose_surplus(deleted_copy_t *all, size_t len, int64_t oldest_wall_ms,
                              int64_t max_bytes);
