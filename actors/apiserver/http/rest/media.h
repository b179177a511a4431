// media - in which form a client wants its answer, from its Accept header. Pure.
//
//     application/json;as=Table;v=v1;g=meta.k8s.io,application/json   → JSON, as a Table
#pragma once
#include "runtime/base/check.h"

typedef enum { MEDIA_JSON, MEDIA_YAML, MEDIA_PROTOBUF } media_type_t;
typedef enum { SHAPE_OBJECT, SHAPE_TABLE, SHAPE_METADATA, SHAPE_DISCOVERY } media_shape_t;
typedef struct {
    media_type_t type;
    media_shape_t shape;
    bool is_beta; // of a Table or metadata: meta.k8s.io/v1beta1
    bool is_list; // of metadata: PartialObjectMetadataList
} media_t;

// Which shapes the answer may have: 1 << SHAPE_TABLE …
#define MEDIA_SHAPES_OF_OBJECTS   (1u << SHAPE_OBJECT | 1u << SHAPE_TABLE | 1u << SHAPE_METADATA)
#define MEDIA_SHAPES_OF_DISCOVERY (1u << SHAPE_OBJECT | 1u << SHAPE_DISCOVERY)
#define MEDIA_TAKES_WILDCARD      (1u << 16) // "application/*" means JSON, as for custom kinds

// False: none of the wanted forms can be had (406). `accept` NULL or "": JSON.
bool media_negotiate(const char *accept, unsigned shapes, media_t *ret_media);
// The same for objects that have no form in protobuf; their metadata has.
bool media_negotiate_text(const char *accept, media_t *ret_media);
bool media_is_known(const char *accept);                // names a known type, in whatever form
bool media_takes(const char *accept, const char *type); // names this type, or any
// The Content-Type of a request's body. False: not supported (415). NULL or "": JSON.
bool media_of_body(const char *content_type, media_type_t *ret_type);
const char *media_content_type(media_type_t type, bool is_watch);
