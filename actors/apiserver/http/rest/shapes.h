// shapes - objects as rows of a Table and as PartialObjectMetadata, in JSON. Pure.
#pragma once
#include "actors/apiserver/http/rest/answer.h"

#define META_VERSION "meta.k8s.io/v1"

const char *shapes_version(const answer_form_t *form);
// These three may change `obj`.
const ProtobufCMessage *shapes_metadata(arena_t *arena, const kind_t *k, ProtobufCMessage *obj);
void shapes_add_metadata(arena_t *arena, const answer_form_t *form, const kind_t *k,
                         ProtobufCMessage *obj, text_t *out);
void shapes_add_row(arena_t *arena, const answer_form_t *form, const kind_t *k,
                    ProtobufCMessage *obj, text_t *out);

void shapes_add_columns(const kind_t *k, text_t *out);
// Up to the opening bracket of the rows.
void shapes_begin_table(const answer_form_t *form, const kind_t *k, const char *revision,
                        bool with_columns, text_t *out);
