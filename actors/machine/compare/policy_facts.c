#include "actors/machine/compare/policy_facts.h"
#include "actors/machine/compare/nft_listing.h"
#include "actors/proxy/policy/policy_render.h"
#include "runtime/base/hash.h"
#include "runtime/base/str_list.h"

enum { DESCRIPTION_MAX_BYTES = 200 }; // a hash stands for the rest

typedef struct {
    const policy_table_t *table;
    state_facts_t *facts;
    map_t described; // name of an object -> its description
} policy_describer_t;

static bool is_one_of(const char *word, const char *const *words) {
    return str_list_ended_has(words, word);
}
#define ONE_OF(word, ...) is_one_of(word, (const char *const[]){__VA_ARGS__, NULL})

// ---- the rules of pods --------------------------------------------------------------------------
static const char *describe_object(policy_describer_t *r, const char *name);

// Keeps the words that all versions of nft print as they were given.
static void describe_rule(policy_describer_t *r, nft_words_t words, text_t *out) {
    const char *space = "";
    for (size_t i = 0; i < words.len; i++) {
        const char *word = words.at[i], *before = i ? words.at[i - 1] : "";
        if (*word == '@' || ONE_OF(before, "jump", "goto"))
            word = describe_object(r, word + (*word == '@'));
        else if (!ONE_OF(word, "accept", "drop", "reject", "return", "tcp", "udp", "sctp") &&
                 !streq(before, "proto-src") && !ip_parse(word).family)
            continue;
        text_addf(out, "%s%s", space, word);
        space = " ";
    }
}

static void describe_chain(policy_describer_t *r, const policy_object_t *chain, text_t *out) {
    for (const char *rule = chain->rules; *rule; rule += strcspn(rule, "\n") + 1) {
        nft_words_t words = nft_listing_words(r->facts->arena, rule);
        if (str_list_has(words.at, words.len, "update")) continue; // records refused flows
        if (out->len) text_add(out, "; ");
        describe_rule(r, words, out);
    }
}

static void describe_set(policy_describer_t *r, const policy_object_t *set, text_t *out) {
    text_add(out, "{");
    if (!has_prefix(set->name, "named"))
        text_add(out, nft_listing_ranges(r->facts->arena, set->elements, set->elements_len));
    else
        for (size_t i = 0; i < set->elements_len; i++)
            text_addf(out, "%s%s", i ? ", " : "", set->elements[i]);
    text_add(out, "}");
}

// The kernel refuses circles of jumps, so the recursion ends.
static const char *describe_object(policy_describer_t *r, const char *name) {
    const policy_object_t *object = map_get(&r->table->by_name, name);
    char *description = map_get(&r->described, name);
    if (description || !object) return description ? description : name;
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    (object->kind == POLICY_OBJECT_CHAIN ? describe_chain : describe_set)(r, object, &text);
    bool is_group = has_prefix(name, "ports") && strchr(text_str(&text), ';');
    description = arena_printf(r->facts->arena, is_group ? "(%s)" : "%s", text_str(&text));
    if (text.len > DESCRIPTION_MAX_BYTES)
        description = arena_printf(r->facts->arena, "%.*s... (hash %08x)", DESCRIPTION_MAX_BYTES,
                                   description, hash_fnv32a(text.at, text.len));
    map_put(&r->described, name, description);
    return description;
}

static const char *key_of(arena_t *arena, bool is_ingress, const char *ip) {
    return arena_printf(arena, is_ingress ? "ingress to %s" : "egress from %s", ip);
}

// An element is "ADDRESS : jump CHAIN".
static void read_isolated(policy_describer_t *r, const policy_object_t *map) {
    for (size_t i = 0; i < map->elements_len; i++) {
        nft_words_t words = nft_listing_words(r->facts->arena, map->elements[i]);
        if (words.len)
            state_facts_add(r->facts, FACTS_POLICIES,
                            key_of(r->facts->arena, has_prefix(map->name, "ingress"), words.at[0]),
                            describe_object(r, words.at[words.len - 1]));
    }
}

// ---- the fixed part -----------------------------------------------------------------------------
// The rules that name the bridge are left out: only the node knows it.
static void read_base_chain(policy_describer_t *r, const policy_object_t *chain) {
    arena_t *arena = r->facts->arena;
    text_t text = {.arena = arena};
    for (const char *rule = chain->rules; *rule; rule += strcspn(rule, "\n") + 1) {
        nft_words_t words = nft_listing_words(arena, rule);
        for (size_t i = 0; i < words.len && !has_suffix(words.at[0], "ifname"); i++)
            if (*words.at[i] == '@' || ONE_OF(words.at[i], "accept", "drop", "return"))
                text_addf(&text, "%s%s", text.len ? " " : "", words.at[i]);
    }
    state_facts_add(r->facts, FACTS_POLICIES, arena_printf(arena, "chain %s", chain->name),
                    text_str(&text));
}

static void read_table(const policy_table_t *table, state_facts_t *facts) {
    policy_describer_t r = {.table = table, .facts = facts};
    for (size_t i = 0; i < table->objects.len; i++) {
        const policy_object_t *object = table->objects.at[i];
        if (object->kind == POLICY_OBJECT_MAP) read_isolated(&r, object);
        if (object->kind == POLICY_OBJECT_CHAIN && object->declaration) read_base_chain(&r, object);
        for (size_t k = 0; has_prefix(object->name, "itself") && k < object->elements_len; k++)
            state_facts_add(facts, FACTS_POLICIES, "known pods",
                            nft_listing_words(facts->arena, object->elements[k]).at[0]);
    }
    map_done(&r.described);
}

void policy_facts_read(const char *listing, state_facts_t *facts) {
    policy_table_t table = {0};
    nft_listing_read(listing, &table);
    read_table(&table, facts);
    policy_table_done(&table);
}

void policy_facts_want(const node_wanted_t *w) {
    const wanted_world_t *all = w->world;
    if (!all->settings.has_policies || !all->policies.len) return;
    policy_world_t world = {.node = w->node->metadata->name,
                            .policies = (const void *)all->policies.at,
                            .policies_len = all->policies.len,
                            .pods = (const void *)all->pods.at,
                            .pods_len = all->pods.len,
                            .namespaces = (const void *)all->namespaces.at,
                            .namespaces_len = all->namespaces.len,
                            .nodes = (const void *)all->nodes.at,
                            .nodes_len = all->nodes.len,
                            .ingress_uid = 1}; // the number is in no fact
    const Core__Service *dns = wanted_world_service(all, "kube-system/kube-dns");
    for (size_t i = 0; dns && i < dns->spec->n_clusterips && i < LENGTH_OF(world.dns_ips); i++)
        world.dns_ips[i] = ip_parse(dns->spec->clusterips[i]);
    policy_rendered_t rendered;
    policy_render(&world, &(policy_table_t){0}, &rendered);
    read_table(&rendered.table, w->wanted);
    for (size_t i = 0; i < rendered.locals_len; i++) {
        arena_t *arena = w->wanted->arena;
        const char *owner = arena_printf(arena, "pod %s", rendered.locals[i].pod);
        state_facts_set_owner(w->wanted, key_of(arena, true, rendered.locals[i].ip), owner);
        state_facts_set_owner(w->wanted, key_of(arena, false, rendered.locals[i].ip), owner);
    }
    policy_table_done(&rendered.table);
}
