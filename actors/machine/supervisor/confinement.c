#include "actors/machine/supervisor/confinement.h"
#include "actors/machine/topology/separation.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/confine/keeper_ops.h"
#include "runtime/confine/restrict.h"
#include "runtime/linux/cpu_limit.h"
#include "runtime/linux/dev_machine.h"
#include <unistd.h>

#ifdef __SANITIZE_ADDRESS__
enum { HAS_JAIL = false }; // the leak check traces the process, and reports need other programs
#else
enum { HAS_JAIL = true };
#endif

enum { MARK_BYTES_MAX = 4096 };

static bool has_folders_to_check, copies_names;
static why_t names_stamp; // of the last copy

void confinement_separate(arena_t *arena, topology_t *t) {
    if (geteuid() == 0 && !dev_machine_is() && separation_is_possible(t))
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

static err_t refuse(const topology_t *t, const char *process, why_t *why) {
    const why_t cause = *why;
    return why_set(why, ERR_UNSUPPORTED,
                   "process %s cannot give up root: %s. Remove that cause, or add `separate: "
                   "false` to %s/topology.yaml to run everything as root",
                   process, cause.text, t->vars.config);
}

static void report_mark(const char *path, problem_id_t id, const char *node, problems_t *out) {
    text_t line = {.arena = out->arena};
    if (!fs_read(path, MARK_BYTES_MAX, &line, NULL) && line.len)
        PROBLEMS_REPORT(out, id, .name = node, .report = line.at);
}

void confinement_find_problems(const topology_vars_t *vars, problems_t *out) {
    arena_t *arena = out->arena;
    report_mark(arena_printf(arena, "%s/" CONFINEMENT_REPORT, vars->run), PROBLEM_FOLDER_REPLACED,
                vars->node, out);
}

err_t confinement_enter(arena_t *arena, const topology_t *t, const topology_process_t *of,
                        char *title, why_t *why) {
    confinement_t plan;
    if (!t->is_separated) (void)unlink(arena_printf(arena, "%s/" CONFINEMENT_REPORT, t->vars.run));
    if (of->user == TOPOLOGY_USER_ROOT) return ERR_OK;
    err_t err = confinement_plan(arena, t, of, &plan, why);
    if (err && err != ERR_UNSUPPORTED) return err;
    if (err || jail_adopt(plan.jail, why)) return refuse(t, of->name, why);
    err = keeper_start(plan.grants, plan.grants_len, title, why);
    if (err) return err;
    has_folders_to_check = of->user == TOPOLOGY_USER_CONTROL;
    (void)cpu_limit_own(); // the jail has no /sys
    err = HAS_JAIL ? jail_enter(plan.jail, why) : ERR_OK;
    if (err) return err == ERR_UNSUPPORTED ? refuse(t, of->name, why) : err;
    keeper_serve_files();
    if (HAS_JAIL) add_restrictions(plan.jail, of->name);
    copies_names = HAS_JAIL && plan.jail->is_client;
    return confinement_check(why);
}

err_t confinement_check(why_t *why) {
    if (!has_folders_to_check) return ERR_OK;
    const keeper_reply_t reply =
        keeper_call(jail_op_check, NULL, &(keeper_request_t){.subject = JAIL_SUBJECT});
    if (reply.err) return keeper_result(&reply, why);
    if (!copies_names || streq(reply.why.text, names_stamp.text)) return ERR_OK;
    static bool has_failed;
    why_t problem;
    bool had_failed = has_failed;
    has_failed = jail_names_copy(&problem) != ERR_OK;
    if (!has_failed) names_stamp = reply.why;
    if (has_failed && !had_failed) log_warn("troupe", "name lookups may fail: %s", problem.text);
    return ERR_OK;
}
