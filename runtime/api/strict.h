// strict - checks that earlier releases of Troupe lacked. A stored object may fail them.
//
//     check_enum(strict(e), PATH(path, "seLinuxChangePolicy"), policy, policies);
//
// The API server collects their errors in a second list. An update may keep the errors that the
// stored object has. Troupe's own actors and restores are exempt, so a stored Deployment still gets
// its pods. So no code may rely on an object having passed a strict check.
#pragma once
#include "runtime/api/errors.h"

// Returns the list that takes the errors of strict checks.
static inline field_errors_t *strict(field_errors_t *e) { return e->strict ? e->strict : e; }

// Appends each error of `found` that `stored` lacks. Indexes in paths are ignored, so an invalid
// item may move in its list. Each stored error excuses one error, so such an item cannot be copied.
void strict_add_new(field_errors_t *errors, const field_errors_t *found,
                    const field_errors_t *stored);
