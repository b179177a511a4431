// cluster_parts - the processes of a cluster with their actors and links, as reported by a running
// cluster or as planned by topology files. Pure; everything is in the arena or borrowed.
#pragma once
#include "actors/machine/topology/topology.h"
#include "troupe/actor.pb-c.h"

typedef struct {
    const char *address, *role;
    const char *state; // as in actor.ActorInfo; NULL: not known
    bool leads;
} part_actor_t;

typedef struct {
    const char *name, *host;
    part_actor_t *actors;
    size_t actors_len;
    size_t pods_len; // actors of role "pod": counted only
} part_process_t;

typedef struct {
    size_t from, to; // indexes of processes
} part_link_t;

typedef struct {
    part_process_t *processes;
    size_t processes_len;
    part_link_t *links;
    size_t links_len;
} cluster_parts_t;

// Links are found by their endpoints: a process that connects to an endpoint is linked to the
// process that listens there.
cluster_parts_t parts_from_actors(arena_t *arena, const Actor__ActorInfos *infos);
// The topologies of all machines. Links are found by the names of the peers, or follow from the
// roles of the machines; one to a process that no file has is left out.
cluster_parts_t parts_from_topologies(arena_t *arena, const topology_t *topologies, size_t len);
