// stuck_pods - names the pods with a claim that a Ready node does not begin to start. Pure.
//
// Nodes report the causes that they can find without touching a user's path. This covers the rest.
#pragma once
#include "actors/shared/problems/problem.h"
#include <protobuf-c/protobuf-c.h>

enum { STUCK_PODS_AFTER_MS = 2 * 60 * 1000 };

void stuck_pods_find(ProtobufCMessage *const *pods, size_t len,
                     const ProtobufCMessage *const *nodes, size_t nodes_len, int64_t now_wall_ms,
                     problems_t *out);
