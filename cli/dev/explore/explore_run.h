// explore_run - runs a scenario once: puts the cluster back, starts the program, and takes the
// steps. It gives the faults to the gateway, kills the program for them, and ends them.
#pragma once
#include "actors/shared/command/client.h"
#include "cli/dev/dev_cluster.h"
#include "cli/dev/explore/fault_plan.h"
#include "cli/dev/explore/rest_plan.h"

#define EXPLORE_USER       "troupe:explored"
#define EXPLORE_KUBECONFIG "explored.kubeconfig" // in the cluster's folder

typedef struct {
    const char *text; // "apply widget.yaml"
    const char *const *argv;
    bool is_shell; // the user's own command, which may test something
} explore_step_t;

typedef struct {
    const dev_cluster_t *cluster;
    client_t *client, *api; // the first may ask the store and the gateway, the second the API
    const char *const *program;
    const explore_step_t *steps;
    size_t steps_len;
    const explore_step_t *check; // NULL: none
    object_ignores_t ignores;
    rest_times_t times;
    int64_t late_ms;   // after a step, a change by the program in this time is an error
    bool shows_output; // print the program's output
} explore_scenario_t;

typedef struct {
    run_record_t record;
    symptoms_t symptoms; // the run ends at the first step that has symptoms
    size_t step;         // that step's number
    size_t span_end;     // the second step of a fault that lasts over two; 0: there is none
    bool has_all_faults; // each was reached
    const char *remark;  // in the record's arena: what is no finding, but may be a bug; NULL: none
} explore_outcome_t;

// Makes both clients for the scenario's cluster. The caller destroys them.
err_t explore_connect(explore_scenario_t *scenario, why_t *why) MUST_USE;
// Takes these steps without the program, and saves the state from which each run starts.
err_t explore_prepare(const explore_scenario_t *scenario, const explore_step_t *steps, size_t len,
                      why_t *why) MUST_USE;
// A run without faults is not judged; with a reference, it only has the pace of the others.
// An error: the run could not be made; ERR_CANCELLED: a
// signal has come. Call explore_outcome_done in any case.
err_t explore_run(const explore_scenario_t *scenario, const run_reference_t *reference,
                  const fault_set_t *faults, explore_outcome_t *ret_outcome, why_t *why) MUST_USE;
// Adds the differences of the outcome's step from the plain runs, with texts in the arena.
void explore_judge(arena_t *arena, const run_reference_t *reference,
                   const explore_outcome_t *outcome, symptoms_t *symptoms);
void explore_outcome_done(explore_outcome_t *outcome);
