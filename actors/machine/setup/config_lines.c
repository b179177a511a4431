#include "actors/machine/setup/config_lines.h"

#define MARK "  # by troupe join"

static bool has_key(const char *line, const char *key) {
    size_t len = strlen(key);
    return strncmp(line, key, len) == 0 && line[len] == ':';
}

static bool is_marked(const char *line, size_t len) {
    size_t mark = strlen(MARK);
    return len >= mark && memcmp(line + len - mark, MARK, mark) == 0;
}

static const char *next(const char *line) {
    line += strcspn(line, "\n");
    return line + (*line == '\n');
}

err_t config_lines_set(text_t *out, const char *text, const char *kind, const char *key,
                       const char *value, why_t *why) {
    if (!*text) text_addf(out, "kind: %s\n", kind);
    for (const char *line = text; *line; line = next(line)) {
        size_t len = strcspn(line, "\n");
        bool is_it = has_key(line, key);
        if (is_it && !is_marked(line, len))
            return why_set(why, ERR_CONFLICT, "it sets `%s` already; remove that line", key);
        if (!is_it) text_addf(out, "%.*s\n", (int)len, line);
    }
    text_addf(out, "%s: %s" MARK "\n", key, value);
    return ERR_OK;
}

bool config_lines_clear(text_t *out, const char *text) {
    bool has_more = false;
    for (const char *line = text; *line; line = next(line)) {
        size_t len = strcspn(line, "\n");
        if (is_marked(line, len)) continue;
        text_addf(out, "%.*s\n", (int)len, line);
        has_more |= len && !has_key(line, "kind");
    }
    return has_more;
}
