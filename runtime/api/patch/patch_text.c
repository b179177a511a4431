#include "runtime/api/patch/patch_text.h"
#include "runtime/api/tree/node_map.h"
#include "runtime/base/budget.h"

static void add_value(arena_t *arena, const node_t *v, text_t *out);

static void add_map(arena_t *arena, const node_t *map, text_t *out) {
    size_t len = node_len(map), i = 0;
    const node_t **sorted = ARENA_ARRAY(arena, const node_t *, len + 1);
    for (const node_t *c = map->first; c; c = c->next) sorted[i++] = c;
    budget_sort(sorted, len, sizeof *sorted, node_key_order);
    text_add(out, "map[");
    for (i = 0; i < len; i++) {
        text_addf(out, "%s%s:", i ? " " : "", sorted[i]->key);
        add_value(arena, sorted[i], out);
    }
    text_addc(out, ']');
}

static void add_value(arena_t *arena, const node_t *v, text_t *out) {
    if (v->type == NODE_MAP) {
        add_map(arena, v, out);
    } else if (v->type == NODE_LIST) {
        text_addc(out, '[');
        for (const node_t *c = v->first; c; c = c->next) {
            add_value(arena, c, out);
            if (c->next) text_addc(out, ' ');
        }
        text_addc(out, ']');
    } else {
        const char *text = node_scalar_text(arena, v);
        text_add(out, text ? text : "<nil>");
    }
}

const char *patch_go_text(arena_t *arena, const node_t *value) {
    text_t out = {.arena = arena};
    add_value(arena, value, &out);
    return text_str(&out);
}
