#include "runtime/process/surveyor.h"
#include "runtime/base/map.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"

#define TAG(id) (UINT64_C(1) << 62 | (id))
enum { ASK_STEWARD, ASK_OTHER, TIMER_BEAT, TIMER_DUE, TIMER_LATE };
enum {
    GATHER_MS = 5,    // changes that belong together make one report
    APART_MS = 50,    // between two reports
    LATE_MS = 50,     // a report waits so long for its stewards
    SILENT_MS = 1000, // another process that takes longer is reported as silent
    ASKER_KEPT_MS = 60 * 1000,
};

typedef struct {
    uint64_t stream;
    arena_t arena;
    const Survey__Watch *watch;
} survey_watcher_t;

typedef struct {
    blob_t *report; // owned; NULL: none yet
    bool is_asked;
} steward_part_t;

typedef struct {
    bool is_stale, is_asked;
} other_process_t;

struct surveyor {
    actor_t *me;
    const system_args_t *args;
    VEC(survey_watcher_t) watchers;
    VEC(caller_t *) callers; // owned
    char *asker;             // the system actor that asked last; it is sent Changed
    int64_t asked_ms;
    map_t parts;  // a steward's address -> steward_part_t
    map_t others; // a process's name -> other_process_t; only while it is stale or asked
    size_t turn;  // among the others
    size_t awaited;
    bool is_stale, is_collecting, is_due;
    int64_t due_ms; // when TIMER_DUE rang last
};

surveyor_t *surveyor_new(actor_t *me, const system_args_t *args) {
    surveyor_t *s = NEW(surveyor_t);
    *s = (surveyor_t){.me = me, .args = args};
    return s;
}

void surveyor_destroy(surveyor_t **surveyor) {
    surveyor_t *s = x_steal(surveyor);
    if (!s) return;
    for (size_t i = 0; i < s->watchers.len; i++) arena_done(&s->watchers.at[i].arena);
    for (size_t i = 0; i < s->callers.len; i++) caller_drop(&s->callers.at[i]);
    void *value;
    for (size_t at = 0; map_next(&s->parts, &at, NULL, &value); free(value))
        blob_unref(&((steward_part_t *)value)->report);
    for (size_t at = 0; map_next(&s->others, &at, NULL, &value);) free(value);
    map_done(&s->parts);
    map_done(&s->others);
    vec_done(&s->watchers);
    vec_done(&s->callers);
    free(s->asker);
    free(s);
}

static void schedule(surveyor_t *s) {
    if (s->is_due) return;
    int64_t wait_ms = s->due_ms + APART_MS - actor_now_ms(s->me);
    s->is_due = true;
    actor_timer(s->me, TAG(TIMER_DUE), wait_ms > GATHER_MS ? wait_ms : GATHER_MS);
}

typedef struct {
    arena_t *arena;
    VEC(const char *) all;
} found_actors_t;

static void note_found(void *arg, const char *address, const char *process) {
    found_actors_t *found = arg;
    vec_push(&found->all, arena_strdup(found->arena, address));
}

static void note_own(void *arg, const char *address, const char *process) {
    if (!*process) note_found(arg, address, process);
}

// ---- this process -------------------------------------------------------------------------------
static void mark_self(surveyor_t *s) {
    s->is_stale = true;
    schedule(s);
}

static void collect(surveyor_t *s) {
    found_actors_t stewards = {.arena = actor_arena(s->me)};
    Survey__Request request = SURVEY__REQUEST__INIT;
    actor_each_known(s->me, "steward", note_own, &stewards);
    for (size_t i = 0; i < stewards.all.len; i++) {
        steward_part_t *part = map_get(&s->parts, stewards.all.at[i]);
        if (!part) map_put(&s->parts, stewards.all.at[i], part = NEW(steward_part_t));
        if (part->is_asked) continue;
        part->is_asked = true;
        s->awaited++;
        actor_ask(s->me, stewards.all.at[i], &request.base, STEWARD_TIMEOUT_MS, TAG(ASK_STEWARD));
    }
    vec_done(&stewards.all);
    s->is_stale = false;
    s->is_collecting = true;
    actor_timer(s->me, TAG(TIMER_LATE), LATE_MS);
}

static blob_t *own_report(const surveyor_t *s) {
    arena_t *arena = actor_arena(s->me);
    Actor__Faults on = ACTOR__FAULTS__INIT;
    faults_list(s->args->faults, actor_now_us(s->me), arena, &on);
    Survey__Report head = SURVEY__REPORT__INIT;
    head.process = s->args->process;
    head.host = or_empty(s->args->options->host);
    head.faults = on.rules;
    head.n_faults = on.n_rules;
    if (s->args->trace) survey_set_flows(&head, arena, s->args->trace, actor_now_us(s->me));
    text_t joined = {.arena = arena};
    bytes_t packed = msg_pack(arena, &head.base);
    text_addn(&joined, packed.at, packed.len);
    void *value;
    for (size_t at = 0; map_next(&s->parts, &at, NULL, &value);) {
        const blob_t *part = ((steward_part_t *)value)->report;
        if (part && part->len) text_addn(&joined, part->at, part->len);
    }
    return blob_from(joined.at, joined.len);
}

// A watcher without credit misses this report.
static void send_own(surveyor_t *s) {
    if (!s->is_collecting) return;
    s->is_collecting = false;
    actor_timer_cancel(s->me, TAG(TIMER_LATE));
    actor_count(s->me, "system_reports_total", 1);
    blob_t *report = own_report(s);
    for (size_t i = 0; i < s->watchers.len; i++)
        actor_stream_send_blob(s->me, s->watchers.at[i].stream, &survey__report__descriptor,
                               report);
    for (size_t i = 0; i < s->callers.len; i++)
        caller_reply_blob(s->me, &s->callers.at[i], &survey__report__descriptor, report);
    vec_reset(&s->callers);
    blob_unref(&report);
    if (s->is_stale) schedule(s);
}

static void on_steward(surveyor_t *s, const message_t *msg, err_t err) {
    steward_part_t *part = map_get(&s->parts, msg->from);
    if (!part || !part->is_asked) return;
    part->is_asked = false;
    if (!err) {
        blob_unref(&part->report);
        part->report = blob_ref(msg->body);
    }
    if (--s->awaited == 0) send_own(s);
}

// ---- other processes ----------------------------------------------------------------------------
static bool wants(const survey_watcher_t *w, const char *process) {
    return w->watch->others && !has_prefix(process, "cli-") &&
           !str_list_has(w->watch->skip, w->watch->n_skip, process);
}

static bool is_wanted(const surveyor_t *s, const char *process) {
    for (size_t i = 0; i < s->watchers.len; i++)
        if (wants(&s->watchers.at[i], process)) return !streq(process, s->args->process);
    return false;
}

static void mark_other(surveyor_t *s, const char *process) {
    if (!is_wanted(s, process)) return;
    other_process_t *other = map_get(&s->others, process);
    if (!other) map_put(&s->others, process, other = NEW(other_process_t));
    other->is_stale = true;
    schedule(s);
}

static const char *process_of(const char *system) { return system + strlen("system/"); }

static void mark_next_others(surveyor_t *s, size_t max) {
    found_actors_t systems = {.arena = actor_arena(s->me)};
    actor_each_known(s->me, "system", note_found, &systems);
    for (size_t i = 0; i < systems.all.len && i < max; i++)
        mark_other(s, process_of(systems.all.at[s->turn++ % systems.all.len]));
    vec_done(&systems.all);
}

static void ask_others(surveyor_t *s) {
    Survey__Request request = SURVEY__REQUEST__INIT;
    const char *process;
    void *value;
    for (size_t at = 0, asked = 0; map_next(&s->others, &at, &process, &value);) {
        other_process_t *other = value;
        if (!other->is_stale || other->is_asked) continue;
        if (asked++ == SURVEY_OTHERS_AT_ONCE) return schedule(s);
        *other = (other_process_t){.is_asked = true};
        actor_ask(s->me, arena_printf(actor_arena(s->me), "system/%s", process), &request.base,
                  SILENT_MS, TAG(ASK_OTHER));
    }
}

// The name is appended, and so replaces the one in the answer: a process reports only of itself.
static void pass_on(surveyor_t *s, const char *process, bytes_t answer, err_t err) {
    Survey__Report tail = SURVEY__REPORT__INIT;
    tail.process = process;
    tail.state = !err                     ? SURVEY__REPORT__STATE__RUNNING
                 : err == ERR_UNAVAILABLE ? SURVEY__REPORT__STATE__GONE
                                          : SURVEY__REPORT__STATE__SILENT;
    text_t joined = {.arena = actor_arena(s->me)};
    bytes_t packed = msg_pack(joined.arena, &tail.base);
    if (answer.len) text_addn(&joined, answer.at, answer.len);
    text_addn(&joined, packed.at, packed.len);
    blob_t *report = blob_from(joined.at, joined.len);
    for (size_t i = 0; i < s->watchers.len; i++)
        if (wants(&s->watchers.at[i], process))
            actor_stream_send_blob(s->me, s->watchers.at[i].stream, &survey__report__descriptor,
                                   report);
    blob_unref(&report);
}

static void on_other(surveyor_t *s, const message_t *msg, err_t err) {
    const char *process = process_of(msg->from);
    other_process_t *other = map_get(&s->others, process);
    if (!other) return;
    pass_on(s, process, err ? (bytes_t){0} : blob_bytes(msg->body), err);
    other->is_asked = false;
    if (other->is_stale) schedule(s);
    if (!other->is_stale) free(map_remove(&s->others, process));
}

// ---- messages, timers, changes ------------------------------------------------------------------
void surveyor_on_watch(surveyor_t *s, const message_t *msg, const Survey__Watch *watch) {
    if (s->watchers.len == SURVEY_WATCHERS_MAX)
        return actor_fail(s->me, msg, ERR_OVERLOADED, "too many pages watch this process");
    survey_watcher_t w = {.stream = actor_stream_accept(s->me, msg, 0)};
    if (!w.stream) return;
    w.watch = msg_dup(&w.arena, &watch->base);
    vec_push(&s->watchers, w);
    mark_self(s);
    mark_next_others(s, SIZE_MAX);
    actor_beat(s->me, TAG(TIMER_BEAT), SURVEY_EVERY_MS);
}

void surveyor_on_watcher_gone(surveyor_t *s, uint64_t stream) {
    for (size_t i = 0; i < s->watchers.len; i++) {
        if (s->watchers.at[i].stream != stream) continue;
        arena_done(&s->watchers.at[i].arena);
        vec_swap_remove(&s->watchers, i);
    }
    if (!s->watchers.len) actor_timer_cancel(s->me, TAG(TIMER_BEAT));
}

void surveyor_on_request(surveyor_t *s, const message_t *msg) {
    if (s->callers.len == SURVEY_WATCHERS_MAX)
        return actor_fail(s->me, msg, ERR_OVERLOADED, "too many requests for a report are waiting");
    vec_push(&s->callers, actor_keep_caller(s->me, msg));
    free(s->asker);
    s->asker = str_dup(msg->from);
    s->asked_ms = actor_now_ms(s->me);
    if (!s->is_collecting) collect(s);
}

void surveyor_on_changed(surveyor_t *s, const message_t *msg) {
    if (has_prefix(msg->from, "system/"))
        mark_other(s, process_of(msg->from));
    else if (s->watchers.len)
        mark_self(s);
}

void surveyor_on_outcome(surveyor_t *s, const message_t *msg, err_t err) {
    if (msg->tag == TAG(ASK_STEWARD)) on_steward(s, msg, err);
    if (msg->tag == TAG(ASK_OTHER)) on_other(s, msg, err);
}

void surveyor_on_timer(surveyor_t *s, uint64_t tag) {
    if (tag == TAG(TIMER_LATE)) return send_own(s);
    if (tag == TAG(TIMER_BEAT)) {
        s->is_stale = true;
        mark_next_others(s, SURVEY_OTHERS_AT_ONCE);
        actor_beat(s->me, TAG(TIMER_BEAT), SURVEY_EVERY_MS);
    }
    actor_timer_cancel(s->me, TAG(TIMER_DUE));
    s->is_due = false;
    s->due_ms = actor_now_ms(s->me);
    if (s->is_stale && !s->is_collecting) collect(s);
    ask_others(s);
}

void surveyor_on_notice(surveyor_t *s, const notice_t *notice) {
    const place_t *place = &notice->place;
    if (!s->watchers.len || has_prefix(place->address->text, "pod/")) return;
    if (place->process) mark_other(s, place->process->text);
    if (!place->process) mark_self(s);
}

void surveyor_on_faults_changed(surveyor_t *s) {
    Survey__Changed changed = SURVEY__CHANGED__INIT;
    if (s->watchers.len) mark_self(s);
    if (s->asker && actor_now_ms(s->me) - s->asked_ms < ASKER_KEPT_MS)
        actor_tell(s->me, s->asker, &changed.base);
}
