// tunnel_programs - runs `wg` and `nft` for the tunnel, one child process at a time.
//
//     wg show ─► wg syncconf, if the device differs ─► wg show ─► nft, if the table differs ─► idle
//
// The private key of WireGuard is kept only in the kernel's device. A new device gets a new key.
#pragma once
#include "actors/proxy/overlay/wireguard.h"
#include "runtime/actor/child.h"

typedef enum {
    TUNNEL_STEP_IDLE,
    TUNNEL_STEP_SHOW,
    TUNNEL_STEP_CONFIGURE,
    TUNNEL_STEP_SHOW_AGAIN,
    TUNNEL_STEP_RULES,
} tunnel_step_t;

typedef struct {
    child_t child;
    tunnel_step_t step;
    arena_t arena;           // of the last run
    const char *wish;        // a text of all that the last run was for; NULL: none has begun
    wireguard_peers_t peers; // wanted
    const char *rules;       // to be written in this run; NULL: nothing
    char *written_rules;     // owned; NULL: not known
    // Results of the last run. They are valid while the step is idle.
    const char *public_key;              // NULL: none
    const wireguard_peer_t *unconnected; // NULL: none
    const char *wg_error, *nft_error;    // NULL: none
} tunnel_programs_t;

void tunnel_programs_init(tunnel_programs_t *self, uint64_t timer_tag);
void tunnel_programs_done(tunnel_programs_t *self, actor_t *me);
// Begins a run if the plan differs from that of the last one, or `is_due`. The step must be idle.
// `device_index` is that of the plan's device; 0: it does not exist.
void tunnel_programs_run(tunnel_programs_t *self, actor_t *me, const tunnel_plan_t *plan,
                         unsigned device_index, const char *pod_ranges, bool is_due);
// Returns true if the descriptor is this module's.
bool tunnel_programs_on_fd(tunnel_programs_t *self, actor_t *me, int fd);
