// revisions - the numbered history of an object's template: which number comes next, and which
// entries are beyond the limit. Pure. Entries are ReplicaSets for a Deployment; for a StatefulSet
// or a DaemonSet they are ControllerRevisions.
#pragma once
#include <stddef.h>
#include <stdint.h>

typedef struct {
    const void *entry; // the caller's
    const char *name;
    int64_t revision, created_ms;
    bool is_current; // has the template that is wanted now
    bool is_in_use;  // has pods, or is being deleted
} revision_entry_t;

// The number that the current entry shall have: above all others, also when it is an old one that
// is wanted again.
int64_t revisions_number(const revision_entry_t *all, size_t len);
// Moves the entries that go to the front, the oldest first, and returns how many: so that at most
// `limit` old ones stay. Those in use stay in any case, and count.
size_t revisions_spent(revision_entry_t *all, size_t len, int32_t limit);
