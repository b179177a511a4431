// Builds the chains of a firewall for both readers.
#include "actors/shared/host/firewall.h"

void firewall_done(firewall_t *firewall) { map_done(&firewall->chains); }

firewall_chain_t *firewall_chain(firewall_t *firewall, const char *name) {
    firewall_chain_t *chain = map_get(&firewall->chains, name);
    if (chain) return chain;
    chain = ARENA_NEW(firewall->arena, firewall_chain_t);
    *chain = (firewall_chain_t){.name = name};
    map_put(&firewall->chains, name, chain);
    return chain;
}

void firewall_add_rule(firewall_t *firewall, firewall_rule_t rule) {
    firewall_chain_t *chain = firewall_chain(firewall, rule.chain);
    firewall_rule_t *kept = arena_dup(firewall->arena, &rule, sizeof rule);
    *(chain->last_rule ? &chain->last_rule->next : &chain->rules) = kept;
    chain->last_rule = kept;
}

void firewall_add_condition(arena_t *arena, firewall_rule_t *rule, firewall_condition_t condition) {
    condition.next = rule->conditions;
    rule->conditions = arena_dup(arena, &condition, sizeof condition);
}

char *firewall_next_word(char **rest) {
    char *word = *rest + strspn(*rest, " \t"), *end;
    if (!*word) return NULL;
    if (*word == '"') {
        for (end = ++word; *end && *end != '"'; end++) end += *end == '\\' && end[1];
    } else if (*word == '{') {
        end = ++word;
        end += strcspn(end, "}");
    } else {
        end = word + strcspn(word, " \t");
    }
    *rest = *end ? end + 1 : end;
    *end = 0;
    return word;
}
