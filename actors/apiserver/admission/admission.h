// admission - what the cluster adds to objects, and what it refuses, between defaults and storage.
#pragma once
#include "actors/apiserver/decision/decide.h"

// A plugin, by the name that Kubernetes gives it. Each function sees the change (decide.h) and goes
// on (true), refuses, or calls others first. NULL: it has nothing to do there.
struct admission_plugin {
    const char *name;              // NULL ends an array of them
    bool (*mutate)(deciding_t *d); // one after the other: each sees what those before it changed
    bool (*validate)(deciding_t *d);
    bool is_off;  // by default
    bool repeats; // `mutate` runs again if a policy or a webhook has changed the object
};
extern const admission_plugin_t admission_plugins[];
bool admission_is_enabled(const deciding_t *d, const admission_plugin_t *p);
// Runs the plugins that repeat. If they change the object, `d->obj` becomes a copy.
bool admission_mutate_again(deciding_t *d);
// Sets the bit of each named plugin, by its index. ERR_INVALID names those that may be disabled.
err_t admission_disable(const char *const *names, size_t len, uint64_t *ret_bits,
                        why_t *why) MUST_USE;
// Adds the bits of plugins that are off by default. A bit reverses the default of its plugin.
err_t admission_enable(const char *const *names, size_t len, uint64_t *ret_bits,
                       why_t *why) MUST_USE;

// ---- plugins of classes (admission_classes.c) ---------------------------------------------------
bool set_storage_class(deciding_t *d);
bool set_ingress_class(deciding_t *d);
bool check_claim_resize(deciding_t *d);
