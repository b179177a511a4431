// iptables_sync - brings the iptables of one address family to the chains of a view. A part of the
// proxy actor.
//
//     start ─► probe the backend ─► save (what is there) ─► restore all ─► idle ⇄ restore a change
//                                     ▲──────────── failed, or not intact at a check ─────┘
#pragma once
#include "actors/proxy/proxy_actor.h"
#include "actors/proxy/rule_program.h"
#include "actors/proxy/rules.h"

enum { IPTABLES_SYNC_TAGS = RULE_PROGRAM_TAGS + 1 };

typedef enum {
    IPTABLES_UNUSED,
    IPTABLES_IDLE,
    IPTABLES_FAILED,
    IPTABLES_PROBE, // from here on a program runs
    IPTABLES_PROBE_LEGACY,
    IPTABLES_SAVE,
    IPTABLES_RESTORE,
    IPTABLES_CHECK,
    IPTABLES_GUARD, // checks the chain KUBE-FIREWALL, which stays after a removal
    IPTABLES_CLEAN, // removes our rules from the other backend
    IPTABLES_HINT,  // creates the chain KUBE-IPTABLES-HINT
} iptables_phase_t;

typedef struct {
    tables_fake_t *fake;
    bool is_ipv6;
    const char *run_dir;
    uint64_t fake_tag;
    rule_program_t program;
    iptables_phase_t phase;
    const char *backend;               // "legacy" or "nft"; NULL: not chosen yet
    arena_t applied_arena, next_arena; // memory of the two
    chains_t applied, next;            // what the kernel has; what the running restore brings
    text_t saved;                      // the last iptables-save
    text_t other_cleanup;              // input that removes our rules from the other backend
    bool has_rules;                    // the kernel has some, even if they are out of date
    bool has_written;                  // since the start or the last removal
    bool is_removed;                   // since the last iptables-save
    bool has_hint_failed;              // the kernel may lack the table mangle
} iptables_sync_t;

// `args->backend` must be valid. Uses IPTABLES_SYNC_TAGS tags from `first_tag`.
void iptables_sync_start(iptables_sync_t *self, actor_t *me, const proxy_args_t *args, bool is_ipv6,
                         uint64_t first_tag);
void iptables_sync_stop(iptables_sync_t *self, actor_t *me); // also without a start
// Both return true if the descriptor or the timer is this module's.
bool iptables_sync_on_fd(iptables_sync_t *self, actor_t *me, int fd);
bool iptables_sync_on_timer(iptables_sync_t *self, actor_t *me, uint64_t tag);

static inline bool iptables_sync_is_busy(const iptables_sync_t *self) {
    return self->phase >= IPTABLES_PROBE;
}
static inline bool iptables_sync_needs_all(const iptables_sync_t *self) {
    return self->phase == IPTABLES_IDLE && !self->applied.len && !self->is_removed;
}
// These three do nothing unless the phase is idle. The first two may only read the present rules,
// and then leave iptables_sync_needs_all true.
// Removes the proxy's chains, but not those of kube-proxy. Returns true if there are some.
bool iptables_sync_remove(iptables_sync_t *self, actor_t *me);
void iptables_sync_write(iptables_sync_t *self, actor_t *me, const proxy_view_t *view);
void iptables_sync_check(iptables_sync_t *self, actor_t *me);
