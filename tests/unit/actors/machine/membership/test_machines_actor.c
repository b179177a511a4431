// A machine's folder follows the objects of the cluster, and a new master registers itself.
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/membership/machines_actor.h"
#include "actors/machine/membership/timeouts_file.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"

#define MACHINES "cluster.troupe.io/v1"
#define KEY_1    "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"
#define KEY_2    "JTKVSB%%)wK0E.X)V>+}o?pNmC{O&4W4b!Ni{Lh6"

static const char worker[] = "apiVersion: " MACHINES "\nkind: Machine\nmetadata: {name: w1}\n"
                             "spec: {role: worker, publicKey: '" KEY_2 "'}\n";

static const char *names(api_rig_t *rig, const char *dir) {
    known_machine_t *files;
    size_t len;
    why_t why;
    text_t out = {.arena = &rig->arena};
    rig_run(rig, 1000);
    cr_assert_eq(machine_files_read(&rig->arena, dir, &files, &len, &why), ERR_OK, "%s", why.text);
    for (size_t i = 0; i < len; i++) text_addf(&out, "%s%s", i ? " " : "", files[i].name);
    return text_str(&out);
}

Test(machines_actor, files_follow_objects)
{
    char dir[SCRATCH_PATH_BYTES];
    why_t why;
    scratch_make(dir);
    const machines_args_t args = {.folder = dir};
    // As `troupe init` leaves it: the master's own certificate.
    CLEANUP(free_charp) char *own = str_printf("%s/m1.cert", dir);
    FILE *out = fopen(own, "w");
    fputs("metadata\n    name = \"m1\"\n    role = \"master\"\n    address = \"10.0.0.1\"\n"
          "curve\n    public-key = \"" KEY_1 "\"\n",
          out);
    fclose(out);
    api_rig_t *rig = rig_new(1);
    cr_assert_eq(sim_spawn(rig->sim, "m1", "api", &machines_actor, "m1", &args, &why), ERR_OK);
    cr_expect_str_eq(names(rig, dir), "m1");
    cr_expect_str_eq(rig_get(rig, MACHINES, "Machine", "", "m1"), "UNCHANGED", "it registered");
    cr_expect_str_eq(rig_field(rig, "spec.publicKey"), KEY_1);
    rig_create(rig, worker);
    cr_expect_str_eq(names(rig, dir), "m1 w1");
    sim_kill(rig->sim, "machines/m1", "test");
    rig_delete(rig, MACHINES, "Machine", "", "w1"); // waits for its finalizer
    cr_expect_str_eq(names(rig, dir), "m1", "the key of a deleted worker is refused at once");
    rig_destroy(&rig);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

#define TIMEOUTS(name)                                                                \
    "{kind: ConfigMap, apiVersion: v1, metadata: {name: troupe-timeouts, namespace: " \
    "kube-system}, data: {setting: " name "}}"

static const char *timeouts_in(api_rig_t *rig, const char *dir) {
    rig_run(rig, 1000);
    return timeouts_file_read(dir).setting->name;
}

Test(machines_actor, the_file_of_timeouts_follows_the_configmap)
{
    char dir[SCRATCH_PATH_BYTES];
    why_t why;
    scratch_make(dir);
    const machines_args_t args = {.folder = dir};
    api_rig_t *rig = rig_new(1);
    cr_assert_eq(sim_spawn(rig->sim, "w1", "w1", &machines_actor, "w1", &args, &why), ERR_OK);
    cr_expect_str_eq(timeouts_in(rig, dir), "standard");
    rig_apply(rig, TIMEOUTS("standard, grown: 'm1 member disk 1000 1 8000'"));
    cr_expect_str_eq(timeouts_in(rig, dir), "standard");
    cr_expect_eq(timeouts_file_read(dir).leader_allowance_ms, 8000);
    rig_apply(rig, TIMEOUTS("patient"));
    cr_expect_str_eq(timeouts_in(rig, dir), "patient");
    rig_apply(rig, TIMEOUTS("slow"));
    cr_expect_str_eq(timeouts_in(rig, dir), "patient", "a wrong name changes nothing");
    sim_crash_process(rig->sim, "w1");
    rig_apply(rig, TIMEOUTS("standard"));
    rig_delete(rig, "v1", "ConfigMap", "kube-system", "troupe-timeouts");
    sim_restart_process(rig->sim, "w1");
    cr_expect_str_eq(timeouts_in(rig, dir), "standard");
    rig_destroy(&rig);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}
