#include "cli/troupe/config/setting_show.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/backup_env.h"
#include "actors/shared/network/cluster_ranges.h"
#include "cli/troupe/config/option_text.h"
#include "runtime/base/str_list.h"

enum { VALUE_COLUMN = 38, SOURCE_COLUMN = 66 };

static void add_row(text_t *out, const setting_view_t *view, const char *key, const char *value,
                    const char *source) {
    if (view && view->keys_len && !str_list_has(view->keys, view->keys_len, key)) return;
    size_t start = out->len;
    text_addf(out, "%s  ", key);
    text_pad(out, VALUE_COLUMN, start);
    text_addf(out, "%s  ", value);
    text_pad(out, SOURCE_COLUMN, start);
    text_addf(out, "%s\n", source);
}

static const char *source_of(const settings_t *settings, const setting_t *s, config_place_t at) {
    if (!at.node) return "default";
    if (at.file == settings->shared_file) return "cluster";
    if (settings_in_flags(settings, s).node == at.node)
        return arena_printf(settings->arena, "flag --%s", s->flag);
    return settings_place_text(settings->arena, at);
}

static err_t add_variables(text_t *out, arena_t *arena, const setting_view_t *view, why_t *why) {
    const topology_vars_t *vars = &view->topology->vars;
    settings_t settings;
    err_t err = settings_load(arena, vars_settings(vars), &settings, why);
    if (err) return err;
    const setting_t *name = setting_find("node"), *ip = setting_find("nodeIP");
    add_row(out, view, name->key, vars->node,
            streq(or_empty(node_get_str(settings.in_file, name->key)), vars->node)
                ? source_of(&settings, name, settings_in_file(&settings, name))
                : "flag --node, or the host name");
    add_row(out, view, ip->key, vars->node_ip,
            vars->node_ip_is_of_file    ? source_of(&settings, ip, settings_in_file(&settings, ip))
            : vars->node_ip_is_detected ? "detected"
                                        : "flag --node-ip");
    return ERR_OK;
}

// ---- values that no file sets -------------------------------------------------------------------
// Returns the value that a setting of the cluster gives an option; NULL: it gives none.
static const void *value_of_cluster(arena_t *arena, const setting_view_t *view, const char *key,
                                    const void *own) {
    const timeouts_t *timeouts = &timeouts_standard;
    if (view->cluster) (void)!timeouts_find(view->cluster->timeouts, &timeouts, NULL);
    const int64_t *time = option_text_timeout(timeouts, key);
    if (time || (!streq(key, "podRange") && !streq(key, "serviceRange"))) return time;
    const char *configured = *(const char *const *)own;
    const char *range = streq(key, "podRange")
                            ? cluster_pod_range(configured, view->kubernetes)
                            : cluster_service_range(configured, view->kubernetes);
    return streq(range, configured) ? NULL : arena_dup(arena, (const void *)&range, sizeof range);
}

static bool is_zero(const config_field_t *field, const void *at) {
    switch (field->type) {
    case CONFIG_STRING: return is_empty(*(const char *const *)at);
    case CONFIG_STRINGS: return !((const config_strings_t *)at)->len;
    case CONFIG_BOOL: return false;
    default: return !*(const int64_t *)at;
    }
}

// Some actors choose a default themselves. The description of the option names it.
static const char *described_default(arena_t *arena, const config_field_t *field) {
    const char *text = strstr(field->help, "; default");
    bool is_text = field->type == CONFIG_STRING || field->type == CONFIG_STRINGS;
    if (!text) return is_text && !strstr(field->help, "default") ? "(none)" : "(built in)";
    text += strlen("; default");
    return arena_printf(arena, "(%s)", text + strspn(text, ": "));
}

// The controllers publish podRange only if no node has a part of another range.
static const char *note_kept_range(arena_t *arena, const setting_view_t *view, const char *own) {
    const char *kept = cluster_pod_range(CLUSTER_POD_RANGE, view->kubernetes);
    cidr_t range;
    if (!view->kubernetes || !cidr_parse(own, &range) ||
        streq(cidr_print(arena, cidr_masked(range)), kept))
        return "";
    return arena_printf(arena, "; not in force: the cluster keeps %s", kept);
}

// ---- roles --------------------------------------------------------------------------------------
static void add_setting(text_t *out, const setting_view_t *view, const role_sources_t *sources,
                        const setting_t *s, const void *args) {
    arena_t *arena = sources->settings.arena;
    const config_field_t *field = setting_field(s);
    const config_place_t place = role_place(sources, field->key);
    const void *at = (const char *)args + field->offset;
    const void *of_cluster = place.node ? NULL : value_of_cluster(arena, view, s->key, at);
    text_t value = {.arena = arena};
    if (!place.node && !of_cluster && !sources->role->defaults && is_zero(field, at))
        text_add(&value, described_default(arena, field));
    else
        option_text_value(&value, field, of_cluster ? of_cluster : at);
    const char *source =
        of_cluster && view->cluster ? "cluster" : source_of(&sources->settings, s, place);
    if (sources->role == &backup_role &&
        node_get(((const backup_config_t *)args)->of_cluster, field->key))
        source = "the cluster's set-up";
    if (place.node && streq(s->key, "podRange"))
        source = arena_printf(arena, "%s%s", source,
                              note_kept_range(arena, view, *(const char *const *)at));
    add_row(out, view, s->key, text_str(&value), source);
}

// The address of the cluster's set-up may have a password, as in rest:https://USER:PASSWORD@HOST.
static err_t read_backup_config(arena_t *arena, const topology_vars_t *vars, backup_config_t *ret,
                                why_t *why) {
    why_t unread;
    if (!backup_config_read(arena, vars, ret, &unread)) {
        if (node_get(ret->of_cluster, "location"))
            ret->location = backup_env_hide_password(arena, ret->location);
        return ERR_OK;
    }
    const err_t err = backup_config_read_own(arena, vars, ret, why);
    if (!err) fprintf(stderr, "warning: %s\n", unread.text);
    return err;
}

// Leaves *ret_args NULL if this machine does not run the role.
static err_t read_role(arena_t *arena, const topology_t *t, const role_t *role,
                       role_sources_t *ret_sources, const void **ret_args, why_t *why) {
    const topology_actor_t *actor =
        role_first_actor(t, role == &backup_role ? "apiserver" : role->role);
    *ret_args = NULL;
    if (!actor) return ERR_OK;
    if (role == &backup_role) {
        backup_config_t *config = ARENA_NEW(arena, backup_config_t);
        *ret_args = config;
        const err_t err = read_backup_config(arena, &t->vars, config, why);
        return err ? err
                   : role_read(role, &t->vars, arena, &(backup_config_t){0}, ret_sources, why);
    }
    err_t err = role_args(role, t, actor, arena, ret_args, why);
    if (!err && streq(role->role, "kubelet")) {
        const kubelet_args_t filled = kubelet_args_filled(arena, *ret_args, actor->name);
        *ret_args = arena_dup(arena, &filled, sizeof filled);
    }
    return err ? err : role_sources(role, t, actor, arena, ret_sources, why);
}

err_t setting_show(text_t *out, const setting_view_t *view, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    add_row(out, NULL, "KEY", "VALUE", "SOURCE");
    const network_option_t *option;
    for (size_t i = 0; view->cluster && (option = cluster_key_at(i)); i++)
        add_row(out, view, option->key, cluster_values_get(&arena, view->cluster, option),
                "cluster");
    err_t err = add_variables(out, &arena, view, why);
    role_sources_t sources = {0};
    const void *args = NULL;
    for (const setting_t *s = setting_table; !err && s->key; s++) {
        if (!s->role) continue;
        if (role_or_backup(s->role) != role_or_backup(s[-1].role))
            err = read_role(&arena, view->topology, role_or_backup(s->role), &sources, &args, why);
        if (!err && args) add_setting(out, view, &sources, s, args);
    }
    return err;
}
