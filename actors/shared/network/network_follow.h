// network_follow - follows the cluster's network settings from an actor.
#pragma once
#include "runtime/api/helpers/network_settings.h"
#include "runtime/client/informer.h"

informer_spec_t network_follow_spec(uint64_t tag);
// The informer must be synced. A refused watch says nothing about the settings.
network_settings_t network_follow_settings(const informer_t *informer);

// All zero at first.
typedef struct {
    network_settings_t settings;
    bool has_seen_map;
} network_held_t;
// The same, but a setting keeps its last value while that is missing or unreadable. A master of a
// later release may write unknown values.
network_settings_t network_follow_held(network_held_t *held, const informer_t *informer);
