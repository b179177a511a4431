#include "cli/troupe/supervisor/former_master.h"
#include "actors/machines/successor_actor.h"
#include "cli/troupe/topology/topology_machines.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"

enum { ADDRESS_BYTES = 64, TRACE_HOPS_MAX = 16 };

static bool may_speak_as(void *arg, const char *principal, const char *address) {
    return topology_may_speak_as(arg, principal, address);
}

static bool is_reused(const topology_t *t, const char *address) {
    const machine_entry_t *machines;
    size_t len = machine_folder_list(t->folder, &machines);
    for (size_t i = 0; i < len; i++)
        if (streq(or_empty(machines[i].address), address) && !streq(machines[i].name, t->vars.node))
            return true;
    return streq(t->vars.node_ip, address);
}

static err_t connect_to_former(former_master_t *f, const topology_t *t,
                               const topology_process_t *of, why_t *why) {
    const machine_entry_t *machines;
    size_t len = machine_folder_list(t->folder, &machines), i = 0;
    while (i < len && !streq(machines[i].name, t->vars.node)) i++;
    if (i == len) return why_set(why, ERR_NOT_FOUND, "the folder of machines lacks this one");
    machine_entry_t former = machines[i];
    former.address = f->address;
    machine_links_options_t o = topology_machine_links(&f->arena, t, of);
    o.kind = MACHINE_LINKS_MEMBERS;
    o.dispatcher = "moved";
    connect_options_t *link;
    if (!machine_links_plan(&f->arena, &o, &former, 1, &link)) return ERR_OK;
    return process_connect(f->process, link, why);
}

static err_t begin(former_master_t *f, const topology_t *t, const topology_process_t *of,
                   why_t *why) {
    const char *node = t->vars.node, *store = arena_printf(&f->arena, "%s/store", t->vars.data);
    const process_options_t options = {.name = arena_printf(&f->arena, "%s/successor", node),
                                       .host = node,
                                       .may_speak_as = may_speak_as,
                                       .may_speak_as_arg = (void *)t,
                                       .trace_hops_max = TRACE_HOPS_MAX};
    err_t err = lineage_read(files_real(), store, &f->lineage, why);
    f->news = (Moved__Replaced){.base.descriptor = &moved__replaced__descriptor,
                                .cluster_id = f->lineage.cluster,
                                .n_replaces = f->lineage.replaces_len,
                                .replaces = f->lineage.replaces,
                                .address = t->vars.node_ip};
    if (!err) err = process_new(&options, &f->process, why);
    if (!err) err = process_add_dispatcher(f->process, "moved", why);
    if (!err) err = process_spawn(f->process, "moved", &successor_actor, node, &f->news, NULL, why);
    return err ? err : connect_to_former(f, t, of, why);
}

void former_master_follow(former_master_t *f, const topology_t *t, const topology_process_t *of) {
    if (!t->folder || of->machine_links != MACHINE_LINKS_MESH || (f->has_read && !f->process))
        return;
    CLEANUP(free_charp) char *path = str_printf("%s/" FORMER_MASTER_FILE, t->vars.data);
    char address[ADDRESS_BYTES];
    why_t why;
    f->has_read = true;
    if (!fs_read_start(path, address, sizeof address) || is_reused(t, address)) {
        (void)fs_unlink(path);
        former_master_done(f);
    } else if (!f->process) {
        f->address = arena_strdup(&f->arena, address);
        log_info("machines", "the former %s is stopped if it returns at %s; to end that, remove %s",
                 t->vars.node, address, path);
        if (begin(f, t, of, &why)) {
            log_warn("machines", "the former %s is not looked for: %s", t->vars.node, why.text);
            former_master_done(f);
        }
    }
}

void former_master_done(former_master_t *f) {
    if (f->process) process_stop(f->process);
    if (f->process) process_destroy(&f->process);
    arena_done(&f->arena);
    *f = (former_master_t){.has_read = true};
}
