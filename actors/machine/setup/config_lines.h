// config_lines - sets top-level keys of a component file and takes them away again, and leaves
// everything else as a person wrote it. Pure.
//
//     kind: Store
//     logCut: 8Mi
//     join: true  # by troupe join
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

// `text` "": the file does not exist; it gets `kind`. ERR_CONFLICT: a person has set the key.
err_t config_lines_set(text_t *out, const char *text, const char *kind, const char *key,
                       const char *value, why_t *why) MUST_USE;
// Without the keys that were set here. False: nothing is left but the kind.
bool config_lines_clear(text_t *out, const char *text);
