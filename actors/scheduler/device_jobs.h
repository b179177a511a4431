// device_jobs - writes the claims of pending pods. Private to the device gate.
//
//     idle ──node chosen──► reserving ──► bound ──► (the pod has its node; the job ends)
//      ▲                        │           │ the binding failed
//      └──── resting ◄──── releasing ◄──────┘
#pragma once
#include "actors/scheduler/device_gate.h"

enum { DEVICE_TAG_WRITE = 3, DEVICE_TAG_CATCH_UP, DEVICE_TAG_WAKE }; // after three informers

typedef enum { JOB_IDLE, JOB_RESERVING, JOB_BOUND, JOB_RELEASING, JOB_RESTING } device_job_state_t;
struct device_job {
    char *key, *uid; // of the pod
    device_job_state_t state;
    bool is_gone;      // the pod is deleted or has a node: the job ends when its last write has
    bool names_claims; // the pod has claims that other pods may share
    unsigned failures;
    int64_t not_before_ms;

    // Of one attempt, in `arena`.
    arena_t arena;
    const Core__Node *node;
    const char *why; // not NULL: the attempt has failed
    const Resource__ResourceClaim **claims;
    size_t claims_len;
    const Core__PodExtendedResourceClaimStatus *extended;
    bool is_noted, is_waiting; // `extended` is in the pod; for binding conditions

    uint64_t ask_id;                     // of the write in progress; 0: none
    const Resource__ResourceClaim *sent; // a status that may have been written, or may yet be
};

device_job_t *device_job_of(device_gate_t *g, const record_t *pod); // creates it if it is missing
void device_job_reserve(device_gate_t *g, device_job_t *job, const Core__Node *node,
                        const device_placement_t *placement);
// Returns false if the job is idle and its pod has nothing to give back.
bool device_job_release(device_gate_t *g, device_job_t *job);
void device_jobs_settle(device_gate_t *g);
void device_jobs_outcome(device_gate_t *g, const message_t *msg, const ProtobufCMessage *body);
void device_jobs_done(device_gate_t *g);

// Returns the allocation that a job has planned for a claim, or NULL.
const Resource__AllocationResult *device_planned(const device_gate_t *g, const char *claim_key);
void device_unplan(device_gate_t *g, const char *claim_key);
