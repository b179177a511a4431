// admin_api - what the verbs of `troupe` ask of the API server, as an administrator over the
// command socket of this machine.
#pragma once
#include "actors/machine/topology/topology.h"
#include "actors/shared/command/client.h"
#include "runtime/api/codec/codec.h"

// What the command line does not set is as at the last start on the data folder: there the sockets
// and the address of this machine are found.
err_t admin_vars_complete(arena_t *arena, topology_vars_t *vars, why_t *why) MUST_USE;

// Waits until an API server answers, so long at most.
err_t admin_connect(const topology_vars_t *vars, int64_t wait_ms, client_t **ret_client,
                    why_t *why) MUST_USE;
err_t admin_ask(client_t *client, arena_t *arena, const ProtobufCMessage *request,
                const ProtobufCMessageDescriptor *reply_type, void **ret_reply,
                why_t *why) MUST_USE;
// Creates the objects of a YAML text, or changes those that exist.
err_t admin_apply(client_t *client, arena_t *arena, const char *yaml, why_t *why) MUST_USE;

// A merge patch of an object without namespace. ERR_NOT_FOUND.
err_t admin_patch(client_t *client, arena_t *arena, const kind_t *k, const char *name,
                  const char *json, why_t *why) MUST_USE;
err_t admin_patch_in(client_t *client, arena_t *arena, const kind_t *k, const char *ns,
                     const char *name, const char *json, why_t *why) MUST_USE;

// Returns one object, in the arena. ERR_NOT_FOUND.
err_t admin_get(client_t *client, arena_t *arena, const kind_t *k, const char *ns, const char *name,
                void **ret_object, why_t *why) MUST_USE;

typedef struct {
    ProtobufCMessage **at;
    size_t len;
} admin_list_t;
// `field_selector` may be "". All in the arena.
err_t admin_list(client_t *client, arena_t *arena, const kind_t *k, const char *ns,
                 const char *field_selector, admin_list_t *ret_list, why_t *why) MUST_USE;
err_t admin_delete(client_t *client, arena_t *arena, const kind_t *k, const char *ns,
                   const char *name, why_t *why) MUST_USE; // ERR_NOT_FOUND
