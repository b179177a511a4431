// unstored - answers about objects that the store does not have: actors, and what pods and nodes
// use. Others are asked, and what they say is made into objects for one answer. Private to the API
// server.
#pragma once
#include "actors/apiserver/server/server.h"

extern const job_type_t actors_job, components_job, usage_job;

// Returns the type of job that answers for this kind.
static inline const job_type_t *unstored_job(const kind_t *k) {
    if (k == &actor_kind) return &actors_job;
    return k == &componentstatus_kind ? &components_job : &usage_job;
}

// Those that the label selector means. The job ends.
void unstored_answer_list(actor_t *me, job_t *job, const kind_t *k, ProtobufCMessage *const *objs,
                          size_t len, const char *label_selector);
void unstored_answer(actor_t *me, job_t *job, const kind_t *k, bytes_t packed,
                     Api__Outcome outcome);
