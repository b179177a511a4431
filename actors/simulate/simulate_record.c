#include "actors/simulate/simulate_record.h"
#include "actors/shared/page/page_rows.h"
#include "runtime/format/json_writer.h"

enum { FLOWS_EVERY = 1000 / RECORD_FRAME_MS }; // frames

typedef struct {
    run_recorder_t *recorder;
    arena_t arena;
    const Actor__Faults *faults;
    bool has_flows;
} recorded_frame_t;

static void flush(run_recorder_t *r) {
    fputs(text_str(&r->feed.changes), r->out);
    text_reset(&r->feed.changes);
}

static void on_object(void *arg, const record_t *was, const record_t *is) {
    run_recorder_t *r = arg;
    if (!r->out) return;
    r->feed.now_ms = sim_wall_ms(r->sim);
    page_rows_of_object(&r->feed, was, is);
}

void recorder_start(run_recorder_t *r, FILE *out, sim_t *sim, const simulate_book_t *book,
                    uint64_t seed) {
    *r = (run_recorder_t){.out = out, .sim = sim, .book = book, .feed.now_ms = sim_wall_ms(sim)};
    CLEANUP(free_charp) char *head = str_printf("{\"seed\":\"%llu\"}", (unsigned long long)seed);
    page_feed_note(&r->feed, "recording", head);
    sim_keep_traces(sim);
    informer_subscribe(book->checks.nodes, on_object, r);
    informer_subscribe(book->checks.pods, on_object, r);
    informer_subscribe(book->checks.deployments, on_object, r);
}

static void on_report(void *arg, Survey__Report *report) {
    recorded_frame_t *frame = arg;
    if (streq(report->process, "client")) return;
    Actor__FaultRule **rules = ARENA_ARRAY(&frame->arena, Actor__FaultRule *,
                                           report->n_faults + frame->faults->n_rules + 1);
    for (size_t i = 0; i < report->n_faults; i++) rules[i] = report->faults[i];
    report->faults = rules;
    for (size_t i = 0; i < frame->faults->n_rules; i++)
        if (streq(frame->faults->rules[i]->process, report->process))
            rules[report->n_faults++] = frame->faults->rules[i];
    page_rows_of_report(&frame->recorder->feed, report);
    if (frame->has_flows) page_rows_of_flows(&frame->recorder->feed, report);
}

void recorder_add_frame(run_recorder_t *r, const Actor__Faults *faults) {
    recorded_frame_t frame = {r, .faults = faults, .has_flows = r->frames++ % FLOWS_EVERY == 0};
    r->feed.now_ms = sim_wall_ms(r->sim);
    sim_survey(r->sim, &frame.arena, frame.has_flows, on_report, &frame);
    if (r->book->operations > r->operations)
        page_feed_note(&r->feed, "probe", "{\"ms\":0,\"server\":\"\",\"error\":\"\"}");
    r->operations = r->book->operations;
    r->next_ms = sim_now_ms(r->sim) + RECORD_FRAME_MS;
    flush(r);
    arena_done(&frame.arena);
}

void recorder_finish(run_recorder_t *r, const char *broken) {
    if (!r->out) return;
    arena_t arena = {0};
    r->feed.now_ms = sim_wall_ms(r->sim);
    page_feed_note(&r->feed, "verdict", json_printf(&arena, "{'broken':'%s'}", broken));
    flush(r);
    page_feed_done(&r->feed);
    r->out = NULL;
    arena_done(&arena);
}
