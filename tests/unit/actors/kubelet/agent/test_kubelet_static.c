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
