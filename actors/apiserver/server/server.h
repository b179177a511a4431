// server - the state that the modules of the API server share, and the services that all of them
// may use. State that only one module uses is in its own file (module.h). Private.
#pragma once
#include "actors/apiserver/cache/revision_ages.h"
#include "actors/apiserver/cache/watchers.h"
#include "actors/apiserver/decision/request.h"
#include "actors/apiserver/server/args.h"
#include "actors/apiserver/server/encryption.h"
#include "actors/apiserver/server/gates.h"
#include "actors/apiserver/server/jobs.h"
#include "actors/apiserver/server/modules.h"
#include "actors/shared/store_keys/keys.h"
#include "runtime/base/log.h"
#include "runtime/client/api_client.h"

enum {
    STORE_TIMEOUT_MS = 5 * 1000,  // of one transaction or read
    JOB_TIMEOUT_MS = 30 * 1000,   // of a request that brings no deadline
    ANSWER_AHEAD_MS = 250,        // the refusal of a late request comes before its client gives up
    CACHE_WAIT_MAX_MS = 3 * 1000, // for the cache to reach a revision, then 504
    PROGRESS_AGAIN_MS = 300,      // of that wait, then the store is asked again how far it is
    RETRY_MS = 25,                // before the store is asked again: a leader is found soon
    FEED_RETRY_MAX_MS = 200,
    FEED_PAGE = 300,           // objects per page while loading: one page per round
    SLICE_REQUESTS = 64,       // decisions per round, ≈ 40 µs each
    SLICE_STEPS = 1000 * 1000, // budget steps per round and thread; then no decision begins
    SLICE_OBJECTS = 400,       // objects unpacked per round by lists and watches, ≈ 5 µs each
    LIST_REPLY_MAX_BYTES = 4 << 20,
    RELAYS_MAX = 1024,
};

// ---- the state ----------------------------------------------------------------------------------
struct server {
    modules_t modules;
    apiserver_args_t args;
    alloc_ranges_t ranges;
    const scheme_t *scheme; // all kinds; one reference
    uint64_t switched_plugins; // admission plugins, as in world_t
    rights_t rights;
    rbac_index_t rbac; // the objects behind them
    node_uses_t nodes; // what kubelets may read
    encryption_t encryption;
    size_t copied_bytes; // of deleted objects, since deleted_upkeep.c has last listed them
    revision_ages_t ages;
    cache_t cache;
    allocs_t allocs;
    watchers_t watchers;
    // Own writes of custom objects that are not in the cache yet, and fit the schema of their kind:
    // revision -> the id of that kind.
    imap_t conforming;

    struct {
        uint64_t stream; // the store's watch; 0: none
        bool progress_asked;
        bool is_ready; // loaded and caught up: requests run
        bool is_stale; // the store is not reachable for some time: clients cannot watch
    } feed;

    imap_t jobs; // id -> job_t *
    uint64_t last_job;
    id_list_t runnable;
    id_list_t wait_revision; // for the next read of the store's revision
    id_list_t reading;       // for the one under way
    id_list_t wait_cache;
    gates_t gates; // by namespace: writes that change quotas or budgets
    bool is_reading, sweep_is_set;
    bool retry_is_set;  // the sweep comes soon, for those that wait to try again
    bool store_is_away; // a transaction failed, and none was answered since

    size_t first_objects_pending;
    bool first_objects_done, local_services_done; // false: the objects are checked again
    bool ca_map_done;                             // false: the published CAs are checked again
};

// ---- refusal.c: why the store does not answer ---------------------------------------------------
// Learns from a failed ask of the store. `is_repeated`: the caller retries it, one ask at a time.
void refusal_learn(actor_t *me, const module_failure_t *failure, bool is_repeated);
void refusal_over(actor_t *me);        // the store has answered
const char *refusal_text(actor_t *me); // "" while the store answers

// ---- present.c: what a request is decided on ----------------------------------------------------
present_t request_present(actor_t *me, const request_t *r);
world_t request_world(actor_t *me, const request_t *r);
bool world_was_searched(const world_t *world); // the decision rests on other cached objects
void world_set_arena(world_t *world, arena_t *arena); // for the objects that a decision looks up

// ---- decisions.c --------------------------------------------------------------------------------
typedef struct {
    request_t request;
    present_t present;
    world_t world; // from request_world
} decision_input_t;
typedef void decided_fn(actor_t *me, job_t *job, const decision_input_t *input,
                        decision_t *decision);
// Decides the request and calls `on_decided` in this round, unless the job ends before. If the
// round has no time left, the job runs again instead.
void decisions_add(actor_t *me, job_t *job, decision_input_t *input, decided_fn *on_decided);

// ---- turns.c: writes that also change a quota or a disruption budget, one a namespace -----------
bool turn_take(actor_t *me, const job_t *job, const char *ns); // false: the job runs again later
void turn_pass(actor_t *me, const job_t *job, const char *ns, int64_t wrote); // NULL: it had none

// ---- job_webhooks.c -----------------------------------------------------------------------------
// Sends the decision's calls. The job runs again when job->webhooks has all answers.
void job_ask_webhooks(actor_t *me, job_t *job, const decision_t *decision);

// ---- event_lease.c ------------------------------------------------------------------------------
const answer_t *event_lease_answer(actor_t *me, size_t *ret_len);  // NULL: none, or an old one
void event_lease_ask(actor_t *me, job_t *job, const call_t *call); // runs again when it is there

// ---- accounts.c: tokens of service accounts -----------------------------------------------------
const tokens_t *accounts_tokens(actor_t *me);
const char *accounts_ca(actor_t *me); // the cluster's certificate; NULL: none yet
void accounts_forget_keys(actor_t *me); // they are read again when they are needed
// A rights_authenticate_fn; `arg` is the actor.
Meta__Status *accounts_authenticate(void *arg, arena_t *arena, const char *token, identity_t *ret);
