// key_object - finds the object that a controller's key stands for, to blame it for a crash.
#pragma once
#include "actors/controllers/controller.h"
#include "runtime/api/suspect.h"

// A key that names no cached object is a suspect itself, of the kind "WorkItem". The result borrows
// from the key, the caches and the round's arena.
suspect_t key_object_suspect(controller_t *c, const controller_def_t *def, const char *key);
