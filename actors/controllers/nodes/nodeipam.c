// nodeipam - gives each node its part of the pod range. One key: the plan needs all nodes.
#include "actors/controllers/controller.h"
#include "actors/controllers/nodes/nodeipam_plan.h"
#include "actors/controllers/rows.h"
#include "actors/shared/network/cluster_ranges.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/base/log.h"
#include "runtime/format/ip.h"
#include "runtime/format/json_writer.h"

enum { NODES, SERVICES, CONFIGMAPS };
static const follow_t follows[] = {
    [NODES] = {"", "v1", "Node"},
    [SERVICES] = {"", "v1", "Service"},
    [CONFIGMAPS] = {"", "v1", "ConfigMap"},
    {0},
};

#define KEY "nodes"

typedef struct {
    map_t told;     // names of the nodes that wait, and were told so; the value means nothing
    map_t offered;  // node without a range -> the range last written to it, perhaps without a reply
    cidr_t adopted; // from another master; kept in case the Service is deleted and created again
    int adopted_bits; // 0: none
    bool has_warned;  // of a podRange that is ignored
} state_t;

static const char *range_of(const record_t *r) {
    const Core__Node *node = RECORD_AS(Core__Node, r);
    return node->spec ? or_empty(node->spec->podcidr) : "";
}

static void on_node(void *arg, const record_t *was, const record_t *is) {
    state_t *state = controller_state(arg);
    const char *name = (is ? is : was)->name;
    if (!is || *range_of(is)) map_remove(&state->told, name);
    // A write for a deleted node fails, also if a new node has its name.
    bool is_same = was && is && streq(was->uid, is->uid);
    if (!is_same || *range_of(is)) free(map_remove(&state->offered, name));
    // A node that goes frees its part, perhaps for one that waits.
    if (!is || !was || !*range_of(is) || !*range_of(was)) controller_touch(arg, KEY);
}

static void on_configmap(void *arg, const record_t *was, const record_t *is) {
    if (is && streq(is->name, NETWORK_SETTINGS_NAME)) controller_touch(arg, KEY);
}

static void on_service(void *arg, const record_t *was, const record_t *is) {
    if (is && streq(is->name, "kubernetes")) controller_touch(arg, KEY);
}

static void start(controller_t *c) {
    if (controller_args(c)->allocate_node_ranges)
        informer_subscribe(controller_cache(c, NODES), on_node, c);
    informer_subscribe(controller_cache(c, SERVICES), on_service, c);
    informer_subscribe(controller_cache(c, CONFIGMAPS), on_configmap, c);
}

// ---- the range of the cluster (cluster_ranges.h) ------------------------------------------------
// Replaces the default by the range that another master has published, or by that of IPv6.
static void adopt_range(controller_t *c, const Core__Service *kubernetes) {
    state_t *state = controller_state(c);
    const char *own = controller_args(c)->pod_range, *text = cluster_pod_range(own, kubernetes);
    cidr_t range;
    if (streq(text, own) || !cidr_parse(text, &range)) return;
    const char *published = object_annotation(&kubernetes->base, CLUSTER_NODE_BITS_KEY);
    int bits = cluster_node_bits(range, published ? strtol(published, NULL, 10)
                                                  : controller_args(c)->node_range_bits);
    if (!bits) return;
    state->adopted = cidr_masked(range);
    state->adopted_bits = bits;
}

// Nodes keep their parts when podRange changes. Their proxies must keep the old range, too.
static bool has_node_outside(const nodeipam_view_t *view) {
    cidr_t part;
    for (size_t i = 0; i < view->nodes_len; i++)
        if (cidr_parse(view->nodes[i].range, &part) && !cidr_overlaps(view->range, part))
            return true;
    return false;
}

// Keeps the proxies' range if all parts are in it, and none is in podRange. Pods of a node with a
// part of podRange would not be masqueraded, and so reach nothing outside of the cluster.
static void keep_former_range(controller_t *c, const record_t *service, nodeipam_view_t *view) {
    state_t *state = controller_state(c);
    const char *text =
        cluster_pod_range(CLUSTER_POD_RANGE, service ? RECORD_AS(Core__Service, service) : NULL);
    cidr_t former, part;
    int bits = 0;
    if (!cidr_parse(text, &former)) return;
    for (size_t i = 0; i < view->nodes_len; i++) {
        if (!cidr_parse(view->nodes[i].range, &part)) continue;
        if (cidr_overlaps(view->range, part) || !cidr_overlaps(former, part)) return;
        if (!bits) bits = cluster_node_bits(former, part.bits);
    }
    if (!bits) return;
    if (!state->has_warned)
        log_warn("controllers", "podRange %s is ignored, because the nodes have parts of %s",
                 cidr_print(controller_arena(c), view->range), text);
    state->has_warned = true;
    view->range = cidr_masked(former);
    view->node_bits = bits;
}

static void publish_range(controller_t *c, const record_t *service, const nodeipam_view_t *view) {
    arena_t *arena = controller_arena(c);
    const char *range = cidr_print(arena, view->range);
    const char *bits = arena_printf(arena, "%d", view->node_bits);
    if (streq(range, CLUSTER_POD_RANGE) || has_node_outside(view)) return;
    if (streq(or_empty(object_annotation(service->object, CLUSTER_POD_RANGE_KEY)), range) &&
        streq(or_empty(object_annotation(service->object, CLUSTER_NODE_BITS_KEY)), bits))
        return;
    controller_patch(c, controller_kind(c, SERVICES), "default", "kubernetes", NULL,
                     json_printf(arena,
                                 "{'metadata':{'annotations':{'" CLUSTER_POD_RANGE_KEY
                                 "':'%s','" CLUSTER_NODE_BITS_KEY "':'%s'}}}",
                                 range, bits),
                     service->revision);
}

// ---- the parts of the nodes ---------------------------------------------------------------------
// Returns NULL without dual stack.
static const char *ipv6_part(controller_t *c, const nodeipam_view_t *view, const char *part) {
    const record_t *map = informer_get(controller_cache(c, CONFIGMAPS), NETWORK_SETTINGS_NAMESPACE,
                                       NETWORK_SETTINGS_NAME);
    cidr_t range = network_settings_of(map ? RECORD_AS(Core__ConfigMap, map) : NULL).pod_range_ipv6;
    return range.bits ? nodeipam_ipv6_part(view, range, part, controller_arena(c)) : NULL;
}

// With the node's revision as precondition: a node made anew under the same name is another.
static void write_parts(controller_t *c, const record_t *node, const char *part,
                        const char *second) {
    text_t json = {.arena = controller_arena(c)};
    json_addf(&json, "{'spec':{'podCIDR':'%s','podCIDRs':['%s'", part, part);
    if (second) json_addf(&json, ",'%s'", second);
    text_add(&json, "]}}");
    controller_patch(c, controller_kind(c, NODES), "", node->name, NULL, text_str(&json),
                     node->revision);
}

// For nodes that got their first part before the cluster had dual stack.
static void add_ipv6_parts(controller_t *c, const nodeipam_view_t *view, records_t nodes) {
    for (size_t i = 0, writes = 0; i < nodes.len; i++) {
        const Core__NodeSpec *spec = RECORD_AS(Core__Node, nodes.at[i])->spec;
        const char *second =
            spec && spec->n_podcidrs == 1 ? ipv6_part(c, view, spec->podcidrs[0]) : NULL;
        if (second && writes++ == NODEIPAM_BURST_MAX) return controller_touch(c, KEY);
        if (second) write_parts(c, nodes.at[i], spec->podcidrs[0], second);
    }
}

static void perform(controller_t *c, const nodeipam_view_t *view, const nodeipam_action_t *action) {
    state_t *state = controller_state(c);
    const kind_t *kind = controller_kind(c, NODES);
    const record_t *r = informer_get(controller_cache(c, NODES), "", action->node);
    assert(r);
    if (!action->range) {
        if (map_get(&state->told, action->node)) return;
        map_put(&state->told, action->node, state);
        controller_event(c, kind, r->object, EVENT_NORMAL, "CIDRNotAvailable",
                         "Node %s status is now: CIDRNotAvailable", action->node);
        return;
    }
    write_parts(c, r, action->range, ipv6_part(c, view, action->range));
    free(map_put(&state->offered, action->node, str_dup(action->range)));
}

static void sync(controller_t *c, const char *key) {
    arena_t *arena = controller_arena(c);
    const state_t *state = controller_state(c);
    nodeipam_view_t view = {0};
    bool is_range = cidr_parse(controller_args(c)->pod_range, &view.range);
    assert(is_range); // the shell does not start with another
    view.range = cidr_masked(view.range);
    view.node_bits = cluster_node_bits(view.range, controller_args(c)->node_range_bits);
    records_t all = informer_all(controller_cache(c, NODES));
    nodeipam_node_t *nodes = ARENA_ARRAY(arena, nodeipam_node_t, all.len);
    for (size_t i = 0; i < all.len; i++)
        nodes[i] = (nodeipam_node_t){all.at[i]->name, range_of(all.at[i]),
                                     object_annotation(all.at[i]->object, NODE_RANGE_WANTED),
                                     map_get(&state->offered, all.at[i]->name)};
    view.nodes = nodes;
    view.nodes_len = all.len;
    const record_t *service = informer_get(controller_cache(c, SERVICES), "default", "kubernetes");
    if (service) adopt_range(c, RECORD_AS(Core__Service, service));
    if (state->adopted_bits) view.range = state->adopted, view.node_bits = state->adopted_bits;
    if (service) publish_range(c, service, &view);
    if (!controller_args(c)->allocate_node_ranges) return;
    keep_former_range(c, service, &view);
    nodeipam_plan_t plan;
    nodeipam_plan(&view, arena, &plan);
    for (size_t i = 0; i < plan.actions_len; i++) perform(c, &view, &plan.actions[i]);
    add_ipv6_parts(c, &view, all);
    if (plan.cut) controller_touch(c, key);
}

static void stop(controller_t *c) {
    state_t *state = controller_state(c);
    map_done(&state->told);
    size_t at = 0;
    const char *name;
    void *range;
    while (map_next(&state->offered, &at, &name, &range)) free(range);
    map_done(&state->offered);
}

const controller_def_t nodeipam_controller = {.name = "node-controller",
                                              .follows = follows,
                                              .state_size = sizeof(state_t),
                                              .start = start,
                                              .sync = sync,
                                              .stop = stop};
