// copies_status - what `troupe status` says about replicated volumes. Pure.
#pragma once
#include "runtime/base/text.h"
#include <protobuf-c/protobuf-c.h>

typedef struct {
    const char *summary;  // NULL: there is no such volume
    const char *problems; // lines; NULL: none
    const char *syncing;  // names a volume that is catching up; NULL: none is
    bool has_progress;    // a sync runs
} copies_status_t;

copies_status_t copies_status(arena_t *arena, ProtobufCMessage *const *volumes, size_t len,
                              const ProtobufCMessage *const *nodes, size_t nodes_len);
