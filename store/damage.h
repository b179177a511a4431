// damage - the file `damaged` in a member's folder, which says why the member has stopped.
//
// The store and the disk actor write it when they find damage. The process then starts again with
// the repair actor in their place (actors/store/repair_actor.h). `troupe up` removes the file, so
// that a folder which a person has corrected is tried again.
#pragma once
#include "runtime/base/why.h"

typedef struct {
    bool needs_person; // the member must not rebuild itself
    char reason[512];
} damage_t;

// Keeps the first reason. A failure is ignored: the next start finds the damage again.
void damage_mark(const char *dir, const char *reason, bool needs_person);
// Returns false if the folder has no mark. `ret_damage` may be NULL.
bool damage_read(const char *dir, damage_t *ret_damage);
void damage_forget(const char *dir);

// Drops the files of DIR/`part` from the page cache, so that a verification reads the disk.
void damage_uncache(const char *dir, const char *part);
