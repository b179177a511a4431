// openapi_custom - the schemas of custom kinds in OpenAPI documents: what their definition says,
// and the fields that every object has. Pure.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/base/text.h"

// Templates for json_writer.h: the schemas of the two fields by which an object names its kind.
#define OPENAPI_API_VERSION                                                                       \
    "{'description':'APIVersion defines which schema the object follows: its group and version, " \
    "such as apps/v1.','type':'string'}"
#define OPENAPI_KIND \
    "{'description':'Kind is the name of the kind, such as Deployment.','type':'string'}"

// `"$ref":"#/components/schemas/com.example.v1.Backup"`, or that of a list of them.
void openapi_custom_reference(const kind_t *k, bool is_2, bool is_list, text_t *out);
// `,"com.example.v1.Backup":{…},"com.example.v1.BackupList":{…}`; `metadata` and `list_metadata`
// are references to their schemas.
void openapi_custom_schemas(const kind_t *k, bool is_2, const char *metadata,
                            const char *list_metadata, text_t *out);
