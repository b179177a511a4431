// restore_survey - finds out what a Restore of deleted objects, a namespace or a claim would do.
// It changes nothing. Pure.
#pragma once
#include "actors/shared/restore/restore_batch.h"
#include "actors/shared/restore/undelete_choice.h"

#define PART_SURVEY_NO_DATA ERR_EXPIRED // the backup has the claim, but not its data

// These fill the batch, which the caller ends also after an error. The result counts only if the
// client wants nothing.
err_t undelete_survey(restore_batch_t *b, why_t *why) MUST_USE; // for `spec.deleted`
err_t part_survey(restore_batch_t *b, why_t *why) MUST_USE;     // for `spec.only`

err_t undelete_survey_target(const scheme_t *scheme, const Operations__RestoreDeleted *deleted,
                             undelete_target_t *ret, why_t *why) MUST_USE;
// Returns the error for a target that has no copy.
err_t undelete_survey_refuse(const undelete_target_t *target, bool offers_since,
                             why_t *why) MUST_USE;
