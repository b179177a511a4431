// event - what both versions of Event share.
#pragma once
#include "runtime/api/kinds/kind.h"

extern const column_t event_columns[]; // of either version
kind_validate_fn event_validate;       // of the stored one
