#include "actors/apiserver/http/rest/yaml_words.h"
#include "runtime/api/tree/yaml_reader.h"
#include "runtime/base/budget.h"

// Go's reader is a port of libyaml. It counts lines from 0, but from 1 for errors of the scanner.
static const char *problem_of(arena_t *arena, const yaml_parser_t *parser) {
    size_t line = parser->problem_mark.line;
    if (line && parser->error == YAML_SCANNER_ERROR) line++;
    if (!line) line = parser->context_mark.line;
    return line ? arena_printf(arena, "line %zu: %s", line, parser->problem)
                : arena_strdup(arena, parser->problem);
}

const char *yaml_error_words(arena_t *arena, bytes_t body, const char *why) {
    yaml_reader_t reader CLEANUP(yaml_reader_done);
    if (!yaml_reader_init(&reader, body) || !body.len) return why;
    yaml_event_t event;
    // libyaml's time grows with the square of the depth.
    for (int depth = 0; depth <= NODE_DEPTH_MAX && yaml_reader_next(&reader, &event);) {
        yaml_event_type_t type = event.type;
        yaml_event_delete(&event);
        budget_spend(YAML_EVENT_STEPS + (size_t)depth);
        if (type == YAML_DOCUMENT_END_EVENT || type == YAML_STREAM_END_EVENT) break;
        depth += type == YAML_SEQUENCE_START_EVENT || type == YAML_MAPPING_START_EVENT;
        depth -= type == YAML_SEQUENCE_END_EVENT || type == YAML_MAPPING_END_EVENT;
    }
    return reader.parser.problem ? problem_of(arena, &reader.parser) : why;
}

void yaml_repeated_words(const node_t *tree, text_t *lines) {
    enum { TOLD_MAX = 32 };
    const node_t *again[TOLD_MAX];
    size_t len = tree->type == NODE_MAP ? node_repeated(tree, again, TOLD_MAX) : 0;
    for (size_t i = 0; i < len; i++)
        text_addf(lines, "%sline %u: key \"%s\" already set in map", lines->len ? "\n  " : "",
                  again[i]->line, again[i]->key);
    if (tree->type != NODE_MAP && tree->type != NODE_LIST) return;
    for (const node_t *c = tree->first; c; c = c->next) yaml_repeated_words(c, lines);
}
