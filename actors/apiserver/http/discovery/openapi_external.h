// openapi_external - from the OpenAPI 2 document of another API server: the schemas of its kinds,
// as they join the document of this cluster. Old clients refuse the whole document for one schema
// that they cannot read, so each is written anew, and what is unclear becomes any value. Pure.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

// `out` gets `"NAME":{…},…`: the kinds of this group and version, and all that they refer to. The
// names are those of no other group. ERR_MALFORMED: that is no such document.
err_t openapi_external_read(arena_t *arena, bytes_t document, const char *group,
                            const char *version, text_t *out) MUST_USE;
