#include "actors/apiserver/cache/revision_ages.h"

enum { STEP_MS = REVISION_AGE_MAX_MS / (REVISION_AGES - 4) };

void revision_ages_note(revision_ages_t *x, int64_t now_ms, int64_t revision) {
    size_t last = (x->next + REVISION_AGES - 1) % REVISION_AGES;
    if (x->seen[last].revision && now_ms - x->seen[last].at_ms < STEP_MS) return;
    x->seen[x->next].at_ms = now_ms;
    x->seen[x->next].revision = revision;
    x->next = (x->next + 1) % REVISION_AGES;
}

int64_t revision_ages_oldest(const revision_ages_t *x, int64_t now_ms) {
    int64_t oldest = 0;
    for (size_t i = 0; i < REVISION_AGES; i++)
        if (now_ms - x->seen[i].at_ms >= REVISION_AGE_MAX_MS && x->seen[i].revision > oldest)
            oldest = x->seen[i].revision;
    return oldest;
}
