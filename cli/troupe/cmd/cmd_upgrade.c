// upgrade - upgrades all machines with the single file, or checks this machine before a restart.
#include "actors/machine/admin/admin_api.h"
#include "actors/steps/upgrade/upgrade_check.h"
#include "actors/steps/upgrade/upgrade_prepare.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/operations/upgrade_cluster.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/format/duration.h"
#include <unistd.h>

enum { FILES_MAX = 8 };

typedef struct {
    store_ops_t ops;
    const char *timeout;
    bool checks, prepares;
} upgrade_flags_t;

static const option_t options[] = {
    {"check", 0, OPTION_FLAG, offsetof(upgrade_flags_t, checks), NULL, "restart nothing"},
    {"prepare", 0, OPTION_FLAG, offsetof(upgrade_flags_t, prepares), NULL,
     "check this machine for this program, and save a backup; apt and install do that"},
    {"timeout", 0, OPTION_STRING, offsetof(upgrade_flags_t, timeout), "DURATION",
     "a machine that is not healthy after this time goes back [3m]"},
    VARS_FOLDER_OPTIONS(upgrade_flags_t, ops.vars),
    {"help", 'h', OPTION_FLAG, offsetof(upgrade_flags_t, ops.help), NULL, "this text"},
    {NULL},
};

static err_t read_timeout(const char *text, int32_t *ret_s, why_t *why) {
    int64_t nanos = UPGRADE_TIMEOUT_S * 1000000000LL;
    const bool is_wrong = text && duration_parse(text, strlen(text), &nanos);
    const int64_t seconds = nanos / 1000000000;
    *ret_s = seconds > INT32_MAX ? INT32_MAX : (int32_t)seconds;
    if (!is_wrong && seconds >= UPGRADE_TIMEOUT_MIN_S) return ERR_OK;
    return why_set(why, ERR_USAGE, "--timeout \"%s\": want a duration of at least 10s", text);
}

err_t cmd_upgrade(int argc, char **argv, why_t *why) {
    upgrade_flags_t flags = {0};
    const char *paths[FILES_MAX];
    upgrade_request_t request = {.paths = paths};
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, paths, FILES_MAX,
                              &request.paths_len, why);
    if (err) return err;
    if (flags.ops.help)
        return cmd_help(
            "troupe upgrade FILE… | --check [OPTIONS]",
            "Upgrades all machines, masters first. Type it once on a master, with Troupe's single "
            "file\nfor each kind of processor. It checks, makes a backup, and restarts one machine "
            "after the\nother. Containers go on. A machine that fails goes back, and the upgrade "
            "stops.\nThat goes on after a hangup; Ctrl-C gives it up.\n\n"
            "With --check and no file, it says whether this machine may be restarted with this "
            "program.",
            options);
    if (flags.prepares && (flags.checks || request.paths_len))
        return why_set(why, ERR_USAGE, "--prepare takes no file and no --check");
    if (!flags.checks && !flags.prepares && !request.paths_len)
        return why_set(why, ERR_USAGE, "name the single file of the new version, or add --check");
    if (request.paths_len && geteuid())
        return why_set(why, ERR_PERMISSION, "root access is missing: type sudo first");
    CLEANUP(arena_done) arena_t arena = {0};
    request.only_checks = flags.checks;
    err = read_timeout(flags.timeout, &request.timeout_s, why);
    if (!err) err = admin_vars_complete(&arena, &flags.ops.vars, why);
    if (err) return err;
    if (flags.prepares) return upgrade_prepare(&arena, &flags.ops, why);
    return request.paths_len ? upgrade_cluster(&flags.ops, &request, why)
                             : upgrade_check_machine(&flags.ops, &arena, why);
}
