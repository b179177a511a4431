// From text to a tree of expressions, by recursive descent. Macros become expressions of their own.
#include "runtime/api/cel/cel_lex.h"
#include "runtime/api/cel/cel_parts.h"
#include "runtime/base/str_list.h"

enum { NAMES_MAX = 64 }; // variables of the caller, and of macros around an expression

typedef struct {
    arena_t *arena;
    lexer_t lexer;
    cel_token_t at; // the next one
    const char *names[NAMES_MAX];
    size_t names_len, inputs, slots;
    size_t depth;
    uint32_t used;
    why_t *why;
    bool has_failed, takes_objects;
} cel_parser_t;

static const expr_t *parse_expr(cel_parser_t *p);

// ---- errors -------------------------------------------------------------------------------------
// cel-go's form: the place, the line, and a mark below it.
void cel_error_at(why_t *why, const char *text, const char *at, const char *what) {
    const char *start = at;
    while (start > text && start[-1] != '\n') start--;
    int line = 1, column = (int)(at - start);
    for (const char *c = text; c < start; c++) line += *c == '\n';
    why_set(why, ERR_INVALID, "ERROR: <input>:%d:%d: %s\n | %.*s\n | %.*s^", line, column + 1, what,
            (int)strcspn(start, "\n"), start, column,
            "................................................................................");
}

static const expr_t *fail_at(cel_parser_t *p, const cel_token_t *token, const char *what) {
    if (!p->has_failed) cel_error_at(p->why, p->lexer.text, token->at, what);
    p->has_failed = true;
    return NULL;
}

static const expr_t *fail_with(cel_parser_t *p, const char *advice) {
    if (p->at.kind == TOKEN_BAD) return fail_at(p, &p->at, p->at.value.text);
    const char *input =
        p->at.kind == TOKEN_END ? "<EOF>" : arena_strndup(p->arena, p->at.at, p->at.len);
    return fail_at(p, &p->at,
                   arena_printf(p->arena, "Syntax error: mismatched input '%s'%s", input, advice));
}

static const expr_t *fail(cel_parser_t *p) { return fail_with(p, ""); }

// ---- tokens -------------------------------------------------------------------------------------
static void next(cel_parser_t *p) { p->at = lexer_next(&p->lexer); }

static bool take(cel_parser_t *p, const char *sign) {
    if (p->at.kind != TOKEN_SIGN || strlen(sign) != p->at.len ||
        strncmp(p->at.at, sign, p->at.len) != 0)
        return false;
    next(p);
    return true;
}

static bool expect(cel_parser_t *p, const char *sign) { return take(p, sign) || fail(p); }

// ---- building -----------------------------------------------------------------------------------
static expr_t *expr_new(const cel_parser_t *p, expr_kind_t kind, size_t args_len) {
    expr_t *e = ARENA_NEW(p->arena, expr_t);
    e->kind = kind;
    e->offset = (uint32_t)(p->at.at - p->lexer.text);
    e->args = ARENA_ARRAY(p->arena, const expr_t *, args_len + 1);
    e->args_len = args_len;
    return e;
}

// Sets the place that errors name. `e` is new, or NULL.
static const expr_t *placed(const cel_parser_t *p, const char *at, const expr_t *e) {
    if (e) ((expr_t *)e)->offset = (uint32_t)(at - p->lexer.text);
    return e;
}

static const expr_t *literal(const cel_parser_t *p, cel_value_t value) {
    expr_t *e = expr_new(p, EXPR_LITERAL, 0);
    e->value = value;
    return e;
}

static const expr_t *operation(const cel_parser_t *p, const char *name, const expr_t *a,
                               const expr_t *b) {
    bool is_known;
    expr_t *e = expr_new(p, EXPR_CALL, b ? 2 : 1);
    e->args[0] = a;
    e->args[1] = b;
    e->function = cel_find_function(name, false, e->args_len, &is_known);
    assert(e->function);
    return e;
}

typedef struct {
    const expr_t **at;
    size_t len, cap;
} exprs_t;

static void add(const cel_parser_t *p, exprs_t *all, const expr_t *one) {
    if (all->len == all->cap) {
        size_t cap = all->cap ? all->cap * 2 : 4;
        const expr_t **at = ARENA_ARRAY(p->arena, const expr_t *, cap);
        if (all->len) memcpy(at, all->at, all->len * sizeof *at);
        all->at = at;
        all->cap = cap;
    }
    all->at[all->len++] = one;
}

static const expr_t *with_args(const cel_parser_t *p, expr_kind_t kind, const exprs_t *args) {
    expr_t *e = expr_new(p, kind, args->len);
    if (args->len) memcpy(e->args, args->at, args->len * sizeof *e->args);
    return e;
}

// ---- names --------------------------------------------------------------------------------------
// Reads the rest of a type name with dots, which begins at `token`. NULL: there is none.
static const char *take_qualified_type(cel_parser_t *p, const cel_token_t *token) {
    static const char *const names[] = {"google.protobuf.Duration", "google.protobuf.Timestamp",
                                        "net.IP", "net.CIDR"};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        if (!has_prefix(token->at, names[i])) continue;
        while (p->at.kind != TOKEN_END && p->at.at < token->at + strlen(names[i])) next(p);
        return names[i];
    }
    return NULL;
}

static const expr_t *variable(cel_parser_t *p, const cel_token_t *token, const char *name) {
    static const char *const types[] = {"bool", "bytes",     "double",        "int",
                                        "list", "map",       "string",        "uint",
                                        "type", "null_type", "optional_type", NULL};
    for (size_t i = p->names_len; i-- > 0;) {
        if (!streq(p->names[i], name)) continue;
        expr_t *e = expr_new(p, EXPR_VARIABLE, 0);
        e->slot = (uint32_t)i;
        if (i < p->inputs) p->used |= 1U << i;
        return placed(p, token->at, e);
    }
    const char *qualified = take_qualified_type(p, token);
    if (qualified)
        return literal(
            p, (cel_value_t){.type = CEL_TYPE, .text = qualified, .len = strlen(qualified)});
    for (size_t i = 0; types[i]; i++)
        if (streq(types[i], name))
            return literal(
                p, (cel_value_t){.type = CEL_TYPE, .text = types[i], .len = strlen(types[i])});
    return fail_at(p, token,
                   arena_printf(p->arena, "undeclared reference to '%s' (in container '')", name));
}

// The body of a macro sees one more variable, or two: `second` may be NULL.
static const expr_t *parse_with(cel_parser_t *p, const char *name, const char *second,
                                uint32_t *ret_slot) {
    size_t before = p->names_len;
    if (before + 2 > NAMES_MAX) return fail_at(p, &p->at, "too many variables");
    *ret_slot = (uint32_t)before;
    p->names[p->names_len++] = name;
    if (second) p->names[p->names_len++] = second;
    if (p->slots < p->names_len) p->slots = p->names_len;
    const expr_t *body = parse_expr(p);
    p->names_len = before;
    return body;
}

// ---- macros -------------------------------------------------------------------------------------
static const struct {
    const char *name;
    expr_kind_t kind;
} macros[] = {{"all", EXPR_ALL},
              {"exists", EXPR_EXISTS},
              {"exists_one", EXPR_EXISTS_ONE},
              {"existsOne", EXPR_EXISTS_ONE},
              {"filter", EXPR_FILTER},
              {"map", EXPR_MAP_TO},
              {"optMap", EXPR_OPT_MAP},
              {"optFlatMap", EXPR_OPT_FLAT},
              {"sortBy", EXPR_SORT_BY},
              {"transformList", EXPR_TO_LIST},
              {"transformMap", EXPR_TO_MAP},
              {"transformMapEntry", EXPR_TO_ENTRIES}};

// A name and the comma behind it. NULL: refused.
static const char *parse_variable(cel_parser_t *p) {
    if (p->at.kind != TOKEN_NAME) {
        fail_at(p, &p->at, "argument must be a simple name");
        return NULL;
    }
    const char *name = arena_strndup(p->arena, p->at.at, p->at.len);
    next(p);
    return expect(p, ",") ? name : NULL;
}

// Behind the first variable: does a second one follow? all(i, v, body), but all(x, body).
static bool has_second_variable(const cel_parser_t *p, expr_kind_t kind) {
    if (kind == EXPR_TO_LIST || kind == EXPR_TO_MAP || kind == EXPR_TO_ENTRIES) return true;
    bool may_have = kind == EXPR_ALL || kind == EXPR_EXISTS || kind == EXPR_EXISTS_ONE;
    if (!may_have || p->at.kind != TOKEN_NAME) return false;
    lexer_t ahead = p->lexer;
    cel_token_t behind = lexer_next(&ahead);
    return behind.kind == TOKEN_SIGN && behind.len == 1 && *behind.at == ',';
}

// Behind "NAME(" of a macro: `x, body)`, of `map` also `x, condition, body)`.
static const expr_t *parse_macro(cel_parser_t *p, expr_kind_t kind, const expr_t *target) {
    exprs_t args = {0};
    uint32_t slot = 0;
    const char *name = parse_variable(p), *second = NULL;
    if (!name) return NULL;
    bool is_paired = has_second_variable(p, kind);
    if (is_paired && !(second = parse_variable(p))) return NULL;
    bool may_select = kind == EXPR_MAP_TO || kind == EXPR_TO_LIST || kind == EXPR_TO_MAP ||
                      kind == EXPR_TO_ENTRIES;
    add(p, &args, target);
    add(p, &args, parse_with(p, name, second, &slot));
    if (may_select && take(p, ",")) add(p, &args, parse_with(p, name, second, &slot));
    if (p->has_failed || !expect(p, ")")) return NULL;
    expr_t *e = (expr_t *)with_args(p, kind, &args);
    e->slot = slot;
    e->is_paired = is_paired;
    return e;
}

static const expr_t *parse_has(cel_parser_t *p, const cel_token_t *token) {
    const expr_t *field = parse_expr(p);
    if (!field || !expect(p, ")")) return NULL;
    if (field->kind != EXPR_SELECT) return fail_at(p, token, "invalid argument to has() macro");
    expr_t *e = arena_dup(p->arena, field, sizeof *field);
    e->kind = EXPR_HAS;
    return e;
}

// cel.bind(x, value, body)
static const expr_t *parse_bind(cel_parser_t *p) {
    exprs_t args = {0};
    uint32_t slot = 0;
    if (p->at.kind != TOKEN_NAME) return fail_at(p, &p->at, "argument must be a simple name");
    const char *name = arena_strndup(p->arena, p->at.at, p->at.len);
    next(p);
    if (!expect(p, ",")) return NULL;
    add(p, &args, parse_expr(p));
    if (p->has_failed || !expect(p, ",")) return NULL;
    add(p, &args, parse_with(p, name, NULL, &slot));
    if (p->has_failed || !expect(p, ")")) return NULL;
    expr_t *e = (expr_t *)with_args(p, EXPR_BIND, &args);
    e->slot = slot;
    return e;
}

// ---- calls --------------------------------------------------------------------------------------
// Up to the closing sign.
static bool parse_args(cel_parser_t *p, exprs_t *args, const char *end) {
    while (!take(p, end)) {
        bool is_optional = take(p, "?");
        const expr_t *one = parse_expr(p);
        if (!one) return false;
        if (is_optional) {
            expr_t *copy = arena_dup(p->arena, one, sizeof *one);
            copy->is_optional_part = true;
            one = copy;
        }
        add(p, args, one);
        if (take(p, ",")) continue;
        return expect(p, end);
    }
    return true;
}

static const expr_t *call(cel_parser_t *p, const cel_token_t *token, const char *name,
                          const expr_t *target) {
    exprs_t args = {0};
    bool is_known;
    if (target) add(p, &args, target);
    if (!parse_args(p, &args, ")")) return NULL;
    const cel_function_t *function = cel_find_function(name, target != NULL, args.len, &is_known);
    if (!function)
        return fail_at(p, token,
                       is_known
                           ? arena_printf(p->arena, "found no matching overload for '%s'", name)
                           : arena_printf(p->arena,
                                          "undeclared reference to '%s' (in container '')", name));
    expr_t *e = (expr_t *)with_args(p, EXPR_CALL, &args);
    e->function = function;
    e->is_method_call = target != NULL;
    return placed(p, token->at + token->len, e);
}

static const expr_t *method(cel_parser_t *p, const cel_token_t *token, const char *name,
                            const expr_t *target) {
    for (size_t i = 0; i < LENGTH_OF(macros); i++)
        if (streq(macros[i].name, name)) return parse_macro(p, macros[i].kind, target);
    return call(p, token, name, target);
}

// ---- from the innermost out ---------------------------------------------------------------------
// Namespaces of functions, which are no variables: `sets.contains(a, b)`, `optional.of(x)`.
static const expr_t *parse_space(cel_parser_t *p, const char *space, const cel_token_t *token) {
    next(p); // "."
    const char *name = arena_printf(p->arena, "%s.%.*s", space, (int)p->at.len, p->at.at);
    next(p);
    if (!expect(p, "(")) return NULL;
    return streq(name, "cel.bind") ? parse_bind(p) : call(p, token, name, NULL);
}

static bool is_space(const cel_parser_t *p, const char *name) {
    static const char *const spaces[] = {"sets", "optional", "cel",   "ip",       "strings",
                                         "math", "format",   "lists", "jsonpatch"};
    if (str_list_has(p->names, p->names_len, name)) return false;
    for (size_t i = 0; i < LENGTH_OF(spaces); i++)
        if (streq(spaces[i], name)) return *p->at.at == '.' && p->at.len == 1;
    return false;
}

// Parses `Object.spec{replicas: 1, ?paused: x}` or `JSONPatch{…}` behind its first name.
static const expr_t *parse_object(cel_parser_t *p, const char *type) {
    static const char *const patch_fields[] = {"op", "path", "from", "value"};
    bool is_patch = streq(type, "JSONPatch");
    exprs_t parts = {0};
    while (!is_patch && take(p, ".")) {
        if (p->at.kind != TOKEN_NAME) return fail(p);
        type = arena_printf(p->arena, "%s.%.*s", type, (int)p->at.len, p->at.at);
        next(p);
    }
    if (!expect(p, "{")) return NULL;
    while (!take(p, "}")) {
        bool is_optional = take(p, "?");
        if (p->at.kind != TOKEN_NAME && p->at.kind != TOKEN_QUOTED_NAME) return fail(p);
        const char *field = arena_strndup(p->arena, p->at.at, p->at.len);
        if (is_patch && !str_list_has(patch_fields, LENGTH_OF(patch_fields), field))
            return fail_at(p, &p->at, arena_printf(p->arena, "undefined field '%s'", field));
        expr_t *key = (expr_t *)literal(p, cel_of_text(field));
        key->is_optional_part = is_optional;
        add(p, &parts, key);
        next(p);
        if (!expect(p, ":")) return NULL;
        add(p, &parts, parse_expr(p));
        if (p->has_failed) return NULL;
        if (take(p, ",")) continue;
        if (!expect(p, "}")) return NULL;
        break;
    }
    expr_t *e = (expr_t *)with_args(p, EXPR_MAP, &parts);
    e->name = type;
    return e;
}

static const expr_t *parse_name(cel_parser_t *p) {
    cel_token_t token = p->at;
    const char *name = arena_strndup(p->arena, token.at, token.len);
    next(p);
    if (streq(name, "true") || streq(name, "false"))
        return literal(p, cel_of_bool(streq(name, "true")));
    if (streq(name, "null")) return literal(p, (cel_value_t){.type = CEL_NULL});
    if (p->takes_objects && (streq(name, "Object") || streq(name, "JSONPatch")))
        return parse_object(p, name);
    if (is_space(p, name)) return parse_space(p, name, &token);
    if (!take(p, "(")) return variable(p, &token, name);
    return streq(name, "has") ? parse_has(p, &token) : call(p, &token, name, NULL);
}

static const expr_t *parse_map(cel_parser_t *p) {
    exprs_t parts = {0};
    while (!take(p, "}")) {
        exprs_t key = {0};
        bool is_optional = take(p, "?");
        add(p, &key, parse_expr(p));
        if (p->has_failed || !expect(p, ":")) return NULL;
        expr_t *first = arena_dup(p->arena, key.at[0], sizeof **key.at);
        first->is_optional_part = is_optional;
        add(p, &parts, first);
        add(p, &parts, parse_expr(p));
        if (p->has_failed) return NULL;
        if (take(p, ",")) continue;
        if (!expect(p, "}")) return NULL;
        break;
    }
    return with_args(p, EXPR_MAP, &parts);
}

static const expr_t *parse_primary(cel_parser_t *p) {
    exprs_t parts = {0};
    if (p->at.kind == TOKEN_NAME) return parse_name(p);
    if (p->at.kind == TOKEN_VALUE) {
        const expr_t *e = literal(p, p->at.value);
        next(p);
        return e;
    }
    if (take(p, "(")) {
        const expr_t *e = parse_expr(p);
        return e && expect(p, ")") ? e : NULL;
    }
    if (take(p, "[")) return parse_args(p, &parts, "]") ? with_args(p, EXPR_LIST, &parts) : NULL;
    if (take(p, "{")) return parse_map(p);
    return fail_with(p, " expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', "
                        "NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}");
}

static const expr_t *parse_field(cel_parser_t *p, const expr_t *target) {
    bool is_optional = take(p, "?");
    cel_token_t token = p->at;
    if (token.kind == TOKEN_END)
        return fail_at(p, &token, "Syntax error: no viable alternative at input '.'");
    if (token.kind != TOKEN_NAME && token.kind != TOKEN_QUOTED_NAME) return fail(p);
    const char *name = arena_strndup(p->arena, token.at, token.len);
    next(p);
    if (!is_optional && token.kind == TOKEN_NAME && take(p, "("))
        return method(p, &token, name, target);
    if (streq(name, "requestResource") && target->kind == EXPR_VARIABLE &&
        streq(p->names[target->slot], "authorizer"))
        return operation(p, CEL_REQUEST_RESOURCE, target, NULL);
    expr_t *e = expr_new(p, EXPR_SELECT, 1);
    e->args[0] = target;
    e->name = name;
    e->is_optional = is_optional;
    return placed(p, token.at - 1, e);
}

static const expr_t *parse_index(cel_parser_t *p, const expr_t *target) {
    bool is_optional = take(p, "?");
    const expr_t *index = parse_expr(p);
    if (!index || !expect(p, "]")) return NULL;
    expr_t *e = expr_new(p, EXPR_INDEX, 2);
    e->args[0] = target;
    e->args[1] = index;
    e->is_optional = is_optional;
    return e;
}

static const expr_t *parse_member(cel_parser_t *p) {
    const expr_t *e = parse_primary(p);
    for (size_t steps = 0; e; steps++) {
        if (steps > CEL_DEPTH_MAX) return fail_at(p, &p->at, "expression recursion limit exceeded");
        const char *sign = p->at.at;
        if (take(p, "."))
            e = parse_field(p, e);
        else if (take(p, "["))
            e = placed(p, sign, parse_index(p, e));
        else
            break;
    }
    return e;
}

static const expr_t *parse_unary(cel_parser_t *p) {
    const char *name = take(p, "!") ? "!_" : take(p, "-") ? "-_" : NULL;
    if (!name) return parse_member(p);
    if (++p->depth > CEL_DEPTH_MAX)
        return fail_at(p, &p->at, "expression recursion limit exceeded");
    const expr_t *e = parse_unary(p);
    p->depth--;
    // The least integer is written as the negative of a number that does not exist (cel_lex.c).
    bool is_least =
        e && e->kind == EXPR_LITERAL && e->value.type == CEL_INT && e->value.integer == INT64_MIN;
    return !e || is_least ? e : operation(p, name, e, NULL);
}

// Operators by how tightly they bind, the loosest first.
static const struct {
    const char *sign, *name;
    int level;
} binaries[] = {{"==", "_==_", 0}, {"!=", "_!=_", 0}, {"<=", "_<=_", 0}, {">=", "_>=_", 0},
                {"<", "_<_", 0},   {">", "_>_", 0},   {"in", "@in", 0},  {"+", "_+_", 1},
                {"-", "_-_", 1},   {"*", "_*_", 2},   {"/", "_/_", 2},   {"%", "_%_", 2}};
enum { LEVELS = 3 };

static const char *take_binary(cel_parser_t *p, int level) {
    for (size_t i = 0; i < LENGTH_OF(binaries); i++)
        if (binaries[i].level == level && take(p, binaries[i].sign)) return binaries[i].name;
    return NULL;
}

static const expr_t *parse_binary(cel_parser_t *p, int level) {
    if (level == LEVELS) return parse_unary(p);
    const expr_t *e = parse_binary(p, level + 1);
    const char *name, *sign = p->at.at;
    for (size_t steps = 0; e && (name = take_binary(p, level)); steps++) {
        const expr_t *right = parse_binary(p, level + 1);
        if (!right) return NULL;
        if (steps > CEL_DEPTH_MAX) return fail_at(p, &p->at, "expression recursion limit exceeded");
        e = placed(p, sign, operation(p, name, e, right));
        sign = p->at.at;
    }
    return e;
}

// Any number of them is one expression: none nests in another.
static const expr_t *parse_logic(cel_parser_t *p, const char *sign, expr_kind_t kind) {
    exprs_t parts = {0};
    do {
        const expr_t *part = kind == EXPR_OR ? parse_logic(p, "&&", EXPR_AND) : parse_binary(p, 0);
        if (!part) return NULL;
        add(p, &parts, part);
    } while (take(p, sign));
    return parts.len == 1 ? parts.at[0] : with_args(p, kind, &parts);
}

static const expr_t *parse_condition(cel_parser_t *p) {
    exprs_t parts = {0};
    add(p, &parts, parse_logic(p, "||", EXPR_OR));
    const char *sign = p->at.at;
    if (p->has_failed || !take(p, "?")) return parts.at[0];
    add(p, &parts, parse_logic(p, "||", EXPR_OR));
    if (p->has_failed || !expect(p, ":")) return NULL;
    add(p, &parts, parse_expr(p));
    return p->has_failed ? NULL : placed(p, sign, with_args(p, EXPR_IF, &parts));
}

static const expr_t *parse_expr(cel_parser_t *p) {
    if (++p->depth > CEL_DEPTH_MAX)
        return fail_at(p, &p->at, "expression recursion limit exceeded");
    const expr_t *e = parse_condition(p);
    p->depth--;
    return e;
}

bool cel_uses(const cel_t *cel, size_t variable) { return cel->used >> variable & 1; }

const char *cel_gives(const cel_t *cel) {
    switch (cel->root->kind) {
    case EXPR_LITERAL: return cel_type_name(&cel->root->value);
    case EXPR_LIST:
    case EXPR_FILTER:
    case EXPR_MAP_TO: return "list";
    case EXPR_MAP: return cel->root->name ? cel->root->name : "map";
    case EXPR_HAS:
    case EXPR_AND:
    case EXPR_OR:
    case EXPR_ALL:
    case EXPR_EXISTS:
    case EXPR_EXISTS_ONE: return "bool";
    default: return NULL;
    }
}

static err_t compile(arena_t *arena, const char *text, const char *const *variables,
                     bool takes_objects, const cel_t **ret_cel, why_t *why) {
    cel_parser_t p = {.arena = arena,
                      .lexer = {.arena = arena, .text = text, .at = text},
                      .why = why,
                      .takes_objects = takes_objects};
    if (strlen(text) > CEL_TEXT_MAX_BYTES)
        return why_set(why, ERR_INVALID, "an expression has at most %d bytes", CEL_TEXT_MAX_BYTES);
    for (; variables[p.inputs]; p.inputs++) {
        assert(p.inputs < NAMES_MAX / 2);
        p.names[p.inputs] = variables[p.inputs];
    }
    p.names_len = p.slots = p.inputs;
    next(&p);
    const expr_t *root = parse_expr(&p);
    if (root && p.at.kind != TOKEN_END) root = fail(&p);
    if (!root) return ERR_INVALID;
    cel_t *cel = ARENA_NEW(arena, cel_t);
    *cel = (cel_t){root, p.inputs, p.slots, text, p.used};
    *ret_cel = cel;
    return ERR_OK;
}

err_t cel_compile(arena_t *arena, const char *text, const char *const *variables,
                  const cel_t **ret_cel, why_t *why) {
    return compile(arena, text, variables, false, ret_cel, why);
}

err_t cel_compile_mutation(arena_t *arena, const char *text, const char *const *variables,
                           const cel_t **ret_cel, why_t *why) {
    return compile(arena, text, variables, true, ret_cel, why);
}
