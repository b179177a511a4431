#include "actors/chaos/availability.h"
#include "actors/chaos/experiment_plan.h"
#include "actors/shared/chaos/url_monitor.h"
#include <sys/param.h>

static void note_gap(availability_t *self, int64_t gap_ms) {
    if (gap_ms > self->longest_gap_ms) self->longest_gap_ms = gap_ms;
}

static void add_request(availability_t *self, int64_t sent_ms, bool is_good) {
    self->last_ms = sent_ms;
    self->requests++;
    self->failures += !is_good;
    if (!self->is_in_gap) self->gap_since_ms = sent_ms;
    note_gap(self, sent_ms - self->gap_since_ms);
    self->is_in_gap = !is_good;
}

// A request in the last second of a stall is a good one, but its answer comes only at the end. A
// later request may get an earlier answer, from another replica. A service that is always slow
// still answers older requests while the gap begins.
static void extend_gap(availability_t *self, int64_t sent_ms, int64_t ended_ms, bool is_good) {
    if (is_good && self->is_in_gap && !self->silent_until_ms) {
        self->silent_since_ms = MAX(self->gap_since_ms, self->last_answer_ms);
        self->silent_until_ms = ended_ms;
    }
    if (is_good) self->last_answer_ms = MAX(self->last_answer_ms, ended_ms);
    if (!self->silent_until_ms) return;
    if (is_good) self->silent_until_ms = MIN(self->silent_until_ms, ended_ms);
    note_gap(self, MIN(sent_ms, self->silent_until_ms) - self->silent_since_ms);
    if (sent_ms >= self->silent_until_ms) self->silent_until_ms = 0;
}

void availability_add(availability_t *self, int64_t sent_ms, int64_t ended_ms, bool is_good) {
    if (sent_ms - self->last_ms > (self->is_resumed ? URL_MONITOR_EVERY_MS : URL_MONITOR_SLOW_MS)) {
        self->unmeasured_ms += sent_ms - self->last_ms;
        while (sent_ms - self->last_ms > URL_MONITOR_EVERY_MS)
            add_request(self, self->last_ms + URL_MONITOR_EVERY_MS, false);
    }
    self->is_resumed = false;
    extend_gap(self, sent_ms, ended_ms, is_good);
    add_request(self, sent_ms, is_good);
}

const char *availability_judge(const availability_t *self,
                               const Experiments__ExperimentCheck *check, arena_t *arena) {
    if (!experiment_has_demands(check)) return NULL;
    if (!self->requests) return arena_printf(arena, "%s was not measured", check->address);
    const double percent =
        100.0 * (double)(self->requests - self->failures) / (double)self->requests;
    if (!is_empty(check->maxgap) && self->longest_gap_ms > duration_ms(check->maxgap))
        return arena_printf(arena, "%s had a gap of %.1f s, but maxGap is %s", check->address,
                            (double)self->longest_gap_ms / 1000, check->maxgap);
    if (check->has_minavailability && percent < check->minavailability)
        return arena_printf(arena, "%s failed %lld of %lld requests, but minAvailability is %g",
                            check->address, (long long)self->failures, (long long)self->requests,
                            check->minavailability);
    return NULL;
}
