// volume_coverage - asks the API server for the volumes of covered_volumes.h.
#pragma once
#include "cli/troupe/admin/admin_api.h"
#include "runtime/status/covered_volumes.h"

err_t volume_coverage_list(client_t *client, arena_t *arena, covered_volumes_t *ret,
                           why_t *why) MUST_USE;
