#include "actors/steps/backup/policy_sync.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/backup/backup_due.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/machine/backup/backup_hold.h"
#include "actors/machine/backup/location.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/shared/operations/backup_policy_plan.h"
#include "actors/shared/previous/previous.h"
#include "actors/shared/status/covered_volumes.h"
#include "actors/steps/backup/backup_adoption.h"
#include "actors/steps/rotation/shared_value.h"
#include "runtime/api/codec/codec.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/client/api_client.h"

static err_t find_object(arena_t *arena, client_t *client, const kind_t *kind, const char *ns,
                         const char *name, void **ret, why_t *why) {
    const err_t err = admin_get(client, arena, kind, ns, name, ret, why);
    if (err) *ret = nullptr;
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

static err_t check_masters(arena_t *arena, client_t *client, why_t *why) {
    admin_list_t nodes = {};
    const err_t err = admin_list(client, arena, &node_kind, nullptr, "", &nodes, why);
    for (size_t i = 0; !err && i < nodes.len; i++)
        if (previous_runs_on_master((const Core__Node *)nodes.at[i]))
            return why_set(why, ERR_UNSUPPORTED, "the master %s is not upgraded yet",
                           object_meta_read(nodes.at[i])->name);
    return err;
}

// ---- the policy ---------------------------------------------------------------------------------
// After a server-side apply, a person's apply of a few fields would remove the others.
static err_t create_policy(arena_t *arena, client_t *client, const text_t *json, why_t *why) {
    Api__Resource resource = api_resource(&backuppolicy_kind, "", "", "");
    Api__Create request = API__CREATE__INIT;
    manifests_t read;
    void *reply;
    const err_t err = manifests_read(arena, &scheme_compiled, "the policy", json->at, json->len,
                                     true, &read, why);
    if (err) return err;
    const bytes_t packed = msg_pack(arena, read.at->obj);
    request.resource = &resource;
    request.object = (ProtobufCBinaryData){.len = packed.len, .data = (uint8_t *)packed.at};
    return admin_ask(client, arena, &request.base, &api__reply__descriptor, &reply, why);
}

static err_t write_policy(arena_t *arena, client_t *client, bool exists, node_t *annotations,
                          node_t *spec, why_t *why) {
    node_t *object = node_new(arena, NODE_MAP), *meta = node_new(arena, NODE_MAP);
    text_t json = {.arena = arena};
    node_put(arena, meta, "name", node_str(arena, BACKUP_POLICY_NAME));
    node_put(arena, meta, "annotations", annotations);
    node_put(arena, object, "apiVersion", node_str(arena, OPERATION_GROUP "/v1"));
    node_put(arena, object, "kind", node_str(arena, backuppolicy_kind.name));
    node_put(arena, object, "metadata", meta);
    node_put(arena, object, "spec", spec);
    node_write_json(object, &json);
    return exists ? admin_patch(client, arena, &backuppolicy_kind, BACKUP_POLICY_NAME, json.at, why)
                  : create_policy(arena, client, &json, why);
}

static node_t *number_node(arena_t *arena, int64_t number) {
    return node_str(arena, arena_printf(arena, "%lld", (long long)number));
}

// Returns the number of the hold that the policy must have, or 0.
static int64_t choose_hold(const Operations__BackupPolicy *policy, bool holds_here) {
    const int64_t restored = backup_policy_number(policy, BACKUP_POLICY_RESTORED);
    const int64_t resumed = backup_policy_number(policy, BACKUP_POLICY_RESUMED);
    const int64_t least = (restored > resumed ? restored : resumed) + 1, now_ms = clock_wall_ms();
    if (backup_policy_is_held(policy)) return restored;
    if (!holds_here) return 0;
    return now_ms > least ? now_ms : least;
}

err_t policy_sync_store(arena_t *arena, const topology_vars_t *vars, client_t *client,
                        const backup_set_up_t *set_up, why_t *why) {
    void *policy = nullptr, *earlier_hold = nullptr;
    err_t err = check_masters(arena, client, why);
    if (!err)
        err = find_object(arena, client, &backuppolicy_kind, "", BACKUP_POLICY_NAME, &policy, why);
    if (!err && !policy)
        err = find_object(arena, client, &configmap_kind, PREVIOUS_HOLD_NAMESPACE,
                          PREVIOUS_HOLD_NAME, &earlier_hold, why);
    if (err) return err;
    const char *applied = policy ? object_annotation(policy, BACKUP_POLICY_SET_UP) : nullptr;
    const int64_t hold =
        choose_hold(policy, earlier_hold || backup_hold_is_here(arena, vars, policy));
    node_t *spec = backup_adoption_spec(arena, set_up, applied, &applied);
    node_t *notes = node_new(arena, NODE_MAP);
    if (hold) err = backup_hold_write(arena, vars, hold, why);
    if (!hold) backup_hold_remove(arena, vars);
    if (err || (!spec && (!hold || backup_policy_is_held(policy)))) return err;
    if (spec) {
        const char *url = set_up->env.location;
        node_put(arena, notes, BACKUP_POLICY_REPOSITORY,
                 node_str(arena, backup_env_hide_password(arena, url)));
        node_put(arena, notes, BACKUP_POLICY_PLACE,
                 node_str(arena, volume_coverage_place(arena, url)));
        node_put(arena, notes, BACKUP_POLICY_SET_UP, node_str(arena, applied));
    }
    if (!spec) spec = node_new(arena, NODE_MAP);
    if (!policy) node_put(arena, spec, "timeZone", node_str(arena, backup_due_zone_name(arena)));
    if (hold) node_put(arena, notes, BACKUP_POLICY_RESTORED, number_node(arena, hold));
    return write_policy(arena, client, policy, notes, spec, why);
}

err_t policy_sync_delete(arena_t *arena, client_t *client, why_t *why) {
    const err_t err = admin_delete(client, arena, &backuppolicy_kind, "", BACKUP_POLICY_NAME, why);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

err_t policy_sync_resume(arena_t *arena, const topology_vars_t *vars, client_t *client,
                         why_t *why) {
    const Operations__BackupPolicy *policy;
    err_t err = backup_hold_read_policy(arena, vars, &policy, why);
    if (!err && backup_policy_is_held(policy)) {
        node_t *notes = node_new(arena, NODE_MAP);
        node_put(arena, notes, BACKUP_POLICY_RESUMED,
                 number_node(arena, backup_policy_number(policy, BACKUP_POLICY_RESTORED)));
        err = write_policy(arena, client, true, notes, node_new(arena, NODE_MAP), why);
    }
    if (err) return err;
    backup_hold_remove(arena, vars);
    (void)!admin_delete(client, arena, &configmap_kind, PREVIOUS_HOLD_NAMESPACE, PREVIOUS_HOLD_NAME,
                        nullptr);
    return ERR_OK;
}

// ---- the set-up ---------------------------------------------------------------------------------
// The variables of a typed command are no setting. Neither is a likely mistake, unless the
// repository was made with it.
static err_t read_secrets(arena_t *arena, const topology_vars_t *vars, const char *url,
                          backup_env_t *ret, why_t *why) {
    location_t l;
    (void)unsetenv(BACKUP_ENV_PASSWORD);
    const err_t err = location_open(arena, vars, url, &l, why);
    if (err) return err;
    if (l.mistake && fs_is_missing(arena_printf(arena, "%s/" BACKUP_LOCATION_USED, vars->data)))
        return why_set(why, ERR_INVALID, "%s", l.mistake);
    *ret = (backup_env_t){.location = l.url,
                          .password = l.password,
                          .variables = l.variables,
                          .variables_len = l.variables_len};
    return ERR_OK;
}

// The first adoption waits for all masters, since each may add its numbers. Later, masters that are
// down get the value when they return.
static err_t share(arena_t *arena, const store_ops_t *ops, client_t *client,
                   const backup_set_up_t *present, const char *value, why_t *why) {
    shared_value_t v = {
        .arena = arena, .client = client, .ops = ops, .forces = present->env.location};
    backup_set_up_t now;
    const char *late;
    err_t err = shared_value_begin(&v, why);
    if (!err) err = backup_set_up_read(arena, &ops->vars, &now, why);
    if (!err && now.number != present->number)
        return why_set(why, ERR_CONFLICT, "another master has just changed the set-up");
    return err ? err : shared_value_set(&v, BACKUP_SET_UP_VALUE, value, &late, why);
}

// Otherwise the secrets of a removed master would count for good.
static err_t note_removed(arena_t *arena, client_t *client, backup_set_up_t *set_up, why_t *why) {
    for (const node_t *file = set_up->adopted->first; file; file = file->next) {
        void *node;
        const err_t err = find_object(arena, client, &node_kind, "", file->key, &node, why);
        if (err) return err;
        if (!node) *set_up = backup_adoption_leave(arena, set_up, file->key);
    }
    return ERR_OK;
}

static err_t adopt(arena_t *arena, const store_ops_t *ops, client_t *client,
                   backup_set_up_t *set_up, why_t *why) {
    const backup_set_up_t present = *set_up;
    backup_config_t own;
    backup_env_t env = {};
    const char *value = "";
    err_t err = backup_config_read_own(arena, &ops->vars, &own, why);
    if (err || !own.location_file) return err;
    const char *url = backup_env_address(arena, or_empty(own.location));
    if (node_len(present.adopted) > 1) err = note_removed(arena, client, set_up, why);
    if (err) return err;
    if (!backup_adoption_is_source(set_up, ops->vars.node, url)) {
        *set_up = backup_adoption_leave(arena, set_up, ops->vars.node);
    } else if (*url) {
        err = read_secrets(arena, &ops->vars, url, &env, why);
        if (err) return err;
        *set_up = backup_adoption_set_up(arena, set_up, ops->vars.node, env, own.of_machine,
                                         clock_wall_ms());
    } else {
        *set_up = (backup_set_up_t){};
        if (!present.env.location) return ERR_OK;
        err = policy_sync_delete(arena, client, why);
        return err ? err : share(arena, ops, client, &present, value, why);
    }
    if (set_up->number == present.number) return ERR_OK;
    err = check_masters(arena, client, why);
    if (!err) err = backup_set_up_print(arena, set_up, &value, why);
    return err ? err : share(arena, ops, client, &present, value, why);
}

// A mistake in this master's files must not keep the hold from the others.
err_t policy_sync_run(arena_t *arena, const store_ops_t *ops, client_t *client, why_t *why) {
    backup_set_up_t present, next;
    err_t err = backup_set_up_read(arena, &ops->vars, &present, why);
    if (err) return err;
    next = present;
    const err_t refusal = adopt(arena, ops, client, &next, why);
    if (refusal) next = present;
    if (next.env.location)
        err = policy_sync_store(arena, &ops->vars, client, &next, refusal ? &(why_t){} : why);
    return refusal ? refusal : err;
}

// ---- reading ------------------------------------------------------------------------------------
// The numbers of an only master are all that there were, unless its file has lost them.
static bool has_all_numbers(arena_t *arena, const topology_vars_t *vars, const backup_config_t *c) {
    known_machine_t *all = nullptr;
    size_t len = 0, masters = 0;
    const char *folder = arena_printf(arena, "%s/machines", vars->config);
    if (!fs_is_missing(folder) && machine_files_read(arena, folder, &all, &len, nullptr))
        return false;
    for (size_t i = 0; i < len; i++) masters += streq(or_empty(all[i].role), "master");
    return masters <= 1 && (c->has_keep || c->keep_daily || c->keep_weekly || c->keep_monthly);
}

err_t policy_sync_read(arena_t *arena, const topology_vars_t *vars, backup_config_t *c,
                       why_t *why) {
    const Operations__BackupPolicy *policy = nullptr;
    const time_zone_t *zone = nullptr;
    const err_t err =
        c->is_clusters_location ? backup_hold_read_policy(arena, vars, &policy, why) : ERR_OK;
    if (!policy) return err;
    const Operations__BackupPolicySpec *spec = policy->spec;
    const backup_policy_retention_t numbers = backup_policy_retention(spec);
    node_t *typed = node_new(arena, NODE_MAP);
    for (const backup_policy_number_t *n = numbers.at; n < numbers.at + LENGTH_OF(numbers.at);
         n++) {
        const int64_t in_set_up =
            strtoll(or_empty(node_get_str(c->typed_for_cluster, n->field)), nullptr, 10);
        const int64_t in_policy = backup_policy_plan_changed_ms(policy, *n);
        const int64_t number = in_policy > in_set_up ? in_policy : in_set_up;
        if (!number) continue;
        node_put(arena, typed, n->field, number_node(arena, number));
        if (number > c->set_up_number) c->set_up_number = number;
    }
    if (time_zone_load(arena, or_empty(spec->timezone), &zone, &(why_t){})) zone = nullptr;
    c->utc_offset_s = time_zone_offset_s(zone, clock_wall_ms() / 1000);
    c->typed_options = typed;
    c->has_policy = true;
    if (has_all_numbers(arena, vars, c)) c->is_adopted = false;
    c->interval_ms = backup_policy_schedule(policy, zone, 0).interval_ms;
    c->keep = spec->keep;
    c->keep_daily = spec->keepdaily;
    c->keep_weekly = spec->keepweekly;
    c->keep_monthly = spec->keepmonthly;
    c->keeps_deleted = spec->keepdeleted;
    return ERR_OK;
}
