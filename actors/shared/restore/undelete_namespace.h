// undelete_namespace - finds the namespace in which an object was deleted. Several may have had its
// name.
#pragma once
#include "actors/shared/restore/deleted_copies.h"
#include "runtime/base/map.h"

typedef struct {
    restore_client_t *client;
    deleted_copies_t copies;
    map_t by_name; // the namespaces that were read; the caller ends it with map_done
} undelete_namespaces_t;

// `object` is that of `copy`. Returns NULL if it has no namespace, or if that has no copy any more.
// `ret_is_deleted`: it has a namespace, and that neither exists nor has come back.
err_t undelete_namespace_find(undelete_namespaces_t *n, const deleted_copy_t *copy,
                              const ProtobufCMessage *object, const ProtobufCMessage **ret_ns,
                              bool *ret_is_deleted, why_t *why) MUST_USE;
