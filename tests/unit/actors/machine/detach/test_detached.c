// A detached command: what its follower shows, and which signals end it.
#include "actors/machine/detach/detached.h"
#include "actors/machine/detach/detached_log.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "runtime/linux/spawn.h"
#include "support/scratch.h"
#include <criterion/criterion.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

enum { POLL_MS = 10, POLLS_MAX = 3000, EXIT_REFUSED = 9 };

static char dir[SCRATCH_PATH_BYTES];
static arena_t arena;
static int input[2];

static const char *path_of(const char *name) { return arena_printf(&arena, "%s/%s", dir, name); }

static void set_up(void) {
    scratch_make(dir);
    cr_assert_eq(pipe(input), 0);
}

static void tear_down(void) {
    scratch_remove(dir);
    arena_done(&arena);
}

TestSuite(detached, .init = set_up, .fini = tear_down);

static const char *content_of(const char *name) {
    text_t text = {.arena = &arena};
    (void)fs_read(path_of(name), 1 << 20, &text, NULL);
    return text_str(&text);
}

#define AWAIT(condition)                                                                   \
    do {                                                                                   \
        for (int polls = 0; polls < POLLS_MAX && !(condition); polls++) wait_for(POLL_MS); \
        cr_assert(condition);                                                              \
    } while (0)

// Works until the file "go" exists. The command "ask" then asks, and "fail" exits with 3.
static int work(char *command) {
    why_t why;
    if (detached_begin(dir, 1, &command, &why)) return fputs(why.text, stderr), EXIT_REFUSED;
    (void)puts("plan");
    if (detached_phase("working", &why)) return EXIT_FAILURE;
    (void)fputs("a warning\n", stderr);
    (void)printf("begun\n\n");
    for (int polls = 0; polls < POLLS_MAX && fs_is_missing(path_of("go")); polls++)
        wait_for(POLL_MS);
    if (streq(command, "ask")) {
        (void)printf("Go on? ");
        (void)fflush(stdout);
        if (!detached_await_input() || getchar() != 'y') return EXIT_FAILURE;
    }
    (void)puts("done");
    return streq(command, "fail") ? 3 : 0;
}

// The leak checker cannot examine a copy of a process that has threads.
static void exit_at_once(int code, void *arg) { _exit(code); }

// Its output goes to the files "out" and "errors".
static pid_t type(const char *command) {
    const int out = creat(path_of("out"), 0600), errors = creat(path_of("errors"), 0600);
    const pid_t pid = spawn_fork(&(spawn_copy_t){.place = SPAWN_OWN_GROUP}, NULL);
    if (!pid) {
        (void)dup2(input[0], STDIN_FILENO);
        (void)dup2(out, STDOUT_FILENO);
        (void)dup2(errors, STDERR_FILENO);
        (void)signal(SIGHUP, SIG_DFL);
        (void)signal(SIGINT, SIG_DFL);
        (void)on_exit(exit_at_once, NULL);
        exit(work(arena_strdup(&arena, command)));
    }
    close(out);
    close(errors);
    return pid;
}

static pid_t type_and_await(const char *command) {
    const pid_t pid = type(command);
    AWAIT(strstr(content_of("out"), "begun") != NULL);
    return pid;
}

// As a terminal does, it signals the whole group.
static void expect_end_by(pid_t pid, int number) {
    kill(-pid, number);
    const int status = spawn_wait_status(pid);
    cr_assert(WIFSIGNALED(status) && WTERMSIG(status) == number, "status %d", status);
}

static void let_go(void) { cr_assert_eq(fs_write(path_of("go"), "", 0, NULL), ERR_OK); }

Test(detached, output_errors_input_and_exit_code_are_those_of_the_command)
{
    let_go();
    cr_expect_eq(spawn_wait(type("fail")), 3);
    cr_expect_str_eq(content_of("out"), "plan\nbegun\n\ndone\n");
    cr_expect_str_eq(content_of("errors"), "a warning\n");
    cr_assert_eq(write(input[1], "y", 1), 1);
    cr_expect_eq(spawn_wait(type("ask")), 0);
    cr_expect_str_eq(content_of("out"), "plan\nbegun\n\nGo on? done\n");
}

Test(detached, after_a_hangup_it_goes_on_and_can_be_followed)
{
    expect_end_by(type_and_await("fail"), SIGHUP);
    cr_expect_eq(spawn_wait(type("other")), EXIT_REFUSED);
    cr_expect(
        has_prefix(content_of("errors"), "`troupe fail` is running, in the phase \"working\""));
    const pid_t again = type_and_await("fail");
    let_go();
    cr_expect_eq(spawn_wait(again), 3);
    cr_expect_str_eq(content_of("out"), "begun\n\ndone\n");
}

Test(detached, a_missed_success_is_shown_once)
{
    expect_end_by(type_and_await("succeed"), SIGKILL);
    let_go();
    AWAIT(!detached_describe(&arena, dir));
    cr_expect_eq(spawn_wait(type("succeed")), 0);
    cr_expect_str_eq(content_of("out"), "begun\n\ndone\n");
    cr_expect_eq(spawn_wait(type("succeed")), 0);
    cr_expect_str_eq(content_of("out"), "plan\nbegun\n\ndone\n");
}

Test(detached, ctrl_c_of_any_follower_ends_it)
{
    expect_end_by(type_and_await("succeed"), SIGINT);
    cr_expect_null(detached_describe(&arena, dir));
    expect_end_by(type_and_await("succeed"), SIGHUP);
    expect_end_by(type_and_await("succeed"), SIGINT);
    cr_expect_null(detached_describe(&arena, dir));
}

Test(detached, without_a_follower_it_takes_no_answer)
{
    expect_end_by(type_and_await("ask"), SIGKILL);
    cr_assert_eq(write(input[1], "y", 1), 1);
    let_go();
    AWAIT(!detached_describe(&arena, dir));
    cr_expect_eq(detached_log_read(&arena, dir).exit_code, EXIT_FAILURE);
}

Test(detached, only_a_recent_success_of_the_same_command_is_reported)
{
    const int64_t hour_ms = 3600 * 1000LL;
    detached_state_t last = {.command = "recover", .written_wall_ms = hour_ms};
    cr_expect_eq(detached_log_plan(&last, "recover", 2 * hour_ms - 1), DETACHED_REPORT);
    cr_expect_eq(detached_log_plan(&last, "recover", 2 * hour_ms), DETACHED_START);
    cr_expect_eq(detached_log_plan(&last, "import", hour_ms), DETACHED_START);
    last.exit_code = 1;
    cr_expect_eq(detached_log_plan(&last, "recover", hour_ms), DETACHED_START);
}
