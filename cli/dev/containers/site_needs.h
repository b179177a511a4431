// site_needs - finds out what a computer lacks for `troupe dev --containers`, and names the cures.
#pragma once
#include "runtime/base/why.h"

// ERR_UNAVAILABLE, with one command for each thing that is missing.
err_t site_needs_check(why_t *why) MUST_USE;
