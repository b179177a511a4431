#include "actors/machine/admin/timeouts_ops.h"
#include "actors/shared/liveness/allowances.h"
#include "runtime/format/json_writer.h"

err_t timeouts_get_map(client_t *client, arena_t *arena, const Core__ConfigMap **ret_map,
                       why_t *why) {
    admin_list_t found;
    err_t err = admin_list(client, arena, &configmap_kind, TIMEOUTS_NAMESPACE,
                           "metadata.name=" TIMEOUTS_CONFIGMAP, &found, why);
    if (!err) *ret_map = found.len ? (const Core__ConfigMap *)found.at[0] : NULL;
    return err;
}

err_t timeouts_get(client_t *client, arena_t *arena, const char **ret_name, why_t *why) {
    const Core__ConfigMap *map = NULL;
    err_t err = timeouts_get_map(client, arena, &map, why);
    if (!err) *ret_name = allowances_setting(map);
    return err;
}

// Earlier releases know no setting `fixed`, and must take it for `standard`.
err_t timeouts_set(client_t *client, arena_t *arena, const timeouts_t *timeouts, why_t *why) {
    const bool is_fixed = timeouts == &timeouts_fixed;
    return admin_apply(client, arena,
                       json_printf(arena,
                                   "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'%s',"
                                   "'namespace':'%s'},'data':{'%s':'%s','%s':'%s'}}",
                                   TIMEOUTS_CONFIGMAP, TIMEOUTS_NAMESPACE, TIMEOUTS_ADAPT_KEY,
                                   is_fixed ? "off" : "on", TIMEOUTS_KEY,
                                   is_fixed ? timeouts_standard.name : timeouts->name),
                       why);
}

const char *timeouts_describe(arena_t *arena, const char *name, bool is_lone) {
    const timeouts_t *t = NULL;
    why_t why;
    if (timeouts_find(name, &t, &why))
        return arena_printf(arena, "%s with `troupe config set timeouts=NAME`", why.text);
    const int64_t node_ms =
        is_lone && t == &timeouts_standard ? ALLOWANCE_LONE_NODE_MS : t->node_silent_ms;
    return arena_printf(arena,
                        "%s timeouts: a node is NotReady after %g s, its pods are replaced %lld s "
                        "later",
                        name, (double)node_ms / 1000, (long long)t->toleration_s);
}
