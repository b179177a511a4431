#include "actors/steps/backup/backup_part.h"
#include "actors/machine/backup/backup_age.h"
#include "actors/machine/backup/backup_objects.h"
#include "actors/shared/restore/namespace_owner.h"
#include "actors/shared/restore/restore_batch.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"

static err_t read_file(const backup_part_t *p, size_t index, why_t *why) {
    CLEANUP(close_fdp) int fd = -1, plain = -1;
    arena_t *arena = p->location->arena;
    snapshot_content_t content;
    if (p->read[index]) return ERR_OK;
    err_t err = location_files_get(p->location, p->files.at[index].id, &fd, why);
    const char *path = arena_printf(arena, "/proc/self/fd/%d", fd);
    if (!err && backup_is_encrypted(path)) {
        if (!p->identity)
            return why_set(why, ERR_USAGE, "the backup is encrypted; name its key with --identity");
        err = backup_decrypt(path, p->identity, &plain, why);
        path = arena_printf(arena, "/proc/self/fd/%d", plain);
    }
    if (!err) err = snapshot_verify(arena, path, &content, why);
    if (!err) err = backup_objects_read(arena, path, &content, p->ns, &p->read[index], why);
    if (!err) p->read[index]->backup = catalog_backup_name(arena, p->files.at[index].label);
    return err;
}

static const void *find(const backup_part_t *p, size_t index, const kind_t *kind,
                        const char *name) {
    return restore_batch_find(p->location->arena, p->read[index], kind, p->ns, name);
}

// A namespace that is being deleted has lost objects. A claim in that state has all its data.
static bool has_part(const backup_part_t *p, size_t index) {
    if (p->claim) return find(p, index, &persistentvolumeclaim_kind, p->claim);
    const void *found = find(p, index, &namespace_kind, p->ns);
    return found && !object_meta_read(found)->deletiontimestamp;
}

// A copy may outlast its backup. The oldest backup that has the claim then gives the object.
static bool find_later_claim(backup_part_t *p) {
    const catalog_choice_t any = {.backup = "", .before_ms = INT64_MAX, .has_time = true};
    why_t why;
    if (!p->claim || *p->choice.backup ||
        location_files_list(p->location, any, &p->files, NULL, &why) ||
        p->files.at[p->files.len - 1].wall_ms <= p->choice.before_ms)
        return false;
    p->read = ARENA_ARRAY(p->location->arena, Steps__PartContent *, p->files.len + 1);
    for (p->index = p->files.len; p->index-- > 0 && !read_file(p, p->index, &why);) {
        p->content = p->read[p->index];
        if (has_part(p, p->index)) return true;
    }
    return false;
}

err_t backup_part_find(backup_part_t *p, why_t *why) {
    err_t err = location_files_list(p->location, p->choice, &p->files, NULL, why);
    if (err == ERR_NOT_FOUND && find_later_claim(p)) return ERR_OK;
    p->read = ARENA_ARRAY(p->location->arena, Steps__PartContent *, p->files.len + 1);
    for (p->index = 0; !err && p->index < p->files.len; p->index++) {
        err = read_file(p, p->index, why);
        p->content = p->read[p->index];
        if (!err && has_part(p, p->index)) return ERR_OK;
    }
    return err ? err
               : why_set(why, ERR_NOT_FOUND, "no backup in %s has %s%s%s", p->location->name, p->ns,
                         p->claim ? "/" : "", or_empty(p->claim));
}

// Returns a value of --before that selects this file and its volumes. These are copied after their
// file, and before the next one.
static int64_t time_of_backup_ms(const backup_part_t *p, size_t index) {
    const int64_t own_ms = p->files.at[index].wall_ms,
                  before_ms = p->files.at[index - 1].wall_ms - 1000;
    return before_ms < own_ms ? own_ms : before_ms;
}

// Returns true if the backup with this index has an object that the found one lacks.
static bool has_further_object(const backup_part_t *p, size_t index) {
    CLEANUP(map_done) map_t places = {0};
    arena_t *arena = p->location->arena;
    for (size_t i = 0; i < p->content->n_objects; i++)
        map_put(&places, p->content->objects[i]->place, p->content->objects[i]);
    for (size_t i = 0; i < p->read[index]->n_objects; i++) {
        const Steps__PartObject *stored = p->read[index]->objects[i];
        if (map_get(&places, stored->place)) continue;
        const kind_t *kind = restore_object_kind(arena, &scheme_compiled, stored->place);
        const restore_object_t o =
            restore_object_decode(arena, kind, (bytes_t){stored->value.data, stored->value.len});
        if (!o.message || (kind->namespaced && restore_turn(&o) != RESTORE_TURN_NEVER)) return true;
    }
    return false;
}

// The newest backup may have only the part of a namespace that a failed restore has left.
int64_t backup_part_earlier_namespace_ms(const backup_part_t *p) {
    const ProtobufCMessage *own = find(p, p->index, &namespace_kind, p->ns);
    const Meta__ObjectMeta *meta = object_meta_read(own);
    const char *seen_uid = meta->uid; // only the last backup of each namespace counts
    why_t why;
    for (size_t i = p->index + 1; i < p->files.len; i++) {
        if (p->files.at[i].wall_ms > time_wall_ms(meta->creationtimestamp) + 1000 ||
            read_file(p, i, &why) || !has_part(p, i))
            continue;
        const ProtobufCMessage *earlier = find(p, i, &namespace_kind, p->ns);
        if (streq(object_meta_read(earlier)->uid, seen_uid)) continue;
        seen_uid = object_meta_read(earlier)->uid;
        if (!namespace_owner_is_same(own, earlier) || has_further_object(p, i))
            return time_of_backup_ms(p, i);
    }
    return 0;
}

void backup_part_offer_namespace(const backup_part_t *p) {
    const int64_t earlier_ms = backup_part_earlier_namespace_ms(p);
    char time[TIME_TEXT_MAX];
    if (earlier_ms)
        printf("The namespace %s was created AGAIN before this backup. For the earlier one, add "
               "--before %s\n",
               p->ns, rfc3339_of_ms(earlier_ms, time));
}

// A claim that was created again has a new volume, which may be empty or have no copy yet. The
// earlier claim may have been that of another user, so its data are only offered.
static void offer_data(const backup_part_t *p, const char *claim, const char *own,
                       int64_t until_wall_ms) {
    why_t why;
    for (size_t i = p->index + 1; i < p->files.len; i++) {
        if (p->files.at[i].wall_ms > until_wall_ms) continue;
        if (read_file(p, i, &why)) return;
        const Core__PersistentVolumeClaim *earlier = find(p, i, &persistentvolumeclaim_kind, claim);
        const Core__PersistentVolume *volume =
            earlier ? find(p, i, &persistentvolume_kind, earlier->spec->volumename) : NULL;
        if (!volume || !volume_local_folder(volume) || !local_volume_wants_backup(volume, NULL) ||
            streq(or_empty(own), volume->metadata->name))
            continue;
        printf("An earlier claim %s/%s had another volume, or had not opted out. For its data, add "
               "--backup %s\n",
               p->ns, claim, catalog_backup_name(p->location->arena, p->files.at[i].label));
        return;
    }
}

void backup_part_offer_data(const backup_part_t *p, const char *claim, const char *own) {
    offer_data(p, claim, own, INT64_MAX);
}

void backup_part_offer_earlier_claim(const backup_part_t *p, const char *claim) {
    const Core__PersistentVolumeClaim *own = find(p, p->index, &persistentvolumeclaim_kind, claim);
    if (own)
        offer_data(p, claim, own->spec->volumename,
                   time_wall_ms(own->metadata->creationtimestamp) + 1000);
}
