// Peers that are machines of the cluster: a connection ends when its machine's file goes away or
// gets another key or role. The connecting side is the work of machine_links.c.
#include "runtime/io/machine_folder.h"
#include "runtime/link/link_inner.h"

bool link_is_for_machines(const link_t *l) {
    const link_args_t *args = l->args;
    const char *allowed = args->listen.allowed_keys_dir;
    return args->of.machines && allowed && streq(allowed, machine_folder_path(args->of.machines));
}

// Its own name, one below it, or the address of an actor that it may run (a process of its own).
// Any other name that is not a machine's: command lines have one for each call.
static bool may_be_called(const conn_t *c, const char *process) {
    const link_process_t *of = &c->link->args->of;
    const char *name = c->principal->text;
    machine_role_t role;
    if (streq(process, name)) return true;
    if (!strchr(process, '/')) return !machine_folder_role(of->machines, process, &role);
    return (has_prefix(process, name) && process[strlen(name)] == '/') ||
           of->may_speak_as(of->may_speak_as_arg, name, process);
}

const char *link_machine_mistake(const conn_t *c, const char *process) {
    const char *name = c->principal->text;
    arena_t *arena = actor_arena(c->link->me);
    if (!c->proof) return NULL;
    if (!machine_folder_proves(c->link->args->of.machines, name, c->proof))
        return arena_printf(arena,
                            "machine %s was removed from the cluster, or has a new key or role",
                            name);
    if (!may_be_called(c, process))
        return arena_printf(arena, "machine %s has no right to the process name %s", name, process);
    return NULL;
}

void link_drop_machines(link_t *l) {
    machine_folder_t *machines = l->args->of.machines;
    if (!machines || machine_folder_version(machines) == l->machines_version) return;
    l->machines_version = machine_folder_version(machines);
    VEC(conn_t *) removed = {0};
    size_t at = 0;
    const char *process;
    void *value;
    while (map_next(&l->peers, &at, &process, &value)) {
        conn_t *c = ((peer_t *)value)->lanes[LANE_CONTROL];
        if (c && link_machine_mistake(c, process)) vec_push(&removed, c);
    }
    for (size_t i = 0; i < removed.len; i++)
        conn_refuse(removed.at[i],
                    link_machine_mistake(removed.at[i], removed.at[i]->peer->process));
    vec_done(&removed);
}
