// cluster_status - what `troupe status` shows: the leader, the missing members, how many members
// may still fail, and what to do next. Pure.
#pragma once
#include "cli/troupe/view/copies_status.h"
#include "cli/troupe/view/member_links.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/text.h"
#include "troupe/actor.pb-c.h"
#include "troupe/machines.pb-c.h"
#include "troupe/store.pb-c.h"

enum { STATUS_LOST_MS = 3 * 1000, STATUS_BEHIND_ENTRIES = 1000 };

#define STATUS_OLD_FRONT_CA                                                                       \
    "The keyring was lost during the last rotation of the CA, so other API servers still accept " \
    "the gateway's old CA. Replace it: sudo troupe rotate ca"

typedef struct {
    int64_t now_wall_ms;
    const Store__StatusReply *store;      // of the leader, or of the member here if none leads
    const ProtobufCMessage *const *nodes; // Core__Node
    size_t nodes_len;
    const ProtobufCMessage *const *machines; // Machines__Machine; none where keys are made by hand
    size_t machines_len;
    const char *const *api_ports; // for each of store->peers, or NULL; an element NULL: not known
    const Actor__Faults *faults;
    const Actor__ActorInfos *actors; // NULL: not known
    const char *api_problem;         // why nodes and faults are not known; NULL: they are
    member_links_t links;            // between all members
    const char *lost_members;        // the folder of machines lacks members of the store; or NULL
    const char *serving_master;  // another one that has a leader while this one has none; or NULL
    const char *lone_master;     // a voter that serves its API without a link to the leader
    const char *timeouts;        // the cluster's setting in words; NULL: it has none
    const char *backup;          // this master's last backup in words; NULL: it makes none
    const char *volumes;         // which of them are in a backup; NULL: there are none
    const char *volume_failures; // lines
    copies_status_t copies;
    const char *backup_failure;    // why the last attempt failed; NULL: it did not
    const char *confinement;       // lines; NULL: none
    const char *manifest_problems; // lines; NULL: none
    const char *ending_ca;         // a warning; NULL: none
    const char *file_problem;      // a lost file or disk of this machine; NULL: none
    const char *key_problem;       // lost key files, and masters that differ; NULL: none
    const char *open_rotations;    // lines; NULL: none
    bool is_importing;             // `troupe import --finish` is still due
} cluster_status_t;

// Returns NULL if the node is missing or not Ready.
const Core__Node *status_ready_node(const ProtobufCMessage *const *nodes, size_t len,
                                    const char *name);
bool status_misses_voter(const Store__StatusReply *store, const Store__PeerStatus *p);
// How many voters may fail before the store accepts no more changes; those that are missing now
// have failed already.
size_t status_may_fail(const Store__StatusReply *store);
// Returns why no master should be stopped now; NULL: one may be.
const char *status_why_not_stop(arena_t *arena, const cluster_status_t *status);
// Adds a table of the nodes' versions. Returns false if all have the same.
bool status_versions(arena_t *arena, const cluster_status_t *status, text_t *out);
void cluster_status(const cluster_status_t *status, text_t *out);
