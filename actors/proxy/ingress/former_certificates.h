// former_certificates - keeps a certificate in use while the Secret that replaces it is on its way.
// Pure.
//
// A node sees that an Ingress or a listener names another Secret before it has a copy of that one.
// Without this module, clients would get the self-signed certificate meanwhile. A *slot* is the
// place that names a Secret: a host of an Ingress, or a reference of a listener.
#pragma once
#include "runtime/base/map.h"

enum { FORMER_CERTIFICATES_WAIT_S = 10 };

typedef struct {
    // The owner sets these. The function returns NULL if the node has a copy of the Secret.
    const char *(*secret_problem)(void *arg, const char *key);
    void *arg;

    map_t slots;     // owned
    bool is_waiting; // a former certificate is in use, so the owner must tick
} former_certificates_t;

// Returns the key of the Secret to use for a slot that names `key`, or NULL. It is borrowed until
// the next call.
const char *former_certificates_choose(former_certificates_t *self, const char *slot,
                                       const char *key);
// Forgets the slots that were not used since its last call. Call it after each plan.
void former_certificates_sweep(former_certificates_t *self);
// Counts a second. Returns true if a wait has ended, which needs a new plan.
bool former_certificates_tick(former_certificates_t *self);
void former_certificates_done(former_certificates_t *self); // it can be used again
