// moved_actor - sends this machine's new address to every `machines` actor that its process is
// linked to, again and again until it is stopped.
//
//     moved/NODE ──NewAddress──► machines/OTHER ──► CONFIG/machines/NODE.cert, Machine NODE
//
// It ends its process if the answers show that this machine is a copy (runtime/link/twin.h).
#pragma once
#include "runtime/actor/kit.h"

typedef struct {
    char *address;
    uint64_t incarnation;                   // as in moved.NewAddress
    void (*report_twin)(const char *cause); // as in twin_policy_t
} moved_args_t;

extern const actor_def_t moved_actor;
