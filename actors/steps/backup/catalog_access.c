#include "actors/steps/backup/catalog_access.h"
#include "actors/shared/catalog/catalog_choice.h"
#include "actors/shared/previous/previous.h"
#include "actors/steps/backup/location_catalog.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/fs.h"

// A folder that this master has may be missing on the volume's node, and the other way round.
void catalog_access_for_copy(const node_step_t *step, const location_t *l) {
    const Steps__Backup *backup = step->request->backup;
    const Catalog__Catalog *last = location_catalog_current(l);
    Steps__Access *access = step->report->access;
    access->keep = PREVIOUS_KEEP_ALL;
    CATALOG_EACH(volume, step->request, volumes) {
        const char *name = catalog_name_of(l->arena, volume->folder);
        const Catalog__Repository *r = catalog_repository(last, name);
        const char *sound = r ? catalog_find_sound_copy(r) : nullptr;
        if (sound) REPEATED_ADD(l->arena, access, sound_copies, sound);
        if (r && *r->id && !r->is_elsewhere &&
            !catalog_is_accepted(backup->accepted_losses, backup->n_accepted_losses, name) &&
            (location_is_shared(l) || fs_is_missing(arena_printf(l->arena, "%s/%s", l->url, name))))
            REPEATED_ADD(l->arena, access, known_folders, volume->folder);
    }
}

static err_t choose_copy(const node_step_t *step, const location_t *l, Steps__Fetch *fetch,
                         why_t *why) {
    const Steps__Part *part = step->request->part;
    const Steps__Volume *volume = step->request->volumes[0];
    const catalog_choice_t choice = {.backup = part->backup,
                                     .before_ms = part->before_ms,
                                     .has_time = part->has_time};
    location_catalog_t c = {.location = l};
    const Catalog__Copy *copy = NULL;
    err_t err = location_catalog_open_for(&c, choice, why);
    if (err && !*choice.backup && choice.has_time) return ERR_OK;
    if (err)
        return why_wrap(why, err,
                        "the catalog names the copy. To go on without it, add --before "
                        "with the present time. The error");
    Catalog__Repository *r =
        catalog_add_repository(l->arena, c.at, catalog_name_of(l->arena, volume->folder));
    err = location_catalog_survey(&c, r, 0, NULL, why);
    if (!err && *r->failure && catalog_choice_is_newest(choice))
        err =
            why_set(why, ERR_IO,
                    "a copy cannot be read, and may be the newest one (%.300s). Try again, or name "
                    "a backup with --backup",
                    r->failure);
    if (!err) err = catalog_choice_check_plan(c.at, r, part->planned_backup, why);
    if (!err) err = catalog_choice_copy(l->arena, c.at, r, volume->owner, choice, &copy, why);
    if (copy) fetch->copy = copy->id;
    if (copy) fetch->before_ms = copy->time_ms;
    if (!err && !copy && *choice.backup)
        fetch->before_ms = catalog_backup_end_ms(c.at, catalog_backup(c.at, choice.backup)) - 1;
    return err;
}

// Only the node knows whether it needs a copy, so it gets the refusal.
void catalog_access_for_fetch(const node_step_t *step, const location_t *l) {
    Steps__Fetch *fetch = msg_new(l->arena, &steps__fetch__descriptor);
    why_t why;
    if (step->request->n_volumes != 1) return;
    step->report->access->fetch = fetch;
    fetch->before_ms = step->request->part->before_ms;
    fetch->has_time = step->request->part->has_time || *step->request->part->backup;
    if (!choose_copy(step, l, fetch, &why)) return;
    fetch->refusal = problem_escape(l->arena, why.text);
}
