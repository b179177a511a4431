// Random pods and policies, judged three times: by a plain model, by the functions behind
// `troupectl explain-traffic`, and by the kernel with the rendered table.
//
// The kernel forwards packets between two TUN devices in a network namespace of the test. Each
// world changes several times, and only the difference is applied.
#include "actors/proxy/policy/policy_render.h"
#include "runtime/base/rng.h"
#include "runtime/linux/program.h"
#include "tests/support/build.h"
#include "tests/support/seeds.h"
#include <criterion/criterion.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <netinet/in.h>
#include <poll.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum { NAMESPACES = 3, PODS = 12, HOSTS = 16, POLICIES = 6, LIST_MAX = 2, KEYS = 2, VALUES = 2 };
enum { FIRST_PORT = 80, PORTS = 4, CHANGES = 6, FLOWS = 500, NO_NAMED_PORT = -1 };
static const char *const protocols[] = {"TCP", "UDP", "SCTP"};

// ---- the model ----------------------------------------------------------------------------------
// An address is a number: SUBNET * HOSTS + HOST. Subnet 0 is this node's, 1 and 2 are others.
enum { ADDRESSES = 3 * HOSTS };
typedef struct {
    int of[KEYS]; // 0: no such label
} model_labels_t;
typedef enum { ANY, EQUALS, IN, NOT_IN, EXISTS, ABSENT, OPERATORS } model_operator_t;
typedef struct {
    model_operator_t operators[KEYS];
    int values[KEYS];
} model_selector_t;
typedef struct {
    int first, len; // a power of two; 0: none
} model_range_t;
typedef enum { BY_POD, BY_NAMESPACE, BY_BOTH, BY_BLOCK, PEER_KINDS } model_peer_kind_t;
typedef struct {
    model_peer_kind_t kind;
    model_selector_t pods, namespaces;
    bool is_v6;
    model_range_t block, holes[LIST_MAX];
} model_peer_t;
typedef enum { ALL_PORTS, NUMBER, RANGE, NAMED, PORT_KINDS } model_port_kind_t;
typedef struct {
    model_port_kind_t kind;
    int protocol, first, last;
} model_port_t;
typedef struct {
    int peers_len, ports_len;
    model_peer_t peers[LIST_MAX];
    model_port_t ports[LIST_MAX];
} model_rule_t;
typedef struct {
    bool exists, has_type[POLICY_DIRECTIONS];
    int namespace_, rules_len[POLICY_DIRECTIONS];
    model_selector_t selector;
    model_rule_t rules[POLICY_DIRECTIONS][LIST_MAX];
} model_policy_t;
typedef struct {
    int namespace_, address, named_port, named_protocol;
    bool has_ended, is_on_host;
    model_labels_t labels;
} model_pod_t;
typedef struct {
    model_labels_t namespaces[NAMESPACES];
    model_pod_t pods[PODS];
    model_policy_t policies[POLICIES];
} model_world_t;
typedef struct {
    int from, to, protocol, port;
    bool is_v6;
} model_flow_t;

static bool is_local(int address) { return address < HOSTS; }
static bool is_within(model_range_t r, int at) { return r.first <= at && at < r.first + r.len; }

static const model_pod_t *pod_at(const model_world_t *m, int address) {
    for (const model_pod_t *pod = m->pods; pod < m->pods + PODS; pod++)
        if (pod->address == address && !pod->has_ended && !pod->is_on_host) return pod;
    return NULL;
}

static bool selects(const model_selector_t *s, const model_labels_t *labels) {
    for (int key = 0; key < KEYS; key++) {
        bool is_equal = labels->of[key] == s->values[key], exists = labels->of[key];
        const bool holds[] = {true, is_equal, is_equal, !is_equal, exists, !exists};
        if (!holds[s->operators[key]]) return false;
    }
    return true;
}

static bool has_peer(const model_world_t *m, int namespace_, const model_peer_t *peer, int address,
                     bool is_v6) {
    const model_pod_t *pod = pod_at(m, address);
    if (peer->kind == BY_BLOCK)
        return peer->is_v6 == is_v6 && is_within(peer->block, address) &&
               !is_within(peer->holes[0], address) && !is_within(peer->holes[1], address);
    if (!pod || (peer->kind != BY_NAMESPACE && !selects(&peer->pods, &pod->labels))) return false;
    return peer->kind == BY_POD ? pod->namespace_ == namespace_
                                : selects(&peer->namespaces, &m->namespaces[pod->namespace_]);
}

static bool has_port(const model_world_t *m, const model_port_t *port, const model_flow_t *flow) {
    const model_pod_t *server = pod_at(m, flow->to);
    if (port->protocol != flow->protocol) return false;
    if (port->kind == NAMED)
        return server && server->named_protocol == flow->protocol &&
               server->named_port == flow->port;
    return port->kind == ALL_PORTS || (port->first <= flow->port && flow->port <= port->last);
}

static bool model_allows(const model_world_t *m, policy_direction_t direction,
                         const model_flow_t *flow) {
    const model_pod_t *pod = pod_at(m, direction == POLICY_INGRESS ? flow->to : flow->from);
    int other = direction == POLICY_INGRESS ? flow->from : flow->to;
    bool is_isolated = false;
    for (const model_policy_t *p = m->policies; pod && p < m->policies + POLICIES; p++) {
        if (!p->exists || !p->has_type[direction] || p->namespace_ != pod->namespace_ ||
            !selects(&p->selector, &pod->labels))
            continue;
        is_isolated = true;
        for (int i = 0; i < p->rules_len[direction]; i++) {
            const model_rule_t *rule = &p->rules[direction][i];
            bool is_peer = !rule->peers_len, is_port = !rule->ports_len;
            for (int k = 0; k < rule->peers_len; k++)
                is_peer |= has_peer(m, p->namespace_, &rule->peers[k], other, flow->is_v6);
            for (int k = 0; k < rule->ports_len; k++) is_port |= has_port(m, &rule->ports[k], flow);
            if (is_peer && is_port) return true;
        }
    }
    return !is_isolated;
}

// A node judges only its own pods, and closes those of its addresses that no pod has.
static bool node_forwards(const model_world_t *m, const model_flow_t *flow) {
    if (is_local(flow->from) && !(pod_at(m, flow->from) && model_allows(m, POLICY_EGRESS, flow)))
        return false;
    return !is_local(flow->to) || (pod_at(m, flow->to) && model_allows(m, POLICY_INGRESS, flow));
}

// ---- random worlds ------------------------------------------------------------------------------
static int draw(rng_t *rng, int bound) { return (int)rng_below(rng, (uint64_t)bound); }

static void draw_labels(rng_t *rng, model_labels_t *labels) {
    for (int key = 0; key < KEYS; key++) labels->of[key] = draw(rng, VALUES + 1);
}

static void draw_selector(rng_t *rng, model_selector_t *s) {
    for (int key = 0; key < KEYS; key++) {
        s->operators[key] = draw(rng, 2) ? ANY : (model_operator_t)draw(rng, OPERATORS);
        s->values[key] = 1 + draw(rng, VALUES);
    }
}

// Returns a range that is smaller than `outer`, and lies inside of it.
static model_range_t draw_range(rng_t *rng, model_range_t outer) {
    int len = outer.len >> (1 + draw(rng, 3));
    return (model_range_t){outer.first + (len ? len * draw(rng, outer.len / len) : 0), len};
}

static void draw_rule(rng_t *rng, model_rule_t *rule) {
    *rule = (model_rule_t){draw(rng, LIST_MAX + 1), draw(rng, LIST_MAX + 1)};
    for (int i = 0; i < LIST_MAX; i++) {
        model_peer_t *peer = &rule->peers[i];
        peer->kind = (model_peer_kind_t)draw(rng, PEER_KINDS);
        draw_selector(rng, &peer->pods);
        draw_selector(rng, &peer->namespaces);
        peer->is_v6 = draw(rng, 2);
        peer->block = draw_range(rng, (model_range_t){0, 4 * HOSTS});
        for (int k = draw(rng, LIST_MAX + 1); k--;) peer->holes[k] = draw_range(rng, peer->block);
        model_port_t *port = &rule->ports[i];
        port->kind = (model_port_kind_t)draw(rng, PORT_KINDS);
        port->protocol = draw(rng, LENGTH_OF(protocols));
        port->first = port->last = FIRST_PORT + draw(rng, PORTS);
        if (port->kind == RANGE) port->last += draw(rng, 3);
    }
}

static void draw_policy(rng_t *rng, model_policy_t *p) {
    int types = 1 + draw(rng, 3);
    p->exists = draw(rng, 4);
    p->namespace_ = draw(rng, NAMESPACES);
    draw_selector(rng, &p->selector);
    for (int direction = 0; direction < POLICY_DIRECTIONS; direction++) {
        p->has_type[direction] = types >> direction & 1;
        p->rules_len[direction] = draw(rng, LIST_MAX + 1);
        for (int i = 0; i < LIST_MAX; i++) draw_rule(rng, &p->rules[direction][i]);
    }
}

static void draw_pod(rng_t *rng, model_world_t *m, model_pod_t *pod) {
    int address;
    pod->has_ended = true;
    do address = draw(rng, 2 * HOSTS);
    while (pod_at(m, address));
    pod->address = address;
    pod->namespace_ = draw(rng, NAMESPACES);
    pod->named_port = draw(rng, 4) ? FIRST_PORT + draw(rng, PORTS) : NO_NAMED_PORT;
    pod->named_protocol = draw(rng, LENGTH_OF(protocols));
    pod->has_ended = !draw(rng, 12);
    pod->is_on_host = !draw(rng, 12);
    draw_labels(rng, &pod->labels);
}

static void draw_world(rng_t *rng, model_world_t *m, double share) {
    for (int i = 0; i < NAMESPACES; i++)
        if (rng_chance(rng, share)) draw_labels(rng, &m->namespaces[i]);
    for (int i = 0; i < PODS; i++)
        if (rng_chance(rng, share)) draw_pod(rng, m, &m->pods[i]);
    for (int i = 0; i < POLICIES; i++)
        if (rng_chance(rng, share)) draw_policy(rng, &m->policies[i]);
}

static model_flow_t draw_flow(rng_t *rng, const model_world_t *m) {
    int ends[2] = {0};
    while (ends[0] == ends[1])
        for (int i = 0; i < 2; i++)
            ends[i] = draw(rng, 5) ? m->pods[draw(rng, PODS)].address : draw(rng, ADDRESSES);
    model_flow_t flow = {ends[0], ends[1], draw(rng, LENGTH_OF(protocols))};
    flow.port = FIRST_PORT + draw(rng, PORTS);
    flow.is_v6 = draw(rng, 2);
    return flow;
}

// ---- the model as API objects -------------------------------------------------------------------
static arena_t arena;
#define TEXT(...)        arena_printf(&arena, __VA_ARGS__)
#define SET(object, ...) build_into(&arena, object, TEXT(__VA_ARGS__))

static ip_t ip_of(int address, bool is_v6) {
    return ip_add(ip_parse(is_v6 ? "fd00::" : "10.244.0.0"), (uint64_t)address);
}

static const char *range_text(model_range_t range, bool is_v6) {
    int bits = (is_v6 ? 128 : 32) - __builtin_ctz((unsigned)range.len);
    return cidr_print(&arena, (cidr_t){ip_of(range.first, is_v6), bits});
}

static void set_labels(void *object, const model_labels_t *labels) {
    for (int key = 0; key < KEYS; key++)
        if (labels->of[key]) SET(object, "metadata.labels[k%d]=v%d", key, labels->of[key]);
}

static Meta__LabelSelector *selector_of(const model_selector_t *s) {
    static const char *const words[] = {NULL, NULL, "In", "NotIn", "Exists", "DoesNotExist"};
    Meta__LabelSelector *selector = msg_new(&arena, &meta__label_selector__descriptor);
    for (int key = 0; key < KEYS; key++) {
        const char *at = TEXT("matchExpressions[%zu]", selector->n_matchexpressions);
        model_operator_t op = s->operators[key];
        if (op == EQUALS) SET(selector, "matchLabels[k%d]=v%d", key, s->values[key]);
        if (words[op]) SET(selector, "%s.key=k%d; %s.operator=%s", at, key, at, words[op]);
        if (op == IN || op == NOT_IN) SET(selector, "%s.values[0]=v%d", at, s->values[key]);
    }
    return selector;
}

static Networking__NetworkPolicyPeer **peers_of(const model_rule_t *rule) {
    Networking__NetworkPolicyPeer **all =
        ARENA_ARRAY(&arena, Networking__NetworkPolicyPeer *, LIST_MAX);
    for (int i = 0; i < rule->peers_len; i++) {
        const model_peer_t *p = &rule->peers[i];
        all[i] = msg_new(&arena, &networking__network_policy_peer__descriptor);
        if (p->kind == BY_POD || p->kind == BY_BOTH) all[i]->podselector = selector_of(&p->pods);
        if (p->kind == BY_NAMESPACE || p->kind == BY_BOTH)
            all[i]->namespaceselector = selector_of(&p->namespaces);
        if (p->kind != BY_BLOCK) continue;
        SET(all[i], "ipBlock.cidr=%s", range_text(p->block, p->is_v6));
        for (int k = 0; k < LIST_MAX; k++)
            if (p->holes[k].len)
                SET(all[i], "ipBlock.except[%zu]=%s", all[i]->ipblock->n_except,
                    range_text(p->holes[k], p->is_v6));
    }
    return all;
}

static Networking__NetworkPolicyPort **ports_of(const model_rule_t *rule) {
    Networking__NetworkPolicyPort **all =
        ARENA_ARRAY(&arena, Networking__NetworkPolicyPort *, LIST_MAX);
    for (int i = 0; i < rule->ports_len; i++) {
        const model_port_t *p = &rule->ports[i];
        all[i] = build(&arena, &networking__network_policy_port__descriptor,
                       TEXT("protocol=%s", protocols[p->protocol]));
        if (p->kind == NAMED) SET(all[i], "port=main");
        if (p->kind == NUMBER || p->kind == RANGE) SET(all[i], "port=%d", p->first);
        if (p->kind == RANGE) SET(all[i], "endPort=%d", p->last);
    }
    return all;
}

static const network_policy_t *policy_of(const model_policy_t *p, int number) {
    network_policy_t *policy =
        build(&arena, &networking__network_policy__descriptor,
              TEXT("metadata.name=p%d; metadata.namespace=n%d", number, p->namespace_));
    Networking__NetworkPolicySpec *spec = policy->spec =
        msg_new(&arena, &networking__network_policy_spec__descriptor);
    spec->podselector = selector_of(&p->selector);
    if (p->has_type[POLICY_INGRESS]) SET(spec, "policyTypes[0]=Ingress");
    if (p->has_type[POLICY_EGRESS]) SET(spec, "policyTypes[%zu]=Egress", spec->n_policytypes);
    for (int i = 0; i < p->rules_len[POLICY_INGRESS]; i++) {
        const model_rule_t *rule = &p->rules[POLICY_INGRESS][i];
        SET(spec, "ingress[%d].ports[0].port=1", i); // makes the rule
        spec->ingress[i]->from = peers_of(rule), spec->ingress[i]->n_from = rule->peers_len;
        spec->ingress[i]->ports = ports_of(rule), spec->ingress[i]->n_ports = rule->ports_len;
    }
    for (int i = 0; i < p->rules_len[POLICY_EGRESS]; i++) {
        const model_rule_t *rule = &p->rules[POLICY_EGRESS][i];
        SET(spec, "egress[%d].ports[0].port=1", i);
        spec->egress[i]->to = peers_of(rule), spec->egress[i]->n_to = rule->peers_len;
        spec->egress[i]->ports = ports_of(rule), spec->egress[i]->n_ports = rule->ports_len;
    }
    return policy;
}

static const Core__Pod *pod_of(const model_pod_t *p, int number) {
    Core__Pod *pod = build(&arena, &core__pod__descriptor, TEXT("metadata.name=p%d", number));
    SET(pod, "metadata.namespace=n%d; spec.nodeName=%s; spec.hostNetwork=%s; status.phase=%s",
        p->namespace_, is_local(p->address) ? "here" : "there", p->is_on_host ? "true" : "false",
        p->has_ended ? "Succeeded" : "Running");
    for (int i = 0; i < 2; i++)
        SET(pod, "status.podIPs[%d].ip=%s", i, ip_print(&arena, ip_of(p->address, i)));
    set_labels(pod, &p->labels);
    if (p->named_port == NO_NAMED_PORT) return pod;
    SET(pod, "spec.containers[0].ports[0].name=main");
    SET(pod->spec->containers[0]->ports[0], "containerPort=%d; protocol=%s", p->named_port,
        protocols[p->named_protocol]);
    return pod;
}

static policy_world_t world_of(const model_world_t *m) {
    const Core__Namespace **namespaces = ARENA_ARRAY(&arena, const Core__Namespace *, NAMESPACES);
    const Core__Pod **pods = ARENA_ARRAY(&arena, const Core__Pod *, PODS);
    const network_policy_t **policies = ARENA_ARRAY(&arena, const network_policy_t *, POLICIES);
    size_t len = 0;
    for (int i = 0; i < NAMESPACES; i++) {
        void *object = build(&arena, &core__namespace__descriptor, TEXT("metadata.name=n%d", i));
        set_labels(object, &m->namespaces[i]);
        namespaces[i] = object;
    }
    for (int i = 0; i < PODS; i++) pods[i] = pod_of(&m->pods[i], i);
    for (int i = 0; i < POLICIES; i++)
        if (m->policies[i].exists) policies[len++] = policy_of(&m->policies[i], i);
    return (policy_world_t){"here", "pods", {{0}},      policies,  len,
                            pods,   PODS,   namespaces, NAMESPACES};
}

static policy_end_t end_of(const model_world_t *m, const policy_world_t *world, int address,
                           bool is_v6) {
    const model_pod_t *pod = pod_at(m, address);
    return (policy_end_t){ip_of(address, is_v6), pod ? world->pods[pod - m->pods] : NULL,
                          pod ? world->namespaces[pod->namespace_] : NULL};
}

static bool helpers_allow(const model_world_t *m, const policy_world_t *world,
                          policy_direction_t direction, const model_flow_t *f) {
    policy_flow_t flow = {end_of(m, world, f->from, f->is_v6), end_of(m, world, f->to, f->is_v6),
                          protocols[f->protocol], f->port};
    const Core__Pod *pod = direction == POLICY_INGRESS ? flow.to.pod : flow.from.pod;
    bool is_isolated = false;
    for (size_t i = 0; i < world->policies_len; i++) {
        if (!policy_selects(&arena, world->policies[i], direction, pod)) continue;
        if (policy_matching_rule(&arena, world->policies[i], direction, &flow) >= 0) return true;
        is_isolated = true;
    }
    return !is_isolated;
}

// ---- the kernel ---------------------------------------------------------------------------------
static int devices[2]; // by is_local

static void run(const char *const *argv, const char *input) {
    text_t in = {.arena = &arena}, errors = in;
    text_add(&in, input);
    cr_assert_eq(program_run(argv, &in, NULL, &errors), 0, "%s: %s", argv[0], text_str(&errors));
}

static void open_network(void) {
    if (unshare(CLONE_NEWNET)) cr_skip_test("needs root");
    for (int i = 0; i < 2; i++) {
        struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI};
        snprintf(request.ifr_name, IFNAMSIZ, "%s", i ? "pods" : "others");
        devices[i] = open("/dev/net/tun", O_RDWR | O_CLOEXEC);
        cr_assert(devices[i] >= 0 && !ioctl(devices[i], TUNSETIFF, &request), "no TUN device");
    }
    run((const char *const[]){"sh", "-e", NULL},
        "cd /proc/sys/net; PATH=$PATH:/usr/sbin:/sbin\n"
        "echo 1 | tee ipv4/ip_forward ipv6/conf/all/forwarding\n"
        "echo 0 | tee ipv4/conf/*/rp_filter netfilter/nf_conntrack_checksum\n"
        "for device in pods others; do tc qdisc replace dev $device root noqueue; done\n"
        "for device in lo pods others; do ip link set $device up; done\n"
        "ip route add 10.244.0.0/28 dev pods; ip route add 10.244.0.0/24 dev others\n"
        "ip route add fd00::/124 dev pods; ip route add fd00::/120 dev others\n");
}

static void put16(uint8_t *at, size_t value) { at[0] = value >> 8, at[1] = value & 0xff; }

// Writes the first packet of a connection, or the reply to it. Returns its length.
static size_t make_packet(const model_flow_t *flow, int client_port, bool is_reply,
                          uint8_t *packet) {
    static const uint8_t numbers[] = {IPPROTO_TCP, IPPROTO_UDP, IPPROTO_SCTP};
    size_t header = flow->is_v6 ? 40 : 20, len = header + 32, size = flow->is_v6 ? 16 : 4;
    uint8_t *body = packet + header;
    memset(packet, 0, len);
    memcpy(body - 2 * size, ip_of(is_reply ? flow->to : flow->from, flow->is_v6).at, size);
    memcpy(body - size, ip_of(is_reply ? flow->from : flow->to, flow->is_v6).at, size);
    put16(body + (is_reply ? 2 : 0), client_port);
    put16(body + (is_reply ? 0 : 2), flow->port);
    if (flow->protocol == 0) // SYN, or SYN and ACK
        body[11] = is_reply, body[12] = 8 << 4, body[13] = is_reply ? 0x12 : 0x02, body[14] = 1;
    if (flow->protocol == 1) put16(body + 4, 32);
    if (flow->protocol == 2) // INIT, or INIT ACK with the tag of the INIT
        body[7] = is_reply, body[12] = 1 + is_reply, body[15] = 20, body[19] = 1;
    if (flow->is_v6) {
        packet[0] = 0x60, packet[5] = 32, packet[6] = numbers[flow->protocol], packet[7] = 64;
        return len;
    }
    packet[0] = 0x45, packet[3] = len, packet[8] = 64, packet[9] = numbers[flow->protocol];
    size_t sum = 0;
    for (size_t i = 0; i < header; i += 2) sum += packet[i] << 8 | packet[i + 1];
    while (sum >> 16) sum = (sum & 0xffff) + (sum >> 16);
    put16(packet + 10, ~sum & 0xffff);
    return len;
}

// The kernel forwards a packet within the call that writes it, because the devices have no queue.
// A queue may be emptied later by another core, which is sending one of the kernel's own packets.
static bool kernel_forwards(const model_flow_t *flow, int client_port, bool is_reply) {
    uint8_t sent[128], got[2048];
    size_t len = make_packet(flow, client_port, is_reply, sent);
    int in = devices[is_local(is_reply ? flow->to : flow->from)];
    struct pollfd out = {devices[is_local(is_reply ? flow->from : flow->to)], POLLIN};
    bool has_arrived = false;
    cr_assert_eq(write(in, sent, len), (ssize_t)len);
    while (poll(&out, 1, 0) > 0)
        has_arrived |= read(out.fd, got, sizeof got) == (ssize_t)len &&
                       !memcmp(got + len - 32, sent + len - 32, 32);
    return has_arrived;
}

static void apply(const policy_world_t *world, policy_table_t *applied) {
    policy_rendered_t rendered;
    text_t input = {.arena = &arena};
    policy_render(world, applied, &rendered);
    policy_table_print_change(applied, &rendered.table, &input);
    run((const char *const[]){"nft", "-f", "-", NULL}, text_str(&input));
    policy_table_done(applied);
    *applied = rendered.table;
}

// ---- tests --------------------------------------------------------------------------------------
static const char *flow_text(uint64_t seed, int change, const model_flow_t *flow) {
    return TEXT("seed %llu, change %d: %s -> %s port %d/%s", (unsigned long long)seed, change,
                ip_print(&arena, ip_of(flow->from, flow->is_v6)),
                ip_print(&arena, ip_of(flow->to, flow->is_v6)), flow->port,
                protocols[flow->protocol]);
}

static void compare(uint64_t seed, bool uses_kernel, size_t counts[static 2]) {
    static int sent;
    model_world_t m = {0};
    policy_table_t applied = {0};
    rng_t rng;
    rng_init(&rng, seed);
    for (int change = 0; change < CHANGES; change++) {
        draw_world(&rng, &m, change ? 0.2 : 1);
        policy_world_t world = world_of(&m);
        if (uses_kernel) apply(&world, &applied);
        for (int i = 0; i < FLOWS; i++) {
            model_flow_t flow = draw_flow(&rng, &m);
            bool is_wanted = node_forwards(&m, &flow), is_right = true;
            int port = 1024 + sent++ % 64000;
            counts[is_wanted]++;
            for (policy_direction_t d = 0; d < POLICY_DIRECTIONS && !uses_kernel; d++)
                is_right &= helpers_allow(&m, &world, d, &flow) == model_allows(&m, d, &flow);
            if (uses_kernel)
                is_right = kernel_forwards(&flow, port, false) == is_wanted &&
                           (!is_wanted || kernel_forwards(&flow, port, true));
            if (!is_right)
                cr_assert_fail("%s; the model %s it", flow_text(seed, change, &flow),
                               is_wanted ? "forwards" : "drops");
        }
        arena_done(&arena);
    }
    policy_table_done(&applied);
}

static void compare_seeds(bool uses_kernel) {
    size_t counts[2] = {0};
    for (uint64_t seed = seed_first(1), n = seeds_count(12); n--; seed++)
        compare(seed, uses_kernel, counts);
    cr_expect(counts[0] > counts[1] / 20 && counts[1] > counts[0] / 20,
              "the worlds are one-sided: %zu flows dropped, %zu forwarded", counts[0], counts[1]);
}

Test(policy_model, the_helpers_of_explain_traffic_agree_with_it)
{ compare_seeds(false); }

Test(policy_model, the_kernel_agrees_with_it_on_requests_and_replies)
{
    open_network();
    compare_seeds(true);
}
