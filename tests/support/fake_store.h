// fake_store - the store's face in memory, as an actor of role "store": for tests of whatever
// stands on it. One member, no raft, no disk; what it holds outlives the actor.
//
//     fake_store_t *store = fake_store_new();
//     sim_spawn(sim, "m1", "m1", &fake_store_actor, "m1", store, &why);
#pragma once
#include "runtime/actor/kit.h"

typedef struct fake_store fake_store_t;
extern const actor_def_t fake_store_actor; // args: the fake_store_t itself

fake_store_t *fake_store_new(void) MUST_USE;
void fake_store_destroy(fake_store_t **store);
int64_t fake_store_revision(const fake_store_t *store);
// The value at a key; NULL: none. *borrowed* until the next change. NUL-terminated.
const char *fake_store_value(const fake_store_t *store, const char *key);
// The same as bytes (with their length).
const blob_t *fake_store_blob(const fake_store_t *store, const char *key);
size_t fake_store_count(const fake_store_t *store, const char *prefix);
// Returns the key of the change with this number, or NULL after the last. A deletion has no value.
const char *fake_store_change(const fake_store_t *store, size_t number, const blob_t **ret_value);
// Everything up to `revision` is history no more.
void fake_store_compact(fake_store_t *store, int64_t revision);
// Forgets all changes after `revision`, and goes on from `next` without a history, as a restore
// does. Kill its actor and the API servers afterwards.
void fake_store_go_back(fake_store_t *store, int64_t revision, int64_t next);
// Behind everybody's back, as another client of the store would.
void fake_store_put(fake_store_t *store, const char *key, const char *value);
void fake_store_put_blob(fake_store_t *store, const char *key, const blob_t *value);
// The next n transactions are carried out and their answers lost.
void fake_store_lose_answers(fake_store_t *store, int n);
// The next one's is lost, and at once another client puts `value` at `key` (NULL: deletes it).
void fake_store_lose_and_change(fake_store_t *store, const char *key, const blob_t *value);
// After the next write another client writes `key` (borrowed) again. After the second it deletes it.
void fake_store_add_rival(fake_store_t *store, const char *key);
// The next transaction that would write comes late: carried out, unanswered, when it is let go.
void fake_store_keep_back(fake_store_t *store);
void fake_store_let_go(fake_store_t *store);
// From now on reads and writes are refused as by a member without a leader; NULL: no longer.
void fake_store_lose_leader(fake_store_t *store, const char *text); // borrowed
