// zone_hints - divides the endpoints of a service among zones, in proportion to their processors.
// This is the annotation `service.kubernetes.io/topology-mode: Auto`. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

typedef struct {
    const char *name;
    int64_t cpu_milli; // allocatable, of its ready workers
} zone_share_t;
typedef struct {
    const zone_share_t *at;
    size_t len;
} zone_shares_t;

bool zone_hints_are_wanted(const Core__Service *service);
// Returns the node's zone and share. The name is NULL if the node does not count, and "" if it
// lacks a zone.
zone_share_t zone_share_of(const Core__Node *node);
// Returns no zones if a node that counts lacks its zone or its processors.
zone_shares_t zone_shares_of(arena_t *arena, const Core__Node *const *nodes, size_t len);
// Replaces the zone of each ready endpoint by the zone that it serves. Returns false if there must
// be no hints: an endpoint has no zone, or some would get over 20 % more than their share.
bool zone_hints_assign(arena_t *arena, zone_shares_t zones, const char **endpoints, size_t len);
