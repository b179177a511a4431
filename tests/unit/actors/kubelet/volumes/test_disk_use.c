// The disk space of a folder is measured in steps, whatever it holds.
#include "actors/kubelet/volumes/disk_queue.h"
#include "runtime/base/text.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { DEPTH = 100, FILE_BYTES = 64 << 10, FILES = 20 };

static char root[SCRATCH_PATH_BYTES];

static void write_file(int dir, const char *name) {
    static const char zeros[FILE_BYTES] = "x";
    int fd CLEANUP(close_fdp) = openat(dir, name, O_CREAT | O_WRONLY | O_CLOEXEC, 0644);
    cr_assert_eq(write(fd, zeros, sizeof zeros), FILE_BYTES);
    cr_assert_eq(fsync(fd), 0, "some file systems allocate late");
}

// Folders inside of each other, with a file in the innermost one; beside each one another folder.
static int make_deep(int dir) {
    int at = dup(dir);
    for (int i = 0; i < DEPTH; i++) {
        cr_assert_eq(mkdirat(at, "a", 0755) | mkdirat(at, "b", 0755), 0);
        int next = openat(at, "a", O_PATH | O_DIRECTORY | O_CLOEXEC);
        close(at);
        at = next;
    }
    write_file(at, "deep");
    return at;
}

static int64_t measured(const char *path, int64_t budget_us, int *ret_steps) {
    disk_use_t use;
    disk_use_begin(&use, path);
    int steps = 1;
    while (disk_use_step(&use, budget_us)) steps++;
    disk_use_done(&use);
    if (ret_steps) *ret_steps = steps;
    return use.bytes;
}

static void set_up(void) { scratch_make(root); }
static void tear_down(void) {
    scratch_remove(root);
    ASSERT_NO_LEAKS();
}
TestSuite(disk_use, .init = set_up, .fini = tear_down);

Test(disk_use, counts_every_file_once_however_deep)
{
    int dir CLEANUP(close_fdp) = open(root, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    int64_t empty = measured(root, INT64_MAX / 2, NULL);
    write_file(dir, "one");
    int64_t one = measured(root, INT64_MAX / 2, NULL);
    cr_expect_geq(one - empty, FILE_BYTES);
    cr_assert_eq(linkat(dir, "one", dir, "same", 0) | symlinkat("/", dir, "all"), 0);
    cr_expect_lt(measured(root, INT64_MAX / 2, NULL) - one, FILE_BYTES, "links need no space");
    close(make_deep(dir));
    cr_expect_geq(measured(root, INT64_MAX / 2, NULL) - one, FILE_BYTES);
}

Test(disk_use, stops_after_its_time_and_goes_on)
{
    int dir CLEANUP(close_fdp) = open(root, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    close(make_deep(dir));
    int steps;
    int64_t at_once = measured(root, INT64_MAX / 2, &steps);
    cr_expect_eq(steps, 1);
    cr_expect_eq(measured(root, 0, &steps), at_once);
    cr_expect_gt(steps, DEPTH, "a step without time reads one entry");
}

Test(disk_use, does_not_follow_folders_that_move)
{
    int dir CLEANUP(close_fdp) = open(root, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    int deep CLEANUP(close_fdp) = make_deep(dir);
    disk_use_t use;
    disk_use_begin(&use, root);
    while (disk_use_step(&use, 0) && use.levels.len <= DEPTH) {}
    cr_assert_gt(use.levels.len, DEPTH, "it has reached the innermost folder");
    // Its way back is another one now.
    cr_assert_eq(renameat(deep, "../../a", dir, "moved"), 0);
    char *other CLEANUP(free_charp) = str_printf("%s/a/a/a/a", root);
    char *out CLEANUP(free_charp) = str_printf("%s/out", root);
    cr_assert_eq(rename(other, out), 0);
    while (disk_use_step(&use, 0)) {}
    cr_expect_geq(use.bytes, FILE_BYTES, "what it had counted stays");
    disk_use_done(&use);
}

Test(disk_use, a_missing_folder_uses_nothing)
{ cr_expect_eq(measured("/nowhere/at/all", 0, NULL), 0); }

Test(disk_use, a_single_file_is_measured)
{
    CLEANUP(free_charp) char *path = str_printf("%s/etc-hosts", root);
    write_file(AT_FDCWD, path);
    cr_expect_geq(measured(path, 1000, NULL), FILE_BYTES);
}

Test(disk_use, the_depth_of_a_walk_is_limited)
{
    int at = open(root, O_PATH | O_CLOEXEC);
    for (int i = 0; i < DISK_USE_DEPTH_MAX + 10; i++) {
        CLEANUP(close_fdp) int parent = at;
        cr_assert_eq(mkdirat(parent, "a", 0755), 0);
        at = openat(parent, "a", O_PATH | O_CLOEXEC);
    }
    close(at);
    disk_use_t use;
    disk_use_begin(&use, root);
    while (disk_use_step(&use, 1000)) {}
    cr_expect_eq(use.files, DISK_USE_DEPTH_MAX + 1);
    cr_expect_geq(use.bytes, DISK_USE_UNKNOWN);
    disk_use_done(&use);
}

// Without a budget, each step reads one entry.
Test(disk_use, a_long_walk_does_not_hold_up_the_next_one)
{
    CLEANUP(close_fdp) int dir = open(root, O_PATH | O_CLOEXEC);
    CLEANUP(free_charp) char *small = str_printf("%s/b", root);
    close(make_deep(dir));
    disk_queue_t queue = {0};
    disk_job_t *job = NULL;
    disk_queue_add(&queue, root, (const char *[]){root}, 1, 0);
    disk_queue_add(&queue, small, (const char *[]){small, "/nonexistent"}, 2, 0);
    while (!job) job = disk_queue_step(&queue, 0, 0);
    cr_assert_eq(job->owner, small);
    cr_expect(job->files.len == 2 && job->files.at[0] == 1 && job->files.at[1] == 0);
    disk_job_destroy(&job);
    job = disk_queue_step(&queue, 0, DISK_QUEUE_WAIT_MS);
    cr_expect(job && !job->bytes.len && !queue.len, "the long walk is given up");
    disk_job_destroy(&job);
    vec_done(&queue);
}
