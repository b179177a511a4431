// sim - actors in one thread on virtual time: hosts → processes → dispatchers → actors, seeded
// delivery, crash and restart, fault rules. Only drives; the checkers live with what they check.
//
// The same seed gives the same run: sim_trace_hash() covers every delivery (time, from, to, type,
// body), every crash and every timer.
#pragma once
#include "runtime/actor/envelope.h"
#include "runtime/actor/kit.h"
#include "troupe/survey.pb-c.h"

typedef struct sim sim_t;
sim_t *sim_new(uint64_t seed) MUST_USE;
void sim_destroy(sim_t **sim);

// Who hears of whose actors; NULL, as at first: every process of all actors. (Live, a worker has
// links to the masters alone, and those list of its actors only the ones it may run.)
typedef bool (*sim_hears_fn)(const char *process, const char *from_process, const char *address);
void sim_set_hears(sim_t *sim, sim_hears_fn hears); // before the first sim_spawn
// Latency of a message between two processes. Between two dispatchers of one it is what a thread
// needs to wake up, within a dispatcher none: the next round.
void sim_set_latency(sim_t *sim, int64_t low_us, int64_t high_us);
// Faults by address pattern; same shape as on the live bus.
void sim_set_fault(sim_t *sim, const Actor__FaultRule *rule);
void sim_clear_faults(sim_t *sim);
// A filter sees each message between two dispatchers when it arrives. It returns 0 to deliver it,
// SIM_DROP, or a later time in ms at which it is asked again. It must not change the simulation.
enum { SIM_DROP = -1 };
typedef int64_t (*sim_filter_fn)(void *arg, const envelope_t *env);
void sim_set_filter(sim_t *sim, sim_filter_fn filter, void *arg);

// Start an actor at `where` on a host: "PROCESS", or "PROCESS/DISPATCHER" ("main" if not said); all
// are made on first use. args are borrowed for the simulation's life. Started again by sim_restart
// with the same args.
err_t sim_spawn(sim_t *sim, const char *host, const char *where, const actor_def_t *def,
                const char *name, const void *args, why_t *why) MUST_USE;
void sim_kill(sim_t *sim, const char *address,
              const char *reason); // supervised: comes back by back-off
void sim_crash_process(
    sim_t *sim,
    const char *process); // all its actors at once, no stop()-side effects beyond freeing
void sim_restart_process(sim_t *sim, const char *process);
// A process whose actors died too often: live it would end, and its parent start it again. Here
// whoever drives does both. NULL: there is none.
const char *sim_gave_up(const sim_t *sim);
// A process whose actors find something to do at once, round after round, without an end: virtual
// time all but stands still. NULL: there is none.
const char *sim_livelocked(const sim_t *sim);
void sim_pause(sim_t *sim, const char *process, bool paused);
// One of the process' threads gets no time, the others go on. They are counted in order of birth.
size_t sim_dispatchers(const sim_t *sim, const char *process);
const char *sim_dispatcher(const sim_t *sim, const char *process, size_t i); // its name
void sim_starve(sim_t *sim, const char *process, size_t dispatcher, bool starved);
void sim_skew(sim_t *sim, const char *process, int64_t wall_offset_ms, double drift);
// Called when a process crashes: fake ports (files) drop what was not synced.
void sim_on_crash(sim_t *sim, const char *process, void (*crashed)(void *arg), void *arg);

int64_t sim_now_ms(const sim_t *sim);
rng_t *sim_rng(sim_t *sim); // for the scenario's own dice
bool sim_step(sim_t *sim);  // next event; false: nothing is left to happen
void sim_run_for(sim_t *sim, int64_t ms);
// Runs until done(arg) or the deadline; true: done.
bool sim_run_until(sim_t *sim, bool (*done)(void *arg), void *arg, int64_t timeout_ms);
// Returns how often the dispatchers of this process have begun a round after a pause.
uint64_t sim_wakeups(const sim_t *sim, const char *process);
uint64_t sim_trace_hash(const sim_t *sim);
void sim_trace_to(sim_t *sim, FILE *out); // the story, a line per delivery; NULL: off

// These only read: they change neither the run nor its hash.
int64_t sim_wall_ms(const sim_t *sim); // of a process without skew
actor_t *sim_actor(const sim_t *sim, const char *address); // NULL: it does not run
void sim_keep_traces(sim_t *sim);      // from now on, for the flows of sim_survey
// Calls `each` with the report of each process, in the arena. The first one that runs has the
// faults of the bus.
void sim_survey(sim_t *sim, arena_t *arena, bool with_flows,
                void (*each)(void *arg, Survey__Report *report), void *arg);

// A hand in the simulation: send as "test/NAME" and collect what comes back.
void sim_tell(sim_t *sim, const char *from, const char *to, const ProtobufCMessage *body);
// Ask and run until the outcome; the answer is unpacked into `arena`.
err_t sim_ask(sim_t *sim, const char *from, const char *to, const ProtobufCMessage *body,
              int64_t timeout_ms, arena_t *arena, const ProtobufCMessageDescriptor *reply_type,
              void **ret_reply, why_t *why);
