// The Node object that the kubelet keeps true, and the Lease by which it is seen to live.
#include "actors/kubelet/cri/containerd.h"
#include "actors/kubelet/kubelet_state.h"
#include "actors/shared/liveness/own_lease.h"
#include "cri/cri.pb-c.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/actor/busy.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/backoff.h"
#include "runtime/base/hash.h"
#include "runtime/base/log.h"
#include "runtime/format/json_writer.h"

// Asks, and their timers.
enum {
    TAG_GET,
    TAG_CREATE,
    TAG_STATUS,
    TAG_LEASE,
    TAG_RANGE,
    TAG_ALIVE,
    TAG_LEASE_GET,
    TAG_RENEWAL
};
static const backoff_t register_backoff = {.first_ms = KUBELET_REGISTER_MS,
                                           .max_ms = KUBELET_RETRY_MS};

typedef struct {
    int64_t register_delay_ms;
    int quick_attempts;      // to register, made while no API server was known
    int64_t contradicted_ms; // when it last took back that the node is gone; 0: never
    uint64_t listing;        // number of the last whole listing of the Node; 0: none
    uint64_t alive_turn;     // which API server is told next
    int64_t reported_ms;     // last report that the node is alive; 0: none
    // Longest time between two reports: in the period at hand, and in the one before.
    int64_t gap_ms, last_gap_ms, gap_since_ms;
    bool node_writing, was_ready, lease_writing;
    bool lease_is_written;   // since the node was registered
    int64_t node_timeout_ms; // as this machine's API server has named it; 0: not known
    int64_t lone_timeout_ms; // the same; 0: the node is not alone
    bool is_restarting;      // the process is about to stop
    char *range;             // as told to the runtime
    char *pods_range;        // the range that the bridge and its pods use; NULL: unknown, or none
    blob_t *lease;           // as last read; NULL: to be created
} kubelet_node_t;

enum { ALIVE_DEFAULT_MS = 200 }; // between two reports

static int64_t lone_timeout_ms(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const kubelet_node_t *k = module_state(me, MODULE_NODE);
    return self->args.alive_interval_ms == ALIVE_DEFAULT_MS ? k->lone_timeout_ms : 0;
}

static uint64_t tag_of(uint64_t id) { return module_tag(MODULE_NODE, id); }

void kubelet_write_node_in(actor_t *me, int64_t delay_ms) {
    actor_timer(me, tag_of(TAG_STATUS), delay_ms);
}

const kind_t *kubelet_node_kind(void) { return kind_find("", "v1", "Node"); }

// A node that was ready stays so while the runtime starts again, or while we do and have not heard
// of it yet. `known`: as the API has the node; NULL: it is new.
static node_state_t node_state(actor_t *me, const Core__NodeStatus *known) {
    const kubelet_t *self = actor_state(me);
    const kubelet_node_t *k = module_state(me, MODULE_NODE);
    bool blinks = known && node_is_ready(known) && self->runtime_lost_ms &&
                  actor_now_ms(me) - self->runtime_lost_ms < KUBELET_RUNTIME_GRACE_MS;
    return (node_state_t){.runtime_ready = self->runtime.ready || blinks,
                          .network_ready = self->runtime.network_ready || blinks,
                          .runtime_name = self->runtime.name,
                          .runtime_version = self->runtime.version,
                          .message = self->runtime.message,
                          .ipv6 = kubelet_ipv6(me),
                          .is_shutting_down = self->is_shutting_down,
                          .is_restarting = k->is_restarting,
                          .now_ms = actor_wall_ms(me),
                          .pressure = self->pressure.is_known ? &self->pressure : NULL,
                          .images =
                              self->image_status
                                  ? msg_unpack_own(actor_arena(me), &core__node_status__descriptor,
                                                   blob_bytes(self->image_status))
                                  : NULL,
                          .runtime = kubelet_runtime_features(me),
                          .port = kubelet_port(me),
                          .check = kubelet_last_check(me),
                          .pending = !self->check && !self->args.simulated
                                         ? "the machine is being checked"
                                         : kubelet_sandbox_test_pending(me)};
}

// At our birth the API server is often being born too.
static void register_later(actor_t *me) {
    enum { UNLINKED_MS = 100, QUICK_MS = 10, QUICK_ATTEMPTS = 25 };
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    // An API server that starts along with this kubelet is ready within moments.
    if (!actor_is_known(me, API_SERVER) && k->quick_attempts < QUICK_ATTEMPTS) {
        k->quick_attempts++;
        actor_timer(me, tag_of(TAG_GET), QUICK_MS);
        return;
    }
    int64_t delay_ms = backoff_next_ms(register_backoff, k->register_delay_ms);
    k->register_delay_ms = delay_ms;
    // Without a link no message is sent, so a short delay costs the masters nothing.
    if (!actor_is_known(me, API_SERVER) && delay_ms > UNLINKED_MS) delay_ms = UNLINKED_MS;
    actor_timer(me, tag_of(TAG_GET), delay_ms);
}

static void register_node(actor_t *me) {
    if (kubelet_allow_registration(me))
        api_get(me, kubelet_node_kind(), NULL, actor_name(me), tag_of(TAG_GET));
    else
        register_later(me);
}

void kubelet_register_now(actor_t *me) { actor_timer(me, tag_of(TAG_GET), 1); }

// After a restart: the network configuration on disk has the range that the bridge was made with.
static const char *pods_range(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    bool is_ours = !self->args.simulated && is_empty(self->args.socket);
    if (!k->pods_range && is_ours) k->pods_range = cni_range(&self->args);
    return k->pods_range;
}

static void create_node(actor_t *me) {
    kubelet_t *self = actor_state(me);
    node_state_t state = node_state(me, NULL);
    Core__Node *node =
        node_object(&self->args, actor_name(me), &self->facts, &state, actor_arena(me));
    // Its object was deleted while pods run here: another range would cut them off.
    const char *range = is_empty(self->args.pod_range) ? pods_range(me) : NULL;
    if (range)
        object_set_annotation(actor_arena(me), &node->base, NODE_RANGE_WANTED,
                              arena_strndup(actor_arena(me), range, strcspn(range, ",")));
    self->node_dirty = false; // what changes from here on is told later
    api_create(me, kubelet_node_kind(), &node->base, tag_of(TAG_CREATE));
}

static void tell_ready(actor_t *me, const Core__Node *node, bool ready) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    if (ready == k->was_ready) return;
    k->was_ready = ready;
    recorder_event(&self->recorder, me, kubelet_node_kind(), &node->base, NULL, EVENT_NORMAL,
                   ready ? "NodeReady" : "NodeNotReady", "Node %s status is now: %s",
                   actor_name(me), ready ? "NodeReady" : "NodeNotReady");
}

// Earlier releases registered without these labels. If the patch fails, the next start repeats it.
static void add_beta_labels(actor_t *me, const Core__Node *node) {
    const char *arch = object_label(&node->base, "kubernetes.io/arch");
    if (!arch || object_label(&node->base, "beta.kubernetes.io/arch")) return;
    const char *patch = json_printf(actor_arena(me),
                                    "{'metadata':{'labels':{'beta.kubernetes.io/arch':'%s',"
                                    "'beta.kubernetes.io/os':'linux'}}}",
                                    arch);
    api_patch(me, kubelet_node_kind(), NULL, actor_name(me), NULL, API__PATCH__TYPE__MERGE, patch,
              0, 0);
}

static void node_is_known(actor_t *me, const Core__Node *node) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    if (self->registered) return;
    self->registered = true;
    actor_set_ready(me, true);
    informer_learn(self->node, &node->base);
    add_beta_labels(me, node);
    // The first report precedes the status: a Ready node without reports would be marked Unknown.
    if (self->args.alive_interval_ms > 0) api_tell_alive(me, &k->alive_turn, lone_timeout_ms(me));
    k->lease_is_written = false;
    actor_timer(me, tag_of(TAG_LEASE), 1);
    kubelet_write_node_in(me, self->args.status_interval_ms);
    recorder_event(&self->recorder, me, kubelet_node_kind(), &node->base, NULL, EVENT_NORMAL,
                   "Starting", "Starting kubelet.");
    if (node_is_ready(node->status)) tell_ready(me, node, true);
    log_info(actor_address(me), "node is registered");
}

static void write_node(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    if (!self->registered || !self->node_dirty || k->node_writing) return;
    const record_t *record = informer_get(self->node, NULL, actor_name(me));
    if (!record) return;
    arena_t *arena = actor_arena(me);
    Core__Node *node = msg_dup(arena, record->object);
    node_state_t state = node_state(me, RECORD_AS(Core__Node, record)->status);
    node->status = node_status(&self->args, actor_name(me), &self->facts, &state,
                               RECORD_AS(Core__Node, record)->status, arena);
    kubelet_devices_offer(me, node->status);
    self->node_dirty = false;
    k->node_writing = true;
    kubelet_add_volumes_in_use(me, node->status);
    // The status is the kubelet's, so a stale version is no conflict. Only volumesAttached is the
    // controller's: an old list must not come back while a volume is being detached.
    if (!node->status->n_volumesattached && !node->status->n_volumesinuse)
        object_meta(arena, &node->base)->resourceversion = NULL;
    tell_ready(me, node, node_is_ready(node->status));
    api_update(me, kubelet_node_kind(), "status", &node->base, tag_of(TAG_STATUS));
    kubelet_write_node_in(me, self->args.status_interval_ms);
}

bool kubelet_prepare_stop(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    if (!self->registered || !node) return true;
    if (!actor_is_known(me, API_SERVER)) return false; // a master may just have been restarted
    if (!k->is_restarting) {
        k->is_restarting = self->node_dirty = true;
        actor_settle_again(me);
    }
    const Core__NodeStatus *status = RECORD_AS(Core__Node, node)->status;
    return node_is_restarting(status) || !node_is_ready(status);
}

static const char *given_range(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const record_t *record = informer_get(self->node, NULL, actor_name(me));
    const Core__NodeSpec *spec = record ? RECORD_AS(Core__Node, record)->spec : NULL;
    if (!is_empty(self->args.pod_range)) return self->args.pod_range;
    if (spec && spec->n_podcidrs > 1 && !self->args.simulated)
        return arena_printf(actor_arena(me), "%s,%s", spec->podcidrs[0], spec->podcidrs[1]);
    return spec ? or_empty(spec->podcidr) : "";
}

const char *kubelet_wanted_range(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    const char *range = given_range(me);
    if (!is_empty(range)) return range;
    return or_empty(self->check ? k->pods_range : pods_range(me)); // reads the disk
}

static void tell_range(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    const char *range = given_range(me);
    if (is_empty(range) || streq(or_empty(k->range), range)) return;
    if (!kubelet_uses_own_network(me)) return;
    if (!kubelet_may_use_range(me, range)) return;
    (void)pods_range(me); // before the runtime writes another one
    free(k->range);
    k->range = str_dup(range);
    Node__SetPodRange tell = {.base.descriptor = &node__set_pod_range__descriptor,
                              .pod_range = range};
    actor_ask(me, self->runtime_address, &tell.base, KUBELET_HEARD_TIMEOUT_MS, tag_of(TAG_RANGE));
}

void kubelet_forget_range(actor_t *me) {
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    free(k->range);
    k->range = NULL;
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
        kubelet_ask_runtime(me, &stop.base, 0);
    }
}

static void on_range_set(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    if (!k->range || streq(or_empty(k->pods_range), k->range)) return;
    // With a second range the addresses of running pods stay valid.
    if (k->pods_range &&
        !has_prefix(k->range, arena_printf(actor_arena(me), "%s,", k->pods_range))) {
        log_warn(actor_address(me), "pod range changed from %s to %s: pods get new addresses",
                 k->pods_range, k->range);
        if (node)
            recorder_event(&self->recorder, me, kubelet_node_kind(), node->object, NULL,
                           EVENT_WARNING, "PodRangeChanged",
                           "Pod range changed from %s to %s: pods get new addresses", k->pods_range,
                           k->range);
        stop_sandboxes(me);
    }
    free(k->pods_range);
    k->pods_range = str_dup(k->range);
}

// While the node was not ready its pods were marked so, too: nobody but us can take that back.
static void doubt_all(kubelet_t *self) {
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) e->doubted = true;
    self->stirred = true;
}

// The registration is lost when somebody deletes the Node object: it is made anew. And when the
// controllers gave the node up for silent, who is back says so at once, not at the next report; but
// again only later, lest the two contradict each other all the time while our signs of life are
// lost.
static void contradict(actor_t *me) {
    enum { FIRST_MS = 10, AGAIN_MS = 500, AGAIN_WITHIN_MS = 10 * 1000 };
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    int64_t now_ms = actor_now_ms(me);
    bool again = k->contradicted_ms && now_ms - k->contradicted_ms < AGAIN_WITHIN_MS;
    k->contradicted_ms = now_ms;
    kubelet_write_node_in(me, again ? AGAIN_MS : FIRST_MS);
}

// While a report is under way nobody knows which of the two came last: its answer tells.
static void contradict_if_doubted(actor_t *me, const Core__Node *node) {
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    if (k->node_writing) return;
    // The announcement of the previous kubelet may be stored after the first status of this one.
    bool is_stale = node_is_restarting(node->status) && !k->is_restarting;
    if (is_stale || (k->was_ready && !node_is_ready(node->status))) contradict(me);
}

static void follow_token_key(actor_t *me, const record_t *node) {
    kubelet_t *self = actor_state(me);
    const char *id = object_annotation(node->object, ROTATION_TOKEN_KEY);
    uint64_t key = id ? hash_fnv64a(id, strlen(id)) : 0;
    if (key == self->token_key) return;
    self->token_key = key;
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));)
        if (e->spawned) kubelet_send_wish(me, e, false);
}

void kubelet_on_node_changed(void *arg, const record_t *was, const record_t *is) {
    actor_t *me = arg;
    kubelet_t *self = actor_state(me);
    if (is) follow_token_key(me, is);
    kubelet_storage_on_node_changed(me, was, is);
    if (is && node_is_ready(RECORD_AS(Core__Node, is)->status) &&
        !(was && node_is_ready(RECORD_AS(Core__Node, was)->status)))
        doubt_all(self);
    self->room_changed = true;
    if (!self->registered) return;
    if (is) {
        self->node_dirty |= !kubelet_offers_all(me, RECORD_AS(Core__Node, is)->status);
        contradict_if_doubted(me, RECORD_AS(Core__Node, is));
        return;
    }
    self->registered = false;
    actor_timer(me, tag_of(TAG_GET), KUBELET_RETRY_MS);
}

// ---- the lease --------------------------------------------------------------------------------
static void write_lease(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    if (k->lease_writing || !self->registered) return;
    arena_t *arena = actor_arena(me);
    Coordination__Lease *lease =
        k->lease ? msg_unpack_own(arena, &coordination__lease__descriptor, blob_bytes(k->lease))
                 : NULL;
    bool exists = lease != NULL;
    if (!exists) lease = MSG_NEW(arena, Coordination__Lease, coordination__lease__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &lease->base);
    meta->name = actor_name(me);
    meta->namespace_ = "kube-node-lease";
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    Meta__OwnerReference owner = {.base.descriptor = &meta__owner_reference__descriptor,
                                  .apiversion = "v1",
                                  .kind = "Node",
                                  .name = meta->name,
                                  .uid = node ? object_meta_read(node->object)->uid : NULL};
    Meta__OwnerReference *owners[] = {&owner};
    if (node) meta->ownerreferences = owners, meta->n_ownerreferences = 1;
    own_lease_mark(arena, &lease->base);
    if (!lease->spec)
        lease->spec = MSG_NEW(arena, Coordination__LeaseSpec, coordination__lease_spec__descriptor);
    lease->spec->holderidentity = actor_name(me);
    lease->spec->has_leasedurationseconds = true;
    lease->spec->leasedurationseconds = (int32_t)(self->args.lease_interval_ms * 4 / 1000);
    lease->spec->renewtime = MSG_NEW(arena, Meta__MicroTime, meta__micro_time__descriptor);
    lease->spec->renewtime->has_seconds = lease->spec->renewtime->has_nanos = true;
    lease->spec->renewtime->seconds = actor_wall_ms(me) / 1000;
    lease->spec->renewtime->nanos = (int32_t)(actor_wall_ms(me) % 1000 * 1000000);
    k->lease_writing = true;
    if (exists)
        api_update(me, &lease_kind, NULL, &lease->base, tag_of(TAG_LEASE));
    else
        api_create(me, &lease_kind, &lease->base, tag_of(TAG_LEASE));
}

static void renew_lease(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const kubelet_node_t *k = module_state(me, MODULE_NODE);
    actor_timer(me, tag_of(TAG_LEASE), self->args.lease_interval_ms);
    if (self->registered && k->lease_is_written)
        own_lease_renew(me, actor_name(me), tag_of(TAG_RENEWAL));
    else
        write_lease(me);
}

static void on_renewed(actor_t *me, const message_t *msg, const void *body) {
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    const Api__LeaseRenewalReply *reply = body;
    if (streq(msg->from + strlen(API_SERVER "/"), actor_name(me))) {
        k->node_timeout_ms = reply->node_timeout_ms;
        k->lone_timeout_ms = reply->lone_timeout_ms;
    }
    if (reply->wall_ms > 0) kubelet_compare_clock(me, reply->wall_ms);
}

static void on_up(actor_t *me, const Actor__Up *up) {
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    if (!has_prefix(up->address, API_SERVER "/")) return;
    if (k->lone_timeout_ms) actor_timer(me, tag_of(TAG_ALIVE), 1);
    k->node_timeout_ms = k->lone_timeout_ms = 0;
    if (k->lease_is_written) actor_timer(me, tag_of(TAG_LEASE), 1);
}

// ---- answers of the API server ----------------------------------------------------------------
static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    const Api__Reply *reply = body;
    uint64_t tag = tag_id(msg->tag);
    void *object;
    if (tag == TAG_LEASE || tag == TAG_LEASE_GET) {
        k->lease_writing = false;
        k->lease_is_written = tag == TAG_LEASE;
        blob_unref(&k->lease);
        if (reply->object) k->lease = blob_from(reply->object->raw.data, reply->object->raw.len);
        if (tag == TAG_LEASE_GET) actor_timer(me, tag_of(TAG_LEASE), KUBELET_RETRY_MS / 5);
    } else if (api_reply_object(actor_arena(me), reply, kubelet_node_kind(), &object)) {
        return;
    } else if (tag == TAG_STATUS) {
        k->node_writing = false;
        informer_learn(self->node, object);
        const record_t *newest = informer_get(self->node, NULL, actor_name(me));
        if (newest) contradict_if_doubted(me, RECORD_AS(Core__Node, newest));
    } else {
        self->node_dirty |= tag == TAG_GET;
        node_is_known(me, object);
    }
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    switch (tag_id(msg->tag)) {
    case TAG_GET:
        if (failure->err == ERR_NOT_FOUND)
            create_node(me);
        else
            register_later(me);
        break;
    case TAG_CREATE:
        if (failure->err != ERR_EXISTS)
            log_warn(actor_address(me), "cannot register the node: %s",
                     api_failure(actor_arena(me), failure->body).why);
        register_later(me);
        break;
    case TAG_STATUS:
        k->node_writing = false;
        // Not at once: without an API server it fails at once.
        kubelet_write_node_in(me, KUBELET_RETRY_MS / 5);
        break;
    case TAG_RANGE: actor_timer(me, tag_of(TAG_RANGE), KUBELET_RETRY_MS); break;
    case TAG_RENEWAL: write_lease(me); break;
    case TAG_LEASE:
    case TAG_LEASE_GET:
        blob_unref(&k->lease);
        k->lease_is_written = false;
        // It exists already, or an API server has written a renewal since.
        k->lease_writing = failure->err == ERR_EXISTS || failure->err == ERR_CONFLICT;
        if (k->lease_writing)
            api_get(me, &lease_kind, "kube-node-lease", actor_name(me), tag_of(TAG_LEASE_GET));
        else
            actor_timer(me, tag_of(TAG_LEASE), KUBELET_RETRY_MS);
        break;
    default: break;
    }
}

// ---- timers, and reports that the node is alive -------------------------------------------------
// The gauge shows the last 10 to 20 seconds: what delays this thread is seen, and then forgotten.
static void note_gap(actor_t *me, int64_t now_ms) {
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    int64_t gap_ms = k->reported_ms ? now_ms - k->reported_ms : 0;
    // The longer pause of a node that is alone is no delay.
    k->reported_ms = lone_timeout_ms(me) ? 0 : now_ms;
    if (!gap_ms) gap_ms = actor_late_ms(me);
    if (now_ms - k->gap_since_ms >= KUBELET_GAP_PERIOD_MS) {
        k->last_gap_ms = k->gap_ms;
        k->gap_ms = 0;
        k->gap_since_ms = now_ms;
    }
    if (gap_ms > k->gap_ms) k->gap_ms = gap_ms;
    actor_gauge(me, "kubelet_longest_report_gap_ms",
                k->gap_ms > k->last_gap_ms ? k->gap_ms : k->last_gap_ms);
}

static void count_server(void *arg, const char *address, const char *process) { ++*(size_t *)arg; }

// Four reports fit into a node's timeout, since some may be lost between machines. The only master
// needs two for its own node. More than half of the timeout would make the server check the store.
static int64_t alive_interval_ms(actor_t *me) {
    enum { LOCAL_MS = 375, LOCAL_TIMEOUT_MIN_MS = 800 };
    const kubelet_t *self = actor_state(me);
    const kubelet_node_t *k = module_state(me, MODULE_NODE);
    if (self->args.alive_interval_ms != ALIVE_DEFAULT_MS ||
        k->node_timeout_ms < LOCAL_TIMEOUT_MIN_MS)
        return self->args.alive_interval_ms;
    size_t servers = 0;
    actor_each_known(me, API_SERVER, count_server, &servers);
    return servers != 1         ? ALIVE_DEFAULT_MS
           : k->lone_timeout_ms ? k->lone_timeout_ms * 3 / 8
                                : LOCAL_MS;
}

// The pods and Services of one namespace can keep this thread busy for seconds. The node must not
// become NotReady by that, since all its pods would leave their Services.
static void report_if_busy(actor_t *me) {
    const Api__NodeAlive alive = {.base.descriptor = &api__node_alive__descriptor,
                                  .node = actor_name(me),
                                  .incarnation = actor_incarnation(me),
                                  .lone_timeout_ms = lone_timeout_ms(me)};
    actor_tell_if_busy(me, API_SERVER, &alive.base, alive_interval_ms(me));
}

static void on_timer(actor_t *me, uint64_t id) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    switch (id) {
    case TAG_GET: register_node(me); break;
    case TAG_STATUS: self->node_dirty = true; break;
    case TAG_LEASE: renew_lease(me); break;
    case TAG_RANGE: kubelet_forget_range(me); break;
    default: // TAG_ALIVE
        if (self->registered) {
            api_tell_alive(me, &k->alive_turn, lone_timeout_ms(me));
            if (!self->args.simulated) report_if_busy(me);
            note_gap(me, actor_now_ms(me));
        }
        actor_beat(me, tag_of(TAG_ALIVE), alive_interval_ms(me));
    }
}

static void start(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    register_node(me);
    actor_monitor(me, API_SERVER);
    if (self->args.alive_interval_ms > 0) actor_timer(me, tag_of(TAG_ALIVE), 1);
}

// The Node is listed again after a restore, which brings back the status of the backup.
static void report_after_relist(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    if (informer_is_listing(self->node) || k->listing == informer_listings(self->node)) return;
    self->node_dirty |= k->listing != 0;
    k->listing = informer_listings(self->node);
}

static void settle(actor_t *me) {
    report_after_relist(me);
    tell_range(me);
    write_node(me);
}

static void stop(actor_t *me) {
    kubelet_node_t *k = module_state(me, MODULE_NODE);
    blob_unref(&k->lease);
    free(k->range);
    free(k->pods_range);
}

const module_t kubelet_node_module = {.state_size = sizeof(kubelet_node_t),
                                      .start = start,
                                      .stop = stop,
                                      .settle = settle,
                                      .on_timer = on_timer,
                                      .on_up = on_up,
                                      .replies = {{&api__reply__descriptor, on_reply},
                                                  {&api__lease_renewal_reply__descriptor,
                                                   on_renewed},
                                                  {&node__heard__descriptor, on_range_set}},
                                      .on_failure = on_failure};
