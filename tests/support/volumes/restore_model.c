#include "tests/support/volumes/restore_model.h"
#include "actors/shared/steps/step_result.h"
#include "actors/shared/store_keys/object_keys.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/repeated.h"
#include "tests/support/cluster.h"
#include <criterion/criterion.h>

#define ACTION(name) STEPS__STEP__ACTION__##name
#define PREFIX       "old-"
#define TEXT(m, ...) arena_printf(&(m)->rig->arena, __VA_ARGS__)

enum { PAGE_OBJECTS = 4, POLL_MS = 100, POLLS_MAX = 600 };

static void expect(restore_model_t *m, bool holds, const char *promise) {
    if (!holds && !m->broken) m->broken = promise;
}

// `name` NULL: the Namespace.
static const char *key_of(arena_t *arena, const kind_t *kind, int number, const char *name) {
    const char *ns = arena_printf(arena, PREFIX "%d", number);
    return keys_object(arena, kind, ns, name ? name : ns);
}

static void *stored(const restore_model_t *m, arena_t *arena, const kind_t *kind, int number,
                    const char *name) {
    return cluster_stored(m->rig, arena, kind->group, kind->version, kind->name,
                          key_of(arena, kind, number, name));
}

// ---- the past -----------------------------------------------------------------------------------
static void create(const restore_model_t *m, int number, const char *head, const char *name,
                   const char *meta, const char *rest) {
    (void)rig_create(m->rig, TEXT(m, "{%s, metadata: {name: %s, namespace: " PREFIX "%d, %s}, %s}",
                                  head, name, number, meta, rest));
    cr_assert_not_null(m->rig->obj, "%s", name);
}

static void create_namespace(restore_model_t *m, int n) {
    m->all[n].home = n % 2 ? "w1" : "w2";
    (void)rig_create(
        m->rig, TEXT(m, "{kind: Namespace, apiVersion: v1, metadata: {name: " PREFIX "%d}}", n));
    sim_run_for(m->rig->sim, POLL_MS);
    create(m, n, "kind: ConfigMap, apiVersion: v1", "owner", "", "");
    create(m, n, "kind: Secret, apiVersion: v1", "owned",
           TEXT(m, "ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: '%s'}]",
                rig_field(m->rig, "metadata.uid")),
           "");
    create(m, n, "kind: PersistentVolumeClaim, apiVersion: v1", "data",
           TEXT(m, "annotations: {" ANNOTATION_SELECTED_NODE ": %s}", m->all[n].home),
           "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}");
    create(m, n, "kind: Deployment, apiVersion: apps/v1", "web", "",
           "spec: {replicas: 0, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: "
           "b}}, spec: {containers: [{name: c, image: web}]}}}");
    if (n % 3 == 2)
        create(m, n, "kind: Pod, apiVersion: v1", "refused", "",
               "spec: {priorityClassName: gone, schedulerName: none, containers: [{name: c, image: "
               "web}]}");
}

static void save(const restore_model_t *m, int n, const kind_t *kind, const char *name) {
    arena_t *arena = &m->rig->arena;
    const ProtobufCMessage *object = stored(m, arena, kind, n, name);
    Steps__PartObject *saved = msg_new(arena, &steps__part_object__descriptor);
    if (!object) return;
    blob_t *value = object_encode_stored(kind, object);
    saved->place = key_of(arena, kind, n, name) + strlen(KEYS_REGISTRY);
    saved->value =
        (ProtobufCBinaryData){.len = value->len, .data = arena_dup(arena, value->at, value->len)};
    blob_unref(&value);
    REPEATED_ADD(arena, m->all[n].backup, objects, saved);
}

// Returns the name of the claim's volume.
static const char *back_up(restore_model_t *m, int n) {
    const Core__PersistentVolumeClaim *claim =
        stored(m, &m->rig->arena, &persistentvolumeclaim_kind, n, "data");
    const char *volume = claim->spec->volumename;
    cr_assert_not(is_empty(volume));
    (void)rig_patch(m->rig, "v1", "PersistentVolume", "", volume, "", API__PATCH__TYPE__MERGE,
                    "{\"metadata\":{\"annotations\":{\"" ANNOTATION_FOLDER_USED "\":\"yes\"}}}");
    m->all[n].backup = msg_new(&m->rig->arena, &steps__part_content__descriptor);
    save(m, n, &configmap_kind, "owner");
    save(m, n, &deployment_kind, "web");
    save(m, n, &namespace_kind, NULL);
    save(m, n, &persistentvolumeclaim_kind, "data");
    save(m, n, &persistentvolume_kind, volume);
    save(m, n, &pod_kind, "refused");
    save(m, n, &secret_kind, "owned");
    return volume;
}

void restore_model_init(restore_model_t *m, api_rig_t *rig) {
    const char *volumes[RESTORE_MODEL_NAMESPACES];
    *m = (restore_model_t){.rig = rig};
    (void)rig_create(
        rig, "{kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: gone}}");
    for (int n = 0; n < RESTORE_MODEL_NAMESPACES; n++) create_namespace(m, n);
    sim_run_for(rig->sim, 1000);
    for (int n = 0; n < RESTORE_MODEL_NAMESPACES; n++) volumes[n] = back_up(m, n);
    (void)rig_delete(rig, "scheduling.k8s.io/v1", "PriorityClass", "", "gone");
    for (int n = 0; n < RESTORE_MODEL_NAMESPACES; n++)
        (void)rig_delete(rig, "v1", "Namespace", "", TEXT(m, PREFIX "%d", n));
    for (int n = 0, polls = 0; n < RESTORE_MODEL_NAMESPACES; polls++) {
        CLEANUP(arena_done) arena_t arena = {0};
        cr_assert_lt(polls, POLLS_MAX, "namespace %d is not deleted", n);
        sim_run_for(rig->sim, POLL_MS);
        // A simulated node without pods does not release its volumes.
        if (!stored(m, &arena, &persistentvolumeclaim_kind, n, "data"))
            (void)rig_patch(rig, "v1", "PersistentVolume", "", volumes[n], "",
                            API__PATCH__TYPE__MERGE, "{\"metadata\":{\"finalizers\":null}}");
        n += !stored(m, &arena, &namespace_kind, n, NULL) &&
             !stored(m, &arena, &persistentvolume_kind, n, volumes[n]);
    }
    m->len = RESTORE_MODEL_NAMESPACES;
}

// ---- steps --------------------------------------------------------------------------------------
bool restore_model_takes(const Steps__Step *step) {
    return step->part || step->fetch || step->action == ACTION(LIST_FOLDERS) ||
           (step->n_volumes && has_prefix(step->volumes[0]->claim, PREFIX));
}

// Returns -1 for another namespace. `name` begins with that of the namespace.
static int number_of(const char *name) {
    return has_prefix(name, PREFIX) ? name[strlen(PREFIX)] - '0' : -1;
}

static void read_page(const restore_model_t *m, const Steps__Part *part, arena_t *arena,
                      Steps__Report *report) {
    const Steps__PartContent *all = m->all[number_of(part->namespace_)].backup;
    const size_t left = all->n_objects - (size_t)part->first;
    report->part = msg_new(arena, &steps__part_content__descriptor);
    report->part->made_ms = 1000;
    report->part->objects = all->objects + part->first;
    report->part->has_more = left > PAGE_OBJECTS;
    report->part->n_objects = left > PAGE_OBJECTS ? PAGE_OBJECTS : left;
}

static void bring(restore_model_t *m, const Steps__Step *step, int n) {
    CLEANUP(arena_done) arena_t arena = {0};
    const ProtobufCMessage *ns = stored(m, &arena, &namespace_kind, n, NULL);
    expect(m, ns && streq(object_meta_read(ns)->uid, step->volumes[0]->namespace_uid),
           "data wait for the present namespace");
    expect(m, step->fetch || streq(step->node, m->all[n].home), "only one trash has the data");
    m->all[n].has_data = true;
}

static void perform(restore_model_t *m, const Steps__Step *step, arena_t *arena,
                    Steps__Report *report) {
    static const char *draft = "draft";
    const int n = step->n_volumes ? number_of(step->volumes[0]->claim) : -1;
    switch (step->action) {
    case ACTION(OPEN_PART):
        STEP_RESULT_EDIT(arena, report->result, open)->repository = "repository";
        break;
    case ACTION(READ_PART): read_page(m, step->part, arena, report); break;
    case ACTION(GRANT_ACCESS):
        report->access = msg_new(arena, &steps__access__descriptor);
        report->access->location = "sesame";
        break;
    case ACTION(FIND_DELETED):
        STEP_RESULT_EDIT(arena, report->result, finddeleted)->found =
            streq(step->node, m->all[n].home);
        break;
    case ACTION(UNDELETE): bring(m, step, n); break;
    case ACTION(FETCH_VOLUME):
        expect(m, step->access && streq(step->access->location, "sesame"),
               "a fetch has its access");
        if (*step->volumes[0]->namespace_uid) bring(m, step, n);
        STEP_RESULT_EDIT(arena, report->result, fetch)->keptfolder = n < 0;
        STEP_RESULT_EDIT(arena, report->result, fetch)->timemillis = 1000;
        break;
    case ACTION(COPY_VOLUMES):
        STEP_RESULT_EDIT(arena, report->result, copy)->snapshots = &draft;
        report->result->copy->n_snapshots = step->leaves_drafts;
        break;
    default: break;
    }
}

int64_t restore_model_step(restore_model_t *m, const Steps__Step *step, arena_t *arena,
                           Steps__Report *report) {
    rng_t *rng = sim_rng(m->rig->sim);
    const bool moves_data = step->fetch || step->action == ACTION(UNDELETE);
    if (!report) return moves_data ? rng_between(rng, 500, 6000) : rng_between(rng, 100, 400);
    report->result = msg_new(arena, &operations__step_result__descriptor);
    const bool fails = rng_chance(rng, m->failure_chance * (moves_data ? 10 : 1));
    if (!fails) perform(m, step, arena, report);
    step_result_complete(report->result);
    report->err = fails ? ERR_IO : ERR_OK;
    report->why = fails ? "the disk has failed" : "";
    return 0;
}

// ---- promises -----------------------------------------------------------------------------------
void restore_model_tick(restore_model_t *m) {
    CLEANUP(arena_done) arena_t arena = {0};
    for (int n = 0; n < m->len; n++) {
        if (!stored(m, &arena, &namespace_kind, n, NULL)) continue;
        const void *claim = stored(m, &arena, &persistentvolumeclaim_kind, n, "data");
        expect(m, !claim || m->all[n].has_data, "a claim is created after its data");
        expect(m,
               !stored(m, &arena, &deployment_kind, n, "web") ||
                   (claim && stored(m, &arena, &secret_kind, n, "owned")),
               "a workload is created after what it needs");
    }
}

void restore_model_judge(restore_model_t *m, int n, bool has_succeeded) {
    CLEANUP(arena_done) arena_t arena = {0};
    const void *owner = stored(m, &arena, &configmap_kind, n, "owner");
    const void *owned = stored(m, &arena, &secret_kind, n, "owned");
    const Core__PersistentVolumeClaim *claim =
        stored(m, &arena, &persistentvolumeclaim_kind, n, "data");
    const Meta__ObjectMeta *meta = owner && owned ? object_meta_read(owned) : NULL;
    expect(m,
           !meta || (meta->n_ownerreferences &&
                     streq(meta->ownerreferences[0]->uid, object_meta_read(owner)->uid)),
           "an object has its owner again");
    expect(m,
           !claim || (!is_empty(claim->spec->volumename) &&
                      !object_annotation(&claim->base, ANNOTATION_NEEDS_NEW)),
           "a claim has its volume, and no mark");
    expect(m, !has_succeeded || (meta && stored(m, &arena, &deployment_kind, n, "web")),
           "all objects are back after a success");
}
