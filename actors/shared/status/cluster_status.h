// cluster_status - holds what was read of a cluster, and finds its problems. Pure.
//
//     troupe status, troupe metrics ─┐                      member_problems ─┐
//                                    ├─► cluster_status_t ─► node_problems ───┼─► problems_t
//     troupectl ui ──────────────────┘                      volume problems ─┘
#pragma once
#include "actors/shared/problems/problem.h"
#include "actors/shared/status/backup_policy_status.h"
#include "actors/shared/status/backup_summary.h"
#include "actors/shared/status/copies_status.h"
#include "actors/shared/status/covered_volumes.h"
#include "actors/shared/status/member_links.h"
#include "actors/shared/status/operations_status.h"
#include "k8s/core_v1.pb-c.h"
#include "troupe/actor.pb-c.h"
#include "troupe/machines.pb-c.h"

enum { STATUS_LOST_MS = 3 * 1000, STATUS_BEHIND_ENTRIES = 1000 };

// Names of sources in problems with the id SourceUnreadable.
#define STATUS_SOURCE_ACTORS "actors"
#define STATUS_SOURCE_NODES  "nodes"

// What was not read is NULL or empty.
typedef struct {
    int64_t now_wall_ms;
    const Store__StatusReply *store;      // of the leader, or of the member here if none leads
    member_links_t links;                 // between all members
    const ProtobufCMessage *const *nodes; // Core__Node
    size_t nodes_len;
    const ProtobufCMessage *const *machines; // Machines__Machine; none where keys are made by hand
    size_t machines_len;
    ProtobufCMessage *const *pods;
    size_t pods_len;
    covered_volumes_t volumes;
    backup_summary_t repository;            // only for this master's backupLocation
    const Operations__BackupPolicy *policy; // NULL: there is none
    copies_status_t copies;
    open_operations_t operations;
    const char *const *api_ports; // for each of store->peers; an element NULL: not known
    const Actor__Faults *faults;
    const Actor__ActorInfos *actors;
    const char *api_problem;    // why no object is known; NULL: the API server answers
    const char *lost_members;   // the folder of machines lacks members of the store
    const char *serving_master; // another one that has a leader while this one has none
    const char *lone_master;    // a voter that serves its API without a link to the leader
    const char *timeouts;       // the cluster's setting in words
    const char **allowances;    // the timeouts that have grown, in words
    size_t allowances_len;
    const char *backup;       // this master's last backup in words; NULL: it makes none
    const char *backup_place; // volume_coverage_place of this master's backupLocation
    const char *reader;       // the master whose own reports are in `own`
    const char *command;      // describes a command that runs detached on that master
    bool is_importing;        // `troupe import --finish` is still due
    bool backup_lacks_copies; // the last backup has failed only because of copies or their catalog
    problems_t own;           // what the reader has found: sources that it cannot read, and files
} cluster_status_t;

// Appends all problems. A failure that several sources report stands once.
void status_find_problems(const cluster_status_t *status, problems_t *out);

// Returns NULL if the node is missing or not Ready.
const Core__Node *status_ready_node(const ProtobufCMessage *const *nodes, size_t len,
                                    const char *name);
// Returns true for a node that was imported, and has not joined yet.
bool status_awaits_node(const cluster_status_t *status, const Core__Node *node);
// Returns the answer of the witness, or NULL.
const Store__StatusReply *status_witness(const cluster_status_t *status);
// Adds a table of the versions of the nodes and the witness. Returns false if all have the same, or
// during an import.
bool status_versions(arena_t *arena, const cluster_status_t *status, text_t *out);

static inline bool status_member_votes(const Store__PeerStatus *p) {
    return !streq(p->role, "learner");
}
bool status_member_is_up(const Store__StatusReply *store, const Store__PeerStatus *p);
// Returns true if that other member waits for its repair. `member` NULL: any.
bool status_member_is_damaged(const cluster_status_t *status, const char *member);
// Returns the name of a linked member that has lost its data, or NULL.
const char *status_empty_member(const cluster_status_t *status);
size_t status_count_voters(const Store__StatusReply *store, bool only_up);
// Returns how many voters may fail before the store accepts no more changes. Those that are missing
// now have failed already.
size_t status_may_fail(const Store__StatusReply *store);
// Returns the name of a master whose API server runs but serves nothing, or NULL. So does one that
// lacks a key of Secrets.
const char *status_idle_api_server(const cluster_status_t *status);
// Returns why no master should be stopped now; NULL: one may be.
const char *status_why_not_stop(arena_t *arena, const cluster_status_t *status);
