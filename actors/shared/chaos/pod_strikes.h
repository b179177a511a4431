// pod_strikes - turns a fault and a target that names pods into one order for each pod. Pure.
//
//     pods/shop/web-*                        one running pod with such a name
//     pods/shop/app=web                      all running pods with these labels
//     pods/shop/app=web:pods/shop/app=db     all packets between the pods of both sides
//
// `troupectl chaos`, the live page and Experiments all use it.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/actor.pb-c.h"
#include "troupe/api.pb-c.h"

enum {
    POD_STRIKES_MAX = 100,   // pods on each side of a target
    POD_STRIKES_GRACE_S = 1, // with 0 a successor could start while the pod writes to its volume
};

typedef struct {
    const Core__Pod *pod;
    const Api__PodExec
        *order; // opens a stream, which ends when the fault has begun. NULL: delete it
} pod_strike_t;

typedef struct {
    pod_strike_t *at;
    size_t len;
} pod_strikes_t;

typedef struct {
    const Actor__FaultRule *rule;
    const char *target;
    const Core__Pod *const *pods;
    size_t pods_len;
    const Core__Service *const *services; // only a cut between two sets needs them
    size_t services_len;
    size_t number; // tells the targets of one rule apart
    uint64_t draw; // chooses among the pods of a pattern
} pod_strikes_view_t;

// The result is in the arena, and borrows the pods. ERR_NOT_FOUND: no running pod matches.
// ERR_BAD_REQUEST: pods cannot have this fault, it would have no effect, or there are too many.
err_t pod_strikes_plan(arena_t *arena, const pod_strikes_view_t *view, pod_strikes_t *ret_strikes,
                       why_t *why) MUST_USE;
