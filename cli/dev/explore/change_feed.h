// change_feed - adds the objects of the store, and then each change of them, to a run's record.
#pragma once
#include "actors/shared/command/client.h"
#include "cli/dev/explore/run_record.h"
#include "runtime/api/scheme.h"
#include "runtime/base/map.h"

typedef struct {
    client_t *client;
    object_ignores_t ignores;
    run_record_t *run;
    size_t ending_pods;  // the number of pods that are being deleted now
    size_t held_objects; // the number of objects whose deletion waits for a finalizer
    int64_t revision;    // The last change that has come has this revision.
    // Private.
    map_t last; // key -> object_facts_t: a write that leaves these equal is no change
    client_stream_t *stream;
    const scheme_t *scheme;
} change_feed_t;

// Set the first three members before, and call change_feed_close also after an error.
err_t change_feed_open(change_feed_t *feed, why_t *why) MUST_USE;
// Waits for changes, and adds all that have come.
err_t change_feed_read(change_feed_t *feed, int64_t wait_ms, why_t *why) MUST_USE;
void change_feed_close(change_feed_t *feed);
