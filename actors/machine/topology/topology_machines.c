#include "actors/machine/topology/topology_machines.h"
#include "actors/machine/topology/builtin.h"
#include "actors/machine/topology/store_damage.h"
#include "runtime/link/link.h"
#include "store/offline.h"
#include <zmq.h>

// ---- links --------------------------------------------------------------------------------------
static const char *key_file(arena_t *arena, const topology_t *t) {
    return arena_printf(arena, "%s/keys/%s.cert_secret", t->vars.config, t->vars.node);
}

// Most of what members of the store send to each other is for the store: its thread serves the
// link.
static const char *dispatcher_of_store(const topology_process_t *of) {
    for (size_t d = 0; d < of->dispatchers_len; d++)
        for (size_t a = 0; a < of->dispatchers[d].actors_len; a++)
            if (streq(of->dispatchers[d].actors[a].role, "store")) return of->dispatchers[d].name;
    return NULL;
}

machine_links_options_t topology_machine_links(arena_t *arena, const topology_t *t,
                                               const topology_process_t *of) {
    return (machine_links_options_t){
        .kind = of->machine_links,
        .self = t->vars.node,
        .key_file = key_file(arena, t),
        .dispatcher = of->machine_links == MACHINE_LINKS_MESH ? dispatcher_of_store(of) : NULL,
    };
}

// ---- before the start ---------------------------------------------------------------------------
// A closed master gets its key and its folder of machines at each start.
static bool needs_files(const topology_t *t) {
    return t->machines && !streq(t->file, BUILTIN_CLOSED_MASTER);
}

err_t topology_check_members(const topology_t *t, size_t voters, why_t *why) {
    const size_t files = store_damage_count_machines(t->vars.config);
    if (!needs_files(t) || files >= voters) return ERR_OK;
    return why_set(why, ERR_NOT_FOUND,
                   "the store has %zu voters, but %s has the files of %zu. So this machine cannot "
                   "reach the others, and they may serve without it. If they do, type `sudo troupe "
                   "token create --replace %s` on one, and its line here. If they run without a "
                   "leader, type `sudo troupe down` here, and `sudo troupe recover` on one",
                   voters, t->machines, files, t->vars.node);
}

static err_t check_folder(const topology_t *t, machine_folder_t **ret_folder, why_t *why) {
    err_t e = machine_folder_open(t->machines, ret_folder, why);
    if (e != ERR_NOT_FOUND) return e;
    CLEANUP(free_charp) char *store = str_printf("%s/store", t->vars.data);
    if (offline_has_log(store))
        return why_set(
            why, e,
            "the folder of machines %s is missing. Type `sudo troupe token create --replace %s` on "
            "another master, and its line here. Or take it from a backup: `sudo troupe restore "
            "FILE --keys`. If this is the only master, `sudo troupe init` writes it anew",
            t->machines, t->vars.node);
    return why_set(why, e,
                   "the folder of machines %s is missing: `troupe init` begins a cluster, `troupe "
                   "join` adds this machine to one",
                   t->machines);
}

// A damaged secret key would only show as a refusal by the other machines.
static err_t read_pair(const char *file, char ret_public[static LINK_KEY_TEXT], why_t *why) {
    char secret[LINK_KEY_TEXT], derived[LINK_KEY_TEXT];
    err_t e = link_read_key(file, "public-key", ret_public, why);
    if (!e) e = link_read_key(file, "secret-key", secret, why);
    if (!e && (zmq_curve_public(derived, secret) || !streq(derived, ret_public))) e = ERR_INVALID;
    explicit_bzero(secret, sizeof secret);
    return e;
}

static err_t read_own_key(const char *file, char ret_key[static LINK_KEY_TEXT], why_t *why) {
    err_t e = read_pair(file, ret_key, why);
    if (e != ERR_NOT_FOUND && e != ERR_INVALID) return e;
    return why_set(why, e,
                   "the secret key of this machine, %s, is %s. On a master, take it from a backup: "
                   "`sudo troupe restore FILE --keys`. Otherwise, if another master runs, type "
                   "`sudo troupe token create --replace NAME` there, and its line here",
                   file, e == ERR_INVALID ? "damaged" : "missing");
}

err_t topology_check_own_key(const topology_t *t, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    char key[LINK_KEY_TEXT];
    return needs_files(t) ? read_own_key(key_file(&arena, t), key, why) : ERR_OK;
}

static err_t check_own_key(const topology_t *t, const machine_entry_t *machines, size_t len,
                           why_t *why) {
    arena_t arena = {0};
    char key[LINK_KEY_TEXT];
    const char *file = key_file(&arena, t);
    err_t e = read_own_key(file, key, why);
    for (size_t i = 0; !e && i < len; i++)
        if (streq(machines[i].name, t->vars.node) && !streq(machines[i].public_key, key) &&
            !streq(machines[i].second_key, key))
            e = why_set(why, ERR_CONFLICT,
                        "%s does not belong to %s/%s.cert: the other machines would refuse it",
                        file, t->machines, t->vars.node);
    arena_done(&arena);
    return e;
}

static err_t check_masters(const topology_t *t, const machine_entry_t *machines, size_t len,
                           why_t *why) {
    bool wants_master = false;
    for (size_t i = 0; i < t->processes_len; i++)
        wants_master |= t->processes[i].machine_links == MACHINE_LINKS_MASTERS;
    for (size_t i = 0; i < len; i++)
        if (machines[i].role == MACHINE_MASTER) return ERR_OK;
    if (!wants_master) return ERR_OK;
    return why_set(why, ERR_NOT_FOUND,
                   "%s names no master to connect to: `troupe join` writes the masters there",
                   t->machines);
}

err_t topology_check_machines(const topology_t *t, why_t *why) {
    if (!needs_files(t)) return ERR_OK;
    machine_folder_t *folder = NULL;
    err_t e = check_folder(t, &folder, why);
    if (e) return e;
    const machine_entry_t *machines;
    size_t len = machine_folder_list(folder, &machines);
    e = check_own_key(t, machines, len, why);
    if (!e) e = check_masters(t, machines, len, why);
    machine_folder_close(&folder);
    return e;
}
