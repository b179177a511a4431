#include "actors/machine/membership/timeouts_file.h"
#include "actors/shared/liveness/allowances.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/message/fill.h"
#include "runtime/base/fs.h"

enum { FILE_MAX_BYTES = 64 };

timeouts_file_t timeouts_file_read(const char *folder) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t text = {.arena = &arena};
    timeouts_file_t file = {.setting = &timeouts_standard};
    if (fs_read(arena_printf(&arena, "%s/" TIMEOUTS_FILE, folder), FILE_MAX_BYTES, &text, NULL))
        return file;
    char *rest = arena_strdup(&arena, text_str(&text));
    if (timeouts_find(strsep(&rest, "\n"), &file.setting, NULL)) return file;
    const long long allowance_ms = strtoll(or_empty(rest), NULL, 10);
    if (allowance_ms > 0 && allowance_ms <= timeouts_patient.leader_pause_ms)
        file.leader_allowance_ms = allowance_ms;
    return file;
}

informer_t *timeouts_file_watch(informers_t *informers, uint64_t tag) {
    return informers_add(informers,
                         &(informer_spec_t){.kind = &configmap_kind,
                                            .namespace_ = TIMEOUTS_NAMESPACE,
                                            .field_selector = "metadata.name=" TIMEOUTS_CONFIGMAP,
                                            .tag = tag});
}

err_t timeouts_file_follow(informer_t *watch, const char *folder, why_t *why) {
    if (!informer_is_synced(watch) || informer_is_listing(watch)) return ERR_OK;
    const record_t *record = informer_get(watch, TIMEOUTS_NAMESPACE, TIMEOUTS_CONFIGMAP);
    const Core__ConfigMap *map = record ? RECORD_AS(Core__ConfigMap, record) : NULL;
    const timeouts_t *wanted = &timeouts_standard;
    err_t err = map ? timeouts_find(or_empty(str_entry_find(map->data, map->n_data, TIMEOUTS_KEY)),
                                    &wanted, why)
                    : ERR_OK;
    if (err) return why_wrap(why, err, "configmap " TIMEOUTS_NAMESPACE "/" TIMEOUTS_CONFIGMAP);
    CLEANUP(arena_done) arena_t arena = {0};
    const allowances_t allowances = allowances_parse(&arena, map);
    const int64_t allowance_ms = allowances_leader_ms(&allowances);
    const timeouts_file_t file = timeouts_file_read(folder);
    if (wanted == file.setting && allowance_ms == file.leader_allowance_ms) return ERR_OK;
    text_t text = {.arena = &arena};
    text_addf(&text, "%s\n", wanted->name);
    if (allowance_ms) text_addf(&text, "%lld\n", (long long)allowance_ms);
    return fs_replace(arena_printf(&arena, "%s/" TIMEOUTS_FILE, folder), text_str(&text), text.len,
                      0644, why);
}
