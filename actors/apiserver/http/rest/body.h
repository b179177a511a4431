// body - the object that a request carries, as JSON, YAML or protobuf. Pure.
#pragma once
#include "actors/apiserver/http/rest/translate.h"

// NULL: *ret_obj is an object of kind `k`. Else the Status to answer with. What was passed over in
// the body is told among out->warnings.
Meta__Status *body_read(arena_t *arena, const kind_t *k, const rest_call_t *call,
                        ProtobufCMessage **ret_obj, translated_t *out);
