#include "actors/machine/record/record_files.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/vars.h"
#include "actors/store/store_actor.h"
#include "runtime/base/canary.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include <unistd.h>

const char *record_plain_path(arena_t *arena, const char *path) {
    text_t out = {.arena = arena};
    char *rest = arena_strdup(arena, path);
    for (const char *part; (part = strsep(&rest, "/"));)
        if (*part && !streq(part, ".")) text_addf(&out, "/%s", part);
    return out.len ? text_str(&out) : "/";
}

const char *record_read_text(arena_t *arena, const char *path) {
    text_t text = {.arena = arena};
    (void)fs_read(path, RECORD_BYTES_MAX, &text, NULL);
    return text_str(&text);
}

record_files_t record_files_load(arena_t *arena, const topology_vars_t *vars) {
    record_files_t r = {.arena = arena, .vars = vars, .data = record_plain_path(arena, vars->data)};
    r.path = arena_printf(arena, "%s/" DATA_RECORD_FOLDER "/%.64s-%08x", vars->config,
                          strrchr(r.data, '/') + 1, (unsigned)hash_fnv64a(r.data, strlen(r.data)));
    r.copy = arena_printf(arena, "%s/" NEEDED_DISKS_RECORD, vars->data);
    r.kept = arena_printf(arena, "%s.kept", r.path);
    if (!CANARY(START_IGNORES_RECORD)) {
        r.exists = !access(r.path, F_OK) || !access(r.copy, F_OK);
        r.is = machine_record_join(arena, r.data, record_read_text(arena, r.path),
                                   record_read_text(arena, r.copy));
    }
    return r;
}

record_stores_t record_stores_of(arena_t *arena, const topology_t *t) {
    const void **all = role_all_args("store", t, arena);
    record_stores_t stores = {0};
    while (all[stores.len]) stores.len++;
    stores.at = ARENA_ARRAY(arena, record_store_t, stores.len + 1);
    for (size_t i = 0; i < stores.len; i++) {
        const store_args_t *args = all[i];
        stores.at[i] = (record_store_t){
            .dir = record_plain_path(arena, vars_absolute(arena, or_empty(args->data_dir))),
            .joins = args->join,
            .has_peers = args->members.len > 1};
    }
    return stores;
}

bool record_stores_have(record_stores_t stores, const char *dir) {
    for (size_t i = 0; i < stores.len; i++)
        if (streq(stores.at[i].dir, dir)) return true;
    return false;
}

const char *record_pki_of(arena_t *arena, const topology_t *t) {
    const gateway_args_t *gateway = role_first_args("gateway", t, arena);
    if (!gateway || is_empty(gateway->pki_dir)) return NULL;
    return record_plain_path(arena, vars_absolute(arena, gateway->pki_dir));
}
