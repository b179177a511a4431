// catalog_retention - decides which backups and copies expire. Pure.
//
// The last `keep` stay, by their order. So does the last backup of each of the last days, weeks and
// months that have one, and of several the one that lacks the fewest volumes. Periods without a
// backup do not count, so no wait and no jump of the clock makes all backups expire.
#pragma once
#include "actors/shared/catalog/catalog.h"

typedef struct {
    int64_t keep, daily, weekly, monthly;
    int64_t number;       // that of the set-up; 0: the rule is that of one master
    int64_t utc_offset_s; // days begin at local midnight
    const char *master;   // only its backups expire; NULL: those of all masters
    bool is_default;      // a file with higher numbers may be lost, so one copy goes for a new one
    bool keeps_deleted;   // the copies of a volume that is no longer in use stay
    struct {
        int64_t keep, daily, weekly, monthly, keeps_deleted;
    } typed_in; // the number of the set-up in which a person has last typed each one, or 0
} catalog_retention_t;

// Raises each number of `rule` to that of the catalog, unless a person has typed it since, and
// records the rule of a set-up. Returns true if it has raised one.
bool catalog_retention_agree(arena_t *arena, Catalog__Catalog *c, catalog_retention_t *rule);
// Marks copies as EXPIRED, and removes what no backup needs any more. See also
// catalog_may_delete. Returns true if it has marked one.
bool catalog_retention_apply(arena_t *arena, Catalog__Catalog *c, const catalog_retention_t *rule);
