#include "cli/troupectl/gotemplate/gotemplate_parse.h"
#include "runtime/base/utf8.h"
#include <ctype.h>

enum { TEMPLATE_DEPTH_MAX = 100 };

typedef struct {
    arena_t *arena;
    const char *start, *at;
    bool is_inside;      // between {{ and }}
    size_t depth, loops; // of blocks and parentheses; of ranges
    definition_t *definitions;
    err_t err;
    why_t *why;
} gotemplate_parse_reader_t;

// How a list of actions ended.
typedef enum { END_OF_TEXT, END_END, END_ELSE } end_t;

static void fail(gotemplate_parse_reader_t *r, const char *text) {
    if (r->err) return;
    size_t line = 1;
    for (const char *c = r->start; c < r->at; c++) line += *c == '\n';
    r->err = why_set(r->why, ERR_INVALID, "template line %zu: %s", line, text);
}

// ---- inside an action ---------------------------------------------------------------------------
static void skip_space(gotemplate_parse_reader_t *r) {
    while (isspace((unsigned char)*r->at)) r->at++;
}

// "}}", or " -}}" which also takes the white space that follows.
static bool take_close(gotemplate_parse_reader_t *r) {
    const char *before = r->at;
    skip_space(r);
    bool trims = r->at > r->start && isspace((unsigned char)r->at[-1]) && !strncmp(r->at, "-}}", 3);
    if (!trims && strncmp(r->at, "}}", 2) != 0) {
        r->at = before;
        return false;
    }
    r->at += trims ? 3 : 2;
    if (trims) skip_space(r);
    r->is_inside = false;
    return true;
}

static bool is_word_char(char c) { return isalnum((unsigned char)c) || c == '_' || (c & 0x80); }

static const char *take_word(gotemplate_parse_reader_t *r) {
    const char *from = r->at;
    while (is_word_char(*r->at)) r->at++;
    return arena_strndup(r->arena, from, (size_t)(r->at - from));
}

static const char *peek_word(gotemplate_parse_reader_t *r) {
    skip_space(r);
    const char *at = r->at, *word = take_word(r);
    r->at = at;
    return word;
}

static bool take(gotemplate_parse_reader_t *r, const char *token) {
    skip_space(r);
    if (strncmp(r->at, token, strlen(token)) != 0) return false;
    r->at += strlen(token);
    return true;
}

static node_t *string_node(gotemplate_parse_reader_t *r, const char *text, size_t len) {
    node_t *n = node_new(r->arena, NODE_STRING);
    n->text = arena_strndup(r->arena, text, len);
    n->text_len = len;
    return n;
}

// The escapes of Go's strings that JSON has too, and \a \v \' \x41 \101.
static size_t take_escape(gotemplate_parse_reader_t *r, char *ret_bytes) {
    static const char letters[] = "abfnrtv\\\"'", bytes[] = "\a\b\f\n\r\t\v\\\"'";
    char c = *r->at++;
    const char *found = c ? strchr(letters, c) : NULL;
    if (found) {
        ret_bytes[0] = bytes[found - letters];
        return 1;
    }
    int base = c == 'x' || c == 'u' || c == 'U' ? 16 : 8;
    int digits = c == 'x' ? 2 : c == 'u' ? 4 : c == 'U' ? 8 : 3;
    if (base == 8) r->at--;
    char number[9] = "";
    for (int i = 0; i < digits; i++, r->at++) {
        if (!isxdigit((unsigned char)*r->at) || (base == 8 && *r->at > '7')) {
            fail(r, "invalid escape in a string");
            return 0;
        }
        number[i] = *r->at;
    }
    uint32_t code = (uint32_t)strtoul(number, NULL, base);
    if (c != 'u' && c != 'U') {
        ret_bytes[0] = (char)code;
        return 1;
    }
    if (code > 0x10ffff || (code >= 0xd800 && code < 0xe000)) fail(r, "invalid escape in a string");
    return r->err ? 0 : utf8_put(code, ret_bytes);
}

static node_t *take_string(gotemplate_parse_reader_t *r) {
    char quote = *r->at++;
    text_t text = {.arena = r->arena};
    while (*r->at && *r->at != quote && !r->err) {
        if (*r->at == '\n' && quote != '`') break;
        if (*r->at == '\\' && quote != '`') {
            char bytes[4];
            r->at++;
            text_addn(&text, bytes, take_escape(r, bytes));
        } else {
            text_addc(&text, *r->at++);
        }
    }
    if (*r->at != quote) {
        fail(r, "unterminated quoted string");
        return NULL;
    }
    r->at++;
    if (quote != '\'') return string_node(r, text_str(&text), text.len);
    size_t len = 0;
    uint32_t code = text.len ? utf8_at(text.at, text.len, &len) : 0;
    if (!text.len || len != text.len) fail(r, "malformed character constant");
    node_t *n = node_new(r->arena, NODE_NUMBER);
    n->text = arena_printf(r->arena, "%u", (unsigned)code);
    n->text_len = strlen(n->text);
    return n;
}

// As Go writes numbers: 1_000, 0x10, 1e3, +5.
static node_t *take_number(gotemplate_parse_reader_t *r) {
    text_t digits = {.arena = r->arena};
    for (; is_word_char(*r->at) || (*r->at && strchr("+-.", *r->at)); r->at++)
        if (*r->at != '_') text_addc(&digits, *r->at);
    char *end;
    double v = strtod(text_str(&digits), &end);
    if (!digits.len || *end) {
        fail(r, "bad number syntax");
        return NULL;
    }
    node_t *n = node_new(r->arena, NODE_NUMBER);
    n->text = digits.at;
    if (strpbrk(n->text, "xX")) n->text = arena_printf(r->arena, "%.0f", v);
    if (*n->text == '+') n->text++;
    n->text_len = strlen(n->text);
    return n;
}

static const pipeline_t *take_pipeline(gotemplate_parse_reader_t *r);

static void take_fields(gotemplate_parse_reader_t *r, operand_t *operand) {
    const char **fields = NULL;
    size_t len = 0, room = 0;
    while (*r->at == '.' && is_word_char(r->at[1])) {
        r->at++;
        if (len == room) {
            const char **more = ARENA_ARRAY(r->arena, const char *, room = room ? room * 2 : 4);
            if (len) memcpy(more, fields, len * sizeof *more);
            fields = more;
        }
        fields[len++] = take_word(r);
    }
    operand->fields = fields;
    operand->fields_len = len;
}

static void take_named(gotemplate_parse_reader_t *r, operand_t *o) {
    o->name = take_word(r);
    bool is_bool = streq(o->name, "true") || streq(o->name, "false");
    o->type = OPERAND_FUNCTION;
    if (!is_bool && !streq(o->name, "nil")) return;
    o->type = OPERAND_CONSTANT;
    node_t *constant = node_new(r->arena, is_bool ? NODE_BOOL : NODE_NULL);
    constant->is_true = streq(o->name, "true");
    o->constant = constant;
}

static operand_t *take_operand(gotemplate_parse_reader_t *r) {
    operand_t *o = ARENA_ARRAY(r->arena, operand_t, 1);
    char c = *r->at;
    if (c == '"' || c == '`' || c == '\'') {
        o->type = OPERAND_CONSTANT;
        o->constant = take_string(r);
    } else if (isdigit((unsigned char)c) || c == '-' || c == '+' ||
               (c == '.' && isdigit((unsigned char)r->at[1]))) {
        o->type = OPERAND_CONSTANT;
        o->constant = take_number(r);
    } else if (c == '$') {
        r->at++;
        o->type = OPERAND_VARIABLE;
        o->name = take_word(r);
        take_fields(r, o);
    } else if (c == '.') {
        o->type = OPERAND_DOT;
        take_fields(r, o);
        if (!o->fields_len) r->at++;
    } else if (c == '(') {
        r->at++;
        o->type = OPERAND_PIPELINE;
        o->pipeline = take_pipeline(r);
        if (!take(r, ")")) fail(r, "unclosed left paren");
        take_fields(r, o);
    } else if (is_word_char(c)) {
        take_named(r, o);
    } else {
        fail(r, c ? arena_printf(r->arena, "unexpected \"%c\" in operand", c) : "unclosed action");
    }
    return o;
}

static bool is_command_over(gotemplate_parse_reader_t *r) {
    const char *at = r->at;
    skip_space(r);
    bool over = !*r->at || *r->at == '|' || *r->at == ')' || !strncmp(r->at, "}}", 2) ||
                (r->at > at && !strncmp(r->at, "-}}", 3));
    if (over) r->at = at;
    return over;
}

static command_t *take_command(gotemplate_parse_reader_t *r) {
    command_t *command = ARENA_ARRAY(r->arena, command_t, 1);
    operand_t **next = &command->first;
    while (!r->err && !is_command_over(r)) {
        *next = take_operand(r);
        next = &(*next)->next;
    }
    if (!command->first) fail(r, "missing value for command");
    return command;
}

// "$x :=", "$i, $x :=", "$x ="
static void take_declaration(gotemplate_parse_reader_t *r, pipeline_t *p) {
    const char *at = r->at;
    do {
        if (p->variables_len == LENGTH_OF(p->variables) || !take(r, "$")) break;
        p->variables[p->variables_len++] = take_word(r);
    } while (take(r, ","));
    p->assigns = false;
    if (p->variables_len && (take(r, ":=") || (p->assigns = take(r, "=")))) return;
    p->variables_len = 0;
    r->at = at;
}

static const pipeline_t *take_pipeline(gotemplate_parse_reader_t *r) {
    pipeline_t *p = ARENA_ARRAY(r->arena, pipeline_t, 1);
    if (++r->depth > TEMPLATE_DEPTH_MAX) {
        fail(r, "nested too deeply");
        return p;
    }
    take_declaration(r, p);
    command_t **next = &p->first;
    do {
        *next = take_command(r);
        next = &(*next)->next;
    } while (!r->err && take(r, "|"));
    r->depth--;
    return p;
}

// ---- text and blocks ----------------------------------------------------------------------------
static bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }

// Up to the next "{{"; "{{- " takes the white space before it. Comments are no actions.
static action_t *take_text(gotemplate_parse_reader_t *r) {
    const char *from = r->at, *open = strstr(from, "{{");
    const char *to = open ? open : from + strlen(from);
    r->at = to;
    if (open) {
        r->at += 2;
        r->is_inside = true;
        if (r->at[0] == '-' && is_blank(r->at[1])) {
            r->at++;
            while (to > from && is_blank(to[-1])) to--;
        }
        const char *at = r->at;
        skip_space(r);
        if (!strncmp(r->at, "/*", 2)) {
            const char *end = strstr(r->at, "*/");
            r->at = end ? end + 2 : r->at;
            if (!end || !take_close(r)) fail(r, "unclosed comment");
        } else {
            r->at = at;
        }
    }
    if (to == from) return NULL;
    action_t *a = ARENA_ARRAY(r->arena, action_t, 1);
    a->text = from;
    a->text_len = (size_t)(to - from);
    return a;
}

static end_t take_actions(gotemplate_parse_reader_t *r, action_t **next);

static void close_action(gotemplate_parse_reader_t *r) {
    if (!take_close(r)) fail(r, "unexpected text before the end of an action");
}

static void take_block(gotemplate_parse_reader_t *r, action_t *a) {
    a->pipeline = take_pipeline(r);
    close_action(r);
    r->loops += a->type == ACTION_RANGE;
    end_t end = take_actions(r, &a->then);
    r->loops -= a->type == ACTION_RANGE;
    if (end == END_ELSE) {
        const char *word = peek_word(r);
        bool chains = streq(word, "if") || streq(word, "with");
        if (chains) { // "else if" is an "if" of its own that ends with this one
            take_word(r);
            a->otherwise = ARENA_ARRAY(r->arena, action_t, 1);
            a->otherwise->type = streq(word, "if") ? ACTION_IF : ACTION_WITH;
            if (++r->depth > TEMPLATE_DEPTH_MAX) fail(r, "nested too deeply");
            if (!r->err) take_block(r, a->otherwise);
            r->depth--;
            return;
        }
        close_action(r);
        end = take_actions(r, &a->otherwise);
    }
    if (end != END_END) fail(r, end == END_ELSE ? "unexpected {{else}}" : "unexpected EOF");
}

static const char *take_name(gotemplate_parse_reader_t *r) {
    skip_space(r);
    const node_t *name = *r->at == '"' || *r->at == '`' ? take_string(r) : NULL;
    if (!name) fail(r, "want a template's name in quotes");
    return name ? name->text : "";
}

static void define(gotemplate_parse_reader_t *r, const char *name, action_t *body) {
    for (const definition_t *d = r->definitions; d; d = d->next)
        if (streq(d->name, name))
            fail(r, arena_printf(r->arena, "multiple definition of template \"%s\"", name));
    definition_t *d = ARENA_ARRAY(r->arena, definition_t, 1);
    *d = (definition_t){name, body, r->definitions};
    r->definitions = d;
}

static void take_definition(gotemplate_parse_reader_t *r) {
    const char *name = take_name(r);
    action_t *body = NULL;
    close_action(r);
    if (take_actions(r, &body) != END_END) fail(r, "unexpected EOF");
    define(r, name, body);
}

static void take_template(gotemplate_parse_reader_t *r, action_t *a) {
    a->text = take_name(r);
    if (take_close(r)) return;
    a->pipeline = take_pipeline(r);
    close_action(r);
}

static void take_keyword(gotemplate_parse_reader_t *r, action_t *a, const char *word) {
    static const struct {
        const char *word;
        action_type_t type;
    } blocks[] = {{"if", ACTION_IF}, {"range", ACTION_RANGE}, {"with", ACTION_WITH}};
    for (size_t i = 0; i < LENGTH_OF(blocks); i++) {
        if (!streq(word, blocks[i].word)) continue;
        take_word(r);
        a->type = blocks[i].type;
        take_block(r, a);
        return;
    }
    bool breaks = streq(word, "break"), goes_on = streq(word, "continue");
    if (breaks || goes_on) {
        take_word(r);
        a->type = breaks ? ACTION_BREAK : ACTION_CONTINUE;
        if (!r->loops) fail(r, arena_printf(r->arena, "{{%s}} outside {{range}}", word));
    } else if (streq(word, "template") || streq(word, "block")) {
        take_word(r);
        a->type = ACTION_TEMPLATE;
        take_template(r, a);
        action_t *body = NULL; // of a block, which is a definition that is used at once
        if (streq(word, "block") && take_actions(r, &body) != END_END) fail(r, "unexpected EOF");
        if (streq(word, "block")) define(r, a->text, body);
        return;
    } else {
        a->type = ACTION_PRINT;
        a->pipeline = take_pipeline(r);
    }
    close_action(r);
}

static end_t take_actions(gotemplate_parse_reader_t *r, action_t **next) {
    if (++r->depth > TEMPLATE_DEPTH_MAX) fail(r, "nested too deeply");
    end_t end = END_OF_TEXT;
    while (!r->err) {
        if (!r->is_inside) {
            if (!*r->at) break;
            if ((*next = take_text(r))) next = &(*next)->next;
            continue;
        }
        const char *word = peek_word(r);
        if (streq(word, "end") || streq(word, "else")) {
            take_word(r);
            end = streq(word, "end") ? END_END : END_ELSE;
            if (end == END_END) close_action(r);
            break;
        }
        if (streq(word, "define")) {
            take_word(r);
            take_definition(r);
            continue;
        }
        *next = ARENA_ARRAY(r->arena, action_t, 1);
        take_keyword(r, *next, word);
        next = &(*next)->next;
    }
    r->depth--;
    return end;
}

err_t gotemplate_parse(arena_t *arena, const char *text, definition_t **ret_first, why_t *why) {
    gotemplate_parse_reader_t r = {.arena = arena, .start = text, .at = text, .why = why};
    action_t *body = NULL;
    end_t end = take_actions(&r, &body);
    if (end != END_OF_TEXT) fail(&r, end == END_END ? "unexpected {{end}}" : "unexpected {{else}}");
    define(&r, "", body);
    *ret_first = r.definitions;
    return r.err;
}
