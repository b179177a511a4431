// openapi - the OpenAPI documents by which kubectl checks manifests, merges patches and explains
// fields. Pure: written from the kinds of a scheme, and from the schemas of their messages or of
// their definitions.
#pragma once
#include "actors/apiserver/http/discovery/group_versions.h"
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

// /openapi/v3: the path of each document. Those of other API servers are passed on to them.
void openapi_index(const scheme_t *s, const group_versions_t *all, text_t *out);
// The next two documents lack the custom kinds, whose parts are inserted at these offsets.
typedef struct {
    size_t paths_end, schemas_end;
} openapi_cuts_t;
// /openapi/v3/apis/GROUP/VERSION. Both cuts are 0 if there is no such group and version.
openapi_cuts_t openapi_3(const scheme_t *s, const char *group, const char *version, text_t *out);
// /openapi/v2: all groups in one document of the older format. `all` NULL: of this cluster alone.
openapi_cuts_t openapi_2(const scheme_t *s, const group_versions_t *all, text_t *out);
// Writes the parts of a custom kind: members of a JSON object, without a comma before the first.
void openapi_custom_parts(const kind_t *k, bool is_2, text_t *paths, text_t *schemas);
// Returns a number that changes when openapi_3 or the parts of its kinds change. 0: no such
// version.
uint64_t openapi_3_hash(const scheme_t *s, const char *group, const char *version);
// /openapi/v3/NAME: what is there besides kinds, such as "version" and "apis/apps". False: `name`
// is none of these.
bool openapi_other_document(const scheme_t *s, const group_versions_t *all, const char *name,
                            text_t *out);

// A document of version 2 as the protobuf message `openapi.v2.Document` of
// github.com/google/gnostic, which is the only form that kubectl reads. Several results in a row
// are one document with all of their paths and schemas. ERR_MALFORMED: `json` is no JSON.
err_t openapi_2_pack(arena_t *arena, bytes_t json, text_t *out) MUST_USE;
