#include "actors/machine/supervisor/own_kubeconfig.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/machine/admin/kubeconfig.h"
#include "actors/machine/admin/token_ops.h"
#include "actors/machine/topology/role.h"
#include "runtime/base/clock.h"
#include "runtime/format/base64.h"
#include "runtime/format/ip.h"
#include "runtime/format/url.h"
#include <errno.h>
#include <unistd.h>

const char *own_kubeconfig_path(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/kubeconfig", vars->run);
}

static const topology_actor_t *first_gateway(const topology_t *t) {
    for (size_t p = 0; p < t->processes_len; p++)
        for (size_t d = 0; d < t->processes[p].dispatchers_len; d++) {
            const topology_dispatcher_t *at = &t->processes[p].dispatchers[d];
            for (size_t a = 0; a < at->actors_len; a++)
                if (streq(at->actors[a].role, "gateway")) return &at->actors[a];
        }
    return NULL;
}

static err_t give_to_caller(const char *path, why_t *why) {
    const char *uid = getenv("SUDO_UID");
    if (!uid || geteuid() != 0 || lchown(path, (uid_t)strtoul(uid, NULL, 10), (gid_t)-1) == 0)
        return ERR_OK;
    return why_errno(why, errno, "give %s to user %s", path, uid);
}

err_t own_kubeconfig_write(arena_t *arena, const topology_t *topology, why_t *why) {
    const char *path = own_kubeconfig_path(arena, &topology->vars);
    const topology_actor_t *actor = first_gateway(topology);
    unlink(path);
    if (!actor) return ERR_OK;
    const void *args;
    err_t err = role_args(role_find("gateway"), topology, actor, arena, &args, why);
    const gateway_args_t *gateway = args;
    if (err || !gateway->port) return err; // 0: the port is not known before the start
    const char *host = !is_empty(gateway->address)   ? gateway->address
                       : !is_empty(gateway->node_ip) ? gateway->node_ip
                                                     : "127.0.0.1";
    // The certificate has this name, whatever the address is.
    const kubeconfig_t config = {
        .server = arena_printf(arena, "https://%s", ip_with_port(arena, host, (int)gateway->port)),
        .server_name = is_empty(gateway->address) ? NULL : "kubernetes",
        .user = "admin"};
    pki_ca_t *ca = NULL;
    err = pki_open_or_create(gateway->pki_dir, &ca, why);
    pki_close(&ca);
    if (!err) err = kubeconfig_save(path, gateway->pki_dir, &config, "system:masters", why);
    return err ? err : give_to_caller(path, why);
}

// ---- CONFIG/admin.conf --------------------------------------------------------------------------
static const char *admin_path(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/admin.conf", vars->config);
}

// Returns "" if the file cannot be read.
static const char *read_admin(arena_t *arena, const topology_vars_t *vars) {
    CLEANUP(free_charp) char *text = NULL;
    size_t len;
    if (config_load_file(admin_path(arena, vars), &text, &len, NULL)) return "";
    return arena_strdup(arena, text);
}

// This comment has the apiPort for which the file was written, unless that was the default.
#define PORT_NOTE "# apiPort: "

static const char *with_port_note(arena_t *arena, const char *text, int port) {
    const char *old = strstr(text, PORT_NOTE);
    if (!old) return arena_printf(arena, PORT_NOTE "%d\n%s", port, text);
    return arena_printf(arena, "%.*s" PORT_NOTE "%d%s", (int)(old - text), text, port,
                        old + strcspn(old, "\n"));
}

err_t own_kubeconfig_admin(arena_t *arena, const topology_vars_t *vars, const char *host,
                           why_t *why) {
    // The certificate has this name, whatever leads to the master.
    const kubeconfig_t config = {.server = arena_printf(arena, "https://%s",
                                                        token_address(arena, vars, host)),
                                 .server_name = streq(host, vars->node_ip) ? NULL : "kubernetes",
                                 .user = "admin"};
    const char *path = admin_path(arena, vars);
    const err_t err = kubeconfig_save(path, arena_printf(arena, "%s/pki", vars->data), &config,
                                      "system:masters", why);
    const char *local = token_address(arena, vars, "localhost"); // with this machine's apiPort
    const int port = (int)strtol(strchr(local, ':') + 1, NULL, 10);
    const char *text = read_admin(arena, vars);
    if (err || !*text || port == gateway_args_default.port) return err;
    return kubeconfig_replace(path, with_port_note(arena, text, port), why);
}

const char *own_kubeconfig_host(arena_t *arena, const topology_vars_t *vars) {
    url_t url;
    const char *server = kubeconfig_value(arena, read_admin(arena, vars), "server");
    return url_parse_https(arena, server, &url, NULL) ? "" : url.host;
}

static err_t replace_server(arena_t *arena, const topology_vars_t *vars, const char *text,
                            const url_t *old, const char *host, int port, why_t *why) {
    const char *server = arena_printf(arena, "https://%s%s", ip_with_port(arena, host, port),
                                      streq(old->target, "/") ? "" : old->target);
    return kubeconfig_replace(admin_path(arena, vars),
                              kubeconfig_with(arena, text, "server", server), why);
}

err_t own_kubeconfig_follow(arena_t *arena, const topology_vars_t *vars, const char *old_ip,
                            why_t *why) {
    const char *text = read_admin(arena, vars), *server = kubeconfig_value(arena, text, "server");
    url_t url;
    if (url_parse_https(arena, server, &url, NULL) || (old_ip && !streq(url.host, old_ip)) ||
        streq(url.host, vars->node_ip))
        return ERR_OK;
    return replace_server(arena, vars, text, &url, vars->node_ip, (int)strtol(url.port, NULL, 10),
                          why);
}

// Another port than the noted one is the user's choice, such as that of a load balancer.
err_t own_kubeconfig_follow_port(arena_t *arena, const topology_t *t, why_t *why) {
    const gateway_args_t *gateway = role_first_args("gateway", t, arena);
    const char *text = read_admin(arena, &t->vars), *note = strstr(text, PORT_NOTE);
    const int64_t former =
        note ? strtol(note + strlen(PORT_NOTE), NULL, 10) : gateway_args_default.port;
    url_t url;
    if (!gateway || !gateway->port || gateway->port == former ||
        url_parse_https(arena, kubeconfig_value(arena, text, "server"), &url, NULL))
        return ERR_OK;
    const int port = (int)strtol(url.port, NULL, 10);
    return replace_server(arena, &t->vars, with_port_note(arena, text, (int)gateway->port), &url,
                          url.host, port == former ? (int)gateway->port : port, why);
}

static bool needs_certificate(arena_t *arena, const char *text, const pki_ca_t *ca) {
    const char *encoded = kubeconfig_value(arena, text, "client-certificate-data");
    if (!streq(kubeconfig_value(arena, text, "user"), "admin")) return false; // not our file
    const char *bundle = base64_encode(arena, pki_ca_cert(ca), strlen(pki_ca_cert(ca)));
    size_t len = strlen(encoded);
    if (len && pki_ca_generation(ca) &&
        !streq(bundle, kubeconfig_value(arena, text, "certificate-authority-data")))
        return true;
    const char *pem = len ? base64_decode(arena, encoded, len, &len) : NULL;
    int64_t soon_ms = clock_wall_ms() + PKI_WARN_DAYS * 24LL * 3600 * 1000;
    return pem && (!pki_is_valid_now(pem, len) || pki_ends_wall_ms(pem, len) < soon_ms);
}

err_t own_kubeconfig_renew(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    static const char *const keys[] = {"certificate-authority-data", "client-certificate-data",
                                       "client-key-data"};
    const char *pki = arena_printf(arena, "%s/pki", vars->data), *text = read_admin(arena, vars);
    if (pki_check_clock(NULL) || access(arena_printf(arena, "%s/ca.key", pki), F_OK) < 0)
        return ERR_OK;
    pki_ca_t *ca = NULL;
    err_t err = pki_open_or_create(pki, &ca, why);
    bool is_due = !err && needs_certificate(arena, text, ca);
    pki_close(&ca);
    if (!is_due) return err;
    text_t fresh = {.arena = arena};
    err = kubeconfig_issue(&fresh, pki, &(kubeconfig_t){.server = "", .user = "admin"},
                           "system:masters", why);
    for (size_t i = 0; !err && i < LENGTH_OF(keys); i++)
        text = kubeconfig_with(arena, text, keys[i], kubeconfig_value(arena, fresh.at, keys[i]));
    return err ? err : kubeconfig_replace(admin_path(arena, vars), text, why);
}
