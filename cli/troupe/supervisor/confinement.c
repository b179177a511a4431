#include "cli/troupe/supervisor/confinement.h"
#include "cli/troupe/topology/separation.h"
#include "runtime/base/log.h"
#include "runtime/confine/keeper_ops.h"
#include "runtime/confine/restrict.h"
#include <unistd.h>

#ifdef __SANITIZE_ADDRESS__
enum { HAS_JAIL = false }; // the leak check traces the process, and reports need other programs
#else
enum { HAS_JAIL = true };
#endif

static bool has_folders_to_check;

void confinement_separate(arena_t *arena, topology_t *t) {
    if (geteuid() == 0 && separation_is_possible(t))
        separation_apply(arena, t, jail_uid(TOPOLOGY_USER_CONTROL), jail_uid(TOPOLOGY_USER_EDGE));
}

static void add_restrictions(const jail_t *jail, const char *process) {
    why_t why;
    err_t err = restrict_files(jail, &why);
    if (err)
        log_line(err == ERR_UNSUPPORTED ? LOG_LEVEL_DEBUG : LOG_LEVEL_WARN, "troupe",
                 "process %s runs without Landlock: %s", process, why.text);
    if (restrict_calls(jail, &why))
        log_warn("troupe", "process %s runs without seccomp: %s", process, why.text);
    if (jail->needs_reserved_blocks)
        log_warn("troupe", "process %s keeps CAP_SYS_RESOURCE: the store's disk is full", process);
}

static err_t keep_root(const char *process, const why_t *why) {
    log_warn("troupe", "process %s keeps root: %s", process, why->text);
    return ERR_OK;
}

err_t confinement_enter(arena_t *arena, const topology_t *t, const topology_process_t *of,
                        char *title, why_t *why) {
    confinement_t plan;
    if (of->user == TOPOLOGY_USER_ROOT) return ERR_OK;
    err_t err = confinement_plan(arena, t, of, &plan, why);
    if (err && err != ERR_UNSUPPORTED) return err;
    if (err || jail_adopt(plan.jail, why)) return keep_root(of->name, why);
    err = keeper_start(plan.grants, plan.grants_len, title, why);
    if (err) return err;
    has_folders_to_check = of->user == TOPOLOGY_USER_CONTROL;
    err = HAS_JAIL ? jail_enter(plan.jail, why) : ERR_OK;
    if (err) return err == ERR_UNSUPPORTED ? keep_root(of->name, why) : err;
    keeper_serve_files();
    if (HAS_JAIL) add_restrictions(plan.jail, of->name);
    return ERR_OK;
}

err_t confinement_check(why_t *why) {
    if (!has_folders_to_check) return ERR_OK;
    const keeper_reply_t reply =
        keeper_call(jail_op_check, NULL, &(keeper_request_t){.subject = JAIL_SUBJECT});
    return keeper_result(&reply, why);
}
