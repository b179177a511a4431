// explain_text - returns the descriptions of messages and fields, for `explain` and OpenAPI.
// The build compiles them from proto/texts. They are constant data without pointers, so they take
// memory only after they are read. A lookup is one access to an array.
#pragma once
#include "runtime/api/message/fields.h"

// Both return NULL if there is no text. `field` is one of api_fields(type).
const char *explain_type_text(const api_type_t *type);
const char *explain_field_text(const api_type_t *type, const api_field_t *field);
