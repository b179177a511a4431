#include "runtime/api/tree/jsonpath.h"
#include "runtime/api/tree/jsonpath_parse.h"
#include "runtime/api/tree/node_map.h"
#include "runtime/base/budget.h"
#include <math.h>

// Each step maps the selected values to the next ones. Where kubectl's parser does something that
// is surprising, the line says so: templates are written against what it prints.
typedef struct {
    arena_t *arena;
    jsonpath_parts_t parts;
    bool strict;
    size_t ranges;   // that we are inside of
    size_t last_end; // the part with the {end} that was met last
    text_t *out;
    why_t *why;
} jsonpath_run_t;

static err_t select_values(jsonpath_run_t *r, const jsonpath_steps_t *steps, const nodes_t *from,
                           nodes_t *ret_found);

static bool is_container(const node_t *n) { return n->type == NODE_MAP || n->type == NODE_LIST; }

static err_t add(jsonpath_run_t *r, nodes_t *to, node_t *value) {
    if (to->len == JSONPATH_RESULTS_MAX) return why_set(r->why, ERR_TOO_LARGE, "too many results");
    return nodes_add(r->arena, to, value) ? ERR_OK : ERR_TOO_LARGE;
}

// ---- text ---------------------------------------------------------------------------------------
// Go's %v: the shortest digits that read back as the same number.
static void add_number(const node_t *n, text_t *out) {
    int64_t whole;
    char text[64];
    if (node_is_int(n, &whole) || n->text_len >= sizeof text) {
        text_addn(out, n->text, n->text_len);
        return;
    }
    snprintf(text, sizeof text, "%.*s", (int)n->text_len, n->text);
    double v = strtod(text, NULL);
    for (int digits = 1; digits <= 17; digits++) {
        snprintf(text, sizeof text, "%.*g", digits, v);
        if (strtod(text, NULL) == v) break;
    }
    if (strchr(text, 'e') && fabs(v) < 1e21 && fabs(v) >= 1) snprintf(text, sizeof text, "%.0f", v);
    text_add(out, text);
}

static void add_scalar(const node_t *n, const char *null, text_t *out) {
    switch ((node_type_t)n->type) {
    case NODE_NULL: text_add(out, null); break;
    case NODE_BOOL: text_add(out, n->is_true ? "true" : "false"); break;
    case NODE_NUMBER: add_number(n, out); break;
    case NODE_STRING: text_addn(out, n->text, n->text_len); break;
    case NODE_LIST:
    case NODE_MAP: assert(!"a scalar");
    }
}

static void add_json(const node_t *n, text_t *out) {
    if (is_container(n))
        node_write_json_sorted(n, out);
    else
        add_scalar(n, "null", out);
}

// Columns print lists and maps as Go does: [a b], map[k:v].
static void add_go_value(arena_t *arena, const node_t *n, text_t *out) {
    if (!is_container(n)) {
        add_scalar(n, "<nil>", out);
        return;
    }
    nodes_t children = {0};
    for (node_t *c = n->first; c; c = c->next)
        if (!nodes_add(arena, &children, c)) return;
    bool is_map = n->type == NODE_MAP;
    if (is_map && children.len)
        budget_sort(children.at, children.len, sizeof(node_t *), node_key_order);
    text_add(out, is_map ? "map[" : "[");
    for (size_t i = 0; i < children.len; i++) {
        if (i) text_addc(out, ' ');
        if (is_map) text_addf(out, "%s:", children.at[i]->key);
        add_go_value(arena, children.at[i], out);
    }
    text_addc(out, ']');
}

// ---- steps --------------------------------------------------------------------------------------
static err_t take_children(jsonpath_run_t *r, node_t *n, nodes_t *found) {
    err_t err = ERR_OK;
    for (node_t *c = is_container(n) ? n->first : NULL; c && !err; c = c->next)
        err = add(r, found, c);
    // Of a string, kubectl takes the bytes.
    for (size_t i = 0; n->type == NODE_STRING && i < n->text_len && !err; i++) {
        node_t *byte = node_new(r->arena, NODE_NUMBER);
        byte->text = arena_printf(r->arena, "%u", (uint8_t)n->text[i]);
        byte->text_len = strlen(byte->text);
        err = add(r, found, byte);
    }
    return err;
}

// The value and all below it that is not empty; of scalars only strings.
static err_t take_deep(jsonpath_run_t *r, node_t *n, nodes_t *found) {
    bool counts = is_container(n) ? n->first != NULL : n->type == NODE_STRING && n->text_len;
    err_t err = counts ? add(r, found, n) : ERR_OK;
    for (node_t *c = is_container(n) ? n->first : NULL; c && !err; c = c->next)
        err = take_deep(r, c, found);
    return err;
}

static const char *type_name(const node_t *n) {
    static const char *const NAMES[] = {"null", "bool", "number", "string", "list", "map"};
    return NAMES[n->type];
}

static err_t take_slice(jsonpath_run_t *r, const step_t *s, node_t *n, nodes_t *found,
                        bool *ret_goes_on) {
    if (n->type == NODE_NULL) return ERR_OK;
    if (n->type != NODE_LIST)
        return why_set(r->why, ERR_USAGE, "%s is not array or slice", type_name(n));
    long len = (long)node_len(n), from = s->slice.has_from ? s->slice.from : 0,
         to = s->slice.has_to ? s->slice.to : len;
    if (from < 0) from += len;
    if (to < 0 || (to == 0 && s->slice.is_index)) to += len;
    if (from == to) { // kubectl ignores the lists behind an empty one
        *ret_goes_on = false;
        return ERR_OK;
    }
    if (from < 0 || from >= len || to < 0 || to > len)
        return why_set(r->why, ERR_USAGE, "array index out of bounds: index %ld, length %ld",
                       from < 0 || from >= len ? from : to - 1, len);
    if (from > to)
        return why_set(r->why, ERR_USAGE, "starting index %ld is greater than ending index %ld",
                       from, to);
    if (s->slice.stride <= 0) return why_set(r->why, ERR_USAGE, "step must be > 0");
    long i = 0;
    err_t err = ERR_OK;
    for (node_t *c = n->first; c && i < to && !err; c = c->next, i++)
        if (i >= from && (i - from) % s->slice.stride == 0) err = add(r, found, c);
    return err;
}

// ---- filters ------------------------------------------------------------------------------------
// < 0, 0, > 0 into ret_order. Whole numbers and others do not compare, as in Go.
static err_t compare(jsonpath_run_t *r, const node_t *a, const node_t *b, bool for_order,
                     int *ret_order) {
    int64_t x, y;
    bool is_int = node_is_int(a, &x), other_is_int = node_is_int(b, &y);
    if (a->type == NODE_NULL || is_container(a) || (for_order && a->type == NODE_BOOL))
        return why_set(r->why, ERR_USAGE, "invalid type for comparison");
    if (a->type != b->type || is_int != other_is_int)
        return why_set(r->why, ERR_USAGE, "incompatible types for comparison");
    if (a->type == NODE_STRING) {
        *ret_order = strcmp(a->text, b->text);
    } else if (a->type == NODE_BOOL) {
        *ret_order = a->is_true != b->is_true;
    } else if (is_int) {
        *ret_order = (x > y) - (x < y);
    } else {
        double v = strtod(node_scalar_text(r->arena, a), NULL),
               w = strtod(node_scalar_text(r->arena, b), NULL);
        *ret_order = (v > w) - (v < w);
    }
    return ERR_OK;
}

static err_t holds(jsonpath_run_t *r, const char *operator, const node_t *a, const node_t *b,
                   bool *ret) {
    static const struct {
        const char *text;
        bool below, equal, above;
    } OPERATORS[] = {{"==", false, true, false}, {"!=", true, false, true},
                     {"<", true, false, false},  {"<=", true, true, false},
                     {">", false, false, true},  {">=", false, true, true}};
    for (size_t i = 0; i < LENGTH_OF(OPERATORS); i++) {
        if (!streq(OPERATORS[i].text, operator)) continue;
        int order = 0;
        err_t err = compare(r, a, b, i > 1, &order);
        if (!err)
            *ret = order < 0    ? OPERATORS[i].below
                   : order == 0 ? OPERATORS[i].equal
                                : OPERATORS[i].above;
        return err;
    }
    return why_set(r->why, ERR_USAGE, "unrecognized filter operator %s", operator);
}

static err_t passes(jsonpath_run_t *r, const step_t *s, node_t *item, bool *ret_passes) {
    nodes_t self = {0}, left = {0}, right = {0};
    err_t err = add(r, &self, item);
    if (!err) err = select_values(r, &s->left, &self, &left);
    if (!s->operator) { // to kubectl, what cannot be evaluated is there
        *ret_passes = err || left.len;
        return ERR_OK;
    }
    *ret_passes = false;
    if (!err && left.len) err = select_values(r, &s->right, &self, &right);
    if (err || !left.len || !right.len) return err;
    if (left.len > 1 || right.len > 1)
        return why_set(r->why, ERR_USAGE, "can only compare one element at a time");
    return holds(r, s->operator, left.at[0], right.at[0], ret_passes);
}

static err_t take_passing(jsonpath_run_t *r, const step_t *s, const node_t *n, nodes_t *found) {
    if (n->type != NODE_LIST)
        return why_set(r->why, ERR_USAGE, "%s is not array or slice and cannot be filtered",
                       type_name(n));
    err_t err = ERR_OK;
    for (node_t *c = n->first; c && !err; c = c->next) {
        bool does_pass = false;
        err = passes(r, s, c, &does_pass);
        if (!err && does_pass) err = add(r, found, c);
    }
    return err;
}

// ---- evaluation ---------------------------------------------------------------------------------
static err_t take_field(jsonpath_run_t *r, const step_t *s, const nodes_t *from, nodes_t *found) {
    err_t err = ERR_OK;
    for (size_t i = 0; i < from->len && !err; i++) {
        node_t *value = node_get(from->at[i], s->value.key);
        if (value) err = add(r, found, value);
    }
    if (!err && r->strict && from->len && !found->len)
        return why_set(r->why, ERR_NOT_FOUND, "%s is not found", s->value.key);
    return err;
}

static err_t do_step(jsonpath_run_t *r, const step_t *s, const nodes_t *from, nodes_t *found) {
    err_t err = ERR_OK;
    bool goes_on = true;
    switch (s->type) {
    case STEP_FIELD: return take_field(r, s, from, found);
    case STEP_RANGE: *found = *from; return ERR_OK;
    case STEP_END: return ERR_OK;
    case STEP_UNKNOWN:
        return why_set(r->why, ERR_USAGE, "unrecognized identifier %s", s->value.key);
    case STEP_UNION:
        for (size_t i = 0; i < s->branches_len && !err; i++) {
            nodes_t branch = {0};
            err = select_values(r, &s->branches[i], from, &branch);
            for (size_t k = 0; k < branch.len && !err; k++) err = add(r, found, branch.at[k]);
        }
        return err;
    default: break;
    }
    for (size_t i = 0; i < from->len && !err && goes_on; i++) {
        node_t *n = from->at[i];
        if (s->type == STEP_VALUE) {
            err = add(r, found, arena_dup(r->arena, &s->value, sizeof s->value));
            goes_on = s->value.type != NODE_STRING; // a text stands for all that was selected
        } else if (s->type == STEP_CHILDREN) {
            err = take_children(r, n, found);
        } else if (s->type == STEP_DEEP) {
            err = take_deep(r, n, found);
        } else if (s->type == STEP_SLICE) {
            err = take_slice(r, s, n, found, &goes_on);
        } else {
            err = take_passing(r, s, n, found);
        }
    }
    return err;
}

static err_t select_values(jsonpath_run_t *r, const jsonpath_steps_t *steps, const nodes_t *from,
                           nodes_t *ret_found) {
    nodes_t have = *from;
    for (const step_t *s = steps->first; s; s = s->next) {
        nodes_t found = {0};
        err_t err = do_step(r, s, &have, &found);
        if (err) return err;
        have = found;
    }
    *ret_found = have;
    return ERR_OK;
}

static bool has_step(const jsonpath_steps_t *steps, step_type_t type) {
    for (const step_t *s = steps->first; s; s = s->next)
        if (s->type == type) return true;
    return false;
}

static err_t print_parts(jsonpath_run_t *r, size_t from, node_t *value);

// The parts behind {range …} once for each value, up to the {end}. Without an {end} the rest of the
// template is printed for each value, then once more: so does kubectl.
static err_t print_range(jsonpath_run_t *r, size_t *at, const nodes_t *found) {
    node_t nothing = {.type = NODE_NULL};
    text_t ignored = {.arena = r->arena}, *out = r->out;
    err_t err = ERR_OK;
    r->ranges++;
    for (size_t i = 0; i < found->len && !err; i++) err = print_parts(r, *at + 1, found->at[i]);
    if (!found->len) { // to find the end
        r->out = &ignored;
        err = print_parts(r, *at + 1, &nothing);
        r->out = out;
    }
    r->ranges--;
    if (r->last_end > *at) *at = r->last_end;
    return err;
}

static err_t print_parts(jsonpath_run_t *r, size_t from, node_t *value) {
    nodes_t self = {0};
    err_t err = add(r, &self, value);
    for (size_t i = from; i < r->parts.len && !err; i++) {
        const jsonpath_part_t *part = &r->parts.at[i];
        if (part->text) {
            text_addn(r->out, part->text, part->len);
            continue;
        }
        if (has_step(&part->steps, STEP_END)) {
            r->last_end = i;
            return r->ranges ? ERR_OK : why_set(r->why, ERR_USAGE, "not in range, nothing to end");
        }
        nodes_t found = {0};
        if ((err = select_values(r, &part->steps, &self, &found))) return err;
        if (has_step(&part->steps, STEP_RANGE)) {
            err = print_range(r, &i, &found);
            continue;
        }
        for (size_t k = 0; k < found.len; k++) {
            if (k) text_addc(r->out, ' ');
            add_json(found.at[k], r->out);
        }
    }
    return err;
}

static err_t start(jsonpath_run_t *r, const char *template_) {
    const char *problem = jsonpath_parse(r->arena, template_, &r->parts);
    if (!problem) return ERR_OK;
    return why_set(r->why, ERR_USAGE, "error parsing jsonpath %s, %s", template_, problem);
}

err_t jsonpath_print(arena_t *arena, const char *template_, node_t *root, bool strict, text_t *out,
                     why_t *why) {
    text_t text = {.arena = arena}; // nothing is printed when a part of it fails
    jsonpath_run_t r = {.arena = arena, .strict = strict, .out = &text, .why = why};
    err_t err = start(&r, template_);
    if (err) return err;
    err = print_parts(&r, 0, root);
    if (err)
        why_wrap(why, err, "error executing jsonpath \"%s\"", template_);
    else
        text_addn(out, text_str(&text), text.len);
    text_done(&text);
    return err;
}

// The values at one path, however it is written.
static err_t find_values(jsonpath_run_t *r, const char *path, node_t *root, nodes_t *ret_found) {
    size_t len = strlen(path);
    bool in_braces = len >= 2 && path[0] == '{' && path[len - 1] == '}';
    char *inside =
        in_braces ? arena_strndup(r->arena, path + 1, len - 2) : arena_strdup(r->arena, path);
    if (!*inside || strpbrk(inside, "{}"))
        return why_set(r->why, ERR_USAGE,
                       "unexpected path string, expected a 'name1.name2' or '.name1.name2' or "
                       "'{name1.name2}' or '{.name1.name2}'");
    err_t err = start(r, arena_printf(r->arena, "{%s%s}", *inside == '.' ? "" : ".", inside));
    if (err) return err;
    nodes_t self = {0};
    if ((err = add(r, &self, root)) ||
        (err = select_values(r, &r->parts.at[0].steps, &self, ret_found)))
        return why_wrap(r->why, err, "error executing jsonpath \"%s\"", path);
    return ERR_OK;
}

node_t *jsonpath_first(arena_t *arena, const char *path, node_t *root) {
    why_t why;
    jsonpath_run_t r = {.arena = arena, .why = &why};
    nodes_t found = {0};
    return find_values(&r, path, root, &found) || !found.len ? NULL : found.at[0];
}

err_t jsonpath_value(arena_t *arena, const char *path, node_t *root, const char *join, text_t *out,
                     size_t *ret_found, why_t *why) {
    jsonpath_run_t r = {.arena = arena, .why = why};
    nodes_t found = {0};
    err_t err = find_values(&r, path, root, &found);
    if (err) return err;
    for (size_t i = 0; i < found.len; i++) {
        if (i) text_add(out, join);
        add_go_value(arena, found.at[i], out);
    }
    if (ret_found) *ret_found = found.len;
    return ERR_OK;
}
