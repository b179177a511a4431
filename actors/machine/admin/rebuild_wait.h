// rebuild_wait - waits until this machine's store member has all data from the others, and votes.
#pragma once
#include "actors/machine/admin/store_ops.h"

// It only prints advice if the member does not run.
err_t rebuild_wait(const store_ops_t *o, why_t *why) MUST_USE;
