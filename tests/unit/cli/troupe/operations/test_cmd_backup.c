// The words and options of `troupe backup` that need no cluster.
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <fcntl.h>
#include <unistd.h>

#define TEXT(...) arena_printf(&arena, __VA_ARGS__)

static char dir[SCRATCH_PATH_BYTES];
static arena_t arena;
static why_t why;

static void set_up(void) { scratch_make(dir); }

static void tear_down(void) {
    scratch_remove(dir);
    arena_done(&arena);
}
TestSuite(cmd_backup, .init = set_up, .fini = tear_down);

static err_t run(const char *words) {
    char *argv[20] = {0};
    char *rest =
        arena_strdup(&arena, TEXT("troupe backup --data=%1$s --run-dir=%1$s --config-dir=%1$s %2$s",
                                  dir, words));
    int argc = 0;
    while (rest) argv[argc++] = strsep(&rest, " ");
    return cmd_backup(argc - 1, argv + 1, &why);
}

// Makes a new terminal the input and output of this process. The user has typed `answers` there.
static void use_terminal(const char *answers) {
    const int master = posix_openpt(O_RDWR | O_NOCTTY);
    cr_assert(master >= 0 && !unlockpt(master));
    const int terminal = open(ptsname(master), O_RDWR | O_NOCTTY);
    cr_assert(dup2(terminal, STDIN_FILENO) >= 0 && dup2(terminal, STDOUT_FILENO) >= 0);
    cr_assert_gt(write(master, answers, strlen(answers)), 0);
}

// Without a question, the command fails since no cluster runs.
Test(cmd_backup, a_word_at_a_terminal_becomes_a_file_only_after_a_question)
{
    cr_assert(dup2(open("/dev/null", O_RDONLY), STDIN_FILENO) >= 0);
    cr_expect_neq(run("list"), ERR_CANCELLED);
    use_terminal("\ny\n");
    cr_expect_neq(run("./list"), ERR_CANCELLED);
    cr_expect_neq(run("list.backup"), ERR_CANCELLED);
    cr_expect_eq(run("list"), ERR_CANCELLED, "%s", why.text);
    cr_expect_neq(run("list"), ERR_CANCELLED);
}
