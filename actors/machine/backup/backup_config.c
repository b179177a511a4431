#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/backup_set_up.h"
#include "actors/machine/settings/setting_table.h"
#include "runtime/base/str_list.h"
#include "runtime/io/config_tree.h"

const role_t backup_role = {.role = "backup",
                            .args_size = sizeof(backup_config_t),
                            .defaults = &backup_options_default,
                            .config_kind = "Backup",
                            .config = backup_options};

const role_t *role_or_backup(const char *name) {
    if (!name) return NULL;
    return streq(name, backup_role.role) ? &backup_role : role_find(name);
}

bool backup_config_is_of_set_up(const char *option) {
    static const char *const of_machine[] = {"dir", "hook", "location"};
    return !str_list_has(of_machine, LENGTH_OF(of_machine), option);
}

static err_t refuse(const role_sources_t *sources, const char *option, const char *rule,
                    why_t *why) {
    const config_place_t at = role_place(sources, option);
    return config_error(why, ERR_INVALID, at.file, at.node->line, "%s: must be %s", at.node->key,
                        rule);
}

static const char *file_of(const role_sources_t *sources, const char *option) {
    const config_place_t at = role_place(sources, option);
    return at.node ? at.file : NULL;
}

// The set-up has each value as a text, or as a list of texts.
static const node_t *options_of_machine(arena_t *arena, const role_sources_t *sources) {
    node_t *all = node_new(arena, NODE_MAP);
    for (const config_field_t *f = backup_options; f->key; f++) {
        const node_t *value = role_place(sources, f->key).node;
        if (!value || value->type == NODE_NULL || !backup_config_is_of_set_up(f->key)) continue;
        node_put(arena, all, f->key,
                 value->type == NODE_LIST ? node_dup(arena, value) : node_str(arena, value->text));
    }
    return all;
}

static err_t read_sources(arena_t *arena, const topology_vars_t *vars, backup_config_t *c,
                          role_sources_t *sources, why_t *why) {
    err_t err = role_read(&backup_role, vars, arena, c, sources, why);
    if (err) return err;
    const node_t *recipients = role_place(sources, "recipients").node;
    c->of_machine = options_of_machine(arena, sources);
    c->has_own_file = sources->in_file;
    c->has_interval = c->has_own_file || file_of(sources, "interval");
    c->has_keep = file_of(sources, "keep");
    c->dir_file = file_of(sources, "dir");
    c->hook_file = file_of(sources, "hook");
    c->location_file = file_of(sources, "location");
    c->recipients_file = file_of(sources, "recipients");
    c->is_cut = recipients && recipients->type == NODE_NULL;
    if (!is_empty(c->dir) && *c->dir != '/')
        return refuse(sources, "dir", "a path that begins with /", why);
    if (!is_empty(c->hook) && *c->hook != '/')
        return refuse(sources, "hook", "a path that begins with /", why);
    if (!is_empty(c->location) && *c->location != '/' && !strchr(c->location, ':'))
        return refuse(sources, "location",
                      "a path that begins with /, or such as s3:https://HOST/BUCKET", why);
    for (size_t i = 0; i < c->recipients.len; i++)
        if (!has_prefix(c->recipients.at[i], "age1") && !has_prefix(c->recipients.at[i], "ssh-"))
            return refuse(sources, "recipients", "public keys that begin with age1 or ssh-", why);
    return ERR_OK;
}

// Options of a later release are left out.
static node_t *options_from_set_up(arena_t *arena, const role_sources_t *sources,
                                   const backup_config_t *c, const backup_set_up_t *set_up) {
    node_t *taken = node_new(arena, NODE_MAP);
    for (const config_field_t *f = backup_options; f->key; f++) {
        const node_t *value = streq(f->key, "location") ? node_str(arena, set_up->env.location)
                                                        : node_get(set_up->options, f->key);
        const bool is_recipients = streq(f->key, "recipients");
        const bool is_own = role_place(sources, f->key).node && !(is_recipients && c->is_cut);
        if (value && !is_own && (c->is_clusters_location || is_recipients))
            node_put(arena, taken, f->key, node_dup(arena, value));
    }
    return taken;
}

// A flag was typed for the set-up's value. It says nothing about one that this master has itself.
// Without `sources` that is not considered.
static node_t *typed_options(arena_t *arena, const role_sources_t *sources,
                             const backup_set_up_t *set_up) {
    node_t *typed = node_new(arena, NODE_MAP);
    for (const setting_t *s = setting_table; s->key; s++) {
        const char *number = s->flag ? node_get_str(set_up->typed, s->flag) : NULL;
        if (number && role_or_backup(s->role) == &backup_role &&
            !(sources && role_place(sources, setting_option(s)).node))
            node_put(arena, typed, setting_option(s), node_str(arena, number));
    }
    return typed;
}

static err_t add_set_up(arena_t *arena, const topology_vars_t *vars, const role_sources_t *sources,
                        backup_config_t *c, why_t *why) {
    backup_set_up_t set_up;
    const err_t err = backup_set_up_read(arena, vars, &set_up, why);
    c->has_set_up = set_up.was_made;
    c->set_up_number = set_up.number;
    if (err || !set_up.env.location) return err;
    const char *file = backup_set_up_file(arena, vars);
    c->is_clusters_location =
        !c->location_file ||
        streq(backup_env_address(arena, or_empty(c->location)), set_up.env.location);
    const node_t *taken = c->of_cluster = options_from_set_up(arena, sources, c, &set_up);
    c->typed_options = typed_options(arena, sources, &set_up);
    c->typed_for_cluster = typed_options(arena, nullptr, &set_up);
    c->is_adopted = set_up.adopted;
    c->has_interval |= node_get(taken, "interval") != NULL;
    c->has_keep |= node_get(taken, "keep") != NULL;
    if (node_get(taken, "location")) c->location_file = file;
    if (node_get(taken, "recipients")) {
        c->recipients_file = file;
        c->is_cut = false;
    }
    return config_read_map(arena, file, taken, backup_role.config_kind, backup_options, c, why);
}

static err_t read_config(arena_t *arena, const topology_vars_t *vars, bool reads_set_up,
                         backup_config_t *ret, why_t *why) {
    role_sources_t sources;
    *ret = backup_options_default;
    err_t err = read_sources(arena, vars, ret, &sources, why);
    if (!err && reads_set_up) err = add_set_up(arena, vars, &sources, ret, why);
    if (err) *ret = backup_options_default;
    if (is_empty(ret->dir)) ret->dir = arena_printf(arena, "%s/" BACKUP_FOLDER, vars->data);
    return err;
}

err_t backup_config_read(arena_t *arena, const topology_vars_t *vars, backup_config_t *ret,
                         why_t *why) {
    return read_config(arena, vars, true, ret, why);
}

err_t backup_config_read_own(arena_t *arena, const topology_vars_t *vars, backup_config_t *ret,
                             why_t *why) {
    return read_config(arena, vars, false, ret, why);
}

const node_t *backup_config_retention(arena_t *arena, const backup_config_t *config,
                                      const backup_config_t *other) {
    const struct {
        const char *key;
        int64_t own, other;
    } rows[] = {{"keep", config->keep, other->keep},
                {"keepDaily", config->keep_daily, other->keep_daily},
                {"keepWeekly", config->keep_weekly, other->keep_weekly},
                {"keepMonthly", config->keep_monthly, other->keep_monthly}};
    node_t *map = node_new(arena, NODE_MAP);
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        if (rows[i].own != rows[i].other)
            node_put(arena, map, rows[i].key,
                     node_str(arena, arena_printf(arena, "%lld", (long long)rows[i].own)));
    if (config->keeps_deleted != other->keeps_deleted)
        node_put(arena, map, "keepDeleted",
                 node_str(arena, config->keeps_deleted ? "true" : "false"));
    return map;
}

// ---- public keys --------------------------------------------------------------------------------
static uint32_t bech32_step(uint32_t sum, uint32_t value) {
    static const uint32_t generator[] = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd,
                                         0x2a1462b3};
    uint32_t next = (sum & 0x1ffffff) << 5 ^ value;
    for (size_t i = 0; i < LENGTH_OF(generator); i++)
        if (sum >> (25 + i) & 1) next ^= generator[i];
    return next;
}

// Keys of age are written in Bech32 (BIP 173): a name, "1", and data that end with a checksum.
static bool is_bech32(const char *text) {
    static const char digits[] = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    const char *separator = strrchr(text, '1');
    if (!separator || separator[1 + strspn(separator + 1, digits)]) return false;
    uint32_t sum = 1;
    for (const char *at = text; at < separator; at++) sum = bech32_step(sum, (uint8_t)*at >> 5);
    sum = bech32_step(sum, 0);
    for (const char *at = text; at < separator; at++) sum = bech32_step(sum, (uint8_t)*at & 31);
    for (const char *at = separator + 1; *at; at++)
        sum = bech32_step(sum, (uint32_t)(strchr(digits, *at) - digits));
    return sum == 1;
}

bool backup_config_is_whole_key(const char *recipient) {
    enum { SSH_KEY_LEN_MIN = 68 }; // a key of ssh-ed25519 has so many characters
    if (!has_prefix(recipient, "ssh-")) return is_bech32(recipient);
    const char *key = recipient + strcspn(recipient, " ");
    size_t len = strcspn(key + strspn(key, " "), " ");
    return len >= SSH_KEY_LEN_MIN && len % 4 == 0;
}
