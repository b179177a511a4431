#include "actors/machine/supervisor/cluster_check.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/machine/admin/store_ops.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/topology_machines.h"
#include "runtime/base/log.h"
#include "runtime/format/ip.h"
#include "runtime/link/link.h"
#include "runtime/linux/own_address.h"
#include <ctype.h>
#include <errno.h>
#include <netdb.h>
#include <unistd.h>

enum { ASK_TIMEOUT_S = 2 };

// ---- before the start ---------------------------------------------------------------------------
static bool resolves(const char *host) {
    struct addrinfo *found = NULL;
    int code = getaddrinfo(host, NULL, NULL, &found);
    if (!code) freeaddrinfo(found);
    return code == 0;
}

// "tcp://MASTER-1:6440": the files in configs/ have such names where an address belongs. A real
// host may be called so as well: then it can be resolved, at a boot perhaps only later.
static err_t check_placeholder(const topology_t *t, const char *endpoint, why_t *why) {
    CLEANUP(free_charp) char *host = str_dup(strstr(endpoint, "://") + 3);
    host[strcspn(host, ":")] = 0;
    if (!isupper((unsigned char)*host)) return ERR_OK;
    for (const char *c = host; *c; c++)
        if (!isupper((unsigned char)*c) && !isdigit((unsigned char)*c) && *c != '-') return ERR_OK;
    if (resolves(host)) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE,
                   "%s: %s is a placeholder or cannot be resolved: put the machine's address there",
                   t->file, host);
}

static err_t check_key(const char *endpoint, const char *file, const char *which, why_t *why) {
    char key[LINK_KEY_TEXT];
    if (!file) return ERR_OK; // the link says so
    err_t e = link_read_key(file, which, key, why);
    explicit_bzero(key, sizeof key);
    if (e == ERR_NOT_FOUND)
        return why_set(why, e,
                       "%s needs the key file %s, which is missing: make it with `troupe "
                       "keys`, or copy it from its machine",
                       endpoint, file);
    return e ? why_wrap(why, e, "%s", endpoint) : ERR_OK;
}

static err_t check_listen(const listen_options_t *o, why_t *why) {
    err_t e = check_key(o->endpoint, o->key_file, "secret-key", why);
    if (!e && o->allowed_keys_dir && access(o->allowed_keys_dir, R_OK | X_OK) < 0)
        e = why_errno(why, errno, "%s needs the folder of allowed keys %s", o->endpoint,
                      o->allowed_keys_dir);
    return e;
}

static err_t check_connect(const topology_t *t, const connect_options_t *o, why_t *why) {
    err_t e = has_prefix(o->endpoint, "tcp://") ? check_placeholder(t, o->endpoint, why) : ERR_OK;
    if (!e) e = check_key(o->endpoint, o->key_file, "secret-key", why);
    if (!e) e = check_key(o->endpoint, o->server_key_file, "public-key", why);
    return e;
}

err_t cluster_check_links(const topology_t *t, why_t *why) {
    err_t e = t->machines ? topology_check_machines(t, why) : ERR_OK;
    for (size_t p = 0; p < t->processes_len && !e; p++) {
        const topology_process_t *of = &t->processes[p];
        for (size_t i = 0; i < of->connects_len && !e; i++)
            e = check_connect(t, &of->connects[i], why);
        for (size_t i = 0; i < of->mesh_len && !e; i++) e = check_connect(t, &of->mesh[i], why);
        for (size_t i = 0; i < of->listens_len && !e; i++) e = check_listen(&of->listens[i], why);
    }
    return e;
}

err_t cluster_check_node_ip(const topology_t *t, why_t *why) {
    if (t->vars.node_ip_is_detected || own_address_is_local(t->vars.node_ip)) return ERR_OK;
    CLEANUP(free_charp)
    char *endpoint =
        str_printf(ip_is_v6(t->vars.node_ip) ? "tcp://[%s]:" : "tcp://%s:", t->vars.node_ip);
    CLEANUP(free_charp)
    char *text = str_printf(
        "this machine does not have the address %s, which %s", t->vars.node_ip,
        t->vars.node_ip_is_of_file
            ? "nodeIP in " SETTINGS_FILE " gives: correct or delete that line"
            : "--node-ip gave: start it with --node-ip NEW-ADDRESS, or with --node-ip auto");
    for (size_t p = 0; p < t->processes_len; p++)
        for (size_t i = 0; i < t->processes[p].listens_len; i++)
            if (has_prefix(t->processes[p].listens[i].endpoint, endpoint))
                return why_set(why, ERR_UNAVAILABLE, "%s", text);
    log_warn("troupe", "%s", text);
    return ERR_OK;
}

static bool lacks_ca(const topology_t *t, const topology_actor_t *actor) {
    arena_t arena = {0};
    const void *args;
    bool lacks = streq(actor->role, "gateway") &&
                 !role_args(role_find("gateway"), t, actor, &arena, &args, NULL) &&
                 access(arena_printf(&arena, "%s/ca.crt", ((const gateway_args_t *)args)->pki_dir),
                        F_OK) < 0;
    arena_done(&arena);
    return lacks;
}

bool cluster_makes_ca(const topology_t *t) {
    for (size_t p = 0; p < t->processes_len; p++)
        for (size_t d = 0; d < t->processes[p].dispatchers_len; d++) {
            const topology_dispatcher_t *at = &t->processes[p].dispatchers[d];
            for (size_t a = 0; a < at->actors_len; a++)
                if (lacks_ca(t, &at->actors[a])) return true;
        }
    return false;
}

// ---- what `run -d` waits for --------------------------------------------------------------------
static bool uses_api(const topology_actor_t *actor) {
    return !streq(actor->role, "store") && !streq(actor->role, "disk");
}

static bool is_api_server(const topology_actor_t *actor) { return streq(actor->role, "apiserver"); }

static bool has_actor(const topology_process_t *of, bool (*is_wanted)(const topology_actor_t *)) {
    for (size_t d = 0; d < of->dispatchers_len; d++)
        for (size_t a = 0; a < of->dispatchers[d].actors_len; a++)
            if (is_wanted(&of->dispatchers[d].actors[a])) return true;
    return false;
}

static bool listens_on(const topology_t *t, const char *endpoint) {
    for (size_t p = 0; p < t->processes_len; p++)
        for (size_t i = 0; i < t->processes[p].listens_len; i++)
            if (streq(t->processes[p].listens[i].endpoint, endpoint)) return true;
    return false;
}

// Can this process be linked to a process of another topology? Other machines connect over TCP.
static bool has_outer_link(const topology_t *t, const topology_process_t *of) {
    if (of->machine_links) return true;
    for (size_t i = 0; i < of->listens_len; i++)
        if (has_prefix(of->listens[i].endpoint, "tcp://")) return true;
    for (size_t i = 0; i < of->connects_len; i++)
        if (!listens_on(t, of->connects[i].endpoint)) return true;
    return false;
}

bool cluster_awaits_api(const topology_t *t, const topology_process_t *process) {
    if (!has_actor(process, uses_api)) return false;
    for (size_t p = 0; p < t->processes_len; p++)
        if (has_actor(&t->processes[p], is_api_server) || has_outer_link(t, &t->processes[p]))
            return true;
    return false;
}

// ---- after it -----------------------------------------------------------------------------------
static const char *no_leader(arena_t *arena, const cluster_options_t *o, bool *ret_lacks_majority) {
    store_ops_t ops = {.vars = o->vars, .timeout_s = ASK_TIMEOUT_S};
    const char *store = store_no_leader(&ops, arena, ret_lacks_majority);
    if (!store) return NULL;
    return arena_printf(arena, "%s runs, but cannot serve yet: %s", o->vars.node, store);
}

const char *cluster_missing_masters(arena_t *arena, const cluster_options_t *o) {
    bool lacks_majority = false;
    const char *text = no_leader(arena, o, &lacks_majority);
    return lacks_majority ? text : NULL;
}

const char *cluster_missing(arena_t *arena, const cluster_options_t *o) {
    const char *store = no_leader(arena, o, NULL);
    if (store) return store;
    return arena_printf(
        arena,
        "%s runs, but no API server has accepted it yet: are the masters up, and is "
        "this node's public key in their folder of machines or allowed keys? If all masters have "
        "new addresses, see `troupe address --help`. The log is %s; it also says if the masters "
        "run another cluster",
        o->vars.node, cluster_log(arena, o));
}
