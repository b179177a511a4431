// site_access - lists the folders and ports of the user's computer that the machines may use.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

enum { SITE_ACCESS_MAX = 64 };

typedef struct {
    const char *folders[SITE_ACCESS_MAX]; // absolute; borrowed. Machines have them at the same path
    int ports[SITE_ACCESS_MAX];           // on loopback
    size_t folders_len, ports_len;
} site_access_t;

// Both ignore a repeated one. ERR_USAGE: it is not usable, with the reason.
err_t site_access_add_folder(site_access_t *self, arena_t *arena, const char *path,
                             why_t *why) MUST_USE;
err_t site_access_add_port(site_access_t *self, const char *port, why_t *why) MUST_USE;
bool site_access_has_port(const site_access_t *self, int port);
// Returns true if a user could mean this path of the computer, but a machine has its own. `shared`
// is the list of machine_root_enter. Pure.
bool site_access_hides(const site_access_t *self, const char *shared, const char *path);
