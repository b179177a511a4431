#include "cli/troupe/operations/volume_verdict.h"
#include "actors/machine/admin/admin_api.h"
#include "runtime/client/api_client.h"

err_t volume_verdict_read(volume_verdict_t *v, arena_t *arena, why_t *why) {
    char *name = arena_strdup(arena, v->claim);
    const char *ns = strsep(&name, "/");
    void *claim, *volume;
    if (is_empty(ns) || is_empty(name))
        return why_set(why, ERR_USAGE, "name the claim as NAMESPACE/CLAIM");
    err_t err = admin_get(v->client, arena, &persistentvolumeclaim_kind, ns, name, &claim, why);
    if (!err && !claim_is_bound(claim))
        return why_set(why, ERR_INVALID, "claim %s has no volume yet", v->claim);
    if (!err)
        err =
            admin_get(v->client, arena, &persistentvolume_kind, "",
                      ((const Core__PersistentVolumeClaim *)claim)->spec->volumename, &volume, why);
    if (err) return err;
    v->volume = volume;
    return verdict_of(arena, volume, &v->verdict)
               ? ERR_OK
               : why_set(why, ERR_INVALID, "claim %s is not replicated", v->claim);
}

err_t volume_verdict_write(const volume_verdict_t *v, arena_t *arena, const verdict_t *next,
                           why_t *why) {
    const err_t err = admin_patch(
        v->client, arena, &persistentvolume_kind, v->volume->metadata->name,
        json_printf(arena,
                    "{'metadata':{'resourceVersion':'%s','annotations':{'" ANNOTATION_VERDICT
                    "':'%s'}}}",
                    v->volume->metadata->resourceversion, verdict_print(arena, next)),
        why);
    return err == ERR_CONFLICT
               ? why_set(why, err,
                         "the copies have changed meanwhile; see `troupe status`, and try again")
               : err;
}
