#include "actors/apiserver/cluster/liveness.h"

void liveness_done(liveness_t *l) {
    size_t at = 0;
    const char *name;
    void *value;
    while (map_next(&l->nodes, &at, &name, &value)) {
        node_life_t *one = value;
        free(one->name);
        free(one);
    }
    map_done(&l->nodes);
}

bool liveness_heard(liveness_t *l, const char *node, uint64_t incarnation, int64_t heard_ms) {
    node_life_t *one = map_get(&l->nodes, node);
    if (!one && map_len(&l->nodes) >= LIVENESS_NODES_MAX) return false;
    if (!one) {
        one = NEW(node_life_t);
        one->name = str_dup(node);
        map_put(&l->nodes, node, one);
    }
    // The latest report counts, whatever its incarnation: a node may start with an earlier clock.
    if (one->incarnation && heard_ms < one->heard_ms) return true;
    one->incarnation = incarnation;
    one->heard_ms = heard_ms;
    return true;
}

int64_t liveness_pause_ms(const liveness_t *l, const char *node, uint64_t incarnation,
                          int64_t heard_ms) {
    const node_life_t *one = map_get(&l->nodes, node);
    if (!one || one->incarnation != incarnation || l->since_ms > one->heard_ms) return 0;
    bool was_checked = l->timely_ms >= one->heard_ms + LIVENESS_LATE_MS && l->timely_ms < heard_ms;
    return was_checked ? heard_ms - one->heard_ms : 0;
}

void liveness_forget(liveness_t *l, const char *node) {
    node_life_t *one = map_remove(&l->nodes, node);
    if (!one) return;
    free(one->name);
    free(one);
}

bool liveness_begin_check(liveness_t *l, int64_t now_ms) {
    if (l->is_checking) return false;
    l->is_checking = true;
    l->checking_ms = now_ms;
    return true;
}

void liveness_end_check(liveness_t *l, int64_t now_ms) {
    l->is_checking = false;
    l->checked_ms = l->checking_ms;
    if (now_ms - l->checking_ms < LIVENESS_LATE_MS) {
        l->timely_ms = l->checking_ms;
        return;
    }
    size_t at = 0;
    void *value;
    while (map_next(&l->nodes, &at, NULL, &value)) {
        node_life_t *one = value;
        if (one->excused_ms <= one->heard_ms) one->excused_ms = now_ms;
    }
}

static int64_t later(int64_t a_ms, int64_t b_ms) { return a_ms > b_ms ? a_ms : b_ms; }

// A map holds pointers: three addresses stand for the three facts.
static const char told_alive, told_late, told_silent;

void listener_done(listener_t *listener) { map_done(&listener->told); }

void listener_forget(listener_t *listener, const char *node) { map_remove(&listener->told, node); }

bool listener_wants(const listener_t *listener, const char *node) {
    return map_get(&listener->told, node) != &told_alive;
}

static int by_name(const void *a, const void *b) {
    return strcmp(((const node_news_t *)a)->node, ((const node_news_t *)b)->node);
}

static bool is_late(const listener_t *listener, const node_life_t *one, int64_t now_ms) {
    return now_ms - one->heard_ms >= listener->silent_after_ms / 2;
}

static void add_late_nodes(listener_t *listener, const liveness_t *l, int64_t now_ms,
                           node_news_list_t *news) {
    size_t at = 0;
    const char *name;
    void *value;
    while (map_next(&l->nodes, &at, &name, &value)) {
        const node_life_t *one = value;
        if (map_get(&listener->told, name) != &told_alive || !is_late(listener, one, now_ms))
            continue;
        map_put(&listener->told, name, (void *)&told_late);
        vec_push(news,
                 ((node_news_t){one->name, now_ms - one->heard_ms, false, one->incarnation, true}));
    }
}

bool listener_news(listener_t *listener, const liveness_t *l, int64_t now_ms,
                   node_news_list_t *ret_news, int64_t *ret_next_ms) {
    bool wants_check = false, has_silent = false;
    *ret_next_ms = INT64_MAX;
    size_t at = 0;
    const char *name;
    void *value;
    while (map_next(&l->nodes, &at, &name, &value)) {
        const node_life_t *one = value;
        const void *told = map_get(&listener->told, name);
        int64_t silent_after_ms = later(listener->silent_after_ms, one->lone_timeout_ms);
        int64_t timeout_ms =
            later(silent_after_ms, listener->grants_allowances ? one->allowance_ms : 0);
        bool is_recent = now_ms - one->heard_ms < timeout_ms;
        // An allowance that comes after the timeout does not bring a node back.
        if (told == &told_silent && now_ms - one->heard_ms >= listener->silent_after_ms) continue;
        int64_t from_ms =
            later(later(one->heard_ms, one->excused_ms), later(l->since_ms, listener->since_ms));
        int64_t check_at_ms = from_ms + silent_after_ms / 2;
        bool is_checked = l->checked_ms >= check_at_ms;
        int64_t due_ms = is_checked ? from_ms + timeout_ms : check_at_ms;
        bool silent = is_checked && now_ms >= due_ms;
        wants_check |= !is_checked && now_ms >= due_ms;
        if (now_ms < due_ms && due_ms < *ret_next_ms) *ret_next_ms = due_ms;
        void *fact = (void *)(silent ? &told_silent : &told_alive);
        if (told == fact || (!silent && !is_recent)) continue;
        if (told == &told_late && !silent && is_late(listener, one, now_ms)) continue;
        has_silent |= silent;
        map_put(&listener->told, name, fact);
        vec_push(ret_news,
                 ((node_news_t){one->name, now_ms - one->heard_ms, silent, one->incarnation}));
    }
    if (ret_news->len > 1) qsort(ret_news->at, ret_news->len, sizeof *ret_news->at, by_name);
    if (has_silent) add_late_nodes(listener, l, now_ms, ret_news);
    return wants_check;
}
