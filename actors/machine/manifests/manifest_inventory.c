#include "actors/machine/manifests/manifest_inventory.h"
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/json_writer.h"

enum { ITEM_PARTS = 5 };

// Two groups may serve one object, as `extensions` and `apps` do.
static const char *key_of(arena_t *arena, const inventory_item_t *item) {
    const kind_t *kind = kind_by_plural(item->group, "", item->plural);
    return arena_printf(arena, "%s/%s/%s/%s", kind ? kind_stored(kind)->group : item->group,
                        item->plural, item->ns, item->name);
}

bool inventory_has(const inventory_t *inventory, const inventory_item_t *item) {
    return map_get(&inventory->keys, key_of(inventory->arena, item));
}

bool inventory_add(inventory_t *inventory, inventory_item_t item) {
    if (inventory_has(inventory, &item)) return false;
    map_put(&inventory->keys, key_of(inventory->arena, &item), inventory);
    vec_push(&inventory->items, item);
    return true;
}

void inventory_parse(inventory_t *inventory, const char *text) {
    for (char *rest = arena_strdup(inventory->arena, text); !is_empty(rest);) {
        const char *line = strsep(&rest, "\n"), *parts[ITEM_PARTS];
        node_t *list = NULL;
        size_t len = 0;
        if (node_parse_json(inventory->arena, line, strlen(line), SIZE_MAX, &list, NULL) ||
            list->type != NODE_LIST)
            continue;
        for (const node_t *n = list->first; n && n->type == NODE_STRING && len < ITEM_PARTS;
             n = n->next)
            parts[len++] = n->text;
        if (len == ITEM_PARTS)
            inventory_add(inventory,
                          (inventory_item_t){parts[0], parts[1], parts[2], parts[3], parts[4]});
    }
}

const char *inventory_print(const inventory_t *inventory) {
    text_t out = {.arena = inventory->arena};
    for (size_t i = 0; i < inventory->items.len; i++) {
        const inventory_item_t *it = &inventory->items.at[i];
        text_addf(&out, "%s\n",
                  json_printf(inventory->arena, "['%s','%s','%s','%s','%s']", it->group, it->plural,
                              it->ns, it->name, it->file));
    }
    return text_str(&out);
}

void inventory_done(inventory_t *inventory) {
    vec_done(&inventory->items);
    map_done(&inventory->keys);
}

bool inventory_holds_data(const inventory_item_t *item) {
    if (*item->group)
        return streq(item->group, "apiextensions.k8s.io") ||
               streq(item->group, "cluster.troupe.io") || streq(item->group, "helm.cattle.io");
    return streq(item->plural, "namespaces") || has_prefix(item->plural, "persistentvolume") ||
           streq(item->plural, "nodes");
}
