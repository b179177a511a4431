#include "actors/machine/supervisor/unit.h"
#include "actors/machine/supervisor/notify.h"
#include "actors/machine/topology/builtin.h"
#include "actors/shared/bundle/bundle.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "runtime/linux/program.h"
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#define UNIT      "/etc/systemd/system/troupe.service"
#define UNIT_MARK "# Written by troupe.\n"
#define PROGRAM   "=troupe "
enum { POLL_MS = 100 };

// ---- systemctl ----------------------------------------------------------------------------------
bool unit_has_systemd(void) { return access("/run/systemd/system", F_OK) == 0; }

// `first` and `second` may be NULL.
static err_t systemctl(const char *verb, const char *first, const char *second, why_t *why) {
    const char *argv[] = {"systemctl", "--no-ask-password", verb, first, second, NULL};
    text_t errors = TEXT_HEAP;
    int code = program_run(argv, NULL, NULL, &errors);
    const char *said = text_str(&errors);
    err_t err = code ? why_set(why, ERR_UNAVAILABLE, "systemctl %s failed: %.*s%s", verb,
                               (int)strcspn(said, "\n"), said, geteuid() ? " (try sudo)" : "")
                     : ERR_OK;
    text_done(&errors);
    return err;
}

// Returns the value of one of the unit's properties, or ""; *returned*.
static char *property(const char *name) {
    const char *argv[] = {"systemctl", "show", "--value", "--property", name, "troupe", NULL};
    text_t out = TEXT_HEAP;
    if (program_run(argv, NULL, &out, NULL)) text_reset(&out);
    char *value = text_steal(&out);
    value[strcspn(value, "\n")] = 0;
    return value;
}

static bool property_is(const char *name, const char *wanted) {
    CLEANUP(free_charp) char *value = property(name);
    return streq(value, wanted);
}

// ---- the file -----------------------------------------------------------------------------------
// Returns the program that `troupe install` has installed, *returned*; NULL: there is none.
static char *installed_program(void) {
    CLEANUP(free_charp)
    char *path = str_printf("%s/" BUNDLE_CURRENT "/bin/troupe", or_empty(bundle_base()));
    return bundle_base() && !access(path, X_OK) ? x_steal(&path) : NULL;
}

// systemd looks for a program without a path in few folders, so the unit has the whole path.
static err_t write_unit(why_t *why) {
    CLEANUP(free_charp) char *self = installed_program();
    if (!self) self = realpath("/proc/self/exe", NULL);
    if (!self) return why_errno(why, errno, "/proc/self/exe");
    CLEANUP(free_charp) char *unit = str_dup(builtin_service());
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    text_add(&text, UNIT_MARK);
    for (char *rest = unit, *line; (line = strsep(&rest, "\n")) && rest;) {
        const char *program = has_prefix(line, "Exec") ? strstr(line, PROGRAM) : NULL;
        if (program)
            text_addf(&text, "%.*s=%s %s\n", (int)(program - line), line, self,
                      program + strlen(PROGRAM));
        else
            text_addf(&text, "%s\n", line);
    }
    return fs_replace(UNIT, text.at, text.len, 0644, why);
}

static bool is_own_unit(void) {
    char line[sizeof UNIT_MARK];
    return fs_read_start(UNIT, line, sizeof line) && streq(line, UNIT_MARK);
}

static bool is_installed(void) {
    static const char *const units[] = {UNIT, "/usr/local/lib/systemd/system/troupe.service",
                                        "/usr/lib/systemd/system/troupe.service",
                                        "/lib/systemd/system/troupe.service"};
    for (size_t i = 0; i < LENGTH_OF(units); i++)
        if (access(units[i], F_OK) == 0) return true;
    return false;
}

bool unit_applies(const topology_vars_t *vars) {
    return unit_has_systemd() && streq(vars->data, "/var/lib/troupe") &&
           streq(vars->run, "/run/troupe") && streq(vars->config, "/etc/troupe");
}

bool unit_machine_is_stopping(void) {
    const char *argv[] = {"systemctl", "is-system-running", NULL};
    CLEANUP(text_done) text_t state = TEXT_HEAP;
    if (unit_has_systemd()) (void)program_run(argv, NULL, &state, NULL);
    return has_prefix(text_str(&state), "stopping");
}

bool unit_is_enabled(void) { return property_is("UnitFileState", "enabled"); }

err_t unit_install(why_t *why) {
    if (!access(UNIT, F_OK) && !is_own_unit()) {
        printf("%s was not written by Troupe, and stays. Check that it names the new program.\n",
               UNIT);
        return ERR_OK;
    }
    err_t err = write_unit(why);
    return err ? err : systemctl("daemon-reload", NULL, NULL, why);
}

err_t unit_enable(why_t *why) {
    err_t err = is_installed() ? ERR_OK : write_unit(why);
    if (!err) err = systemctl("daemon-reload", NULL, NULL, why);
    return err ? err : systemctl("enable", "troupe", NULL, why);
}

err_t unit_remove(why_t *why) {
    err_t err = is_installed() ? systemctl("disable", "--now", "troupe", why) : ERR_OK;
    CLEANUP(free_charp) char *installed = installed_program();
    if (!err && !installed && is_own_unit()) unlink(UNIT);
    return err;
}

// ---- start and stop -----------------------------------------------------------------------------
err_t unit_start(why_t *why) {
    (void)!systemctl("reset-failed", "troupe", NULL, NULL); // else the start limit may refuse it
    err_t err = systemctl("restart", "troupe", NULL, why);
    // systemctl was ended at its time limit; the unit has a longer one for reading a large store.
    while (err && property_is("SubState", "start")) wait_for(POLL_MS);
    if (!err || (geteuid() == 0 && property_is("ActiveState", "active"))) return ERR_OK;
    CLEANUP(free_charp) char *status = property("StatusText");
    if (geteuid() != 0) return err;
    (void)!unit_stop(true, NULL); // as without systemd: a start that has failed is not repeated
    if (has_prefix(status, NOTIFY_FAILED))
        return why_set(why, err, "%s", status + strlen(NOTIFY_FAILED));
    return why_wrap(why, err, "see `journalctl -u troupe`");
}

// For systemd the unit has started when its processes run: a master cannot serve before the others
// have started, too.
bool unit_await_serving(int64_t wait_s) {
    int64_t deadline_ms = clock_monotonic_ms() + wait_s * 1000;
    while (!property_is("StatusText", NOTIFY_SERVING))
        if (!wait_until(deadline_ms, POLL_MS)) return false;
    return true;
}

bool unit_runs(pid_t pid) {
    CLEANUP(free_charp) char *text = str_printf("%d", (int)pid);
    return unit_has_systemd() &&
           (pid ? property_is("MainPID", text) : property_is("ActiveState", "activating"));
}

err_t unit_stop(bool waits, why_t *why) {
    return systemctl("stop", "troupe", waits ? NULL : "--no-block", why);
}

bool unit_has_started_self(void) {
    return strtol(or_empty(getenv("SYSTEMD_EXEC_PID")), NULL, 10) == getpid();
}

bool unit_logs_to_journal(void) {
    struct stat st;
    if (fstat(STDERR_FILENO, &st) < 0) return false;
    CLEANUP(free_charp)
    char *own =
        str_printf("%llu:%llu", (unsigned long long)st.st_dev, (unsigned long long)st.st_ino);
    return streq(or_empty(getenv("JOURNAL_STREAM")), own);
}
