// pod_entrances - finds the ports that lead to some pods and hide the sender from them. Pure.
//
// These are node ports, host ports, and the external addresses of Services. A node masquerades such
// packets, so only their sender can tell where they go.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"
#include "troupe/api.pb-c.h"

typedef struct {
    const Core__Pod *const *pods;
    const Core__Service *const *services;
    size_t pods_len, services_len;
} pod_entrances_view_t;

// Sets the entrances of a fault, in the arena. A Service counts if it may lead to one of the pods.
// One without a selector may lead to any pod of its namespace.
void pod_entrances_find(arena_t *arena, const pod_entrances_view_t *view, Api__PodFault *fault);
