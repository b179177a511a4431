// network_follow - follows the cluster's network settings from an actor.
#pragma once
#include "runtime/api/helpers/network_settings.h"
#include "runtime/client/informer.h"

informer_spec_t network_follow_spec(uint64_t tag);
// False until the informer has an answer. A master of an earlier release refuses the watch; the
// settings are then those of an upgraded cluster.
bool network_follow_is_known(const informer_t *informer);
network_settings_t network_follow_settings(const informer_t *informer);
