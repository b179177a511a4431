// api_outcomes - counts the answers that an actor gets from the API server, by their HTTP code.
#pragma once
#include "runtime/actor/metrics.h"
#include "runtime/base/vec.h"

typedef struct {
    int32_t code; // 0: no answer came
    int64_t count;
} api_outcome_t;
typedef VEC(api_outcome_t) api_outcomes_t; // free it with vec_done

// Counts a reply or a Failure. Messages of other actors are ignored.
void api_outcomes_count(api_outcomes_t *outcomes, arena_t *arena, const message_t *msg,
                        const ProtobufCMessage *body);
void api_outcomes_collect(const api_outcomes_t *outcomes, metrics_sink_t *sink);
