// experiment - parses the targets and addresses of Experiments, for validation and for use. Pure.
#pragma once
#include "runtime/api/selector.h"
#include "runtime/format/url.h"
#include "troupe/experiments.pb-c.h"

// Begins a target "pods/NAMESPACE/PATTERN" or "pods/NAMESPACE/SELECTOR". "pod/" names actors.
#define EXPERIMENT_PODS       "pods/"

// The reasons of a strike.
#define EXPERIMENT_UNANSWERED "Unanswered" // its order has no answer yet
#define EXPERIMENT_CLEARED    "Cleared"    // its fault was removed before its end
#define EXPERIMENT_SHORTENED  "Shortened"  // its fault asks for more time than it can have

// The outcome of a pause that a probe has ended. It passes, with a warning.
#define EXPERIMENT_RESTARTED  "Restarted"

enum {
    EXPERIMENT_FOR_DEFAULT_MS = 5000, // A fault without `for` lasts so long.
    EXPERIMENT_STRIKES_MAX = 256,
};

// Returns when a fault strikes for the time `turn`, from 0; -1: it has no such strike. A repetition
// comes up to a quarter of its period late, as the seed says.
int64_t experiment_strike_ms(const Experiments__ExperimentSpec *spec, size_t fault, int64_t turn);
// Returns a message in the arena if the spec plans more than EXPERIMENT_STRIKES_MAX; else NULL.
const char *experiment_check_strikes(arena_t *arena, const Experiments__ExperimentSpec *spec);
bool experiment_has_demands(const Experiments__ExperimentCheck *check);

typedef struct {
    const char *ns, *pattern;
    const selector_t *selector; // NULL unless `pattern` has a "="
} experiment_pods_t;

typedef struct {
    experiment_pods_t first, second;
    bool is_link; // "FIRST:SECOND"
} experiment_target_t;

// ERR_BAD_REQUEST: it is no such target, or pods cannot have this action. In the arena.
err_t experiment_read_pods(arena_t *arena, const char *target, const char *action,
                           experiment_target_t *ret_target, why_t *why) MUST_USE;

typedef struct {
    url_t url; // always with a port
    bool has_tls;
    bool is_bare; // it has no scheme, so it asks only for any answer
} experiment_address_t;

// Reads "HOST:PORT", or a URL of HTTP or HTTPS. The host "localhost" becomes 127.0.0.1.
err_t experiment_read_address(arena_t *arena, const char *text, experiment_address_t *ret_address,
                              why_t *why) MUST_USE;

// Returns "10.0.0.1:80: 83.3 % available, longest gap 2.0 s" for each address, or says that there
// is none. It stands beside each verdict, which alone says little about the user's service.
const char *experiment_print_availability(arena_t *arena,
                                          const Experiments__ExperimentStatus *status);
// Returns a pod that was frozen or cut off although no request to any URL has failed, or NULL. Such
// a run cannot tell a service that copes from requests that never depended on that pod.
const char *experiment_find_unnoticed_pod(const Experiments__ExperimentStatus *status);
