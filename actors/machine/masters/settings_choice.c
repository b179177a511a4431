#include "actors/machine/masters/settings_choice.h"
#include "actors/machine/settings/setting_table.h"

// Returns the first line of `lines` that `known` lacks, or NULL.
static const char *first_new_line(arena_t *arena, const char *lines, const char *known) {
    for (char *rest = arena_strdup(arena, lines), *line; (line = strsep(&rest, "\n"));)
        if (!strstr(known, line)) return line;
    return NULL;
}

// The keys keep the order of the table, so that equal values give equal texts.
static const node_t *with_key_of(arena_t *arena, const node_t *base, const node_t *other,
                                 const setting_t *taken) {
    node_t *values = node_new(arena, NODE_MAP);
    for (const setting_t *s = setting_table; s->key; s++) {
        const node_t *value = node_get(s == taken ? other : base, s->key);
        if (value) node_put(arena, values, s->key, node_dup(arena, value));
    }
    return values;
}

settings_choice_t settings_choose(arena_t *arena, const node_t *former, const node_t *wanted,
                                  settings_obstacles_fn *find_obstacles, void *arg) {
    const char *known = find_obstacles(arg, former);
    const char *refusal = first_new_line(arena, find_obstacles(arg, wanted), known);
    const node_t *values = refusal ? former : wanted;
    for (const setting_t *s = setting_table; refusal && s->key; s++) {
        if (!node_get(former, s->key) && !node_get(wanted, s->key)) continue;
        const node_t *next = with_key_of(arena, values, wanted, s);
        if (!first_new_line(arena, find_obstacles(arg, next), known)) values = next;
    }
    return (settings_choice_t){.values = values, .refusal = refusal};
}
