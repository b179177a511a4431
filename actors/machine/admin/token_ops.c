#include "actors/machine/admin/token_ops.h"
#include "actors/apiserver/http/gateway.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/role.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/crypto/pki.h"
#include "runtime/format/ip.h"
#include "runtime/format/json_writer.h"

static int gateway_port(arena_t *arena, const topology_vars_t *vars) {
    last_start_t last;
    topology_t topology;
    const gateway_args_t *gateway = NULL;
    if (vars && !last_start_load(arena, vars->data, &last, NULL) && last.topology &&
        !topology_load(arena, last.topology, vars, &topology, NULL))
        gateway = role_first_args("gateway", &topology, arena);
    return (int)(gateway && gateway->port ? gateway->port : gateway_args_default.port);
}

const char *token_address(arena_t *arena, const topology_vars_t *vars, const char *address) {
    if (ip_is_v6(address)) return ip_with_port(arena, address, gateway_port(arena, vars));
    bool has_port = strchr(address, ':') && !has_suffix(address, "]");
    return has_port ? address : arena_printf(arena, "%s:%d", address, gateway_port(arena, vars));
}

static err_t read_ca(arena_t *arena, const topology_vars_t *vars, const char **ret_pem,
                     why_t *why) {
    const char *dir = arena_printf(arena, "%s/pki", vars->data);
    pki_ca_t *ca = NULL;
    err_t err = pki_open(dir, &ca, why);
    if (err == ERR_NOT_FOUND)
        return why_set(why, err, "%s has no certificate authority: this machine is no master", dir);
    if (!err) *ret_pem = arena_strdup(arena, pki_ca_cert(ca));
    pki_close(&ca);
    return err;
}

err_t token_add_master(client_t *client, arena_t *arena, const char *name, const char *address,
                       const char *public_key, why_t *why) {
    const char *yaml = arena_printf(arena,
                                    "apiVersion: cluster.troupe.io/v1\nkind: Machine\n"
                                    "metadata: {name: \"%s\"}\n"
                                    "spec: {role: master, address: \"%s\", publicKey: '%s'}\n",
                                    name, address, public_key);
    return admin_apply(client, arena, yaml, why);
}

// A publicKey can change only to secondPublicKey, so this takes two writes.
err_t token_set_machine_key(client_t *client, arena_t *arena, const char *name,
                            const char *public_key, why_t *why) {
    const char *first = json_printf(arena, "{'spec':{'secondPublicKey':'%s'}}", public_key);
    const char *then =
        json_printf(arena, "{'spec':{'publicKey':'%s','secondPublicKey':null}}", public_key);
    err_t err = admin_patch(client, arena, &machine_kind, name, first, why);
    return err ? err : admin_patch(client, arena, &machine_kind, name, then, why);
}

err_t token_register_master(client_t *client, arena_t *arena, const machine_entry_t *self,
                            bool *ret_has_new_key, why_t *why) {
    admin_list_t found;
    err_t err = admin_list(client, arena, &machine_kind, "",
                           arena_printf(arena, "metadata.name=%s", self->name), &found, why);
    const Machines__Machine *was =
        !err && found.len ? (const Machines__Machine *)found.at[0] : NULL;
    bool has_new_key = was && !streq(was->spec->publickey, self->public_key);
    if (has_new_key) err = token_set_machine_key(client, arena, self->name, self->public_key, why);
    if (ret_has_new_key) *ret_has_new_key = has_new_key && !err;
    return err ? err
               : token_add_master(client, arena, self->name, self->address, self->public_key, why);
}

err_t token_label_master(client_t *client, arena_t *arena, const char *name, why_t *why) {
    const char *json =
        json_printf(arena, "{'metadata':{'labels':{'node-role.kubernetes.io/control-plane':''}}}");
    void *node;
    err_t err = admin_get(client, arena, &node_kind, "", name, &node, why);
    // Pods of an imported cluster select the value "true", and its webhooks may refuse a change.
    if (!err && !object_label(node, "node-role.kubernetes.io/control-plane"))
        err = admin_patch(client, arena, &node_kind, name, json, why);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

err_t token_publish_info(client_t *client, arena_t *arena, const topology_vars_t *vars,
                         const char *at, const char *ca, why_t *why) {
    void *system;
    const err_t err = admin_get(client, arena, &namespace_kind, "", "kube-system", &system, why);
    if (err) return err;
    const join_info_t info = {.server = arena_printf(arena, "https://%s", at),
                              .ca = ca,
                              .cluster_uid = or_empty(object_meta_read(system)->uid),
                              .api_port = arena_printf(arena, "%d", gateway_port(arena, vars))};
    text_t objects = {.arena = arena};
    join_rights_print(&objects, &info);
    return admin_apply(client, arena, text_str(&objects), why);
}

err_t token_create(client_t *client, arena_t *arena, const topology_vars_t *vars,
                   const char *address, const join_token_t *token, const char **ret_line,
                   why_t *why) {
    if (!address) address = vars->node_ip;
    const char *ca = "", *at = token_address(arena, vars, address);
    char hash[PKI_HASH_MAX];
    err_t err = read_ca(arena, vars, &ca, why);
    if (!err) err = pki_key_hash(ca, strlen(ca), hash, why);
    if (err) return err;
    text_t secret = {.arena = arena}, line = {.arena = arena};
    join_token_print(&secret, token);
    err = token_publish_info(client, arena, vars, at, ca, why);
    if (!err) err = admin_apply(client, arena, text_str(&secret), why);
    // Brackets would be a pattern to a shell.
    bool is_bare = ip_is_v6(address) && streq(at, token_address(arena, NULL, address));
    if (!is_bare && *at == '[') at = arena_printf(arena, "'%s'", at);
    join_line_print(&line, is_bare ? address : at, token->token, hash);
    *ret_line = text_str(&line);
    return err;
}
