// last_master - refuses the deletion of the only master's Machine.
//
// The store keeps its last voter, so that deletion would never end.
#include "actors/apiserver/admission/plugins.h"
#include "runtime/api/helpers/machines.h"

static bool is_lasting_master(const ProtobufCMessage *machine) {
    return streq(machine_role((const Machines__Machine *)machine), MACHINE_ROLE_MASTER) &&
           !object_meta_read(machine)->deletiontimestamp;
}

bool last_master_validate(deciding_t *d) {
    if (d->r->stored != &machine_kind || d->change != CHANGE_DELETE || !is_lasting_master(d->old))
        return true;
    found_t machines = decide_list(d, &machine_kind, "");
    for (size_t i = 0; i < machines.len; i++)
        if (is_lasting_master(machines.at[i]) &&
            !streq(object_meta_read(machines.at[i])->name, object_meta_read(d->old)->name))
            return true;
    return plugin_forbid(d, "this is the only master. Let another master join first; to end the "
                            "cluster, type `troupe down` and `troupe reset`");
}
