// Static pods follow their files, but not a file that is empty, broken or out of reach.
#include "actors/kubelet/kubelet.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include <sys/stat.h>
#include <unistd.h>

#define POD(name)                                        \
    "{kind: Pod, apiVersion: v1, metadata: {name: " name \
    "}, spec: {containers: [{name: c, image: x}]}}"
enum { TWO_SCANS_MS = 45 * 1000 };

static void put(const char *path, const char *text) {
    cr_assert_eq(fs_write(path, text, strlen(text), NULL), ERR_OK);
}

// Returns the state after the kubelet has read the folder again.
static bool runs(api_rig_t *rig, const char *name) {
    rig_run(rig, TWO_SCANS_MS);
    rig_get(rig, "v1", "Pod", "default", name);
    return !rig->err && streq(rig_field(rig, "status.phase"), "Running");
}

Test(kubelet_static, only_a_deleted_or_changed_file_ends_its_pod)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    cr_assert_eq(chdir(dir) | mkdir("static", 0700), 0);
    put("static/a.yaml", POD("a"));
    put("static/b.yaml", POD("b"));
    const kubelet_args_t args = {.simulated = true,
                                 .pod_range = "10.244.3.0/24",
                                 .data_dir = "data",
                                 .manifest_dir = "static"};
    api_rig_t *rig = rig_new(7);
    cr_assert_eq(sim_spawn(rig->sim, "n1", "n1", &kubelet_actor, "n1", &args, NULL), ERR_OK);
    cr_assert(runs(rig, "a-n1"));
    cr_assert_eq(rename("static", "unmounted"), 0);
    cr_expect(runs(rig, "a-n1"), "without its folder");
    cr_assert_eq(rename("unmounted", "static"), 0);
    static const char *const broken[] = {"", "# comment\n---\n",
                                         "{kind: ConfigMap, apiVersion: v1, metadata: {name: a}}",
                                         "{kind: Pod, apiVersion: v1, meta",
                                         "{kind: Pod, apiVersion: v1, metadata: {name: a}}"};
    for (size_t i = 0; i < LENGTH_OF(broken); i++) {
        put("static/a.yaml", broken[i]);
        cr_expect(runs(rig, "a-n1"), "with \"%s\"", broken[i]);
    }
    cr_assert_eq(unlink("static/b.yaml"), 0);
    cr_expect_not(runs(rig, "b-n1"), "a broken file holds only its own pod");
    put("static/a.yaml", POD("c"));
    cr_expect(runs(rig, "c-n1"));
    cr_expect_not(runs(rig, "a-n1"));
    rig_destroy(&rig);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

Test(kubelet_static, a_pod_that_names_a_secret_gives_its_node_no_right_to_it)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    cr_assert_eq(chdir(dir) | mkdir("static", 0700), 0);
    put("static/a.yaml", "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {containers: "
                         "[{name: c, image: x, envFrom: [{secretRef: {name: s}}]}]}}");
    const kubelet_args_t args = {.simulated = true,
                                 .pod_range = "10.244.3.0/24",
                                 .data_dir = "data",
                                 .manifest_dir = "static"};
    api_rig_t *rig = rig_new(7);
    cr_assert_str_eq(rig_create(rig, "{kind: Secret, apiVersion: v1, metadata: {name: s}}"),
                     "CREATED");
    cr_assert_eq(sim_spawn(rig->sim, "n1", "n1", &kubelet_actor, "n1", &args, NULL), ERR_OK);
    cr_expect_not(runs(rig, "a-n1"));
    cr_assert_eq(rig->err, ERR_OK, "the pod has a mirror");
    cr_assert_str_eq(rig_create(rig, "{kind: Pod, apiVersion: v1, metadata: {name: b}, spec: {"
                                     "nodeName: n1, containers: [{name: c, image: x, envFrom: "
                                     "[{secretRef: {name: s}}]}]}}"),
                     "CREATED");
    cr_expect(runs(rig, "b"), "an ordinary pod gives that right");
    rig_destroy(&rig);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

Test(kubelet_static, a_forged_mirror_is_deleted_and_changes_no_other_pod)
{
    const kubelet_args_t args = {.simulated = true, .pod_range = "10.244.3.0/24"};
    api_rig_t *rig = rig_new(7);
    cr_assert_eq(sim_spawn(rig->sim, "n1", "n1", &kubelet_actor, "n1", &args, NULL), ERR_OK);
    rig_create(rig, "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {nodeName: n1, "
                    "containers: [{name: c, image: x}]}}");
    cr_assert(runs(rig, "a"));
    const char *forged =
        arena_printf(&rig->arena,
                     "{kind: Pod, apiVersion: v1, metadata: {name: b, annotations: "
                     "{kubernetes.io/config.mirror: %s}}, spec: {nodeName: n1, containers: "
                     "[{name: c, image: x}]}}",
                     rig_field(rig, "metadata.uid"));
    cr_assert_str_eq(rig_create(rig, forged), "CREATED");
    cr_expect(runs(rig, "a"));
    cr_expect_str_eq(rig_get(rig, "v1", "Pod", "default", "b"), "pods \"b\" not found");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// ---- changes while the kubelet is stopped -------------------------------------------------------
#define CONTAINER_ID "status.containerStatuses[0].containerID"

typedef struct {
    char dir[SCRATCH_PATH_BYTES];
    arena_t arena;
    kubelet_args_t args, runtime_args;
    api_rig_t *rig;
    const char *id; // the container of the pod a
} static_scene_t;

// Runs the pods a and b on a runtime that outlives the kubelet.
static void scene_open(static_scene_t *s) {
    *s = (static_scene_t){.args = {.simulated = true,
                                   .has_runtime = true,
                                   .pod_range = "10.244.3.0/24",
                                   .data_dir = "data",
                                   .manifest_dir = "static"}};
    scratch_make(s->dir);
    cr_assert_eq(chdir(s->dir) | mkdir("static", 0700), 0);
    put("static/a.yaml", POD("a"));
    put("static/b.yaml", POD("b"));
    s->runtime_args = kubelet_args_filled(&s->arena, &s->args, "n1");
    s->rig = rig_new(7);
    sim_t *sim = s->rig->sim;
    cr_assert_eq(sim_spawn(sim, "n1", "n1", &runtime_sim_actor, "n1", &s->runtime_args, NULL), 0);
    cr_assert_eq(sim_spawn(sim, "n1", "n1", &kubelet_actor, "n1", &s->args, NULL), ERR_OK);
    cr_assert(runs(s->rig, "a-n1"));
    s->id = arena_strdup(&s->arena, rig_field(s->rig, CONTAINER_ID));
}

static void scene_close(static_scene_t *s) {
    rig_destroy(&s->rig);
    arena_done(&s->arena);
    scratch_remove(s->dir);
    ASSERT_NO_LEAKS();
}

static void restart(static_scene_t *s) { sim_kill(s->rig->sim, "kubelet/n1", "test"); }

static void expect_first_container(static_scene_t *s) {
    cr_assert(runs(s->rig, "a-n1"));
    cr_expect_str_eq(rig_field(s->rig, CONTAINER_ID), s->id);
}

Test(kubelet_static, a_pod_stays_if_its_folder_is_missing_at_the_start)
{
    static_scene_t s;
    scene_open(&s);
    cr_assert_eq(rename("static", "unmounted"), 0);
    restart(&s);
    expect_first_container(&s);
    cr_assert_eq(unlink("unmounted/b.yaml") | rename("unmounted", "static"), 0);
    expect_first_container(&s);
    cr_expect_not(runs(s.rig, "b-n1"));
    // The kubelet follows the old mirror again.
    cr_assert_eq(unlink("static/a.yaml"), 0);
    cr_expect_not(runs(s.rig, "a-n1"));
    scene_close(&s);
}

Test(kubelet_static, a_pod_stays_if_its_file_is_empty_at_the_start)
{
    static_scene_t s;
    scene_open(&s);
    put("static/a.yaml", "\n");
    put("static/b.yaml", POD("b, labels: {new: text}"));
    restart(&s);
    expect_first_container(&s);
    cr_expect(runs(s.rig, "b-n1"));
    cr_expect_str_eq(rig_field(s.rig, "metadata.labels.new"), "text");
    put("static/a.yaml", POD("a"));
    expect_first_container(&s);
    scene_close(&s);
}

Test(kubelet_static, a_pod_stays_if_the_api_would_refuse_its_new_text)
{
    static_scene_t s;
    scene_open(&s);
    put("static/a.yaml",
        "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {containers: [{name: c}]}}");
    expect_first_container(&s);
    restart(&s);
    expect_first_container(&s);
    put("static/a.yaml", POD("a"));
    expect_first_container(&s);
    scene_close(&s);
}

Test(kubelet_static, a_pod_that_a_reboot_has_stopped_does_not_count_as_running)
{
    static_scene_t s;
    scene_open(&s);
    put("static/a.yaml", "\n");
    sim_crash_process(s.rig->sim, "n1");
    sim_restart_process(s.rig->sim, "n1");
    cr_expect_not(runs(s.rig, "a-n1"));
    cr_expect(runs(s.rig, "b-n1"));
    put("static/a.yaml", POD("a"));
    cr_expect(runs(s.rig, "a-n1"));
    scene_close(&s);
}

Test(kubelet_static, a_pod_that_exits_while_its_file_is_empty_does_not_count_as_running)
{
    static_scene_t s;
    scene_open(&s);
    put("static/c.yaml", "{kind: Pod, apiVersion: v1, metadata: {name: c}, spec: {containers: "
                         "[{name: c, image: x, command: [sleep, '100']}]}}");
    cr_assert(runs(s.rig, "c-n1"));
    put("static/c.yaml", "\n");
    restart(&s);
    cr_expect(runs(s.rig, "c-n1"));
    cr_expect(runs(s.rig, "b-n1"));
    cr_expect_not(runs(s.rig, "c-n1"));
    scene_close(&s);
}

Test(kubelet_static, a_pod_stays_if_its_file_is_away_for_a_moment)
{
    static_scene_t s;
    scene_open(&s);
    restart(&s); // the folder is read at the start, and then every 20 s
    rig_run(s.rig, 19 * 1000);
    cr_assert_eq(rename("static/a.yaml", "static/a.yaml~"), 0);
    rig_run(s.rig, 3 * 1000);
    cr_assert_eq(rename("static/a.yaml~", "static/a.yaml"), 0);
    expect_first_container(&s);
    scene_close(&s);
}

Test(kubelet_static, a_mirror_without_a_file_is_deleted_at_the_start)
{
    static_scene_t s;
    scene_open(&s);
    cr_assert_eq(unlink("static/b.yaml"), 0);
    restart(&s);
    cr_expect_not(runs(s.rig, "b-n1"));
    cr_expect_eq(s.rig->err, ERR_NOT_FOUND);
    expect_first_container(&s);
    s.args.manifest_dir = NULL;
    restart(&s);
    cr_expect_not(runs(s.rig, "a-n1"));
    cr_expect_eq(s.rig->err, ERR_NOT_FOUND);
    scene_close(&s);
}

// ---- one pod for one name -----------------------------------------------------------------------
#define POD_UID "metadata.annotations['kubernetes.io/config.hash']"

Test(kubelet_static, a_pod_has_the_uid_of_earlier_releases_and_outlasts_a_changed_comment)
{
    static_scene_t s;
    scene_open(&s);
    uint64_t of_name = hash_fnv64a("n1a", strlen("n1a"));
    uint64_t of_text = hash_fnv64a_more(of_name, POD("a"), strlen(POD("a")));
    cr_expect_str_eq(rig_field(s.rig, POD_UID),
                     arena_printf(&s.arena, "%016llx%016llx", (unsigned long long)of_name,
                                  (unsigned long long)of_text));
    put("static/a.yaml", "# new\n" POD("a"));
    expect_first_container(&s);
    put("static/a.yaml", "# newer\n" POD("a") "\n---\n" POD("c"));
    restart(&s);
    expect_first_container(&s);
    put("static/a.yaml", POD("a, labels: {new: text}"));
    cr_assert(runs(s.rig, "a-n1"));
    cr_expect_str_neq(rig_field(s.rig, CONTAINER_ID), s.id);
    scene_close(&s);
}

static bool has_pod_actor(static_scene_t *s, const char *text) {
    uint64_t of_name = hash_fnv64a("n1a", strlen("n1a"));
    return sim_actor(s->rig->sim, arena_printf(&s->arena, "pod/default.a-n1.%016llx%016llx",
                                               (unsigned long long)of_name,
                                               (unsigned long long)hash_fnv64a_more(of_name, text,
                                                                                    strlen(text))));
}

Test(kubelet_static, a_mistyped_name_starts_no_second_pod)
{
    static_scene_t s;
    scene_open(&s);
    put("static/a.yaml", POD("A"));
    const uint64_t of_name = hash_fnv64a("n1A", strlen("n1A"));
    const char *address =
        arena_printf(&s.arena, "pod/default.A-n1.%016llx%016llx", (unsigned long long)of_name,
                     (unsigned long long)hash_fnv64a_more(of_name, POD("A"), strlen(POD("A"))));
    expect_first_container(&s);
    cr_expect_not(sim_actor(s.rig->sim, address));
    restart(&s);
    expect_first_container(&s);
    cr_expect_not(sim_actor(s.rig->sim, address));
    put("static/a.yaml", POD("a"));
    expect_first_container(&s);
    put("static/c.yaml", POD("A"));
    expect_first_container(&s);
    cr_expect(sim_actor(s.rig->sim, address), "alone it starts, as in earlier releases");
    scene_close(&s);
}

Test(kubelet_static, a_second_file_with_the_same_name_waits_for_the_first)
{
    static const char second[] = POD("a, labels: {from: second}");
    static_scene_t s;
    scene_open(&s);
    put("static/0.yaml", second);
    expect_first_container(&s);
    cr_expect_not(has_pod_actor(&s, second));
    restart(&s);
    expect_first_container(&s);
    put("static/a.yaml", "");
    expect_first_container(&s);
    cr_assert_eq(unlink("static/a.yaml"), 0);
    cr_assert(runs(s.rig, "a-n1"));
    cr_expect(has_pod_actor(&s, second));
    scene_close(&s);
}

Test(kubelet_static, the_wait_for_a_file_begins_anew_after_it_was_empty)
{
    static_scene_t s;
    scene_open(&s);
    // The folder is read often while the pod b waits for its replacement.
    for (size_t i = 0; i < 20; i++) {
        put("static/b.yaml", arena_printf(&s.arena, POD("b, labels: {n: x%zu}"), i));
        cr_assert_eq(unlink("static/a.yaml"), 0);
        rig_run(s.rig, 3 * 1000);
        put("static/a.yaml", "");
        rig_run(s.rig, 4 * 1000);
    }
    put("static/a.yaml", POD("a"));
    expect_first_container(&s);
    scene_close(&s);
}
