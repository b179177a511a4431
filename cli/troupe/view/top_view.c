#include "cli/troupe/view/top_view.h"
#include "runtime/actor/faults.h"
#include "runtime/actor/targets.h"
#include "runtime/api/kinds.h"
#include "runtime/api/print/table.h"
#include "runtime/base/utf8.h"

enum { ACTOR_COLUMNS = 8, FAULT_COLUMNS = 5, LINK_COLUMNS = 4, SECTION_LINES = 2 };

// An actor and its load since the earlier state, in thousandths of a processor.
typedef struct {
    const Actor__ActorInfo *info;
    int64_t load_milli;
} top_row_t;

typedef struct {
    const top_state_t *state;
    arena_t *arena;
    text_t *out;
    size_t lines_left; // SIZE_MAX: no limit
} top_page_t;

// ---- lines --------------------------------------------------------------------------------------
// Bytes of a line that fit into so many columns: one character, one column.
static size_t fitting(const char *line, size_t len, size_t columns) {
    size_t at = 0;
    while (at < len && columns-- > 0) {
        size_t step;
        utf8_at(line + at, len - at, &step);
        at += step;
    }
    return at;
}

// The first lines of a text, as many as are allowed and left.
static void add_lines(top_page_t *page, const char *text, size_t max) {
    while (*text && max > 0 && page->lines_left > 0) {
        size_t len = strcspn(text, "\n");
        size_t columns = page->state->columns_max;
        text_addn(page->out, text, columns ? fitting(text, len, columns) : len);
        text_add(page->out, "\n");
        text += len + (text[len] == '\n');
        max--;
        if (page->lines_left != SIZE_MAX) page->lines_left--;
    }
}

static void add_table(top_page_t *page, const char *const *cells, size_t rows, size_t columns,
                      size_t lines_max) {
    text_t table = {.arena = page->arena};
    table_print_cells(cells, rows, columns, NULL, &table);
    add_lines(page, "\n", 1);
    add_lines(page, text_str(&table), lines_max);
}

// ---- load ---------------------------------------------------------------------------------------
static int by_identity(const void *a, const void *b) {
    const Actor__ActorInfo *x = *(Actor__ActorInfo *const *)a, *y = *(Actor__ActorInfo *const *)b;
    int order = strcmp(x->address, y->address);
    if (!order) order = strcmp(x->process, y->process);
    return order ? order : (x->incarnation > y->incarnation) - (x->incarnation < y->incarnation);
}

static int by_load(const void *a, const void *b) {
    const top_row_t *x = a, *y = b;
    int order = (x->load_milli < y->load_milli) - (x->load_milli > y->load_milli);
    return order ? order : by_identity(&x->info, &y->info);
}

// All actors, the busiest first.
static top_row_t *rows_of(top_page_t *page) {
    const top_state_t *s = page->state;
    size_t earlier_len = s->earlier ? s->earlier->n_actors : 0;
    Actor__ActorInfo **sorted = ARENA_ARRAY(page->arena, Actor__ActorInfo *, earlier_len + 1);
    for (size_t i = 0; i < earlier_len; i++) sorted[i] = s->earlier->actors[i];
    qsort(sorted, earlier_len, sizeof *sorted, by_identity);
    top_row_t *rows = ARENA_ARRAY(page->arena, top_row_t, s->actors->n_actors + 1);
    for (size_t i = 0; i < s->actors->n_actors; i++) {
        const Actor__ActorInfo *now = s->actors->actors[i];
        Actor__ActorInfo **was = bsearch(&now, sorted, earlier_len, sizeof *sorted, by_identity);
        uint64_t before_us = was ? (*was)->handling_us : 0;
        bool is_known = was && s->elapsed_ms > 0 && now->handling_us >= before_us;
        rows[i].info = now;
        rows[i].load_milli = is_known ? (int64_t)(now->handling_us - before_us) / s->elapsed_ms : 0;
    }
    qsort(rows, s->actors->n_actors, sizeof *rows, by_load);
    return rows;
}

// ---- sections -----------------------------------------------------------------------------------
static size_t count_pods(const top_state_t *s, const char *phase) {
    size_t count = 0;
    for (size_t i = 0; i < s->pods_len; i++) {
        const Core__Pod *pod = (const void *)s->pods[i];
        count += pod->status && streq(or_empty(pod->status->phase), phase);
    }
    return count;
}

static void add_summary(top_page_t *page, const top_row_t *rows) {
    const top_state_t *s = page->state;
    int64_t load = 0, not_ready = 0;
    for (size_t i = 0; i < s->actors->n_actors; i++) {
        load += rows[i].load_milli;
        not_ready += !streq(or_empty(rows[i].info->state), "ready");
    }
    add_lines(page,
              arena_printf(page->arena,
                           "Actors: %zu, not ready: %lld, %.1f%% of a core   Pods: %zu, running: "
                           "%zu   Faults: %zu\n",
                           s->actors->n_actors, (long long)not_ready, (double)load / 10,
                           s->pods_len, count_pods(s, "Running"), s->faults->n_rules),
              1);
}

static void add_faults(top_page_t *page) {
    const Actor__Faults *faults = page->state->faults;
    if (!faults->n_rules) return;
    const char **cells =
        ARENA_ARRAY(page->arena, const char *, (faults->n_rules + 1) * FAULT_COLUMNS);
    static const char *const heads[FAULT_COLUMNS] = {"FAULT", "ID", "PROCESS", "LEFT", "TARGET"};
    memcpy(cells, heads, sizeof heads);
    for (size_t i = 0; i < faults->n_rules; i++) {
        const Actor__FaultRule *r = faults->rules[i];
        const char *link = arena_printf(page->arena, "%s %s %s", is_empty(r->from) ? "*" : r->from,
                                        r->both_ways ? "↔" : "→", is_empty(r->to) ? "*" : r->to);
        const char *row[FAULT_COLUMNS] = {
            fault_rule_action(r), r->name, r->process,
            r->for_ms ? arena_printf(page->arena, "%.1fs", r->for_ms / 1000.0) : "no end",
            fault_is_of_the_bus(r->kind) ? link : r->target};
        memcpy(&cells[(i + 1) * FAULT_COLUMNS], row, sizeof row);
    }
    add_table(page, cells, faults->n_rules + 1, FAULT_COLUMNS, SIZE_MAX);
}

static bool is_link(const top_row_t *row) { return streq(or_empty(row->info->role), "link"); }

// Threads' own actors serve the others and are not listed, as in `troupectl get actors`.
static bool is_internal(const top_row_t *row) {
    const char *role = or_empty(row->info->role);
    return streq(role, "steward") || streq(role, "system");
}

// A pod's address ends with its UID, which tells a reader nothing.
static const char *short_address(arena_t *arena, const Actor__ActorInfo *info) {
    const char *uid = streq(or_empty(info->role), "pod") ? strrchr(info->address, '.') : NULL;
    return uid ? arena_strndup(arena, info->address, (size_t)(uid - info->address)) : info->address;
}

static const char *rate_text(arena_t *arena, const Actor__ActorInfo *info) {
    return arena_printf(arena, "%.0f/s", (double)info->messages_per_minute / 60);
}

static void add_links(top_page_t *page, const top_row_t *rows, size_t len, size_t lines_max) {
    const char **cells = ARENA_ARRAY(page->arena, const char *, (len + 1) * LINK_COLUMNS);
    static const char *const heads[LINK_COLUMNS] = {"LINK", "PROCESS", "STATE", "MESSAGES"};
    memcpy(cells, heads, sizeof heads);
    size_t count = 1;
    for (size_t i = 0; i < len; i++) {
        const Actor__ActorInfo *a = rows[i].info;
        if (!is_link(&rows[i])) continue;
        const char *row[LINK_COLUMNS] = {a->address + (has_prefix(a->address, "link/") ? 5 : 0),
                                         a->process, a->state, rate_text(page->arena, a)};
        memcpy(&cells[count++ * LINK_COLUMNS], row, sizeof row);
    }
    if (count > 1) add_table(page, cells, count, LINK_COLUMNS, lines_max);
}

static void add_actors(top_page_t *page, const top_row_t *rows, size_t len, size_t lines_max) {
    const char **cells = ARENA_ARRAY(page->arena, const char *, (len + 1) * ACTOR_COLUMNS);
    static const char *const heads[ACTOR_COLUMNS] = {"ACTOR",    "PROCESS", "STATE",    "LOAD",
                                                     "MESSAGES", "MAILBOX", "RESTARTS", "REASON"};
    memcpy(cells, heads, sizeof heads);
    size_t count = 1;
    for (size_t i = 0; i < len; i++) {
        const Actor__ActorInfo *a = rows[i].info;
        if (is_link(&rows[i]) || is_internal(&rows[i])) continue;
        const char *row[ACTOR_COLUMNS] = {
            short_address(page->arena, a),
            a->process,
            a->state,
            arena_printf(page->arena, "%.1f%%", (double)rows[i].load_milli / 10),
            rate_text(page->arena, a),
            arena_printf(page->arena, "%llu", (unsigned long long)a->mailbox_depth),
            arena_printf(page->arena, "%u", a->restarts),
            or_empty(a->last_reason)};
        memcpy(&cells[count++ * ACTOR_COLUMNS], row, sizeof row);
    }
    add_table(page, cells, count, ACTOR_COLUMNS, lines_max);
}

static void add_pods(top_page_t *page) {
    const top_state_t *s = page->state;
    if (!s->pods_len) return;
    text_t table = {.arena = page->arena};
    table_options_t options = {.with_namespace = true};
    table_print(page->arena, &pod_kind, s->pods, s->pods_len, s->now_wall_ms, &options, &table);
    add_lines(page, "\n", 1);
    add_lines(page, text_str(&table), SIZE_MAX);
}

// Faults are shown whole; a fifth of the rest is for links, half for actors, and pods get what is
// left.
void top_view(const top_state_t *state, text_t *out) {
    arena_t arena = {0};
    top_page_t page = {state, &arena, out, state->lines_max ? state->lines_max : SIZE_MAX};
    top_row_t *rows = rows_of(&page);
    size_t len = state->actors->n_actors;
    add_summary(&page, rows);
    add_faults(&page);
    size_t rest = page.lines_left;
    bool is_limited = rest != SIZE_MAX;
    add_links(&page, rows, len, is_limited ? rest / 5 + SECTION_LINES : SIZE_MAX);
    add_actors(&page, rows, len, is_limited ? rest / 2 : SIZE_MAX);
    add_pods(&page);
    arena_done(&arena);
}
