#include "actors/dns/dns_actor.h"
#include "actors/dns/connections.h"
#include "actors/dns/floods.h"
#include "actors/dns/lookups.h"
#include "actors/dns/service.h"
#include "actors/dns/work_shares.h"
#include "actors/dns/zone.h"
#include "actors/shared/host/host_check.h"
#include "actors/shared/network/network_follow.h"
#include "runtime/base/budget.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/client/api_client.h"
#include "runtime/client/informer.h"
#include "runtime/confine/keeper_ops.h"
#include "runtime/linux/netlink_watch.h"
#include "runtime/linux/own_alias.h"
#include <arpa/inet.h>
#include <errno.h>
#include <sys/epoll.h>
#include <unistd.h>

enum {
    TAG_SERVICES = 1,
    TAG_SLICES,
    TAG_NAMESPACES,
    TAG_CONFIG,
    TAG_PUBLISH,
    TAG_OPEN,
    TAG_LOOKUPS,
    TAG_CONNECTIONS,
    TAG_HOLD,
    TAG_FLOODS,
    TAG_SETTINGS,
    PUBLISH_MS = 2 * 1000,  // between two attempts
    DELETED_MS = 60 * 1000, // so long an administrator has to install another one in its place
    OPEN_MS = 5 * 1000,
    ROUTES_MS = 5 * 1000, // the node's resolv.conf is read again after so long
    RESOLV_CONF_BYTES = 16 * 1024,
    BATCH = 32,  // packets that are received and answered by one call
    BATCHES = 8, // in one round
    LISTEN_BACKLOG = 64,
    RECEIVE_BUFFER_BYTES = 1 << 20,
    HOLD_MS = 2 * 1000, // questions wait so long until the names of the cluster are known
};
enum { LEFT_UDP, LEFT_TCP }; // sockets that the next life of the actor gets

typedef struct {
    uint8_t in[DNS_QUERY_BYTES + 1], out[DNS_EDNS_BYTES];
    struct sockaddr_in6 peer; // or a sockaddr_in
} packet_t;

typedef struct {
    const dns_args_t *args;
    dns_work_shares_t work;
    dns_floods_t floods;
    informers_t informers;
    informer_t *services, *slices, *spaces, *config, *settings;
    network_held_t held;
    dns_zone_t zone;
    bool is_changed; // the Service may be another one
    bool is_deleted; // the Service, just now
    bool is_publishing, is_usual_taken;
    char address[INET6_ADDRSTRLEN];    // where it answers; "": nowhere
    char service_ip[INET6_ADDRSTRLEN]; // kept when the DNS Service is deleted
    int udp, tcp;                      // -1: not open
    bool serves;                       // else what comes waits in the sockets
    int addresses_fd;                  // notifications of the kernel; -1: none
    dns_connections_t *connections;
    dns_lookups_t *lookups;
    dns_routes_t routes;
    int64_t routes_until_ms;
    char *resolv_conf; // its text, owned
    packet_t packets[BATCH];
    uint8_t stream_out[DNS_TCP_BYTES];
} dns_t;

// ---- answers -----------------------------------------------------------------------------------
static dns_question_t question_of(const dns_query_t *q, const dns_name_t *name) {
    return (dns_question_t){.name = *name,
                            .type = q->type,
                            .wants_dnssec = q->wants_dnssec,
                            .is_unchecked = q->flags & DNS_UNCHECKED};
}

static bool read_file(const char *path, char **ret_text) {
    char text[RESOLV_CONF_BYTES];
    bool is_read = fs_read_start(path, text, sizeof text);
    *ret_text = str_dup(text);
    return is_read;
}

static void read_routes(actor_t *me, dns_t *self) {
    const record_t *config = informer_get(self->config, "kube-system", "kube-dns");
    text_t complaints = TEXT_HEAP;
    char *text;
    self->routes_until_ms = actor_now_ms(me) + ROUTES_MS;
    if (!read_file(self->args->resolv_conf, &text))
        text_addf(&complaints, "cannot read %s: %s\n", self->args->resolv_conf, strerror(errno));
    if (self->routes.len && streq(text, or_empty(self->resolv_conf))) {
        free(text);
        text_done(&complaints);
        return;
    }
    free(self->resolv_conf);
    self->resolv_conf = text;
    dns_routes_read(&self->routes, text, config ? RECORD_AS(Core__ConfigMap, config) : NULL,
                    self->address, &complaints);
    dns_lookups_forget(self->lookups);
    if (complaints.len) log_warn(actor_address(me), "%.*s", (int)complaints.len - 1, complaints.at);
    text_done(&complaints);
}

// The arguments and the result of dns_answer.
typedef struct {
    const dns_zone_t *zone;
    bytes_t message;
    const dns_query_t *query;
    uint8_t *buffer;
    size_t max;
    dns_reply_t *reply;
    dns_name_t *name;
    bool is_answered;
} zone_call_t;

static void call_zone(void *arg) {
    zone_call_t *c = arg;
    c->is_answered =
        dns_answer(c->zone, c->message, c->query, c->buffer, c->max, c->reply, c->name);
}

static struct in6_addr client_of(const dns_t *self, uint32_t connection,
                                 const struct sockaddr_in6 *peer) {
    const ip_t ip = connection ? dns_connections_client(self->connections, connection)
                               : ip_from_sockaddr((const struct sockaddr *)peer);
    struct in6_addr client = {0};
    memcpy(&client, ip.at, ip_len(ip));
    return client;
}

// Returns what dns_answer does. A client without a share gets SERVFAIL in place of a costly answer.
static bool answer_within_share(actor_t *me, struct in6_addr client, zone_call_t *call) {
    dns_t *self = actor_state(me);
    int64_t before = budget_left.steps;
    if (dns_work_has_share(&self->work, &client, actor_now_ms(me))) {
        call_zone(call);
        dns_work_spend(&self->work, &client, before - budget_left.steps);
        return call->is_answered;
    }
    const budget_t cheap = {.bytes = INT32_MAX, .steps = DNS_CHEAP_STEPS};
    if (!budget_run(cheap, call_zone, call, NULL)) return call->is_answered;
    dns_refuse(call->message, call->query, DNS_SERVFAIL, call->buffer, call->reply);
    return true;
}

// True: `ret` has the answer. False: it comes later, or never.
static bool answer(actor_t *me, dns_t *self, bytes_t message, uint32_t connection,
                   const struct sockaddr_in6 *peer, uint8_t *buffer, dns_reply_t *ret) {
    enum { CLASS_IN = 1, META_FIRST = 249, META_LAST = 254 }; // transfers of zones and the like
    dns_query_t q;
    dns_code_t code;
    dns_name_t name;
    int64_t age_s = 0;
    if (!dns_query_read(message, &q, &code)) return false;
    if (!code && (q.class != CLASS_IN || (q.type >= META_FIRST && q.type <= META_LAST)))
        code = DNS_REFUSED;
    if (code) {
        dns_refuse(message, &q, code, buffer, ret);
        return true;
    }
    size_t max = connection ? DNS_TCP_BYTES : q.udp_bytes;
    zone_call_t call = {&self->zone, message, &q, buffer, max, ret, &name};
    if (answer_within_share(me, client_of(self, connection, peer), &call)) return true;
    dns_question_t question = question_of(&q, &name);
    if (actor_now_ms(me) >= self->routes_until_ms) read_routes(me, self);
    bytes_t known = dns_lookups_known(self->lookups, &question, &age_s);
    const dns_route_t *route = known.len ? NULL : dns_route_of(&self->routes, &name);
    if (route) {
        dns_client_t *client = dns_client_new(connection, peer, message);
        if (dns_lookups_ask(self->lookups, &question, route, &client)) return false;
        free(client);
    }
    dns_answer_with(&self->zone, message, &q, known, age_s, buffer, max, ret);
    return true;
}

static void found(void *arg, const dns_client_t *client, bytes_t other) {
    actor_t *me = arg;
    dns_t *self = actor_state(me);
    bytes_t message = {client->query, client->len};
    dns_query_t q;
    dns_code_t code;
    dns_reply_t reply;
    if (!dns_query_read(message, &q, &code)) return;
    dns_answer_with(&self->zone, message, &q, other, 0, self->stream_out,
                    client->connection ? DNS_TCP_BYTES : q.udp_bytes, &reply);
    if (client->connection)
        dns_connections_send(self->connections, client->connection, (bytes_t){reply.at, reply.len});
    else if (self->udp >= 0) // a packet that cannot be sent is lost, as on the network
        (void)sendto(self->udp, reply.at, reply.len, MSG_DONTWAIT,
                     (const struct sockaddr *)&client->peer, sizeof client->peer);
}

static void asked(void *arg, uint32_t connection, bytes_t query) {
    actor_t *me = arg;
    dns_t *self = actor_state(me);
    dns_reply_t reply;
    actor_count(me, "dns_requests_total", 1);
    if (answer(me, self, query, connection, NULL, self->stream_out, &reply))
        dns_connections_send(self->connections, connection, (bytes_t){reply.at, reply.len});
}

static void check_for_flood(actor_t *me, dns_t *self) {
    ip_t senders[BATCH];
    for (size_t i = 0; i < BATCH; i++)
        senders[i] = ip_from_sockaddr((const struct sockaddr *)&self->packets[i].peer);
    if (dns_floods_check(&self->floods, self->udp, senders, BATCH))
        actor_timer(me, TAG_FLOODS, DNS_FLOOD_DROP_MS);
}

// False: there were fewer packets than places.
static bool serve_batch(actor_t *me, dns_t *self) {
    struct mmsghdr in[BATCH] = {0}, out[BATCH] = {0};
    struct iovec in_parts[BATCH], out_parts[BATCH];
    unsigned out_len = 0;
    for (size_t i = 0; i < BATCH; i++) {
        packet_t *p = &self->packets[i];
        in_parts[i] = (struct iovec){p->in, sizeof p->in};
        in[i].msg_hdr = (struct msghdr){.msg_name = &p->peer,
                                        .msg_namelen = sizeof p->peer,
                                        .msg_iov = &in_parts[i],
                                        .msg_iovlen = 1};
    }
    int got = recvmmsg(self->udp, in, BATCH, MSG_DONTWAIT, NULL);
    if (got == BATCH) check_for_flood(me, self);
    for (int i = 0; i < got; i++) {
        packet_t *p = &self->packets[i];
        dns_reply_t reply;
        if (!answer(me, self, (bytes_t){p->in, in[i].msg_len}, 0, &p->peer, p->out, &reply))
            continue;
        out_parts[out_len] = (struct iovec){reply.at, reply.len};
        out[out_len].msg_hdr = (struct msghdr){.msg_name = &p->peer,
                                               .msg_namelen = sizeof p->peer,
                                               .msg_iov = &out_parts[out_len],
                                               .msg_iovlen = 1};
        out_len++;
    }
    for (unsigned sent = 0; sent < out_len;) {
        int more = sendmmsg(self->udp, out + sent, out_len - sent, MSG_DONTWAIT);
        sent += more > 0 ? (unsigned)more : 1; // the first one cannot be sent: it is lost
    }
    if (got > 0) actor_count(me, "dns_requests_total", got);
    return got == BATCH;
}

// ---- sockets -----------------------------------------------------------------------------------
static void watch_socket(actor_t *me, const dns_t *self, int fd) {
    if (self->serves && fd >= 0) actor_watch_fd(me, fd, EPOLLIN);
}

// A resolver takes an error for an answer, and gives up. It waits longer than this actor needs.
static void begin_to_serve(actor_t *me, dns_t *self) {
    if (self->serves) return;
    self->serves = true;
    watch_socket(me, self, self->udp);
    watch_socket(me, self, self->tcp);
}

static void leave_socket(actor_t *me, size_t slot, int *fd) {
    if (*fd < 0) return;
    actor_unwatch_fd(me, *fd);
    actor_leave_fd(me, slot, x_steal_fd(fd));
}

static void close_socket(actor_t *me, int *fd) {
    if (*fd < 0) return;
    actor_unwatch_fd(me, *fd);
    close(x_steal_fd(fd));
}

static int32_t endpoint_port(const dns_t *self) {
    return node_dns_endpoint_port(self->held.settings.service_mode);
}

static uint16_t own_port(const dns_t *self) {
    return self->args->has_proxy ? NODE_DNS_PORT : (uint16_t)endpoint_port(self);
}

static err_t open_socket(actor_t *me, const char *ip, int type, int *ret_fd, why_t *why) {
    uint16_t port = own_port(actor_state(me));
    struct sockaddr_storage at;
    socklen_t len = ip_to_sockaddr(ip_parse(ip), port, &at);
    int on = 1, bytes = RECEIVE_BUFFER_BYTES;
    int fd = socket(at.ss_family, type | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd >= 0) {
        setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
        if (type == SOCK_DGRAM) setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &bytes, sizeof bytes);
    }
    if (fd < 0 || keeper_bind(fd, &at, len) < 0 ||
        (type == SOCK_STREAM && listen(fd, LISTEN_BACKLOG) < 0)) {
        int code = errno;
        close_fdp(&fd);
        return why_errno(why, code, "listen on %s/%s", ip_with_port(actor_arena(me), ip, port),
                         type == SOCK_DGRAM ? "udp" : "tcp");
    }
    watch_socket(me, actor_state(me), fd);
    *ret_fd = fd;
    return ERR_OK;
}

// What could not be opened is tried again: another server may hold the port.
static void open_sockets(actor_t *me, dns_t *self) {
    why_t why;
    err_t err = ERR_OK;
    if (!*self->address) return;
    if (ip_is_v6(self->address))
        netlink_watch_add_ipv6(self->addresses_fd, NETLINK_WATCH_ADDRESSES);
    if (self->udp < 0) err = open_socket(me, self->address, SOCK_DGRAM, &self->udp, &why);
    if (!err && self->tcp < 0) err = open_socket(me, self->address, SOCK_STREAM, &self->tcp, &why);
    if (!err) return;
    log_warn(actor_address(me), "%s; trying again in %d s", why.text, OPEN_MS / 1000);
    actor_timer(me, TAG_OPEN, OPEN_MS);
}

static void set_address(actor_t *me, dns_t *self, const char *ip) {
    why_t why;
    if (streq(self->address, ip)) return;
    close_socket(me, &self->udp);
    close_socket(me, &self->tcp);
    if (own_alias_set_local(DNS_ADDRESS_LABEL, ip, &why))
        log_warn(actor_address(me), "%s", why.text);
    snprintf(self->address, sizeof self->address, "%s", ip);
    self->routes_until_ms = 0;
    vec_reset(&self->routes); // which leave it out
    if (!*ip) return log_info(actor_address(me), "the pods of Service " DNS_SERVICE " answer");
    log_info(actor_address(me), "answers on %s", ip);
    open_sockets(me, self);
}

// Another program may have removed the address. The sockets stay bound to it.
static void keep_address(actor_t *me, dns_t *self) {
    why_t why;
    (void)netlink_watch_read(self->addresses_fd);
    if (*self->address && own_alias_set_local(DNS_ADDRESS_LABEL, self->address, &why))
        log_warn(actor_address(me), "%s", why.text);
}

static void on_check(actor_t *me, const message_t *msg, const void *body) {
    const dns_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    Node__NetworkCheckReply reply = {.base.descriptor = &node__network_check_reply__descriptor};
    Node__HostFinding *packed;
    if (*self->address && (self->udp < 0 || self->tcp < 0)) {
        host_finding_t finding = {
            "DnsPortInUse", HOST_WARNING,
            arena_printf(arena, "the DNS server cannot listen on %s: pods cannot resolve names",
                         ip_with_port(arena, self->address, own_port(self))),
            arena_printf(arena, "stop the program that `sudo ss -lntup 'sport = :%u'` shows",
                         own_port(self))};
        packed = host_finding_pack(arena, &finding);
        reply.findings = &packed;
        reply.n_findings = 1;
    }
    actor_reply(me, msg, &reply.base);
}

// ---- the cluster -------------------------------------------------------------------------------
static void on_service(void *arg, const record_t *was, const record_t *is) {
    dns_t *self = arg;
    dns_names_set_service(&self->zone.names, (is ? is : was)->key, is);
    self->is_changed = true;
    self->is_deleted |= !is && streq(was->key, DNS_SERVICE);
}
static void on_slice(void *arg, const record_t *was, const record_t *is) {
    dns_t *self = arg;
    dns_names_set_slice(&self->zone.names, (is ? is : was)->key, is);
    self->is_changed = true;
}
static void on_namespace(void *arg, const record_t *was, const record_t *is) {
    dns_t *self = arg;
    dns_names_set_namespace(&self->zone.names, (is ? is : was)->key, is);
}
static void on_config(void *arg, const record_t *was, const record_t *is) {
    dns_t *self = arg;
    self->routes_until_ms = 0;
    vec_reset(&self->routes);
}

static void on_settings(void *arg, const record_t *was, const record_t *is) {
    ((dns_t *)arg)->is_changed = true;
}

static void on_message(actor_t *me, const message_t *msg, const void *body) {
    dns_t *self = actor_state(me);
    if (informers_handle(&self->informers, me, msg, body)) return;
    if (msg->tag != TAG_PUBLISH) return;
    if (streq(msg->type, api__reply__descriptor.name)) {
        self->is_publishing = false; // go on with the Endpoints
        self->is_changed = true;
        return;
    }
    api_failure_t failure = api_failure(actor_arena(me), body);
    bool is_refused = failure.status && failure.status->code == 422; // the address is not free
    self->is_usual_taken |= is_refused;
}

// Pods go on asking at the address of a deleted Service.
static void choose_address(actor_t *me, dns_t *self) {
    bool is_own, is_there = map_get(&self->zone.names.services, DNS_SERVICE);
    const char *ip = dns_service_address(&self->zone.names, &is_own);
    if (is_there) snprintf(self->service_ip, sizeof self->service_ip, "%s", ip);
    if (is_there || *self->service_ip)
        set_address(me, self, is_there && !is_own ? "" : self->service_ip);
}

static void follow_settings(actor_t *me, dns_t *self) {
    const uint16_t port = own_port(self);
    (void)network_follow_held(&self->held, self->settings);
    if (own_port(self) == port) return;
    close_socket(me, &self->udp);
    close_socket(me, &self->tcp);
    open_sockets(me, self);
}

static void settle(actor_t *me) {
    dns_t *self = actor_state(me);
    if (!self->zone.is_synced) {
        self->zone.is_synced = informer_is_synced(self->services) &&
                               informer_is_synced(self->slices) && informer_is_synced(self->spaces);
        self->is_changed = true;
        if (self->zone.is_synced) begin_to_serve(me, self);
    }
    if (!self->zone.is_synced || !self->is_changed) return;
    // Without the settings, the port of the Endpoints is not known.
    const bool has_settings = informer_is_synced(self->settings);
    self->is_changed = !has_settings;
    follow_settings(me, self);
    choose_address(me, self);
    if (self->is_deleted) {
        self->is_deleted = false;
        self->is_publishing = true;
        actor_timer(me, TAG_PUBLISH, DELETED_MS);
    }
    if (self->is_publishing || !has_settings) return;
    self->is_publishing = dns_service_publish(me, &self->zone.names, self->is_usual_taken,
                                              endpoint_port(self), TAG_PUBLISH);
    if (self->is_publishing) actor_timer(me, TAG_PUBLISH, PUBLISH_MS);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    dns_t *self = actor_state(me);
    if (fd == self->udp)
        for (int i = 0; i < BATCHES && serve_batch(me, self); i++) continue;
    else if (fd == self->tcp)
        dns_connections_accept(self->connections, fd);
    else if (fd == self->addresses_fd)
        keep_address(me, self);
    else if (!dns_lookups_ready(self->lookups, fd))
        dns_connections_ready(self->connections, fd);
}

static void on_timer(actor_t *me, uint64_t tag) {
    dns_t *self = actor_state(me);
    if (informers_timer(&self->informers, me, tag)) return;
    if (tag == TAG_LOOKUPS) dns_lookups_timer(self->lookups);
    if (tag == TAG_CONNECTIONS) dns_connections_timer(self->connections);
    if (tag == TAG_FLOODS) dns_floods_reset(&self->floods, self->udp);
    if (tag == TAG_OPEN) open_sockets(me, self);
    if (tag == TAG_HOLD) begin_to_serve(me, self);
    if (tag == TAG_PUBLISH) {
        self->is_publishing = false;
        self->is_changed = true;
    }
}

// ---- life --------------------------------------------------------------------------------------
static informer_t *follow(dns_t *self, informer_spec_t spec, informer_changed_fn changed) {
    spec.shared = true;
    informer_t *informer = informers_add(&self->informers, &spec);
    informer_subscribe(informer, changed, self);
    return informer;
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    dns_t *self = actor_state(me);
    self->args = args;
    self->addresses_fd = netlink_watch_open(NETLINK_WATCH_ADDRESSES);
    if (self->addresses_fd >= 0) actor_watch_fd(me, self->addresses_fd, EPOLLIN);
    self->udp = actor_take_fd(me, LEFT_UDP);
    self->tcp = actor_take_fd(me, LEFT_TCP);
    dns_floods_reset(&self->floods, self->udp);
    self->zone.domain = self->args->cluster_domain;
    if (!dns_name_parse(self->zone.domain, &self->zone.name) || self->zone.name.len == 1)
        return why_set(why, ERR_USAGE, "dns: clusterDomain \"%s\" is not a domain",
                       self->zone.domain);
    self->services =
        follow(self, (informer_spec_t){&service_kind, .tag = TAG_SERVICES}, on_service);
    self->slices =
        follow(self, (informer_spec_t){&endpointslice_kind, .tag = TAG_SLICES}, on_slice);
    self->spaces =
        follow(self, (informer_spec_t){&namespace_kind, .tag = TAG_NAMESPACES}, on_namespace);
    self->config =
        follow(self,
               (informer_spec_t){&configmap_kind, .namespace_ = "kube-system",
                                 .field_selector = "metadata.name=kube-dns", .tag = TAG_CONFIG},
               on_config);
    self->settings = follow(self, network_follow_spec(TAG_SETTINGS), on_settings);
    self->lookups = dns_lookups_new(me, TAG_LOOKUPS, found, me);
    self->connections = dns_connections_new(me, TAG_CONNECTIONS, asked, me);
    snprintf(self->address, sizeof self->address, "%s",
             netlink_local_of(actor_arena(me), DNS_ADDRESS_LABEL));
    if (!*self->address) {
        close_socket(me, &self->udp);
        close_socket(me, &self->tcp);
    }
    open_sockets(me, self);
    actor_timer(me, TAG_HOLD, HOLD_MS);
    informers_start(&self->informers, me);
    return ERR_OK;
}

// The address stays for the next one; `troupe reset` removes it.
static void stop(actor_t *me) {
    dns_t *self = actor_state(me);
    vec_done(&self->work.debts);
    leave_socket(me, LEFT_UDP, &self->udp);
    leave_socket(me, LEFT_TCP, &self->tcp);
    close_socket(me, &self->addresses_fd);
    dns_connections_destroy(&self->connections);
    dns_lookups_destroy(&self->lookups);
    informers_done(&self->informers);
    dns_names_done(&self->zone.names);
    vec_done(&self->routes);
    free(self->resolv_conf);
}

const dns_args_t dns_args_default = {.cluster_domain = "cluster.local",
                                     .resolv_conf = "/etc/resolv.conf"};
const config_field_t dns_config[] = {
    {"clusterDomain", CONFIG_STRING, offsetof(dns_args_t, cluster_domain), 0, 0,
     "as that of the kubelet"},
    {"resolvConf", CONFIG_STRING, offsetof(dns_args_t, resolv_conf), 0, 0,
     "file that names the servers for all other names"},
    {NULL},
};

static const handler_t handlers[] = {
    {&api__watch_events__descriptor, on_message},
    {&api__reply__descriptor, on_message},
    {&actor__stream_end__descriptor, on_message},
    {&actor__failure__descriptor, on_message},
    {&node__network_check__descriptor, on_check, "kubelet test"},
    {NULL},
};

const actor_def_t dns_actor = {
    .role = "dns",
    .state_size = sizeof(dns_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .on_fd = on_fd,
    .stop = stop,
};
