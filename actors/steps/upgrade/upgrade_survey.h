// upgrade_survey - asks the cluster which machines it has, and whether they are healthy.
#pragma once
#include "actors/machine/admin/store_ops.h"
#include "actors/shared/operations/upgrade_state.h"
#include "troupe/operations.pb-c.h"

// Sets `machines` to all nodes, members of the store and workers. It fails if no master may be
// stopped now.
err_t upgrade_survey(const store_ops_t *o, arena_t *arena, Operations__SurveyResult *result,
                     why_t *why) MUST_USE;
err_t upgrade_survey_state(const topology_vars_t *vars, arena_t *arena, const char *node,
                           upgrade_state_t *ret_state, why_t *why) MUST_USE;
// ERR_OK: all masters are sound and serve, and the node is Ready.
err_t upgrade_survey_check(const store_ops_t *o, const char *node, why_t *why) MUST_USE;
// Fails while a replicated volume is catching up. `ret_has_progress`: its sync runs.
err_t upgrade_survey_copies(const store_ops_t *o, bool *ret_has_progress, why_t *why) MUST_USE;
