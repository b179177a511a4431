#include "actors/machine/topology/role.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/settings/value_forms.h"
#include "runtime/base/vec.h"
#include "runtime/format/ip.h"
#include <unistd.h>

const role_t *role_find(const char *role) {
    for (const role_t *r = roles; r->role; r++)
        if (streq(r->role, role)) return r;
    return NULL;
}

// `name` NULL: any.
static const topology_actor_t *find_actor(const topology_t *t, const char *role, const char *name) {
    for (size_t p = 0; p < t->processes_len; p++)
        for (size_t d = 0; d < t->processes[p].dispatchers_len; d++) {
            const topology_dispatcher_t *at = &t->processes[p].dispatchers[d];
            for (size_t a = 0; a < at->actors_len; a++)
                if (streq(at->actors[a].role, role) && (!name || streq(at->actors[a].name, name)))
                    return &at->actors[a];
        }
    return NULL;
}

// String options whose default is an option of another role, so that each is set in one place.
// The two actors have the same name. The rows must not form a cycle.
static const struct {
    const char *role, *key, *from_role, *from_key;
} inherited[] = {
    {"dns", "clusterDomain", "kubelet", "clusterDomain"},
    {"dns", "resolvConf", "kubelet", "resolvConf"},
    {"gateway", "clusterDomain", "dns", "clusterDomain"},
    {"gateway", "serviceAccountIssuer", "apiserver", "serviceAccountIssuer"},
    {"proxy", "runDir", "kubelet", "runDir"},
};

static size_t offset_of(const role_t *role, const char *key) {
    const config_field_t *f = role->config;
    while (f->key && !streq(f->key, key)) f++;
    assert(f->key && f->type == CONFIG_STRING);
    return f->offset;
}

static err_t inherit(const role_t *role, const topology_t *t, const char *name, arena_t *arena,
                     void *args, why_t *why) {
    for (size_t i = 0; i < LENGTH_OF(inherited); i++) {
        if (!streq(inherited[i].role, role->role)) continue;
        const role_t *from = role_find(inherited[i].from_role);
        const topology_actor_t *other = find_actor(t, from->role, name);
        const void *theirs;
        if (!other) continue;
        err_t e = role_args(from, t, other, arena, &theirs, why);
        if (e) return e;
        const char *value =
            *(const char *const *)((const char *)theirs + offset_of(from, inherited[i].from_key));
        if (!is_empty(value))
            *(const char **)((char *)args + offset_of(role, inherited[i].key)) = value;
    }
    return ERR_OK;
}

const char *role_file(arena_t *arena, const topology_t *t, const topology_actor_t *actor) {
    return actor->config ? actor->config
                         : arena_printf(arena, "%s/%s.yaml", t->vars.config, actor->role);
}

static bool has_shared_settings(const role_t *role) {
    for (const setting_t *s = setting_table; s->key; s++)
        if (s->traits & SETTING_SHARED && streq(s->role, role->role)) return true;
    return false;
}

err_t role_sources(const role_t *role, const topology_t *t, const topology_actor_t *actor,
                   arena_t *arena, role_sources_t *ret, why_t *why) {
    *ret = (role_sources_t){.role = role,
                            .file = role_file(arena, t, actor),
                            .topology_file = t->file,
                            .in_topology = node_dup(arena, actor->set)};
    err_t e = settings_load(arena, vars_settings(&t->vars), &ret->settings, why);
    if (!e && has_shared_settings(role))
        e = settings_load_shared(&ret->settings, vars_settings(&t->vars), why);
    if (!e && (actor->config || !config_file_is_absent(ret->file)))
        e = config_tree_load_map(arena, ret->file, &ret->in_file, why);
    if (!e && ret->in_file)
        e = config_tree_check_kind(ret->in_file, ret->file, role->config_kind, why);
    if (!e) e = value_forms_of_eviction(arena, ret->file, ret->in_file, why);
    return e ? e : value_forms_of_eviction(arena, t->file, ret->in_topology, why);
}

config_place_t role_place(const role_sources_t *sources, const char *option) {
    const setting_t *setting = setting_of_option(sources->role->role, option);
    config_place_t flag = {0}, in_settings = {0};
    if (setting) {
        flag = settings_in_flags(&sources->settings, setting);
        in_settings = settings_in_file(&sources->settings, setting);
    }
    const node_t *set = node_get(sources->in_topology, option);
    const node_t *in_file = node_get(sources->in_file, option);
    if (flag.node) return flag;
    const config_place_t own = in_file ? (config_place_t){sources->file, in_file} : in_settings;
    if (!set || (own.node && setting && setting->traits & SETTING_ADDS)) return own;
    return (config_place_t){sources->topology_file, set};
}

static config_strings_t joined(arena_t *arena, config_strings_t first, config_strings_t second) {
    const char **all = ARENA_ARRAY(arena, const char *, first.len + second.len + 1);
    for (size_t i = 0; i < first.len; i++) all[i] = first.at[i];
    for (size_t i = 0; i < second.len; i++) all[first.len + i] = second.at[i];
    return (config_strings_t){all, first.len + second.len};
}

static err_t apply_setting(const role_sources_t *sources, const setting_t *setting, void *args,
                           why_t *why) {
    const char *option = setting_option(setting);
    const config_place_t at = role_place(sources, option);
    bool adds = setting->traits & SETTING_ADDS && node_get(sources->in_topology, option);
    if (!at.node || at.file == sources->topology_file) return ERR_OK;
    if (at.file == sources->file && !adds) return ERR_OK;
    config_field_t fields[2] = {*setting_field(setting)};
    fields[0].key = setting->key; // messages have the key that the user wrote
    node_t value = *at.node, map = {.type = NODE_MAP, .first = &value};
    value.next = NULL;
    config_strings_t *list = adds ? (void *)((char *)args + fields[0].offset) : NULL;
    const config_strings_t before = list ? *list : (config_strings_t){0};
    err_t e = config_read_map(sources->settings.arena, at.file, &map, "", fields, args, why);
    if (!e && list) *list = joined(sources->settings.arena, before, *list);
    return e;
}

err_t role_apply(const role_sources_t *sources, void *args, why_t *why) {
    const role_t *role = sources->role;
    arena_t *arena = sources->settings.arena;
    err_t e = ERR_OK;
    if (sources->in_file)
        e = config_read_map(arena, sources->file, sources->in_file, role->config_kind, role->config,
                            args, why);
    if (!e && sources->in_topology)
        e = config_read_map(arena, sources->topology_file, sources->in_topology, role->config_kind,
                            role->config, args, why);
    for (const setting_t *s = setting_table; !e && s->key; s++)
        if (s->role && streq(s->role, role->role)) e = apply_setting(sources, s, args, why);
    return e;
}

err_t role_read(const role_t *role, const topology_vars_t *vars, arena_t *arena, void *args,
                role_sources_t *ret_sources, why_t *why) {
    role_sources_t sources;
    err_t e = role_sources(role, &(topology_t){.vars = *vars},
                           &(topology_actor_t){.role = role->role}, arena, &sources, why);
    if (ret_sources) *ret_sources = sources;
    return e ? e : role_apply(&sources, args, why);
}

const topology_actor_t *role_first_actor(const topology_t *t, const char *role) {
    return find_actor(t, role, NULL);
}

err_t role_args(const role_t *role, const topology_t *t, const topology_actor_t *actor,
                arena_t *arena, const void **ret_args, why_t *why) {
    void *args = arena_alloc(arena, role->args_size + 1);
    if (role->defaults) memcpy(args, role->defaults, role->args_size);
    for (size_t i = 0; i < LENGTH_OF(role->beside) && role->beside[i].role; i++)
        *(bool *)((char *)args + role->beside[i].at) =
            find_actor(t, role->beside[i].role, actor->name);
    if (role->file_option)
        *(const char **)((char *)args + offset_of(role, role->file_option)) =
            arena_printf(arena, "%s/%s", t->vars.config, role->file_name);
    if (role->ipv6_option && ip_is_v6(t->vars.node_ip))
        *(const char **)((char *)args + offset_of(role, role->ipv6_option)) = role->ipv6_default;
    if (role->complete) role->complete(t, actor->name, arena, args);
    *ret_args = args;
    if (!role->config) {
        if (!actor->config && !actor->set) return ERR_OK;
        return config_error(why, ERR_INVALID, t->file, actor->line,
                            "%s/%s: this role takes no configuration", role->role, actor->name);
    }
    role_sources_t sources;
    err_t e = inherit(role, t, actor->name, arena, args, why);
    if (!e) e = role_sources(role, t, actor, arena, &sources, why);
    return e ? e : role_apply(&sources, args, why);
}

bool role_is_simulated(const role_t *role, const void *args) {
    return streq(role->role, "kubelet") && ((const kubelet_args_t *)args)->simulated;
}

bool role_is_in(const topology_t *t, const char *role) { return find_actor(t, role, NULL); }

const void *role_first_args(const char *role, const topology_t *t, arena_t *arena) {
    return role_named_args(role, NULL, t, arena);
}

const void *role_named_args(const char *role, const char *name, const topology_t *t,
                            arena_t *arena) {
    const topology_actor_t *actor = find_actor(t, role, name);
    const void *args = NULL;
    return actor && !role_args(role_find(role), t, actor, arena, &args, NULL) ? args : NULL;
}

static err_t check_actor(const topology_t *t, const topology_actor_t *actor, arena_t *arena,
                         why_t *why) {
    const role_t *role = role_find(actor->role);
    if (!role) {
        const char *known[64];
        size_t len = 0;
        for (const role_t *r = roles; r->role && len < LENGTH_OF(known); r++)
            known[len++] = r->role;
        const char *near = config_nearest(actor->role, known, len);
        return config_error(why, ERR_INVALID, t->file, actor->line,
                            "role: no role is called %s%s%s%s", actor->role,
                            near ? "; did you mean " : "", or_empty(near), near ? "?" : "");
    }
    if (role->needs_root && geteuid() != 0)
        return why_set(why, ERR_PERMISSION, "%s/%s needs root: start it with sudo", actor->role,
                       actor->name);
    const void *args;
    return role_args(role, t, actor, arena, &args, why);
}

err_t role_check_topology(const topology_t *t, why_t *why) {
    arena_t arena = {0};
    err_t e = ERR_OK;
    for (size_t p = 0; p < t->processes_len && !e; p++)
        for (size_t d = 0; d < t->processes[p].dispatchers_len && !e; d++) {
            const topology_dispatcher_t *at = &t->processes[p].dispatchers[d];
            for (size_t a = 0; a < at->actors_len && !e; a++)
                e = check_actor(t, &at->actors[a], &arena, why);
        }
    arena_done(&arena);
    return e;
}

const void **role_all_args(const char *role, const topology_t *t, arena_t *arena) {
    VEC(const void *) all = {0};
    for (size_t p = 0; p < t->processes_len; p++)
        for (size_t d = 0; d < t->processes[p].dispatchers_len; d++) {
            const topology_dispatcher_t *at = &t->processes[p].dispatchers[d];
            for (const topology_actor_t *a = at->actors; a < at->actors + at->actors_len; a++) {
                const void *args = NULL;
                if (streq(a->role, role) && !role_args(role_find(role), t, a, arena, &args, NULL))
                    vec_push(&all, args);
            }
        }
    vec_push(&all, NULL);
    const void **list = arena_dup(arena, all.at, all.len * sizeof *all.at);
    vec_done(&all);
    return list;
}
