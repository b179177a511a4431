#include "runtime/api/tree/yaml_reader.h"

enum { DIRECTIVES_MAX = 64, DEFAULT_DIRECTIVES = 2, PREFIX_MAX_BYTES = 1024 };

// Returns NULL if the directives of the present document are within the limits. libyaml adds the
// two default ones behind the last.
static const char *refusal_of(const yaml_parser_t *parser) {
    const yaml_tag_directive_t *first = parser->tag_directives.start,
                               *end = parser->tag_directives.top;
    if (end - first > DIRECTIVES_MAX + DEFAULT_DIRECTIVES) return "more than 64 %TAG directives";
    for (const yaml_tag_directive_t *at = first; at < end; at++)
        if (strnlen((const char *)at->prefix, PREFIX_MAX_BYTES + 1) > PREFIX_MAX_BYTES)
            return "the prefix of a %TAG directive has more than 1024 bytes";
    return NULL;
}

// libyaml asks for 16 KiB at a time.
static int read_piece(void *arg, unsigned char *to, size_t max, size_t *ret_len) {
    yaml_reader_t *reader = arg;
    if (refusal_of(&reader->parser)) return 0;
    *ret_len = reader->rest.len < max ? reader->rest.len : max;
    if (!*ret_len) return 1;
    memcpy(to, reader->rest.at, *ret_len);
    reader->rest = (bytes_t){reader->rest.at + *ret_len, reader->rest.len - *ret_len};
    return 1;
}

bool yaml_reader_init(yaml_reader_t *reader, bytes_t text) {
    reader->rest = text;
    if (!yaml_parser_initialize(&reader->parser)) return false;
    yaml_parser_set_input(&reader->parser, read_piece, reader);
    return true;
}

bool yaml_reader_next(yaml_reader_t *reader, yaml_event_t *ret_event) {
    bool is_read = yaml_parser_parse(&reader->parser, ret_event);
    if (is_read && ret_event->type != YAML_DOCUMENT_START_EVENT) return true;
    const char *refusal = refusal_of(&reader->parser);
    if (!refusal) return is_read;
    if (is_read) yaml_event_delete(ret_event);
    reader->parser.error = YAML_READER_ERROR;
    reader->parser.problem = refusal;
    reader->parser.context = NULL;
    return false;
}

void yaml_reader_done(yaml_reader_t *reader) { yaml_parser_delete(&reader->parser); }
