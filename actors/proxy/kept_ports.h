// kept_ports - keeps a port from load balancers while the machine's program that had it pauses.
//
// Otherwise the clients of sshd would reach a pod while sshd restarts, or starts late after a boot.
// The wait is as long as that of the ingress (port_wait.h). A file in the data folder has a line
// for each such port, so the wait outlasts a boot, and an administrator can end it.
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/text.h"

#define KEPT_PORTS_FILE "balancer-ports-taken"
// A program has a port once it has listened so long. HAProxy may be about to give it up.
constexpr int64_t KEPT_PORTS_AFTER_MS = 5000;

typedef struct {
    char *path;         // owned
    map_t ports, noted; // of the last pass and of the present one: name -> its state, owned
    bool has_file, has_changed;
} kept_ports_t;

void kept_ports_init(kept_ports_t *self, const char *data_dir, int64_t now_ms);
void kept_ports_done(kept_ports_t *self);
// Notes a port in the present pass. `name` is "ADDRESS PORT/PROTOCOL". Returns true if it is free,
// but still kept for its program.
bool kept_ports_note(kept_ports_t *self, const char *name, bool is_taken, int64_t now_ms);
// Forgets the ports that the pass has not noted, and writes the file.
void kept_ports_end_pass(kept_ports_t *self);
// Returns the names in the file, in the arena. NULL ends them.
const char **kept_ports_read(arena_t *arena, const char *data_dir);
