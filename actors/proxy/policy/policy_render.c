#include "actors/proxy/policy/policy_render.h"
#include "actors/proxy/policy/policy_blocks.h"
#include "actors/shared/network/node_dns.h"
#include "runtime/api/suspect.h"

// Before the filter rules of iptables, and after the translation of services.
#define HOOK(name)  "type filter hook " name " priority -5;"
// The server sends the replies, so its address and port are their source.
#define SERVER_PORT "ct reply proto-src"
#define NODE_CHAIN  "to_node"

typedef struct {
    ip_family_t family;
    char digit;
    const char *word, *type, *client, *server, *hops;
} family_words_t;
static const family_words_t families[] = {{IP_V4, '4', "ip", "ipv4_addr", "ct original ip saddr",
                                           "ct reply ip saddr", "ip ttl"},
                                          {IP_V6, '6', "ip6", "ipv6_addr", "ct original ip6 saddr",
                                           "ct reply ip6 saddr", "ip6 hoplimit"}};
#define EACH_FAMILY(f) for (const family_words_t *f = families; f < families + 2; f++) // NOLINT

static const char *const direction_words[] = {[POLICY_INGRESS] = POLICY_INGRESS_CHAIN,
                                              [POLICY_EGRESS] = "egress"};

typedef enum {
    COST_RULES,
    COST_RANGES,
    COST_OBJECTS,
    COST_ELEMENTS,
    COST_STEPS,
    COSTS
} policy_limit_row_t;
static const share_limit_t limits[COSTS] = {
    [COST_RULES] = {.what = "rules of policies", .max = POLICY_RULES_MAX},
    [COST_RANGES] = {.what = "address ranges of policies", .max = POLICY_RANGES_MAX},
    [COST_OBJECTS] = {.what = "sets and chains of policies", .max = POLICY_OBJECTS_MAX},
    [COST_ELEMENTS] = {.what = "pods in sets of policies", .max = POLICY_ELEMENTS_MAX},
    [COST_STEPS] = {.what = "steps of work for policies", .max = POLICY_STEPS_MAX}};
enum { ITEM_STEPS = 20 }; // to read or print a range, a port, a peer or a jump
enum { SHORT_LIST = 8 };
enum { SET_OBJECTS = 4 }; // the kernel's time for sets grows with the square of their number

typedef struct {
    const policy_world_t *world;
    const policy_table_t *previous;
    policy_table_t *table;
    arena_t *scratch;
    policy_pods_t pods;
    policy_end_t dns, ingress;
    const Core__Node *own_node; // NULL: not known
    const char *only_namespace; // NULL: all
    const map_t *closed;        // names of namespaces; may be NULL
    bool is_trial;              // it stops at the first limit, and leaves the table incomplete
    uint64_t costs[COSTS];
    const network_policy_t *largest;
    uint64_t largest_steps;
    const char *set_aside;
} renderer_t;

static bool has_stopped(const renderer_t *r) {
    for (size_t i = 0; r->is_trial && i < COSTS; i++)
        if (r->costs[i] > limits[i].max) return true;
    return false;
}

static const char *protocol_word(const char *protocol) {
    return streq(protocol, "UDP") ? "udp" : streq(protocol, "SCTP") ? "sctp" : "tcp";
}

// ---- sets and chains ----------------------------------------------------------------------------
static int compare_texts(const void *a, const void *b) {
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static size_t count_lines(const text_t *text) {
    size_t lines = 0;
    for (size_t i = 0; i < text->len; i++) lines += text->at[i] == '\n';
    return lines;
}

// Each line is an element.
static void set_elements(renderer_t *r, policy_object_t *set, const text_t *lines) {
    char *rest = arena_strdup(&r->table->arena, text_str(lines));
    set->elements_len = count_lines(lines);
    set->elements = ARENA_ARRAY(&r->table->arena, const char *, set->elements_len + 1);
    for (size_t i = 0; i < set->elements_len; i++) set->elements[i] = strsep(&rest, "\n");
    qsort(set->elements, set->elements_len, sizeof *set->elements, compare_texts);
}

static void set_rules(renderer_t *r, policy_object_t *chain, const text_t *rules) {
    chain->rules = arena_strdup(&r->table->arena, text_str(rules));
    r->costs[COST_RULES] += count_lines(rules);
}

// Returns the object for `key` within its prefix. The caller fills it if it is new.
static policy_object_t *object_for(renderer_t *r, policy_object_kind_t kind, const char *prefix,
                                   const char *key, bool *ret_is_new) {
    char *whole CLEANUP(free_charp) = str_printf("%s %s", prefix, key);
    policy_object_t *object = map_get(&r->table->by_key, whole);
    *ret_is_new = !object;
    r->costs[COST_OBJECTS] += object ? 0 : kind == POLICY_OBJECT_SET ? SET_OBJECTS : 1;
    return object ? object : policy_table_add_keyed(r->table, r->previous, kind, prefix, whole);
}

// Returns the name of the chain with these rules.
static const char *shared_chain(renderer_t *r, const char *prefix, const text_t *rules) {
    bool is_new;
    policy_object_t *chain = object_for(r, POLICY_OBJECT_CHAIN, prefix, text_str(rules), &is_new);
    if (is_new) set_rules(r, chain, rules);
    return chain->name;
}

// ---- ports --------------------------------------------------------------------------------------
// The server of ingress traffic is a pod of this node; that of egress traffic may be any pod.
static const policy_object_t *named_port_set(renderer_t *r, policy_direction_t direction,
                                             policy_port_range_t port, const family_words_t *f) {
    const char *key =
        arena_printf(r->scratch, "%c %d %s %s", f->digit, direction, port.protocol, port.name);
    bool is_new;
    policy_object_t *set = object_for(r, POLICY_OBJECT_SET, "named", key, &is_new);
    if (!is_new) return set;
    text_t lines = TEXT_HEAP;
    for (size_t i = 0; i < (direction == POLICY_INGRESS ? r->pods.local.len : r->pods.all_len);
         i++) {
        const policy_address_t *address =
            direction == POLICY_INGRESS ? r->pods.local.at[i] : &r->pods.all[i];
        r->costs[COST_STEPS]++;
        if (address->family != f->family) continue;
        int number = policy_pods_port(&r->pods, address, port.name, port.protocol);
        if (number) text_addf(&lines, "%s . %d\n", address->text, number);
    }
    set->declaration = arena_printf(&r->table->arena, "type %s . inet_service;", f->type);
    set_elements(r, set, &lines);
    r->costs[COST_ELEMENTS] += set->elements_len;
    text_done(&lines);
    return set;
}

// Returns the statement for packets whose peer matches the rule.
static const char *ports_verdict(renderer_t *r, policy_direction_t direction,
                                 const policy_rule_t *rule) {
    text_t rules = {.arena = r->scratch};
    if (!rule->ports_len) return "accept";
    for (size_t i = 0; i < rule->ports_len && !has_stopped(r); i++) {
        policy_port_range_t port = policy_port_range(rule->ports[i]);
        const char *protocol = protocol_word(port.protocol);
        if (port.name) {
            EACH_FAMILY(f) {
                if (!r->pods.has_family[f->family]) continue;
                text_addf(&rules, "meta l4proto %s %s . " SERVER_PORT " @%s accept\n", protocol,
                          f->server, named_port_set(r, direction, port, f)->name);
            }
            continue;
        }
        text_addf(&rules, "meta l4proto %s " SERVER_PORT " %d", protocol, port.first);
        if (port.last > port.first) text_addf(&rules, "-%d", port.last);
        text_add(&rules, " accept\n");
    }
    // A packet may pass a shared chain once for each rule, so a long one counts each time.
    uint64_t before = r->costs[COST_RULES];
    const char *chain = shared_chain(r, "ports", &rules);
    if (rule->ports_len > SHORT_LIST) r->costs[COST_RULES] = before + count_lines(&rules);
    return arena_printf(r->scratch, "jump %s", chain);
}

// ---- peers --------------------------------------------------------------------------------------
// Returns a text that is equal for rules that select the same pods; "": the rule has no selectors.
static const char *selectors_key(renderer_t *r, const char *namespace_name,
                                 const policy_rule_t *rule) {
    text_t key = {.arena = r->scratch};
    for (size_t i = 0; i < rule->peers_len; i++) {
        const Networking__NetworkPolicyPeer *peer = rule->peers[i];
        if (peer->ipblock) continue;
        if (peer->namespaceselector)
            text_addf(&key, "[%s]", selector_text(r->scratch, peer->namespaceselector));
        else
            text_add(&key, namespace_name);
        text_addf(&key, "/%s;",
                  peer->podselector ? selector_text(r->scratch, peer->podselector) : "");
    }
    return text_str(&key);
}

// The addresses lie in one array that is sorted by their texts.
static int compare_places(const void *left, const void *right) {
    const policy_address_t *a = *(const policy_address_t *const *)left;
    const policy_address_t *b = *(const policy_address_t *const *)right;
    return (a > b) - (a < b);
}

static void remove_duplicates(policy_addresses_t *addresses) {
    size_t kept = 0;
    if (addresses->len) qsort(addresses->at, addresses->len, sizeof *addresses->at, compare_places);
    for (size_t i = 0; i < addresses->len; i++)
        if (!kept || addresses->at[kept - 1] != addresses->at[i])
            addresses->at[kept++] = addresses->at[i];
    addresses->len = kept;
}

static void fill_peers(renderer_t *r, policy_object_t *set, const char *namespace_name,
                       const policy_rule_t *rule, const family_words_t *f) {
    policy_addresses_t found = {0};
    for (size_t i = 0; i < rule->peers_len && !has_stopped(r); i++) {
        if (rule->peers[i]->ipblock) continue;
        r->costs[COST_STEPS] +=
            policy_pods_select(&r->pods, namespace_name, rule->peers[i], &found);
        if (found.len <= 2 * r->pods.all_len) continue;
        r->costs[COST_STEPS] += found.len;
        remove_duplicates(&found);
    }
    remove_duplicates(&found);
    set->declaration = arena_printf(&r->table->arena, "type %s;", f->type);
    set->elements = ARENA_ARRAY(&r->table->arena, const char *, found.len + 1);
    for (size_t i = 0; i < found.len; i++)
        if (found.at[i]->family == f->family)
            set->elements[set->elements_len++] = found.at[i]->text;
    r->costs[COST_ELEMENTS] += set->elements_len;
    vec_done(&found);
}

// Returns the set of the pods that the rule selects; NULL: it cannot select any.
static const policy_object_t *peers_set(renderer_t *r, const char *namespace_name,
                                        const policy_rule_t *rule, const family_words_t *f) {
    if (!r->pods.has_family[f->family]) return NULL;
    const char *key = selectors_key(r, namespace_name, rule);
    r->costs[COST_STEPS] += strlen(key);
    if (!*key) return NULL;
    bool is_new;
    policy_object_t *set = object_for(r, POLICY_OBJECT_SET, "peers",
                                      arena_printf(r->scratch, "%c %s", f->digit, key), &is_new);
    if (is_new) fill_peers(r, set, namespace_name, rule, f);
    return set;
}

// Other ranges get another set, so the elements of an interval set never change.
static const policy_object_t *blocks_set(renderer_t *r, const policy_rule_t *rule,
                                         const family_words_t *f) {
    text_t lines = {.arena = r->scratch};
    policy_blocks_print(r->scratch, rule, f->family, &lines);
    if (!lines.len) return NULL;
    bool is_new;
    policy_object_t *set = object_for(r, POLICY_OBJECT_SET, "blocks", lines.at, &is_new);
    if (!is_new) return set;
    set->declaration = arena_printf(&r->table->arena, "type %s; flags interval;", f->type);
    set_elements(r, set, &lines);
    r->costs[COST_RANGES] += set->elements_len;
    return set;
}

// ---- the built-in ingress -----------------------------------------------------------------------
// HAProxy connects from its node's address. So do clients of node ports, whose address the node has
// replaced. Only HAProxy's first packet leaves with 255 hops: a forwarded one has fewer (RFC 5082).
//
// Its connections to the pods of this node pass no forward hook, so they are judged here.
static void add_ingress_chain(renderer_t *r) {
    text_t rules = {.arena = r->scratch};
    const unsigned uid = r->world->ingress_uid;
    if (!uid) return;
    EACH_FAMILY(f) {
        if (r->world->nodes_len > 1 && !r->world->lacks_marks)
            text_addf(&rules, "meta skuid %u ct state new %s set 255\n", uid, f->hops);
        text_addf(&rules, "meta skuid %u %s vmap @" POLICY_INGRESS_CHAIN "%c\n", uid, f->server,
                  f->digit);
    }
    policy_object_t *chain = policy_table_add(r->table, POLICY_OBJECT_CHAIN, "from_ingress");
    chain->declaration = HOOK("output");
    set_rules(r, chain, &rules);
}

// A node's packets into a tunnel have the first address of its range.
static void add_node(const Core__Node *node, ip_family_t family, map_t *ips, arena_t *arena) {
    cidr_t range;
    for (size_t i = 0; node->status && i < node->status->n_addresses; i++) {
        ip_t ip = ip_parse(node->status->addresses[i]->address);
        if (ip.family == family && streq(or_empty(node->status->addresses[i]->type), "InternalIP"))
            map_put(ips, ip_print(arena, ip), ips);
    }
    for (size_t i = 0; node->spec && i < node->spec->n_podcidrs; i++)
        if (cidr_parse(node->spec->podcidrs[i], &range) && range.ip.family == family)
            map_put(ips, ip_print(arena, range.ip), ips);
}

static const policy_object_t *nodes_set(renderer_t *r, const family_words_t *f) {
    bool is_new;
    policy_object_t *set = object_for(r, POLICY_OBJECT_SET, "nodes", f->word, &is_new);
    if (!is_new) return set;
    CLEANUP(map_done) map_t ips = {0};
    text_t lines = {.arena = r->scratch};
    const char *ip;
    for (size_t i = 0; i < r->world->nodes_len; i++)
        add_node(r->world->nodes[i], f->family, &ips, r->scratch);
    for (size_t at = 0; map_next(&ips, &at, &ip, NULL);) text_addf(&lines, "%s\n", ip);
    set->declaration = arena_printf(&r->table->arena, "type %s;", f->type);
    set_elements(r, set, &lines);
    r->costs[COST_STEPS] += r->world->nodes_len;
    return set;
}

// Admits the HAProxy of other nodes. The forward hook sees one hop less.
static void add_ingress_rules(renderer_t *r, const char *verdict, text_t *rules) {
    EACH_FAMILY(f) {
        if (r->world->nodes_len < 2 || !r->pods.has_family[f->family]) continue;
        const char *nodes = nodes_set(r, f)->name;
        const char *mark =
            r->world->lacks_marks ? "" : arena_printf(r->scratch, "%s 254 ", f->hops);
        text_addf(rules, "%s @%s ct state established %s\n", f->client, nodes, verdict);
        text_addf(rules, "%s @%s %s%s\n", f->client, nodes, mark, verdict);
    }
}

// Admits this node's HAProxy. It connects from the pods' gateway, but a rule may also name it by
// the node's address. Of all packets in a policy's chain, only its own have a socket.
static void add_own_ingress_rule(renderer_t *r, const network_policy_t *policy,
                                 const policy_rule_t *rule, const char *verdict, text_t *rules) {
    if (r->world->ingress_uid &&
        policy_rule_names_ingress(r->scratch, policy, rule, r->ingress, r->own_node))
        text_addf(rules, "meta skuid != 0 %s\n", verdict);
}

// ---- policies -----------------------------------------------------------------------------------
static uint64_t count_items(const policy_rule_t *rule) {
    uint64_t items = 1 + rule->ports_len + rule->peers_len;
    for (size_t i = 0; i < rule->peers_len; i++)
        if (rule->peers[i]->ipblock) items += rule->peers[i]->ipblock->n_except;
    return items;
}

static void add_rule(renderer_t *r, const network_policy_t *policy, policy_direction_t direction,
                     const policy_rule_t *rule, text_t *rules) {
    const char *namespace_name = or_empty(object_meta_read(&policy->base)->namespace_);
    r->costs[COST_STEPS] += ITEM_STEPS * count_items(rule);
    const char *verdict = ports_verdict(r, direction, rule);
    if (!rule->peers_len) return text_addf(rules, "%s\n", verdict);
    EACH_FAMILY(f) {
        const policy_object_t *sets[] = {peers_set(r, namespace_name, rule, f),
                                         blocks_set(r, rule, f)};
        for (size_t i = 0; i < LENGTH_OF(sets); i++)
            if (sets[i])
                text_addf(rules, "%s @%s %s\n", direction == POLICY_INGRESS ? f->client : f->server,
                          sets[i]->name, verdict);
    }
    if (direction != POLICY_INGRESS) return;
    if (policy_rule_names(r->scratch, policy, rule, &r->ingress))
        add_ingress_rules(r, verdict, rules);
    add_own_ingress_rule(r, policy, rule, verdict, rules);
}

// The node's DNS server is no pod and has another port, so no ordinary rule matches it.
static void add_dns_rules(renderer_t *r, const network_policy_t *policy, text_t *rules) {
    static const char *const protocols[] = {"UDP", "TCP"};
    for (size_t i = 0; i < LENGTH_OF(r->world->dns_ips); i++) {
        policy_flow_t flow = {.to = r->dns, .port = NODE_DNS_ASKED_PORT};
        flow.to.ip = r->world->dns_ips[i];
        flow.to.pod_ip = policy_dns_pod_ip(r->own_node, flow.to.ip.family);
        for (size_t k = 0; k < LENGTH_OF(protocols) && flow.to.ip.family != IP_NONE; k++) {
            flow.protocol = protocols[k];
            if (policy_matching_rule(r->scratch, policy, POLICY_EGRESS, &flow) < 0) continue;
            text_addf(rules, "%s %s meta l4proto %s " SERVER_PORT " %d accept\n",
                      families[flow.to.ip.family == IP_V6].server, ip_print(r->scratch, flow.to.ip),
                      protocol_word(flow.protocol), NODE_DNS_PORT);
        }
    }
}

static const char *policy_chain(renderer_t *r, const network_policy_t *policy,
                                policy_direction_t direction) {
    const Meta__ObjectMeta *meta = object_meta_read(&policy->base);
    const char *namespace_name = or_empty(meta->namespace_);
    text_t rules = {.arena = r->scratch};
    size_t len = policy_rules_len(policy, direction);
    for (size_t i = 0; i < len && !has_stopped(r); i++) {
        policy_rule_t rule = policy_rule(policy, direction, i);
        add_rule(r, policy, direction, &rule, &rules);
    }
    if (direction == POLICY_EGRESS && !has_stopped(r)) add_dns_rules(r, policy, &rules);
    const char *key =
        arena_printf(r->scratch, "%d %s/%s", direction, namespace_name, or_empty(meta->name));
    bool is_new;
    policy_object_t *chain = object_for(r, POLICY_OBJECT_CHAIN, "policy", key, &is_new);
    set_rules(r, chain, &rules);
    return chain->name;
}

// The rules of a local address in one direction.
typedef struct {
    bool is_isolated;
    text_t jumps;
} policy_isolation_t;

// Isolates each local address that the policy selects, and gives it a jump to the policy's chain.
static void add_jumps(renderer_t *r, const network_policy_t *policy, policy_direction_t direction,
                      policy_isolation_t *isolations) {
    const char *namespace_name = or_empty(object_meta_read(&policy->base)->namespace_);
    if (r->only_namespace && !streq(r->only_namespace, namespace_name)) return;
    bool is_closed = r->closed && map_get(r->closed, namespace_name);
    uint64_t steps_before = r->costs[COST_STEPS];
    size_t match_steps = policy_pods_selector_steps(policy->spec->podselector);
    const selector_t *selector = NULL;
    const char *chain = NULL;
    for (size_t i = 0; i < r->pods.local.len; i++) {
        const policy_address_t *address = r->pods.local.at[i];
        if (!streq(address->namespace_name, namespace_name)) continue;
        if (is_closed && isolations[i].is_isolated) continue;
        if (!selector) selector = policy_selector(r->scratch, policy->spec->podselector);
        r->costs[COST_STEPS] += match_steps;
        if (!selector_matches(selector, &address->pod->base)) continue;
        isolations[i].is_isolated = true;
        if (is_closed) continue;
        if (!chain) chain = policy_chain(r, policy, direction);
        r->costs[COST_STEPS] += ITEM_STEPS;
        text_addf(&isolations[i].jumps, "jump %s\n", chain);
    }
    if (r->costs[COST_STEPS] - steps_before <= r->largest_steps) return;
    r->largest = policy;
    r->largest_steps = r->costs[COST_STEPS] - steps_before;
}

// A policy that is set aside may select any pod of its namespace, in both directions.
static void isolate_namespace(renderer_t *r, const suspect_t *policy,
                              policy_isolation_t *isolations) {
    const char *namespace_name = policy->namespace_;
    r->set_aside = arena_printf(&r->table->arena, "%s/%s", namespace_name, policy->name);
    if (r->only_namespace && !streq(r->only_namespace, namespace_name)) return;
    for (size_t i = 0; i < r->pods.local.len; i++)
        isolations[i].is_isolated |= streq(r->pods.local.at[i]->namespace_name, namespace_name);
}

// ---- the fixed part -----------------------------------------------------------------------------
static void add_fixed_set(renderer_t *r, policy_object_kind_t kind, const char *prefix,
                          const family_words_t *f, const char *declaration, const text_t *lines) {
    arena_t *arena = &r->table->arena;
    policy_object_t *set =
        policy_table_add(r->table, kind, arena_printf(arena, "%s%c", prefix, f->digit));
    set->declaration = arena_printf(arena, "type %s%s;", f->type, declaration);
    set_elements(r, set, lines);
}

// Adds the maps from the addresses of isolated pods to their chains.
static void add_isolated(renderer_t *r, policy_direction_t direction, policy_local_t *locals) {
    policy_isolation_t *isolations =
        ARENA_ARRAY(r->scratch, policy_isolation_t, r->pods.local.len + 1);
    for (size_t i = 0; i < r->world->policies_len && !has_stopped(r); i++) {
        const network_policy_t *policy = r->world->policies[i];
        SUSPECT_MARK(suspect_of("policy", &networkpolicy_kind, &policy->base));
        if (suspect_leave_out(suspect_mark.suspect))
            isolate_namespace(r, &suspect_mark.suspect, isolations);
        else if (policy_has_type(policy, direction))
            add_jumps(r, policy, direction, isolations);
    }
    EACH_FAMILY(f) {
        text_t lines = {.arena = r->scratch};
        for (size_t i = 0; i < r->pods.local.len; i++) {
            text_t *jumps = &isolations[i].jumps;
            if (!isolations[i].is_isolated || r->pods.local.at[i]->family != f->family) continue;
            locals[i].is_selected = true;
            text_add(jumps, "goto refuse\n");
            text_addf(&lines, "%s : jump %s\n", locals[i].ip, shared_chain(r, "pod", jumps));
            text_done(jumps);
        }
        add_fixed_set(r, POLICY_OBJECT_MAP, direction_words[direction], f, " : verdict", &lines);
    }
}

static void add_address_sets(renderer_t *r, const family_words_t *f) {
    text_t known = {.arena = r->scratch}, pairs = known, none = known;
    for (size_t i = 0; i < r->pods.local.len; i++) {
        const policy_address_t *address = r->pods.local.at[i];
        if (address->family != f->family) continue;
        text_addf(&known, "%s\n", address->text);
        text_addf(&pairs, "%s . %s\n", address->text, address->text);
    }
    add_fixed_set(r, POLICY_OBJECT_SET, "known", f, "", &known);
    add_fixed_set(r, POLICY_OBJECT_SET, "itself", f, arena_printf(r->scratch, " . %s", f->type),
                  &pairs);
    add_fixed_set(r, POLICY_OBJECT_SET, "refused", f,
                  arena_printf(r->scratch,
                               " . %s . inet_proto . inet_service; flags dynamic,timeout; "
                               "timeout %ds; size %d; counter",
                               f->type, POLICY_REFUSED_KEPT_S, POLICY_REFUSED_MAX),
                  &none);
}

// The address of the DNS server is one of the node, so its other ports would lead to the node's
// programs.
static void close_dns_address(const renderer_t *r, text_t *rules) {
    static const char *const protocols[] = {"tcp", "udp", "sctp"};
    for (size_t i = 0; i < LENGTH_OF(r->world->dns_ips); i++) {
        const ip_t ip = r->world->dns_ips[i];
        for (size_t k = 0; ip.family && k < LENGTH_OF(protocols); k++)
            text_addf(rules, "%s %s meta l4proto %s " SERVER_PORT " != { %d, %d } goto refuse\n",
                      families[ip.family == IP_V6].server, ip_print(r->scratch, ip), protocols[k],
                      NODE_DNS_ASKED_PORT, NODE_DNS_PORT);
    }
}

// `accept` ends only its own base chain, so each direction has one.
static void add_base_chain(renderer_t *r, const char *name, const char *hook,
                           policy_direction_t direction) {
    bool is_egress = direction == POLICY_EGRESS;
    const char *field = is_egress ? "saddr" : "daddr", *map = direction_words[direction];
    text_t rules = {.arena = r->scratch};
    text_add(&rules, "ct state related accept\n"
                     "icmpv6 type 135-136 ip6 hoplimit 255 accept\n"); // neighbour discovery
    if (streq(name, NODE_CHAIN)) close_dns_address(r, &rules);
    EACH_FAMILY(f) {
        if (r->world->bridge)
            text_addf(&rules, "%s \"%s\" %s %s != @known%c drop\n",
                      is_egress ? "iifname" : "oifname", r->world->bridge, f->word, field,
                      f->digit);
        text_addf(&rules, "%s . %s @itself%c accept\n", f->client, f->server, f->digit);
        text_addf(&rules, "%s vmap @%s%c\n", is_egress ? f->client : f->server, map, f->digit);
        // Such a packet has no connection, and matches only rules that allow all traffic.
        text_addf(&rules, "ct state invalid,untracked %s %s vmap @%s%c\n", f->word, field, map,
                  f->digit);
    }
    policy_object_t *chain = policy_table_add(r->table, POLICY_OBJECT_CHAIN, name);
    chain->declaration = hook;
    set_rules(r, chain, &rules);
}

// `update` ends its rule when the set is full, so `drop` is a rule of its own.
static void add_refuse_chain(renderer_t *r) {
    text_t rules = {.arena = r->scratch};
    EACH_FAMILY(f) {
        text_addf(&rules,
                  "meta l4proto { tcp, udp, sctp } update @refused%c "
                  "{ %s . %s . meta l4proto . " SERVER_PORT " }\n",
                  f->digit, f->client, f->server);
    }
    text_add(&rules, "drop\n");
    set_rules(r, policy_table_add(r->table, POLICY_OBJECT_CHAIN, "refuse"), &rules);
}

static void find_stand_ins(renderer_t *r) {
    const Core__Namespace *const *found = map_get(&r->pods.namespaces, "kube-system");
    const Core__Namespace *system = found ? *found : NULL;
    r->dns = (policy_end_t){.pod = policy_dns_pod(r->scratch), .namespace_ = system};
    r->ingress = (policy_end_t){.pod = policy_ingress_pod(r->scratch), .namespace_ = system};
    for (size_t i = 0; i < r->world->nodes_len; i++)
        if (streq(or_empty(object_meta_read(&r->world->nodes[i]->base)->name), r->world->node))
            r->own_node = r->world->nodes[i];
}

static policy_local_t *list_locals(renderer_t *r) {
    policy_local_t *locals = ARENA_ARRAY(&r->table->arena, policy_local_t, r->pods.local.len + 1);
    for (size_t i = 0; i < r->pods.local.len; i++) {
        const policy_address_t *address = r->pods.local.at[i];
        locals[i].ip = address->text;
        locals[i].pod = arena_printf(&r->table->arena, "%s/%s", address->namespace_name,
                                     or_empty(object_meta_read(&address->pod->base)->name));
    }
    return locals;
}

// ---- the table ----------------------------------------------------------------------------------
// The texts of the addresses are in the table's arena.
static void render_table(renderer_t *r, policy_rendered_t *ret_rendered) {
    arena_t scratch = {0};
    *ret_rendered = (policy_rendered_t){0};
    r->table = &ret_rendered->table;
    r->scratch = &scratch;
    policy_pods_init(&r->pods, r->world, &r->table->arena, &scratch);
    find_stand_ins(r);
    ret_rendered->locals = list_locals(r);
    ret_rendered->locals_len = r->pods.local.len;
    EACH_FAMILY(f) add_address_sets(r, f);
    add_refuse_chain(r);
    add_isolated(r, POLICY_INGRESS, ret_rendered->locals);
    add_isolated(r, POLICY_EGRESS, ret_rendered->locals);
    add_base_chain(r, "egress", HOOK("forward"), POLICY_EGRESS);
    add_base_chain(r, POLICY_INGRESS_CHAIN, HOOK("forward"), POLICY_INGRESS);
    add_base_chain(r, NODE_CHAIN, HOOK("input"), POLICY_EGRESS);
    add_ingress_chain(r);
    ret_rendered->steps = r->costs[COST_STEPS];
    ret_rendered->set_aside = r->set_aside;
    policy_pods_done(&r->pods);
    arena_done(&scratch);
    r->scratch = NULL;
}

// Renders one namespace into a table that is dropped, up to the first limit.
static share_item_t measure_namespace(const policy_pods_t *pods, const char *namespace_name,
                                      const network_policy_t **ret_largest) {
    arena_t scratch = {0};
    policy_table_t table = {0}, none = {0};
    renderer_t r = {.world = pods->world,
                    .previous = &none,
                    .table = &table,
                    .scratch = &scratch,
                    .pods = *pods,
                    .only_namespace = namespace_name,
                    .is_trial = true};
    r.pods.scratch = &scratch;
    find_stand_ins(&r);
    policy_local_t *locals = list_locals(&r);
    add_isolated(&r, POLICY_INGRESS, locals);
    add_isolated(&r, POLICY_EGRESS, locals);
    share_item_t item = {.namespace_name = namespace_name, .rank = (int64_t)r.costs[COST_STEPS]};
    memcpy(item.costs, r.costs, sizeof r.costs);
    *ret_largest = r.largest;
    policy_table_done(&table);
    arena_done(&scratch);
    return item;
}

typedef struct {
    share_item_t *items;
    const network_policy_t **largest; // each item's largest policy
    size_t len;
} policy_measures_t;

// The result is in the arena. Adds its work to `steps`.
static policy_measures_t measure_all(arena_t *arena, const policy_world_t *world, uint64_t *steps) {
    policy_pods_t pods;
    policy_pods_init(&pods, world, arena, arena);
    policy_measures_t m = {.items = ARENA_ARRAY(arena, share_item_t, pods.local.len + 1),
                           .largest =
                               ARENA_ARRAY(arena, const network_policy_t *, pods.local.len + 1)};
    map_t seen = {0};
    for (size_t i = 0; i < pods.local.len; i++) {
        const char *name = pods.local.at[i]->namespace_name;
        if (streq(name, "kube-system") || map_put(&seen, name, &seen)) continue;
        m.items[m.len] = measure_namespace(&pods, name, &m.largest[m.len]);
        *steps += m.items[m.len++].costs[COST_STEPS];
    }
    map_done(&seen);
    policy_pods_done(&pods);
    return m;
}

// Returns the namespaces above their shares, in the arena. The measures count a common list once
// for each namespace, so only the limits that a trial has exceeded are divided.
static policy_closed_t *find_closed(arena_t *arena, const policy_measures_t *m,
                                    const bool is_divided[COSTS], size_t *ret_len) {
    share_item_t *items = arena_dup(arena, m->items, (m->len + 1) * sizeof *items);
    policy_closed_t *closed = ARENA_ARRAY(arena, policy_closed_t, m->len + 1);
    for (size_t i = 0; i < m->len; i++)
        for (size_t k = 0; k < COSTS; k++)
            if (!is_divided[k] && items[i].costs[k] <= limits[k].max) items[i].costs[k] = 0;
    shares_divide(items, m->len, limits, COSTS);
    *ret_len = 0;
    for (size_t i = 0; i < m->len; i++)
        if (items[i].exceeded)
            closed[(*ret_len)++] =
                (policy_closed_t){.policy = m->largest[i], .limit = items[i].exceeded};
    return closed;
}

// Returns false if the trial has exceeded no further limit.
static bool add_exceeded(const renderer_t *trial, bool is_divided[COSTS]) {
    bool has_new = false;
    for (size_t k = 0; k < COSTS; k++)
        if (!is_divided[k] && trial->costs[k] > limits[k].max) is_divided[k] = has_new = true;
    return has_new;
}

// Namespaces share sets and chains, so only a trial with all open ones shows whether they fit.
void policy_render(const policy_world_t *world, const policy_table_t *previous,
                   policy_rendered_t *ret_rendered) {
    renderer_t r = {.world = world, .previous = previous, .is_trial = true};
    render_table(&r, ret_rendered);
    if (!has_stopped(&r)) return;
    CLEANUP(arena_done) arena_t arena = {0};
    uint64_t steps = ret_rendered->steps;
    const policy_measures_t measures = measure_all(&arena, world, &steps);
    bool is_divided[COSTS] = {0};
    size_t len = 0;
    (void)find_closed(&arena, &measures, is_divided, &len);
    bool divides = !len; // those that exceed a limit alone go first
    const policy_closed_t *closed = NULL;
    do {
        policy_table_done(&ret_rendered->table);
        bool is_trial = !divides || add_exceeded(&r, is_divided);
        divides = true;
        // What kube-system needs is not divided, so the last table may exceed a limit.
        for (size_t k = 0; !is_trial && k < COSTS; k++) is_divided[k] = true;
        closed = find_closed(&arena, &measures, is_divided, &len);
        map_t names = {0};
        for (size_t i = 0; i < len; i++)
            map_put(&names, or_empty(object_meta_read(&closed[i].policy->base)->namespace_),
                    &names);
        r = (renderer_t){
            .world = world, .previous = previous, .closed = &names, .is_trial = is_trial};
        render_table(&r, ret_rendered);
        r.closed = NULL;
        map_done(&names);
        steps += ret_rendered->steps;
    } while (has_stopped(&r));
    ret_rendered->closed = arena_dup(&ret_rendered->table.arena, closed, len * sizeof *closed);
    ret_rendered->closed_len = len;
    ret_rendered->steps = steps;
}
