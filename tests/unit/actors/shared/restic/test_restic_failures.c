// An error of restic is not taken for absence, and its exit code 0 is no proof. A script stands in
// for restic, and prints the messages of the versions 0.18 and 0.19.
#include "actors/shared/restic/restic_snapshots.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"
#include "runtime/linux/spawn.h"
#include "support/scratch.h"
#include <criterion/criterion.h>
#include <criterion/redirect.h>
#include <signal.h>
#include <unistd.h>

#define TEXT(...)       arena_printf(&arena, __VA_ARGS__)
#define NO_CONFIG(text) "Fatal: unable to open config file: " text "\nIs there a repository at"
#define SNAPSHOT(id, more) \
    "{\"id\":\"" id "\",\"hostname\":\"h\",\"time\":\"2020-01-01T00:00:00Z\"," more "}"
#define OLD    SNAPSHOT("01d", "\"original\":\"01c\",\"tags\":[\"draft\",\"whole\"]")
#define DRAFT  SNAPSHOT("abc1", "\"tags\":[\"draft\"]")
#define TAGGED SNAPSHOT("def", "\"original\":\"abc1\",\"tags\":[\"draft\",\"whole\"]")

static char dir[SCRATCH_PATH_BYTES];
static arena_t arena;
static restic_t restic;
static restic_snapshots_t all;
static why_t why;

static void put(const char *name, const char *text) {
    cr_assert_eq(fs_replace_unsynced(TEXT("%s/%s", dir, name), text, strlen(text), 0700, NULL),
                 ERR_OK);
}

static void set_up(void) {
    cr_redirect_stdout();
    scratch_make(dir);
    put("restic",
        TEXT("#!/bin/sh\n[ $1 != version ] || exec echo restic ${VERSION:-0.18.0} for go\n"
             "cd %s; touch $2.ran; [ ! -e $2 ] || . ./$2\n",
             dir));
    cr_assert_eq(setenv("PATH", TEXT("%s:/usr/bin:/bin", dir), 1), 0);
    restic = (restic_t){
        .arena = &arena, .repository = "s3:x", .name = "cluster", .password = "p", .data_dir = dir};
}

static void tear_down(void) {
    scratch_remove(dir);
    arena_done(&arena);
}
TestSuite(restic_failures, .init = set_up, .fini = tear_down);

static void answer(const char *verb, int code, const char *output, const char *errors) {
    put(verb, TEXT("echo '%s'; cat >&2 << 'END'\n%s\nEND\nexit %d\n", output, errors, code));
}

static bool creates_repository(const char *repository, int code, const char *errors) {
    restic.repository = repository;
    answer("snapshots", code, "", errors);
    const err_t err = restic_snapshots_open(&restic, &all, &why);
    const bool has_created = !fs_unlink(TEXT("%s/init.ran", dir));
    cr_expect_eq(!err, has_created, "%s", errors);
    return has_created;
}

Test(restic_failures, only_a_definite_not_found_creates_a_repository)
{
    static const struct {
        const char *repository, *errors;
        int code;
        bool creates;
    } rows[] = {
        {"/none", NO_CONFIG("stat /none/config: input/output error"), 1, false},
        {"rest:x", NO_CONFIG("unexpected HTTP response (403): 403 Forbidden"), 1, false},
        {"s3:x", NO_CONFIG("open /root/.aws/config: no such file or directory"), 1, false},
        {"s3:x", "Fatal: wrong password or no key found", 1, false},
        {"s3:x", "Fatal: repository does not exist", 10, true},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(creates_repository(rows[i].repository, rows[i].code, rows[i].errors),
                     rows[i].creates, "%s", rows[i].errors);
}

Test(restic_failures, a_repository_that_has_had_copies_is_not_created_again)
{
    restic.has_had_copies = true;
    cr_expect_not(creates_repository("s3:x", 10, "Fatal: repository does not exist"));
    cr_expect(strstr(why.text, "has had copies") && strstr(why.text, "--accept-loss"), "%s",
              why.text);
}

Test(restic_failures, a_list_that_has_failed_is_not_an_empty_one)
{
    answer("snapshots", 0, "[]", "could not load snapshots: List failed, server response: 503");
    cr_expect_eq(restic_snapshots_open(&restic, &all, &why), ERR_IO);
    cr_expect(strstr(why.text, "503"), "%s", why.text);
}

Test(restic_failures, a_restore_passes_over_an_unreadable_copy_only_with_a_time)
{
    answer("snapshots", 0, "[" OLD "]", "Ignoring \"def\": failed to load snapshot def: 403");
    cr_assert_eq(restic_snapshots_list(&restic, &all, &why), ERR_OK);
    cr_expect_eq(restic_snapshots_check_read(all, &why), ERR_IO);
    answer("snapshots", 0, "[" OLD "]", "subprocess ssh: Welcome");
    cr_assert_eq(restic_snapshots_list(&restic, &all, &why), ERR_OK);
    cr_expect_eq(restic_snapshots_check_read(all, &why), ERR_OK);
}

Test(restic_failures, the_warnings_of_a_successful_run_are_printed)
{
    answer("restore", 0, "", "ignoring error");
    cr_expect_eq(restic_run(&restic, RESTIC_WORDS("restore"), NULL, &why), ERR_OK);
    cr_expect_stdout_eq_str("# backup: restic restore warns: ignoring error\n");
}

// Ends restic in the first check after its first report of progress, which comes after 5 s.
static const char *end_after_report(void *arg) {
    static int64_t first_ms;
    static bool is_reported;
    if (is_reported) return "the test has ended it";
    if (!first_ms) first_ms = clock_monotonic_ms();
    is_reported = clock_monotonic_ms() >= first_ms + 5000;
    return NULL;
}

Test(restic_failures, the_progress_names_the_error_that_restic_retries)
{
    put("backup", "echo 'Stat(<config/>) returned error, retrying after 1.5s: Stat: dial tcp: "
                  "connection refused' >&2; exec sleep 60");
    restic.subject = "shop/db";
    restic.check = end_after_report;
    cr_expect_eq(restic_run(&restic, RESTIC_WORDS("backup"), NULL, &why), ERR_TIMEOUT);
    cr_expect_stdout_eq_str("# shop/db: restic retries: Stat: dial tcp: connection refused\n");
}

Test(restic_failures, a_copy_is_whole_only_if_the_repository_shows_that)
{
    answer("tag", 0, "", "Save returned error, retrying\nunable to modify the tags: 503");
    answer("snapshots", 0, "[" OLD "," DRAFT "]", "");
    cr_expect_eq(restic_snapshots_finish(&restic, "abc", &why), ERR_IO);
    cr_expect(strstr(why.text, "unable to modify the tags: 503"), "%s", why.text);
    answer("snapshots", 0, "[" OLD "," TAGGED "]", "");
    cr_assert_eq(restic_snapshots_finish(&restic, "abc", &why), ERR_OK);
}

Test(restic_failures, a_snapshot_that_is_not_forgotten_is_an_error)
{
    put("forget", "echo unable to remove 01d >&2; [ $3 != --prune ] || touch prune.ran");
    answer("snapshots", 0, "[" OLD "]", "");
    cr_assert_eq(restic_snapshots_list(&restic, &all, &why), ERR_OK);
    cr_expect_eq(restic_snapshots_forget(&restic, RESTIC_WORDS("01d"), &why), ERR_IO);
    cr_expect(strstr(why.text, "unable to remove"), "%s", why.text);
    cr_expect(strstr(why.text, "`sudo troupe backup --restic cluster -- check`"), "%s", why.text);
    cr_expect(fs_is_missing(TEXT("%s/prune.ran", dir)), "its data must stay, too");
    answer("snapshots", 0, "[" TAGGED "]", "");
    cr_expect_eq(restic_snapshots_forget(&restic, RESTIC_WORDS("01d"), &why), ERR_OK);
    cr_expect_not(fs_is_missing(TEXT("%s/prune.ran", dir)));
}

Test(restic_failures, a_draft_is_finished_by_a_later_step_that_can_be_repeated)
{
    static const char *const ids[] = {"", "fff", "abc"};
    put("snapshots", "[ -e tag.ran ] && echo '[" OLD "," TAGGED "]' || echo '[" OLD "," DRAFT "]'");
    cr_expect_eq(restic_snapshots_finish_one_of(&restic, ids, 2, &why), ERR_NOT_FOUND);
    for (int round = 0; round < 2; round++) {
        cr_assert_eq(restic_snapshots_finish_one_of(&restic, ids, 3, &why), ERR_OK, "%s", why.text);
        answer("tag", 1, "", "no such snapshot");
    }
}

Test(restic_failures, the_error_has_the_cause_and_the_last_line_of_ssh)
{
#define NO_SESSION "unable to start the sftp session, error: EOF"
    static const char *const rows[][2] = {
        {"subprocess ssh: Welcome\nsubprocess ssh: Host key verification failed.\r\n"
         "Fatal: " NO_SESSION,
         "Host key verification failed. (" NO_SESSION ")"},
        {"Permission denied.\r\nFatal: " NO_SESSION, "Permission denied. (" NO_SESSION ")"},
        {"Fatal: " NO_SESSION, NO_SESSION},
        {"subprocess ssh: Welcome\nFatal: wrong password", "wrong password"},
        {"rclone: no such section\nFatal: error talking HTTP to rclone",
         "no such section (error talking HTTP to rclone)"},
        {"{\"message_type\":\"exit_error\",\"code\":1,\"message\":\"Fatal: no \\\"a\\\"\\nIs\"}",
         "no \"a\""},
        {"{\"message_type\":\"exit_error\",\"code\":11,\"message\":\"locked\\nby\"}", "locked"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        answer("snapshots", 1, "", rows[i][0]);
        cr_expect_eq(restic_snapshots_list(&restic, &all, &why), ERR_IO);
        cr_expect_str_eq(why.text, TEXT("restic snapshots: %s", rows[i][1]));
    }
}

Test(restic_failures, the_retries_for_a_missing_bucket_are_not_awaited)
{
#define RETRY(file, cause) "Stat(" file ") returned error, retrying after 1s: Stat: " cause
    put("snapshots",
        "echo '" RETRY(
            "<config/>",
            "The specified bucket does not exist") "' >&2\n"
                                                   "for i in $(seq 100000); do echo \"$i: Access "
                                                   "Denied\" >&2; done; touch ended");
    cr_expect_eq(restic_snapshots_open(&restic, &all, &why), ERR_OK, "%s", why.text);
    cr_expect(fs_is_missing(TEXT("%s/ended", dir)) && !fs_unlink(TEXT("%s/init.ran", dir)));
    cr_expect_not(creates_repository("s3:x", 1, RETRY("<config/>", "Access Denied.")));
    cr_expect_not(creates_repository("s3:x", 1, RETRY("<key/1>", "bucket does not exist")));
    restic.has_had_copies = true;
    cr_expect_not(creates_repository("s3:x", 1, RETRY("<config/>", "bucket does not exist")));
    cr_expect(strstr(why.text, "has had copies"), "%s", why.text);
}

Test(restic_failures, a_host_in_the_variables_hides_no_copy)
{
    restic.variables = (const char *[]){"RESTIC_HOST=other"};
    restic.variables_len = 1;
    put("snapshots", "[ -z \"$RESTIC_HOST\" ] && echo '[" OLD "]' || echo '[]'");
    cr_assert_eq(restic_snapshots_list(&restic, &all, &why), ERR_OK);
    cr_expect_eq(all.len, 1);
}

// Opens a repository with two locks. Lock "a" has expired.
static const char *open_locked(const char *host, const char *pid, int age_min) {
    char time[TIME_TEXT_MAX];
    answer("snapshots", 0, "[]", "");
    put("list", "echo a; echo b");
    put("a", "echo '{\"hostname\":\"x\",\"pid\":1,\"time\":\"2020-01-01T00:00:00+01:00\"}'");
    put("b", TEXT("echo '{\"hostname\":\"%s\",\"pid\":%s,\"time\":\"%s\"}'", host, pid,
                  rfc3339_of_ms(clock_wall_ms() - age_min * 60 * 1000LL, time)));
    put("cat", ". ./$4");
    put("unlock", "[ \"$3\" = --remove-all ]"); // without that, restic sends SIGHUP to the pid
    const err_t err = restic_snapshots_open(&restic, &all, &why);
    const bool has_unlocked = !fs_unlink(TEXT("%s/unlock.ran", dir));
    return err ? has_unlocked ? "signal" : "refused" : has_unlocked ? "removed" : "ignored";
}

Test(restic_failures, a_lock_that_may_be_in_use_stops_a_copy_before_it_begins)
{
    cr_expect_str_eq(open_locked("another-host", "1", 29), "refused");
    cr_expect(strstr(why.text, "another-host") && strstr(why.text, "-- unlock --remove-all`"), "%s",
              why.text);
    cr_expect_str_eq(open_locked("another-host", "1", 31), "removed");
    cr_expect_str_eq(open_locked("another-host", "unreadable", 31), "refused");
}

Test(restic_failures, a_lock_of_this_host_counts_only_while_its_process_is_restic)
{
    char host[HOST_NAME_MAX + 1];
    cr_assert_eq(gethostname(host, sizeof host), 0);
    pid_t pid;
    const spawn_t holder = {.argv = RESTIC_WORDS("restic", "infinity"), .path = "/bin/sleep"};
    cr_assert_eq(spawn_start(&holder, &pid), 0);
    cr_expect_str_eq(open_locked(host, TEXT("%d", (int)pid), 0), "refused");
    cr_assert(!kill(pid, SIGKILL) && spawn_wait(pid));
    cr_expect_str_eq(open_locked(host, TEXT("%d", (int)pid), 0), "removed");
    cr_expect_str_eq(open_locked(host, TEXT("%d", (int)getpid()), 0), "removed");
    answer("list", 0, "", "");
    cr_expect_eq(restic_snapshots_open(&restic, &all, &why), ERR_OK);
    cr_expect(fs_is_missing(TEXT("%s/unlock.ran", dir)));
}

Test(restic_failures, a_restic_before_0_18_is_not_run)
{
    static const char *const versions[] = {"0.9.6", "0.14.0", "0.17.3"};
    restic.repository = TEXT("%s/none", dir);
    for (size_t i = 0; i < LENGTH_OF(versions); i++) {
        cr_assert_eq(setenv("VERSION", versions[i], true), 0);
        const err_t err = restic_run(&restic, RESTIC_WORDS("snapshots"), NULL, &why);
        // After scripts/up, the build has one of its own.
        cr_expect(err == ERR_IO || strstr(why.text, "need restic 0.18"), "%s", why.text);
        cr_expect(fs_is_missing(TEXT("%s/snapshots.ran", dir)));
    }
}

// restic is checked every 5 s, and reads nothing between the first two checks.
static err_t restore_while(const char *work) {
    restic.stall_ms = 1;
    put("restore", TEXT("exec perl -e 'open F, q(>/dev/null); for (0..10) { %s; sleep 1 }'", work));
    return restic_snapshots_restore(&restic, "a", "/d", &why);
}

Test(restic_failures, a_restore_that_only_writes_makes_progress)
{ cr_expect_eq(restore_while("syswrite F, 0 x 99999"), ERR_OK, "%s", why.text); }

Test(restic_failures, a_restore_that_neither_reads_nor_writes_is_killed)
{ cr_expect_eq(restore_while("sleep 2"), ERR_TIMEOUT); }

Test(restic_failures, a_file_that_was_deleted_and_made_anew_counts_as_deleted)
{
    static const struct {
        const char *error;
        err_t err;
    } rows[] = {{"{\"message\":\"lstat a: no such file or directory\"}", ERR_NOT_FOUND},
                {"{\"message\":\"read a: input/output error\"}", ERR_IO}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        answer("backup", 3, "", TEXT("{\"error\":%s,\"item\":\"%s\"}", rows[i].error, dir));
        cr_expect_eq(restic_run(&restic, RESTIC_WORDS("backup"), NULL, &why), rows[i].err,
                     "row %zu", i);
    }
}
