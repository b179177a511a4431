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

// ---- local_services.c ---------------------------------------------------------------------------
void local_services(actor_t *me); // after a change of kinds or of APIServices
