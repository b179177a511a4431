// revival_consent - asks before objects or data go into another namespace than the one they had.
//
// `--yes` is no answer to this question: a script does not know that the name has a new owner. The
// option --namespace-uid is. Nothing is asked if the plan would open or replace nothing.
#pragma once
#include "cli/troupe/admin/store_ops.h"
#include "cli/troupe/backup/revival_batch.h"

#define REVIVAL_CONSENT_HELP "go on although the namespace with this UID may have another owner"

// `agreed_uids` are separated by commas, and may be NULL. A dry run only prints the warnings.
err_t revival_consent_ask(const revival_batch_t *p, const store_ops_t *ops, const char *agreed_uids,
                          why_t *why) MUST_USE;
