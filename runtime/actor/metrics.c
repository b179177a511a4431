#include "runtime/actor/metrics.h"
#include "runtime/base/check.h"

// What every actor has, one row a family.
static const struct {
    const char *name, *kind;
    size_t offset;
    bool is_32;
} families[] = {
#define FAMILY(name, kind, field, is_32) \
    { name, kind, offsetof(Actor__ActorInfo, field), is_32 }
    FAMILY("troupe_actor_messages_total", "counter", messages, false),
    FAMILY("troupe_actor_handling_microseconds_total", "counter", handling_us, false),
    FAMILY("troupe_actor_mailbox_depth", "gauge", mailbox_depth, false),
    FAMILY("troupe_actor_mailbox_wait_microseconds", "gauge", mailbox_wait_us, false),
    FAMILY("troupe_actor_restarts_total", "counter", restarts, true),
    FAMILY("troupe_actor_overruns_total", "counter", overruns, false),
    FAMILY("troupe_actor_dead_letters_total", "counter", dead_letters, false),
};

static void add_label_value(text_t *out, const char *value) {
    for (const char *c = value; *c; c++) {
        if (*c == '\\' || *c == '"') text_addc(out, '\\');
        if (*c == '\n')
            text_add(out, "\\n");
        else
            text_addc(out, *c);
    }
}

// Links and stewards of several processes may bear the same name: the process belongs to it.
static void add_labels(text_t *out, const char *actor, const char *process) {
    text_add(out, "{actor=\"");
    add_label_value(out, actor);
    text_add(out, "\",process=\"");
    add_label_value(out, process);
    text_addc(out, '"');
}

static void print_infos(const Actor__ActorInfos *infos, text_t *out) {
    for (size_t f = 0; f < LENGTH_OF(families); f++) {
        text_addf(out, "# TYPE %s %s\n", families[f].name, families[f].kind);
        for (size_t i = 0; i < infos->n_actors; i++) {
            if (actor_info_is_silent(infos->actors[i])) continue; // nothing is known of it
            const char *at = (const char *)infos->actors[i] + families[f].offset;
            uint64_t value = families[f].is_32 ? *(const uint32_t *)at : *(const uint64_t *)at;
            text_add(out, families[f].name);
            add_labels(out, infos->actors[i]->address, infos->actors[i]->process);
            text_addf(out, "} %llu\n", (unsigned long long)value);
        }
    }
}

const char *metrics_escape(arena_t *arena, const char *value) {
    text_t out = {.arena = arena};
    add_label_value(&out, value);
    return text_str(&out);
}

typedef struct {
    const Actor__Metric *metric;
    size_t index, name_len, family_len; // the samples of a histogram have longer names
} metrics_sample_t;

static bool ends_with(const metrics_sample_t *s, const char *end) {
    size_t len = strlen(end);
    return s->name_len >= len && memcmp(s->metric->name + s->name_len - len, end, len) == 0;
}

static metrics_sample_t sample_of(const Actor__Metric *metric, size_t index) {
    static const char *const ends[] = {"_seconds_bucket", "_seconds_sum", "_seconds_count"};
    metrics_sample_t s = {metric, index, strcspn(metric->name, "{")};
    s.family_len = s.name_len;
    for (size_t i = 0; i < LENGTH_OF(ends); i++)
        if (ends_with(&s, ends[i])) s.family_len -= strlen(ends[i]) - strlen("_seconds");
    return s;
}

static int family_order(const metrics_sample_t *x, const metrics_sample_t *y) {
    size_t len = x->family_len < y->family_len ? x->family_len : y->family_len;
    int order = memcmp(x->metric->name, y->metric->name, len);
    return order ? order : (x->family_len > len) - (y->family_len > len);
}

// The samples of a histogram keep their order: bounds must rise.
static int sample_order(const void *a, const void *b) {
    const metrics_sample_t *x = a, *y = b;
    int order = family_order(x, y);
    if (!order && x->family_len == x->name_len) order = strcmp(x->metric->name, y->metric->name);
    if (!order) order = strcmp(x->metric->actor, y->metric->actor);
    return order ? order : (x->index > y->index) - (x->index < y->index);
}

static void print_sample(const metrics_sample_t *s, text_t *out) {
    const Actor__Metric *m = s->metric;
    const char *own_labels = m->name + s->name_len; // `{verb="get"}`, or ""
    text_addn(out, m->name, s->name_len);
    if (*m->actor) {
        add_labels(out, m->actor, m->process);
        text_addc(out, *own_labels ? ',' : '}');
        own_labels += *own_labels != 0;
    }
    text_add(out, own_labels);
    if (ends_with(s, "_seconds_sum") || ends_with(s, "_seconds_total"))
        text_addf(out, " %.6f\n", (double)m->value / 1e6);
    else
        text_addf(out, " %lld\n", (long long)m->value);
}

void metrics_print(const Actor__ActorInfos *infos, const Actor__Metrics *metrics, text_t *out) {
    if (infos) print_infos(infos, out);
    if (!metrics || !metrics->n_metrics) return;
    metrics_sample_t *sorted = mem_new(metrics->n_metrics * sizeof *sorted);
    for (size_t i = 0; i < metrics->n_metrics; i++) sorted[i] = sample_of(metrics->metrics[i], i);
    qsort(sorted, metrics->n_metrics, sizeof *sorted, sample_order);
    for (size_t i = 0; i < metrics->n_metrics; i++) {
        const metrics_sample_t *s = &sorted[i];
        if (!i || family_order(s - 1, s))
            text_addf(out, "# TYPE %.*s %s\n", (int)s->family_len, s->metric->name,
                      s->family_len < s->name_len ? "histogram"
                      : s->metric->is_gauge       ? "gauge"
                                                  : "counter");
        print_sample(s, out);
    }
    free(sorted);
}
