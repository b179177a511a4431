// json_writer - writes JSON from a template, and escapes the values. Pure.
//
//     json_addf(out, "{'name':'%s','ready':%s,'ports':[", name, json_bool(is_ready));
//     for (…) json_addf(out, ",%d", port);
//     json_addf(out, "]}");
//
// In a template ' stands for ". Between quotes, %s and %.*s are text: they are escaped, NULL is
// empty, and bytes that are not UTF-8 become U+FFFD. Outside of quotes they are JSON already, and
// are copied. Other conversions are printf's, for numbers. A template closes each quote that it
// opens. A comma at its start is left out where no value precedes it.
//
// API objects are written by runtime/api/codec, and trees by runtime/api/tree/node.h.
#pragma once
#include "runtime/base/text.h"

void json_addf(text_t *out, const char *template, ...) PRINTF_LIKE(2, 3);
const char *json_printf(arena_t *arena, const char *template, ...) PRINTF_LIKE(2, 3);
static inline const char *json_bool(bool value) { return value ? "true" : "false"; }

// Adds a string of valid UTF-8 with its quotes, escaped as Go's encoding/json does it.
void json_write_string(text_t *out, const char *s, size_t len);
