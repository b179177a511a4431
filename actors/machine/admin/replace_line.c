#include "actors/machine/admin/replace_line.h"
#include "runtime/api/helpers/machines.h"

#define MASTER_TAINT "node-role.kubernetes.io/control-plane"

// The Node keeps its taints. The flag counts if it has to be registered again.
static bool takes_workload(client_t *client, arena_t *arena, const char *name) {
    void *found;
    if (admin_get(client, arena, &node_kind, "", name, &found, NULL)) return false;
    const Core__NodeSpec *spec = ((const Core__Node *)found)->spec;
    for (size_t i = 0; spec && i < spec->n_taints; i++)
        if (streq(or_empty(spec->taints[i]->key), MASTER_TAINT)) return false;
    return true;
}

static err_t find_role(client_t *client, arena_t *arena, replace_line_t *machine, why_t *why) {
    void *found;
    const err_t err = admin_get(client, arena, &machine_kind, "", machine->name, &found, why);
    if (err == ERR_NOT_FOUND)
        return why_set(why, err, "there is no machine \"%s\"; `troupectl get machines` lists them",
                       machine->name);
    if (err) return err;
    machine->role = machine_role(found);
    return streq(machine->role, MACHINE_ROLE_CLIENT)
               ? why_set(why, ERR_INVALID, "%s is a user, not a machine", machine->name)
               : ERR_OK;
}

err_t replace_line_create(client_t *client, arena_t *arena, const topology_vars_t *vars,
                          replace_line_t machine, const char **ret_line, why_t *why) {
    join_token_t token;
    const char *line;
    err_t err = machine.role ? ERR_OK : find_role(client, arena, &machine, why);
    if (!err) err = join_token_new(&token, why);
    if (err) return err;
    token.ends_wall_ms = machine.ends_wall_ms;
    token.replaced_name = machine.name;
    token.replaced_role = machine.role;
    err = token_create(client, arena, vars, machine.address, &token, &line, why);
    if (err) return err;
    const bool is_master = streq(machine.role, MACHINE_ROLE_MASTER);
    const char *flags = streq(machine.role, MACHINE_ROLE_WITNESS)     ? " --witness"
                        : !is_master                                  ? ""
                        : takes_workload(client, arena, machine.name) ? " --master --workload"
                                                                      : " --master";
    *ret_line = arena_printf(arena, "%s%s --replace %s", line, flags, machine.name);
    return ERR_OK;
}
