// import_edit - changes the objects that move so that they work in Troupe, and notes what will be
// different. Pure.
#pragma once
#include "actors/machine/import/import_objects.h"

typedef struct {
    bool balances;          // Troupe takes over the Services of type LoadBalancer
    bool refuses_anonymous; // the source answers no request without credentials
    const char *k3s_data;   // the folder that k3s' uninstall script deletes; NULL: it is no k3s
    const char *time_zone;  // the zone of the source's schedules; "": UTC, or not known
    // Returns a chart of k3s' own in base64, or NULL. `name` has no slash.
    const char *(*find_chart)(void *arg, const char *name);
    void *arg;
} import_edit_input_t;

// Call it after import_omit.
void import_edit(import_objects_t *all, const import_edit_input_t *input);
