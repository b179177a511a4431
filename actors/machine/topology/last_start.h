// last_start - the data folder remembers what was started on it.
//
// DATA/last-start.yaml names the topology and the variables of the last start. Without it `troupe
// up` would start the one-machine topology on the data of a member of a larger cluster, and `troupe
// store rebuild` could not tell whether the store has other members.
//
// A comment line says whether the address was detected or given. It is no key, since earlier
// releases refuse unknown keys. Their files have no such line: there the address counts as given if
// the machine has it and detection would choose another one. The home of a detected address
// (node_address.h) is in a comment, too.
//
// Another comment line has a CRC-32C of the values, because a damaged path or address is still
// valid YAML. A file without that line is not checked.
#pragma once
#include "actors/machine/topology/topology.h"

// An empty file in the data folder: this machine has run with the defaults of release 0.5.
#define LAST_START_DEFAULTS_FILE "defaults-0.5"

typedef struct {
    const char *topology; // an absolute path or "@name"; NULL: nothing was started here yet
    topology_vars_t vars;
    bool lacks_origin; // the file is of an earlier release: vars.node_ip_is_detected is inferred
} last_start_t;

const char *last_start_file(arena_t *arena, const char *data);
// A missing file is no error: ret->topology is NULL then. All in the arena.
err_t last_start_load(arena_t *arena, const char *data, last_start_t *ret, why_t *why) MUST_USE;
// Fails if this file, or the topology that it names, would stop the next start. A file that only
// root can read is not checked for other users.
err_t last_start_check(const char *data, why_t *why) MUST_USE;
// Writes into start->vars.data, also the flags of settings.h.
err_t last_start_save(const last_start_t *start, why_t *why) MUST_USE;
// Returns false also if one of them has flags that are not stored yet.
bool last_start_eq(const last_start_t *a, const last_start_t *b);

// Takes the address of the last start, and whether it was detected, unless vars has one.
void last_start_keep_node_ip(const last_start_t *last, topology_vars_t *vars);

// What `troupe up` without -f starts: the topology of the last start if that is a file or one of
// @cluster-…, with the variables that the command line does not set; else `builtin`. True: it
// is that of the last start.
bool last_start_apply(const last_start_t *last, const char *builtin, const char **ret_topology,
                      topology_vars_t *vars);

// How many members the store in `store_dir` began with, by that topology; 0: not known.
size_t last_start_voters(arena_t *arena, const last_start_t *last, const char *store_dir);
