#include "actors/steps/backup/backup_adoption.h"
#include "actors/machine/settings/setting_table.h"
#include "runtime/api/helpers/troupe/backup_policy.h"
#include "runtime/base/str_list.h"
#include "runtime/format/duration.h"

// This key marks a file that has another address now, or whose master is removed. Its numbers count
// until all files have one.
static const char HAS_LEFT[] = "hasLeft";
static const char *const lasting_keys[] = {"keep",        "keepDaily",   "keepWeekly",
                                           "keepMonthly", "keepDeleted", "recipients"};

static const char *json_of(arena_t *arena, const node_t *value) {
    text_t json = {.arena = arena};
    if (value) node_write_json(value, &json);
    return text_str(&json);
}

static node_t *parsed(arena_t *arena, const char *json) {
    node_t *value = nullptr;
    return node_parse_json(arena, json, strlen(json), SIZE_MAX, &value, nullptr) ? nullptr : value;
}

static const char *flag_of(const char *option) {
    const setting_t *s = setting_table;
    while (role_or_backup(s->role) != &backup_role || !streq(setting_option(s), option)) s++;
    return s->flag;
}

// ---- the set-up ---------------------------------------------------------------------------------
// Returns the first file that still has the address, but not that of the master `except`.
static const node_t *first_present(const node_t *files, const char *except) {
    const node_t *file = files->first;
    while (file && (node_get(file, HAS_LEFT) || streq(file->key, except))) file = file->next;
    return file;
}

bool backup_adoption_is_source(const backup_set_up_t *present, const char *node, const char *url) {
    if (!present->env.location) return true;
    if (!present->adopted) return false;
    return streq(present->env.location, url) ||
           (node_get(present->adopted, node) && !first_present(present->adopted, node));
}

backup_set_up_t backup_adoption_leave(arena_t *arena, const backup_set_up_t *present,
                                      const char *node) {
    const node_t *own = node_get(present->adopted, node);
    backup_set_up_t next = *present;
    if (!own || node_get(own, HAS_LEFT)) return next;
    node_t *files = node_dup(arena, present->adopted);
    node_put(arena, (node_t *)node_get(files, node), HAS_LEFT, node_str(arena, "true"));
    next.adopted = files;
    next.number++;
    return next;
}

// Options of a later release are left out.
static backup_config_t config_of(arena_t *arena, const node_t *options) {
    backup_config_t c = backup_options_default;
    for (const config_field_t *f = backup_options; f->key; f++) {
        node_t *one = node_new(arena, NODE_MAP);
        const node_t *value = node_get(options, f->key);
        if (value) node_put(arena, one, f->key, node_dup(arena, value));
        (void)!config_read_map(arena, "", one, backup_role.config_kind, backup_options, &c,
                               nullptr);
    }
    return c;
}

static node_t *number_node(arena_t *arena, int64_t number) {
    return node_str(arena, arena_printf(arena, "%lld", (long long)number));
}

// A protection that is gone from the file stays, since that file may be cut off.
static node_t *next_options_of_file(arena_t *arena, const node_t *was, const node_t *options) {
    node_t *next = node_new(arena, NODE_MAP);
    for (const config_field_t *f = backup_options; f->key; f++) {
        const node_t *value = node_get(options, f->key);
        if (!value && str_list_has(lasting_keys, LENGTH_OF(lasting_keys), f->key))
            value = node_get(was, f->key);
        if (value) node_put(arena, next, f->key, node_dup(arena, value));
    }
    return next;
}

static void set_option(arena_t *arena, node_t *options, const char *key, const node_t *value) {
    node_remove(options, key);
    if (value) node_put(arena, options, key, node_dup(arena, value));
}

// Each master has had `keep` backups of its own.
static void merge_file(arena_t *arena, node_t *all, const node_t *file) {
    const backup_config_t a = config_of(arena, all), b = config_of(arena, file);
    const struct {
        const char *key;
        bool is_safer;
    } rows[] = {{"interval", b.interval_ms && (!a.interval_ms || b.interval_ms < a.interval_ms)},
                {"hour", b.interval_ms && (!a.interval_ms || b.interval_ms < a.interval_ms)},
                {"keepDaily", b.keep_daily > a.keep_daily},
                {"keepWeekly", b.keep_weekly > a.keep_weekly},
                {"keepMonthly", b.keep_monthly > a.keep_monthly},
                {"keepDeleted", b.keeps_deleted},
                {"recipients", !a.recipients.len && node_get(file, "recipients")}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        if (rows[i].is_safer) set_option(arena, all, rows[i].key, node_get(file, rows[i].key));
    const int64_t keep = a.keep + b.keep;
    set_option(arena, all, "keep",
               number_node(arena, keep < BACKUP_POLICY_KEEP_MAX ? keep : BACKUP_POLICY_KEEP_MAX));
}

// Returns the files with the options of this one, in the same order.
static node_t *next_files(arena_t *arena, const node_t *files, const char *node,
                          const node_t *own) {
    node_t *next = node_new(arena, NODE_MAP);
    for (const node_t *file = files ? files->first : nullptr; file; file = file->next)
        node_put(arena, next, file->key, node_dup(arena, streq(file->key, node) ? own : file));
    if (!node_get(next, node)) node_put(arena, next, node, node_dup(arena, own));
    return next;
}

// A value counts as typed when a file changes it. So does an empty list of recipients from the
// start, since it allows plain files. The first master's secrets count.
backup_set_up_t backup_adoption_set_up(arena_t *arena, const backup_set_up_t *present,
                                       const char *node, backup_env_t env, const node_t *options,
                                       int64_t now_wall_ms) {
    const bool is_same = streq(or_empty(present->env.location), env.location);
    const int64_t number = now_wall_ms > present->number ? now_wall_ms : present->number + 1;
    const node_t *was = is_same ? node_get(present->adopted, node) : nullptr;
    const node_t *own = next_options_of_file(arena, node_get(present->adopted, node), options);
    const node_t *files = next_files(arena, is_same ? present->adopted : nullptr, node, own);
    node_t *all = node_dup(arena, files->first);
    node_t *typed =
        is_same && present->typed ? node_dup(arena, present->typed) : node_new(arena, NODE_MAP);
    node_remove(all, HAS_LEFT);
    if (!streq(first_present(files, "")->key, node)) env = present->env;
    if (was && streq(json_of(arena, was), json_of(arena, own)) &&
        backup_env_has_same_secrets(&present->env, &env))
        return *present;
    for (const node_t *file = files->first->next; file; file = file->next)
        merge_file(arena, all, file);
    for (const node_t *value = own->first; was && value; value = value->next)
        if (!streq(json_of(arena, value), json_of(arena, node_get(was, value->key))))
            set_option(arena, typed, flag_of(value->key), number_node(arena, number));
    const bool is_plain = node_get(all, "recipients") && !config_of(arena, all).recipients.len;
    set_option(arena, typed, flag_of("recipients"),
               is_plain ? number_node(arena, number) : nullptr);
    if (is_plain) node_remove(all, "recipients");
    return (backup_set_up_t){.was_made = true,
                             .env = env,
                             .options = all,
                             .number = number,
                             .typed = typed,
                             .adopted = files};
}

// ---- the policy ---------------------------------------------------------------------------------
// Go prints 24h0m0s.
static const char *interval_of(arena_t *arena, int64_t interval_ms) {
    constexpr int64_t HOUR_MS = INT64_C(3600) * 1000;
    char text[DURATION_TEXT_MAX];
    if (interval_ms && !(interval_ms % HOUR_MS))
        return arena_printf(arena, "%lldh", (long long)(interval_ms / HOUR_MS));
    (void)duration_print(interval_ms * 1000 * 1000, text);
    return arena_strdup(arena, text);
}

static node_t *whole_spec(arena_t *arena, const backup_set_up_t *set_up) {
    const backup_config_t c = config_of(arena, set_up->options);
    const char *hour =
        c.hour == BACKUP_ANY_HOUR ? "null" : arena_printf(arena, "%lld", (long long)c.hour);
    return parsed(arena,
                  arena_printf(arena,
                               "{\"interval\":\"%s\",\"hour\":%s,\"keep\":%lld,\"keepDaily\":%lld,"
                               "\"keepWeekly\":%lld,\"keepMonthly\":%lld,\"keepDeleted\":%s}",
                               interval_of(arena, c.interval_ms), hour, (long long)c.keep,
                               (long long)c.keep_daily, (long long)c.keep_weekly,
                               (long long)c.keep_monthly, c.keeps_deleted ? "true" : "false"));
}

static int64_t number_in(const node_t *map, const char *key) {
    return strtoll(or_empty(node_get_str(map, key)), nullptr, 10);
}

node_t *backup_adoption_spec(arena_t *arena, const backup_set_up_t *set_up, const char *applied,
                             const char **ret_applied) {
    const node_t *before = applied ? parsed(arena, applied) : nullptr;
    node_t *all = whole_spec(arena, set_up), *changed = node_new(arena, NODE_MAP);
    if (before && number_in(before, "number") >= set_up->number) return nullptr;
    for (const node_t *field = all->first; field; field = field->next)
        if (!streq(json_of(arena, field), json_of(arena, node_get(before, field->key))) ||
            number_in(set_up->typed, flag_of(field->key)) > number_in(before, "number"))
            node_put(arena, changed, field->key, node_dup(arena, field));
    node_put(arena, all, "number", number_node(arena, set_up->number));
    *ret_applied = json_of(arena, all);
    return changed;
}
