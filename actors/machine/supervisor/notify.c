#include "actors/machine/supervisor/notify.h"
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

static struct sockaddr_un manager = {.sun_family = AF_UNSPEC};
static socklen_t manager_len;
static int64_t watchdog_ms;

void notify_init(void) {
    const char *path = getenv("NOTIFY_SOCKET");
    size_t len = path ? strlen(path) : 0;
    if (len > 1 && len < sizeof manager.sun_path && (path[0] == '/' || path[0] == '@')) {
        manager.sun_family = AF_UNIX;
        memcpy(manager.sun_path, path, len);
        if (path[0] == '@') manager.sun_path[0] = 0; // an abstract address
        manager_len = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + len);
    }
    unsetenv("NOTIFY_SOCKET");
    const char *usec = getenv("WATCHDOG_USEC"), *pid = getenv("WATCHDOG_PID");
    if (usec && (!pid || strtol(pid, NULL, 10) == getpid()))
        watchdog_ms = strtoll(usec, NULL, 10) / 2000;
    unsetenv("WATCHDOG_USEC");
    unsetenv("WATCHDOG_PID");
}

int64_t notify_watchdog_ms(void) { return manager.sun_family == AF_UNIX ? watchdog_ms : 0; }

static void send_within(const char *state, int64_t timeout_ms) {
    if (manager.sun_family != AF_UNIX) return;
    CLEANUP(close_fdp) int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd < 0) return;
    struct timeval patience = {timeout_ms / 1000, timeout_ms % 1000 * 1000};
    setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience);
    if (sendto(fd, state, strlen(state), MSG_NOSIGNAL | (timeout_ms ? 0 : MSG_DONTWAIT),
               (struct sockaddr *)&manager, manager_len) < 0)
        return;
}

void notify_send(const char *state) { send_within(state, NOTIFY_WAIT_MS); }
void notify_alive(void) { send_within("WATCHDOG=1", 0); }
