// verbs - the types of jobs that serve clients, each in the file of its name. Private.
#pragma once
#include "actors/apiserver/server/server.h"

extern const job_type_t request_job;  // reads and writes of one object
extern const job_type_t swept_job;    // the same for a deletion that a sweep_job has authorized
extern const job_type_t record_job;   // events, many in one transaction
extern const job_type_t list_job;     // lists, in slices
extern const job_type_t sweep_job;    // deletions of many
extern const job_type_t watch_job;    // streams of changes, until they begin
extern const job_type_t relay_job;    // logs and exec, until they begin
extern const job_type_t question_job; // would logs or exec begin?
extern const job_type_t revision_job; // how far is the store?
extern const job_type_t deleted_job;  // the copies of deleted objects

void record_open(actor_t *me, const message_t *msg, const void *body);
void list_open(actor_t *me, const message_t *msg, const void *body);

// ---- watches.c ----------------------------------------------------------------------------------
void watch_open(actor_t *me, const message_t *msg, const void *body);
void watches_end_all(actor_t *me, err_t err, const char *why);
const char *watches_stale_text(actor_t *me); // why watches end while feed.is_stale
// Definitions have changed: watches of kinds that are served no more end.
void watches_set_scheme(actor_t *me, const scheme_t *scheme);

// ---- connects.c ---------------------------------------------------------------------------------
// False: refused, or a webhook is asked; then the job runs again with its answer.
bool connect_is_admitted(actor_t *me, job_t *job, const ProtobufCMessage *body);

// ---- relays.c -----------------------------------------------------------------------------------
void relay_open(actor_t *me, const message_t *msg, const void *message);
void relay_on_push(actor_t *me, const message_t *msg, const void *message);

// Starts a request with the sender and the deadline of another job. `told` gets that job's id.
void request_start_part(actor_t *me, const job_t *whole, const ProtobufCMessage *body,
                        const job_type_t *type, job_told_fn told);
