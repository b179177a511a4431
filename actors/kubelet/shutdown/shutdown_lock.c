#include "actors/kubelet/shutdown/shutdown_lock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <dlfcn.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/epoll.h>
#include <unistd.h>

#define LOGIND         "org.freedesktop.login1"
#define LOGIND_PATH    "/org/freedesktop/login1"
#define LOGIND_MANAGER LOGIND ".Manager"
#define SYSTEMD        "org.freedesktop.systemd1"
#define SETTINGS_DIR   "/run/systemd/logind.conf.d"
// The last name counts, and the file of unattended-upgrades has 30 s.
#define SETTINGS       SETTINGS_DIR "/zz-troupe.conf"
#define FALLBACK       "only the order of units protects pods at a shutdown"

// ---- libsystemd: see sd-bus(3) ------------------------------------------------------------------
typedef struct {
    const char *name, *message;
} sd_bus_failure_t;
typedef int sd_bus_reply_fn(void *message, void *arg, void *error);

typedef struct {
    int (*open_system)(void **bus);
    void *(*close_unref)(void *bus);
    int (*get_fd)(void *bus);
    int (*get_events)(void *bus);
    int (*process)(void *bus, void **message);
    int (*match_signal_async)(void *bus, void **slot, const char *sender, const char *path,
                              const char *interface, const char *member, sd_bus_reply_fn *on_signal,
                              sd_bus_reply_fn *on_installed, void *arg);
    int (*call_method_async)(void *bus, void **slot, const char *destination, const char *path,
                             const char *interface, const char *member, sd_bus_reply_fn *on_reply,
                             void *arg, const char *types, ...);
    int (*message_read)(void *message, const char *types, ...);
    const sd_bus_failure_t *(*message_get_error)(void *message);
} sd_bus_library_t;

static bool load_library(sd_bus_library_t *sd) {
    void *library = dlopen("libsystemd.so.0", RTLD_NOW);
#define LOAD(name) (sd->name = dlsym(library, "sd_bus_" #name))
    return library && LOAD(open_system) && LOAD(close_unref) && LOAD(get_fd) && LOAD(get_events) &&
           LOAD(process) && LOAD(match_signal_async) && LOAD(call_method_async) &&
           LOAD(message_read) && LOAD(message_get_error);
#undef LOAD
}

// ---- the lock -----------------------------------------------------------------------------------
struct shutdown_lock {
    actor_t *me;
    shutdown_lock_fn *on_change;
    int64_t delay_ms;
    sd_bus_library_t sd;
    void *bus;
    int bus_fd;
    int held; // the lock lasts until this descriptor is closed; -1: none
};

static bool has_failed(const shutdown_lock_t *lock, void *reply) {
    const sd_bus_failure_t *failure = lock->sd.message_get_error(reply);
    if (failure)
        log_warn(actor_address(lock->me), "systemd-logind: %s; " FALLBACK,
                 or_empty(failure->message));
    return failure != NULL;
}

static void ask_property(shutdown_lock_t *lock, const char *name, sd_bus_reply_fn *on_reply) {
    (void)lock->sd.call_method_async(lock->bus, NULL, LOGIND, LOGIND_PATH,
                                     "org.freedesktop.DBus.Properties", "Get", on_reply, lock, "ss",
                                     LOGIND_MANAGER, name);
}

static int on_reloaded(void *reply, void *arg, void *error) {
    (void)has_failed(arg, reply);
    return 0;
}

static int on_delay(void *reply, void *arg, void *error) {
    shutdown_lock_t *lock = arg;
    uint64_t delay_us = 0;
    if (has_failed(lock, reply) || lock->sd.message_read(reply, "v", "t", &delay_us) < 0 ||
        delay_us / 1000 >= (uint64_t)lock->delay_ms)
        return 0;
    CLEANUP(free_charp)
    char *text =
        str_printf("# Written by troupe: pods end first.\n[Login]\nInhibitDelayMaxSec=%lld\n",
                   (long long)(lock->delay_ms + 999) / 1000);
    why_t why;
    if (fs_make_dirs(SETTINGS_DIR, 0755, &why) ||
        fs_replace_unsynced(SETTINGS, text, strlen(text), 0644, &why))
        log_warn(actor_address(lock->me), "%s; " FALLBACK, why.text);
    else
        (void)lock->sd.call_method_async(lock->bus, NULL, SYSTEMD, "/org/freedesktop/systemd1",
                                         SYSTEMD ".Manager", "KillUnit", on_reloaded, lock, "ssi",
                                         "systemd-logind.service", "main", SIGHUP);
    return 0;
}

static int on_locked(void *reply, void *arg, void *error) {
    shutdown_lock_t *lock = arg;
    int fd = -1;
    if (has_failed(lock, reply) || lock->sd.message_read(reply, "h", &fd) < 0) return 0;
    close_fdp(&lock->held);
    lock->held = fcntl(fd, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
    ask_property(lock, "InhibitDelayMaxUSec", on_delay);
    return 0;
}

static int on_state(void *reply, void *arg, void *error) {
    shutdown_lock_t *lock = arg;
    int is_shutting_down = 0;
    if (has_failed(lock, reply) || lock->sd.message_read(reply, "v", "b", &is_shutting_down) < 0)
        return 0;
    if (!is_shutting_down && lock->held < 0)
        (void)lock->sd.call_method_async(lock->bus, NULL, LOGIND, LOGIND_PATH, LOGIND_MANAGER,
                                         "Inhibit", on_locked, lock, "ssss", "shutdown", "Troupe",
                                         "Pods end first", "delay");
    lock->on_change(lock->me, is_shutting_down);
    return 0;
}

// Any user of the bus can send this signal, so only logind's own answer counts.
static int on_signal(void *message, void *arg, void *error) {
    ask_property(arg, "PreparingForShutdown", on_state);
    return 0;
}

bool shutdown_lock_on_fd(shutdown_lock_t *lock, int fd) {
    if (fd != lock->bus_fd) return true;
    int result;
    actor_unwatch_fd(lock->me, fd); // the library closes it when the connection ends
    do result = lock->sd.process(lock->bus, NULL);
    while (result > 0);
    int events = result < 0 ? result : lock->sd.get_events(lock->bus);
    if (events >= 0)
        actor_watch_fd(lock->me, fd, (uint32_t)events); // poll and epoll have the same bits
    else
        lock->bus_fd = -1;
    return events >= 0;
}

shutdown_lock_t *shutdown_lock_new(actor_t *me, int64_t delay_ms, shutdown_lock_fn *on_change) {
    shutdown_lock_t *lock = NEW(shutdown_lock_t);
    *lock = (shutdown_lock_t){
        .me = me, .on_change = on_change, .delay_ms = delay_ms, .bus_fd = -1, .held = -1};
    if (load_library(&lock->sd) && lock->sd.open_system(&lock->bus) >= 0 &&
        lock->sd.match_signal_async(lock->bus, NULL, LOGIND, LOGIND_PATH, LOGIND_MANAGER,
                                    "PrepareForShutdown", on_signal, NULL, lock) >= 0) {
        lock->bus_fd = lock->sd.get_fd(lock->bus);
        ask_property(lock, "PreparingForShutdown", on_state);
        actor_watch_fd(me, lock->bus_fd, EPOLLIN | EPOLLOUT);
        return lock;
    }
    log_info(actor_address(me), "this machine has no system bus; " FALLBACK);
    shutdown_lock_destroy(&lock);
    return NULL;
}

void shutdown_lock_release(shutdown_lock_t *lock) { close_fdp(&lock->held); }

void shutdown_lock_destroy(shutdown_lock_t **lock_p) {
    shutdown_lock_t *lock = x_steal(lock_p);
    if (!lock) return;
    if (lock->bus_fd >= 0) actor_unwatch_fd(lock->me, lock->bus_fd);
    if (lock->bus) (void)lock->sd.close_unref(lock->bus);
    close_fdp(&lock->held);
    free(lock);
}
