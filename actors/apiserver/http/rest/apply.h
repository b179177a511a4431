// apply - what server-side apply, patches and field managers need of an HTTP request. Pure.
#pragma once
#include "actors/apiserver/http/rest/translate.h"

// Returns the parameter fieldManager as valid UTF-8, or "".
const char *apply_named_manager(arena_t *arena, const rest_call_t *call);
// Who writes: the parameter fieldManager, else the client's program ("kubectl" of
// "kubectl/v1.33.0 (linux/amd64)").
const char *apply_manager(arena_t *arena, const rest_call_t *call);
bool apply_is_asked(const rest_call_t *call); // by the body's type
// With fieldValidation=Strict, a patch with unknown or repeated fields is refused. NULL: it is
// good. Without it, repeated fields give warnings here, and unknown ones in the API server.
Meta__Status *apply_check_patch(arena_t *arena, const kind_t *k, const rest_call_t *call,
                                translated_t *out);
// The manifest, which may be YAML, as JSON. NULL: *ret_json is filled.
Meta__Status *apply_read(arena_t *arena, const rest_call_t *call, ProtobufCBinaryData *ret_json,
                         translated_t *out);
