// link_cluster - which cluster this process belongs to, and which peers belong to another one.
//
// `troupe store recover` and `snapshot restore` begin a new cluster. Members of the old one may
// still run, with the same names, keys and addresses: without this check both clusters would share
// workers and give different answers. So each Hello names the sender's cluster, and a link refuses
// a peer of another one.
//
// A process learns its cluster from the best source that it has:
//
//     own       it holds a store member's log (the disk actor calls link_cluster_own)
//     machine   a process of this machine that knows it from `own` or `machine` itself
//     peers     such a process of another machine; forgotten when the last such peer is gone
//
// A better source overrules: peers of the old id are dropped then. A process that knows its cluster
// from `peers` alone tells the id, but no other process adopts it from there: two workers cannot
// keep a cluster's id alive that has no store any more. A peer that names no cluster is accepted:
// it has not been told yet.
//
// One per process; any thread may call.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/eras/eras.h"
#include <stdint.h>

typedef struct link_cluster link_cluster_t;

typedef struct {
    uint64_t id; // 0: not known
    bool firm;   // from a store of the claiming machine: others may adopt it
} link_claim_t;

link_cluster_t *link_cluster_new(void) MUST_USE;
void link_cluster_destroy(link_cluster_t **cluster);
eras_t *link_cluster_eras(link_cluster_t *c); // borrowed

void link_cluster_own(link_cluster_t *c, uint64_t id);
link_claim_t link_cluster_claim(link_cluster_t *c); // for our Hello
uint64_t link_cluster_version(link_cluster_t *c);   // grows when the id is replaced by another

// Does a peer with this claim belong to our cluster? `is_local`: it is a process of this machine.
bool link_cluster_accepts(link_cluster_t *c, link_claim_t claim, bool is_local);
// As accepts; if true, the peer counts as a source until link_cluster_leave with the same
// arguments.
bool link_cluster_join(link_cluster_t *c, link_claim_t claim, bool is_local);
void link_cluster_leave(link_cluster_t *c, link_claim_t claim, bool is_local);

// ---- the cluster's identity ---------------------------------------------------------------------
// A restore or a recovery changes the id above, but not the UID of the namespace kube-system. A
// worker's kubelet sets that UID, and all informers of the process then follow no other cluster.
typedef struct {
    char text[64];
} link_cluster_uid_t;
void link_cluster_set_uid(link_cluster_t *c, const char *uid);
// Returns "" if none is set, or if this machine has a store: then that one decides.
link_cluster_uid_t link_cluster_uid(link_cluster_t *c);

// ---- refused peers, for the store's status ------------------------------------------------------
enum { LINK_FOREIGN_MS = 10 * 1000 }; // a refused peer tries again several times within this
// In the place of an id: the link is up, but the API server refuses the worker for its UID.
#define LINK_FOREIGN_WORKER  UINT64_MAX
// In the place of an id: the peer has another history of this cluster.
#define LINK_FOREIGN_HISTORY (UINT64_MAX - 1)
void link_cluster_note_foreign(link_cluster_t *c, const char *process, uint64_t id, int64_t now_ms);
// Forgets the refusal of a process that is linked now.
void link_cluster_note_linked(link_cluster_t *c, const char *process);
typedef struct {
    const char *process; // the arena's
    uint64_t id;
} link_foreign_t;
// Peers of other clusters that were refused within LINK_FOREIGN_MS.
size_t link_cluster_foreign(link_cluster_t *c, int64_t now_ms, arena_t *arena,
                            link_foreign_t **ret_foreign);

// ---- store members, so that a cluster can give way to its successor -----------------------------
enum { LINK_MEMBER_NAME_BYTES = 256, LINK_REPLACES_MAX = 16 };
typedef struct {
    char name[LINK_MEMBER_NAME_BYTES]; // empty: none, or it has no data yet
    uint64_t cluster;
    uint64_t replaces[LINK_REPLACES_MAX]; // its cluster was recovered or restored in their place
    size_t replaces_len;
} link_member_t;

// Cuts a name or a list that is too long.
link_member_t link_member_from(const char *name, uint64_t cluster, const uint64_t *replaces,
                               size_t replaces_len);
bool link_member_replaces(const link_member_t *member, uint64_t cluster);

// Sets and returns the member whose log this process holds. Each Hello names it.
void link_cluster_set_member(link_cluster_t *c, const link_member_t *own);
link_member_t link_cluster_member(link_cluster_t *c);
// Keeps the newest refused member for the store, unless our cluster replaces that member's.
void link_cluster_note_member(link_cluster_t *c, const link_member_t *refused);
// Returns that member once. Takes no lock if there is none.
bool link_cluster_take_member(link_cluster_t *c, link_member_t *ret_refused);
