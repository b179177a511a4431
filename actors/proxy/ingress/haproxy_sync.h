// haproxy_sync - brings the node's HAProxy to the wanted files and servers.
//
//     query ─► no answer ──────────► start ──┐
//       ▲      other servers ──────► commands, with the next query
//       │      another table ──────► the same, if the version is the wanted one
//       │      another version ────► reload ─┤
//       └────────────────────────────────────┘
//
// It asks HAProxy for its state before each change, so it remembers nothing that a kill could lose.
#pragma once
#include "actors/proxy/ingress/haproxy_process.h"
#include "actors/proxy/ingress/haproxy_socket.h"
#include "runtime/actor/child.h"

enum { HAPROXY_SYNC_TAGS = 3 };

typedef struct {
    const ingress_plan_t *plan;
    const haproxy_servers_t *servers;
    const haproxy_files_t *files;
} haproxy_wanted_t;

typedef struct {
    const char *folder;           // borrowed
    const own_ports_t *own_ports; // borrowed
    uint64_t tag;
    haproxy_socket_t socket;
    child_t starter;
    port_wait_t ports;
    bool is_due, is_pausing, has_answer, asks_table;
    bool awaits_reload;      // the pause between two reloads keeps an outdated process in service
    pid_t pid, replaced_pid; // 0: none
    int pid_fd;
    uint64_t commands_hash; // of the last ones sent; 0: none
    int64_t reload_allowed_ms;
    unsigned failures, timeouts; // in a row
    // A failure for the owner to report, which clears the reason.
    const char *problem_reason;
    why_t problem;
} haproxy_sync_t;

void haproxy_sync_init(haproxy_sync_t *s, const char *folder, const own_ports_t *own_ports,
                       uint64_t first_tag);
void haproxy_sync_done(haproxy_sync_t *s, actor_t *me); // HAProxy keeps running
void haproxy_sync_on_fd(haproxy_sync_t *s, actor_t *me, int fd);
void haproxy_sync_on_timer(haproxy_sync_t *s, actor_t *me, uint64_t tag);

// The owner sets `is_due` when the wanted state changes, and calls the step while it has work.
bool haproxy_sync_has_work(const haproxy_sync_t *s);
void haproxy_sync_step(haproxy_sync_t *s, actor_t *me, const haproxy_wanted_t *wanted);
// Returns false while a running HAProxy may send requests to servers that are not wanted.
bool haproxy_sync_has_servers(const haproxy_sync_t *s);
// The cause of the last failure is removed: the next attempt does not wait.
void haproxy_sync_retry_now(haproxy_sync_t *s);
