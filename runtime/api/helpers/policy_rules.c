#include "runtime/api/helpers/policy_rules.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/map.h"

static size_t rights_in(const Rbac__PolicyRule *rule) {
    enum { MAX = POLICY_RIGHTS_MAX + 1 };
    size_t names = rule->n_resourcenames ? rule->n_resourcenames : 1;
    const size_t factors[] = {rule->n_apigroups, rule->n_resources, names, rule->n_verbs};
    size_t product = 1;
    for (size_t i = 0; i < LENGTH_OF(factors) && product < MAX; i++)
        product *= factors[i] < MAX ? factors[i] : MAX; // at most MAX × MAX
    for (size_t i = 0; i < LENGTH_OF(factors); i++)
        if (!factors[i]) product = 0;
    size_t urls = rule->n_nonresourceurls < MAX ? rule->n_nonresourceurls : MAX;
    product += urls * (rule->n_verbs < MAX ? rule->n_verbs : MAX);
    return product < MAX ? product : MAX;
}

size_t policy_rights_count(Rbac__PolicyRule *const *rules, size_t len) {
    size_t count = 0;
    for (size_t i = 0; i < len && count <= POLICY_RIGHTS_MAX; i++) count += rights_in(rules[i]);
    return count <= POLICY_RIGHTS_MAX ? count : POLICY_RIGHTS_MAX + 1;
}

static void take_apart(const Rbac__PolicyRule *rule, policy_right_t **at) {
    size_t names = rule->n_resourcenames ? rule->n_resourcenames : 1;
    for (size_t g = 0; g < rule->n_apigroups; g++)
        for (size_t r = 0; r < rule->n_resources; r++)
            for (size_t v = 0; v < rule->n_verbs; v++)
                for (size_t n = 0; n < names; n++)
                    *(*at)++ =
                        (policy_right_t){.verb = rule->verbs[v],
                                         .group = rule->apigroups[g],
                                         .resource = rule->resources[r],
                                         .name =
                                             rule->n_resourcenames ? rule->resourcenames[n] : NULL};
    for (size_t u = 0; u < rule->n_nonresourceurls; u++)
        for (size_t v = 0; v < rule->n_verbs; v++)
            *(*at)++ = (policy_right_t){.verb = rule->verbs[v], .url = rule->nonresourceurls[u]};
}

policy_right_t *policy_rights(arena_t *arena, Rbac__PolicyRule *const *rules, size_t len) {
    policy_right_t *rights =
        ARENA_ARRAY(arena, policy_right_t, policy_rights_count(rules, len) + 1);
    policy_right_t *at = rights;
    for (size_t i = 0; i < len; i++) take_apart(rules[i], &at);
    return rights;
}

// ---- together again -----------------------------------------------------------------------------
static const char **one_word(arena_t *arena, const char *word) {
    return arena_dup(arena, &word, sizeof word);
}

static Rbac__PolicyRule *rule_of(arena_t *arena, const policy_right_t *right, size_t verbs_max) {
    Rbac__PolicyRule *rule = MSG_NEW(arena, Rbac__PolicyRule, rbac__policy_rule__descriptor);
    rule->verbs = ARENA_ARRAY(arena, const char *, verbs_max);
    if (right->url) {
        rule->n_nonresourceurls = 1;
        rule->nonresourceurls = one_word(arena, right->url);
        return rule;
    }
    rule->n_apigroups = rule->n_resources = 1;
    rule->apigroups = one_word(arena, right->group);
    rule->resources = one_word(arena, right->resource);
    if (!right->name) return rule;
    rule->n_resourcenames = 1;
    rule->resourcenames = one_word(arena, right->name);
    return rule;
}

// What a right is about, without its verb.
static const char *subject_of(arena_t *arena, const policy_right_t *r) {
    return arena_printf(arena, "%s\n%s\n%s%s", r->group, r->resource, r->name ? "=" : "",
                        or_empty(r->name));
}

Rbac__PolicyRule **policy_rules_of(arena_t *arena, const policy_right_t *rights, size_t len,
                                   size_t *ret_len) {
    Rbac__PolicyRule **rules = ARENA_ARRAY(arena, Rbac__PolicyRule *, len + 1);
    map_t counts CLEANUP(map_done) = {0};     // how many rights there are of each subject
    map_t by_subject CLEANUP(map_done) = {0}; // its rule
    *ret_len = 0;
    for (size_t i = 0; i < len; i++) {
        if (rights[i].url) continue;
        const char *subject = subject_of(arena, &rights[i]);
        size_t *count = map_get(&counts, subject);
        if (!count) map_put(&counts, subject, count = ARENA_NEW(arena, size_t));
        ++*count;
    }
    for (size_t i = 0; i < len; i++) {
        const policy_right_t *right = &rights[i];
        const char *subject = right->url ? NULL : subject_of(arena, right);
        Rbac__PolicyRule *rule = subject ? map_get(&by_subject, subject) : NULL;
        if (!rule) {
            rule = rule_of(arena, right, subject ? *(size_t *)map_get(&counts, subject) : 1);
            if (subject) map_put(&by_subject, subject, rule);
            rules[(*ret_len)++] = rule;
        }
        if (!REPEATED_HAS(rule, verbs, right->verb)) rule->verbs[rule->n_verbs++] = right->verb;
    }
    return rules;
}

void policy_words(text_t *out, const char *const *words, size_t len, bool quoted) {
    text_addc(out, '[');
    for (size_t i = 0; i < len; i++)
        text_addf(out, quoted ? "%s\"%s\"" : "%s%s", i ? " " : "", words[i]);
    text_addc(out, ']');
}
