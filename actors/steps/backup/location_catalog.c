#include "actors/steps/backup/location_catalog.h"
#include "actors/machine/backup/backup_age.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/machine/backup/backup_objects.h"
#include "actors/shared/catalog/catalog_report.h"
#include "actors/shared/catalog/catalog_verification.h"
#include "actors/shared/operations/node_step.h"
#include "actors/shared/restic/restic_examine.h"
#include "actors/shared/volumes/host_data.h"
#include "actors/steps/backup/location_files.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"

enum { CATALOG_MAX_BYTES = 1 << 30 };

// ---- what the cluster remembers -----------------------------------------------------------------
static const char *own_path(const location_t *l) {
    return arena_printf(l->arena, "%s/" BACKUP_CATALOG_FILE, l->vars->data);
}

// Returns an empty catalog if the file cannot be read.
static Catalog__Catalog *read_own(arena_t *arena, const char *path) {
    text_t packed = {.arena = arena};
    Catalog__Catalog *own;
    if (fs_read(path, CATALOG_MAX_BYTES, &packed, NULL) ||
        catalog_parse(arena, (bytes_t){(const uint8_t *)text_str(&packed), packed.len}, &own, NULL))
        return catalog_new(arena);
    return own;
}

Catalog__Catalog *location_catalog_last(const location_t *l) {
    Catalog__Catalog *last = read_own(l->arena, own_path(l));
    return streq(last->place, volume_coverage_place(l->arena, l->url)) ? last
                                                                       : catalog_new(l->arena);
}

err_t location_catalog_ask_summary(const location_t *l, backup_summary_t *ret, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    void *map;
    *ret = (backup_summary_t){0};
    err_t err = admin_connect(l->vars, 0, &client, why);
    if (err) return err;
    err = admin_get(client, l->arena, &configmap_kind, BACKUP_SUMMARY_NAMESPACE,
                    BACKUP_SUMMARY_NAME, &map, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    const backup_summary_t summary = backup_summary_parse(l->arena, map);
    if (streq(summary.place, volume_coverage_place(l->arena, l->url))) *ret = summary;
    return ERR_OK;
}

// ---- listing ------------------------------------------------------------------------------------
err_t location_catalog_restic(const location_catalog_t *c, const Catalog__Repository *r,
                              restic_t *ret, why_t *why) {
    const err_t err = location_repository(c->location, r->name, ret, why);
    ret->subject = r->name;
    ret->mistake = NULL;
    ret->skips_cache = true;
    return err;
}

static err_t list(const location_catalog_t *c, const Catalog__Repository *r, restic_t *ret_restic,
                  restic_snapshots_t *ret_all, catalog_listing_t *ret, why_t *why) {
    arena_t *arena = c->location->arena;
    why_t cause;
    *ret = (catalog_listing_t){.id = ""};
    *ret_all = (restic_snapshots_t){0};
    err_t err = location_catalog_restic(c, r, ret_restic, &cause);
    if (!err) err = restic_snapshots_try(ret_restic, ret_all, &ret->is_missing, &cause);
    if (err) ret->failure = arena_strdup(arena, cause.text);
    Catalog__Copy **copies = ARENA_ARRAY(arena, Catalog__Copy *, ret_all->len + 1);
    ret->at = copies;
    ret->unread = ret_all->unread;
    for (size_t i = ret_all->len; i-- > 0;) {
        const restic_snapshot_t *s = &ret_all->at[i];
        if (!s->is_whole) continue;
        Catalog__Copy *copy = copies[ret->len++] = msg_new(arena, &catalog__copy__descriptor);
        copy->id = s->id;
        copy->host = s->host;
        copy->label = s->label;
        copy->time_ms = s->wall_ms;
        copy->bytes = s->bytes;
        copy->is_numbered = s->history != NULL;
    }
    return err ? why_set(why, err, "%s", cause.text) : ERR_OK;
}

// The last draft stays if no whole copy has followed, since the next attempt reads only what has
// changed since.
static void note_drafts(arena_t *arena, Catalog__Repository *r, restic_snapshots_t all) {
    r->drafts = ARENA_ARRAY(arena, const char *, all.len + 1);
    r->n_drafts = 0;
    for (size_t i = 1; i < all.len; i++)
        if (!all.at[i].is_whole) r->drafts[r->n_drafts++] = all.at[i].id;
}

static err_t observe(const location_catalog_t *c, Catalog__Repository *r, const restic_t *restic,
                     catalog_listing_t *listing, why_t *why) {
    why_t cause;
    err_t err = listing->failure || listing->is_missing || !catalog_needs_id(r, listing)
                    ? ERR_OK
                    : restic_examine_id(restic, &listing->id, &cause);
    if (err) listing->failure = arena_strdup(c->location->arena, cause.text);
    catalog_observe(c->location->arena, c->at, r, listing);
    CATALOG_EACH(copy, r, copies)
        if (c->measures && copy->bytes < 0 && copy->state == CATALOG__COPY__STATE__PRESENT &&
            !listing->failure && err != ERR_TIMEOUT)
            err = restic_examine_size(restic, copy->id, &copy->bytes, &cause);
    return err == ERR_TIMEOUT ? why_set(why, err, "%s", cause.text) : ERR_OK;
}

err_t location_catalog_survey(const location_catalog_t *c, Catalog__Repository *r, int64_t own_ms,
                              const Catalog__Copy **ret_own, why_t *why) {
    restic_t restic;
    restic_snapshots_t all;
    catalog_listing_t listing;
    const err_t list_err = list(c, r, &restic, &all, &listing, why);
    for (size_t i = 0; own_ms && i < listing.len; i++)
        if (own_ms < 0 ? !catalog_copy(r, listing.at[i]->id) : listing.at[i]->time_ms == own_ms)
            listing.own = listing.at[i];
    const err_t err = observe(c, r, &restic, &listing, why);
    note_drafts(c->location->arena, r, all);
    if (ret_own) *ret_own = listing.own && !listing.failure ? listing.own : NULL;
    return list_err == ERR_TIMEOUT ? list_err : err;
}

// ---- the catalog --------------------------------------------------------------------------------
// The highest number counts. This master's own one has it if the repository has gone back in time.
static err_t read_newest(location_catalog_t *c, const restic_t *restic, why_t *why) {
    const Catalog__Catalog *own = c->at;
    const restic_snapshot_t *newest = c->files.catalogs_len ? c->files.catalogs : NULL;
    Catalog__Catalog *stored;
    bytes_t packed;
    if (!newest || newest->number < own->number ||
        (*own->snapshot && has_prefix(newest->id, own->snapshot)))
        return ERR_OK;
    err_t err = restic_catalog_read(restic, newest->id, &packed, why);
    if (!err) err = catalog_parse(restic->arena, packed, &stored, why);
    if (!err) c->at = stored;
    return err;
}

// A full data disk must not stop the backup, so this master's own file may stay unwritten.
static void keep_own(const location_t *l, Catalog__Catalog *c) {
    c->place = volume_coverage_place(l->arena, l->url);
    const bytes_t packed = msg_pack(l->arena, &c->base);
    (void)!fs_replace(own_path(l), packed.at, packed.len, 0600, NULL);
}

Catalog__Catalog *location_catalog_current(const location_t *l) {
    location_catalog_t c = {.location = l, .at = location_catalog_last(l)};
    const Catalog__Catalog *own = c.at;
    catalog_listing_t listing;
    restic_t restic;
    why_t why;
    location_catalog_try_summary(&c);
    if (c.summary.number <= own->number ||
        list(&c, catalog_cluster(own), &restic, &c.files, &listing, &why) ||
        read_newest(&c, &restic, &why) || c.at == own)
        return c.at;
    // Another cluster's repository may have taken the place.
    if (!streq(catalog_cluster(c.at)->id, or_empty(c.summary.repository)))
        return location_catalog_last(l);
    c.at->snapshot = c.files.catalogs->id;
    keep_own(l, c.at);
    return c.at;
}

static int64_t expected_number(const location_catalog_t *c) {
    const bool is_same = location_is_shared(c->location) ||
                         streq(or_empty(c->summary.repository), catalog_cluster(c->at)->id);
    return is_same ? c->summary.number : 0;
}

// A verification may have found damage without being able to write the catalog.
static void add_known_damage(const location_catalog_t *c) {
    arena_t *arena = c->location->arena;
    char *rest = arena_strdup(arena, or_empty(c->summary.damaged));
    for (const char *name; (name = strsep(&rest, " "));)
        if (catalog_is_name(name))
            catalog_verification_doubt(catalog_add_repository(arena, c->at, name));
}

err_t location_catalog_open(location_catalog_t *c, why_t *why) {
    arena_t *arena = c->location->arena;
    restic_t restic;
    catalog_listing_t listing;
    why_t cause;
    c->at = location_catalog_last(c->location);
    err_t err = list(c, catalog_cluster(c->at), &restic, &c->files, &listing, why);
    if (listing.is_missing)
        err = why_set(why, ERR_NOT_FOUND, "%s has no backups", c->location->name);
    const err_t read_err = err ? ERR_OK : read_newest(c, &restic, &cause);
    add_known_damage(c);
    if (read_err && c->needs_catalog)
        return why_set(why, read_err,
                       "the catalog cannot be read: %s. If that lasts, type " RESTIC_ACCEPT_LOSS,
                       cause.text);
    if (read_err)
        node_step_warn("the catalog cannot be read, so a loss may not show: %s", cause.text);
    for (size_t i = 0; c->own_backup && i < listing.len; i++)
        if (streq(catalog_backup_name(arena, listing.at[i]->label), c->own_backup))
            listing.own = listing.at[i];
    const err_t observe_err =
        observe(c, catalog_cluster(c->at), &restic, &listing, err ? NULL : why);
    note_drafts(arena, catalog_cluster(c->at), c->files);
    const int64_t behind = expected_number(c) - c->at->number;
    if (err || observe_err) return err ? err : observe_err;
    c->is_behind = behind > 0;
    if (behind > 0 && listing.unread && c->needs_catalog)
        return why_set(why, ERR_IO, "the catalog cannot be read: %s", listing.unread);
    if (behind > 0 || read_err) c->at->lost_writes += behind > 0 ? behind : 1;
    return listing.failure ? why_set(why, ERR_IO, "%s", listing.failure) : ERR_OK;
}

void location_catalog_try_summary(location_catalog_t *c) {
    const location_t *l = c->location;
    if (!fs_is_missing(arena_printf(l->arena, "%s/troupe.sock", l->vars->run)))
        (void)!location_catalog_ask_summary(l, &c->summary, NULL);
}

err_t location_catalog_open_for(location_catalog_t *c, catalog_choice_t choice, why_t *why) {
    if (catalog_choice_is_newest(choice)) location_catalog_try_summary(c);
    const err_t err = location_catalog_open(c, why);
    if (err || !c->is_behind) return err;
    return why_set(why, ERR_CONFLICT,
                   "%s has gone back in time, and lacks the newest backups. Choose one of `sudo "
                   "troupe backup --list`, and add --backup NAME",
                   c->location->name);
}

// ---- the volumes of a backup --------------------------------------------------------------------
// No namespace may fill the catalog, or hide the gaps of the others.
static void add_gaps(arena_t *arena, Catalog__Copy *backup, backup_gaps_t gaps) {
    constexpr size_t OF_OWNER_MAX = 20;
    constexpr int WHAT_MAX_BYTES = 300;
    backup->gaps = ARENA_ARRAY(arena, Catalog__Gap *, gaps.len + 1);
    backup->n_gaps = 0;
    for (size_t i = 0, of_owner = 0; i < gaps.len; i++) {
        of_owner = i && streq(gaps.at[i].owner, gaps.at[i - 1].owner) ? of_owner + 1 : 0;
        if (of_owner >= OF_OWNER_MAX || gaps.at[i].is_of_last_copy) continue;
        Catalog__Gap *gap = msg_new(arena, &catalog__gap__descriptor);
        gap->owner = arena_strdup(arena, gaps.at[i].owner);
        gap->what =
            problem_escape(arena, arena_printf(arena, "%.*s", WHAT_MAX_BYTES, gaps.at[i].what));
        backup->gaps[backup->n_gaps++] = gap;
    }
}

static err_t add_volumes(arena_t *arena, Catalog__Catalog *c, const char *plain,
                         Catalog__Copy *backup, why_t *why) {
    const char *name = catalog_backup_name(arena, backup->label);
    backup_gaps_t gaps;
    CLEANUP(arena_done) arena_t scratch = {0};
    covered_volumes_t all;
    const err_t err = backup_objects_read_volumes(&scratch, plain, &all, &gaps, why);
    if (err) return err;
    add_gaps(arena, backup, gaps);
    if (gaps.copies_images)
        catalog_add_entry(arena, catalog_add_repository(arena, c, CATALOG_VOLUMES HOST_DATA_IMAGES),
                          name)
            ->claim = HOST_DATA_IMAGES;
    for (const covered_volume_t *v = all.at; v < all.at + all.len; v++) {
        if (!v->is_wanted || !local_volume_repository(v->volume)) continue;
        const char *repository = catalog_name_of(arena, local_volume_repository(v->volume));
        catalog_add_entry(arena, catalog_add_repository(arena, c, repository), name)->claim =
            arena_strdup(arena, v->claim);
    }
    return ERR_OK;
}

static const char *volumes_path(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/" BACKUP_VOLUMES_FILE, vars->data);
}

// The file is a catalog of this one backup.
void location_catalog_note_volumes(arena_t *arena, const topology_vars_t *vars, const char *plain,
                                   const char *path) {
    Catalog__Catalog *one = catalog_new(arena);
    Catalog__Copy *backup = msg_new(arena, &catalog__copy__descriptor);
    why_t why;
    backup->label = path;
    one->number = 1;
    one->snapshot = catalog_backup_name(arena, path);
    one->noted = backup;
    if (add_volumes(arena, one, plain, backup, &why)) return;
    const bytes_t packed = msg_pack(arena, &one->base);
    (void)!fs_replace(volumes_path(arena, vars), packed.at, packed.len, 0600, NULL);
}

// Returns false if this master has not noted the volumes of that backup.
static bool add_noted_volumes(const location_catalog_t *c, Catalog__Copy *backup) {
    arena_t *arena = c->location->arena;
    const char *name = catalog_backup_name(arena, backup->label);
    const Catalog__Catalog *one = read_own(arena, volumes_path(arena, c->location->vars));
    if (!streq(one->snapshot, name)) return false;
    if (one->noted) {
        backup->gaps = one->noted->gaps;
        backup->n_gaps = one->noted->n_gaps;
    }
    CATALOG_EACH(r, one, repositories)
        CATALOG_EACH(entry, r, entries)
            catalog_add_entry(arena, catalog_add_repository(arena, c->at, r->name), name)->claim =
                entry->claim;
    return true;
}

static err_t read_file(const location_catalog_t *c, Catalog__Copy *backup, why_t *why) {
    CLEANUP(close_fdp) int fd = -1;
    arena_t *arena = c->location->arena;
    err_t err = location_files_get(c->location, backup->id, &fd, why);
    if (err) return err;
    const char *path = arena_printf(arena, "/proc/self/fd/%d", fd);
    const bool is_encrypted = backup_is_encrypted(path);
    if (!is_encrypted) err = add_volumes(arena, c->at, path, backup, why);
    if (err) return err;
    backup->source = is_encrypted && !add_noted_volumes(c, backup)
                         ? CATALOG__COPY__SOURCE__ENCRYPTED
                         : CATALOG__COPY__SOURCE__FILE;
    return ERR_OK;
}

void location_catalog_read_files(const location_catalog_t *c) {
    CATALOG_EACH(backup, catalog_cluster(c->at), copies) {
        why_t why;
        if (backup->source || backup->state != CATALOG__COPY__STATE__PRESENT) continue;
        const err_t err = read_file(c, backup, &why);
        if (err)
            node_step_warn("the backup %s cannot be read: %s",
                           catalog_backup_name(c->location->arena, backup->label), why.text);
        if (err == ERR_TIMEOUT) return;
    }
}

// ---- all of it ----------------------------------------------------------------------------------
err_t location_catalog_survey_all(location_catalog_t *c, why_t *why) {
    const err_t open_err = location_catalog_open(c, why);
    if (open_err && !catalog_cluster(c->at)->is_missing) return open_err;
    err_t err = ERR_OK;
    location_catalog_read_files(c);
    for (size_t i = 1; !err && i < c->at->n_repositories; i++)
        if (catalog_is_needed(c->at->repositories[i]) &&
            catalog_report_concerns(c->at->repositories[i], c->part))
            err =
                location_catalog_survey(c, c->at->repositories[i], 0, NULL, open_err ? NULL : why);
    return open_err ? open_err : err;
}

// A master that was paused goes on with a step that the cluster has given up.
static err_t check_still_newest(location_catalog_t *c, why_t *why) {
    restic_t restic;
    restic_snapshots_t now;
    catalog_listing_t listing;
    const err_t err = list(c, catalog_cluster(c->at), &restic, &now, &listing, why);
    const int64_t seen = c->files.catalogs_len ? c->files.catalogs->number : 0;
    c->is_overtaken = !err && now.catalogs_len && now.catalogs->number > seen;
    return c->is_overtaken ? why_set(why, ERR_CONFLICT, "another master has written a later one")
                           : err;
}

err_t location_catalog_write(location_catalog_t *c, why_t *why) {
    const location_t *l = c->location;
    Catalog__Catalog next = *c->at;
    restic_t restic;
    if (next.number < c->summary.number) next.number = c->summary.number;
    if (c->files.catalogs_len && next.number < c->files.catalogs->number)
        next.number = c->files.catalogs->number;
    next.number++;
    next.place = next.snapshot = "";
    err_t err = check_still_newest(c, why);
    if (!err) err = location_catalog_restic(c, catalog_cluster(c->at), &restic, why);
    if (!err)
        err = restic_catalog_write(&restic, next.number, msg_pack(l->arena, &next.base),
                                   &next.snapshot, why);
    if (err) return why_wrap(why, err, "write the catalog");
    *c->at = next;
    keep_own(l, c->at);
    return ERR_OK;
}
