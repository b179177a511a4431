// revival - turns objects of a backup into new ones for the running cluster. Pure.
#pragma once
#include "cli/troupe/backup/backup_objects.h"

enum { REVIVAL_NEVER = -1, REVIVAL_TURNS = 3 };

// Returns when the object is created: what pods need comes before them. REVIVAL_NEVER: a controller
// makes it again, or it would repeat finished work.
int revival_turn(const backup_object_t *o);
// Removes what ties the object to its former life, and moves it into the namespace `ns`.
void revival_prepare(arena_t *arena, const backup_object_t *o, const char *ns);
// Removes the addresses and node ports of a Service, which another one may have by now. Returns
// false for other kinds.
bool revival_free_addresses(const backup_object_t *o);
// Lets the claim get a new built-in volume on this node, or on any if it is NULL.
void revival_unbind(arena_t *arena, ProtobufCMessage *claim, const char *node);
