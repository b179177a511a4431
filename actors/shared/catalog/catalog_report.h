// catalog_report - says which backups of a catalog can be restored, and what is wrong. Pure.
#pragma once
#include "actors/shared/catalog/catalog.h"
#include "actors/shared/problems/problem.h"

// Adds a table of the backups, the newest first. `part` is NULL, "NAMESPACE" or "NAMESPACE/CLAIM".
// Returns the number of its rows.
size_t catalog_report_table(arena_t *arena, const Catalog__Catalog *c, const char *part,
                            text_t *out);

// Returns true if that table depends on the repository.
bool catalog_report_concerns(const Catalog__Repository *r, const char *part);

// Returns what the repository has lost, as the end of a sentence about it, or NULL.
const char *catalog_report_loss(arena_t *arena, const Catalog__Catalog *c,
                                const Catalog__Repository *r);
// Returns the repository's name, with its claim if it has one.
const char *catalog_report_name(arena_t *arena, const Catalog__Repository *r);
void catalog_report_problems(const Catalog__Catalog *c, problems_t *out);
