#include "actors/machine/compare/nft_listing.h"
#include "runtime/base/str_list.h"
#include "runtime/format/ip.h"

// ---- words --------------------------------------------------------------------------------------
nft_words_t nft_listing_words(arena_t *arena, const char *text) {
    size_t len = strcspn(text, "\n");
    nft_words_t words = {.at = ARENA_ARRAY(arena, const char *, len / 2 + 2)};
    for (char *rest = arena_strndup(arena, text, len), *word; (word = strsep(&rest, " \t,{}"));)
        if (*word) words.at[words.len++] = word;
    words.at[words.len] = "";
    return words;
}

typedef struct {
    ip_t first, last;
} nft_range_t;

static nft_range_t range_of(arena_t *arena, const char *word) {
    const char *dash = strchr(word, '-');
    cidr_t cidr;
    if (dash)
        return (nft_range_t){.first = ip_parse(arena_strndup(arena, word, (size_t)(dash - word))),
                             .last = ip_parse(dash + 1)};
    if (!cidr_parse(word, &cidr))
        return (nft_range_t){.first = ip_parse(word), .last = ip_parse(word)};
    nft_range_t range = {.first = cidr_masked(cidr).ip, .last = cidr.ip};
    for (size_t bit = (size_t)cidr.bits; bit < 8 * ip_len(cidr.ip); bit++)
        range.last.at[bit / 8] |= (uint8_t)(0x80 >> bit % 8);
    return range;
}

static int range_order(const void *a, const void *b) {
    return ip_compare(((const nft_range_t *)a)->first, ((const nft_range_t *)b)->first);
}

static bool touches(const nft_range_t *earlier, const nft_range_t *later) {
    return ip_compare(later->first, earlier->last) <= 0 ||
           ip_compare(later->first, ip_add(earlier->last, 1)) == 0;
}

const char *nft_listing_ranges(arena_t *arena, const char *const *words, size_t len) {
    nft_range_t *ranges = ARENA_ARRAY(arena, nft_range_t, len + 1);
    size_t count = 0;
    text_t out = {.arena = arena};
    for (size_t i = 0; i < len; i++) {
        ranges[count] = range_of(arena, words[i]);
        count += ranges[count].first.family != IP_NONE;
    }
    qsort(ranges, count, sizeof *ranges, range_order);
    for (size_t i = 0; i < count;) {
        nft_range_t joined = ranges[i];
        while (++i < count && touches(&joined, &ranges[i]))
            if (ip_compare(ranges[i].last, joined.last) > 0) joined.last = ranges[i].last;
        text_addf(&out, "%s%s", out.len ? " " : "", ip_print(arena, joined.first));
        if (ip_compare(joined.first, joined.last))
            text_addf(&out, "-%s", ip_print(arena, joined.last));
    }
    return text_str(&out);
}

// ---- objects ------------------------------------------------------------------------------------
static char *trimmed(char *text) {
    text += strspn(text, " \t\n");
    for (size_t len = strlen(text); len && strchr(" \t\n", text[len - 1]);) text[--len] = 0;
    return text;
}

static void read_elements(arena_t *arena, char *body, policy_object_t *set) {
    static const char start[] = "elements = {";
    char *rest = strstr(body, start);
    size_t max = 1;
    if (!rest) return;
    rest += strlen(start);
    rest[strcspn(rest, "}")] = 0;
    for (const char *c = rest; *c; c++) max += *c == ',';
    set->elements = ARENA_ARRAY(arena, const char *, max);
    for (char *element; (element = strsep(&rest, ","));)
        set->elements[set->elements_len++] = trimmed(element);
    str_list_sort(set->elements, set->elements_len);
}

static void read_rules(arena_t *arena, char *body, policy_object_t *chain) {
    text_t rules = {.arena = arena};
    for (char *line; (line = strsep(&body, "\n"));) {
        line = trimmed(line);
        if (has_prefix(line, "type "))
            chain->declaration = line;
        else if (*line)
            text_addf(&rules, "%s\n", line);
    }
    chain->rules = text_str(&rules);
}

// A map and a chain may have the same name, so sets and maps are found as "@NAME".
static void read_objects(arena_t *arena, const char *listing, map_t *objects) {
    for (char *rest = arena_strdup(arena, listing), *line; (line = strsep(&rest, "\n"));) {
        nft_words_t words = nft_listing_words(arena, line);
        if (!rest || *line != '\t' || words.len != 2 || !has_suffix(line, " {")) continue;
        char *body = rest, *end = strstr(body, "\t}\n");
        if (!end) return;
        *end = 0;
        rest = end + 1;
        policy_object_t *object = ARENA_NEW(arena, policy_object_t);
        bool is_chain = streq(words.at[0], "chain");
        *object = (policy_object_t){.kind = is_chain                    ? POLICY_OBJECT_CHAIN
                                            : streq(words.at[0], "map") ? POLICY_OBJECT_MAP
                                                                        : POLICY_OBJECT_SET,
                                    .name = words.at[1],
                                    .rules = ""};
        (is_chain ? read_rules : read_elements)(arena, body, object);
        map_put(objects, is_chain ? object->name : arena_printf(arena, "@%s", object->name),
                object);
    }
}

static void add_found(policy_table_t *table, map_t *unreached, const char *key) {
    const policy_object_t *object = map_remove(unreached, key);
    if (object) *policy_table_add(table, object->kind, object->name) = *object;
}

// Adds the objects that a rule or an element names.
static void add_named(policy_table_t *table, map_t *unreached, const char *line) {
    CLEANUP(arena_done) arena_t arena = {0};
    nft_words_t words = nft_listing_words(&arena, line);
    for (size_t i = 0; i < words.len; i++)
        if (streq(words.at[i], "jump") || streq(words.at[i], "goto"))
            add_found(table, unreached, words.at[i + 1]);
        else if (*words.at[i] == '@')
            add_found(table, unreached, words.at[i]);
}

void nft_listing_read(const char *listing, policy_table_t *table) {
    map_t unreached = {0};
    const char *key;
    void *value;
    if (!strstr(listing, "\n\tflags dormant")) read_objects(&table->arena, listing, &unreached);
    for (size_t at = 0; map_next(&unreached, &at, &key, &value);)
        if (((policy_object_t *)value)->declaration)
            add_found(table, &unreached, ((policy_object_t *)value)->name);
    for (size_t i = 0; i < table->objects.len; i++) { // it grows meanwhile
        const policy_object_t *object = table->objects.at[i];
        for (const char *rule = object->rules; *rule; rule += strcspn(rule, "\n") + 1)
            add_named(table, &unreached, rule);
        for (size_t k = 0; object->kind == POLICY_OBJECT_MAP && k < object->elements_len; k++)
            if (strstr(object->elements[k], "jump"))
                add_named(table, &unreached, object->elements[k]);
    }
    map_done(&unreached);
}
