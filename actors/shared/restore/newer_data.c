#include "actors/shared/restore/newer_data.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"

enum { PATIENCE_MS = 20 * 1000 };

void newer_data_init(newer_data_t *d, restore_client_t *c, const ProtobufCMessage *const *nodes,
                     size_t len) {
    *d = (newer_data_t){.silent.arena = c->arena};
    for (size_t i = 0; i < len; i++) {
        const Core__Node *node = (const Core__Node *)nodes[i];
        const char *name = node->metadata->name;
        const Steps__Step *step =
            local_volume_step(c->arena, name, STEPS__STEP__ACTION__LIST_FOLDERS);
        const Steps__Report *report;
        if (!node_is_ready(node->status) || restore_ask_node(c, step, PATIENCE_MS, &report, NULL)) {
            text_addf(&d->silent, " %s", name);
            continue;
        }
        for (size_t k = 0; k < report->n_folders; k++) {
            const Steps__Folder *f = report->folders[k];
            const node_folder_t folder = {
                .node = name,
                .name =
                    arena_printf(c->arena, "%s%s", f->is_in_trash ? VOLUME_IN_TRASH : "", f->name),
                .claim = f->claim,
                .changed_wall_ms = f->changed_ms};
            vec_push(&d->folders, folder);
        }
    }
}

void newer_data_done(newer_data_t *d) { vec_done(&d->folders); }

static bool is_folder_of(const node_folder_t *folder, const covered_volume_t *v) {
    return streq(folder->name, or_empty(volume_local_folder(v->volume)));
}

bool newer_data_has_folder(const newer_data_t *d, const char *node, const covered_volume_t *v) {
    for (size_t i = 0; i < d->folders.len; i++)
        if (is_folder_of(&d->folders.at[i], v) && streq(d->folders.at[i].node, node)) return true;
    return false;
}

bool newer_data_is_silent(const newer_data_t *d, const char *node) {
    const char *names = arena_printf(d->silent.arena, "%s ", text_str(&d->silent));
    return *node && strstr(names, arena_printf(d->silent.arena, " %s ", node));
}

static bool has_volume(const node_folder_t *folder, covered_volumes_t all) {
    for (size_t i = 0; i < all.len; i++)
        if (is_folder_of(folder, &all.at[i])) return true;
    return false;
}

// Such a folder is that of an earlier claim with the same name.
static bool is_unused_since_creation(const node_folder_t *folder, const covered_volume_t *v) {
    return folder->changed_wall_ms &&
           folder->changed_wall_ms < time_wall_ms(v->volume->metadata->creationtimestamp);
}

// The volume's own node takes a folder from its trash by itself.
static bool may_have_data(const node_folder_t *folder, const covered_volume_t *v, const char *node,
                          covered_volumes_t all) {
    if (!v->has_claim || !streq(folder->claim, v->claim)) return false;
    if (!has_prefix(folder->name, VOLUME_IN_TRASH))
        return !has_volume(folder, all) && !is_unused_since_creation(folder, v);
    return !streq(folder->node, node) &&
           has_prefix(folder->name + strlen(VOLUME_IN_TRASH), volume_local_folder(v->volume));
}

const char *newer_data_advise(const newer_data_t *d, arena_t *arena, const covered_volume_t *v,
                              const char *node, covered_volumes_t all) {
    const char *advice = NULL, *uid = object_annotation(&v->volume->base, ANNOTATION_NAMESPACE_UID);
    for (size_t i = 0; i < d->folders.len; i++) {
        const node_folder_t *f = &d->folders.at[i];
        if (is_folder_of(f, v) && streq(f->node, node)) return NULL;
        if (is_folder_of(f, v) && volume_is_replicated(v->volume))
            advice = arena_printf(
                arena,
                "%1$s has its folder, which may be newer or older than the copy. `sudo troupe "
                "volume list` there says if it is not usable. To use it, type `sudo troupe volume "
                "promote %2$s %1$s`",
                f->node, v->claim);
        else if (is_folder_of(f, v))
            advice = arena_printf(
                arena,
                "%1$s has its folder, which may be newer or older than the copy. "
                "Look at its files. To use it, type `sudo troupe volume move %2$s %1$s`",
                f->node, v->claim);
        else if (!advice && may_have_data(f, v, node, all))
            advice =
                arena_printf(arena,
                             "%s has a folder of this claim, which may be newer or older than the "
                             "copy. Look at its files. To use it, type there `sudo troupe volume "
                             "restore %s %s%s%s`",
                             f->node, f->name, v->claim, uid ? " --namespace-uid " : "",
                             or_empty(uid));
    }
    return advice;
}
