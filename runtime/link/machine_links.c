#include "runtime/link/machine_links.h"
#include "runtime/base/log.h"
#include "runtime/base/vec.h"
#include "runtime/process/process_inner.h"

// ---- the plan -----------------------------------------------------------------------------------
static bool is_wanted(const machine_links_options_t *o, const machine_entry_t *m) {
    bool is_member = m->role == MACHINE_MASTER || m->role == MACHINE_WITNESS;
    switch (o->kind) {
    case MACHINE_LINKS_NONE: return false;
    case MACHINE_LINKS_MESH: return is_member && strcmp(m->name, o->self) < 0;
    case MACHINE_LINKS_MEMBERS: return is_member;
    case MACHINE_LINKS_OTHERS: return is_member && !streq(m->name, o->self);
    case MACHINE_LINKS_MASTERS: return m->role == MACHINE_MASTER && !streq(m->name, o->self);
    }
    abort();
}

// A restored master may have the address of a lost one. Only their keys show which one is there.
static void label_link(arena_t *arena, const connect_options_t *first, connect_options_t *link) {
    link->label = link->endpoint;
    for (const connect_options_t *other = first; other < link; other++)
        if (streq(other->endpoint, link->endpoint))
            link->label = arena_printf(arena, "%s+%s", link->endpoint, link->peer);
}

size_t machine_links_plan(arena_t *arena, const machine_links_options_t *o,
                          const machine_entry_t *machines, size_t len,
                          connect_options_t **ret_links) {
    connect_options_t *links = ARENA_ARRAY(arena, connect_options_t, len + 1);
    int port = o->kind == MACHINE_LINKS_MASTERS ? MACHINES_PORT : MASTERS_PORT;
    size_t links_len = 0;
    for (size_t i = 0; i < len; i++) {
        const machine_entry_t *m = &machines[i];
        if (!is_wanted(o, m)) continue;
        const char *format = strchr(m->address, ':') ? "tcp://[%s]:%d" : "tcp://%s:%d";
        links[links_len++] = (connect_options_t){
            .peer = m->name,
            .endpoint = arena_printf(arena, format, m->address, port),
            .key_file = o->key_file,
            .server_key = m->public_key,
            .dispatcher = o->dispatcher,
        };
        label_link(arena, links, &links[links_len - 1]);
    }
    *ret_links = links;
    return links_len;
}

// ---- the links that are open --------------------------------------------------------------------
typedef struct {
    char *peer, *label, *server_key; // owned
} open_link_t;

struct machine_links {
    process_t *process;
    machine_folder_t *folder;
    machine_links_options_t options;
    VEC(open_link_t) open;
    char own_key[MACHINE_KEY_SIZE]; // as the folder had it last; "": not known
    char *failure;                  // as last logged; owned
};

static bool is_link_to(const open_link_t *open, const connect_options_t *o) {
    return streq(open->peer, o->peer) && streq(open->label, o->label) &&
           streq(open->server_key, o->server_key);
}

static void free_link(open_link_t *open) {
    free(open->peer);
    free(open->label);
    free(open->server_key);
}

static void close_others(machine_links_t *l, const connect_options_t *wanted, size_t len) {
    for (size_t i = l->open.len; i-- > 0;) {
        open_link_t *open = &l->open.at[i];
        bool stays = false;
        for (size_t k = 0; k < len && !stays; k++) stays = is_link_to(open, &wanted[k]);
        if (stays) continue;
        log_info("machines", "%s (%s) was removed or changed: its link is closed", open->peer,
                 open->label);
        process_disconnect(l->process, open->label);
        free_link(open);
        vec_remove(&l->open, i);
    }
}

static err_t open_link(machine_links_t *l, const connect_options_t *o, why_t *why) {
    for (size_t i = 0; i < l->open.len; i++)
        if (is_link_to(&l->open.at[i], o)) return ERR_OK;
    err_t e = process_connect(l->process, o, why);
    if (e) return why_wrap(why, e, "link to %s (%s)", o->peer, o->endpoint);
    vec_push(&l->open,
             ((open_link_t){str_dup(o->peer), str_dup(o->label), str_dup(o->server_key)}));
    return ERR_OK;
}

static void log_failure(machine_links_t *l, const char *failure) {
    if (l->failure && streq(l->failure, failure)) return;
    free(l->failure);
    l->failure = str_dup(failure);
    log_warn("machines", "%s; trying again", failure);
}

// A listening socket keeps the key with which it was bound. The machine's own file gets a new key
// after the secret key was replaced.
static void follow_own_key(machine_links_t *l, const machine_entry_t *machines, size_t len) {
    for (const machine_entry_t *m = machines; m < machines + len; m++) {
        if (!streq(m->name, l->options.self) || streq(m->public_key, l->own_key)) continue;
        if (*l->own_key) process_renew_listeners(l->process);
        memcpy(l->own_key, m->public_key, sizeof l->own_key);
    }
}

bool machine_links_follow(machine_links_t *l) {
    arena_t arena = {0};
    const machine_entry_t *machines;
    connect_options_t *wanted;
    bool is_whole = true;
    size_t len = machine_folder_list(l->folder, &machines);
    follow_own_key(l, machines, len);
    len = machine_links_plan(&arena, &l->options, machines, len, &wanted);
    close_others(l, wanted, len);
    for (size_t i = 0; i < len; i++) {
        why_t why;
        if (!open_link(l, &wanted[i], &why)) continue;
        log_failure(l, why.text);
        is_whole = false;
    }
    if (is_whole) free_charp(&l->failure);
    arena_done(&arena);
    process_settle_links(l->process);
    return is_whole;
}

// ---- life ---------------------------------------------------------------------------------------
machine_links_t *machine_links_new(process_t *p, machine_folder_t *folder,
                                   const machine_links_options_t *o) {
    machine_links_t *l = NEW(machine_links_t);
    *l = (machine_links_t){.process = p, .folder = folder, .options = *o};
    return l;
}

void machine_links_destroy(machine_links_t **links) {
    machine_links_t *l = x_steal(links);
    if (!l) return;
    for (size_t i = 0; i < l->open.len; i++) free_link(&l->open.at[i]);
    vec_done(&l->open);
    free(l->failure);
    free(l);
}
