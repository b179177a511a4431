#include "actors/machine/import/import_settings.h"
#include "actors/machine/import/k3s_files.h"
#include "actors/machine/settings/setting_table.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/format/ip.h"
#include <ctype.h>
#include <fnmatch.h>

#define DEFAULT_HELM_IMAGE "alpine/helm:3.19.0"

// ---- the arguments of k3s -----------------------------------------------------------------------
typedef struct {
    const node_t *next;
    const char *name, *value;
} k3s_argument_t;

static k3s_argument_t arguments_of(arena_t *arena, const import_object_t *node) {
    const char *json = node ? import_annotation(node, "k3s.io/node-args") : "";
    node_t *list;
    bool is_list = !node_parse_json(arena, json, strlen(json), SIZE_MAX, &list, NULL) &&
                   list->type == NODE_LIST;
    return (k3s_argument_t){.next = is_list ? list->first : NULL};
}

static bool is_flag(const node_t *word) { return word->type == NODE_STRING && *word->text == '-'; }

// A flag without a value is "true". The value of "kubelet-arg" may begin with dashes.
static bool next_argument(k3s_argument_t *a) {
    while (a->next && !is_flag(a->next)) a->next = a->next->next;
    if (!a->next) return false;
    a->name = a->next->text + strspn(a->next->text, "-");
    a->next = a->next->next;
    bool has_value = a->next && a->next->type == NODE_STRING &&
                     (!is_flag(a->next) || has_suffix(a->name, "-arg"));
    a->value = has_value ? a->next->text : "true";
    if (has_value) a->next = a->next->next;
    return true;
}

const char *import_k3s_argument(arena_t *arena, const import_object_t *node, const char *name) {
    const char *value = NULL;
    for (k3s_argument_t a = arguments_of(arena, node); next_argument(&a);)
        if (streq(a.name, name)) value = a.value;
    return value;
}

static bool is_disabled(arena_t *arena, const import_object_t *node, const char *part) {
    for (k3s_argument_t a = arguments_of(arena, node); next_argument(&a);)
        if (streq(a.name, "disable") && strstr(a.value, part)) return true;
    return false;
}

// Returns a variable of k3s' environment, or "".
static const char *variable_of(arena_t *arena, const import_object_t *node, const char *name) {
    const char *json = node ? import_annotation(node, "k3s.io/node-env") : "";
    node_t *map;
    return node_parse_json(arena, json, strlen(json), SIZE_MAX, &map, NULL)
               ? ""
               : import_text_at(map, name);
}

// Before August 2024, k3s has set the variable to the folder of its programs: DATA/data/HASH.
static const char *data_of_variable(arena_t *arena, const char *value) {
    enum { HASH_DIGITS = 64 };
    const char *last = strrchr(value, '/');
    if (!last || strlen(last + 1) != HASH_DIGITS ||
        strspn(last + 1, "0123456789abcdef") != HASH_DIGITS)
        return value;
    const char *parent = arena_strndup(arena, value, (size_t)(last - value));
    return has_suffix(parent, "/data")
               ? arena_strndup(arena, parent, strlen(parent) - strlen("/data"))
               : value;
}

const char *import_k3s_data(arena_t *arena, const import_object_t *node) {
    const char *data = import_k3s_argument(arena, node, "data-dir");
    if (!data) data = import_k3s_argument(arena, node, "d");
    if (!data) data = data_of_variable(arena, variable_of(arena, node, "K3S_DATA_DIR"));
    return *data ? data : IMPORT_K3S_DATA;
}

bool import_path_is_below(const char *path, const char *folder) {
    return has_prefix(path, folder) &&
           (has_suffix(folder, "/") || strchr("/", path[strlen(folder)]));
}

bool import_path_is_of_k3s(const char *path, const char *data) {
    return import_path_is_below(path, data) ||
           import_name_is(path, "/run/k3s* /var/run/k3s* /etc/rancher*");
}

bool import_node_is_of_k3s(const import_object_t *node) {
    return node && *import_annotation(node, "k3s.io/node-args");
}

bool import_k3s_refuses_anonymous(const import_object_t *node) {
    return import_node_is_of_k3s(node) &&
           !strstr(import_annotation(node, "k3s.io/node-args"), "anonymous-auth=true");
}

bool import_node_is_master(const import_object_t *node) {
    return node && node_get(import_node_at(node->tree, "metadata.labels"),
                            "node-role.kubernetes.io/control-plane");
}

const char *import_node_address(const import_object_t *node) {
    for (const node_t *n = import_first_at(node ? node->tree : NULL, "status.addresses"); n;
         n = n->next)
        if (streq(import_text_at(n, "type"), "InternalIP")) return import_text_at(n, "address");
    return "";
}

// The arguments for the whole cluster are those of this machine, or else of any server.
static const import_object_t *find_server(const import_objects_t *all) {
    const import_object_t *server = all->own_node;
    for (size_t i = 0; i < all->len && !import_node_is_of_k3s(server); i++)
        if (import_object_is(&all->at[i], "Node") && import_node_is_master(&all->at[i]))
            server = &all->at[i];
    return server;
}

static const char *cluster_argument(const import_objects_t *all, const char *name) {
    return or_empty(import_k3s_argument(all->arena, find_server(all), name));
}

// Returns all values with commas between them. A list in k3s' config.yaml repeats its flag.
static const char *cluster_list(const import_objects_t *all, const char *name) {
    text_t list = {.arena = all->arena};
    for (k3s_argument_t a = arguments_of(all->arena, find_server(all)); next_argument(&a);)
        if (streq(a.name, name)) text_addf(&list, "%s%s", list.len ? "," : "", a.value);
    return text_str(&list);
}

// ---- ranges and the domain ----------------------------------------------------------------------
// Returns the item of a list with commas, or "".
static const char *item_at(arena_t *arena, const char *list, size_t index) {
    char *rest = arena_strdup(arena, list);
    while (index--) strsep(&rest, ",");
    return or_empty(strsep(&rest, ","));
}

// Returns the word behind the first `mark`, or "".
static const char *word_after(arena_t *arena, const char *text, const char *mark) {
    const char *at = strstr(text, mark);
    at = at ? at + strlen(mark) : "";
    return arena_strndup(arena, at, strcspn(at, " \r\n"));
}

static const char *system_text(const import_objects_t *all, const char *map, const char *path) {
    const import_object_t *o = import_objects_find(all, "ConfigMap", "kube-system", map);
    return o ? import_text_at(o->tree, path) : "";
}

static const char *range_around(arena_t *arena, ip_t ip, int bits) {
    return ip.family == IP_V4 ? cidr_print(arena, cidr_masked((cidr_t){.ip = ip, .bits = bits}))
                              : "";
}

static const char *find_service_ranges(const import_objects_t *all) {
    arena_t *arena = all->arena;
    const import_object_t *ranges = import_objects_find(all, "ServiceCIDR", "", "kubernetes");
    const import_object_t *api = import_objects_find(all, "Service", "default", "kubernetes");
    const node_t *first = ranges ? import_first_at(ranges->tree, "spec.cidrs") : NULL;
    if (first && first->type == NODE_STRING)
        return arena_printf(arena, "%s,%s", first->text, first->next ? first->next->text : "");
    const char *found = cluster_list(all, "service-cidr");
    if (!*found)
        found = word_after(arena, system_text(all, "kubeadm-config", "data.ClusterConfiguration"),
                           "serviceSubnet: ");
    return *found || !api
               ? found
               : range_around(arena, ip_parse(import_text_at(api->tree, "spec.clusterIP")), 16);
}

static const char *find_pod_ranges(const import_objects_t *all) {
    const char *found = cluster_list(all, "cluster-cidr");
    cidr_t part;
    if (!*found)
        found =
            word_after(all->arena, system_text(all, "kubeadm-config", "data.ClusterConfiguration"),
                       "podSubnet: ");
    for (size_t i = 0; i < all->len && !*found; i++)
        if (import_object_is(&all->at[i], "Node") &&
            cidr_parse(import_text_at(all->at[i].tree, "spec.podCIDR"), &part))
            found = range_around(all->arena, part.ip, 16);
    return found;
}

static const char *find_domain(const import_objects_t *all) {
    const char *found = cluster_argument(all, "cluster-domain");
    if (!*found)
        found =
            word_after(all->arena, system_text(all, "coredns", "data.Corefile"), " kubernetes ");
    return *found ? found : "cluster.local";
}

static bool serves_dns(arena_t *arena, const import_object_t *service) {
    for (const node_t *port = import_first_at(service->tree, "spec.ports"); port; port = port->next)
        if (node_get(port, "port") &&
            streq(or_empty(node_scalar_text(arena, node_get(port, "port"))), "53"))
            return true;
    return false;
}

// By default pods ask the tenth address of the range.
const import_object_t *import_own_dns_service(const import_objects_t *all) {
    const char *named = item_at(all->arena, cluster_list(all, "cluster-dns"), 0);
    const char *range = item_at(all->arena, find_service_ranges(all), 0),
               *last = strrchr(range, '.');
    const char *asked =
        *named || !last ? named : arena_printf(all->arena, "%.*s.10", (int)(last - range), range);
    for (const import_object_t *o = all->at; *asked && o < all->at + all->len; o++)
        if (import_object_is(o, "Service") && serves_dns(all->arena, o) &&
            streq(import_text_at(o->tree, "spec.clusterIP"), asked))
            return streq(o->ns, "kube-system") && streq(o->name, "kube-dns") ? NULL : o;
    return NULL;
}

// ---- a machine ----------------------------------------------------------------------------------
// In these tables, "kubelet-arg=FLAG" is a flag of that program of Kubernetes, and "=FLAG" one of
// any. An option that no table has is lost.

// These have no meaning in Troupe, or are in the objects, or in the settings of the cluster.
#define HARMLESS                                                                                  \
    "advertise-address agent-token* alsologtostderr c cluster-cidr cluster-dns cluster-domain "   \
    "cluster-init config d data-dir datastore-cafile datastore-certfile datastore-keyfile debug " \
    "disable disable-apiserver-lb disable-cloud-controller disable-helm-controller "              \
    "disable-kube-proxy disable-network-policy egress-selector-mode enable-pprof etcd-arg "       \
    "etcd-expose-metrics etcd-s3-* etcd-snapshot-compress etcd-snapshot-name flannel-backend "    \
    "flannel-iface flannel-ipv6-masq helm-job-image i kube-cloud-controller* l log node-ip "      \
    "node-label node-name node-taint o prefer-bundled-bin private-registry "                      \
    "protect-kernel-defaults s secrets-encryption* server service-cidr servicelb-namespace "      \
    "supervisor-metrics t "                                                                       \
    "tls-san-security token* v vmodule with-node-id write-kubeconfig* =fail-swap-on =node-ip "    \
    "=node-labels =profiling =register-with-taints =service-account-issuer =v =vmodule "          \
    "=cgroup-driver =proxy-mode =ipvs-* =leader-elect* =make-iptables-util-chains"

// These have the flag of Troupe's setting.
#define SAME_FLAGS                                                                        \
    "=allowed-unsafe-sysctls =api-audiences =authentication-config =container-log-max-* " \
    "=event-ttl =eviction-* =max-pods =resolv-conf =root-dir =service-account-jwks-uri "  \
    "=shutdown-grace-period* kubelet-arg=cluster-dns"

static const struct {
    const char *names, *key;
} renamed[] = {{"=audit-policy-file", "auditPolicy"},
               {"=audit-log-path", "auditLog"},
               {"=audit-log-maxbackup", "auditLogFiles"},
               {"=audit-log-maxsize", "auditLogSize"},
               {"=service-node-port-range", "nodePortRange"},
               {"=token-auth-file", "tokenFile"},
               {"=default-unreachable-toleration-seconds", "defaultTolerationSeconds"},
               {"=node-cidr-mask-size =node-cidr-mask-size-ipv4", "nodeRangeBits"},
               {"=terminated-pod-gc-threshold", "finishedPodsMax"},
               {"=pod-manifest-path", "staticPodPath"},
               {"=pod-max-pids", "podPidsLimit"},
               {"=image-gc-high-threshold", "imageGCHighThresholdPercent"},
               {"=image-gc-low-threshold", "imageGCLowThresholdPercent"},
               {"kube-apiserver-arg=bind-address", "apiBindAddress"},
               {"kubelet-arg=address", "kubeletBindAddress"}};

static const struct {
    const char *names;
    import_verdict_t verdict;
    const char *text;
} explained[] = {
    {"=bind-address =metrics-bind-address", IMPORT_CHANGES,
     "Troupe has no port for the metrics of this program; remove it from Prometheus' targets"},
    {"=node-monitor-* =node-status-update-frequency =default-not-ready-toleration-seconds",
     IMPORT_CHANGES, "see `troupe config explain timeouts`"},
    {"embedded-registry", IMPORT_CHANGES, "only masters serve their images to other nodes"},
    {"datastore-endpoint", IMPORT_CHANGES, "the masters keep the objects on their own disks"},
    {"vpn-auth*", IMPORT_CHANGES, "Troupe does not log in to the VPN; let it start at boot"},
    {"=oidc-*", IMPORT_LOST, "these users cannot log in until you set authenticationConfig"},
    {"=nodeport-addresses", IMPORT_LOST, "node ports open on all addresses"},
    {"=admission-control-config-file =enable-admission-plugins =anonymous-auth =authorization-* "
     "=encryption-provider-config",
     IMPORT_LOST, "it may have protected the cluster. For Pod Security, label the namespaces"},
    {"=system-reserved =kube-reserved", IMPORT_LOST, "set reservedMemory"},
    {"kubelet-arg=config*", IMPORT_LOST, "only maxPods moves; put its other keys into config.yaml"},
    {"docker container-runtime-endpoint", IMPORT_LOST,
     "k3s-killall.sh leaves these containers running, so two pods could write to one volume. "
     "Disable k3s and reboot the machine before Troupe starts there. Troupe runs its own "
     "containerd, and pulls the images again"},
    {"flannel-external-ip", IMPORT_LOST,
     "pods reach other nodes only at their internal addresses. Otherwise set "
     "podNetwork=wireguard, and annotate each Node with its troupe.io/wireguard-address"},
    {"etcd-s3", IMPORT_LOST, "backups stay on the masters until you set backupLocation"},
    {"etcd-snapshot-schedule-cron", IMPORT_LOST, "set backupInterval and backupHour"},
    {"default-local-storage-path", IMPORT_LOST,
     "new volumes go to the folder volumes of Troupe's data folder; mount the disk there"}};

#define IN_PLACE_OF_ALL "10000"

// These values have a special meaning in Kubernetes or k3s, and another one or none in Troupe.
static const struct {
    const char *key, *values;
    const char *own_value; // NULL: the option is lost
} special_values[] = {{"auditLogFiles", "0", IN_PLACE_OF_ALL},
                      {"auditLogSize", "0", NULL},
                      {"auditLog", "-", NULL},
                      {"backupKeep", "0 -*", IN_PLACE_OF_ALL},
                      {"finishedPodsMax", "-*", "0"}};

typedef struct {
    import_objects_t *all;
    const import_object_t *node;
    const char *subject;
    node_t *settings;
} settings_builder_t;

static void set(const settings_builder_t *b, const char *key, const char *value) {
    const char *before = node_get_str(b->settings, key);
    if (before && setting_field(setting_find(key))->type == CONFIG_STRINGS)
        value = arena_printf(b->all->arena, "%s,%s", before, value);
    if (*value) import_put(b->all->arena, b->settings, "", key, value);
}

static bool is_one_of(const char *option, const char *names) {
    const char *flag = strchr(option, '=');
    return import_name_is(option, names) || (flag && import_name_is(flag, names));
}

// Returns the key that has the meaning of the option, or NULL.
static const char *key_of(const char *option) {
    for (size_t i = 0; i < LENGTH_OF(renamed); i++)
        if (is_one_of(option, renamed[i].names)) return renamed[i].key;
    const char *flag = is_one_of(option, SAME_FLAGS) ? strchr(option, '=') + 1 : "";
    for (const setting_t *s = setting_table; s->key; s++)
        if (streq(s->flag, flag) || streq(or_empty(s->k3s), option)) return s->key;
    return NULL;
}

// Returns false unless the schedule is "every N hours" or "daily".
static bool set_schedule(const settings_builder_t *b, const char *cron) {
    const char *hour = cron + strspn(cron, "0123456789");
    const bool is_interval = has_prefix(hour, " */");
    hour += is_interval ? strlen(" */") : *hour == ' ';
    const int len = (int)strspn(hour, "0123456789");
    if (!len || !streq(hour + len, " * * *")) return false;
    set(b, "backupInterval", is_interval ? arena_printf(b->all->arena, "%.*sh", len, hour) : "24h");
    if (!is_interval)
        set(b, "backupHour", arena_printf(b->all->arena, "%ld", strtol(hour, NULL, 10)));
    return true;
}

// Returns false if the option does not become a setting as it is, or not at all.
static bool set_converted(const settings_builder_t *b, const char *option, const char *value) {
    arena_t *arena = b->all->arena;
    if (streq(option, "etcd-snapshot-schedule-cron"))
        return streq(or_empty(import_k3s_argument(arena, b->node, "etcd-disable-snapshots")),
                     "true") ||
               set_schedule(b, value);
    if (streq(option, "etcd-disable-snapshots")) {
        set(b, "backupInterval", "0s");
    } else if (streq(option, "node-external-ip")) {
        if (!node_get(b->settings, "nodeExternalIP"))
            set(b, "nodeExternalIP", item_at(arena, value, 0));
    } else if (streq(option, "tls-san")) {
        char *lower = arena_strdup(arena, value);
        for (char *c = lower; *c; c++) *c = (char)tolower((unsigned char)*c);
        set(b, "certSANs", lower);
    } else if (streq(option, "bind-address")) {
        if (import_node_is_master(b->node)) set(b, "apiBindAddress", value);
        if (!node_get(b->settings, "kubeletBindAddress")) set(b, "kubeletBindAddress", value);
    } else {
        // k3s has its own port before that of the API server, so these two values close nothing.
        return streq(option, "kube-apiserver-arg=bind-address") &&
               import_name_is(value, "127.0.0.1 0.0.0.0");
    }
    return true;
}

// Returns the value as Troupe writes it, or NULL. An empty one turns a default off in Kubernetes.
static const char *own_value(arena_t *arena, const char *key, const char *value) {
    for (size_t i = 0; i < LENGTH_OF(special_values); i++)
        if (streq(key, special_values[i].key) && import_name_is(value, special_values[i].values))
            return special_values[i].own_value;
    if (!*value) return NULL;
    return streq(key, "auditLogSize") ? arena_printf(arena, "%sMi", value) : value;
}

// Values are never printed, since they may be secret.
static void add_argument(const settings_builder_t *b, const char *name, const char *value) {
    arena_t *arena = b->all->arena;
    const char *option = name, *subject = arena_printf(arena, "%s of %s", name, b->subject);
    if (import_name_is(name, HARMLESS) || streq(value, "false")) return;
    if (has_prefix(name, "kube") && has_suffix(name, "-arg")) {
        char *rest = arena_strdup(arena, value + strspn(value, "-"));
        const char *flag = strsep(&rest, "=");
        option = arena_printf(arena, "%s=%s", name, flag);
        subject = arena_printf(arena, "%s %s of %s", name, flag, b->subject);
        value = rest ? rest : "true";
    }
    if (is_one_of(option, HARMLESS) || set_converted(b, option, value)) return;
    if (is_one_of(option, "=authentication-config"))
        import_note_about(b->all, subject, IMPORT_CHANGES,
                          "if it limits `anonymous`, machines can only join once it allows the "
                          "path /api/v1/namespaces/kube-public/configmaps/cluster-info");
    const char *key = key_of(option);
    // The table of settings also has keys that only come close to an option of k3s.
    for (size_t i = 0; i < LENGTH_OF(explained) && !(key && option != name); i++)
        if (is_one_of(option, explained[i].names))
            return import_note_about(b->all, subject, explained[i].verdict, "%s",
                                     explained[i].text);
    if (!key) return import_note_about(b->all, subject, IMPORT_LOST, "Troupe has no such option");
    const char *own = own_value(arena, key, value);
    if (own && streq(own, IN_PLACE_OF_ALL) && !streq(own, value))
        import_note_about(b->all, subject, IMPORT_CHANGES,
                          "Troupe cannot keep all files; %s becomes %s", key, own);
    if (own) return set(b, key, own);
    import_note_about(b->all, subject, IMPORT_LOST,
                      "Troupe lacks this value; see `troupe config explain %s`", key);
}

static void add_arguments(const settings_builder_t *b) {
    static const char *const variables[][2] = {{"K3S_RESOLV_CONF", "resolv-conf"},
                                               {"K3S_SELINUX", "selinux"},
                                               {"K3S_VPN_AUTH", "vpn-auth"},
                                               {"K3S_VPN_AUTH_FILE", "vpn-auth-file"},
                                               {"K3S_LB_SERVER_PORT", "lb-server-port"},
                                               {"K3S_DATASTORE_ENDPOINT", "datastore-endpoint"},
                                               {"K3S_SYSTEM_DEFAULT_REGISTRY",
                                                "system-default-registry"}};
    arena_t *arena = b->all->arena;
    for (size_t i = 0; i < LENGTH_OF(variables); i++) {
        const char *value = variable_of(arena, b->node, variables[i][0]);
        if (*value) add_argument(b, variables[i][1], value);
    }
    for (k3s_argument_t a = arguments_of(arena, b->node); next_argument(&a);)
        add_argument(b, a.name, a.value);
}

// The Node has the result of all options and files, also of those that the import cannot read.
static void add_status(const settings_builder_t *b) {
    const char *pods = import_text_at(b->node->tree, "status.capacity.pods");
    const char *first = import_node_address(b->node);
    if (!streq(pods, "110")) set(b, "maxPods", pods);
    set(b, "nodeIP", first);
    for (const node_t *n = import_first_at(b->node->tree, "status.addresses"); n; n = n->next)
        if (streq(import_text_at(n, "type"), "InternalIP") && ip_is_v4(first) &&
            ip_is_v6(import_text_at(n, "address")))
            set(b, "nodeIPv6", import_text_at(n, "address"));
}

// Flannel records the address at which other nodes reach this one, whichever option has chosen it.
static void check_tunnel_address(const settings_builder_t *b) {
    const char *address = import_annotation(b->node, "flannel.alpha.coreos.com/public-ip");
    if (*address && !streq(address, import_node_address(b->node)))
        import_note_about(b->all, b->subject, IMPORT_LOST,
                          "pods' traffic to this node goes to %s, perhaps through a VPN. Troupe "
                          "sends it to %s. Set podNetwork=wireguard, and annotate the Node with "
                          "its troupe.io/wireguard-address",
                          address, import_node_address(b->node));
}

node_t *import_machine_settings(import_objects_t *all, const import_object_t *node,
                                const char *issuer) {
    arena_t *arena = all->arena;
    const settings_builder_t b = {.all = all,
                                  .node = node,
                                  .subject =
                                      arena_printf(arena, "k3s on %s", node ? node->name : ""),
                                  .settings = node_new(arena, NODE_MAP)};
    add_arguments(&b);
    if (node) add_status(&b);
    if (node) check_tunnel_address(&b);
    // k3s allows these to all pods, because its load balancer needs them.
    if (import_node_is_of_k3s(node) && !is_disabled(arena, node, "servicelb") &&
        !node_get(b.settings, "allowedUnsafeSysctls"))
        set(&b, "allowedUnsafeSysctls", "net.ipv4.ip_forward,net.ipv6.conf.all.forwarding");
    // Only this machine gets a copy of a file at another path.
    const char *registries = import_k3s_argument(arena, node, "private-registry");
    if (registries && node != all->own_node && !streq(registries, K3S_REGISTRIES))
        set(&b, "registriesFile", registries);
    for (const node_t *n = b.settings->first; n; n = n->next)
        if (import_path_is_of_k3s(n->text, import_k3s_data(arena, node)))
            import_note_about(all, b.subject, IMPORT_LOST,
                              "k3s deletes %s when you uninstall, and Troupe then may not start. "
                              "Move it before, and change %s",
                              n->text, n->key);
    const import_object_t *dns = import_own_dns_service(all);
    if (dns && !node_get(b.settings, "clusterDNS"))
        set(&b, "clusterDNS", import_text_at(dns->tree, "spec.clusterIP"));
    if (!streq(find_domain(all), "cluster.local")) set(&b, "clusterDomain", find_domain(all));
    if (node && node != all->own_node && !import_node_is_master(node)) return b.settings;
    set(&b, "serviceRange", item_at(arena, find_service_ranges(all), 0));
    set(&b, "podRange", item_at(arena, find_pod_ranges(all), 0));
    if (!import_node_is_of_k3s(node)) return b.settings;
    // k3s has these addresses in its certificate, so kubeconfigs may name them.
    for (k3s_argument_t a = arguments_of(arena, node); next_argument(&a);)
        if (import_name_is(a.name, "node-external-ip advertise-address"))
            set(&b, "certSANs", a.value);
    set(&b, "serviceAccountIssuer", issuer);
    if (!node_get(b.settings, "apiAudiences"))
        set(&b, "apiAudiences",
            arena_printf(arena, "https://kubernetes.default.svc.%s,k3s", find_domain(all)));
    return b.settings;
}

// ---- the cluster --------------------------------------------------------------------------------
static bool installs_cni_plugin(const import_object_t *o) {
    if (!import_object_is(o, "DaemonSet")) return false;
    for (const node_t *n = import_first_at(o->tree, "spec.template.spec.volumes"); n; n = n->next)
        if (strstr(import_text_at(n, "hostPath.path"), "/etc/cni")) return true;
    return false;
}

static void note_cni_plugins(import_objects_t *all) {
    for (const import_object_t *o = all->at; o < all->at + all->len; o++)
        if (installs_cni_plugin(o))
            import_note(all, o, IMPORT_LOST,
                        "Troupe's pod network calls no other CNI plugin, so pods start without "
                        "what this one adds, such as the networks of Multus. To keep it, set "
                        "podNetwork=none and install Flannel yourself");
}

// k3s' own load balancer makes a DaemonSet for each Service.
static bool uses_service_lb(const import_objects_t *all) {
    for (const import_object_t *o = all->at; o < all->at + all->len; o++)
        if (import_object_is(o, "DaemonSet") && has_prefix(o->name, "svclb-")) return true;
    return false;
}

// A Service with a class is left alone by Troupe, so it decides nothing.
static bool has_other_balancer(const import_objects_t *all) {
    const import_object_t *server = find_server(all);
    bool has_other = is_disabled(all->arena, server, "servicelb");
    for (const import_object_t *o = all->at; o < all->at + all->len; o++)
        has_other |=
            (streq(o->name, "ipaddresspools.metallb.io") && !import_node_is_of_k3s(server)) ||
            (import_object_is(o, "Service") &&
             !*import_text_at(o->tree, "spec.loadBalancerClass") &&
             import_first_at(o->tree, "status.loadBalancer.ingress"));
    return has_other && !uses_service_lb(all);
}

static bool turns_services_off(import_objects_t *all, const char *network) {
    if (!streq(cluster_argument(all, "disable-kube-proxy"), "true")) return false;
    const char *user = !streq(network, "none") ? "pod network"
                       : uses_service_lb(all)  ? "load balancer"
                                               : NULL;
    if (user)
        import_note_about(all, "disable-kube-proxy", IMPORT_LOST,
                          "Troupe routes Services beside your own program, because its %s needs "
                          "that. Replace it, and then set services=off",
                          user);
    return !user;
}

// The image of k3s' own Jobs is on the machine already. Before v0.9 it has no program `helm`.
static const char *find_helm_image(const import_objects_t *all) {
    if (*cluster_argument(all, "helm-job-image")) return cluster_argument(all, "helm-job-image");
    for (const import_object_t *o = all->at; o < all->at + all->len; o++) {
        const char *image =
            import_text_at(import_first_at(o->tree, "spec.template.spec.containers"), "image");
        if (import_object_is(o, "Job") && has_prefix(o->name, "helm-install-") &&
            strstr(image, "klipper-helm") && fnmatch("*:v0.[0-8].*", image, 0))
            return image;
    }
    return DEFAULT_HELM_IMAGE;
}

// With Flannel's VXLAN, a pod sees another node at an address of the pod range. Allow-lists and
// policies rely on that, and direct routes would change it.
static const char *find_pod_network(const import_objects_t *all) {
    const char *flannel = cluster_argument(all, "flannel-backend");
    bool is_k3s = import_node_is_of_k3s(find_server(all));
    for (size_t i = 0; i < all->len && !is_k3s; i++)
        if (installs_cni_plugin(&all->at[i]) && !strstr(all->at[i].name, "multus")) return "none";
    if (has_prefix(flannel, "wireguard") || streq(flannel, "ipsec")) return "wireguard";
    if (streq(flannel, "none")) return "none";
    if (streq(flannel, "host-gw")) return "routes";
    return import_node_is_of_k3s(all->own_node) ? "vxlan" : "auto";
}

// The built-in ingress is off: it would serve Ingresses that no controller has served so far.
node_t *import_cluster_settings(import_objects_t *all) {
    arena_t *arena = all->arena;
    node_t *map = node_new(arena, NODE_MAP);
    const import_object_t *own =
        import_objects_find(all, "ConfigMap", NETWORK_SETTINGS_NAMESPACE, NETWORK_SETTINGS_NAME);
    if (own && import_first_at(own->tree, "data")) return node_get(own->tree, "data");
    const char *network = find_pod_network(all), *pods = item_at(arena, find_pod_ranges(all), 1);
    const char *services = item_at(arena, find_service_ranges(all), 1);
    // k3s enforces policies with any CNI plugin.
    bool lacks_policies = import_node_is_of_k3s(find_server(all))
                              ? streq(cluster_argument(all, "disable-network-policy"), "true")
                              : streq(network, "none");
    if (!streq(network, "none")) note_cni_plugins(all);
    if (*pods && !strchr(pods, ':'))
        import_note_about(all, "the cluster", IMPORT_LOST,
                          "Troupe has dual stack only with IPv4 as the first family. Make a new "
                          "cluster, and apply your manifests there");
    import_put(arena, map, "", "ingress", "off");
    const bool is_off = turns_services_off(all, network);
    if (is_off) import_put(arena, map, "", "services", "off");
    import_put(arena, map, "", "loadBalancer", is_off || has_other_balancer(all) ? "off" : "nodes");
    import_put(arena, map, "", "podNetwork", network);
    import_put(arena, map, "", "policies", lacks_policies ? "off" : "on");
    if (*pods && *services) {
        import_put(arena, map, "", "podRangeIPv6", pods);
        import_put(arena, map, "", "serviceRangeIPv6", services);
    }
    if (import_objects_find(all, "CustomResourceDefinition", "", "helmcharts." HELM_GROUP) &&
        import_node_is_of_k3s(all->own_node) &&
        !streq(cluster_argument(all, "disable-helm-controller"), "true"))
        import_put(arena, map, "", HELM_IMAGE_KEY, find_helm_image(all));
    return map;
}
