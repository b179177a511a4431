// catalog_verification - decides which data are read next, so that all are read within a month.
// Pure.
//
// A round over a repository takes 25 days, and its parts are due at equal distances. restic assigns
// each file to a part by its name, so the parts of one round cover all files that it began with.
#pragma once
#include "actors/shared/catalog/catalog.h"

enum { CATALOG_SMALL_BYTES = 256 << 20 }; // such a repository is read in one part

// Returns when the next part is due. INT64_MAX: the repository has nothing to read.
int64_t catalog_verification_due_ms(const Catalog__Repository *r, int64_t now_ms);
// Returns true if the next part begins a round, which needs the size of the repository.
bool catalog_verification_is_between(const Catalog__Repository *r, int64_t now_ms);
// No part is larger than `limit_bytes`, as far as restic's 256 parts allow. 0: it has one part.
void catalog_verification_begin(Catalog__Repository *r, int64_t bytes, int64_t limit_bytes,
                                int64_t now_ms);
// Returns true if a backup may read the next part, with so much left of its limit.
bool catalog_verification_fits(const Catalog__Repository *r, int64_t left_bytes,
                               int64_t limit_bytes);
// Records the result of the next part. `failure` is NULL after a success.
void catalog_verification_end(Catalog__Catalog *c, Catalog__Repository *r, const char *failure,
                              int64_t now_ms);
// Marks a repository as damaged until all of it was read, unless it is marked already.
void catalog_verification_doubt(Catalog__Repository *r);
// Returns the time since which all data were read, or 0.
int64_t catalog_verification_all_ms(const Catalog__Catalog *c);
