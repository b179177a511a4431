// replacement - what `troupe join --replace` does beyond a join
// (actors/apiserver/http/routes/replacing.h).
//
//     begin ─► the master takes the key ─► set aside ─► the files of a join ─► forget ─► start
//           ─► finish
//
// Nothing on this machine is given up before the master has taken the key. Each step can be
// repeated. Volumes, images and the user's own configuration stay.
#pragma once
#include "actors/machine/setup/join_answer.h"
#include "runtime/net/https_client.h"

typedef struct {
    arena_t *arena;
    const topology_vars_t *vars;
    const https_client_t *master;
    const machine_entry_t *self;
    const char *backup, *before; // choose the copies of volumes; may be NULL
} replacement_t;

// Refuses a machine whose data belong to another node.
err_t replacement_check_name(const topology_vars_t *vars, why_t *why) MUST_USE;
// Checks the form of --backup and --before; each may be NULL. Only a master has the repository.
err_t replacement_check_choice(const char *backup, const char *before, why_t *why) MUST_USE;
// Sets the files that a join writes aside if they are no text.
err_t replacement_drop_damaged_files(const topology_vars_t *vars, why_t *why) MUST_USE;
// Sets the machine's pair of keys aside if it cannot be used.
err_t replacement_drop_damaged_key(const topology_vars_t *vars, why_t *why) MUST_USE;
// Refuses a machine that has lost a file with a protecting option (needed_files.h). No master has
// a copy of it.
err_t replacement_check_settings(const char *topology, const topology_vars_t *vars,
                                 why_t *why) MUST_USE;
// Stops Troupe here, and has the master take this machine's key. After a refusal Troupe runs as
// before. It asks the user if a disk of the last start is not mounted.
err_t replacement_begin(const replacement_t *r, join_answer_t *ret_answer, why_t *why) MUST_USE;
// Moves the store and the keys of a master aside. Its next start gets them from the cluster with
// this id, or from a successor of it.
err_t replacement_set_aside(const replacement_t *r, const char *cluster, why_t *why) MUST_USE;
// Removes what this machine has recorded about its former data. An empty one gets the mark of
// lost_paths.h.
err_t replacement_forget(const replacement_t *r, why_t *why) MUST_USE;
// Waits until a member votes. Has the cluster fetch the node's missing volumes, and prints each
// result.
err_t replacement_finish(const replacement_t *r, why_t *why) MUST_USE;
