// import_finish - moves the data of imported volumes from k3s' folder into Troupe's, while their
// pods run.
//
//     on each node: rename, and leave a link ─► the volume becomes a built-in one ─► the mark goes
//
// Each step may be repeated.
#pragma once
#include "actors/machine/admin/store_ops.h"

err_t import_finish(arena_t *arena, const store_ops_t *ops, why_t *why) MUST_USE;
