#include "actors/shared/status/covered_volumes.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/volumes/host_data.h"
#include "actors/shared/volumes/joined_folder.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/print/table.h"
#include "runtime/base/map.h"

enum { NAMED_MAX = 3 };

covered_volumes_t volume_coverage_of(arena_t *arena, ProtobufCMessage *const *volumes, size_t len,
                                     ProtobufCMessage *const *claims, size_t claims_len) {
    CLEANUP(map_done) map_t by_uid = {0};
    for (size_t i = 0; i < claims_len; i++)
        map_put(&by_uid, object_meta_read(claims[i])->uid, claims[i]);
    covered_volumes_t all = {.at = ARENA_ARRAY(arena, covered_volume_t, len + 1),
                             .claims = claims,
                             .claims_len = claims_len};
    for (size_t i = 0; i < len; i++) {
        const Core__PersistentVolume *volume = (const Core__PersistentVolume *)volumes[i];
        const Core__ObjectReference *ref = volume->spec->claimref;
        const Core__PersistentVolumeClaim *claim =
            ref ? map_get(&by_uid, or_empty(ref->uid)) : NULL;
        const bool is_wanted = local_volume_wants_backup(volume, claim);
        const char *path = host_data_path_of(volume);
        const bool is_in_folder =
            path &&
            joined_folder_any_holds((const ProtobufCMessage *const *)volumes, len, "", path);
        if (is_wanted || local_volume_has_data(volume))
            all.at[all.len++] = (covered_volume_t){.volume = volume,
                                                   .claim = local_volume_claim(arena, volume),
                                                   .has_claim = claim,
                                                   .is_wanted = is_wanted && !is_in_folder};
    }
    return all;
}

// A URL may have a password before its host, and others can read the annotation.
const char *volume_coverage_place(arena_t *arena, const char *url) {
    if (has_prefix(url, "local:")) url += strlen("local:");
    const char *host = strrchr(url, '@');
    const char *rest = host ? host : url;
    size_t len = strlen(rest);
    while (len > 1 && rest[len - 1] == '/') len--;
    return csi_hash(arena, arena_strndup(arena, rest, len));
}

bool volume_coverage_is_in(const Core__PersistentVolume *volume, const char *place) {
    return streq(or_empty(object_annotation(&volume->base, BACKUP_PLACE_KEY)), place) &&
           !object_annotation(&volume->base, BACKUP_IS_NEAR_KEY);
}

bool volume_coverage_wants_copies(covered_volumes_t all) {
    for (size_t i = 0; i < all.len; i++)
        if (all.at[i].is_wanted && local_volume_repository(all.at[i].volume)) return true;
    return false;
}

static bool has_node(const Core__PersistentVolume *volume, const ProtobufCMessage *const *nodes,
                     size_t len) {
    for (size_t i = 0; volume_nodes(volume) && i < len; i++)
        if (node_is_selected(volume_nodes(volume), (const Core__Node *)nodes[i])) return true;
    return !volume_nodes(volume);
}

static void find_stranded(const covered_volume_t *v, const ProtobufCMessage *const *nodes,
                          size_t nodes_len, problems_t *out) {
    if (!v->has_claim || volume_is_replicated(v->volume) || volume_csi(v->volume) ||
        has_node(v->volume, nodes, nodes_len))
        return;
    PROBLEMS_REPORT(out, PROBLEM_CLAIM_STRANDED, .name = v->claim,
                    .next_step = local_volume_copy_time_ms(v->volume)
                                     ? NULL
                                     : "Let it join under its name. No backup of the data is "
                                       "recorded, so deleting the claim may LOSE them.");
}

void volume_coverage_find_problems(covered_volumes_t all, const ProtobufCMessage *const *nodes,
                                   size_t nodes_len, problems_t *out) {
    for (size_t i = 0; i < all.len; i++) {
        const covered_volume_t *v = &all.at[i];
        const char *failure = object_annotation(&v->volume->base, BACKUP_FAILURE_KEY);
        find_stranded(v, nodes, nodes_len, out);
        if (failure && v->is_wanted)
            PROBLEMS_REPORT(out, PROBLEM_COPY_FAILED, .name = v->claim, .cause = failure);
        else if (v->is_wanted && object_annotation(&v->volume->base, BACKUP_IS_TORN_KEY))
            PROBLEMS_REPORT(out, PROBLEM_COPY_TORN, .name = v->claim);
    }
    for (size_t i = 0; i < all.claims_len; i++) {
        const Core__PersistentVolumeClaim *claim = (const void *)all.claims[i];
        const Meta__ObjectMeta *meta = claim->metadata;
        if (claim->status && streq(or_empty(claim->status->phase), "Lost"))
            PROBLEMS_REPORT(out, PROBLEM_CLAIM_LOST,
                            .name = arena_printf(out->arena, "%s/%s", meta->namespace_, meta->name),
                            .object = claim->spec->volumename);
    }
}

// `number` counts from 1.
static void add_name(text_t *names, size_t number, const char *claim) {
    if (number <= NAMED_MAX + 1)
        text_addf(names, "%s %s", number > 1 ? "," : "", number > NAMED_MAX ? "…" : claim);
}

const char *volume_coverage_describe(arena_t *arena, covered_volumes_t all, const char *place,
                                     int64_t now_wall_ms) {
    text_t line = {.arena = arena}, names = line, torn = line, restored = line;
    size_t copied = 0, missing = 0, near = 0, elsewhere = 0, torn_len = 0, restored_len = 0;
    int64_t oldest_ms = now_wall_ms;
    for (size_t i = 0; i < all.len; i++) {
        const covered_volume_t *v = &all.at[i];
        if (!v->is_wanted) continue;
        int64_t time_ms = local_volume_copy_time_ms(v->volume);
        if (!time_ms && object_annotation(&v->volume->base, RESTORED_TIME_KEY))
            add_name(&restored, ++restored_len, v->claim);
        else if (!time_ms)
            add_name(&names, ++missing, v->claim);
        if (time_ms && object_annotation(&v->volume->base, BACKUP_IS_TORN_KEY))
            add_name(&torn, ++torn_len, v->claim);
        if (time_ms && time_ms < oldest_ms) oldest_ms = time_ms;
        copied += time_ms != 0;
        elsewhere += time_ms && place &&
                     !streq(place, or_empty(object_annotation(&v->volume->base, BACKUP_PLACE_KEY)));
        near += time_ms && object_annotation(&v->volume->base, BACKUP_IS_NEAR_KEY);
    }
    if (copied)
        text_addf(&line, "%zu in a backup, at most %s old", copied,
                  human_duration(line.arena, now_wall_ms - oldest_ms));
    if (near) text_addf(&line, "; copies on their volume's own machine: %zu", near);
    if (torn_len) text_addf(&line, "; copies that are NOT of one moment:%s", torn.at);
    if (elsewhere)
        text_addf(&line, "; copies in ANOTHER backup repository than this master's: %zu",
                  elsewhere);
    if (restored_len)
        text_addf(&line, "%s%zu restored from a backup, and not copied since:%s",
                  line.len ? "; " : "", restored_len, restored.at);
    if (missing) text_addf(&line, "%s%zu in no backup:%s", line.len ? "; " : "", missing, names.at);
    return line.at;
}
