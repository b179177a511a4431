// move_mark - writes the mark of a move to a PersistentVolume, and switches its node.
#include "cli/troupe/backup/volume_coverage.h"
#include "cli/troupe/move/move_state.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/msg.h"

enum { CONFLICTS_MAX = 5, DECIMAL = 10 };

const char *move_mark_of(const volume_mover_t *m, const moved_volume_t *v) {
    return arena_printf(m->arena, "%s %s %lld", v->from, v->to, (long long)v->run);
}

const char *move_mark_in(const Core__PersistentVolume *volume) {
    return or_empty(object_annotation(&volume->base, ANNOTATION_MOVING));
}

static err_t refuse_other_run(const moved_volume_t *v, why_t *why) {
    return why_set(why, ERR_CONFLICT, "another `troupe volume move` has claim %s", v->item.claim);
}

static err_t read_volume(const volume_mover_t *m, moved_volume_t *v, why_t *why) {
    void *now;
    err_t err = admin_get(m->client, m->arena, &persistentvolume_kind, "",
                          v->item.volume->metadata->name, &now, why);
    if (!err) v->item.volume = now;
    return err;
}

// `annotations` and `spec` are the members of two JSON objects.
static err_t patch_volume(const volume_mover_t *m, const moved_volume_t *v, const char *annotations,
                          const char *spec, why_t *why) {
    const Meta__ObjectMeta *meta = v->item.volume->metadata;
    return admin_patch(
        m->client, m->arena, &persistentvolume_kind, meta->name,
        arena_printf(
            m->arena,
            "{\"metadata\":{\"resourceVersion\":\"%s\",\"annotations\":{%s}},\"spec\":{%s}}",
            meta->resourceversion, annotations, spec),
        why);
}

err_t move_mark_take(const volume_mover_t *m, moved_volume_t *v, const char *seen, why_t *why) {
    moved_volume_t next = *v;
    err_t err = ERR_CONFLICT;
    for (int i = 0; err == ERR_CONFLICT && i < CONFLICTS_MAX; i++) {
        err = read_volume(m, &next, why);
        if (err) return err;
        const Core__PersistentVolume *now = next.item.volume;
        bool has_moved =
            !msg_equal(&now->spec->nodeaffinity->base, &v->item.volume->spec->nodeaffinity->base);
        if (!streq(move_mark_in(now), seen) || (has_moved && !v->run))
            return refuse_other_run(v, why);
        next.run = strtoll(now->metadata->resourceversion, NULL, DECIMAL);
        err = patch_volume(
            m, &next,
            json_printf(m->arena, "'" ANNOTATION_MOVING "':'%s','" ANNOTATION_FOLDER_USED "':'yes'",
                        move_mark_of(m, &next)),
            "", why);
    }
    if (!err) *v = next;
    return err;
}

static err_t patch_if_marked(const volume_mover_t *m, moved_volume_t *v, const char *annotations,
                             const char *spec, why_t *why) {
    err_t err = ERR_CONFLICT;
    for (int i = 0; err == ERR_CONFLICT && i < CONFLICTS_MAX; i++) {
        err = read_volume(m, v, why);
        if (err) return err;
        if (!streq(move_mark_in(v->item.volume), move_mark_of(m, v)))
            return refuse_other_run(v, why);
        err = patch_volume(m, v, annotations, spec, why);
    }
    return err;
}

err_t move_mark_switch(const volume_mover_t *m, moved_volume_t *v, why_t *why) {
    const char *hostname = object_label(&m->plan.to->base, LABEL_HOSTNAME);
    const Core__PersistentVolume *volume = v->item.volume;
    text_t annotations = {.arena = m->arena}, spec = {.arena = m->arena};
    // Copies on the old node's own disk cannot be read from the new node.
    if (object_annotation(&volume->base, BACKUP_IS_NEAR_KEY))
        json_addf(&annotations, "'" BACKUP_TIME_KEY "':null");
    json_addf(&spec,
              "'nodeAffinity':{'required':{'nodeSelectorTerms':[{'matchExpressions':[{'key':"
              "'" LABEL_HOSTNAME "','operator':'In','values':['%s']}]}]}}",
              hostname ? hostname : m->to);
    if (m->replicates) {
        const verdict_t verdict = verdict_new(m->to, COPY_CHOSEN, v->run);
        json_addf(&annotations,
                  "%s'" ANNOTATION_VERDICT "':'%s','" ANNOTATION_PROVISIONER "':'" REPLICATED "'",
                  annotations.len ? "," : "", verdict_print(m->arena, &verdict));
        json_addf(&spec, ",'storageClassName':'" REPLICATED_CLASS
                         "','csi':{'driver':'" REPLICATED_DRIVER "'}");
    }
    return patch_if_marked(m, v, text_str(&annotations), spec.at, why);
}

err_t move_mark_remove(const volume_mover_t *m, moved_volume_t *v, why_t *why) {
    err_t err = patch_if_marked(m, v, "\"" ANNOTATION_MOVING "\":null", "", why);
    if (!err) v->run = 0;
    return err ? err : read_volume(m, v, why);
}
