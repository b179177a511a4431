// Backups, moves, restores and upgrades, several at a time, under faults: no confirmed write is
// lost, every operation ends, and nothing stays fenced, locked or stopped. volume_model.h stands
// for the nodes' disks.
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/canary.h"
#include "tests/support/cluster.h"
#include "tests/support/leaks.h"
#include "tests/support/seeds.h"
#include "tests/support/volumes/restore_model.h"
#include "tests/support/volumes/upgrade_model.h"
#include "tests/support/volumes/volume_model.h"
#include <criterion/criterion.h>

enum { TICK_MS = 100, ROUNDS = 10, OPERATIONS_MAX = 2 * ROUNDS, END_MS = 10 * 60 * 1000 };

typedef struct {
    api_rig_t *rig;
    volume_model_t model;
    upgrade_model_t versions;
    restore_model_t deleted;
    int restorers[RESTORE_MODEL_NAMESPACES], restored; // the operation of each namespace so far
    kubelet_args_t kubelet, runtime;
    const kind_t *kinds[OPERATIONS_MAX]; // of the operations "op-0" …
    bool is_judged[OPERATIONS_MAX];
    int len;
    const kind_t *focus; // most operations are of this kind; NULL: none is preferred
} volume_world_t;

static const char *const nodes[] = {"m1", "m2", "w1", "w2", "w3"};
#define ONE_OF(w, list) (list)[rng_below(sim_rng((w)->rig->sim), LENGTH_OF(list))]
#define CHANCE(w, p)    rng_chance(sim_rng((w)->rig->sim), p)
#define TEXT(w, ...)    arena_printf(&(w)->rig->arena, __VA_ARGS__)

static void *stored(const volume_world_t *w, arena_t *arena, const kind_t *kind, const char *name) {
    return cluster_stored(w->rig, arena, kind->group, kind->version, kind->name,
                          arena_printf(arena, "/registry/%s/%s", kind->storage_prefix, name));
}

static const operation_t *stored_operation(const volume_world_t *w, arena_t *arena, int i) {
    return stored(w, arena, w->kinds[i], arena_printf(arena, "op-%d", i));
}

// Returns how many operations have not ended.
static int check_store(volume_world_t *w) {
    CLEANUP(arena_done) arena_t arena = {0};
    int open = 0, on_volumes = 0, backups = 0;
    for (int i = 0; i < w->len; i++) {
        const operation_t *op = stored_operation(w, &arena, i);
        const Operations__OperationStatus *s = op ? operation_status(op) : NULL;
        if (s && w->kinds[i] == &backup_kind && !w->is_judged[i] && operation_has_ended(op)) {
            w->is_judged[i] = true;
            if (streq(s->phase, OPERATION_SUCCEEDED) && w->model.copied[0] != w->model.copied[1])
                w->model.broken = "the volumes of one pod are copied at one moment";
        }
        if (!op || operation_has_ended(op)) continue;
        open++;
        backups += w->kinds[i] == &backup_kind;
        on_volumes += is_empty(s->waitingfor) &&
                      kind_has_word("Checking Copying Stopping Comparing Switching Examining "
                                    "Saving Restarting Reserving Fetching",
                                    or_empty(s->phase));
    }
    for (int n = 0; n < w->restored; n++) {
        const operation_t *op = stored_operation(w, &arena, w->restorers[n]);
        if (w->is_judged[w->restorers[n]] || !op || !operation_has_ended(op)) continue;
        w->is_judged[w->restorers[n]] = true;
        restore_model_judge(&w->deleted, n, streq(op->status->phase, OPERATION_SUCCEEDED));
    }
    if (w->deleted.broken) w->model.broken = w->deleted.broken;
    // A pod that has left the API ends when its node is back.
    if (!backups && w->model.locked_pod && !w->model.broken &&
        stored(w, &arena, &pod_kind, arena_printf(&arena, "default/%s", w->model.locked_pod)))
        w->model.broken = "no pod stays locked without a backup";
    if (on_volumes > 1 && !w->model.broken)
        w->model.broken = "one operation at a time works on volumes";
    return open;
}

static void run_for(volume_world_t *w, int64_t ms) {
    for (; ms > 0 && !w->model.broken; ms -= TICK_MS) {
        sim_run_for(w->rig->sim, TICK_MS);
        (void)volume_model_write(&w->model);
        upgrade_model_tick(&w->versions);
        restore_model_tick(&w->deleted);
        if (w->versions.broken) w->model.broken = w->versions.broken;
        (void)check_store(w);
    }
}

static bool run_to_end(volume_world_t *w) {
    for (int64_t ms = 0; ms < END_MS && check_store(w) && !w->model.broken; ms += 1000)
        run_for(w, 1000);
    return !check_store(w);
}

#define CLAIM(name)                                                        \
    "{kind: PersistentVolumeClaim, apiVersion: v1, metadata: {name: " name \
    "}, spec: {accessModes: "                                              \
    "[ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"

static int64_t on_step(void *model, const Steps__Step *step, arena_t *arena,
                       Steps__Report *report) {
    volume_world_t *w = (volume_world_t *)((char *)model - offsetof(volume_world_t, model));
    if (restore_model_takes(step)) return restore_model_step(&w->deleted, step, arena, report);
    return step->upgrade ? upgrade_model_step(&w->versions, step, arena, report)
                         : volume_model_kubelet(model).sim_step(model, step, arena, report);
}

static void world_init(volume_world_t *w, uint64_t seed) {
    *w = (volume_world_t){.rig = cluster_new(seed, 0)};
    volume_model_init(&w->model, seed);
    upgrade_model_init(&w->versions, w->rig->sim, nodes, LENGTH_OF(nodes));
    w->kubelet = volume_model_kubelet(&w->model);
    w->kubelet.sim_step = on_step;
    w->kubelet.has_runtime = true; // containers outlive a kubelet, with their locks
    w->runtime = kubelet_args_filled(&w->rig->arena, &w->kubelet, "");
    cluster_add_master(w->rig, "m2", true);
    for (size_t i = 0; i < LENGTH_OF(nodes); i++) {
        sim_t *sim = w->rig->sim;
        const char *node = nodes[i];
        cr_assert_not(sim_spawn(sim, node, node, &runtime_sim_actor, node, &w->runtime, NULL));
        cr_assert_not(sim_spawn(sim, node, node, &kubelet_actor, node, &w->kubelet, NULL));
    }
    sim_run_for(w->rig->sim, 3000);
    rig_create(w->rig, CLAIM("a"));
    rig_create(w->rig, CLAIM("b"));
    rig_create(
        w->rig,
        "{kind: Deployment, apiVersion: apps/v1, metadata: {name: db}, spec: {selector: "
        "{matchLabels: "
        "{app: db}}, strategy: {type: Recreate}, template: {metadata: {labels: {app: db}, "
        "annotations: "
        "{troupe.io/before-backup: lock, troupe.io/after-backup: unlock}}, spec: {"
        "terminationGracePeriodSeconds: 1, containers: [{name: c, image: db}], volumes: "
        "[{name: a, persistentVolumeClaim: {claimName: a}}, {name: b, persistentVolumeClaim: "
        "{claimName: b}}]}}}}");
    cluster_expect_ready(w->rig, "db", 1);
    for (const char *claim = "a"; claim; claim = *claim == 'a' ? "b" : NULL) {
        rig_get(w->rig, "v1", "PersistentVolumeClaim", "default", claim);
        const char *volume = rig_field(w->rig, "spec.volumeName");
        volume_model_add(&w->model, object_annotation(w->rig->obj, ANNOTATION_SELECTED_NODE),
                         volume);
        rig_patch(w->rig, "v1", "PersistentVolume", "", volume, "", API__PATCH__TYPE__MERGE,
                  "{\"metadata\":{\"annotations\":{\"" ANNOTATION_FOLDER_USED "\":\"yes\"}}}");
    }
}

static void world_done(volume_world_t *w) {
    rig_destroy(&w->rig);
    volume_model_done(&w->model);
    upgrade_model_done(&w->versions);
}

// `node` NULL: a Backup.
static void create(volume_world_t *w, const char *node) {
    w->kinds[w->len] = node ? &volumemove_kind : &backup_kind;
    rig_create(
        w->rig,
        node ? TEXT(w,
                    "{kind: VolumeMove, apiVersion: troupe.io/v1, metadata: {name: op-%d}, spec: "
                    "{namespace: default, claim: a, node: %s, replaceFolders: true}}",
                    w->len, node)
             : TEXT(w,
                    "{kind: Backup, apiVersion: troupe.io/v1, metadata: {name: op-%d}, spec: "
                    "{node: m%d}}",
                    w->len, 1 + w->len % 2));
    w->len++;
}

static void create_upgrade(volume_world_t *w, bool is_bad) {
    w->kinds[w->len] = &upgrade_kind;
    rig_create(w->rig, TEXT(w,
                            "{kind: Upgrade, apiVersion: troupe.io/v1, metadata: {name: op-%d}, "
                            "spec: {node: m%d, files: [{path: /%d%s, sha256: '%064d'}]}}",
                            w->len, 1 + w->len % 2, w->len, is_bad ? "-bad" : "", 0));
    w->len++;
}

static void create_restore(volume_world_t *w, const char *spec) {
    w->kinds[w->len] = &restore_kind;
    rig_create(
        w->rig,
        TEXT(w, "{kind: Restore, apiVersion: troupe.io/v1, metadata: {name: op-%d}, spec: {%s}}",
             w->len, spec));
    w->len++;
}

// The next deleted namespace, from the trash or from the backup.
static void restore_next(volume_world_t *w, bool is_undelete) {
    const int n = w->restored++;
    w->restorers[n] = w->len;
    create_restore(w, is_undelete
                          ? TEXT(w, "deleted: {resource: ns, name: old-%d}", n)
                          : TEXT(w, "node: m%d, only: {namespace: old-%d}", 1 + w->len % 2, n));
}

static const char *field_of(volume_world_t *w, int i, const char *path) {
    rig_get(w->rig, "troupe.io/v1", w->kinds[i]->name, "", TEXT(w, "op-%d", i));
    return w->rig->obj ? rig_field(w->rig, path) : "";
}

static const char *node_of(volume_world_t *w, const char *volume) {
    rig_get(w->rig, "v1", "PersistentVolume", "", volume);
    return rig_field(
        w->rig, "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values[0]");
}

static const char *other_worker(volume_world_t *w) {
    return streq(node_of(w, w->model.volumes[0]), "w1") ? "w2" : "w1";
}

// Returns what is wrong after the end of all operations, or NULL.
static const char *find_fault(volume_world_t *w) {
    if (!run_to_end(w) && !w->model.broken) return "an operation does not end";
    for (int i = 0; i < 600 && !volume_model_write(&w->model); i++) run_for(w, TICK_MS);
    for (int n = 0; n < w->restored; n++) restore_model_judge(&w->deleted, n, false);
    if (w->deleted.broken) return w->deleted.broken;
    if (w->model.broken) return w->model.broken;
    if (volume_model_leftover(&w->model)) return volume_model_leftover(&w->model);
    for (size_t i = 0; i < LENGTH_OF(w->model.volumes); i++) {
        (void)node_of(w, w->model.volumes[i]);
        if (object_annotation(w->rig->obj, ANNOTATION_MOVING)) return "a volume keeps its mark";
    }
    return volume_model_write(&w->model) ? NULL : "the pod does not write again";
}

// ---- without faults -----------------------------------------------------------------------------
Test(operations, a_backup_and_a_move_succeed_one_after_the_other)
{
    volume_world_t w;
    world_init(&w, 1);
    const char *to = other_worker(&w);
    create(&w, to);
    create(&w, NULL);
    run_for(&w, 3000);
    cr_expect_str_eq(field_of(&w, 1, "status.waitingFor"), "volumemove.troupe.io/op-0");
    cr_expect_str_eq(or_empty(find_fault(&w)), "");
    for (int i = 0; i < 2; i++)
        cr_expect_str_eq(field_of(&w, i, "status.phase"), "Succeeded", "%s",
                         rig_field(w.rig, "status.message"));
    cr_expect_str_eq(node_of(&w, w.model.volumes[1]), to);
    cr_expect_not_null(object_annotation(w.rig->obj, BACKUP_TIME_KEY));
    cr_expect(w.model.files == 1 && w.model.copies == 1 && w.model.switches == 2);
    world_done(&w);
    ASSERT_NO_LEAKS();
}

Test(operations, a_step_goes_on_through_a_new_leader_and_is_not_done_again)
{
    volume_world_t w;
    world_init(&w, 2);
    create(&w, NULL);
    while (!streq(field_of(&w, 0, "status.steps[3].name"), "copy the volumes"))
        sim_run_for(w.rig->sim, 10);
    sim_run_for(w.rig->sim, 450);
    sim_kill(w.rig->sim, "controllers/m1", "test");
    sim_kill(w.rig->sim, "controllers/m2", "test");
    cr_expect_str_eq(or_empty(find_fault(&w)), "");
    cr_expect_str_eq(field_of(&w, 0, "status.phase"), "Succeeded");
    cr_expect_eq(w.model.copies, 1);
    world_done(&w);
    ASSERT_NO_LEAKS();
}

Test(operations, a_backup_goes_on_after_a_reboot_of_its_master)
{
    volume_world_t w;
    world_init(&w, 3);
    create(&w, NULL);
    while (!*field_of(&w, 0, "status.node")) sim_run_for(w.rig->sim, 10);
    const char *lost = field_of(&w, 0, "status.node");
    sim_crash_process(w.rig->sim, lost);
    volume_model_crash(&w.model, lost);
    run_for(&w, 45 * 1000);
    sim_restart_process(w.rig->sim, lost);
    cr_expect_str_eq(or_empty(find_fault(&w)), "");
    cr_expect_str_eq(field_of(&w, 0, "status.node"), lost);
    cr_expect_str_eq(field_of(&w, 0, "status.phase"), "Succeeded", "%s",
                     rig_field(w.rig, "status.message"));
    world_done(&w);
    ASSERT_NO_LEAKS();
}

Test(operations, an_upgrade_restarts_all_machines_between_other_operations)
{
    volume_world_t w;
    world_init(&w, 5);
    create(&w, other_worker(&w));
    create_upgrade(&w, false);
    run_for(&w, 4000);
    cr_expect_str_eq(field_of(&w, 1, "status.waitingFor"), "volumemove.troupe.io/op-0");
    while (!w.versions.confirmed && !w.model.broken && check_store(&w)) run_for(&w, TICK_MS);
    create(&w, NULL);
    cr_expect_str_eq(or_empty(find_fault(&w)), "");
    for (int i = 0; i < 3; i++)
        cr_expect_str_eq(field_of(&w, i, "status.phase"), "Succeeded", "%s",
                         rig_field(w.rig, "status.message"));
    cr_expect_eq(w.versions.confirmed, LENGTH_OF(nodes));
    world_done(&w);
    ASSERT_NO_LEAKS();
}

static bool leaves_a_trial(void) {
    volume_world_t w;
    world_init(&w, 6);
    create_upgrade(&w, false);
    while (!upgrade_model_has_trial(&w.versions) && !w.model.broken && check_store(&w))
        run_for(&w, TICK_MS);
    rig_patch(w.rig, "troupe.io/v1", "Upgrade", "", "op-0", "", API__PATCH__TYPE__MERGE,
              "{\"spec\":{\"cancel\":true}}");
    cr_expect(run_to_end(&w));
    cr_expect_str_eq(field_of(&w, 0, "status.phase"), "Cancelled");
    const bool is_left = upgrade_model_has_trial(&w.versions) || w.versions.confirmed;
    world_done(&w);
    return is_left;
}

Test(operations, an_upgrade_that_is_given_up_ends_when_its_machine_has_gone_back)
{
    cr_expect_not(leaves_a_trial());
    if (canary_plant(CANARY_UPGRADE_LEAVES_TRIAL)) cr_expect(leaves_a_trial());
    ASSERT_NO_LEAKS();
}

// The step is repeated after the machine has gone back.
static bool repeats_a_trial(void) {
    volume_world_t w;
    world_init(&w, 9);
    create_upgrade(&w, true);
    while (!upgrade_model_has_trial(&w.versions) && check_store(&w)) run_for(&w, TICK_MS);
    while (upgrade_model_has_trial(&w.versions) && !w.model.broken) run_for(&w, TICK_MS);
    sim_kill(w.rig->sim, "kubelet/m1", "test");
    sim_kill(w.rig->sim, "kubelet/m2", "test");
    const bool is_repeated = find_fault(&w);
    world_done(&w);
    return is_repeated;
}

Test(operations, a_failed_trial_is_not_begun_again)
{
    cr_expect_not(repeats_a_trial());
    if (canary_plant(CANARY_UPGRADE_REPEATS_TRIAL)) cr_expect(repeats_a_trial());
    ASSERT_NO_LEAKS();
}

Test(operations, only_old_ones_of_the_verbs_are_deleted)
{
    volume_world_t w;
    world_init(&w, 4);
    create(&w, NULL);
    for (int i = 0; i < 7; i++) {
        rig_create(w.rig, TEXT(&w,
                               "{kind: Backup, apiVersion: troupe.io/v1, metadata: {name: n%d, "
                               "labels: {" OPERATION_CREATOR ": schedule}}, spec: {node: m1}}",
                               i));
        sim_run_for(w.rig->sim, 4000);
    }
    cr_expect_str_eq(rig_list(w.rig, "troupe.io/v1", "Backup", &(Api__List)API__LIST__INIT),
                     "n2 n3 n4 n5 n6 op-0");
    world_done(&w);
    ASSERT_NO_LEAKS();
}

Test(operations, each_form_of_a_restore_goes_on_through_new_leaders)
{
    volume_world_t w;
    world_init(&w, 5);
    restore_model_init(&w.deleted, w.rig);
    restore_next(&w, true);
    restore_next(&w, false);
    restore_next(&w, true);
    create_restore(&w, "node: m1, missingVolumes: true");
    for (int i = 0; i < 12; i++) {
        run_for(&w, 1700);
        sim_kill(w.rig->sim, i % 2 ? "controllers/m1" : "controllers/m2", "test");
    }
    cr_expect_str_eq(or_empty(find_fault(&w)), "");
    for (int i = 0; i < w.len; i++)
        cr_expect_str_eq(field_of(&w, i, "status.phase"), i == 2 ? "Failed" : "Succeeded", "%d: %s",
                         i, rig_field(w.rig, "status.message"));
    cr_expect(has_prefix(field_of(&w, 2, "status.notes[0]"), "Pod old-2/refused: FAILED"));
    create_restore(&w, "deleted: {resource: ns, name: old-0}");
    cr_assert(run_to_end(&w));
    cr_expect(has_prefix(field_of(&w, 4, "status.message"), "no deleted namespace"));
    world_done(&w);
    ASSERT_NO_LEAKS();
}

// Leaves op-1, the restore of old-0, waiting for its lock.
static void restore_behind_move(volume_world_t *w, uint64_t seed) {
    world_init(w, seed);
    restore_model_init(&w->deleted, w->rig);
    create(w, other_worker(w));
    create_restore(w, "deleted: {resource: ns, name: old-0}");
    for (int i = 0; i < 100 && !*field_of(w, 1, "status.waitingFor"); i++) run_for(w, TICK_MS);
    cr_assert_str_eq(field_of(w, 1, "status.waitingFor"), "volumemove.troupe.io/op-0");
}

#define NAMESPACE "{kind: Namespace, apiVersion: v1, metadata: {name: old-0}}"
#define OWNER     "{kind: ConfigMap, apiVersion: v1, metadata: {name: owner, namespace: old-0}, "

Test(operations, a_restore_plans_again_after_its_wait)
{
    volume_world_t w;
    restore_behind_move(&w, 6);
    rig_create(w.rig, NAMESPACE);
    cr_assert_not_null(w.rig->obj, "nothing is created during the wait");
    rig_create(w.rig, OWNER "data: {a: new}}");
    cr_assert(run_to_end(&w));
    cr_expect(strstr(field_of(&w, 1, "status.message"), "may have another owner"));
    cr_expect_not(w.deleted.all[0].has_data);
    world_done(&w);
    ASSERT_NO_LEAKS();
}

static bool exists(volume_world_t *w, const kind_t *kind, const char *name) {
    CLEANUP(arena_done) arena_t arena = {0};
    return stored(w, &arena, kind, name);
}

static void delay_controllers(volume_world_t *w) {
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT;
    rule.name = "late";
    rule.from = "controllers/*";
    rule.to = "apiserver/*";
    rule.kind = ACTOR__FAULT_RULE__KIND__DELAY;
    rule.probability = 1;
    rule.delay_ms = 500;
    sim_set_fault(w->rig->sim, &rule);
}

// Delays op-0, the undelete of old-0, when it has created this object.
static void restore_until(volume_world_t *w, const kind_t *kind, const char *name) {
    world_init(w, 7);
    restore_model_init(&w->deleted, w->rig);
    w->deleted.len = 0; // the test breaks what the model promises
    create_restore(w, "deleted: {resource: ns, name: old-0}");
    for (int ms = 0; ms < 60 * 1000 && !exists(w, kind, name); ms++) sim_run_for(w->rig->sim, 1);
    cr_assert(exists(w, kind, name));
    delay_controllers(w);
}

static const char *resume_to_end(volume_world_t *w) {
    sim_clear_faults(w->rig->sim);
    cr_assert(run_to_end(w));
    return field_of(w, 0, "status.message");
}

Test(operations, a_namespace_that_is_replaced_between_two_creations_gets_no_object)
{
    volume_world_t w;
    restore_until(&w, &configmap_kind, "old-0/owner");
    rig_delete(w.rig, "v1", "Namespace", "", "old-0");
    cr_assert_str_eq(rig_update(w.rig, NAMESPACE, "finalize"), "DELETED");
    cr_assert_str_eq(rig_create(w.rig, NAMESPACE), "CREATED");
    cr_assert_not(exists(&w, &deployment_kind, "old-0/web"));
    cr_expect(strstr(resume_to_end(&w), "may have another owner"));
    cr_expect_not(exists(&w, &deployment_kind, "old-0/web"));
    world_done(&w);
    ASSERT_NO_LEAKS();
}

Test(operations, a_restore_does_not_replace_the_data_of_a_claim_that_came_meanwhile)
{
    volume_world_t w;
    restore_until(&w, &namespace_kind, "old-0");
    rig_create(w.rig, CLAIM("data, namespace: old-0"));
    cr_expect(strstr(resume_to_end(&w), "was created meanwhile"));
    cr_expect_not(w.deleted.all[0].has_data);
    world_done(&w);
    ASSERT_NO_LEAKS();
}

Test(operations, a_claim_that_is_deleted_before_it_is_bound_ends_the_restore_soon)
{
    volume_world_t w;
    restore_until(&w, &namespace_kind, "old-0");
    while (!streq(field_of(&w, 0, "status.plan.claims[0].state"), "Binding") && check_store(&w))
        sim_run_for(w.rig->sim, 10);
    rig_patch(w.rig, "v1", "PersistentVolumeClaim", "old-0", "data", "", API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"finalizers\":null}}");
    rig_delete(w.rig, "v1", "PersistentVolumeClaim", "old-0", "data");
    const char *message = resume_to_end(&w);
    cr_expect(strstr(message, "was deleted meanwhile"), "%s", message);
    world_done(&w);
    ASSERT_NO_LEAKS();
}

Test(operations, an_object_whose_name_is_taken_meanwhile_keeps_its_copy)
{
    volume_world_t w;
    restore_until(&w, &namespace_kind, "old-0");
    rig_create(w.rig, OWNER "data: {a: new}}");
    cr_expect_str_eq(resume_to_end(&w), "");
    cr_expect(strstr(field_of(&w, 0, "status.notes[0]"), "old-0/owner: exists already"));
    create_restore(&w, "deleted: {resource: cm, namespace: old-0, name: owner}");
    create_restore(&w, "deleted: {resource: secret, namespace: old-0, name: owned}");
    cr_assert(run_to_end(&w));
    cr_expect_not(has_prefix(field_of(&w, 1, "status.message"), "no deleted"));
    cr_expect(has_prefix(field_of(&w, 2, "status.message"), "no deleted"));
    world_done(&w);
    ASSERT_NO_LEAKS();
}

Test(operations, a_retained_volume_takes_no_other_claim_after_a_failed_undelete)
{
    volume_world_t w;
    world_init(&w, 8);
    rig_create(w.rig, "{kind: PersistentVolume, apiVersion: v1, metadata: {name: kept}, spec: "
                      "{accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, nfs: {server: s, "
                      "path: /p}}}");
    rig_create(w.rig, "{kind: PersistentVolumeClaim, apiVersion: v1, metadata: {name: c}, spec: "
                      "{accessModes: [ReadWriteOnce], storageClassName: '', resources: {requests: "
                      "{storage: 1Mi}}}}");
    const char *uid = arena_strdup(&w.rig->arena, rig_field(w.rig, "metadata.uid"));
    run_for(&w, 1000);
    rig_delete(w.rig, "v1", "PersistentVolumeClaim", "default", "c");
    rig_create(w.rig, "{kind: ResourceQuota, apiVersion: v1, metadata: {name: q}, spec: {hard: "
                      "{persistentvolumeclaims: '0'}}}");
    run_for(&w, 2000);
    create_restore(&w, "deleted: {resource: pvc, name: c}");
    cr_assert(run_to_end(&w));
    cr_expect(strstr(field_of(&w, 0, "status.notes[1]"), "quota"));
    rig_get(w.rig, "v1", "PersistentVolume", "", "kept");
    cr_expect_str_eq(rig_field(w.rig, "spec.claimRef.uid"), uid);
    world_done(&w);
    ASSERT_NO_LEAKS();
}

Test(operations, a_restore_without_data_waits_for_no_lock_and_keeps_to_its_plan)
{
    volume_world_t w;
    restore_behind_move(&w, 8);
    rig_create(w.rig, NAMESPACE);
    create_restore(&w, "planHash: other, deleted: {resource: cm, namespace: old-0, name: owner}");
    run_for(&w, 300);
    cr_expect(strstr(field_of(&w, 2, "status.message"), "has changed since the plan was shown"));
    create_restore(&w, "deleted: {resource: cm, namespace: old-0, name: owner}");
    run_for(&w, 300);
    cr_expect_str_eq(field_of(&w, 3, "status.phase"), "Succeeded");
    cr_expect_str_eq(field_of(&w, 0, "status.completionTime"), "");
    world_done(&w);
    ASSERT_NO_LEAKS();
}

// ---- with faults --------------------------------------------------------------------------------
static void disturb_messages(volume_world_t *w, int number) {
    static const char *const ends[] = {"controllers/*", "apiserver/m1", "apiserver/m2",
                                       "apiserver/*",   "kubelet/*",    "kubelet/w1",
                                       "store/*"};
    static const Actor__FaultRule__Kind kinds[] = {ACTOR__FAULT_RULE__KIND__DROP,
                                                   ACTOR__FAULT_RULE__KIND__DELAY,
                                                   ACTOR__FAULT_RULE__KIND__PARTITION};
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT;
    rule.name = TEXT(w, "fault-%d", number);
    rule.from = ONE_OF(w, ends);
    rule.to = ONE_OF(w, ends);
    rule.kind = ONE_OF(w, kinds);
    rule.probability = CHANCE(w, 0.5) ? 0.05 : 0.5;
    rule.delay_ms = 20;
    rule.jitter_ms = CHANCE(w, 0.5) ? 200 : 3000;
    rule.both_ways = CHANCE(w, 0.5);
    sim_set_fault(w->rig->sim, &rule);
}

// One of the first operations that have not ended.
static void give_up(volume_world_t *w) {
    CLEANUP(arena_done) arena_t arena = {0};
    int i = 0;
    for (const operation_t *op; i < w->len - 1; i++)
        if ((op = stored_operation(w, &arena, i)) && !operation_has_ended(op) && CHANCE(w, 0.7))
            break;
    if (CHANCE(w, 0.5))
        rig_delete(w->rig, "troupe.io/v1", w->kinds[i]->name, "", TEXT(w, "op-%d", i));
    else
        rig_patch(w->rig, "troupe.io/v1", w->kinds[i]->name, "", TEXT(w, "op-%d", i), "",
                  API__PATCH__TYPE__MERGE, "{\"spec\":{\"cancel\":true}}");
}

static void create_any(volume_world_t *w) {
    static const kind_t *const kinds[] = {&backup_kind,     &backup_kind,     &volumemove_kind,
                                          &volumemove_kind, &volumemove_kind, &restore_kind,
                                          &restore_kind,    &upgrade_kind};
    const kind_t *kind = w->focus && CHANCE(w, 0.6) ? w->focus : ONE_OF(w, kinds);
    if (kind == &upgrade_kind)
        create_upgrade(w, CHANCE(w, 0.4));
    else if (kind != &restore_kind)
        create(w, kind == &backup_kind ? NULL : ONE_OF(w, nodes));
    else if (w->restored < w->deleted.len && CHANCE(w, 0.85))
        restore_next(w, CHANCE(w, 0.5));
    else
        create_restore(w, "node: m1, missingVolumes: true");
}

static void play_round(volume_world_t *w, int round) {
    static const char *const actors[] = {"controllers/m1", "controllers/m2", "apiserver/m1",
                                         "apiserver/m2",   "kubelet/w1",     "kubelet/w2",
                                         "kubelet/m1"};
    static const char *const processes[] = {"control-m1", "control-m2", "api", "w1", "w2", "m1"};
    sim_t *sim = w->rig->sim;
    for (int i = check_store(w); i < 2; i++) create_any(w);
    // The time in which a pod is locked is short, so some rounds end there.
    const bool awaits_lock = CHANCE(w, 0.3);
    for (int64_t ms = rng_between(sim_rng(sim), 0, 12 * 1000);
         ms > 0 && !(awaits_lock && w->model.locked_pod); ms -= TICK_MS)
        run_for(w, TICK_MS);
    if (CHANCE(w, w->model.locked_pod ? 0.6 : 0.3)) give_up(w);
    if (CHANCE(w, 0.5)) disturb_messages(w, round);
    if (CHANCE(w, 0.5)) sim_kill(sim, ONE_OF(w, actors), "scenario");
    if (CHANCE(w, 0.3)) fake_store_lose_answers(w->rig->store, 2);
    const char *process = ONE_OF(w, processes);
    const bool pauses = CHANCE(w, 0.3), crashes = !pauses && CHANCE(w, 0.4);
    if (pauses) sim_pause(sim, process, true);
    if (crashes) sim_crash_process(sim, process);
    if (crashes) volume_model_crash(&w->model, process);
    run_for(w, CHANCE(w, 0.03) ? 200 * 1000 : rng_between(sim_rng(sim), 100, 6000));
    if (pauses) sim_pause(sim, process, false);
    if (crashes) sim_restart_process(sim, process);
    sim_clear_faults(sim);
    fake_store_lose_answers(w->rig->store, 0);
}

static void print_operations(volume_world_t *w) {
    for (int i = 0; i < w->len; i++) {
        text_t json = {.arena = &w->rig->arena};
        (void)field_of(w, i, "status");
        if (w->rig->obj) json_write_object(w->rig->kind, w->rig->obj, &json);
        (void)fprintf(stderr, "%s\n", text_str(&json));
    }
}

// Returns false if a promise was broken. `ret_moves` counts the volumes that were placed.
static bool play(uint64_t seed, const kind_t *focus, bool prints, int64_t *ret_moves) {
    volume_world_t w;
    world_init(&w, seed);
    w.focus = focus;
    restore_model_init(&w.deleted, w.rig);
    w.deleted.failure_chance = w.model.failure_chance = seed % 2 ? 0.02 : 0;
    for (int round = 0; round < ROUNDS && !w.model.broken; round++) play_round(&w, round);
    w.deleted.failure_chance = w.model.failure_chance = 0;
    cluster_all_back(w.rig);
    const char *fault = find_fault(&w);
    if (fault && prints) print_operations(&w);
    if (fault && prints) (void)fprintf(stderr, "seed %llu: %s\n", (unsigned long long)seed, fault);
    *ret_moves += w.model.switches;
    world_done(&w);
    return !fault;
}

Test(operations, nothing_is_lost_or_left_under_faults)
{
    int64_t moves = 0;
    for (uint64_t seed = seed_first(1), left = seeds_count(8); left--; seed++)
        cr_expect(play(seed, NULL, true, &moves), "seed %llu", (unsigned long long)seed);
    cr_expect_gt(moves, 0);
    ASSERT_NO_LEAKS();
}

static void must_be_found(canary_t canary, const kind_t *focus) {
    int64_t moves = 0;
    if (!canary_plant(canary)) cr_skip_test("this build has no canaries");
    for (uint64_t seed = 1; seed <= 40; seed++)
        if (!play(seed, focus, false, &moves)) return;
    cr_assert_fail("%s is not found", canary_name(canary));
}

Test(operations, two_operations_at_once_are_found)
{ must_be_found(CANARY_OPERATIONS_IGNORE_LOCKS, NULL); }
Test(operations, an_outdated_copy_is_found)
{ must_be_found(CANARY_MOVE_SKIPS_LAST_COPY, &volumemove_kind); }
Test(operations, a_fence_that_stays_is_found)
{ must_be_found(CANARY_MOVE_KEEPS_FENCE, &volumemove_kind); }
Test(operations, a_lock_that_stays_is_found)
{ must_be_found(CANARY_BACKUP_SKIPS_UNLOCK, &backup_kind); }
Test(operations, a_restart_without_a_backup_is_found)
{ must_be_found(CANARY_UPGRADE_SKIPS_BACKUP, &upgrade_kind); }
Test(operations, a_claim_without_its_data_is_found)
{ must_be_found(CANARY_RESTORE_SKIPS_DATA, &restore_kind); }
Test(operations, an_object_without_its_owner_is_found)
{ must_be_found(CANARY_RESTORE_SKIPS_OWNERS, &restore_kind); }
