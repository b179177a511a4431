// Reads a table as `nft list table` prints it: one rule a line, indented by tabs.
#include "actors/shared/host/firewall.h"

typedef struct {
    const char *words; // that begin the condition
    firewall_field_t field;
    firewall_condition_t implied;
} firewall_nft_key_t;

static const firewall_nft_key_t keys[] = {
    {"ip saddr ", FIREWALL_SOURCE, {FIREWALL_FAMILY, .values = "ipv4"}},
    {"ip daddr ", FIREWALL_DESTINATION, {FIREWALL_FAMILY, .values = "ipv4"}},
    {"ip protocol ", FIREWALL_PROTOCOL, {FIREWALL_FAMILY, .values = "ipv4"}},
    {"ip6 saddr ", FIREWALL_SOURCE, {FIREWALL_FAMILY, .values = "ipv6"}},
    {"ip6 daddr ", FIREWALL_DESTINATION, {FIREWALL_FAMILY, .values = "ipv6"}},
    {"ip6 nexthdr ", FIREWALL_PROTOCOL, {FIREWALL_FAMILY, .values = "ipv6"}},
    {"tcp dport ", FIREWALL_PORT, {FIREWALL_PROTOCOL, .values = "tcp"}},
    {"udp dport ", FIREWALL_PORT, {FIREWALL_PROTOCOL, .values = "udp"}},
    {"th dport ", FIREWALL_PORT},
    {"meta l4proto ", FIREWALL_PROTOCOL},
    {"meta nfproto ", FIREWALL_FAMILY},
    {"ct state ", FIREWALL_STATE},
    {"ct status ", FIREWALL_SPECIAL},
    {"fib daddr type ", FIREWALL_DESTINATION_TYPE},
    {"iif ", FIREWALL_IN_DEVICE},
    {"iifname ", FIREWALL_IN_DEVICE},
    {"oif ", FIREWALL_OUT_DEVICE},
    {"oifname ", FIREWALL_OUT_DEVICE},
    {"tcp sport ", FIREWALL_SPECIAL},
    {"udp sport ", FIREWALL_SPECIAL},
    {"meta pkttype ", FIREWALL_SPECIAL},
    {"icmp ", FIREWALL_SPECIAL},
    {"icmpv6 ", FIREWALL_SPECIAL},
    {"igmp ", FIREWALL_SPECIAL},
};

typedef struct {
    firewall_t firewall;
    const char *table;
    map_t elements; // the text of each named set or map, by "@NAME"
} firewall_nft_reader_t;

static bool is_one_of(const char *word, const char *const *words) {
    while (*words && !streq(word, *words)) words++;
    return *words != NULL;
}

// Returns the elements of "@NAME", and any other text as it is.
static const char *resolve(firewall_nft_reader_t *r, const char *values) {
    static const char start[] = "\n\t\telements = {";
    arena_t *arena = r->firewall.arena;
    if (*values != '@') return values;
    char *elements = map_get(&r->elements, values);
    if (elements) return elements;
    const char *at = strstr(r->table, arena_printf(arena, "\tset %s {", values + 1));
    if (!at) at = strstr(r->table, arena_printf(arena, "\tmap %s {", values + 1));
    const char *end = at ? strstr(at, "\n\t}") : NULL;
    at = end ? memmem(at, (size_t)(end - at), start, strlen(start)) : NULL;
    at = at ? at + strlen(start) : "";
    elements = arena_strndup(arena, at, strcspn(at, "}"));
    map_put(&r->elements, values, elements);
    return elements;
}

// Adds the rule if `word` is a verdict.
static bool end_rule(firewall_t *firewall, firewall_rule_t rule, const char *word, char **rest) {
    static const struct {
        const char *word;
        firewall_action_t action;
    } verdicts[] = {{"accept", FIREWALL_ACCEPT}, {"drop", FIREWALL_DROP}, {"reject", FIREWALL_DROP},
                    {"return", FIREWALL_RETURN}, {"jump", FIREWALL_JUMP}, {"goto", FIREWALL_GOTO}};
    for (size_t i = 0; i < LENGTH_OF(verdicts); i++) {
        if (!streq(word, verdicts[i].word)) continue;
        rule.action = verdicts[i].action;
        rule.target = or_empty(firewall_next_word(rest));
        firewall_add_rule(firewall, rule);
        return true;
    }
    return false;
}

// Adds a rule for each element "VALUE : VERDICT".
static void read_verdict_map(firewall_nft_reader_t *r, firewall_rule_t begun,
                             firewall_field_t field, char **line) {
    arena_t *arena = r->firewall.arena;
    char *rest = arena_strdup(arena, resolve(r, or_empty(firewall_next_word(line))));
    for (char *element; (element = strsep(&rest, ","));) {
        firewall_rule_t rule = begun;
        char *verdict = strstr(element, " : ");
        if (!verdict) continue;
        *verdict = 0;
        verdict += strlen(" : ");
        firewall_add_condition(arena, &rule, (firewall_condition_t){field, .values = element});
        (void)end_rule(&r->firewall, rule, or_empty(firewall_next_word(&verdict)), &verdict);
    }
}

static const firewall_nft_key_t *take_key(char **rest) {
    *rest += strspn(*rest, " \t");
    for (size_t i = 0; i < LENGTH_OF(keys); i++) {
        if (!has_prefix(*rest, keys[i].words) || (*rest)[strlen(keys[i].words)] == '.') continue;
        *rest += strlen(keys[i].words);
        return &keys[i];
    }
    return NULL;
}

static void read_rule(firewall_nft_reader_t *r, const char *chain, char *rest) {
    static const char *const statements[] = {"counter", "log", NULL};
    static const char *const arguments[] = {"packets", "bytes", "name", "prefix",
                                            "level",   "group", NULL};
    arena_t *arena = r->firewall.arena;
    firewall_rule_t rule = {.chain = chain};
    for (;;) {
        const firewall_nft_key_t *key = take_key(&rest);
        const char *word = firewall_next_word(&rest);
        if (!word) return;
        if (key && key->implied.field) firewall_add_condition(arena, &rule, key->implied);
        if (streq(word, "vmap")) {
            read_verdict_map(r, rule, key ? key->field : FIREWALL_UNKNOWN, &rest);
            return;
        }
        if (key) {
            bool is_negated = streq(word, "!=");
            if (is_negated) word = or_empty(firewall_next_word(&rest));
            firewall_add_condition(
                arena, &rule, (firewall_condition_t){key->field, is_negated, resolve(r, word)});
        } else if (streq(word, "comment") || end_rule(&r->firewall, rule, word, &rest)) {
            return;
        } else if (is_one_of(word, arguments)) {
            (void)firewall_next_word(&rest);
        } else if (!is_one_of(word, statements)) {
            firewall_add_condition(arena, &rule, (firewall_condition_t){.values = ""});
        }
    }
}

static void read_hook(firewall_chain_t *chain, const char *line) {
    if (strstr(line, " hook input ")) chain->hook = FIREWALL_INPUT;
    if (strstr(line, " hook forward ")) chain->hook = FIREWALL_FORWARD;
    if (strstr(line, " hook output ")) chain->hook = FIREWALL_OUTPUT;
    chain->drops = strstr(line, "policy drop;") != NULL;
}

firewall_t firewall_read_nft(arena_t *arena, const char *table) {
    firewall_nft_reader_t r = {.firewall = {.arena = arena}, .table = table};
    firewall_chain_t *chain = NULL;
    for (char *rest = arena_strdup(arena, table), *line; (line = strsep(&rest, "\n"));) {
        if (has_prefix(line, "\tflags ") && strstr(line, "dormant")) break;
        if (has_prefix(line, "\tchain ")) {
            line += strlen("\tchain ");
            chain = firewall_chain(&r.firewall, or_empty(firewall_next_word(&line)));
        } else if (!has_prefix(line, "\t\t")) {
            chain = NULL;
        } else if (chain && has_prefix(line, "\t\ttype filter ")) {
            read_hook(chain, line);
        } else if (chain) {
            read_rule(&r, chain->name, line);
        }
    }
    map_done(&r.elements);
    return r.firewall;
}
