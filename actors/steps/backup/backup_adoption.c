#include "actors/steps/backup/backup_adoption.h"
#include "actors/machine/settings/setting_table.h"
#include "runtime/base/str_list.h"
#include "runtime/format/duration.h"

static const char *const retention_keys[] = {"keep", "keepDaily", "keepWeekly", "keepMonthly",
                                             "keepDeleted"};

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
bool backup_adoption_is_source(const backup_set_up_t *present, const char *node) {
    return !present->env.location || streq(or_empty(present->adopted_from), node);
}

// A number of the retention that is gone from the file stays, since that file may be cut off. An
// empty list of recipients counts as typed from the start, since it allows plain files.
backup_set_up_t backup_adoption_set_up(arena_t *arena, const backup_set_up_t *present,
                                       const char *node, backup_env_t env, const node_t *options,
                                       int64_t now_wall_ms) {
    const bool is_same = streq(or_empty(present->env.location), env.location);
    const int64_t number = now_wall_ms > present->number ? now_wall_ms : present->number + 1;
    node_t *next = node_new(arena, NODE_MAP);
    node_t *typed =
        is_same && present->typed ? node_dup(arena, present->typed) : node_new(arena, NODE_MAP);
    bool has_changed = !is_same || !backup_env_has_same_secrets(&present->env, &env);
    for (const config_field_t *f = backup_options; f->key; f++) {
        const node_t *own = node_get(options, f->key), *value = own;
        if (!backup_config_is_of_set_up(f->key)) continue;
        const node_t *was = is_same ? node_get(present->options, f->key) : nullptr;
        const bool is_plain = own && own->type == NODE_LIST && !own->first;
        if (!own && str_list_has(retention_keys, LENGTH_OF(retention_keys), f->key)) value = was;
        if (is_plain) value = nullptr;
        const bool differs = !streq(json_of(arena, value), json_of(arena, was)) ||
                             (is_plain && !node_get(typed, flag_of(f->key)));
        has_changed |= differs;
        if (value) node_put(arena, next, f->key, node_dup(arena, value));
        if (differs) node_remove(typed, flag_of(f->key));
        if (own && differs && (is_same || is_plain))
            node_put(arena, typed, flag_of(f->key),
                     node_str(arena, arena_printf(arena, "%lld", (long long)number)));
    }
    return (backup_set_up_t){.was_made = true,
                             .env = env,
                             .options = next,
                             .number = has_changed ? number : present->number,
                             .typed = typed,
                             .adopted_from = node};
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
    backup_config_t c = backup_options_default;
    for (const config_field_t *f = backup_options; f->key; f++) { // a later release may have more
        node_t *one = node_new(arena, NODE_MAP);
        const node_t *value = node_get(set_up->options, f->key);
        if (value) node_put(arena, one, f->key, node_dup(arena, value));
        (void)!config_read_map(arena, "", one, backup_role.config_kind, backup_options, &c,
                               nullptr);
    }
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
    node_put(arena, all, "number",
             node_str(arena, arena_printf(arena, "%lld", (long long)set_up->number)));
    *ret_applied = json_of(arena, all);
    return changed;
}
