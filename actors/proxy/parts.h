// parts - starts the proxy's children for network features when the first object needs them.
//
// A part is an actor ROLE/NODE with the proxy's arguments and the proxy's rights. It follows the
// settings itself. Once started it stays, and removes its state from the machine when its feature
// is turned off or its last object is deleted.
#pragma once
#include "actors/proxy/proxy_actor.h"
#include "actors/shared/network/network_follow.h"

typedef struct {
    const actor_def_t *actor;
    bool (*is_on)(const network_settings_t *settings);
    const kind_t *kind; // the first object of this kind starts it; NULL: the setting alone does
    // Returns true if an earlier run has left state on the machine; may be NULL.
    bool (*has_leftovers)(const proxy_args_t *args);
    // Returns true if one of the load balancers needs it, too; may be NULL.
    bool (*serves)(records_t balancers);
} proxy_part_t;

enum { PROXY_PARTS_MAX = 4 };
typedef struct {
    informers_t triggers;
    informer_t *trigger_of[PROXY_PARTS_MAX];
    bool is_started[PROXY_PARTS_MAX];
    bool has_checked_leftovers;
} proxy_parts_t;

// Starts the parts that have leftovers, at the first call. It needs no master.
void proxy_parts_resume(proxy_parts_t *parts, actor_t *me, const proxy_args_t *args);
// Uses PROXY_PARTS_MAX tags from `first_tag`. The caller passes messages and timers to `triggers`.
void proxy_parts_settle(proxy_parts_t *parts, actor_t *me, const proxy_args_t *args,
                        const network_settings_t *settings, records_t balancers,
                        uint64_t first_tag);
