// Watches the reports of each process that this command is linked to. One of them, the relay, also
// passes on the reports of all other processes; another one takes over when it fails.
#include "actors/shared/page/page_rows.h"
#include "cli/troupectl/ui/ui.h"
#include "runtime/base/vec.h"

enum {
    TIMER_CHECK,
    CHECK_MS = 250,
    SILENT_MS = 1600, // reports come once a second
    REOPEN_MS = 1000, // after a refusal
};

typedef struct {
    char *process;   // owned
    uint64_t stream; // 0: closed
    int64_t heard_ms, reopen_ms;
    bool is_relay, is_silent, is_paused;
} report_source_t;

typedef struct {
    VEC(report_source_t) sources; // never shrinks while a page is open: a tag is an index + 1
    bool is_on;
} ui_reports_t;

static ui_reports_t *reports_of(actor_t *me) { return module_state(me, MODULE_REPORTS); }

static const char *system_of(actor_t *me, const report_source_t *source) {
    return arena_printf(actor_arena(me), "system/%s", source->process);
}

static void close_source(actor_t *me, report_source_t *source) {
    if (source->stream) actor_cancel(me, source->stream);
    source->stream = 0;
    source->is_relay = false;
}

static void open_source(actor_t *me, report_source_t *source, bool is_relay) {
    const ui_reports_t *r = reports_of(me);
    Survey__Watch watch = SURVEY__WATCH__INIT;
    watch.others = is_relay;
    watch.skip = ARENA_ARRAY(actor_arena(me), const char *, r->sources.len);
    for (size_t i = 0; i < r->sources.len; i++)
        watch.skip[watch.n_skip++] = r->sources.at[i].process;
    close_source(me, source);
    source->is_relay = is_relay;
    source->heard_ms = actor_now_ms(me);
    source->stream = actor_open(me, system_of(me, source), &watch.base, STREAM_WINDOW_DEFAULT,
                                module_tag(MODULE_REPORTS, (uint64_t)(source - r->sources.at) + 1));
}

static void set_state(actor_t *me, const report_source_t *source, Survey__Report__State state) {
    Survey__Report report = SURVEY__REPORT__INIT;
    report.process = source->process;
    report.state = state;
    page_rows_of_report(ui_feed(me), &report);
    page_rows_of_flows(ui_feed(me), &report);
    ui_set_busy(me);
}

static void note_system(void *arg, const char *address, const char *process) {
    ui_reports_t *r = arg;
    for (size_t i = 0; i < r->sources.len; i++)
        if (streq(r->sources.at[i].process, process)) return;
    if (*process) vec_push(&r->sources, ((report_source_t){.process = str_dup(process)}));
}

static void find_sources(actor_t *me) {
    ui_reports_t *r = reports_of(me);
    size_t known = r->sources.len;
    actor_each_known(me, "system", note_system, r);
    for (size_t i = 0; known < r->sources.len && i < r->sources.len; i++) {
        if (i >= known) actor_monitor(me, system_of(me, &r->sources.at[i]));
        if (r->sources.at[i].is_relay) close_source(me, &r->sources.at[i]); // its list is old
    }
}

static bool can_relay(const report_source_t *s) { return !s->is_silent && !s->is_paused; }

static void open_sources(actor_t *me) {
    ui_reports_t *r = reports_of(me);
    bool has_relay = false;
    for (size_t i = 0; i < r->sources.len; i++) {
        report_source_t *s = &r->sources.at[i];
        if (s->is_relay && !can_relay(s)) close_source(me, s);
        has_relay |= s->is_relay;
    }
    for (size_t i = 0; i < r->sources.len; i++) {
        report_source_t *s = &r->sources.at[i];
        bool becomes_relay = !has_relay && can_relay(s);
        if ((s->stream && !becomes_relay) || actor_now_ms(me) < s->reopen_ms) continue;
        if (!actor_is_known(me, system_of(me, s))) continue;
        open_source(me, s, becomes_relay);
        has_relay |= becomes_relay;
    }
}

static void stop(actor_t *me) {
    ui_reports_t *r = reports_of(me);
    for (size_t i = 0; i < r->sources.len; i++) {
        close_source(me, &r->sources.at[i]);
        actor_demonitor(me, system_of(me, &r->sources.at[i]));
        free(r->sources.at[i].process);
    }
    vec_done(&r->sources);
    actor_timer_cancel(me, module_tag(MODULE_REPORTS, TIMER_CHECK));
}

static void settle(actor_t *me) {
    ui_reports_t *r = reports_of(me);
    bool is_watched = ((ui_t *)actor_state(me))->is_watched;
    if (r->is_on && !is_watched) stop(me);
    if (!r->is_on && is_watched) actor_timer(me, module_tag(MODULE_REPORTS, TIMER_CHECK), 0);
    r->is_on = is_watched;
    if (r->is_on) open_sources(me);
}

static void on_timer(actor_t *me, uint64_t id) {
    ui_reports_t *r = reports_of(me);
    Survey__Changed changed = SURVEY__CHANGED__INIT;
    find_sources(me);
    for (size_t i = 0; i < r->sources.len; i++) {
        report_source_t *s = &r->sources.at[i];
        if (!s->stream || s->is_silent) continue;
        s->is_silent = actor_now_ms(me) - s->heard_ms > SILENT_MS + actor_late_ms(me);
        if (s->is_silent) set_state(me, s, SURVEY__REPORT__STATE__SILENT);
        if (!s->is_silent && ui_is_busy(me)) actor_tell(me, system_of(me, s), &changed.base);
    }
    actor_timer(me, module_tag(MODULE_REPORTS, TIMER_CHECK), CHECK_MS);
}

static bool pauses_itself(const Survey__Report *report) {
    for (size_t i = 0; i < report->n_faults; i++) {
        const char *target = report->faults[i]->target;
        if (report->faults[i]->kind == ACTOR__FAULT_RULE__KIND__PAUSE &&
            has_prefix(target, "process/") && streq(target + strlen("process/"), report->process))
            return true;
    }
    return false;
}

static void on_report(actor_t *me, const message_t *msg, const void *body) {
    const Survey__Report *report = body;
    report_source_t *source = &reports_of(me)->sources.at[tag_id(msg->tag) - 1];
    source->heard_ms = actor_now_ms(me);
    source->is_silent = false;
    if (streq(report->process, source->process)) source->is_paused = pauses_itself(report);
    if (report->n_faults) ui_set_busy(me);
    page_rows_of_report(ui_feed(me), report);
    page_rows_of_flows(ui_feed(me), report);
}

static void on_end(actor_t *me, const message_t *msg, const module_failure_t *end) {
    report_source_t *source = &reports_of(me)->sources.at[tag_id(msg->tag) - 1];
    source->stream = 0;
    source->is_relay = false;
    if (!actor_is_known(me, system_of(me, source))) return;
    source->reopen_ms = actor_now_ms(me) + REOPEN_MS;
}

static void on_down(actor_t *me, const char *address) {
    ui_reports_t *r = reports_of(me);
    for (size_t i = 0; i < r->sources.len; i++) {
        report_source_t *s = &r->sources.at[i];
        if (!streq(address, system_of(me, s))) continue;
        close_source(me, s);
        *s = (report_source_t){.process = s->process};
        set_state(me, s, SURVEY__REPORT__STATE__GONE);
    }
}

const module_t ui_reports_module = {.state_size = sizeof(ui_reports_t),
                                    .stop = stop,
                                    .settle = settle,
                                    .on_timer = on_timer,
                                    .replies = {{&survey__report__descriptor, on_report}},
                                    .on_failure = on_end,
                                    .on_stream_end = on_end,
                                    .on_down = on_down};
