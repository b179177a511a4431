// node_step - one step of steps.proto, as the code on a node sees it, and its reports.
#pragma once
#include "actors/shared/steps/step_result.h"
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/steps.pb-c.h"

#define NODE_STEP_PROGRESS "# " // begins a line of progress on a terminal

typedef struct {
    const char *data, *run;  // Troupe's folders
    const char *cgroup_root; // the kubelet's; only COPY_VOLUMES needs it
} step_node_t;

typedef struct {
    arena_t *arena;
    step_node_t node;
    const Steps__Step *request;
    Steps__Report *report;          // the last one
    Operations__StepResult *result; // that of `report`
} node_step_t;

// Returns the typed result of the step, such as `measure`.
#define NODE_STEP_RESULT(step, member) STEP_RESULT_EDIT((step)->arena, (step)->result, member)

node_step_t node_step_new(arena_t *arena, step_node_t node, const Steps__Step *request);
// Continues in a second process, which ends with this one. The kubelet waits for a child that it
// has killed, and a disk that hangs can delay the end of a process for good.
err_t node_step_fork(why_t *why) MUST_USE;

// From now on, reports go to the kubelet by this descriptor. Until then they are printed.
void node_step_report_to(int fd);
// `percent` is 0 if it is not known. A step without progress is killed after some minutes.
PRINTF_LIKE(2, 3) void node_step_progress(int percent, const char *format, ...);
PRINTF_LIKE(1, 2) void node_step_warn(const char *format, ...);
// Completes the last report, and sends it if a kubelet waits.
void node_step_end(const node_step_t *step, err_t err, const why_t *why);
