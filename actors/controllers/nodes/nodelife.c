// nodelife - watches over the nodes: who is silent, what that means for it and its pods. A key is a
// node's name.
//
// The API servers hear the nodes and say who has fallen silent (WatchNodeAges). A node that no API
// server has ever mentioned is given node_unheard_after_ms from the stream's beginning, so that a
// new API server does not make every node silent; more while others are still being heard for the
// first time (a machine under load, a thousand nodes that come back), UNHEARD_MAX_MS at most. While
// the stream is away nothing is decided.
//
// A kubelet that stops cleanly announces it in its status. Its node is then given
// node_restart_wait_ms, since the containers keep running.
//
// If no other node reports either, this master is probably cut off and the pods run on. Then the
// nodes become NotReady, but their pods are left as they are for CUT_OFF_MS. So are the pods of a
// cluster's only machine, whose kubelet can be late under load: no other pod could serve for them.
//
// Other kubelets, such as virtual ones, do not report to the API servers. As in Kubernetes they
// renew a Lease, or the heartbeat of condition Ready.
#include "actors/controllers/common/pod_disruption.h"
#include "actors/controllers/nodes/nodelife_plan.h"
#include "actors/controllers/rows.h"
#include "actors/shared/liveness/allowances.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/actor/timeouts.h"
#include "runtime/base/log.h"
#include "runtime/format/json_writer.h"

enum { NODES, PODS, LEASES, CONFIGMAPS };
static const follow_t follows[] = {
    [NODES] = {"", "v1", "Node"},
    [PODS] = {"", "v1", "Pod", {index_by_pod_node}},
    [LEASES] = {"coordination.k8s.io", "v1", "Lease"},
    [CONFIGMAPS] = {"", "v1", "ConfigMap"},
    {0},
};

enum { JOIN_PAUSE_MS = 500, UNHEARD_MAX_MS = 10 * 1000, RANGE_WAIT_MS = 3 * 1000 };
enum { RENEWAL_MAX_MS = 50 * 1000 }; // kube-controller-manager's node-monitor-grace-period
enum { CUT_OFF_MS = RENEWAL_MAX_MS };
enum { SKEW_MAX_MS = 240 * 1000 }; // between masters; further ahead: the clock was set back

typedef enum { VOICE_UNKNOWN, VOICE_HEARD, VOICE_SILENT } voice_t;
// What is known of a node beside its object.
typedef struct {
    voice_t voice;
    char *zone; // where it is counted; NULL: its object is not known (yet)
    bool is_ready;
    bool is_away; // silent or not ready, as it is counted
    int64_t away_since_ms;
    int64_t renewed_ms;    // when its Lease or its heartbeat changed last, or it was first seen
    int64_t back_ms;       // when it posted its status although it counted as silent; 0: never
    int64_t stopped_ms;    // since when its status announces a restart; 0: it does not
    bool is_late;          // half of its timeout was over when another node timed out
    bool has_timed_out;    // and held_until_ms is decided
    int64_t held_until_ms; // its pods are left as they are until then
    bool has_turn;        // it may be given up; a write that fails is repeated without another turn
    int64_t turn_wall_ms; // since when
} life_t;

typedef struct {
    map_t lives;                // node -> life_t *
    int64_t listening_since_ms; // 0: nobody tells
    int64_t joined_ms;          // when a node was last heard for the first time
    zones_t zones;
    bool is_cut_off;     // pods are held, and no node has reported since
    bool all_are_away;   // as it was told
    uint64_t turns_seen; // of the zones
} state_t;

static zone_limits_t limits_of(controller_t *c) {
    const controllers_args_t *args = controller_args(c);
    return (zone_limits_t){.rate_milli = args->eviction_rate_milli,
                           .rate_disrupted_milli = args->eviction_rate_disrupted_milli,
                           .burst = args->eviction_burst,
                           .large_zone = args->large_zone,
                           .unhealthy_percent = args->unhealthy_zone_percent};
}

static int64_t silent_ms(controller_t *c) {
    return timeout_or(controller_args(c)->node_silent_after_ms,
                      actor_timeouts(controller_actor(c))->node_silent_ms);
}

static int64_t unheard_ms(controller_t *c) {
    return timeout_or(controller_args(c)->node_unheard_after_ms,
                      actor_timeouts(controller_actor(c))->node_unheard_ms);
}

static int64_t restart_ms(controller_t *c) {
    return timeout_or(controller_args(c)->node_restart_wait_ms,
                      actor_timeouts(controller_actor(c))->node_restart_ms);
}

static life_t *life_of(controller_t *c, const char *node) {
    map_t *lives = &((state_t *)controller_state(c))->lives;
    life_t *life = map_get(lives, node);
    if (!life) {
        life = NEW(life_t);
        map_put(lives, node, life);
    }
    return life;
}

static void count(controller_t *c, life_t *life) {
    bool is_away = (life->voice == VOICE_SILENT && !life->stopped_ms) || !life->is_ready;
    if (!life->zone || is_away == life->is_away) return;
    int64_t now_ms = actor_now_ms(controller_actor(c));
    life->is_away = is_away;
    life->away_since_ms = now_ms;
    life->has_turn = false;
    state_t *state = controller_state(c);
    zones_count(&state->zones, life->zone, 0, is_away ? 1 : -1, now_ms);
}

static void leave_zone(controller_t *c, life_t *life) {
    state_t *state = controller_state(c);
    if (life->zone)
        zones_count(&state->zones, life->zone, -1, -life->is_away,
                    actor_now_ms(controller_actor(c)));
    free(life->zone);
    life->zone = NULL;
}

static void count_node(controller_t *c, const record_t *r) {
    state_t *state = controller_state(c);
    life_t *life = life_of(c, r->name);
    life->is_ready = nodelife_is_ready(RECORD_AS(Core__Node, r));
    if (!node_is_restarting(RECORD_AS(Core__Node, r)->status))
        life->stopped_ms = 0;
    else if (!life->stopped_ms)
        life->stopped_ms = actor_now_ms(controller_actor(c));
    arena_t arena = {0};
    const char *zone = zone_key(RECORD_AS(Core__Node, r), &arena);
    if (!life->zone || !streq(life->zone, zone)) {
        leave_zone(c, life);
        life->zone = str_dup(zone);
        zones_count(&state->zones, zone, 1, life->is_away, actor_now_ms(controller_actor(c)));
    }
    arena_done(&arena);
    count(c, life);
}

static void forget_node(controller_t *c, const char *name) {
    life_t *life = map_remove(&((state_t *)controller_state(c))->lives, name);
    if (!life) return;
    leave_zone(c, life);
    free(life);
}

static void touch_all(controller_t *c, int64_t delay_ms) {
    records_t nodes = informer_all(controller_cache(c, NODES));
    for (size_t i = 0; i < nodes.len; i++) controller_touch_after(c, nodes.at[i]->key, delay_ms);
}

// After nodes were counted: what that means for those that are not looked at by themselves.
static void look_at_zones(controller_t *c) {
    state_t *state = controller_state(c);
    bool all_are_away = zones_all_are_away(&state->zones);
    if (state->zones.turns == state->turns_seen && all_are_away == state->all_are_away) return;
    state->turns_seen = state->zones.turns;
    if (all_are_away != state->all_are_away) {
        state->all_are_away = all_are_away;
        log_info(actor_address(controller_actor(c)), "%s",
                 state->all_are_away ? "every node is away: no pods are sent away"
                                     : "some nodes are back");
    }
    touch_all(c, 0);
}

// Has a kubelet posted condition Ready anew? Only this controller writes Unknown.
static bool is_renewed(const record_t *was, const record_t *is) {
    const Core__NodeCondition *old = node_condition(RECORD_AS(Core__Node, was)->status, "Ready");
    const Core__NodeCondition *new = node_condition(RECORD_AS(Core__Node, is)->status, "Ready");
    return new && !streq(or_empty(new->status), "Unknown") &&
           (!old || time_wall_ms(new->lastheartbeattime) != time_wall_ms(old->lastheartbeattime) ||
            !streq(or_empty(new->reason), or_empty(old->reason)));
}

static void on_node(void *arg, const record_t *was, const record_t *is) {
    controller_t *c = arg;
    if (is)
        count_node(c, is);
    else
        forget_node(c, was->name);
    if (is && (!was || is_renewed(was, is))) {
        life_t *life = life_of(c, is->name);
        life->renewed_ms = actor_now_ms(controller_actor(c));
        if (was && life->voice != VOICE_HEARD) life->back_ms = life->renewed_ms;
    }
    look_at_zones(c);
    const kind_t *kind = controller_kind(c, NODES);
    if (is && !was && controller_leads(c))
        controller_event(c, kind, is->object, EVENT_NORMAL, "RegisteredNode",
                         "Node %s event: Registered Node %s in Controller", is->name, is->name);
    controller_touch_record(c, is ? is : was);
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    const Core__Pod *pod = is ? RECORD_AS(Core__Pod, is) : NULL;
    // Only what was bound after its node was tainted needs another look.
    if (pod && pod->spec && !is_empty(pod->spec->nodename)) {
        const record_t *node = informer_get(controller_cache(arg, NODES), "", pod->spec->nodename);
        if (node && RECORD_AS(Core__Node, node)->spec &&
            RECORD_AS(Core__Node, node)->spec->n_taints)
            controller_touch_record(arg, node);
    }
}

static void on_lease(void *arg, const record_t *was, const record_t *is) {
    (void)was;
    if (!is || !streq(is->namespace_, "kube-node-lease")) return;
    life_t *life = map_get(&((state_t *)controller_state(arg))->lives, is->name);
    if (life) life->renewed_ms = actor_now_ms(controller_actor(arg));
}

static void start(controller_t *c) {
    ((state_t *)controller_state(c))->zones.limits = limits_of(c);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
    // A missed renewal would evict the node's pods.
    informer_subscribe_to_all(controller_cache(c, NODES), on_node, c);
    informer_subscribe_to_all(controller_cache(c, LEASES), on_lease, c);
}

// What was told before counts no more.
static void forget_voices(controller_t *c) {
    map_t *lives = &((state_t *)controller_state(c))->lives;
    size_t at = 0;
    const char *name;
    void *value;
    while (map_next(lives, &at, &name, &value)) {
        ((life_t *)value)->voice = VOICE_UNKNOWN;
        count(c, value);
    }
}

static bool is_own_node(controller_t *c, const char *name) {
    return streq(name, actor_name(controller_actor(c)));
}

// The first node is back. The others get the time to connect; less if that node was only late.
static void end_cut_off(controller_t *c, const life_t *first) {
    state_t *state = controller_state(c);
    int64_t wait_ms = first->is_late || silent_ms(c) > RETURN_MS ? silent_ms(c) : RETURN_MS;
    int64_t until_ms = actor_now_ms(controller_actor(c)) + wait_ms;
    size_t at = 0;
    void *value;
    while (map_next(&state->lives, &at, NULL, &value)) {
        life_t *life = value;
        if (life->held_until_ms > until_ms) life->held_until_ms = until_ms;
    }
    state->is_cut_off = false;
    touch_all(c, 0);
}

static void on_ages(controller_t *c, const Api__NodeAges *ages) {
    state_t *state = controller_state(c);
    int64_t now_ms = actor_now_ms(controller_actor(c));
    if (!ages) { // the stream begins or ends
        forget_voices(c);
        look_at_zones(c);
        state->listening_since_ms = controller_hears_nodes(c) ? now_ms : 0;
        if (state->listening_since_ms) touch_all(c, unheard_ms(c) + 1);
        return;
    }
    for (size_t i = 0; i < ages->n_ages; i++) {
        const Api__NodeAge *age = ages->ages[i];
        life_t *life = life_of(c, age->node);
        if (life->voice == VOICE_UNKNOWN) state->joined_ms = now_ms;
        if (!age->silent && !age->late) {
            if (state->is_cut_off && !is_own_node(c, age->node)) end_cut_off(c, life);
            life->has_timed_out = false;
        }
        life->voice = age->silent ? VOICE_SILENT : VOICE_HEARD;
        life->is_late = age->late;
        count(c, life);
        controller_touch(c, age->node);
    }
    look_at_zones(c);
}

// Has a kubelet of another program posted its status?
static bool renews_itself(const Core__Node *node) {
    const Core__NodeSystemInfo *info = node->status ? node->status->nodeinfo : NULL;
    return node_condition(node->status, "Ready") &&
           !(info && strstr(or_empty(info->kubeletversion), "+troupe-"));
}

static int64_t allowance_ms(controller_t *c, const record_t *node) {
    if (controller_args(c)->node_unheard_after_ms != TIMEOUT_UNSET) return 0;
    const record_t *r =
        informer_get(controller_cache(c, CONFIGMAPS), TIMEOUTS_NAMESPACE, TIMEOUTS_CONFIGMAP);
    CLEANUP(arena_done) arena_t arena = {0};
    const allowances_t all = allowances_parse(&arena, r ? RECORD_AS(Core__ConfigMap, r) : NULL);
    return allowances_node_ms(&all, node->name);
}

// Until when a node that no API server has mentioned is waited for.
static int64_t waited_for_until_ms(controller_t *c, const record_t *node) {
    const state_t *state = controller_state(c);
    int64_t now_ms = actor_now_ms(controller_actor(c));
    int64_t since_ms = state->listening_since_ms;
    int64_t after_ms = unheard_ms(c);
    if (renews_itself(RECORD_AS(Core__Node, node))) {
        int64_t renewed_ms = life_of(c, node->name)->renewed_ms;
        return (renewed_ms > since_ms ? renewed_ms : since_ms) +
               (after_ms > RENEWAL_MAX_MS ? after_ms : RENEWAL_MAX_MS);
    }
    // A node that registers later has its own time to be heard.
    int64_t age_ms = actor_wall_ms(controller_actor(c)) -
                     time_wall_ms(object_meta_read(node->object)->creationtimestamp);
    if (age_ms > -SKEW_MAX_MS && now_ms - age_ms > since_ms) since_ms = now_ms - age_ms;
    if (after_ms < UNHEARD_MAX_MS) {
        int64_t joined_after_ms = state->joined_ms + JOIN_PAUSE_MS - since_ms;
        if (joined_after_ms > after_ms) after_ms = joined_after_ms;
        if (after_ms > UNHEARD_MAX_MS) after_ms = UNHEARD_MAX_MS;
    }
    int64_t grown_ms = allowance_ms(c, node);
    return since_ms + (grown_ms > after_ms ? grown_ms : after_ms);
}

// The status of a kubelet that starts again may arrive before its first report. Marking the node as
// Unknown once more would make it flap, so the report gets the usual time.
static bool awaits_first_report(controller_t *c, const record_t *node) {
    int64_t back_ms = life_of(c, node->name)->back_ms;
    int64_t left_ms = back_ms + silent_ms(c) - actor_now_ms(controller_actor(c));
    if (!back_ms || left_ms <= 0) return false;
    controller_touch_after(c, node->key, left_ms);
    return true;
}

// Decides about a node that has timed out. Returns false if that is too early.
static bool voice_after_timeout(controller_t *c, const record_t *node, node_voice_t *ret_voice) {
    int64_t stopped_ms = life_of(c, node->name)->stopped_ms;
    int64_t left_ms = stopped_ms + restart_ms(c) - actor_now_ms(controller_actor(c));
    *ret_voice = stopped_ms && left_ms > 0 ? NODE_RESTARTING : NODE_SILENT;
    if (*ret_voice == NODE_SILENT) return !awaits_first_report(c, node);
    controller_touch_after(c, node->key, left_ms);
    return true;
}

// False: nothing is known that would allow a decision. The conditions of a node that has not been
// heard yet count, unless they say that it was missing before.
static bool voice_of(controller_t *c, const record_t *node, node_voice_t *ret_voice) {
    const state_t *state = controller_state(c);
    if (!state->listening_since_ms) return false;
    voice_t voice = life_of(c, node->name)->voice;
    *ret_voice = NODE_HEARD;
    if (voice == VOICE_SILENT) return voice_after_timeout(c, node, ret_voice);
    if (voice == VOICE_HEARD) return true;
    int64_t left_ms = waited_for_until_ms(c, node) - actor_now_ms(controller_actor(c));
    if (left_ms >= 0) {
        controller_touch_after(c, node->key, left_ms + 1);
        const Core__NodeCondition *ready =
            node_condition(RECORD_AS(Core__Node, node)->status, "Ready");
        return !ready || !streq(or_empty(ready->status), "Unknown");
    }
    return voice_after_timeout(c, node, ret_voice);
}

// Returns true if no node but this master's own reports. One lost node may as well have failed: it
// counts only if the master takes no pods, so that none could serve in place of the node's pods.
static bool seems_cut_off(controller_t *c) {
    state_t *state = controller_state(c);
    int64_t now_ms = actor_now_ms(controller_actor(c));
    size_t at = 0, lost = 0;
    bool takes_pods = false;
    const char *name;
    void *value;
    while (map_next(&state->lives, &at, &name, &value)) {
        const life_t *life = value;
        const record_t *r = informer_get(controller_cache(c, NODES), "", name);
        if (!r || renews_itself(RECORD_AS(Core__Node, r))) continue;
        if (is_own_node(c, name))
            takes_pods = nodelife_takes_pods(RECORD_AS(Core__Node, r));
        else if (life->stopped_ms || (life->voice == VOICE_HEARD && !life->is_late))
            return false;
        else
            lost += life->is_ready || life->held_until_ms > now_ms;
    }
    return lost > 1 || !takes_pods;
}

// Returns true while the pods of this node are left as they are. Decides once for each timeout.
static bool holds_pods(controller_t *c, const record_t *node, node_voice_t voice) {
    state_t *state = controller_state(c);
    life_t *life = life_of(c, node->name);
    int64_t now_ms = actor_now_ms(controller_actor(c));
    if (voice == NODE_SILENT && !life->has_timed_out) {
        bool holds = !is_own_node(c, node->name) && !renews_itself(RECORD_AS(Core__Node, node)) &&
                     seems_cut_off(c);
        if (holds && !state->is_cut_off)
            log_warn(actor_address(controller_actor(c)),
                     "no other node reports, so this master may be cut off: their pods stay ready "
                     "for %d s",
                     CUT_OFF_MS / 1000);
        state->is_cut_off |= holds;
        life->has_timed_out = true;
        bool is_alone =
            is_own_node(c, node->name) && informer_all(controller_cache(c, NODES)).len == 1;
        life->held_until_ms = holds || is_alone ? now_ms + CUT_OFF_MS : 0;
    }
    if (life->held_until_ms <= now_ms) return false;
    controller_touch_after(c, node->key, life->held_until_ms - now_ms);
    return true;
}

// Asked for a turn or not: what may be done about a node that is away. *ret_wait_ms: when to ask
// again, INT64_MAX: no need to.
static repel_t repel_of(controller_t *c, life_t *life, bool wants_turn, int64_t *ret_wait_ms) {
    state_t *state = controller_state(c);
    *ret_wait_ms = INT64_MAX;
    if (life->zone && zones_hold(&state->zones, life->zone)) {
        life->has_turn = false;
        return REPEL_OFF;
    }
    if (life->has_turn) return REPEL_NOW;
    if (!wants_turn) return REPEL_LATER;
    int64_t now_ms = actor_now_ms(controller_actor(c));
    repel_t repel =
        zones_repel(&state->zones, life->zone, now_ms - life->away_since_ms, now_ms, ret_wait_ms);
    life->has_turn = repel == REPEL_NOW;
    if (life->has_turn) life->turn_wall_ms = actor_wall_ms(controller_actor(c));
    return repel;
}

// ---- effects -----------------------------------------------------------------------------------

// The annotation says for how many seconds a kubelet of Kubernetes may keep a Secret: it is told to
// watch instead. Each new node has a taint to lose, so this costs no write of its own.
static void write_taints(controller_t *c, const record_t *r, const nodelife_plan_t *plan) {
    text_t json = {.arena = controller_arena(c)};
    json_addf(&json, "{'metadata':{'annotations':{'node.alpha.kubernetes.io/ttl':'0'}},"
                     "'spec':{'taints':");
    if (!plan->taints_len) text_add(&json, "null");
    for (size_t i = 0; i < plan->taints_len; i++) {
        text_add(&json, i ? "," : "[");
        json_write_msg(&plan->taints[i]->base, &json);
    }
    text_add(&json, plan->taints_len ? "]}}" : "}}");
    // At the revision it was planned for, unless this very sync moves it on by its status: then the
    // next sync comes for the taints.
    controller_patch(c, controller_kind(c, NODES), "", r->name, NULL, text_str(&json), r->revision);
}

static void mark_unready(controller_t *c, const Core__Pod *pod) {
    arena_t *arena = controller_arena(c);
    Core__Pod *changed = MSG_NEW(arena, Core__Pod, core__pod__descriptor);
    *changed = *pod;
    changed->status = msg_dup(arena, &pod->status->base);
    for (size_t i = 0; i < changed->status->n_conditions; i++) {
        Core__PodCondition *condition = changed->status->conditions[i];
        if (!streq(or_empty(condition->type), "Ready")) continue;
        condition->status = "False";
        condition->lasttransitiontime = time_new(arena, actor_wall_ms(controller_actor(c)));
    }
    controller_update(c, controller_kind(c, PODS), "status", &changed->base);
    controller_event(c, controller_kind(c, PODS), &pod->base, EVENT_WARNING, "NodeNotReady",
                     "Node is not ready");
}

static void evict(controller_t *c, const Core__Pod *pod) {
    static const pod_disruption_t cause = {.reason = "DeletionByTaintManager",
                                           .message =
                                               "Taint manager: deleting due to NoExecute taint"};
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    const Core__Pod *marked =
        pod_disruption_mark(controller_arena(c), pod, &cause, actor_wall_ms(controller_actor(c)));
    if (marked) {
        controller_update(c, controller_kind(c, PODS), "status", &marked->base);
        return;
    }
    controller_event(c, controller_kind(c, PODS), &pod->base, EVENT_NORMAL, "TaintManagerEviction",
                     "Marking for deletion Pod %s/%s", meta->namespace_, meta->name);
    controller_delete(c, controller_kind(c, PODS), meta->namespace_, meta->name,
                      &(api_delete_options_t){.uid = meta->uid});
}

static void spare(controller_t *c, const Core__Pod *pod) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    controller_event(c, controller_kind(c, PODS), &pod->base, EVENT_NORMAL, "TaintManagerEviction",
                     "Cancelling deletion of Pod %s/%s", meta->namespace_, meta->name);
}

// The range of a new node is being written, which would refuse a write of taints planned now. Its
// answer brings the key back.
static bool waits_for_range(controller_t *c, const record_t *r) {
    const Core__Node *node = RECORD_AS(Core__Node, r);
    if (!controller_args(c)->allocate_node_ranges) return false;
    if (node->spec && !is_empty(node->spec->podcidr)) return false;
    int64_t age_ms = actor_wall_ms(controller_actor(c)) -
                     time_wall_ms(object_meta_read(&node->base)->creationtimestamp);
    if (age_ms < 0 || age_ms >= RANGE_WAIT_MS) return false; // there may be none left
    controller_touch_after(c, r->key, RANGE_WAIT_MS - age_ms);
    return true;
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, NODES), key);
    nodelife_view_t view = {.now_wall_ms = actor_wall_ms(controller_actor(c))};
    if (!r || !voice_of(c, r, &view.voice) || waits_for_range(c, r)) return;
    arena_t *arena = controller_arena(c);
    records_t pods = controller_by(c, PODS, index_by_pod_node, r->name);
    const Core__Pod **list = ARENA_ARRAY(arena, const Core__Pod *, pods.len + 1);
    for (size_t i = 0; i < pods.len; i++) list[i] = RECORD_AS(Core__Pod, pods.at[i]);
    view.node = RECORD_AS(Core__Node, r);
    view.pods = list;
    view.pods_len = pods.len;
    view.holds_pods = holds_pods(c, r, view.voice);
    nodelife_plan_t plan;
    int64_t wait_ms;
    life_t *life = life_of(c, r->name);
    view.repel = repel_of(c, life, false, &wait_ms);
    view.repelled_ms = life->has_turn ? life->turn_wall_ms : 0;
    nodelife_plan(&view, arena, &plan);
    if (plan.wants_to_repel && !plan.status && !view.holds_pods) {
        view.repel = repel_of(c, life, true, &wait_ms);
        view.repelled_ms = life->has_turn ? life->turn_wall_ms : 0;
        nodelife_plan(&view, arena, &plan);
    }
    const kind_t *kind = controller_kind(c, NODES);
    if (plan.became_not_ready)
        controller_event(c, kind, r->object, EVENT_NORMAL, "NodeNotReady",
                         "Node %s status is now: NodeNotReady", r->name);
    if (plan.status) {
        controller_write_status(c, NODES, r->object, &plan.status->base);
        return; // one write of the node at a time; its answer brings the key back
    }
    if (plan.has_taints) write_taints(c, r, &plan);
    for (size_t i = 0; i < plan.unready_len; i++) mark_unready(c, plan.unready[i]);
    for (size_t i = 0; i < plan.evicted_len; i++) evict(c, plan.evicted[i]);
    for (size_t i = 0; i < plan.spared_len; i++) spare(c, plan.spared[i]);
    if (plan.again_in_ms < wait_ms) wait_ms = plan.again_in_ms;
    if (wait_ms < INT64_MAX) controller_touch_after(c, key, wait_ms);
}

// A pod is deleted once its condition is written.
static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    if (!failure && w->verb == WRITE_UPDATE && w->kind == controller_kind(c, PODS))
        controller_touch(c, w->key);
}

static void stop(controller_t *c) {
    state_t *state = controller_state(c);
    size_t at = 0;
    const char *name;
    void *value;
    while (map_next(&state->lives, &at, &name, &value)) {
        free(((life_t *)value)->zone);
        free(value);
    }
    map_done(&state->lives);
    zones_done(&state->zones);
}

const controller_def_t nodelife_controller = {
    .name = "node-controller",
    .follows = follows,
    .state_size = sizeof(state_t),
    .start = start,
    .sync = sync,
    .outcome = outcome,
    .on_ages = on_ages,
    .stop = stop,
};
