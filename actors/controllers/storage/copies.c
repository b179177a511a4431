// copies - performs copies_plan, and has the pods of a replicated volume follow its primary.
//
//     the primary serves on another node ─► the volume's node affinity ─► pods elsewhere are
//     deleted
//
// A pod of a lost node is deleted at once, also one of a StatefulSet: its writes are held by then.
// So is one on a node whose disk hangs. A key is the name of a PersistentVolume.
#include "actors/controllers/rows.h"
#include "actors/controllers/storage/copies_plan.h"
#include "actors/controllers/storage/copies_pods.h"
#include "actors/shared/volumes/verdict_text.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/backoff.h"
#include "runtime/base/hash.h"

enum {
    REVISIT_MS = 60 * 1000, // for the age of the verdict, and for lost copies
    STRAY_MS = 2000,        // the scheduler may use the former affinity for so long
};

static const backoff_t REFUSED = {.first_ms = 15 * 1000, .max_ms = 10 * 60 * 1000};

static size_t index_by_replicated(const ProtobufCMessage *object, const char *ret_keys[]) {
    ret_keys[0] = "";
    return volume_is_replicated((const Core__PersistentVolume *)object);
}

enum { VOLUMES, CLAIMS, CLASSES, NODES, PODS, SECRETS };
static const follow_t follows[] = {
    [VOLUMES] = {"", "v1", "PersistentVolume", {index_by_replicated}},
    [CLAIMS] = {"", "v1", "PersistentVolumeClaim"},
    [CLASSES] = {"storage.k8s.io", "v1", "StorageClass"},
    [NODES] = {"", "v1", "Node"},
    [PODS] = {"", "v1", "Pod", {index_by_namespace}},
    [SECRETS] = {"", "v1", "Secret"},
    {0},
};

typedef struct {
    int64_t next_port; // counted from the first one, so that two new volumes get different ones
} copies_state_t;

typedef struct {
    int64_t lost_since_ms, unwhole_since_ms;   // 0: it is not
    int64_t second_id;                         // a new second copy restarts unwhole_since_ms
    int64_t moved_wall_ms;                     // when the affinity last changed, or was first seen
    int64_t refused_since_ms, refused_wait_ms; // see has_waited_in_vain
    bool has_given_up;
    uint32_t said; // hash of the last event
} copies_memory_t;

typedef struct {
    controller_t *c;
    arena_t *arena;
    const record_t *record, *claim; // the claim may be NULL
    const Core__PersistentVolume *volume;
    verdict_t verdict;
    const Core__Node *primary, *second; // NULL: there is no such node
    copies_pod_t *pods;
    size_t pods_len;
    copies_memory_t *memory;
} copies_work_t;

static records_t all_replicated(controller_t *c) {
    return controller_by(c, VOLUMES, index_by_replicated, "");
}

static const Core__Node *find_node(controller_t *c, const char *name) {
    const record_t *node = informer_get(controller_cache(c, NODES), "", name);
    return node ? RECORD_AS(Core__Node, node) : NULL;
}

static const record_t *volume_of_use(controller_t *c, const Core__Pod *pod, size_t use) {
    const char *name = pod_claim_name(controller_arena(c), pod, pod->spec->volumes[use]);
    const record_t *r =
        name ? informer_get(controller_cache(c, CLAIMS), pod->metadata->namespace_, name) : NULL;
    const Core__PersistentVolumeClaim *claim = r ? RECORD_AS(Core__PersistentVolumeClaim, r) : NULL;
    return claim && claim_is_bound(claim)
               ? informer_get(controller_cache(c, VOLUMES), "", claim->spec->volumename)
               : NULL;
}

// ---- what touches a key -------------------------------------------------------------------------
static void touch_all(controller_t *c) {
    const records_t all = all_replicated(c);
    for (size_t i = 0; i < all.len; i++) controller_touch_record(c, all.at[i]);
}

static void on_volume(void *arg, const record_t *was, const record_t *is) {
    if (volume_is_replicated(RECORD_AS(Core__PersistentVolume, is ? is : was)))
        controller_touch_record(arg, is ? is : was);
}

static bool is_equally_ready(const Core__Node *a, const Core__Node *b) {
    const Core__NodeCondition *x = node_condition(a->status, "Ready");
    const Core__NodeCondition *y = node_condition(b->status, "Ready");
    return x && y ? streq(or_empty(x->status), or_empty(y->status)) &&
                        streq(or_empty(x->reason), or_empty(y->reason))
                  : x == y;
}

static void on_node(void *arg, const record_t *was, const record_t *is) {
    const Core__Node *a = was ? RECORD_AS(Core__Node, was) : NULL;
    const Core__Node *b = is ? RECORD_AS(Core__Node, is) : NULL;
    if (!all_replicated(arg).len) return;
    if (!a || !b || !a->spec || !b->spec || !is_equally_ready(a, b) ||
        !msg_equal(&a->spec->base, &b->spec->base) ||
        !object_labels_equal(a->metadata, b->metadata))
        touch_all(arg);
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    const Core__Pod *pod = RECORD_AS(Core__Pod, is ? is : was);
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++) {
        const record_t *volume = volume_of_use(arg, pod, i);
        if (volume) on_volume(arg, NULL, volume);
    }
}

static void on_secret(void *arg, const record_t *was, const record_t *is) {
    if (!is && has_prefix(was->name, VERDICT_SECRET_PREFIX)) touch_all(arg);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, VOLUMES), on_volume, c);
    informer_subscribe(controller_cache(c, NODES), on_node, c);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
    informer_subscribe(controller_cache(c, SECRETS), on_secret, c);
}

// ---- the view -----------------------------------------------------------------------------------
static void find_pods(copies_work_t *w) {
    const records_t all = w->claim
                              ? controller_by(w->c, PODS, index_by_namespace, w->claim->namespace_)
                              : (records_t){0};
    w->pods = ARENA_ARRAY(w->arena, copies_pod_t, all.len + 1);
    for (size_t i = 0; i < all.len; i++) {
        const Core__Pod *pod = RECORD_AS(Core__Pod, all.at[i]);
        if (pod_has_ended(pod) || !pod_uses_claim(w->arena, pod, w->claim->name)) continue;
        copies_pod_t *p = &w->pods[w->pods_len++];
        *p = (copies_pod_t){.pod = pod,
                            .volumes = ARENA_ARRAY(w->arena, const Core__PersistentVolume *,
                                                   pod->spec->n_volumes)};
        for (size_t k = 0; k < pod->spec->n_volumes; k++) {
            const record_t *volume = volume_of_use(w->c, pod, k);
            const Core__VolumeSource *source = pod->spec->volumes[k]->volumesource;
            // The successor of a placed pod gets new ephemeral claims.
            if (volume != w->record && source && source->ephemeral &&
                !is_empty(pod->spec->nodename))
                continue;
            if (volume) p->volumes[p->volumes_len++] = RECORD_AS(Core__PersistentVolume, volume);
        }
    }
}

static bool is_on(const Core__Pod *pod, const char *node) {
    return streq(or_empty(pod->spec->nodename), node);
}

// Returns the time since `*since_ms`, which it sets when `holds` begins.
static int64_t measure_ms(const copies_work_t *w, int64_t *since_ms, bool holds) {
    const int64_t now_ms = actor_now_ms(controller_actor(w->c)) + 1;
    if (!holds || !*since_ms) *since_ms = holds ? now_ms : 0;
    return holds ? now_ms - *since_ms : 0;
}

// A pod that cannot run on the other node is better off where it is: its node may only be cut off.
// One that is deleted does not hold up a pod that can move. Returns NULL if there is no such pod.
static const Core__Pod *find_bound_pod(const copies_work_t *w) {
    const Core__Pod *deleted = NULL;
    bool can_any_move = false;
    for (const copies_pod_t *p = w->pods; p < w->pods + w->pods_len; p++) {
        const bool fits = copies_pod_fits(w->arena, p, w->second);
        can_any_move |= fits;
        if (fits || !is_on(p->pod, w->verdict.primary.node)) continue;
        if (!p->pod->metadata->deletiontimestamp) return p->pod;
        deleted = p->pod;
    }
    return can_any_move ? NULL : deleted;
}

static bool is_failover_due(const copies_work_t *w) {
    const Core__Taint *taint = w->primary ? copies_lost_taint(w->primary) : NULL;
    // After both nodes were cut off, the primary's gets its time to return.
    const bool is_lost = taint && w->second && node_is_ready(w->second->status);
    const int64_t lost_ms = measure_ms(w, &w->memory->lost_since_ms, is_lost);
    if (!is_lost) return !w->primary;
    if (find_bound_pod(w)) return false;
    int64_t wait_ms = COPIES_NEVER;
    for (const copies_pod_t *p = w->pods; p < w->pods + w->pods_len; p++) {
        if (!is_on(p->pod, w->verdict.primary.node)) continue;
        const int64_t patience_ms = copies_pod_patience_ms(p->pod, taint);
        if (patience_ms == COPIES_NEVER) return false;
        if (patience_ms > wait_ms) wait_ms = patience_ms;
        const int64_t shutdown_ms = w->verdict.primary.state == COPY_SERVING
                                        ? copies_pod_shutdown_ms(p->pod, w->primary)
                                        : 0;
        if (shutdown_ms > wait_ms) wait_ms = shutdown_ms;
    }
    if (wait_ms == COPIES_NEVER) wait_ms = COPIES_FAILOVER_MS;
    if (lost_ms < wait_ms) controller_touch_after(w->c, w->record->key, wait_ms - lost_ms);
    return lost_ms >= wait_ms;
}

// Only the scheduler knows of room, ports and affinities between pods. A pod that it refuses tries
// the other node. If that refuses it too, the volume goes back and forth ever more slowly.
static bool has_waited_in_vain(const copies_work_t *w, bool is_refused) {
    copies_memory_t *m = w->memory;
    if (m->has_given_up && !w->verdict.is_whole)
        m->refused_wait_ms = backoff_next_ms(REFUSED, m->refused_wait_ms);
    const int64_t wait_ms = backoff_next_ms(REFUSED, m->refused_wait_ms);
    const int64_t waited_ms =
        measure_ms(w, &m->refused_since_ms, is_refused && w->verdict.is_whole);
    m->has_given_up = waited_ms >= wait_ms;
    if (m->refused_since_ms && !m->has_given_up)
        controller_touch_after(w->c, w->record->key, wait_ms - waited_ms);
    return m->has_given_up;
}

static bool is_second_wanted(const copies_work_t *w) {
    bool is_used = false, is_wanted = false, is_refused = false;
    for (const copies_pod_t *p = w->pods; p < w->pods + w->pods_len; p++) {
        is_used |= is_on(p->pod, w->verdict.primary.node);
        if (p->pod->metadata->deletiontimestamp || pod_has_started(p->pod)) continue;
        is_wanted |= copies_pod_wants_second(w->arena, p, w->primary, w->second);
        is_refused |= copies_pod_is_refused(p->pod) && copies_pod_first_volume(p) == w->volume &&
                      copies_pod_fits(w->arena, p, w->second);
    }
    if (is_used) w->memory->refused_wait_ms = 0;
    is_wanted |= has_waited_in_vain(w, is_refused && !is_used);
    return is_wanted && !is_used;
}

// ---- a node for the second copy -----------------------------------------------------------------
// In the order of importance: the pods can run there, it has copies of their other volumes, and it
// is in another zone.
static int64_t score_of(const copies_work_t *w, const Core__Node *node) {
    static const char *const zone = "topology.kubernetes.io/zone";
    bool accepts = true, has_sibling = false;
    for (const copies_pod_t *p = w->pods; p < w->pods + w->pods_len; p++) {
        accepts &= copies_pod_accepts(p->pod, node);
        verdict_t other;
        for (size_t i = 0; i < p->volumes_len; i++)
            has_sibling |= verdict_of(w->arena, p->volumes[i], &other) &&
                           verdict_copy_on(&other, node->metadata->name);
    }
    const bool is_apart = w->primary && !streq(or_empty(object_label(&node->base, zone)),
                                               or_empty(object_label(&w->primary->base, zone)));
    return 4 * accepts + 2 * has_sibling + is_apart;
}

// Among equal nodes the choice follows from the pod's name, so the volumes of a pod agree on it.
static const char *find_spare(const copies_work_t *w) {
    const record_t *class =
        informer_get(controller_cache(w->c, CLASSES), "", volume_class(w->volume));
    const Core__NodeSelector *allowed =
        class ? class_nodes(w->arena, RECORD_AS(Storage__StorageClass, class)) : NULL;
    const char *seed = w->pods_len ? w->pods[0].pod->metadata->name : w->record->name;
    const records_t all = informer_all(controller_cache(w->c, NODES));
    const size_t first = hash_fnv32a(seed, strlen(seed));
    const char *best = NULL;
    int64_t best_score = -1;
    for (size_t i = 0; i < all.len; i++) {
        const Core__Node *node = RECORD_AS(Core__Node, all.at[(first + i) % all.len]);
        if (verdict_copy_on(&w->verdict, node->metadata->name) || !node_is_ready(node->status) ||
            (node->spec && node->spec->unschedulable) || !node_is_selected(allowed, node) ||
            !streq(or_empty(object_label(&node->base, LABEL_DRBD)), "true"))
            continue;
        const int64_t score = score_of(w, node);
        if (score > best_score) best = node->metadata->name;
        if (score > best_score) best_score = score;
    }
    return best;
}

// Returns 0 if all are taken.
static int64_t find_port(const copies_work_t *w) {
    copies_state_t *state = controller_state(w->c);
    bool is_taken[VERDICT_PORTS] = {0};
    const records_t all = all_replicated(w->c);
    for (size_t i = 0; i < all.len; i++) {
        CLEANUP(arena_done) arena_t arena = {0};
        verdict_t other;
        if (verdict_of(&arena, RECORD_AS(Core__PersistentVolume, all.at[i]), &other) && other.port)
            is_taken[other.port - VERDICT_FIRST_PORT] = true;
    }
    for (int i = 0; i < VERDICT_PORTS; i++) {
        const int64_t at = state->next_port++ % VERDICT_PORTS;
        if (!is_taken[at]) return VERDICT_FIRST_PORT + at;
    }
    return 0;
}

static copies_view_t view_of(const copies_work_t *w) {
    const verdict_t *v = &w->verdict;
    if (w->memory->second_id != v->second.id) w->memory->unwhole_since_ms = 0;
    w->memory->second_id = v->second.id;
    const bool may_place =
        (!v->is_whole || !w->second) && !object_annotation(&w->volume->base, ANNOTATION_MOVING);
    return (copies_view_t){.verdict = v,
                           .revision = informer_revision(controller_cache(w->c, VOLUMES)),
                           .primary_is_ready = w->primary && node_is_ready(w->primary->status),
                           .second_is_ready = w->second && node_is_ready(w->second->status),
                           .second_is_stopped = w->second && node_is_restarting(w->second->status),
                           .second_is_gone = !w->second,
                           .is_failover_due = is_failover_due(w),
                           .is_second_wanted = is_second_wanted(w),
                           .is_ending = volume_is_ending(w->volume),
                           .unwhole_ms = measure_ms(w, &w->memory->unwhole_since_ms, !v->is_whole),
                           .spare = may_place ? find_spare(w) : NULL,
                           .port = v->port ? 0 : find_port(w)};
}

// ---- writes -------------------------------------------------------------------------------------
// It is deleted with its volume, or before it by a deletion in the foreground. A deleted volume
// that is still bound needs it again.
static void make_secret(const copies_work_t *w) {
    const char *name = arena_printf(w->arena, VERDICT_SECRET_PREFIX "%s", w->record->name);
    if (informer_get(controller_cache(w->c, SECRETS), VERDICT_SECRET_NAMESPACE, name) ||
        volume_is_ending(w->volume) ||
        REPEATED_HAS(w->volume->metadata, finalizers, "foregroundDeletion"))
        return;
    Core__Secret *secret = msg_new(w->arena, &core__secret__descriptor);
    Core__Secret__DataEntry *entry = msg_new(w->arena, &core__secret__data_entry__descriptor);
    Meta__OwnerReference *owner = msg_new(w->arena, &meta__owner_reference__descriptor);
    Meta__ObjectMeta *meta = object_meta(w->arena, &secret->base);
    char *value =
        arena_printf(w->arena, "%016llx%016llx", (unsigned long long)rng_seed_from_kernel(),
                     (unsigned long long)rng_seed_from_kernel());
    entry->key = VERDICT_SECRET_KEY;
    entry->has_value = true;
    entry->value = (ProtobufCBinaryData){strlen(value), (uint8_t *)value};
    owner->apiversion = "v1";
    owner->kind = "PersistentVolume";
    owner->name = w->record->name;
    owner->uid = w->record->uid;
    meta->namespace_ = VERDICT_SECRET_NAMESPACE;
    meta->name = name;
    REPEATED_ADD(w->arena, meta, ownerreferences, owner);
    REPEATED_ADD(w->arena, secret, data, entry);
    controller_create(w->c, controller_kind(w->c, SECRETS), &secret->base);
}

// Returns the node that the pods belong on, or NULL while that stays as it is.
static const Core__Node *place_of_pods(const copies_work_t *w) {
    const verdict_t *v = &w->verdict;
    if (v->is_doubted) return NULL;
    if (v->is_moving && v->handover) return w->second;
    return v->primary.state == COPY_SERVING && !v->handover ? w->primary : NULL;
}

// A later pod on another node has its node name from its template, and would come again.
static void delete_strays(const copies_work_t *w, const char *place) {
    for (const copies_pod_t *p = w->pods; p < w->pods + w->pods_len; p++) {
        const Meta__ObjectMeta *meta = p->pod->metadata;
        if (is_on(p->pod, "") || is_on(p->pod, place)) continue;
        const Core__Node *node = find_node(w->c, p->pod->spec->nodename);
        const volume_copy_t *copy = verdict_copy_on(&w->verdict, p->pod->spec->nodename);
        const bool hangs = copy && copy->reason == COPY_REASON_DISK_HANGS;
        const bool is_lost =
            !w->verdict.handover && (!node || !node_is_ready(node->status) || hangs);
        const bool is_stray = pod_has_started(p->pod) || time_wall_ms(meta->creationtimestamp) <=
                                                             w->memory->moved_wall_ms + STRAY_MS;
        const bool is_going =
            meta->deletiontimestamp && (!is_lost || !meta->deletiongraceperiodseconds);
        if (!is_stray || is_going) continue;
        controller_event(w->c, controller_kind(w->c, PODS), &p->pod->base, EVENT_NORMAL,
                         "VolumeMoved", "Its claim %s moves to node %s", w->claim->name, place);
        controller_delete(w->c, controller_kind(w->c, PODS), meta->namespace_, meta->name,
                          &(api_delete_options_t){.uid = meta->uid, .has_grace = is_lost});
    }
}

static void move_pods(const copies_work_t *w) {
    const Core__Node *place = place_of_pods(w);
    const int64_t now_wall_ms = actor_wall_ms(controller_actor(w->c));
    if (!w->memory->moved_wall_ms) w->memory->moved_wall_ms = now_wall_ms;
    if (!place) return;
    Core__VolumeNodeAffinity *affinity = volume_affinity_to(w->arena, place);
    const Core__VolumeNodeAffinity *present = w->volume->spec->nodeaffinity;
    if (present && msg_equal(&affinity->base, &present->base))
        return delete_strays(w, place->metadata->name);
    Core__PersistentVolume *next = msg_dup(w->arena, &w->volume->base);
    next->spec->nodeaffinity = affinity;
    w->memory->moved_wall_ms = now_wall_ms;
    controller_update(w->c, controller_kind(w->c, VOLUMES), NULL, &next->base);
}

// `troupe status` reads no pods, so the volume names one that prevents its failover.
static void name_bound_pod(const copies_work_t *w, const copies_view_t *view) {
    const Core__Pod *pod = w->verdict.is_whole && view->second_is_ready ? find_bound_pod(w) : NULL;
    const char *name = pod ? pod->metadata->name : NULL;
    if (streq(or_empty(name), or_empty(object_annotation(&w->volume->base, ANNOTATION_BOUND_POD))))
        return;
    controller_patch(
        w->c, controller_kind(w->c, VOLUMES), "", w->record->name, NULL,
        json_printf(w->arena,
                    name ? "{'metadata':{'annotations':{'" ANNOTATION_BOUND_POD "':'%s'}}}"
                         : "{'metadata':{'annotations':{'" ANNOTATION_BOUND_POD "':null}}}",
                    name),
        0);
}

// The progress of a sync is no event.
static void report(const copies_work_t *w, const copies_view_t *view) {
    const verdict_scene_t scene = {.claim = w->claim->key,
                                   .verdict = &w->verdict,
                                   .primary_is_ready = view->primary_is_ready,
                                   .second_is_ready = view->second_is_ready};
    const char *problem = verdict_problem(w->arena, &scene);
    if (problem && verdict_is_catching_up(&scene)) return;
    const char *text = problem
                           ? problem
                           : arena_printf(w->arena, "It is served on %s, and %s has a current copy",
                                          w->verdict.primary.node, w->verdict.second.node);
    const uint32_t hash = hash_fnv32a(text, strlen(text));
    if (hash != w->memory->said)
        controller_event(w->c, controller_kind(w->c, CLAIMS), w->claim->object,
                         problem ? EVENT_WARNING : EVENT_NORMAL,
                         problem ? "VolumeDegraded" : "VolumeWhole", "%s", text);
    w->memory->said = hash;
}

static void sync(controller_t *c, const char *key) {
    copies_work_t w = {.c = c,
                       .arena = controller_arena(c),
                       .record = informer_get_key(controller_cache(c, VOLUMES), key)};
    w.volume = w.record ? RECORD_AS(Core__PersistentVolume, w.record) : NULL;
    if (!w.volume || !verdict_of(w.arena, w.volume, &w.verdict)) return controller_forget(c, key);
    const Core__ObjectReference *ref = w.volume->spec->claimref;
    w.claim = ref ? informer_get(controller_cache(c, CLAIMS), or_empty(ref->namespace_),
                                 or_empty(ref->name))
                  : NULL;
    if (w.claim && !volume_is_for(w.volume, RECORD_AS(Core__PersistentVolumeClaim, w.claim)))
        w.claim = NULL;
    w.primary = find_node(c, w.verdict.primary.node);
    w.second = find_node(c, w.verdict.second.node);
    w.memory = controller_memory(c, key);
    find_pods(&w);
    make_secret(&w);
    controller_touch_after(c, key, REVISIT_MS);
    const copies_view_t view = view_of(&w);
    verdict_t next;
    if (copies_plan(&view, &next))
        return controller_patch(c, controller_kind(c, VOLUMES), "", w.record->name, NULL,
                                verdict_patch(w.arena, &next), w.record->revision);
    move_pods(&w);
    name_bound_pod(&w, &view);
    if (w.claim) report(&w, &view);
}

const controller_def_t copies_controller = {
    .name = "replicated-volume-controller",
    .follows = follows,
    .state_size = sizeof(copies_state_t),
    .memory_size = sizeof(copies_memory_t),
    .start = start,
    .sync = sync,
};
