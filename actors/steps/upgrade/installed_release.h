// installed_release - asks which release of Troupe this machine has, before an upgrade.
#pragma once
#include "actors/machine/topology/topology.h"

// Returns the version of the program that runs on these folders, such as "0.4.0". If none runs, it
// is that of the installed `troupe`. Returns "" if it is not known.
const char *installed_release(arena_t *arena, const topology_vars_t *vars);
// Fails if the step from that release to this program skips another one.
[[nodiscard]] err_t installed_release_check(arena_t *arena, const topology_vars_t *vars,
                                            why_t *why);
