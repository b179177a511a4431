#include "cli/troupectl/gotemplate/gotemplate.h"
#include "cli/troupectl/gotemplate/gotemplate_functions.h"
#include "cli/troupectl/gotemplate/gotemplate_parse.h"
#include "runtime/api/tree/node_map.h"

enum { CALL_DEPTH_MAX = 100, OUTPUT_MAX_BYTES = 256 << 20 };

typedef struct variable variable_t;
struct variable {
    const char *name;
    const node_t *value;
    variable_t *outer;
};

typedef struct {
    arena_t *arena;
    const definition_t *definitions;
    text_t *out;
    why_t *why;
    size_t depth;
} gotemplate_run_t;
// What an action sees.
typedef struct {
    const node_t *dot;
    variable_t *variables;
} scope_t;
typedef enum { FLOW_ON, FLOW_BREAK, FLOW_CONTINUE } flow_t;

// ---- values -------------------------------------------------------------------------------------
static err_t evaluate(gotemplate_run_t *r, scope_t *scope, const pipeline_t *pipeline,
                      const node_t **ret);

static err_t select_fields(gotemplate_run_t *r, const operand_t *o, const node_t *from,
                           const node_t **ret) {
    for (size_t i = 0; i < o->fields_len; i++) {
        if (from && from->type != NODE_MAP && from->type != NODE_NULL)
            return why_set(r->why, ERR_INVALID, "can't evaluate field %s in type %s", o->fields[i],
                           go_type(from));
        from = from ? node_get(from, o->fields[i]) : NULL;
    }
    *ret = from;
    return ERR_OK;
}

static variable_t *find_variable(const scope_t *scope, const char *name) {
    variable_t *v = scope->variables;
    while (v && !streq(v->name, name)) v = v->outer;
    return v;
}

static err_t undefined(const gotemplate_run_t *r, const char *name) {
    return why_set(r->why, ERR_INVALID, "undefined variable \"$%s\"", name);
}

static err_t call(gotemplate_run_t *r, scope_t *scope, const operand_t *function,
                  const node_t *last, bool has_last, const node_t **ret);

static err_t value_of(gotemplate_run_t *r, scope_t *scope, const operand_t *o, const node_t **ret) {
    const node_t *from = scope->dot;
    const variable_t *variable = o->type == OPERAND_VARIABLE ? find_variable(scope, o->name) : NULL;
    err_t err = ERR_OK;
    *ret = NULL;
    switch (o->type) {
    case OPERAND_DOT: break;
    case OPERAND_VARIABLE:
        if (!variable) return undefined(r, o->name);
        from = variable->value;
        break;
    case OPERAND_CONSTANT: from = o->constant; break;
    case OPERAND_FUNCTION: err = call(r, scope, o, NULL, false, &from); break;
    case OPERAND_PIPELINE: err = evaluate(r, scope, o->pipeline, &from); break;
    }
    return err ? err : select_fields(r, o, from, ret);
}

// `and` and `or` end at the argument that decides: those behind it are not evaluated.
static bool decides(const operand_t *function, const node_t *value) {
    return (streq(function->name, "and") && !go_is_true(value)) ||
           (streq(function->name, "or") && go_is_true(value));
}

// With the operands behind it, if it is the first of its command, and what was piped to it.
static err_t call(gotemplate_run_t *r, scope_t *scope, const operand_t *function,
                  const node_t *last, bool has_last, const node_t **ret) {
    const node_t *values[GOTEMPLATE_ARGS_MAX];
    arguments_t args = {r->arena, values, 0};
    for (const operand_t *o = function->next; o; o = o->next) {
        if (args.len + 1 == GOTEMPLATE_ARGS_MAX)
            return why_set(r->why, ERR_INVALID, "too many arguments for %s", function->name);
        operand_t alone = *o;
        alone.next = NULL; // a function among the arguments has none
        const node_t *value;
        err_t err = value_of(r, scope, &alone, &value);
        if (err) return err;
        values[args.len++] = value;
        if (decides(function, value)) {
            has_last = false;
            break;
        }
    }
    if (has_last) values[args.len++] = last;
    return gotemplate_call(function->name, &args, ret, r->why);
}

static err_t run_command(gotemplate_run_t *r, scope_t *scope, const command_t *c, bool is_first,
                         const node_t **value) {
    const operand_t *o = c->first;
    if (o->type == OPERAND_FUNCTION) return call(r, scope, o, *value, !is_first, value);
    if (o->next || !is_first) {
        if (o->fields_len)
            return why_set(r->why, ERR_INVALID, "%s is not a method but has arguments",
                           o->fields[o->fields_len - 1]);
        return why_set(r->why, ERR_INVALID, "can't give argument to non-function");
    }
    if (o->constant && o->constant->type == NODE_NULL)
        return why_set(r->why, ERR_INVALID, "nil is not a command");
    return value_of(r, scope, o, value);
}

static void declare(gotemplate_run_t *r, scope_t *scope, const char *name, const node_t *value) {
    variable_t *v = ARENA_NEW(r->arena, variable_t);
    *v = (variable_t){name, value, scope->variables};
    scope->variables = v;
}

static err_t evaluate(gotemplate_run_t *r, scope_t *scope, const pipeline_t *p,
                      const node_t **ret) {
    const node_t *value = NULL;
    for (const command_t *c = p->first; c; c = c->next) {
        err_t err = run_command(r, scope, c, c == p->first, &value);
        if (err) return err;
    }
    *ret = value;
    return ERR_OK;
}

// The variables of a pipeline that is no range.
static err_t keep(gotemplate_run_t *r, scope_t *scope, const pipeline_t *p, const node_t *value) {
    if (!p->variables_len) return ERR_OK;
    if (!p->assigns) {
        declare(r, scope, p->variables[0], value);
        return ERR_OK;
    }
    variable_t *variable = find_variable(scope, p->variables[0]);
    if (!variable) return undefined(r, p->variables[0]);
    variable->value = value;
    return ERR_OK;
}

// ---- actions ------------------------------------------------------------------------------------
static err_t run_actions(gotemplate_run_t *r, scope_t scope, const action_t *first, flow_t *flow);

static err_t run_range(gotemplate_run_t *r, scope_t scope, const action_t *a, const node_t *over) {
    if (over && over->type != NODE_LIST && over->type != NODE_MAP && over->type != NODE_NULL) {
        text_t text = {.arena = r->arena};
        go_print(r->arena, over, &text);
        return why_set(r->why, ERR_INVALID, "range can't iterate over %s", text_str(&text));
    }
    flow_t flow = FLOW_ON;
    size_t len = over && over->type != NODE_NULL ? node_len(over) : 0, at = 0;
    if (!len) return run_actions(r, scope, a->otherwise, &flow);
    const node_t **items = ARENA_ARRAY(r->arena, const node_t *, len);
    for (const node_t *c = over->first; c; c = c->next) items[at++] = c;
    if (over->type == NODE_MAP) qsort(items, len, sizeof *items, node_key_order);
    const pipeline_t *p = a->pipeline;
    for (size_t i = 0; i < len && flow != FLOW_BREAK; i++) {
        scope_t one = {items[i], scope.variables};
        if (p->variables_len == 2)
            declare(r, &one, p->variables[0],
                    over->type == NODE_MAP ? go_string(r->arena, items[i]->key, items[i]->key_len)
                                           : go_number(r->arena, (int64_t)i));
        if (p->variables_len) declare(r, &one, p->variables[p->variables_len - 1], items[i]);
        flow = FLOW_ON;
        err_t err = run_actions(r, one, a->then, &flow);
        if (err) return err;
    }
    return ERR_OK;
}

static err_t run_template(gotemplate_run_t *r, const scope_t *scope, const action_t *a) {
    const node_t *dot = NULL;
    scope_t outer = *scope;
    err_t err = a->pipeline ? evaluate(r, &outer, a->pipeline, &dot) : ERR_OK;
    if (err) return err;
    const definition_t *d = r->definitions;
    while (d && !streq(d->name, a->text)) d = d->next;
    if (!d) return why_set(r->why, ERR_INVALID, "template \"%s\" not defined", a->text);
    if (r->depth == CALL_DEPTH_MAX)
        return why_set(r->why, ERR_INVALID, "template \"%s\" uses itself without end", a->text);
    r->depth++;
    scope_t inner = {.dot = dot};
    declare(r, &inner, "", dot);
    flow_t flow = FLOW_ON;
    err = run_actions(r, inner, d->body, &flow);
    r->depth--;
    return err;
}

static err_t print_value(gotemplate_run_t *r, const node_t *value) {
    if (value && value->type != NODE_NULL)
        go_print(r->arena, value, r->out);
    else
        text_add(r->out, "<no value>");
    return ERR_OK;
}

static err_t run_action(gotemplate_run_t *r, scope_t *scope, const action_t *a, flow_t *flow) {
    const node_t *value = NULL;
    scope_t inner = *scope; // what a block declares ends with it
    scope_t *declares = a->type == ACTION_PRINT ? scope : &inner;
    err_t err = ERR_OK;
    if (a->pipeline && a->type != ACTION_TEMPLATE) err = evaluate(r, scope, a->pipeline, &value);
    if (!err && a->pipeline && a->type != ACTION_RANGE) err = keep(r, declares, a->pipeline, value);
    if (err) return err;
    switch (a->type) {
    case ACTION_TEXT: text_addn(r->out, a->text, a->text_len); return ERR_OK;
    case ACTION_PRINT:
        return a->pipeline && a->pipeline->variables_len ? ERR_OK : print_value(r, value);
    case ACTION_WITH:
        if (go_is_true(value)) inner.dot = value;
        return run_actions(r, inner, go_is_true(value) ? a->then : a->otherwise, flow);
    case ACTION_IF: return run_actions(r, inner, go_is_true(value) ? a->then : a->otherwise, flow);
    case ACTION_RANGE: return run_range(r, inner, a, value);
    case ACTION_TEMPLATE: return run_template(r, scope, a);
    case ACTION_BREAK: *flow = FLOW_BREAK; return ERR_OK;
    case ACTION_CONTINUE: *flow = FLOW_CONTINUE; return ERR_OK;
    }
    return ERR_OK;
}

static err_t run_actions(gotemplate_run_t *r, scope_t scope, const action_t *first, flow_t *flow) {
    err_t err = ERR_OK;
    for (const action_t *a = first; a && !err && *flow == FLOW_ON; a = a->next) {
        err = run_action(r, &scope, a, flow);
        if (r->out->len > OUTPUT_MAX_BYTES)
            err = why_set(r->why, ERR_TOO_LARGE, "the template prints more than %d MiB",
                          OUTPUT_MAX_BYTES >> 20);
    }
    return err;
}

// ---- before it runs -----------------------------------------------------------------------------
static const char *unknown_in_pipeline(const pipeline_t *p) {
    for (const command_t *c = p ? p->first : NULL; c; c = c->next) {
        for (const operand_t *o = c->first; o; o = o->next) {
            if (o->type == OPERAND_FUNCTION && !gotemplate_has_function(o->name)) return o->name;
            const char *inner = unknown_in_pipeline(o->pipeline);
            if (inner) return inner;
        }
    }
    return NULL;
}

static const char *unknown_function(const action_t *first) {
    for (const action_t *a = first; a; a = a->next) {
        const char *name = unknown_in_pipeline(a->pipeline);
        if (!name) name = unknown_function(a->then);
        if (!name) name = unknown_function(a->otherwise);
        if (name) return name;
    }
    return NULL;
}

err_t gotemplate_print(arena_t *arena, const char *template_, const node_t *root, text_t *out,
                       why_t *why) {
    definition_t *all = NULL;
    const action_t *whole = NULL; // the definition without a name
    err_t err = gotemplate_parse(arena, template_, &all, why);
    for (const definition_t *d = all; d && !err; d = d->next) {
        const char *name = unknown_function(d->body);
        if (name) err = why_set(why, ERR_INVALID, "function \"%s\" not defined", name);
        if (!*d->name) whole = d->body;
    }
    if (err) return err;
    gotemplate_run_t r = {.arena = arena, .definitions = all, .out = out, .why = why};
    scope_t scope = {.dot = root};
    declare(&r, &scope, "", root);
    flow_t flow = FLOW_ON;
    return run_actions(&r, scope, whole, &flow);
}
