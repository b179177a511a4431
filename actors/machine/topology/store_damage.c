#include "actors/machine/topology/store_damage.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/topology/role.h"
#include "actors/store/store_actor.h"
#include "runtime/base/text.h"
#include "store/damage.h"

size_t store_damage_count_machines(const char *config) {
    CLEANUP(arena_done) arena_t arena = {0};
    known_machine_t *files = NULL;
    size_t len = 0, members = 0;
    if (machine_files_read(&arena, arena_printf(&arena, "%s/machines", config), &files, &len, NULL))
        return 0;
    for (size_t i = 0; i < len; i++) {
        const char *role = or_empty(files[i].role);
        members += streq(role, "master") || streq(role, "witness");
    }
    return members;
}

// `name` NULL: any member.
static bool has_repair(const topology_t *t, const char *name) {
    CLEANUP(arena_done) arena_t arena = {0};
    for (const void **all = role_all_args("store", t, &arena); *all; all++) {
        const store_args_t *store = *all;
        if ((name && !streq(store->member, name)) || !damage_read(store->data_dir, NULL)) continue;
        // The first master begins alone, and its configuration stays so.
        if (store->join || store->members.len > 1 ||
            (t->machines && store_damage_count_machines(t->vars.config) > 1))
            return true;
    }
    return false;
}

bool store_damage_is_repaired(const topology_t *t, const topology_actor_t *actor) {
    return (streq(actor->role, "store") || streq(actor->role, "disk")) &&
           has_repair(t, actor->name);
}

bool store_damage_has_repair(const topology_t *t) { return has_repair(t, NULL); }

void store_damage_forget(const topology_t *t) {
    CLEANUP(arena_done) arena_t arena = {0};
    for (const void **all = role_all_args("store", t, &arena); *all; all++)
        damage_forget(((const store_args_t *)*all)->data_dir);
}
