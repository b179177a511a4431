#include "actors/controllers/workloads/revisions.h"
#include "runtime/format/number.h"
#include <stdlib.h>
#include <string.h>

int64_t revisions_number(const revision_entry_t *all, size_t len) {
    int64_t highest = 0, current = 0;
    for (size_t i = 0; i < len; i++) {
        if (all[i].is_current)
            current = all[i].revision;
        else if (all[i].revision > highest)
            highest = all[i].revision;
    }
    return current > highest ? current : number_sum(highest, 1);
}

static bool may_go(const revision_entry_t *r) { return !r->is_current && !r->is_in_use; }

// Those that may go first, then by number and age.
static int by_revision(const void *va, const void *vb) {
    const revision_entry_t *a = va, *b = vb;
    if (may_go(a) != may_go(b)) return may_go(a) ? -1 : 1;
    if (a->revision != b->revision) return a->revision < b->revision ? -1 : 1;
    if (a->created_ms != b->created_ms) return a->created_ms < b->created_ms ? -1 : 1;
    return strcmp(a->name, b->name);
}

size_t revisions_spent(revision_entry_t *all, size_t len, int32_t limit) {
    size_t old = 0, spent = 0, keep = limit > 0 ? (size_t)limit : 0;
    if (len) qsort(all, len, sizeof *all, by_revision);
    for (size_t i = 0; i < len; i++) {
        old += !all[i].is_current;
        spent += may_go(&all[i]);
    }
    size_t surplus = old > keep ? old - keep : 0;
    return surplus < spent ? surplus : spent;
}
