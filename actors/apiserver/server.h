// server - the API server's state, and what the files of its shell do for each other. Private.
//
//     feed.c     the store's watch → cache, addresses held, watchers
//     jobs.c     requests under way; each type of job has a file of its own:
//                requests.c  records.c  lists.c  sweeps.c  watches.c  relays.c  revisions.c
//     leaders.c  elections
//     lives.c    which nodes report
#pragma once
#include "actors/apiserver/apiserver_actor.h"
#include "actors/apiserver/cluster/drains.h"
#include "actors/apiserver/cluster/elections.h"
#include "actors/apiserver/cluster/liveness.h"
#include "actors/apiserver/conversion_calls.h"
#include "actors/apiserver/gates.h"
#include "actors/apiserver/jobs.h"
#include "actors/apiserver/cache/keys.h"
#include "actors/apiserver/operator/lasting.h"
#include "actors/apiserver/operator/rounds.h"
#include "actors/apiserver/operator/traces.h"
#include "actors/apiserver/decision/request.h"
#include "actors/apiserver/cache/revision_ages.h"
#include "actors/apiserver/encryption.h"
#include "actors/apiserver/cache/watchers.h"
#include "runtime/base/log.h"
#include "runtime/client/api_client.h"

enum {
    STORE_TIMEOUT_MS = 5 * 1000,  // of one transaction or read
    JOB_TIMEOUT_MS = 30 * 1000,   // of a request that brings no deadline
    ANSWER_AHEAD_MS = 250,        // the refusal of a late request comes before its client gives up
    CACHE_WAIT_MAX_MS = 3 * 1000, // for the cache to reach a revision, then 504
    RETRY_MS = 25,                // before the store is asked again: a leader is found soon
    FEED_RETRY_MAX_MS = 200,
    FEED_PAGE = 300,     // objects per page while loading: one page per round
    SLICE_REQUESTS = 64, // decisions per round, ≈ 40 µs each
    SLICE_OBJECTS = 400, // objects unpacked per round by lists and watches, ≈ 5 µs each
    LIST_REPLY_MAX_BYTES = 4 << 20,
    RELAYS_MAX = 1024,
};

// Tags of asks, streams and timers. A job's own asks bear its id, which stays below all of these.
#define TAG_FEED_PAGE    (1ull << 56) // loading: a page of the store
#define TAG_FEED_WATCH   (2ull << 56)
#define TAG_FEED_RETRY   (3ull << 56) // timer
#define TAG_READ         (4ull << 56) // the store's revision
#define TAG_READ_RETRY   (5ull << 56) // timer
#define TAG_LEASE        (6ull << 56)
#define TAG_SWEEP        (7ull << 56)  // timer: deadlines
#define TAG_MARKS        (8ull << 56)  // timer: marks for idle watchers
#define TAG_ELECTION     (9ull << 56)  // timer, and swaps (| index of the role)
#define TAG_LISTENERS    (10ull << 56) // timer: node silence
#define TAG_RELAY        (11ull << 56) // | relay id
#define TAG_TRACE        (21ull << 56) // | trace work id
#define TAG_ROUND        (22ull << 56) // | round id
#define TAG_DRAIN        (20ull << 56) // timer: waits that must be answered
#define TAG_DEFINITIONS  (23ull << 56) // timer: what was written is in the cache by now
#define TAG_ACTORS       (13ull << 56) // | job id: ListActors
#define TAG_KILL         (14ull << 56) // | job id: KillActor
#define TAG_GOSSIP       (15ull << 56) // timer: tell other API servers which nodes reported
#define TAG_STORE_STATUS (16ull << 56)
#define TAG_USAGE        (17ull << 56) // | job id
#define TAG_WEBHOOK      (18ull << 56) // | job id << WEBHOOK_INDEX_BITS | number of the question
#define TAG_CONVERSION   (24ull << 56) // | id of the call
#define TAG_MEMBERS      (25ull << 56)
#define TAG_WAKE         (26ull << 56) // timer: watchers have rested
#define TAG_LIVES_CHECK  (27ull << 56) // a read, and the timer to repeat it
#define TAG_KIND(tag)    ((tag) & (0xffull << 56))
#define TAG_REST(tag)    ((tag) & ~(0xffull << 56))

typedef struct relay relay_t;

typedef struct {
    uint64_t stream;
    listener_t listener;
} listening_t;
typedef struct {
    caller_t *caller;
    char *role;
    uint64_t seen_epoch, incarnation;
    int64_t answer_by_ms;
} candidate_t;

// ---- the state ----------------------------------------------------------------------------------
struct server {
    apiserver_args_t args;
    alloc_ranges_t ranges;
    const scheme_t *scheme; // all kinds; one reference
    rights_t rights;
    rbac_index_t rbac; // the objects behind them
    node_uses_t nodes; // what kubelets may read
    struct {
        jwt_key_t *key; // NULL: none yet
        char *ca;       // the cluster's certificate
        bool is_told;   // … to the cluster
        bool is_missed;
        map_t verified;
    } tokens;
    encryption_t encryption;
    revision_ages_t ages;
    cache_t cache;
    allocs_t allocs;
    watchers_t watchers;

    struct {
        enum { FEED_STARTS, FEED_DEFINES, FEED_LOADS, FEED_WATCHES } phase;
        uint64_t stream; // 0: none
        int64_t target;  // loading is over when the cache is here
        int64_t load_revision;
        char *load_from; // next key to read
        int64_t backoff_ms;
        bool progress_asked;
        bool is_ready; // loaded and caught up: requests run
    } feed;

    imap_t jobs; // id -> job_t *
    uint64_t last_job;
    id_list_t runnable;
    id_list_t wait_revision; // for the next read of the store's revision
    id_list_t reading;       // for the one under way
    id_list_t wait_cache;
    gates_t gates; // by namespace: writes that change quotas or budgets
    bool is_reading, sweep_is_set;
    bool retry_is_set;       // the sweep comes soon, for those that wait to try again
    bool store_is_away;      // a transaction failed, and none was answered since
    char store_refusal[256]; // why the store answers nothing; "" while it does

    struct {
        int64_t id;
        int64_t granted_ms;
        bool is_asked;
        id_list_t waiting;
    } event_lease;
    size_t first_objects_pending, first_rights_pending;
    bool first_objects_done, first_rights_done, local_services_done, marks_are_set, wake_is_set;

    elections_t elections;
    VEC(candidate_t) candidates; // held answers
    liveness_t liveness;
    int64_t woke_ms; // this process had not run for a while until then; 0: never
    VEC(listening_t) listening;
    bool listeners_dirty;
    int64_t listeners_told_ms;
    VEC(char *) peers; // the other API servers, as of peers_at_ms
    int64_t peers_at_ms, gossiped_ms;
    bool gossip_is_set;

    struct {
        VEC(char *) groups; // whose definitions need a look
        size_t pending;     // writes under way
        bool is_resting;
    } definitions;

    conversion_calls_t conversions;
    drains_t drains;
    rounds_t rounds;
    lasting_t lasting;
    traces_t traces;

    imap_t relays; // id -> relay_t *
    uint64_t last_relay;
    imap_t member_asks; // ask id -> caller_t *
};

// ---- feed.c -------------------------------------------------------------------------------------
void feed_start(actor_t *me);
void feed_on_page(actor_t *me, const Store__RangeReply *page);
void feed_on_events(actor_t *me, const Store__WatchEvents *events);
void feed_on_lost(actor_t *me, err_t err, const char *why); // a page failed, or the stream ended
void feed_on_retry(actor_t *me);
void feed_ask_progress(actor_t *me);
void feed_stop(server_t *s);

// ---- refusal.c: why the store does not answer ---------------------------------------------------
// Of a failed question to the store; `why` as it came.
void refusal_learn(actor_t *me, uint64_t tag, err_t err, const char *why);
void refusal_on_status(actor_t *me, const Store__StatusReply *status);
void refusal_over(actor_t *me); // it answers

// ---- cluster/members.c: changes of the store's members ------------------------------------------
void members_on_wish(actor_t *me, const message_t *msg, const void *body);
void members_on_reply(actor_t *me, const message_t *msg, const void *body);
void members_on_failure(actor_t *me, uint64_t ask, err_t err, const char *why);
void members_stop(server_t *s);

// ---- usage.c ------------------------------------------------------------------------------------
void usage_on_answer(actor_t *me, uint64_t job, blob_t *usage); // NULL: that node does not answer

// ---- types of jobs, each in the file of its name ------------------------------------------------
extern const job_type_t request_job;    // reads and writes of one object
extern const job_type_t record_job;     // events, many in one transaction
extern const job_type_t list_job;       // lists, in slices
extern const job_type_t sweep_job;      // deletions of many
extern const job_type_t watch_job;      // streams of changes, until they begin
extern const job_type_t relay_job;      // logs and exec, until they begin
extern const job_type_t question_job;   // would logs or exec begin?
extern const job_type_t revision_job;   // how far is the store?
extern const job_type_t kinds_job;      // which kinds are there: definitions.c
extern const job_type_t components_job; // ComponentStatus: operator/components.c
extern const job_type_t actors_job;     // actors as objects: operator/actors.c
extern const job_type_t usage_job;      // what pods and nodes use

void record_open(actor_t *me, const message_t *msg, const Api__Record *record);
void list_open(actor_t *me, const message_t *msg, const Api__List *list);

// ---- requests.c ---------------------------------------------------------------------------------
enum { WEBHOOK_INDEX_BITS = 12 };
// `why` NULL: `answer` is a packed Webhook.Answer.
void requests_on_webhook(actor_t *me, uint64_t tag, blob_t *answer, const char *why);

// ---- present.c: what a request is decided on ----------------------------------------------------
present_t request_present(actor_t *me, const request_t *r);
world_t request_world(actor_t *me, const request_t *r);
bool world_was_searched(const world_t *world); // the decision rests on other cached objects

// ---- turns.c: writes that also change a quota or a disruption budget, one a namespace -----------
bool turn_take(actor_t *me, const job_t *job, const char *ns); // false: the job runs again later
void turn_pass(actor_t *me, const job_t *job, const char *ns, int64_t wrote); // NULL: it had none

// ---- event_lease.c ------------------------------------------------------------------------------
const answer_t *event_lease_answer(actor_t *me, size_t *ret_len);  // NULL: none, or an old one
void event_lease_ask(actor_t *me, job_t *job, const call_t *call); // runs again when it is there
void event_lease_on_reply(actor_t *me, const Store__LeaseReply *reply); // NULL: refused

// ---- first_objects.c ----------------------------------------------------------------------------
void first_objects(actor_t *me); // settle: namespaces, the kubernetes service
// Written as the API server itself, unless it is there.
void first_object(actor_t *me, const kind_t *k, ProtobufCMessage *obj);
void first_object_drop(actor_t *me, const kind_t *k, const char *name);
void local_services(actor_t *me); // local_services.c: after a change of kinds or of APIServices

// ---- accounts.c: tokens of service accounts -----------------------------------------------------
const tokens_t *accounts_tokens(actor_t *me);
// A rights_authenticate_fn; `arg` is the actor.
Meta__Status *accounts_authenticate(void *arg, arena_t *arena, const char *token, identity_t *ret);
void accounts_tell_ca(actor_t *me); // settle: in a ConfigMap of kube-system, once
void accounts_stop(server_t *s);

// ---- first_rights.c -----------------------------------------------------------------------------
// Writes an object as the API server itself.
void first_write(actor_t *me, const kind_t *k, const ProtobufCMessage *obj, bool exists,
                 job_told_fn told);
void first_rights(actor_t *me); // settle: the roles and bindings of every cluster, once

// ---- definitions.c: custom kinds ----------------------------------------------------------------
void definitions_reset(actor_t *me); // the store is read anew: none is known
// A CustomResourceDefinition as it is now; `value` of length 0: it is gone.
void definitions_learn(actor_t *me, bytes_t name, bytes_t value);
// An object is gone: its definition may have waited for that.
void definitions_on_removed(actor_t *me, const kind_t *k);
void definitions_set_scheme(actor_t *me, const scheme_t *scheme); // takes the reference
void definitions_look(actor_t *me);                               // settle
void definitions_stop(server_t *s);

// ---- watches.c ----------------------------------------------------------------------------------
void watch_open(actor_t *me, const message_t *msg, const Api__Watch *watch);
void watches_flush(actor_t *me); // settle: a slice
void watches_mark(actor_t *me);  // timer
void watches_wake(actor_t *me);
void watches_end_all(actor_t *me, err_t err, const char *why);
// Definitions have changed: watches of kinds that are served no more end.
void watches_set_scheme(actor_t *me, const scheme_t *scheme);

// ---- leaders.c ----------------------------------------------------------------------------------
void leaders_on_elect(actor_t *me, const message_t *msg, const Api__Elect *elect);
void leaders_on_renew(actor_t *me, const message_t *msg, const Api__Renew *renew);
void leaders_on_swap(actor_t *me, uint64_t role,
                     const Store__TxnReply *reply);           // NULL: unknown outcome
void leaders_on_key(actor_t *me, bytes_t key, bytes_t value); // told by the feed
void leaders_on_down(actor_t *me, const char *address);
void leaders_look(actor_t *me); // timer: candidates whose answer is due
void leaders_stop(server_t *s);
void look_for_peers(actor_t *me); // updates `peers`
void mind_absence(actor_t *me);   // call before a timeout is decided

// ---- lives.c ------------------------------------------------------------------------------------
void lives_on_alive(actor_t *me, const message_t *msg, const Api__NodeAlive *alive);
void lives_on_gossip(actor_t *me, const Api__NodeAges *ages); // from another API server
void lives_gossip(actor_t *me);                               // timer
void lives_open(actor_t *me, const message_t *msg, const Api__WatchNodeAges *open);
void lives_tell(actor_t *me); // settle, and timer
void lives_check(actor_t *me); // timer
void lives_on_check(actor_t *me, bool is_answered);
void lives_close(server_t *s, uint64_t stream);
void lives_forget(actor_t *me, bytes_t node); // the Node object is gone
void lives_stop(server_t *s);

// ---- connects.c ---------------------------------------------------------------------------------
// False: refused, or a webhook is asked; then the job runs again with its answer.
bool connect_is_admitted(actor_t *me, job_t *job, const ProtobufCMessage *body);

// ---- relays.c -----------------------------------------------------------------------------------
void relay_open(actor_t *me, const message_t *msg, const ProtobufCMessage *body);
void relay_on_chunk(actor_t *me, const message_t *msg); // from the kubelet
void relay_on_push(actor_t *me, const message_t *msg, const ProtobufCMessage *body);
void relay_on_end(actor_t *me, uint64_t relay, err_t err, const char *why, bytes_t status);
void relay_on_credit(actor_t *me, uint64_t stream);     // the client has room again
void relay_on_push_credit(actor_t *me, uint64_t relay); // the kubelet has
bool relay_close(actor_t *me, uint64_t stream); // the client is gone; false: no relay's stream
void relays_stop(server_t *s);
