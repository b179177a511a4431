#include "runtime/format/shell_word.h"

void shell_word_add(text_t *out, const char *word) {
    static const char plain[] =
        "/.-_:=,0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    const char *quote = !*word || word[strspn(word, plain)] ? "'" : "";
    text_add(out, quote);
    for (; *word; word++)
        if (*word == '\'')
            text_add(out, "'\\''");
        else
            text_addc(out, *word);
    text_add(out, quote);
}

const char *shell_word(arena_t *arena, const char *word) {
    text_t out = {.arena = arena};
    shell_word_add(&out, word);
    return text_str(&out);
}
