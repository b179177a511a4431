// json_indent - spreads compact JSON over lines, with two spaces for each level. Pure.
#pragma once
#include "runtime/base/text.h"

// Adds the valid JSON `text` to `out`. Returns false, and stops, if `out` grows past `max_bytes`.
bool json_indent(const char *text, size_t len, size_t max_bytes, text_t *out);
