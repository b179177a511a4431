// What a set-up of backups becomes, and how it combines with a machine's own keys and backup.env.
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/location.h"
#include "actors/steps/backup/set_up_plan.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "support/leaks.h"
#include "support/scratch.h"

#define TEXT(...) arena_printf(&arena, __VA_ARGS__)
#define S3        "s3:https://host/bucket"
#define SECRETS   "RESTIC_PASSWORD=plum\nAWS_ACCESS_KEY_ID=id\nAWS_SECRET_ACCESS_KEY=key\n"
#define RECIPIENT "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"

static char dir[SCRATCH_PATH_BYTES];
static arena_t arena;
static topology_vars_t vars;
static option_values_t flags;
static set_up_input_t input = {.flags = &flags};
static backup_set_up_t next;
static why_t why;

static void put(const char *name, const char *text) {
    cr_assert_eq(fs_replace_unsynced(TEXT("%s/%s", dir, name), text, strlen(text), 0600, NULL),
                 ERR_OK);
}

static void set_up(void) {
    scratch_make(dir);
    vars = (topology_vars_t){.data = dir, .run = dir, .config = dir, .node = "m1"};
    cr_assert_eq(fs_make_dirs(TEXT("%s/pki", dir), 0700, NULL), ERR_OK);
}

static void tear_down(void) {
    scratch_remove(dir);
    arena_done(&arena);
}
TestSuite(set_up, .init = set_up, .fini = tear_down);

static err_t plan(const char *location, const char *text) {
    input.location = location;
    cr_assert_eq(backup_env_parse(&arena, "file", text, &input.given, NULL), ERR_OK);
    return set_up_plan(&arena, &input, &next, &why);
}

static void flag(const char *name, const char *value) {
    flags.at[0].name = name;
    flags.at[0].value = value;
    flags.len = 1;
}

static void write_keyring(const char *text) {
    Keys__Keyring ring = KEYS__KEYRING__INIT;
    Keys__Key key = KEYS__KEY__INIT;
    Keys__Value value = KEYS__VALUE__INIT;
    key.stage = KEYS__STAGE__ACTIVE;
    keyring_add(&arena, &ring, &key);
    key.purpose = KEYS__PURPOSE__ACCOUNTS;
    keyring_add(&arena, &ring, &key);
    value.name = BACKUP_SET_UP_VALUE;
    value.text = text;
    ring.values = (Keys__Value *[]){&value};
    ring.n_values = 1;
    const bytes_t packed = msg_pack(&arena, &ring.base);
    cr_assert_eq(fs_write(backup_set_up_file(&arena, &vars), packed.at, packed.len, NULL), ERR_OK);
}

static void store(const char *location, const char *text, bool has_backups) {
    const char *value;
    cr_assert_eq(plan(location, text), ERR_OK, "%s", why.text);
    next.options = set_up_plan_options(&arena, &input, &next, has_backups);
    cr_assert_eq(backup_set_up_print(&arena, &next, &value, NULL), ERR_OK);
    write_keyring(value);
    cr_assert_eq(backup_set_up_read(&arena, &vars, &input.present, NULL), ERR_OK);
    flags.len = 0;
}

static backup_config_t config(void) {
    backup_config_t c;
    cr_assert_eq(backup_config_read(&arena, &vars, &c, &why), ERR_OK, "%s", why.text);
    return c;
}

static const char *password_for(const char *url) {
    location_t l;
    return location_open(&arena, &vars, url, &l, &why) ? "none" : l.password;
}

static const char * override(void) { return or_empty(location_find_override(&arena, &vars)); }

Test(set_up, what_cannot_work_is_refused_before_any_request)
{
    static const char *const rows[][3] = {
        {S3, "", "needs credentials"},
        {S3, "AWS_ACCESS_KEY_ID=id", "needs credentials"},
        {"gs:bucket:/", "", "needs credentials"},
        {"sftp:me@nas:/a", "TROUPE_SSH_KEY=AAAA", "--ssh-host-key"},
        {"s3:https://host", SECRETS, "no bucket"},
        {"nas:/backups", "", "no such address"},
        {"rest:https://me:plum@host", "", "password in an argument"},
        {"/nas", "RESTIC_PASSWORD= plum", "another password"},
        {"/nas", "RESTIC_PASSWORD_FILE=/a", "no effect"},
        {NULL, SECRETS, "name the backup repository"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        cr_expect_eq(plan(rows[i][0], rows[i][1]), ERR_USAGE, "row %zu", i);
        cr_expect(strstr(why.text, rows[i][2]) && !strstr(why.text, "plum"), "%s", why.text);
    }
    cr_expect_eq(plan(S3, SET_UP_NODE_CREDENTIALS "=true"), ERR_OK);
    cr_expect_eq(plan(NULL, BACKUP_ENV_LOCATION "=rest:https://me:plum@host"), ERR_OK);
    flag("backup-recipients", "age1ql3z7");
    cr_expect_eq(plan("/nas", ""), ERR_USAGE);
}

Test(set_up, only_variables_for_the_location_come_from_the_environment)
{
    const char *const all[] = {"HOME=/root", "RESTIC_PASSWORD=a=b", "AWS_REGION=x", "B2_A=b", NULL};
    const backup_env_t env = set_up_plan_from_environment(&arena, all, S3);
    cr_expect_str_eq(env.password, "a=b");
    cr_assert_eq(env.variables_len, 1);
    cr_expect_str_eq(env.variables[0], "AWS_REGION=x");
}

Test(set_up, the_printed_text_gives_the_same_password_or_is_refused)
{
    static const char *const good[] = {"a b ", "$(a) #\\\"", "it's", "pflaume\xc3\xa4"};
    static const char *const bad[] = {"a\nb", "a\r", "it's $5", "a\xc2\xa0"};
    for (size_t i = 0; i < LENGTH_OF(good); i++) {
        backup_env_t env = {.location = S3, .password = good[i]};
        const char *text;
        cr_assert_eq(backup_env_print(&arena, &env, &text, NULL), ERR_OK);
        cr_assert_eq(backup_env_parse(&arena, "", text, &env, NULL), ERR_OK);
        cr_expect(streq(env.password, good[i]) && streq(env.location, S3) && !env.mistake);
        env.password = bad[i];
        cr_expect_eq(backup_env_print(&arena, &env, &text, NULL), ERR_INVALID);
    }
}

Test(set_up, a_change_keeps_the_rest_but_no_secret_goes_to_another_address)
{
    flag("backup-hour", "5");
    store(S3 "/", SECRETS, false);
    store(NULL, "AWS_SECRET_ACCESS_KEY=new", true);
    const backup_config_t c = config();
    cr_expect(c.is_clusters_location && c.hour == 5 && c.interval_ms == 24 * 3600 * 1000);
    cr_expect(c.keep_daily == 7 && c.keep_weekly == 4 && c.keep_monthly == 6 && !c.keeps_deleted);
    cr_expect_str_eq(password_for(c.location), "plum");
    cr_expect_str_eq(backup_env_get(&next.env, "AWS_ACCESS_KEY_ID"), "id");
    cr_expect_str_eq(backup_env_get(&next.env, "AWS_SECRET_ACCESS_KEY"), "new");
    cr_assert_eq(plan("/nas", ""), ERR_OK);
    cr_expect(!next.env.password && !next.env.variables_len);
}

Test(set_up, earlier_copies_of_deleted_volumes_expire_only_on_request)
{
    store(S3, SECRETS, true);
    cr_expect(config().keeps_deleted);
    flag("backup-keep-deleted", "false");
    store("/nas", SECRETS, true);
    cr_expect(!config().keeps_deleted);
}

Test(set_up, keys_of_the_machine_win_and_only_the_recipients_count_for_another_location)
{
    input.own_recipients = (config_strings_t){(const char *const[]){RECIPIENT}, 1};
    store(S3, SECRETS, false);
    put("config.yaml", "backupKeepDaily: 2\nbackupRecipients:\n");
    cr_expect(config().keep_daily == 2 && config().keep_weekly == 4);
    cr_expect_str_eq(override(), "backupKeepDaily");
    cr_expect(config().recipients.len == 1 && !config().is_cut);
    put("config.yaml", "backupLocation: /nas\n");
    const backup_config_t c = config();
    cr_expect(!c.is_clusters_location && c.keeps_deleted && !c.keep_daily && c.recipients.len);
    cr_expect(strstr(override(), "backupLocation"));
    put("config.yaml", "backupLocation: ''\n");
    cr_expect(is_empty(config().location) && !config().is_clusters_location);
    cr_expect(strstr(override(), "the empty backupLocation"));
    put("config.yaml", "backupRecipients: []\n");
    cr_expect(!config().recipients.len && strstr(override(), "backupRecipients"));
}

Test(set_up, the_first_set_up_takes_over_the_retention_of_its_master)
{
    put("config.yaml", "backupKeep: 20\n");
    const backup_config_t own = config();
    input.own_retention = backup_config_retention(&arena, &own, &backup_options_default);
    store(S3, SECRETS, true);
    cr_expect_str_eq(override(), "");
    put("config.yaml", "{}");
    cr_expect(config().keep == 20 && config().keep_daily == 7);
}

Test(set_up, an_address_gets_only_the_password_of_its_own_source)
{
    store(S3, SECRETS, false);
    cr_expect_str_eq(password_for("/nas"), "none");
    put("backup.env", "RESTIC_PASSWORD=own\n");
    cr_expect(streq(password_for(S3), "plum") && !*override());
    cr_expect_str_eq(password_for("/nas"), "own");
    put("config.yaml", "backupLocation: " S3 "/\n");
    cr_expect(streq(password_for(S3), "own") && strstr(override(), "backup.env"));
    put("config.yaml", "{}");
    put("backup.env", BACKUP_ENV_LOCATION "=" S3 "\nRESTIC_PASSWORD=own\n");
    cr_expect(streq(password_for(S3), "own") && strstr(override(), "backup.env"));
    put("backup.env", BACKUP_ENV_LOCATION "=" S3 "\n" SECRETS);
    cr_expect_str_eq(override(), "");
}

Test(set_up, a_damaged_keyring_is_an_error_and_an_ended_set_up_is_none)
{
    backup_config_t c;
    write_keyring("");
    cr_expect(config().has_set_up && !config().location && !config().location_file);
    write_keyring("{");
    cr_expect_eq(backup_config_read(&arena, &vars, &c, NULL), ERR_CORRUPT);
    put("pki/keyring", "x");
    cr_expect_eq(backup_config_read(&arena, &vars, &c, NULL), ERR_CORRUPT);
    cr_expect_eq(backup_config_read_own(&arena, &vars, &c, NULL), ERR_OK);
    put("backup.env", "RESTIC_PASSWORD=own\n");
    cr_expect_str_eq(password_for(S3), "own", "a restore from the location works");
}
