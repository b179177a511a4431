#include "actors/machine/compare/state_facts.h"
#include "runtime/base/str_list.h"

enum { ITEMS_NAMED_MAX = 5 };

const char *const facts_subject_names[FACTS_SUBJECTS] = {[FACTS_CONTAINERS] = "containers",
                                                         [FACTS_ADDRESSES] = "addresses",
                                                         [FACTS_SERVICES] = "service rules",
                                                         [FACTS_POLICIES] = "policies",
                                                         [FACTS_ROUTES] = "routes",
                                                         [FACTS_NAMES] = "names",
                                                         [FACTS_INGRESS] = "ingress",
                                                         [FACTS_MOUNTS] = "mounts",
                                                         [FACTS_GIVEN] = "given",
                                                         [FACTS_UNREAD] = "unread"};

// ---- facts --------------------------------------------------------------------------------------
typedef struct {
    VEC(const char *) items;
    bool is_sorted; // by the first reader after a change
} facts_entry_t;

static const char *printable(arena_t *arena, const char *text) {
    char *copy = arena_strdup(arena, text);
    for (char *c = copy; *c; c++)
        if ((unsigned char)*c < ' ' || *c == 0x7f) *c = '?';
    return copy;
}

static facts_entry_t *entry_for(state_facts_t *facts, facts_subject_t subject, const char *key) {
    key = printable(facts->arena, key);
    facts_entry_t *entry = map_get(&facts->of[subject], key);
    if (!entry) map_put(&facts->of[subject], key, entry = ARENA_NEW(facts->arena, facts_entry_t));
    return entry;
}

void state_facts_add(state_facts_t *facts, facts_subject_t subject, const char *key,
                     const char *item) {
    facts_entry_t *entry = entry_for(facts, subject, key);
    vec_push(&entry->items, printable(facts->arena, item));
    entry->is_sorted = false;
}

static void sort_entry(facts_entry_t *entry) {
    const char **at = entry->items.at;
    size_t kept = 0;
    str_list_sort(at, entry->items.len);
    for (size_t i = 0; i < entry->items.len; i++)
        if (!kept || !streq(at[kept - 1], at[i])) at[kept++] = at[i];
    entry->items.len = kept;
    entry->is_sorted = true;
}

facts_items_t state_facts_items(const state_facts_t *facts, facts_subject_t subject,
                                const char *key) {
    facts_entry_t *entry = map_get(&facts->of[subject], printable(facts->arena, key));
    if (!entry) return (facts_items_t){0};
    if (!entry->is_sorted) sort_entry(entry);
    return (facts_items_t){.at = entry->items.at, .len = entry->items.len};
}

static bool has_item(facts_items_t items, const char *item) {
    return items.len && bsearch(&item, items.at, items.len, sizeof *items.at, str_list_order);
}

bool state_facts_has(const state_facts_t *facts, facts_subject_t subject, const char *key,
                     const char *item) {
    return has_item(state_facts_items(facts, subject, key), item);
}

const char *state_facts_given(const state_facts_t *facts, const char *key) {
    facts_items_t items = state_facts_items(facts, FACTS_GIVEN, key);
    return items.len ? items.at[0] : NULL;
}

void state_facts_add_unread(state_facts_t *facts, facts_subject_t subject, const char *reason) {
    state_facts_add(facts, FACTS_UNREAD, facts_subject_names[subject], reason);
}

void state_facts_set_owner(state_facts_t *wanted, const char *key, const char *owner) {
    map_put(&wanted->owners, key, arena_strdup(wanted->arena, owner));
}

void state_facts_accept(state_facts_t *wanted, const state_facts_t *real, facts_subject_t subject,
                        const char *key) {
    facts_items_t items = state_facts_items(real, subject, key);
    vec_reset(&entry_for(wanted, subject, key)->items);
    for (size_t i = 0; i < items.len; i++) state_facts_add(wanted, subject, key, items.at[i]);
}

void state_facts_done(state_facts_t *facts) {
    void *entry;
    for (facts_subject_t subject = 0; subject < FACTS_SUBJECTS; subject++) {
        for (size_t at = 0; map_next(&facts->of[subject], &at, NULL, &entry);)
            vec_done(&((facts_entry_t *)entry)->items);
        map_done(&facts->of[subject]);
    }
    map_done(&facts->owners);
}

// ---- as text ------------------------------------------------------------------------------------
void state_facts_print(const state_facts_t *facts, text_t *out) {
    for (facts_subject_t subject = 0; subject < FACTS_SUBJECTS; subject++) {
        const char **keys = map_sorted_keys(&facts->of[subject]);
        for (size_t i = 0; i < map_len(&facts->of[subject]); i++) {
            facts_items_t items = state_facts_items(facts, subject, keys[i]);
            for (size_t k = 0; k < items.len; k++)
                text_addf(out, "%s\t%s\t%s\n", facts_subject_names[subject], keys[i], items.at[k]);
        }
        free(keys);
    }
}

void state_facts_parse(state_facts_t *facts, const char *text) {
    CLEANUP(free_charp) char *copy = str_dup(text);
    for (char *rest = copy, *line; (line = strsep(&rest, "\n"));) {
        const char *name = strsep(&line, "\t"), *key = strsep(&line, "\t");
        for (facts_subject_t subject = 0; line && subject < FACTS_SUBJECTS; subject++)
            if (streq(name, facts_subject_names[subject]))
                state_facts_add(facts, subject, key, line);
    }
}

// ---- differences --------------------------------------------------------------------------------
// Returns the items that `others` lacks, as a list for people; "": there are none.
static const char *list_only_in(arena_t *arena, facts_items_t items, facts_items_t others) {
    text_t list = {.arena = arena};
    size_t count = 0;
    for (size_t i = 0; i < items.len; i++)
        if (!has_item(others, items.at[i]) && count++ < ITEMS_NAMED_MAX)
            text_addf(&list, "%s%s", count > 1 ? ", " : "", items.at[i]);
    if (count > ITEMS_NAMED_MAX) text_addf(&list, " and %zu more", count - ITEMS_NAMED_MAX);
    return text_str(&list);
}

static void compare_key(const state_facts_t *wanted, const state_facts_t *real,
                        facts_subject_t subject, const char *key, facts_differences_t *out) {
    arena_t *arena = wanted->arena;
    facts_items_t due = state_facts_items(wanted, subject, key);
    facts_items_t found = state_facts_items(real, subject, key);
    const char *missing = list_only_in(arena, due, found);
    const char *surplus = list_only_in(arena, found, due);
    if (!*missing && !*surplus) return;
    const char *owner = map_get(&wanted->owners, key), *name = facts_subject_names[subject];
    text_t text = {.arena = arena}, id = {.arena = arena};
    text_addf(&text, "%s: %s%s%s: ", name, key, owner ? " of " : "", or_empty(owner));
    if (*missing && *surplus)
        text_addf(&text, "expected %s, found %s", missing, surplus);
    else
        text_addf(&text, "%s %s",
                  *missing ? "missing:" : "unexpected:", *missing ? missing : surplus);
    text_addf(&id, "%s\t%s", name, key);
    for (size_t i = 0; i < found.len; i++) text_addf(&id, "\t%s", found.at[i]);
    vec_push(out, ((facts_difference_t){.text = text_str(&text), .id = text_str(&id)}));
}

static void compare_subject(const state_facts_t *wanted, const state_facts_t *real,
                            facts_subject_t subject, facts_differences_t *out) {
    const char **keys = map_sorted_keys(&wanted->of[subject]);
    for (size_t i = 0; i < map_len(&wanted->of[subject]); i++)
        compare_key(wanted, real, subject, keys[i], out);
    free(keys);
    keys = map_sorted_keys(&real->of[subject]);
    for (size_t i = 0; i < map_len(&real->of[subject]); i++)
        if (!map_get(&wanted->of[subject], keys[i]))
            compare_key(wanted, real, subject, keys[i], out);
    free(keys);
}

void state_facts_compare(const state_facts_t *wanted, const state_facts_t *real,
                         facts_differences_t *out) {
    for (facts_subject_t subject = 0; subject < FACTS_GIVEN; subject++) {
        const char *name = facts_subject_names[subject];
        facts_items_t reasons = state_facts_items(real, FACTS_UNREAD, name);
        if (!reasons.len) {
            compare_subject(wanted, real, subject, out);
            continue;
        }
        const char *text =
            arena_printf(wanted->arena, "%s: cannot be read: %s", name, reasons.at[0]);
        vec_push(out, ((facts_difference_t){.text = text, .id = name}));
    }
}
