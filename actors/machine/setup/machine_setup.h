// machine_setup - the files that make this machine a part of a cluster: the same that a person
// could write by hand (docs/by-hand.md). Each step may be repeated after an interruption.
//
//     CONFIG/topology.yaml        a copy of @cluster-ROLE
//     CONFIG/keys/NODE.cert*      its key pair
//     CONFIG/machines/NAME.cert   the machines that it knows; the cluster keeps them up to date
//     CONFIG/store.yaml           join: true    of a master that is added to a cluster
//     CONFIG/disk.yaml            cluster: ID   the same
//     DATA/pki/                   the cluster's CA, of a master
#pragma once
#include "actors/machine/topology/topology.h"
#include "runtime/io/machine_file.h"

typedef struct {
    const char *name, *text;
} setup_file_t;

typedef struct {
    const topology_vars_t *vars;
    machine_role_t role;
    bool takes_workload; // a master without its taint
    bool is_of_up;       // `troupe up` has made the cluster
    const char *cluster; // of a member that joins the store, 16 hex digits; NULL: it begins one
    const machine_entry_t *machines;
    size_t machines_len;
    const setup_file_t *pki; // files of the folder
    size_t pki_len;
} machine_setup_t;

// *ret_is_new: what runs with the files of before has to be started anew.
err_t machine_setup(const machine_setup_t *setup, bool *ret_is_new, why_t *why) MUST_USE;

// CONFIG/topology.yaml was written here: this machine belongs to a cluster.
bool machine_setup_is_done(const topology_vars_t *vars);
// Returns whether that file is of a master with --workload.
bool machine_setup_takes_workload(const topology_vars_t *vars);
// Returns the --address of this master or witness, or NULL if it has none.
const char *machine_setup_given_address(arena_t *arena, const topology_vars_t *vars);
// ERR_CONFLICT: there is a topology that a person wrote.
err_t machine_setup_check(const topology_vars_t *vars, why_t *why) MUST_USE;
// Removes the files in CONFIG; those that a person wrote stay.
err_t machine_setup_remove(const topology_vars_t *vars, why_t *why) MUST_USE;
