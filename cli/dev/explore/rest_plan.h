// rest_plan - decides when a fault ends, and when a step of a run has come to rest. Pure.
//
// A step is at rest after a long time without a change. In a run with faults, a step without one is
// at rest after a short time, as soon as its objects are those of the plain runs.
#pragma once
#include "runtime/base/check.h"

// A program whose last write has failed gets REST_RETRY_FACTOR quiet times to repeat it.
enum { REST_RETRY_FACTOR = 3, REST_START_MS = 120 * 1000, REST_COMMAND_MS = 600 * 1000 };

typedef struct {
    int64_t quiet_ms, short_ms, timeout_ms;
} rest_times_t;

// All times are those since the event.
typedef struct {
    int64_t step_ms;    // the step has begun
    int64_t waited_ms;  // that, or the end of its command or of a fault
    int64_t change_ms;  // an object has changed, or a watch was opened
    int64_t request_ms; // that, or the program has sent a write
    int64_t fault_ms;   // the lasting fault has begun; -1: there is none
    bool has_reference;
    bool had_fault;      // in this step; the program may act on it after a back-off
    bool is_tested_next; // a command of the user follows, which may look outside the cluster
    bool has_command;    // it still runs
    bool has_ending_pod; // it may take its grace period without a change
    bool has_requested;  // the present process of the program
    bool has_watches;    // as many as in the plain runs
    bool may_retry;      // the last write has failed, as far as the program knows
    bool is_different;   // the present objects were compared already
} rest_view_t;

typedef enum {
    REST_WAIT,
    REST_END_FAULT,
    REST_COMPARE, // it is at rest if the objects are those of the plain runs
    REST_REACHED,
    REST_NEVER,
    REST_NO_REQUEST,
    REST_COMMAND_HANGS,
} rest_action_t;

rest_action_t rest_plan(const rest_times_t *times, const rest_view_t *view);
