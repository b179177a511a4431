#include "cli/troupectl/view/trace_drawing.h"
#include "runtime/base/vec.h"
#include "runtime/format/svg.h"

enum {
    TRACE_PAD = 16,
    TRACE_TIMES_WIDTH = 76, // left of the first column
    TRACE_COLUMN_WIDTH = 132,
    TRACE_ACTOR_WIDTH = 116,
    TRACE_ACTOR_HEIGHT = 40,
    TRACE_HOP_HEIGHT = 34,
    TRACE_SELF_WIDTH = 40, // of the arrow of an actor's message to itself
    TRACE_SLOW_SHARE = 10, // slow: more than a tenth of the whole time
};

typedef struct {
    Actor__TraceHop *const *hops;
    size_t len;
    VEC(const char *) actors; // addresses, in the order of the columns
    int64_t begin_us, whole_us;
    arena_t *arena;
    text_t *out;
} trace_drawing_t;

static size_t column_of(trace_drawing_t *d, const char *address) {
    size_t at = 0;
    while (at < d->actors.len && !streq(d->actors.at[at], address)) at++;
    if (at == d->actors.len) vec_push(&d->actors, address);
    return at;
}

static int column_x(size_t column) {
    return TRACE_PAD + TRACE_TIMES_WIDTH + (int)column * TRACE_COLUMN_WIDTH +
           TRACE_COLUMN_WIDTH / 2;
}

static int64_t handled_at_us(const Actor__TraceHop *h) { return h->sent_us + h->queued_us; }

static void measure(trace_drawing_t *d) {
    int64_t end_us = INT64_MIN;
    d->begin_us = INT64_MAX;
    for (size_t i = 0; i < d->len; i++) {
        const Actor__TraceHop *h = d->hops[i];
        if (h->sent_us < d->begin_us) d->begin_us = h->sent_us;
        if (handled_at_us(h) + h->handled_us > end_us) end_us = handled_at_us(h) + h->handled_us;
        column_of(d, h->from);
        column_of(d, h->to);
    }
    d->whole_us = end_us - d->begin_us;
}

static bool is_command(const char *address) { return has_prefix(address, "cli/"); }
// A command's address has a random part.
static const char *shown_address(const char *address) {
    return is_command(address) ? "troupectl" : address;
}

static void draw_actor(trace_drawing_t *d, size_t column, int bottom) {
    const char *address = shown_address(d->actors.at[column]), *slash = strchr(address, '/');
    const char *role =
        slash ? arena_strndup(d->arena, address, (size_t)(slash - address)) : address;
    int x = column_x(column), width = TRACE_ACTOR_WIDTH;
    svg_line(d->out, x, TRACE_PAD + TRACE_ACTOR_HEIGHT, x, bottom, "life", NULL);
    svg_box(d->out, (svg_box_t){x - width / 2, TRACE_PAD, width, TRACE_ACTOR_HEIGHT},
            svg_role_class(role), address);
    svg_text(d->out, x, TRACE_PAD + 17, "title middle",
             svg_text_fit(d->arena, role, 13, width - 8));
    svg_text(d->out, x, TRACE_PAD + 32, "small quiet middle",
             svg_text_fit(d->arena, slash ? slash + 1 : "command", 11, width - 8));
}

static void draw_hop(trace_drawing_t *d, const Actor__TraceHop *h, int y) {
    const char *type = strrchr(h->type, '.') ? strrchr(h->type, '.') + 1 : h->type;
    int64_t spent_us = h->queued_us + h->handled_us;
    bool is_slow = spent_us * TRACE_SLOW_SHARE > d->whole_us;
    int from = column_x(column_of(d, h->from)), to = column_x(column_of(d, h->to));
    if (from == to) from += TRACE_SELF_WIDTH;
    svg_text(d->out, TRACE_PAD, y + 4, "small quiet",
             arena_printf(d->arena, "%.2f ms", (double)(handled_at_us(h) - d->begin_us) / 1000));
    svg_line(d->out, from, y, to, y,
             arena_printf(d->arena, "arrow%s%s", h->in_reply_to ? " answer" : "",
                          is_slow ? " slow" : ""),
             arena_printf(d->arena, "%s → %s: %s", shown_address(h->from), shown_address(h->to),
                          h->type));
    svg_text(d->out, (from + to) / 2, y - 6,
             is_slow ? "small middle label slow" : "small middle label",
             is_slow ? arena_printf(d->arena, "%s %.2f ms", type, (double)spent_us / 1000) : type);
}

void trace_drawing(Actor__TraceHop *const *hops, size_t len, text_t *out) {
    arena_t arena = {0};
    trace_drawing_t d = {.hops = hops,
                         .len = len < TRACE_DRAWING_HOPS_MAX ? len : TRACE_DRAWING_HOPS_MAX,
                         .arena = &arena,
                         .out = out};
    measure(&d);
    int top = TRACE_PAD + TRACE_ACTOR_HEIGHT, bottom = top + ((int)d.len + 1) * TRACE_HOP_HEIGHT;
    const char *explained[] = {
        arena_printf(
            &arena, "%.2f ms from the first message to the last handler.%s",
            (double)d.whole_us / 1000,
            d.len < len ? arena_printf(&arena, " The first %zu of %zu messages.", d.len, len) : ""),
        "Dashed: an answer. Orange: waiting and handling took more than a tenth of the whole "
        "time."};
    int width = column_x(d.actors.len) - TRACE_COLUMN_WIDTH / 2 + TRACE_PAD;
    int text_width = svg_text_width(explained[1], 11) + 2 * TRACE_PAD;
    svg_begin(out, width > text_width ? width : text_width, bottom + 52, "The path of a request");
    for (size_t i = 0; i < d.actors.len; i++) draw_actor(&d, i, bottom);
    for (size_t i = 0; i < d.len; i++) draw_hop(&d, hops[i], top + ((int)i + 1) * TRACE_HOP_HEIGHT);
    for (size_t i = 0; i < LENGTH_OF(explained); i++)
        svg_text(out, TRACE_PAD, bottom + 20 + 18 * (int)i, "small quiet", explained[i]);
    svg_end(out);
    vec_done(&d.actors);
    arena_done(&arena);
}
