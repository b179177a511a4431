// copies_status - counts the replicated volumes, and finds their problems. Pure.
#pragma once
#include "actors/shared/problems/problem.h"
#include <protobuf-c/protobuf-c.h>

typedef struct {
    const char *summary; // NULL: there is no such volume
    problems_t problems;
    const char *syncing; // why an upgrade must wait for the copies; NULL: it need not
    bool has_progress;   // a sync runs
} copies_status_t;

copies_status_t copies_status(arena_t *arena, ProtobufCMessage *const *volumes, size_t len,
                              const ProtobufCMessage *const *nodes, size_t nodes_len);
