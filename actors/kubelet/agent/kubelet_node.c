// The Node object that the kubelet keeps true, and the Lease by which it is seen to live.
#include "actors/kubelet/runtime/containerd.h"
#include "actors/kubelet/agent/kubelet_state.h"
#include "cri/cri.pb-c.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/base/log.h"

const kind_t *kubelet_node_kind(void) { return kind_find("", "v1", "Node"); }

// A node that was ready stays so while the runtime starts again, or while we do and have not heard
// of it yet. `known`: as the API has the node; NULL: it is new.
static node_state_t node_state(actor_t *me, const Core__NodeStatus *known) {
    const kubelet_t *self = actor_state(me);
    bool blinks = known && node_is_ready(known) && self->runtime_lost_ms &&
                  actor_now_ms(me) - self->runtime_lost_ms < KUBELET_RUNTIME_GRACE_MS;
    return (node_state_t){.runtime_ready = self->runtime.ready || blinks,
                          .network_ready = self->runtime.network_ready || blinks,
                          .runtime_name = self->runtime_name,
                          .runtime_version = self->runtime_version,
                          .message = self->runtime_message,
                          .now_ms = actor_wall_ms(me),
                          .pressure = self->pressure.state.is_known ? &self->pressure.state : NULL,
                          .images = self->images.status
                                        ? msg_unpack_own(actor_arena(me),
                                                         &core__node_status__descriptor,
                                                         blob_bytes(self->images.status))
                                        : NULL,
                          .check = kubelet_last_check(me),
                          .waits_for_check = !self->check && !self->args.simulated};
}

// At our birth the API server is often being born too.
static void register_later(actor_t *me) {
    enum { UNLINKED_MS = 100 };
    kubelet_t *self = actor_state(me);
    int64_t delay_ms = self->register_delay_ms ? self->register_delay_ms : KUBELET_REGISTER_MS;
    self->register_delay_ms = delay_ms * 2 < KUBELET_RETRY_MS ? delay_ms * 2 : KUBELET_RETRY_MS;
    // Without a link no message is sent, so a short delay costs the masters nothing.
    if (!actor_is_known(me, API_SERVER) && delay_ms > UNLINKED_MS) delay_ms = UNLINKED_MS;
    actor_timer(me, K_TIMER_REGISTER, delay_ms);
}

void kubelet_register_node(actor_t *me) {
    api_get(me, kubelet_node_kind(), NULL, actor_name(me), K_TAG_GET_NODE);
}

// After a restart: the network configuration on disk has the range that the bridge was made with.
static const char *pods_range(actor_t *me) {
    kubelet_t *self = actor_state(me);
    bool is_ours = !self->args.simulated && is_empty(self->args.socket);
    if (!self->pods_range && is_ours) self->pods_range = cni_range(&self->args);
    return self->pods_range;
}

static void create_node(actor_t *me) {
    kubelet_t *self = actor_state(me);
    node_state_t state = node_state(me, NULL);
    Core__Node *node =
        node_object(&self->args, actor_name(me), &self->facts, &state, actor_arena(me));
    // Its object was deleted while pods run here: another range would cut them off.
    const char *range = is_empty(self->args.pod_range) ? pods_range(me) : NULL;
    if (range) object_set_annotation(actor_arena(me), &node->base, NODE_RANGE_WANTED, range);
    self->node_dirty = false; // what changes from here on is told later
    api_create(me, kubelet_node_kind(), &node->base, K_TAG_CREATE_NODE);
}

static void tell_ready(actor_t *me, const Core__Node *node, bool ready) {
    kubelet_t *self = actor_state(me);
    if (ready == self->was_ready) return;
    self->was_ready = ready;
    recorder_event(&self->recorder, me, kubelet_node_kind(), &node->base, NULL, EVENT_NORMAL,
                   ready ? "NodeReady" : "NodeNotReady", "Node %s status is now: %s",
                   actor_name(me), ready ? "NodeReady" : "NodeNotReady");
}

static void node_is_known(actor_t *me, const Core__Node *node) {
    kubelet_t *self = actor_state(me);
    if (self->registered) return;
    self->registered = true;
    actor_set_ready(me, true);
    informer_learn(self->node, &node->base);
    // The first report precedes the status: a Ready node without reports would be marked Unknown.
    if (self->args.alive_interval_ms > 0) api_tell_alive(me, &self->alive_turn);
    actor_timer(me, K_TIMER_LEASE, 1);
    actor_timer(me, K_TIMER_STATUS, self->args.status_interval_ms);
    recorder_event(&self->recorder, me, kubelet_node_kind(), &node->base, NULL, EVENT_NORMAL,
                   "Starting", "Starting kubelet.");
    if (node_is_ready(node->status)) tell_ready(me, node, true);
    log_info(actor_address(me), "node is registered");
}

void kubelet_write_node(actor_t *me) {
    kubelet_t *self = actor_state(me);
    if (!self->registered || !self->node_dirty || self->node_writing) return;
    const record_t *record = informer_get(self->node, NULL, actor_name(me));
    if (!record) return;
    arena_t *arena = actor_arena(me);
    Core__Node *node = msg_dup(arena, record->object);
    node_state_t state = node_state(me, RECORD_AS(Core__Node, record)->status);
    node->status = node_status(&self->args, actor_name(me), &self->facts, &state,
                               RECORD_AS(Core__Node, record)->status, arena);
    self->node_dirty = false;
    self->node_writing = true;
    object_meta(arena, &node->base)->resourceversion = NULL; // its state is ours to tell
    tell_ready(me, node, node_is_ready(node->status));
    api_update(me, kubelet_node_kind(), "status", &node->base, K_TAG_NODE_STATUS);
    actor_timer(me, K_TIMER_STATUS, self->args.status_interval_ms);
}

static const char *given_range(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const record_t *record = informer_get(self->node, NULL, actor_name(me));
    const Core__NodeSpec *spec = record ? RECORD_AS(Core__Node, record)->spec : NULL;
    return !is_empty(self->args.pod_range) ? self->args.pod_range
           : spec                          ? or_empty(spec->podcidr)
                                           : "";
}

const char *kubelet_wanted_range(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const char *range = given_range(me);
    if (!is_empty(range)) return range;
    return or_empty(self->check ? self->pods_range : pods_range(me)); // reads the disk
}

void kubelet_tell_range(actor_t *me) {
    kubelet_t *self = actor_state(me);
    const char *range = given_range(me);
    if (is_empty(range) || streq(or_empty(self->range), range)) return;
    if (!kubelet_may_use_range(me, range)) return;
    (void)pods_range(me); // before the runtime writes another one
    free(self->range);
    self->range = str_dup(range);
    Node__SetPodRange tell = {.base.descriptor = &node__set_pod_range__descriptor,
                              .pod_range = range};
    actor_ask(me, self->runtime_address, &tell.base, KUBELET_HEARD_TIMEOUT_MS, K_TAG_SET_RANGE);
}

void kubelet_forget_range(actor_t *me) {
    kubelet_t *self = actor_state(me);
    free(self->range);
    self->range = NULL;
}

// Their addresses are not routed to this node any more. Each pod makes itself a new sandbox when
// its old one has stopped; the runtime gives the bridge its new address with the first of them.
static void stop_sandboxes(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    size_t at = 0;
    const char *id;
    void *value;
    while (map_next(&self->owners, &at, &id, &value)) {
        const entry_t *e = value;
        const Core__Pod *pod = e->record ? RECORD_AS(Core__Pod, e->record) : NULL;
        if (pod && pod->spec && pod->spec->hostnetwork) continue;
        // Some ids are those of containers: the runtime has no sandbox of that name to stop.
        Cri__StopPodSandboxRequest stop = {.base.descriptor =
                                               &cri__stop_pod_sandbox_request__descriptor,
                                           .pod_sandbox_id = id};
        actor_ask(me, self->runtime_address, &stop.base, KUBELET_LOOK_TIMEOUT_MS, K_TAG_REOPEN);
    }
}

void kubelet_range_is_set(actor_t *me) {
    kubelet_t *self = actor_state(me);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    if (!self->range || streq(or_empty(self->pods_range), self->range)) return;
    if (self->pods_range) {
        log_warn(actor_address(me), "pod range changed from %s to %s: pods get new addresses",
                 self->pods_range, self->range);
        if (node)
            recorder_event(&self->recorder, me, kubelet_node_kind(), node->object, NULL,
                           EVENT_WARNING, "PodRangeChanged",
                           "Pod range changed from %s to %s: pods get new addresses",
                           self->pods_range, self->range);
        stop_sandboxes(me);
    }
    free(self->pods_range);
    self->pods_range = str_dup(self->range);
}

// While the node was not ready its pods were marked so, too: nobody but us can take that back.
static void doubt_all(kubelet_t *self) {
    size_t at = 0;
    uint64_t number;
    void *value;
    while (imap_next(&self->by_number, &at, &number, &value)) ((entry_t *)value)->doubted = true;
    self->stirred = true;
}

// The registration is lost when somebody deletes the Node object: it is made anew. And when the
// controllers gave the node up for silent, who is back says so at once, not at the next report; but
// again only later, lest the two contradict each other all the time while our signs of life are
// lost.
static void contradict(actor_t *me) {
    enum { FIRST_MS = 10, AGAIN_MS = 500, AGAIN_WITHIN_MS = 10 * 1000 };
    kubelet_t *self = actor_state(me);
    int64_t now_ms = actor_now_ms(me);
    bool again = self->contradicted_ms && now_ms - self->contradicted_ms < AGAIN_WITHIN_MS;
    self->contradicted_ms = now_ms;
    actor_timer(me, K_TIMER_STATUS, again ? AGAIN_MS : FIRST_MS);
}

// While a report is under way nobody knows which of the two came last: its answer tells.
static void contradict_if_doubted(actor_t *me, const Core__Node *node) {
    const kubelet_t *self = actor_state(me);
    if (self->was_ready && !self->node_writing && !node_is_ready(node->status)) contradict(me);
}

void kubelet_on_node_changed(void *arg, const record_t *was, const record_t *is) {
    actor_t *me = arg;
    kubelet_t *self = actor_state(me);
    if (is && node_is_ready(RECORD_AS(Core__Node, is)->status) &&
        !(was && node_is_ready(RECORD_AS(Core__Node, was)->status)))
        doubt_all(self);
    self->room_changed = true;
    if (!self->registered) return;
    if (is) {
        self->node_dirty |= !node_offers_all(RECORD_AS(Core__Node, is)->status);
        contradict_if_doubted(me, RECORD_AS(Core__Node, is));
        return;
    }
    self->registered = false;
    actor_timer(me, K_TIMER_REGISTER, KUBELET_RETRY_MS);
}

// ---- the lease --------------------------------------------------------------------------------
void kubelet_write_lease(actor_t *me) {
    kubelet_t *self = actor_state(me);
    actor_timer(me, K_TIMER_LEASE, self->args.lease_interval_ms);
    if (self->lease_writing || !self->registered) return;
    arena_t *arena = actor_arena(me);
    Coordination__Lease *lease =
        self->lease
            ? msg_unpack_own(arena, &coordination__lease__descriptor, blob_bytes(self->lease))
            : NULL;
    bool exists = lease != NULL;
    if (!exists) lease = MSG_NEW(arena, Coordination__Lease, coordination__lease__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &lease->base);
    meta->name = actor_name(me);
    meta->namespace_ = "kube-node-lease";
    if (!lease->spec)
        lease->spec = MSG_NEW(arena, Coordination__LeaseSpec, coordination__lease_spec__descriptor);
    lease->spec->holderidentity = actor_name(me);
    lease->spec->has_leasedurationseconds = true;
    lease->spec->leasedurationseconds = (int32_t)(self->args.lease_interval_ms * 4 / 1000);
    lease->spec->renewtime = MSG_NEW(arena, Meta__MicroTime, meta__micro_time__descriptor);
    lease->spec->renewtime->has_seconds = lease->spec->renewtime->has_nanos = true;
    lease->spec->renewtime->seconds = actor_wall_ms(me) / 1000;
    lease->spec->renewtime->nanos = (int32_t)(actor_wall_ms(me) % 1000 * 1000000);
    self->lease_writing = true;
    if (exists)
        api_update(me, &lease_kind, NULL, &lease->base, K_TAG_LEASE);
    else
        api_create(me, &lease_kind, &lease->base, K_TAG_LEASE);
}

// ---- answers of the API server ----------------------------------------------------------------
void kubelet_node_answered(actor_t *me, uint64_t tag, const Api__Reply *reply) {
    kubelet_t *self = actor_state(me);
    void *object;
    if (tag == K_TAG_LEASE) {
        self->lease_writing = false;
        blob_unref(&self->lease);
        if (reply->object) self->lease = blob_from(reply->object->raw.data, reply->object->raw.len);
    } else if (tag != K_TAG_GET_NODE && tag != K_TAG_CREATE_NODE && tag != K_TAG_NODE_STATUS) {
        return;
    } else if (api_reply_object(actor_arena(me), reply, kubelet_node_kind(), &object)) {
        return;
    } else if (tag == K_TAG_NODE_STATUS) {
        self->node_writing = false;
        informer_learn(self->node, object);
        const record_t *newest = informer_get(self->node, NULL, actor_name(me));
        if (newest) contradict_if_doubted(me, RECORD_AS(Core__Node, newest));
    } else {
        self->node_dirty |= tag == K_TAG_GET_NODE;
        node_is_known(me, object);
    }
}

void kubelet_node_failed(actor_t *me, uint64_t tag, const api_failure_t *failure) {
    kubelet_t *self = actor_state(me);
    switch (tag) {
    case K_TAG_GET_NODE:
        if (failure->err == ERR_NOT_FOUND)
            create_node(me);
        else
            register_later(me);
        break;
    case K_TAG_CREATE_NODE:
        if (failure->err != ERR_EXISTS)
            log_warn(actor_address(me), "cannot register the node: %s", failure->why);
        register_later(me);
        break;
    case K_TAG_NODE_STATUS:
        self->node_writing = false;
        // Not at once: without an API server it fails at once.
        actor_timer(me, K_TIMER_STATUS, KUBELET_RETRY_MS / 5);
        break;
    case K_TAG_SET_RANGE: actor_timer(me, K_TIMER_SET_RANGE, KUBELET_RETRY_MS); break;
    case K_TAG_LEASE:
        self->lease_writing = false;
        // Written by another hand, or there already: read anew by creating (EXISTS) or by nothing.
        blob_unref(&self->lease);
        if (failure->err == ERR_EXISTS)
            api_get(me, &lease_kind, "kube-node-lease", actor_name(me), K_TAG_LEASE);
        else
            actor_timer(me, K_TIMER_LEASE, KUBELET_RETRY_MS);
        break;
    default: break;
    }
}
