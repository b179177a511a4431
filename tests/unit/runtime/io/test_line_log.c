// A log that turns over: no line is lost or cut, and old files go.
#include "runtime/io/line_log.h"
#include "support/leaks.h"
#include "support/scratch.h"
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
