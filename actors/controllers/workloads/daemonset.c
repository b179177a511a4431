// daemonset - keeps a DaemonSet's pod on each node that fits. A key is "ns/name".
#include "actors/controllers/common/owned.h"
#include "actors/controllers/common/pod_control.h"
#include "actors/controllers/rows.h"
#include "actors/controllers/workloads/daemonset_plan.h"
#include "actors/controllers/workloads/history.h"
#include "actors/controllers/workloads/set_pods.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/backoff.h"

enum { SETS, PODS, REVISIONS, NODES };
static const follow_t follows[] = {
    [SETS] = {"apps", "v1", "DaemonSet", {index_by_namespace}},
    [PODS] = {"", "v1", "Pod", {index_by_controller_uid}},
    [REVISIONS] = {"apps", "v1", "ControllerRevision", {index_by_controller_uid}},
    [NODES] = {"", "v1", "Node", {0}},
    {0},
};

// Failed pods of a node are replaced after a back-off, as Kubernetes does it.
enum { REST_MAX_MS = 15 * 60 * 1000 };
static const backoff_t pod_backoff = {.first_ms = 1000, .max_ms = REST_MAX_MS};
typedef struct {
    char *node;
    int64_t since_ms, rest_ms; // wall
} rest_t;

// What is remembered of a set between two syncs.
typedef struct {
    history_memory_t history;
    pod_control_t pods;
    adopter_t adopter;
    VEC(rest_t) rests;
} daemonset_memory_t;

static void forget(void *memory) {
    daemonset_memory_t *m = memory;
    history_forget(&m->history);
    pod_control_done(&m->pods);
    adopter_done(&m->adopter);
    for (size_t i = 0; i < m->rests.len; i++) free(m->rests.at[i].node);
    vec_done(&m->rests);
}

// ---- what touches a set -------------------------------------------------------------------------
static const Meta__LabelSelector *selector_of(arena_t *arena, const ProtobufCMessage *set) {
    const Apps__DaemonSetSpec *spec = ((const Apps__DaemonSet *)set)->spec;
    return spec ? spec->selector : NULL;
}
static const adoption_t pods_of_sets = {SETS, PODS, selector_of};
static const adoption_t revisions_of_sets = {SETS, REVISIONS, selector_of};

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (was && is && pod_records_alike(was, is)) return;
    if (was) adoption_touch(arg, &pods_of_sets, was);
    if (is) adoption_touch(arg, &pods_of_sets, is);
}

static void on_revision(void *arg, const record_t *was, const record_t *is) {
    if (was) adoption_touch(arg, &revisions_of_sets, was);
    if (is) adoption_touch(arg, &revisions_of_sets, is);
}

static bool same_taints(const Core__NodeSpec *a, const Core__NodeSpec *b) {
    if (a && b) return REPEATED_EQUAL(a, b, taints);
    return !(a && a->n_taints) && !(b && b->n_taints);
}

// Labels and taints decide which sets a node concerns; heartbeats change neither.
static void on_node(void *arg, const record_t *was, const record_t *is) {
    if (was && is &&
        object_labels_equal(object_meta_read(was->object), object_meta_read(is->object)) &&
        same_taints(RECORD_AS(Core__Node, was)->spec, RECORD_AS(Core__Node, is)->spec))
        return;
    records_t all = informer_all(controller_cache(arg, SETS));
    for (size_t i = 0; i < all.len; i++) controller_touch_record(arg, all.at[i]);
}

static void start(controller_t *c) {
    controller_touch_each(c, SETS);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
    informer_subscribe(controller_cache(c, REVISIONS), on_revision, c);
    informer_subscribe(controller_cache(c, NODES), on_node, c);
}

// ---- back-off -----------------------------------------------------------------------------------
static void lengthen_rest(daemonset_memory_t *m, const char *node, int64_t now_ms) {
    size_t i = 0;
    while (i < m->rests.len && !streq(m->rests.at[i].node, node)) i++;
    if (i == m->rests.len) vec_push(&m->rests, ((rest_t){.node = str_dup(node)}));
    rest_t *rest = &m->rests.at[i];
    bool is_forgotten = now_ms - rest->since_ms > 2 * REST_MAX_MS;
    rest->rest_ms = backoff_next_ms(pod_backoff, is_forgotten ? 0 : rest->rest_ms);
    rest->since_ms = now_ms;
}

static const daemonset_rest_t *rests_of(controller_t *c, const daemonset_memory_t *m) {
    daemonset_rest_t *rests = ARENA_ARRAY(controller_arena(c), daemonset_rest_t, m->rests.len + 1);
    for (size_t i = 0; i < m->rests.len; i++)
        rests[i] = (daemonset_rest_t){m->rests.at[i].node,
                                      m->rests.at[i].since_ms + m->rests.at[i].rest_ms};
    return rests;
}

// ---- sync ---------------------------------------------------------------------------------------
static void replace(controller_t *c, const Apps__DaemonSet *set, daemonset_memory_t *m,
                    const daemonset_action_t *a) {
    assert(a->pod);
    const Meta__ObjectMeta *meta = object_meta_read(&a->pod->base);
    bool failed = streq(or_empty(a->pod->status->phase), "Failed");
    if (failed) lengthen_rest(m, a->node, actor_wall_ms(controller_actor(c)));
    controller_event(c, controller_kind(c, SETS), &set->base, failed ? EVENT_WARNING : EVENT_NORMAL,
                     failed ? "FailedDaemonPod" : "SucceededDaemonPod",
                     "Found %s daemon pod %s/%s on node %s, will try to %s it",
                     failed ? "failed" : "succeeded", meta->namespace_, meta->name, a->node,
                     failed ? "kill" : "delete");
}

static void perform(controller_t *c, const Apps__DaemonSet *set, daemonset_memory_t *m,
                    const daemonset_plan_t *plan) {
    adoption_begin(&m->adopter);
    for (size_t i = 0; i < plan->actions_len; i++) {
        const daemonset_action_t *a = &plan->actions[i];
        const Meta__ObjectMeta *meta = object_meta_read(a->pod ? &a->pod->base : &set->base);
        switch (a->kind) {
        case DAEMONSET_CREATE:
            controller_create(c, controller_kind(c, PODS), &a->made->base);
            break;
        case DAEMONSET_REPLACE: replace(c, set, m, a); [[fallthrough]];
        case DAEMONSET_DELETE:
            controller_delete(c, controller_kind(c, PODS), meta->namespace_, meta->name,
                              &(api_delete_options_t){.uid = meta->uid});
            break;
        case DAEMONSET_ADOPT:
            adoption_take(c, &pods_of_sets, &m->adopter, &set->base, &a->pod->base);
            break;
        case DAEMONSET_RELEASE:
            adoption_release(c, &pods_of_sets, &set->base, &a->pod->base);
            break;
        }
    }
}

static void sync_pods(controller_t *c, const record_t *r, daemonset_memory_t *m,
                      history_plan_t *history) {
    const Apps__DaemonSet *set = RECORD_AS(Apps__DaemonSet, r);
    arena_t *arena = controller_arena(c);
    pod_control_refresh(c, PODS, &m->pods, r->namespace_);
    set_pods_t pods = set_pods(c, PODS, r);
    records_t nodes = informer_all(controller_cache(c, NODES));
    const Core__Node **all = ARENA_ARRAY(arena, const Core__Node *, nodes.len + 1);
    for (size_t i = 0; i < nodes.len; i++) all[i] = RECORD_AS(Core__Node, nodes.at[i]);
    daemonset_view_t view = {
        .set = set,
        .nodes = all,
        .nodes_len = nodes.len,
        .pods = pods.at,
        .pods_len = pods.len,
        .own_len = pods.own_len,
        .update = history->present,
        .rests = rests_of(c, m),
        .rests_len = m->rests.len,
        .names_kept = (const char *const *)m->pods.names_kept.at,
        .names_kept_len = m->pods.names_kept.len,
        .create_max = m->pods.create_failure ? 1 : DAEMONSET_BURST_MAX,
        .collisions =
            collisions_sum(set->status ? set->status->collisioncount : 0, m->history.collisions),
        .now_wall_ms = actor_wall_ms(controller_actor(c)),
        .seed = rng_next(actor_rng(controller_actor(c))),
    };
    daemonset_plan_t plan;
    daemonset_plan(&view, arena, &plan);
    perform(c, set, m, &plan);
    // Each sync reads all nodes and pods, and most only find new counts for the status.
    enum { NODES_PER_REST_MS = 25 };
    if (!plan.actions_len) controller_rest(c, (int64_t)(nodes.len / NODES_PER_REST_MS));
    history_trim(history, arena, set_pods_revisions(c, &pods), pods.own_len,
                 set->spec->revisionhistorylimit, true);
    set_finish(c, SETS, r,
               &(set_rest_t){plan.status ? &plan.status->base : NULL, plan.cut, plan.again_in_ms});
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, SETS), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    const Apps__DaemonSet *set = RECORD_AS(Apps__DaemonSet, r);
    // Of a set that is being deleted, the garbage collector may have taken the revisions already.
    if (!set->spec || !set->spec->template_ || set->metadata->deletiontimestamp) return;
    daemonset_memory_t *m = controller_memory(c, key);
    history_view_t view = {.owner = &set->base,
                           .owner_kind = "DaemonSet",
                           .selector = set->spec->selector,
                           .template = set->spec->template_,
                           .hash_label = HISTORY_POD_LABEL};
    history_plan_t history;
    history_decide(c, &revisions_of_sets, &m->history,
                   set->status ? set->status->collisioncount : 0, &view, &history);
    // Pods carry the hash of their revision: it has to be there first.
    if (history.present) sync_pods(c, r, m, &history);
    history_perform(c, &revisions_of_sets, &m->history, &set->base, &history);
}

// ---- outcomes -----------------------------------------------------------------------------------
static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    daemonset_memory_t *m = controller_memory(c, w->key);
    pod_control_outcome(c, SETS, PODS, &m->pods, w, failure);
    adoption_heard(c, &pods_of_sets, &m->adopter, w, failure ? NULL : obj);
    history_outcome(c, &revisions_of_sets, &m->history, w, obj, failure);
}

const controller_def_t daemonset_controller = {
    .name = "daemonset-controller",
    .rest_ms = CONTROLLER_REST_MS,
    .follows = follows,
    .memory_size = sizeof(daemonset_memory_t),
    .forget = forget,
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
