// location_catalog - reads and writes the catalog of a backup repository, and lists the
// repositories that it names (actors/shared/catalog/catalog.h).
//
// The catalog is a snapshot in LOCATION/cluster, with the tag "catalog=NUMBER". Each master keeps
// the last one that it has written, and the cluster keeps that number. So the repository cannot go
// back in time unnoticed, and a restored cluster finds a later catalog than it knows, and takes it.
#pragma once
#include "actors/machine/backup/location.h"
#include "actors/shared/catalog/catalog_choice.h"
#include "actors/shared/restic/restic_snapshots.h"
#include "actors/shared/status/backup_summary.h"

// The caller sets the first six fields.
typedef struct {
    const location_t *location;
    backup_summary_t summary; // the cluster's, if it was read
    const char *own_backup;   // the name of the running backup, or NULL
    bool needs_catalog;       // one that cannot be read is an error. Otherwise it is a warning
    bool measures;            // the size of each copy is read
    const char *part; // only the repositories of this namespace or claim are listed; may be NULL
    Catalog__Catalog *at;     // never NULL after location_catalog_open
    restic_snapshots_t files; // the snapshots in LOCATION/cluster
    bool is_behind;           // the cluster has written a later catalog than this one
    bool is_overtaken;        // another master has written one since this one was read
} location_catalog_t;

// Returns the catalog that this master has written last, or an empty one.
Catalog__Catalog *location_catalog_last(const location_t *l);
// The same, after it has fetched a later one that another master has written.
Catalog__Catalog *location_catalog_current(const location_t *l);
// The summary is empty if the cluster has none of this location.
err_t location_catalog_ask_summary(const location_t *l, backup_summary_t *ret, why_t *why) MUST_USE;

// Reads the catalog, and compares the backups with it. After an error it has what is known.
err_t location_catalog_open(location_catalog_t *c, why_t *why) MUST_USE;
// Takes the summary if the cluster answers. An empty machine has none to ask.
void location_catalog_try_summary(location_catalog_t *c);
// Opens it for a restore. Unless the user has chosen a backup or a time, it also fails if the
// newest backups may be missing.
err_t location_catalog_open_for(location_catalog_t *c, catalog_choice_t choice,
                                why_t *why) MUST_USE;
// Notes in the data folder which volumes the backup `path` has, while its `plain` text exists. The
// catalog cannot read that from an encrypted file, and has the backup as unchecked without the
// note.
void location_catalog_note_volumes(arena_t *arena, const topology_vars_t *vars, const char *plain,
                                   const char *path);
// Reads which volumes the backups have that no cluster has recorded.
void location_catalog_read_files(const location_catalog_t *c);
// Lists a volume's repository. It fails only if restic hangs; other errors are in `r`.
// `own_ms` is the time of the running backup's copy; 0: it has none; -1: it is the newest one.
// That copy is returned, or NULL. `ret_own` may be NULL.
err_t location_catalog_survey(const location_catalog_t *c, Catalog__Repository *r, int64_t own_ms,
                              const Catalog__Copy **ret_own, why_t *why) MUST_USE;
// Opens the catalog, reads those files, and lists each repository that is needed.
err_t location_catalog_survey_all(location_catalog_t *c, why_t *why) MUST_USE;
err_t location_catalog_restic(const location_catalog_t *c, const Catalog__Repository *r,
                              restic_t *ret, why_t *why) MUST_USE;
// Stores the catalog with its next number, and reads it back.
err_t location_catalog_write(location_catalog_t *c, why_t *why) MUST_USE;
