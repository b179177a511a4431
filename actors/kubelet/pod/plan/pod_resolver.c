#include "actors/kubelet/pod/plan/pod_resolver.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/map.h"
#include "runtime/base/str_list.h"
#include "runtime/linux/dev_machine.h"

// glibc reads no more than three servers; the others are Kubernetes' limits.
enum { SERVERS_MAX = 3, SEARCHES_MAX = 32, NDOTS = 5 };
#define BLANKS " \t\r\n"

// ---- lists without duplicates -----------------------------------------------------------------
typedef struct {
    arena_t *arena;
    const char **at;
    size_t len, cap;
} pod_resolver_names_t;

static void append(pod_resolver_names_t *n, const char *name) {
    if (n->len == n->cap) {
        const char **grown = ARENA_ARRAY(n->arena, const char *, n->cap ? n->cap * 2 : 8);
        if (n->len) memcpy(grown, n->at, n->len * sizeof *grown);
        n->at = grown;
        n->cap = n->cap ? n->cap * 2 : 8;
    }
    n->at[n->len++] = name;
}

static void add_name(pod_resolver_names_t *n, const char *name) {
    if (str_list_has(n->at, n->len, name)) return;
    append(n, name);
}

// "ndots:5": a later value replaces an earlier one of the same name. A pod may have very many.
static void drop_replaced_options(pod_resolver_names_t *n) {
    CLEANUP(map_done) map_t places = {.borrows_keys = true};
    size_t len = 0;
    for (size_t i = 0; i < n->len; i++) {
        const char *name = arena_strndup(n->arena, n->at[i], strcspn(n->at[i], ":"));
        const char **place = map_get(&places, name);
        if (!place) map_put(&places, name, place = &n->at[len++]);
        *place = n->at[i];
    }
    n->len = len;
}

// ---- resolv.conf ------------------------------------------------------------------------------
typedef struct {
    pod_resolver_names_t servers, searches, options;
} resolv_t;

static resolv_t resolv_new(arena_t *arena) {
    return (resolv_t){{.arena = arena}, {.arena = arena}, {.arena = arena}};
}

static void parse_line(resolv_t *r, char *line, arena_t *arena) {
    char *rest = NULL, *word = strtok_r(line, BLANKS, &rest);
    if (!word || word[0] == '#' || word[0] == ';') return;
    bool is_search = streq(word, "search") || streq(word, "domain");
    bool is_options = streq(word, "options");
    if (streq(word, "nameserver") && (word = strtok_r(NULL, BLANKS, &rest)))
        add_name(&r->servers, word);
    if (is_search)
        r->searches = (pod_resolver_names_t){.arena = arena}; // the last such line counts
    while ((is_search || is_options) && (word = strtok_r(NULL, BLANKS, &rest))) {
        size_t len = strlen(word);
        if (is_options)
            append(&r->options, word);
        else if (len > 1)
            add_name(&r->searches,
                     word[len - 1] == '.' ? arena_strndup(arena, word, len - 1) : word);
    }
}

static resolv_t resolv_parse(const char *text, arena_t *arena) {
    resolv_t r = resolv_new(arena);
    char *rest = NULL;
    for (char *line = strtok_r(arena_strdup(arena, text), "\n", &rest); line;
         line = strtok_r(NULL, "\n", &rest))
        parse_line(&r, line, arena);
    return r;
}

// ---- the cluster's servers --------------------------------------------------------------------
static bool wants_cluster_dns(const Core__PodSpec *spec) {
    const char *policy = or_empty(spec->dnspolicy);
    bool is_first = (is_empty(policy) || streq(policy, "ClusterFirst")) && !spec->hostnetwork;
    return is_first || streq(policy, "ClusterFirstWithHostNet");
}

bool pod_needs_dns_service(const kubelet_args_t *args, const Core__Pod *pod) {
    return wants_cluster_dns(pod->spec) && !args->cluster_dns.len && args->has_dns &&
           !args->simulated;
}

static pod_resolver_names_t cluster_servers(const pod_scene_t *s, arena_t *arena) {
    pod_resolver_names_t servers = {.arena = arena};
    if (!wants_cluster_dns(s->pod->spec)) return servers;
    for (size_t i = 0; i < s->args->cluster_dns.len; i++)
        add_name(&servers, s->args->cluster_dns.at[i]);
    const Core__Service *service = pod_needs_dns_service(s->args, s->pod)
                                       ? s->find(s->find_arg, OBJECT_DNS, DNS_SERVICE)
                                       : NULL;
    const char *ip =
        service && service->spec ? or_empty(service->spec->clusterip) : or_empty(s->last_dns_ip);
    if (*ip && !streq(ip, "None")) add_name(&servers, arena_strdup(arena, ip));
    return servers;
}

// Only these servers are asked; they forward what is not theirs.
static resolv_t resolv_of_cluster(const pod_scene_t *s, pod_resolver_names_t servers,
                                  const resolv_t *node, arena_t *arena) {
    resolv_t r = resolv_new(arena);
    const char *domain = s->args->cluster_domain;
    r.servers = servers;
    add_name(&r.searches,
             arena_printf(arena, "%s.svc.%s", or_empty(s->pod->metadata->namespace_), domain));
    add_name(&r.searches, arena_printf(arena, "svc.%s", domain));
    add_name(&r.searches, domain);
    for (size_t i = 0; i < node->searches.len; i++) add_name(&r.searches, node->searches.at[i]);
    append(&r.options, arena_printf(arena, "ndots:%d", NDOTS));
    return r;
}

static void merge(resolv_t *r, const Core__PodDNSConfig *own, arena_t *arena) {
    for (size_t i = 0; i < own->n_nameservers; i++) add_name(&r->servers, own->nameservers[i]);
    for (size_t i = 0; i < own->n_searches; i++) add_name(&r->searches, own->searches[i]);
    for (size_t i = 0; i < own->n_options; i++) {
        const char *value = own->options[i]->value, *name = or_empty(own->options[i]->name);
        append(&r->options, is_empty(value) ? name : arena_printf(arena, "%s:%s", name, value));
    }
}

static bool has_cluster_servers(const pod_scene_t *s) {
    return wants_cluster_dns(s->pod->spec) && (s->args->cluster_dns.len || s->args->has_dns);
}

bool pod_can_reach_servers(const char *resolv_conf, arena_t *arena) {
    const resolv_t r = resolv_parse(resolv_conf, arena);
    for (size_t i = 0; i < r.servers.len; i++)
        if (!has_prefix(r.servers.at[i], "127.") && !streq(r.servers.at[i], "::1")) return true;
    return false;
}

const char *pod_resolv_conf_to_read(const pod_scene_t *s, unsigned reads, arena_t *arena) {
    static const char *const files[] = {NODE_RESOLV_CONF, "/run/systemd/resolve/resolv.conf",
                                        "/run/NetworkManager/no-stub-resolv.conf"};
    const Core__PodSpec *spec = s->pod->spec;
    if (streq(or_empty(spec->dnspolicy), "None")) return NULL;
    if (!is_empty(s->args->resolv_conf)) return reads ? NULL : s->args->resolv_conf;
    bool asks_node_servers = !has_cluster_servers(s) && !spec->hostnetwork && !s->args->simulated;
    if (!reads)
        return asks_node_servers || has_cluster_servers(s) || spec->dnsconfig ? files[0] : NULL;
    if (!asks_node_servers || reads >= LENGTH_OF(files)) return NULL;
    return pod_can_reach_servers(or_empty(s->resolv_conf), arena) ? NULL : files[reads];
}

Cri__DNSConfig *pod_dns_config(const pod_scene_t *s, arena_t *arena) {
    bool is_none = streq(or_empty(s->pod->spec->dnspolicy), "None");
    pod_resolver_names_t servers = cluster_servers(s, arena);
    if (!is_none && !servers.len && !s->pod->spec->dnsconfig && !s->has_other_resolv_conf)
        return NULL;
    resolv_t r = is_none ? resolv_new(arena) : resolv_parse(or_empty(s->resolv_conf), arena);
    if (servers.len) r = resolv_of_cluster(s, servers, &r, arena);
    if (s->pod->spec->dnsconfig) merge(&r, s->pod->spec->dnsconfig, arena);
    drop_replaced_options(&r.options);
    Cri__DNSConfig *d = MSG_NEW(arena, Cri__DNSConfig, cri__dnsconfig__descriptor);
    d->servers = r.servers.at;
    d->n_servers = r.servers.len < SERVERS_MAX ? r.servers.len : SERVERS_MAX;
    d->searches = r.searches.at;
    d->n_searches = r.searches.len < SEARCHES_MAX ? r.searches.len : SEARCHES_MAX;
    d->options = r.options.at;
    d->n_options = r.options.len;
    return d;
}

// ---- hosts ------------------------------------------------------------------------------------
static void add_aliases(text_t *t, const Core__PodSpec *spec) {
    if (spec->n_hostaliases) text_add(t, "\n# Entries added by HostAliases.\n");
    for (size_t i = 0; i < spec->n_hostaliases; i++) {
        text_add(t, or_empty(spec->hostaliases[i]->ip));
        for (size_t k = 0; k < spec->hostaliases[i]->n_hostnames; k++)
            text_addf(t, "\t%s", spec->hostaliases[i]->hostnames[k]);
        text_addc(t, '\n');
    }
}

static const char *short_name(const pod_scene_t *s, arena_t *arena) {
    enum { LABEL_MAX = 63 };
    if (s->pod->spec->hostnameoverride) return s->pod->spec->hostnameoverride;
    if (!is_empty(s->pod->spec->hostname)) return s->pod->spec->hostname;
    const char *name = or_empty(s->pod->metadata->name);
    size_t len = strlen(name) < LABEL_MAX ? strlen(name) : LABEL_MAX;
    while (len > 0 && strchr("-.", name[len - 1])) len--; // a cut name must not end in a separator
    return arena_strndup(arena, name, len);
}

static const char *full_name(const pod_scene_t *s, arena_t *arena) {
    const char *subdomain = s->pod->spec->subdomain;
    if (is_empty(subdomain)) return short_name(s, arena);
    return arena_printf(arena, "%s.%s.%s.svc.%s", short_name(s, arena), subdomain,
                        or_empty(s->pod->metadata->namespace_), s->args->cluster_domain);
}

const char *pod_kernel_hostname(const pod_scene_t *s, arena_t *arena) {
    if (s->pod->spec->hostnetwork) return "";
    return s->pod->spec->sethostnameasfqdn ? full_name(s, arena) : short_name(s, arena);
}

static void add_own_address(text_t *t, const pod_scene_t *s, const char *ip) {
    if (is_empty(ip)) return;
    text_add(t, ip);
    if (!is_empty(s->pod->spec->subdomain) && !s->pod->spec->hostnameoverride)
        text_addf(t, "\t%s", full_name(s, t->arena));
    text_addf(t, "\t%s\n", short_name(s, t->arena));
}

bool pod_needs_hosts(const pod_scene_t *s) {
    return s->pod->spec->hostnetwork && s->pod->spec->n_hostaliases > 0;
}

const char *pod_hosts_text(const pod_scene_t *s, arena_t *arena) {
    text_t t = {.arena = arena};
    if (pod_needs_hosts(s)) {
        text_add(&t, "# Kubernetes-managed hosts file (host network).\n");
        text_add(&t, or_empty(s->hosts));
    } else if (s->pod->spec->hostnetwork) {
        return NULL;
    } else {
        text_add(&t, "# Kubernetes-managed hosts file.\n"
                     "127.0.0.1\tlocalhost\n"
                     "::1\tlocalhost ip6-localhost ip6-loopback\n"
                     "fe00::0\tip6-localnet\n"
                     "fe00::0\tip6-mcastprefix\n"
                     "fe00::1\tip6-allnodes\n"
                     "fe00::2\tip6-allrouters\n");
        add_own_address(&t, s, s->pod_ip);
        add_own_address(&t, s, s->second_pod_ip);
        if (s->is_on_dev_machine)
            text_add(&t, DEV_MACHINE_COMPUTER_IP "\t" DEV_MACHINE_COMPUTER "\n");
    }
    add_aliases(&t, s->pod->spec);
    return text_str(&t);
}
