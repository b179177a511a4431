// deployment - rolls a Deployment's ReplicaSets from one template to the next. A key is "ns/name".
#include "actors/controllers/common/adoption.h"
#include "actors/controllers/workloads/deployment_plan.h"
#include "actors/controllers/rows.h"

enum { DEPLOYMENTS, SETS, PODS };
static const follow_t follows[] = {
    [DEPLOYMENTS] = {"apps", "v1", "Deployment", {index_by_namespace}},
    [SETS] = {"apps", "v1", "ReplicaSet", {index_by_controller_uid}},
    [PODS] = {"", "v1", "Pod", {index_by_controller_uid}},
    {0},
};

// A set whose number of pods is being changed: told as an event when it has worked.
typedef struct {
    char *set;
    int32_t from, to;
} resize_t;

// What is remembered of a deployment between two syncs.
typedef struct {
    int32_t collisions;      // names that turned out to be strangers', not yet in the status
    int32_t collisions_base; // status.collisionCount they were counted on
    adopter_t adopter;
    VEC(resize_t) resizes; // asked for, outcome unknown
    char *created;         // set whose creation no condition tells yet
    bool tells_created;    // the status that is being written does
    char *create_failure;  // why the last creation was refused
} memory_t;
static void forget(void *memory) {
    memory_t *m = memory;
    adopter_done(&m->adopter);
    for (size_t i = 0; i < m->resizes.len; i++) free(m->resizes.at[i].set);
    vec_done(&m->resizes);
    free(m->created);
    free(m->create_failure);
}

// ---- what touches a deployment -----------------------------------------------------------------

static const Meta__LabelSelector *selector_of(arena_t *arena, const ProtobufCMessage *deployment) {
    const Apps__DeploymentSpec *spec = ((const Apps__Deployment *)deployment)->spec;
    return spec ? spec->selector : NULL;
}
static const adoption_t sets_of_deployments = {DEPLOYMENTS, SETS, selector_of};

static void on_set(void *arg, const record_t *was, const record_t *is) {
    if (was) adoption_touch(arg, &sets_of_deployments, was);
    if (is) adoption_touch(arg, &sets_of_deployments, is);
}

// Recreate waits for the last old pod: its going touches the deployment.
static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (is || !was) return;
    const Meta__OwnerReference *owner = object_controller(was->object);
    if (!owner_is(owner, "apps", "ReplicaSet")) return;
    const record_t *set = informer_get(controller_cache(arg, SETS), was->namespace_, owner->name);
    if (set) adoption_touch(arg, &sets_of_deployments, set);
}

static void start(controller_t *c) {
    controller_touch_each(c, DEPLOYMENTS);
    informer_subscribe(controller_cache(c, SETS), on_set, c);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
}

// ---- sync --------------------------------------------------------------------------------------

static void remember_resize(memory_t *m, const char *set, int32_t from, int32_t to) {
    if (from != to) vec_push(&m->resizes, ((resize_t){str_dup(set), from, to}));
}

static void tell_resize(controller_t *c, const write_t *w, memory_t *m, bool worked) {
    const record_t *d = informer_get_key(controller_cache(c, DEPLOYMENTS), w->key);
    for (size_t i = m->resizes.len; i-- > 0;) {
        resize_t resize = m->resizes.at[i];
        if (!streq(resize.set, w->name)) continue;
        if (worked && d)
            controller_event(c, controller_kind(c, DEPLOYMENTS), d->object, EVENT_NORMAL,
                             "ScalingReplicaSet", "Scaled %s replica set %s from %d to %d",
                             resize.to > resize.from ? "up" : "down", resize.set, resize.from,
                             resize.to);
        free(resize.set);
        vec_swap_remove(&m->resizes, i);
    }
}

static void perform(controller_t *c, const Apps__Deployment *d, memory_t *m,
                    const deployment_plan_t *plan) {
    const kind_t *kind = controller_kind(c, SETS);
    const char *ns = d->metadata->namespace_;
    adoption_begin(&m->adopter);
    for (size_t i = 0; i < plan->actions_len; i++) {
        const deployment_action_t *a = &plan->actions[i];
        switch (a->kind) {
        case DEPLOYMENT_CREATE:
            controller_create(c, kind, &a->made->base);
            remember_resize(m, a->made->metadata->name, 0, a->to);
            break;
        case DEPLOYMENT_PATCH:
            controller_patch(c, kind, ns, a->set->metadata->name, NULL, a->json,
                             object_revision(&a->set->base));
            remember_resize(m, a->set->metadata->name, a->from, a->to);
            break;
        case DEPLOYMENT_DELETE:
            controller_delete(c, kind, ns, a->set->metadata->name,
                              &(api_delete_options_t){.uid = a->set->metadata->uid,
                                                      .revision = object_revision(&a->set->base)});
            break;
        case DEPLOYMENT_ANNOTATE:
            controller_patch(c, controller_kind(c, DEPLOYMENTS), ns, d->metadata->name, "status",
                             a->json, 0); // through the status, it raises no generation
            break;
        case DEPLOYMENT_RELEASE:
            adoption_release(c, &sets_of_deployments, &d->base, &a->set->base);
            break;
        case DEPLOYMENT_ADOPT:
            adoption_take(c, &sets_of_deployments, &m->adopter, &d->base, &a->set->base);
            break;
        }
    }
}

// Pods that run under sets other than the one with the present template.
static size_t count_old_pods(controller_t *c, const Apps__Deployment *d, const char *uid) {
    records_t sets = controller_by(c, SETS, index_by_controller_uid, uid);
    size_t len = 0;
    for (size_t i = 0; i < sets.len; i++) {
        const Apps__ReplicaSet *set = RECORD_AS(Apps__ReplicaSet, sets.at[i]);
        if (set->spec && deployment_templates_equal(set->spec->template_, d->spec->template_))
            continue;
        records_t pods = controller_by(c, PODS, index_by_controller_uid, sets.at[i]->uid);
        for (size_t j = 0; j < pods.len; j++)
            len += !pod_has_ended(RECORD_AS(Core__Pod, pods.at[j]));
    }
    return len;
}

static void add_sets(records_t from, const char *ns, const Apps__ReplicaSet **list, size_t *len) {
    for (size_t i = 0; i < from.len; i++)
        if (streq(from.at[i]->namespace_, ns))
            list[(*len)++] = RECORD_AS(Apps__ReplicaSet, from.at[i]);
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, DEPLOYMENTS), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    const Apps__Deployment *d = RECORD_AS(Apps__Deployment, r);
    if (!d->spec) return;
    arena_t *arena = controller_arena(c);
    memory_t *m = controller_memory(c, key);
    int32_t counted = d->status ? d->status->collisioncount : 0;
    if (counted != m->collisions_base) m->collisions = 0; // they are in the status by now
    m->collisions_base = counted;
    records_t own = controller_by(c, SETS, index_by_controller_uid, r->uid),
              orphans = controller_by(c, SETS, index_by_controller_uid, "");
    const Apps__ReplicaSet **sets =
        ARENA_ARRAY(arena, const Apps__ReplicaSet *, own.len + orphans.len + 1);
    deployment_view_t view = {
        .deployment = d,
        .sets = sets,
        .old_pods_len = count_old_pods(c, d, r->uid),
        .collisions = m->collisions,
        .created = m->created,
        .create_failure = m->create_failure,
        .now_wall_ms = actor_wall_ms(controller_actor(c)),
    };
    add_sets(own, r->namespace_, sets, &view.sets_len);
    add_sets(orphans, r->namespace_, sets, &view.sets_len);
    deployment_plan_t plan;
    deployment_plan(&view, arena, &plan);
    if (plan.selects_all)
        controller_event(
            c, controller_kind(c, DEPLOYMENTS), r->object, EVENT_WARNING, "SelectingAll",
            "This deployment is selecting all pods. A non-empty selector is required.");
    perform(c, d, m, &plan);
    m->tells_created = m->created && plan.status;
    if (plan.status) controller_write_status(c, DEPLOYMENTS, &d->base, &plan.status->base);
    if (plan.again_in_ms < INT64_MAX) controller_touch_after(c, key, plan.again_in_ms);
}

// ---- outcomes ----------------------------------------------------------------------------------

// The name was taken: by this very set of ours (an earlier creation whose answer was lost), or by a
// stranger, and then another name is tried.
static void on_taken(controller_t *c, const write_t *w, memory_t *m, const ProtobufCMessage *set) {
    const record_t *r = informer_get_key(controller_cache(c, DEPLOYMENTS), w->key);
    if (!r) return;
    const Meta__OwnerReference *owner = object_controller(set);
    bool ours = owner && streq(or_empty(owner->uid), r->uid) &&
                deployment_templates_equal(((const Apps__ReplicaSet *)set)->spec->template_,
                                           RECORD_AS(Apps__Deployment, r)->spec->template_);
    if (!ours) m->collisions++;
    controller_touch(c, w->key);
}

static void on_created(controller_t *c, const write_t *w, memory_t *m,
                       const api_failure_t *failure) {
    if (failure && failure->is_unknown) return;
    free(m->created);
    free(m->create_failure);
    m->created = failure ? NULL : str_dup(w->name);
    m->create_failure = NULL;
    if (!failure) return;
    if (failure->err == ERR_EXISTS) {
        controller_look(c, w);
        return;
    }
    m->create_failure = str_dup(failure->why);
    const record_t *r = informer_get_key(controller_cache(c, DEPLOYMENTS), w->key);
    if (r)
        controller_event(c, controller_kind(c, DEPLOYMENTS), r->object, EVENT_WARNING,
                         "ReplicaSetCreateError", "Failed to create new replica set \"%s\": %s",
                         w->name, failure->why);
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    memory_t *m = controller_memory(c, w->key);
    bool is_set = w->kind == controller_kind(c, SETS);
    if (is_set && (w->verb == WRITE_CREATE || w->verb == WRITE_PATCH))
        tell_resize(c, w, m, !failure);
    if (w->verb == WRITE_UPDATE && !failure && m->tells_created) {
        free(m->created);
        m->created = NULL;
    }
    if (w->verb == WRITE_CREATE) {
        on_created(c, w, m, failure);
    } else if (w->verb == WRITE_GET && is_set && obj) {
        on_taken(c, w, m, obj);
    } else {
        adoption_heard(c, &sets_of_deployments, &m->adopter, w, obj);
    }
}

const controller_def_t deployment_controller = {
    .name = "deployment-controller",
    .rest_ms = CONTROLLER_REST_MS,
    .follows = follows,
    .memory_size = sizeof(memory_t),
    .forget = forget,
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
