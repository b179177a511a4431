#include "cli/troupe/view/cluster_parts.h"

static const char connect_prefix[] = "link/connect:", listen_prefix[] = "link/listen:";

// ---- a running cluster --------------------------------------------------------------------------
static int by_process(const void *a, const void *b) {
    const Actor__ActorInfo *x = *(Actor__ActorInfo *const *)a, *y = *(Actor__ActorInfo *const *)b;
    int order = strverscmp(x->host, y->host); // node-2 before node-10
    if (!order) order = strverscmp(x->process, y->process);
    return order ? order : strcmp(x->address, y->address);
}

// Actors that every thread has serve the others: they are no parts that a reader looks for.
static bool is_internal_role(const char *role) {
    return streq(role, "steward") || streq(role, "system") || streq(role, "link") ||
           streq(role, "cli");
}

static void add_actor(part_process_t *process, const Actor__ActorInfo *info) {
    if (streq(info->role, "pod"))
        process->pods_len++;
    else if (!is_internal_role(info->role))
        process->actors[process->actors_len++] = (part_actor_t){.address = info->address,
                                                                .role = info->role,
                                                                .state = info->state,
                                                                .leads = info->epoch != 0};
}

// A socket file is known on its own host only. A process that listens on all addresses has the port
// in common with those that connect.
static bool do_endpoints_match(const char *connect, const char *listen, bool is_same_host) {
    if (has_prefix(listen, "ipc://")) return is_same_host && streq(connect, listen);
    static const char everywhere[] = "tcp://0.0.0.0:";
    const char *port = strrchr(connect, ':');
    return streq(connect, listen) ||
           (has_prefix(listen, everywhere) && has_prefix(connect, "tcp://") &&
            streq(port + 1, listen + strlen(everywhere)));
}

typedef struct {
    const char *endpoint;
    size_t process;
} part_endpoint_t;

static void add_links(arena_t *arena, cluster_parts_t *parts, const part_endpoint_t *connects,
                      size_t connects_len, const part_endpoint_t *listens, size_t listens_len) {
    parts->links = ARENA_ARRAY(arena, part_link_t, connects_len + 1);
    for (size_t i = 0; i < connects_len; i++)
        for (size_t j = 0; j < listens_len; j++) {
            size_t from = connects[i].process, to = listens[j].process;
            bool is_same_host = streq(parts->processes[from].host, parts->processes[to].host);
            if (from == to ||
                !do_endpoints_match(connects[i].endpoint, listens[j].endpoint, is_same_host))
                continue;
            parts->links[parts->links_len++] = (part_link_t){from, to};
            break;
        }
}

cluster_parts_t parts_from_actors(arena_t *arena, const Actor__ActorInfos *infos) {
    size_t len = infos->n_actors;
    cluster_parts_t parts = {.processes = ARENA_ARRAY(arena, part_process_t, len + 1)};
    const Actor__ActorInfo **sorted = ARENA_ARRAY(arena, const Actor__ActorInfo *, len + 1);
    part_endpoint_t *connects = ARENA_ARRAY(arena, part_endpoint_t, len + 1);
    part_endpoint_t *listens = ARENA_ARRAY(arena, part_endpoint_t, len + 1);
    size_t connects_len = 0, listens_len = 0;
    for (size_t i = 0; i < len; i++) sorted[i] = infos->actors[i];
    qsort(sorted, len, sizeof *sorted, by_process);
    for (size_t i = 0; i < len; i++) {
        const Actor__ActorInfo *info = sorted[i];
        bool is_new = i == 0 || !streq(info->process, sorted[i - 1]->process) ||
                      !streq(info->host, sorted[i - 1]->host);
        if (is_new)
            parts.processes[parts.processes_len++] =
                (part_process_t){.name = info->process,
                                 .host = info->host,
                                 .actors = ARENA_ARRAY(arena, part_actor_t, len - i)};
        size_t at = parts.processes_len - 1;
        add_actor(&parts.processes[at], info);
        if (has_prefix(info->address, connect_prefix))
            connects[connects_len++] =
                (part_endpoint_t){info->address + strlen(connect_prefix), at};
        if (has_prefix(info->address, listen_prefix))
            listens[listens_len++] = (part_endpoint_t){info->address + strlen(listen_prefix), at};
    }
    add_links(arena, &parts, connects, connects_len, listens, listens_len);
    return parts;
}

// ---- topology files -----------------------------------------------------------------------------
static part_process_t planned_process(arena_t *arena, const topology_process_t *planned,
                                      const char *host) {
    size_t len = 0;
    for (size_t i = 0; i < planned->dispatchers_len; i++) len += planned->dispatchers[i].actors_len;
    part_process_t process = {.name = planned->name,
                              .host = host,
                              .actors = ARENA_ARRAY(arena, part_actor_t, len + 1)};
    for (size_t i = 0; i < planned->dispatchers_len; i++)
        for (size_t j = 0; j < planned->dispatchers[i].actors_len; j++) {
            const topology_actor_t *actor = &planned->dispatchers[i].actors[j];
            process.actors[process.actors_len++] =
                (part_actor_t){.address = arena_printf(arena, "%s/%s", actor->role, actor->name),
                               .role = actor->role};
        }
    return process;
}

static bool has_role(const part_process_t *p, const char *role) {
    for (size_t i = 0; i < p->actors_len; i++)
        if (streq(p->actors[i].role, role)) return true;
    return false;
}

// As machine_links.h plans them from the folder of machines, which is not read here.
static void add_machine_links(cluster_parts_t *parts, size_t from, machine_links_kind_t kind) {
    const part_process_t *own = &parts->processes[from];
    for (size_t to = 0; to < parts->processes_len; to++) {
        const part_process_t *other = &parts->processes[to];
        bool is_linked = (kind == MACHINE_LINKS_MESH && has_role(other, "store") &&
                          strcmp(other->name, own->name) < 0) ||
                         (kind == MACHINE_LINKS_MASTERS && has_role(other, "apiserver"));
        if (is_linked && to != from) parts->links[parts->links_len++] = (part_link_t){from, to};
    }
}

cluster_parts_t parts_from_topologies(arena_t *arena, const topology_t *topologies, size_t len) {
    size_t processes_len = 0, links_len = 0;
    for (size_t i = 0; i < len; i++) {
        processes_len += topologies[i].processes_len;
        for (size_t j = 0; j < topologies[i].processes_len; j++)
            links_len += topologies[i].processes[j].connects_len;
    }
    links_len += processes_len * processes_len; // those that follow from roles
    cluster_parts_t parts = {.processes = ARENA_ARRAY(arena, part_process_t, processes_len + 1),
                             .links = ARENA_ARRAY(arena, part_link_t, links_len + 1)};
    for (size_t i = 0; i < len; i++)
        for (size_t j = 0; j < topologies[i].processes_len; j++)
            parts.processes[parts.processes_len++] =
                planned_process(arena, &topologies[i].processes[j], topologies[i].vars.node);
    size_t from = 0;
    for (size_t i = 0; i < len; i++)
        for (size_t j = 0; j < topologies[i].processes_len; j++, from++) {
            add_machine_links(&parts, from, topologies[i].processes[j].machine_links);
            for (size_t k = 0; k < topologies[i].processes[j].connects_len; k++) {
                const char *peer = topologies[i].processes[j].connects[k].peer;
                size_t to = 0;
                while (to < processes_len && !streq(parts.processes[to].name, peer)) to++;
                if (to < processes_len && to != from)
                    parts.links[parts.links_len++] = (part_link_t){from, to};
            }
        }
    return parts;
}
