// import_finish - moves the data of imported volumes from k3s' folder into Troupe's, while their
// pods run.
//
//     on each node: rename, and leave a link ─► the volume becomes a built-in one ─► the mark goes
//
// Each step may be repeated.
#pragma once
#include "cli/troupe/topology/topology.h"

err_t import_finish(arena_t *arena, const topology_vars_t *vars, why_t *why) MUST_USE;
