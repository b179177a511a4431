// policy_blocks - turns the ipBlocks of a rule into the elements of an interval set. Pure.
#pragma once
#include "runtime/api/helpers/network_policy.h"
#include "runtime/base/text.h"

// Appends a line "FIRST-LAST" for each range of this family. The ranges neither overlap nor touch:
// the kernel refuses an element that lies inside of another.
void policy_blocks_print(arena_t *arena, const policy_rule_t *rule, ip_family_t family,
                         text_t *out);
