// Static pods follow their files, but not a file that is empty, broken or out of reach.
#include "actors/kubelet/kubelet.h"
#include "runtime/base/fs.h"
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
                                 .manifest_dir = "static"};
    api_rig_t *rig = rig_new(7);
    cr_assert_eq(sim_spawn(rig->sim, "n1", "n1", &kubelet_actor, "n1", &args, NULL), ERR_OK);
    cr_assert(runs(rig, "a-n1"));
    cr_assert_eq(rename("static", "unmounted"), 0);
    cr_expect(runs(rig, "a-n1"), "without its folder");
    cr_assert_eq(rename("unmounted", "static"), 0);
    static const char *const broken[] = {"", "{kind: Pod, apiVersion: v1, meta",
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
