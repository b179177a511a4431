// confinement_plan - the folders of a confined process, and the grants of its keeper.
#include "actors/apiserver/apiserver_actor.h"
#include "actors/apiserver/http/address/address_lease.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/controllers/controllers_actor.h"
#include "actors/dns/dns_actor.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/membership/machines_actor.h"
#include "actors/machine/supervisor/announcement.h"
#include "actors/machine/supervisor/confinement.h"
#include "actors/machine/supervisor/former_master.h"
#include "actors/machine/topology/builtin.h"
#include "actors/machine/topology/placement.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/topology_machines.h"
#include "actors/machine/topology/vars.h"
#include "actors/store/disk_actor.h"
#include "actors/store/store_actor.h"
#include "runtime/base/log_copy.h"
#include "runtime/base/vec.h"
#include "runtime/confine/keeper_ops.h"
#include "runtime/link/link.h"
#include "runtime/linux/own_alias.h"
#include "store/aside.h"
#include <limits.h>

typedef struct {
    arena_t *arena;
    const topology_t *t;
    topology_user_t user;
    VEC(jail_folder_t) folders;
    VEC(keeper_grant_t) grants;
    err_t err;
    why_t *why;
} confinement_needs_t;

static const char *real_folder(arena_t *arena, const char *path) {
    char real[PATH_MAX];
    const char *text = realpath(path, real) ? real : path;
    return arena_printf(arena, "%s%s", text, has_suffix(text, "/") ? "" : "/");
}

static bool is_below(arena_t *arena, const char *path, const char *folder) {
    return has_prefix(real_folder(arena, path), real_folder(arena, folder));
}

// ---- kinds of needs -----------------------------------------------------------------------------
static void grant(confinement_needs_t *n, keeper_op_fn *op, const char *subject,
                  keeper_scope_t scope, void *arg) {
    if (!is_empty(subject)) vec_push(&n->grants, ((keeper_grant_t){op, subject, scope, arg}));
}

static void need_file(confinement_needs_t *n, const char *path) {
    grant(n, keeper_op_read, path, KEEPER_EXACT, NULL);
    grant(n, keeper_op_find, path, KEEPER_EXACT, NULL);
}

static void need_mark(confinement_needs_t *n, const char *name) {
    const char *path = arena_printf(n->arena, "%s/%s", n->t->vars.data, name);
    need_file(n, path);
    grant(n, keeper_op_remove, path, KEEPER_EXACT, NULL);
}

// Commands write files of root into these folders, so the keeper may read there.
static void need_folder(confinement_needs_t *n, const char *path, jail_folder_kind_t kind) {
    if (is_empty(path)) return;
    jail_folder_t folder = {.path = vars_absolute(n->arena, path), .kind = kind};
    folder.is_named = !is_below(n->arena, folder.path, n->t->vars.data) &&
                      !is_below(n->arena, folder.path, n->t->vars.config);
    if (kind != JAIL_SOCKETS) {
        grant(n, keeper_op_read, path, KEEPER_BELOW, NULL);
        grant(n, keeper_op_find, path, KEEPER_BELOW, NULL);
    }
    for (size_t i = 0; i < n->folders.len; i++)
        if (streq(n->folders.at[i].path, folder.path)) return;
    vec_push(&n->folders, folder);
}

static void need_port(confinement_needs_t *n, int64_t port) {
    if (port > 0)
        grant(n, keeper_op_bind, arena_printf(n->arena, "%lld", (long long)port), KEEPER_EXACT,
              NULL);
}

// ---- of each role -------------------------------------------------------------------------------
static void add_gateway(confinement_needs_t *n, const void *args) {
    const gateway_args_t *a = args;
    const char *const files[] = {a->cert_file,    a->key_file,     a->client_ca_file,
                                 a->token_file,   a->audit_policy, a->authentication_config,
                                 a->settings_file};
    for (size_t i = 0; i < LENGTH_OF(files); i++) need_file(n, files[i]);
    need_folder(n, a->pki_dir, JAIL_KEYS);
    need_port(n, a->port);
    grant(n, own_alias_op_held, a->node_ip, KEEPER_EXACT,
          arena_dup(n->arena, &OWN_ALIAS_INIT(ADDRESS_LEASE_LIFETIME_S), sizeof(own_alias_t)));
    if (is_empty(a->audit_policy)) return;
    grant(n, keeper_op_append, a->audit_log, KEEPER_EXACT, NULL);
    grant(n, keeper_op_remove, a->audit_log, KEEPER_NUMBERED, NULL);
    grant(n, keeper_op_rename, a->audit_log, KEEPER_NUMBERED, NULL);
}

static void add_apiserver(confinement_needs_t *n, const void *args) {
    const apiserver_args_t *a = args;
    need_folder(n, a->pki_dir, JAIL_KEYS);
    need_file(n, a->encryption_keys);
    need_file(n, a->shared_keys);
    need_file(n, a->hashes_file);
}

static void add_controllers(confinement_needs_t *n, const void *args) {
    need_folder(n, ((const controllers_args_t *)args)->pki_dir, JAIL_KEYS);
}

static void add_disk(confinement_needs_t *n, const void *args) {
    need_folder(n, ((const disk_args_t *)args)->data_dir, JAIL_STORE);
}

static void add_store(confinement_needs_t *n, const void *args) {
    const char *dir = ((const store_args_t *)args)->data_dir;
    need_folder(n, dir, JAIL_STORE);
    grant(n, aside_op_find, dir, KEEPER_EXACT, NULL);
    grant(n, aside_op_move, dir, KEEPER_EXACT, (void *)DISK_REJOIN_MARK);
}

static void add_machines(confinement_needs_t *n, const void *args) {
    const char *folder = ((const machines_args_t *)args)->folder;
    need_folder(n, folder, JAIL_KEYS);
    need_folder(n, arena_printf(n->arena, "%s/../keys", folder), JAIL_KEYS);
}

static void add_dns(confinement_needs_t *n, const void *args) {
    const dns_args_t *a = args;
    need_file(n, a->resolv_conf);
    need_port(n, NODE_DNS_PORT);
    if (!a->has_proxy) need_port(n, NODE_DNS_ASKED_PORT);
    grant(n, own_alias_op_local, DNS_ADDRESS_LABEL, KEEPER_EXACT, NULL);
}

static void add_kubelet_port(confinement_needs_t *n, const void *args) {
    need_port(n, ((const kubelet_args_t *)args)->port);
}

// Every process may read the files of all roles, since one role takes defaults from another.
static void add_actor(void *arg, const home_t *home) {
    static const struct {
        const char *role;
        topology_user_t user;
        void (*add)(confinement_needs_t *n, const void *args);
    } rows[] = {{"gateway", TOPOLOGY_USER_CONTROL, add_gateway},
                {"apiserver", TOPOLOGY_USER_CONTROL, add_apiserver},
                {"controllers", TOPOLOGY_USER_CONTROL, add_controllers},
                {"disk", TOPOLOGY_USER_CONTROL, add_disk},
                {"store", TOPOLOGY_USER_CONTROL, add_store},
                {"machines", TOPOLOGY_USER_CONTROL, add_machines},
                {"dns", TOPOLOGY_USER_EDGE, add_dns},
                {"kubelet", TOPOLOGY_USER_EDGE, add_kubelet_port}};
    confinement_needs_t *n = arg;
    need_file(n, role_file(n->arena, n->t, home->actor));
    for (size_t i = 0; !n->err && i < LENGTH_OF(rows); i++) {
        const void *args;
        if (rows[i].user != n->user || !streq(rows[i].role, home->actor->role)) continue;
        n->err = role_args(role_find(rows[i].role), n->t, home->actor, n->arena, &args, n->why);
        if (!n->err) rows[i].add(n, args);
    }
}

// ---- of the process -----------------------------------------------------------------------------
static void add_links(confinement_needs_t *n, const topology_process_t *of) {
    for (listen_options_t *l = of->listens; l < of->listens + of->listens_len; l++) {
        if (has_prefix(l->endpoint, "ipc:")) grant(n, link_op_listen, l->endpoint, KEEPER_EXACT, l);
        need_file(n, l->key_file);
        need_folder(n, l->allowed_keys_dir, JAIL_KEYS);
    }
    for (const connect_options_t *c = of->connects; c < of->connects + of->connects_len; c++) {
        const char *path = c->endpoint + strlen("ipc://");
        if (has_prefix(c->endpoint, "ipc:"))
            need_folder(n, arena_strndup(n->arena, path, (size_t)(strrchr(path, '/') - path)),
                        JAIL_SOCKETS);
        need_file(n, c->key_file);
        need_file(n, c->server_key_file);
    }
}

static void add_control(confinement_needs_t *n, const topology_process_t *of) {
    const topology_t *t = n->t;
    grant(n, keeper_op_read, getenv("ZONEINFO"), KEEPER_BELOW, NULL);
    for (size_t i = 0; i < JAIL_NAME_FILES; i++)
        grant(n, keeper_op_read, jail_name_files[i], KEEPER_EXACT, NULL);
    need_file(n, settings_shared_file(n->arena, vars_settings(&t->vars)));
    if (!t->machines) return;
    need_folder(n, t->machines, JAIL_KEYS);
    if (streq(t->file, BUILTIN_CLOSED_MASTER)) return;
    need_folder(n, arena_printf(n->arena, "%s/machines", t->vars.config), JAIL_KEYS);
    need_file(n, topology_machine_links(n->arena, t, of).key_file);
    need_mark(n, ANNOUNCEMENT_MARK);
    need_mark(n, FORMER_MASTER_FILE);
    need_mark(n, FORMER_MASTERS_FILE);
}

// The data folder has the volumes, and the run folder has containerd's socket. A folder below those
// of the machine's CAs would hide these.
static err_t check_folder(const confinement_needs_t *n, const char *path) {
    const topology_vars_t *vars = &n->t->vars;
    const char *const shared[] = {vars->data, vars->run, vars->config, "/etc"};
    static const char *const of_machine[] = {"/etc/ssl", "/etc/pki", "/etc/ca-certificates"};
    for (size_t i = 0; i < LENGTH_OF(shared); i++)
        if (is_below(n->arena, shared[i], path))
            return why_set(n->why, ERR_UNSUPPORTED,
                           "the store and the keys need folders of their own, but %s holds %s",
                           path, shared[i]);
    for (size_t i = 0; i < LENGTH_OF(of_machine); i++)
        if (is_below(n->arena, path, of_machine[i]))
            return why_set(n->why, ERR_UNSUPPORTED, "%s lies in %s, which has the machine's CAs",
                           path, of_machine[i]);
    return ERR_OK;
}

err_t confinement_plan(arena_t *arena, const topology_t *t, const topology_process_t *of,
                       confinement_t *ret, why_t *why) {
    confinement_needs_t n = {.arena = arena, .t = t, .user = of->user, .why = why};
    jail_t *jail = ARENA_NEW(arena, jail_t);
    placement_each(t, add_actor, &n);
    add_links(&n, of);
    if (of->user == TOPOLOGY_USER_CONTROL) add_control(&n, of);
    need_file(&n, settings_file(arena, vars_settings(&t->vars)));
    need_file(&n, settings_flags_file(arena, vars_settings(&t->vars)));
    need_file(&n, placement_file(arena, &t->vars));
    grant(&n, keeper_op_append, log_copy_path(), KEEPER_EXACT, NULL);
    grant(&n, jail_op_check, JAIL_SUBJECT, KEEPER_EXACT, jail);
    for (size_t i = 0; !n.err && i < n.folders.len; i++)
        if (n.folders.at[i].kind != JAIL_SOCKETS) n.err = check_folder(&n, n.folders.at[i].path);
    *jail = (jail_t){.uid = jail_uid(of->user),
                     .folders = ARENA_ARRAY(arena, jail_folder_t, n.folders.len + 1),
                     .folders_len = n.folders.len,
                     .is_client = of->user == TOPOLOGY_USER_CONTROL,
                     .new_store_mark = DISK_REJOIN_MARK,
                     .report_file = arena_printf(arena, "%s/" CONFINEMENT_REPORT, t->vars.run)};
    for (size_t i = 0; i < n.folders.len; i++) jail->folders[i] = n.folders.at[i];
    *ret = (confinement_t){jail, arena_dup(arena, n.grants.at, n.grants.len * sizeof *n.grants.at),
                           n.grants.len};
    vec_done(&n.folders);
    vec_done(&n.grants);
    return n.err;
}
