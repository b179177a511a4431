#include "actors/proxy/policy/policy_view.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/suspect.h"

enum { TAG_SETTINGS, TAG_POLICIES, TAG_PODS, TAG_NAMESPACES, TAG_NODES, TAG_DNS };

// ---- changes ------------------------------------------------------------------------------------
static void on_change(void *arg, const record_t *was, const record_t *is) {
    ((policy_view_t *)arg)->has_changed = true;
}

static bool have_same_labels(const Meta__ObjectMeta *a, const Meta__ObjectMeta *b) {
    if (a->n_labels != b->n_labels) return false;
    for (size_t i = 0; i < a->n_labels; i++)
        if (!msg_equal(&a->labels[i]->base, &b->labels[i]->base)) return false;
    return true;
}

static size_t covered_addresses(const record_t *record, ip_t ret_ips[static 2]) {
    const Core__Pod *pod = record ? RECORD_AS(Core__Pod, record) : NULL;
    return pod && policy_covers_pod(pod) ? policy_pod_addresses(pod, ret_ips) : 0;
}

// Most changes of a pod do not concern the rules. Its node and its ports never change.
static void on_pod_change(void *arg, const record_t *was, const record_t *is) {
    ip_t old[2] = {0}, new[2] = {0};
    size_t old_len = covered_addresses(was, old), new_len = covered_addresses(is, new);
    if (!old_len && !new_len) return;
    if (old_len == new_len && !ip_compare(old[0], new[0]) && !ip_compare(old[1], new[1])) {
        const Meta__ObjectMeta *a = object_meta_read(was->object),
                               *b = object_meta_read(is->object);
        if (streq(was->uid, is->uid) && !a->deletiontimestamp == !b->deletiontimestamp &&
            have_same_labels(a, b))
            return;
    }
    on_change(arg, was, is);
}

static const char *range_of(const record_t *node) {
    const Core__NodeSpec *spec = node ? RECORD_AS(Core__Node, node)->spec : NULL;
    return spec ? or_empty(spec->podcidr) : "";
}

static size_t count_ranges(const record_t *node) {
    const Core__NodeSpec *spec = node ? RECORD_AS(Core__Node, node)->spec : NULL;
    return spec ? spec->n_podcidrs : 0;
}

static void on_node_change(void *arg, const record_t *was, const record_t *is) {
    const Core__NodeStatus *before = was ? RECORD_AS(Core__Node, was)->status : NULL;
    const Core__NodeStatus *now = is ? RECORD_AS(Core__Node, is)->status : NULL;
    policy_view_t *view = arg;
    view->has_changed |= !before || !now || !REPEATED_EQUAL(before, now, addresses) ||
                         !streq(range_of(was), range_of(is)) ||
                         count_ranges(was) != count_ranges(is);
}

// ---- informers ----------------------------------------------------------------------------------
static informer_t *follow(policy_view_t *view, informers_t *set, informer_spec_t spec,
                          informer_changed_fn changed) {
    spec.tag += view->first_tag;
    spec.shared = true;
    informer_t *informer = informers_add(set, &spec);
    informer_subscribe(informer, changed, view);
    return informer;
}

void policy_view_start(policy_view_t *view, actor_t *me, const char *node, uint64_t first_tag) {
    *view = (policy_view_t){.node = node, .first_tag = first_tag, .has_changed = true};
    view->settings = follow(view, &view->always, network_follow_spec(TAG_SETTINGS), on_change);
    view->policies = follow(view, &view->always,
                            (informer_spec_t){&networkpolicy_kind, .tag = TAG_POLICIES}, on_change);
    informers_start(&view->always, me);
}

static void follow_cluster(policy_view_t *view, actor_t *me) {
    informers_t *set = &view->in_force;
    view->pods = follow(view, set, (informer_spec_t){&pod_kind, .tag = TAG_PODS}, on_pod_change);
    view->namespaces =
        follow(view, set, (informer_spec_t){&namespace_kind, .tag = TAG_NAMESPACES}, on_change);
    view->nodes =
        follow(view, set, (informer_spec_t){&node_kind, .tag = TAG_NODES}, on_node_change);
    view->dns = follow(view, set,
                       (informer_spec_t){&service_kind, "kube-system", .tag = TAG_DNS,
                                         .field_selector = "metadata.name=kube-dns"},
                       on_change);
    informers_start(set, me);
}

static void forget_cluster(policy_view_t *view, actor_t *me) {
    for (size_t i = 0; i < view->in_force.all.len; i++) informer_stop(view->in_force.all.at[i], me);
    informers_done(&view->in_force);
    view->pods = view->namespaces = view->nodes = view->dns = NULL;
    // No cache would report the change or deletion of such an object any more.
    size_t len;
    suspect_entry_t *aside = suspect_list(&len);
    for (size_t i = 0; i < len; i++)
        if (streq(aside[i].suspect.by, "policy") && !streq(aside[i].suspect.kind, "ConfigMap") &&
            !streq(aside[i].suspect.kind, "NetworkPolicy"))
            aside[i].is_active = false;
}

void policy_view_stop(policy_view_t *view) {
    informers_done(&view->always);
    informers_done(&view->in_force);
}

void policy_view_handle(policy_view_t *view, actor_t *me, const message_t *msg, const void *body) {
    if (!informers_handle(&view->always, me, msg, body))
        informers_handle(&view->in_force, me, msg, body);
}

bool policy_view_timer(policy_view_t *view, actor_t *me, uint64_t tag) {
    return informers_timer(&view->always, me, tag) || informers_timer(&view->in_force, me, tag);
}

static bool are_complete(const informers_t *set) {
    for (size_t i = 0; i < set->all.len; i++)
        if (!informer_is_synced(set->all.at[i]) || informer_is_listing(set->all.at[i]))
            return false;
    return true;
}

bool policy_view_settle(policy_view_t *view, actor_t *me) {
    if (!are_complete(&view->always)) return false;
    bool is_in_force = network_follow_held(&view->held, view->settings).has_policies &&
                       informer_len(view->policies) > 0;
    if (is_in_force && !view->pods) follow_cluster(view, me);
    if (!is_in_force && view->pods) forget_cluster(view, me);
    return are_complete(&view->in_force);
}

// ---- questions ----------------------------------------------------------------------------------
bool policy_view_reach(policy_view_t *view, actor_t *me, int64_t revision) {
    bool is_reached = true;
    for (size_t i = 0; i < view->always.all.len; i++) {
        informer_t *informer = view->always.all.at[i];
        if (informer_revision(informer) >= revision) continue;
        is_reached = false;
        if (informer_is_fresh(informer)) informer_refresh(informer, me);
    }
    return is_reached;
}

bool policy_view_has_pod(const policy_view_t *view, const char *key, const char *ip) {
    ip_t ips[2];
    size_t len = covered_addresses(informer_get_key(view->pods, key), ips);
    for (size_t i = 0; i < len; i++)
        if (!ip_compare(ips[i], ip_parse(ip))) return true;
    return false;
}

const char *policy_view_own_range(const policy_view_t *view) {
    const char *range = range_of(informer_get(view->nodes, NULL, view->node));
    return *range && view->held.settings.pod_network != POD_NETWORK_NONE ? range : NULL;
}

static const void *objects_of(informer_t *informer, arena_t *arena, size_t *ret_len) {
    records_t records = informer_all(informer);
    const ProtobufCMessage **objects =
        ARENA_ARRAY(arena, const ProtobufCMessage *, records.len + 1);
    for (size_t i = 0; i < records.len; i++) objects[i] = records.at[i]->object;
    *ret_len = records.len;
    return objects;
}

policy_world_t policy_view_world(policy_view_t *view, arena_t *arena) {
    policy_world_t world = {.node = view->node};
    world.policies = objects_of(view->policies, arena, &world.policies_len);
    world.pods = objects_of(view->pods, arena, &world.pods_len);
    world.namespaces = objects_of(view->namespaces, arena, &world.namespaces_len);
    world.nodes = objects_of(view->nodes, arena, &world.nodes_len);
    const record_t *dns = informer_get(view->dns, "kube-system", "kube-dns");
    const Core__ServiceSpec *spec = dns ? RECORD_AS(Core__Service, dns)->spec : NULL;
    for (size_t i = 0; spec && i < spec->n_clusterips && i < LENGTH_OF(world.dns_ips); i++)
        world.dns_ips[i] = ip_parse(spec->clusterips[i]);
    return world;
}
