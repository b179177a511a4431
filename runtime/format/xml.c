#include "runtime/format/xml.h"
#include "runtime/base/utf8.h"

static void add_escaped(text_t *out, const char *text, bool keeps_lines) {
    for (size_t left = strlen(text), step; left > 0; text += step, left -= step) {
        uint32_t c = utf8_at(text, left, &step);
        char bytes[4];
        if ((c < ' ' && !(keeps_lines && c == '\n')) || c == 0xFFFE || c == 0xFFFF) c = 0xFFFD;
        if (c == '&' || c == '<' || c == '>' || c == '"')
            text_addf(out, "&#%u;", c);
        else
            text_addn(out, bytes, utf8_put(c, bytes));
    }
}

void xml_add_text(text_t *out, const char *text) { add_escaped(out, text, false); }
void xml_add_lines(text_t *out, const char *text) { add_escaped(out, text, true); }
