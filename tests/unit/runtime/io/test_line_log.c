// A log that turns over: no line is lost or cut, and old files go.
#include "runtime/io/line_log.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

static int lines_in(const char *path) {
    FILE *in = fopen(path, "re");
    int count = 0;
    char line[64];
    while (in && fgets(line, sizeof line, in)) {
        cr_expect_eq(strlen(line), 10, "%s", line);
        count++;
    }
    if (in) fclose(in);
    return count;
}

Test(line_log, full_files_are_put_aside)
{
    char dir[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES + 16];
    scratch_make(dir);
    snprintf(path, sizeof path, "%s/log", dir);
    const line_log_options_t options = {path, 50, 2};
    line_log_t *log = NULL;
    why_t why;
    for (int life = 0; life < 2; life++) {
        cr_assert_eq(line_log_open(&options, &log, &why), ERR_OK, "%s", why.text);
        for (int i = 0; i < 6; i++) {
            text_t line = TEXT_HEAP;
            text_addf(&line, "line %04d", life * 6 + i);
            cr_expect(line_log_add(log, &line));
            text_done(&line);
        }
        line_log_close(&log);
    }
    int now = lines_in(path);
    snprintf(path, sizeof path, "%s/log.1", dir);
    int before = lines_in(path);
    snprintf(path, sizeof path, "%s/log.2", dir);
    int first = lines_in(path);
    cr_expect(now == 2 && before == 5 && first == 5, "%d %d %d", now, before, first);
    snprintf(path, sizeof path, "%s/log.3", dir);
    cr_expect_neq(access(path, F_OK), 0);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

Test(line_log, a_deleted_file_is_made_anew)
{
    char dir[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES + 16];
    scratch_make(dir);
    snprintf(path, sizeof path, "%s/log", dir);
    line_log_t *log = NULL;
    cr_assert_eq(line_log_open(&(line_log_options_t){path, 50, 2}, &log, NULL), ERR_OK);
    cr_assert_eq(unlink(path), 0);
    text_t line = TEXT_HEAP;
    text_add(&line, "line 0001");
    cr_expect(line_log_add(log, &line));
    text_done(&line);
    line_log_close(&log);
    cr_expect_eq(lines_in(path), 1);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

static void await_error(line_log_t *log, int error) {
    for (int i = 0; i < 3000 && line_log_state(log).error != error; i++) (void)poll(NULL, 0, 10);
    cr_assert_eq(line_log_state(log).error, error);
}

// The limit of a file's size stands for a full disk: it also ends a write in the middle of a line.
Test(line_log, lines_wait_whole_until_the_disk_has_room)
{
    char dir[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES + 16];
    struct rlimit old;
    struct stat st;
    line_log_t *log = NULL;
    scratch_make(dir);
    snprintf(path, sizeof path, "%s/log", dir);
    cr_assert_eq(line_log_open(&(line_log_options_t){path, 1000, 2}, &log, NULL), ERR_OK);
    cr_assert_eq(getrlimit(RLIMIT_FSIZE, &old), 0);
    (void)signal(SIGXFSZ, SIG_IGN);
    cr_assert_eq(setrlimit(RLIMIT_FSIZE, &(struct rlimit){25, old.rlim_max}), 0);
    text_t line = TEXT_HEAP;
    text_add(&line, "line 0001");
    for (int i = 0; i < 5; i++) (void)line_log_add(log, &line);
    text_done(&line);
    await_error(log, EFBIG);
    cr_assert_eq(stat(path, &st), 0);
    cr_assert_eq(setrlimit(RLIMIT_FSIZE, &old), 0);
    cr_expect_eq(st.st_size, 20);
    await_error(log, 0);
    cr_expect_not(line_log_state(log).is_dropping);
    line_log_close(&log);
    cr_expect_eq(lines_in(path), 5);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

Test(line_log, lines_go_to_the_file_that_logrotate_has_made)
{
    char dir[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES + 16], old[SCRATCH_PATH_BYTES + 16];
    scratch_make(dir);
    snprintf(path, sizeof path, "%s/log", dir);
    snprintf(old, sizeof old, "%s/old", dir);
    line_log_t *log = NULL;
    cr_assert_eq(line_log_open(&(line_log_options_t){path, 50, 2}, &log, NULL), ERR_OK);
    cr_assert_eq(rename(path, old), 0);
    cr_assert_eq(mknod(path, S_IFREG | 0600, 0), 0);
    text_t line = TEXT_HEAP;
    text_add(&line, "line 0001");
    cr_expect(line_log_add(log, &line));
    text_done(&line);
    line_log_close(&log);
    cr_expect_eq(lines_in(path), 1);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}
