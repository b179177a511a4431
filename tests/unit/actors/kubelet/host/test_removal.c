// Folders are deleted in steps, whatever they hold, and never beyond a mount point.
#include "actors/kubelet/host/host.h"
#include "support/leaks.h"
#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FILES = 2000, DEPTH = 5000 };

static char root[] = "/tmp/kubelet-removal-XXXXXX";

static char *below(const char *name) { return str_printf("%s/%s", root, name); }

static void make_folder(const char *name) {
    CLEANUP(free_charp) char *path = below(name);
    cr_assert_eq(mkdir(path, 0755), 0, "%s", path);
}
static void make_file(const char *name) {
    CLEANUP(free_charp) char *path = below(name);
    close(open(path, O_CREAT | O_WRONLY | O_CLOEXEC, 0644));
    cr_assert_eq(access(path, F_OK), 0, "%s", path);
}
static bool exists(const char *name) {
    CLEANUP(free_charp) char *path = below(name);
    return access(path, F_OK) == 0;
}

static removal_t removal_of_root(void) {
    CLEANUP(free_charp) char *trash = below("trash");
    removal_t r;
    removal_init(&r, trash);
    return r;
}
static void add(removal_t *r, const char *name) {
    CLEANUP(free_charp) char *path = below(name);
    why_t why;
    cr_assert_eq(removal_add(r, path, &why), ERR_OK, "%s", why.text);
    cr_expect_not(exists(name), "%s is out of the way at once", name);
}

static void set_up(void) { cr_assert_not_null(mkdtemp(root)); }
static void tear_down(void) {
    removal_t r;
    removal_init(&r, root);
    while (removal_step(&r, 1000 * 1000)) {}
    removal_done(&r);
    cr_expect_eq(rmdir(root), 0, "everything was removed");
    ASSERT_NO_LEAKS();
}
TestSuite(removal, .init = set_up, .fini = tear_down);

Test(removal, continues_in_the_next_process)
{
    make_folder("pod");
    make_folder("pod/volume");
    for (int i = 0; i < FILES; i++) {
        char name[64];
        snprintf(name, sizeof name, "pod/volume/%d", i);
        make_file(name);
    }
    removal_t r = removal_of_root();
    add(&r, "pod");
    cr_expect(removal_step(&r, 0), "one step does not do it all");
    removal_done(&r);

    r = removal_of_root();
    while (removal_step(&r, 100)) {}
    removal_done(&r);
    cr_expect(exists("trash"));
    CLEANUP(free_charp) char *trash = below("trash");
    cr_expect_eq(rmdir(trash), 0, "it is empty");
}

// A path to the innermost folder would be longer than any system call takes.
Test(removal, reaches_folders_deeper_than_the_longest_path)
{
    make_folder("pod");
    CLEANUP(free_charp) char *pod = below("pod");
    int at = open(pod, O_PATH | O_DIRECTORY | O_CLOEXEC);
    for (int i = 0; i < DEPTH; i++) {
        cr_assert_eq(mkdirat(at, "d", 0755), 0);
        int next = openat(at, "d", O_PATH | O_DIRECTORY | O_CLOEXEC);
        close(at);
        at = next;
    }
    close(at);
    removal_t r = removal_of_root();
    add(&r, "pod");
    while (removal_step(&r, 1000)) {}
    removal_done(&r);
    CLEANUP(free_charp) char *trash = below("trash");
    cr_expect_eq(rmdir(trash), 0, "it is empty");
}

Test(removal, deletes_no_file_of_what_is_mounted_in_the_folder)
{
    if (unshare(CLONE_NEWNS)) cr_skip_test("needs root");
    cr_assert_eq(mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
    make_folder("host");
    make_file("host/precious");
    make_folder("pod");
    make_folder("pod/a");
    make_folder("pod/a/mounted");
    CLEANUP(free_charp) char *host = below("host"), *point = below("pod/a/mounted");
    cr_assert_eq(mount(host, point, NULL, MS_BIND, NULL), 0);
    removal_t r = removal_of_root();
    add(&r, "pod");
    while (removal_step(&r, 1000)) {}
    removal_done(&r);
    cr_expect(exists("host/precious"));
    CLEANUP(free_charp) char *trash = below("trash");
    cr_expect_eq(rmdir(trash), 0, "it is empty");
}
