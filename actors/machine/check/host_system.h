// host_system - names what `troupe check` cannot vouch for, since Troupe was not tested so. Pure.
#pragma once
#include "actors/shared/host/host_check.h"

typedef struct {
    const char *kernel; // as `uname -r` prints it
    bool enforces_selinux;
} host_system_t;

void host_system_check(const host_system_t *system, arena_t *arena, host_findings_t *findings);
