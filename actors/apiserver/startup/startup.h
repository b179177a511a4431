// startup - objects that the API server writes by itself after a start. Private.
#pragma once
#include "actors/apiserver/server/server.h"

// ---- own_writes.c -------------------------------------------------------------------------------
// Writes an object as the API server itself.
void first_write(actor_t *me, const kind_t *k, const ProtobufCMessage *obj, bool exists,
                 job_told_fn told);
Api__Resource first_resource(const kind_t *k, const char *name);
// These three count in first_objects_pending: the server is ready when all have ended.
void first_request(actor_t *me, const ProtobufCMessage *request);
void first_object(actor_t *me, const kind_t *k, ProtobufCMessage *obj); // unless it exists
void first_object_drop(actor_t *me, const kind_t *k, const char *name);

// ---- ca_map.c -----------------------------------------------------------------------------------
bool ca_map_is_current(actor_t *me); // the ConfigMap has this server's CAs

// ---- shared_keys.c ------------------------------------------------------------------------------
err_t shared_keys_start(actor_t *me, why_t *why) MUST_USE; // before the store is read
// Returns false while another API server has not reported the keyring of this one.
bool shared_keys_are_agreed(actor_t *me);
// Reports `problem` to `troupe status` until the store is read.
void shared_keys_note_missing(actor_t *me, const char *problem);
void shared_keys_on_step(actor_t *me, const message_t *msg, const Keys__Step *step);
void shared_keys_on_report(actor_t *me, const message_t *msg, const void *body);

// ---- local_services.c ---------------------------------------------------------------------------
void local_services(actor_t *me); // after a change of kinds or of APIServices

// ---- deleted_upkeep.c ---------------------------------------------------------------------------
// Returns true while a deleted Secret may be stored under another key than the first one.
bool deleted_upkeep_must_seal(actor_t *me);
