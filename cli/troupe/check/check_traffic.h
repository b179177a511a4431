// check_traffic - runs the pods of check_probes.h in a cluster, and removes them again.
#pragma once
#include "actors/shared/command/client.h"
#include "cli/troupe/check/check_probes.h"

// Sends traffic from each target of the plan, of which it needs only the nodes' names. Failed
// probes and pods that do not start are lines of the report; an error means that the check could
// not run. SIGINT, SIGTERM and SIGHUP end it with ERR_CANCELLED, after the cleanup.
err_t check_traffic(client_t *client, arena_t *arena, check_plan_t *plan, check_report_t *report,
                    why_t *why) MUST_USE;
