// gotemplate_parse - the text of a Go template as a tree; gotemplate.h is the face.
#pragma once
#include "runtime/api/tree/node.h"

typedef struct pipeline pipeline_t;
typedef struct operand operand_t;
typedef enum {
    OPERAND_DOT,      // .  and what follows it: .metadata.name
    OPERAND_VARIABLE, // $x, $
    OPERAND_CONSTANT, // "text", 5, 1.5, 'c', true, nil
    OPERAND_FUNCTION, // len; only the first one of a command is called with the others
    OPERAND_PIPELINE, // ( … )
} operand_type_t;
struct operand {
    operand_type_t type;
    const char *name; // of a variable (without $) or function
    const node_t *constant;
    const pipeline_t *pipeline;
    const char *const *fields; // that follow: .a.b
    size_t fields_len;
    operand_t *next; // of the same command
};

typedef struct command command_t;
struct command {
    operand_t *first;
    command_t *next; // takes this one's value as its last argument
};
struct pipeline {
    const char *variables[2]; // $i, $item := …
    size_t variables_len;
    bool assigns; // = instead of :=
    command_t *first;
};

typedef enum {
    ACTION_TEXT,
    ACTION_PRINT,
    ACTION_IF,
    ACTION_RANGE,
    ACTION_WITH,
    ACTION_BREAK,
    ACTION_CONTINUE,
    ACTION_TEMPLATE, // {{template "name" pipeline}}
} action_type_t;
typedef struct action action_t;
struct action {
    action_type_t type;
    action_t *next;
    const char *text; // of ACTION_TEXT; of ACTION_TEMPLATE its name
    size_t text_len;
    const pipeline_t *pipeline; // NULL: none
    action_t *then, *otherwise;
};

typedef struct definition definition_t;
struct definition { // {{define "name"}}; the whole text has the name ""
    const char *name;
    action_t *body;
    definition_t *next;
};

err_t gotemplate_parse(arena_t *arena, const char *text, definition_t **ret_first,
                       why_t *why) MUST_USE;
