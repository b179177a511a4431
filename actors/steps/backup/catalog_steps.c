#include "actors/steps/backup/catalog_steps.h"
#include "actors/shared/catalog/catalog_record.h"
#include "actors/shared/catalog/catalog_report.h"
#include "actors/shared/catalog/catalog_retention.h"
#include "actors/shared/catalog/catalog_verification.h"
#include "actors/shared/restic/restic_examine.h"
#include "actors/shared/restic/restic_locks.h"
#include "actors/shared/status/covered_volumes.h"
#include "actors/shared/volumes/left_out.h"
#include "actors/steps/backup/backup_writer.h"
#include "actors/steps/backup/location_catalog.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include <time.h>
#include <unistd.h>

enum { CATALOGS_MAX = 10 }; // older ones also go with each backup that expires

typedef struct {
    const node_step_t *step;
    arena_t *arena;
    const Steps__Backup *backup;
    const backup_config_t *config;
    location_catalog_t catalog;
} catalog_job_t;

static bool accepts_loss(const Steps__Backup *backup, const char *repository) {
    return catalog_is_accepted(backup->accepted_losses, backup->n_accepted_losses, repository);
}

static err_t begin_job(catalog_job_t *job, const node_step_t *step, const location_t *l,
                       const backup_config_t *config, why_t *why) {
    const Steps__Backup *backup = step->request->backup;
    *job = (catalog_job_t){.step = step,
                           .arena = step->arena,
                           .backup = backup,
                           .config = config,
                           .catalog = {.location = l,
                                       .own_backup = backup->sent_name,
                                       .needs_catalog = !accepts_loss(backup, CATALOG_CLUSTER),
                                       .measures = true}};
    return location_catalog_ask_summary(l, &job->catalog.summary, why);
}

// Call it with an open catalog, before anything expires.
static err_t check_writer(const catalog_job_t *job, why_t *why) {
    const location_t *l = job->catalog.location;
    store_history_t own;
    const err_t err = store_history_read(job->arena, l->vars, &own, why);
    return err || !backup_writer_is_other(job->catalog.files, &own)
               ? err
               : backup_writer_refuse(l->name, why);
}

// Returns the repository whose verification is due first, or NULL. `skipped` may be NULL.
static Catalog__Repository *find_due(const catalog_job_t *job, const map_t *skipped,
                                     int64_t *ret_due_ms) {
    Catalog__Repository *first = NULL;
    *ret_due_ms = INT64_MAX;
    CATALOG_EACH(r, job->catalog.at, repositories) {
        const int64_t due_ms = catalog_verification_due_ms(r, clock_wall_ms());
        if (due_ms >= *ret_due_ms || *r->failure || (skipped && map_get(skipped, r->name)))
            continue;
        first = r;
        *ret_due_ms = due_ms;
    }
    return first;
}

// A part is read by the last backup before its time.
static bool is_due(const catalog_job_t *job, int64_t due_ms) {
    return job->config->verify_bytes && due_ms <= clock_wall_ms() + job->config->interval_ms;
}

// Stores in the cluster what was found. Returns `err`, or else the first problem.
static err_t end_job(const catalog_job_t *job, err_t err, why_t *why) {
    const location_t *l = job->catalog.location;
    const Catalog__Catalog *c = job->catalog.at;
    CLEANUP(client_destroy) client_t *client = NULL;
    backup_summary_t s = job->catalog.summary;
    int64_t due_ms;
    why_t cause;
    backup_summary_t present;
    if (job->catalog.is_overtaken || (!location_catalog_ask_summary(l, &present, &cause) &&
                                      present.number > s.number && present.number > c->number))
        return err;
    const bool has_data = find_due(job, NULL, &due_ms);
    NODE_STEP_RESULT(job->step, record)->verificationdue = has_data && is_due(job, due_ms);
    s.problems = (problems_t){.arena = job->arena};
    catalog_report_problems(c, &s.problems);
    if (err && c->number < s.number && !s.problems.len) return err;
    s.place = volume_coverage_place(job->arena, l->url);
    if (c->number >= s.number) {
        s.repository = catalog_cluster(c)->id;
        s.number = c->number;
    }
    text_t damaged = {.arena = job->arena};
    CATALOG_EACH(r, c, repositories)
        if ((*r->data_damage || *r->damage) && catalog_is_needed(r))
            text_addf(&damaged, "%s ", r->name);
    s.damaged = text_str(&damaged);
    s.repository = or_empty(s.repository);
    s.read_ms = c->read_ms;
    s.all_read_ms = catalog_verification_all_ms(c);
    s.due_ms = has_data && job->config->verify_bytes && job->config->interval_ms ? due_ms : 0;
    if (admin_connect(l->vars, 0, &client, &cause) ||
        admin_apply(client, job->arena, backup_summary_print(job->arena, &s), &cause))
        node_step_warn("`troupe status` does not show this backup: %s", cause.text);
    if (err || !s.problems.len) return err;
    return why_set(why, ERR_CORRUPT, "%s", problem_text(job->arena, s.problems.at));
}

// ---- recording ----------------------------------------------------------------------------------
// restic reports no error if a server has dropped a file that it has confirmed.
static err_t check_structure(const catalog_job_t *job, Catalog__Repository *r, why_t *why) {
    restic_t restic;
    if (!catalog_is_needed(r) || *r->failure || r->is_missing) return ERR_OK;
    err_t err = location_catalog_restic(&job->catalog, r, &restic, why);
    if (!err) err = restic_examine_structure(&restic, why);
    r->damage = err ? arena_strdup(job->arena, why->text) : "";
    return err == ERR_TIMEOUT ? err : ERR_OK;
}

static err_t record_repository(const catalog_job_t *job, Catalog__Repository *r,
                               const Steps__Volume *volume, why_t *why) {
    const Operations__OperationVolume *outcome = volume ? volume->outcome : NULL;
    const Operations__CopyResult *copied = outcome ? outcome->result : NULL;
    const bool is_cluster = r == catalog_cluster(job->catalog.at);
    catalog_outcome_t own = {.backup = job->backup->sent_name, .is_skipped = !outcome};
    if (!volume && !catalog_is_needed(r)) return ERR_OK;
    node_step_progress(0, "%s", r->name);
    const int64_t own_ms = !copied ? 0 : copied->timemillis ? copied->timemillis : -1;
    const err_t err =
        is_cluster ? ERR_OK : location_catalog_survey(&job->catalog, r, own_ms, &own.copy, why);
    if (err) return err;
    if (accepts_loss(job->backup, r->name)) catalog_accept_loss(job->catalog.at, r);
    if (outcome && !copied) own.failure = or_empty(outcome->message);
    if (copied && copied->ownmachine && !streq(or_empty(outcome->node), job->step->request->node))
        own.near_node = outcome->node;
    own.is_torn = copied && copied->torn;
    if (volume) catalog_record(job->arena, r, volume->claim, &own);
    return r->has_grown || *r->damage ? check_structure(job, r, why) : ERR_OK;
}

static err_t record_all(const catalog_job_t *job, why_t *why) {
    const Steps__Step *request = job->step->request;
    CLEANUP(map_done) map_t volumes = {0};
    Catalog__Copy *own = catalog_backup(job->catalog.at, job->backup->sent_name);
    if (!own || own->state != CATALOG__COPY__STATE__PRESENT)
        return why_set(why, ERR_NOT_FOUND, "the backup repository no longer has the file");
    // That also finds a volume that was deleted before its turn.
    location_catalog_read_files(&job->catalog);
    if (!own->source)
        return why_set(why, ERR_IO, "the file cannot be read back from the backup repository");
    if (catalog_knows_volumes(own)) own->source = CATALOG__COPY__SOURCE__CLUSTER;
    for (size_t i = 0; i < request->n_volumes; i++) {
        const char *name = catalog_name_of(job->arena, request->volumes[i]->folder);
        map_put(&volumes, catalog_add_repository(job->arena, job->catalog.at, name)->name,
                request->volumes[i]);
        CATALOG_EACH(point, request->volumes[i], left_out)
            catalog_record_gap(job->arena, own, request->volumes[i]->claim,
                               left_out_describe(job->arena, request->volumes[i]->claim, point));
    }
    err_t err = ERR_OK;
    CATALOG_EACH(r, job->catalog.at, repositories)
        if (!err) err = record_repository(job, r, map_get(&volumes, r->name), why);
    return err;
}

static int64_t typed_in(const backup_config_t *config, const char *option) {
    const char *number = node_get_str(config->typed_options, option);
    return number && config->is_clusters_location ? strtoll(number, NULL, 10) : 0;
}

// A file with higher numbers may be lost. Before an adoption each master had its own backups, and
// its own numbers. So the count of backups does not shrink until a person changes a number.
static bool may_be_too_low(const backup_config_t *c) {
    if (c->has_policy) return c->is_adopted && !c->typed_options->first;
    return !c->has_keep && !c->keep_daily && !c->keep_weekly && !c->keep_monthly;
}

// Returns true if a copy has expired.
static bool apply_retention(const location_t *l, const backup_config_t *config, Catalog__Catalog *c,
                            bool warns) {
    struct tm local = {0};
    (void)localtime_r(&(time_t){time(NULL)}, &local);
    catalog_retention_t rule = {.number = config->is_clusters_location ? config->set_up_number : 0,
                                .keep = config->keep,
                                .daily = config->keep_daily,
                                .weekly = config->keep_weekly,
                                .monthly = config->keep_monthly,
                                .utc_offset_s =
                                    config->has_policy ? config->utc_offset_s : local.tm_gmtoff,
                                .master = config->is_clusters_location ? NULL : l->vars->node,
                                .is_default = may_be_too_low(config),
                                .keeps_deleted = config->keeps_deleted};
    rule.typed_in.keep = typed_in(config, "keep");
    rule.typed_in.daily = typed_in(config, "keepDaily");
    rule.typed_in.weekly = typed_in(config, "keepWeekly");
    rule.typed_in.monthly = typed_in(config, "keepMonthly");
    rule.typed_in.keeps_deleted = typed_in(config, "keepDeleted");
    if (catalog_retention_agree(l->arena, c, &rule) && warns)
        node_step_warn("the retention of an earlier set-up still counts: %lld backups, %lld days, "
                       "%lld weeks, %lld months%s. "
                       "To lower one, give its flag to `sudo troupe backup --set-up`",
                       (long long)rule.keep, (long long)rule.daily, (long long)rule.weekly,
                       (long long)rule.monthly, rule.keeps_deleted ? ", and deleted volumes" : "");
    return catalog_retention_apply(l->arena, c, &rule);
}

// This file names the repository in which restic may have been killed with its lock. A node cannot
// know that the lock of another machine is stale.
static const char *pruning_mark(const location_t *l) {
    return arena_printf(l->arena, "%s/last-backup.pruning", l->vars->data);
}

static void clear_left_lock(const location_t *l) {
    char name[PATH_MAX];
    restic_t restic;
    why_t why;
    if (fs_read_start(pruning_mark(l), name, sizeof name) &&
        !location_repository(l, name, &restic, &why))
        (void)!restic_locks_clear(&restic, &why);
    (void)unlink(pruning_mark(l));
}

// The catalog before the new one stays, for a reader that has just listed it.
static err_t delete_expired(const catalog_job_t *job, const Catalog__Repository *r, why_t *why) {
    const restic_snapshots_t *files = &job->catalog.files;
    const char **ids =
        ARENA_ARRAY(job->arena, const char *, r->n_copies + r->n_drafts + files->catalogs_len + 1);
    const size_t catalogs = r == catalog_cluster(job->catalog.at) ? files->catalogs_len : 0;
    size_t len = 0;
    restic_t restic;
    CATALOG_EACH(copy, r, copies)
        if (copy->state == CATALOG__COPY__STATE__EXPIRED) ids[len++] = copy->id;
    for (size_t i = 0; i < r->n_drafts; i++) ids[len++] = r->drafts[i];
    if ((!len && catalogs < CATALOGS_MAX) || r->is_missing || *r->failure) return ERR_OK;
    for (size_t i = 1; i < catalogs; i++) ids[len++] = files->catalogs[i].id;
    node_step_progress(0, "%s: deleting old copies", r->name);
    err_t err = location_catalog_restic(&job->catalog, r, &restic, why);
    if (!err) err = restic_locks_clear(&restic, why);
    const char *mark = pruning_mark(job->catalog.location);
    if (!err) (void)!fs_replace(mark, r->name, strlen(r->name), 0600, NULL);
    if (!err) err = restic_snapshots_forget(&restic, ids, why);
    if (!err) (void)unlink(mark);
    if (err && err != ERR_TIMEOUT) clear_left_lock(job->catalog.location);
    return err ? why_wrap(why, err, "old copies stay in %s", r->name) : ERR_OK;
}

// One repository that fails does not stop the others.
static err_t delete_all_expired(const catalog_job_t *job, why_t *why) {
    err_t first = ERR_OK;
    size_t refusals = 0;
    if (!catalog_may_delete(job->arena, job->catalog.at)) return ERR_OK;
    CATALOG_EACH(r, job->catalog.at, repositories) {
        why_t cause;
        const err_t err = delete_expired(job, r, &cause);
        const bool is_refused = err == ERR_FORBIDDEN; // as by an append-only server
        if (is_refused && !refusals++) node_step_warn("%s", cause.text);
        if (err && !is_refused && !first) first = why_set(why, err, "%s", cause.text);
        if (err == ERR_TIMEOUT) break;
    }
    return first;
}

static err_t check_read_back(const catalog_job_t *job, why_t *why) {
    CATALOG_EACH(volume, job->step->request, volumes) {
        const Catalog__Repository *r =
            catalog_repository(job->catalog.at, catalog_name_of(job->arena, volume->folder));
        const Catalog__Entry *entry = r ? catalog_entry(r, job->backup->sent_name) : NULL;
        if (volume->outcome && volume->outcome->result && entry && !*entry->copy &&
            !entry->is_elsewhere)
            return why_set(why, ERR_IO, "%s: %s", volume->claim, entry->note);
    }
    return ERR_OK;
}

static const char *describe_backup(const catalog_job_t *job) {
    const Catalog__Copy *own = catalog_backup(job->catalog.at, job->backup->sent_name);
    const size_t len = own ? own->n_gaps : 0;
    text_t note = {.arena = job->arena};
    text_addf(&note, "in the backup repository as %s", job->backup->sent_name);
    for (size_t i = 0; i < len && i < PROBLEM_LINES_PER_ID_MAX; i++)
        text_addf(&note, "%s %s of %s", i ? "," : ", but WITHOUT", own->gaps[i]->what,
                  own->gaps[i]->owner);
    if (len > PROBLEM_LINES_PER_ID_MAX) text_add(&note, ", and more");
    if (len) text_add(&note, "; `sudo troupe status` says what to do");
    return note.at;
}

err_t catalog_step_record(const node_step_t *step, const location_t *l,
                          const backup_config_t *config, why_t *why) {
    catalog_job_t job;
    err_t err = begin_job(&job, step, l, config, why);
    if (err) return err;
    err = location_catalog_open(&job.catalog, why);
    if (!err) err = check_writer(&job, why);
    if (!err) err = record_all(&job, why);
    if (!err && !job.backup->keeps_all) (void)apply_retention(l, config, job.catalog.at, true);
    if (!err) err = location_catalog_write(&job.catalog, why);
    if (!err) err = delete_all_expired(&job, why);
    if (!err) err = check_read_back(&job, why);
    if (!err) step->result->note = describe_backup(&job);
    return end_job(&job, err, why);
}

bool catalog_step_can_make_room(const location_t *l, const backup_config_t *config) {
    return !fs_is_missing(pruning_mark(l)) ||
           apply_retention(l, config, location_catalog_current(l), false);
}

// No upload has checked the repository's owner yet, so it must be the one that this master knows.
err_t catalog_step_make_room(const node_step_t *step, const location_t *l,
                             const backup_config_t *config, why_t *why) {
    catalog_job_t job;
    clear_left_lock(l);
    if (!catalog_step_can_make_room(l, config)) return ERR_OK;
    err_t err = begin_job(&job, step, l, config, why);
    if (!err) err = location_catalog_survey_all(&job.catalog, why);
    if (!err) err = check_writer(&job, why);
    if (err ||
        !streq(catalog_cluster(job.catalog.at)->id, catalog_cluster(location_catalog_last(l))->id))
        return err;
    CATALOG_EACH(r, job.catalog.at, repositories)
        if (!err) err = check_structure(&job, r, why);
    if (err || !apply_retention(l, config, job.catalog.at, false)) return err;
    err = location_catalog_write(&job.catalog, why);
    return err ? err : delete_all_expired(&job, why);
}

// ---- verifying ----------------------------------------------------------------------------------
static err_t begin_round(const catalog_job_t *job, Catalog__Repository *r, const restic_t *restic,
                         why_t *why) {
    int64_t bytes = 0;
    CATALOG_EACH(copy, r, copies) bytes += copy->bytes < 0 ? CATALOG_SMALL_BYTES : copy->bytes;
    const bool is_small = bytes < CATALOG_SMALL_BYTES && bytes < job->config->verify_bytes;
    const err_t err = is_small ? ERR_OK : restic_examine_size(restic, NULL, &bytes, why);
    if (err == ERR_TIMEOUT) return err;
    catalog_verification_begin(r, bytes, job->backup->verifies_all ? 0 : job->config->verify_bytes,
                               clock_wall_ms());
    return ERR_OK;
}

// Reads the next part, if `*left_bytes` allow that. Sets *ret_is_done if no further one follows
// now.
static err_t verify_part(const catalog_job_t *job, Catalog__Repository *r, int64_t *left_bytes,
                         bool *ret_is_done, why_t *why) {
    const Catalog__Verification *v = r->verification;
    const bool reads_all = job->backup->verifies_all;
    restic_t restic;
    *ret_is_done = true;
    err_t err = location_catalog_restic(&job->catalog, r, &restic, why);
    if (!err && (reads_all || catalog_verification_is_between(r, clock_wall_ms())))
        err = begin_round(job, r, &restic, why);
    if (err) return err;
    if (!reads_all && !catalog_verification_fits(r, *left_bytes, job->config->verify_bytes))
        return ERR_OK;
    *left_bytes -= v->bytes / v->parts;
    node_step_progress(0, "%s: part %lld of %lld", r->name, (long long)v->parts_read + 1,
                       (long long)v->parts);
    err = restic_examine_data(&restic, v->parts_read + 1, v->parts, why);
    catalog_verification_end(job->catalog.at, r, err ? arena_strdup(job->arena, why->text) : NULL,
                             clock_wall_ms());
    *ret_is_done = err || v->parts_read == v->parts;
    return err == ERR_TIMEOUT ? err : ERR_OK;
}

static err_t verify_due(const catalog_job_t *job, why_t *why) {
    CLEANUP(map_done) map_t done = {0};
    int64_t left_bytes = job->config->verify_bytes, due_ms;
    err_t err = ERR_OK;
    for (Catalog__Repository *r; !err && (r = find_due(job, &done, &due_ms));) {
        bool is_done;
        if (!job->backup->verifies_all && !is_due(job, due_ms)) break;
        err = verify_part(job, r, &left_bytes, &is_done, why);
        if (is_done) map_put(&done, r->name, r);
    }
    return err;
}

err_t catalog_step_verify(const node_step_t *step, const location_t *l,
                          const backup_config_t *config, bool is_held, why_t *why) {
    catalog_job_t job;
    err_t err = begin_job(&job, step, l, config, why);
    if (err) return err;
    err = job.backup->verifies_all ? location_catalog_survey_all(&job.catalog, why)
                                   : location_catalog_open(&job.catalog, why);
    if (!err) err = verify_due(&job, why);
    // A later catalog in a repository that has gone back would outrank the one that is put back.
    const bool has_loss =
        catalog_report_loss(job.arena, job.catalog.at, catalog_cluster(job.catalog.at));
    if (!err && !is_held && !has_loss) err = location_catalog_write(&job.catalog, why);
    err = end_job(&job, err, why);
    if (!err && job.backup->verifies_all)
        step->result->note =
            arena_printf(job.arena, "%s: all data were read, and are sound", l->name);
    return err;
}
