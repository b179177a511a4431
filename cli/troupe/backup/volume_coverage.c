#include "cli/troupe/backup/volume_coverage.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/print/table.h"
#include "runtime/base/map.h"

enum { NAMED_MAX = 3 };

err_t volume_coverage_list(client_t *client, arena_t *arena, covered_volumes_t *ret, why_t *why) {
    CLEANUP(map_done) map_t by_uid = {0};
    admin_list_t volumes = {0}, claims = {0};
    err_t err = admin_list(client, arena, &persistentvolume_kind, NULL, "", &volumes, why);
    if (!err) err = admin_list(client, arena, &persistentvolumeclaim_kind, NULL, "", &claims, why);
    for (size_t i = 0; i < claims.len; i++)
        map_put(&by_uid, object_meta_read(claims.at[i])->uid, claims.at[i]);
    *ret = (covered_volumes_t){ARENA_ARRAY(arena, covered_volume_t, volumes.len + 1),
                               .claims = claims.at, .claims_len = claims.len};
    for (size_t i = 0; !err && i < volumes.len; i++) {
        const Core__PersistentVolume *volume = (const Core__PersistentVolume *)volumes.at[i];
        const Core__ObjectReference *ref = volume->spec->claimref;
        const Core__PersistentVolumeClaim *claim =
            ref ? map_get(&by_uid, or_empty(ref->uid)) : NULL;
        if (ref && local_volume_has_data(volume))
            ret->at[ret->len++] =
                (covered_volume_t){.volume = volume,
                                   .claim = arena_printf(arena, "%s/%s", or_empty(ref->namespace_),
                                                         or_empty(ref->name)),
                                   .has_claim = claim,
                                   .is_wanted = local_volume_wants_backup(volume, claim)};
    }
    return err;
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

bool volume_coverage_has_copies(covered_volumes_t all) {
    for (const covered_volume_t *v = all.at; v < all.at + all.len; v++)
        if (v->is_wanted && local_volume_copy_time_ms(v->volume)) return true;
    return false;
}

static void add_move(const covered_volume_t *v, text_t *failures) {
    const char *mark = object_annotation(&v->volume->base, ANNOTATION_MOVING);
    const char *to = mark && v->has_claim ? strchr(mark, ' ') : NULL;
    if (to)
        text_addf(failures,
                  "Claim %s moves to another node. If that command has ended, type it again: sudo "
                  "troupe volume move %s %.*s\n",
                  v->claim, v->claim, (int)strcspn(to + 1, " "), to + 1);
}

static bool has_node(const Core__PersistentVolume *volume, const ProtobufCMessage *const *nodes,
                     size_t len) {
    for (size_t i = 0; volume_nodes(volume) && i < len; i++)
        if (node_is_selected(volume_nodes(volume), (const Core__Node *)nodes[i])) return true;
    return !volume_nodes(volume);
}

static bool name_stranded(covered_volumes_t all, const ProtobufCMessage *const *nodes,
                          size_t nodes_len, bool has_copy, text_t *out) {
    size_t found = 0;
    for (const covered_volume_t *v = all.at; v < all.at + all.len && found <= NAMED_MAX; v++)
        if (v->has_claim && !volume_is_replicated(v->volume) &&
            (local_volume_copy_time_ms(v->volume) != 0) == has_copy &&
            !has_node(v->volume, nodes, nodes_len)) {
            text_add(out, found ? ", " : "The node of these claims has left the cluster: ");
            text_add(out, ++found > NAMED_MAX ? "…" : v->claim);
        }
    return found;
}

void volume_coverage_add_stranded(covered_volumes_t all, const ProtobufCMessage *const *nodes,
                                  size_t nodes_len, text_t *out) {
    if (name_stranded(all, nodes, nodes_len, true, out))
        text_add(out,
                 ". Let it join under its name. Otherwise stop their pods, delete the claims, and "
                 "fetch their copies: sudo troupe restore --only NAMESPACE/CLAIM --to NODE\n");
    if (name_stranded(all, nodes, nodes_len, false, out))
        text_add(out, ". Let it join under its name. No backup of their data is recorded, so "
                      "deleting the claims may LOSE them.\n");
}

// `number` counts from 1.
static void add_name(text_t *names, size_t number, const char *claim) {
    if (number <= NAMED_MAX + 1)
        text_addf(names, "%s %s", number > 1 ? "," : "", number > NAMED_MAX ? "…" : claim);
}

void volume_coverage_add_lost(covered_volumes_t all, text_t *out) {
    size_t found = 0;
    for (size_t i = 0; i < all.claims_len && found < NAMED_MAX; i++) {
        const Core__PersistentVolumeClaim *claim = (const void *)all.claims[i];
        if (!claim->status || !streq(or_empty(claim->status->phase), "Lost")) continue;
        text_addf(out,
                  "Claim %1$s/%2$s is Lost: it no longer has the PersistentVolume %3$s. If you "
                  "made that one, create it again. If `sudo troupe volume list` on a node shows "
                  "it, stop the claim's pods and delete the claim. Type there `sudo troupe volume "
                  "restore %3$s`, and when that has succeeded, create the claim again.\n",
                  claim->metadata->namespace_, claim->metadata->name,
                  or_empty(claim->spec->volumename));
        found++;
    }
}

const char *volume_coverage_describe(covered_volumes_t all, const char *place, int64_t now_wall_ms,
                                     text_t *failures) {
    text_t line = {.arena = failures->arena}, names = line, torn = line;
    size_t copied = 0, missing = 0, near = 0, elsewhere = 0, failed = 0, torn_len = 0;
    int64_t oldest_ms = now_wall_ms;
    for (const covered_volume_t *v = all.at; v < all.at + all.len; v++) {
        add_move(v, failures);
        if (!v->is_wanted) continue;
        const char *failure = object_annotation(&v->volume->base, BACKUP_FAILURE_KEY);
        int64_t time_ms = local_volume_copy_time_ms(v->volume);
        if (failure && failed++ < NAMED_MAX)
            text_addf(failures, "The last copy of %s failed: %.400s\n", v->claim, failure);
        if (!time_ms) add_name(&names, ++missing, v->claim);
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
        text_addf(&line, "; copies in ANOTHER location than this master's: %zu", elsewhere);
    if (missing) text_addf(&line, "%s%zu in no backup:%s", line.len ? "; " : "", missing, names.at);
    return line.at;
}
