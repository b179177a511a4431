#include "actors/apiserver/http/auth/token_file.h"
#include "runtime/base/map.h"
#include "runtime/io/typed_file.h"
#include <strings.h>

#define FORMAT "TOKEN,USER,UID,\"GROUP1,GROUP2\""
enum { COLUMNS = 4 };

// Returns the character between the columns. A token may contain a semicolon, so a line with
// commas needs all of its other separators before the first comma.
static char separator_of(const char *line) {
    size_t len = strcspn(line, ",");
    for (const char *other = ";\t"; *other; other++) {
        size_t count = 0;
        for (size_t i = 0; i < len; i++) count += line[i] == *other;
        if (count >= (line[len] ? COLUMNS - 1 : 1)) return *other;
    }
    return ',';
}

// Returns the next value without its quotes, and moves *at behind its separator.
static char *take_value(arena_t *arena, const char **at, char separator) {
    text_t out = {.arena = arena};
    bool is_quoted = false;
    const char *c = *at;
    for (; *c && (is_quoted || *c != separator); c++) {
        if (*c != '"')
            text_addc(&out, *c);
        else if (is_quoted && c[1] == '"')
            text_addc(&out, *++c);
        else
            is_quoted = !is_quoted;
    }
    *at = c + (*c == separator);
    return typed_trim(arena_strdup(arena, text_str(&out)));
}

static const char *trim_groups(arena_t *arena, char *list) {
    text_t out = {.arena = arena};
    while (list) {
        const char *group = typed_trim(strsep(&list, ","));
        if (*group) text_addf(&out, "%s%s", out.len ? "," : "", group);
    }
    return text_str(&out);
}

// Returns the warning about a line, or NULL.
static const char *parse_row(arena_t *arena, const char *line, token_file_row_t *ret) {
    char separator = separator_of(line);
    const char *rest = line;
    size_t quotes = 0;
    for (const char *c = line; *c; c++) quotes += *c == '"';
    ret->token = take_value(arena, &rest, separator);
    ret->user = take_value(arena, &rest, separator);
    ret->uid = take_value(arena, &rest, separator);
    ret->groups = trim_groups(arena, take_value(arena, &rest, separator));
    if (quotes % 2) return "a quote is not closed";
    if (strstr(line, "“") || strstr(line, "”")) return "typographic quotes do not count as quotes";
    if (rest[strspn(rest, ",; \t\"")]) return "columns after the fourth are ignored";
    return NULL;
}

static bool is_header(const token_file_row_t *row) {
    return strcasecmp(row->token, "token") == 0 &&
           (strcasecmp(row->user, "user") == 0 || strcasecmp(row->user, "username") == 0 ||
            strcasecmp(row->user, "user name") == 0 || strcasecmp(row->user, "name") == 0);
}

err_t token_file_parse(arena_t *arena, const char *file, char *text, token_file_row_fn *found,
                       void *arg, text_t *warnings, why_t *why) {
    typed_lines_t lines = {.rest = text};
    map_t seen = {0};
    err_t err = ERR_OK;
    for (char *line = typed_lines_next(&lines); line && !err; line = typed_lines_next(&lines)) {
        // Excel writes "sep=;" above a table.
        if (!line[strspn(line, ",; \t\"")] || streq(line, "sep=;") || streq(line, "sep=,"))
            continue;
        token_file_row_t row;
        const char *warning = parse_row(arena, line, &row);
        if (!*row.token || !*row.user) {
            err = why_set(why, ERR_INVALID, "%s:%zu: the %s is missing; write " FORMAT, file,
                          lines.number, *row.token ? "user" : "token");
        } else if (is_header(&row) && !map_len(&seen)) {
            continue;
        } else {
            if (warning) typed_warn(warnings, file, lines.number, "%s; write " FORMAT, warning);
            if (map_put(&seen, row.token, line))
                typed_warn(warnings, file, lines.number,
                           "an earlier line has the same token and is ignored");
            found(arg, &row);
        }
    }
    map_done(&seen);
    return err;
}
