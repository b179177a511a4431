// run - one experiment under way: what the shell keeps of it. Private to the chaos actor.
#pragma once
#include "actors/chaos/availability.h"
#include "actors/chaos/crowd.h"
#include "actors/shared/chaos/pod_holdings.h"
#include "actors/shared/chaos/pod_strikes.h"
#include "actors/shared/chaos/url_monitor.h"
#include "runtime/client/api_client.h"

enum {
    RUN_ERRORS_MAX = 16,
    RUN_HITS_MAX = 4096, // the status lists them
    RUN_STEADY_WITHIN_MS = 1500, // an answer this old is still one
};
// What a strike's record says until its order is answered; if that never is, a successor finds it.
#define HIT_OPEN "its outcome is unknown"

typedef enum { RUN_PREPARE, RUN_FAULTS, RUN_RECOVER, RUN_OVER } run_phase_t;

// verdict.h says which of these pass. Every path that records nothing fails the run.
typedef enum {
    HIT_UNKNOWN,   // nothing has confirmed it
    HIT_MADE,      // its order was answered, or its effect was seen
    HIT_RESTARTED, // a pause that has ended early, because a probe has restarted the container
    HIT_CUT_SHORT, // it was made, and has ended before its time
    HIT_NO_TARGET, // that was gone when the order came. It passes if its fault has made another hit
    HIT_NOT_MADE,
} hit_outcome_t;

// One fault on one component.
typedef struct {
    size_t number;                // This is the place of its strike in the schedule, from 1.
    char *name, *action, *target; // owned
    char *process;                // owned; that was given the order; NULL: all were
    char *watched;                // owned; the address whose death and return tell; NULL: none
    char *message;                // owned; what went wrong setting it; NULL: nothing
    char *early_end;              // owned; how it has ended with a pod; NULL: it has not
    const char *holdings;         // A pod's lasting fault needs these (pod_holdings.h); the arena's.
    blob_t *order;                // owned; its strike's Inject, until sent; NULL: another has it.
                                  // For a pod it holds its PodExec, or for a kill its UID and a NUL.
    uint64_t stream;              // This stream carries the order for a pod.
    int64_t at_ms, for_ms;        // after the start; how long it lasts
    int64_t set_ms, end_ms;       // on the actor's clock
    int64_t detected_ms, recovered_ms; // after it was set (lasting: ended); -1: not yet
    hit_outcome_t outcome;
    int64_t confirm_ms;                // until then the run waits for its outcome
    int64_t unlisted_ms;               // since when the list of faults lacks it; 0: it does not
    bool lasts, is_of_bus;             // see faults.h
    bool is_resumed;                   // a predecessor has made it
    bool is_open;                      // its order is not answered yet
    bool is_down, is_unready;          // its watched address; its node, or its pod's owner
    bool is_of_machine, has_boot;      // stop, power-off or unplug; one of the first two
    bool has_old_status;               // a pod of its node still shows a container from before
    char *node;                        // owned; the one node that it is on; NULL: none, or several
    char *leader;                      // owned; an actor that led its role when it was hit; or NULL
    uint64_t epoch;                    // … and with which epoch
    char *owner_uid;                   // owned; it names the pod's owner; NULL: none is followed
    char *owner_key;                   // owned; NULL: that owner is not of the group apps
    int64_t owner_pods;                // the sound pods that it had before
} hit_t;

typedef struct {
    char *source, *message; // owned
    int64_t count;
} run_error_t;

// What is known of one check of the type HTTP.
typedef struct {
    url_monitor_t monitor; // `ip` NULL: the check has another type
    availability_t sum;
    int64_t error_ms; // when its last error was counted
    // These are times of sending. Results come in that order, so all earlier requests have one.
    int64_t sent_ms, answered_ms; // the latest request with a result; with a good one. 0: none
    const char *closed;           // that of the latest result
    char *announcer;              // owned; see client_route_plan
    const char *redirect;         // why a demand cannot be measured here; the arena's; or NULL
} run_address_t;

typedef struct {
    Experiments__Experiment *spec; // as it was when it began; the arena's
    const char *id;                // its name, and its generation after the first; the arena's
    arena_t arena;
    schedule_t schedule;
    ledger_t ledger;
    crowd_t crowd;
    finding_t crowded; // the crowd's
    run_phase_t phase;
    int64_t began_ms, phase_ms, started_wall_ms;
    int64_t unrecovered_ms; // when the recovery was last seen to lack something
    size_t next; // strike
    VEC(hit_t) hits;
    size_t outcomes; // grows with each change of a hit's outcome
    size_t given; // so many of them were sent; the others are announced
    VEC(run_error_t) errors;
    int64_t errors_total;
    run_address_t *addresses; // one for each check; the arena's
    int64_t ended_wall_ms;
    const char *failed; // why, besides the ledger; the arena's; NULL: it has not
} run_t;

run_t *run_new(const Experiments__Experiment *experiment) MUST_USE;
void run_destroy(run_t **run);
// Goes on with what a predecessor wrote down: what was broken stays broken, what was struck is not
// struck again, and what came due since is said to be unmade. Needs began_ms.
void run_resume(run_t *r, const Experiments__ExperimentStatus *was, int64_t now_ms);
// Fills the rule of the strike with this index. It lasts until the end of the duration at most.
// False: its action is no fault.
bool run_rule(const run_t *r, arena_t *arena, size_t strike, Actor__FaultRule *ret_rule);
// Adds a hit for the next strike. `rule` says what is done to the target; NULL: nothing can be.
hit_t *run_announce(run_t *r, const Actor__FaultRule *rule, const char *target, int64_t now_ms);
// Records the leader and the node that a lasting fault hits, which show its effect.
void hit_find_signs(hit_t *hit, const Actor__ActorInfos *actors);
void run_set(run_t *r, hit_t *hit, int64_t now_ms); // Starts the hit's time.
void run_drop_announced(run_t *r);
// The order of the strike that begins with this hit was answered; or it failed, and why.
void run_answered(run_t *r, size_t first, const char *lost);
// … but this process has not done its part: those hits were none.
void run_refused(run_t *r, size_t first, const char *process, err_t err, const char *why);
// Records the outcome of the order for one pod. `why` is NULL if it was made.
void run_ended_for_pod(run_t *r, size_t hit, hit_outcome_t outcome, const char *why, int64_t now_ms);
void run_pod_deleted(run_t *r, const char *key); // confirms a kill whose answer is lost
// Ends a fault that is on, because a pod has lost what the fault needs.
void run_lost_holding(run_t *r, hit_t *hit, const holding_loss_t *loss, int64_t now_ms);
// Takes the faults that are on. They confirm hits, and one that two lists in a row lack has ended.
void run_faults_listed(run_t *r, const Actor__Faults *on, int64_t asked_ms, int64_t now_ms);
// Returns true while a hit has not had its time, or may still be confirmed.
bool run_is_striking(const run_t *r, int64_t now_ms);

// What is seen of those who were hit:
//
//     hit                  missed when             back when
//     killed               its end is heard        it is heard of again
//     a process, paused    it is not heard         its time is over, it is there, all is steady
//     a node or kubelet    its Node is not Ready   the fault is over, it is Ready, all is steady
//     a machine            the same                also its kubelet and its pods have reported
//     a pod                (never)                 the fault is over, its owner has its pods again
//     who leads a role     another leads           the fault is over, all is steady
//     all others           (never)                 the same
//
// That all is steady, and a list that shows a process, must be from after the fault's end.
void run_heard(run_t *r, const char *address, bool is_there, int64_t now_ms);
void run_listed(run_t *r, const Actor__ActorInfos *actors, int64_t asked_ms, int64_t now_ms);
void run_node(run_t *r, const char *node, bool is_ready, int64_t now_ms); // it has changed
void run_cleared(run_t *r, int64_t now_ms);
void run_steady(run_t *r, int64_t as_of_ms, int64_t now_ms);
void run_error(run_t *r, const char *source, const char *message);
void run_requested(run_t *r, size_t check, const url_result_t *result);
// Returns false if the address of this check does not answer, by its results so far.
bool run_is_answering(const run_t *r, size_t check);
// Returns NULL for a hit that went as the spec says.
const char *run_describe_hit(const run_t *r, const hit_t *hit, arena_t *arena);
bool hit_was_made(const hit_t *hit);
void run_fail(run_t *r, const char *message); // the first reason stays
bool run_has_healed(const run_t *r, const char **ret_who);
// The first invariant that is broken, as "NAME: how", in the arena; NULL: all hold.
const char *run_broken(const run_t *r, arena_t *arena);
size_t run_breaks(const run_t *r); // grows with each invariant that is found broken
// Its status as it stands, in `arena`.
Experiments__ExperimentStatus *run_status(const run_t *r, arena_t *arena);
