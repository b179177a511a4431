// catalog - records what a backup repository must hold, and compares that with what it holds. Pure.
//
//     cluster        backup A ── backup B ── backup C      each is the file of one backup
//                       │           │           │          entries
//     volumes/db      copy 1      copy 2      (failed)
//
// The order of the copies is that in which they were made. Their times only select by age, so a
// clock that jumps makes no stale copy the newest one.
// A copy that the catalog lacks is adopted: an earlier release or an interrupted backup has made
// it.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/bytes.h"
#include "runtime/base/why.h"
#include "troupe/catalog.pb-c.h"

#define CATALOG_CLUSTER "cluster"
#define CATALOG_VOLUMES "volumes/"
#define CATALOG_ALL     "*"       // among accepted losses
#define CATALOG_EXPIRED "expired" // the note of an entry whose copy was deleted

#define CATALOG_EACH(item, msg, field)                                                      \
    for (typeof(*(msg)->field) *item##_at = (msg)->field, item; /* NOLINT */                \
         item##_at && item##_at < (msg)->field + (msg)->n_##field && ((item) = *item##_at); \
         item##_at++)

// The result of listing a repository.
typedef struct {
    Catalog__Copy *const *at; // the oldest first
    size_t len;
    const Catalog__Copy *own; // the running backup has made this one of them; may be NULL
    const char *id;           // the repository's; "": it was not read
    const char *failure;      // why there is no list; NULL: there is one
    const char *unread;       // why a copy may be missing from the list, or NULL
    bool is_missing;          // a definite "not found"
} catalog_listing_t;

Catalog__Catalog *catalog_new(arena_t *arena);
err_t catalog_parse(arena_t *arena, bytes_t packed, Catalog__Catalog **ret, why_t *why) MUST_USE;

bool catalog_is_name(const char *name); // a repository may have it
static inline const char *catalog_name_of(arena_t *arena, const char *volume_folder) {
    return arena_printf(arena, CATALOG_VOLUMES "%s", volume_folder);
}

// ---- finding; each returns NULL if there is none -------------------------------------------------
static inline Catalog__Repository *catalog_cluster(const Catalog__Catalog *c) {
    return c->repositories[0];
}
Catalog__Repository *catalog_repository(const Catalog__Catalog *c, const char *name);
Catalog__Copy *catalog_copy(const Catalog__Repository *r, const char *id);
Catalog__Entry *catalog_entry(const Catalog__Repository *r, const char *backup);
Catalog__Copy *catalog_backup(const Catalog__Catalog *c, const char *name); // unless it has expired
// Returns the name of a backup, "NODE-YYYYMMDDThhmmssZ", from the path or the label of its file.
const char *catalog_backup_name(arena_t *arena, const char *path);
static inline bool catalog_knows_volumes(const Catalog__Copy *backup) {
    return backup->source == CATALOG__COPY__SOURCE__CLUSTER ||
           backup->source == CATALOG__COPY__SOURCE__FILE;
}
bool catalog_encrypts(const Catalog__Catalog *c); // the last backup is an encrypted file
// Returns the time of the next backup by the clock, or INT64_MAX.
int64_t catalog_backup_end_ms(const Catalog__Catalog *c, const Catalog__Copy *backup);
// Returns true if the newest backup that knows its volumes has this one. Otherwise the volume was
// deleted, or has opted out.
bool catalog_is_in_use(arena_t *arena, const Catalog__Catalog *c, const Catalog__Repository *r);
// Returns true if a backup has a copy in it, or if a copy is still to be deleted. Other
// repositories are no longer examined.
bool catalog_is_needed(const Catalog__Repository *r);

// Returns the id of the last copy if a backup has it and the repository has no damage, else NULL. A
// snapshot that restic has repaired keeps its tags and lacks files, but has another id.
const char *catalog_find_sound_copy(const Catalog__Repository *r);
// Returns false while anything is lost, unreadable or damaged. Nothing expires or is deleted then:
// an old backup may be the only sound one, and restic deletes the data of each copy that it does
// not see.
bool catalog_may_delete(arena_t *arena, const Catalog__Catalog *c);

// ---- changing; texts are borrowed ---------------------------------------------------------------
// These two return what exists, or add it.
Catalog__Repository *catalog_add_repository(arena_t *arena, Catalog__Catalog *c, const char *name);
Catalog__Entry *catalog_add_entry(arena_t *arena, Catalog__Repository *r, const char *backup);
// Returns true if only the repository's id shows whether it is the recorded one.
bool catalog_needs_id(const Catalog__Repository *r, const catalog_listing_t *listing);
// Marks the copies that are missing, and adopts those that are new.
void catalog_observe(arena_t *arena, Catalog__Catalog *c, Catalog__Repository *r,
                     const catalog_listing_t *listing);
// Removes the entries of backups that have just expired, or that were given up.
void catalog_remove_entries(Catalog__Catalog *c, bool have_expired);
// Forgets what the last survey has not found in this repository.
void catalog_accept_loss(Catalog__Catalog *c, Catalog__Repository *r);
bool catalog_is_accepted(const char *const *accepted, size_t len, const char *repository);
