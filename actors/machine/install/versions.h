// versions - the folders that the single file has unpacked below `base`, and the link to the
// installed one (actors/shared/bundle/bundle.h).
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

// Returns the name of the installed version; "": none is installed.
const char *versions_current(arena_t *arena, const char *base);
// Returns the name of this program's version; "": it is not from the single file.
const char *versions_own(void);

// Makes `name` the installed version, also across a power cut. Then deletes the folders of other
// versions, except that of the version before and those from which a process runs.
err_t versions_switch(const char *base, const char *name, why_t *why) MUST_USE;
// Returns whether a program of tools/ runs, but only from the folders of other versions.
bool versions_tool_is_outdated(const char *base, const char *tool);
// ERR_CONFLICT: containerd, a shim or HAProxy of a version still runs.
err_t versions_check_unused(const char *base, why_t *why) MUST_USE;
// Deletes the link and all folders of versions. Other files stay, and `base` with them.
err_t versions_remove_all(const char *base, why_t *why) MUST_USE;

// Makes `path` a link in one step, whatever file it was before.
err_t versions_link(const char *target, const char *path, why_t *why) MUST_USE;
