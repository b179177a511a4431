#include "actors/proxy/ingress/haproxy_table.h"
#include "actors/proxy/ingress/haproxy_servers.h"
#include "actors/proxy/ingress/shared_hosts.h"
#include "runtime/api/helpers/volumes.h"

enum { PART_MAX_BYTES = 2000 };

static const char SCRIPT[] = {
#embed "gateway_api.lua" suffix(, 0)
};

const char *haproxy_table_script(arena_t *arena, const char *path) {
    return arena_printf(arena, "local TABLE = '%s' %s", path, SCRIPT);
}

static void add_row(text_t *out, map_t *parts, const char *key, const char *value) {
    const char *next = "";
    size_t len = strlen(value);
    for (; len > PART_MAX_BYTES; len -= PART_MAX_BYTES) {
        const char *part =
            arena_printf(out->arena, "%.*s%s", PART_MAX_BYTES, value + len - PART_MAX_BYTES, next);
        next = arena_printf(out->arena, "&%.32s", csi_hash(out->arena, part));
        if (!map_put(parts, next, parts)) text_addf(out, "%s %s\n", next, part);
    }
    text_addf(out, "%s %.*s%s\n", key, (int)len, value, next);
}

const char *haproxy_table_render(arena_t *arena, const ingress_plan_t *plan) {
    text_t out = {.arena = arena};
    CLEANUP(map_done) map_t parts = {0};
    text_add(&out, shared_hosts_divide(arena, plan).rows);
    for (size_t i = 0; i < plan->gateways->rows.len; i++)
        add_row(&out, &parts, plan->gateways->rows.at[i].key, plan->gateways->rows.at[i].value);
    return text_str(&out);
}

static void add_command(text_t *commands, const char *verb, const char *path, const char *key,
                        const char *value, bool *is_full) {
    *is_full |=
        commands->len + strlen(path) + strlen(key) + strlen(value) > HAPROXY_COMMANDS_MAX_BYTES;
    if (!*is_full) text_addf(commands, "%s map %s %s %s;", verb, path, key, value);
}

// A line of "show map" is "0xADDRESS KEY VALUE".
haproxy_table_difference_t haproxy_table_compare(arena_t *arena, const char *answer,
                                                 const char *table, const char *path) {
    CLEANUP(map_done) map_t running = {.borrows_keys = true};
    text_t commands = {.arena = arena};
    size_t len = 0;
    bool is_full = false;
    for (char *rest = arena_strdup(arena, answer), *line; (line = strsep(&rest, "\n"));) {
        const char *key = has_prefix(strsep(&line, " "), "0x") ? strsep(&line, " ") : NULL;
        if (key && line) map_put(&running, key, line);
    }
    for (char *rest = arena_strdup(arena, table), *line; !is_empty(line = strsep(&rest, "\n"));) {
        const char *key = strsep(&line, " "), *now = map_remove(&running, key);
        if (now && streq(now, line)) continue;
        add_command(&commands, now ? "set" : "add", path, key, line, &is_full);
        len++;
    }
    const char *key;
    for (size_t at = 0; !len && map_next(&running, &at, &key, NULL);)
        add_command(&commands, "del", path, key, "", &is_full);
    return (haproxy_table_difference_t){.commands = text_str(&commands),
                                        .changes_len = len + map_len(&running)};
}
