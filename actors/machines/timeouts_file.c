#include "actors/machines/timeouts_file.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/message/fill.h"
#include "runtime/base/fs.h"

enum { FILE_MAX_BYTES = 64 };

const timeouts_t *timeouts_file_read(const char *folder) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t text = {.arena = &arena};
    const timeouts_t *found = NULL;
    if (fs_read(arena_printf(&arena, "%s/" TIMEOUTS_FILE, folder), FILE_MAX_BYTES, &text, NULL))
        return &timeouts_standard;
    const char *name = arena_strndup(&arena, text_str(&text), strcspn(text_str(&text), "\n"));
    return timeouts_find(name, &found, NULL) ? &timeouts_standard : found;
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
    if (wanted == timeouts_file_read(folder)) return ERR_OK;
    CLEANUP(free_charp) char *path = str_printf("%s/" TIMEOUTS_FILE, folder);
    CLEANUP(free_charp) char *line = str_printf("%s\n", wanted->name);
    return fs_replace(path, line, strlen(line), 0644, why);
}
