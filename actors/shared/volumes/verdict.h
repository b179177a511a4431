// verdict - says which copy of a replicated volume is current. Pure.
//
// It is one annotation of the PersistentVolume, and changes only by compare-and-swap. The rules are
// in docs/dev/storage.md. In short: only the primary may confirm a write that the second copy
// lacks, and only after its own write has cleared `is_whole`. The second copy may become the
// primary only while `is_whole` is set, and its write clears it.
#pragma once
#include "runtime/api/helpers/volumes.h"

#define ANNOTATION_VERDICT       "troupe.io/copies"
// Names a pod of the claim that cannot run on the node of the second copy.
#define ANNOTATION_BOUND_POD     "troupe.io/no-failover-for"
// The Secret with which the two nodes authenticate each other has this prefix and the volume's
// name.
#define VERDICT_SECRET_NAMESPACE "kube-system"
#define VERDICT_SECRET_PREFIX    "replicated-"
#define VERDICT_SECRET_KEY       "secret"

enum {
    VERDICT_FIRST_PORT = 23000,
    VERDICT_PORTS = 1000,
    // A restore raises the store's revision by at least this much.
    VERDICT_STALE_REVISIONS = 2 * 1000 * 1000,
};

typedef enum {
    COPY_NEW,    // its node makes it
    COPY_CHOSEN, // its node takes the file that it has
    COPY_STOPPED,
    COPY_SYNCING, // the second copy is no usable file system yet
    COPY_READY,   // the second copy is one, though perhaps outdated
    COPY_SERVING, // the primary is mounted
    COPY_FAILED,  // its disk has lost writes
} copy_state_t;

// The problems of a copy that decisions depend on.
typedef enum {
    COPY_REASON_NONE,          // it has no problem, or another one
    COPY_REASON_DISK_HANGS,    // its node may be unable to end its pods
    COPY_REASON_FILES_MISSING, // only a person can bring the copy back
    COPY_REASON_SYNC_BREAKS,   // of the primary; the second copy's node is the likely cause
    COPY_REASON_GONE_BACK,     // its disk is an older image
} copy_reason_t;

// No text is NULL, except for `waits_for`.
typedef struct {
    const char *node; // "": there is no such copy
    int64_t id;       // another one means that the node's present data do not count
    // The node reports the rest.
    copy_state_t state;
    copy_reason_t reason; // of `problem`
    const char *address, *problem;
    const char *waits_for; // why the node does not take its next step, if no other field says it
    bool is_tunnelled;     // the address is that of its WireGuard device
    bool can_compare;      // its release compares copies. An earlier one drops this with each write
    int64_t bytes, term;
    int64_t stamp;             // from its record. A disk with an earlier one has gone back
    bool is_heard;             // since the doubt began
    const char *leader, *peer; // from its record, during a doubt
} volume_copy_t;

typedef enum {
    HANDOVER_NONE,
    HANDOVER_GENTLE, // the second copy takes over when the primary has stopped
    HANDOVER_URGENT, // at once
} handover_t;

typedef struct {
    int64_t epoch; // grows with each write, and stays near the store's revision
    int64_t term;  // the epoch of the last promotion or change of the copies
    int64_t port;  // 0: none yet
    volume_copy_t primary, second;
    const char *former;   // keeps an outdated copy until the volume is whole again; NULL: no node
    bool is_whole;        // the second copy has every confirmed write
    bool is_doubted;      // the store may have gone back; the nodes' records decide
    bool is_moving;       // a person wants the pods on the node of the second copy
    bool is_primary_away; // the primary's node is not Ready
    bool is_second_away;  // it is whole, but Troupe does not run on that copy's node to take over
    // The primary's disk has failed during a sync, and a person has chosen it. Another sync would
    // read the same blocks, so none begins until the next choice.
    bool is_alone;
    // The volume was whole until the second copy lost power, and the primary has not written the
    // verdict since.
    bool has_second_lost_power;
    handover_t handover;
    int64_t percent;         // the progress of a sync; -1: none runs
    int64_t compared_wall_s; // when a comparison last found the copies equal; 0: one is due
    int64_t comparison;      // the epoch in which the running one began; 0: none. Needs `is_whole`
    int64_t different_bytes; // that one has found. The copies stay apart until a person chooses
} verdict_t;

volume_copy_t volume_copy_new(const char *node, int64_t id, copy_state_t state);
// Sets the reason, and its sentence as the problem.
void volume_copy_set_reason(volume_copy_t *copy, copy_reason_t reason);
// `revision` is the latest one of the store that the writer knows.
verdict_t verdict_new(const char *node, copy_state_t state, int64_t revision);
// Returns `old` with the epoch of the next write.
verdict_t verdict_next(const verdict_t *old, int64_t revision);
// These change the result of verdict_next.
void verdict_begin_term(verdict_t *next); // the second copy counts as outdated
void verdict_begin_doubt(verdict_t *next);
void verdict_set_second(verdict_t *next, const char *node);
void verdict_choose(verdict_t *next, const char *node); // its data replace all others
void verdict_request_comparison(verdict_t *next);       // a running one does not count

// Returns false if the volume is not replicated, or if its verdict cannot be read.
bool verdict_of(arena_t *arena, const Core__PersistentVolume *volume, verdict_t *ret) MUST_USE;
bool verdict_parse(arena_t *arena, const char *text, verdict_t *ret) MUST_USE;
const char *verdict_print(arena_t *arena, const verdict_t *verdict);
// Returns a merge patch. Its writer must name the revision of the volume that it has read.
const char *verdict_patch(arena_t *arena, const verdict_t *next);
// Returns false if they differ in more than the epoch.
bool verdict_is_same(const verdict_t *a, const verdict_t *b);

// Returns NULL if the node has no copy.
const volume_copy_t *verdict_copy_on(const verdict_t *verdict, const char *node);
// Returns true if the second copy is a complete file system, though perhaps an outdated one.
bool verdict_has_usable_second(const verdict_t *verdict);
// Returns true if the primary's disk has failed while the second copy was incomplete.
bool verdict_has_failed_in_sync(const verdict_t *verdict);
bool verdict_can_compare(const verdict_t *verdict); // both nodes do
// During a doubt, returns a node that has had a copy by the nodes' records, and that the verdict
// lacks. NULL: they name none.
const char *verdict_find_third(const verdict_t *verdict);
// Returns true if a restore may have brought it back.
bool verdict_is_stale(const verdict_t *verdict, int64_t revision);
// Returns why the store must not take this change, or NULL. `node` is the writer; NULL: no node.
const char *verdict_refusal(const verdict_t *old, const verdict_t *next, const char *node,
                            int64_t revision);
