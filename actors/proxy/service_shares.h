// service_shares - keeps the list of Services that get no rules, because their namespace exceeds
// its share. A part of the proxy actor.
//
// A Service that is set aside is in the list, too. Such a Service is closed:
// no rule translates its addresses or node ports.
#pragma once
#include "actors/proxy/share_events.h"
#include "runtime/client/informer.h"

typedef struct {
    share_events_t events;
    map_t left_out;     // keys of Services
    bool is_dirty;      // the owner sets it when a Service or a slice has changed
    bool uses_nftables; // in the last division
} service_shares_t;

typedef struct {
    informer_t *services, *slices; // index 0 of the slices is index_by_service_name
    bool uses_nftables;
    // Is called for each Service that is left out from now on, or no longer.
    void (*changed)(void *arg, const char *key);
    void *arg;
} service_shares_input_t;

// Uses SHARE_EVENTS_TAGS tags from `first_tag`.
void service_shares_start(service_shares_t *self, const char *node, uint64_t first_tag);
void service_shares_stop(service_shares_t *self); // also without a start
void service_shares_settle(service_shares_t *self, actor_t *me,
                           const service_shares_input_t *input);
// Returns those of `services` that get rules, in the arena.
records_t service_shares_served(const service_shares_t *self, arena_t *arena, records_t services);
// Returns the sum of service_costs_weigh for all Services.
uint64_t service_shares_weigh(informer_t *services, informer_t *slices);
