// Reads the lines ":CHAIN POLICY [0:0]" and "-A CHAIN CONDITIONS -j TARGET" of iptables-save.
#include "actors/shared/host/firewall.h"

static firewall_field_t field_of(const char *option) {
    static const struct {
        const char *option;
        firewall_field_t field;
    } fields[] = {{"-p", FIREWALL_PROTOCOL},
                  {"--dport", FIREWALL_PORT},
                  {"--dports", FIREWALL_PORT},
                  {"--sport", FIREWALL_SPECIAL},
                  {"--sports", FIREWALL_SPECIAL},
                  {"--pkt-type", FIREWALL_SPECIAL},
                  {"--state", FIREWALL_STATE},
                  {"--ctstate", FIREWALL_STATE},
                  {"-s", FIREWALL_SOURCE},
                  {"-d", FIREWALL_DESTINATION},
                  {"-i", FIREWALL_IN_DEVICE},
                  {"-o", FIREWALL_OUT_DEVICE},
                  {"--dst-type", FIREWALL_DESTINATION_TYPE}};
    for (size_t i = 0; i < LENGTH_OF(fields); i++)
        if (streq(option, fields[i].option)) return fields[i].field;
    return FIREWALL_UNKNOWN;
}

static firewall_action_t action_of(const char *option, const char *target) {
    if (streq(target, "ACCEPT")) return FIREWALL_ACCEPT;
    if (streq(target, "DROP") || streq(target, "REJECT")) return FIREWALL_DROP;
    if (streq(target, "RETURN")) return FIREWALL_RETURN;
    return streq(option, "-g") ? FIREWALL_GOTO : FIREWALL_JUMP; // LOG is a chain without rules
}

static void read_rule(firewall_t *firewall, char *rest) {
    firewall_rule_t rule = {.text = arena_strdup(firewall->arena, rest)};
    bool is_negated = false;
    rule.chain = firewall_next_word(&rest);
    for (const char *word; (word = firewall_next_word(&rest)); is_negated = streq(word, "!")) {
        if (streq(word, "-j") || streq(word, "-g")) {
            rule.target = or_empty(firewall_next_word(&rest));
            rule.action = action_of(word, rule.target);
            firewall_add_rule(firewall, rule);
            return;
        }
        if (streq(word, "-m") || streq(word, "--comment")) {
            (void)firewall_next_word(&rest);
        } else if (!streq(word, "!")) {
            firewall_field_t field = field_of(word);
            const char *values = field ? or_empty(firewall_next_word(&rest)) : "";
            firewall_add_condition(firewall->arena, &rule,
                                   (firewall_condition_t){field, is_negated, values});
        }
    }
}

static void read_chain(firewall_t *firewall, char *rest) {
    firewall_chain_t *chain = firewall_chain(firewall, or_empty(firewall_next_word(&rest)));
    chain->drops = has_prefix(rest, "DROP ");
}

firewall_t firewall_read_iptables(arena_t *arena, const char *saved) {
    firewall_t firewall = {.arena = arena};
    firewall_chain(&firewall, "INPUT")->hook = FIREWALL_INPUT;
    firewall_chain(&firewall, "FORWARD")->hook = FIREWALL_FORWARD;
    firewall_chain(&firewall, "OUTPUT")->hook = FIREWALL_OUTPUT;
    for (char *rest = arena_strdup(arena, saved), *line; (line = strsep(&rest, "\n"));) {
        if (has_prefix(line, ":KUBE-") || has_prefix(line, "-A KUBE-")) continue;
        if (*line == ':') read_chain(&firewall, line + 1);
        if (has_prefix(line, "-A ")) read_rule(&firewall, line + strlen("-A "));
    }
    return firewall;
}
