#include "actors/machine/record/machine_record.h"
#include "runtime/crypto/keyring_lineage.h"

#define HEADING "# Written by troupe: this data folder is in use. `troupe reset` deletes this file."
enum { ID_DIGITS = 16, HEX = 16, DECIMAL = 10 };

bool machine_record_has_store(const machine_record_t *r, uint64_t id, const char *dir) {
    for (size_t i = 0; i < r->stores_len; i++)
        if ((!id || r->stores[i].id == id) && (!dir || streq(r->stores[i].dir, dir))) return true;
    return false;
}

void machine_record_add_store(arena_t *arena, machine_record_t *r, recorded_store_t store) {
    if (!store.id || machine_record_has_store(r, store.id, store.dir)) return;
    recorded_store_t *all = ARENA_ARRAY(arena, recorded_store_t, r->stores_len + 1);
    for (size_t i = 0; i < r->stores_len; i++) all[i] = r->stores[i];
    all[r->stores_len++] = store;
    r->stores = all;
}

// ---- parsing: the first line of a kind wins -----------------------------------------------------
static void set_once(const char **field, const char *value) {
    if (!*field) *field = value;
}

static void parse_key_id(char *rest, const char *ids[static KEY_PART_COUNT]) {
    const char *file = strsep(&rest, " ");
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        if (streq(file, key_copies_names.of[part].secret)) set_once(&ids[part], rest);
}

static void parse_key_line(const char *word, char *rest, key_record_t *keys) {
    if (streq(word, "key")) parse_key_id(rest, keys->ids);
    if (streq(word, "key-lost")) parse_key_id(rest, keys->loss.ids);
    if (streq(word, "key-lineage")) set_once(&keys->lineage, rest);
    if (streq(word, "key-cas")) set_once(&keys->cas, rest);
    if (streq(word, "key-front")) set_once(&keys->front_key, rest);
    if (streq(word, "keyring") && !keys->generation)
        keys->generation = strtoull(rest, NULL, DECIMAL);
    if (streq(word, "key-loss") && !keys->loss.generation) {
        keys->loss.generation = strtoull(rest, &rest, DECIMAL);
        keys->loss.wall_ms = strtoll(rest, NULL, DECIMAL);
    }
}

static void parse_line(arena_t *arena, char *line, machine_record_t *r) {
    if (run_counts_parse_line(arena, line, &r->counts)) return;
    if (needed_disks_parse_line(arena, line, &r->disks)) return;
    const char *word = strsep(&line, " ");
    if (!line) return;
    if (streq(word, "data")) set_once(&r->data, line);
    if (streq(word, "node")) set_once(&r->node, line);
    if (streq(word, "run")) set_once(&r->run, line);
    if (streq(word, "pki")) set_once(&r->pki, line);
    if (streq(word, NEEDED_FILES_WORD)) needed_files_add(&r->needs, line);
    if (streq(word, "store") && strlen(line) > ID_DIGITS + 1)
        machine_record_add_store(arena, r,
                                 (recorded_store_t){.id = strtoull(line, NULL, HEX),
                                                    .dir = line + ID_DIGITS + 1});
    parse_key_line(word, line, &r->keys);
}

static void parse_into(arena_t *arena, const char *text, machine_record_t *r) {
    char *rest = arena_strdup(arena, text);
    for (char *line; (line = strsep(&rest, "\n")) && rest;) parse_line(arena, line, r);
    r->is_readable = r->data;
}

machine_record_t machine_record_parse(arena_t *arena, const char *text) {
    machine_record_t r = {0};
    parse_into(arena, text, &r);
    return r;
}

// ---- the record and its copy --------------------------------------------------------------------
static void move_path(arena_t *arena, const char **path, const char *former, const char *data) {
    if (*path && has_prefix(*path, former) && (*path)[strlen(former)] == '/')
        *path = arena_printf(arena, "%s%s", data, *path + strlen(former));
}

// The copy in a folder that was moved names its former place and its former disks.
static machine_record_t moved_to(arena_t *arena, machine_record_t r, const char *data) {
    const char *former = r.data;
    if (!former || *former != '/') return (machine_record_t){0};
    move_path(arena, &r.run, former, data);
    move_path(arena, &r.pki, former, data);
    for (size_t i = 0; i < r.stores_len; i++) move_path(arena, &r.stores[i].dir, former, data);
    r.data = NULL;
    r.disks = (needed_disks_t){0};
    r.counts = (run_counts_t){0};
    return r;
}

// A configuration folder that is read-only, full or set back has missed rotations.
static bool has_later_keys(const key_record_t *copy, const key_record_t *first) {
    return copy->generation > first->generation && copy->generation > first->loss.generation &&
           keyring_lineages_overlap(or_empty(copy->lineage), or_empty(first->lineage));
}

machine_record_t machine_record_join(arena_t *arena, const char *data, const char *record,
                                     const char *copy) {
    machine_record_t first = machine_record_parse(arena, record);
    const machine_record_t second = machine_record_parse(arena, copy);
    if (!streq(or_empty(first.data), data)) first = moved_to(arena, first, data);
    if (!streq(or_empty(second.data), data))
        return first.is_readable ? first : moved_to(arena, second, data);
    const bool takes_keys = has_later_keys(&second.keys, &first.keys);
    parse_into(arena, copy, &first);
    if (takes_keys) first.keys = second.keys;
    return first;
}

// ---- printing -----------------------------------------------------------------------------------
static void print_key_ids(const char *word, const char *const ids[static KEY_PART_COUNT],
                          text_t *out) {
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        if (ids[part])
            text_addf(out, "%s %s %s\n", word, key_copies_names.of[part].secret, ids[part]);
}

void machine_record_print_keys(const key_record_t *keys, text_t *out) {
    print_key_ids("key", keys->ids, out);
    if (keys->generation) text_addf(out, "keyring %llu\n", (unsigned long long)keys->generation);
    if (keys->lineage) text_addf(out, "key-lineage %s\n", keys->lineage);
    if (keys->front_key) text_addf(out, "key-front %s\n", keys->front_key);
    if (keys->cas) text_addf(out, "key-cas %s\n", keys->cas);
    if (keys->loss.generation)
        text_addf(out, "key-loss %llu %lld\n", (unsigned long long)keys->loss.generation,
                  (long long)keys->loss.wall_ms);
    print_key_ids("key-lost", keys->loss.ids, out);
}

void machine_record_print(const machine_record_t *r, text_t *out) {
    assert(r->data && r->node && r->run);
    text_addf(out, HEADING "\ndata %s\nnode %s\nrun %s\n", r->data, r->node, r->run);
    if (r->pki) text_addf(out, "pki %s\n", r->pki);
    machine_record_print_keys(&r->keys, out);
    for (size_t i = 0; i < r->needs.len; i++)
        text_addf(out, NEEDED_FILES_WORD " %s\n", r->needs.paths[i]);
    needed_disks_print(r->disks, out);
    run_counts_print(&r->counts, out);
    for (size_t i = 0; i < r->stores_len; i++)
        text_addf(out, "store %016llx %s\n", (unsigned long long)r->stores[i].id, r->stores[i].dir);
}
