#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <sys/stat.h>
#include <unistd.h>

static char dir[SCRATCH_PATH_BYTES];

static void enter(void) {
    scratch_make(dir);
    cr_assert_eq(chdir(dir), 0);
}
static void leave(void) { scratch_remove(dir); }
TestSuite(fs, .init = enter, .fini = leave);

static bool holds(const char *path, const char *wanted, mode_t mode) {
    char text[16];
    struct stat st;
    return fs_read_start(path, text, sizeof text) && streq(text, wanted) && stat(path, &st) == 0 &&
           (st.st_mode & ALLPERMS) == mode;
}

Test(fs, replacing_a_file_touches_no_other_file_and_works_for_the_longest_name)
{
    char longest[NAME_MAX + 1] = "";
    memset(longest, 'n', NAME_MAX);
    umask(077);
    cr_assert_not(fs_replace_unsynced("a.new", "1", 1, 0644, NULL));
    cr_assert_not(fs_replace_unsynced("a", "2", 1, 0, NULL));
    cr_assert_not(fs_replace("a", "3", 1, 0640, NULL));
    cr_assert_not(fs_replace("a", "4", 1, FS_KEEP_MODE, NULL));
    cr_assert_not(fs_replace(longest, "5", 1, 0600, NULL));
    cr_expect(holds("a.new", "1", 0644) && holds("a", "4", 0640) && holds(longest, "5", 0600));
}

Test(fs, a_failed_write_changes_nothing_and_leaves_nothing)
{
    why_t why;
    glob_t found;
    cr_assert_not(fs_make_dirs("x/y/z", 0700, NULL));
    cr_expect(fs_replace("x", "1", 1, 0600, &why));
    cr_expect_str_eq(why.text, "write x: Is a directory");
    cr_expect_eq(fs_replace("missing", "1", 1, FS_KEEP_MODE, NULL), ERR_NOT_FOUND);
    cr_expect_eq(glob(".part*", 0, NULL, &found), GLOB_NOMATCH);
    cr_assert_not(fs_create("key", "old", 3, 0600, NULL));
    cr_expect_eq(fs_create("key", "new", 3, 0600, NULL), ERR_EXISTS);
    cr_expect(holds("key", "old", 0600));
    cr_expect_eq(fs_write("/dev/full", "1", 1, NULL), ERR_DISK_FULL);
}

Test(fs, reading_keeps_the_access_time)
{
    const struct timespec times[] = {{.tv_sec = 1}, {.tv_nsec = UTIME_OMIT}};
    struct stat st;
    cr_assert_not(fs_replace_unsynced("a", "1", 1, 0600, NULL));
    cr_assert_not(utimensat(AT_FDCWD, "a", times, 0));
    cr_assert(holds("a", "1", 0600));
    cr_assert_not(stat("a", &st));
    cr_expect_eq(st.st_atim.tv_sec, 1);
}

Test(fs, reading_stops_at_the_limit)
{
    text_t text = TEXT_HEAP;
    char start[3];
    cr_assert_not(fs_write("a", "ab\0d", 4, NULL));
    cr_expect(fs_read("a", 4, &text, NULL) == ERR_OK && text.len == 4);
    cr_expect_eq(fs_read("a", 3, &text, NULL), ERR_TOO_LARGE);
    cr_expect_eq(fs_read("/dev/zero", 100000, &text, NULL), ERR_TOO_LARGE);
    cr_expect_eq(fs_read("b", 3, &text, NULL), ERR_NOT_FOUND);
    cr_expect(fs_read_start("a", start, 2) && streq(start, "a"));
    cr_expect(!fs_read_start(".", start, sizeof start) && !*start);
    text_done(&text);
}
