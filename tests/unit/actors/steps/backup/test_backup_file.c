// A master's steps of a backup that need no store.
#include "actors/machine/backup/backup_folder.h"
#include "actors/shared/status/covered_volumes.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/steps/backup/backup_file.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"

#define TEXT(...) arena_printf(&arena, __VA_ARGS__)
#define LAST      "troupe-m1-20261228T110000Z.backup"

static char dir[SCRATCH_PATH_BYTES];
static arena_t arena;
static topology_vars_t vars;
static Steps__Backup *backup;
static const Steps__Report *report;
static why_t why;

static const char *path_of(const char *name) { return TEXT("%s/%s", dir, name); }

static void put(const char *name, const char *text) {
    cr_assert_eq(fs_replace_unsynced(path_of(name), text, strlen(text), 0600, NULL), ERR_OK);
}

static const char *content_of(const char *name) {
    text_t text = {.arena = &arena};
    return fs_read(path_of(name), PATH_MAX, &text, NULL) ? "missing" : text_str(&text);
}

static void set_up(void) {
    scratch_make(dir);
    vars = (topology_vars_t){.data = dir, .run = dir, .config = dir, .node = "m1"};
    backup = msg_new(&arena, &steps__backup__descriptor);
    backup->name = "b";
    put(LAST, "");
    cr_assert_eq(backup_set_last(&vars, path_of(LAST), NULL), ERR_OK);
}

static void tear_down(void) {
    scratch_remove(dir);
    arena_done(&arena);
}
TestSuite(backup_file, .init = set_up, .fini = tear_down);

static err_t run(Steps__Step__Action action) {
    Steps__Step *request = local_volume_step(&arena, "m1", action);
    request->backup = backup;
    const node_step_t step = node_step_new(&arena, (step_node_t){0}, request);
    report = step.report;
    return backup_file_step(&step, &vars, &why);
}

Test(backup_file, a_hook_that_is_no_longer_set_has_not_run)
{
    put("config.yaml", "backupHook: /bin/true\nbackupRecipients: []\n");
    cr_expect_eq(run(STEPS__STEP__ACTION__RUN_HOOK), ERR_OK, "%s", why.text);
    put("config.yaml", "backupKeep: 2\n");
    cr_expect_eq(run(STEPS__STEP__ACTION__RUN_HOOK), ERR_NOT_FOUND);
    cr_expect(strstr(why.text, "backupHook is no longer set"), "%s", why.text);
}

Test(backup_file, a_hook_gets_a_plain_file_only_by_choice_or_as_before)
{
    put("config.yaml", "backupHook: /bin/true\n");
    backup->has_file = true;
    for (int backups = 0; backups < 2; backups++) {
        cr_expect_eq(run(STEPS__STEP__ACTION__RUN_HOOK), ERR_FORBIDDEN);
        cr_expect(strstr(why.text, "unencrypted"), "%s", why.text);
        cr_assert_eq(run(STEPS__STEP__ACTION__RECORD_BACKUP), ERR_OK, "%s", why.text);
    }
    put("backup-elsewhere", "backupHook /etc/troupe/config.yaml\n");
    cr_expect_eq(run(STEPS__STEP__ACTION__RUN_HOOK), ERR_OK, "%s", why.text);
}

Test(backup_file, a_hook_that_lacks_the_file_is_due_again)
{
    put("config.yaml", "backupHook: /bin/true\n");
    backup->has_file = true;
    cr_assert_eq(run(STEPS__STEP__ACTION__RECORD_BACKUP), ERR_OK, "%s", why.text);
    cr_expect_str_eq(content_of(BACKUP_HOOK_DUE), "");
    backup->is_sent = true;
    cr_assert_eq(run(STEPS__STEP__ACTION__RECORD_BACKUP), ERR_OK, "%s", why.text);
    cr_expect_str_eq(content_of(BACKUP_HOOK_DUE), "missing");
}

Test(backup_file, the_report_says_whether_only_copies_have_failed)
{
    backup->failure = "full";
    cr_assert_eq(run(STEPS__STEP__ACTION__RECORD_BACKUP), ERR_OK);
    cr_expect_str_eq(content_of(BACKUP_FAILURE_FILE), "full");
    backup->lacks_copies = true;
    cr_assert_eq(run(STEPS__STEP__ACTION__RECORD_BACKUP), ERR_OK);
    cr_expect_str_eq(content_of(BACKUP_FAILURE_FILE), BACKUP_FAILURE_OF_COPIES "full");
}

Test(backup_file, a_master_that_stands_in_keeps_all_copies_or_refuses)
{
    put("config.yaml", "backupLocation: /nas\nbackupKeep: 2\n");
    put("backup.env", "RESTIC_PASSWORD=p\n");
    backup->repository = volume_coverage_place(&arena, "/nas");
    cr_assert_eq(run(STEPS__STEP__ACTION__GRANT_ACCESS), ERR_OK, "%s", why.text);
    cr_expect_eq(report->access->keep, INT32_MAX, "the catalog decides");
    backup->keeps_all = true;
    put("config.yaml", "backupLocation: /nas\n");
    cr_assert_eq(run(STEPS__STEP__ACTION__GRANT_ACCESS), ERR_OK, "%s", why.text);
    cr_expect(report->access->keep == INT32_MAX);
    put("config.yaml", "backupLocation: /other\n");
    cr_expect_eq(run(STEPS__STEP__ACTION__GRANT_ACCESS), ERR_FORBIDDEN);
}
