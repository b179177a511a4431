#include "actors/machine/topology/separation.h"
#include "runtime/link/link.h"
#include <sys/un.h>

#define AGENT_SOCKET "ipc://%s/agent/hub"
#define EDGE_SOCKET  "ipc://%s/edge/hub"

topology_user_t separation_user_of(const char *role) {
    if (streq(role, "kubelet") || streq(role, "proxy") || streq(role, "upgrader"))
        return TOPOLOGY_USER_ROOT;
    return streq(role, "dns") || streq(role, "port") ? TOPOLOGY_USER_EDGE : TOPOLOGY_USER_CONTROL;
}

static bool stays_in_hub(const char *role) {
    return streq(role, "informers") || streq(role, "machines");
}

// Returns the number of the process' actors of a role, and the last of them.
static size_t count_role(const topology_process_t *p, const char *role,
                         const topology_actor_t **ret_last) {
    size_t count = 0;
    for (const topology_dispatcher_t *d = p->dispatchers; d < p->dispatchers + p->dispatchers_len;
         d++)
        for (size_t i = 0; i < d->actors_len; i++)
            if (streq(d->actors[i].role, role)) count++, *ret_last = &d->actors[i];
    return count;
}

bool separation_is_possible(const topology_t *t) {
    const topology_process_t *p = t->processes;
    const topology_actor_t *last;
    size_t socket_len = strlen(t->vars.run) + strlen("/agent/hub");
    if (t->stays_whole || t->processes_len != 1 || count_role(p, "kubelet", &last) > 1 ||
        socket_len >= sizeof((struct sockaddr_un){0}).sun_path)
        return false;
    for (size_t i = 0; i < p->connects_len; i++)
        if (has_prefix(p->connects[i].endpoint, "ipc:")) return false;
    return true;
}

// ---- actors -------------------------------------------------------------------------------------
static topology_user_t hub_user(const topology_process_t *p) {
    for (const topology_dispatcher_t *d = p->dispatchers; d < p->dispatchers + p->dispatchers_len;
         d++)
        for (size_t i = 0; i < d->actors_len; i++)
            if (!stays_in_hub(d->actors[i].role) &&
                separation_user_of(d->actors[i].role) == TOPOLOGY_USER_CONTROL)
                return TOPOLOGY_USER_CONTROL;
    return TOPOLOGY_USER_ROOT;
}

// Gives `to` the actors of its user, on dispatchers of the same names. It has room for one more.
static void take_actors(arena_t *arena, const topology_process_t *from, topology_process_t *to) {
    to->dispatchers = ARENA_ARRAY(arena, topology_dispatcher_t, from->dispatchers_len + 1);
    to->dispatchers_len = 0;
    for (size_t d = 0; d < from->dispatchers_len; d++) {
        const topology_dispatcher_t *all = &from->dispatchers[d];
        topology_dispatcher_t own = {all->name,
                                     ARENA_ARRAY(arena, topology_actor_t, all->actors_len + 1), 0,
                                     all->strategy};
        for (const topology_actor_t *a = all->actors; a < all->actors + all->actors_len; a++)
            if (stays_in_hub(a->role) ? !to->hub : separation_user_of(a->role) == to->user)
                own.actors[own.actors_len++] = *a;
        if (own.actors_len) to->dispatchers[to->dispatchers_len++] = own;
    }
}

// A kubelet starts its port by itself, unless the topology has one.
static void add_port(arena_t *arena, const topology_process_t *whole, topology_process_t *edge) {
    const topology_actor_t *kubelet, *port;
    if (!count_role(whole, "kubelet", &kubelet) || count_role(whole, "port", &port)) return;
    topology_actor_t *actor = ARENA_NEW(arena, topology_actor_t);
    *actor = (topology_actor_t){.role = "port", .name = kubelet->name, .line = kubelet->line};
    edge->dispatchers[edge->dispatchers_len++] =
        (topology_dispatcher_t){.name = "kubelet/port", .actors = actor, .actors_len = 1};
}

// A witness has no kubelet that could run the steps of an upgrade.
static void add_upgrader(arena_t *arena, const topology_process_t *whole,
                         topology_process_t *agent) {
    const topology_actor_t *machines, *other;
    if (agent->dispatchers_len || !count_role(whole, "machines", &machines) ||
        !count_role(whole, "store", &other) || count_role(whole, "apiserver", &other))
        return;
    topology_actor_t *actor = ARENA_NEW(arena, topology_actor_t);
    *actor = (topology_actor_t){.role = "upgrader", .name = machines->name, .line = machines->line};
    agent->dispatchers[agent->dispatchers_len++] =
        (topology_dispatcher_t){.name = "upgrader", .actors = actor, .actors_len = 1};
}

// ---- processes ----------------------------------------------------------------------------------
connect_options_t separation_agent_link(arena_t *arena, const topology_t *t, const char *hub) {
    return (connect_options_t){.peer = hub,
                               .endpoint = arena_printf(arena, AGENT_SOCKET, t->vars.run),
                               .is_hub = true};
}

static topology_process_t part_of(arena_t *arena, const topology_process_t *whole, const char *name,
                                  topology_user_t user, connect_options_t link) {
    topology_process_t part = {.name = arena_printf(arena, "%s/%s", whole->name, name),
                               .host = whole->host,
                               .connects = arena_dup(arena, &link, sizeof link),
                               .connects_len = 1,
                               .hang_ms = whole->hang_ms,
                               .user = user,
                               .hub = whole->name,
                               .line = whole->line};
    take_actors(arena, whole, &part);
    return part;
}

static topology_process_t hub_of(arena_t *arena, const topology_process_t *whole,
                                 gid_t control_gid) {
    topology_process_t hub = *whole;
    hub.user = hub_user(whole);
    take_actors(arena, whole, &hub);
    hub.listens = ARENA_ARRAY(arena, listen_options_t, whole->listens_len + 2);
    for (size_t i = 0; i < whole->listens_len; i++) {
        listen_options_t *l = memcpy(&hub.listens[i], &whole->listens[i], sizeof *l);
        // Actors that were moved to a process of their own connect here.
        if (hub.user && streq(or_empty(l->principal), "part") && l->socket_mode == 0600)
            l->peer_gid = control_gid;
    }
    return hub;
}

static void add_socket(topology_process_t *hub, listen_options_t socket) {
    socket.socket_mode = 0600;
    socket.is_for_parts = true;
    hub->listens[hub->listens_len++] = socket;
}

void separation_apply(arena_t *arena, topology_t *t, gid_t control_gid, gid_t edge_gid) {
    assert(separation_is_possible(t));
    const topology_process_t *whole = t->processes;
    const connect_options_t to_agent = separation_agent_link(arena, t, whole->name);
    connect_options_t to_edge = to_agent;
    to_edge.endpoint = arena_printf(arena, EDGE_SOCKET, t->vars.run);
    topology_process_t agent = part_of(arena, whole, "agent", TOPOLOGY_USER_ROOT, to_agent);
    topology_process_t edge = part_of(arena, whole, "edge", TOPOLOGY_USER_EDGE, to_edge);
    add_port(arena, whole, &edge);
    add_upgrader(arena, whole, &agent);

    topology_process_t *hub = t->processes = ARENA_ARRAY(arena, topology_process_t, 3);
    *hub = hub_of(arena, whole, control_gid);
    t->is_separated = true;
    // A worker has this socket, too, for a kubelet that is moved to a process of its own.
    if (agent.dispatchers_len)
        add_socket(hub, (listen_options_t){.endpoint = to_agent.endpoint, .principal = "part"});
    if (agent.dispatchers_len && hub->user) t->processes[t->processes_len++] = agent;
    if (!edge.dispatchers_len) return;
    add_socket(hub, (listen_options_t){.endpoint = to_edge.endpoint,
                                       .principal = LINK_PRINCIPAL_EDGE,
                                       .peer = edge.name,
                                       .peer_gid = edge_gid});
    t->processes[t->processes_len++] = edge;
}
