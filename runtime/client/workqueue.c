#include "runtime/client/workqueue.h"
#include "runtime/base/backoff.h"

typedef enum { ITEM_IDLE, ITEM_WAITING, ITEM_QUEUED, ITEM_PROCESSING } item_state_t;

enum { TURNS_FROM_LEN = 8 }; // a shorter queue is first in, first out

// The queued keys of one namespace. One of them is in the queue's list, and the others wait here.
typedef struct {
    workitem_t *first, *last;
    char name[];
} workqueue_group_t;

// idle: remembered only for its failures.
struct workitem {
    char *key;
    item_state_t state;
    bool again;          // added while processing
    int64_t again_at_ms; // … 0: at once, else not before
    int64_t due_ms;      // waiting
    int64_t rested_ms;   // not given out before
    bool rests;          // waiting for that alone: there is nothing to do yet
    size_t heap_at;      // waiting: its place in the heap
    unsigned failures;
    int64_t failing_since_ms;
    int64_t since_ms; // queued, or processing
    workitem_t *next; // queued
    workqueue_group_t *group; // queued; NULL: the queue was short
};

void workqueue_init(workqueue_t *q, int64_t backoff_first_ms, int64_t backoff_max_ms) {
    *q = (workqueue_t){
        .groups.borrows_keys = true,
        .backoff_first_ms = backoff_first_ms ? backoff_first_ms : WORKQUEUE_BACKOFF_FIRST_MS,
        .backoff_max_ms = backoff_max_ms ? backoff_max_ms : WORKQUEUE_BACKOFF_MAX_MS,
    };
    assert(q->backoff_first_ms > 0 && q->backoff_first_ms <= q->backoff_max_ms);
}

static void item_free(workitem_t *item) {
    free(item->key);
    free(item);
}

void workqueue_done_all(workqueue_t *q) {
    size_t at = 0;
    const char *key;
    void *item;
    while (map_next(&q->items, &at, &key, &item)) item_free(item);
    map_done(&q->items);
    for (at = 0; map_next(&q->groups, &at, &key, &item);) free(item);
    map_done(&q->groups);
    vec_done(&q->heap);
    *q = (workqueue_t){0};
}

// ---- the heap of waiting keys ------------------------------------------------------------------

static bool is_before(const workitem_t *a, const workitem_t *b) {
    return a->due_ms != b->due_ms ? a->due_ms < b->due_ms : strcmp(a->key, b->key) < 0;
}

static void heap_set(workqueue_t *q, size_t at, workitem_t *item) {
    q->heap.at[at] = item;
    item->heap_at = at;
}

static void heap_up(workqueue_t *q, size_t at) {
    workitem_t *item = q->heap.at[at];
    while (at > 0 && is_before(item, q->heap.at[(at - 1) / 2])) {
        heap_set(q, at, q->heap.at[(at - 1) / 2]);
        at = (at - 1) / 2;
    }
    heap_set(q, at, item);
}

static void heap_down(workqueue_t *q, size_t at) {
    workitem_t *item = q->heap.at[at];
    for (;;) {
        size_t child = 2 * at + 1;
        if (child >= q->heap.len) break;
        if (child + 1 < q->heap.len && is_before(q->heap.at[child + 1], q->heap.at[child])) child++;
        if (!is_before(q->heap.at[child], item)) break;
        heap_set(q, at, q->heap.at[child]);
        at = child;
    }
    heap_set(q, at, item);
}

static void heap_remove(workqueue_t *q, workitem_t *item) {
    size_t at = item->heap_at;
    assert(q->heap.at[at] == item);
    workitem_t *last = q->heap.at[--q->heap.len];
    if (last == item) return;
    heap_set(q, at, last);
    heap_up(q, at);
    heap_down(q, last->heap_at);
}

// ---- moves -------------------------------------------------------------------------------------

static workitem_t *item_of(workqueue_t *q, const char *key) {
    assert(key && *key);
    workitem_t *item = map_get(&q->items, key);
    if (item) return item;
    item = NEW(workitem_t);
    item->key = str_dup(key);
    map_put(&q->items, key, item);
    return item;
}

static void append(workitem_t **first, workitem_t **last, workitem_t *item) {
    item->next = NULL;
    *(*last ? &(*last)->next : first) = item;
    *last = item;
}

static workitem_t *take_first(workitem_t **first, workitem_t **last) {
    workitem_t *item = *first;
    if (item) *first = x_steal(&item->next);
    if (!*first) *last = NULL;
    return item;
}

static void join_group(workqueue_t *q, workitem_t *item) {
    const char *slash = strrchr(item->key, '/');
    size_t len = slash ? (size_t)(slash - item->key) : 0;
    item->group = map_get_n(&q->groups, item->key, len);
    if (item->group) return append(&item->group->first, &item->group->last, item);
    item->group = mem_new(sizeof *item->group + len + 1);
    memcpy(item->group->name, item->key, len);
    map_put(&q->groups, item->group->name, item->group);
    append(&q->first, &q->last, item);
}

static void leave_group(workqueue_t *q, workitem_t *item) {
    workqueue_group_t *group = x_steal(&item->group);
    workitem_t *next = take_first(&group->first, &group->last);
    if (next) return append(&q->first, &q->last, next);
    free(map_remove(&q->groups, group->name));
}

static void enqueue(workqueue_t *q, workitem_t *item) {
    if (item->state == ITEM_WAITING) heap_remove(q, item);
    item->state = ITEM_QUEUED;
    item->since_ms = q->now_ms;
    q->adds++;
    if (q->queued_len < TURNS_FROM_LEN && !map_len(&q->groups))
        append(&q->first, &q->last, item);
    else
        join_group(q, item);
    q->queued_len++;
}

static void wait_until(workqueue_t *q, workitem_t *item, int64_t due_ms) {
    if (due_ms < item->rested_ms) due_ms = item->rested_ms;
    if (item->state == ITEM_WAITING && item->rests) { // nothing was due: this is, however late
        heap_remove(q, item);
        item->state = ITEM_IDLE;
    }
    item->rests = false;
    if (item->state == ITEM_WAITING) {
        if (due_ms >= item->due_ms) return;
        item->due_ms = due_ms;
        heap_up(q, item->heap_at);
        return;
    }
    item->state = ITEM_WAITING;
    item->due_ms = due_ms;
    vec_push(&q->heap, item);
    heap_up(q, q->heap.len - 1);
}

// The queue knows no clock here: a rest that is over ends with the next look.
static void add_rested(workqueue_t *q, workitem_t *item) {
    if (item->rested_ms)
        wait_until(q, item, item->rested_ms);
    else
        enqueue(q, item);
}

void workqueue_add(workqueue_t *q, const char *key) {
    workitem_t *item = item_of(q, key);
    if (item->state == ITEM_QUEUED) return;
    if (item->state == ITEM_PROCESSING) {
        item->again = true;
        item->again_at_ms = 0;
        return;
    }
    add_rested(q, item);
}

void workqueue_add_after(workqueue_t *q, const char *key, int64_t now_ms, int64_t delay_ms) {
    if (delay_ms <= 0) {
        workqueue_add(q, key);
        return;
    }
    workitem_t *item = item_of(q, key);
    int64_t due_ms = now_ms + delay_ms;
    if (item->state == ITEM_QUEUED) return;
    if (item->state == ITEM_PROCESSING) {
        if (!item->again || due_ms < item->again_at_ms) item->again_at_ms = due_ms;
        item->again = true;
        return;
    }
    wait_until(q, item, due_ms);
}

void workqueue_add_limited(workqueue_t *q, const char *key, int64_t now_ms) {
    workitem_t *item = item_of(q, key);
    const backoff_t backoff = {.first_ms = q->backoff_first_ms, .max_ms = q->backoff_max_ms};
    int64_t delay_ms = backoff_after_ms(backoff, (int64_t)item->failures + 1);
    // A key that changes often fails many times in a short outage. It waits no longer than that
    // outage has lasted.
    if (!item->failures) item->failing_since_ms = now_ms;
    int64_t failing_ms = now_ms - item->failing_since_ms + q->backoff_first_ms;
    if (delay_ms > failing_ms) delay_ms = failing_ms;
    item->failures++;
    q->retries++;
    workqueue_add_after(q, key, now_ms, delay_ms);
}

static void drop_if_idle(workqueue_t *q, workitem_t *item) {
    if (item->state != ITEM_IDLE || item->failures) return;
    map_remove(&q->items, item->key);
    item_free(item);
}

void workqueue_forget(workqueue_t *q, const char *key) {
    workitem_t *item = map_get(&q->items, key);
    if (!item) return;
    item->failures = 0;
    drop_if_idle(q, item);
}

unsigned workqueue_failures(const workqueue_t *q, const char *key) {
    const workitem_t *item = map_get(&q->items, key);
    return item ? item->failures : 0;
}

static void end_rest(workqueue_t *q, workitem_t *item) {
    heap_remove(q, item);
    item->state = ITEM_IDLE;
    item->rests = false;
    item->rested_ms = 0;
    drop_if_idle(q, item);
}

const char *workqueue_next(workqueue_t *q, int64_t now_ms) {
    q->now_ms = now_ms;
    while (q->heap.len && q->heap.at[0]->due_ms <= now_ms)
        if (q->heap.at[0]->rests)
            end_rest(q, q->heap.at[0]);
        else
            enqueue(q, q->heap.at[0]);
    workitem_t *item = take_first(&q->first, &q->last);
    if (!item) return NULL;
    if (item->group) leave_group(q, item);
    q->queued_len--;
    q->processing_len++;
    item->state = ITEM_PROCESSING;
    histogram_add(&q->waits, (now_ms - item->since_ms) * 1000);
    item->since_ms = now_ms;
    item->again = false;
    item->rested_ms = q->rest_ms ? now_ms + q->rest_ms : 0;
    return item->key;
}

void workqueue_rest_until(workqueue_t *q, const char *key, int64_t until_ms) {
    workitem_t *item = map_get(&q->items, key);
    assert(item && item->state == ITEM_PROCESSING);
    if (until_ms > item->rested_ms) item->rested_ms = until_ms;
}

void workqueue_finish(workqueue_t *q, const char *key) {
    workitem_t *item = map_get(&q->items, key);
    assert(item && item->state == ITEM_PROCESSING);
    q->processing_len--;
    histogram_add(&q->works, (q->now_ms - item->since_ms) * 1000);
    item->state = ITEM_IDLE;
    if (!item->again) {
        if (item->rested_ms) wait_until(q, item, item->rested_ms);
        item->rests = item->rested_ms != 0;
        drop_if_idle(q, item);
        return;
    }
    item->again = false;
    if (item->again_at_ms == 0)
        add_rested(q, item);
    else
        wait_until(q, item, item->again_at_ms);
}

void workqueue_collect(const workqueue_t *q, const char *name, metrics_sink_t *sink) {
    const char *labels = arena_printf(sink->arena, "name=\"%s\"", name);
    metrics_add_gauge(sink, "workqueue_depth", labels, (int64_t)q->queued_len);
    metrics_add_counter(sink, "workqueue_adds_total", labels, q->adds);
    metrics_add_counter(sink, "workqueue_retries_total", labels, q->retries);
    metrics_add_histogram(sink, "workqueue_queue_duration_seconds", labels, &q->waits);
    metrics_add_histogram(sink, "workqueue_work_duration_seconds", labels, &q->works);
}

int64_t workqueue_deadline_ms(const workqueue_t *q) {
    if (q->first) return 0;
    return q->heap.len ? q->heap.at[0]->due_ms : INT64_MAX;
}
