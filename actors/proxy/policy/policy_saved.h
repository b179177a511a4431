// policy_saved - keeps the last table of policies in the run folder, as input of `nft -f`.
//
// A node without a master cannot render its rules. If another program removes them, it writes this
// table again, also after a restart of Troupe.
#pragma once
#include "actors/proxy/policy/policy_table.h"
#include "runtime/base/why.h"

// After an error there is no saved table: an older one may allow too much.
err_t policy_saved_write(const char *run_dir, const policy_table_t *table, why_t *why) MUST_USE;
bool policy_saved_read(const char *run_dir, text_t *out); // false: there is none
bool policy_saved_exists(const char *run_dir);
void policy_saved_remove(const char *run_dir);
