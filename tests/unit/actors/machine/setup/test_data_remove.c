// A reset deletes no file of a volume, however the data folder is named.
#include "actors/machine/record/data_choice.h"
#include "actors/machine/setup/data_remove.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

#define DISK "large disk"
static char root[SCRATCH_PATH_BYTES];
static why_t why;

static void make_folder(const char *path) {
    cr_assert_eq(fs_make_dirs(path, 0755, &why), ERR_OK, "%s", why.text);
}

static void bind_mount(const char *from, const char *to) {
    make_folder(from);
    make_folder(to);
    cr_assert_eq(mount(from, to, NULL, MS_BIND, NULL), 0);
}

static void set_up(void) {
    scratch_make(root);
    cr_assert_eq(chdir(root), 0);
    make_folder(DISK);
    cr_assert_eq(symlink(DISK, "data"), 0);
}

static void tear_down(void) {
    scratch_remove(root);
    ASSERT_NO_LEAKS();
}
TestSuite(data_remove, .init = set_up, .fini = tear_down);

Test(data_remove, a_new_data_folder_must_not_have_files_that_a_reset_would_delete)
{
    const topology_vars_t vars = {.data = "data", .config = "config"};
    make_folder("data/photos/2020");
    make_folder("data/pods/lost+found");
    cr_expect_eq(data_choice_check(&vars, false, &why), ERR_OK);
    make_folder("data/opt/app");
    cr_expect_eq(data_choice_check(&vars, false, &why), ERR_EXISTS);
    make_folder("data/store/log");
    cr_expect_eq(data_choice_check(&vars, false, &why), ERR_OK, "a released version has used it");
}

Test(data_remove, spares_volumes_that_pods_have_mounted)
{
    if (unshare(CLONE_NEWNS)) cr_skip_test("needs root");
    cr_assert_eq(mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
    const char *const spellings[] = {"data", "data/", "large disk/", "./large disk"};
    make_folder("data/volumes/pvc-1/table");
    bind_mount("nas", "data/backups");
    for (size_t i = 0; i < LENGTH_OF(spellings); i++) {
        size_t count;
        bind_mount("data/volumes/pvc-1", "data/pods/u-1/sub-path");
        cr_assert_eq(data_remove(spellings[i], &why), ERR_CONFLICT);
        cr_assert_eq(data_unmount(spellings[i], "run", (data_reset_t){0}, &count, &why), ERR_OK);
        cr_assert_eq(count, 1, "%s", spellings[i]);
        cr_assert_eq(data_remove(spellings[i], &why), ERR_OK, "%s", why.text);
        cr_assert_neq(access("data/pods", F_OK), 0);
        cr_assert_eq(access("data/volumes/pvc-1/table", F_OK), 0);
    }
    cr_assert_eq(umount("data/backups"), 0, "the disk for backups was unmounted");
}

Test(data_remove, spares_volumes_behind_a_link_into_the_data_folder)
{
    make_folder("data/second/volumes/pvc-1");
    make_folder("data/store");
    cr_assert_eq(symlink("second/volumes", "data/volumes"), 0);
    cr_assert_eq(data_remove("data", &why), ERR_OK, "%s", why.text);
    cr_assert_eq(data_count_volumes("data"), 1);
    cr_assert_neq(access("data/store", F_OK), 0);
}

Test(data_remove, images_stay_without_the_record_of_removed_ones)
{
    make_folder("data/images/app");
    cr_assert_eq(fs_write("data/images/.removed", "", 0, &why), ERR_OK);
    cr_assert_eq(data_remove("data", &why), ERR_OK, "%s", why.text);
    cr_assert_eq(access("data/images/app", F_OK), 0);
    cr_assert_neq(access("data/images/.removed", F_OK), 0);
}

Test(data_remove, the_trash_stays_and_goes_with_the_volumes)
{
    make_folder("data/volumes/.claims");
    make_folder("data/volumes/.trash/pvc-1/table");
    cr_assert_eq(data_remove("data", &why), ERR_OK, "%s", why.text);
    cr_assert_eq(data_count_trash("data"), 1);
    cr_assert_eq(data_remove_volumes("data", &why), ERR_OK, "%s", why.text);
    cr_assert_neq(access("data/volumes", F_OK), 0);
}

Test(data_remove, names_the_data_that_stay_behind_a_link_or_a_mount_point)
{
    if (unshare(CLONE_NEWNS)) cr_skip_test("needs root");
    cr_assert_eq(mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
    make_folder("ssd/log");
    make_folder("data/pods");
    bind_mount("nas", "data/backups");
    cr_assert_eq(symlink("../ssd", "data/store"), 0);
    text_t text = TEXT_HEAP;
    data_list_outside("data", &text);
    char *expected = str_printf("data/store was a link: its data stay in %s/ssd.\n", root);
    cr_expect_str_eq(text_str(&text), expected);
    free(expected);
    bind_mount("vault", "data/pki");
    data_list_outside("data", &text);
    cr_expect(strstr(text_str(&text), "data/pki was a mount point"));
    text_done(&text);
    cr_assert_eq(umount("data/pki") | umount("data/backups"), 0);
}

Test(data_remove, spares_backups_in_any_folder_of_the_user)
{
    make_folder("data/mine/daily");
    make_folder("data/pods/u-1");
    cr_assert_eq(fs_write("data/mine/daily/m1.backup", "", 0, &why), ERR_OK);
    make_folder("data/pki");
    cr_assert_eq(fs_write("data/pki/ca.crt.backup", "", 0, &why), ERR_OK);
    cr_assert_eq(fs_write("data/pods/u-1/a.backup", "", 0, &why), ERR_OK);
    cr_assert_eq(data_remove("data", &why), ERR_OK, "%s", why.text);
    cr_expect_eq(access("data/mine/daily/m1.backup", F_OK), 0);
    cr_expect_neq(access("data/pods", F_OK), 0);
    cr_expect_neq(access("data/pki", F_OK), 0);
}
