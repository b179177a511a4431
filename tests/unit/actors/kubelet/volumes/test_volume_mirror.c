// After its last update, the local copy of a volume equals the volume, whatever happened before.
#include "actors/kubelet/volumes/volume_mirror.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "runtime/linux/program.h"
#include "support/scratch.h"
#include <criterion/criterion.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#define LIST "find . -printf '%p %y %m %U %T@ %l\\n' | sort"

enum { SHELL_MS = 60 * 1000, AGE_MS = 2100, HOUR_MS = 3600 * 1000 };

static char dir[SCRATCH_PATH_BYTES];
static arena_t arena;
static volume_mirror_t mirror;
static why_t why;
static int checks, checks_max;

static const char *check(void *unused) { return ++checks > checks_max ? "enough" : NULL; }

static const char *shell(const char *script) {
    text_t out = {.arena = &arena}, errors = {.arena = &arena};
    const char *const argv[] = {"sh", "-ec", script, NULL};
    cr_assert(!program_run_within(SHELL_MS, argv, NULL, &out, &errors), "%s: %s%s", script,
              text_str(&out), text_str(&errors));
    return text_str(&out);
}

static void set_up(void) {
    scratch_make(dir);
    cr_assert_eq(chdir(dir), 0);
    cr_assert_eq(mkdir("from", 0755), 0);
    checks_max = INT32_MAX;
    mirror = (volume_mirror_t){
        .arena = &arena, .to = "to", .links = "links", .quiet_wall_ms = INT64_MIN, .check = check};
}

static void tear_down(void) {
    volume_mirror_done(&mirror);
    scratch_remove(dir);
    arena_done(&arena);
}
TestSuite(volume_mirror, .init = set_up, .fini = tear_down);

static void update(bool is_frozen) {
    cr_assert_eq(volume_mirror_update(&mirror, "from", is_frozen, &why), ERR_OK, "%s", why.text);
}

static void expect_equal(void) {
    cr_expect_str_eq(shell("cd to; " LIST), shell("cd from; " LIST));
    (void)shell("diff -r --no-dereference -x pipe from to");
    cr_expect_eq(volume_mirror_check_copied(&mirror, "from", &why), ERR_OK);
}

static struct stat stat_of(const char *path) {
    struct stat st;
    cr_assert_eq(lstat(path, &st), 0, "%s", path);
    return st;
}

Test(volume_mirror, an_update_follows_each_kind_of_change)
{
    (void)shell("cd from; mkdir -m 2750 d gone x y; echo 1 > d/f; chmod 4604 d/f; mkfifo pipe\n"
                "echo old > same; echo x > x/f; echo y > y/f; touch -d 2020-01-01 same x/f y/f\n"
                "echo 2 > one; ln one twin; echo 3 > parted; ln parted other; ln -s d link\n"
                "echo 4 > gone/f; echo 5 > kept; seq 99999 > long; echo 6 > joined");
    const bool has_xattrs = !setxattr("from/d/f", "user.old", "1", 1, 0);
    wait_for(AGE_MS);
    update(false);
    expect_equal();
    const struct stat kept = stat_of("to/kept");
    (void)shell("mkdir outside; echo secret > outside/f; cd from\n"
                "echo new > same; touch -d 2020-01-01 same; mv x z; mv y x; mv z y\n"
                "rm -r gone; ln -s ../outside gone; rm link; mkdir link; echo 7 >> one\n"
                "rm other; echo 8 > other; ln joined too; truncate -s 9 long; truncate -s 1M long");
    cr_assert(!has_xattrs ||
              !(removexattr("from/d/f", "user.old") || setxattr("from/d/f", "user.new", "", 0, 0)));
    cr_expect_eq(volume_mirror_check_copied(&mirror, "from", &why), ERR_CONFLICT);
    update(true);
    expect_equal();
    cr_expect_eq(stat_of("to/one").st_ino, stat_of("to/twin").st_ino);
    cr_expect_eq(stat_of("to/joined").st_ino, stat_of("to/too").st_ino);
    cr_expect_neq(stat_of("to/parted").st_ino, stat_of("to/other").st_ino);
    cr_expect_eq(stat_of("to/kept").st_ctime, kept.st_ctime);
    cr_expect_eq(stat_of("to/kept").st_ctim.tv_nsec, kept.st_ctim.tv_nsec);
    cr_expect_lt(getxattr("to/d/f", "user.old", NULL, 0), 0);
    cr_expect(!has_xattrs || !getxattr("to/d/f", "user.new", NULL, 0));
}

static void write_to_dirty_page(int age_ms) {
    (void)shell("echo a > from/f");
    CLEANUP(close_fdp) int fd = open("from/f", O_RDWR | O_CLOEXEC);
    char *page = mmap(NULL, 1, PROT_WRITE, MAP_SHARED, fd, 0);
    *page = 'b';
    wait_for(age_ms);
    update(false);
    *page = 'c';
    update(true);
    cr_expect_str_eq(shell("cat to/f"), "c\n");
    munmap(page, 1);
}

Test(volume_mirror, a_write_through_mmap_is_copied_although_it_may_change_no_time)
{
    write_to_dirty_page(0);
    if (streq(shell("stat -f -c %T ."), "tmpfs\n")) return; // its pages never become clean
    write_to_dirty_page(AGE_MS);
}

Test(volume_mirror, a_hole_of_8_tib_is_neither_read_nor_written)
{
    mirror_size_t size = {0};
    checks_max = 10;
    (void)shell("truncate -s 8T from/f; echo end >> from/f");
    cr_assert_eq(volume_mirror_measure(&mirror, "from", &size, &why), ERR_OK);
    cr_expect_lt(size.bytes, 1 << 20);
    update(false);
    (void)shell("echo more >> from/f");
    update(true);
    cr_expect_str_eq(shell("tail -c 9 to/f"), "end\nmore\n");
    cr_expect_lt(stat_of("to/f").st_blocks, 100);
}

Test(volume_mirror, the_check_ends_the_copy_within_a_file)
{
    checks_max = 2;
    (void)shell("yes | head -c 9000000 > from/f");
    cr_expect_eq(volume_mirror_update(&mirror, "from", false, &why), ERR_UNAVAILABLE);
    cr_expect_lt(stat_of("to/f").st_blocks, 1000);
}

static bool is_lent(const char *path) {
    for (size_t i = 0; i < mirror.lent.len; i++)
        if (streq(mirror.lent.at[i].path, path)) return true;
    return false;
}

// The volume itself stands for the copy with its mounts.
Test(volume_mirror, quiet_files_are_lent_until_they_change)
{
    mirror_size_t size = {0};
    (void)shell("cd from; mkdir -p d/e; seq 99999 > big; cp big d/e/f; echo 1 > small\n"
                "echo 2 > d/one; ln d/one twin; touch -d 2020-01-01 . * d/* d/e/f");
    mirror.quiet_wall_ms = clock_wall_ms() - HOUR_MS;
    mirror.flush_wall_ms = clock_wall_ms() - HOUR_MS;
    cr_expect_not(volume_mirror_is_quiet(&mirror, "from"), "the flush has not cleaned them");
    mirror.flush_wall_ms = clock_wall_ms() + HOUR_MS;
    cr_expect(volume_mirror_is_quiet(&mirror, "from"));
    update(false);
    cr_expect(is_lent("") && !mirror.has_copied);
    (void)shell("echo 3 > from/busy");
    cr_expect_eq(volume_mirror_check_lent(&mirror, "from", &why), ERR_CONFLICT);
    cr_assert_eq(volume_mirror_measure(&mirror, "from", &size, &why), ERR_OK);
    cr_expect_lt(size.bytes, 100 << 10);
    update(true);
    cr_expect(mirror.lent.len == 3 && is_lent("/big") && is_lent("/d") && is_lent("/twin"));
    cr_expect_str_eq(shell("cat to/big to/small to/busy; ls to/d"), "1\n3\n");
    cr_expect_eq(volume_mirror_check_lent(&mirror, "from", &why), ERR_OK);
    (void)shell("echo 4 > from/d/e/f; touch -d 2020-01-01 from/d/e/f");
    cr_expect_eq(volume_mirror_check_lent(&mirror, "from", &why), ERR_CONFLICT);
    volume_mirror_forget_lent(&mirror);
    mirror.quiet_wall_ms = INT64_MIN;
    update(true);
    cr_expect_eq(mirror.lent.len, 0);
    expect_equal();
}

Test(volume_mirror, a_folder_that_was_away_for_a_moment_is_copied_again)
{
    (void)shell("mkdir -p from/d/e; echo 1 > from/d/e/f");
    wait_for(AGE_MS);
    update(false);
    (void)shell("mv from/d away; rm -r to/d; mv away from/d"); // as an update would have done
    update(true);
    expect_equal();
}

static const char *pause_once(void *unused) {
    if (++checks == 10) wait_for(AGE_MS);
    return NULL;
}

Test(volume_mirror, links_stay_links_when_their_file_becomes_old_between_two_names)
{
    (void)shell("cd from; mkdir a b; for i in $(seq 30); do echo $i > a/$i; ln a/$i b/$i; done");
    mirror.check = pause_once;
    update(true);
    cr_expect_geq(checks, 10);
    (void)shell("for i in $(seq 30); do test to/a/$i -ef to/b/$i; done");
}
