#include "cli/troupe/admin/timeouts_ops.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/message/fill.h"
#include "runtime/format/json_writer.h"

err_t timeouts_get(client_t *client, arena_t *arena, const char **ret_name, why_t *why) {
    admin_list_t found;
    err_t err = admin_list(client, arena, &configmap_kind, TIMEOUTS_NAMESPACE,
                           "metadata.name=" TIMEOUTS_CONFIGMAP, &found, why);
    if (err) return err;
    const Core__ConfigMap *map = found.len ? (const Core__ConfigMap *)found.at[0] : NULL;
    *ret_name = map ? or_empty(str_entry_find(map->data, map->n_data, TIMEOUTS_KEY))
                    : timeouts_standard.name;
    return ERR_OK;
}

err_t timeouts_set(client_t *client, arena_t *arena, const timeouts_t *timeouts, why_t *why) {
    return admin_apply(client, arena,
                       json_printf(arena,
                                   "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'%s',"
                                   "'namespace':'%s'},'data':{'%s':'%s'}}",
                                   TIMEOUTS_CONFIGMAP, TIMEOUTS_NAMESPACE, TIMEOUTS_KEY,
                                   timeouts->name),
                       why);
}

const char *timeouts_describe(arena_t *arena, const char *name) {
    const timeouts_t *t = NULL;
    why_t why;
    if (timeouts_find(name, &t, &why))
        return arena_printf(arena, "%s with `troupe config set timeouts=NAME`", why.text);
    return arena_printf(arena,
                        "%s timeouts: a node is NotReady after %g s, its pods are replaced %lld s "
                        "later",
                        name, (double)t->node_silent_ms / 1000, (long long)t->toleration_s);
}
