// closed_master - the files of a master whose ports for machines are closed.
//
// `troupe up` starts such a master on a new data folder, with the topology @all-in-one-master. It
// has a Machine object, like the master of `troupe init`. But its files are in the data folder,
// since the configuration folder may be read-only, or may serve several clusters:
//
//     DATA/closed-master/keys/NODE.cert*      its key pair
//     DATA/closed-master/machines/NODE.cert   its folder of machines
//
// No other machine has the key, so a start replaces what is missing or damaged. machine_ports.h
// opens the ports.
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "runtime/io/machine_file.h"

#define CLOSED_MASTER_FOLDER "closed-master"
// Begins the second line of the topology.yaml that has opened the ports; the data folder follows.
#define CLOSED_MASTER_OPENED \
    "# `troupe up` has made this cluster, so `troupe reset` keeps its data: "

// Returns whether `troupe up` starts a closed master instead of @all-in-one: the data folder is
// new, or has served one. A node whose name no Machine may have is none.
bool closed_master_is_wanted(const topology_vars_t *vars);
// Returns whether the last start on the data folder was that of a closed master.
bool closed_master_is_last(const topology_vars_t *vars);
// Returns the folder of machines: that of the closed master if this is one, else CONFIG/machines.
const char *closed_master_choose_machines(arena_t *arena, const topology_vars_t *vars);

// Writes the files for a start. Hold the data folder's lock.
err_t closed_master_prepare(const topology_vars_t *vars, why_t *why) MUST_USE;
// Gives the Machine the key of these files, which may be newer. Does nothing on other machines.
err_t closed_master_register(client_t *client, arena_t *arena, const topology_vars_t *vars,
                             why_t *why) MUST_USE;

// Copies the timeouts and the key of a closed master into the configuration folder, and returns the
// public key there. A key in that folder stays. If neither folder has one, a pair is created.
err_t closed_master_hand_over(const topology_vars_t *vars, char ret_public[static MACHINE_KEY_SIZE],
                              why_t *why) MUST_USE;
void closed_master_remove(const topology_vars_t *vars);
// Returns the data folder of the closed master that CONFIG/topology.yaml has opened. NULL: the file
// is missing, or has another origin.
const char *closed_master_opened_data(arena_t *arena, const topology_vars_t *vars);
