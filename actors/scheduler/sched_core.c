#include "actors/scheduler/sched_state.h"
#include "actors/scheduler/sched_turns.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/kinds.h"
#include "runtime/api/suspect.h"
#include "runtime/api/values/quantity.h"
#include "runtime/base/backoff.h"
#include "runtime/base/canary.h"
#include "runtime/base/hash.h"
#include "runtime/client/api_client.h"
#include "runtime/format/number.h"

enum {
    SLOTS_MIN = 64,
    CHANGE_LOG_MIN = 4096,
    SLIM_NODE_BYTES = 1536, // most nodes take no more
};
static const backoff_t bind_backoff = {.first_ms = SCHED_BACKOFF_FIRST_MS,
                                       .max_ms = SCHED_BACKOFF_MAX_MS};
#define DEFAULT_SCHEDULER "default-scheduler"

// ---- life --------------------------------------------------------------------------------------

sched_t *sched_new(const char *scheduler_name) {
    sched_t *s = NEW(sched_t);
    s->scheduler_name = str_dup(is_empty(scheduler_name) ? DEFAULT_SCHEDULER : scheduler_name);
    static const char *const first[] = {[RES_CPU] = "cpu",
                                        [RES_MEMORY] = "memory",
                                        [RES_STORAGE] = "ephemeral-storage",
                                        [RES_PODS] = "pods"};
    static_assert(LENGTH_OF(first) == RES_FIRST_OTHER, "every fixed column has its name");
    for (size_t i = 0; i < LENGTH_OF(first); i++)
        s->resource_names[s->resources_len++] = str_dup(first[i]);
    s->room = 1;
    return s;
}

static void pod_free(sched_pod_t *pod) {
    free(pod->namespace_);
    free(pod->name);
    free(pod->key);
    free(pod->uid);
    free(pod);
}

static void free_classes(imap_t *classes) {
    size_t at = 0;
    uint64_t hash;
    void *value;
    while (imap_next(classes, &at, &hash, &value))
        for (sched_class_t *c = value, *next; c; c = next) {
            next = c->same_hash;
            sched_class_free(c);
        }
    imap_done(classes);
}

void sched_destroy(sched_t **s_p) {
    sched_t *s = x_steal(s_p);
    if (!s) return;
    size_t at = 0;
    const char *key;
    void *value;
    while (map_next(&s->pods, &at, &key, &value)) pod_free(value);
    map_done(&s->pods);
    free_classes(&s->classes);
    free_classes(&s->shapes);
    vec_done(&s->frontier);
    for (size_t i = 0; i < s->slots_len; i++) {
        free(s->nodes[i].name);
        vec_done(&s->nodes[i].ports);
        arena_done(&s->nodes[i].arena);
    }
    for (size_t i = 0; i < SCHED_RESOURCES_MAX; i++) {
        free(s->allocatable[i]);
        free(s->used[i]);
        free(s->resource_names[i]);
    }
    free(s->nodes);
    free(s->scored_cpu);
    free(s->scored_memory);
    free(s->change_log);
    vec_done(&s->free_slots);
    sched_topologies_done(s);
    arena_done(&s->judging);
    vec_done(&s->with_pending);
    vec_done(&s->anti);
    vec_done(&s->backoff);
    vec_done(&s->nominated);
    sched_budgets_done(s);
    map_done(&s->slot_of);
    map_done(&s->deferred);
    arena_done(&s->scratch);
    free(s->scheduler_name);
    free(s);
}

// ---- columns -----------------------------------------------------------------------------------

static void grow_column(int64_t **column, size_t was, size_t cap) {
    *column = mem_resize(*column, cap * sizeof **column);
    memset(*column + was, 0, (cap - was) * sizeof **column);
}

static void grow(sched_t *s) {
    size_t was = s->slots_cap, cap = was ? was * 2 : SLOTS_MIN;
    s->nodes = mem_resize(s->nodes, cap * sizeof *s->nodes);
    memset(s->nodes + was, 0, (cap - was) * sizeof *s->nodes);
    for (size_t i = 0; i < s->resources_len; i++) {
        grow_column(&s->allocatable[i], was, cap);
        grow_column(&s->used[i], was, cap);
    }
    grow_column(&s->scored_cpu, was, cap);
    grow_column(&s->scored_memory, was, cap);
    s->slots_cap = cap;
    // Every tree was built for fewer slots and is built anew: the log may start empty.
    s->change_log_cap = cap > CHANGE_LOG_MIN ? cap : CHANGE_LOG_MIN;
    s->change_log = mem_resize(s->change_log, s->change_log_cap * sizeof *s->change_log);
}

size_t sched_resource(const sched_t *s, const char *name) {
    for (size_t i = 0; i < s->resources_len; i++)
        if (streq(s->resource_names[i], name)) return i;
    return SCHED_RESOURCES_MAX;
}

// Returns SCHED_RESOURCES_MAX if no column is left.
static size_t take_column(sched_t *s, const char *name) {
    size_t known = sched_resource(s, name);
    if (known < SCHED_RESOURCES_MAX || s->resources_len == SCHED_RESOURCES_MAX) return known;
    size_t i = s->resources_len++;
    s->resource_names[i] = str_dup(name);
    if (s->slots_cap) {
        grow_column(&s->allocatable[i], 0, s->slots_cap);
        grow_column(&s->used[i], 0, s->slots_cap);
    }
    return i;
}

static void changed(sched_t *s, uint32_t slot) {
    s->change_log[s->changes & (s->change_log_cap - 1)] = slot;
    s->changes++;
}

// ---- nodes -------------------------------------------------------------------------------------

static uint32_t slot_for(sched_t *s, const char *name) {
    uintptr_t known = (uintptr_t)map_get(&s->slot_of, name);
    if (known) return (uint32_t)(known - 1);
    uint32_t slot;
    if (s->free_slots.len) {
        slot = s->free_slots.at[--s->free_slots.len];
    } else {
        if (s->slots_len == s->slots_cap) grow(s);
        slot = (uint32_t)s->slots_len++;
    }
    assert(!s->nodes[slot].name && !s->nodes[slot].pods_len);
    s->nodes_changed++;
    s->nodes[slot].name = str_dup(name);
    map_put(&s->slot_of, name, (void *)((uintptr_t)slot + 1));
    return slot;
}

static void free_slot_if_empty(sched_t *s, uint32_t slot) {
    sched_node_t *node = &s->nodes[slot];
    if (node->exists || node->pods_len) return;
    map_remove(&s->slot_of, node->name);
    free(node->name);
    node->name = NULL;
    vec_done(&node->ports);
    vec_push(&s->free_slots, slot);
}

Core__Node *sched_slim_node(arena_t *arena, const Core__Node *node) {
    const Meta__ObjectMeta *meta = object_meta_read(&node->base);
    Core__Node *out = MSG_NEW(arena, Core__Node, core__node__descriptor);
    out->metadata = MSG_NEW(arena, Meta__ObjectMeta, meta__object_meta__descriptor);
    out->metadata->name = meta->name;
    out->metadata->uid = meta->uid;
    out->metadata->resourceversion = meta->resourceversion;
    out->metadata->n_labels = meta->n_labels;
    out->metadata->labels = meta->labels;
    out->spec = MSG_NEW(arena, Core__NodeSpec, core__node_spec__descriptor);
    if (node->spec) {
        out->spec->has_unschedulable = out->spec->unschedulable = node->spec->unschedulable;
        out->spec->n_taints = node->spec->n_taints;
        out->spec->taints = node->spec->taints;
    }
    out->status = MSG_NEW(arena, Core__NodeStatus, core__node_status__descriptor);
    if (node->status) {
        out->status->n_allocatable = node->status->n_allocatable;
        out->status->allocatable = node->status->allocatable;
        out->status->n_declaredfeatures = node->status->n_declaredfeatures;
        out->status->declaredfeatures = node->status->declaredfeatures;
    }
    return out;
}

void sched_read_allocatable(sched_t *s, uint32_t slot) {
    const Core__NodeStatus *status = s->nodes[slot].node->status;
    for (size_t i = 0; i < s->resources_len; i++) s->allocatable[i][slot] = 0;
    for (size_t i = 0; status && i < status->n_allocatable; i++) {
        size_t column = take_column(s, or_empty(status->allocatable[i]->key));
        quantity_t q;
        const Resource__Quantity *value = status->allocatable[i]->value;
        if (column == SCHED_RESOURCES_MAX || !value || quantity_parse(or_empty(value->string), &q))
            continue;
        s->allocatable[column][slot] = number_within(
            column == RES_CPU ? quantity_milli(q) : quantity_value(q), SCHED_AMOUNT_MAX - 1);
    }
    for (size_t i = RES_FIRST_OTHER; i < s->resources_len; i++)
        if (s->is_served[i] && !s->allocatable[i][slot]) s->allocatable[i][slot] = INT32_MAX;
    changed(s, slot);
}

void sched_node_set(sched_t *s, const Core__Node *node) {
    const char *name = or_empty(object_meta_read(&node->base)->name);
    if (s->nodes_len >= SCHED_NODES_MAX && !map_get(&s->slot_of, name)) return;
    arena_t scratch = {0}, arena = {0};
    Core__Node *slim = sched_slim_node(&scratch, node);
    slim->metadata->resourceversion = NULL; // changes with every sign of life
    uint32_t slot = slot_for(s, name);
    sched_node_t *entry = &s->nodes[slot];
    if (entry->exists && msg_equal(&entry->node->base, &slim->base)) {
        arena_done(&scratch);
        return;
    }
    arena_reserve(&arena, SLIM_NODE_BYTES);
    slim = msg_dup(&arena, &slim->base);
    arena_done(&scratch);
    if (!entry->exists) s->nodes_len++;
    arena_done(&entry->arena);
    entry->arena = arena;
    entry->node = slim;
    entry->exists = true;
    size_t columns = s->resources_len;
    sched_read_allocatable(s, slot);
    if (s->resources_len > columns) sched_classes_add_columns(s, columns);
    s->nodes_changed++;
    s->room++;
}

void sched_node_remove(sched_t *s, const char *name) {
    uintptr_t known = (uintptr_t)map_get(&s->slot_of, name);
    if (!known || !s->nodes[known - 1].exists) return;
    uint32_t slot = (uint32_t)(known - 1);
    sched_node_t *entry = &s->nodes[slot];
    entry->exists = false;
    s->nodes_changed++;
    entry->node = NULL;
    arena_done(&entry->arena);
    entry->arena = (arena_t){0};
    s->nodes_len--;
    changed(s, slot);
    s->room++; // helps nobody, but the reasons differ: "0/2 nodes"
    free_slot_if_empty(s, slot);
}

// ---- pods on nodes -----------------------------------------------------------------------------

static void add_count(imap_t *by_slot, uint32_t slot, int by) {
    uint32_t count = (uint32_t)((int64_t)count_on(by_slot, slot) + by);
    if (count)
        imap_put(by_slot, slot + UINT64_C(1), (void *)(uintptr_t)count);
    else
        imap_remove(by_slot, slot + UINT64_C(1));
}

void sched_count_on_node(const sched_pod_t *pod, int by) {
    add_count(&pod->class_->on_node, pod->slot, by);
    if (pod->is_leaving) add_count(&pod->class_->leaving, pod->slot, by);
}

static void add_use(sched_t *s, const sched_class_t *c, uint32_t slot, int sign) {
    for (size_t i = 0; i < s->resources_len; i++) s->used[i][slot] += sign * c->request[i];
    s->scored_cpu[slot] += sign * c->scored_cpu;
    s->scored_memory[slot] += sign * c->scored_memory;
}

static void link_pod(sched_node_t *node, sched_pod_t *pod) {
    pod->prev_on_node = NULL;
    pod->next_on_node = node->pods;
    if (node->pods) node->pods->prev_on_node = pod;
    node->pods = pod;
    node->pods_len++;
}

static void unlink_pod(sched_node_t *node, sched_pod_t *pod) {
    assert(node->pods_len > 0);
    if (pod->next_on_node) pod->next_on_node->prev_on_node = pod->prev_on_node;
    if (pod->prev_on_node)
        pod->prev_on_node->next_on_node = pod->next_on_node;
    else
        node->pods = pod->next_on_node;
    node->pods_len--;
}

void sched_place(sched_t *s, sched_pod_t *pod, uint32_t slot, sched_pod_state_t state) {
    assert(state >= POD_NOMINATED);
    sched_class_t *c = pod->class_;
    sched_node_t *node = &s->nodes[slot];
    pod->state = state;
    pod->slot = slot;
    link_pod(node, pod);
    add_use(s, c, slot, 1);
    sched_count_on_node(pod, 1);
    for (size_t i = 0; i < c->ports_len; i++)
        vec_push(&node->ports, ((sched_used_port_t){c->ports[i], pod}));
    changed(s, slot);
    if (s->rules_waiting) s->room++; // it may be the one that somebody wants to be near
}

void sched_unplace(sched_t *s, sched_pod_t *pod) {
    assert(has_slot(pod));
    uint32_t slot = pod->slot;
    sched_node_t *node = &s->nodes[slot];
    unlink_pod(node, pod);
    add_use(s, pod->class_, slot, -1);
    sched_count_on_node(pod, -1);
    for (size_t i = node->ports.len; i-- > 0;)
        if (node->ports.at[i].pod == pod) vec_swap_remove(&node->ports, i);
    changed(s, slot);
    s->room++;
    free_slot_if_empty(s, slot);
}

// ---- pods that wait ----------------------------------------------------------------------------

static void list_class(sched_t *s, sched_class_t *c) {
    if (c->is_listed) return;
    c->is_listed = true;
    s->rules_waiting += c->has_rules;
    vec_push(&s->with_pending, c);
}

static void unlist_class(sched_t *s, sched_class_t *c) {
    if (!c->is_listed || c->pending_len) return;
    for (size_t i = 0; i < s->with_pending.len; i++) {
        if (s->with_pending.at[i] != c) continue;
        vec_swap_remove(&s->with_pending, i);
        break;
    }
    c->is_listed = false;
    s->rules_waiting -= c->has_rules;
    vec_reset(&c->pending);
    c->pending_first = c->explain_from = 0;
}

// Closes the gaps of those that left, once they are most of the list.
static void compact(sched_class_t *c) {
    if (c->pending.len < 2 * c->pending_len + 64) return;
    size_t len = 0, explained = 0;
    for (size_t i = 0; i < c->pending.len; i++) {
        if (!c->pending.at[i]) continue;
        if (i < c->explain_from) explained++;
        c->pending.at[i]->pending_at = len;
        c->pending.at[len++] = c->pending.at[i];
    }
    assert(len == c->pending_len);
    c->pending.len = len;
    c->pending_first = 0;
    c->explain_from = explained;
}

void sched_pend(sched_t *s, sched_pod_t *pod) {
    sched_class_t *c = pod->class_;
    compact(c);
    pod->state = POD_PENDING;
    pod->arrival = ++s->arrivals;
    pod->pending_at = c->pending.len;
    vec_push(&c->pending, pod);
    c->pending_len++;
    s->pending_len++;
    list_class(s, c);
}

static void skip_those_that_left(sched_class_t *c) {
    while (c->pending_first < c->pending.len && !c->pending.at[c->pending_first])
        c->pending_first++;
}

void sched_unpend(sched_t *s, sched_pod_t *pod) {
    assert(pod->state == POD_PENDING);
    sched_class_t *c = pod->class_;
    assert(c->pending.at[pod->pending_at] == pod && c->pending_len > 0);
    c->pending.at[pod->pending_at] = NULL;
    c->pending_len--;
    s->pending_len--;
    skip_those_that_left(c);
    unlist_class(s, c);
}

static void leave_backoff(sched_t *s, sched_pod_t *pod) {
    for (size_t i = 0; i < s->backoff.len; i++) {
        if (s->backoff.at[i] != pod) continue;
        vec_remove(&s->backoff, i);
        s->pending_len--;
        return;
    }
    assert(false);
}

// Takes the pod out of whatever it is in.
static void detach(sched_t *s, sched_pod_t *pod) {
    switch (pod->state) {
    case POD_PENDING: sched_unpend(s, pod); break;
    case POD_BACKOFF: leave_backoff(s, pod); break;
    case POD_NOMINATED: sched_leave_nominated(s, pod); break;
    case POD_ASSUMED:
    case POD_PLACED: sched_unplace(s, pod); break;
    }
}

static void forget(sched_t *s, sched_pod_t *pod) {
    detach(s, pod);
    map_remove(&s->pods, pod->key);
    sched_class_drop(s, &pod->class_);
    pod_free(pod);
}

static char *key_of(sched_t *s, const char *ns, const char *name) {
    arena_clear(&s->scratch);
    return arena_printf(&s->scratch, "%s/%s", or_empty(ns), or_empty(name));
}

static sched_pod_t *pod_new(sched_t *s, const Core__Pod *pod, const char *key) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    sched_pod_t *entry = NEW(sched_pod_t);
    entry->key = str_dup(key);
    entry->namespace_ = str_dup(or_empty(meta->namespace_));
    entry->name = str_dup(or_empty(meta->name));
    entry->uid = str_dup(or_empty(meta->uid));
    map_put(&s->pods, entry->key, entry);
    return entry;
}

static bool is_ours(const sched_t *s, const Core__Pod *pod) {
    const char *name = pod->spec ? pod->spec->schedulername : NULL;
    return streq(is_empty(name) ? DEFAULT_SCHEDULER : name, s->scheduler_name);
}

// Spreading does not count pods that are being deleted, so this may let another pod fit.
static void set_leaving(sched_t *s, sched_pod_t *pod, bool is_leaving) {
    if (pod->is_leaving == is_leaving) return;
    bool is_placed = has_slot(pod);
    if (is_placed) sched_count_on_node(pod, -1);
    pod->is_leaving = is_leaving;
    if (is_placed) sched_count_on_node(pod, 1);
    if (s->rules_waiting) s->room++;
}

// What was known of the pod, moved to the class that its present spec gives it.
static void reclass(sched_t *s, sched_pod_t *entry, const Core__Pod *pod) {
    sched_class_t *now = sched_class_take(s, pod);
    if (now == entry->class_) {
        sched_class_drop(s, &now);
        return;
    }
    sched_pod_state_t state = entry->state;
    uint32_t slot = entry->slot;
    // The slot must not come free in between.
    if (state == POD_ASSUMED || state == POD_PLACED) s->nodes[slot].pods_len++;
    detach(s, entry);
    sched_class_drop(s, &entry->class_);
    entry->class_ = now;
    if (state == POD_ASSUMED || state == POD_PLACED) {
        sched_place(s, entry, slot, state);
        s->nodes[slot].pods_len--;
    } else {
        sched_pend(s, entry);
    }
}

void sched_pod_set(sched_t *s, const Core__Pod *pod, int64_t now_ms) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    const char *node = pod->spec ? or_empty(pod->spec->nodename) : "";
    char *key = key_of(s, meta->namespace_, meta->name);
    sched_pod_t *entry = map_get(&s->pods, key);
    if (entry && (!streq(entry->uid, or_empty(meta->uid)) || pod_has_ended(pod))) {
        forget(s, entry);
        entry = NULL;
    }
    if (pod_has_ended(pod)) return;
    bool is_on_hold = !*node && (meta->deletiontimestamp || !is_ours(s, pod));
    if (is_on_hold) {
        if (entry && entry->state != POD_ASSUMED) forget(s, entry);
        return;
    }
    if (!entry) {
        entry = pod_new(s, pod, key);
        entry->revision = object_revision(&pod->base);
        entry->class_ = sched_class_take(s, pod);
        entry->is_leaving = meta->deletiontimestamp;
        if (*node)
            sched_place(s, entry, slot_for(s, node), POD_PLACED);
        else
            sched_pend(s, entry);
        return;
    }
    entry->revision = object_revision(&pod->base);
    reclass(s, entry, pod);
    set_leaving(s, entry, meta->deletiontimestamp);
    if (!*node) return;
    bool is_there = (entry->state == POD_ASSUMED || entry->state == POD_PLACED) &&
                    streq(s->nodes[entry->slot].name, node);
    if (is_there) {
        entry->state = POD_PLACED;
        return;
    }
    detach(s, entry);
    sched_place(s, entry, slot_for(s, node), POD_PLACED);
}

void sched_pod_remove(sched_t *s, const char *ns, const char *name) {
    sched_pod_t *entry = map_get(&s->pods, key_of(s, ns, name));
    if (entry) forget(s, entry);
}

void sched_bound(sched_t *s, const char *ns, const char *name) {
    sched_pod_t *entry = map_get(&s->pods, key_of(s, ns, name));
    if (entry && entry->state == POD_ASSUMED) entry->state = POD_PLACED;
}

void sched_unbound(sched_t *s, const char *ns, const char *name, int64_t now_ms) {
    sched_pod_t *entry = map_get(&s->pods, key_of(s, ns, name));
    if (!entry || entry->state != POD_ASSUMED) return;
    sched_unplace(s, entry);
    int64_t delay_ms = backoff_after_ms(bind_backoff, entry->failures + 1);
    if (entry->failures < UINT8_MAX) entry->failures++;
    entry->state = POD_BACKOFF;
    entry->not_before_ms = now_ms + delay_ms;
    vec_push(&s->backoff, entry);
    s->pending_len++;
}

// ---- the plan ----------------------------------------------------------------------------------

// Who is asked next: the class whose first pod has the highest priority, then came first.
static bool comes_before(const sched_class_t *a, const sched_class_t *b) {
    if (a->priority != b->priority) return a->priority > b->priority;
    return a->pending.at[a->pending_first]->arrival < b->pending.at[b->pending_first]->arrival;
}

typedef struct {
    sched_class_t **at;
    size_t len;
} heap_t;

static void heap_down(heap_t *h, size_t at) {
    sched_class_t *c = h->at[at];
    for (;;) {
        size_t child = 2 * at + 1;
        if (child >= h->len) break;
        if (child + 1 < h->len && comes_before(h->at[child + 1], h->at[child])) child++;
        if (!comes_before(h->at[child], c)) break;
        h->at[at] = h->at[child];
        at = child;
    }
    h->at[at] = c;
}

static void heap_pop(heap_t *h) {
    h->at[0] = h->at[--h->len];
    if (h->len) heap_down(h, 0);
}

// Classes with pods that may fit as far as is known. Sets `*ret_has_more` if others wait for their
// turn.
static heap_t runnable(sched_t *s, sched_turns_t *turns, bool *ret_has_more) {
    heap_t h = {.at = ARENA_ARRAY(turns->arena, sched_class_t *, s->with_pending.len)};
    for (size_t i = 0; i < s->with_pending.len; i++) {
        sched_class_t *c = s->with_pending.at[i];
        bool is_early = sched_turns_is_early(s, turns, c);
        if (c->gated || c->failed_at == s->room) continue;
        if (is_early)
            *ret_has_more = true;
        else
            h.at[h.len++] = c;
    }
    for (size_t i = h.len / 2; i-- > 0;) heap_down(&h, i);
    return h;
}

static int64_t end_backoffs(sched_t *s, int64_t now_ms) {
    int64_t wake_ms = INT64_MAX;
    for (size_t i = 0; i < s->backoff.len;) {
        sched_pod_t *pod = s->backoff.at[i];
        if (pod->not_before_ms <= now_ms) {
            vec_remove(&s->backoff, i);
            s->pending_len--;
            sched_pend(s, pod);
            continue;
        }
        if (pod->not_before_ms < wake_ms) wake_ms = pod->not_before_ms;
        i++;
    }
    return wake_ms;
}

static sched_action_t *add_action(sched_plan_t *plan, const sched_pod_t *pod) {
    sched_action_t *action = &plan->actions[plan->actions_len++];
    *action = (sched_action_t){.namespace_ = pod->namespace_, .name = pod->name, .uid = pod->uid};
    return action;
}

static void forget_assumed(sched_t *s) {
    size_t at = 0;
    const char *key;
    void *pod;
    while (map_next(&s->pods, &at, &key, &pod))
        if (((sched_pod_t *)pod)->state == POD_ASSUMED) forget(s, pod);
}

static void add_binding(sched_t *s, sched_plan_t *plan, const sched_pod_t *pod) {
    sched_action_t *action = add_action(plan, pod);
    action->kind = SCHED_BIND;
    action->node = s->nodes[pod->slot].name;
    if (pod->class_->refusals)
        s->devices.take_node(s->devices.arg, pod->key, s->nodes[pod->slot].node);
}

static void bind_nominated(sched_t *s, int64_t now_ms, size_t actions_max, sched_plan_t *plan) {
    const sched_pod_t *pod;
    while (plan->actions_len < actions_max &&
           (pod = sched_next_nominated(s, now_ms, &plan->wake_ms)))
        add_binding(s, plan, pod);
}

// ---- preemption --------------------------------------------------------------------------------

enum {
    PREEMPTIONS_MAX = 64,    // tried in one plan
    PREEMPT_AGAIN_MS = 1000, // after one that found no node
};

static int32_t lowest_priority(const sched_t *s) {
    int32_t lowest = INT32_MAX;
    size_t at = 0;
    uint64_t hash;
    void *value;
    while (imap_next(&s->classes, &at, &hash, &value))
        for (const sched_class_t *c = value; c; c = c->same_hash)
            if (c->priority < lowest && imap_len(&c->on_node)) lowest = c->priority;
    return lowest;
}

// Victims that only wait for a place themselves lose it; the others are to be deleted.
static void add_victims(sched_t *s, const sched_victims_t *victims, arena_t *arena,
                        sched_action_t *action) {
    sched_victim_t *list = ARENA_ARRAY(arena, sched_victim_t, victims->len + 1);
    for (size_t i = 0; i < victims->len; i++) {
        sched_pod_t *pod = victims->at[i];
        if (pod->state == POD_NOMINATED) {
            sched_leave_nominated(s, pod);
            sched_pend(s, pod);
        } else {
            list[action->victims_len++] = (sched_victim_t){pod->namespace_, pod->name, pod->uid};
        }
    }
    action->victims = list;
}

// Why the class fits nowhere. That takes a look at every node: pods that come together are told the
// same.
static const char *reasons_of(sched_t *s, sched_class_t *c, int64_t now_ms, arena_t *arena) {
    if (!c->reasons || now_ms - c->reasons_ms >= SCHED_EXPLAIN_NODES_MS) {
        free(c->reasons);
        c->reasons = str_dup(sched_class_reasons(s, c, arena));
        c->reasons_ms = now_ms;
    }
    return arena_strdup(arena, c->reasons);
}

// The first pod of the class gets a node on which others make room. False: there is none.
static bool preempt(sched_t *s, sched_class_t *c, int64_t now_ms, arena_t *arena,
                    sched_plan_t *plan) {
    sched_victims_t victims = sched_preempt(s, c, arena);
    if (victims.slot == UINT32_MAX) {
        c->preempt_at_ms = now_ms + PREEMPT_AGAIN_MS;
        return false;
    }
    sched_pod_t *pod = c->pending.at[c->pending_first];
    sched_action_t *action = add_action(plan, pod);
    action->kind = SCHED_PREEMPT;
    action->node = s->nodes[victims.slot].name;
    action->reason = "Unschedulable";
    action->message = reasons_of(s, c, now_ms, arena);
    action->is_first = !pod->explained;
    pod->explained = hash_fnv32a(action->message, strlen(action->message));
    add_victims(s, &victims, arena, action);
    sched_nominate(s, pod, victims.slot, now_ms);
    return true;
}

typedef struct {
    size_t left;
    bool is_known; // `lowest` is
    int32_t lowest;
} preemptions_t;

// May the class take others' places, as far as is known without a close look?
static bool may_preempt(const sched_t *s, const sched_class_t *c, preemptions_t *p) {
    if (streq(or_empty(c->spec->spec->preemptionpolicy), "Never")) return false;
    if (!p->is_known) p->lowest = lowest_priority(s);
    p->is_known = true;
    return c->priority > p->lowest;
}

static suspect_t first_suspect(const sched_class_t *c) {
    const sched_pod_t *pod = c->pending.at[c->pending_first];
    return (suspect_t){"scheduler", "Pod", pod->namespace_, pod->name, pod->uid, pod->revision, NULL};
}

// Binds the first pod of the class, or makes room for it. Returns true if the class is to be tried
// again in this plan.
static bool try_class(sched_t *s, sched_class_t *c, int64_t now_ms, preemptions_t *preemptions,
                      arena_t *arena, sched_plan_t *plan) {
    SUSPECT_MARK(first_suspect(c));
    uint32_t slot = sched_class_best(s, c);
    if (slot != UINT32_MAX) {
        sched_pod_t *pod = c->pending.at[c->pending_first];
        sched_unpend(s, pod);
        sched_place(s, pod, slot, POD_ASSUMED);
        add_binding(s, plan, pod);
        return c->pending_len;
    }
    bool is_late = c->refusals && s->devices_are_late;
    bool tries = !is_late && now_ms >= c->preempt_at_ms && may_preempt(s, c, preemptions);
    if (is_late || (tries && !preemptions->left)) {
        plan->cut = true;
        return false;
    }
    if (tries) preemptions->left--;
    if (!tries || !preempt(s, c, now_ms, arena, plan)) {
        c->failed_at = s->room;
        c->has_had_turn = true;
    }
    return c->pending_len && c->failed_at != s->room;
}

// Returns true if classes are left to the next plan, because their namespaces had their turns.
static bool bind_all(sched_t *s, int64_t now_ms, size_t actions_max, arena_t *arena,
                     sched_plan_t *plan) {
    if (CANARY(SCHEDULER_FORGETS_ASSUMED)) forget_assumed(s);
    sched_turns_t turns = sched_turns_begin(arena);
    bool has_more = false;
    heap_t heap = runnable(s, &turns, &has_more);
    preemptions_t preemptions = {.left = PREEMPTIONS_MAX};
    while (heap.len && plan->actions_len < actions_max) {
        sched_class_t *c = heap.at[0];
        bool has_turn = sched_turns_take(&turns, c);
        bool stays = has_turn && try_class(s, c, now_ms, &preemptions, arena, plan);
        if (has_turn) sched_turns_charge(&turns, c);
        has_more |= !has_turn;
        if (stays)
            heap_down(&heap, 0);
        else
            heap_pop(&heap);
    }
    plan->cut |= heap.len > 0;
    sched_turns_end(s, &turns);
    return has_more;
}

// Works out why the class waits, unless that was done a moment ago. False: no budget left.
static bool refresh_message(sched_t *s, sched_class_t *c, int64_t now_ms, size_t *budget,
                            arena_t *arena, sched_plan_t *plan) {
    if (c->gated) {
        if (!c->message)
            c->message = str_dup("Scheduling is blocked due to non-empty scheduling gates");
        return true;
    }
    if (c->message && c->message_room == s->room) return true;
    int64_t due_ms = c->message_ms + (c->message_nodes == s->nodes_len ? SCHED_EXPLAIN_AGAIN_MS
                                                                       : SCHED_EXPLAIN_NODES_MS);
    if (c->message && now_ms < due_ms) {
        if (due_ms < plan->wake_ms) plan->wake_ms = due_ms;
        return true;
    }
    if (!*budget) return false;
    (*budget)--;
    SUSPECT_MARK(c->pending_len ? first_suspect(c) : (suspect_t){0});
    const char *message = sched_class_message(s, c, arena);
    if (!c->message || !streq(c->message, message)) {
        free(c->message);
        c->message = str_dup(message);
        c->explain_from = c->pending_first;
    }
    c->message_ms = now_ms;
    c->message_nodes = s->nodes_len;
    c->message_room = s->room;
    return true;
}

static void explain_class(sched_class_t *c, size_t actions_max, arena_t *arena,
                          sched_plan_t *plan) {
    if (c->explain_from < c->pending_first) c->explain_from = c->pending_first;
    if (c->explain_from >= c->pending.len) return;
    uint32_t hash = hash_fnv32a(c->message, strlen(c->message));
    const char *message = arena_strdup(arena, c->message);
    for (; c->explain_from < c->pending.len; c->explain_from++) {
        sched_pod_t *pod = c->pending.at[c->explain_from];
        if (!pod || pod->explained == hash) continue;
        if (plan->actions_len == actions_max) {
            plan->cut = true;
            return;
        }
        sched_action_t *action = add_action(plan, pod);
        action->is_first = !pod->explained;
        pod->explained = hash;
        action->kind = SCHED_EXPLAIN;
        action->reason = c->gated ? "SchedulingGated" : "Unschedulable";
        action->message = message;
    }
}

void sched_plan(sched_t *s, int64_t now_ms, size_t actions_max, arena_t *arena,
                sched_plan_t *ret_plan) {
    assert(actions_max > 0);
    *ret_plan = (sched_plan_t){.actions = ARENA_ARRAY(arena, sched_action_t, actions_max)};
    ret_plan->wake_ms = end_backoffs(s, now_ms);
    bind_nominated(s, now_ms, actions_max, ret_plan);
    bool has_more = bind_all(s, now_ms, actions_max, arena, ret_plan);
    size_t budget = SCHED_EXPLAIN_MAX;
    for (size_t i = 0; i < s->with_pending.len && !ret_plan->cut; i++) {
        sched_class_t *c = s->with_pending.at[i];
        if ((!c->gated && c->failed_at != s->room) || sched_turns_is_deferred(s, arena, c)) continue;
        if (refresh_message(s, c, now_ms, &budget, arena, ret_plan))
            explain_class(c, actions_max, arena, ret_plan);
        else
            ret_plan->cut = true;
    }
    ret_plan->cut |= has_more;
    assert(ret_plan->actions_len <= actions_max);
}

static void print_preemption(const sched_action_t *a, text_t *out) {
    text_addf(out, "%s/%s takes %s from", a->namespace_, a->name, a->node);
    for (size_t i = 0; i < a->victims_len; i++)
        text_addf(out, " %s/%s", a->victims[i].namespace_, a->victims[i].name);
    text_add(out, a->victims_len ? "\n" : " pods that are leaving\n");
}

void sched_plan_print(const sched_plan_t *plan, text_t *out) {
    if (!plan->actions_len) text_add(out, "nothing to do\n");
    for (size_t i = 0; i < plan->actions_len; i++) {
        const sched_action_t *a = &plan->actions[i];
        if (a->kind == SCHED_BIND)
            text_addf(out, "bind %s/%s to %s\n", a->namespace_, a->name, a->node);
        else if (a->kind == SCHED_PREEMPT)
            print_preemption(a, out);
        else
            text_addf(out, "%s %s/%s: %s\n", a->reason, a->namespace_, a->name, a->message);
    }
    if (plan->cut) text_add(out, "and more\n");
}

// ---- questions ---------------------------------------------------------------------------------

const char *sched_name(const sched_t *s) { return s->scheduler_name; }
size_t sched_nodes_len(const sched_t *s) { return s->nodes_len; }
size_t sched_pending_len(const sched_t *s) { return s->pending_len + s->nominated.len; }

static void check_class(sched_t *s, sched_class_t *c) {
    assert(c->pods_len > 0 && c->is_listed == (c->pending_len > 0));
    // The tree's answer is that of a look at every node.
    uint32_t best = sched_class_best(s, c);
    int32_t key = best == UINT32_MAX ? -1 : sched_key(s, c, best);
    for (uint32_t slot = 0; slot < s->slots_cap; slot++) assert(sched_key(s, c, slot) <= key);
}

void sched_check(sched_t *s) {
    arena_t arena = {0};
    int64_t *used = ARENA_ARRAY(&arena, int64_t, s->slots_cap * SCHED_RESOURCES_MAX + 1);
    uint32_t *pods = ARENA_ARRAY(&arena, uint32_t, s->slots_cap + 1);
    size_t at = 0, pending = 0;
    const char *key;
    void *value;
    while (map_next(&s->pods, &at, &key, &value)) {
        const sched_pod_t *pod = value;
        if (pod->state == POD_PENDING || pod->state == POD_BACKOFF) {
            pending++;
            continue;
        }
        pods[pod->slot]++;
        for (size_t i = 0; i < s->resources_len; i++)
            used[pod->slot * SCHED_RESOURCES_MAX + i] += pod->class_->request[i];
    }
    assert(pending == s->pending_len);
    for (size_t slot = 0; slot < s->slots_len; slot++) {
        assert(pods[slot] == s->nodes[slot].pods_len);
        for (const sched_pod_t *pod = s->nodes[slot].pods; pod; pod = pod->next_on_node)
            pods[slot]--;
        assert(!pods[slot]);
        for (size_t i = 0; i < s->resources_len; i++)
            assert(used[slot * SCHED_RESOURCES_MAX + i] == s->used[i][slot]);
    }
    uint64_t hash;
    at = 0;
    while (imap_next(&s->classes, &at, &hash, &value))
        for (sched_class_t *c = value; c; c = c->same_hash) check_class(s, c);
    arena_done(&arena);
}
