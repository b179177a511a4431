#include "actors/machine/admin/admin_pods.h"
#include "actors/machine/admin/workload_pods.h"

err_t admin_pods_add_workloads(client_t *client, arena_t *arena, admin_list_t *pods, why_t *why) {
    for (const kind_t *const *kind = workload_pod_kinds; *kind; kind++) {
        admin_list_t workloads;
        const err_t err = admin_list(client, arena, *kind, "", "", &workloads, why);
        if (err) return err;
        ProtobufCMessage **all =
            ARENA_ARRAY(arena, ProtobufCMessage *, pods->len + workloads.len + 1);
        for (size_t i = 0; i < pods->len; i++) all[i] = pods->at[i];
        pods->at = all;
        for (size_t i = 0; i < workloads.len; i++) {
            Core__Pod *pod = workload_pod(arena, *kind, workloads.at[i]);
            if (pod) all[pods->len++] = &pod->base;
        }
    }
    return ERR_OK;
}
