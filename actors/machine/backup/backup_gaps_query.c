#include "actors/machine/backup/backup_gaps_query.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/admin_pods.h"
#include "actors/machine/backup/backup_gaps.h"

static err_t read_view(arena_t *arena, const topology_vars_t *vars, backup_gaps_view_t *view,
                       why_t *why) {
    const kind_t *const kinds[] = {&pod_kind, &node_kind, &namespace_kind,
                                   &persistentvolumeclaim_kind, &persistentvolume_kind};
    backup_gaps_list_t *const lists[] = {&view->pods, &view->nodes, &view->namespaces,
                                         &view->claims, &view->volumes};
    CLEANUP(client_destroy) client_t *client = nullptr;
    err_t err = admin_connect(vars, 0, &client, why);
    for (size_t i = 0; !err && i < LENGTH_OF(kinds); i++) {
        admin_list_t all = {};
        err = admin_list(client, arena, kinds[i], nullptr, "", &all, why);
        if (!err && kinds[i] == &pod_kind) err = admin_pods_add_workloads(client, arena, &all, why);
        *lists[i] = (backup_gaps_list_t){.at = all.at, .len = all.len};
    }
    return err;
}

void backup_gaps_query_print(arena_t *arena, const topology_vars_t *vars, text_t *out) {
    backup_gaps_view_t view = {};
    problems_t problems = {.arena = arena};
    why_t why;
    if (read_view(arena, vars, &view, &why)) {
        text_addf(out, "`sudo troupe status` names what no backup has. This command cannot: %s\n",
                  why.text);
        return;
    }
    backup_gaps_report(backup_gaps_find(arena, &view), &problems);
    problems_print(&problems, out);
}
