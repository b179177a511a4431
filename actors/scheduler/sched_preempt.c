// sched_preempt - a pod that fits nowhere takes the place of pods of lower priority.
//
//   The nodes on which it would fit without them are looked at closely: of each, the pods that need
//   not leave are spared, the more important ones first. The node is taken where the fewest
//   disruption budgets are overdrawn, then where the victims matter least, by kube-scheduler's
//   order.
//
//   The pod is then *nominated*: it is counted on the node although the victims still run, so that
//   no other pod takes the room that they leave. It is bound when it fits, there or elsewhere.
//
//       pending ──► nominated ──► assumed
//          ▲            │
//          └────────────┘ the victims did not leave in time
#include "actors/scheduler/sched_state.h"
#include "runtime/base/hash.h"

enum {
    CANDIDATES_MAX = 100,   // nodes that are looked at closely
    CANDIDATES_ENOUGH = 16, // if one of them loses a single pod of the lowest priority
    JUDGINGS_MAX = 2000,    // of rules about other pods; each looks at all nodes
    NOMINATED_MAX_MS = 10 * 1000,
};

// ---- disruption budgets -------------------------------------------------------------------------
static void budget_free(sched_budget_t *budget) {
    free(budget->key);
    arena_done(&budget->arena);
    free(budget);
}

void sched_budget_remove(sched_t *s, const char *ns, const char *name) {
    char key[512];
    snprintf(key, sizeof key, "%s/%s", or_empty(ns), or_empty(name));
    for (size_t i = 0; i < s->budgets.len; i++) {
        if (!streq(s->budgets.at[i]->key, key)) continue;
        budget_free(s->budgets.at[i]);
        vec_swap_remove(&s->budgets, i);
        return;
    }
}

void sched_budget_set(sched_t *s, const Policy__PodDisruptionBudget *budget) {
    const Meta__ObjectMeta *meta = object_meta_read(&budget->base);
    sched_budget_remove(s, meta->namespace_, meta->name);
    sched_budget_t *entry = NEW(sched_budget_t);
    const Policy__PodDisruptionBudget *copy = msg_dup(&entry->arena, &budget->base);
    entry->key = str_dup(
        arena_printf(&entry->arena, "%s/%s", or_empty(meta->namespace_), or_empty(meta->name)));
    entry->namespace_ = or_empty(object_meta_read(&copy->base)->namespace_);
    entry->selector = budget_selector(&entry->arena, copy);
    entry->allowed = copy->status ? copy->status->disruptionsallowed : 0;
    vec_push(&s->budgets, entry);
}

void sched_budgets_done(sched_t *s) {
    for (size_t i = 0; i < s->budgets.len; i++) budget_free(s->budgets.at[i]);
    vec_done(&s->budgets);
}

// Takes one disruption of each budget of the pod. True: one of them allows no more.
static bool overdraws(const sched_t *s, const sched_pod_t *pod, int64_t *left) {
    bool is_overdrawn = false;
    for (size_t i = 0; i < s->budgets.len; i++) {
        const sched_budget_t *budget = s->budgets.at[i];
        if (!budget->selector || !streq(budget->namespace_, pod->namespace_)) continue;
        if (!selector_matches(budget->selector, &pod->class_->spec->base)) continue;
        is_overdrawn |= --left[i] < 0;
    }
    return is_overdrawn;
}

// ---- candidates ---------------------------------------------------------------------------------
typedef struct {
    uint32_t slot;
    VEC(sched_pod_t *) pods;            // of lower priority
    int64_t freed[SCHED_RESOURCES_MAX]; // what these use
    size_t victims_len;                 // the first ones, after sparing the others
    size_t overdrawn;
    int32_t highest;  // priority of a victim
    int64_t sum;      // of priorities, each counted from the lowest there is
    uint64_t arrival; // of the victim of highest priority that came last
} preempt_candidate_t;

typedef struct {
    sched_t *s;
    sched_class_t *class_;
    arena_t *arena;
    int32_t lowest;         // priority of a pod on a node
    const uint8_t *pair_no; // as long as all pods stay; NULL: no rule about other pods applies
    size_t judgings;
} preempt_search_t;

static bool pairs_allow(sched_t *s, sched_class_t *c, uint32_t slot) {
    sched_class_judge_pairs(s, c);
    return c->pair_no[slot] == PAIR_YES;
}

static bool is_paired(const preempt_search_t *q, const sched_pod_t *pod) {
    return q->pair_no && sched_classes_are_paired(q->s, q->class_, pod->class_);
}

// Takes the candidate's pods out of the counts that rules about other pods read, and asks these
// rules. If they allow the node, the pods stay out until choose_victims has run.
static bool pairs_allow_without(preempt_search_t *q, const preempt_candidate_t *c) {
    size_t paired = 0;
    for (size_t i = 0; i < c->pods.len; i++) paired += is_paired(q, c->pods.at[i]);
    if (!paired && q->pair_no[c->slot] != PAIR_YES) return false;
    for (size_t i = 0; i < c->pods.len; i++) sched_count_on_node(c->pods.at[i], -1);
    q->judgings += paired > 0;
    if (!paired || pairs_allow(q->s, q->class_, c->slot)) return true;
    for (size_t i = 0; i < c->pods.len; i++) sched_count_on_node(c->pods.at[i], 1);
    return false;
}

// Puts the pod back into those counts, if the rules still allow the node then.
static bool pairs_allow_with(preempt_search_t *q, const sched_pod_t *pod) {
    sched_count_on_node(pod, 1);
    if (!is_paired(q, pod)) return true;
    q->judgings++;
    if (pairs_allow(q->s, q->class_, pod->slot)) return true;
    sched_count_on_node(pod, -1);
    return false;
}

static void collect_pods(const preempt_search_t *q, preempt_candidate_t *c) {
    for (sched_pod_t *pod = q->s->nodes[c->slot].pods; pod; pod = pod->next_on_node) {
        if (pod->class_->priority >= q->class_->priority) continue;
        vec_push(&c->pods, pod);
        for (size_t i = 0; i < q->s->resources_len; i++) c->freed[i] += pod->class_->request[i];
    }
}

// What the waiting pod finds if all of them go.
static int64_t room_of(const sched_t *s, const preempt_candidate_t *c, size_t resource) {
    return s->allocatable[resource][c->slot] - s->used[resource][c->slot] + c->freed[resource];
}

static bool would_fit(preempt_search_t *q, preempt_candidate_t *c) {
    const sched_t *s = q->s;
    const int64_t *wanted = q->class_->request;
    if (!s->nodes[c->slot].exists || q->class_->is_beyond) return false;
    for (const sched_filter_t *f = sched_filters; f->name; f++)
        if (!f->is_about_room && !f->is_about_pods && !f->passes(s, q->class_, c->slot))
            return false;
    collect_pods(q, c);
    for (size_t i = 0; i < s->resources_len; i++)
        if (wanted[i] > 0 && wanted[i] > room_of(s, c, i)) return false;
    return !sched_ports_are_held(s, q->class_, c->slot) &&
           (!q->pair_no || pairs_allow_without(q, c));
}

// False: no pod has a lower priority.
static bool find_lowest(preempt_search_t *q) {
    size_t at = 0;
    uint64_t hash;
    void *value;
    q->lowest = q->class_->priority;
    while (imap_next(&q->s->classes, &at, &hash, &value))
        for (const sched_class_t *c = value; c; c = c->same_hash)
            if (c->priority < q->lowest && imap_len(&c->on_node)) q->lowest = c->priority;
    return q->lowest < q->class_->priority;
}

// ---- victims ------------------------------------------------------------------------------------
// The more important ones first.
static int by_importance(const void *a, const void *b) {
    const sched_pod_t *x = *(const sched_pod_t *const *)a, *y = *(const sched_pod_t *const *)b;
    if (x->class_->priority != y->class_->priority)
        return x->class_->priority > y->class_->priority ? -1 : 1;
    if (x->arrival != y->arrival) return x->arrival < y->arrival ? -1 : 1;
    return strcmp(x->key, y->key);
}

// Does the waiting pod still fit if this one stays? Then it does.
static bool spare(preempt_search_t *q, int64_t *room, const sched_pod_t *pod) {
    const int64_t *wanted = q->class_->request, *used = pod->class_->request;
    if (pod->is_leaving || sched_ports_collide(q->class_, pod->class_)) return false;
    for (size_t i = 0; i < q->s->resources_len; i++)
        if (wanted[i] > 0 && room[i] - used[i] < wanted[i]) return false;
    if (q->pair_no && !pairs_allow_with(q, pod)) return false;
    for (size_t i = 0; i < q->s->resources_len; i++) room[i] -= used[i];
    return true;
}

static void count_victim(preempt_candidate_t *c, const sched_pod_t *pod) {
    int32_t priority = pod->class_->priority;
    if (pod->is_leaving) return; // that one goes anyway
    if (!c->sum || priority > c->highest) c->highest = priority, c->arrival = 0;
    if (priority == c->highest && pod->arrival > c->arrival) c->arrival = pod->arrival;
    c->sum += (int64_t)priority - INT32_MIN + 1;
}

static void choose_victims(preempt_search_t *q, preempt_candidate_t *c) {
    const sched_t *s = q->s;
    int64_t room[SCHED_RESOURCES_MAX] = {0};
    int64_t *left = ARENA_ARRAY(q->arena, int64_t, s->budgets.len + 1);
    bool *overdrawn = ARENA_ARRAY(q->arena, bool, c->pods.len + 1);
    for (size_t i = 0; i < s->budgets.len; i++) left[i] = s->budgets.at[i]->allowed;
    for (size_t i = 0; i < s->resources_len; i++) room[i] = room_of(s, c, i);
    if (c->pods.len) qsort(c->pods.at, c->pods.len, sizeof *c->pods.at, by_importance);
    for (size_t i = 0; i < c->pods.len; i++)
        overdrawn[i] = !c->pods.at[i]->is_leaving && overdraws(s, c->pods.at[i], left);
    // Those whose budget is overdrawn are spared first.
    for (int turn = 1; turn >= 0; turn--)
        for (size_t i = 0; i < c->pods.len; i++) {
            sched_pod_t *pod = c->pods.at[i];
            if (overdrawn[i] != turn || spare(q, room, pod)) continue;
            c->overdrawn += overdrawn[i];
            count_victim(c, pod);
            pod->is_victim = true;
        }
    for (size_t i = 0; i < c->pods.len; i++) {
        sched_pod_t *pod = c->pods.at[i];
        if (pod->is_victim && !pod->is_leaving) c->pods.at[c->victims_len++] = pod;
        if (pod->is_victim && q->pair_no) sched_count_on_node(pod, 1);
        pod->is_victim = false;
    }
}

static bool is_better(const preempt_candidate_t *a, const preempt_candidate_t *b) {
    if (a->overdrawn != b->overdrawn) return a->overdrawn < b->overdrawn;
    if (a->highest != b->highest) return a->highest < b->highest;
    if (a->sum != b->sum) return a->sum < b->sum;
    if (a->victims_len != b->victims_len) return a->victims_len < b->victims_len;
    return a->arrival > b->arrival;
}

static bool is_cheapest(const preempt_search_t *q, const preempt_candidate_t *c) {
    return !c->overdrawn && c->victims_len == 1 && c->highest == q->lowest;
}

static void take_better(preempt_search_t *q, preempt_candidate_t *best, preempt_candidate_t *c,
                        bool is_first) {
    if (!c->victims_len) c->highest = INT32_MIN;
    choose_victims(q, c);
    if (is_first || is_better(c, best)) {
        preempt_candidate_t worse = *best;
        *best = *c;
        *c = worse;
    }
}

// Of a large cluster not every node is looked at. The next search goes on behind the last one: the
// nodes before it have given up their pods.
static size_t find_best(preempt_search_t *q, preempt_candidate_t *best) {
    sched_t *s = q->s;
    uint32_t len = (uint32_t)s->slots_len, from = s->preempt_from < len ? s->preempt_from : 0;
    size_t seen = 0;
    for (uint32_t i = 0; i < len; i++) {
        preempt_candidate_t c = {.slot = (from + i) % len};
        if (would_fit(q, &c)) take_better(q, best, &c, !seen++);
        vec_done(&c.pods);
        bool has_enough =
            seen == CANDIDATES_MAX || (seen >= CANDIDATES_ENOUGH && is_cheapest(q, best));
        if (!has_enough && q->judgings < JUDGINGS_MAX) continue;
        s->preempt_from = (from + i + 1) % len;
        break;
    }
    return seen;
}

sched_victims_t sched_preempt(sched_t *s, sched_class_t *c, arena_t *arena) {
    sched_victims_t found = {.slot = UINT32_MAX};
    preempt_search_t q = {s, c, arena, 0};
    preempt_candidate_t best = {0};
    if (streq(or_empty(c->spec->spec->preemptionpolicy), "Never") || !find_lowest(&q)) return found;
    if (sched_class_has_pairs(s, c)) {
        sched_class_judge_pairs(s, c);
        q.pair_no = arena_dup(arena, c->pair_no, s->slots_cap);
    }
    if (!find_best(&q, &best)) return found;
    found.slot = best.slot;
    found.len = best.victims_len;
    found.at = arena_dup(arena, best.pods.at, best.victims_len * sizeof *found.at);
    vec_done(&best.pods);
    return found;
}

// ---- nominated pods -----------------------------------------------------------------------------
void sched_nominate(sched_t *s, sched_pod_t *pod, uint32_t slot, int64_t now_ms) {
    sched_unpend(s, pod);
    sched_place(s, pod, slot, POD_NOMINATED);
    pod->not_before_ms = now_ms + NOMINATED_MAX_MS;
    pod->seen_room = s->room;
    vec_push(&s->nominated, pod);
}

void sched_leave_nominated(sched_t *s, sched_pod_t *pod) {
    for (size_t i = 0; i < s->nominated.len; i++) {
        if (s->nominated.at[i] != pod) continue;
        vec_remove(&s->nominated, i);
        sched_unplace(s, pod);
        return;
    }
    assert(false);
}

// It is counted on its node already: has everything that it needs become free?
static bool has_room(sched_t *s, const sched_pod_t *pod) {
    sched_class_t *c = pod->class_;
    uint32_t slot = pod->slot;
    if (!s->nodes[slot].exists || !sched_ports_are_its_own(s, pod)) return false;
    for (size_t i = 0; i < s->resources_len; i++)
        if (c->request[i] > 0 && s->used[i][slot] > s->allocatable[i][slot]) return false;
    for (const sched_filter_t *f = sched_filters; f->name; f++)
        if (!f->is_about_room && !f->is_about_pods && !f->passes(s, c, slot)) return false;
    sched_count_on_node(pod, -1);
    bool is_allowed = !sched_class_has_pairs(s, c) || pairs_allow(s, c, slot);
    sched_count_on_node(pod, 1);
    return is_allowed;
}

// Another node may have become free sooner. UINT32_MAX: none has.
static uint32_t look_elsewhere(sched_t *s, sched_pod_t *pod) {
    if (pod->seen_room == s->room) return UINT32_MAX;
    pod->seen_room = s->room;
    return sched_class_best(s, pod->class_);
}

sched_pod_t *sched_next_nominated(sched_t *s, int64_t now_ms, int64_t *ret_wake_ms) {
    for (size_t i = 0; i < s->nominated.len;) {
        sched_pod_t *pod = s->nominated.at[i];
        if (has_room(s, pod)) {
            vec_remove(&s->nominated, i);
            pod->state = POD_ASSUMED;
            return pod;
        }
        uint32_t other = look_elsewhere(s, pod);
        if (other != UINT32_MAX) {
            sched_leave_nominated(s, pod);
            sched_place(s, pod, other, POD_ASSUMED);
            return pod;
        }
        if (pod->not_before_ms <= now_ms || !s->nodes[pod->slot].exists) {
            sched_leave_nominated(s, pod);
            sched_pend(s, pod);
            continue;
        }
        if (pod->not_before_ms < *ret_wake_ms) *ret_wake_ms = pod->not_before_ms;
        i++;
    }
    return NULL;
}
