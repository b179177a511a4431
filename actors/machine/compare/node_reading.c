#include "actors/machine/compare/node_reading.h"
#include "actors/dns/dns_actor.h"
#include "actors/dns/wire.h"
#include "actors/machine/compare/ingress_facts.h"
#include "actors/machine/compare/name_facts.h"
#include "actors/machine/compare/pod_reading.h"
#include "actors/machine/compare/policy_facts.h"
#include "actors/machine/compare/route_facts.h"
#include "actors/machine/compare/service_facts.h"
#include "actors/machine/compare/service_rules.h"
#include "actors/machine/topology/role.h"
#include "actors/proxy/balancer_node.h"
#include "actors/proxy/ingress/certificate_files.h"
#include "actors/proxy/ingress/haproxy_process.h"
#include "actors/proxy/kept_ports.h"
#include "actors/proxy/nftables/nft_table.h"
#include "actors/proxy/policy/policy_table.h"
#include "actors/proxy/proxy_actor.h"
#include "runtime/base/fs.h"
#include "runtime/base/version.h"
#include "runtime/linux/nftables.h"
#include "runtime/linux/program.h"
#include <ctype.h>
#include <errno.h>
#include <glob.h>
#include <sys/un.h>

enum { SOCKET_WAIT_S = 3, TEXT_MAX_BYTES = 64 << 20 };

// Returns a connected socket whose calls time out, or -1 with errno.
static int connect_to(const void *address, socklen_t len) {
    const struct timeval wait = {.tv_sec = SOCKET_WAIT_S};
    CLEANUP(close_fdp)
    int fd = socket(((const struct sockaddr *)address)->sa_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &wait, sizeof wait) ||
        setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &wait, sizeof wait) || connect(fd, address, len))
        return -1;
    return x_steal_fd(&fd);
}

// ---- rules --------------------------------------------------------------------------------------
// Returns the program's output. After a failure that is "", and the subject is unread.
static const char *output_of(const char *const *argv, facts_subject_t subject,
                             state_facts_t *facts) {
    text_t output = {.arena = facts->arena}, errors = {.arena = facts->arena};
    int code = program_run(argv, NULL, &output, &errors);
    if (code == 0) return text_str(&output);
    state_facts_add_unread(facts, subject,
                           arena_printf(facts->arena, "%s %s: %.200s", argv[0],
                                        code == PROGRAM_NOT_FOUND ? "is missing" : "has failed",
                                        text_str(&errors)));
    return "";
}

static const char *list_table(const char *family, const char *name, facts_subject_t subject,
                              state_facts_t *facts) {
    if (!nftables_has_table(family, name)) return "";
    return output_of((const char *const[]){"nft", "list", "table", family, name, NULL}, subject,
                     facts);
}

// A packet passes both variants of iptables. The legacy program would load its kernel modules, so
// it runs only if the kernel has such tables.
static void read_services(bool is_ipv6, state_facts_t *facts) {
    const char *family = nft_family(is_ipv6);
    char legacy[2];
    const bool has_tables[] = {
        nftables_has_table(family, "nat") || nftables_has_table(family, "filter"),
        fs_read_start(arena_printf(facts->arena, "/proc/self/net/%s_tables_names", family), legacy,
                      sizeof legacy) &&
            *legacy};
    for (size_t i = 0; i < LENGTH_OF(has_tables); i++) {
        const char *const argv[] = {
            arena_printf(facts->arena, "%stables-%s-save", family, i ? "legacy" : "nft"), NULL};
        if (has_tables[i])
            service_rules_read_iptables(output_of(argv, FACTS_SERVICES, facts), is_ipv6, facts);
    }
    if (nftables_has_active_table(family, NFT_SERVICES_TABLE))
        state_facts_add(facts, FACTS_GIVEN, GIVEN_TABLE, NFT_SERVICES_TABLE);
    service_rules_read_nftables(list_table(family, NFT_SERVICES_TABLE, FACTS_SERVICES, facts),
                                is_ipv6, facts);
}

static void read_listeners(const char *protocol, state_facts_t *facts) {
    for (int is_ipv6 = 0; is_ipv6 < 2; is_ipv6++) {
        CLEANUP(text_done) text_t sockets = TEXT_HEAP;
        if (!fs_read(arena_printf(facts->arena, "/proc/self/net/%s%s", protocol,
                                  is_ipv6 ? "6" : ""),
                     TEXT_MAX_BYTES, &sockets, NULL))
            service_facts_read_listeners(text_str(&sockets), protocol, facts);
    }
}

// A port that waits for its program counts as if that listened.
static void read_kept_ports(const char *data_dir, state_facts_t *facts) {
    for (const char **name = kept_ports_read(facts->arena, data_dir); *name; name++) {
        char *port = arena_strdup(facts->arena, *name);
        strsep(&port, " ");
        for (char *c = port; c && *c; c++) *c = (char)tolower((unsigned char)*c);
        if (port) state_facts_add(facts, FACTS_GIVEN, GIVEN_LISTENER, port);
    }
}

// ---- routes and addresses -----------------------------------------------------------------------
static void read_routes(const char *node_ip, state_facts_t *facts) {
    netlink_t *netlink = NULL;
    route_t *own, *others;
    size_t own_len = 0, others_len = 0;
    why_t why;
    state_facts_add(facts, FACTS_GIVEN, GIVEN_DEVICE, netlink_device_of(facts->arena, node_ip));
    err_t err = netlink_new(&netlink, &why);
    if (!err) err = netlink_routes(netlink, facts->arena, &own, &own_len, &why);
    if (!err) err = netlink_other_routes(netlink, facts->arena, &others, &others_len, &why);
    netlink_destroy(&netlink);
    if (err) return state_facts_add_unread(facts, FACTS_ROUTES, why.text);
    for (size_t i = 0; i < own_len; i++) route_facts_read_own(&own[i], facts);
    for (size_t i = 0; i < others_len; i++) route_facts_read_other(&others[i], facts);
}

static void read_labelled(const char *label, const char *key, state_facts_t *facts) {
    size_t len;
    const char **ips = netlink_locals_of(facts->arena, label, &len);
    for (size_t i = 0; i < len; i++) state_facts_add(facts, FACTS_ADDRESSES, key, ips[i]);
}

// ---- HAProxy ------------------------------------------------------------------------------------
// Returns "" if HAProxy does not run.
static const char *ask_haproxy(const char *folder, const char *command, const char *file,
                               state_facts_t *facts) {
    const char *line = file ? arena_printf(facts->arena, "%s %s/%s\n", command, folder, file)
                            : arena_printf(facts->arena, "%s\n", command);
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    text_t answer = {.arena = facts->arena};
    snprintf(address.sun_path, sizeof address.sun_path, "%s/" HAPROXY_SOCKET, folder);
    CLEANUP(close_fdp) int fd = connect_to(&address, sizeof address);
    why_t why;
    if (fd < 0 && (errno == ENOENT || errno == ECONNREFUSED)) return "";
    if (send(fd, line, strlen(line), MSG_NOSIGNAL) < 0 ||
        fs_read_fd(fd, "HAProxy", TEXT_MAX_BYTES, &answer, &why))
        state_facts_add_unread(facts, FACTS_INGRESS, "HAProxy does not answer");
    return text_str(&answer);
}

static void read_ingress(const char *run_dir, state_facts_t *facts) {
    const char *folder = arena_printf(facts->arena, "%s/" INGRESS_FOLDER, run_dir);
    ingress_facts_read_routes(ask_haproxy(folder, "show map", HAPROXY_ROUTES, facts), facts);
    ingress_facts_read_table(ask_haproxy(folder, "show map", HAPROXY_TABLE, facts), facts);
    ingress_facts_read_servers(ask_haproxy(folder, "show servers state", NULL, facts), facts);
    ingress_facts_read_certificates(
        ask_haproxy(folder, "show ssl crt-list", HAPROXY_CERTIFICATE_LIST, facts), facts);
    glob_t files = {0};
    (void)glob(arena_printf(facts->arena, "%s/" HAPROXY_CERTIFICATES "/*.pem", folder), 0, NULL,
               &files);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        text_t names = {.arena = facts->arena};
        certificate_files_read_names(files.gl_pathv[i], &names);
        state_facts_add(facts, FACTS_GIVEN, strrchr(files.gl_pathv[i], '/') + 1, names.at);
    }
    globfree(&files);
}

// ---- the node -----------------------------------------------------------------------------------
static void read_proxy(const proxy_args_t *proxy, const char *node_ip, state_facts_t *facts) {
    if (!is_empty(proxy->node_ip)) node_ip = proxy->node_ip;
    state_facts_add(facts, FACTS_GIVEN, GIVEN_NODE_IP, node_ip);
    const balancer_other_ips_t others = balancer_node_find_other_ips(facts->arena, node_ip, "");
    for (size_t i = 0; i < others.len; i++)
        state_facts_add(facts, FACTS_GIVEN, GIVEN_OTHER_IP, others.at[i]);
    state_facts_add(facts, FACTS_GIVEN, GIVEN_POD_RANGE, proxy->cluster_cidr);
    state_facts_add(facts, FACTS_GIVEN, GIVEN_SERVICE_RANGE, proxy->service_cidr);
    read_services(false, facts);
    read_services(true, facts);
    read_listeners("tcp", facts);
    read_listeners("udp", facts);
    read_kept_ports(proxy->own_ports.data_dir, facts);
    read_labelled(BALANCER_ADDRESS_LABEL, BALANCER_FACT, facts);
    policy_facts_read(list_table("inet", POLICY_TABLE_NAME, FACTS_POLICIES, facts), facts);
    if (!proxy->no_routes) read_routes(node_ip, facts);
    read_ingress(proxy->run_dir, facts);
}

err_t node_reading_add(const topology_t *t, const char *node, state_facts_t *facts, why_t *why) {
    const kubelet_args_t *given = role_named_args("kubelet", node, t, facts->arena);
    const proxy_args_t *proxy = role_named_args("proxy", node, t, facts->arena);
    if (!given)
        return why_set(why, ERR_NOT_FOUND, "%s has no kubelet %s, or its file has a mistake",
                       t->file, node);
    const kubelet_args_t kubelet = kubelet_args_filled(facts->arena, given, node);
    state_facts_add(facts, FACTS_GIVEN, GIVEN_VERSION, TROUPE_VERSION);
    if (proxy) read_proxy(proxy, t->vars.node_ip, facts);
    if (proxy && is_empty(kubelet.socket))
        state_facts_add(facts, FACTS_GIVEN, GIVEN_OWN_CNI, "yes");
    if (role_named_args("dns", node, t, facts->arena)) {
        state_facts_add(facts, FACTS_GIVEN, GIVEN_DNS, "yes");
        read_labelled(DNS_ADDRESS_LABEL, DNS_FACT, facts);
    }
    pod_reading_add(&kubelet, facts);
    return ERR_OK;
}

// ---- names --------------------------------------------------------------------------------------
// Over TCP each message has its length in front. Returns false if the server does not answer.
static bool ask_name(int fd, const char *name, const dns_name_t *whole, dns_type_t type,
                     state_facts_t *facts) {
    enum { LENGTH_BYTES = 2, QUESTIONS_AT = 4, CLASS_INTERNET = 1 };
    static uint8_t answer[DNS_TCP_BYTES];
    uint8_t query[LENGTH_BYTES + DNS_QUERY_BYTES] = {0}, *end = query + LENGTH_BYTES;
    dns_put16(end + QUESTIONS_AT, 1);
    end = mempcpy(end + DNS_HEADER_BYTES, whole->at, whole->len);
    dns_put16(end, type);
    dns_put16(end + 2, CLASS_INTERNET);
    size_t len = (size_t)(end + 4 - query);
    dns_put16(query, (uint16_t)(len - LENGTH_BYTES));
    if (send(fd, query, len, MSG_NOSIGNAL) != (ssize_t)len ||
        recv(fd, answer, LENGTH_BYTES, MSG_WAITALL) != LENGTH_BYTES)
        return false;
    len = dns_get16(answer);
    if (recv(fd, answer, len, MSG_WAITALL) != (ssize_t)len) return false;
    name_facts_read(name, (bytes_t){.at = answer, .len = len}, facts);
    return true;
}

void node_reading_add_names(const topology_t *t, const char *node, const char *names,
                            state_facts_t *facts) {
    const dns_args_t *dns = role_named_args("dns", node, t, facts->arena);
    const char *ip = netlink_local_of(facts->arena, DNS_ADDRESS_LABEL);
    struct sockaddr_storage address;
    if (!dns || !*ip) return;
    socklen_t len = ip_to_sockaddr(ip_parse(ip), NODE_DNS_ASKED_PORT, &address);
    CLEANUP(close_fdp) int fd = connect_to(&address, len);
    for (char *rest = arena_strdup(facts->arena, names), *name; (name = strsep(&rest, ","));) {
        dns_name_t whole;
        if (!dns_name_parse(arena_printf(facts->arena, "%s.%s", name, dns->cluster_domain), &whole))
            continue;
        if (!ask_name(fd, name, &whole, DNS_A, facts) ||
            !ask_name(fd, name, &whole, DNS_AAAA, facts))
            return state_facts_add_unread(facts, FACTS_NAMES,
                                          arena_printf(facts->arena,
                                                       "the DNS server at %s does not answer", ip));
    }
}
