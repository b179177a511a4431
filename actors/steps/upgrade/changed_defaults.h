// changed_defaults - finds what works with release 0.4.0 and would fail with this release's safer
// defaults, so that an upgrade stops before it changes anything.
#pragma once
#include "actors/machine/topology/topology.h"

// In the configuration folder: the user accepts these changes.
#define CHANGED_DEFAULTS_ACCEPTED "accept-0.5"

// Adds a line for each site, address, login, webhook or start that would fail, and for what cannot
// be read. Adds none for a cluster that runs this release, or if the user has accepted them.
void changed_defaults_find(arena_t *arena, const topology_t *topology, text_t *findings);
