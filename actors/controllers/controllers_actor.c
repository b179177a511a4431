#include "actors/controllers/controllers_actor.h"
#include "actors/controllers/controller.h"
#include "actors/controllers/key_object.h"
#include "actors/shared/network/cluster_ranges.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "runtime/actor/timeouts.h"
#include "runtime/base/budget.h"
#include "runtime/base/canary.h"
#include "runtime/base/log.h"
#include "runtime/client/api_outcomes.h"
#include "runtime/client/catch_up.h"
#include "runtime/client/discovery.h"
#include "runtime/client/election.h"
#include "runtime/format/ip.h"
#include "troupe/custom.pb-c.h"
#include "troupe/deleted.pb-c.h"
#include "troupe/steps.pb-c.h"
#include "troupe/store.pb-c.h"
#include "troupe/webhook.pb-c.h"

enum {
    TAG_ELECTION = 1,
    TAG_WRITE,
    TAG_EVENT,
    TAG_CATCH_UP,
    TAG_QUEUES, // timer: a waiting key is due
    TAG_AGES,
    TAG_KINDS,
    TAG_INFORMERS = 100,   // + position
    SYNCS_PER_SETTLE = 64, // a round stays below its 5 ms
    STEPS_PER_SETTLE = 1000 * 1000, // budget.h; the end of a round also frees its arena
    STEPS_PER_REST_MS = 100 * 1000, // a costly key waits for about as long as its sync has taken
    AGES_RETRY_MS = 200,
    STREAM_ROW_SHIFT = 48, // the tag of a controller's stream has its position + 1 in these bits
    STREAM_WINDOW = 8,
};

const controllers_args_t controllers_args_default = {
    .pod_range = "10.244.0.0/16",
    .node_range_bits = CLUSTER_NODE_BITS,
    .node_silent_after_ms = TIMEOUT_UNSET,
    .node_unheard_after_ms = TIMEOUT_UNSET,
    .node_restart_wait_ms = TIMEOUT_UNSET,
    .eviction_rate_milli = 100,
    .eviction_rate_disrupted_milli = 10,
    .eviction_burst = 2,
    .large_zone = 50,
    .unhealthy_zone_percent = 55,
    .pod_gc_finished_max = 12500,
    .concurrent_writes_max = 256,
    .allocate_node_ranges = true,
    .local_path_class = true,
};

#define FIELD(member) offsetof(controllers_args_t, member)
const config_field_t controllers_config[] = {
    {"podRange", CONFIG_STRING, FIELD(pod_range), 0, 0, "addresses of all pods"},
    {"nodeRangeBits", CONFIG_INT, FIELD(node_range_bits), 8, 126,
     "prefix length of a node's part of podRange"},
    {"allocateNodeRanges", CONFIG_BOOL, FIELD(allocate_node_ranges), 0, 0,
     "give each node a part of podRange"},
    {"pkiDir", CONFIG_STRING, FIELD(pki_dir), 0, 0,
     "folder with the cluster's CA, which signs CertificateSigningRequests"},
    {"localPathClass", CONFIG_BOOL, FIELD(local_path_class), 0, 0,
     "create the storage classes \"local-path\", \"local-sized\" and \"replicated\" if they do "
     "not exist"},
    {"nodeSilentAfter", CONFIG_DURATION_MS, FIELD(node_silent_after_ms), 100, 600000,
     "a node that has sent nothing for this long is NotReady; "
     "the cluster's timeouts change the default"},
    {"nodeUnheardAfter", CONFIG_DURATION_MS, FIELD(node_unheard_after_ms), 1000, INT32_MAX,
     "a node that has never reported to an API server is NotReady after this time; "
     "the cluster's timeouts change the default"},
    {"nodeRestartWait", CONFIG_DURATION_MS, FIELD(node_restart_wait_ms), 1, 3600 * 1000,
     "a node on which Troupe was stopped cleanly stays Ready for this long; "
     "the cluster's timeouts change the default"},
    {"evictionsPerThousandSeconds", CONFIG_INT, FIELD(eviction_rate_milli), 1, 1000000,
     "lost nodes of a zone whose pods are replaced, per 1000 s"},
    {"evictionsPerThousandSecondsDisrupted", CONFIG_INT, FIELD(eviction_rate_disrupted_milli), 1,
     1000000, "the same while most nodes of the zone are lost"},
    {"evictionBurst", CONFIG_INT, FIELD(eviction_burst), 1, 20000,
     "lost nodes of a zone whose pods are replaced at once"},
    {"largeZone", CONFIG_INT, FIELD(large_zone), 0, 100000,
     "in smaller zones no pods are replaced while most nodes are lost"},
    {"unhealthyZonePercent", CONFIG_INT, FIELD(unhealthy_zone_percent), 1, 100,
     "percentage of lost nodes that counts as most of a zone"},
    {"finishedPodsMax", CONFIG_INT, FIELD(pod_gc_finished_max), 0, 10000000,
     "finished pods that are kept"},
    {"concurrentWrites", CONFIG_INT, FIELD(concurrent_writes_max), 1, 4096,
     "API writes in progress"},
    {"apiOnly", CONFIG_BOOL, FIELD(api_only), 0, 0,
     "for tests: run only the controllers that Kubernetes has in its API server"},
    {0},
};

// ---- state -------------------------------------------------------------------------------------

enum { CREATING_MAX_BYTES = 4 << 20 }; // objects in creation, and one more

// A key with writes under way.
typedef struct {
    size_t writes;
    bool failed;
    bool has_more; // the sync has left work to the next one
} under_way_t;

// A kind that some controller follows: whole where one declares it, else as metadata alone.
typedef struct {
    const kind_t *kind;
    index_fn indexes[INFORMER_INDEXES_MAX];
    informer_t *informer;
    struct controllers *shell;
} following_t;

struct controller {
    const controller_def_t *def;
    struct controllers *shell;
    workqueue_t queue;
    map_t under_way; // key -> under_way_t: writes whose outcome is not known
    const char *key; // being synced, else NULL
    bool retry;      // asked for during the present sync
    bool has_created; // during the present sync
    bool has_more;    // the present sync has touched its own key
    void *state;
    map_t memories;        // key -> what the controller remembers of it
    following_t **follows; // as def->follows
    size_t follows_len;
};

typedef struct {
    any_changed_fn changed;
    void *arg;
} any_subscriber_t;

typedef struct controllers {
    actor_t *me;
    const controllers_args_t *args;
    election_t election;
    informers_t informers;
    VEC(following_t *) followed;
    VEC(any_subscriber_t) any;
    controller_t *all; // as controller_rows
    size_t all_len;
    size_t turn;   // the controller with which the next settle begins
    imap_t writes; // ask id -> write_t
    size_t reads;  // those of them that wait for a server of metrics
    size_t creating_bytes; // the size of the objects that they create
    api_outcomes_t outcomes;
    recorder_t recorder;
    catch_up_t catch_up; // before the first sync
    uint64_t ages_stream, last_stream;
    discovery_t discovery; // kinds that are added while the cluster runs
} controllers_t;

// ---- what the rows may do ----------------------------------------------------------------------

void *controller_state(controller_t *c) { return c->state; }

void *controller_memory(controller_t *c, const char *key) {
    void *memory = map_get(&c->memories, key);
    if (memory) return memory;
    memory = mem_new(c->def->memory_size);
    map_put(&c->memories, key, memory);
    return memory;
}

void controller_forget(controller_t *c, const char *key) {
    void *memory = map_remove(&c->memories, key);
    if (memory && c->def->forget) c->def->forget(memory);
    free(memory);
}

bool controller_leads(const controller_t *c) { return c->shell->catch_up.is_done; }
bool controller_hears_nodes(const controller_t *c) { return c->shell->ages_stream != 0; }
const controllers_args_t *controller_args(const controller_t *c) { return c->shell->args; }
actor_t *controller_actor(controller_t *c) { return c->shell->me; }
const scheme_t *controller_scheme(const controller_t *c) { return c->shell->discovery.scheme; }
arena_t *controller_arena(controller_t *c) { return actor_arena(c->shell->me); }

informer_t *controller_cache(controller_t *c, size_t what) {
    assert(what < c->follows_len);
    return c->follows[what]->informer;
}

const kind_t *controller_kind(const controller_t *c, size_t what) {
    assert(what < c->follows_len);
    return c->follows[what]->kind;
}

records_t controller_by(controller_t *c, size_t what, index_fn index, const char *key) {
    assert(what < c->follows_len);
    const following_t *followed = c->follows[what];
    size_t at = 0;
    while (at < INFORMER_INDEXES_MAX && followed->indexes[at] != index) at++;
    assert(at < INFORMER_INDEXES_MAX); // else the controller's table lacks it
    return informer_by(followed->informer, at, key);
}

informer_t *controller_informer_of(controller_t *c, const kind_t *kind) {
    const kind_t *stored = kind_stored(kind);
    for (size_t i = 0; i < c->shell->followed.len; i++)
        if (c->shell->followed.at[i]->kind == stored) return c->shell->followed.at[i]->informer;
    // The kind may be from before a change of its definition.
    for (size_t i = 0; kind_is_custom(kind) && i < c->shell->followed.len; i++) {
        const following_t *followed = c->shell->followed.at[i];
        if (streq(followed->kind->plural, kind->plural) &&
            streq(followed->kind->group, kind->group))
            return followed->informer;
    }
    return NULL;
}

void controller_touch(controller_t *c, const char *key) {
    if (c->key && streq(key, c->key)) {
        c->has_more = true;
        return;
    }
    c->queue.now_ms = actor_now_ms(c->shell->me);
    workqueue_add(&c->queue, key);
}

void controller_touch_after(controller_t *c, const char *key, int64_t delay_ms) {
    c->queue.now_ms = actor_now_ms(c->shell->me);
    workqueue_add_after(&c->queue, key, c->queue.now_ms, delay_ms);
}

void controller_rest(controller_t *c, int64_t rest_ms) {
    assert(c->key);
    workqueue_rest_until(&c->queue, c->key, actor_now_ms(c->shell->me) + rest_ms);
}

void controller_touch_record(controller_t *c, const record_t *r) { controller_touch(c, r->key); }

void controller_touch_namespace(controller_t *c, size_t what, const char *ns) {
    const records_t all = controller_by(c, what, index_by_namespace, ns);
    for (size_t i = 0; i < all.len; i++) controller_touch_record(c, all.at[i]);
}

static void touch_own_key(void *arg, const record_t *was, const record_t *is) {
    controller_touch_record(arg, is ? is : was);
}

void controller_touch_each(controller_t *c, size_t what) {
    informer_subscribe(controller_cache(c, what), touch_own_key, c);
}

void controller_retry(controller_t *c) {
    assert(c->key);
    c->retry = true;
}

// Remembers a write that was just asked for.
static write_t *remember(controller_t *c, uint64_t ask_id, const kind_t *k, const char *ns,
                         const char *name, write_verb_t verb) {
    assert(c->key);
    write_t *w = NEW(write_t);
    *w = (write_t){
        .ask_id = ask_id,
        .controller = c,
        .key = str_dup(c->key),
        .kind = k,
        .namespace_ = str_dup(or_empty(ns)),
        .name = str_dup(or_empty(name)),
        .verb = verb,
    };
    imap_put(&c->shell->writes, ask_id, w);
    under_way_t *key = map_get(&c->under_way, c->key);
    if (!key) {
        key = NEW(under_way_t);
        map_put(&c->under_way, c->key, key);
    }
    key->writes++;
    return w;
}

static Api__Resource target(const controller_t *c, const kind_t *k, const char *ns,
                            const char *name, const char *subresource) {
    Api__Resource resource = api_resource(k, ns, name, subresource);
    resource.account = controller_account(c->def, k);
    return resource;
}

void controller_get(controller_t *c, const kind_t *k, const char *ns, const char *name) {
    remember(c, api_get(c->shell->me, k, ns, name, TAG_WRITE), k, ns, name, WRITE_GET);
}

void controller_list(controller_t *c, const kind_t *k, const char *ns, const char *label_selector,
                     const char *field_selector) {
    uint64_t id = api_list(c->shell->me, k, ns, label_selector, field_selector, 0, NULL, TAG_WRITE);
    remember(c, id, k, ns, "", WRITE_LIST);
}

// One small object can ask for 500 pods of 1 MiB. What does not fit is left to the next sync.
void controller_create(controller_t *c, const kind_t *k, const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    if (c->has_created && c->shell->creating_bytes >= CREATING_MAX_BYTES) {
        controller_touch(c, c->key);
        return;
    }
    uint64_t id =
        api_create_at(c->shell->me, target(c, k, meta->namespace_, meta->name, ""), obj, TAG_WRITE);
    write_t *w = remember(c, id, k, meta->namespace_, meta->name, WRITE_CREATE);
    w->bytes = msg_packed_size(obj);
    c->shell->creating_bytes += w->bytes;
    c->has_created = true;
}

void controller_try_create(controller_t *c, const kind_t *k, const ProtobufCMessage *obj) {
    const char *ns = object_meta_read(obj)->namespace_;
    const bytes_t packed = msg_pack(controller_arena(c), obj);
    Api__Resource resource = target(c, k, ns, "", "");
    Api__Create request = API__CREATE__INIT;
    request.resource = &resource;
    request.object = (ProtobufCBinaryData){.len = packed.len, .data = (uint8_t *)packed.at};
    request.dry_run = true;
    uint64_t id = actor_ask(c->shell->me, API_SERVER, &request.base, API_TIMEOUT_MS, TAG_WRITE);
    remember(c, id, k, ns, "", WRITE_TRY);
}

void controller_update(controller_t *c, const kind_t *k, const char *subresource,
                       const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    uint64_t id = api_update_at(
        c->shell->me, target(c, k, meta->namespace_, meta->name, subresource), obj, TAG_WRITE);
    remember(c, id, k, meta->namespace_, meta->name, WRITE_UPDATE);
}

void controller_write_status(controller_t *c, size_t what, const ProtobufCMessage *obj,
                             const ProtobufCMessage *status) {
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(obj->descriptor, "status");
    assert(field && field->descriptor == status->descriptor);
    ProtobufCMessage *changed = msg_new(controller_arena(c), obj->descriptor);
    memcpy(changed, obj, obj->descriptor->sizeof_message);
    memcpy((char *)changed + field->offset, &status, sizeof status);
    controller_update(c, controller_kind(c, what), "status", changed);
}

void controller_patch(controller_t *c, const kind_t *k, const char *ns, const char *name,
                      const char *subresource, const char *json, int64_t expected_revision) {
    uint64_t id = api_patch_at(c->shell->me, target(c, k, ns, name, subresource),
                               API__PATCH__TYPE__MERGE, json, expected_revision, TAG_WRITE);
    remember(c, id, k, ns, name, WRITE_PATCH);
}

void controller_delete(controller_t *c, const kind_t *k, const char *ns, const char *name,
                       const api_delete_options_t *options) {
    uint64_t id = api_delete_at(c->shell->me, target(c, k, ns, name, ""), options, TAG_WRITE);
    remember(c, id, k, ns, name, WRITE_DELETE);
}

void controller_delete_all(controller_t *c, const kind_t *k, const char *ns) {
    Api__Resource resource = target(c, k, ns, NULL, NULL);
    Api__Delete options = {.base.descriptor = &api__delete__descriptor,
                           .propagation = "Background"};
    Api__DeleteCollection all = {
        .base.descriptor = &api__delete_collection__descriptor,
        .resource = &resource,
        .options = &options,
    };
    uint64_t id = actor_ask(c->shell->me, API_SERVER, &all.base, API_TIMEOUT_MS, TAG_WRITE);
    remember(c, id, k, ns, "", WRITE_DELETE_ALL);
}

void controller_read(controller_t *c, const char *ns, const char *name, Webhook__Read read) {
    enum { READ_TIMEOUT_MS = 12 * 1000 }; // longer than the gateway waits
    read.base = (ProtobufCMessage){.descriptor = &webhook__read__descriptor};
    read.version = or_empty(read.version);
    read.share = arena_printf(controller_arena(c), "system:controllers:%s", ns);
    uint64_t id = actor_ask(c->shell->me, "gateway", &read.base, READ_TIMEOUT_MS, TAG_WRITE);
    remember(c, id, &apiservice_kind, ns, name, WRITE_READ);
    c->shell->reads++;
}

void controller_ask_members(controller_t *c, const char *member, const ProtobufCMessage *wish) {
    uint64_t id = actor_ask(c->shell->me, API_SERVER, wish, API_TIMEOUT_MS, TAG_WRITE);
    remember(c, id, &machine_kind, "", member, WRITE_MEMBERS);
}

void controller_ask(controller_t *c, const kind_t *k, const char *name,
                    const ProtobufCMessage *request) {
    uint64_t id = actor_ask(c->shell->me, API_SERVER, request, API_TIMEOUT_MS, TAG_WRITE);
    remember(c, id, k, "", name, WRITE_ASK);
}

uint64_t controller_open(controller_t *c, const ProtobufCMessage *request, uint64_t *ret_id) {
    *ret_id = (uint64_t)(c - c->shell->all + 1) << STREAM_ROW_SHIFT | ++c->shell->last_stream;
    return actor_open(c->shell->me, API_SERVER, request, STREAM_WINDOW, *ret_id);
}

static void on_own_stream(actor_t *me, const message_t *msg, const void *body) {
    controllers_t *self = actor_state(me);
    const size_t row = msg->tag >> STREAM_ROW_SHIFT;
    if (row) self->all[row - 1].def->on_stream(&self->all[row - 1], msg->tag, body);
}

void controller_look(controller_t *c, const write_t *w) {
    assert(!c->key);
    c->key = w->key;
    controller_get(c, w->kind, w->namespace_, w->name);
    c->key = NULL;
}

void controller_delete_target(controller_t *c, const write_t *w) {
    assert(!c->key);
    c->key = w->key;
    controller_delete(c, w->kind, w->namespace_, w->name, &(api_delete_options_t){0});
    c->key = NULL;
}

void controller_event(controller_t *c, const kind_t *k, const ProtobufCMessage *obj,
                      const char *type, const char *reason, const char *fmt, ...) {
    text_t text = {.arena = controller_arena(c)};
    va_list args;
    va_start(args, fmt);
    text_addv(&text, fmt, args);
    va_end(args);
    recorder_event_as(&c->shell->recorder, c->shell->me, c->def->name, k, obj, NULL, type, reason,
                      "%s", text_str(&text));
}

// ---- outcomes ----------------------------------------------------------------------------------

static void write_free(write_t *w) {
    free(w->key);
    free(w->namespace_);
    free(w->name);
    free(w);
}

// The last outcome of a key is known: it may be synced again.
static void finish_key(controller_t *c, const char *key, bool failed, bool has_more) {
    c->queue.now_ms = actor_now_ms(c->shell->me);
    if (failed)
        workqueue_add_limited(&c->queue, key, c->queue.now_ms);
    else
        workqueue_forget(&c->queue, key);
    if (has_more && !failed) workqueue_add(&c->queue, key);
    workqueue_finish(&c->queue, key); // last: it may free the key
}

static void settle_write(write_t *w, const ProtobufCMessage *obj, const api_failure_t *failure) {
    controller_t *c = w->controller;
    under_way_t *key = map_get(&c->under_way, w->key);
    assert(key && key->writes > 0);
    c->shell->creating_bytes -= w->bytes;
    c->shell->reads -= w->verb == WRITE_READ;
    if (failure && w->verb != WRITE_LIST && w->verb != WRITE_READ && w->verb != WRITE_TRY &&
        w->verb != WRITE_ASK)
        key->failed = true;
    if (c->def->outcome) c->def->outcome(c, w, obj, failure);
    if (--key->writes == 0) {
        map_remove(&c->under_way, w->key);
        finish_key(c, w->key, key->failed, key->has_more);
        free(key);
    }
    write_free(w);
}

static write_t *write_of(controllers_t *self, const message_t *msg, const void *body) {
    if (msg->tag != TAG_WRITE) return NULL;
    api_outcomes_count(&self->outcomes, actor_arena(self->me), msg, body);
    return imap_remove(&self->writes, msg->in_reply_to);
}

static void learn(const write_t *w, const Api__Reply *reply, const record_t *r) {
    informer_t *inf = controller_informer_of(w->controller, w->kind);
    if (!inf || w->verb == WRITE_DELETE_ALL || w->verb == WRITE_TRY ||
        CANARY(CONTROLLERS_FORGET_WRITES))
        return;
    bool is_gone = w->verb == WRITE_DELETE && reply->outcome == API__OUTCOME__DELETED;
    if (is_gone)
        informer_learn_deleted(inf, w->namespace_, w->name, reply->revision);
    else if (r && r->object->descriptor == informer_kind(inf)->type)
        informer_learn_record(inf, r);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    controllers_t *self = actor_state(me);
    if (recorder_handle(&self->recorder, me, msg, body)) return;
    write_t *w = write_of(self, msg, body);
    if (!w) return;
    if (w->verb == WRITE_ASK) return settle_write(w, body, NULL);
    record_t *r = NULL;
    if (api_reply_record(actor_arena(me), body, w->kind, &r)) r = NULL;
    learn(w, body, r);
    settle_write(w, r ? r->object : NULL, NULL);
    record_unref(&r);
}

static void on_recorded(actor_t *me, const message_t *msg, const void *body) {
    controllers_t *self = actor_state(me);
    recorder_handle(&self->recorder, me, msg, body);
}

static void on_delete_collection_reply(actor_t *me, const message_t *msg, const void *body) {
    write_t *w = write_of(actor_state(me), msg, body);
    if (!w) return;
    w->deleted = ((const Api__DeleteCollectionReply *)body)->deleted;
    settle_write(w, NULL, NULL);
}

static void on_list_reply(actor_t *me, const message_t *msg, const void *body) {
    write_t *w = write_of(actor_state(me), msg, body);
    if (w) settle_write(w, body, NULL);
}

static void on_member_reply(actor_t *me, const message_t *msg, const void *body) {
    write_t *w = write_of(actor_state(me), msg, body);
    if (w) settle_write(w, body, NULL);
}

static void tell_ages(controllers_t *self, const Api__NodeAges *ages) {
    for (size_t i = 0; i < self->all_len; i++)
        if (self->all[i].def->on_ages) self->all[i].def->on_ages(&self->all[i], ages);
}

static void open_ages(controllers_t *self) {
    Api__WatchNodeAges watch = {
        .base.descriptor = &api__watch_node_ages__descriptor,
        .silent_after_ms = CANARY(NODELIFE_IS_IMPATIENT)
                               ? timeouts_standard.node_silent_ms / 2
                               : timeout_or(self->args->node_silent_after_ms, 0),
    };
    self->ages_stream =
        actor_open(self->me, API_SERVER, &watch.base, STREAM_WINDOW_DEFAULT, TAG_AGES);
    tell_ages(self, NULL);
}

static void on_lost_ages(controllers_t *self) {
    self->ages_stream = 0;
    tell_ages(self, NULL);
    actor_timer(self->me, TAG_AGES, AGES_RETRY_MS);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    controllers_t *self = actor_state(me);
    if (msg->tag >> STREAM_ROW_SHIFT) return on_own_stream(me, msg, body);
    if (informers_handle(&self->informers, me, msg, body)) return;
    if (election_handle(&self->election, me, msg, body)) return;
    if (recorder_handle(&self->recorder, me, msg, body)) return;
    if (catch_up_handle(&self->catch_up, me, msg, body)) return;
    if (discovery_handle(&self->discovery, me, msg, body)) return;
    if (msg->tag == TAG_AGES) {
        on_lost_ages(self);
        return;
    }
    write_t *w = write_of(self, msg, body);
    if (!w) return;
    api_failure_t failure = api_failure(actor_arena(me), body);
    log_debug(actor_address(me), "%s %s: %s %s/%s: %s", w->controller->def->name, w->key,
              w->kind->name, w->namespace_, w->name, failure.why);
    if (failure.err == ERR_DEPOSED) actor_exit(me, "deposed");
    settle_write(w, NULL, &failure);
}

static void on_watch_events(actor_t *me, const message_t *msg, const void *body) {
    controllers_t *self = actor_state(me);
    informers_handle(&self->informers, me, msg, body);
}

static void on_stream_end(actor_t *me, const message_t *msg, const void *body) {
    controllers_t *self = actor_state(me);
    if (msg->tag >> STREAM_ROW_SHIFT) return on_own_stream(me, msg, body);
    if (informers_handle(&self->informers, me, msg, body)) return;
    if (msg->tag == TAG_AGES) on_lost_ages(self);
}

static void on_ages(actor_t *me, const message_t *msg, const void *body) {
    tell_ages(actor_state(me), body);
}

static void on_pause(actor_t *me, const message_t *msg, const void *body) {
    controllers_t *self = actor_state(me);
    for (size_t i = 0; i < self->all_len; i++)
        if (self->all[i].def->on_pause) self->all[i].def->on_pause(&self->all[i], body);
}

static void on_elect_reply(actor_t *me, const message_t *msg, const void *body) {
    controllers_t *self = actor_state(me);
    bool led = self->election.leads;
    election_handle(&self->election, me, msg, body);
    if (led || !self->election.leads) return;
    self->catch_up.bears_refusals = true;
    catch_up_start(&self->catch_up, me, &self->informers, self->election.revision, TAG_CATCH_UP);
    open_ages(self);
}

static void on_current_revision(actor_t *me, const message_t *msg, const void *body) {
    controllers_t *self = actor_state(me);
    catch_up_handle(&self->catch_up, me, msg, body);
}

static void on_timer(actor_t *me, uint64_t tag) {
    controllers_t *self = actor_state(me);
    bool is_known =
        informers_timer(&self->informers, me, tag) || election_timer(&self->election, me, tag) ||
        catch_up_timer(&self->catch_up, me, tag) || recorder_timer(&self->recorder, me, tag) ||
        discovery_timer(&self->discovery, me, tag);
    if (!is_known && tag == TAG_AGES) open_ages(self);
    // TAG_QUEUES needs nothing: settle looks at what is due.
}

// ---- settle: sync what is due ------------------------------------------------------------------

static void sync_key(controller_t *c, const char *key) {
    c->key = key;
    c->retry = c->has_created = c->has_more = false;
    int64_t steps = budget_left.steps;
    SUSPECT_MARK(key_object_suspect(c, c->def, key));
    if (!suspect_leave_out(suspect_mark.suspect))
        c->def->sync(c, key);
    else if (c->def->close)
        c->def->close(c, key);
    steps -= budget_left.steps;
    if (steps > STEPS_PER_SETTLE) controller_rest(c, steps / STEPS_PER_REST_MS);
    c->key = NULL;
    under_way_t *under_way = map_get(&c->under_way, key);
    if (!under_way) return finish_key(c, key, c->retry, c->has_more);
    under_way->failed |= c->retry;
    under_way->has_more = c->has_more;
}

// A kind that is refused (an API server of another version) stops those who need it, not the rest.
static bool has_its_caches(const controller_t *c) {
    for (size_t i = 0; i < c->follows_len; i++)
        if (!informer_is_synced(c->follows[i]->informer)) return false;
    return true;
}

static void settle(actor_t *me) {
    controllers_t *self = actor_state(me);
    if (!self->election.leads || !catch_up_is_done(&self->catch_up)) return;
    int64_t now_ms = actor_now_ms(me), next_ms = INT64_MAX;
    size_t budget = SYNCS_PER_SETTLE;
    size_t writes_max = (size_t)self->args->concurrent_writes_max;
    int64_t steps_end = budget_left.steps - STEPS_PER_SETTLE;
    size_t first = self->turn;
    self->turn = 0;
    // One key of each in turn, so that a busy controller does not starve the others.
    for (bool any = true; any && budget;) {
        any = false;
        for (size_t k = 0; k < self->all_len && budget; k++) {
            size_t i = (first + k) % self->all_len;
            bool is_full = imap_len(&self->writes) - self->reads >= writes_max ||
                           self->creating_bytes >= CREATING_MAX_BYTES;
            if (is_full || budget_left.steps < steps_end) {
                self->turn = i;
                if (!is_full) actor_settle_again(me); // else the next outcome settles again
                return;
            }
            if (!has_its_caches(&self->all[i])) continue;
            const char *key = workqueue_next(&self->all[i].queue, now_ms);
            if (!key) continue;
            sync_key(&self->all[i], key);
            any = true;
            budget--;
        }
    }
    for (size_t i = 0; i < self->all_len; i++) {
        if (!has_its_caches(&self->all[i])) continue; // told when it has
        int64_t deadline_ms = workqueue_deadline_ms(&self->all[i].queue);
        if (deadline_ms < next_ms) next_ms = deadline_ms;
    }
    if (next_ms <= now_ms)
        actor_settle_again(me);
    else if (next_ms < INT64_MAX)
        actor_timer(me, TAG_QUEUES, next_ms - now_ms);
}

// ---- life --------------------------------------------------------------------------------------

// Controllers that care for every kind need owners, finalizers and names, not contents.
static ProtobufCMessage *metadata_alone(arena_t *arena, const ProtobufCMessage *obj) {
    ProtobufCMessage *slim = msg_new(arena, obj->descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, slim);
    *meta = *object_meta_read(obj);
    meta->n_managedfields = 0;
    meta->managedfields = NULL;
    return slim;
}

// The controller of the Gateway API reads the contents of its kinds, which may be missing.
static ProtobufCMessage *with_content(arena_t *arena, const ProtobufCMessage *obj) {
    Custom__Object *slim = (Custom__Object *)metadata_alone(arena, obj);
    slim->content = ((const Custom__Object *)obj)->content;
    return &slim->base;
}

static void on_any_change(void *arg, const record_t *was, const record_t *is) {
    const following_t *followed = arg;
    controllers_t *self = followed->shell;
    // Its objects may be owned, counted, or in a namespace that goes at once.
    if (followed->kind == &customresourcedefinition_kind)
        discovery_refresh(&self->discovery, self->me);
    for (size_t i = 0; i < self->any.len; i++)
        self->any.at[i].changed(self->any.at[i].arg, followed->kind, was, is);
}

static following_t *following_of(const controllers_t *self, const kind_t *kind) {
    for (size_t i = 0; i < self->followed.len; i++)
        if (self->followed.at[i]->kind == kind) return self->followed.at[i];
    return NULL;
}

static following_t *follow(controllers_t *self, const kind_t *kind) {
    following_t *followed = NEW(following_t);
    *followed = (following_t){.kind = kind, .shell = self};
    vec_push(&self->followed, followed);
    return followed;
}

static void open_cache(controllers_t *self, size_t at,
                       ProtobufCMessage *(*slim)(arena_t *, const ProtobufCMessage *)) {
    following_t *followed = self->followed.at[at];
    informer_spec_t spec = {
        .kind = followed->kind,
        .tag = TAG_INFORMERS + at,
        .slim = slim,
        .shared = !slim, // metadata alone is nobody else's wish
    };
    memcpy(spec.indexes, followed->indexes, sizeof spec.indexes);
    followed->informer = informers_add(&self->informers, &spec);
}

static void add_index(following_t *followed, index_fn index) {
    size_t at = 0;
    while (at < INFORMER_INDEXES_MAX && followed->indexes[at] && followed->indexes[at] != index)
        at++;
    assert(at < INFORMER_INDEXES_MAX);
    followed->indexes[at] = index;
}

// Notes what a controller declares; the caches are opened once all have.
static void add_follows(controllers_t *self, controller_t *c) {
    while (c->def->follows && c->def->follows[c->follows_len].kind) c->follows_len++;
    c->follows = mem_new((c->follows_len + 1) * sizeof(following_t *));
    for (size_t i = 0; i < c->follows_len; i++) {
        const follow_t *row = &c->def->follows[i];
        const kind_t *kind = kind_find(row->group, row->version, row->kind);
        assert(kind);
        following_t *followed = following_of(self, kind);
        if (!followed) followed = follow(self, kind);
        for (size_t k = 0; k < INFORMER_INDEXES_MAX && row->indexes[k]; k++)
            add_index(followed, row->indexes[k]);
        c->follows[i] = followed;
    }
}

bool kind_has_verb(const kind_t *k, const char *verb) {
    size_t len = strlen(verb);
    for (const char *at = k->verbs; at && (at = strstr(at, verb)); at += len)
        if ((at == k->verbs || at[-1] == ' ') && (at[len] == ' ' || !at[len])) return true;
    return false;
}

static void follow_others(controllers_t *self) {
    const kind_t *kind;
    for (size_t i = 0; (kind = scheme_at(self->discovery.scheme, i)); i++) {
        bool skip = kind->stored_as || !kind_has_verb(kind, "watch") ||
                    streq(kind->name, "Event") || following_of(self, kind);
        if (skip) continue;
        follow(self, kind);
        open_cache(self, self->followed.len - 1,
                   gateway_api_reads(kind->group, kind->plural) ? with_content : metadata_alone);
    }
}

void controller_follow_all(controller_t *c, any_changed_fn changed, void *arg) {
    controllers_t *self = c->shell;
    vec_push(&self->any, ((any_subscriber_t){changed, arg}));
    if (self->any.len > 1) return;
    follow_others(self);
    for (size_t i = 0; i < self->followed.len; i++)
        informer_subscribe_to_all(self->followed.at[i]->informer, on_any_change,
                                  self->followed.at[i]);
}

// The cache keeps its objects: an owner must not seem to have lost its dependents. Subscribers get
// each one again, with the new kind.
static void follow_changed_kind(controllers_t *self, following_t *followed) {
    const kind_t *was = followed->kind;
    if (!kind_is_custom(was)) return;
    const kind_t *served = scheme_by_plural(self->discovery.scheme, was->group, "", was->plural);
    if (!served || kind_stored(served) == was || following_of(self, kind_stored(served))) return;
    followed->kind = kind_stored(served);
    informer_change_kind(followed->informer, self->me, followed->kind);
    const records_t all = informer_all(followed->informer);
    for (size_t i = 0; i < all.len; i++) on_any_change(followed, all.at[i], all.at[i]);
}

static void on_kinds(actor_t *me, const message_t *msg, const void *body) {
    controllers_t *self = actor_state(me);
    if (msg->tag == TAG_WRITE) return on_list_reply(me, msg, body);
    const size_t changes = self->discovery.former.len;
    discovery_handle(&self->discovery, me, msg, body);
    if (!self->discovery.has_new_kinds || !self->any.len) return;
    for (size_t i = 0; self->discovery.former.len > changes && i < self->followed.len; i++)
        follow_changed_kind(self, self->followed.at[i]);
    size_t first = self->followed.len;
    follow_others(self);
    for (size_t i = first; i < self->followed.len; i++) {
        informer_subscribe_to_all(self->followed.at[i]->informer, on_any_change,
                                  self->followed.at[i]);
        informer_start(self->followed.at[i]->informer, me);
    }
    for (size_t i = 0; i < self->all_len; i++)
        if (self->all[i].def->on_kinds) self->all[i].def->on_kinds(&self->all[i]);
}

// The queues of a standby only fill.
static void collect_metrics(actor_t *me, metrics_sink_t *sink) {
    const controllers_t *self = actor_state(me);
    metrics_add_gauge(sink, "leader_election_master_status", "name=\"kube-controller-manager\"",
                      self->election.leads);
    api_outcomes_collect(&self->outcomes, sink);
    for (size_t i = 0; self->election.leads && i < self->all_len; i++) {
        const char *name = self->all[i].def->name;
        size_t same = 0; // two rows may write events under one name
        for (size_t k = 0; k < i; k++) same += streq(self->all[k].def->name, name);
        if (same) name = arena_printf(sink->arena, "%s-%zu", name, same + 1);
        workqueue_collect(&self->all[i].queue, name, sink);
    }
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    controllers_t *self = actor_state(me);
    self->me = me;
    self->args = args ? args : &controllers_args_default;
    cidr_t range;
    const char *pod_range = or_empty(self->args->pod_range);
    if (!cidr_parse(pod_range, &range))
        return why_set(why, ERR_MALFORMED, "podRange: \"%s\" is no address range", pod_range);
    if (!cluster_node_bits(range, self->args->node_range_bits))
        return why_set(why, ERR_INVALID, "nodeRangeBits: %lld does not cut %s into node ranges",
                       (long long)self->args->node_range_bits, self->args->pod_range);
    recorder_init(&self->recorder, "controllers", NULL, TAG_EVENT);
    discovery_start(&self->discovery, me, TAG_KINDS);
    const controller_def_t *const *rows =
        self->args->api_only ? controller_api_rows : controller_rows;
    size_t rows_len = 0;
    while (rows[rows_len]) rows_len++;
    self->all = mem_new(rows_len * sizeof *self->all);
    for (; self->all_len < rows_len; self->all_len++) {
        controller_t *c = &self->all[self->all_len];
        *c = (controller_t){.def = rows[self->all_len], .shell = self};
        add_follows(self, c);
    }
    for (size_t i = 0; i < self->followed.len; i++) open_cache(self, i, NULL);
    for (size_t i = 0; i < self->all_len; i++) {
        controller_t *c = &self->all[i];
        c->state = c->def->state_size ? mem_new(c->def->state_size) : NULL;
        workqueue_init(&c->queue, 0, 0);
        c->queue.rest_ms = c->def->rest_ms;
        c->def->start(c);
    }
    informers_start(&self->informers, me);
    election_start(&self->election, me, "controllers", TAG_ELECTION);
    metrics_set_collector(me, collect_metrics);
    return ERR_OK;
}

static void stop(actor_t *me) {
    controllers_t *self = actor_state(me);
    size_t at = 0;
    uint64_t id;
    void *value;
    while (imap_next(&self->writes, &at, &id, &value)) write_free(value);
    imap_done(&self->writes);
    for (size_t i = 0; i < self->all_len; i++) {
        controller_t *c = &self->all[i];
        if (c->def->stop) c->def->stop(c);
        const char *key;
        at = 0;
        while (map_next(&c->memories, &at, &key, &value)) controller_forget(c, key);
        map_done(&c->memories);
        at = 0;
        while (map_next(&c->under_way, &at, &key, &value)) free(value);
        map_done(&c->under_way);
        workqueue_done_all(&c->queue);
        free(c->state);
        free(c->follows);
    }
    free(self->all);
    informers_done(&self->informers);
    for (size_t i = 0; i < self->followed.len; i++) free(self->followed.at[i]);
    vec_done(&self->followed);
    vec_done(&self->any);
    vec_done(&self->outcomes);
    recorder_done(&self->recorder);
    discovery_done(&self->discovery);
}

static const handler_t handlers[] = {
    {&api__watch_events__descriptor, on_watch_events, "apiserver informers"},
    {&actor__stream_end__descriptor, on_stream_end, NULL},
    {&api__reply__descriptor, on_reply, "apiserver"},
    {&api__kinds__descriptor, on_kinds, "apiserver"},
    {&api__recorded__descriptor, on_recorded, "apiserver"},
    {&api__delete_collection_reply__descriptor, on_delete_collection_reply, "apiserver"},
    {&api__list_reply__descriptor, on_list_reply, "apiserver"},
    {&deleted__deleted_reply__descriptor, on_list_reply, "apiserver"},
    {&webhook__answer__descriptor, on_list_reply, "gateway"},
    {&store__member_reply__descriptor, on_member_reply, "apiserver"},
    {&api__elect_reply__descriptor, on_elect_reply, "apiserver"},
    {&api__current_revision_reply__descriptor, on_current_revision, "apiserver"},
    {&api__node_ages__descriptor, on_ages, "apiserver"},
    {&pauses__pause__descriptor, on_pause, "apiserver"},
    {&steps__report__descriptor, on_own_stream, "apiserver"},
    {&api__exec_output__descriptor, on_own_stream, "apiserver"},
    {&actor__stream_credit__descriptor, on_own_stream, NULL},
    {&actor__failure__descriptor, on_failure, NULL},
    {0},
};

const actor_def_t controllers_actor = {
    .role = "controllers",
    .state_size = sizeof(controllers_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .stop = stop,
};
