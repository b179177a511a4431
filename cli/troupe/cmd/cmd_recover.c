// cmd_recover - makes the last master a cluster of its own, and starts it.
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/backup/other_masters.h"
#include "actors/machine/detach/detached.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/setup/successor_start.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/successor_file.h"
#include "actors/machine/topology/topology_machines.h"
#include "actors/store/disk_actor.h"
#include "cli/troupe/cmd.h"
#include <unistd.h>

static bool has_leader(const store_ops_t *o, arena_t *arena) {
    client_t *client = NULL;
    bool runs = !store_connect(o, &client, NULL);
    client_destroy(&client);
    return runs && !store_no_leader(o, arena, NULL);
}

// A master without a file was not asked.
static err_t check_members(const successor_t *s, const topology_t *topology, why_t *why) {
    if (!topology_check_members(topology, store_count_voters(s->ops, s->arena), why)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "%s. If you are sure that they are lost: `troupe down`, `troupe store recover`",
                   arena_strdup(s->arena, why->text));
}

static err_t check_machine(const successor_t *s, const last_start_t *last, why_t *why) {
    const store_ops_t *o = s->ops;
    arena_t *arena = s->arena;
    topology_t topology;
    err_t err = last->topology ? topology_load(arena, last->topology, &o->vars, &topology, why) : 0;
    if (err) return err;
    if (!last->topology || !role_is_in(&topology, "apiserver") || !successor_has_store(s))
        return why_set(why, ERR_CONFLICT,
                       "this machine is no master with data. Type the command on the last master; "
                       "if none is left: troupe restore FILE");
    if (store_is_replaced(&o->vars, why)) return ERR_CONFLICT;
    if (s->given_up)
        return why_set(why, ERR_CONFLICT,
                       "this master's store is that of an unfinished restore, and lacks later "
                       "changes. Type `troupe down`; `troupe status` then says how to finish that "
                       "restore or to give it up");
    if (s->is_in_place) return successor_check_old_cluster(s, why);
    if (!access(arena_printf(arena, "%s/" DISK_REJOIN_MARK, s->anew.dir), F_OK))
        return why_set(
            why, ERR_CONFLICT,
            "this master is being rebuilt, and lacks data. Type the command on another "
            "master. If all are in this state: `troupe down`, `troupe accept store "
            "%s.before-TIME` with the newest such folder, and recover again. Without one: "
            "troupe restore FILE",
            s->anew.dir);
    if (has_leader(o, arena))
        return why_set(why, ERR_CONFLICT,
                       "the cluster has a leader, so it needs no recovery; see `troupe status`");
    const machine_entry_t *other = other_masters_find(arena, &o->vars, NULL, false);
    if (!other) other = other_masters_find_in_mesh(arena, &topology);
    if (!other) return check_members(s, &topology, why);
    return why_set(why, ERR_CONFLICT,
                   "the master %s at %s still runs. If `troupe status` there shows a leader, "
                   "nothing needs recovery. If not, type `troupe down` there, and recover again",
                   other->name, other->address);
}

static err_t confirm(const successor_t *s, why_t *why) {
    if (s->has_started)
        return store_confirm(s->ops, "An interrupted recovery is finished. Nothing is lost.", why);
    const char *text = arena_printf(
        s->arena,
        "%s becomes the only master of the cluster. Containers keep running.\n"
        "  kept    all changes that this master has received\n"
        "  lost    changes that only the other masters have: those made while this one was down,\n"
        "          cut off or behind\n"
        "The other masters stop serving when they reach this one. The old data stay beside %s.",
        s->ops->vars.node, s->anew.dir);
    return store_confirm(s->ops, text, why);
}

static err_t write_store(const successor_t *s, why_t *why) {
    offline_made_t made = {0};
    err_t err = offline_recover(&s->anew, &made, why);
    store_progress_end();
    free(made.kept);
    if (err != ERR_CORRUPT && err != ERR_CONFLICT && err != ERR_NOT_FOUND) return err;
    return why_wrap(why, err,
                    "this master's data cannot be used, and stay as they are. Recover on another "
                    "master, or type `troupe restore FILE`");
}

static err_t recover(const store_ops_t *o, arena_t *arena, why_t *why) {
    const successor_t s = successor_load(arena, o, 0);
    last_start_t last;
    int lock = -1;
    err_t err = data_record_check_disks(&o->vars, why);
    if (!err) err = data_record_check_counts(&o->vars, why);
    if (!err) err = last_start_load(arena, o->vars.data, &last, why);
    if (!err) err = check_machine(&s, &last, why);
    if (!err) err = confirm(&s, why);
    if (!err) err = successor_prepare(&s, &lock, why);
    if (!err && !s.is_in_place) err = write_store(&s, why);
    if (!err) successor_keep_keys(&s);
    close_fdp(&lock);
    if (!err) err = successor_start(&s, last.topology, why);
    if (!err) successor_file_remove(&o->vars);
    return err;
}

err_t cmd_recover(int argc, char **argv, why_t *why) {
    store_ops_t o = {.gap = OFFLINE_REVISION_GAP};
    size_t len;
    err_t err = options_parse(store_offline_options, argc - 1, argv + 1, &o, NULL, 0, &len, why);
    if (err) return err;
    if (o.help)
        return cmd_help("troupe recover [OPTIONS]",
                        "Brings the cluster back when most masters are lost for good. Type it on a "
                        "master that is left.\nIt says what may be lost and asks. After an "
                        "interruption type it again.",
                        store_offline_options);
    CLEANUP(arena_done) arena_t arena = {0};
    err = admin_vars_complete(&arena, &o.vars, why);
    if (!err && !o.dry_run) err = detached_begin(o.vars.run, argc, argv, why);
    return err ? err : store_result(&o, recover(&o, &arena, why), why);
}
