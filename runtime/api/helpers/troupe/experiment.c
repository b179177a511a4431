#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/base/hash.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"
#include "runtime/format/duration.h"
#include "runtime/format/number.h"
#include <math.h>
#include <strings.h>

static int64_t read_ms(const char *text) {
    int64_t nanos;
    return is_empty(text) || duration_parse(text, strlen(text), &nanos) ? 0 : nanos / 1000000;
}

int64_t experiment_strike_ms(const Experiments__ExperimentSpec *spec, size_t fault, int64_t turn) {
    const Experiments__ExperimentFault *f = spec->faults[fault];
    const int64_t every_ms = read_ms(f->every), facts[] = {spec->seed, (int64_t)fault, turn};
    if (turn && (is_empty(f->every) || every_ms < 0)) return -1;
    const uint64_t late_ms =
        turn ? hash_fnv64a(facts, sizeof facts) % (uint64_t)(every_ms / 4 + 1) : 0;
    const int64_t at_ms = read_ms(f->at) + turn * every_ms + (int64_t)late_ms;
    return at_ms < read_ms(spec->duration) ? at_ms : -1;
}

const char *experiment_check_strikes(arena_t *arena, const Experiments__ExperimentSpec *spec) {
    size_t strikes = 0;
    for (size_t i = 0; i < spec->n_faults; i++)
        for (int64_t turn = 0; experiment_strike_ms(spec, i, turn) >= 0; turn++)
            if (++strikes > EXPERIMENT_STRIKES_MAX)
                return arena_printf(arena,
                                    "the faults would strike more than %d times, which is the "
                                    "limit; raise `every`, or shorten `duration`",
                                    EXPERIMENT_STRIKES_MAX);
    return NULL;
}

bool experiment_has_demands(const Experiments__ExperimentCheck *check) {
    return check->has_minavailability || !is_empty(check->maxgap);
}

static err_t read_side(arena_t *arena, char *text, experiment_pods_t *side, why_t *why) {
    char *rest = has_prefix(text, EXPERIMENT_PODS) ? text + strlen(EXPERIMENT_PODS) : NULL;
    *side = (experiment_pods_t){.ns = strsep(&rest, "/")};
    side->pattern = rest;
    if (is_empty(side->ns) || is_empty(rest))
        return why_set(why, ERR_BAD_REQUEST,
                       "must be pods/NAMESPACE/PATTERN or pods/NAMESPACE/LABEL=VALUE");
    return strchr(rest, '=') && selector_parse(arena, rest, &side->selector, why) ? ERR_BAD_REQUEST
                                                                                  : ERR_OK;
}

err_t experiment_read_pods(arena_t *arena, const char *target, const char *action,
                           experiment_target_t *ret, why_t *why) {
    static const char *const of_pods[] = {"kill", "pause", "partition", "drop", "delay", NULL};
    static const char *const of_links[] = {"partition", "drop", NULL};
    char *second = arena_strdup(arena, target), *first = strsep(&second, ":");
    *ret = (experiment_target_t){.is_link = second};
    err_t err = read_side(arena, first, &ret->first, why);
    if (!err && second) err = read_side(arena, second, &ret->second, why);
    if (err || str_list_ended_has(second ? of_links : of_pods, action)) return err;
    return why_set(why, ERR_BAD_REQUEST, "%s",
                   second ? "the actions between pods are partition and drop"
                          : "the actions for pods are kill, pause, partition, drop and delay");
}

err_t experiment_read_address(arena_t *arena, const char *text, experiment_address_t *ret,
                              why_t *why) {
    url_t url;
    int64_t port;
    const bool is_url = url_parse_assuming(arena, "http", text, &url);
    url.port = url_port_or_default(&url);
    *ret = (experiment_address_t){.url = url,
                                  .has_tls = streq(url.scheme, "https"),
                                  .is_bare = !strstr(text, "://")};
    if (!is_url || !(ret->has_tls || streq(url.scheme, "http")) || url.user || !*url.host ||
        !number_parse(url.port, 1, UINT16_MAX, &port))
        return why_set(why, ERR_BAD_REQUEST, "must be ADDRESS:PORT, or a URL with http or https");
    if (streq(ret->url.host, "localhost")) ret->url.host = "127.0.0.1";
    return ERR_OK;
}

// The percentage is rounded down, so that a failure never shows as 100 %.
const char *experiment_print_availability(arena_t *arena,
                                          const Experiments__ExperimentStatus *status) {
    text_t out = {.arena = arena};
    for (size_t i = 0; i < status->n_availability; i++) {
        const Experiments__ExperimentAvailability *one = status->availability[i];
        if (one->requests <= 0) continue;
        const double good = (double)one->requests - (double)one->failures;
        text_addf(&out, "%s%s: %.1f %% available, longest gap %.1f s", out.len ? "; " : "",
                  or_empty(one->address), floor(1000 * good / (double)one->requests) / 10,
                  (double)one->longestgapmillis / 1000);
        if (one->redirects > 0)
            text_addf(&out, "; %lld redirects count as available", (long long)one->redirects);
        if (one->clienterrors > 0)
            text_addf(&out, "; %lld answers with a status of 4xx count as available",
                      (long long)one->clienterrors);
        if (one->unmeasuredmillis > 0)
            text_addf(&out, "; no master has measured %.1f s, which count as failed",
                      (double)one->unmeasuredmillis / 1000);
    }
    return out.len ? out.at : "no URL was measured";
}

const char *experiment_find_unnoticed_pod(const Experiments__ExperimentStatus *status) {
    static const char *const stopping[] = {"pause", "partition", NULL};
    for (size_t i = 0; i < status->n_availability; i++)
        if (status->availability[i]->failures) return NULL;
    for (size_t i = 0; status->n_availability && i < status->n_faults; i++) {
        const Experiments__ExperimentStrike *one = status->faults[i];
        if (has_prefix(or_empty(one->target), EXPERIMENT_PODS) &&
            str_list_ended_has(stopping, or_empty(one->action)))
            return one->target;
    }
    return NULL;
}
