// haproxy_process - finds, prepares and ends the HAProxy processes of one folder.
//
// HAProxy runs as a daemon, so it outlives Troupe. Its processes are found by the configuration
// file on their command line. After a reload the older ones finish their connections.
#pragma once
#include "actors/proxy/ingress/haproxy_config.h"
#include "actors/proxy/ingress/port_wait.h"
#include "actors/proxy/own_ports.h"
#include "runtime/base/why.h"
#include <sys/types.h>

#define INGRESS_FOLDER "ingress" // in the run folder

typedef struct {
    pid_t pid;
    unsigned long long started; // in ticks since the boot
} haproxy_process_t;
typedef VEC(haproxy_process_t) haproxy_processes_t;

haproxy_processes_t haproxy_process_find(const char *folder); // *returned*; oldest first
// Sends nothing if the process has exited, also if another one has its pid.
void haproxy_process_signal(const char *folder, haproxy_process_t one, int signal);
// Returns the place of the process with the fewest connections. Among equals it is the last one,
// because a connection that has lasted longer is more likely a stream.
size_t haproxy_process_find_least_used(const haproxy_process_t *all, size_t len);
// Ends all processes and deletes the folder.
void haproxy_process_remove(const char *folder);

bool haproxy_process_has_ipv6(void);
// Removes an HAProxy that has outlived a change of the settings, and has one of these ports.
void haproxy_process_free_ports(const char *folder, const own_ports_t *own);
// Fails with the next step if another program listens on port 80 or 443, or will, or did so a
// short time ago (port_wait.h).
err_t haproxy_process_check_ports(const char *folder, const own_ports_t *own, port_wait_t *wait,
                                  int64_t now_ms, why_t *why) MUST_USE;
bool haproxy_process_is_port_used(int port); // by any program
// Returns the ports on which only these processes listen, as the keys of a map. Their sockets
// decide, because the files may already be those of the next process. *returned*
imap_t haproxy_process_find_ports(const char *folder);
bool haproxy_process_are_ports_marked(const own_ports_t *own, bool is_web); // port 80 or 443
void haproxy_process_mark_ports(const own_ports_t *own, bool is_web);
void haproxy_process_unmark_ports(const own_ports_t *own);
// The ports that HAProxy has for Gateways, each between spaces. The proxy opens only these at an
// announced address. They are in a file, because HAProxy outlives both actors.
const char *haproxy_process_noted_ports(arena_t *arena, const char *folder);
bool haproxy_process_note_ports(arena_t *arena, const char *folder, const char *text); // true: new
err_t haproxy_process_make_folder(const char *folder, why_t *why) MUST_USE;
err_t haproxy_process_write_files(const char *folder, const haproxy_files_t *files,
                                  why_t *why) MUST_USE;
// Writes a configuration with these `bind` lines, and returns the command that only checks it.
// HAProxy reports up to 50 wrong lines. Returns NULL if the file cannot be written.
const char *const *haproxy_process_prepare_trial(arena_t *arena, const char *folder,
                                                 const char *lines);
// Returns the command that starts HAProxy; it exits when HAProxy listens. A reload takes the
// sockets over from the running process, which then stops accepting.
const char *const *haproxy_process_command(arena_t *arena, const char *folder, pid_t running);
// Returns the id of the account "haproxy", or HAPROXY_OWN_ID if the machine lacks it.
unsigned haproxy_process_find_uid(void);
// Deletes the listeners' sockets and files that only earlier processes use. `version` is that of
// the process that has taken over; it does nothing if the files have another one.
void haproxy_process_remove_unused(const char *folder, const char *version);
