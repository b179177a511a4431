// openapi_parts - what the parts of an OpenAPI document have in common. Private to openapi.c,
// openapi_paths.c and openapi_schemas.c.
#pragma once
#include "actors/apiserver/http/discovery/openapi.h"
#include "runtime/api/message/fields.h"

// Which schemas a document needs: those of its kinds, and all that they refer to.
typedef struct {
    const scheme_t *scheme;
    bool is_2;                   // OpenAPI 2.0, of all groups and versions
    const char *group, *version; // OpenAPI 3.0: of these
    const group_versions_t *all; // with those of other API servers; NULL: without
    text_t *out;
    bool *is_known;     // by api_type_at's index
    int *types;         // found so far, in order
    int len, described; // described: how many of them are written
    bool has_version;   // refers to OPENAPI_VERSION_NAME
    arena_t arena;
} document_t;

bool openapi_has(const document_t *d, const kind_t *k); // is it one of the document's kinds?

// ---- schemas (openapi_schemas.c) ----------------------------------------------------------------
// `"$ref":"#/…"`: the document must have that schema then.
void openapi_refer(document_t *d, const ProtobufCMessageDescriptor *type);
// The schema of the answer to /version, which is none of the API's messages.
#define OPENAPI_VERSION_NAME "io.k8s.apimachinery.pkg.version.Info"
void openapi_add_schemas(document_t *d); // all that were referred to

// ---- paths (openapi_paths.c) --------------------------------------------------------------------
void openapi_add_paths(document_t *d, const kind_t *k);
// "/apis/apps/" and "/apis/apps/v1/": which versions and resources there are.
void openapi_add_group_path(document_t *d, const char *group);
void openapi_add_version_path(document_t *d, const char *group, const char *version);
// What belongs to no group, by its name in the index ("version"). NULL: all of them. False: there
// is none of the name.
bool openapi_add_other_paths(document_t *d, const char *name);
const char *openapi_other_path(size_t i);   // the names; NULL behind the last one
void openapi_add_parameters(document_t *d); // of OpenAPI 2.0, to which operations refer
