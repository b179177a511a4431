// How backup.env and backupLocation are read. A script stands in for restic.
#include "actors/steps/backup/location_files.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"

#define TEXT(...) arena_printf(&arena, __VA_ARGS__)

static char dir[SCRATCH_PATH_BYTES];
static arena_t arena;
static topology_vars_t vars;
static location_t location;
static why_t why;

static void put(const char *name, const char *text) {
    cr_assert_eq(fs_replace_unsynced(TEXT("%s/%s", dir, name), text, strlen(text), 0700, NULL),
                 ERR_OK);
}

static void set_up(void) {
    scratch_make(dir);
    vars = (topology_vars_t){.data = dir, .run = dir, .config = dir, .node = "m1"};
    cr_assert_eq(setenv("PATH", TEXT("%s:/usr/bin:/bin", dir), 1), 0);
}

static void tear_down(void) {
    scratch_remove(dir);
    arena_done(&arena);
}
TestSuite(location, .init = set_up, .fini = tear_down);

static err_t open_with(const char *url, const char *password) {
    put("backup.env", TEXT("RESTIC_PASSWORD=%s\n", password));
    return location_open(&arena, &vars, url, &location, &why);
}

Test(location, an_ambiguous_password_keeps_its_value_and_is_named)
{
    static const struct {
        const char *written, *read;
        bool is_ambiguous;
    } rows[] = {
        {"plum", "plum", false},
        {"open sesame ", "open sesame", false},
        {"a+b/c=;&", "a+b/c=;&", false},
        {"' pl$um\\\"'", " pl$um\\\"", false},
        {"\"plum's\"", "plum's", false},
        {"\"pl\\um$\"", "pl\\um$", false},
        {" plum", " plum", true},
        {" \"plum\"", " \"plum\"", true},
        {"\"pl\\$um\"", "pl\\$um", true},
        {"\"pl\\\"um\"", "pl\\\"um", true},
        {"\"pl\\\\um\"", "pl\\\\um", true},
        {"\"plum\\\"", "plum\\", true},
        {"\"pl$um\"", "pl$um", true},
        {"pl$um", "pl$um", true},
        {"plum\\!", "plum\\!", true},
        {"'plum'\\''s'", "plum'\\''s", true},
        {"\"plum", "\"plum", true},
        {"plum'", "plum'", true},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        cr_assert_eq(open_with("/nas", rows[i].written), ERR_OK, "%s", why.text);
        cr_expect_str_eq(location.password, rows[i].read);
        cr_expect_eq(location.mistake != NULL, rows[i].is_ambiguous, "%s", rows[i].written);
        cr_expect_null(strstr(or_empty(location.mistake), "plum"));
    }
}

Test(location, a_file_with_too_many_variables_is_refused)
{
    text_t lines = {.arena = &arena};
    for (int i = 0; i < 2000; i++) text_addf(&lines, "\nA%d=b", i);
    cr_expect_eq(open_with("/nas", TEXT("plum%s", lines.at)), ERR_INVALID);
}

static err_t open_repository(const char *url, const char *password, int restic_code) {
    restic_t restic;
    restic_snapshots_t all;
    put("restic", TEXT("#!/bin/sh\n[ $1 != version ] || exec echo restic 0.18.0\n"
                       "[ $2 != snapshots ] || { echo '[]'; exit %d; }",
                       restic_code));
    err_t err = open_with(url, password);
    if (!err) err = location_cluster(&location, &restic, &why);
    return err ? err : restic_snapshots_open(&restic, &all, &why);
}

Test(location, an_ambiguous_password_opens_a_repository_and_creates_none)
{
    cr_expect_eq(open_repository("s3:host/bucket", "plum", 10), ERR_OK, "%s", why.text);
    cr_expect_eq(open_repository("s3:host/bucket", " plum", 0), ERR_OK, "%s", why.text);
    cr_expect_eq(open_repository("s3:host/bucket", " plum", 10), ERR_INVALID);
    cr_expect(strstr(why.text, "backup.env:1: "), "%s", why.text);
    cr_expect_eq(open_repository(dir, " plum", 0), ERR_INVALID);
    cr_assert_eq(fs_make_dirs(TEXT("%s/cluster", dir), 0700, NULL), ERR_OK);
    cr_expect_eq(open_repository(dir, " plum", 0), ERR_OK, "%s", why.text);
}

Test(location, an_address_that_restic_would_misread_gets_no_repository)
{
    static const char *const good[] = {"s3:https://host/bucket",
                                       "s3:host:9000/bucket/a/",
                                       "s3://host/bucket",
                                       "sftp:u@host:/a",
                                       "sftp://u@host:22/a",
                                       "rest:https://host",
                                       "b2:bucket:a",
                                       "rclone:remote:",
                                       "gs:bucket:/"};
    static const char *const bad[] = {"nas:/backups",    "https://host/bucket",
                                      "s3:https://host", "s3:http://host:9000//",
                                      "s3:host",         "s3://host",
                                      "sftp:u@host/a",   "b2:bucket",
                                      "u@host:/a"};
    for (size_t i = 0; i < LENGTH_OF(good); i++)
        cr_expect_eq(open_repository(good[i], "plum", 10), ERR_OK, "%s", good[i]);
    for (size_t i = 0; i < LENGTH_OF(bad); i++)
        cr_expect_eq(open_repository(bad[i], "plum", 10), ERR_INVALID, "%s", bad[i]);
    cr_expect_eq(open_repository("s3:https://host", "plum", 0), ERR_OK, "one that exists stays");
}
