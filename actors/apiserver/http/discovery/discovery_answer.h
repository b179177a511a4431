// discovery_answer - reads what another API server tells about its kinds. It is written anew, with
// the known fields in their types: clients refuse a whole document for one field that is wrong.
// Pure.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

// `out` gets the kinds of one group and version as a JSON list, as aggregated discovery has them.
// ERR_MALFORMED: that is no such document; `out` is as it was.
err_t discovery_answer_aggregated(arena_t *arena, bytes_t body, const char *group,
                                  const char *version, text_t *out, why_t *why) MUST_USE;
// The same from the older /apis/GROUP/VERSION.
err_t discovery_answer_resources(arena_t *arena, bytes_t body, text_t *out, why_t *why) MUST_USE;
// From /openapi/v3: the path of the document about one group and version. NULL: there is none.
const char *discovery_answer_openapi(arena_t *arena, bytes_t body, const char *group,
                                     const char *version);
