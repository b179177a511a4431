#include "actors/controllers/common/in_namespace.h"

// Records are sorted by "ns/name": those of one namespace stand together.
records_t controller_in_namespace(controller_t *c, const kind_t *kind, const char *ns) {
    informer_t *informer = controller_informer_of(c, kind);
    if (!informer) return (records_t){0};
    records_t all = informer_all(informer);
    const char *prefix = arena_printf(controller_arena(c), "%s/", ns);
    size_t low = 0, high = all.len;
    while (low < high) {
        size_t middle = (low + high) / 2;
        if (strcmp(all.at[middle]->key, prefix) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    size_t end = low;
    while (end < all.len && has_prefix(all.at[end]->key, prefix)) end++;
    return (records_t){.at = all.at + low, .len = end - low};
}
