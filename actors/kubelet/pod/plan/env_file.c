#include "actors/kubelet/pod/plan/env_file.h"
#include <string.h>

static bool is_blank(uint8_t c) { return c == ' ' || c == '\t' || c == '\r'; }

static const uint8_t *skip_blanks(const uint8_t *at, const uint8_t *end) {
    while (at < end && is_blank(*at)) at++;
    return at;
}

static const uint8_t *find_or_end(const uint8_t *at, const uint8_t *end, uint8_t wanted) {
    const uint8_t *found = memchr(at, wanted, (size_t)(end - at));
    return found ? found : end;
}

static bool ends_line(const uint8_t *at, const uint8_t *end) {
    at = skip_blanks(at, end);
    return at == end || *at == '\n' || *at == '#';
}

// Reads the assignment at *at, and moves *at behind its value. Returns its fault, or NULL.
static const char *read_assignment(const uint8_t **at, const uint8_t *end, bytes_t *ret_name,
                                   bytes_t *ret_value) {
    const uint8_t *line_end = find_or_end(*at, end, '\n'), *sign = find_or_end(*at, line_end, '=');
    if (sign == line_end) return "'=' is missing";
    if (sign == *at) return "the name is empty";
    if (is_blank(sign[-1])) return "a space before '=' is not allowed";
    *ret_name = (bytes_t){*at, (size_t)(sign - *at)};
    *ret_value = (bytes_t){sign, 0};
    *at = sign + 1;
    if (*at < line_end && is_blank(**at)) return NULL; // an empty value, as in a shell
    if (*at == line_end || **at != '\'') return "the value must be in single quotes";
    const uint8_t *first = *at + 1, *quote = find_or_end(first, end, '\'');
    if (quote == end) return "the closing quote is missing";
    *ret_value = (bytes_t){first, (size_t)(quote - first)};
    *at = quote + 1;
    return ends_line(*at, end) ? NULL : "text follows the closing quote";
}

err_t env_file_find(bytes_t file, const char *key, bytes_t *ret_value, why_t *why) {
    *ret_value = (bytes_t){0};
    if (!file.len) return ERR_OK;
    const uint8_t *first = file.at, *end = first + file.len;
    for (const uint8_t *at = first; at < end; at = find_or_end(at, end, '\n'), at += at < end) {
        const uint8_t *start = at = skip_blanks(at, end);
        bytes_t name, value;
        if (ends_line(at, end)) continue;
        const char *fault = read_assignment(&at, end, &name, &value);
        if (fault) {
            size_t line = 1;
            for (const uint8_t *c = first; c < start; c++) line += *c == '\n';
            return why_set(why, ERR_INVALID, "line %zu: %s", line, fault);
        }
        if (!bytes_eq(name, (bytes_t){(const uint8_t *)key, strlen(key)})) continue;
        *ret_value = value;
        break;
    }
    return ERR_OK;
}
