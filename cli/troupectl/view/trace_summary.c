#include "cli/troupectl/view/trace_summary.h"
#include "runtime/base/vec.h"

typedef struct {
    const char *actor;
    int64_t waited_us, handled_us;
    size_t messages;
} trace_share_t;

static int by_time(const void *a, const void *b) {
    const trace_share_t *x = a, *y = b;
    int64_t time_x = x->waited_us + x->handled_us, time_y = y->waited_us + y->handled_us;
    int order = (time_x < time_y) - (time_x > time_y);
    return order ? order : strcmp(x->actor, y->actor);
}

static double ms(int64_t us) { return (double)us / 1000.0; }

void trace_summary_print(Actor__TraceHop *const *hops, size_t len, text_t *out) {
    if (len == 0) return;
    VEC(trace_share_t) shares = {0};
    int64_t begin_us = INT64_MAX, end_us = INT64_MIN;
    for (size_t i = 0; i < len; i++) {
        const Actor__TraceHop *h = hops[i];
        int64_t handled_at_us = h->sent_us + h->queued_us + h->handled_us;
        if (h->sent_us < begin_us) begin_us = h->sent_us;
        if (handled_at_us > end_us) end_us = handled_at_us;
        size_t at = 0;
        while (at < shares.len && !streq(shares.at[at].actor, h->to)) at++;
        if (at == shares.len) vec_push(&shares, (trace_share_t){.actor = h->to});
        shares.at[at].waited_us += h->queued_us;
        shares.at[at].handled_us += h->handled_us;
        shares.at[at].messages++;
    }
    qsort(shares.at, shares.len, sizeof *shares.at, by_time);
    text_addf(out, "%.2f ms from the first message to the last handler\n", ms(end_us - begin_us));
    text_addf(out, "%10s %9s %9s  %s\n", "MESSAGES", "WAITED", "HANDLED", "ACTOR");
    for (size_t i = 0; i < shares.len && i < TRACE_SUMMARY_ACTORS_MAX; i++)
        text_addf(out, "%10zu %7.2fms %7.2fms  %s\n", shares.at[i].messages,
                  ms(shares.at[i].waited_us), ms(shares.at[i].handled_us), shares.at[i].actor);
    vec_done(&shares);
}
