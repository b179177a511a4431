// role - what a topology may put into a process: the actor behind a role, and its configuration.
#pragma once
#include "actors/machine/settings/settings.h"
#include "actors/machine/topology/topology.h"
#include "runtime/actor/kit.h"
#include "runtime/base/text.h"
#include "runtime/io/config.h"

typedef struct {
    const char *role; // as topologies and addresses say it; NULL ends the table
    const actor_def_t *def;
    size_t args_size;        // of the struct its start() gets; 0: none
    const void *defaults;    // args before any file is read; NULL: zeroes
    const char *config_kind; // `kind:` of its component file; NULL: it has none
    const config_field_t *config;
    bool needs_root; // mounts, network rules, other users' processes
    // Where it may be moved (placement.h): roles it must be linked to, separated by spaces ("*":
    // all, "cli": command lines); and why it may not be moved at all, NULL: it may.
    const char *speaks_with, *stays;
    bool roams; // also to another machine, to a process that runs one of its own
    // Runs wherever this role runs, with its name and args, on a thread of its own. Topologies do
    // not name it. NULL: none.
    const actor_def_t *companion;
    // Bools of its args that say whether the topology has another role with the same name.
    struct {
        const char *role;
        size_t at;
    } beside[2];
    // An option whose default is a file in the configuration folder. NULL: none.
    const char *file_option, *file_name;
    // An option that has another default on a machine whose address is IPv6. NULL: none.
    const char *ipv6_option, *ipv6_default;
    // Sets the args that follow from those of other actors. May be NULL.
    void (*complete)(const topology_t *t, const char *name, arena_t *arena, void *args);
} role_t;

extern const role_t roles[]; // roles.c

const role_t *role_find(const char *role); // NULL: no such role
// Returns the path of the actor's component file, which need not exist. In the arena.
const char *role_file(arena_t *arena, const topology_t *t, const topology_actor_t *actor);

// The sources of an actor's options. The first one that sets an option wins:
//
//     flags, the topology's `set:`, the component file, config.yaml, the cluster, the defaults
typedef struct {
    const role_t *role;
    settings_t settings;
    const char *file, *topology_file;
    node_t *in_file, *in_topology; // maps; NULL: there is none
} role_sources_t;

// Reads the files of a role that has a component file. In the arena.
err_t role_sources(const role_t *role, const topology_t *t, const topology_actor_t *actor,
                   arena_t *arena, role_sources_t *ret, why_t *why) MUST_USE;
// Returns the place that wins for an option of the component file.
config_place_t role_place(const role_sources_t *sources, const char *option);
// Sets the members of `args` that have a source. The others stay as they are.
err_t role_apply(const role_sources_t *sources, void *args, why_t *why) MUST_USE;
// The same for a verb that has no topology. `ret_sources` may be NULL.
err_t role_read(const role_t *role, const topology_vars_t *vars, arena_t *arena, void *args,
                role_sources_t *ret_sources, why_t *why) MUST_USE;
// Returns the topology's first actor of this role, or NULL.
const topology_actor_t *role_first_actor(const topology_t *t, const char *role);
// The actor's args, from its defaults and its sources. In the arena, which must outlive the actor.
err_t role_args(const role_t *role, const topology_t *t, const topology_actor_t *actor,
                arena_t *arena, const void **ret_args, why_t *why) MUST_USE;
// Returns true for the kubelet of a simulated node, which needs no companion.
bool role_is_simulated(const role_t *role, const void *args);
bool role_is_in(const topology_t *t, const char *role); // has the topology such an actor?
// Returns the args of the topology's first actor of this role; NULL: none, or its file is wrong.
const void *role_first_args(const char *role, const topology_t *t, arena_t *arena);
// The same for the actor with this name.
const void *role_named_args(const char *role, const char *name, const topology_t *t,
                            arena_t *arena);
// Returns the args of all such actors whose files are right. The list ends with NULL.
const void **role_all_args(const char *role, const topology_t *t, arena_t *arena);
// Every role known, every component file right, root where it is needed: what can be said before
// anything is started.
err_t role_check_topology(const topology_t *t, why_t *why) MUST_USE;
