// The files that make a machine a part of a cluster, and their end.
#include "actors/machine/membership/key_files.h"
#include "actors/machine/setup/data_remove.h"
#include "actors/machine/setup/machine_setup.h"
#include "actors/machine/topology/vars.h"
#include "runtime/base/fs.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include <sys/stat.h>
#include <unistd.h>

#define KEY "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"

typedef struct {
    char dir[SCRATCH_PATH_BYTES];
    char *data, *run, *config;
    topology_vars_t vars;
} setup_folders_t;

static void folders_make(setup_folders_t *f) {
    scratch_make(f->dir);
    f->data = str_printf("%s/data", f->dir);
    f->run = str_printf("%s/run", f->dir);
    f->config = str_printf("%s/config", f->dir);
    f->vars = (topology_vars_t){f->data, f->run, f->config, "m2", "10.0.0.12"};
}

static void folders_remove(setup_folders_t *f) {
    scratch_remove(f->dir);
    free(f->data);
    free(f->run);
    free(f->config);
}

static int mode_of(const setup_folders_t *f, const char *name) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", f->dir, name);
    struct stat st;
    return stat(path, &st) == 0 ? (int)(st.st_mode & 07777) : 0;
}

static bool has_line(const setup_folders_t *f, const char *name, const char *line) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", f->dir, name);
    char text[8192] = "";
    FILE *in = fopen(path, "re");
    if (!in) return false;
    text[fread(text, 1, sizeof text - 1, in)] = 0;
    fclose(in);
    return strstr(text, line);
}

Test(machine_setup, writes_what_a_person_could_write_and_takes_it_away)
{
    setup_folders_t f;
    folders_make(&f);
    char public_key[MACHINE_KEY_SIZE], again[MACHINE_KEY_SIZE];
    CLEANUP(free_charp) char *keys = str_printf("%s/keys", f.config);
    why_t why;
    cr_assert_eq(key_files_open(keys, "m2", public_key, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(key_files_open(keys, "m2", again, &why), ERR_OK, "%s", why.text);
    cr_expect_str_eq(again, public_key);
    const machine_entry_t masters[] = {{"m1", "10.0.0.11", MACHINE_MASTER, KEY}};
    const setup_file_t pki[] = {{"ca.crt", "a"}, {"ca.key", "b"}};
    machine_setup_t setup = {.vars = &f.vars,
                             .role = MACHINE_MASTER,
                             .cluster = "00000000000000ab",
                             .machines = masters,
                             .machines_len = 1,
                             .pki = pki,
                             .pki_len = 2};
    bool is_new;
    cr_assert_not(machine_setup_is_done(&f.vars));
    cr_assert_eq(machine_setup(&setup, &is_new, &why), ERR_OK, "%s", why.text);
    cr_expect(is_new);
    cr_expect(machine_setup_is_done(&f.vars));
    cr_assert_eq(machine_setup(&setup, &is_new, &why), ERR_OK, "%s", why.text);
    cr_expect_not(is_new);
    cr_expect_eq(mode_of(&f, "data"), 0700);
    cr_expect_eq(mode_of(&f, "data/pki/ca.key"), 0600);
    cr_expect_eq(mode_of(&f, "config/keys/m2.cert_secret"), 0600);
    cr_expect(has_line(&f, "config/machines/m1.cert", "address = \"10.0.0.11\"\n"));
    cr_expect(has_line(&f, "config/disk.yaml", "cluster: 00000000000000ab  #"));
    cr_expect(has_line(&f, "config/store.yaml", "join: true  #"));
    cr_expect(has_line(&f, "config/topology.yaml", "registerWithTaints:"));
    setup.takes_workload = true;
    cr_assert_eq(machine_setup(&setup, &is_new, &why), ERR_OK, "%s", why.text);
    cr_expect(is_new);
    cr_expect_not(has_line(&f, "config/topology.yaml", "registerWithTaints:"));

    cr_assert_eq(machine_setup_remove(&f.vars, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(data_remove(f.data, &why), ERR_OK, "%s", why.text);
    cr_expect_eq(rmdir(f.config), 0, "config is not empty");
    cr_expect_eq(rmdir(f.data), 0, "data is not empty");
    folders_remove(&f);
    ASSERT_NO_LEAKS();
}

Test(machine_setup, volumes_are_deleted_only_on_request)
{
    setup_folders_t f;
    folders_make(&f);
    CLEANUP(free_charp) char *volume = str_printf("%s/volumes/pvc-1/table", f.data);
    why_t why;
    cr_assert_eq(fs_make_dirs(volume, 0755, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(data_remove(f.data, &why), ERR_OK, "%s", why.text);
    cr_expect_neq(mode_of(&f, "data/volumes/pvc-1/table"), 0);
    cr_expect_eq(data_count_volumes(f.data), 1);
    cr_assert_eq(data_remove_volumes(f.data, &why), ERR_OK, "%s", why.text);
    cr_expect_eq(mode_of(&f, "data/volumes"), 0);
    folders_remove(&f);
}

Test(machine_setup, data_end_with_the_logs_of_their_pods)
{
    setup_folders_t f;
    folders_make(&f);
    CLEANUP(free_charp) char *own = str_printf("%s/pods/u-1", f.data);
    CLEANUP(free_charp) char *images = str_printf("%s/images", f.data);
    CLEANUP(free_charp) char *logs = str_printf("%s/logs/default_a_u-1/c", f.dir);
    CLEANUP(free_charp) char *others = str_printf("%s/logs/default_b_u-2/c", f.dir);
    const char *const folders[] = {own, images, logs, others};
    why_t why;
    for (size_t i = 0; i < LENGTH_OF(folders); i++)
        cr_assert_eq(fs_make_dirs(folders[i], 0755, &why), ERR_OK, "%s", why.text);
    CLEANUP(free_charp) char *all_logs = str_printf("%s/logs", f.dir);
    data_remove_logs(f.data, all_logs);
    cr_assert_eq(data_remove(f.data, &why), ERR_OK, "%s", why.text);
    cr_expect_eq(mode_of(&f, "logs/default_a_u-1"), 0);
    cr_expect_neq(mode_of(&f, "logs/default_b_u-2/c"), 0, "another cluster's logs are gone");
    cr_expect_neq(mode_of(&f, "data/images"), 0);
    cr_expect_eq(mode_of(&f, "data/pods"), 0);
    folders_remove(&f);
    ASSERT_NO_LEAKS();
}

Test(machine_setup, leaves_a_topology_that_a_person_wrote)
{
    setup_folders_t f;
    folders_make(&f);
    CLEANUP(free_charp) char *path = str_printf("%s/topology.yaml", f.config);
    why_t why;
    cr_assert_eq(machine_setup_check(&f.vars, &why), ERR_OK);
    cr_assert_eq(mkdir(f.config, 0755), 0);
    FILE *out = fopen(path, "we");
    fputs("kind: Topology\n", out);
    fclose(out);
    cr_expect_eq(machine_setup_check(&f.vars, &why), ERR_CONFLICT);
    cr_expect_not_null(strstr(why.text, "written by hand"));
    folders_remove(&f);
    ASSERT_NO_LEAKS();
}
