#include "actors/shared/operations/operation_view.h"
#include "runtime/api/helpers/pod.h"

const void *object_list_find(object_list_t list, const char *ns, const char *name) {
    for (size_t i = 0; i < list.len; i++) {
        const Meta__ObjectMeta *meta = object_meta_read(list.at[i]);
        if (streq(meta->name, or_empty(name)) && streq(or_empty(meta->namespace_), ns))
            return list.at[i];
    }
    return NULL;
}

object_list_t object_list_in(arena_t *arena, object_list_t list, const char *ns) {
    const ProtobufCMessage **at = ARENA_ARRAY(arena, const ProtobufCMessage *, list.len + 1);
    size_t len = 0;
    for (size_t i = 0; i < list.len; i++)
        if (streq(or_empty(object_meta_read(list.at[i])->namespace_), ns)) at[len++] = list.at[i];
    return (object_list_t){.at = at, .len = len};
}

const Core__Node *cluster_ready_node(const cluster_objects_t *cluster, const char *name) {
    const Core__Node *node = object_list_find(cluster->nodes, "", name);
    return node && node_is_ready(node->status) ? node : NULL;
}
