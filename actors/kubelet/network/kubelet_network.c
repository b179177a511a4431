// kubelet_network - follows the setting podNetwork, publishes the proxy's offer of a tunnel, and
// finds the node's IPv6 address.
//
// A change between Troupe's network and a plugin of the user gives all pods new addresses:
//
//     no new sandboxes ─► list sandboxes ⇄ stop them ─► SetPodNetwork ─► the pods start again
//
// The sandboxes stop first, because only the old configuration can release their addresses.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/network/cni_plugin.h"
#include "actors/shared/host/host_check.h"
#include "actors/shared/network/network_follow.h"
#include "actors/shared/network/tunnel_offer.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"
#include "runtime/format/json_writer.h"
#include "runtime/linux/own_address.h"

enum { TAG_LIST, TAG_STOP, TAG_CHOOSE, TAG_OFFER };

typedef struct {
    informer_t *settings; // NULL on a simulated node
    bool has_plugin;      // as the runtime is configured
    bool wants_plugin, wants_wireguard;
    bool is_changing; // a request of the change or its timer is pending
    size_t stops;     // in progress
    char *offer;      // of the proxy; owned; NULL: it has not set its routes yet
    bool is_offering; // a write or its timer is pending
    char *ipv6;       // owned; NULL: none
} kubelet_network_t;

static uint64_t tag_of(uint64_t id) { return module_tag(MODULE_NETWORK, id); }

bool kubelet_has_plugin(actor_t *me) {
    const kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    return k->has_plugin;
}

bool kubelet_has_or_wants_plugin(actor_t *me) {
    const kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    return k->has_plugin || k->wants_plugin;
}

const informer_t *kubelet_network_settings(actor_t *me) {
    return ((const kubelet_network_t *)module_state(me, MODULE_NETWORK))->settings;
}

// With a range in its configuration, a node runs static pods without an API server.
bool kubelet_uses_own_network(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    bool is_known =
        !k->settings || informer_is_synced(k->settings) || !is_empty(self->args.pod_range);
    return is_known && !k->is_changing && !k->has_plugin && !k->wants_plugin;
}

// Without the proxy's routes, packets for other nodes would take the default route, unencrypted.
bool kubelet_network_holds_pods(actor_t *me) {
    const kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    return k->is_changing || k->has_plugin != k->wants_plugin || (k->wants_wireguard && !k->offer);
}

// The tunnel's device has the first address of the node's pod range.
const char *kubelet_private_address(actor_t *me, bool *ret_is_tunnelled) {
    const kubelet_t *self = actor_state(me);
    const kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    *ret_is_tunnelled = k->wants_wireguard;
    if (!k->settings || !informer_is_synced(k->settings)) return "";
    if (!k->wants_wireguard) return or_empty(self->args.node_ip);
    const cidr_t range =
        host_range_in(kubelet_wanted_range(me), ip_parse(self->args.node_ip).family);
    return is_empty(k->offer) ? "" : ip_print(actor_arena(me), cidr_masked(range).ip);
}

// ---- the change to and from a plugin ------------------------------------------------------------
static bool uses_host_network(const kubelet_t *self, const Cri__PodSandbox *sandbox) {
    const entry_t *e = sandbox->metadata ? map_get(&self->by_uid, sandbox->metadata->uid) : NULL;
    const record_t *record = !e ? NULL : e->own ? e->own : e->record;
    const Core__Pod *pod = record ? RECORD_AS(Core__Pod, record) : NULL;
    return pod && pod->spec && pod->spec->hostnetwork;
}

static void on_sandboxes(actor_t *me, const message_t *msg, const void *body) {
    const kubelet_t *self = actor_state(me);
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    const Cri__ListPodSandboxResponse *list = body;
    k->is_changing = k->has_plugin != k->wants_plugin;
    if (!k->is_changing) return;
    for (size_t i = 0; i < list->n_items; i++) {
        const Cri__PodSandbox *sandbox = list->items[i];
        if (sandbox->state != CRI__POD_SANDBOX_STATE__SANDBOX_READY ||
            uses_host_network(self, sandbox))
            continue;
        Cri__StopPodSandboxRequest stop = {.base.descriptor =
                                               &cri__stop_pod_sandbox_request__descriptor,
                                           .pod_sandbox_id = sandbox->id};
        kubelet_ask_runtime(me, &stop.base, tag_of(TAG_STOP));
        k->stops++;
    }
    if (k->stops) return;
    Node__SetPodNetwork choice = {.base.descriptor = &node__set_pod_network__descriptor,
                                  .has_plugin = k->wants_plugin};
    kubelet_ask_runtime(me, &choice.base, tag_of(TAG_CHOOSE));
}

static void on_stopped(actor_t *me, const message_t *msg, const void *body) {
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    if (!--k->stops) actor_timer(me, tag_of(TAG_LIST), KUBELET_RETRY_MS);
}

// Also called after a failure: the request may have had its effect.
static void read_choice(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    bool had_plugin = k->has_plugin;
    k->has_plugin = cni_plugin_is_chosen(self->args.data_dir);
    kubelet_forget_range(me);
    if (k->has_plugin == had_plugin) return;
    const char *text = k->has_plugin ? "a CNI plugin in " CNI_PLUGIN_CONF_DIR : "Troupe";
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    log_info(actor_address(me), "pods get their addresses from %s now", text);
    if (node)
        recorder_event(&self->recorder, me, kubelet_node_kind(), node->object, NULL, EVENT_NORMAL,
                       "PodNetworkChanged", "Pods get their addresses from %s now", text);
    kubelet_check_again(me);
}

static void on_chosen(actor_t *me, const message_t *msg, const void *body) {
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    read_choice(me);
    k->is_changing = false;
}

static void change_network(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    if (k->is_changing || k->has_plugin == k->wants_plugin) return;
    if (!self->runtime.ready || !informer_is_synced(self->pods)) return;
    k->is_changing = true;
    kubelet_list_ready_sandboxes(me, tag_of(TAG_LIST));
}

// ---- the offer ----------------------------------------------------------------------------------
void kubelet_set_tunnel_offer(actor_t *me, const char *offer) {
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    free(k->offer);
    k->offer = str_dup(offer);
}

static void write_offer(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    if (!k->offer || k->is_offering) return;
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    if (!node || streq(or_empty(object_annotation(node->object, TUNNEL_OFFER_KEY)), k->offer))
        return;
    arena_t *arena = actor_arena(me);
    const char *patch =
        json_printf(arena, "{'metadata':{'annotations':{'%s':%s}}}", TUNNEL_OFFER_KEY,
                    *k->offer ? json_printf(arena, "'%s'", k->offer) : "null");
    k->is_offering = true;
    api_patch(me, kubelet_node_kind(), NULL, actor_name(me), NULL, API__PATCH__TYPE__MERGE, patch,
              0, tag_of(TAG_OFFER));
}

static void on_offer_written(actor_t *me, const message_t *msg, const void *body) {
    const kubelet_t *self = actor_state(me);
    void *node;
    if (!api_reply_object(actor_arena(me), body, kubelet_node_kind(), &node))
        informer_learn(self->node, node);
    // The pause limits the writes if another client keeps changing the annotation.
    actor_timer(me, tag_of(TAG_OFFER), KUBELET_RETRY_MS);
}

// ---- the IPv6 address ---------------------------------------------------------------------------
const char *kubelet_ipv6(actor_t *me) {
    const kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    return or_empty(k->ipv6);
}

void kubelet_find_ipv6(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    arena_t *arena = actor_arena(me);
    const char *found = "";
    if (!ip_is_v6(self->args.node_ip) && host_range_in(kubelet_wanted_range(me), IP_V6).ip.family)
        found = is_empty(self->args.node_ipv6)
                    ? own_address_ipv6(arena, self->args.node_ip, kubelet_ipv6(me))
                    : ip_print(arena, ip_parse(self->args.node_ipv6));
    if (streq(found, kubelet_ipv6(me))) return;
    free(k->ipv6);
    k->ipv6 = str_dup(found);
    self->node_dirty = true;
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));)
        if (e->spawned) kubelet_send_wish(me, e, false);
}

// ---- the module ---------------------------------------------------------------------------------
static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    uint64_t id = tag_id(msg->tag);
    if (id == TAG_STOP) return on_stopped(me, msg, NULL);
    if (id == TAG_CHOOSE) read_choice(me);
    actor_timer(me, tag_of(id), KUBELET_RETRY_MS);
}

static void on_timer(actor_t *me, uint64_t id) {
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    if (id == TAG_OFFER)
        k->is_offering = false;
    else
        k->is_changing = false;
}

static void settle(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    if (!k->settings) return;
    write_offer(me);
    if (!informer_is_synced(k->settings)) return;
    pod_network_t setting = network_follow_settings(k->settings).pod_network;
    k->wants_wireguard = setting == POD_NETWORK_WIREGUARD;
    k->wants_plugin = setting == POD_NETWORK_NONE && is_empty(self->args.socket);
    change_network(me);
}

static void start(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    if (self->args.simulated) return;
    k->wants_plugin = k->has_plugin =
        is_empty(self->args.socket) && cni_plugin_is_chosen(self->args.data_dir);
    informer_spec_t spec = network_follow_spec(kubelet_informer_tag(MODULE_NETWORK));
    spec.shared = false;
    k->settings = informers_add(&self->informers, &spec);
    informer_subscribe(k->settings, kubelet_port_on_settings, me);
    informer_start(k->settings, me);
}

static void stop(actor_t *me) {
    kubelet_network_t *k = module_state(me, MODULE_NETWORK);
    free(k->offer);
    free(k->ipv6);
}

const module_t kubelet_network_module = {
    .state_size = sizeof(kubelet_network_t),
    .start = start,
    .stop = stop,
    .settle = settle,
    .on_timer = on_timer,
    .replies = {{&cri__list_pod_sandbox_response__descriptor, on_sandboxes},
                {&cri__stop_pod_sandbox_response__descriptor, on_stopped},
                {&node__heard__descriptor, on_chosen},
                {&api__reply__descriptor, on_offer_written}},
    .on_failure = on_failure};
