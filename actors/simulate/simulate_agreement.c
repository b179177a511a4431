#include "actors/simulate/simulate_agreement.h"
#include "actors/kubelet/simulated/sim_contents.h"
#include "actors/proxy/routes.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/msg.h"
#include "runtime/client/api_client.h"

enum { LIST_TIMEOUT_MS = 2000, PAGE_OBJECTS = 500 };

typedef VEC(record_t *) listed_objects_t;
typedef struct {
    arena_t *arena;
    listed_objects_t pods, nodes, services;
    map_t pods_by_uid, nodes_by_name;
    map_t found; // "NODE UID" of sandboxes with an address, "NODE ID" of running containers
    text_t differences;
} agreement_t;

static void differ(agreement_t *a, const char *node, const char *fmt, ...) PRINTF_LIKE(3, 4);
static void differ(agreement_t *a, const char *node, const char *fmt, ...) {
    char text[BROKEN_MAX_BYTES];
    va_list args;
    va_start(args, fmt);
    vsnprintf(text, sizeof text, fmt, args);
    va_end(args);
    text_addf(&a->differences, "%s%s: %s", a->differences.len ? "; " : "", node, text);
}

// ---- the API ------------------------------------------------------------------------------------
static err_t list(agreement_t *a, sim_t *sim, const kind_t *kind, listed_objects_t *objects,
                  why_t *why) {
    Api__Resource resource = api_resource(kind, NULL, NULL, NULL);
    Api__List request = {.base.descriptor = &api__list__descriptor,
                         .resource = &resource,
                         .limit = PAGE_OBJECTS};
    do {
        Api__ListReply *page = NULL;
        err_t err = sim_ask(sim, "cli/agreement", API_SERVER, &request.base, LIST_TIMEOUT_MS,
                            a->arena, &api__list_reply__descriptor, (void **)&page, why);
        if (err) return err;
        for (size_t i = 0; i < page->n_items; i++) {
            bytes_t packed = {page->items[i].data, page->items[i].len};
            vec_push(objects, record_new(msg_unpack_own(a->arena, kind->type, packed)));
        }
        request.continue_ = page->continue_;
    } while (!is_empty(request.continue_));
    return ERR_OK;
}

static void free_objects(listed_objects_t *objects) {
    for (size_t i = 0; i < objects->len; i++) record_unref(&objects->at[i]);
    vec_done(objects);
}

static records_t records_of(const listed_objects_t *objects) {
    return (records_t){(const record_t *const *)objects->at, objects->len};
}

// ---- containers and their addresses -------------------------------------------------------------
static const char *key_of(const agreement_t *a, const char *node, const char *id) {
    return arena_printf(a->arena, "%s %s", node, id);
}

// Returns the runtime's id of a container that runs according to its status, else NULL.
static const char *running_id(const Core__ContainerStatus *status) {
    if (!status->state || !status->state->running) return NULL;
    const char *slash = strrchr(or_empty(status->containerid), '/');
    return slash ? slash + 1 : "";
}

static void compare_container(agreement_t *a, const char *node, const runtime_sim_item_t *item,
                              const Core__Pod *pod) {
    bool is_in_status = false, is_in_spec = false;
    for (size_t i = 0; pod->status && i < pod->status->n_containerstatuses; i++)
        is_in_status |= streq(or_empty(running_id(pod->status->containerstatuses[i])), item->id);
    for (size_t i = 0; i < pod->spec->n_containers; i++)
        is_in_spec |= strstr(item->image, pod->spec->containers[i]->image) != NULL;
    if (!is_in_status)
        differ(a, node, "container %s runs, and the status of pod %s lacks it", item->id,
               item->pod);
    if (!is_in_spec)
        differ(a, node, "pod %s runs the image %s, which its spec lacks", item->pod, item->image);
}

static void compare_address(agreement_t *a, const routes_node_t *node,
                            const runtime_sim_item_t *item, const Core__Pod *pod) {
    const char *reported = pod->status ? or_empty(pod->status->podip) : "";
    if (!streq(reported, item->address))
        differ(a, node->name, "pod %s has the address %s, and its status has \"%s\"", item->pod,
               item->address, reported);
    if (!cidr_contains(node->ranges[IP_V4], ip_parse(item->address)))
        differ(a, node->name, "the address %s of pod %s is not in the node's range", item->address,
               item->pod);
}

static void compare_runtime(agreement_t *a, sim_t *sim, const routes_node_t *node) {
    actor_t *runtime = sim_actor(sim, arena_printf(a->arena, "runtime/%s", node->name));
    size_t len = 0;
    const runtime_sim_item_t *items = runtime ? runtime_sim_read(runtime, a->arena, &len) : NULL;
    for (size_t i = 0; i < len; i++) {
        const runtime_sim_item_t *item = &items[i];
        const Core__Pod *pod = map_get(&a->pods_by_uid, item->uid);
        if (!pod || !streq(or_empty(pod->spec->nodename), node->name))
            differ(a, node->name, "pod %s has a %s here, and the API has no such pod on this node",
                   item->pod, item->id ? "running container" : "sandbox");
        else if (item->id)
            compare_container(a, node->name, item, pod);
        else if (*item->address)
            compare_address(a, node, item, pod);
        if (*item->address)
            map_put(&a->found, key_of(a, node->name, item->id ? item->id : item->uid), a);
    }
}

static void compare_status(agreement_t *a, const Core__Pod *pod) {
    const char *node = or_empty(pod->spec->nodename), *name = pod->metadata->name;
    const char *phase = pod->status ? or_empty(pod->status->phase) : "";
    if (*node && !streq(phase, "Succeeded") && !streq(phase, "Failed") &&
        !map_get(&a->found, key_of(a, node, pod->metadata->uid)))
        differ(a, node, "pod %s is %s, and has no sandbox", name, phase);
    for (size_t i = 0; pod->status && i < pod->status->n_containerstatuses; i++) {
        const char *id = running_id(pod->status->containerstatuses[i]);
        if (id && !map_get(&a->found, key_of(a, node, id)))
            differ(a, node, "the status of pod %s has container %s, which does not run", name, id);
    }
}

// ---- rules and routes ---------------------------------------------------------------------------
static void compare_rules(agreement_t *a, const simulate_machine_t *machine) {
    const rules_node_t node = {machine->name, machine->tables};
    rules_check_t check = {0};
    rules_look(&check, a->arena, &node, 1, records_of(&a->services), records_of(&a->pods), 0);
    const char *wrong;
    void *since;
    for (size_t at = 0; map_next(&check.wrong, &at, &wrong, &since);)
        differ(a, machine->name, "the service rules%s", wrong + strlen(machine->name));
    rules_check_done(&check);
}

static void compare_routes(agreement_t *a, const simulate_machine_t *machine) {
    route_t *routes = NULL;
    size_t len = 0;
    why_t why;
    if (netlink_routes(machine->routes, a->arena, &routes, &len, &why))
        return differ(a, machine->name, "%s", why.text);
    map_t wanted = {0};
    for (size_t i = 0; i < a->nodes.len; i++) {
        routes_node_t peer = routes_node_of(RECORD_AS(Core__Node, a->nodes.at[i]));
        if (streq(peer.name, machine->name) || !peer.ranges[IP_V4].ip.family) continue;
        map_put(&wanted,
                arena_printf(a->arena, "%s via %s", cidr_print(a->arena, peer.ranges[IP_V4]),
                             ip_print(a->arena, peer.address)),
                a);
    }
    const char *route;
    for (size_t i = 0; i < len; i++) {
        route = arena_printf(a->arena, "%s via %s", routes[i].dst, routes[i].via);
        if (!map_remove(&wanted, route))
            differ(a, machine->name, "the route %s leads to no node", route);
    }
    void *value;
    for (size_t at = 0; map_next(&wanted, &at, &route, &value);)
        differ(a, machine->name, "the route %s is missing", route);
    map_done(&wanted);
}

// ---- all of it ----------------------------------------------------------------------------------
static void compare_machine(agreement_t *a, sim_t *sim, const simulate_machine_t *machine) {
    const Core__Node *object = map_get(&a->nodes_by_name, machine->name);
    if (!object) return differ(a, machine->name, "the API has no such node");
    if (!CONDITION_IS_TRUE(object->status, "Ready")) differ(a, machine->name, "is not Ready");
    routes_node_t node = routes_node_of(object);
    compare_runtime(a, sim, &node);
    if (machine->tables) compare_rules(a, machine);
    if (machine->routes) compare_routes(a, machine);
}

const char *simulate_differences(sim_t *sim, const simulate_machine_t *machines, size_t len,
                                 arena_t *arena) {
    agreement_t a = {.arena = arena, .differences.arena = arena};
    why_t why;
    if (list(&a, sim, &node_kind, &a.nodes, &why) ||
        list(&a, sim, &service_kind, &a.services, &why) ||
        list(&a, sim, &pod_kind, &a.pods, &why)) {
        differ(&a, "the API", "%s", why.text);
    } else {
        for (size_t i = 0; i < a.pods.len; i++)
            map_put(&a.pods_by_uid, a.pods.at[i]->uid, (void *)a.pods.at[i]->object);
        for (size_t i = 0; i < a.nodes.len; i++)
            map_put(&a.nodes_by_name, a.nodes.at[i]->name, (void *)a.nodes.at[i]->object);
        for (size_t i = 0; i < len; i++) compare_machine(&a, sim, &machines[i]);
        for (size_t i = 0; i < a.pods.len; i++)
            compare_status(&a, RECORD_AS(Core__Pod, a.pods.at[i]));
    }
    map_done(&a.pods_by_uid);
    map_done(&a.nodes_by_name);
    map_done(&a.found);
    free_objects(&a.pods);
    free_objects(&a.nodes);
    free_objects(&a.services);
    return a.differences.len ? a.differences.at : NULL;
}
