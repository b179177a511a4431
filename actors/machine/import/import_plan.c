#include "actors/machine/import/import_plan.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/check/config_values.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/import/import_add_ons.h"
#include "actors/machine/import/import_advice.h"
#include "actors/machine/import/import_edit.h"
#include "actors/machine/import/import_manifests.h"
#include "actors/machine/import/import_nodes.h"
#include "actors/machine/import/import_omit.h"
#include "actors/machine/import/import_settings.h"
#include "actors/machine/import/import_store.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/vars.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include "runtime/format/shell_word.h"

#define SETTING_MARK " # by troupe import"

static void find_k3s(import_plan_t *plan) {
    arena_t *arena = plan->all.arena;
    const import_object_t *node = plan->all.own_node;
    if (!import_node_is_of_k3s(node)) return;
    const char *registries = import_k3s_argument(arena, node, "private-registry");
    plan->k3s.data = import_k3s_data(arena, node);
    plan->k3s.registries = registries ? registries : K3S_REGISTRIES;
}

static node_t *settings_of(import_plan_t *plan, const import_object_t *node, const char *issuer) {
    arena_t *arena = plan->all.arena;
    node_t *settings = import_machine_settings(&plan->all, node, issuer);
    if (node) import_put(arena, settings, "", "node", node->name);
    if (plan->k3s.data && node && import_node_is_master(node))
        import_put(arena, settings, "", "clientCAFile",
                   arena_printf(arena, "%s/" IMPORT_CLIENT_CA, plan->k3s.vars->config));
    return settings;
}

static void add_flag(option_values_t *flags, const node_t *setting) {
    if (flags->len == OPTION_VALUES_MAX) return;
    flags->at[flags->len].name = setting_find(setting->key)->flag;
    flags->at[flags->len++].value = setting->text;
}

// Returns what is wrong with the value, or NULL. The files that it names are on another machine.
static const char *find_mistake(arena_t *arena, const node_t *value) {
    const setting_t *setting = setting_find(value->key);
    const role_t *role = setting->role ? role_or_backup(setting->role) : NULL;
    topology_vars_t vars = {.data = "/nonexistent", .config = "/nonexistent"};
    role_sources_t sources;
    why_t why;
    if (!role) return NULL;
    add_flag(&vars.flags, value);
    if (role_read(role, &vars, arena, arena_alloc(arena, role->args_size), &sources, &why))
        return arena_strdup(arena, why.text);
    const node_t *read = role_place(&sources, setting_option(setting)).node;
    for (const config_rule_t *rule = config_rules; read && rule->role; rule++) {
        if (!streq(rule->role, role->role) || !streq(rule->key, setting_option(setting))) continue;
        const bool is_list = read->type == NODE_LIST;
        for (const node_t *n = is_list ? read->first : read; n; n = is_list ? n->next : NULL)
            if (rule->wanted(n->text))
                return arena_printf(arena, "--%s must be %s", setting->flag, rule->wanted(n->text));
    }
    return NULL;
}

// The line of `join` is typed while the sites are down, so its flags are tried before.
static void check_flags(import_plan_t *plan, const import_object_t *node, const node_t *settings) {
    for (const node_t *n = settings->first; n; n = n->next) {
        const char *mistake = find_mistake(plan->all.arena, n);
        if (mistake)
            import_note(&plan->all, node, IMPORT_LOST,
                        "`troupe join` refuses its line until you correct it: %s", mistake);
    }
}

static void add_other_machine(import_plan_t *plan, const import_object_t *node,
                              const char *issuer) {
    const import_object_t *successor = import_nodes_find_successor(&plan->all, node);
    if (successor)
        return import_note(&plan->all, node, IMPORT_CHANGES,
                           "it is not Ready, and %s has its address. Unless it returns, delete it "
                           "before `troupe import --finish`",
                           successor->name);
    plan->has_other_masters |= import_node_is_master(node);
    text_addf(&plan->others, "    on %s:%s", node->name,
              import_node_is_master(node) ? " --master --workload" : "");
    const node_t *settings = settings_of(plan, node, issuer);
    check_flags(plan, node, settings);
    for (const node_t *n = settings->first; n; n = n->next) {
        text_addf(&plan->others, " --%s=", setting_find(n->key)->flag);
        char *value = arena_strdup(plan->all.arena, n->text);
        for (char *c = value; *c; c++)
            if ((unsigned char)*c < ' ') *c = ' '; // the line goes to a terminal
        shell_word_add(&plan->others, value);
    }
    text_addc(&plan->others, '\n');
    vec_push(&plan->other_addresses, import_node_address(node));
    const import_machine_t machine = {.name = node->name,
                                      .k3s_data = import_k3s_data(plan->all.arena, node)};
    vec_push(&plan->other_nodes, machine);
}

static void note_settings(import_objects_t *all, const char *subject, const node_t *settings) {
    text_t line = {.arena = all->arena};
    for (const node_t *n = settings->first; n; n = n->next)
        if (n->type == NODE_STRING) text_addf(&line, " %s=%s", n->key, n->text);
    if (line.len) import_note_about(all, subject, IMPORT_STAYS, "%s", line.at + 1);
}

// Troupe would make this class as a default one, and the newest default gets the new claims.
static node_t *with_local_class(arena_t *arena, node_t *objects) {
    static const char json[] =
        "{\"apiVersion\":\"storage.k8s.io/v1\",\"kind\":\"StorageClass\",\"metadata\":{\"name\":"
        "\"local-path\",\"uid\":\"6c6f6361-6c2d-4061-8468-696d706f7274\"},\"provisioner\":"
        "\"" LOCAL_PATH
        "\",\"volumeBindingMode\":\"WaitForFirstConsumer\",\"allowVolumeExpansion\":true}";
    const node_t *other = NULL;
    node_t *class;
    for (const node_t *n = objects->first; n; n = n->next) {
        if (!streq(import_text_at(n, "kind"), "StorageClass")) continue;
        if (streq(import_text_at(n, "metadata.name"), "local-path")) return objects;
        other = n;
    }
    if (!other || node_parse_json(arena, json, strlen(json), SIZE_MAX, &class, NULL))
        return objects;
    const char *created = import_text_at(other, "metadata.creationTimestamp");
    if (*created) import_put(arena, class, "metadata", "creationTimestamp", created);
    node_add(objects, class);
    return objects;
}

static bool needs_reboots(const import_objects_t *all) {
    for (const import_object_t *o = all->at; o < all->at + all->len; o++) {
        if (import_object_is(o, "DaemonSet") && streq(o->name, "cilium")) return true;
        if (import_object_is(o, "Node") &&
            (streq(or_empty(import_k3s_argument(all->arena, o, "docker")), "true") ||
             import_k3s_argument(all->arena, o, "container-runtime-endpoint")))
            return true;
    }
    return false;
}

void import_plan_init(import_plan_t *plan, arena_t *arena, const topology_vars_t *vars,
                      node_t *export) {
    const char *issuer = import_text_at(export, "issuer");
    *plan = (import_plan_t){
        .all = import_objects_of(arena, with_local_class(arena, node_get(export, "objects"))),
        .k3s = {.arena = arena, .vars = vars},
        .others.arena = arena,
        .revision = strtoll(import_text_at(export, "revision"), NULL, 10),
        .read_wall_ms = strtoll(import_text_at(export, "readMs"), NULL, 10)};
    import_objects_t *all = &plan->all;
    all->own_node = import_nodes_find_own(all);
    find_k3s(plan);
    plan->needs_reboots = needs_reboots(all);
    plan->own = settings_of(plan, all->own_node, issuer);
    plan->cluster = import_cluster_settings(all);
    for (const import_object_t *o = all->at; all->own_node && o < all->at + all->len; o++)
        if (import_object_is(o, "Node") && o != all->own_node) add_other_machine(plan, o, issuer);
    if (plan->other_addresses.len)
        import_note_about(all, "firewalls", IMPORT_CHANGES,
                          "other machines also need the TCP ports 6440 and 6441 of the servers. "
                          "Open them before you stop the old cluster, or no machine can join");
    note_settings(all, "settings of this machine", plan->own);
    note_settings(all, "settings of the cluster", plan->cluster);
    import_advise(plan);
    if (plan->k3s.data)
        k3s_files_check(&plan->k3s, all);
    else
        import_note_about(
            all, "the cluster", IMPORT_CHANGES,
            "it gets a new CA and a new key for tokens, so kubeconfigs and tokens must "
            "be made anew. Options of its programs do not move");
    import_omit(all, plan->k3s.data, plan->cluster);
    import_add_ons_note(all);
    import_edit(all, &(import_edit_input_t){
                         .balances = !streq(import_text_at(plan->cluster, "loadBalancer"), "off"),
                         .refuses_anonymous = import_k3s_refuses_anonymous(all->own_node),
                         .k3s_data = plan->k3s.data,
                         .time_zone = all->own_node ? import_text_at(export, "timeZone") : "",
                         .find_chart = k3s_files_find_chart,
                         .arg = &plan->k3s});
    import_store_decode(all, &plan->scheme);
    if (plan->k3s.data) import_manifests_check(&plan->k3s, plan->scheme, all);
}

void import_plan_keep_addresses(arena_t *arena, node_t *export, const node_t *earlier) {
    static const char path[] = "status.loadBalancer.ingress";
    CLEANUP(map_done) map_t by_uid = {0};
    for (node_t *n = import_first_at(earlier, "objects"); n; n = n->next)
        if (streq(import_text_at(n, "kind"), "Service") && import_first_at(n, path))
            map_put(&by_uid, import_text_at(n, "metadata.uid"), n);
    for (node_t *n = import_first_at(export, "objects"); n; n = n->next) {
        const node_t *old = map_get(&by_uid, import_text_at(n, "metadata.uid"));
        if (old && streq(import_text_at(n, "spec.type"), "LoadBalancer") &&
            !import_first_at(n, path))
            node_put(arena, n, "status", node_dup(arena, node_get(old, "status")));
    }
}

// Adds the line of each other machine for which `common` is wrong.
static void add_lines_of_others(const import_plan_t *plan,
                                const char *(*line_of)(arena_t *arena, const char *k3s_data),
                                const char *common, text_t *out) {
    arena_t *arena = plan->all.arena;
    for (size_t i = 0; i < plan->other_nodes.len; i++) {
        const import_machine_t *node = &plan->other_nodes.at[i];
        const char *line = line_of(arena, node->k3s_data);
        if (!streq(line, common)) text_addf(out, "\nOn %s instead:\n\n    %s\n", node->name, line);
    }
}

void import_plan_print_stop(const import_plan_t *plan, text_t *out) {
    arena_t *arena = plan->all.arena;
    const char *prepare = former_k3s_prepare_line(arena, plan->k3s.data);
    const char *(*stop_line)(arena_t *, const char *) =
        plan->needs_reboots ? former_k3s_reboot_line : former_k3s_stop_line;
    const char *stop = stop_line(arena, plan->k3s.data);
    if (plan->other_nodes.len) {
        text_addf(out, "On each other machine, install Troupe and type:\n\n    %s\n", prepare);
        add_lines_of_others(plan, former_k3s_prepare_line, prepare, out);
        text_add(out, "\nIf that machine will join with --data, add the same option.\n");
    }
    text_addf(out, "Now stop k3s on all machines, this one last:\n\n    %s\n", stop);
    add_lines_of_others(plan, stop_line, stop, out);
    if (plan->other_nodes.len)
        text_addf(out, "\nWhere --prepare has printed another line, type that one%s.\n",
                  plan->needs_reboots ? ",\nwith the reboot in place of k3s-killall.sh" : "");
}

void import_plan_done(import_plan_t *plan) {
    vec_done(&plan->other_nodes);
    import_objects_done(&plan->all);
    vec_done(&plan->other_addresses);
    scheme_unref(&plan->scheme);
}

void import_plan_add_flags(const import_plan_t *plan, option_values_t *flags) {
    settings_t now = {0};
    (void)!settings_load(plan->all.arena, vars_settings(plan->k3s.vars), &now, NULL);
    for (const node_t *n = plan->own->first; n; n = n->next)
        if (setting_find(n->key)->role && !node_get(now.in_file, n->key)) add_flag(flags, n);
}

err_t import_plan_write_settings(const import_plan_t *plan, why_t *why) {
    enum { FILE_MAX_BYTES = 1 << 20 };
    arena_t *arena = plan->all.arena;
    text_t old = {.arena = arena}, text = old;
    settings_t now;
    err_t err = settings_load(arena, vars_settings(plan->k3s.vars), &now, why);
    if (!err && !fs_is_missing(now.file)) err = fs_read(now.file, FILE_MAX_BYTES, &old, why);
    if (err) return err;
    for (char *rest = old.at; !is_empty(rest);) {
        char *line = strsep(&rest, "\n");
        if (has_suffix(line, SETTING_MARK) && now.in_file)
            node_remove((node_t *)now.in_file, strsep(&line, ":"));
        else
            text_addf(&text, "%s\n", line);
    }
    for (const node_t *n = plan->own->first; n; n = n->next)
        if (!node_get(now.in_file, n->key))
            text_addf(&text, "%s: %s" SETTING_MARK "\n", n->key,
                      json_printf(arena, "'%s'", n->text));
    err = fs_make_dirs(plan->k3s.vars->config, 0755, why);
    return err ? err
               : fs_replace(now.file, text.at, text.len,
                            fs_is_missing(now.file) ? 0644 : FS_KEEP_MODE, why);
}
