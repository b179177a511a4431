// top_view - what `troupe top` shows: faults, links, actors and pods of a cluster as text. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/text.h"
#include "troupe/actor.pb-c.h"

typedef struct {
    const Actor__ActorInfos *actors;
    const Actor__ActorInfos *earlier; // the actors `elapsed_ms` ago, for their load; may be NULL
    int64_t elapsed_ms;
    const Actor__Faults *faults;
    const ProtobufCMessage *const *pods;
    size_t pods_len;
    int64_t now_wall_ms;
    size_t lines_max, columns_max; // size of the terminal; 0: no limit
} top_state_t;

// Appends the whole screen. With lines_max, the busiest actors and as many pods as fit.
void top_view(const top_state_t *state, text_t *out);
