// json_values - single values as Go's encoding/json writes them. For json_write.c.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"

void json_write_int(text_t *out, int64_t v);
void json_write_double(text_t *out, double v);
void json_write_time(text_t *out, int64_t seconds, int32_t nanos, int digits); // of the fraction
void json_write_base64(text_t *out, bytes_t bytes);
void json_write_raw(text_t *out, bytes_t json); // compact; null if it is no JSON
// Returns true for compact maps with nothing but maps in them. Such a text can be copied.
bool json_is_plain_maps(bytes_t json);
