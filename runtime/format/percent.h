// percent - the %XX coding of URLs (RFC 3986). Pure.
#pragma once
#include "runtime/base/text.h"

// Adds the text with %XX for each byte that is no ASCII letter, no digit and not in `plain`.
void percent_encode(text_t *out, const char *text, size_t len, const char *plain);

// In a query "+" means a space.
typedef enum { PERCENT_PATH, PERCENT_QUERY } percent_place_t;
// Decodes in place and returns `text`. A broken escape stays as it is. So does %00, which would
// cut the text short.
char *percent_decode(char *text, percent_place_t place);
