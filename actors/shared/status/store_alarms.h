// store_alarms - puts the problems of a store member into its StatusReply, and reads them. Pure.
#pragma once
#include "actors/shared/problems/problem.h"
#include "troupe/store.pb-c.h"

#define STORE_ROLE_DAMAGED "damaged" // in the StatusReply of a member that waits for its repair

void store_alarms_write(const problems_t *problems, Store__StatusReply *reply);
problem_t store_alarms_unpack(const Store__Problem *packed); // the result borrows its texts
// Appends the member's problems, except for those whose id and name `out` already has: several
// members report the same full disk or foreign machine.
void store_alarms_read(const Store__StatusReply *reply, problems_t *out);
// Returns true if the member has an alarm about damage, whether it still serves or not.
bool store_alarms_report_damage(const Store__StatusReply *reply);
