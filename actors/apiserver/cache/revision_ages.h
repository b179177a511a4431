// revision_ages - which revision the store had some minutes ago. Pure.
//
// Pages of a list are told as of the revision of its first page. Kubernetes' store forgets old
// revisions after minutes, so clients expect that a token expires by its age, too.
#pragma once
#include "runtime/base/check.h"

enum { REVISION_AGE_MAX_MS = 5 * 60 * 1000, REVISION_AGES = 32 };

typedef struct {
    struct {
        int64_t at_ms, revision;
    } seen[REVISION_AGES]; // a ring
    size_t next;
} revision_ages_t;

void revision_ages_note(revision_ages_t *x, int64_t now_ms, int64_t revision);
int64_t revision_ages_oldest(const revision_ages_t *x, int64_t now_ms); // older ones have expired
