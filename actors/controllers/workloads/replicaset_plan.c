#include "actors/controllers/workloads/replicaset_plan.h"
#include "actors/controllers/controller.h"
#include "actors/controllers/common/owned.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/selector.h"

// ---- choosing whom to give up ------------------------------------------------------------------

// A time as it is compared. Ages count by powers of two, so that pods of about the same age are
// deleted in no particular order: the uid decides (KEP-2185). Pods of one and the same time have
// the smallest uid among them in common, which keeps the order transitive.
typedef struct {
    int64_t at_ms; // wall; 0: unknown
    int magnitude; // of the age
    const char *uid;
} moment_t;

// What decides which pods are deleted first.
typedef struct {
    const Core__Pod *pod;
    bool ready, labelled; // labelled: has all labels of the template
    int64_t ready_since_ms;
    int rank[3];         // assigned, phase, ready: lower goes first
    int64_t cost;        // annotation controller.kubernetes.io/pod-deletion-cost
    size_t on_node;      // active pods of the owner's sets on the same node
    int32_t restarts[2]; // the most of any container; of any sidecar
    moment_t ready_since, created;
} candidate_t;

static const char *node_of(const Core__Pod *pod) {
    return pod->spec ? or_empty(pod->spec->nodename) : "";
}
static const char *phase_of(const Core__Pod *pod) {
    return pod->status ? or_empty(pod->status->phase) : "";
}

static bool has_all_labels(const Core__Pod *pod, const Core__PodTemplateSpec *template) {
    const Meta__ObjectMeta *meta = template ? template->metadata : NULL;
    for (size_t i = 0; meta && i < meta->n_labels; i++) {
        const char *value = object_label(&pod->base, meta->labels[i]->key);
        if (!value || !streq(value, or_empty(meta->labels[i]->value))) return false;
    }
    return true;
}

// All that is read of each pod is read here: thousands of them do not stay in the processor's
// cache.
static candidate_t candidate_of(const Core__Pod *pod, const Core__PodTemplateSpec *template) {
    int64_t since_ms = pod_ready_since_ms(pod);
    return (candidate_t){.pod = pod,
                         .ready = since_ms || pod_is_ready(pod),
                         .labelled = has_all_labels(pod, template),
                         .ready_since_ms = since_ms};
}

static moment_t moment_of(int64_t at_ms, int64_t now_ms) {
    int64_t age_ns = (now_ms - at_ms) * 1000000;
    return (moment_t){.at_ms = at_ms,
                      .magnitude = !at_ms        ? -2
                                   : age_ns <= 0 ? -1
                                                 : 63 - __builtin_clzll((uint64_t)age_ns)};
}

static int32_t most_restarts(Core__ContainerStatus *const *statuses, size_t len,
                             const Core__PodSpec *sidecars_of) {
    int32_t most = 0;
    for (size_t i = 0; i < len; i++) {
        bool counts = !sidecars_of;
        for (size_t j = 0; sidecars_of && j < sidecars_of->n_initcontainers; j++)
            counts |=
                container_is_sidecar(sidecars_of->initcontainers[j]) &&
                streq(or_empty(sidecars_of->initcontainers[j]->name), or_empty(statuses[i]->name));
        if (counts && statuses[i]->restartcount > most) most = statuses[i]->restartcount;
    }
    return most;
}

// What only the choice of victims asks for: most plans choose none.
static void rank(candidate_t *c, int64_t now_ms) {
    const Core__Pod *pod = c->pod;
    const char *phase = phase_of(pod);
    const char *cost = object_annotation(&pod->base, "controller.kubernetes.io/pod-deletion-cost");
    c->cost = cost ? strtoll(cost, NULL, 10) : 0;
    c->ready_since = moment_of(c->ready_since_ms, now_ms);
    c->created = moment_of(time_wall_ms(object_meta_read(&pod->base)->creationtimestamp), now_ms);
    c->rank[0] = *node_of(pod) != 0;
    c->rank[1] = streq(phase, "Running") ? 2 : streq(phase, "Unknown") ? 1 : 0;
    c->rank[2] = c->ready;
    if (!pod->status) return;
    c->restarts[0] =
        most_restarts(pod->status->containerstatuses, pod->status->n_containerstatuses, NULL);
    if (pod->spec)
        c->restarts[1] = most_restarts(pod->status->initcontainerstatuses,
                                       pod->status->n_initcontainerstatuses, pod->spec);
}

static void keep_smallest(imap_t *uids, int64_t at_ms, const char *uid) {
    const char *has = imap_get(uids, (uint64_t)at_ms + 1);
    if (!has || strcmp(uid, has) < 0) imap_put(uids, (uint64_t)at_ms + 1, (void *)uid);
}

static void share_uids(candidate_t *all, size_t len) {
    imap_t ready = {0}, created = {0};
    for (size_t i = 0; i < len; i++) {
        const char *uid = or_empty(object_meta_read(&all[i].pod->base)->uid);
        keep_smallest(&ready, all[i].ready_since.at_ms, uid);
        keep_smallest(&created, all[i].created.at_ms, uid);
    }
    for (size_t i = 0; i < len; i++) {
        all[i].ready_since.uid = imap_get(&ready, (uint64_t)all[i].ready_since.at_ms + 1);
        all[i].created.uid = imap_get(&created, (uint64_t)all[i].created.at_ms + 1);
    }
    imap_done(&ready);
    imap_done(&created);
}

// The younger one first.
static int by_age(const moment_t *a, const moment_t *b) {
    if (a->at_ms == b->at_ms) return 0;
    return a->magnitude != b->magnitude ? a->magnitude - b->magnitude : strcmp(a->uid, b->uid);
}

// Kubernetes' order (controller_utils.go, ActivePodsWithRanks), then the name, so that it is total.
static int by_dispensability(const void *va, const void *vb) {
    const candidate_t *a = va, *b = vb;
    for (size_t i = 0; i < LENGTH_OF(a->rank); i++)
        if (a->rank[i] != b->rank[i]) return a->rank[i] - b->rank[i];
    if (a->cost != b->cost) return a->cost < b->cost ? -1 : 1;
    if (a->on_node != b->on_node) return a->on_node > b->on_node ? -1 : 1;
    int order = a->ready ? by_age(&a->ready_since, &b->ready_since) : 0;
    for (size_t i = 0; !order && i < LENGTH_OF(a->restarts); i++)
        order = (a->restarts[i] < b->restarts[i]) - (a->restarts[i] > b->restarts[i]);
    if (!order) order = by_age(&a->created, &b->created);
    if (order) return order;
    return strcmp(object_meta_read(&a->pod->base)->name, object_meta_read(&b->pod->base)->name);
}

static void count_neighbours(const replicaset_view_t *view, candidate_t *all, size_t len) {
    map_t counts = {0};
    for (size_t i = 0; i < view->related_len; i++) {
        const Core__Pod *pod = view->related[i];
        bool is_active = !pod_has_ended(pod) && !object_meta_read(&pod->base)->deletiontimestamp;
        if (!is_active || !*node_of(pod)) continue;
        uintptr_t count = (uintptr_t)map_get(&counts, node_of(pod));
        map_put(&counts, node_of(pod), (void *)(count + 1));
    }
    for (size_t i = 0; i < len; i++)
        if (all[i].rank[0])
            all[i].on_node = (size_t)(uintptr_t)map_get(&counts, node_of(all[i].pod));
    map_done(&counts);
}

// ---- whose is what -----------------------------------------------------------------------------

typedef struct {
    const replicaset_view_t *view;
    arena_t *arena;
    replicaset_plan_t *plan;
    const selector_t *selector;
    bool set_is_leaving;
    candidate_t *active; // pods that count
    size_t active_len;
    int32_t terminating;
    size_t refused_len;      // its pods that a node has refused for what they ask of it
    int64_t last_refused_ms; // the creation of the latest one
} planning_t;

static void add_action(planning_t *p, replicaset_action_kind_t kind, const Core__Pod *pod,
                       Core__Pod *made) {
    p->plan->actions[p->plan->actions_len++] = (replicaset_action_t){kind, pod, made};
}

// The scheduler does not know these reasons, so the next pod is likely to be refused, too.
static bool is_refused_for_spec(const Core__Pod *pod) {
    const char *reason = pod_has_ended(pod) ? or_empty(pod->status->reason) : "";
    return streq(reason, "SysctlForbidden") || streq(reason, "AppArmor") ||
           streq(reason, "PodOSNotSupported");
}

static void count_refused(planning_t *p, const Core__Pod *pod) {
    const int64_t created_ms = time_wall_ms(pod->metadata->creationtimestamp);
    p->refused_len++;
    if (created_ms > p->last_refused_ms) p->last_refused_ms = created_ms;
}

// The back-off doubles with each refused pod, up to a minute. It ignores a time in the future.
static int64_t back_off_left_ms(const planning_t *p) {
    enum { FIRST_MS = 250, DOUBLINGS_MAX = 8 };
    const int64_t waited_ms = p->view->now_wall_ms - p->last_refused_ms;
    if (!p->refused_len || waited_ms < 0) return 0;
    return ((int64_t)FIRST_MS << (p->refused_len < DOUBLINGS_MAX ? p->refused_len : DOUBLINGS_MAX)) -
           waited_ms;
}

static void claim(planning_t *p, const Core__Pod *pod, bool is_own) {
    const Apps__ReplicaSet *set = p->view->set;
    claim_t claim = claim_of(&set->base, p->selector, &pod->base, is_own);
    if (claim == CLAIM_RELEASE) add_action(p, REPLICASET_RELEASE, pod, NULL);
    bool is_active = !object_meta_read(&pod->base)->deletiontimestamp && !pod_has_ended(pod);
    p->terminating += claim == CLAIM_OWN && !is_active && !pod_has_ended(pod);
    if (claim == CLAIM_OWN && is_refused_for_spec(pod)) count_refused(p, pod);
    if (!is_active || (claim != CLAIM_OWN && claim != CLAIM_ADOPT)) return;
    if (claim == CLAIM_ADOPT) add_action(p, REPLICASET_ADOPT, pod, NULL);
    p->active[p->active_len++] = candidate_of(pod, set->spec->template_);
}

static bool is_taken(const planning_t *p, const char *name) {
    for (size_t i = 0; i < p->view->pods_len; i++)
        if (streq(or_empty(object_meta_read(&p->view->pods[i]->base)->name), name)) return true;
    return false;
}

static Core__Pod *make_pod(const planning_t *p, const char *name) {
    const Apps__ReplicaSet *set = p->view->set;
    const kind_t *kind = p->view->kind;
    return pod_from_template(p->arena, set->spec->template_, set->metadata,
                             controller_reference(p->arena, kind_api_version(p->arena, kind),
                                                  kind->name, set->metadata),
                             name);
}

static void make_up_difference(planning_t *p) {
    const replicaset_view_t *view = p->view;
    size_t wanted = view->set->spec->replicas > 0 ? (size_t)view->set->spec->replicas : 0;
    const int64_t wait_ms = back_off_left_ms(p);
    if (p->active_len < wanted && wait_ms > 0) {
        if (wait_ms < p->plan->again_in_ms) p->plan->again_in_ms = wait_ms;
    } else if (p->active_len < wanted) {
        size_t missing = wanted - p->active_len, kept = 0;
        p->plan->cut = missing > view->create_max;
        uint64_t seed = view->seed;
        for (size_t i = 0; i < missing && i < view->create_max; i++) {
            while (kept < view->names_kept_len && is_taken(p, view->names_kept[kept])) kept++;
            const char *name = kept < view->names_kept_len
                                   ? view->names_kept[kept++]
                                   : generated_name(p->arena, view->set->metadata->name, &seed);
            add_action(p, REPLICASET_CREATE, NULL, make_pod(p, name));
        }
    } else if (p->active_len > wanted) {
        size_t surplus = p->active_len - wanted;
        p->plan->cut = surplus > REPLICASET_BURST_MAX;
        if (p->plan->cut) surplus = REPLICASET_BURST_MAX;
        for (size_t i = 0; i < p->active_len; i++) rank(&p->active[i], view->now_wall_ms);
        share_uids(p->active, p->active_len);
        count_neighbours(view, p->active, p->active_len);
        qsort(p->active, p->active_len, sizeof *p->active, by_dispensability);
        for (size_t i = 0; i < surplus; i++)
            add_action(p, REPLICASET_DELETE, p->active[i].pod, NULL);
    }
}

// ---- status ------------------------------------------------------------------------------------

static void set_conditions(planning_t *p, Apps__ReplicaSetStatus *status, size_t wanted) {
    const Apps__ReplicaSetStatus *was = p->view->set->status;
    size_t len = was ? was->n_conditions : 0;
    status->conditions = ARENA_ARRAY(p->arena, Apps__ReplicaSetCondition *, len + 1);
    const Apps__ReplicaSetCondition *failed = NULL;
    for (size_t i = 0; i < len; i++) {
        if (streq(or_empty(was->conditions[i]->type), "ReplicaFailure"))
            failed = was->conditions[i];
        else
            status->conditions[status->n_conditions++] = was->conditions[i];
    }
    // Told again only once the pods are there: a retry that is under way does not make it blink.
    bool still_failing = (p->view->create_failure || failed) && p->active_len < wanted;
    if (!still_failing) return;
    Apps__ReplicaSetCondition *c =
        MSG_NEW(p->arena, Apps__ReplicaSetCondition, apps__replica_set_condition__descriptor);
    c->type = "ReplicaFailure";
    c->status = "True";
    c->reason = "FailedCreate";
    // Set once: each refusal names another pod, and each new status would start another try.
    c->message = failed ? failed->message : p->view->create_failure;
    c->lasttransitiontime =
        failed ? failed->lasttransitiontime : time_new(p->arena, p->view->now_wall_ms);
    status->conditions[status->n_conditions++] = c;
}

static void plan_status(planning_t *p) {
    const Apps__ReplicaSet *set = p->view->set;
    Apps__ReplicaSetStatus *status =
        MSG_NEW(p->arena, Apps__ReplicaSetStatus, apps__replica_set_status__descriptor);
    int64_t settle_ms = (int64_t)set->spec->minreadyseconds * 1000;
    int32_t labelled = 0, ready = 0, available = 0;
    p->plan->again_in_ms = INT64_MAX;
    for (size_t i = 0; i < p->active_len; i++) {
        const candidate_t *c = &p->active[i];
        labelled += c->labelled;
        if (!c->ready) continue;
        ready++;
        int64_t left_ms = settle_ms ? c->ready_since_ms + settle_ms - p->view->now_wall_ms : 0;
        if (left_ms <= 0)
            available++;
        else if (left_ms < p->plan->again_in_ms)
            p->plan->again_in_ms = left_ms;
    }
    status->has_replicas = status->has_fullylabeledreplicas = status->has_readyreplicas =
        status->has_availablereplicas = status->has_observedgeneration = true;
    status->replicas = (int32_t)p->active_len;
    status->fullylabeledreplicas = labelled;
    status->readyreplicas = ready;
    status->availablereplicas = available;
    status->observedgeneration = set->metadata->generation;
    set_conditions(p, status, set->spec->replicas > 0 ? (size_t)set->spec->replicas : 0);
    const Apps__ReplicaSetStatus *was = set->status ? set->status
                                                    : MSG_NEW(p->arena, Apps__ReplicaSetStatus,
                                                              apps__replica_set_status__descriptor);
    // A status that lacks the count is not written again only to say 0.
    bool has_count = p->view->kind == &replicaset_kind;
    status->terminatingreplicas = has_count ? p->terminating : 0;
    status->has_terminatingreplicas = was->has_terminatingreplicas || status->terminatingreplicas;
    if (msg_equal(&was->base, &status->base)) return;
    status->has_terminatingreplicas = has_count;
    p->plan->status = status;
}

void replicaset_plan(const replicaset_view_t *view, arena_t *arena, replicaset_plan_t *ret_plan) {
    assert(view->set && view->set->spec && view->set->metadata);
    *ret_plan = (replicaset_plan_t){.again_in_ms = INT64_MAX};
    ret_plan->actions = ARENA_ARRAY(arena, replicaset_action_t,
                                    view->pods_len + view->create_max + REPLICASET_BURST_MAX);
    planning_t p = {.view = view, .arena = arena, .plan = ret_plan};
    p.set_is_leaving = view->set->metadata->deletiontimestamp;
    p.active = ARENA_ARRAY(arena, candidate_t, view->pods_len + 1);
    // A selector that cannot be read was refused by validation; if it is here all the same, nothing
    // is touched.
    if (selector_from_message(arena, view->set->spec->selector, &p.selector, NULL)) return;
    for (size_t i = 0; i < view->pods_len; i++) claim(&p, view->pods[i], i < view->own_len);
    plan_status(&p);
    if (!p.set_is_leaving) make_up_difference(&p);
}

void replicaset_plan_print(const replicaset_plan_t *plan, text_t *out) {
    static const char *const verbs[] = {[REPLICASET_DELETE] = "delete",
                                        [REPLICASET_ADOPT] = "adopt",
                                        [REPLICASET_RELEASE] = "release"};
    for (size_t i = 0; i < plan->actions_len; i++) {
        const replicaset_action_t *a = &plan->actions[i];
        if (a->kind == REPLICASET_CREATE)
            text_addf(out, "create %s\n", a->made->metadata->name);
        else
            text_addf(out, "%s %s\n", verbs[a->kind], object_meta_read(&a->pod->base)->name);
    }
    if (plan->cut) text_add(out, "and more\n");
    const Apps__ReplicaSetStatus *s = plan->status;
    if (s) {
        text_addf(out, "status %d replicas, %d labelled, %d ready, %d available", s->replicas,
                  s->fullylabeledreplicas, s->readyreplicas, s->availablereplicas);
        for (size_t i = 0; i < s->n_conditions; i++)
            text_addf(out, ", %s: %s", s->conditions[i]->type, or_empty(s->conditions[i]->message));
        text_add(out, "\n");
    }
    if (plan->again_in_ms < INT64_MAX)
        text_addf(out, "again in %lld ms\n", (long long)plan->again_in_ms);
    if (!plan->actions_len && !s && plan->again_in_ms == INT64_MAX)
        text_add(out, "nothing to do\n");
}
