// encoding - texts as people save them: with a byte-order mark, in UTF-16 or UTF-32, without a last
// line end.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

// The text as UTF-8 without a mark, its last line ended, in `out`. ERR_MALFORMED names the line
// when the encoding is none of these: an 8-bit code page cannot be recognized.
err_t encoding_to_utf8(const char *text, size_t len, text_t *out, why_t *why) MUST_USE;
