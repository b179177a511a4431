// The words and options of `troupe backup` that need no cluster.
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include "runtime/linux/spawn.h"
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

static void put(const char *name, const char *text) {
    cr_assert_eq(fs_replace_unsynced(TEXT("%s/%s", dir, name), text, strlen(text), 0700, NULL),
                 ERR_OK);
}

// Returns what a script in the place of restic has got.
static const char *run_restic(const char *words) {
    text_t seen = {.arena = &arena};
    const pid_t pid = spawn_fork(&(spawn_copy_t){0}, NULL);
    if (!pid) _exit(run(words) != ERR_OK);
    cr_assert_eq(spawn_wait(pid), 3, "the exit code is that of restic");
    cr_assert_eq(fs_read(TEXT("%s/seen", dir), PATH_MAX, &seen, NULL), ERR_OK);
    return text_str(&seen);
}

Test(cmd_backup, restic_gets_the_repository_and_its_password)
{
    put("restic", TEXT("#!/bin/sh\n[ $1 != version ] || exec echo restic 0.18.0\n"
                       "echo $RESTIC_REPOSITORY $RESTIC_PASSWORD $KEY $* > %s/seen\n"
                       "exit 3",
                       dir));
    cr_assert_eq(setenv("PATH", TEXT("%s:/usr/bin:/bin", dir), 1), 0);
    cr_expect_eq(run("--restic cluster -- check"), ERR_USAGE, "it has no location");
    put("config.yaml", "backupLocation: s3:host/b\n");
    put("backup.env", "RESTIC_PASSWORD=plum\nKEY=k\n");
    cr_expect_str_eq(run_restic("--restic cluster -- check --read-data -h"),
                     "s3:host/b/cluster plum k check --read-data -h\n");
    // printf volumes/v | openssl dgst -sha256 -hmac plum
    cr_expect_str_eq(run_restic("--restic volumes/v snapshots"),
                     "s3:host/b/volumes/v "
                     "6b0b8ed4d17d3908a0630428a8c534454cf1a7ea09fb922a8637078adafd4899"
                     " k snapshots\n");
    static const char *const wrong[] = {"--restic v check", "--restic volumes/ check",
                                        "--restic volumes/v/ check", "--restic cluster", "a.b c.d"};
    for (size_t i = 0; i < LENGTH_OF(wrong); i++)
        cr_expect_eq(run(wrong[i]), ERR_USAGE, "%s", wrong[i]);
}
