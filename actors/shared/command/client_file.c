#include "actors/shared/command/client_file.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/format/ip.h"

enum { MASTERS_PORT_FOR_CLIENTS = 6440 };

static void print_masters(text_t *out, const client_masters_t *masters) {
    for (size_t i = 0; i < masters->len; i++)
        text_addf(out, "    %s = \"%s %s\"\n", masters->at[i].name, masters->at[i].endpoint,
                  masters->at[i].public_key);
}

void client_file_print(text_t *out, const char *name, const client_masters_t *masters,
                       const char *public_key, const char *secret_key) {
    text_addf(out, "#  SECRET: who has this file can use the cluster as %s\nmetadata\n", name);
    text_addf(out, "    name = \"%s\"\n", name);
    print_masters(out, masters);
    text_addf(out, "curve\n    public-key = \"%s\"\n    secret-key = \"%s\"\n", public_key,
              secret_key);
}

// `    master-1 = "tcp://10.0.0.11:6440 KEY"`. False: the line is about something else.
static bool read_master(arena_t *arena, const char *line, client_master_t *ret) {
    line += strspn(line, " \t");
    size_t name_len = strcspn(line, " \t=");
    const char *value = strstr(line, "= \"tcp://");
    if (!value) return false;
    value += strlen("= \"");
    size_t len = strcspn(value, " ");
    const char *key = value + len + (value[len] == ' ');
    *ret = (client_master_t){.name = arena_strndup(arena, line, name_len),
                             .endpoint = arena_strndup(arena, value, len),
                             .public_key = arena_strndup(arena, key, strcspn(key, "\""))};
    return *ret->name && *ret->public_key;
}

client_masters_t client_file_masters(arena_t *arena, const char *text) {
    size_t lines = 0;
    for (const char *c = text; *c; c++) lines += *c == '\n';
    client_masters_t found = {ARENA_ARRAY(arena, client_master_t, lines + 1), 0};
    for (const char *at = text; *at; at += strcspn(at, "\n"), at += *at == '\n') {
        const char *line = arena_strndup(arena, at, strcspn(at, "\r\n"));
        if (read_master(arena, line, &found.at[found.len])) found.len++;
    }
    return found;
}

void client_file_renew(text_t *out, const char *text, const client_masters_t *masters) {
    arena_t arena = {0};
    bool is_printed = false;
    for (const char *at = text; *at; at += strcspn(at, "\n"), at += *at == '\n') {
        const char *line = arena_strndup(&arena, at, strcspn(at, "\r\n"));
        client_master_t old;
        if (!read_master(&arena, line, &old)) {
            text_addf(out, "%s\n", line);
        } else if (!is_printed) {
            print_masters(out, masters);
            is_printed = true;
        }
    }
    arena_done(&arena);
}

client_masters_t client_masters_of(arena_t *arena, ProtobufCMessage *const *machines, size_t len) {
    client_masters_t found = {ARENA_ARRAY(arena, client_master_t, len + 1), 0};
    for (size_t i = 0; i < len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)machines[i];
        if (!streq(machine_role(m), MACHINE_ROLE_MASTER)) continue;
        found.at[found.len++] = (client_master_t){
            m->metadata->name,
            arena_printf(arena, "tcp://%s",
                         ip_with_port(arena, m->spec->address, MASTERS_PORT_FOR_CLIENTS)),
            m->spec->publickey};
    }
    return found;
}
