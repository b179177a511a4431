#include "actors/controllers/key_object.h"
#include "runtime/base/hash.h"

suspect_t key_object_suspect(controller_t *c, const controller_def_t *def, const char *key) {
    const char *space = strchr(key, ' '); // "claim NAMESPACE/NAME"
    const kind_t *kind = NULL;
    const record_t *record = def->object_of ? def->object_of(c, key, &kind) : NULL;
    for (size_t i = 0; !record && def->follows && def->follows[i].kind; i++) {
        kind = controller_kind(c, i);
        record = informer_get_key(controller_cache(c, i), space ? space + 1 : key);
    }
    if (record) return suspect_of(def->name, kind, record->object);
    return (suspect_t){.by = def->name,
                       .kind = "WorkItem",
                       .namespace_ = "",
                       .name = key,
                       .uid = arena_printf(controller_arena(c), "%llx",
                                           (unsigned long long)hash_fnv64a(key, strlen(key)))};
}
