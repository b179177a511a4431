#include "actors/machine/supervisor/former_master.h"
#include "actors/machine/membership/successor_actor.h"
#include "actors/machine/topology/topology_machines.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/base/log.h"

enum { ADDRESS_BYTES = 64, FILE_BYTES_MAX = 1 << 16, TARGETS_MAX = 16, TRACE_HOPS_MAX = 16 };

typedef struct {
    machine_entry_t at[TARGETS_MAX];
    size_t len;
    bool awaits_member; // a former master still has its Machine, and is not linked
} former_targets_t;

// ---- the files ----------------------------------------------------------------------------------
static const char *path_of(arena_t *arena, const topology_vars_t *vars, const char *name) {
    return arena_printf(arena, "%s/%s", vars->data, name);
}

static char *read_masters(arena_t *arena, const topology_vars_t *vars) {
    text_t text = {.arena = arena};
    (void)fs_read(path_of(arena, vars, FORMER_MASTERS_FILE), FILE_BYTES_MAX, &text, NULL);
    return arena_strdup(arena, text_str(&text));
}

// The newest lines come first, since only TARGETS_MAX are used.
err_t former_masters_record(const topology_vars_t *vars, const known_machine_t *machines,
                            size_t len, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *earlier = read_masters(&arena, vars);
    text_t text = {.arena = &arena};
    for (const known_machine_t *m = machines; m < machines + len; m++) {
        const char *line = arena_printf(&arena, "%s %s %s\n", m->name, m->address, m->public_key);
        if (streq(m->role, machine_role_text(MACHINE_MASTER)) && !streq(m->name, vars->node) &&
            !strstr(earlier, line))
            text_add(&text, line);
    }
    if (!text.len) return ERR_OK;
    text_add(&text, earlier);
    return fs_replace(path_of(&arena, vars, FORMER_MASTERS_FILE), text.at, text.len, 0644, why);
}

// Returns true if this machine has the address, or another one than `except`, which may be NULL.
static bool is_in_use(const topology_t *t, const char *address, const char *except) {
    const machine_entry_t *machines;
    size_t len = machine_folder_list(t->folder, &machines);
    for (size_t i = 0; i < len; i++)
        if (streq(or_empty(machines[i].address), address) &&
            !streq(machines[i].name, t->vars.node) && !streq(machines[i].name, or_empty(except)))
            return true;
    return streq(t->vars.node_ip, address);
}

static former_targets_t find_namesake(arena_t *arena, const topology_t *t) {
    const char *path = path_of(arena, &t->vars, FORMER_MASTER_FILE);
    const machine_entry_t *machines;
    const size_t len = machine_folder_list(t->folder, &machines);
    former_targets_t targets = {0};
    char address[ADDRESS_BYTES];
    if (!fs_read_start(path, address, sizeof address) || is_in_use(t, address, NULL)) {
        if (*address) (void)fs_unlink(path);
        return targets;
    }
    for (size_t i = 0; i < len; i++) {
        if (!streq(machines[i].name, t->vars.node)) continue;
        targets.at[0] = (machine_entry_t){.name = t->vars.node,
                                          .address = arena_strdup(arena, address),
                                          .role = MACHINE_MASTER};
        memcpy(targets.at[0].public_key, machines[i].public_key, MACHINE_KEY_SIZE);
        targets.len = 1;
    }
    return targets;
}

// Adds the former master of this line to the targets, unless it is linked or its address is taken.
// Returns true if it is linked, which proves that it has given its old data up.
static bool add_other(former_targets_t *targets, const topology_t *t, const process_t *main_process,
                      char *line) {
    machine_entry_t m = {.role = MACHINE_MASTER, .name = strsep(&line, " ")};
    char proof[MACHINE_PROOF_SIZE];
    m.address = or_empty(strsep(&line, " "));
    (void)snprintf(m.public_key, sizeof m.public_key, "%s", or_empty(line));
    if (machine_check(&m, NULL)) return false;
    CLEANUP(free_charp) char *owner = machine_folder_owner(t->folder, m.public_key, proof);
    CLEANUP(free_charp) char *actor = str_printf("machines/%s", or_empty(owner));
    if (owner && process_knows_ready(main_process, actor)) return true;
    targets->awaits_member |= owner != NULL;
    if (targets->len < TARGETS_MAX && !is_in_use(t, m.address, owner))
        targets->at[targets->len++] = m;
    return false;
}

static former_targets_t find_others(arena_t *arena, const topology_t *t,
                                    const process_t *main_process) {
    former_targets_t targets = {0};
    char *rest = read_masters(arena, &t->vars);
    bool are_all_linked = *rest;
    for (char *line; (line = strsep(&rest, "\n"));)
        if (*line) are_all_linked &= add_other(&targets, t, main_process, line);
    if (are_all_linked) (void)fs_unlink(path_of(arena, &t->vars, FORMER_MASTERS_FILE));
    return targets;
}

static uint64_t hash_of(arena_t *arena, const former_targets_t *targets) {
    text_t text = {.arena = arena};
    for (const machine_entry_t *m = targets->at; m < targets->at + targets->len; m++)
        text_addf(&text, "%s %s\n", m->address, m->public_key);
    return text.len ? hash_fnv64a(text.at, text.len) : 0;
}

// ---- the peer -----------------------------------------------------------------------------------
static bool may_speak_as(void *arg, const char *principal, const char *address) {
    return topology_may_speak_as(arg, principal, address);
}

static err_t connect_to_former(former_peer_t *f, const topology_t *t, const topology_process_t *of,
                               const former_targets_t *targets, why_t *why) {
    machine_links_options_t o = topology_machine_links(&f->arena, t, of);
    o.kind = MACHINE_LINKS_MEMBERS;
    o.dispatcher = "moved";
    connect_options_t *links;
    const size_t len = machine_links_plan(&f->arena, &o, targets->at, targets->len, &links);
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < len; i++) {
        log_info("machines", "the former %s is stopped if it returns at %s", links[i].peer,
                 targets->at[i].address);
        links[i].label = arena_printf(&f->arena, "%s+%zu", links[i].endpoint, i);
        err = process_connect(f->process, &links[i], why);
    }
    return err;
}

static err_t send_message(former_peer_t *f, const topology_vars_t *vars, why_t *why) {
    f->news = (Moved__Replaced){.base.descriptor = &moved__replaced__descriptor,
                                .cluster_id = f->lineage.cluster,
                                .n_replaces = f->lineage.replaces_len,
                                .replaces = f->lineage.replaces,
                                .address = vars->node_ip};
    return process_spawn(f->process, "moved", &successor_actor, vars->node, &f->news, NULL, why);
}

static void claim_lineage(former_peer_t *f, const char *node) {
    const link_member_t member =
        link_member_from(node, f->lineage.cluster, f->lineage.replaces, f->lineage.replaces_len);
    link_cluster_own(process_cluster(f->process), member.cluster);
    link_cluster_set_member(process_cluster(f->process), &member);
}

static err_t begin(former_peer_t *f, const topology_t *t, const topology_process_t *of,
                   const former_targets_t *targets, why_t *why) {
    const char *node = t->vars.node;
    const process_options_t options = {.name = arena_printf(&f->arena, "%s/successor", node),
                                       .host = node,
                                       .may_speak_as = may_speak_as,
                                       .may_speak_as_arg = (void *)t,
                                       .trace_hops_max = TRACE_HOPS_MAX};
    err_t err = lineage_read(files_real(), path_of(&f->arena, &t->vars, "store"), &f->lineage, why);
    if (err || !f->lineage.replaces_len) return err; // the former store may be back in its place
    err = process_new(&options, &f->process, why);
    if (!err) err = process_add_dispatcher(f->process, "moved", why);
    if (!err && streq(targets->at[0].name, node))
        err = send_message(f, &t->vars, why);
    else if (!err)
        claim_lineage(f, node);
    return err ? err : connect_to_former(f, t, of, targets, why);
}

static void end_peer(former_peer_t *f) {
    if (f->process) process_stop(f->process);
    if (f->process) process_destroy(&f->process);
    arena_done(&f->arena);
    *f = (former_peer_t){0};
}

static void follow(former_peer_t *f, const topology_t *t, const topology_process_t *of,
                   former_targets_t found) {
    CLEANUP(arena_done) arena_t arena = {0};
    const uint64_t hash = hash_of(&arena, &found);
    why_t why;
    if (hash == f->targets_hash) return;
    end_peer(f);
    former_targets_t *targets = arena_dup(&f->arena, &found, sizeof found);
    for (machine_entry_t *m = targets->at; m < targets->at + targets->len; m++) {
        m->name = arena_strdup(&f->arena, m->name);
        m->address = arena_strdup(&f->arena, m->address);
    }
    if (targets->len && begin(f, t, of, targets, &why)) {
        log_warn("machines", "former masters are not looked for: %s", why.text);
        end_peer(f);
    }
    f->targets_hash = hash;
}

void former_master_follow(former_master_t *f, const topology_t *t, const topology_process_t *of,
                          const process_t *main_process) {
    if (!t->folder || of->machine_links != MACHINE_LINKS_MESH) return;
    const uint64_t version = machine_folder_version(t->folder) + 1;
    if (version == f->folder_version && !f->awaits_member) return;
    CLEANUP(arena_done) arena_t arena = {0};
    const former_targets_t others = find_others(&arena, t, main_process);
    f->folder_version = version;
    f->awaits_member = others.awaits_member;
    follow(&f->to_namesake, t, of, find_namesake(&arena, t));
    follow(&f->to_others, t, of, others);
}

void former_master_done(former_master_t *f) {
    end_peer(&f->to_namesake);
    end_peer(&f->to_others);
}
