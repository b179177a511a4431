#include "actors/machine/manifests/manifest_jobs.h"
#include "k8s/batch_v1.pb-c.h"
#include "runtime/base/hash.h"

enum { HASH_DIGITS = 16 };

static const char *ending_of(arena_t *arena, const inventory_item_t *item) {
    return arena_printf(arena, " %s/%s\n", item->ns, item->name);
}

const char *manifest_jobs_line(arena_t *arena, const manifest_t *m, const inventory_item_t *item) {
    const Batch__JobSpec *spec = m->kind == &job_kind ? ((const Batch__Job *)m->obj)->spec : NULL;
    if (!spec || !spec->has_ttlsecondsafterfinished) return "";
    return arena_printf(arena, "%0*llx%s", HASH_DIGITS,
                        (unsigned long long)hash_fnv64a(m->json.at, m->json.len),
                        ending_of(arena, item));
}

bool manifest_jobs_has(const char *record, const char *line) {
    return memmem(record, strlen(record), line, HASH_DIGITS);
}

static void keep_job(text_t *record, const char *before, const char *ending) {
    if (strstr(text_str(record), ending)) return;
    for (const char *end; (end = strchr(before, '\n')); before = end + 1) {
        const char *line = arena_strndup(record->arena, before, (size_t)(end - before) + 1);
        bool may_be_its =
            end - before == HASH_DIGITS || (end - before > HASH_DIGITS && has_suffix(line, ending));
        if (may_be_its && !manifest_jobs_has(text_str(record), line)) text_add(record, line);
    }
}

void manifest_jobs_keep(text_t *record, const char *before, const inventory_t *inventory) {
    for (size_t i = 0; i < inventory->items.len; i++) {
        const inventory_item_t *item = &inventory->items.at[i];
        if (streq(item->group, job_kind.group) && streq(item->plural, job_kind.plural))
            keep_job(record, before, ending_of(record->arena, item));
    }
}
