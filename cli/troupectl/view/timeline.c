#include "cli/troupectl/view/timeline.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/base/arena.h"
#include "runtime/format/duration.h"

enum { NANOS_PER_MS = 1000000 };
enum { CELL_EMPTY, CELL_RECOVERING, CELL_FAULT, CELL_UNMADE, CELL_LOST };

static int64_t duration_ms(const char *text, int64_t usual_ms) {
    int64_t nanos;
    if (is_empty(text) || duration_parse(text, strlen(text), &nanos)) return usual_ms;
    return nanos / NANOS_PER_MS;
}

static bool is_unmade(const Experiments__ExperimentStrike *s) {
    return !is_empty(s->outcome) && !s->has_endmillis;
}

// Returns how long the strike was on. Earlier releases recorded no end, so the spec gives theirs.
static int64_t lasts_ms(const Experiments__Experiment *x, const Experiments__ExperimentStrike *s) {
    bool is_instant =
        streq(s->action, "kill") || streq(s->action, "crash") || streq(s->action, "hang");
    if (s->has_endmillis) return s->endmillis - s->atmillis;
    if (is_instant || is_unmade(s) || !x->spec) return 0;
    for (size_t i = 0; i < x->spec->n_faults; i++)
        if (streq(or_empty(x->spec->faults[i]->name), s->name))
            return duration_ms(x->spec->faults[i]->for_, EXPERIMENT_FOR_DEFAULT_MS);
    return EXPERIMENT_FOR_DEFAULT_MS;
}

// The end of the timeline: that of the experiment, or of the last recovery.
static int64_t span_ms(const Experiments__Experiment *x) {
    int64_t span = x->spec ? duration_ms(x->spec->duration, 0) : 0;
    for (size_t i = 0; i < x->status->n_faults; i++) {
        const Experiments__ExperimentStrike *s = x->status->faults[i];
        int64_t end = s->atmillis + lasts_ms(x, s) + s->recoveredmillis;
        if (end > span) span = end;
    }
    return span > 0 ? span : 1;
}

static void mark(char *cells, int64_t from_ms, int64_t to_ms, int64_t span, char as) {
    int64_t first = from_ms * TIMELINE_COLUMNS / span, last = to_ms * TIMELINE_COLUMNS / span;
    for (int64_t i = first; i <= last && i < TIMELINE_COLUMNS; i++)
        if (i >= 0 && cells[i] < as) cells[i] = as;
}

static void add_row(const Experiments__Experiment *x, const char *name, int64_t span, text_t *out) {
    static const char *const signs[] = {" ", "░", "▓", "?", "!"};
    char cells[TIMELINE_COLUMNS] = {0};
    for (size_t i = 0; i < x->status->n_faults; i++) {
        const Experiments__ExperimentStrike *s = x->status->faults[i];
        if (!streq(s->name, name)) continue;
        int64_t end_ms = s->atmillis + lasts_ms(x, s);
        mark(cells, s->atmillis, end_ms, span, CELL_FAULT);
        if (s->has_recoveredmillis)
            mark(cells, end_ms, end_ms + s->recoveredmillis, span, CELL_RECOVERING);
        else
            mark(cells, end_ms, end_ms, span, is_unmade(s) ? CELL_UNMADE : CELL_LOST);
    }
    text_addf(out, "%-20s |", name);
    for (size_t i = 0; i < TIMELINE_COLUMNS; i++) text_add(out, signs[(int)cells[i]]);
    text_add(out, "|\n");
}

static bool is_first_of_name(const Experiments__ExperimentStatus *s, size_t at) {
    for (size_t i = 0; i < at; i++)
        if (streq(s->faults[i]->name, s->faults[at]->name)) return false;
    return true;
}

void timeline_print(const Experiments__Experiment *x, text_t *out) {
    if (!x->status || !x->status->n_faults) return;
    int64_t span = span_ms(x);
    text_addf(out, "%-20s 0 s%*.1f s\n", "TIMELINE", TIMELINE_COLUMNS - 3, (double)span / 1000);
    for (size_t i = 0; i < x->status->n_faults; i++)
        if (is_first_of_name(x->status, i)) add_row(x, x->status->faults[i]->name, span, out);
    bool has_unmade = false;
    for (size_t i = 0; i < x->status->n_faults; i++) has_unmade |= is_unmade(x->status->faults[i]);
    text_addf(out, "%-20s  ▓ fault  ░ recovering  ! not recovered%s\n", "",
              has_unmade ? "  ? not confirmed" : "");
}
