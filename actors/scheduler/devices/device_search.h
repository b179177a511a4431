// device_search - the state of one search for devices. Private to the device_alloc files.
#pragma once
#include "actors/scheduler/devices/device_alloc.h"

// A device that the node has access to.
typedef struct {
    const device_t *device;
    quantity_t *counters; // what is left of its pool's counters
    quantity_t *left;     // of each of its capacities
    device_state_t state; // by other claims
    size_t picks;         // by this search, without admin access
} device_offer_t;

// A request, or one of its alternatives.
typedef struct {
    const char *name; // "gpu", "gpu/small"
    const char *class_name;
    const Resource__DeviceClass *class;
    Resource__DeviceSelector **selectors;
    Resource__DeviceToleration **tolerations;
    size_t selectors_len, tolerations_len;
    const Resource__CapacityRequirements *capacity;
    bool is_all, is_admin;
    int64_t count;
    device_offer_t **offers; // those that could serve it
    size_t offers_len;
} device_option_t;

typedef struct {
    size_t claim;
    device_option_t *options;
    size_t options_len;
    const device_option_t *chosen;
} device_ask_t;

typedef struct {
    device_offer_t *offer;
    const device_ask_t *ask;
} device_pick_t;

typedef struct {
    arena_t *arena;
    const device_view_t *view;
    const Core__Node *node;
    const Resource__DeviceClaim *const *claims;
    device_offer_t *offers;
    device_ask_t *asks;
    device_pick_t *picks; // in the order of the asks
    size_t offers_len, asks_len, picks_len;
    const device_pool_t *unusable; // an incomplete or invalid pool of the node; NULL: none
    const char *error;             // of the first selector that failed; NULL: none
    int64_t steps;                 // left for the search
} device_search_t;

// Returns what the option takes of the device's capacity number `i`, rounded up by its policy.
// Returns false if the policy allows no such amount.
bool device_share(const device_option_t *option, const device_t *device, size_t i,
                  quantity_t *ret_amount);
// Returns the allocation of one claim from the picks.
Resource__AllocationResult *device_result(const device_search_t *search, size_t claim);
