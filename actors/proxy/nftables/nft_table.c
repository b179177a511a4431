#include "actors/proxy/nftables/nft_table.h"

#define MARK   "meta mark set meta mark | 0x4000"
#define UNMARK "meta mark set meta mark & 0xffffbfff"
enum { AFFINITY_CLIENTS_MAX = 262144 };

typedef struct {
    size_t len;
    bool is_declared;
} nft_map_t;

// ---- elements -----------------------------------------------------------------------------------

// Adds to a number in a map that has no entries for 0. Returns the sum.
static intptr_t add_to(map_t *numbers, const char *key, int by) {
    intptr_t sum = (intptr_t)map_get(numbers, key) + by;
    if (sum)
        map_put(numbers, key, (void *)sum); // NOLINT(*-int-to-ptr): a number
    else
        map_remove(numbers, key);
    return sum;
}

static void count_in_map(nft_table_t *t, const char *element, int by) {
    size_t name_len = strcspn(element, " ");
    nft_map_t *map = map_get_n(&t->maps, element, name_len);
    if (!map) {
        char *name CLEANUP(free_charp) = str_dup_n(element, name_len);
        map_put(&t->maps, name, map = NEW(nft_map_t));
    }
    map->len += (size_t)by;
}

// `by` is 1 or -1.
static void count_lines(nft_table_t *t, const char *lines, int by) {
    char *copy CLEANUP(free_charp) = str_dup(lines);
    for (char *rest = copy, *element; (element = strsep(&rest, "\n")) && *element;) {
        if (strstr(element, " : "))
            count_in_map(t, element, by);
        else if (add_to(&t->counts, element, by) != (by > 0))
            continue; // another group has it, too
        if (t->chains) add_to(&t->changes, element, by);
    }
}

static void mark_all_as_added(nft_table_t *t) {
    void *lines;
    for (size_t at = 0; map_next(&t->groups, &at, NULL, &lines);) {
        char *copy CLEANUP(free_charp) = str_dup(lines);
        for (char *rest = copy, *element; (element = strsep(&rest, "\n")) && *element;)
            add_to(&t->changes, element, 1);
    }
}

void nft_table_put(nft_table_t *t, const char *group, const char *elements) {
    char *old CLEANUP(free_charp) =
        *elements ? map_put(&t->groups, group, str_dup(elements)) : map_remove(&t->groups, group);
    count_lines(t, elements, 1);
    count_lines(t, or_empty(old), -1);
}

void nft_table_put_rules(nft_table_t *t, const nft_elements_t *rules) {
    const text_t *const given[] = {&rules->source_ranges, &rules->inside, &rules->outside};
    for (size_t i = 0; i < NFT_RULE_LISTS; i++) {
        nft_rule_list_t *list = &t->lists[i];
        list->has_changed |= !streq(text_str(&list->rules), text_str(given[i]));
        text_reset(&list->rules);
        text_add(&list->rules, text_str(given[i]));
    }
}

// One command for each set: nft takes much longer for many small ones. `elements` is sorted.
static void print_elements(const nft_table_t *t, const char **elements, bool adds, text_t *out) {
    const char *set = NULL; // the element that has begun the present command
    for (size_t i = 0; i < map_len(&t->changes); i++) {
        const char *element = elements[i], *value = strstr(element, " : ");
        if (((intptr_t)map_get(&t->changes, element) > 0) != adds) continue;
        size_t name_len = strcspn(element, " ");
        if (!set || strncmp(set, element, name_len + 1) != 0) {
            text_addf(out, "%s%s element %s " NFT_SERVICES_TABLE " %.*s {\n", set ? "}\n" : "",
                      adds ? "add" : "delete", nft_family(t->is_ipv6), (int)name_len, element);
            set = element;
        }
        text_addn(out, element + name_len,
                  (value && !adds ? (size_t)(value - element) : strlen(element)) - name_len);
        text_add(out, ",\n");
    }
    if (set) text_add(out, "}\n");
}

// ---- sets and chains ----------------------------------------------------------------------------

// Appends `text` with $F as the family, $T as the table, $A as the type of addresses, $K as the key
// of an address and a port, $P as the key of a port, and $N as the match for this node.
static void expand(const nft_table_t *t, const char *text, text_t *out) {
    for (const char *at; (at = strchr(text, '$')); text = at + 2) {
        text_addn(out, text, (size_t)(at - text));
        if (strchr("FTK", at[1])) text_add(out, nft_family(t->is_ipv6));
        if (at[1] == 'T') text_add(out, " " NFT_SERVICES_TABLE);
        if (at[1] == 'A') text_add(out, t->is_ipv6 ? "ipv6_addr" : "ipv4_addr");
        if (at[1] == 'K') text_add(out, " daddr . ");
        if (strchr("KP", at[1])) text_add(out, "meta l4proto . th dport");
        if (at[1] == 'N') text_add(out, nft_match_node(t->is_ipv6));
    }
    text_add(out, text);
}

// The priorities are ahead of iptables. A translated packet no longer has a key of `refused_*`.
static void print_fixed(bool is_dormant, text_t *out) {
    text_addf(out,
              "table $T {%s\n"
              "set dropped_cluster { type $A . inet_proto . inet_service; }\n"
              "set dropped_external { type $A . inet_proto . inet_service; }\n"
              "set masquerade_external { type $A . inet_proto . inet_service; }\n"
              "set refused_address { type $A . inet_proto . inet_service; }\n"
              "set dropped_node { type inet_proto . inet_service; }\n"
              "set masquerade_node { type inet_proto . inet_service; }\n"
              "set refused_node { type inet_proto . inet_service; }\n"
              "set ruled_address { type $A . inet_proto . inet_service; }\n"
              "set ruled_node { type inet_proto . inet_service; }\n"
              "set hairpin { type $A . $A; }\n"
              "chain services { }\n"
              "chain outside { }\n"
              "chain inside { }\n"
              "chain source_ranges { }\n"
              "chain affinity_inside { }\n"
              "chain affinity_outside { }\n"
              "chain prerouting { type nat hook prerouting priority -101; jump services; }\n"
              "chain output { type nat hook output priority -101; jump services; }\n"
              "chain postrouting { type nat hook postrouting priority 99;\n"
              "  ct status dnat $F saddr . $F daddr @hairpin masquerade fully-random; }\n"
              "chain refuse_input { type filter hook input priority -1;\n"
              "  ct state new $K @refused_address reject; ct state new $P @refused_node reject; }\n"
              "chain refuse_forward { type filter hook forward priority -1;\n"
              "  ct state new $K @refused_address reject; }\n"
              "chain refuse_output { type filter hook output priority -1;\n"
              "  ct state new $K @refused_address reject; }\n"
              "}\n",
              is_dormant ? " flags dormant;" : "");
}

// Each map has a chain, so that its rule is written only once, together with it: nft 1.0 cannot add
// a rule for a map of this type that it has read from the kernel.
static void print_map(const char *name, text_t *out) {
    const char *key = strstr(name, "node_") ? "$P" : "$K", *len = strrchr(name, '_') + 1;
    text_addf(out,
              "add map $T %s { typeof %s . numgen random mod %s : $F daddr . th dport; }\n"
              "add chain $T %s\n"
              "add rule $T %s meta l4proto { tcp, udp, sctp } dnat to %s . numgen random mod %s "
              "map @%s\n",
              name, key, len, name, name, key, len, name);
}

static map_t find_affinity_sets(nft_table_t *t) {
    map_t sets = {0};
    for (size_t i = 0; i < NFT_RULE_LISTS; i++)
        for (const char *at = text_str(&t->lists[i].rules); (at = strchr(at, '@'));) {
            at++;
            char *name CLEANUP(free_charp) = str_dup_n(at, strcspn(at, " "));
            map_put(&sets, name, t);
        }
    return sets;
}

// Appends a command for each of `sets` that is not among `others`.
static void print_sets(const map_t *sets, const map_t *others, bool adds, text_t *out) {
    const char *name;
    for (size_t at = 0; map_next(sets, &at, &name, NULL);) {
        if (map_get(others, name)) continue;
        text_addf(out, "%s set $T %s", adds ? "add" : "delete", name);
        if (adds)
            text_addf(out,
                      " { typeof $F saddr . numgen inc mod 1; flags dynamic, timeout; size %d; }",
                      AFFINITY_CLIENTS_MAX);
        text_addc(out, '\n');
    }
}

static void print_changed_lists(nft_table_t *t, text_t *out) {
    static const char *const chains[] = {"source_ranges", "affinity_inside", "affinity_outside"};
    bool has_changed = false;
    for (size_t i = 0; i < NFT_RULE_LISTS; i++) has_changed |= t->lists[i].has_changed;
    if (!has_changed) return;
    map_t sets = find_affinity_sets(t);
    print_sets(&sets, &t->affinity_sets, true, out);
    for (size_t i = 0; i < NFT_RULE_LISTS; i++) {
        if (!t->lists[i].has_changed) continue;
        t->lists[i].has_changed = false;
        text_addf(out, "flush chain $T %s\n", chains[i]);
        for (const char *at = text_str(&t->lists[i].rules); *at; at += strcspn(at, "\n") + 1)
            text_addf(out, "add rule $T %s %.*s\n", chains[i], (int)strcspn(at, "\n"), at);
    }
    print_sets(&t->affinity_sets, &sets, false, out);
    map_done(&t->affinity_sets);
    t->affinity_sets = sets;
}

// The mark is set before the maps and taken back after them, since a translation ends the chain.
static void print_chains(const nft_table_t *t, const char **maps, const char *pod_range,
                         text_t *out) {
    char *no_pod CLEANUP(free_charp) = str_printf(*pod_range ? "$F saddr != %s " : "%s", pod_range);
    text_add(out, "flush chain $T services\nflush chain $T outside\nflush chain $T inside\n");
    text_addf(out,
              "add rule $T services $K @ruled_address jump source_ranges\n"
              "add rule $T services %sfib saddr type != local jump outside\n"
              "add rule $T services %s" MARK "\n"
              "add rule $T services $K @masquerade_external " MARK "\n"
              "add rule $T services $P @masquerade_node $N " MARK "\n"
              "add rule $T services jump inside\n"
              "add rule $T services " UNMARK "\n"
              "add rule $T outside $K @dropped_external drop\n"
              "add rule $T outside $P @dropped_node $N drop\n"
              "add rule $T outside $K @ruled_address jump affinity_outside\n"
              "add rule $T outside $P @ruled_node $N jump affinity_outside\n"
              "add rule $T inside $K @dropped_cluster drop\n"
              "add rule $T inside $K @ruled_address jump affinity_inside\n"
              "add rule $T inside $P @ruled_node $N jump affinity_inside\n",
              no_pod, no_pod);
    for (size_t i = 0; i < map_len(&t->maps); i++)
        if (((const nft_map_t *)map_get(&t->maps, maps[i]))->len)
            text_addf(out, "add rule $T %s %s jump %s\n",
                      has_prefix(maps[i], "outside_") ? "outside" : "inside",
                      strstr(maps[i], "node_") ? "$N" : "", maps[i]);
}

static void print_structure(nft_table_t *t, const char *pod_range, bool is_dormant, text_t *out) {
    const char **maps = map_sorted_keys(&t->maps);
    text_t text = TEXT_HEAP, chains = TEXT_HEAP;
    if (!t->chains) print_fixed(is_dormant, &text);
    for (size_t i = 0; i < map_len(&t->maps); i++) {
        nft_map_t *map = map_get(&t->maps, maps[i]);
        if (map->len && !map->is_declared) print_map(maps[i], &text);
        map->is_declared |= map->len > 0;
    }
    print_changed_lists(t, &text);
    print_chains(t, maps, pod_range, &chains);
    if (!streq(or_empty(t->chains), text_str(&chains))) text_add(&text, text_str(&chains));
    free(t->chains);
    t->chains = text_steal(&chains);
    expand(t, text_str(&text), out);
    text_done(&text);
    free(maps);
}

static void remove_empty_maps(nft_table_t *t, text_t *out) {
    const char *name, *family = nft_family(t->is_ipv6);
    void *value;
    for (size_t at = 0; map_next(&t->maps, &at, &name, &value);) {
        const nft_map_t *map = value;
        if (map->len) continue;
        if (map->is_declared)
            text_addf(out,
                      "delete chain %s " NFT_SERVICES_TABLE " %s\n"
                      "delete map %s " NFT_SERVICES_TABLE " %s\n",
                      family, name, family, name);
        free(map_remove(&t->maps, name));
    }
}

void nft_table_print(nft_table_t *t, const char *pod_range, text_t *out) {
    if (!t->chains) {
        nft_table_print_removal(t->is_ipv6, out);
        mark_all_as_added(t);
    }
    const char **elements = map_sorted_keys(&t->changes);
    print_structure(t, pod_range, false, out);
    print_elements(t, elements, false, out);
    print_elements(t, elements, true, out);
    free(elements);
    remove_empty_maps(t, out);
    map_done(&t->changes);
}

void nft_table_print_new(nft_table_t *t, const char *pod_range, text_t *commands,
                         text_t *elements) {
    assert(!t->chains);
    print_structure(t, pod_range, true, commands);
    text_addf(elements, "%s\n", nft_family(t->is_ipv6));
    void *lines; // the kernel accepts an element twice
    for (size_t at = 0; map_next(&t->groups, &at, NULL, &lines);) text_add(elements, lines);
}

// `delete` alone fails if there is no table.
void nft_table_print_removal(bool is_ipv6, text_t *out) {
    text_addf(out, "add table %s " NFT_SERVICES_TABLE "\ndelete table %s " NFT_SERVICES_TABLE "\n",
              nft_family(is_ipv6), nft_family(is_ipv6));
}

static void free_values(map_t *map) {
    void *value;
    for (size_t at = 0; map_next(map, &at, NULL, &value);) free(value);
    map_done(map);
}

void nft_table_done(nft_table_t *t) {
    free_values(&t->groups);
    free_values(&t->maps);
    map_done(&t->counts);
    map_done(&t->affinity_sets);
    map_done(&t->changes);
    for (size_t i = 0; i < NFT_RULE_LISTS; i++) text_done(&t->lists[i].rules);
    free(t->chains);
    *t = (nft_table_t){.is_ipv6 = t->is_ipv6};
}
