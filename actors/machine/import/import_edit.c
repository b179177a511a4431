#include "actors/machine/import/import_edit.h"
#include "actors/controllers/helm/helm_job.h"
#include "actors/machine/import/import_omit.h"
#include "actors/machine/import/import_settings.h"
#include "actors/shared/routing/load_balancer.h"
#include "runtime/api/helpers/volumes.h"

#define OLD_VOLUME_KINDS                                                                     \
    "awsElasticBlockStore azureDisk azureFile cephfs cinder fc flexVolume flocker "          \
    "gcePersistentDisk gitRepo glusterfs iscsi photonPersistentDisk portworxVolume quobyte " \
    "rbd scaleIO storageos vsphereVolume"
#define API_PORT_VARIABLE "KUBERNETES_SERVICE_PORT"
#define K3S_CHARTS        "/static/charts/"
#define K3S_SERVES_LABEL  "svccontroller.k3s.cattle.io/enablelb"

typedef struct {
    import_objects_t *all;
    const import_edit_input_t *input;
    import_object_t *o;
    bool has_provisioner; // one for IMPORT_LOCAL_PATH moves
} import_editor_t;

#define NOTE(e, ...) import_note((e)->all, (e)->o, __VA_ARGS__)

static void put(const import_editor_t *e, const char *path, const char *key, const char *value) {
    import_put(e->all->arena, e->o->tree, path, key, value);
}

// Removes the items of a list that are one of the names, or whose `key` is. In a map it is the key.
static void remove_named(const import_editor_t *e, const char *path, const char *names) {
    node_t *parent = import_node_at(e->o->tree, path);
    for (node_t *n = import_first_at(e->o->tree, path), *next; n; n = next) {
        const char *name = parent->type == NODE_MAP ? n->key
                           : n->type == NODE_STRING ? n->text
                                                    : import_text_at(n, "key");
        next = n->next;
        if (import_name_is(name, names)) node_unlink(parent, n);
    }
}

// ---- pods ---------------------------------------------------------------------------------------
static void check_volume(const import_editor_t *e, const node_t *volume) {
    const char *path = import_text_at(volume, "hostPath.path"), *k3s = e->input->k3s_data;
    for (const node_t *n = volume->type == NODE_MAP ? volume->first : NULL; n; n = n->next)
        if (import_name_is(n->key, OLD_VOLUME_KINDS))
            NOTE(e, IMPORT_LOST, "Troupe cannot mount volumes of the kind %s; use its CSI driver",
                 n->key);
    if (k3s && import_name_is(path, "/run/k3s* /var/run/k3s*"))
        NOTE(e, IMPORT_LOST, "the hostPath %s ends when k3s stops; change the path", path);
    else if (k3s && import_path_is_of_k3s(path, k3s))
        NOTE(e, IMPORT_CHANGES,
             "the hostPath %s belongs to k3s, which deletes it when you uninstall; change the path",
             path);
    if (*path && !e->all->own_node)
        NOTE(e, IMPORT_CHANGES, "the hostPath %s stays on the old machines; copy it", path);
}

// Each node of k3s forwards this port of 127.0.0.1 to the API. CNI plugins use it before Services
// work.
static void check_api_port(const import_editor_t *e, const char *port) {
    if (e->input->k3s_data && streq(port, "6444"))
        NOTE(e, IMPORT_LOST,
             "Troupe has no API at 127.0.0.1:6444, so these pods fail. Before the move, name a "
             "server's address and port 6443; for Cilium in k8sServiceHost and k8sServicePort");
}

static void check_config_map(const import_editor_t *e) {
    check_api_port(e, import_text_at(e->o->tree, "data." API_PORT_VARIABLE));
    const node_t *paths = node_get(node_get(e->o->tree, "data"), "config.json");
    if (e->input->k3s_data && streq(e->o->name, "local-path-config") && paths &&
        strstr(or_empty(paths->text), e->input->k3s_data))
        NOTE(e, IMPORT_LOST,
             "its provisioner makes volumes in %s, which k3s deletes when you uninstall. Change "
             "the path before `troupe import --finish`",
             e->input->k3s_data);
}

static void check_seccomp(const import_editor_t *e, const node_t *spec) {
    static const char path[] = "securityContext.seccompProfile.localhostProfile";
    const char *profile = import_text_at(spec, path);
    for (const node_t *c = import_first_at(spec, "containers"); c && !*profile; c = c->next)
        profile = import_text_at(c, path);
    if (*profile && e->input->k3s_data)
        NOTE(e, IMPORT_CHANGES,
             "k3s deletes /var/lib/kubelet/seccomp/%s when you uninstall. Save it on each node, "
             "and put it back",
             profile);
}

static void check_pod_spec(const import_editor_t *e, const node_t *spec) {
    const char *runtime = import_text_at(spec, "runtimeClassName");
    for (const node_t *n = import_first_at(spec, "volumes"); n; n = n->next) check_volume(e, n);
    for (const node_t *c = import_first_at(spec, "containers"); c; c = c->next)
        for (const node_t *n = import_first_at(c, "resources.limits"); n; n = n->next)
            if (has_prefix(n->key, "hugepages-"))
                NOTE(e, IMPORT_LOST, "nodes offer no %s, so its pods do not start", n->key);
    check_api_port(e, import_variable(spec, API_PORT_VARIABLE));
    check_seccomp(e, spec);
    if (*runtime)
        NOTE(e, IMPORT_CHANGES,
             "its pods wait until runtimeHandlers in config.yaml has the handler of the "
             "RuntimeClass %s",
             runtime);
}

static bool has_ended(const import_object_t *pod) {
    return import_name_is(import_text_at(pod->tree, "status.phase"), "Succeeded Failed");
}

// A pod keeps its node, so it starts only where the old one has been stopped.
static void edit_pod(const import_editor_t *e) {
    if (has_ended(e->o)) return;
    const char *class = import_text_at(e->o->tree, "status.qosClass");
    put(e, "", "status", NULL);
    put(e, "status", "phase", "Pending");
    if (*class) put(e, "status", "qosClass", class);
    put(e, "spec", "ephemeralContainers", NULL); // without their status they would run again
    if (!e->all->own_node) put(e, "spec", "nodeName", NULL);
    bool is_once = !import_name_is(import_text_at(e->o->tree, "spec.restartPolicy"), "Always");
    if (is_once) NOTE(e, IMPORT_CHANGES, "it has not ended yet, and starts from the beginning");
}

// ---- volumes ------------------------------------------------------------------------------------
// Returns the only node that the volume's affinity names, or "".
static const char *node_of_volume(const node_t *volume) {
    const node_t *term = import_first_at(volume, "spec.nodeAffinity.required.nodeSelectorTerms");
    const node_t *rule = import_first_at(term, "matchExpressions");
    const node_t *value = import_first_at(rule, "values");
    bool is_one = value && !value->next && !term->next && value->type == NODE_STRING &&
                  streq(import_text_at(rule, "key"), LABEL_HOSTNAME);
    return is_one ? value->text : "";
}

// Some versions of the provisioner name the node by a field. Troupe's volumes use the label.
static void rewrite_match_fields(const import_editor_t *e) {
    node_t *term = import_first_at(e->o->tree, "spec.nodeAffinity.required.nodeSelectorTerms");
    node_t *rule = import_first_at(term, "matchFields"), *value = import_first_at(rule, "values");
    const import_object_t *node = value && value->type == NODE_STRING && !value->next
                                      ? import_objects_find(e->all, "Node", "", value->text)
                                      : NULL;
    if (!node || rule->next || import_first_at(term, "matchExpressions") ||
        !*import_label(node, LABEL_HOSTNAME))
        return;
    arena_t *arena = e->all->arena;
    node_t *values = node_new(arena, NODE_LIST);
    node_add(values, node_str(arena, import_label(node, LABEL_HOSTNAME)));
    node_put(arena, rule, "values", values);
    import_put(arena, rule, "", "key", LABEL_HOSTNAME);
    node_put(arena, term, "matchExpressions", node_dup(arena, node_get(term, "matchFields")));
    node_remove(term, "matchFields");
}

// The chart of the provisioner gives it another name than k3s does.
static bool is_local_path_provisioner(const import_object_t *o) {
    if (o->is_left_out || !import_object_is(o, "Deployment")) return false;
    const node_t *container = import_first_at(o->tree, "spec.template.spec.containers");
    CLEANUP(text_done) text_t json = TEXT_HEAP;
    if (container) node_write_json(container, &json);
    const char *text = text_str(&json);
    return (streq(o->name, "local-path-provisioner") || strstr(text, "local-path-provisioner")) &&
           (!strstr(text, "provisioner-name") || strstr(text, IMPORT_LOCAL_PATH "\""));
}

// The data stay where they are. A missing folder must not be made.
static void edit_volume(const import_editor_t *e) {
    const node_t *tree = e->o->tree;
    const char *host_path = import_text_at(tree, "spec.hostPath.path"), *k3s = e->input->k3s_data;
    const char *path = *host_path ? host_path : import_text_at(tree, "spec.local.path");
    bool is_of_k3s =
        k3s && streq(import_annotation(e->o, ANNOTATION_PROVISIONER), IMPORT_LOCAL_PATH);
    if (is_of_k3s) rewrite_match_fields(e);
    if (*host_path && (is_of_k3s || !e->all->own_node))
        put(e, "spec.hostPath", "type", "Directory");
    if (*path && !e->all->own_node)
        return NOTE(e, IMPORT_LOST,
                    "its data stay in %s of the old machine, and its pods wait. Copy the folder to "
                    "the same path of a node with the same name",
                    path);
    if (!is_of_k3s || !import_path_is_below(path, k3s) || !*node_of_volume(tree)) {
        if (k3s && import_path_is_of_k3s(path, k3s))
            return NOTE(e, IMPORT_LOST,
                        "k3s deletes %s when you uninstall, and --finish does not move it. Move "
                        "the data, and make the volume anew",
                        path);
        check_volume(e, node_get(tree, "spec"));
        if (is_of_k3s && !e->has_provisioner)
            NOTE(e, IMPORT_CHANGES, "%s stays in use, and is not deleted with its claim", path);
        return;
    }
    put(e, "metadata.annotations", ANNOTATION_IMPORTED, node_of_volume(tree));
    NOTE(e, IMPORT_COPIED, "claim %s/%s keeps its data in %s until --finish",
         import_text_at(tree, "spec.claimRef.namespace"),
         import_text_at(tree, "spec.claimRef.name"), path);
}

static void edit_class(const import_editor_t *e) {
    if (!e->input->k3s_data ||
        !streq(import_text_at(e->o->tree, "provisioner"), IMPORT_LOCAL_PATH) || e->has_provisioner)
        return;
    put(e, "", "provisioner", LOCAL_PATH);
    put(e, "", "parameters", NULL);
    NOTE(e, IMPORT_CHANGES,
         "Troupe makes its new volumes, in the folder volumes of its data folder. If a manifest or "
         "chart of yours has this class, it is refused until it says `provisioner: " LOCAL_PATH
         "`");
}

static void edit_claim(const import_editor_t *e) {
    static const char *const keys[] = {"volume.kubernetes.io/storage-provisioner",
                                       "volume.beta.kubernetes.io/storage-provisioner"};
    if (*import_text_at(e->o->tree, "spec.volumeName")) return;
    for (size_t i = 0; i < LENGTH_OF(keys); i++)
        if (streq(import_annotation(e->o, keys[i]), IMPORT_LOCAL_PATH))
            put(e, "metadata.annotations", keys[i], NULL);
    if (!e->all->own_node) put(e, "metadata.annotations", ANNOTATION_SELECTED_NODE, NULL);
}

// ---- other kinds --------------------------------------------------------------------------------
static bool is_chosen_to_serve(const import_object_t *o) {
    return streq(import_label(o, K3S_SERVES_LABEL), "true") && import_object_is(o, "Node");
}

// Returns the key of a taint that keeps the pods of k3s' load balancer away, or NULL.
static const char *find_repelling_taint(const import_object_t *node) {
    for (const node_t *n = import_first_at(node->tree, "spec.taints"); n; n = n->next)
        if (has_prefix(import_text_at(n, "effect"), "No") &&
            !import_name_is(import_text_at(n, "key"),
                            "CriticalAddonsOnly node-role.kubernetes.io/control-plane "
                            "node-role.kubernetes.io/master node.kubernetes.io/* "
                            "node.cloudprovider.kubernetes.io/*"))
            return import_text_at(n, "key");
    return NULL;
}

static void check_serving(const import_editor_t *e) {
    const char *taint = find_repelling_taint(e->o);
    if (e->input->balances && e->input->k3s_data && taint)
        return NOTE(e, IMPORT_LOST,
                    "it will serve load balancers in spite of its taint %s; set their "
                    "loadBalancerSourceRanges",
                    taint);
    if (!e->input->balances || is_chosen_to_serve(e->o)) return;
    for (const import_object_t *o = e->all->at; o < e->all->at + e->all->len; o++)
        if (is_chosen_to_serve(o))
            return NOTE(e, IMPORT_LOST,
                        "it lacks the label enablelb, and will serve load balancers all the same; "
                        "set their loadBalancerSourceRanges");
}

// A resource of a device plugin must wait for that plugin, or its pods start without devices.
static bool is_written_by_user(const import_editor_t *e, const char *resource) {
    const char *field = arena_printf(e->all->arena, "f:%s", resource);
    for (const node_t *n = import_first_at(e->o->tree, "metadata.managedFields"); n; n = n->next)
        if (strchr(resource, '/') &&
            !import_name_is(import_text_at(n, "manager"), "kubelet k3s*") &&
            node_get(import_node_at(n, "fieldsV1.f:status.f:capacity"), field))
            return true;
    return false;
}

// A kubelet admits its pods before it has reported, and would fail them for lack of room.
static void edit_node(const import_editor_t *e) {
    const node_t *room = import_first_at(e->o->tree, "status.allocatable");
    const node_t *capacity = import_first_at(e->o->tree, "status.capacity");
    check_serving(e);
    put(e, "", "status", NULL);
    for (; capacity; capacity = capacity->next) {
        if (capacity->type != NODE_STRING || !is_written_by_user(e, capacity->key)) continue;
        put(e, "status.capacity", capacity->key, capacity->text);
        put(e, "status.allocatable", capacity->key, capacity->text);
    }
    for (; room; room = room->next)
        if (room->type == NODE_STRING &&
            import_name_is(room->key, "cpu memory pods ephemeral-storage"))
            put(e, "status.allocatable", room->key, room->text);
    remove_named(e, "metadata.finalizers", "wrangler.cattle.io/*");
    remove_named(e, "metadata.annotations",
                 "k3s.io/* etcd.k3s.cattle.io/* flannel.alpha.coreos.com/* troupe.io/* "
                 "csi.volume.kubernetes.io/nodeid");
    remove_named(e, "spec.taints", "node.cloudprovider.kubernetes.io/*");
}

// If two Services want one port, the one with this condition gets it.
static void mark_as_served(const import_editor_t *e) {
    arena_t *arena = e->all->arena;
    node_t *condition = node_new(arena, NODE_MAP), *list = node_new(arena, NODE_LIST);
    import_put(arena, condition, "", "type", LOAD_BALANCER_CONDITION);
    import_put(arena, condition, "", "status", "Unknown");
    import_put(arena, condition, "", "reason", LOAD_BALANCER_ON_NODES);
    node_add(list, condition);
    node_put(arena, e->o->tree, "status", node_new(arena, NODE_MAP));
    node_put(arena, node_get(e->o->tree, "status"), "conditions", list);
}

static int64_t number_at(const node_t *map, const char *key) {
    int64_t number;
    return node_get(map, key) && node_is_int(node_get(map, key), &number) ? number : 0;
}

static bool has_host_port(const import_object_t *pod, const node_t *port) {
    for (const node_t *c = import_first_at(pod->tree, "spec.containers"); c; c = c->next)
        for (const node_t *n = import_first_at(c, "ports"); n; n = n->next)
            if (number_at(n, "hostPort") == number_at(port, "port") &&
                streq(import_text_at(n, "protocol"), import_text_at(port, "protocol")))
                return true;
    return false;
}

static bool is_selected(const import_object_t *pod, const import_object_t *service) {
    return streq(pod->ns, service->ns) &&
           import_service_selects(service, import_node_at(pod->tree, "metadata.labels"));
}

static bool has_port(const import_object_t *service, const char *key, const node_t *port) {
    for (const node_t *n = import_first_at(service->tree, "spec.ports"); n; n = n->next)
        if (number_at(n, key) == number_at(port, "port") &&
            streq(import_text_at(n, "protocol"), import_text_at(port, "protocol")))
            return true;
    return false;
}

// Only the Services before this one have been marked.
static bool is_marked_as_served(const import_object_t *o) {
    return streq(import_text_at(import_first_at(o->tree, "status.conditions"), "reason"),
                 LOAD_BALANCER_ON_NODES) &&
           import_object_is(o, "Service");
}

// In k3s, a pod's hostPort or another load balancer has its port only on some nodes.
static void check_served_port(const import_editor_t *e, const node_t *port) {
    long long number = number_at(port, "port");
    if (number == 6440 || number == 6441 || number == 6443 || number == 10250)
        NOTE(e, IMPORT_LOST, "no node serves it, because Troupe uses port %lld; change it", number);
    for (const import_object_t *o = e->all->at; o < e->all->at + e->all->len; o++)
        if (o != e->o && streq(o->kind, "Service") && has_port(o, "nodePort", port))
            return NOTE(e, IMPORT_LOST,
                        "no node serves it while Service %s/%s has the node port %lld. Change one "
                        "of the ports",
                        o->ns, o->name, number);
    for (const import_object_t *o = e->all->at; o < e->all->at + e->all->len; o++)
        if (!o->is_left_out && streq(o->kind, "Pod") && !has_ended(o) && has_host_port(o, port) &&
            !is_selected(o, e->o))
            return NOTE(e, IMPORT_LOST,
                        "no node serves it while pod %s/%s has the hostPort %lld. Change one of "
                        "the ports, or set loadBalancer to a range of addresses",
                        o->ns, o->name, number);
    for (const import_object_t *o = e->all->at; o < e->o; o++)
        if (!o->is_left_out && is_marked_as_served(o) && has_port(o, "port", port))
            return NOTE(e, IMPORT_LOST,
                        "Service %s/%s has port %lld, too, and all nodes serve only one of them. "
                        "Change one of the ports, or set loadBalancer to a range of addresses",
                        o->ns, o->name, number);
}

static bool is_address_of_node(const import_objects_t *all, const char *address) {
    for (const import_object_t *o = all->at; o < all->at + all->len; o++)
        for (const node_t *n = import_first_at(o->tree, "status.addresses"); n; n = n->next)
            if (streq(import_text_at(n, "address"), address) && import_object_is(o, "Node"))
                return true;
    return false;
}

// MetalLB may run beside k3s' own load balancer.
static bool is_of_metallb(const import_editor_t *e, const node_t *addresses) {
    return addresses && !is_address_of_node(e->all, import_text_at(addresses, "ip")) &&
           import_objects_find(e->all, "CustomResourceDefinition", "", "ipaddresspools.metallb.io");
}

// k3s' load balancer ignores loadBalancerIP, and takes a port away from a program of the node.
static void check_k3s_service(const import_editor_t *e, const node_t *addresses) {
    const char *wish = import_text_at(e->o->tree, "spec.loadBalancerIP");
    for (const node_t *n = import_first_at(e->o->tree, "spec.ports"); n; n = n->next) {
        if (number_at(n, "port") == 22)
            NOTE(e, IMPORT_CHANGES, "a node on which sshd has port 22 does not serve that port");
        if (addresses) check_served_port(e, n);
    }
    if (addresses)
        NOTE(e, IMPORT_CHANGES,
             "it no longer answers at localhost. Give programs of a node, such as cloudflared or "
             "a reverse proxy, the node's address");
    if (!*wish || !addresses) return;
    for (const node_t *n = addresses; n; n = n->next)
        if (streq(import_text_at(n, "ip"), wish))
            return is_address_of_node(e->all, wish)
                       ? NOTE(e, IMPORT_CHANGES, "it lists only its loadBalancerIP %s", wish)
                       : NOTE(e, IMPORT_LOST,
                              "no node has its loadBalancerIP %s, so it gets no address. Set "
                              "loadBalancer to a range that has it",
                              wish);
    put(e, "spec", "loadBalancerIP", NULL);
    NOTE(e, IMPORT_LOST,
         "its loadBalancerIP %s is removed, because k3s has ignored it. Remove it from your "
         "manifest too, or the Service loses its addresses",
         wish);
}

static void edit_service(const import_editor_t *e) {
    if (!e->input->balances || *import_text_at(e->o->tree, "spec.loadBalancerClass") ||
        !streq(import_text_at(e->o->tree, "spec.type"), "LoadBalancer"))
        return;
    const node_t *addresses = import_first_at(e->o->tree, "status.loadBalancer.ingress");
    remove_named(e, "metadata.finalizers", "service.kubernetes.io/load-balancer-cleanup");
    if (is_of_metallb(e, addresses))
        return NOTE(e, IMPORT_CHANGES,
                    "it keeps %s of MetalLB, and no longer answers at the nodes' addresses",
                    import_text_at(addresses, "ip"));
    put(e, "", "status", NULL);
    if (e->input->k3s_data) check_k3s_service(e, addresses);
    if (addresses)
        mark_as_served(e);
    else
        NOTE(e, IMPORT_CHANGES,
             "it has no address now; all nodes will serve it if its ports are free");
    if (*import_label(e->o, "svccontroller.k3s.cattle.io/lbpool"))
        NOTE(e, IMPORT_LOST,
             "all nodes serve it, not only those of its lbpool; set loadBalancerSourceRanges");
}

// Returns the status of the newest revision, or NULL if there is none or it is uninstalled.
static const char *find_release_status(const import_editor_t *e, bool *ret_was_deployed) {
    const char *ns = import_text_at(e->o->tree, "spec.targetNamespace"), *status = NULL;
    long newest = -1;
    for (const import_object_t *o = e->all->at; o < e->all->at + e->all->len; o++) {
        if (!streq(o->ns, *ns ? ns : e->o->ns) || !streq(import_label(o, "owner"), "helm") ||
            !streq(import_label(o, "name"), e->o->name))
            continue;
        const long revision = strtol(import_label(o, "version"), NULL, 10);
        *ret_was_deployed |= streq(import_label(o, "status"), "deployed");
        if (revision <= newest) continue;
        newest = revision;
        status = import_label(o, "status");
    }
    return status && !streq(status, "uninstalled") ? status : NULL;
}

// For a release that is installed already, no Job runs until the chart changes.
static void edit_chart(const import_editor_t *e) {
    const char *chart = import_text_at(e->o->tree, "spec.chart"), *own = strstr(chart, K3S_CHARTS);
    remove_named(e, "metadata.finalizers", "wrangler.cattle.io/*");
    bool was_deployed = false;
    const char *status = find_release_status(e, &was_deployed);
    if (was_deployed) put(e, "metadata.annotations", HELM_HASH_KEY, HELM_IMPORTED);
    if (status && !streq(status, "deployed"))
        NOTE(e, IMPORT_CHANGES, "its release has the status %s; %s", status,
             was_deployed ? "it stays so until you change the chart" : "Helm installs it again");
    else if (!status)
        NOTE(e, IMPORT_CHANGES,
             "it has no release, so Helm installs it. If you have uninstalled it, delete it first");
    if (!own || !strstr(chart, "%{KUBERNETES_API}%")) return;
    const char *name = own + strlen(K3S_CHARTS);
    const char *content = strchr(name, '/') ? NULL : e->input->find_chart(e->input->arg, name);
    if (!content)
        return NOTE(e, IMPORT_CHANGES,
                    "the release stays, but %s is not on this machine; before a change, put it "
                    "into chartContent",
                    name);
    put(e, "spec", "chartContent", content);
    NOTE(e, IMPORT_CHANGES,
         "it gets a copy of k3s' chart %s, which wins over a manifest. To upgrade, remove "
         "chartContent with `troupectl edit`, and set repo, chart and version",
         name);
}

static bool has_item(const node_t *map, const char *key, const char *names) {
    for (const node_t *n = import_first_at(map, key); n; n = n->next)
        if (n->type == NODE_STRING && (*n->text == '*' || import_name_is(n->text, names)))
            return true;
    return false;
}

static bool guards_join_objects(const node_t *rule) {
    bool has_group = has_item(rule, "apiGroups", "rbac.authorization.k8s.io");
    for (const node_t *n = import_first_at(rule, "apiGroups"); n; n = n->next)
        has_group |= n->type == NODE_STRING && !*n->text;
    return has_group && has_item(rule, "operations", "CREATE") &&
           has_item(rule, "resources", "secrets configmaps roles rolebindings clusterrole*");
}

// The webhook's pods may be on machines that need the token first.
static void check_webhooks(const import_editor_t *e) {
    for (const node_t *hook = import_first_at(e->o->tree, "webhooks"); hook; hook = hook->next) {
        if (streq(import_text_at(hook, "failurePolicy"), "Ignore") ||
            !import_node_at(hook, "clientConfig.service") ||
            import_first_at(hook, "objectSelector"))
            continue;
        for (const node_t *rule = import_first_at(hook, "rules"); rule; rule = rule->next)
            if (guards_join_objects(rule))
                return NOTE(e, IMPORT_LOST,
                            "while its pods are down, it can refuse the token that other machines "
                            "join with. Set its failurePolicy to Ignore until they have joined");
    }
}

static void check_quota(const import_editor_t *e) {
    if (import_name_is(e->o->ns, "kube-system kube-public"))
        NOTE(e, IMPORT_CHANGES,
             "Troupe makes a few Secrets, ConfigMaps and Services in this namespace. The import "
             "stops if this quota has no room for them");
}

// A policy is known only by its text, so this finds the usual one.
static void check_policy(const import_editor_t *e) {
    for (const node_t *n = import_first_at(e->o->tree, "spec.validations"); n; n = n->next)
        if (strstr(import_text_at(n, "expression"), "system:anonymous"))
            return NOTE(e, IMPORT_LOST,
                        "machines join by a RoleBinding of system:anonymous in kube-public, and "
                        "the import stops if this policy denies it. Exempt that namespace");
}

// Troupe accepts requests without credentials, so these subjects would begin to have an effect.
static void edit_binding(const import_editor_t *e) {
    if (!e->input->refuses_anonymous ||
        (streq(import_text_at(e->o->tree, "roleRef.kind"), "ClusterRole") &&
         streq(import_text_at(e->o->tree, "roleRef.name"), "system:public-info-viewer")))
        return;
    for (node_t *n = import_first_at(e->o->tree, "subjects"), *next; n; n = next) {
        const char *name = import_text_at(n, "name");
        next = n->next;
        if (!import_name_is(name, "system:anonymous system:unauthenticated")) continue;
        node_unlink(node_get(e->o->tree, "subjects"), n);
        NOTE(e, IMPORT_LOST,
             "its subject %s is removed, because k3s refuses such clients and Troupe does not. "
             "Remove it from your manifest too, or everyone gets this role",
             name);
    }
}

// Kubernetes reads a schedule in the machine's time zone, and Troupe in UTC.
static void edit_cron_job(const import_editor_t *e) {
    if (is_empty(e->input->time_zone) || *import_text_at(e->o->tree, "spec.timeZone") ||
        strstr(import_text_at(e->o->tree, "spec.schedule"), "TZ"))
        return;
    put(e, "spec", "timeZone", e->input->time_zone);
    NOTE(e, IMPORT_CHANGES,
         "it gets the timeZone %s of this machine. Add that to its manifest, since the default is "
         "UTC",
         e->input->time_zone);
}

static void edit_upgrade_plan(const import_editor_t *e) {
    if (!strstr(import_text_at(e->o->tree, "spec.upgrade.image"), "k3s-upgrade")) return;
    e->o->is_left_out = true;
    NOTE(e, IMPORT_LOST,
         "it would cordon or drain the nodes to upgrade k3s. Remove it from your manifests too, "
         "and use `troupe upgrade`");
}

static void check_api_service(const import_editor_t *e) {
    if (!strstr(e->o->name, "metrics.k8s.io"))
        NOTE(e, IMPORT_CHANGES, "objects that its own server stores are not read");
}

static void check_workload(const import_editor_t *e) {
    static const char *const paths[] = {"spec.template.spec",
                                        "spec.jobTemplate.spec.template.spec"};
    for (size_t i = 0; i < LENGTH_OF(paths); i++)
        check_pod_spec(e, import_node_at(e->o->tree, paths[i]));
    if (import_object_is(e->o, "Pod")) check_pod_spec(e, node_get(e->o->tree, "spec"));
}

// An object of an operator is checked, too: the report has no other line with its pods.
static bool has_checked_owner(const import_object_t *o) {
    const char *kind = import_text_at(import_first_at(o->tree, "metadata.ownerReferences"), "kind");
    return import_name_is(kind, "Deployment ReplicaSet StatefulSet DaemonSet Job CronJob");
}

// The finalizers of k3s are removed, so nothing would complete the deletion.
static void omit_deleted(const import_editor_t *e) {
    if (!*import_text_at(e->o->tree, "metadata.deletionTimestamp") ||
        import_first_at(e->o->tree, "metadata.finalizers"))
        return;
    e->o->is_left_out = true;
    if (streq(e->o->kind, "HelmChart"))
        NOTE(e, IMPORT_CHANGES,
             "it is being deleted, and is left out; remove its release with `helm uninstall`");
}

void import_edit(import_objects_t *all, const import_edit_input_t *input) {
    static const struct {
        const char *kinds;
        void (*edit)(const import_editor_t *e);
    } rows[] = {{"Pod", edit_pod},
                {"PersistentVolume", edit_volume},
                {"PersistentVolumeClaim", edit_claim},
                {"StorageClass", edit_class},
                {"Service", edit_service},
                {"ConfigMap", check_config_map},
                {"RoleBinding ClusterRoleBinding", edit_binding},
                {"CronJob.batch", edit_cron_job},
                {"Plan.upgrade.cattle.io", edit_upgrade_plan},
                {"HelmChart.helm.cattle.io", edit_chart},
                {"Service HelmChart.helm.cattle.io", omit_deleted},
                {"MutatingWebhookConfiguration ValidatingWebhookConfiguration", check_webhooks},
                {"ValidatingAdmissionPolicy", check_policy},
                {"ResourceQuota", check_quota},
                {"APIService", check_api_service}};
    bool has_provisioner = false;
    for (const import_object_t *o = all->at; o < all->at + all->len; o++)
        has_provisioner |= is_local_path_provisioner(o);
    for (import_object_t *o = all->at; o < all->at + all->len; o++) {
        const import_editor_t e = {
            .all = all, .input = input, .o = o, .has_provisioner = has_provisioner};
        if (o->is_left_out) continue;
        for (size_t i = 0; i < LENGTH_OF(rows); i++)
            if (import_object_is(o, rows[i].kinds)) rows[i].edit(&e);
        if (!has_checked_owner(o) &&
            import_object_is(o, "Pod Deployment ReplicaSet StatefulSet DaemonSet Job CronJob"))
            check_workload(&e);
    }
    // Nodes come last, because Services are compared with their addresses.
    for (import_object_t *o = all->at; o < all->at + all->len; o++)
        if (!o->is_left_out && import_object_is(o, "Node"))
            edit_node(&(import_editor_t){.all = all, .input = input, .o = o});
}
