// process - one operating-system process full of actors: dispatchers (threads), the bus between
// them, the links to other processes, the directory of who is where, the root supervisor.
//
// main() builds one from a topology, waits for a signal, and stops it:
//
//     process_t *p;
//     process_new(&options, &p, &why);
//     process_add_dispatcher(p, "control");
//     process_spawn(p, "control", &apiserver_actor, "m1", &apiserver_args, &why);   // waits for
//     start process_listen(p, "ipc:///run/troupe/m1.sock", …);  process_connect(p, "m2", "tcp://…",
//     …); … process_stop(p);  process_destroy(&p);
//
// main blocks SIGINT and SIGTERM before process_new, and alone waits for them.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/actor/timeouts.h"

typedef struct process process_t;

typedef struct {
    const char *name; // unique in the cluster: "m1/control", "node-1"
    const char *host; // shown by `get actors`
    // May `principal` speak as `address` ("kubelet/node-1")? NULL: "part" as any, "admin" as cli/…
    // and admin/…, all others as none. Called on the link's thread.
    bool (*may_speak_as)(void *arg, const char *principal, const char *address);
    void *may_speak_as_arg;
    // Where a listening socket names this folder as `allowed_keys_dir`: the machines that may
    // connect. Borrowed; NULL: none.
    struct machine_folder *machines;
    const struct twin_policy *twin; // for its links (runtime/link/twin.h); may be NULL
    size_t trace_hops_max; // size of the trace ring; 0: 16384
    // How often this process has been started again, and why the last time: its actors show it.
    uint32_t restarts;
    const char *last_reason; // NULL: never
    // A word for the process above this one (child_status.h); NULL: there is none.
    void (*tell_parent)(void *arg, const char *word, const char *sentence);
    void *tell_parent_arg;
    // May an actor of this process move to `to`? The name of that process into `arena`, whether it
    // has a parent of its own (far), or an error and why. And may one come from afar, as
    // `principal` (NULL: this machine's administrator) asks? Called on the thread of
    // system/PROCESS; see moves.h for what the parent is told. NULL: nobody may.
    err_t (*may_move)(void *arg, arena_t *arena, const char *address, const char *to,
                      const char **ret_process, bool *ret_far, why_t *why);
    err_t (*may_take)(void *arg, const char *address, const char *principal, why_t *why);
    // Who is at home in this process and was given to one of another parent. NULL: nobody.
    void (*each_away)(void *arg, arena_t *arena,
                      void (*each)(void *of, const char *address, const char *process), void *of);
    void *may_move_arg;
} process_options_t;

err_t process_new(const process_options_t *options, process_t **ret_process, why_t *why) MUST_USE;
err_t process_add_dispatcher(process_t *p, const char *dispatcher, why_t *why) MUST_USE;

// Spawn under the root supervisor; returns after its start has said how it went.
err_t process_spawn(process_t *p, const char *dispatcher, const actor_def_t *def, const char *name,
                    const void *args, const restart_policy_t *policy, why_t *why) MUST_USE;

bool process_runs(process_t *p, const char *address); // under its root supervisor
// For good. Nothing happens where it does not run.
void process_retire(process_t *p, const char *address, const char *reason);

typedef struct {
    const char *endpoint;         // ipc://PATH or tcp://ADDR:PORT
    mode_t socket_mode;           // ipc: 0600, or 0660 with group
    const char *socket_group;     // ipc: group that owns the socket; NULL: none
    const char *principal;        // ipc: what peers of this socket are taken for ("part", "admin")
    const char *key_file;         // tcp: our CURVE certificate (secret); NULL: tcp is refused
    const char *allowed_keys_dir; // tcp: one public certificate per allowed peer; its file name
                                  // without .cert is the principal
    // Where the link runs; NULL: on one of all such links. On the dispatcher of the actor that most
    // messages are for it saves a thread's wake-up each way, and stands still when that one does.
    const char *dispatcher;
    bool has_heartbeats; // ipc: a peer that is stopped is dropped, as over tcp
    bool is_for_parts;   // ipc: this process is the hub of those that connect (link.h)
    const char *peer;    // ipc: the only name that a peer may have; NULL: any
    gid_t peer_gid;      // ipc with mode 0600: this group may connect, too; 0: none
} listen_options_t;
err_t process_listen(process_t *p, const listen_options_t *options, why_t *why) MUST_USE;

typedef struct {
    const char *peer; // its process name; "": whoever answers there
    const char *endpoint;
    const char *key_file;        // tcp: our certificate
    const char *server_key_file; // tcp: its public certificate …
    const char *server_key;      // … or the key itself, Z85; `peer` is its principal then
    const char *dispatcher;      // as of listen_options_t
    bool has_heartbeats;         // the same
    bool is_hub;                 // ipc: this process is a part of the peer (link.h)
    const char *label;           // tells links to one endpoint apart; NULL: the endpoint
} connect_options_t;
err_t process_connect(process_t *p, const connect_options_t *options, why_t *why) MUST_USE;
void process_disconnect(process_t *p, const char *label); // for good

link_cluster_t *process_cluster(process_t *p); // borrowed

// Changes the setting, and lets each actor settle. TCP links whose timeout changes connect anew.
void process_set_timeouts(process_t *p, const timeouts_t *timeouts, int64_t leader_allowance_ms);

// Is a ready instance of this role known, here or at a peer? From any thread.
bool process_reaches(const process_t *p, const char *role);
bool process_knows_ready(const process_t *p, const char *address); // the same of one actor
uint64_t process_incarnation(const process_t *p); // that of its actor system/NAME

// The process ends itself (an actor used up its restarts, …): becomes readable; then ask why.
int process_exit_fd(const process_t *p);
const char *process_exit_reason(const process_t *p);
// The watchdog's look, from any thread: the role of an actor (one that may block is none) whose
// handler or settle has not returned for `hang_ms`; NULL: all is well.
const char *process_hung(const process_t *p, int64_t hang_ms);
// Lets actors announce a clean stop (prepare_stop of actor_def_t), for wait_ms at most.
void process_prepare_stop(process_t *p, int64_t wait_ms);
void process_stop(process_t *p); // stops all actors, reverse order of start
void process_destroy(process_t **p);
