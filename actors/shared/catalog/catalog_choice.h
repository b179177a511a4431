// catalog_choice - chooses the backups and the copies that a restore takes. Pure.
//
// A restore never passes over what is lost. It fails, and names the backup to take instead.
#pragma once
#include "actors/shared/catalog/catalog.h"

typedef struct {
    const char *backup; // a name; "": the newest one
    int64_t before_ms;  // nothing later is taken; it does not count with a name
    bool has_time;      // the user has chosen a time. Otherwise it only leaves out later backups
} catalog_choice_t;

// Returns true if a copy that cannot be seen may be the one that the user wants.
static inline bool catalog_choice_is_newest(catalog_choice_t choice) {
    return !*choice.backup && !choice.has_time;
}

// Returns the backups that the choice allows, the newest first, and NULL behind them.
err_t catalog_choice_backups(arena_t *arena, const Catalog__Catalog *c, catalog_choice_t choice,
                             const Catalog__Copy ***ret, why_t *why) MUST_USE;
// Fails if the backup from which a restore has made its plan has expired since, or the volume's
// copy in it. An older copy would take its place. `planned` "" is none.
err_t catalog_choice_check_plan(const Catalog__Catalog *c, const Catalog__Repository *r,
                                const char *planned, why_t *why) MUST_USE;
// Returns the copy of a volume. A retained volume may have gone to another claim, so the copy must
// be of `claim`, unless that is "". *ret is NULL if only the volume's node can choose, by time.
err_t catalog_choice_copy(arena_t *arena, const Catalog__Catalog *c, const Catalog__Repository *r,
                          const char *claim, catalog_choice_t choice, const Catalog__Copy **ret,
                          why_t *why) MUST_USE;
