// simulate - a whole cluster in one thread on virtual time, with faults from a seed, and a verdict.
//
//     client ─ net ─ m1: disk │ store │ apiserver │ informers scheduler controllers
//                    m2: …    m3: …
//                    node-1: kubelet proxy │ a made-up container runtime    node-2: …
//
// The actors are those that `troupe run` starts, on dispatchers as there (│); in some runs a master
// is one process, in others three. Only the network (runtime/sim), the files (files_fake), the
// state machine's backend (a sorted map) and the nodes' runtime are stood in for.
// The same seed and scenario give the same run, whose hash covers every delivery.
//
// Checked while it runs and at its end: one store leader per term, what was acknowledged is there,
// a watch shows each change once and in order, no pod is bound twice, no node over-committed; what
// was wanted is there some time after the faults have stopped, and the nodes agree with the API.
#pragma once
#include "actors/simulate/simulate_client.h"
#include "actors/simulate/simulate_faults.h"
#include "runtime/io/config.h"

enum { SIMULATE_NODES_MAX = 5000, SIMULATE_PODS_MAX = 20 * 1000, SIMULATE_WRITERS_MAX = 64 };

typedef struct {
    int64_t masters; // 1 or 3
    int64_t nodes, pods;
    int64_t deployments; // that the pods are spread over; 0: one for every eight pods
    int64_t proxies;     // nodes that have one, of those with a process of their own
    int64_t writers;     // clients that write and read without a pause (simulate_writer.h)
    int64_t jobs;        // unfinished Jobs of one client at a time (simulate_batch.h)
    bool experiments;    // a client orders them (simulate_experimenter.h)
    bool sets;           // a client keeps a StatefulSet and a DaemonSet (simulate_sets.h)
    int64_t length_ms, settle_ms;
    int64_t fault_every_ms, fault_for_ms, client_every_ms;
    int64_t restore_every_ms; // a restore or a recovery, on average; 0: none
    int64_t room_percent;    // of all nodes; a rollout holds more than is wanted, and nodes go
    int64_t apart_percent;   // of the seeds: each master is three processes, not one
    config_strings_t faults; // names of fault_kind_name (runtime/actor/targets.h)
} scenario_t;
extern const scenario_t scenario_standard;
extern const config_field_t scenario_config[]; // kind: Scenario
// ERR_INVALID: a number of masters that is neither 1 nor 3, or a fault that is none of its faults.
err_t scenario_check(const scenario_t *scenario, why_t *why) MUST_USE;

// Nothing but latency strikes: no node is ever gone, and whoever is declared so is so falsely.
bool scenario_is_calm(const scenario_t *scenario);

enum { FAULT_KINDS_LEN = ACTOR__FAULT_RULE__KIND__HANG + 1 };
typedef struct {
    char broken[SIMULATE_BROKEN_MAX]; // the first violated invariant; "": passed
    int promise;                      // which one: simulate_book_broken
    uint64_t hash;
    size_t operations, faults; // acknowledged; set
    size_t restores, recoveries;
    int64_t virtual_ms;
    size_t pods;
    int64_t silences; // of nodes that lived: scenario_is_calm
    int64_t checked[INVARIANTS_LEN], promised[PROMISES_LEN]; // how often
    uint32_t struck[FAULT_KINDS_LEN][CLUSTER_STATES_LEN]; // faults, by what the cluster was doing
} simulate_verdict_t;

void simulate_plan(const scenario_t *scenario, uint64_t seed, fault_plan_t *ret_plan);
// Either may be NULL.
typedef struct {
    FILE *trace;     // a line for each delivery and fault
    FILE *recording; // see simulate_record.h
} simulate_outputs_t;
// `plan`: some of the seed's faults; NULL: all. `outputs` may be NULL.
void simulate(const scenario_t *scenario, uint64_t seed, const fault_plan_t *plan,
              const simulate_outputs_t *outputs, simulate_verdict_t *ret_verdict);
