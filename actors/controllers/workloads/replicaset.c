// replicaset - keeps as many pods of a template as a ReplicaSet, or a ReplicationController, wants.
// A key is "ns/name".
//
// A ReplicationController is a ReplicaSet with another form of selector: it becomes one here, and
// one plan serves both.
#include "actors/controllers/common/adoption.h"
#include "actors/controllers/common/may_select.h"
#include "actors/controllers/common/pod_control.h"
#include "actors/controllers/workloads/replicaset_plan.h"
#include "actors/controllers/rows.h"

enum { SETS, PODS };
static const follow_t follows[] = {
    [SETS] = {"apps", "v1", "ReplicaSet", {index_by_namespace, index_by_controller_uid}},
    [PODS] = {"", "v1", "Pod", {index_by_controller_uid}},
    {0},
};
static const follow_t follows_controllers[] = {
    [SETS] = {"", "v1", "ReplicationController", {index_by_namespace, index_by_controller_uid}},
    [PODS] = {"", "v1", "Pod", {index_by_controller_uid}},
    {0},
};

// What is remembered of a set between two syncs.
typedef struct {
    pod_control_t pods;
    adopter_t adopter;
} memory_t;

static void forget(void *memory) {
    memory_t *m = memory;
    pod_control_done(&m->pods);
    adopter_done(&m->adopter);
}

// ---- a ReplicationController as a ReplicaSet ----------------------------------------------------

static Meta__LabelSelector *selector_of_labels(arena_t *arena,
                                               const Core__ReplicationControllerSpec *from) {
    Meta__LabelSelector *selector =
        MSG_NEW(arena, Meta__LabelSelector, meta__label_selector__descriptor);
    selector->matchlabels =
        ARENA_ARRAY(arena, Meta__LabelSelector__MatchLabelsEntry *, from->n_selector + 1);
    for (size_t i = 0; i < from->n_selector; i++) {
        Meta__LabelSelector__MatchLabelsEntry *entry =
            MSG_NEW(arena, Meta__LabelSelector__MatchLabelsEntry,
                    meta__label_selector__match_labels_entry__descriptor);
        entry->key = from->selector[i]->key;
        entry->value = from->selector[i]->value;
        selector->matchlabels[selector->n_matchlabels++] = entry;
    }
    return selector;
}

// Shares parts with the object, whose status has the fields and numbers of a ReplicaSet's.
static const Apps__ReplicaSet *set_of(arena_t *arena, const ProtobufCMessage *object) {
    if (object->descriptor != &core__replication_controller__descriptor)
        return (const Apps__ReplicaSet *)object;
    const Core__ReplicationController *rc = (const Core__ReplicationController *)object;
    Apps__ReplicaSet *set = MSG_NEW(arena, Apps__ReplicaSet, apps__replica_set__descriptor);
    set->metadata = rc->metadata;
    if (rc->spec) {
        set->spec = MSG_NEW(arena, Apps__ReplicaSetSpec, apps__replica_set_spec__descriptor);
        set->spec->has_replicas = set->spec->has_minreadyseconds = true;
        set->spec->replicas = rc->spec->replicas;
        set->spec->minreadyseconds = rc->spec->minreadyseconds;
        set->spec->selector = selector_of_labels(arena, rc->spec);
        set->spec->template_ = rc->spec->template_;
    }
    if (rc->status)
        set->status = msg_unpack_own(arena, &apps__replica_set_status__descriptor,
                                     msg_pack(arena, &rc->status->base));
    return set;
}

static void write_status(controller_t *c, const record_t *r, const Apps__ReplicaSetStatus *status) {
    const ProtobufCMessage *its = &status->base;
    if (r->object->descriptor == &core__replication_controller__descriptor)
        its = msg_unpack_own(controller_arena(c), &core__replication_controller_status__descriptor,
                             msg_pack(controller_arena(c), its));
    controller_write_status(c, SETS, r->object, its);
}

// ---- what touches a set ------------------------------------------------------------------------

static const Meta__LabelSelector *selector_of(arena_t *arena, const ProtobufCMessage *set) {
    static const Meta__LabelSelector all = {.base.descriptor = &meta__label_selector__descriptor};
    const Core__ReplicationController *rc = (const Core__ReplicationController *)set;
    if (set->descriptor == &core__replication_controller__descriptor && rc->spec &&
        rc->spec->n_selector > MAY_SELECT_ENTRIES_MAX)
        return &all; // the sync converts it
    const Apps__ReplicaSetSpec *spec = set_of(arena, set)->spec;
    return spec ? spec->selector : NULL;
}
static const adoption_t pods_of_sets = {SETS, PODS, selector_of};

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (was && is && pod_records_alike(was, is)) return;
    if (was) adoption_touch(arg, &pods_of_sets, was);
    if (is) adoption_touch(arg, &pods_of_sets, is);
}

static void start(controller_t *c) {
    controller_touch_each(c, SETS);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
}

// ---- sync --------------------------------------------------------------------------------------

static void perform(controller_t *c, const ProtobufCMessage *set, memory_t *m,
                    const replicaset_plan_t *plan) {
    adoption_begin(&m->adopter);
    for (size_t i = 0; i < plan->actions_len; i++) {
        const replicaset_action_t *a = &plan->actions[i];
        const Meta__ObjectMeta *meta = a->pod ? object_meta_read(&a->pod->base) : NULL;
        switch (a->kind) {
        case REPLICASET_CREATE:
            controller_create(c, controller_kind(c, PODS), &a->made->base);
            break;
        case REPLICASET_DELETE:
            controller_delete(c, controller_kind(c, PODS), meta->namespace_, meta->name,
                              &(api_delete_options_t){.uid = meta->uid});
            break;
        case REPLICASET_RELEASE: adoption_release(c, &pods_of_sets, set, &a->pod->base); break;
        case REPLICASET_ADOPT:
            adoption_take(c, &pods_of_sets, &m->adopter, set, &a->pod->base);
            break;
        }
    }
}

static void add_pods(records_t pods, const char *ns, const Core__Pod **list, size_t *len) {
    for (size_t i = 0; i < pods.len; i++)
        if (streq(pods.at[i]->namespace_, ns)) list[(*len)++] = RECORD_AS(Core__Pod, pods.at[i]);
}

// Only asked for when pods are to be deleted.
static void add_related(controller_t *c, const record_t *set, replicaset_view_t *view) {
    const Meta__OwnerReference *owner = object_controller(set->object);
    if (!owner || (int64_t)view->own_len <= view->set->spec->replicas) return;
    records_t sets = controller_by(c, SETS, index_by_controller_uid, or_empty(owner->uid));
    size_t max = 0;
    for (size_t i = 0; i < sets.len; i++)
        max += controller_by(c, PODS, index_by_controller_uid, sets.at[i]->uid).len;
    const Core__Pod **related = ARENA_ARRAY(controller_arena(c), const Core__Pod *, max + 1);
    for (size_t i = 0; i < sets.len; i++)
        add_pods(controller_by(c, PODS, index_by_controller_uid, sets.at[i]->uid), set->namespace_,
                 related, &view->related_len);
    view->related = related;
}

// All pods of a set are looked at each time: 150,000 of them three times a second, not fifty. Their
// creation is no slower for that: what is made at once grows with the time in between.
enum { PODS_PER_REST_MS = 500, BURST_REST_MS = 100 };
enum { STATUS_REST_FACTOR = 5 }; // the rest is longer while only the counts in the status change

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, SETS), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    arena_t *arena = controller_arena(c);
    const Apps__ReplicaSet *set = set_of(arena, r->object);
    if (!set->spec) return;
    memory_t *m = controller_memory(c, key);
    pod_control_refresh(c, PODS, &m->pods, r->namespace_);
    records_t own = controller_by(c, PODS, index_by_controller_uid, r->uid);
    records_t orphans = controller_by(c, PODS, index_by_controller_uid, "");
    const Core__Pod **pods = ARENA_ARRAY(arena, const Core__Pod *, own.len + orphans.len + 1);
    replicaset_view_t view = {
        .set = set,
        .kind = controller_kind(c, SETS),
        .pods = pods,
        .now_wall_ms = actor_wall_ms(controller_actor(c)),
        .seed = rng_next(actor_rng(controller_actor(c))),
        .names_kept = (const char *const *)m->pods.names_kept.at,
        .names_kept_len = m->pods.names_kept.len,
        .create_failure = m->pods.create_failure,
    };
    add_pods(own, r->namespace_, pods, &view.pods_len);
    view.own_len = view.pods_len;
    add_pods(orphans, r->namespace_, pods, &view.pods_len);
    add_related(c, r, &view);
    size_t rest_ms = view.pods_len / PODS_PER_REST_MS;
    controller_rest(c, (int64_t)rest_ms);
    view.create_max =
        m->pods.create_failure ? 1 : REPLICASET_BURST_MAX * (1 + rest_ms / BURST_REST_MS);
    replicaset_plan_t plan;
    replicaset_plan(&view, arena, &plan);
    perform(c, r->object, m, &plan);
    if (!plan.actions_len && plan.status) controller_rest(c, (int64_t)rest_ms * STATUS_REST_FACTOR);
    if (plan.status) write_status(c, r, plan.status);
    if (plan.cut) controller_touch(c, key);
    if (plan.again_in_ms < INT64_MAX) controller_touch_after(c, key, plan.again_in_ms);
}

// ---- outcomes ----------------------------------------------------------------------------------

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    memory_t *m = controller_memory(c, w->key);
    pod_control_outcome(c, SETS, PODS, &m->pods, w, failure);
    adoption_heard(c, &pods_of_sets, &m->adopter, w, failure ? NULL : obj);
}

#define KEEPS_NUMBERS_OF_PODS                                                         \
    .rest_ms = CONTROLLER_REST_MS, .memory_size = sizeof(memory_t), .forget = forget, \
    .start = start, .sync = sync, .outcome = outcome

const controller_def_t replicaset_controller = {
    KEEPS_NUMBERS_OF_PODS,
    .name = "replicaset-controller",
    .follows = follows,
};

const controller_def_t replicationcontroller_controller = {
    KEEPS_NUMBERS_OF_PODS,
    .name = "replication-controller",
    .follows = follows_controllers,
};
