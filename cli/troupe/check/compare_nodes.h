// compare_nodes - compares the real state of nodes with the API, for `troupe check`.
//
// The API and a node are read one after the other, and a node needs a moment for each change. So
// both are read again and again, and a difference counts only if every reading has it.
#pragma once
#include "actors/machine/check/check_report.h"
#include "actors/shared/command/client.h"

// Adds lines for each of the nodes, after at most `wait_ms` and one more reading. An error means
// that the API cannot be read.
err_t compare_nodes(client_t *client, const char *const *nodes, size_t len, int64_t wait_ms,
                    check_report_t *report, why_t *why) MUST_USE;
