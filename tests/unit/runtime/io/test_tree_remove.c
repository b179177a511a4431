// Trees are deleted whole, and nothing is deleted behind a link or a mount.
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

enum { DEPTH = 100 };
static char root[SCRATCH_PATH_BYTES];
static why_t why;

static bool exists(const char *path) {
    struct stat about;
    return lstat(path, &about) == 0;
}

static void make_file(const char *folder) {
    CLEANUP(free_charp) char *path = str_printf("%s/file", folder);
    cr_assert_eq(fs_make_dirs(folder, 0755, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(fs_write(path, "x", 1, &why), ERR_OK, "%s", why.text);
}

static void bind_mount(const char *from, const char *to) {
    if (unshare(CLONE_NEWNS)) cr_skip_test("needs root");
    cr_assert_eq(mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
    cr_assert_eq(mount(from, to, NULL, MS_BIND, NULL), 0);
}

static void set_up(void) {
    scratch_make(root);
    cr_assert_eq(chdir(root), 0);
    make_file("precious");
    make_file("tree/a/b");
}

static void tear_down(void) {
    cr_assert(exists("precious/file"));
    scratch_remove(root);
    ASSERT_NO_LEAKS();
}
TestSuite(tree_remove, .init = set_up, .fini = tear_down);

Test(tree_remove, deletes_files_folders_and_links_at_any_depth)
{
    CLEANUP(text_done) text_t deep = TEXT_HEAP;
    text_add(&deep, "tree");
    for (int i = 0; i < DEPTH; i++) text_add(&deep, "/deep-0");
    make_file(deep.at);
    cr_assert_eq(symlink("../../precious", "tree/a/link"), 0);
    cr_assert_eq(tree_remove("tree", TREE_MOUNTS_STAY, &why), ERR_OK, "%s", why.text);
    cr_assert_not(exists("tree"));
    cr_assert_eq(tree_remove("tree", TREE_MOUNTS_STAY, &why), ERR_OK);
    cr_assert_eq(tree_remove("tree/a", TREE_MOUNTS_STAY, &why), ERR_OK);
}

Test(tree_remove, follows_links_only_above_the_tree)
{
    cr_assert_eq(symlink("precious", "link"), 0);
    cr_assert_eq(tree_remove("link/", TREE_MOUNTS_STAY, &why), ERR_OK, "%s", why.text);
    cr_assert_not(exists("link"));
    cr_assert_eq(symlink("tree", "link"), 0);
    cr_assert_eq(tree_remove("link//a", TREE_MOUNTS_STAY, &why), ERR_OK, "%s", why.text);
    cr_assert_not(exists("tree/a"));
}

Test(tree_remove, refuses_a_path_without_a_name)
{
    const char *const paths[] = {"", ".", "tree/..", "precious/./"};
    for (size_t i = 0; i < LENGTH_OF(paths); i++)
        cr_assert_eq(tree_remove(paths[i], TREE_MOUNTS_STAY, &why), ERR_INVALID, "%s", paths[i]);
}

Test(tree_remove, enters_no_mount_of_the_same_file_system)
{
    make_file("tree/other");
    bind_mount("precious", "tree/a/b");
    cr_assert_eq(tree_remove("tree", TREE_MOUNTS_STAY, &why), ERR_CONFLICT);
    cr_assert_str_eq(why.text, "tree/a/b is a mount point; unmount it");
    cr_assert_not(exists("tree/other"));
    cr_assert_eq(tree_remove("tree/a/b", TREE_MOUNTS_STAY, &why), ERR_CONFLICT);
    CLEANUP(tree_removal_destroy)
    tree_removal_t *removal = tree_removal_new("tree/a/b", TREE_MOUNTS_STAY);
    cr_assert_not(tree_removal_step(removal));
    cr_assert_eq(tree_removal_result(removal, &why), ERR_CONFLICT);
    bind_mount("precious", "tree/a/b");
    cr_assert_eq(tree_remove("tree", TREE_MOUNTS_DETACH, &why), ERR_OK, "%s", why.text);
    cr_assert_not(exists("tree"));
}

// At any step a container may exchange a folder for a link.
Test(tree_remove, follows_no_link_that_appears_meanwhile)
{
    for (int steps = 0, is_running = true; is_running; steps++) {
        make_file("tree/a");
        CLEANUP(tree_removal_destroy)
        tree_removal_t *removal = tree_removal_new("tree", TREE_MOUNTS_STAY);
        for (int i = 0; i < steps; i++) is_running = tree_removal_step(removal);
        if (rename("tree/a", "tree/moved") == 0) cr_assert_eq(symlink("../precious", "tree/a"), 0);
        while (tree_removal_step(removal)) {}
        cr_assert_eq(tree_remove("tree", TREE_MOUNTS_STAY, &why), ERR_OK, "%s", why.text);
    }
}
