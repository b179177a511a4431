// restore_consent - finds the namespaces that would get objects or data of another namespace. Pure.
//
// Such a namespace may have another owner, so the user must name its UID. `--yes` is no answer: a
// script does not know that the name has a new owner. No consent is needed if the plan would open
// or replace nothing.
#pragma once
#include "actors/shared/restore/restore_batch.h"

// Adds the warnings to the batch's text, and sets its `mixed_uids`.
err_t restore_consent_find(restore_batch_t *b, why_t *why) MUST_USE;
// Returns true if the spec has all of `mixed_uids`.
bool restore_consent_is_given(const restore_batch_t *b);
