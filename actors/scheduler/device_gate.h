// device_gate - schedules pods that need devices, together with the scheduler's core.
//
// It follows claims, classes and slices from the first such pod on. It answers the core's question
// whether a pod's devices fit on a node. When the core has chosen one, the devices count as used,
// and device_jobs.c writes the claims before the pod is bound.
#pragma once
#include "actors/scheduler/devices/device_writes.h"
#include "actors/scheduler/sched_core.h"
#include "runtime/client/catch_up.h"

enum { DEVICE_GATE_TAGS = 6 };

// What the gate asks of the scheduler's actor. The pod is one that the core has assumed.
typedef struct {
    void (*again)(void *arg, const record_t *pod); // pass it through the gates once more
    void (*bind)(void *arg, const record_t *pod, const char *node);
    void (*fail)(void *arg, const record_t *pod, const char *why);   // it goes without a node
    void (*waits)(void *arg, const record_t *pod, const char *node); // for binding conditions
    void *arg;
} device_gate_calls_t;

typedef struct device_job device_job_t;
typedef struct {
    // Set by the actor.
    actor_t *me;
    sched_t *core;
    informer_t *pods;
    device_gate_calls_t calls;
    uint64_t first_tag; // of DEVICE_GATE_TAGS

    informers_t informers;
    informer_t *claims, *classes, *slices; // NULL: no pod has needed devices yet
    catch_up_t catch_up;
    bool is_open; // the caches are filled, or the API server refuses them
    bool has_new_classes, has_work;
    size_t resources_len;  // of the core, when the pods were last passed
    device_pools_t *pools; // NULL: to be built
    device_matches_t matches;
    device_use_t use; // by the cached claims, and by planned allocations
    arena_t scratch;
    int64_t steps;            // left for the present search
    map_t steps_left;         // namespace -> int64_t, in the round's arena: for this round
    map_t jobs;               // "ns/name" of a pending pod -> device_job_t
    VEC(device_job_t *) busy; // jobs that are not idle, also those of pods that are gone
    map_t planned; // "ns/name" of a claim -> the allocation that is not written yet; owned
} device_gate_t;

// Adds what the gate reads to an informer's slim copy of a pod.
void device_gate_slim(Core__Pod *slim, const Core__Pod *pod);
void device_gate_done(device_gate_t *g);
// Both return true if the message or the timer was the gate's.
bool device_gate_handle(device_gate_t *g, const message_t *msg, const void *body);
bool device_gate_timer(device_gate_t *g, uint64_t tag);
// Call it before each plan of a leader.
void device_gate_settle(device_gate_t *g);

// Returns the pod as the core is to see it, or NULL if it has to wait. `seen` is the cached pod as
// earlier gates have changed it; NULL: they hold it back.
const Core__Pod *device_gate_pass(device_gate_t *g, const record_t *pod, const Core__Pod *seen);
void device_gate_forget(device_gate_t *g, const char *key); // the pod is gone
// Call it when the core has chosen a node. True: the gate calls `bind` or `fail` later.
bool device_gate_holds(device_gate_t *g, const char *key);
// Gives back what the pod has reserved, because it is not bound after all.
void device_gate_release(device_gate_t *g, const char *key);
// The same for a pod that fits nowhere, if the core's message names its allocated claims.
void device_gate_unschedulable(device_gate_t *g, const char *key, const char *message);
