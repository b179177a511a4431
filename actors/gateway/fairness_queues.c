#include "actors/gateway/fairness_queues.h"
#include "runtime/base/text.h"

typedef struct {
    uint64_t id;
    int64_t since_ms;
} fairness_waiter_t;
struct user_flow {
    char *user;
    VEC(fairness_waiter_t) requests; // the oldest first
};

// ---- levels -------------------------------------------------------------------------------------
#define ACCOUNTS "system:serviceaccounts"
static bool is_any(const fairness_subject_t *s) { return true; }
static bool is_in(const fairness_subject_t *s, const char *group) {
    for (const char *const *g = s->groups; *g; g++)
        if (streq(*g, group)) return true;
    return false;
}
static bool is_node(const fairness_subject_t *s) { return is_in(s, "system:nodes"); }
static bool is_node_life(const fairness_subject_t *s) {
    return is_node(s) && (streq(s->plural, "nodes") || streq(s->plural, "leases"));
}
static bool is_election(const fairness_subject_t *s) {
    bool is_part = streq(s->user, "system:kube-controller-manager") ||
                   streq(s->user, "system:kube-scheduler") || is_in(s, ACCOUNTS ":kube-system");
    return is_part && streq(s->plural, "leases");
}
static bool is_part(const fairness_subject_t *s) {
    return streq(s->user, "system:kube-controller-manager") ||
           streq(s->user, "system:kube-scheduler") || is_in(s, ACCOUNTS ":kube-system");
}
static bool is_account(const fairness_subject_t *s) { return is_in(s, ACCOUNTS); }
static bool is_authenticated(const fairness_subject_t *s) {
    return is_in(s, "system:authenticated");
}

// The first one that matches.
static const struct {
    const char *name;
    size_t shares;
    bool (*matches)(const fairness_subject_t *s);
} levels[FAIRNESS_LEVELS] = {
    {"leader-election", 10, is_election},
    {"node-high", 40, is_node_life},
    {"system", 30, is_node},
    {"workload-high", 40, is_part},
    {"workload-low", 100, is_account},
    {"global-default", 20, is_authenticated},
    {"catch-all", 5, is_any},
};

int fairness_level(const fairness_subject_t *subject) {
    if (is_in(subject, "system:masters")) return -1;
    int i = 0;
    while (!levels[i].matches(subject)) i++;
    return i;
}

const char *fairness_level_name(int level) { return level < 0 ? "exempt" : levels[level].name; }

void fairness_init(fairness_t *f, size_t seats) {
    size_t all = 0;
    *f = (fairness_t){0};
    for (size_t i = 0; i < FAIRNESS_LEVELS; i++) all += levels[i].shares;
    for (size_t i = 0; i < FAIRNESS_LEVELS; i++)
        f->levels[i].seats = (seats * levels[i].shares + all - 1) / all;
}

// ---- queues -------------------------------------------------------------------------------------
static void flow_destroy(user_flow_t *flow) {
    vec_done(&flow->requests);
    free(flow->user);
    free(flow);
}

void fairness_done(fairness_t *f) {
    for (size_t i = 0; i < FAIRNESS_LEVELS; i++) {
        fairness_level_t *level = &f->levels[i];
        for (size_t k = 0; k < level->waiting.len; k++) flow_destroy(level->waiting.at[k]);
        vec_done(&level->waiting);
        map_done(&level->by_user);
    }
}

static void drop_at(fairness_level_t *level, size_t at) {
    user_flow_t *flow = level->waiting.at[at];
    vec_remove(&level->waiting, at);
    map_remove(&level->by_user, flow->user);
    flow_destroy(flow);
}

fairness_verdict_t fairness_enter(fairness_t *f, int at, const char *user, uint64_t id,
                                  int64_t now_ms) {
    if (at < 0) return FAIRNESS_RUNS;
    fairness_level_t *level = &f->levels[at];
    if (level->taken < level->seats) {
        level->taken++;
        return FAIRNESS_RUNS;
    }
    user_flow_t *flow = map_get(&level->by_user, user);
    if (!flow) {
        flow = NEW(user_flow_t);
        flow->user = str_dup(user);
        map_put(&level->by_user, user, flow);
        vec_push(&level->waiting, flow);
    }
    if (flow->requests.len >= FAIRNESS_QUEUE_MAX) return FAIRNESS_REFUSED;
    vec_push(&flow->requests, ((fairness_waiter_t){id, now_ms}));
    return FAIRNESS_WAITS;
}

uint64_t fairness_leave(fairness_t *f, int at) {
    if (at < 0) return 0;
    fairness_level_t *level = &f->levels[at];
    assert(level->taken > 0);
    if (!level->waiting.len) {
        level->taken--;
        return 0;
    }
    user_flow_t *flow = level->waiting.at[0];
    uint64_t id = flow->requests.at[0].id;
    vec_remove(&flow->requests, 0);
    if (flow->requests.len) { // the other users come first now
        vec_remove(&level->waiting, 0);
        vec_push(&level->waiting, flow);
    } else {
        drop_at(level, 0);
    }
    return id;
}

static uint64_t take(fairness_level_t *level, size_t at, size_t request) {
    user_flow_t *flow = level->waiting.at[at];
    uint64_t id = flow->requests.at[request].id;
    vec_remove(&flow->requests, request);
    if (!flow->requests.len) drop_at(level, at);
    return id;
}

bool fairness_forget(fairness_t *f, int at, const char *user, uint64_t id) {
    fairness_level_t *level = at < 0 ? NULL : &f->levels[at];
    const user_flow_t *flow = level ? map_get(&level->by_user, user) : NULL;
    for (size_t i = 0; flow && i < flow->requests.len; i++) {
        if (flow->requests.at[i].id != id) continue;
        size_t place = 0;
        while (level->waiting.at[place] != flow) place++;
        take(level, place, i);
        return true;
    }
    return false;
}

uint64_t fairness_late(fairness_t *f, int64_t now_ms) {
    for (size_t i = 0; i < FAIRNESS_LEVELS; i++)
        for (size_t k = 0; k < f->levels[i].waiting.len; k++)
            if (now_ms - f->levels[i].waiting.at[k]->requests.at[0].since_ms >=
                FAIRNESS_WAIT_MAX_MS)
                return take(&f->levels[i], k, 0);
    return 0;
}
