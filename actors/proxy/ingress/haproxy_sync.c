#include "actors/proxy/ingress/haproxy_sync.h"
#include "actors/proxy/ingress/haproxy_table.h"
#include "runtime/base/backoff.h"
#include "runtime/base/hash.h"
#include "runtime/base/log.h"
#include <signal.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { TAG_STARTER, TAG_ANSWER, TAG_AGAIN };
enum {
    START_TIMEOUT_MS = 60 * 1000,
    ANSWER_TIMEOUT_MS = 10 * 1000,
    TIMEOUTS_MAX = 3, // then HAProxy is killed
    HANDOVER_MS = 10,
    CHANGES_MAX = 1000, // of servers; each line of commands needs a query of all servers
    RELOAD_PAUSE_MS = 250,
    OLD_PROCESS_PAUSE_MS = 1000, // more for each process that is still finishing its connections
    RETRY_FIRST_MS = 250,
    RETRY_DOUBLINGS_MAX = 5,
};

void haproxy_sync_init(haproxy_sync_t *s, const char *folder, const own_ports_t *own_ports,
                       uint64_t first_tag) {
    *s = (haproxy_sync_t){folder, own_ports, first_tag, .socket.fd = -1, .pid_fd = -1};
    child_init(&s->starter, first_tag + TAG_STARTER);
}

static void forget_process(haproxy_sync_t *s, actor_t *me) {
    if (s->pid_fd >= 0) actor_unwatch_fd(me, s->pid_fd);
    close_fdp(&s->pid_fd);
    s->pid = 0;
}

void haproxy_sync_done(haproxy_sync_t *s, actor_t *me) {
    forget_process(s, me);
    haproxy_socket_close(&s->socket, me);
    child_done(&s->starter, me);
    for (uint64_t tag = 0; tag < HAPROXY_SYNC_TAGS; tag++) actor_timer_cancel(me, s->tag + tag);
    haproxy_sync_init(s, s->folder, s->own_ports, s->tag);
}

// ---- waiting ------------------------------------------------------------------------------------

static void pause_for(haproxy_sync_t *s, actor_t *me, int64_t delay_ms) {
    s->is_due = s->is_pausing = true;
    actor_timer(me, s->tag + TAG_AGAIN, delay_ms);
}

// While no reload is allowed, servers are still updated.
static void fail(haproxy_sync_t *s, actor_t *me, const char *reason) {
    const backoff_t backoff = {RETRY_FIRST_MS, RETRY_FIRST_MS << RETRY_DOUBLINGS_MAX};
    int64_t delay_ms = backoff_after_ms(backoff, (int64_t)++s->failures);
    s->problem_reason = reason;
    s->reload_allowed_ms = actor_now_ms(me) + delay_ms;
    actor_timer(me, s->tag + TAG_AGAIN, delay_ms);
}

void haproxy_sync_retry_now(haproxy_sync_t *s) {
    s->failures = 0;
    s->reload_allowed_ms = 0;
    s->is_due = true;
}

// ---- starting -----------------------------------------------------------------------------------

// Ends old processes beyond the limit. Returns how many remain beside the newest.
static size_t limit_old_processes(const haproxy_sync_t *s, size_t max) {
    haproxy_processes_t all = haproxy_process_find(s->folder);
    size_t old = all.len ? all.len - 1 : 0;
    for (; old >= max; old--) {
        const size_t least = haproxy_process_find_least_used(all.at, old);
        haproxy_process_signal(s->folder, all.at[least], SIGKILL);
        vec_remove(&all, least);
    }
    vec_done(&all);
    return old;
}

// Tells all processes but `kept` to stop accepting. They usually have, unless a reload was
// interrupted or the admin socket was deleted.
static void stop_others(const haproxy_sync_t *s, pid_t kept) {
    haproxy_processes_t all = haproxy_process_find(s->folder);
    for (size_t i = 0; i < all.len && all.at[i].pid != kept; i++)
        haproxy_process_signal(s->folder, all.at[i], SIGUSR1);
    vec_done(&all);
}

// `running` 0: there is no process to take the sockets from.
static void start_process(haproxy_sync_t *s, actor_t *me, const haproxy_wanted_t *wanted,
                          pid_t running) {
    const haproxy_files_t *files = wanted->files;
    int64_t now_ms = actor_now_ms(me);
    s->awaits_reload = running && !s->failures && now_ms < s->reload_allowed_ms;
    if (now_ms < s->reload_allowed_ms)
        return actor_timer(me, s->tag + TAG_AGAIN, s->reload_allowed_ms - now_ms);
    if (!running) stop_others(s, 0);
    if (!running && !files->table && // with Gateways, the files have only usable ports
        haproxy_process_check_ports(s->folder, s->own_ports, &s->ports, now_ms, &s->problem))
        return fail(s, me, "PortTaken");
    if (haproxy_process_write_files(s->folder, files, &s->problem))
        return fail(s, me, "HAProxyFailed");
    size_t old = limit_old_processes(s, files->old_processes_max);
    s->reload_allowed_ms = now_ms + RELOAD_PAUSE_MS + (int64_t)old * OLD_PROCESS_PAUSE_MS;
    s->replaced_pid = running;
    err_t err =
        child_start(&s->starter, me, haproxy_process_command(actor_arena(me), s->folder, running),
                    (bytes_t){0}, START_TIMEOUT_MS, &s->problem);
    if (err == ERR_NOT_FOUND)
        why_set(&s->problem, err, "HAProxy is missing; run `apt install haproxy`");
    if (err) fail(s, me, "HAProxyFailed");
}

static void on_starter_exit(haproxy_sync_t *s, actor_t *me) {
    s->is_due = true;
    if (!s->starter.exit_code) {
        actor_count(me, "ingress_haproxy_starts_total", 1);
        return;
    }
    const char *errors = text_str(&s->starter.errors), *alert = strstr(errors, "[ALERT]");
    // The process id in front of the text would make each event a new one.
    const char *text = alert ? strstr(alert, " : ") : NULL;
    text = text ? text + strlen(" : ") : errors;
    why_set(&s->problem, ERR_IO, "HAProxy exits with code %d: %.*s", s->starter.exit_code,
            (int)strcspn(text, "\n"), text);
    s->replaced_pid = 0;
    fail(s, me, "HAProxyFailed");
}

static void on_process_exit(haproxy_sync_t *s, actor_t *me) {
    int64_t soon_ms = actor_now_ms(me) + RELOAD_PAUSE_MS;
    if (s->pid != s->replaced_pid) {
        log_warn(actor_address(me), "HAProxy has exited; restarting it");
        if (s->reload_allowed_ms > soon_ms) s->reload_allowed_ms = soon_ms;
    }
    forget_process(s, me);
    s->is_due = true;
}

static void watch_process(haproxy_sync_t *s, actor_t *me, pid_t pid) {
    forget_process(s, me);
    s->pid_fd = (int)syscall(SYS_pidfd_open, pid, 0);
    if (s->pid_fd < 0) return actor_timer(me, s->tag + TAG_AGAIN, RETRY_FIRST_MS);
    s->pid = pid;
    actor_watch_fd(me, s->pid_fd, EPOLLIN);
    stop_others(s, pid);
}

// ---- asking -------------------------------------------------------------------------------------

static void ask(haproxy_sync_t *s, actor_t *me, const haproxy_wanted_t *wanted,
                const char *commands) {
    arena_t *arena = actor_arena(me);
    s->asks_table = wanted->files->table;
    if (s->asks_table)
        commands = arena_printf(arena, "%sshow map %s/" HAPROXY_TABLE ";", commands, s->folder);
    why_t why; // `problem` may still have the cause of a failed start, for the owner
    err_t err =
        haproxy_socket_ask(&s->socket, me, arena_printf(arena, "%s/" HAPROXY_SOCKET, s->folder),
                           arena_printf(arena, "%s" HAPROXY_QUERY "\n", commands), &why);
    if (!err) return actor_timer(me, s->tag + TAG_ANSWER, ANSWER_TIMEOUT_MS);
    if (err == ERR_NOT_FOUND) return start_process(s, me, wanted, 0);
    s->problem = why;
    fail(s, me, "HAProxyFailed");
}

// Rows may name backends that only the wanted version has, and that need their servers first.
static void compare_table(const haproxy_sync_t *s, arena_t *arena, const haproxy_files_t *files,
                          haproxy_difference_t *d) {
    if (!s->asks_table || !files->table || *d->commands || !streq(d->version, files->version))
        return;
    haproxy_table_difference_t rows =
        haproxy_table_compare(arena, text_str(&s->socket.answer), files->table,
                              arena_printf(arena, "%s/" HAPROXY_TABLE, s->folder));
    d->commands = rows.commands;
    d->changes_len += rows.changes_len;
    if (*rows.commands) d->deletions = "";
}

static void on_answer(haproxy_sync_t *s, actor_t *me, const haproxy_wanted_t *wanted) {
    arena_t *arena = actor_arena(me);
    haproxy_difference_t d =
        haproxy_servers_compare(arena, text_str(&s->socket.answer), wanted->plan, wanted->servers);
    compare_table(s, arena, wanted->files, &d);
    haproxy_socket_close(&s->socket, me);
    uint64_t sent_hash = s->commands_hash, hash = hash_words(d.commands, strlen(d.commands));
    s->has_answer = s->awaits_reload = false;
    s->commands_hash = 0;
    // For a moment after a reload, both processes accept on the admin socket.
    if (!d.pid || d.pid == s->replaced_pid)
        return pause_for(s, me, d.pid ? HANDOVER_MS : RETRY_FIRST_MS);
    s->timeouts = 0;
    s->replaced_pid = 0;
    if (d.pid != s->pid) {
        watch_process(s, me, d.pid);
        haproxy_process_remove_unused(s->folder, d.version);
    }
    bool has_no_effect = *d.commands && hash == sent_hash;
    // One namespace's endpoints must not keep the changes of others waiting.
    bool is_outdated = !streq(d.version, wanted->files->version);
    bool prefers_reload = actor_now_ms(me) >= s->reload_allowed_ms && !s->failures &&
                          (d.changes_len > CHANGES_MAX || (is_outdated && sent_hash));
    if (!has_no_effect && !prefers_reload && (*d.commands || (*d.deletions && !sent_hash))) {
        s->commands_hash = hash;
        ask(s, me, wanted, arena_printf(arena, "%s%s", d.commands, d.deletions));
    } else if (has_no_effect || prefers_reload || is_outdated) {
        start_process(s, me, wanted, d.pid);
    } else {
        s->failures = 0;
    }
}

static bool is_busy(const haproxy_sync_t *s) {
    return s->socket.fd >= 0 || child_is_running(&s->starter);
}

bool haproxy_sync_has_work(const haproxy_sync_t *s) {
    return s->has_answer || (s->is_due && !s->is_pausing && !is_busy(s));
}

bool haproxy_sync_has_servers(const haproxy_sync_t *s) {
    return !s->is_due && !s->awaits_reload && !is_busy(s);
}

void haproxy_sync_step(haproxy_sync_t *s, actor_t *me, const haproxy_wanted_t *wanted) {
    s->is_due = false;
    s->has_answer ? on_answer(s, me, wanted) : ask(s, me, wanted, "");
}

// ---- events -------------------------------------------------------------------------------------

void haproxy_sync_on_fd(haproxy_sync_t *s, actor_t *me, int fd) {
    if (fd == s->socket.fd) {
        s->has_answer = haproxy_socket_read(&s->socket);
        if (s->has_answer) actor_timer_cancel(me, s->tag + TAG_ANSWER);
        if (s->has_answer) actor_unwatch_fd(me, fd); // the owner may wait for a watch first
    } else if (fd == s->pid_fd) {
        on_process_exit(s, me);
    } else if (child_ready(&s->starter, me, fd) == CHILD_DONE) {
        on_starter_exit(s, me);
    }
}

static void on_timeout(haproxy_sync_t *s, actor_t *me) {
    haproxy_socket_close(&s->socket, me);
    s->has_answer = false;
    s->commands_hash = 0;
    s->is_due = true;
    if (++s->timeouts < TIMEOUTS_MAX) return;
    log_warn(actor_address(me), "HAProxy does not answer; killing it");
    haproxy_processes_t all = haproxy_process_find(s->folder);
    for (size_t i = 0; i < all.len; i++) haproxy_process_signal(s->folder, all.at[i], SIGKILL);
    vec_done(&all);
    s->timeouts = 0;
}

void haproxy_sync_on_timer(haproxy_sync_t *s, actor_t *me, uint64_t tag) {
    if (tag == s->tag + TAG_ANSWER) return on_timeout(s, me);
    if (tag != s->tag + TAG_AGAIN) {
        child_timer(&s->starter, me, tag);
        return;
    }
    s->is_due = true;
    s->is_pausing = false;
}
