// sim_script - reads what a pod's annotations ask of a simulated container. Pure.
//
//     simulated.troupe.io/exit-after: 5s         for each of `spec.containers`
//     simulated.troupe.io/exit-after.NAME: 5s    for one container, also an init container
//
// docs/dev-cluster.md lists the annotations.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

#define SIM_PREFIX            "simulated.troupe.io/"
#define SIM_FAILED_ON_PURPOSE "it fails as the annotation " SIM_PREFIX "fail asks"
// Annotations in the messages to the simulated runtime.
#define SIM_NOTE_SCRIPT       SIM_PREFIX "script"
#define SIM_NOTE_LOG          SIM_PREFIX "log"

enum { SIM_UNSET = -1, SIM_NEVER = INT32_MAX };

typedef enum {
    SIM_FAILURE_NONE,
    SIM_FAILURE_PULL,
    SIM_FAILURE_START,
    SIM_FAILURE_MEMORY,
    SIM_FAILURE_STARTUP, // this and the next two are probes
    SIM_FAILURE_READINESS,
    SIM_FAILURE_LIVENESS,
} sim_failure_t;

typedef struct {
    int64_t pull_ms, ready_ms, exit_ms, stop_ms; // each may be SIM_UNSET
    int64_t exit_code;
    sim_failure_t failure;
    bool is_task;    // an init container or one of a Job: it ends by itself
    const char *log; // borrowed from the pod; NULL: none
} sim_script_t;

// `container` is one of the pod's. ERR_INVALID names an annotation that cannot have its effect.
err_t sim_script_read(const Core__Pod *pod, const Core__Container *container, sim_script_t *ret,
                      why_t *why) MUST_USE;
bool sim_script_is_plain(const sim_script_t *script); // it asks for nothing
// Returns the output of a probe that fails, for a container of this age; NULL: it succeeds.
const char *sim_script_probe(const sim_script_t *script, sim_failure_t probe, int64_t age_ms);

// Write and read a script without its log. An empty text is the plain script.
const char *sim_script_print(arena_t *arena, const sim_script_t *script);
sim_script_t sim_script_parse(const char *text);
