#include "actors/machine/compare/service_rules.h"
#include "actors/machine/compare/nft_listing.h"
#include "actors/proxy/host_ports.h"
#include "actors/proxy/saved.h"
#include "runtime/base/str_list.h"
#include "runtime/format/ip.h"

const char *service_rules_key(arena_t *arena, const char *ip, const char *port,
                              const char *protocol, bool is_ipv6) {
    if (!ip)
        return arena_printf(arena, "%snode port %s/%s", is_ipv6 ? "IPv6 " : "", port, protocol);
    ip = ip_print(arena, ip_parse(arena_strndup(arena, ip, strcspn(ip, "/"))));
    return arena_printf(arena, is_ipv6 ? "[%s]:%s/%s" : "%s:%s/%s", ip, port, protocol);
}

const char *service_rules_host_key(arena_t *arena, const char *port, const char *protocol) {
    return arena_printf(arena, HOST_PORT_FACT "%s/%s", port, protocol);
}

// Returns the word after `name`; NULL: there is none.
static const char *word_after(nft_words_t words, const char *name) {
    for (size_t i = 0; i < words.len; i++)
        if (streq(words.at[i], name)) return words.at[i + 1];
    return NULL;
}

// ---- iptables -----------------------------------------------------------------------------------
typedef struct saved_rule {
    nft_words_t words;
    struct saved_rule *next; // in its chain; the order does not matter here
} saved_rule_t;

typedef struct {
    state_facts_t *facts;
    bool is_ipv6;
    map_t chains; // of one table: name -> saved_rule_t
} saved_table_t;

// Comments have the names of users' objects, which must not be read as options.
static void cut_comment(char *line) {
    char *start = strchr(line, '"'), *end = strrchr(line, '"');
    if (start) memset(start, ' ', (size_t)(end - start) + 1);
}

// `seen` has the chains that were followed for this key, which also ends any circle.
static void follow_rule(const saved_table_t *table, const char *key, nft_words_t rule,
                        const char *prefix, map_t *seen) {
    static const char *const verdicts[][2] = {{"REJECT", "rejected"},
                                              {"DROP", "dropped"},
                                              {"ACCEPT", "accepted"},
                                              {"RETURN", "not rejected"}};
    arena_t *arena = table->facts->arena;
    const char *target = or_empty(word_after(rule, "-j")), *item = NULL;
    if (streq(target, "KUBE-MARK-MASQ")) return;
    for (size_t i = 0; i < LENGTH_OF(verdicts); i++)
        if (streq(target, verdicts[i][0])) item = verdicts[i][1];
    const char *source = or_empty(word_after(rule, "-s")); // iptables-save leaves "/0" out
    if (*source && !has_suffix(source, "/0")) item = arena_printf(arena, "from %s", source);
    if (word_after(rule, "--seconds"))
        item = arena_printf(arena, "affinity of %s s", word_after(rule, "--seconds"));
    if (streq(target, "DNAT"))
        item = arena_printf(arena, "%s%s", prefix, or_empty(word_after(rule, "--to-destination")));
    if (item) state_facts_add(table->facts, FACTS_SERVICES, key, item);
    if (has_prefix(target, "KUBE-SVL-")) prefix = "local ";
    if (map_put(seen, arena_printf(arena, "%s%s", prefix, target), seen)) return;
    for (const saved_rule_t *r = map_get(&table->chains, target); r; r = r->next)
        follow_rule(table, key, r->words, prefix, seen);
}

static void read_entrances(const saved_table_t *table, const char *chain) {
    for (const saved_rule_t *r = map_get(&table->chains, chain); r; r = r->next) {
        const char *port = word_after(r->words, "--dport");
        map_t seen = {0};
        if (!port) continue;
        const char *key = service_rules_key(table->facts->arena, word_after(r->words, "-d"), port,
                                            or_empty(word_after(r->words, "-p")), table->is_ipv6);
        follow_rule(table, key, r->words, "", &seen);
        map_done(&seen);
    }
}

// Adds the jumps by which packets reach the entrances and are masqueraded.
static void read_jumps(const saved_table_t *table, const char *name, const char *chain) {
    const char *key = arena_printf(table->facts->arena, "%s chain %s of table %s",
                                   table->is_ipv6 ? "ip6tables" : "iptables", chain, name);
    for (const saved_rule_t *r = map_get(&table->chains, chain); r; r = r->next) {
        const char *target = or_empty(word_after(r->words, "-j"));
        bool is_own = streq(target, "MASQUERADE") ? has_prefix(chain, "KUBE-")
                                                  : streq(target, "KUBE-NODEPORTS");
        for (size_t i = 0; i < proxy_jumps_len; i++) is_own |= streq(target, proxy_jumps[i].target);
        if (is_own)
            state_facts_add(table->facts, FACTS_SERVICES, key,
                            arena_printf(table->facts->arena, "jump to %s", target));
    }
}

static void read_table(saved_table_t *table, const char *name) {
    static const char *const entrances[] = {"KUBE-SERVICES", "KUBE-NODEPORTS",
                                            "KUBE-EXTERNAL-SERVICES", "KUBE-PROXY-FIREWALL"};
    static const char *const starts[] = {"PREROUTING",      "INPUT",       "FORWARD",
                                         "OUTPUT",          "POSTROUTING", "KUBE-SERVICES",
                                         "KUBE-POSTROUTING"};
    bool is_used = str_list_has(table_names, TABLE_COUNT, name);
    for (size_t i = 0; is_used && i < LENGTH_OF(entrances); i++)
        read_entrances(table, entrances[i]);
    for (size_t i = 0; is_used && i < LENGTH_OF(starts); i++) read_jumps(table, name, starts[i]);
    map_done(&table->chains);
}

// Follows the jumps from PREROUTING to the chains of the CNI plugin portmap.
static void read_host_ports(saved_table_t *table, const char *chain) {
    for (const saved_rule_t *r = map_remove(&table->chains, chain); r; r = r->next) {
        const char *port = word_after(r->words, "--dport");
        const char *to = word_after(r->words, "--to-destination");
        if (port && to)
            state_facts_add(table->facts, FACTS_SERVICES,
                            service_rules_host_key(table->facts->arena, port,
                                                   or_empty(word_after(r->words, "-p"))),
                            to);
        read_host_ports(table, or_empty(word_after(r->words, "-j")));
    }
}

static void add_rule(saved_table_t *table, arena_t *arena, char *line) {
    if (!has_prefix(line, "-A ") && !has_prefix(line, "-I ")) return;
    saved_rule_t *rule = ARENA_NEW(arena, saved_rule_t);
    cut_comment(line);
    rule->words = nft_listing_words(arena, line);
    rule->next = map_put(&table->chains, rule->words.at[1], rule);
}

void service_rules_read_iptables(const char *saved, bool is_ipv6, state_facts_t *facts) {
    CLEANUP(arena_done) arena_t arena = {0};
    saved_table_t table = {.facts = facts, .is_ipv6 = is_ipv6};
    text_t of_pods = {.arena = &arena};
    const char *name = "";
    const bool is_of_kube_proxy =
        strstr(saved, ":KUBE-PROXY-CANARY ") && !saved_has_own_rules(saved);
    for (char *rest = is_of_kube_proxy ? NULL : arena_strdup(&arena, saved), *line;
         (line = strsep(&rest, "\n"));) {
        if (*line == '*') name = line + 1;
        if (streq(line, "COMMIT")) read_table(&table, name);
        add_rule(&table, &arena, line);
    }
    map_done(&table.chains);
    host_ports_read(saved, &of_pods);
    for (char *rest = of_pods.at, *line; (line = strsep(&rest, "\n"));)
        add_rule(&table, &arena, line);
    read_host_ports(&table, "PREROUTING");
    map_done(&table.chains);
}

// ---- nftables -----------------------------------------------------------------------------------
// An element is "[ADDRESS .] PROTOCOL . PORT", in a map with ". NUMBER : ADDRESS . PORT".
static void read_element(const char *set, const char *element, bool is_ipv6, state_facts_t *facts) {
    enum { PORT = 2, TARGET = 6, TARGET_PORT = 8 }; // places after that of the protocol
    arena_t *arena = facts->arena;
    nft_words_t words = nft_listing_words(arena, element);
    size_t protocol = strstr(set, "node") ? 0 : 2;
    const char **at = words.at + protocol, *item = NULL;
    if (words.len <= protocol + PORT) return;
    if (has_prefix(set, "refused_")) item = "rejected";
    if (has_prefix(set, "dropped_")) item = "dropped";
    if (has_prefix(set, "masquerade_")) item = "masqueraded";
    if (words.len == protocol + TARGET_PORT + 1)
        item = arena_printf(arena, is_ipv6 ? "%s[%s]:%s" : "%s%s:%s",
                            has_prefix(set, "outside_") ? "local " : "",
                            ip_print(arena, ip_parse(at[TARGET])), at[TARGET_PORT]);
    if (item)
        state_facts_add(facts, FACTS_SERVICES,
                        service_rules_key(arena, protocol ? words.at[0] : NULL, at[PORT], at[0],
                                          is_ipv6),
                        item);
}

// Reads the rules of session affinity and of source ranges. Only these have a port as a number.
static void read_nft_rules(const char *rules, bool is_ipv6, state_facts_t *facts) {
    arena_t *arena = facts->arena;
    for (; *rules; rules += strcspn(rules, "\n") + 1) {
        nft_words_t words = nft_listing_words(arena, rules);
        const char *ip = word_after(words, "daddr");
        size_t at = 1;
        while (at < words.len && !streq(words.at[at], "dport")) at++;
        if (at >= words.len || !strtol(words.at[at + 1], NULL, 10)) continue;
        const char *key = service_rules_key(arena, ip_parse(ip).family ? ip : NULL,
                                            words.at[at + 1], words.at[at - 1], is_ipv6);
        const char *item =
            word_after(words, "update")
                ? arena_printf(arena, "affinity to %s", words.at[words.len - 1])
                : arena_printf(arena, "from %s",
                               nft_listing_ranges(arena, words.at + at, words.len - at));
        state_facts_add(facts, FACTS_SERVICES, key, item);
    }
}

void service_rules_read_nftables(const char *listing, bool is_ipv6, state_facts_t *facts) {
    policy_table_t table = {0};
    nft_listing_read(listing, &table);
    for (size_t i = 0; i < table.objects.len; i++) {
        const policy_object_t *object = table.objects.at[i];
        read_nft_rules(object->rules, is_ipv6, facts);
        bool has_clients = has_prefix(object->name, NFT_AFFINITY_SET);
        for (size_t k = 0; !has_clients && k < object->elements_len; k++)
            read_element(object->name, object->elements[k], is_ipv6, facts);
    }
    policy_table_done(&table);
}

void service_rules_read_elements(const nft_elements_t *rendered, bool is_ipv6,
                                 state_facts_t *facts) {
    CLEANUP(free_charp) char *lines = str_dup(text_str(&rendered->elements));
    for (char *rest = lines, *line; (line = strsep(&rest, "\n")) && *line;) {
        const char *set = strsep(&line, " ");
        read_element(set, line, is_ipv6, facts);
    }
    read_nft_rules(text_str(&rendered->source_ranges), is_ipv6, facts);
    read_nft_rules(text_str(&rendered->inside), is_ipv6, facts);
    read_nft_rules(text_str(&rendered->outside), is_ipv6, facts);
}
