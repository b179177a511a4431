// restore_only - `troupe restore --only`: a namespace or a claim, while the cluster runs on.
#include "actors/shared/restore/namespace_owner.h"
#include "actors/shared/restore/restore_survey.h"
#include "actors/shared/steps/step_key.h"
#include "actors/shared/volumes/joined_folder.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/steps/backup/backup_part.h"
#include "cli/troupe/operations/restore_verb.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "runtime/format/rfc3339.h"

enum { POD_END_MS = 2 * 60 * 1000, POLL_MS = 1000 };

static err_t read_names(arena_t *arena, const restore_order_t *order, Operations__RestorePart *only,
                        why_t *why) {
    char *part = arena_strdup(arena, order->part);
    const bool has_name = order->as && !joined_folder_is_meant(order->as);
    char *as = arena_strdup(arena, has_name ? order->as : part);
    only->namespace_ = strsep(&part, "/");
    only->claim = part;
    only->newnamespace = only->claim && !strchr(as, '/') ? only->namespace_ : strsep(&as, "/");
    only->newclaim = as;
    only->node = order->node;
    const char *const names[] = {only->namespace_, only->newnamespace, only->claim, only->newclaim};
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        if (names[i] && (!strchr("abcdefghijklmnopqrstuvwxyz0123456789", *names[i]) || !*names[i] ||
                         names[i][strspn(names[i], "abcdefghijklmnopqrstuvwxyz0123456789.-")] ||
                         !only->claim != !only->newclaim))
            return why_set(why, ERR_USAGE, "\"%s\" is no valid name here", names[i]);
    if (!order->as) only->newnamespace = only->newclaim = NULL;
    return ERR_OK;
}

static void advise_on_failed_fetch(const restore_verb_t *v, const backup_part_t *backup) {
    const Operations__OperationStatus *status = operation_status(v->follower.op);
    for (size_t i = 0; i < v->batch.plan->n_claims; i++) {
        const Operations__RestoreClaim *claim = v->batch.plan->claims[i];
        const char *name = arena_printf(v->follower.arena, "%s/%s", claim->namespace_, claim->name);
        const Operations__OperationStep *fetch =
            step_key_find(status, STEP_KEY(STEP_ID_FETCH_CLAIM, name));
        if (!fetch || !streq(fetch->state, OPERATION_FAILED)) continue;
        backup_part_offer_data(backup, backup->claim ? backup->claim : claim->name, claim->volume);
        if (!backup->claim)
            printf(
                "To go on without the data of %s, create that claim, and type the command again.\n",
                name);
    }
}

static void offer_earlier(const restore_verb_t *v, const backup_part_t *backup) {
    if (backup->claim) return backup_part_offer_earlier_claim(backup, backup->claim);
    backup_part_offer_namespace(backup);
    for (size_t i = 0; i < v->batch.all.len; i++) {
        const restore_object_t *o = &v->batch.all.at[i]->object;
        if (o->kind == &persistentvolumeclaim_kind)
            backup_part_offer_earlier_claim(backup, object_meta_read(o->message)->name);
    }
}

// The pods of a workload that was just scaled to 0 still have their grace period.
static err_t survey_after_pods(restore_verb_t *v, why_t *why) {
    const restore_batch_t empty = v->batch;
    const int64_t end_ms = clock_monotonic_ms() + POD_END_MS;
    err_t err = part_survey(&v->batch, why);
    if (v->batch.has_ending_pod) (void)fprintf(stderr, "Waiting: %s.\n", why->text);
    while (v->batch.has_ending_pod && wait_until(end_ms, POLL_MS)) {
        restore_batch_done(&v->batch);
        v->batch = empty;
        err = part_survey(&v->batch, why);
    }
    return err;
}

// Returns the claim's volume if the backup has copied it from the mount of a driver, else NULL.
static const char *find_driver_volume(const backup_part_t *b) {
    arena_t *arena = b->location->arena;
    const Core__PersistentVolumeClaim *claim =
        b->claim
            ? restore_batch_find(arena, b->content, &persistentvolumeclaim_kind, b->ns, b->claim)
            : NULL;
    const Core__PersistentVolume *volume =
        claim ? restore_batch_find(arena, b->content, &persistentvolume_kind, "",
                                   claim->spec->volumename)
              : NULL;
    return volume && local_volume_is_mounted_by_driver(volume) &&
                   local_volume_wants_backup(volume, claim)
               ? volume->metadata->name
               : NULL;
}

static err_t check_same_namespace(const restore_verb_t *v, const backup_part_t *b,
                                  const restore_order_t *order, why_t *why) {
    arena_t *arena = b->location->arena;
    void *present;
    if (order->as) return ERR_OK;
    const err_t err =
        admin_get(v->follower.client, arena, &namespace_kind, "", b->ns, &present, why);
    if (err) return err;
    const char *uid = object_meta_read(present)->uid;
    if (streq(or_empty(order->namespace_uid), uid) ||
        namespace_owner_is_same(present, restore_batch_find(arena, b->content, &namespace_kind,
                                                            b->ns, b->ns)))
        return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the namespace %s was created again, and may have another owner. To give it the "
                   "data all the same, add --namespace-uid %s",
                   b->ns, uid);
}

static err_t restore(restore_verb_t *v, const location_t *l, const restore_order_t *order,
                     why_t *why) {
    backup_part_t backup = {.location = l,
                            .ns = v->spec->only->namespace_,
                            .claim = v->spec->only->claim,
                            .identity = order->identity,
                            .choice = order->choice};
    char time[TIME_TEXT_MAX];
    err_t err = backup_part_find(&backup, why);
    if (err) return err;
    const char *of_driver = find_driver_volume(&backup);
    if (of_driver) {
        err = check_same_namespace(v, &backup, order, why);
        return err ? err : restore_named(v, l, order, of_driver, why);
    }
    if (order->as && joined_folder_is_meant(order->as))
        return why_set(why, ERR_USAGE,
                       "--as takes a folder only for a folder, or a driver's claim");
    v->batch.part = backup.content;
    v->batch.options = order->repeat;
    err = survey_after_pods(v, why);
    if (err == PART_SURVEY_NO_DATA && backup.claim)
        backup_part_offer_data(&backup, backup.claim, NULL);
    if (err) return err;
    (void)fputs(text_str(&v->batch.text), stdout);
    offer_earlier(v, &backup);
    if (!restore_verb_has_work(v)) {
        puts("All of them exist, so nothing was changed.");
        return ERR_OK;
    }
    err = restore_verb_confirm(
        v, order->namespace_uid,
        arena_printf(
            l->arena, "The objects are of the backup %s, of %s.%s",
            catalog_backup_name(l->arena, backup.files.at[backup.index].label),
            rfc3339_of_ms(backup.content->made_ms, time),
            *order->choice.backup ? "" : " The data of a claim are older if its copy failed then."),
        why);
    if (err) return err;
    // A backup may have copied the damage while the question was open. A clock that is behind the
    // last backup cannot show that.
    if (!v->ops->yes && v->batch.now_wall_ms > backup.files.at[0].wall_ms)
        v->spec->shownat = time_new(l->arena, v->batch.now_wall_ms);
    err = restore_verb_run_from(v, l, order, backup.content, why);
    if (err) advise_on_failed_fetch(v, &backup);
    return err;
}

err_t restore_only(const location_t *l, const restore_order_t *order, why_t *why) {
    Operations__RestorePart *only = msg_new(l->arena, &operations__restore_part__descriptor);
    CLEANUP(restore_verb_done) restore_verb_t v = {0};
    const bool is_folder = joined_folder_is_meant(order->part);
    err_t err = is_folder ? ERR_OK : read_names(l->arena, order, only, why);
    if (!err) err = restore_verb_init(&v, l->arena, order->ops, 0, why);
    if (err) return err;
    if (is_folder) return restore_named(&v, l, order, NULL, why);
    v.spec->only = only;
    return restore(&v, l, order, why);
}
