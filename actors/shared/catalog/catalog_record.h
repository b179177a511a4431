// catalog_record - enters the result of a volume's copy into the catalog. Pure.
#pragma once
#include "actors/shared/catalog/catalog.h"

typedef struct {
    const char *backup;
    const Catalog__Copy *copy; // the new one, if the repository has listed it
    const char *failure;       // why the node has made none, or NULL
    const char *near_node;     // it has written to a folder on its own disk, and is not this master
    bool is_skipped;           // the volume had a recent copy
    bool is_torn;
} catalog_outcome_t;

// Call it after the repository's survey. A node's report alone puts no copy into a backup.
void catalog_record(arena_t *arena, Catalog__Repository *r, const char *claim,
                    const catalog_outcome_t *outcome);
// Adds what the backup lacks, unless it has that gap. The texts are borrowed.
void catalog_record_gap(arena_t *arena, Catalog__Copy *backup, const char *owner, const char *what);
