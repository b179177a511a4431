// formats - texts of a certain form, which schemas (`format: date`) and CEL (`format.date()`) know.
#pragma once
#include "runtime/base/check.h"

bool format_is_time(const char *text); // RFC 3339
bool format_is_date(const char *text); // "2024-01-31"
bool format_is_uuid(const char *text);
bool format_is_base64(const char *text);
// Takes Go's form, and else each number with a known unit in the text: "1d", "3 weeks", "PT5S".
bool format_read_duration(const char *text, int64_t *ret_nanos);
