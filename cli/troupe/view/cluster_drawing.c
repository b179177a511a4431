#include "cli/troupe/view/cluster_drawing.h"
#include "runtime/format/svg.h"

enum {
    DRAWING_PAD = 16,
    DRAWING_FONT = 13,
    ACTOR_WIDTH = 92,
    ACTOR_HEIGHT = 22,
    ACTOR_GAP = 6,
    PROCESS_PAD = 10,
    PROCESS_TITLE = 20,
    PROCESS_GAP = 12,
    PROCESS_NAME_MAX = 180, // pixels
    FRAME_TITLE = 22,
    GROUP_GAP = 24,
    LEVEL_GAP = 56,
    GROUP_COLUMNS_MAX = 4,
    GROUP_DRAWN_MAX = 40,   // of more processes only their number is shown
    LEVEL_WIDTH_MAX = 1000, // a level that is wider goes on below
    LEGEND_WIDTH = 400,
};

static const char *const drawing_legend[][2] = {
    {"api", "API"}, {"control", "control"}, {"storage", "storage"}, {"node", "node"}};

// Processes with the same roles and links.
typedef struct {
    size_t *members; // indexes of processes
    size_t len, drawn_len;
    bool is_mesh;   // its processes are linked to each other
    size_t level;   // steps from the process with the most links
    bool has_notes; // a second line in its processes: host, pods
    int columns, actor_columns, process_width, process_height;
    int line_width; // of all groups beside it
    svg_box_t box;
} drawing_group_t;

typedef struct {
    const cluster_parts_t *of;
    arena_t *arena;
    text_t *out;
    bool *linked;       // [from * processes_len + to]
    const char **roles; // of each process, sorted, in one text
    drawing_group_t *groups;
    size_t groups_len, levels_len;
    bool has_hosts; // more than one
    int width, height;
} drawing_t;

static int by_role(const void *a, const void *b) {
    const part_actor_t *x = a, *y = b;
    size_t rank_x = svg_role_rank(x->role), rank_y = svg_role_rank(y->role);
    if (rank_x != rank_y) return rank_x < rank_y ? -1 : 1;
    int order = strcmp(x->role, y->role);
    return order ? order : strcmp(x->address, y->address);
}

// ---- groups -------------------------------------------------------------------------------------
static bool is_linked(const drawing_t *d, size_t a, size_t b) {
    return d->linked[a * d->of->processes_len + b];
}

static bool are_alike(const drawing_t *d, size_t a, size_t b) {
    if (!streq(d->roles[a], d->roles[b])) return false;
    for (size_t other = 0; other < d->of->processes_len; other++)
        if (other != a && other != b && is_linked(d, a, other) != is_linked(d, b, other))
            return false;
    return true;
}

static bool are_groups_linked(const drawing_t *d, const drawing_group_t *a,
                              const drawing_group_t *b) {
    return is_linked(d, a->members[0], b->members[0]);
}

static void make_groups(drawing_t *d) {
    size_t len = d->of->processes_len;
    d->groups = ARENA_ARRAY(d->arena, drawing_group_t, len + 1);
    for (size_t i = 0; i < len; i++) {
        size_t at = 0;
        while (at < d->groups_len && !are_alike(d, d->groups[at].members[0], i)) at++;
        drawing_group_t *group = &d->groups[at];
        if (at == d->groups_len) {
            d->groups_len++;
            group->members = ARENA_ARRAY(d->arena, size_t, len - i);
        } else
            group->is_mesh = is_linked(d, group->members[0], i);
        group->members[group->len++] = i;
    }
}

// ---- levels -------------------------------------------------------------------------------------
static size_t links_of(const drawing_t *d, const drawing_group_t *group) {
    size_t count = 0;
    for (size_t i = 0; i < d->of->processes_len; i++) count += is_linked(d, group->members[0], i);
    return count;
}

// Everything that is linked to a group of this level, directly or not, gets the levels below it.
static void set_levels_from(drawing_t *d, bool *has_level, size_t level) {
    for (bool is_found = true; is_found; level++) {
        is_found = false;
        for (size_t i = 0; i < d->groups_len; i++) {
            if (!has_level[i] || d->groups[i].level != level) continue;
            for (size_t j = 0; j < d->groups_len; j++) {
                if (has_level[j] || !are_groups_linked(d, &d->groups[i], &d->groups[j])) continue;
                d->groups[j].level = level + 1;
                has_level[j] = is_found = true;
            }
        }
        d->levels_len = level + 1;
    }
}

static void set_levels(drawing_t *d) {
    bool *has_level = ARENA_ARRAY(d->arena, bool, d->groups_len + 1);
    for (;;) {
        size_t top = d->groups_len, top_links = 0;
        for (size_t i = 0; i < d->groups_len; i++) {
            size_t links = links_of(d, &d->groups[i]);
            if (has_level[i] || (top < d->groups_len && links <= top_links)) continue;
            top = i;
            top_links = links;
        }
        if (top == d->groups_len) return;
        has_level[top] = true;
        d->groups[top].level = d->levels_len;
        set_levels_from(d, has_level, d->levels_len);
    }
}

// ---- places -------------------------------------------------------------------------------------
static int max_int(int a, int b) { return a > b ? a : b; }

// "on HOST, 3 pods", or less.
static const char *note_of(const drawing_t *d, const part_process_t *process) {
    bool is_named_so = !d->has_hosts || streq(process->host, process->name);
    const char *host = is_named_so ? "" : process->host;
    text_t note = {.arena = d->arena};
    if (*host) text_addf(&note, "on %s", host);
    if (process->pods_len)
        text_addf(&note, "%s%zu pod%s", *host ? ", " : "", process->pods_len,
                  process->pods_len == 1 ? "" : "s");
    return text_str(&note);
}

static void measure(drawing_t *d, drawing_group_t *group) {
    size_t actors = 0;
    int name_width = 0;
    for (size_t i = 0; i < group->len; i++) {
        const part_process_t *p = &d->of->processes[group->members[i]];
        if (p->actors_len > actors) actors = p->actors_len;
        name_width = max_int(name_width, svg_text_width(p->name, DRAWING_FONT));
        group->has_notes |= *note_of(d, p) != '\0';
    }
    if (name_width > PROCESS_NAME_MAX) name_width = PROCESS_NAME_MAX;
    group->actor_columns = actors > 1 ? 2 : 1;
    int rows = ((int)actors + group->actor_columns - 1) / group->actor_columns;
    int actors_width = group->actor_columns * (ACTOR_WIDTH + ACTOR_GAP) - ACTOR_GAP;
    group->process_width = 2 * PROCESS_PAD + max_int(actors_width, name_width);
    group->process_height = 2 * PROCESS_PAD + PROCESS_TITLE * (1 + group->has_notes) +
                            rows * (ACTOR_HEIGHT + ACTOR_GAP) - ACTOR_GAP;
    group->drawn_len = group->len > GROUP_DRAWN_MAX ? GROUP_DRAWN_MAX : group->len;
    assert(group->len > 0); // it was made for its first member
    group->columns = group->len < GROUP_COLUMNS_MAX ? (int)group->len : GROUP_COLUMNS_MAX;
    int lines = ((int)group->drawn_len + group->columns - 1) / group->columns;
    group->box.width = group->columns * (group->process_width + PROCESS_GAP) - PROCESS_GAP;
    group->box.height = lines * (group->process_height + PROCESS_GAP) - PROCESS_GAP;
    if (group->len == 1) return; // no frame
    group->box.width += 2 * PROCESS_GAP;
    group->box.height += 2 * PROCESS_GAP + FRAME_TITLE;
}

// The groups of a level, each followed by those that are linked to it.
static size_t order_level(const drawing_t *d, size_t level, size_t *ret_order) {
    size_t len = 0;
    bool *is_placed = ARENA_ARRAY(d->arena, bool, d->groups_len + 1);
    for (size_t i = 0; i < d->groups_len; i++) {
        if (is_placed[i] || d->groups[i].level != level) continue;
        is_placed[i] = true;
        ret_order[len++] = i;
        for (size_t j = i + 1; j < d->groups_len; j++) {
            if (is_placed[j] || d->groups[j].level != level ||
                !are_groups_linked(d, &d->groups[i], &d->groups[j]))
                continue;
            is_placed[j] = true;
            ret_order[len++] = j;
        }
    }
    return len;
}

// Puts groups[order[from .. to)] in one line at d->height.
static void place_line(drawing_t *d, const size_t *order, size_t len) {
    int x = DRAWING_PAD, height = 0;
    for (size_t i = 0; i < len; i++) {
        drawing_group_t *group = &d->groups[order[i]];
        group->box.x = x;
        group->box.y = d->height;
        x += group->box.width + GROUP_GAP;
        height = max_int(height, group->box.height);
    }
    for (size_t i = 0; i < len; i++) d->groups[order[i]].line_width = x - GROUP_GAP - DRAWING_PAD;
    d->width = max_int(d->width, x - GROUP_GAP + DRAWING_PAD);
    d->height += height + LEVEL_GAP;
}

static void place_groups(drawing_t *d) {
    size_t *order = ARENA_ARRAY(d->arena, size_t, d->groups_len + 1);
    for (size_t i = 0; i < d->groups_len; i++) measure(d, &d->groups[i]);
    for (size_t level = 0; level < d->levels_len; level++) {
        size_t len = order_level(d, level, order), from = 0;
        int width = 0;
        for (size_t i = 0; i < len; i++) {
            int own = d->groups[order[i]].box.width + GROUP_GAP;
            if (i > from && width + own > LEVEL_WIDTH_MAX) {
                place_line(d, order + from, i - from);
                from = i;
                width = 0;
            }
            width += own;
        }
        place_line(d, order + from, len - from);
    }
}

// ---- shapes -------------------------------------------------------------------------------------
static bool has_failed(const part_actor_t *actor) {
    return actor->state && !streq(actor->state, "ready");
}

static void draw_actor(drawing_t *d, const part_actor_t *actor, int x, int y) {
    const char *classes =
        arena_printf(d->arena, "%s%s%s", svg_role_class(actor->role), actor->leads ? " leads" : "",
                     has_failed(actor) ? " failed" : "");
    const char *tip = arena_printf(d->arena, "%s%s%s%s", actor->address, actor->state ? ": " : "",
                                   or_empty(actor->state), actor->leads ? ", leads" : "");
    svg_box(d->out, (svg_box_t){x, y, ACTOR_WIDTH, ACTOR_HEIGHT}, classes, tip);
    svg_text(d->out, x + ACTOR_WIDTH / 2, y + 15, "small middle",
             svg_text_fit(d->arena, actor->role, 11, ACTOR_WIDTH - 4));
}

static void draw_process(drawing_t *d, const drawing_group_t *group, size_t process, int x, int y) {
    const part_process_t *p = &d->of->processes[process];
    int width = group->process_width;
    svg_box(d->out, (svg_box_t){x, y, width, group->process_height}, "process", NULL);
    x += PROCESS_PAD;
    y += PROCESS_PAD;
    int text_width = width - 2 * PROCESS_PAD;
    svg_text(d->out, x, y + 11, "title", svg_text_fit(d->arena, p->name, DRAWING_FONT, text_width));
    y += PROCESS_TITLE;
    if (group->has_notes) {
        svg_text(d->out, x, y + 9, "small quiet",
                 svg_text_fit(d->arena, note_of(d, p), 11, text_width));
        y += PROCESS_TITLE;
    }
    for (size_t i = 0; i < p->actors_len; i++)
        draw_actor(d, &p->actors[i], x + (int)i % group->actor_columns * (ACTOR_WIDTH + ACTOR_GAP),
                   y + (int)i / group->actor_columns * (ACTOR_HEIGHT + ACTOR_GAP));
}

static void draw_group(drawing_t *d, const drawing_group_t *group) {
    int x = group->box.x, y = group->box.y;
    if (group->len > 1) {
        svg_box(d->out, group->box, "frame", NULL);
        const char *more =
            group->drawn_len < group->len
                ? arena_printf(d->arena, ", the first %zu are shown", group->drawn_len)
                : "";
        svg_text(d->out, x + PROCESS_GAP, y + 20, "quiet",
                 arena_printf(d->arena, "%zu processes%s%s", group->len,
                              group->is_mesh ? ", all linked to each other" : "", more));
        x += PROCESS_GAP;
        y += PROCESS_GAP + FRAME_TITLE;
    }
    for (size_t i = 0; i < group->drawn_len; i++)
        draw_process(d, group, group->members[i],
                     x + (int)i % group->columns * (group->process_width + PROCESS_GAP),
                     y + (int)i / group->columns * (group->process_height + PROCESS_GAP));
}

static void draw_links(drawing_t *d) {
    for (size_t i = 0; i < d->groups_len; i++)
        for (size_t j = 0; j < d->groups_len; j++) {
            const drawing_group_t *a = &d->groups[i], *b = &d->groups[j];
            bool is_once = a->box.y < b->box.y || (a->box.y == b->box.y && i < j);
            if (!is_once || !are_groups_linked(d, a, b)) continue;
            // Between neighbours on one line the curve runs below them.
            int from_x = a->box.x + a->box.width / 2, to_x = b->box.x + b->box.width / 2;
            int to_y = a->box.y == b->box.y ? b->box.y + b->box.height : b->box.y;
            svg_curve(d->out, from_x, a->box.y + a->box.height, to_x, to_y, "link");
        }
}

static void draw_legend(drawing_t *d, int y) {
    int x = DRAWING_PAD;
    for (size_t i = 0; i < LENGTH_OF(drawing_legend); i++) {
        svg_box(d->out, (svg_box_t){x, y, 14, 14}, drawing_legend[i][0], NULL);
        svg_text(d->out, x + 20, y + 11, "small quiet", drawing_legend[i][1]);
        x += 32 + svg_text_width(drawing_legend[i][1], 11);
    }
}

static bool has_actor(const drawing_t *d, bool (*is_it)(const part_actor_t *)) {
    for (size_t i = 0; i < d->of->processes_len; i++)
        for (size_t j = 0; j < d->of->processes[i].actors_len; j++)
            if (is_it(&d->of->processes[i].actors[j])) return true;
    return false;
}
static bool does_lead(const part_actor_t *actor) { return actor->leads; }

// What the marks mean that this picture has.
static const char *explanation(drawing_t *d) {
    bool has_frames = false;
    for (size_t i = 0; i < d->groups_len; i++)
        has_frames |= d->groups[i].len > 1 && links_of(d, &d->groups[i]) > 0;
    return arena_printf(
        d->arena, "%s%s%s",
        has_frames && d->groups_len > 1
            ? "A line between frames links every process of one with every process of the other. "
            : "",
        has_actor(d, does_lead) ? "Thick border: leads. " : "",
        has_actor(d, has_failed) ? "Red: not ready." : "");
}

// ---- the whole ----------------------------------------------------------------------------------
static void read_parts(drawing_t *d) {
    size_t len = d->of->processes_len;
    d->linked = ARENA_ARRAY(d->arena, bool, len *len + 1);
    d->roles = ARENA_ARRAY(d->arena, const char *, len + 1);
    for (size_t i = 0; i < d->of->links_len; i++) {
        const part_link_t *link = &d->of->links[i];
        d->linked[link->from * len + link->to] = d->linked[link->to * len + link->from] = true;
    }
    for (size_t i = 0; i < len; i++) {
        part_process_t *p = &d->of->processes[i];
        qsort(p->actors, p->actors_len, sizeof *p->actors, by_role);
        text_t roles = {.arena = d->arena};
        for (size_t j = 0; j < p->actors_len; j++) text_addf(&roles, "%s ", p->actors[j].role);
        d->roles[i] = text_str(&roles);
        d->has_hosts |= !streq(p->host, d->of->processes[0].host);
    }
}

void cluster_drawing(const cluster_parts_t *parts, text_t *out) {
    arena_t arena = {0};
    drawing_t d = {.of = parts, .arena = &arena, .out = out, .height = DRAWING_PAD};
    read_parts(&d);
    make_groups(&d);
    set_levels(&d);
    place_groups(&d);
    const char *explained = explanation(&d);
    d.width =
        max_int(d.width, max_int(LEGEND_WIDTH, svg_text_width(explained, 11) + 2 * DRAWING_PAD));
    for (size_t i = 0; i < d.groups_len; i++)
        d.groups[i].box.x += (d.width - 2 * DRAWING_PAD - d.groups[i].line_width) / 2;
    int legend_y = d.height - LEVEL_GAP / 2;
    svg_begin(out, d.width, legend_y + (*explained ? 50 : 30),
              "Processes, actors and links of a cluster");
    draw_links(&d);
    for (size_t i = 0; i < d.groups_len; i++) draw_group(&d, &d.groups[i]);
    draw_legend(&d, legend_y);
    svg_text(out, DRAWING_PAD, legend_y + 34, "small quiet", explained);
    svg_end(out);
    arena_done(&arena);
}
