#include "actors/proxy/ingress/haproxy_table.h"
#include "actors/proxy/ingress/haproxy_servers.h"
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

static void add_host(text_t *out, map_t *keys, const char *kind, const char *host) {
    const char *key = arena_printf(out->arena, "%s|%s", kind, host);
    if (*host && !map_put(keys, key, keys)) text_addf(out, "%s tls\n", key);
}

// An exact host of a Gateway goes before the wildcard of an Ingress, as that of an Ingress does.
// Adds the row "PORT|HOST" for each such host. The rows of listeners come before those of routes.
static void add_exact_hosts(text_t *out, map_t *keys, const gateway_api_plan_t *gateways) {
    CLEANUP(map_done) map_t ports = {0}; // by the site, and by the id of a listener
    map_put(&ports, "*:80", (void *)"80");
    map_put(&ports, "*:443", (void *)"443");
    for (size_t i = 0; i < gateways->rows.len; i++) {
        const gateway_api_row_t *row = &gateways->rows.at[i];
        char *rest = arena_strdup(out->arena, row->key);
        const char *port = map_get(&ports, strsep(&rest, "|")), *host = strsep(&rest, "|");
        if (!port || !host) continue;
        if (*row->key == '*')
            map_put(&ports, arena_strndup(out->arena, row->value, strcspn(row->value, ",")),
                    (void *)port);
        const char *parent = *host == '*' ? NULL : strchr(host, '.');
        if (parent && (map_get(keys, arena_printf(out->arena, "named|*%s", parent)) ||
                       map_get(keys, arena_printf(out->arena, "ingress|*%s", parent))))
            add_host(out, keys, port, host);
    }
}

// On port 443 of the nodes, HAProxy must know for which names an Ingress has a certificate or
// rules. The default certificate is that of all names with rules. A client that sends no name may
// want any Ingress.
const char *haproxy_table_render(arena_t *arena, const ingress_plan_t *plan) {
    text_t out = {.arena = arena};
    CLEANUP(map_done) map_t parts = {0}, keys = {0};
    bool has_default = false;
    for (size_t i = 0; i < plan->certificates.len; i++) {
        add_host(&out, &keys, "ingress", plan->certificates.at[i].host);
        has_default |= !*plan->certificates.at[i].host;
    }
    for (size_t i = 0; i < plan->routes.len; i++) {
        add_host(&out, &keys, "named", plan->routes.at[i].host);
        if (has_default) add_host(&out, &keys, "ingress", plan->routes.at[i].host);
    }
    for (size_t i = 0; i < plan->fences.len; i++)
        add_host(&out, &keys, "named", plan->fences.at[i].host);
    if (map_len(&keys)) add_exact_hosts(&out, &keys, plan->gateways);
    if (plan->routes.len) text_add(&out, "named| tls\n");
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
