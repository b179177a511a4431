// eras - keeps machines with different histories of one cluster apart.
//
// A master whose disk is set back keeps the cluster's id, and uses terms and revisions a second
// time. So each leader of the store begins an *era*, which has a random id. A *mark* is an era and
// a revision. Each Hello has the sender's mark, and a link refuses a peer of another history:
//
//     era        a          b              c
//     history    ├──────────┼──────────────┼────────►      mark (b, 70) is in it
//     set back   ├──────────┼─────┼───────────►            but not in this one
//     revision   1          40    60  d    90
//
//     this process            its mark                refuses
//     has a store member      that of its data        a mark that is not in its history
//     is a worker             the latest it has seen  a master whose data are older
//     is a witness            the same                nothing; the masters check its mark
//
// A worker gives its mark up when all its masters lead or follow in one era that lacks it. A
// master that is set back begins a new era, so an era that returns has run all the time. Then one
// of the two masters is a clone: the worker goes back, and stays.
// One per process; any thread may call.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/check.h"
#include "troupe/store.pb-c.h"
#include <stddef.h>
#include <stdint.h>

#define ERAS_KEY "/troupe/eras"
enum { ERAS_MAX = 128 }; // a mark from before these counts as a part of the history

typedef struct {
    uint64_t era; // 0: no era has begun
    int64_t revision;
    bool is_own;     // the sender has these data; else it has only seen the mark
    bool is_current; // its leader has begun this era, so no later one exists
    bool is_alone;   // it is the only voter
} era_mark_t;

typedef struct {
    uint64_t ids[ERAS_MAX]; // the oldest first
    int64_t starts[ERAS_MAX];
    size_t len;
} era_list_t;

// Reads the value of ERAS_KEY, and returns the term of its last era. After a restore or a recovery
// it names the former cluster, and the list is empty. `kv` may be NULL. Pure.
uint64_t era_list_parse(arena_t *arena, const Store__KeyValue *kv, uint64_t cluster_id,
                        era_list_t *ret_list);
// Returns true if `other` cannot be in the history that has these eras and ends at `own`. Pure.
bool era_list_excludes(const era_list_t *list, era_mark_t own, era_mark_t other);

typedef struct eras eras_t;
eras_t *eras_new(void) MUST_USE;
void eras_destroy(eras_t **eras);

typedef enum {
    ERAS_OFF,     // the cluster has no folder of machines
    ERAS_MASTER,  // it has a mark only while its store has data
    ERAS_WITNESS, // this and the next take the marks of masters
    ERAS_WORKER,
} eras_role_t;
// `masters` is the number of masters that this machine knows.
void eras_set_role(eras_t *e, eras_role_t role, size_t masters);
eras_role_t eras_role(eras_t *e);

// Sets the mark of this process. `list` NULL: the eras stay as they are.
void eras_set_own(eras_t *e, era_mark_t mark, const era_list_t *list);
era_mark_t eras_mark(eras_t *e);
// Grows when the linked peers must be checked again.
uint64_t eras_version(eras_t *e);

// Returns true if this process has data, and the peer has another history. An only voter stays
// linked to other members: it stops when it receives a message of their leader.
bool eras_excludes(eras_t *e, era_mark_t peer);
// Returns true if a worker must not follow this master yet. `is_refused`: the master has excluded
// the worker.
bool eras_awaits(eras_t *e, const char *master, era_mark_t mark, bool is_refused, int64_t now_ms);
// Lets a worker or a witness take the later mark of a linked master.
void eras_learn(eras_t *e, era_mark_t mark);
