// drain - which pods leave a node that is drained, and which must not without the user's word.
// Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

typedef struct {
    bool unmanaged;   // --force: pods that nothing creates again
    bool daemon_sets; // --ignore-daemonsets: leave their pods alone
    bool local_data;  // --delete-emptydir-data
} drain_flags_t;
typedef struct {
    size_t len;           // pods to evict: they stand first in the array now
    const char *refusals; // "": nothing speaks against it
    const char *warnings; // "": none
} drain_choice_t;
drain_choice_t drain_choose(arena_t *arena, ProtobufCMessage **pods, size_t len,
                            const drain_flags_t *flags);
