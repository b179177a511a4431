// statefulset - keeps a StatefulSet's pods, each under its own name. A key is "ns/name".
#include "actors/controllers/common/owned.h"
#include "actors/controllers/rows.h"
#include "actors/controllers/workloads/history.h"
#include "actors/controllers/workloads/set_pods.h"
#include "actors/controllers/workloads/statefulset_plan.h"
#include "runtime/base/canary.h"
#include "runtime/format/json_writer.h"

enum { SETS, PODS, REVISIONS, CLAIMS };
static const follow_t follows[] = {
    [SETS] = {"apps", "v1", "StatefulSet", {index_by_namespace}},
    [PODS] = {"", "v1", "Pod", {index_by_controller_uid}},
    [REVISIONS] = {"apps", "v1", "ControllerRevision", {index_by_controller_uid}},
    [CLAIMS] = {"", "v1", "PersistentVolumeClaim", {0}},
    {0},
};

// What is remembered of a set between two syncs.
typedef struct {
    history_memory_t history;
    adopter_t adopter;
} statefulset_memory_t;

static void forget(void *memory) {
    statefulset_memory_t *m = memory;
    history_forget(&m->history);
    adopter_done(&m->adopter);
}

// ---- what touches a set -------------------------------------------------------------------------
static const Meta__LabelSelector *selector_of(arena_t *arena, const ProtobufCMessage *set) {
    const Apps__StatefulSetSpec *spec = ((const Apps__StatefulSet *)set)->spec;
    return spec ? spec->selector : NULL;
}
static const adoption_t pods_of_sets = {SETS, PODS, selector_of};
static const adoption_t revisions_of_sets = {SETS, REVISIONS, selector_of};

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (was) adoption_touch(arg, &pods_of_sets, was);
    if (is) adoption_touch(arg, &pods_of_sets, is);
}

static void on_revision(void *arg, const record_t *was, const record_t *is) {
    if (was) adoption_touch(arg, &revisions_of_sets, was);
    if (is) adoption_touch(arg, &revisions_of_sets, is);
}

// The pod that a claim of the set belongs to: "web-0" of "data-web-0". NULL: none of its pods.
static const char *pod_of_claim(const Apps__StatefulSet *set, const char *claim) {
    for (size_t i = 0; set->spec && i < set->spec->n_volumeclaimtemplates; i++) {
        const char *template =
            or_empty(object_meta_read(&set->spec->volumeclaimtemplates[i]->base)->name);
        const char *pod = has_prefix(claim, template) ? claim + strlen(template) : "";
        if (*pod == '-' && has_prefix(pod + 1, set->metadata->name)) return pod + 1;
    }
    return NULL;
}

static void on_claim(void *arg, const record_t *was, const record_t *is) {
    const record_t *claim = is ? is : was;
    records_t all = controller_by(arg, SETS, index_by_namespace, claim->namespace_);
    for (size_t i = 0; i < all.len; i++)
        if (pod_of_claim(RECORD_AS(Apps__StatefulSet, all.at[i]), claim->name))
            controller_touch_record(arg, all.at[i]);
}

static void start(controller_t *c) {
    controller_touch_each(c, SETS);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
    informer_subscribe(controller_cache(c, REVISIONS), on_revision, c);
    informer_subscribe(controller_cache(c, CLAIMS), on_claim, c);
}

// ---- sync ---------------------------------------------------------------------------------------
static void label_pod(controller_t *c, const Core__Pod *pod) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    controller_patch(c, controller_kind(c, PODS), meta->namespace_, meta->name, NULL,
                     json_printf(controller_arena(c),
                                 "{'metadata':{'labels':{'statefulset.kubernetes.io/pod-name':"
                                 "'%s'}}}",
                                 meta->name),
                     object_revision(&pod->base));
}

static void perform(controller_t *c, const Apps__StatefulSet *set, statefulset_memory_t *m,
                    const statefulset_plan_t *plan) {
    adoption_begin(&m->adopter);
    for (size_t i = 0; i < plan->actions_len; i++) {
        const statefulset_action_t *a = &plan->actions[i];
        const Meta__ObjectMeta *meta = object_meta_read(a->pod ? &a->pod->base : &set->base);
        switch (a->kind) {
        case STATEFULSET_CREATE:
            controller_create(c, controller_kind(c, PODS), &a->made->base);
            break;
        case STATEFULSET_DELETE:
            controller_delete(c, controller_kind(c, PODS), meta->namespace_, meta->name,
                              &(api_delete_options_t){.uid = meta->uid,
                                                      .has_grace =
                                                          CANARY(STATEFULSET_FORCES_DELETIONS)});
            break;
        case STATEFULSET_ADOPT:
            adoption_take(c, &pods_of_sets, &m->adopter, &set->base, &a->pod->base);
            break;
        case STATEFULSET_RELEASE:
            adoption_release(c, &pods_of_sets, &set->base, &a->pod->base);
            break;
        case STATEFULSET_LABEL: label_pod(c, a->pod); break;
        case STATEFULSET_CLAIM:
            controller_create(c, controller_kind(c, CLAIMS), &a->claim->base);
            break;
        case STATEFULSET_OWN:
            controller_patch(c, controller_kind(c, CLAIMS), set->metadata->namespace_,
                             object_meta_read(&a->claim->base)->name, NULL, a->json,
                             object_revision(&a->claim->base));
            break;
        }
    }
}

// The revision that the set had before the present one.
static const Apps__ControllerRevision *revision_named(const history_plan_t *history,
                                                      const char *name) {
    for (size_t i = 0; i < history->own_len; i++)
        if (streq(object_meta_read(&history->own[i]->base)->name, or_empty(name)))
            return history->own[i];
    return history->present;
}

typedef struct {
    const informer_t *claims;
    const char *ns;
} claims_t;

static const Core__PersistentVolumeClaim *find_claim(void *arg, const char *name) {
    const claims_t *in = arg;
    const record_t *r = informer_get(in->claims, in->ns, name);
    return r ? RECORD_AS(Core__PersistentVolumeClaim, r) : NULL;
}

static void sync_pods(controller_t *c, const record_t *r, statefulset_memory_t *m,
                      history_plan_t *history) {
    const Apps__StatefulSet *set = RECORD_AS(Apps__StatefulSet, r);
    const Apps__StatefulSetStatus *status = set->status;
    set_pods_t pods = set_pods(c, PODS, r);
    claims_t claims = {controller_cache(c, CLAIMS), r->namespace_};
    statefulset_view_t view = {
        .set = set,
        .pods = pods.at,
        .pods_len = pods.len,
        .own_len = pods.own_len,
        .current = revision_named(history, status ? status->currentrevision : NULL),
        .update = history->present,
        .claim = find_claim,
        .claim_arg = &claims,
        .collisions = collisions_sum(status ? status->collisioncount : 0, m->history.collisions),
        .now_wall_ms = actor_wall_ms(controller_actor(c)),
    };
    statefulset_plan_t plan;
    statefulset_plan(&view, controller_arena(c), &plan);
    perform(c, set, m, &plan);
    const char **in_use = set_pods_revisions(c, &pods);
    in_use[pods.own_len] = object_meta_read(&view.current->base)->name;
    history_trim(history, controller_arena(c), in_use, pods.own_len + 1,
                 set->spec->revisionhistorylimit, false);
    set_finish(c, SETS, r,
               &(set_rest_t){plan.status ? &plan.status->base : NULL, plan.cut, plan.again_in_ms});
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, SETS), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    const Apps__StatefulSet *set = RECORD_AS(Apps__StatefulSet, r);
    if (!set->spec || !set->spec->template_) return;
    statefulset_memory_t *m = controller_memory(c, key);
    history_view_t view = {.owner = &set->base,
                           .owner_kind = "StatefulSet",
                           .selector = set->spec->selector,
                           .template = set->spec->template_,
                           .hash_label = "controller.kubernetes.io/hash"};
    history_plan_t history;
    history_decide(c, &revisions_of_sets, &m->history,
                   set->status ? set->status->collisioncount : 0, &view, &history);
    // Pods carry the name of their revision: it has to be there first.
    if (history.present) sync_pods(c, r, m, &history);
    // Of a set that is being deleted, the garbage collector takes the revisions.
    if (!set->metadata->deletiontimestamp)
        history_perform(c, &revisions_of_sets, &m->history, &set->base, &history);
}

// ---- outcomes -----------------------------------------------------------------------------------
static void tell(controller_t *c, const write_t *w, const api_failure_t *failure, const char *verb,
                 const char *reason, const char *failed) {
    const record_t *set = informer_get_key(controller_cache(c, SETS), w->key);
    if (!set) return;
    if (failure)
        controller_event(c, controller_kind(c, SETS), set->object, EVENT_WARNING, failed,
                         "%s Pod %s in StatefulSet %s failed error: %s", verb, w->name, set->name,
                         failure->why);
    else
        controller_event(c, controller_kind(c, SETS), set->object, EVENT_NORMAL, reason,
                         "%s Pod %s in StatefulSet %s successful", verb, w->name, set->name);
}

static void on_pod_written(controller_t *c, const write_t *w, const api_failure_t *failure) {
    if (failure && failure->is_unknown) return;
    bool is_there = failure && failure->err == ERR_EXISTS;
    // Made by an earlier try whose answer was lost, or by another owner: the cache shall know it.
    if (w->verb == WRITE_CREATE && is_there)
        controller_look(c, w);
    else if (w->verb == WRITE_CREATE)
        tell(c, w, failure, "create", "SuccessfulCreate", "FailedCreate");
    if (w->verb == WRITE_DELETE && !(failure && failure->err == ERR_NOT_FOUND))
        tell(c, w, failure, "delete", "SuccessfulDelete", "FailedDelete");
}

static void on_claim_made(controller_t *c, const write_t *w, const api_failure_t *failure) {
    const record_t *set = informer_get_key(controller_cache(c, SETS), w->key);
    const char *pod = set ? pod_of_claim(RECORD_AS(Apps__StatefulSet, set), w->name) : NULL;
    if (failure && failure->err == ERR_EXISTS) controller_look(c, w);
    if (!pod || (failure && (failure->is_unknown || failure->err == ERR_EXISTS))) return;
    if (failure)
        controller_event(c, controller_kind(c, SETS), set->object, EVENT_WARNING, "FailedCreate",
                         "create Claim %s for Pod %s in StatefulSet %s failed error: %s", w->name,
                         pod, set->name, failure->why);
    else
        controller_event(c, controller_kind(c, SETS), set->object, EVENT_NORMAL, "SuccessfulCreate",
                         "create Claim %s Pod %s in StatefulSet %s success", w->name, pod,
                         set->name);
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    statefulset_memory_t *m = controller_memory(c, w->key);
    if (w->kind == controller_kind(c, PODS)) on_pod_written(c, w, failure);
    if (w->kind == controller_kind(c, CLAIMS) && w->verb == WRITE_CREATE)
        on_claim_made(c, w, failure);
    adoption_heard(c, &pods_of_sets, &m->adopter, w, failure ? NULL : obj);
    history_outcome(c, &revisions_of_sets, &m->history, w, obj, failure);
}

const controller_def_t statefulset_controller = {
    .name = "statefulset-controller",
    .rest_ms = CONTROLLER_REST_MS,
    .follows = follows,
    .memory_size = sizeof(statefulset_memory_t),
    .forget = forget,
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
