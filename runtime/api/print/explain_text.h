// explain_text - a line in our own words for kinds, types and fields that people ask about.
#pragma once
#include "runtime/api/kinds.h"

// `name`: "Pod", "PodSpec.nodeName" – message and JSON name, the same in all versions. What only
// one kind has stands in its row. NULL: none.
const char *explain_text(const kind_t *k, const char *name);
