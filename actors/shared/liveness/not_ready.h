// not_ready - why a node reports that it is not Ready. Pure.
#pragma once
#include "actors/shared/previous/sentences.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/text.h"

// The reasons of the condition Ready with the status False.
#define NOT_READY_SHUTTING_DOWN "KubeletShuttingDown"
#define NOT_READY_RUNTIME       "RuntimeNotReady"
#define NOT_READY_OTHER         "KubeletNotReady"

static inline bool not_ready_has_reason(const Core__NodeCondition *ready, const char *reason) {
    const char *previous = previous_not_ready_reason(ready->message);
    return streq(or_empty(previous ? previous : ready->reason), reason);
}
