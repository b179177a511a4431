#include "runtime/format/json_indent.h"

static void new_line(text_t *out, int depth) { text_addf(out, "\n%*s", 2 * depth, ""); }

// Returns the position of the string's closing quote.
static size_t end_of_string(const char *text, size_t len, size_t at) {
    for (at++; at + 1 < len && text[at] != '"'; at++) at += text[at] == '\\';
    return at < len ? at : len - 1;
}

bool json_indent(const char *text, size_t len, size_t max_bytes, text_t *out) {
    int depth = 0;
    for (size_t at = 0; at < len; at++) {
        char c = text[at];
        bool opens = c == '{' || c == '[', closes = c == '}' || c == ']';
        bool is_empty_pair = opens && at + 1 < len && (text[at + 1] == '}' || text[at + 1] == ']');
        size_t last = c == '"' ? end_of_string(text, len, at) : at + is_empty_pair;
        if (closes) new_line(out, --depth);
        text_addn(out, text + at, last - at + 1);
        if (c == ':') text_addc(out, ' ');
        if (opens && !is_empty_pair) depth++;
        if (c == ',' || (opens && !is_empty_pair)) new_line(out, depth);
        if (out->len > max_bytes) return false;
        at = last;
    }
    return true;
}
