// object_keys - names the key of an object, in the store and in a backup. Pure.
//
//     /registry/<prefix>/<namespace>/<name>   an object of a namespaced kind
//     /registry/<prefix>/<name>               an object of a cluster-scoped kind
#pragma once
#include "runtime/api/scheme.h"

#define KEYS_REGISTRY "/registry/"
#define KEYS_SECRETS  KEYS_REGISTRY "secrets/"
enum { KEYS_PATH_MAX = 600 }; // namespace (63) + '/' + name (253), with room

const char *keys_path(arena_t *arena, const kind_t *stored, const char *ns, const char *name);
const char *keys_object(arena_t *arena, const kind_t *stored, const char *ns, const char *name);
// Returns the kind of a key, or NULL if the scheme lacks it. *ret_path is the part behind the
// prefix.
const kind_t *keys_kind(const scheme_t *scheme, bytes_t key, bytes_t *ret_path);
