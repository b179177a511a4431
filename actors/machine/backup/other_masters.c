#include "actors/machine/backup/other_masters.h"
#include "actors/machine/admin/token_ops.h"
#include "actors/machine/backup/backup_files.h"
#include "actors/machine/membership/machine_files.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include "runtime/link/key_probe.h"
#include "runtime/link/link.h"
#include "runtime/link/machine_links.h"
#include "runtime/net/https_client.h"

enum { TIMEOUT_MS = 2000, LINK_TIMEOUT_MS = 1000 };

typedef struct {
    arena_t *arena;
    const topology_vars_t *vars;
    const char *ca;
    bool must_serve;
    map_t asked; // addresses
    const machine_entry_t *found;
} master_probe_t;

static bool answers_https(const master_probe_t *p, const char *address) {
    if (p->ca && !*p->ca) return false;
    const https_client_t client = {token_address(p->arena, p->vars, address), p->ca, NULL,
                                   TIMEOUT_MS};
    https_answer_t answer;
    if (https_call(&client, p->must_serve ? JOIN_INFO_PATH : "/livez", NULL, &answer, NULL))
        return false;
    bool counts = !p->must_serve || answer.code == 200;
    https_answer_done(&answer);
    return counts;
}

// The API may have another certificate, port or address than this machine expects.
static bool answers_link(const master_probe_t *p, const char *address, const char *key) {
    const char *format = strchr(address, ':') ? "tcp://[%s]:%d" : "tcp://%s:%d";
    return !p->must_serve && !is_empty(key) &&
           key_probe(arena_printf(p->arena, format, address, MASTERS_PORT), key, LINK_TIMEOUT_MS);
}

// `key` is that of its machine, or NULL.
static void ask(master_probe_t *p, const char *name, const char *address, const char *key) {
    if (p->found || is_empty(address) || map_get(&p->asked, address)) return;
    map_put(&p->asked, address, p);
    const machine_entry_t master = {.name = name, .address = address};
    if (answers_https(p, address) || answers_link(p, address, key))
        p->found = arena_dup(p->arena, &master, sizeof master);
}

static const char *text_of(arena_t *arena, const Store__SnapshotFile *file) {
    return file->data.len ? arena_strndup(arena, (const char *)file->data.data, file->data.len)
                          : "";
}

static void ask_those_of_backup(master_probe_t *p, const Store__SnapshotChunk *backup) {
    for (size_t i = 0; i < backup->n_files; i++) {
        const Store__SnapshotFile *file = backup->files[i];
        machine_entry_t m;
        if (has_prefix(file->name, "config/machines/") &&
            !machine_parse(p->arena, file->name, text_of(p->arena, file), &m, NULL) &&
            m.role == MACHINE_MASTER)
            ask(p, m.name, m.address, m.public_key);
    }
    if (backup->origin) ask(p, backup->origin->node, backup->origin->node_ip, NULL);
}

static void ask_those_of_folder(master_probe_t *p) {
    const topology_vars_t *vars = p->vars;
    known_machine_t *files = NULL;
    size_t len = 0;
    if (machine_files_read(p->arena, arena_printf(p->arena, "%s/machines", vars->config), &files,
                           &len, NULL))
        len = 0;
    map_put(&p->asked, vars->node_ip, p);
    map_put(&p->asked, "127.0.0.1", p);
    for (size_t i = 0; i < len; i++)
        if (streq(files[i].name, vars->node)) map_put(&p->asked, files[i].address, p);
    for (size_t i = 0; i < len; i++)
        if (streq(files[i].role, "master"))
            ask(p, files[i].name, files[i].address, files[i].public_key);
}

const machine_entry_t *other_masters_find(arena_t *arena, const topology_vars_t *vars,
                                          const Store__SnapshotChunk *backup, bool must_serve) {
    const Store__SnapshotFile *saved = backup ? backup_file(backup, "pki/ca.crt") : NULL;
    text_t ca = {.arena = arena};
    // The CA may have been rotated since the backup, so both are trusted.
    if (saved) text_addf(&ca, "%s\n", text_of(arena, saved));
    fs_read(arena_printf(arena, "%s/pki/ca.crt", vars->data), BACKUP_FILE_MAX_BYTES, &ca, NULL);
    master_probe_t p = {
        .arena = arena, .vars = vars, .ca = text_str(&ca), .must_serve = must_serve};
    ask_those_of_folder(&p);
    if (backup) ask_those_of_backup(&p, backup);
    map_done(&p.asked);
    return p.found;
}

const machine_entry_t *other_masters_find_in_mesh(arena_t *arena, const topology_t *t) {
    for (const topology_process_t *p = t->processes; p < t->processes + t->processes_len; p++)
        for (const connect_options_t *link = p->mesh; link < p->mesh + p->mesh_len; link++) {
            char key[LINK_KEY_TEXT];
            const machine_entry_t member = {.name = link->peer, .address = link->endpoint};
            if (!streq(link->peer, p->name) && link->server_key_file &&
                !link_read_key(link->server_key_file, "public-key", key, NULL) &&
                key_probe(link->endpoint, key, LINK_TIMEOUT_MS))
                return arena_dup(arena, &member, sizeof member);
        }
    return NULL;
}

bool other_masters_one_serves(arena_t *arena, const topology_vars_t *vars) {
    master_probe_t p = {.arena = arena, .vars = vars, .must_serve = true};
    ask_those_of_folder(&p);
    map_done(&p.asked);
    return p.found;
}

bool other_masters_serves_at(arena_t *arena, const topology_vars_t *vars, const char *address) {
    return answers_https(&(master_probe_t){.arena = arena, .vars = vars, .must_serve = true},
                         address);
}
