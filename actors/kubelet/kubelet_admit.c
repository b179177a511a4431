// Takes or refuses pods that are new on this node (pod_admit.h decides).
//
//     NEW ──fits──────────────────────────────► TAKEN: its actor starts
//      └──does not fit─► WAITS_FOR_NODE ─► HAS_NODE ──fits──► TAKEN
//                        (reads the Node)      ├──────────► REFUSED: phase Failed, with the reason
//                                              └─► WAITS_FOR_TURN ─► NEW
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/apparmor.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"

enum { REFUSE_EVERY_MS = 1000 };

typedef struct {
    map_t refused; // the namespaces with a refusal since the timer was set
    bool has_timer;
} kubelet_admit_t;

static const Core__Pod *pod_of(const entry_t *e) {
    const record_t *record = e->record && !e->is_static ? e->record : e->own;
    return record ? RECORD_AS(Core__Pod, record) : NULL;
}

// A pod with a start time was taken before this kubelet started. Static pods are always taken.
static bool is_new(const kubelet_t *self, const entry_t *e, const Core__Pod *pod) {
    return !e->is_static && !e->gone && pod->spec && !pod_has_ended(pod) &&
           !(pod->status && pod->status->starttime) && !map_get(&self->on_runtime, e->uid) &&
           !object_meta_read(&pod->base)->deletiontimestamp;
}

const Core__Pod *kubelet_running_pod(const entry_t *e) {
    const Core__Pod *pod = pod_of(e);
    bool runs = e->admission == POD_TAKEN && !e->gone && !e->done;
    return runs && pod && pod->spec && !pod_has_ended(pod) ? pod : NULL;
}

size_t kubelet_others(const kubelet_t *self, const entry_t *e, pod_on_node_t *ret) {
    size_t len = 0;
    void *value;
    for (size_t at = 0; imap_next(&self->taken, &at, NULL, &value);) {
        const entry_t *other = value;
        const Core__Pod *pod = kubelet_running_pod(other);
        if (pod && other != e) ret[len++] = (pod_on_node_t){pod->spec, other->use};
    }
    return len;
}

static void refuse(actor_t *me, entry_t *e, const Core__Pod *pod, const pod_refusal_t *refusal) {
    kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    recorder_event(&self->recorder, me, &pod_kind, &pod->base, NULL, EVENT_WARNING, refusal->reason,
                   "%s", refusal->message);
    Core__PodStatus *status = MSG_NEW(arena, Core__PodStatus, core__pod_status__descriptor);
    if (pod->status) {
        status->n_conditions = pod->status->n_conditions;
        status->conditions = pod->status->conditions;
    }
    status->observedgeneration = object_meta_read(&pod->base)->generation;
    status->has_observedgeneration = status->observedgeneration > 0;
    status->phase = "Failed";
    status->reason = refusal->reason;
    status->message = arena_printf(arena, "Pod was rejected: %s", refusal->message);
    status->qosclass = pod_running_qos_class(pod);
    status->starttime = time_new(arena, actor_wall_ms(me));
    bytes_t packed = msg_pack(arena, &status->base);
    blob_unref(&e->status);
    e->status = blob_from(packed.at, packed.len);
    e->admission = POD_REFUSED;
    e->done = true; // nothing of it is on this node
}

static void set_timer(actor_t *me, kubelet_admit_t *k) {
    if (!k->has_timer) actor_timer(me, module_tag(MODULE_ADMIT, 0), REFUSE_EVERY_MS);
    k->has_timer = true;
}

// Controllers replace a refused pod at once, and the next one is refused, too. So each namespace
// gets one refusal a second. Returns false if it has had that one.
static bool take_turn(actor_t *me, const Core__Pod *pod) {
    kubelet_admit_t *k = module_state(me, MODULE_ADMIT);
    set_timer(me, k);
    return !map_put(&k->refused, or_empty(object_meta_read(&pod->base)->namespace_), k);
}

// Only the oldest waiting pod of each namespace is decided again, so the others cause no work.
static void on_timer(actor_t *me, uint64_t id) {
    kubelet_t *self = actor_state(me);
    kubelet_admit_t *k = module_state(me, MODULE_ADMIT);
    CLEANUP(map_done) map_t oldest = {0}; // namespace -> entry_t
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) {
        if (e->admission != POD_WAITS_FOR_TURN || !e->record) continue;
        const entry_t *other = map_get(&oldest, e->record->namespace_);
        if (!other || e->number < other->number) map_put(&oldest, e->record->namespace_, e);
    }
    void *value;
    for (at = 0; map_next(&oldest, &at, NULL, &value);) {
        entry_t *e = value;
        e->admission = POD_NEW;
        e->dirty = self->stirred = true;
    }
    map_done(&k->refused);
    *k = (kubelet_admit_t){0};
    if (map_len(&oldest)) set_timer(me, k);
}

static bool take(actor_t *me, entry_t *e, const Core__Pod *pod) {
    if (pod && pod->spec) e->use = pod_use(actor_arena(me), pod->spec);
    e->admission = POD_TAKEN;
    imap_put(&((kubelet_t *)actor_state(me))->taken, e->number, e);
    return true;
}

bool kubelet_takes(actor_t *me, entry_t *e) {
    kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const Core__Pod *pod = pod_of(e);
    if (e->admission == POD_TAKEN) return true;
    if (e->admission == POD_REFUSED) return false;
    if (!pod || !is_new(self, e, pod)) return take(me, e, pod);
    if (e->admission == POD_WAITS_FOR_NODE || e->admission == POD_WAITS_FOR_TURN) return false;
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    pod_refusal_t refusal = {0};
    if (node) {
        pod_on_node_t *others = ARENA_ARRAY(arena, pod_on_node_t, imap_len(&self->taken) + 1);
        pod_admit_view_t view = {.node = RECORD_AS(Core__Node, node),
                                 .pod = {pod->spec, pod_use(arena, pod->spec)},
                                 .others = others,
                                 .unsafe_sysctls = self->args.unsafe_sysctls.at,
                                 .unsafe_sysctls_len = self->args.unsafe_sysctls.len,
                                 .others_len = kubelet_others(self, e, others)};
        view.whole = pod;
        view.lacks_apparmor =
            !self->args.simulated && apparmor_is_named(pod, arena) && !apparmor_is_enabled();
        refusal = pod_admit(&view, arena);
    }
    if ((node && !refusal.reason) || (!node && e->admission == POD_HAS_NODE))
        return take(me, e, pod);
    if (e->admission == POD_HAS_NODE) {
        if (take_turn(me, pod))
            refuse(me, e, pod, &refusal);
        else
            e->admission = POD_WAITS_FOR_TURN;
        return false;
    }
    e->admission = POD_WAITS_FOR_NODE;
    api_get(me, kubelet_node_kind(), NULL, actor_name(me), module_tag(MODULE_ADMIT, e->number));
    return false;
}

static void decide_again(kubelet_t *self, entry_t *e) {
    if (e->admission != POD_WAITS_FOR_NODE) return;
    e->admission = POD_HAS_NODE;
    e->dirty = self->stirred = true;
}

static void on_node(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    entry_t *e = imap_get(&self->by_number, tag_id(msg->tag));
    void *node;
    if (!e) return;
    if (api_reply_object(actor_arena(me), body, kubelet_node_kind(), &node) == ERR_OK)
        informer_learn(self->node, node);
    decide_again(self, e);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_t *self = actor_state(me);
    entry_t *e = imap_get(&self->by_number, tag_id(msg->tag));
    if (!e) return;
    if (failure->err == ERR_NOT_FOUND) {
        decide_again(self, e);
        return;
    }
    if (e->admission == POD_WAITS_FOR_NODE) e->admission = POD_NEW;
    actor_timer(me, kubelet_pod_tag(e, POD_TAG_RETRY), KUBELET_RETRY_MS);
}

static void stop(actor_t *me) {
    map_done(&((kubelet_admit_t *)module_state(me, MODULE_ADMIT))->refused);
}

const module_t kubelet_admit_module = {.state_size = sizeof(kubelet_admit_t),
                                       .stop = stop,
                                       .on_timer = on_timer,
                                       .replies = {{&api__reply__descriptor, on_node}},
                                       .on_failure = on_failure};
