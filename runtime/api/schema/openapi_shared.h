// openapi_shared - keeps one copy of each schema of a custom kind for the whole process.
//
// The API server, the gateway and the controllers each have a scheme, and most kinds of a large
// operator have no objects. So equal texts are shared, and parsed when they are first used. All
// functions may be called from any thread.
#pragma once
#include "runtime/api/schema/openapi_schema.h"

typedef struct openapi_shared openapi_shared_t;

// *ret is *returned*, one reference. Fails if `json` is no schema.
err_t openapi_shared_open(const char *json, openapi_shared_t **ret, why_t *why) MUST_USE;
void openapi_shared_close(openapi_shared_t **shared);
// Both results are valid until the reference is closed.
const char *openapi_shared_json(const openapi_shared_t *shared);
const openapi_t *openapi_shared_schema(openapi_shared_t *shared);
