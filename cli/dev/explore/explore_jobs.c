#include "cli/dev/explore/explore_jobs.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

enum { OFFER_MAX_BYTES = 4096 };

// All jobs read from one socket, so an offer goes to the first that is free.
err_t explore_jobs_start(explore_jobs_t *jobs, size_t count, why_t *why) {
    int ends[2];
    *jobs = (explore_jobs_t){.fd = -1};
    setenv(EXPLORE_JOB_VARIABLE, "0", true);
    if (count < 2) return ERR_OK;
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0, ends))
        return why_errno(why, errno, "socketpair");
    pid_t pid = 1;
    while (pid > 0 && jobs->len + 1 < count) {
        pid = spawn_fork(&(spawn_copy_t){.orphan_signal = SIGTERM, .name = "troupe:job"}, why);
        if (pid > 0) jobs->pids[jobs->len++] = pid;
    }
    if (!pid) {
        CLEANUP(free_charp) char *number = str_printf("%zu", jobs->len + 1);
        setenv(EXPLORE_JOB_VARIABLE, number, true);
        *jobs = (explore_jobs_t){.is_job = true};
    }
    close(ends[!jobs->is_job]);
    jobs->fd = ends[jobs->is_job];
    return pid < 0 ? ERR_EXHAUSTED : ERR_OK;
}

void explore_jobs_stop(explore_jobs_t *jobs) {
    for (size_t i = 0; i < jobs->len; i++) (void)kill(jobs->pids[i], SIGTERM);
    while (jobs->len) spawn_wait(jobs->pids[--jobs->len]);
    close_fdp(&jobs->fd);
}

// Returns the length of the message; 0: there is none.
static size_t receive(int fd, int signal_fd, void *at, size_t size) {
    for (;;) {
        struct pollfd fds[] = {{fd, POLLIN, 0}, {signal_fd, POLLIN, 0}};
        const ssize_t len = recv(fd, at, size, 0);
        if (len >= 0 || errno != EAGAIN || signal_fd < 0) return len > 0 ? (size_t)len : 0;
        if (poll(fds, LENGTH_OF(fds), -1) > 0 && fds[1].revents) return 0;
    }
}

// An offer has the run's number and its faults, a line each.
bool explore_jobs_offer(const explore_jobs_t *jobs, size_t run, const fault_set_t *faults) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t offer = {.arena = &arena};
    text_addf(&offer, "%zu", run);
    for (size_t i = 0; i < faults->len; i++)
        text_addf(&offer, "\n%s", fault_print(&arena, faults->at[i]));
    return jobs->len && offer.len < OFFER_MAX_BYTES &&
           send(jobs->fd, offer.at, offer.len, MSG_NOSIGNAL) > 0;
}

void explore_jobs_finish(const explore_jobs_t *jobs) { (void)shutdown(jobs->fd, SHUT_WR); }

bool explore_jobs_read(const explore_jobs_t *jobs, int signal_fd,
                       explore_job_answer_t *ret_answer) {
    return jobs->len && receive(jobs->fd, signal_fd, ret_answer, sizeof *ret_answer);
}

bool explore_jobs_take(const explore_jobs_t *jobs, int signal_fd, arena_t *arena, size_t *ret_run,
                       fault_set_t *ret_faults) {
    char *rest = arena_alloc(arena, OFFER_MAX_BYTES);
    why_t why;
    if (!receive(jobs->fd, signal_fd, rest, OFFER_MAX_BYTES - 1)) return false;
    *ret_run = strtoul(strsep(&rest, "\n"), NULL, 10);
    for (ret_faults->len = 0; rest && ret_faults->len < FAULT_SET_MAX; ret_faults->len++)
        if (fault_parse(arena, strsep(&rest, "\n"), INT32_MAX, &ret_faults->at[ret_faults->len],
                        &why))
            return false;
    return true;
}

void explore_jobs_answer(const explore_jobs_t *jobs, explore_job_answer_t answer) {
    (void)!send(jobs->fd, &answer, sizeof answer, MSG_NOSIGNAL);
}
