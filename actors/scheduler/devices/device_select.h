// device_select - evaluates the CEL selectors of classes and requests for devices, each once. Pure.
#pragma once
#include "actors/scheduler/devices/device_pools.h"

enum { DEVICE_SELECTOR_STEPS_MAX = 1000 * 1000 }; // of one expression for one device

// The results so far. Zeroed, it is empty. Empty it when the devices' index is destroyed.
typedef struct {
    arena_t arena;
    map_t by_text;
} device_matches_t;
void device_matches_done(device_matches_t *matches);

typedef enum { DEVICE_MATCH_NO, DEVICE_MATCH_YES, DEVICE_MATCH_ERROR } device_match_t;
// Subtracts its work from *steps. For an error, *ret_why is "selector #0: CEL runtime error: …",
// in the arena.
device_match_t device_select(device_matches_t *matches, const device_t *device,
                             Resource__DeviceSelector *const *selectors, size_t len, int64_t *steps,
                             arena_t *arena, const char **ret_why);
// Returns the attribute "DOMAIN/NAME", or NULL. A device may leave out the domain of its driver.
const Resource__DeviceAttribute *device_attribute(const device_t *device, const char *name);
