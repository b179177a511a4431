// xml - escapes text for XML. Pure.
#pragma once
#include "runtime/base/text.h"

// Adds any bytes as the content of an element or of an attribute in double quotes. XML has no
// character for most control codes, so these are replaced.
void xml_add_text(text_t *out, const char *text);
// The same, but line feeds stay.
void xml_add_lines(text_t *out, const char *text);
