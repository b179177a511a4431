// cel_lex - the words of an expression.
#pragma once
#include "runtime/api/cel/cel.h"

typedef enum {
    TOKEN_END,
    TOKEN_NAME,        // "in" is a sign
    TOKEN_QUOTED_NAME, // `a-b`, without the quotes
    TOKEN_VALUE,       // a number, string or bytes
    TOKEN_SIGN,
    TOKEN_BAD, // value.text: why
} token_kind_t;

typedef struct {
    token_kind_t kind;
    const char *at;
    size_t len;
    cel_value_t value;
} cel_token_t;

typedef struct {
    arena_t *arena;
    const char *text, *at;
} lexer_t;

cel_token_t lexer_next(lexer_t *l);
