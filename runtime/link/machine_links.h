// machine_links - the links of a process to the other machines of the cluster, as the folder of
// machines names them (machine_folder.h).
//
// The plan is pure: machines in, links out. The rest compares it with the links that are open, and
// opens and closes what differs. The link to a machine that did not change is not interrupted.
#pragma once
#include "runtime/io/machine_folder.h"
#include "runtime/process/process.h"

enum {
    MACHINES_PORT = 6440,
    MASTERS_PORT = 6441
}; // masters listen on both, a witness on the second

typedef enum {
    MACHINE_LINKS_NONE,
    // `mesh: machines`: every other master and the witness. Of two machines the one whose name
    // sorts later connects.
    MACHINE_LINKS_MESH,
    // All of them, this machine included: for the process of a single actor, to which no other
    // process connects.
    MACHINE_LINKS_MEMBERS,
    MACHINE_LINKS_OTHERS,  // all of them but this machine: to announce a new address
    MACHINE_LINKS_MASTERS, // `connect: machines`: every master, on the port for all machines
} machine_links_kind_t;

typedef struct {
    machine_links_kind_t kind;
    const char *self;       // this machine's name
    const char *key_file;   // its secret certificate
    const char *dispatcher; // of the links; NULL: their own
} machine_links_options_t;

// In the order of the machines' names; all in the arena or borrowed from `machines`.
size_t machine_links_plan(arena_t *arena, const machine_links_options_t *o,
                          const machine_entry_t *machines, size_t len,
                          connect_options_t **ret_links);

typedef struct machine_links machine_links_t;
// Everything is borrowed and outlives it. Only from the thread that builds the process.
machine_links_t *machine_links_new(process_t *p, machine_folder_t *folder,
                                   const machine_links_options_t *o) MUST_USE;
void machine_links_destroy(machine_links_t **links); // leaves the process' links as they are
// Makes the links equal to the plan. Peers that connected to this process and have no file any more
// are let go. False: a link could not be opened (the log says why); call again later.
bool machine_links_follow(machine_links_t *links);
