// conditions - checks lists of the Condition type that many kinds share.
#pragma once
#include "runtime/api/check.h"

void check_conditions(field_errors_t *e, const path_t *path, Meta__Condition *const *at,
                      size_t len);
