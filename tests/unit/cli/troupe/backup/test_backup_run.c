// A backup that does not end has failed, and is due.
#include "cli/troupe/backup/backup_run.h"
#include "runtime/base/fs.h"
#include "runtime/io/run_reports.h"
#include "support/scratch.h"
#include <criterion/criterion.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

Test(backup_run, a_run_is_cut_when_its_process_is_killed)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    const topology_vars_t vars = {.data = dir, .run = dir};
    CLEANUP(free_charp) char *failure = str_printf("%s/" BACKUP_FAILURE_FILE, dir);
    cr_expect_eq(backup_run_report(&vars), BACKUP_RUN_NONE);
    const pid_t pid = fork();
    cr_assert_geq(pid, 0);
    if (!pid) _exit(backup_run_begin(&vars) < 0 || raise(SIGSTOP));
    cr_expect_eq(waitpid(pid, NULL, WUNTRACED), pid);
    cr_expect_eq(backup_run_report(&vars), BACKUP_RUN_ACTIVE);
    cr_expect(fs_is_missing(failure));
    cr_expect(!kill(pid, SIGKILL) && waitpid(pid, NULL, 0) == pid);
    cr_expect_eq(backup_run_report(&vars), BACKUP_RUN_CUT);
    cr_expect_not(fs_is_missing(failure));
    backup_run_end(&vars);
    cr_expect_eq(backup_run_state(&vars), BACKUP_RUN_NONE);
    scratch_remove(dir);
}

Test(backup_run, a_cut_run_is_due_and_an_active_one_is_not_disturbed)
{
    cr_expect_eq(backup_run_next(BACKUP_RUN_NONE, false, false), BACKUP_RUN_WAIT);
    cr_expect_eq(backup_run_next(BACKUP_RUN_NONE, true, true), BACKUP_RUN_START);
    cr_expect_eq(backup_run_next(BACKUP_RUN_NONE, false, true), BACKUP_RUN_RESEND);
    cr_expect_eq(backup_run_next(BACKUP_RUN_CUT, false, false), BACKUP_RUN_START);
    cr_expect_eq(backup_run_next(BACKUP_RUN_CUT, false, true), BACKUP_RUN_RESEND);
    cr_expect_eq(backup_run_next(BACKUP_RUN_ACTIVE, true, true), BACKUP_RUN_WAIT);
}
