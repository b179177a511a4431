// volumes - performs claims_plan and volumes_plan. Keys: "claim NS/NAME", "volume NAME", and
// "class" for the built-in storage classes, which are made when a leader starts.
#include "actors/controllers/rows.h"
#include "actors/controllers/storage/claims_plan.h"
#include "actors/controllers/storage/volumes_plan.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/message/conditions.h"
#include "runtime/base/hash.h"

static size_t index_by_volume_class(const ProtobufCMessage *object, const char *ret_keys[]);
static size_t index_by_claim_name(const ProtobufCMessage *object, const char *ret_keys[]);
static size_t index_by_claim_class(const ProtobufCMessage *object, const char *ret_keys[]);

#define DEFAULT_CLASS "storageclass.kubernetes.io/is-default-class"

enum { CLAIMS, VOLUMES, CLASSES, NODES, PODS, NAMESPACES };
static const follow_t follows[] = {
    [CLAIMS] = {"", "v1", "PersistentVolumeClaim", {index_by_claim_class}},
    [VOLUMES] = {"", "v1", "PersistentVolume", {index_by_volume_class, index_by_claim_name}},
    [CLASSES] = {"storage.k8s.io", "v1", "StorageClass"},
    [NODES] = {"", "v1", "Node"},
    [PODS] = {"", "v1", "Pod", {index_by_namespace}},
    [NAMESPACES] = {"", "v1", "Namespace"},
    {0},
};
#define CLAIM  "claim "
#define VOLUME "volume "
#define CLASS  "class"

typedef struct {
    uint32_t said;      // hash of the last event: it is not repeated
    bool claim_is_gone; // of a volume: a live look did not find its claim
    // Revisions of a deleted claim: for which pods were listed, and for which none used it.
    int64_t listed_for, unused_at;
} volumes_memory_t;

// ---- indexes ------------------------------------------------------------------------------------
static size_t index_by_volume_class(const ProtobufCMessage *object, const char *ret_keys[]) {
    ret_keys[0] = volume_class((const Core__PersistentVolume *)object);
    return 1;
}

static size_t index_by_claim_name(const ProtobufCMessage *object, const char *ret_keys[]) {
    const Core__PersistentVolumeSpec *spec = ((const Core__PersistentVolume *)object)->spec;
    if (!spec || !spec->claimref) return 0;
    ret_keys[0] = or_empty(spec->claimref->name);
    return 1;
}

// Of claims that may still get a volume; "" also of those that wait for a default class.
static size_t index_by_claim_class(const ProtobufCMessage *object, const char *ret_keys[]) {
    const Core__PersistentVolumeClaim *claim = (const Core__PersistentVolumeClaim *)object;
    bool is_lost = claim->status && streq(or_empty(claim->status->phase), "Lost");
    if (claim_is_bound(claim) && !is_lost) return 0;
    ret_keys[0] = or_empty(claim_class(claim));
    return 1;
}

// ---- what touches a key -------------------------------------------------------------------------
static void touch(controller_t *c, const char *what, const char *key) {
    controller_touch(c, arena_printf(controller_arena(c), "%s%s", what, key));
}

static void touch_claims_of(controller_t *c, const char *class) {
    records_t waiting = controller_by(c, CLAIMS, index_by_claim_class, class);
    for (size_t i = 0; i < waiting.len; i++) touch(c, CLAIM, waiting.at[i]->key);
}

static void touch_claim_of_volume(controller_t *c, const record_t *r) {
    const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, r);
    const Core__ObjectReference *ref = volume->spec ? volume->spec->claimref : NULL;
    if (ref)
        touch(c, CLAIM,
              arena_printf(controller_arena(c), "%s/%s", or_empty(ref->namespace_),
                           or_empty(ref->name)));
    else
        touch_claims_of(c, volume_class(volume));
}

static void on_volume(void *arg, const record_t *was, const record_t *is) {
    touch(arg, VOLUME, is ? is->key : was->key);
    if (was) touch_claim_of_volume(arg, was);
    if (is) touch_claim_of_volume(arg, is);
}

static void touch_volume_of_claim(controller_t *c, const record_t *r) {
    const Core__PersistentVolumeClaim *claim = RECORD_AS(Core__PersistentVolumeClaim, r);
    if (claim->spec && !is_empty(claim->spec->volumename))
        touch(c, VOLUME, claim->spec->volumename);
}

static void on_claim(void *arg, const record_t *was, const record_t *is) {
    touch(arg, CLAIM, is ? is->key : was->key);
    if (was) touch_volume_of_claim(arg, was);
    if (is) touch_volume_of_claim(arg, is);
    if (is) return;
    // A volume may be reserved for a claim that has not named it.
    records_t volumes =
        controller_by(arg, VOLUMES, index_by_volume_class,
                      or_empty(claim_class(RECORD_AS(Core__PersistentVolumeClaim, was))));
    for (size_t i = 0; i < volumes.len; i++)
        if (volume_is_for(RECORD_AS(Core__PersistentVolume, volumes.at[i]),
                          RECORD_AS(Core__PersistentVolumeClaim, was)))
            touch(arg, VOLUME, volumes.at[i]->key);
}

static void on_class(void *arg, const record_t *was, const record_t *is) {
    touch_claims_of(arg, is ? is->name : was->name);
    touch_claims_of(arg, "");
}

static void touch_claims_of_pod(controller_t *c, const record_t *r) {
    const Core__Pod *pod = RECORD_AS(Core__Pod, r);
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++) {
        const char *name = pod_claim_name(controller_arena(c), pod, pod->spec->volumes[i]);
        if (name) touch(c, CLAIM, arena_printf(controller_arena(c), "%s/%s", r->namespace_, name));
    }
}

static bool has_node(const record_t *r) {
    const Core__PodSpec *spec = r ? RECORD_AS(Core__Pod, r)->spec : NULL;
    return spec && !is_empty(spec->nodename);
}

// Whether a container has been created, so that the pod's volumes exist on its node.
static bool has_container(const record_t *r) {
    const Core__PodStatus *s = r ? RECORD_AS(Core__Pod, r)->status : NULL;
    for (size_t i = 0; s && i < s->n_containerstatuses; i++)
        if (!is_empty(s->containerstatuses[i]->containerid)) return true;
    for (size_t i = 0; s && i < s->n_initcontainerstatuses; i++)
        if (!is_empty(s->initcontainerstatuses[i]->containerid)) return true;
    return false;
}

// Its node is done with it, and only finalizers keep it.
static bool is_shut_down(const ProtobufCMessage *pod) {
    const Meta__ObjectMeta *meta = object_meta_read(pod);
    return meta->deletiontimestamp && meta->has_deletiongraceperiodseconds &&
           !meta->deletiongraceperiodseconds;
}

// In a foreground deletion a pod waits for the claims of its ephemeral volumes, so those must not
// wait for the pod.
static bool keeps_claim(arena_t *arena, const Core__Pod *pod, const record_t *claim) {
    for (size_t i = 0; pod->spec && !is_empty(pod->spec->nodename) && i < pod->spec->n_volumes;
         i++) {
        const Core__Volume *v = pod->spec->volumes[i];
        if (streq(or_empty(pod_claim_name(arena, pod, v)), claim->name) &&
            !(v->volumesource->ephemeral && is_shut_down(&pod->base)))
            return true;
    }
    return false;
}

// Only a pod that has a node keeps its claims.
static void on_pod(void *arg, const record_t *was, const record_t *is) {
    bool is_same = was && is && streq(was->uid, is->uid);
    if (is_same && has_node(was) == has_node(is) && has_container(was) == has_container(is) &&
        is_shut_down(was->object) == is_shut_down(is->object))
        return;
    if (has_node(was)) touch_claims_of_pod(arg, was);
    if (has_node(is)) touch_claims_of_pod(arg, is);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, CLAIMS), on_claim, c);
    informer_subscribe(controller_cache(c, VOLUMES), on_volume, c);
    informer_subscribe(controller_cache(c, CLASSES), on_class, c);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
    if (controller_args(c)->local_path_class) controller_touch(c, CLASS);
}

// ---- the view of a claim ------------------------------------------------------------------------
static const char *default_class(controller_t *c) {
    records_t all = informer_all(controller_cache(c, CLASSES));
    const record_t *best = NULL;
    int64_t best_ms = 0;
    for (size_t i = 0; i < all.len; i++) {
        const char *mark = object_annotation(all.at[i]->object, DEFAULT_CLASS);
        int64_t made_ms = time_wall_ms(object_meta_read(all.at[i]->object)->creationtimestamp);
        if (!mark || !streq(mark, "true") || (best && made_ms <= best_ms)) continue;
        best = all.at[i];
        best_ms = made_ms;
    }
    return best ? best->name : NULL;
}

static bool is_ready(const Core__Node *node) {
    if (!node->status || (node->spec && node->spec->unschedulable)) return false;
    return CONDITION_IS_TRUE(node->status, "Ready");
}

// A volume that is made at once may be on any ready node that its class allows. A node with the
// claim's earlier data comes first.
static const Core__Node *any_node(controller_t *c, const claim_view_t *v) {
    const char *uid = or_empty(object_meta_read(&v->claim->base)->uid);
    const Core__NodeSelector *allowed = class_nodes(controller_arena(c), v->class);
    records_t all = informer_all(controller_cache(c, NODES));
    for (size_t i = 0; i < all.len; i++) {
        const Core__Node *node = RECORD_AS(Core__Node, all.at[i]);
        if (node_awaits_claim(controller_arena(c), node, v->claim) &&
            node_is_selected(allowed, node))
            return node;
    }
    size_t from = all.len ? hash_fnv32a(uid, strlen(uid)) % all.len : 0;
    for (size_t i = 0; i < all.len; i++) {
        const Core__Node *node = RECORD_AS(Core__Node, all.at[(from + i) % all.len]);
        if (is_ready(node) && node_is_selected(allowed, node)) return node;
    }
    return NULL;
}

static const Core__Node *node_of(controller_t *c, const claim_view_t *v) {
    const char *selected = object_annotation(&v->claim->base, ANNOTATION_SELECTED_NODE);
    const record_t *node = selected ? informer_get(controller_cache(c, NODES), "", selected) : NULL;
    if (node) return RECORD_AS(Core__Node, node);
    bool is_ours = v->class && class_is_local(v->class) &&
                   !streq(or_empty(v->class->volumebindingmode), "WaitForFirstConsumer");
    return is_ours ? any_node(c, v) : NULL;
}

// A new replicated volume needs two nodes. Data that wait for the claim need only their own.
static bool lacks_nodes(controller_t *c, const claim_view_t *v) {
    if (!v->class || !class_is_replicated(v->class)) return false;
    const Core__NodeSelector *allowed = class_nodes(controller_arena(c), v->class);
    records_t all = informer_all(controller_cache(c, NODES));
    size_t count = 0;
    for (size_t i = 0; i < all.len; i++) {
        const Core__Node *node = RECORD_AS(Core__Node, all.at[i]);
        if (!node_is_selected(allowed, node)) continue;
        if (++count == 2 || node_awaits_claim(controller_arena(c), node, v->claim)) return false;
    }
    return true;
}

static bool has_unused_folder(const Core__PersistentVolume *volume) {
    return volume && (volume_local_folder(volume) || volume_is_on_device(volume)) &&
           !object_annotation(&volume->base, ANNOTATION_FOLDER_USED);
}

static void look_at_pods(controller_t *c, const record_t *r, claim_view_t *v) {
    records_t pods = controller_by(c, PODS, index_by_namespace, r->namespace_);
    for (size_t i = 0; i < pods.len; i++) {
        const Core__Pod *pod = RECORD_AS(Core__Pod, pods.at[i]);
        if (!pod_uses_claim(controller_arena(c), pod, r->name)) continue;
        v->is_first_use |= has_unused_folder(v->named) && has_container(pods.at[i]);
        v->is_used |= keeps_claim(controller_arena(c), pod, r);
        if (is_empty(pod->spec->nodename) && !v->waiting_pod) v->waiting_pod = pods.at[i]->name;
    }
}

static claim_view_t view_of(controller_t *c, const record_t *r) {
    const Core__PersistentVolumeClaim *claim = RECORD_AS(Core__PersistentVolumeClaim, r);
    claim_view_t v = {.claim = claim};
    const char *class = claim_class(claim), *name = claim->spec ? claim->spec->volumename : NULL;
    const record_t *found =
        is_empty(class) ? NULL : informer_get(controller_cache(c, CLASSES), "", class);
    if (found) v.class = RECORD_AS(Storage__StorageClass, found);
    const record_t *named =
        is_empty(name) ? NULL : informer_get(controller_cache(c, VOLUMES), "", name);
    if (named) v.named = RECORD_AS(Core__PersistentVolume, named);
    if (object_meta_read(r->object)->deletiontimestamp || !claim_is_bound(claim) ||
        has_unused_folder(v.named))
        look_at_pods(c, r, &v);
    if (claim_is_bound(claim)) return v;
    if (!class) v.default_class = default_class(c);
    v.node = node_of(c, &v);
    v.lacks_nodes = lacks_nodes(c, &v);
    records_t volumes = controller_by(c, VOLUMES, index_by_volume_class, or_empty(class));
    // A volume whose claimRef names this claim may have any storage class.
    records_t reserved = controller_by(c, VOLUMES, index_by_claim_name, r->name);
    v.volumes_len = volumes.len + reserved.len;
    const Core__PersistentVolume **all =
        ARENA_ARRAY(controller_arena(c), const Core__PersistentVolume *, v.volumes_len + 1);
    for (size_t i = 0; i < v.volumes_len; i++)
        all[i] = RECORD_AS(Core__PersistentVolume,
                           i < volumes.len ? volumes.at[i] : reserved.at[i - volumes.len]);
    v.volumes = all;
    return v;
}

// ---- steps of a claim ---------------------------------------------------------------------------
static void say(controller_t *c, const char *key, size_t what, const ProtobufCMessage *obj,
                bool is_warning, const char *reason, const char *text) {
    volumes_memory_t *memory = controller_memory(c, key);
    uint32_t hash = reason ? hash_fnv32a(text, strlen(text)) : 0;
    if (reason && memory->said != hash)
        controller_event(c, controller_kind(c, what), obj,
                         is_warning ? EVENT_WARNING : EVENT_NORMAL, reason, "%s", text);
    memory->said = hash;
}

static void drop_finalizer(controller_t *c, size_t what, const ProtobufCMessage *obj,
                           const char *name) {
    ProtobufCMessage *next = msg_dup(controller_arena(c), obj);
    Meta__ObjectMeta *meta = object_meta(controller_arena(c), next);
    size_t kept = 0;
    for (size_t i = 0; i < meta->n_finalizers; i++)
        if (!streq(meta->finalizers[i], name)) meta->finalizers[kept++] = meta->finalizers[i];
    meta->n_finalizers = kept;
    controller_update(c, controller_kind(c, what), NULL, next);
}

static Core__ObjectReference *reference_to(arena_t *arena, const ProtobufCMessage *claim) {
    const Meta__ObjectMeta *meta = object_meta_read(claim);
    Core__ObjectReference *ref =
        MSG_NEW(arena, Core__ObjectReference, core__object_reference__descriptor);
    ref->apiversion = "v1";
    ref->kind = "PersistentVolumeClaim";
    ref->namespace_ = meta->namespace_;
    ref->name = meta->name;
    ref->uid = meta->uid;
    ref->resourceversion = meta->resourceversion;
    return ref;
}

static void reserve(controller_t *c, const claim_view_t *v, const Core__PersistentVolume *volume) {
    arena_t *arena = controller_arena(c);
    Core__PersistentVolume *next = msg_dup(arena, &volume->base);
    if (!next->spec->claimref)
        object_set_annotation(arena, &next->base, ANNOTATION_BOUND_BY_US, "yes");
    next->spec->claimref = reference_to(arena, &v->claim->base);
    controller_update(c, controller_kind(c, VOLUMES), NULL, &next->base);
}

static void name_volume(controller_t *c, const claim_view_t *v,
                        const Core__PersistentVolume *volume) {
    arena_t *arena = controller_arena(c);
    Core__PersistentVolumeClaim *next = msg_dup(arena, &v->claim->base);
    if (is_empty(next->spec->volumename)) {
        next->spec->volumename = object_meta_read(&volume->base)->name;
        object_set_annotation(arena, &next->base, ANNOTATION_BOUND_BY_US, "yes");
    }
    object_set_annotation(arena, &next->base, ANNOTATION_BIND_DONE, "yes");
    // The selected node has served its purpose, unless the volume was made there.
    if (!object_annotation(&volume->base, ANNOTATION_PROVISIONER))
        object_set_annotation(arena, &next->base, ANNOTATION_SELECTED_NODE, NULL);
    controller_update(c, controller_kind(c, CLAIMS), NULL, &next->base);
}

static void write_status(controller_t *c, const claim_view_t *v, const claim_plan_t *plan) {
    arena_t *arena = controller_arena(c);
    Core__PersistentVolumeClaimStatus *status =
        v->claim->status ? msg_dup(arena, &v->claim->status->base)
                         : MSG_NEW(arena, Core__PersistentVolumeClaimStatus,
                                   core__persistent_volume_claim_status__descriptor);
    const Core__PersistentVolumeSpec *spec = plan->volume ? plan->volume->spec : NULL;
    if (!spec || streq(or_empty(status->phase), "Pending")) // later the resizer writes it
        status->currentvolumeattributesclassname = spec ? spec->volumeattributesclassname : NULL;
    status->phase = plan->phase;
    status->n_accessmodes = spec ? spec->n_accessmodes : 0;
    status->accessmodes = spec ? spec->accessmodes : NULL;
    status->n_capacity = 0;
    if (spec) {
        // Both maps have entries of one shape.
        const Core__PersistentVolumeSpec *own = msg_dup(arena, &spec->base);
        status->capacity = ARENA_ARRAY(arena, Core__PersistentVolumeClaimStatus__CapacityEntry *,
                                       own->n_capacity + 1);
        for (size_t i = 0; i < own->n_capacity; i++) {
            Core__PersistentVolumeClaimStatus__CapacityEntry *entry =
                MSG_NEW(arena, Core__PersistentVolumeClaimStatus__CapacityEntry,
                        core__persistent_volume_claim_status__capacity_entry__descriptor);
            entry->key = own->capacity[i]->key;
            entry->value = own->capacity[i]->value;
            status->capacity[status->n_capacity++] = entry;
        }
    }
    bool has_grown = spec && volume_local_folder(plan->volume) &&
                     claim_present_size(v->claim).nano > 0 &&
                     quantity_cmp(claim_present_size(v->claim), volume_size(plan->volume)) < 0;
    if (has_grown && status->n_capacity) {
        Core__PersistentVolumeClaimStatus__AllocatedResourcesEntry *entry =
            msg_new(arena,
                    &core__persistent_volume_claim_status__allocated_resources_entry__descriptor);
        entry->key = status->capacity[0]->key;
        entry->value = status->capacity[0]->value;
        status->allocatedresources = arena_dup(arena, &entry, sizeof(void *));
        status->n_allocatedresources = 1;
    }
    controller_write_status(c, CLAIMS, &v->claim->base, &status->base);
}

static void set_class(controller_t *c, const claim_view_t *v, const char *class) {
    Core__PersistentVolumeClaim *next = msg_dup(controller_arena(c), &v->claim->base);
    next->spec->storageclassname = class;
    controller_update(c, controller_kind(c, CLAIMS), NULL, &next->base);
}

static void ask_provisioner(controller_t *c, const claim_view_t *v, const char *provisioner) {
    static const char *const keys[] = {"volume.beta.kubernetes.io/storage-provisioner",
                                       "volume.kubernetes.io/storage-provisioner"};
    arena_t *arena = controller_arena(c);
    Core__PersistentVolumeClaim *next = msg_dup(arena, &v->claim->base);
    for (size_t i = 0; i < LENGTH_OF(keys); i++)
        object_set_annotation(arena, &next->base, keys[i], provisioner);
    controller_update(c, controller_kind(c, CLAIMS), NULL, &next->base);
}

static void unselect(controller_t *c, const claim_view_t *v) {
    Core__PersistentVolumeClaim *next = msg_dup(controller_arena(c), &v->claim->base);
    object_set_annotation(controller_arena(c), &next->base, ANNOTATION_SELECTED_NODE, NULL);
    controller_update(c, controller_kind(c, CLAIMS), NULL, &next->base);
}

static void grow(controller_t *c, const claim_view_t *v, const Core__PersistentVolume *volume) {
    arena_t *arena = controller_arena(c);
    Core__PersistentVolume *next = msg_dup(arena, &volume->base);
    next->spec->n_capacity = 0;
    volume_set_capacity(arena, next->spec, v->claim);
    controller_update(c, controller_kind(c, VOLUMES), NULL, &next->base);
}

// From now on the node does not replace a missing folder by an empty one.
static void mark_used(controller_t *c, const Core__PersistentVolume *volume) {
    Core__PersistentVolume *next = msg_dup(controller_arena(c), &volume->base);
    object_set_annotation(controller_arena(c), &next->base, ANNOTATION_FOLDER_USED, "yes");
    controller_update(c, controller_kind(c, VOLUMES), NULL, &next->base);
}

// The node gives the data to a later claim only within the same namespace. Returns false if the
// volume stays as it is.
static bool set_namespace_uid(controller_t *c, Core__PersistentVolume *volume) {
    const record_t *ns = informer_get(controller_cache(c, NAMESPACES), "",
                                      or_empty(volume->spec->claimref->namespace_));
    const char *old = or_empty(object_annotation(&volume->base, ANNOTATION_NAMESPACE_UID));
    if (!ns || object_meta_read(ns->object)->deletiontimestamp || streq(old, ns->uid)) return false;
    object_set_annotation(controller_arena(c), &volume->base, ANNOTATION_NAMESPACE_UID, ns->uid);
    return true;
}

static void make_volume(controller_t *c, const claim_view_t *v) {
    Core__PersistentVolume *volume =
        volume_new_local(controller_arena(c), v->claim, v->class, v->node);
    const verdict_t verdict = verdict_new(v->node->metadata->name, COPY_NEW,
                                          informer_revision(controller_cache(c, VOLUMES)));
    if (class_is_replicated(v->class))
        object_set_annotation(controller_arena(c), &volume->base, ANNOTATION_VERDICT,
                              verdict_print(controller_arena(c), &verdict));
    (void)set_namespace_uid(c, volume);
    controller_create(c, controller_kind(c, VOLUMES), &volume->base);
}

// Earlier releases made volumes without it, and a retained volume may go to another namespace.
static void update_namespace_uid(controller_t *c, const Core__PersistentVolume *volume,
                                 const record_t *claim) {
    if (!volume_local_folder(volume) || !claim ||
        !streq(or_empty(volume->spec->claimref->uid), claim->uid))
        return;
    Core__PersistentVolume *next = msg_dup(controller_arena(c), &volume->base);
    if (set_namespace_uid(c, next))
        controller_update(c, controller_kind(c, VOLUMES), NULL, &next->base);
}

// The cache may lack a pod that has just got a node, so the API server is asked before the data go.
// In a large namespace a list for each claim would take too long.
static void unprotect(controller_t *c, const char *key, const record_t *r) {
    enum { LISTED_PODS_MAX = 1000 };
    volumes_memory_t *memory = controller_memory(c, key);
    if (memory->unused_at == r->revision ||
        !claim_is_bound(RECORD_AS(Core__PersistentVolumeClaim, r)) ||
        controller_by(c, PODS, index_by_namespace, r->namespace_).len > LISTED_PODS_MAX) {
        drop_finalizer(c, CLAIMS, r->object, "kubernetes.io/pvc-protection");
        return;
    }
    memory->listed_for = r->revision;
    controller_list(c, controller_kind(c, PODS), r->namespace_, NULL, NULL);
}

static void on_pods_listed(controller_t *c, const char *key, const Api__ListReply *list,
                           const api_failure_t *failure) {
    enum { LIST_AGAIN_MS = 1000 };
    const record_t *r = informer_get_key(controller_cache(c, CLAIMS), key + strlen(CLAIM));
    if (!r) return;
    bool waits = failure && failure->err != ERR_TOO_LARGE;
    for (size_t i = 0; !failure && !waits && i < list->n_items; i++) {
        arena_t arena CLEANUP(arena_done) = {0};
        const Core__Pod *pod = msg_unpack_own(&arena, &core__pod__descriptor,
                                              (bytes_t){list->items[i].data, list->items[i].len});
        waits = pod && keeps_claim(&arena, pod, r);
    }
    volumes_memory_t *memory = controller_memory(c, key);
    if (waits) {
        controller_touch_after(c, key, LIST_AGAIN_MS);
    } else {
        memory->unused_at = memory->listed_for;
        controller_touch(c, key);
    }
}

// ---- sync ---------------------------------------------------------------------------------------
static void sync_claim(controller_t *c, const char *key, const char *name) {
    const record_t *r = informer_get_key(controller_cache(c, CLAIMS), name);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    arena_t *arena = controller_arena(c);
    claim_view_t v = view_of(c, r);
    claim_plan_t plan = claims_plan(arena, &v);
    say(c, key, CLAIMS, r->object, plan.is_warning, plan.reason, plan.text);
    switch (plan.step) {
    case CLAIM_STEP_NONE: break;
    case CLAIM_STEP_SET_CLASS: set_class(c, &v, plan.class); break;
    case CLAIM_STEP_RESERVE: reserve(c, &v, plan.volume); break;
    case CLAIM_STEP_NAME: name_volume(c, &v, plan.volume); break;
    case CLAIM_STEP_SET_STATUS: write_status(c, &v, &plan); break;
    case CLAIM_STEP_ASK: ask_provisioner(c, &v, plan.provisioner); break;
    case CLAIM_STEP_GROW: grow(c, &v, plan.volume); break;
    case CLAIM_STEP_MARK_USED: mark_used(c, plan.volume); break;
    case CLAIM_STEP_UNSELECT: unselect(c, &v); break;
    case CLAIM_STEP_UNPROTECT: unprotect(c, key, r); break;
    case CLAIM_STEP_MAKE: make_volume(c, &v); break;
    }
    // A node may become ready; nothing tells.
    if (plan.reason && v.class && class_is_local(v.class) && (!v.node || v.lacks_nodes) &&
        plan.is_warning)
        controller_retry(c);
}

static const record_t *claim_of_volume(controller_t *c, const Core__PersistentVolume *volume) {
    const Core__ObjectReference *ref = volume->spec ? volume->spec->claimref : NULL;
    return ref ? informer_get(controller_cache(c, CLAIMS), or_empty(ref->namespace_),
                              or_empty(ref->name))
               : NULL;
}

// Data is deleted only after the API server itself has said that the claim is gone.
static void delete_volume(controller_t *c, const char *key, const record_t *r, bool has_claim) {
    const volumes_memory_t *memory = controller_memory(c, key);
    const Core__ObjectReference *ref = RECORD_AS(Core__PersistentVolume, r)->spec->claimref;
    if (has_claim || memory->claim_is_gone)
        controller_delete(c, controller_kind(c, VOLUMES), "", r->name,
                          &(api_delete_options_t){.uid = r->uid});
    else
        controller_get(c, controller_kind(c, CLAIMS), ref->namespace_, ref->name);
}

// A provisioner deletes the data of a Released volume, so the cache alone does not decide that.
static bool awaits_live_claim(controller_t *c, const char *key, const record_t *r,
                              const char *phase) {
    const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, r);
    volumes_memory_t *memory = controller_memory(c, key);
    const record_t *claim = claim_of_volume(c, volume);
    if (streq(phase, "Bound")) memory->claim_is_gone = false;
    if (!streq(phase, "Released") || !volume_csi(volume) || memory->claim_is_gone ||
        (claim && volume_is_for(volume, RECORD_AS(Core__PersistentVolumeClaim, claim))))
        return false;
    controller_get(c, controller_kind(c, CLAIMS), volume->spec->claimref->namespace_,
                   volume->spec->claimref->name);
    return true;
}

static void sync_volume(controller_t *c, const char *key, const char *name) {
    const record_t *r = informer_get_key(controller_cache(c, VOLUMES), name);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    arena_t *arena = controller_arena(c);
    const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, r);
    const record_t *claim = claim_of_volume(c, volume);
    volume_plan_t plan =
        volumes_plan(arena,
                     &(volume_view_t){volume, claim ? RECORD_AS(Core__PersistentVolumeClaim, claim)
                                                    : NULL});
    say(c, key, VOLUMES, r->object, true, plan.reason, plan.message);
    switch (plan.step) {
    case VOLUME_STEP_NONE: update_namespace_uid(c, volume, claim); break;
    case VOLUME_STEP_SET_STATUS: {
        if (awaits_live_claim(c, key, r, plan.phase)) break;
        Core__PersistentVolumeStatus *status = MSG_NEW(arena, Core__PersistentVolumeStatus,
                                                       core__persistent_volume_status__descriptor);
        status->phase = plan.phase;
        status->message = plan.message;
        controller_write_status(c, VOLUMES, r->object, &status->base);
        break;
    }
    case VOLUME_STEP_FREE: {
        Core__PersistentVolume *next = msg_dup(arena, r->object);
        if (object_annotation(r->object, ANNOTATION_BOUND_BY_US)) {
            next->spec->claimref = NULL;
            object_set_annotation(arena, &next->base, ANNOTATION_BOUND_BY_US, NULL);
        } else {
            next->spec->claimref->uid = NULL; // the user reserved it
        }
        controller_update(c, controller_kind(c, VOLUMES), NULL, &next->base);
        break;
    }
    case VOLUME_STEP_DELETE:
        if (!object_meta_read(r->object)->deletiontimestamp)
            delete_volume(c, key, r,
                          claim &&
                              volume_is_for(volume, RECORD_AS(Core__PersistentVolumeClaim, claim)));
        break;
    case VOLUME_STEP_UNPROTECT:
        drop_finalizer(c, VOLUMES, r->object, "kubernetes.io/pv-protection");
        break;
    }
}

static void make_class(controller_t *c, const char *name, const char *provisioner) {
    arena_t *arena = controller_arena(c);
    if (informer_get(controller_cache(c, CLASSES), "", name)) return;
    Storage__StorageClass *class =
        MSG_NEW(arena, Storage__StorageClass, storage__storage_class__descriptor);
    object_meta(arena, &class->base)->name = name;
    if (streq(provisioner, LOCAL_PATH))
        object_set_annotation(arena, &class->base, DEFAULT_CLASS, "true");
    class->provisioner = provisioner;
    class->reclaimpolicy = "Delete";
    class->volumebindingmode = "WaitForFirstConsumer";
    class->has_allowvolumeexpansion = class->allowvolumeexpansion = true;
    controller_create(c, controller_kind(c, CLASSES), &class->base);
}

static void make_classes(controller_t *c) {
    make_class(c, "local-path", LOCAL_PATH);
    make_class(c, "local-sized", LOCAL_SIZED);
    make_class(c, REPLICATED_CLASS, REPLICATED);
}

static void sync(controller_t *c, const char *key) {
    if (streq(key, CLASS))
        make_classes(c);
    else if (has_prefix(key, CLAIM))
        sync_claim(c, key, key + strlen(CLAIM));
    else
        sync_volume(c, key, key + strlen(VOLUME));
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    if (w->verb == WRITE_LIST) on_pods_listed(c, w->key, (const Api__ListReply *)obj, failure);
    if (w->verb != WRITE_GET || !has_prefix(w->key, VOLUME)) return;
    const record_t *r = informer_get_key(controller_cache(c, VOLUMES), w->key + strlen(VOLUME));
    const Core__PersistentVolume *volume = r ? RECORD_AS(Core__PersistentVolume, r) : NULL;
    bool is_other =
        obj && volume && !volume_is_for(volume, (const Core__PersistentVolumeClaim *)obj);
    if (!is_other && (!failure || failure->err != ERR_NOT_FOUND)) return;
    ((volumes_memory_t *)controller_memory(c, w->key))->claim_is_gone = true;
    controller_touch(c, w->key);
}

const controller_def_t volumes_controller = {
    .name = "persistentvolume-controller",
    .follows = follows,
    .memory_size = sizeof(volumes_memory_t),
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
