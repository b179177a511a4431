// step_call - performs the running step of an operation, and keeps what is known of it.
//
//     controller ── steps.Step ──► API server ──► kubelet/NODE ──► troupe node-step
//
// An attempt that does not reach its target is repeated by the next step_call_perform. The data of
// a step with a receiver pass through here, so both nodes only need their links to the masters.
#pragma once
#include "actors/controllers/controller.h"
#include "actors/shared/operations/operation_plan.h"

typedef struct {
    uint64_t id, ask;    // 0: no stream is open
    char *node;          // begins the text of its errors; NULL: nothing does
    VEC(blob_t *) input; // steps.Input that it has no room for yet
    bool has_answered, has_ended;
} step_stream_t;

// Begins zeroed.
typedef struct {
    int64_t number;
    step_stream_t streams[2]; // for the step, its grant or its command; for its receiver
    blob_t *awaits_access;    // the step, while its grant runs
    bool is_command, is_writing, has_ended;
    err_t err;
    char *text;
    int32_t percent;
    blob_t *result;
    int64_t sent_bytes;
    int64_t failing_since_ms, next_attempt_ms, deadline_ms; // 0: none
} step_caller_t;

// Inside sync. Another number ends the earlier call.
void step_call_perform(step_caller_t *call, controller_t *c, int64_t number,
                       const step_request_t *request);
step_progress_t step_call_progress(step_caller_t *call, controller_t *c);
// Returns true if the stream is the call's, and the step has ended.
bool step_call_on_stream(step_caller_t *call, controller_t *c, uint64_t id,
                         const ProtobufCMessage *body);
void step_call_on_write(step_caller_t *call, controller_t *c, const write_t *w,
                        const api_failure_t *failure);
// The node goes on with the step, unless it has a receiver. `c` is NULL if the actor stops.
void step_call_reset(step_caller_t *call, controller_t *c);
