// folder_link - finds the real place of a store folder that is a symbolic link.
//
// A rebuild, a restore and a recovery put a new folder in the place of the old one. They get the
// link's target, so the link stays, and the store stays on the disk that the user has chosen.
#pragma once
#include "runtime/base/arena.h"

// Returns `dir` if it is no link. The target may be missing, as during an interrupted restore.
const char *folder_link_follow(arena_t *arena, const char *dir);
