#include "actors/kubelet/host/side_threads.h"
#include "runtime/io/side_call.h"
#include <errno.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>

enum { STUCK_MS = 5000 };

struct side_thread {
    _Atomic int owners; // the actor, and the thread
    _Atomic bool has_ended;
    int fd; // becomes readable at the end
    const char *key;
    int64_t began_ms;
    caller_t *caller; // the actor's alone
    side_work_fn *run;
    side_work_t work;
    err_t err;
};

static void release(side_thread_t *t) {
    if (--t->owners) return;
    close_fdp(&t->fd);
    arena_done(&t->work.arena);
    free(t);
}

static void *run_thread(void *arg) {
    side_thread_t *t = arg;
    t->err = t->run(&t->work);
    t->has_ended = true;
    (void)eventfd_write(t->fd, 1);
    release(t);
    return NULL;
}

static const side_thread_t *find(const side_threads_t *all, actor_t *me, const char *key,
                                 int64_t age_min_ms) {
    for (size_t i = 0; i < all->len; i++)
        if (streq(all->at[i]->key, key) && actor_now_ms(me) - all->at[i]->began_ms >= age_min_ms)
            return all->at[i];
    return NULL;
}

bool side_threads_is_running(const side_threads_t *all, actor_t *me, const char *key) {
    return find(all, me, key, 0) != NULL;
}

bool side_threads_is_stuck(const side_threads_t *all, actor_t *me, const char *key) {
    return find(all, me, key, STUCK_MS) != NULL;
}

void side_threads_start(side_threads_t *all, actor_t *me, const message_t *msg, const char *key,
                        side_work_fn *run, const side_work_t *work) {
    const side_thread_t *earlier = find(all, me, key, work->shares_key ? STUCK_MS : 0);
    if (earlier) {
        const char *path = earlier->work.path;
        actor_fail(me, msg, ERR_OVERLOADED,
                   arena_printf(actor_arena(me),
                                "an earlier access to %s has not ended; check its server or driver",
                                path ? path : "the volume"));
        return;
    }
    side_thread_t *t = NEW(side_thread_t);
    arena_t *arena = &t->work.arena;
    t->owners = 2;
    t->run = run;
    t->key = arena_strdup(arena, key);
    t->work.request = msg_dup(arena, work->request);
    t->work.reply = work->reply ? msg_dup(arena, work->reply) : NULL;
    t->began_ms = actor_now_ms(me);
    t->work.node_log_dir = arena_strdup(arena, or_empty(work->node_log_dir));
    t->work.data_dir = arena_strdup(arena, work->data_dir);
    t->work.run_dir = arena_strdup(arena, or_empty(work->run_dir));
    t->work.root_dir = arena_strdup(arena, work->root_dir);
    t->work.node = arena_strdup(arena, work->node);
    t->work.socket = arena_strdup(arena, or_empty(work->socket));
    t->work.mounts_of = work->mounts_of;
    t->fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    int code = t->fd < 0 ? errno : side_call_start_thread(run_thread, t);
    if (code) {
        why_t why;
        actor_fail(me, msg, why_errno(&why, code, "start a thread"), why.text);
        t->owners = 1;
        release(t);
        return;
    }
    t->caller = actor_keep_caller(me, msg);
    actor_watch_fd(me, t->fd, EPOLLIN);
    vec_push(all, t);
}

static void drop(side_threads_t *all, actor_t *me, size_t at) {
    side_thread_t *t = all->at[at];
    vec_swap_remove(all, at);
    caller_drop(&t->caller);
    actor_unwatch_fd(me, t->fd);
    release(t);
}

side_work_fn *side_threads_on_fd(side_threads_t *all, actor_t *me, int fd) {
    for (size_t i = 0; i < all->len; i++) {
        side_thread_t *t = all->at[i];
        if (t->fd != fd || !t->has_ended) continue;
        if (t->err)
            caller_fail(me, &t->caller, t->err, t->work.why.text);
        else
            caller_reply(me, &t->caller, t->work.reply);
        side_work_fn *run = t->run;
        drop(all, me, i);
        return run;
    }
    return NULL;
}

void side_threads_done(side_threads_t *all, actor_t *me) {
    while (all->len) drop(all, me, 0);
    vec_done(all);
}
