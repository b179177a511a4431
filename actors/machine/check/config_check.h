// config_check - checks the settings and component files, and the files that they name, before
// anything starts.
//
// config.h checks keys, types and numbers. This module checks what a string must look like and
// whether options agree with each other. It finds three classes of mistakes:
//
//     error      Troupe cannot run with this value, or a protection would be off. It is always
//                refused.
//     warning    Troupe runs, but not as the file intends. Earlier releases accepted such values,
//                so they are refused only where the data folder is new.
//     note       A file, key or value has no effect. It is never refused (config_notes.h).
#pragma once
#include "actors/machine/topology/topology.h"
#include "runtime/base/text.h"

// Each has one line for a mistake: "FILE:LINE: KEY: what is allowed".
typedef struct {
    text_t errors, warnings, notes;
    bool lacks_file; // one of the errors is that a named file is missing
} config_findings_t;

// Returns all mistakes in the configuration of the topology's actors. In the arena.
config_findings_t config_check(arena_t *arena, const topology_t *t);
// Was Troupe never started on this data folder?
bool config_check_is_new(arena_t *arena, const char *data);

enum {
    CONFIG_CHECK_LOGS = 1,   // log the warnings and notes that are not refused
    CONFIG_CHECK_ROUTES = 2, // refuse a new cluster whose ranges overlap a network of this machine
};
// Refuses a start of the topology (a file or "@name") as described above. ERR_UNAVAILABLE: a
// named file is missing. At a boot its disk, or the program that writes it, may come later.
err_t config_check_start(const char *topology, const topology_vars_t *vars, unsigned flags,
                         why_t *why) MUST_USE;
// Returns true if cniBinDir is set, so that the machine needs no package of CNI plugins.
bool config_check_has_own_cni(const topology_vars_t *vars);
