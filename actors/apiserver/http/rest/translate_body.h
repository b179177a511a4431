// translate_body - translates a request within the budget of one request. Pure.
#pragma once
#include "actors/apiserver/http/rest/translate.h"

enum { TRANSLATE_MAX_BYTES = 24 << 20 };

// As translate, but 413 if the body costs too much. Only the result stays in the arena: the trees
// that a body is parsed into can be fifty times its size.
Meta__Status *translate_within_budget(arena_t *arena, const rest_route_t *route,
                                      const rest_call_t *call, translated_t *ret);
