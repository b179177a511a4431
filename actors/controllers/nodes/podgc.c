// podgc - performs podgc_plan. Keys: "node NAME", "pod NS/NAME", "finished".
#include "actors/controllers/common/pod_disruption.h"
#include "actors/controllers/nodes/podgc_plan.h"
#include "actors/controllers/rows.h"
#include "runtime/api/helpers/volumes.h"

enum { NODES, PODS };
static const follow_t follows[] = {
    [NODES] = {"", "v1", "Node"},
    [PODS] = {"", "v1", "Pod", {index_by_pod_node}},
    {0},
};

enum { QUARANTINE_MS = 40 * 1000 }; // a node that registers anew finds its pods
#define NODE     "node "
#define POD      "pod "
#define FINISHED "finished"

typedef struct {
    map_t gone;
} state_t; // nodes that a live look did not find

// The kubelet of such a node will not end the deletion of its pods.
static bool is_off(const record_t *r) {
    const Core__Node *node = r ? RECORD_AS(Core__Node, r) : NULL;
    return node && node_is_out_of_service(node) && !node_is_ready(node->status);
}

static void on_node(void *arg, const record_t *was, const record_t *is) {
    state_t *state = controller_state(arg);
    if (is_off(is)) controller_touch(arg, arena_printf(controller_arena(arg), NODE "%s", is->name));
    if (is)
        map_remove(&state->gone, is->name);
    else
        controller_touch_after(arg, arena_printf(controller_arena(arg), NODE "%s", was->name),
                               QUARANTINE_MS);
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (!is) return;
    const Core__Pod *pod = RECORD_AS(Core__Pod, is);
    const char *node = pod->spec ? or_empty(pod->spec->nodename) : "";
    arena_t *arena = controller_arena(arg);
    if (*node && !was && !informer_get(controller_cache(arg, NODES), "", node))
        controller_touch_after(arg, arena_printf(arena, NODE "%s", node), QUARANTINE_MS);
    if (object_meta_read(is->object)->deletiontimestamp &&
        is_off(informer_get(controller_cache(arg, NODES), "", node)))
        controller_touch(arg, arena_printf(arena, NODE "%s", node));
    if (podgc_is_stuck(is) || pod_disruption_stale_wall_ms(pod) < INT64_MAX)
        controller_touch(arg, arena_printf(arena, POD "%s", is->key));
    if (pod_has_ended(pod)) controller_touch(arg, FINISHED);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, NODES), on_node, c);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
}

static const pod_disruption_t abandoned = {.fails = true};
static const pod_disruption_t orphaned = {
    .reason = "DeletionByPodGC", .message = "PodGC: node no longer exists", .fails = true};

// The outcome of the status brings the key back for the deletion.
static void remove_now(controller_t *c, const record_t *r, const pod_disruption_t *cause) {
    const Meta__ObjectMeta *meta = object_meta_read(r->object);
    const Core__Pod *marked = pod_disruption_mark(controller_arena(c), RECORD_AS(Core__Pod, r),
                                                  cause, actor_wall_ms(controller_actor(c)));
    if (marked) {
        controller_update(c, controller_kind(c, PODS), "status", &marked->base);
        return;
    }
    if (meta->deletiontimestamp && !meta->deletiongraceperiodseconds && meta->n_finalizers) return;
    controller_delete(c, controller_kind(c, PODS), r->namespace_, r->name,
                      &(api_delete_options_t){.uid = r->uid, .has_grace = true});
}

static void remove_all(controller_t *c, const podgc_plan_t *plan, const pod_disruption_t *cause) {
    for (size_t i = 0; i < plan->gone_len; i++) remove_now(c, plan->gone[i], cause);
}

static void sync_node(controller_t *c, const char *name) {
    state_t *state = controller_state(c);
    records_t pods = controller_by(c, PODS, index_by_pod_node, name);
    const record_t *node = informer_get(controller_cache(c, NODES), "", name);
    for (size_t i = 0; is_off(node) && i < pods.len; i++)
        if (object_meta_read(pods.at[i]->object)->deletiontimestamp)
            remove_now(c, pods.at[i], &abandoned);
    podgc_plan_t plan;
    podgc_plan_node(pods, node != NULL, map_get(&state->gone, name), controller_arena(c), &plan);
    if (plan.look) controller_get(c, controller_kind(c, NODES), "", name);
    remove_all(c, &plan, &orphaned);
    if (!pods.len) map_remove(&state->gone, name);
}

static void sync_finished(controller_t *c) {
    podgc_plan_t plan;
    podgc_plan_finished(informer_all(controller_cache(c, PODS)),
                        (size_t)controller_args(c)->pod_gc_finished_max, controller_arena(c),
                        &plan);
    remove_all(c, &plan, &abandoned);
}

// A controller may have marked the pod, and then have found no reason to delete it any more.
static void clear_stale_condition(controller_t *c, const char *key, const Core__Pod *pod) {
    int64_t stale_ms = pod_disruption_stale_wall_ms(pod);
    int64_t now_ms = actor_wall_ms(controller_actor(c));
    if (stale_ms <= now_ms)
        controller_update(c, controller_kind(c, PODS), "status",
                          &pod_disruption_clear(controller_arena(c), pod, now_ms)->base);
    else if (stale_ms < INT64_MAX)
        controller_touch_after(c, key, stale_ms - now_ms);
}

static void sync(controller_t *c, const char *key) {
    if (has_prefix(key, NODE)) {
        sync_node(c, key + strlen(NODE));
    } else if (has_prefix(key, POD)) {
        const record_t *r = informer_get_key(controller_cache(c, PODS), key + strlen(POD));
        if (r && podgc_is_stuck(r)) remove_now(c, r, &abandoned);
        if (r) clear_stale_condition(c, key, RECORD_AS(Core__Pod, r));
    } else {
        assert(streq(key, FINISHED));
        sync_finished(c);
    }
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    if (w->verb == WRITE_UPDATE && !failure) controller_touch(c, w->key);
    if (w->verb != WRITE_GET || !failure || failure->err != ERR_NOT_FOUND) return;
    map_put(&((state_t *)controller_state(c))->gone, w->name, (void *)1);
    controller_touch(c, w->key);
}

static void stop(controller_t *c) { map_done(&((state_t *)controller_state(c))->gone); }

const controller_def_t podgc_controller = {
    .name = "pod-garbage-collector",
    .follows = follows,
    .state_size = sizeof(state_t),
    .start = start,
    .sync = sync,
    .outcome = outcome,
    .stop = stop,
};
