// check_probes - writes the pods with which `troupe check` sends traffic, and reads their results.
// Pure.
//
//     node 0                                 node 1
//     client-0 ──► server-0                  server-1
//          ├─────► Service server-0 ─┘          ▲
//          ├────────────────────────────────────┤
//          ├─────► Service server-1 ────────────┘
//          └─────► DNS, API
//
// A server answers with its own name, so an answer from another program does not count. A client
// writes the number of each probe that succeeds to its termination message.
#pragma once
#include "actors/machine/check/check_report.h"

#define CHECK_NAMESPACE "troupe-check"
#define CHECK_LABEL     "cluster.troupe.io/check" // marks that namespace

typedef struct {
    const char *node;
    const char *pod_ip, *service_ip; // its server's addresses; the clients need them
    size_t number;                   // in the names of its pods and its service
} check_target_t;

typedef struct {
    const char *image;
    int64_t retry_s; // a probe fails if it has not succeeded within this time
    check_target_t *targets;
    size_t len;
} check_plan_t;

// Each returns YAML, in the arena.
const char *check_probes_namespace(void);
const char *check_probes_server(arena_t *arena, const check_plan_t *plan, size_t target);
const char *check_probes_client(arena_t *arena, const check_plan_t *plan, size_t target);
// Adds a line for each probe of a client, given its termination message.
void check_probes_report(check_report_t *report, arena_t *arena, const check_plan_t *plan,
                         size_t target, const char *message);
