// kubelet_volumes - has host/NODE keep the folders of the built-in provisioners in line with the
// API.
//
//     a volume changes ─► HostSweep (volume_sweep.h) ─┬─► a deleted volume's finalizer goes
//                                                     ├─► a finding names folders without a claim
//                                                     └─► the Node names claims whose data wait
//
// Data go to the trash only if the reclaim policy is Delete. Nothing happens while a claim is
// bound.
//
// A simulated node follows volumes from the first pod on that uses a claim, since most never
// need to. One sweep runs at a time. `troupe volume` asks for one by writing to RUN/volumes.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/format/json_writer.h"
#include <sys/epoll.h>
#include <sys/inotify.h>
#include <unistd.h>

enum {
    AWAITED_MAX = 200,        // claims in the Node's annotation
    NAMED_MAX = 5,            // folders in the finding
    UNCLAIMED_MS = 60 * 1000, // between sweeps while a person may delete such a folder
    AFTER_ERROR_MS = 5 * 1000,
    TRASH_KEPT_PERCENT = 5, // of the disk; a pod that fills it cannot take these
};

enum { TAG_SWEEP, TAG_FINALIZER, TAG_ANNOTATION };

typedef struct {
    informer_t *volumes;              // NULL: no pod has used a claim yet
    VEC(const record_t *) deleted;    // the deleted volumes of the sweep in progress
    char *awaited;                    // the wanted ANNOTATION_AWAITED; NULL: none
    char *unclaimed, *damage, *error; // the last sweep's findings; NULL: none
    int64_t free_bytes, free_inodes;  // for the next sweep
    int fd;                           // inotify; valid with `has_fd`
    bool has_fd, is_dirty, is_sweeping, is_annotating;
    bool is_complete; // `awaited` is known
    bool lacks_list;  // the last sweep did not have the API's volumes
    bool can_give_bytes, can_give_inodes;
    bool asks_bytes, asks_inodes; // the sweep in progress; one that asks for neither covers both
} kubelet_volumes_t;

// ---- which volumes ------------------------------------------------------------------------------
static bool is_here(actor_t *me, const Core__PersistentVolume *volume) {
    const kubelet_t *self = actor_state(me);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    return node && node_is_selected(volume_nodes(volume), RECORD_AS(Core__Node, node));
}

// Returns whether this node must remove the volume's finalizer.
static bool is_deleted(const Core__PersistentVolume *volume) {
    const Meta__ObjectMeta *meta = object_meta_read(&volume->base);
    CLEANUP(arena_done) arena_t arena = {0};
    verdict_t verdict;
    if (!volume_is_ending(volume) || !REPEATED_HAS(meta, finalizers, LOCAL_PATH)) return false;
    // The node of the second copy must see the deletion, and the primary must have stopped.
    if (verdict_of(&arena, volume, &verdict))
        return !*verdict.second.node && verdict.primary.state != COPY_SERVING;
    return volume_nodes(volume);
}

// Returns NULL for a volume that does not concern this node.
static Node__LocalVolume *describe(actor_t *me, const record_t *r) {
    const kubelet_t *self = actor_state(me);
    const kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    arena_t *arena = actor_arena(me);
    const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, r);
    if (!local_volume_folder(&self->args, volume, arena)) return NULL;
    Node__LocalVolume *local = local_volume_describe(volume, arena);
    verdict_t verdict;
    const bool has_verdict = verdict_of(arena, volume, &verdict);
    const bool is_former = has_verdict && streq(or_empty(verdict.former), actor_name(me)) &&
                           local->state == NODE__LOCAL_VOLUME__STATE__BOUND;
    if (is_former || (has_verdict && streq(verdict.second.node, actor_name(me)))) {
        local->is_doubted = verdict.is_doubted && !is_former && !volume_is_ending(volume);
        local->state = NODE__LOCAL_VOLUME__STATE__SECOND;
        return local;
    }
    if (has_verdict ? !streq(verdict.primary.node, actor_name(me)) : !is_here(me, volume)) {
        bool is_bound = local->state == NODE__LOCAL_VOLUME__STATE__BOUND;
        const char *claim = arena_printf(arena, ",%s/%s,", local->namespace_, local->claim);
        local->state = NODE__LOCAL_VOLUME__STATE__ELSEWHERE;
        return is_bound && strstr(or_empty(k->awaited), claim) ? local : NULL;
    }
    // Data that may be outdated must not return by an undelete.
    if (has_verdict && verdict.is_doubted && local->state != NODE__LOCAL_VOLUME__STATE__BOUND)
        local->claim_uid = "";
    if (is_deleted(volume))
        local->state = streq(or_empty(volume->spec->persistentvolumereclaimpolicy), "Delete")
                           ? NODE__LOCAL_VOLUME__STATE__DELETED
                           : NODE__LOCAL_VOLUME__STATE__RELEASED;
    return local;
}

// Returns NULL unless the volume is bound, and has a path that this node may use.
static Node__UserDisk *describe_user_disk(actor_t *me, const record_t *r) {
    const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, r);
    if (!volume->spec || !volume->spec->claimref || !volume->status ||
        !streq(or_empty(volume->status->phase), "Bound"))
        return NULL;
    const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
    if (!source || !(source->local || source->hostpath) ||
        (volume_nodes(volume) && !is_here(me, volume)))
        return NULL;
    const Core__ObjectReference *claim = volume->spec->claimref;
    Node__UserDisk *disk = msg_new(actor_arena(me), &node__user_disk__descriptor);
    disk->path = or_empty(source->local ? source->local->path : source->hostpath->path);
    disk->claim =
        arena_printf(actor_arena(me), "%s/%s", or_empty(claim->namespace_), or_empty(claim->name));
    return disk;
}

static void on_volume(void *arg, const record_t *was, const record_t *is) {
    kubelet_volumes_t *k = module_state(arg, MODULE_VOLUMES);
    ((kubelet_t *)actor_state(arg))->volumes_changed = true;
    k->is_dirty |= describe(arg, is ? is : was) || describe_user_disk(arg, is ? is : was) ||
                   (was && describe(arg, was));
}

static void watch_command(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    const char *folder = arena_printf(actor_arena(me), "%s/" VOLUMES_FOLDER, self->args.run_dir);
    k->fd = fs_make_dirs(folder, 0700, NULL) ? -1 : inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    k->has_fd = k->fd >= 0 && inotify_add_watch(k->fd, folder, IN_CLOSE_WRITE) >= 0;
    if (k->has_fd)
        actor_watch_fd(me, k->fd, EPOLLIN);
    else
        close_fdp(&k->fd); // the next sweep finds the change
}

static void on_fd(actor_t *me, int fd, uint32_t epoll_events) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    if (!k->has_fd || fd != k->fd) return;
    char events[sizeof(struct inotify_event) + NAME_MAX + 1];
    while (read(fd, events, sizeof events) > 0) k->is_dirty = true;
    kubelet_read_replicas_again(me);
}

static void follow(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    if (k->volumes) return;
    k->volumes = informers_add(&self->informers,
                               &(informer_spec_t){.kind = &persistentvolume_kind,
                                                  .tag = kubelet_informer_tag(MODULE_VOLUMES)});
    informer_subscribe(k->volumes, on_volume, me);
    informer_start(k->volumes, me);
    k->is_dirty = k->lacks_list = true;
    k->can_give_bytes = k->can_give_inodes = !self->args.simulated; // until the first sweep
    if (!self->args.simulated) watch_command(me);
}

static void start(actor_t *me) {
    if (!((const kubelet_t *)actor_state(me))->args.simulated) follow(me);
}

void kubelet_volumes_of_pod(actor_t *me, const Core__Pod *pod) {
    kubelet_t *self = actor_state(me);
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++) {
        if (!pod_claim_name(actor_arena(me), pod, pod->spec->volumes[i])) continue;
        follow(me);
        self->volumes_changed = true;
        // A pod that is not ready may be waiting for a folder that is missing.
        const Core__PodCondition *ready = pod_condition(pod, "Ready");
        k->is_dirty |= ready && !streq(or_empty(ready->status), "True");
    }
}

static const Core__Pod *active_pod(const entry_t *e) {
    const Core__Pod *pod = e->record && !e->done ? RECORD_AS(Core__Pod, e->record) : NULL;
    return pod && pod->spec && !pod_has_ended(pod) ? pod : NULL;
}

// A pod that has started comes first. Among the others, that which the node has seen first.
static void add_earlier_claims(actor_t *me, const entry_t *e, map_t *claims) {
    size_t at = 0;
    for (entry_t *other; (other = kubelet_next_entry(actor_state(me), &at));) {
        const Core__Pod *pod = other == e ? NULL : active_pod(other);
        if (!pod || !streq(other->record->namespace_, e->record->namespace_)) continue;
        if (!pod_has_started(pod) && (pod_has_started(active_pod(e)) || other->number > e->number))
            continue;
        for (size_t i = 0; i < pod->spec->n_volumes; i++) {
            const char *claim = pod_claim_name(actor_arena(me), pod, pod->spec->volumes[i]);
            if (claim) map_put(claims, claim, other);
        }
    }
}

const char *kubelet_claims_in_use(actor_t *me, const entry_t *e) {
    const Core__Pod *pod = active_pod(e);
    CLEANUP(map_done) map_t earlier = {.borrows_keys = true};
    text_t names = {.arena = actor_arena(me)};
    for (size_t i = 0, claims = 0; pod && i < pod->spec->n_volumes; i++) {
        const char *claim = pod_claim_name(actor_arena(me), pod, pod->spec->volumes[i]);
        if (claim && !claims++) add_earlier_claims(me, e, &earlier);
        if (claim && map_get(&earlier, claim))
            text_addf(&names, "%s%s/", names.len ? "" : "/", claim);
    }
    return text_str(&names);
}

informer_t *kubelet_volumes(actor_t *me) {
    return ((kubelet_volumes_t *)module_state(me, MODULE_VOLUMES))->volumes;
}

// ---- sweeps -------------------------------------------------------------------------------------
static void drop_finalizer(actor_t *me, const record_t *r) {
    const Meta__ObjectMeta *meta = object_meta_read(r->object);
    text_t json = {.arena = actor_arena(me)};
    json_addf(&json, "{'metadata':{'finalizers':[");
    for (size_t i = 0; i < meta->n_finalizers; i++)
        if (!streq(meta->finalizers[i], LOCAL_PATH)) json_addf(&json, ",'%s'", meta->finalizers[i]);
    text_add(&json, "]}}");
    api_patch(me, &persistentvolume_kind, NULL, r->name, NULL, API__PATCH__TYPE__MERGE,
              text_str(&json), r->revision, module_tag(MODULE_VOLUMES, TAG_FINALIZER));
}

static void forget_deleted(kubelet_volumes_t *k) {
    for (size_t i = 0; i < k->deleted.len; i++) record_unref((record_t **)&k->deleted.at[i]);
    vec_done(&k->deleted);
}

static bool has_list(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    return informer_is_synced(k->volumes) && !informer_is_listing(k->volumes) &&
           informer_get(self->node, NULL, actor_name(me));
}

// Without the API's list a sweep only empties the trash.
// Returns for how long the data disk has lacked bytes or inodes.
static int64_t shortage_ms(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const pressure_signal_t signals[] = {SIGNAL_DISK, SIGNAL_INODES};
    int64_t since_ms = actor_now_ms(me);
    for (size_t i = 0; i < LENGTH_OF(signals); i++) {
        const pressure_level_t *level = &self->pressure.levels[signals[i]];
        if (level->is_low && level->low_since_ms < since_ms) since_ms = level->low_since_ms;
    }
    return actor_now_ms(me) - since_ms;
}

static void sweep(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    records_t all = has_list(me) ? informer_all(k->volumes) : (records_t){0};
    Node__HostSweep request = {.base.descriptor = &node__host_sweep__descriptor,
                               .volumes =
                                   ARENA_ARRAY(actor_arena(me), Node__LocalVolume *, all.len + 1),
                               .user_disks =
                                   ARENA_ARRAY(actor_arena(me), Node__UserDisk *, all.len + 1),
                               .keep_ms = self->args.volume_trash_ms,
                               .free_bytes = k->free_bytes,
                               .free_inodes = k->free_inodes,
                               .kept_percent = TRASH_KEPT_PERCENT,
                               .short_ms = shortage_ms(me),
                               .is_complete = has_list(me),
                               .revision = informer_revision(k->volumes)};
    for (size_t i = 0; i < all.len; i++) {
        Node__LocalVolume *local = describe(me, all.at[i]);
        Node__UserDisk *disk = local ? NULL : describe_user_disk(me, all.at[i]);
        if (disk) request.user_disks[request.n_user_disks++] = disk;
        if (!local) continue;
        request.volumes[request.n_volumes++] = local;
        if (local->state == NODE__LOCAL_VOLUME__STATE__ELSEWHERE ||
            !is_deleted(RECORD_AS(Core__PersistentVolume, all.at[i])))
            continue;
        if (self->args.simulated)
            drop_finalizer(me, all.at[i]);
        else
            vec_push(&k->deleted, record_ref(all.at[i]));
    }
    k->is_dirty = false;
    k->lacks_list = !request.is_complete;
    k->asks_bytes = k->free_bytes || !k->free_inodes;
    k->asks_inodes = k->free_inodes || !k->free_bytes;
    k->free_bytes = k->free_inodes = 0;
    k->is_sweeping = !self->args.simulated;
    if (k->is_sweeping)
        actor_ask(me, self->host_address, &request.base, KUBELET_VOLUME_TIMEOUT_MS,
                  module_tag(MODULE_VOLUMES, TAG_SWEEP));
}

// `text` NULL or "": none. Returns whether it differs from the one before.
static bool replace_text(char **kept, const char *text) {
    if (streq(or_empty(*kept), or_empty(text))) return false;
    free(*kept);
    *kept = is_empty(text) ? NULL : str_dup(text);
    return true;
}

static void keep_unclaimed(actor_t *me, const Node__HostSweepReply *reply) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    text_t awaited = {.arena = actor_arena(me)}, finding = {.arena = actor_arena(me)};
    for (size_t i = 0; i < reply->n_awaited && i < AWAITED_MAX; i++)
        text_addf(&awaited, "%s%s,", i ? "" : ",", reply->awaited[i]);
    for (size_t i = 0; i < reply->n_unclaimed && i < NAMED_MAX; i++)
        text_addf(&finding, "%s%s",
                  i ? ", " : "folders with data have no volume: ", reply->unclaimed[i]);
    if (reply->n_unclaimed > NAMED_MAX)
        text_addf(&finding, " and %zu more", reply->n_unclaimed - NAMED_MAX);
    if (finding.len)
        text_add(&finding,
                 ". On that node, `sudo troupe volume restore NAME` gives one to its claim. If "
                 "that claim has a volume, the folder may be outdated");
    k->is_complete = true;
    k->is_dirty |= replace_text(&k->awaited, text_str(&awaited)); // more volumes concern it now
    if (replace_text(&k->unclaimed, text_str(&finding))) kubelet_check_again(me);
}

static void keep_damage(actor_t *me, const Node__HostSweepReply *reply) {
    static const char *const cure =
        "its file system has met an error, and is read-only. Scale its Deployment or StatefulSet "
        "to 0, and stop each pod with a hostPath above the volume. The file system is checked "
        "before the next pod starts";
    kubelet_t *self = actor_state(me);
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    text_t text = {.arena = actor_arena(me)};
    for (size_t i = 0; i < reply->n_damaged && i < NAMED_MAX; i++)
        text_addf(&text, "%sclaim %s/%s", i ? ", " : "", reply->damaged[i]->namespace_,
                  reply->damaged[i]->claim);
    if (reply->n_damaged > NAMED_MAX)
        text_addf(&text, " and %zu more", reply->n_damaged - NAMED_MAX);
    if (text.len) text_addf(&text, ": %s", cure);
    if (!replace_text(&k->damage, text_str(&text))) return;
    kubelet_check_again(me);
    for (size_t i = 0; i < reply->n_damaged; i++) {
        ProtobufCMessage *claim = msg_new(actor_arena(me), persistentvolumeclaim_kind.type);
        Meta__ObjectMeta *meta = object_meta(actor_arena(me), claim);
        meta->namespace_ = reply->damaged[i]->namespace_;
        meta->name = reply->damaged[i]->claim;
        meta->uid = reply->damaged[i]->claim_uid;
        recorder_event(&self->recorder, me, &persistentvolumeclaim_kind, claim, NULL, EVENT_WARNING,
                       "VolumeDamaged", "%s", cure);
    }
}

static void set_error(actor_t *me, const char *text) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    if (!replace_text(&k->error, text)) return;
    if (k->error) log_warn(actor_address(me), "folders of volumes: %s", k->error);
    kubelet_check_again(me);
}

static void on_swept(actor_t *me, const message_t *msg, const void *body) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    const Node__HostSweepReply *reply = body;
    for (size_t i = 0; i < k->deleted.len; i++)
        if (REPEATED_HAS(reply, finished,
                         volume_local_folder(RECORD_AS(Core__PersistentVolume, k->deleted.at[i]))))
            drop_finalizer(me, k->deleted.at[i]);
    forget_deleted(k);
    k->is_sweeping = false;
    if (reply->has_returned_data) kubelet_read_replicas_again(me);
    if (k->asks_bytes) k->can_give_bytes = reply->can_give_room;
    if (k->asks_inodes) k->can_give_inodes = reply->can_give_room;
    if (!k->lacks_list) {
        keep_unclaimed(me, reply);
        keep_damage(me, reply);
    }
    set_error(me, reply->error);
    int64_t next_ms = k->error ? AFTER_ERROR_MS : k->unclaimed ? UNCLAIMED_MS : 0;
    if (!next_ms || (reply->next_ms && reply->next_ms < next_ms)) next_ms = reply->next_ms;
    if (next_ms) actor_timer(me, msg->tag, next_ms);
}

static Node__HostFinding *finding_of(actor_t *me, const char *name, const char *text) {
    if (!text) return NULL;
    Node__HostFinding *finding = msg_new(actor_arena(me), &node__host_finding__descriptor);
    finding->name = name;
    finding->text = text;
    return finding;
}

Node__HostFinding *kubelet_unclaimed_finding(actor_t *me) {
    const kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    return finding_of(me, "UnclaimedVolumes", k->unclaimed);
}

Node__HostFinding *kubelet_damage_finding(actor_t *me) {
    const kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    return finding_of(me, "VolumeDamaged", k->damage);
}

Node__HostFinding *kubelet_sweep_finding(actor_t *me) {
    const kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    return finding_of(me, "VolumeStuck", k->error);
}

bool kubelet_trash_gives_room(actor_t *me, pressure_signal_t signal, int64_t amount) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    if (!(signal == SIGNAL_DISK ? k->can_give_bytes : k->can_give_inodes)) return false;
    *(signal == SIGNAL_DISK ? &k->free_bytes : &k->free_inodes) = amount;
    k->is_dirty = true;
    return true;
}

// The scheduler reads it.
static void annotate_node(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    if (!node ||
        streq(or_empty(object_annotation(node->object, ANNOTATION_AWAITED)), or_empty(k->awaited)))
        return;
    arena_t *arena = actor_arena(me);
    k->is_annotating = true;
    api_patch(me, kubelet_node_kind(), NULL, node->name, NULL, API__PATCH__TYPE__MERGE,
              json_printf(arena, "{'metadata':{'annotations':{'" ANNOTATION_AWAITED "':%s}}}",
                          k->awaited ? json_printf(arena, "'%s'", k->awaited) : "null"),
              0, module_tag(MODULE_VOLUMES, TAG_ANNOTATION));
}

static void settle(actor_t *me) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    if (!k->volumes) return;
    if (!k->is_sweeping && (k->is_dirty || (k->lacks_list && has_list(me)))) sweep(me);
    if (k->is_complete && !k->is_annotating) annotate_node(me);
}

// The cache gets time to show the annotation.
static void on_patched(actor_t *me, const message_t *msg, const void *body) {
    if (tag_id(msg->tag) == TAG_ANNOTATION) actor_timer(me, msg->tag, KUBELET_RETRY_MS);
}

static void on_timer(actor_t *me, uint64_t id) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    if (id == TAG_ANNOTATION)
        k->is_annotating = false;
    else
        k->is_dirty = true;
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    if (tag_id(msg->tag) == TAG_FINALIZER && failure->err == ERR_NOT_FOUND) return;
    const char *why = api_failure(actor_arena(me), failure->body).why;
    if (tag_id(msg->tag) == TAG_SWEEP) {
        forget_deleted(k);
        k->is_sweeping = false;
        // With ERR_UNAVAILABLE, host/NODE may be starting.
        if (failure->err != ERR_UNAVAILABLE) k->can_give_bytes = k->can_give_inodes = false;
        if (failure->err == ERR_IO) set_error(me, why);
        if (failure->err == ERR_TIMEOUT)
            set_error(me, "the folder of volumes has not answered for a minute; check its disk");
    }
    log_debug(actor_address(me), "folders of volumes: %s", why);
    actor_timer(me, msg->tag, KUBELET_RETRY_MS);
}

static void stop(actor_t *me) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    forget_deleted(k);
    free(k->awaited);
    free(k->unclaimed);
    free(k->damage);
    free(k->error);
    if (!k->has_fd) return;
    actor_unwatch_fd(me, k->fd);
    close_fdp(&k->fd);
}

const module_t kubelet_volumes_module = {.state_size = sizeof(kubelet_volumes_t),
                                         .start = start,
                                         .stop = stop,
                                         .settle = settle,
                                         .on_timer = on_timer,
                                         .on_fd = on_fd,
                                         .replies = {{&node__host_sweep_reply__descriptor,
                                                      on_swept},
                                                     {&api__reply__descriptor, on_patched}},
                                         .on_failure = on_failure};
