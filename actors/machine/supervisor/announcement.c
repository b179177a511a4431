#include "actors/machine/supervisor/announcement.h"
#include "actors/machine/supervisor/twin_report.h"
#include "actors/machine/topology/topology_machines.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/text.h"

// The announcement lasts a little longer than `moved-from`: a member may not have received it yet.
enum { LINGER_MS = 3000, TRACE_HOPS_MAX = 16 };

static bool may_speak_as(void *arg, const char *principal, const char *address) {
    return topology_may_speak_as(arg, principal, address);
}

static bool has_mark(const topology_t *t) {
    CLEANUP(free_charp) char *mark = str_printf("%s/" ANNOUNCEMENT_MARK, t->vars.data);
    return !fs_find(mark);
}

// Removes the mark when every other member is linked.
static bool is_marked(const topology_t *t, const process_t *p, const machine_entry_t *machines,
                      size_t len) {
    CLEANUP(free_charp) char *mark = str_printf("%s/" ANNOUNCEMENT_MARK, t->vars.data);
    if (fs_find(mark)) return false;
    for (size_t i = 0; i < len; i++) {
        bool is_member = machines[i].role == MACHINE_MASTER || machines[i].role == MACHINE_WITNESS;
        CLEANUP(free_charp) char *address = str_printf("machines/%s", machines[i].name);
        if (is_member && !process_knows_ready(p, address)) return true;
    }
    (void)fs_unlink(mark);
    return false;
}

// Returns this machine's address if it must be announced, else NULL.
static const char *new_address(const topology_t *t, const process_t *p) {
    const machine_entry_t *machines;
    size_t len = machine_folder_list(t->folder, &machines);
    for (size_t i = 0; len > 1 && i < len; i++)
        if (streq(machines[i].name, t->vars.node) &&
            (!is_empty(machines[i].moved_from) || is_marked(t, p, machines, len)))
            return machines[i].address;
    return NULL;
}

static err_t begin(announcement_t *a, const topology_t *t, const topology_process_t *of,
                   const char *address, uint64_t incarnation, why_t *why) {
    const process_options_t options = {.name = arena_printf(&a->arena, "%s/moved", t->vars.node),
                                       .host = t->vars.node,
                                       .may_speak_as = may_speak_as,
                                       .may_speak_as_arg = (void *)t,
                                       .twin = &twin_report_policy,
                                       .trace_hops_max = TRACE_HOPS_MAX};
    a->news = (moved_args_t){.address = str_dup(address),
                             .incarnation = incarnation,
                             .report_twin = twin_report_policy.report};
    err_t err = process_new(&options, &a->process, why);
    if (!err) err = process_add_dispatcher(a->process, "moved", why);
    if (!err)
        err = process_spawn(a->process, "moved", &moved_actor, t->vars.node, &a->news, NULL, why);
    if (err) return err;
    machine_links_options_t links = topology_machine_links(&a->arena, t, of);
    links.kind = MACHINE_LINKS_OTHERS;
    links.dispatcher = "moved";
    a->links = machine_links_new(a->process, t->folder, &links);
    return ERR_OK;
}

void announcement_follow(announcement_t *a, const topology_t *t, const topology_process_t *of,
                         const process_t *main_process) {
    if (!t->folder || of->machine_links != MACHINE_LINKS_MESH) return;
    const char *address = new_address(t, main_process);
    int64_t now_ms = clock_monotonic_ms();
    if (address)
        a->end_ms = 0;
    else if (a->process && !a->end_ms)
        a->end_ms = now_ms + LINGER_MS;
    // A restored master takes the place of the former one, also while that runs.
    const uint64_t incarnation = !address || has_mark(t) ? 0 : process_incarnation(main_process);
    if (a->process &&
        (address ? !streq(address, a->news.address) || incarnation != a->news.incarnation
                 : now_ms >= a->end_ms))
        announcement_done(a);
    why_t why;
    if (address && !a->process && begin(a, t, of, address, incarnation, &why)) {
        log_warn("machines", "the new address %s is not announced: %s", address, why.text);
        announcement_done(a);
    }
    if (a->links) (void)machine_links_follow(a->links); // the next call retries what failed
}

const char *announcement_refusal(const announcement_t *a) {
    return a->process ? process_exit_reason(a->process) : NULL;
}

void announcement_done(announcement_t *a) {
    if (a->process) process_stop(a->process);
    machine_links_destroy(&a->links);
    if (a->process) process_destroy(&a->process);
    free(a->news.address);
    arena_done(&a->arena);
    *a = (announcement_t){0};
}
