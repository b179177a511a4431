// kubelet_replicas - performs replica_plan for each replicated volume with a copy on this node.
//
//     a verdict or a device changes ─► READ ─► replica_plan ─┬─► a write of the verdict
//                                                            └─► an Order for host/NODE ─► Facts
//
// Without such a volume it has no timer, no socket and no thread. It only keeps the Node's label.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/replicas/drbd_netlink.h"
#include "actors/kubelet/replicas/drbd_status.h"
#include "actors/kubelet/replicas/replica_files.h"
#include "actors/kubelet/replicas/replica_plan.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/backoff.h"
#include "runtime/base/log.h"
#include "runtime/format/json_writer.h"
#include "runtime/linux/netlink_watch.h"
#include <sys/epoll.h>
#include <unistd.h>

enum {
    MIB = 1 << 20,
    MS_PER_S = 1000,
    SIZE_MIN_MIB = 16,
    POLL_MS = 30 * 1000,  // for files, and for the rules
    STALL_MS = 25 * 1000, // less than POLL_MS, so two polls are enough
    BLIND_POLL_MS = 500,  // if the kernel sends no notices
    STEP_TIMEOUT_MS = 35 * 60 * 1000,
    PROGRESS_STEPS = 50, // a sync is read so often
};
static const backoff_t REST = {.first_ms = 250, .max_ms = 8000};

// The id of a tag is a replica's number times TAGS, and one of these. The module has number 0.
enum {
    TAG_DEVICE,
    TAG_FILES,
    TAG_WRITE,
    TAG_SECRET,
    TAG_REST,
    TAG_LIST,
    TAG_LABEL,
    TAG_POLL,
    TAGS
};

typedef struct {
    uint64_t number;
    char *name, *secret; // the secret may be NULL
    replica_memory_t memory;
    replica_step_t last_step;      // other than READ
    blob_t *facts;                 // NULL: not read yet
    int64_t files_bytes;           // the size that the running step was given
    int64_t rest_ms;               // the last back-off
    int64_t progress, progress_ms; // the last drbd_status_progress, and when it last changed
    bool is_comparing;             // by the facts
    bool is_stalled, is_dirty, needs_read, renews_rules, is_fetching, is_resting;
} replica_t;

typedef struct {
    VEC(replica_t *) all;
    uint64_t last_number;
    char *offer;   // NULL: not known yet
    char *address; // as the plans have seen it
    int fd;        // the socket from drbd_netlink_watch; valid with `has_fd`
    bool has_fd, is_polling, is_labelling, is_leaving;
    bool is_listed; // the copies on the disk have been asked for
} kubelet_replicas_t;

static uint64_t tag_of(const replica_t *r, uint64_t what) {
    return module_tag(MODULE_REPLICAS, (r ? r->number : 0) * TAGS + what);
}

static replica_t *replica_of(actor_t *me, uint64_t tag) {
    const kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    for (size_t i = 0; i < k->all.len; i++)
        if (k->all.at[i]->number == tag_id(tag) / TAGS) return k->all.at[i];
    return NULL;
}

static const Replicas__Facts *facts_of(actor_t *me, const replica_t *r) {
    return r->facts
               ? msg_unpack_own(actor_arena(me), &replicas__facts__descriptor, blob_bytes(r->facts))
               : NULL;
}

// ---- which volumes ------------------------------------------------------------------------------
static replica_t *find_replica(actor_t *me, const char *name, bool adds) {
    kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    for (size_t i = 0; i < k->all.len; i++)
        if (streq(k->all.at[i]->name, name)) return k->all.at[i];
    if (!adds) return NULL;
    replica_t *r = NEW(replica_t);
    *r = (replica_t){.number = ++k->last_number, .name = str_dup(name), .needs_read = true};
    vec_push(&k->all, r);
    return r;
}

static void replica_destroy(replica_t **r) {
    free((*r)->name);
    free((*r)->secret);
    blob_unref(&(*r)->facts);
    free(x_steal(r));
}

static void list_copies(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    ((kubelet_replicas_t *)module_state(me, MODULE_REPLICAS))->is_listed = true;
    actor_ask(me, self->host_address, msg_new(actor_arena(me), &replicas__list_copies__descriptor),
              KUBELET_VOLUME_TIMEOUT_MS, tag_of(NULL, TAG_LIST));
}

static void on_names(actor_t *me, const message_t *msg, const void *body) {
    const Replicas__Names *all = body;
    for (size_t i = 0; i < all->n_names; i++) (void)find_replica(me, all->names[i], true);
}

static void on_volume(void *arg, const record_t *was, const record_t *is) {
    const kubelet_replicas_t *k = module_state(arg, MODULE_REPLICAS);
    const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, is ? is : was);
    verdict_t verdict;
    if (!volume_is_replicated(volume)) return;
    if (!k->is_listed) list_copies(arg);
    const bool is_named = is && verdict_of(actor_arena(arg), volume, &verdict) &&
                          verdict_copy_on(&verdict, actor_name(arg));
    replica_t *r = find_replica(arg, volume->metadata->name, is_named);
    if (!r) return;
    r->is_dirty = true;
    r->needs_read |= is && (!was || !streq(was->uid, is->uid)); // the record counts for one UID
}

bool kubelet_has_replica_devices(actor_t *me) {
    const kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    for (size_t i = 0; i < k->all.len; i++) {
        const Replicas__Facts *facts = facts_of(me, k->all.at[i]);
        if (!facts || facts->setup || k->all.at[i]->memory.is_writing) return true;
    }
    return false;
}

void kubelet_read_replicas_again(actor_t *me) {
    const kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    for (size_t i = 0; i < k->all.len; i++) k->all.at[i]->needs_read = true;
}

// ---- a plan -------------------------------------------------------------------------------------
static void send_order(actor_t *me, replica_t *r, const record_t *volume, replica_plan_t *plan,
                       int64_t epoch) {
    const kubelet_t *self = actor_state(me);
    Replicas__Order order = REPLICAS__ORDER__INIT;
    order.step = plan->step;
    order.name = r->name;
    order.epoch = epoch;
    order.is_current = plan->is_current;
    order.may_lack_writes = plan->may_lack_writes;
    if (volume)
        order.volume =
            local_volume_describe(RECORD_AS(Core__PersistentVolume, volume), actor_arena(me));
    if (plan->record.id) order.record = &plan->record;
    if (plan->step == REPLICA_STEP(CONNECT)) {
        order.link = &plan->link;
        order.secret = r->secret;
    }
    const bool touches_files = replica_step_touches_files(plan->step);
    if (touches_files) r->files_bytes = plan->record.bytes;
    order.renews_rules = r->renews_rules;
    r->renews_rules &= plan->step != REPLICA_STEP(READ);
    const bool is_repeated = plan->step == r->last_step;
    if (plan->step != REPLICA_STEP(READ)) r->last_step = plan->step;
    if (plan->step != REPLICA_STEP(READ) && plan->step != r->memory.failed_step && !is_repeated)
        log_info(actor_address(me), "volume %s: %s", r->name,
                 protobuf_c_enum_descriptor_get_value(&replicas__order__step__descriptor,
                                                      (int)plan->step)
                     ->name);
    r->needs_read &= touches_files;
    actor_ask(me, self->host_address, &order.base, STEP_TIMEOUT_MS,
              tag_of(r, touches_files ? TAG_FILES : TAG_DEVICE));
}

// Comparisons run one at a time, since they read the same disk.
static bool is_comparing_another(actor_t *me, const replica_t *r) {
    const kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    for (size_t i = 0; i < k->all.len; i++) {
        const replica_t *other = k->all.at[i];
        if (other != r &&
            (other->is_comparing || other->memory.device_step == REPLICA_STEP(COMPARE)))
            return true;
    }
    return false;
}

static replica_view_t view_of(actor_t *me, const replica_t *r, const record_t *record) {
    const kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    const informer_t *volumes = kubelet_volumes(me);
    replica_view_t view = {.node = actor_name(me),
                           .facts = facts_of(me, r),
                           .memory = &r->memory,
                           .revision = informer_revision(volumes),
                           .has_secret = r->secret,
                           .is_gone = !record && informer_is_synced(volumes) &&
                                      !informer_is_listing(volumes),
                           .is_leaving = k->is_leaving,
                           .is_stalled = r->is_stalled,
                           .is_busy = is_comparing_another(me, r),
                           .now_wall_s = actor_wall_ms(me) / MS_PER_S};
    view.address = kubelet_private_address(me, &view.is_tunnelled);
    verdict_t *verdict = ARENA_NEW(actor_arena(me), verdict_t);
    const Core__PersistentVolume *volume =
        record ? RECORD_AS(Core__PersistentVolume, record) : NULL;
    if (!volume || !verdict_of(actor_arena(me), volume, verdict)) return view;
    const int64_t bytes = quantity_value(volume_size(volume));
    const int64_t mib = bytes / MIB + (bytes % MIB != 0);
    view.verdict = verdict;
    view.volume_uid = record->uid;
    view.bytes = (mib < SIZE_MIN_MIB ? SIZE_MIN_MIB : mib < INT32_MAX ? mib : INT32_MAX) * MIB;
    view.is_ending = volume_is_ending(volume);
    view.keeps_data = !streq(or_empty(volume->spec->persistentvolumereclaimpolicy), "Delete");
    return view;
}

static void fetch_secret(actor_t *me, replica_t *r) {
    r->is_fetching = true;
    api_get(me, &secret_kind, VERDICT_SECRET_NAMESPACE,
            arena_printf(actor_arena(me), VERDICT_SECRET_PREFIX "%s", r->name),
            tag_of(r, TAG_SECRET));
}

// Returns false if this node has nothing more to do with the volume.
static bool run_replica(actor_t *me, replica_t *r) {
    if (r->memory.device_step ? !r->is_stalled
                              : r->is_resting && r->memory.resting & 1U << REPLICA_STEP(READ))
        return true;
    const record_t *record = informer_get(kubelet_volumes(me), "", r->name);
    if (record && !volume_is_replicated(RECORD_AS(Core__PersistentVolume, record))) record = NULL;
    if (r->needs_read && !r->memory.device_step) {
        r->memory.device_step = REPLICA_STEP(READ); // it does not use up a grant
        send_order(me, r, record, &(replica_plan_t){.step = REPLICA_STEP(READ)}, 0);
        return true;
    }
    if (!r->is_dirty) return true;
    r->is_dirty = false;
    const replica_view_t view = view_of(me, r, record);
    const bool is_named = view.verdict && verdict_copy_on(view.verdict, view.node);
    if (is_named && !r->secret && !r->is_fetching) fetch_secret(me, r);
    replica_plan_t plan = replica_plan(&view);
    replica_memory_begin(&r->memory, &plan);
    if (plan.step) send_order(me, r, record, &plan, view.verdict ? view.verdict->epoch : 0);
    if (plan.writes) {
        assert(record); // the verdict is from it
        api_patch(me, &persistentvolume_kind, NULL, r->name, NULL, API__PATCH__TYPE__MERGE,
                  verdict_patch(actor_arena(me), &plan.next), record->revision,
                  tag_of(r, TAG_WRITE));
    }
    if (!plan.step && !plan.writes && !r->memory.resting && !r->memory.connects) r->rest_ms = 0;
    const bool is_done = view.is_gone || (view.verdict && !is_named && !view.facts->record);
    return !is_done || plan.step || view.facts->setup || r->memory.files_step ||
           r->memory.device_step || r->memory.is_writing;
}

// ---- changes of the devices ---------------------------------------------------------------------
static bool has_changed(arena_t *arena, const Replicas__Facts *facts, const char *status) {
    Replicas__Device *now = drbd_status_of(arena, status, facts->setup->minor);
    if (!now || !facts->device) return now != facts->device;
    const int64_t moved = now->behind_bytes - facts->device->behind_bytes;
    if (now->connection != REPLICA_CONNECTION(CONNECTED) &&
        llabs(moved) < facts->device_bytes / PROGRESS_STEPS)
        now->behind_bytes = facts->device->behind_bytes;
    now->read_bytes = facts->device->read_bytes;
    return !msg_equal(&now->base, &facts->device->base);
}

// The facts of a step in progress may be from before the change.
static void read_changed(actor_t *me) {
    const kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    const char *status;
    const bool is_unknown = drbd_status_read(actor_arena(me), &status, NULL);
    for (size_t i = 0; i < k->all.len; i++) {
        replica_t *r = k->all.at[i];
        const Replicas__Facts *facts = facts_of(me, r);
        r->needs_read |= is_unknown || r->memory.device_step ||
                         (facts && facts->setup && has_changed(actor_arena(me), facts, status));
    }
}

// DRBD waits for its own disk without a limit. Its option disk-timeout may crash the kernel.
static void find_stalls(actor_t *me) {
    const kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    const char *status;
    if (drbd_status_read(actor_arena(me), &status, NULL)) return;
    for (size_t i = 0; i < k->all.len; i++) {
        replica_t *r = k->all.at[i];
        const Replicas__Facts *facts = facts_of(me, r);
        int64_t progress = facts && facts->setup
                               ? drbd_status_progress(actor_arena(me), status, facts->setup->minor)
                               : -1;
        if (progress >= 0) progress += drbd_status_write_ms(facts->setup->minor);
        // Held writes begin no stall, and end none.
        const bool is_held =
            facts && facts->device && facts->device->is_suspended && !r->is_stalled;
        if (progress != r->progress || !r->progress_ms || is_held)
            r->progress_ms = actor_now_ms(me);
        r->progress = progress;
        r->is_stalled = progress >= 0 && actor_now_ms(me) - r->progress_ms >= STALL_MS;
        r->is_dirty |= r->is_stalled;
    }
}

static void on_fd(actor_t *me, int fd, uint32_t epoll_events) {
    const kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    if (!k->has_fd || fd != k->fd) return;
    (void)netlink_watch_read(fd);
    read_changed(me);
}

static void close_watch(actor_t *me) {
    kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    if (!k->has_fd) return;
    actor_unwatch_fd(me, k->fd);
    close_fdp(&k->fd);
    k->has_fd = false;
}

// The module may be loaded anew while it has no device, which ends the notices.
static void keep_watch(actor_t *me, const Replicas__Facts *facts) {
    kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    if (facts->device && !k->has_fd && (k->fd = drbd_netlink_watch()) >= 0) {
        k->has_fd = true;
        actor_watch_fd(me, k->fd, EPOLLIN);
        read_changed(me);
    }
    const char *status;
    if (!facts->device && !drbd_status_read(actor_arena(me), &status, NULL) &&
        !drbd_status_count(status))
        close_watch(me);
    if (k->is_polling && (k->has_fd || !facts->device)) return;
    k->is_polling = true;
    actor_timer(me, tag_of(NULL, TAG_POLL), facts->device && !k->has_fd ? BLIND_POLL_MS : POLL_MS);
}

// ---- outcomes -----------------------------------------------------------------------------------
// A primary that holds writes must try again soon.
static void rest(actor_t *me, replica_t *r, bool is_urgent) {
    r->is_dirty = true;
    if (!r->memory.resting || (r->is_resting && !is_urgent)) return;
    r->is_resting = true;
    if (!is_urgent) r->rest_ms = backoff_next_ms(REST, r->rest_ms);
    actor_timer(me, tag_of(r, TAG_REST), is_urgent ? REST.first_ms : r->rest_ms);
}

static void end_step(actor_t *me, replica_t *r, bool touches_files, const char *problem) {
    const replica_step_t step = touches_files ? r->memory.files_step : r->memory.device_step;
    if (!is_empty(problem) &&
        (step != r->memory.failed_step || !has_prefix(problem, r->memory.problem)))
        log_warn(actor_address(me), "volume %s: %s", r->name, problem);
    replica_memory_end_step(&r->memory, step, problem, r->files_bytes);
    r->needs_read |= touches_files || problem;
    // The peer may have a newer secret.
    if (step == REPLICA_STEP(CONNECT) && r->memory.connects > 1 && !r->is_fetching)
        fetch_secret(me, r);
    rest(me, r, problem && !*problem);
}

static void on_facts(actor_t *me, const message_t *msg, const void *body) {
    replica_t *r = replica_of(me, msg->tag);
    const bool touches_files = tag_id(msg->tag) % TAGS == TAG_FILES;
    if (!r) return;
    end_step(me, r, touches_files, NULL);
    if (touches_files) return;
    blob_unref(&r->facts);
    r->facts = blob_ref(msg->body);
    const Replicas__Device *device = ((const Replicas__Facts *)body)->device;
    r->is_comparing = device && device->is_comparing;
    replica_memory_read(&r->memory, body);
    keep_watch(me, body);
}

static void keep_secret(actor_t *me, replica_t *r, const Api__Reply *reply) {
    Core__Secret *secret;
    if (!api_reply_object(actor_arena(me), reply, &secret_kind, (void **)&secret))
        for (size_t i = 0; i < secret->n_data; i++) {
            const ProtobufCBinaryData value = secret->data[i]->value;
            if (!streq(or_empty(secret->data[i]->key), VERDICT_SECRET_KEY) || !value.len) continue;
            free(r->secret);
            r->secret = str_dup_n((const char *)value.data, value.len);
        }
    r->is_dirty = true;
    r->is_fetching = !r->secret;
    if (!r->secret) actor_timer(me, tag_of(r, TAG_SECRET), KUBELET_RETRY_MS);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    replica_t *r = replica_of(me, msg->tag);
    const uint64_t what = tag_id(msg->tag) % TAGS;
    if (what == TAG_LABEL) actor_timer(me, msg->tag, KUBELET_RETRY_MS); // for the cache
    if (r && what == TAG_SECRET) keep_secret(me, r, body);
    if (!r || what != TAG_WRITE) return;
    void *volume;
    verdict_t written = {0};
    if (!api_reply_object(actor_arena(me), body, &persistentvolume_kind, &volume) &&
        verdict_of(actor_arena(me), volume, &written))
        informer_learn(kubelet_volumes(me), volume);
    replica_memory_end_write(&r->memory, written.epoch);
    rest(me, r, !written.epoch);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    replica_t *r = replica_of(me, msg->tag);
    const uint64_t what = tag_id(msg->tag) % TAGS;
    const bool is_passing = failure->err == ERR_CONFLICT || failure->err == ERR_OVERLOADED ||
                            failure->err == ERR_UNAVAILABLE;
    if (what == TAG_LIST || what == TAG_LABEL || what == TAG_SECRET) {
        actor_timer(me, msg->tag, KUBELET_RETRY_MS);
    } else if (r && what == TAG_WRITE) {
        log_debug(actor_address(me), "volume %s: %s", r->name, failure->why);
        replica_memory_end_write(&r->memory, 0);
        rest(me, r, true);
    } else if (r) {
        end_step(me, r, what == TAG_FILES, is_passing ? "" : failure->why);
    }
}

// The next poll must not depend on these readings, which wait if the disk hangs.
static void poll_copies(actor_t *me) {
    kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    find_stalls(me);
    for (size_t i = 0; i < k->all.len; i++) {
        replica_memory_poll(&k->all.at[i]->memory);
        k->all.at[i]->needs_read = true;
        k->all.at[i]->renews_rules = k->has_fd;
    }
    k->is_polling = k->all.len > 0;
    if (k->is_polling) actor_timer(me, tag_of(NULL, TAG_POLL), POLL_MS);
}

static void on_timer(actor_t *me, uint64_t id) {
    kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    replica_t *r = replica_of(me, id);
    if (id == TAG_LIST) list_copies(me);
    if (id == TAG_LABEL) k->is_labelling = false;
    if (id == TAG_POLL) poll_copies(me);
    if (!r) return;
    r->is_dirty = true;
    if (id % TAGS == TAG_SECRET) r->is_fetching = false;
    if (id % TAGS != TAG_REST) return;
    r->is_resting = false;
    replica_memory_end_rest(&r->memory);
}

// ---- the module ---------------------------------------------------------------------------------
void kubelet_offer_replicas(actor_t *me, const char *offer) {
    kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    if (!*offer || streq(or_empty(k->offer), offer)) return;
    free(k->offer);
    k->offer = str_dup(offer);
}

static void label_node(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    if (!node || streq(or_empty(object_label(node->object, LABEL_DRBD)), k->offer)) return;
    k->is_labelling = true;
    api_patch(me, kubelet_node_kind(), NULL, node->name, NULL, API__PATCH__TYPE__MERGE,
              json_printf(actor_arena(me), "{'metadata':{'labels':{'" LABEL_DRBD "':'%s'}}}",
                          k->offer),
              0, tag_of(NULL, TAG_LABEL));
}

static void settle(actor_t *me) {
    kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    if (k->offer && !k->is_labelling) label_node(me);
    if (!k->all.len) return;
    bool is_tunnelled;
    const char *address = kubelet_private_address(me, &is_tunnelled);
    const bool is_other =
        !streq(or_empty(k->address), address) || k->is_leaving != kubelet_is_in_last_stage(me);
    if (is_other) {
        free(k->address);
        k->address = str_dup(address);
        k->is_leaving = kubelet_is_in_last_stage(me);
    }
    for (size_t i = k->all.len; i-- > 0;) {
        k->all.at[i]->is_dirty |= is_other;
        if (run_replica(me, k->all.at[i])) continue;
        replica_destroy(&k->all.at[i]);
        vec_remove(&k->all, i);
    }
}

static void start(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    if (self->args.simulated) return;
    informer_subscribe(kubelet_volumes(me), on_volume, me);
    if (!access(arena_printf(actor_arena(me), "%s/" REPLICAS_FOLDER, self->args.run_dir), F_OK))
        list_copies(me);
}

static void stop(actor_t *me) {
    kubelet_replicas_t *k = module_state(me, MODULE_REPLICAS);
    for (size_t i = 0; i < k->all.len; i++) replica_destroy(&k->all.at[i]);
    vec_done(&k->all);
    close_watch(me);
    free(k->offer);
    free(k->address);
}

const module_t kubelet_replicas_module = {.state_size = sizeof(kubelet_replicas_t),
                                          .start = start,
                                          .stop = stop,
                                          .settle = settle,
                                          .on_timer = on_timer,
                                          .on_fd = on_fd,
                                          .replies = {{&replicas__facts__descriptor, on_facts},
                                                      {&replicas__names__descriptor, on_names},
                                                      {&api__reply__descriptor, on_reply}},
                                          .on_failure = on_failure};
