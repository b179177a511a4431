// import_add_ons - recognises known add-ons among the objects, and says what they need in Troupe.
// Pure.
//
// docs/add-ons.md has the same add-ons and values; tests/tidy/add_ons.py compares the two.
#pragma once
#include "actors/machine/import/import_objects.h"

typedef enum { ADD_ON_UNTESTED, ADD_ON_READ, ADD_ON_RUN } import_add_on_test_t;

typedef struct {
    const char *name;
    // An object belongs to it by its kind and then its name or a part of its image, or else by its
    // file in k3s' folder of manifests. `kinds` NULL: Deployment and DaemonSet. A built-in add-on
    // has its names only in kube-system.
    const char *kinds, *names, *image, *files;
    import_verdict_t verdict;
    import_add_on_test_t test; // ADD_ON_READ: its source was compared with Troupe's
    const char *values;        // settings or chart values, separated by spaces; NULL: none
    const char *text;          // NULL: nothing else to say
    const char *variable;      // if its pods have this one, the values are set already
} import_add_on_t;

// Returns NULL for other objects.
const import_add_on_t *import_add_on_of(const import_object_t *o);
// Adds a note for each add-on that moves. Call it after import_omit.
void import_add_ons_note(import_objects_t *all);
