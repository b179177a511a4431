#include "actors/machine/supervisor/strikes.h"
#include "runtime/api/suspect.h"

static void remove_strike(strikes_t *strikes, size_t at) {
    free(strikes->at[at].line);
    vec_remove(strikes, at);
}

bool strikes_add(strikes_t *strikes, const char *line) {
    const char *uid = strchr(line, ' '), *revision = uid ? strchr(uid + 1, ' ') : NULL;
    if (!revision || strlen(line) >= SUSPECT_LINE_MAX) return false;
    size_t at = 0, identity_len = (size_t)(revision + 1 - line);
    while (at < strikes->len && strncmp(strikes->at[at].line, line, identity_len) != 0) at++;
    bool is_known = at < strikes->len;
    if (is_known || strikes->len == STRIKES_MAX) remove_strike(strikes, is_known ? at : 0);
    vec_push(strikes, ((strike_count_t){.line = str_dup(line), .is_set_aside = is_known}));
    return is_known;
}

void strikes_print(const strikes_t *strikes, text_t *out) {
    for (size_t i = 0; i < strikes->len; i++)
        if (strikes->at[i].is_set_aside) text_addf(out, "%s\n", strikes->at[i].line);
}

void strikes_done(strikes_t *strikes) {
    while (strikes->len) remove_strike(strikes, strikes->len - 1);
    vec_done(strikes);
}
