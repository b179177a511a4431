#include "actors/apiserver/http/fairness_queues.h"
#include "runtime/api/kinds.h"
#include "runtime/base/text.h"

typedef Flowcontrol__PriorityLevelConfiguration fairness_object_t;

typedef struct {
    uint64_t id;
    int64_t since_ms;
} fairness_waiter_t;
struct fairness_flow {
    char *name;
    VEC(fairness_waiter_t) requests; // the oldest first
};

// ---- levels -------------------------------------------------------------------------------------
static size_t positive(int32_t number) { return number > 0 ? (size_t)number : 0; }

static size_t percent_of(size_t seats, int32_t percent) {
    return (seats * positive(percent) + 50) / 100;
}

static size_t concurrency_shares(const fairness_object_t *object) {
    const Flowcontrol__PriorityLevelConfigurationSpec *spec = object->spec;
    if (spec && spec->limited) return positive(spec->limited->nominalconcurrencyshares);
    return spec && spec->exempt ? positive(spec->exempt->nominalconcurrencyshares) : 0;
}

static void set_limits(fairness_level_t *level, const fairness_object_t *object, size_t seats) {
    const Flowcontrol__PriorityLevelConfigurationSpec *spec = object->spec;
    const Flowcontrol__LimitedPriorityLevelConfiguration *limited = spec ? spec->limited : NULL;
    free(level->uid);
    level->uid = str_dup(or_empty(object_meta_read(&object->base)->uid));
    level->is_deleted = false;
    level->is_exempt = !limited;
    level->seats = seats;
    level->flow_waiting_max = level->waiting_max = 0;
    if (!limited) {
        level->lendable =
            spec && spec->exempt ? percent_of(seats, spec->exempt->lendablepercent) : 0;
        return;
    }
    level->lendable = percent_of(seats, limited->lendablepercent);
    level->borrowable = limited->has_borrowinglimitpercent
                            ? percent_of(seats, limited->borrowinglimitpercent)
                            : SIZE_MAX;
    const Flowcontrol__QueuingConfiguration *queuing =
        limited->limitresponse ? limited->limitresponse->queuing : NULL;
    if (!queuing) return;
    level->flow_waiting_max = positive(queuing->handsize) * positive(queuing->queuelengthlimit);
    level->waiting_max = positive(queuing->queues) * positive(queuing->queuelengthlimit);
}

static void flow_destroy(fairness_flow_t *flow) {
    vec_done(&flow->requests);
    free(flow->name);
    free(flow);
}

static void level_destroy(fairness_level_t *level) {
    for (size_t i = 0; i < level->flows.len; i++) flow_destroy(level->flows.at[i]);
    vec_done(&level->flows);
    map_done(&level->by_name);
    free(level->name);
    free(level->uid);
    free(level);
}

static fairness_level_t *find_or_add(fairness_t *f, const char *name) {
    for (size_t i = 0; i < f->levels.len; i++)
        if (streq(f->levels.at[i]->name, name)) return f->levels.at[i];
    fairness_level_t *level = NEW(fairness_level_t);
    level->name = str_dup(name);
    vec_push(&f->levels, level);
    return level;
}

void fairness_configure(fairness_t *f, size_t seats, const fairness_object_t *const *levels,
                        size_t len) {
    size_t all = 0;
    for (size_t i = 0; i < f->levels.len; i++) f->levels.at[i]->is_deleted = true;
    for (size_t i = 0; i < len; i++) all += concurrency_shares(levels[i]);
    for (size_t i = 0; i < len; i++)
        set_limits(find_or_add(f, object_meta_read(&levels[i]->base)->name), levels[i],
                   all ? (seats * concurrency_shares(levels[i]) + all - 1) / all : 0);
    for (size_t i = f->levels.len; i-- > 0;) {
        fairness_level_t *level = f->levels.at[i];
        if (!level->is_deleted) continue;
        level->lendable = 0;
        if (level->taken || level->waiting) continue;
        vec_remove(&f->levels, i);
        level_destroy(level);
    }
}

void fairness_done(fairness_t *f) {
    for (size_t i = 0; i < f->levels.len; i++) level_destroy(f->levels.at[i]);
    vec_done(&f->levels);
}

fairness_level_t *fairness_find(const fairness_t *f, const char *name) {
    for (size_t i = 0; i < f->levels.len; i++)
        if (!f->levels.at[i]->is_deleted && streq(f->levels.at[i]->name, name))
            return f->levels.at[i];
    return NULL;
}

// ---- seats --------------------------------------------------------------------------------------
// A level gets its own seats back at once: requests that have borrowed them just run to their end.
static bool has_seat(const fairness_t *f, const fairness_level_t *level) {
    if (level->is_exempt || level->taken < level->seats) return true;
    if (level->taken - level->seats >= level->borrowable) return false;
    size_t offered = 0, borrowed = 0;
    for (size_t i = 0; i < f->levels.len; i++) {
        const fairness_level_t *other = f->levels.at[i];
        size_t unused = other->taken < other->seats ? other->seats - other->taken : 0;
        offered += unused < other->lendable ? unused : other->lendable;
        if (!unused && !other->is_exempt) borrowed += other->taken - other->seats;
    }
    return borrowed < offered;
}

static void take_seat(fairness_t *f, fairness_level_t *level) {
    level->taken++;
    f->taken++;
}

bool fairness_enter(fairness_t *f, fairness_level_t *level) {
    if (level->waiting || !has_seat(f, level)) return false;
    take_seat(f, level);
    return true;
}

void fairness_leave(fairness_t *f, fairness_level_t *level) {
    assert(level->taken > 0);
    level->taken--;
    f->taken--;
}

// ---- queues -------------------------------------------------------------------------------------
bool fairness_wait(fairness_t *f, fairness_level_t *level, const char *name, uint64_t id,
                   int64_t now_ms) {
    fairness_flow_t *flow = map_get(&level->by_name, name);
    if (level->waiting >= level->waiting_max ||
        (flow ? flow->requests.len : 0) >= level->flow_waiting_max)
        return false;
    if (!flow) {
        flow = NEW(fairness_flow_t);
        flow->name = str_dup(name);
        map_put(&level->by_name, name, flow);
        vec_push(&level->flows, flow);
    }
    vec_push(&flow->requests, ((fairness_waiter_t){id, now_ms}));
    level->waiting++;
    f->waiting++;
    return true;
}

static void remove_request(fairness_t *f, fairness_level_t *level, fairness_flow_t *flow,
                           size_t index) {
    vec_remove(&flow->requests, index);
    level->waiting--;
    f->waiting--;
    if (flow->requests.len) return;
    size_t at = 0;
    while (level->flows.at[at] != flow) at++;
    vec_remove(&level->flows, at);
    map_remove(&level->by_name, flow->name);
    flow_destroy(flow);
}

void fairness_forget(fairness_t *f, fairness_level_t *level, const char *name, uint64_t id) {
    fairness_flow_t *flow = map_get(&level->by_name, name);
    assert(flow);
    size_t at = 0;
    while (flow->requests.at[at].id != id) at++;
    remove_request(f, level, flow, at);
}

uint64_t fairness_next(fairness_t *f) {
    for (size_t i = 0; f->waiting && i < f->levels.len; i++) {
        fairness_level_t *level = f->levels.at[(f->turn + i) % f->levels.len];
        if (!level->waiting || !has_seat(f, level)) continue;
        f->turn += i + 1; // levels take turns at borrowing
        fairness_flow_t *flow = level->flows.at[0];
        uint64_t id = flow->requests.at[0].id;
        vec_remove(&level->flows, 0);
        vec_push(&level->flows, flow); // the other flows come first now
        remove_request(f, level, flow, 0);
        take_seat(f, level);
        return id;
    }
    return 0;
}

uint64_t fairness_late(const fairness_t *f, int64_t now_ms) {
    for (size_t i = 0; i < f->levels.len; i++) {
        const fairness_level_t *level = f->levels.at[i];
        for (size_t k = 0; k < level->flows.len; k++) {
            const fairness_waiter_t *oldest = &level->flows.at[k]->requests.at[0];
            if (now_ms - oldest->since_ms >= FAIRNESS_WAIT_MAX_MS) return oldest->id;
        }
    }
    return 0;
}
