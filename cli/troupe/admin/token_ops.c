#include "cli/troupe/admin/token_ops.h"
#include "runtime/crypto/pki.h"
#include "runtime/format/ip.h"

const char *token_address(arena_t *arena, const char *address) {
    if (ip_is_v6(address)) return ip_with_port(arena, address, GATEWAY_PORT);
    bool has_port = strchr(address, ':') && !has_suffix(address, "]");
    return has_port ? address : arena_printf(arena, "%s:%d", address, GATEWAY_PORT);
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

err_t token_create(client_t *client, arena_t *arena, const topology_vars_t *vars,
                   const char *address, const join_token_t *token, const char **ret_line,
                   why_t *why) {
    if (!address) address = vars->node_ip;
    const char *ca = "", *at = token_address(arena, address);
    char hash[PKI_HASH_MAX];
    err_t err = read_ca(arena, vars, &ca, why);
    if (!err) err = pki_key_hash(ca, strlen(ca), hash, why);
    if (err) return err;
    text_t rights = {.arena = arena}, secret = {.arena = arena}, line = {.arena = arena};
    join_rights_print(&rights, arena_printf(arena, "https://%s", at), ca);
    join_token_print(&secret, token);
    err = admin_apply(client, arena, text_str(&rights), why);
    if (!err) err = admin_apply(client, arena, text_str(&secret), why);
    // Brackets would be a pattern to a shell.
    join_line_print(&line, ip_is_v6(address) ? address : at, token->token, hash);
    *ret_line = text_str(&line);
    return err;
}
