// step_child - the process that does one step of steps.proto, as its kubelet sees it.
//
//     troupe node-step DATA CGROUP_ROOT
//
// It reads the packed Step from KUBELET_STEP_REQUEST_FD. It writes Reports to
// KUBELET_STEP_REPORT_FD, each after its length as a uint32_t. The standard input and output of a
// SEND or RECEIVE are the data; those of other steps are the log. It exits when its kubelet closes
// the socket of reports.
#pragma once
#include "actors/kubelet/streams/kubelet_stream.h"
#include "troupe/steps.pb-c.h"

typedef struct {
    pid_t pid; // 0: none
    connection_t reports, data;
} step_child_t;

#define STEP_CHILD_NONE ((step_child_t){.reports.fd = -1, .data.fd = -1})

static inline bool step_has_data(const Steps__Step *step) {
    return step->action == STEPS__STEP__ACTION__SEND ||
           step->action == STEPS__STEP__ACTION__RECEIVE;
}

err_t step_child_start(step_child_t *child, actor_t *me, const Steps__Step *step,
                       why_t *why) MUST_USE;
// Returns the next report, in the actor's arena, or NULL. If the child has exited without its last
// one, that is made up.
Steps__Report *step_child_read(step_child_t *child, actor_t *me);
// Kills it with its programs. Pods that it has frozen thaw.
void step_child_done(step_child_t *child, actor_t *me);
// Returns a last report, in the actor's arena.
Steps__Report *step_child_end(actor_t *me, err_t err, const char *why);
