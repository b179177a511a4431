#include "runtime/process/late_sender.h"
#include "runtime/actor/stage_inner.h"
#include "runtime/base/clock.h"
#include <errno.h>
#include <pthread.h>
#include <sys/timerfd.h>
#include <unistd.h>

enum { SYSTEM_PORT = 0, LONG_ROUND_US = 50 * 1000, LATE_MAX_US = 10 * 1000 * 1000 };

struct late_sender {
    bus_t *bus;
    const stage_t *stage;
    pthread_t thread;
    int timer;
    pthread_mutex_t lock; // of the timer's setting, and of the next two
    envelope_t *env;      // owned
    bool is_stopping;
};

typedef struct {
    bus_order_t order;
    envelope_t *env; // owned
} late_order_t;

static void run_order(bus_order_t *order, stage_t *stage) {
    envelope_t *env = ((late_order_t *)order)->env;
    name_t *to = x_steal(&env->to);
    env->sent_us = clock_monotonic_us();
    if (stage) stage_route(stage, NULL, to->text, &env);
    envelope_destroy(&env);
    name_unref(&to);
    free(order);
}

static struct timespec timespec_of_us(int64_t us) {
    return (struct timespec){.tv_sec = us / 1000000, .tv_nsec = us % 1000000 * 1000};
}

static void set_timer(const late_sender_t *s, int64_t first_us, int64_t period_us) {
    const struct itimerspec times = {.it_value = timespec_of_us(first_us),
                                     .it_interval = timespec_of_us(period_us)};
    timerfd_settime(s->timer, 0, &times, NULL);
}

// An actor that is paused or gone has no long round, so nothing is sent for it.
static void send_if_busy(const late_sender_t *s) {
    int64_t now_us = clock_monotonic_us(), since_us;
    if (now_us - s->env->sent_us > LATE_MAX_US) return set_timer(s, 0, 0);
    if (!stage_at_work(s->stage, &since_us) || now_us - since_us < LONG_ROUND_US) return;
    late_order_t *late = NEW(late_order_t);
    *late = (late_order_t){.order = {.run = run_order}, .env = envelope_dup(s->env)};
    bus_order(s->bus, SYSTEM_PORT, &late->order);
}

static void *run(void *arg) {
    late_sender_t *s = arg;
    pthread_setname_np(pthread_self(), "late-sender");
    for (bool is_stopping = false; !is_stopping;) {
        uint64_t count;
        if (TEMP_FAILURE_RETRY(read(s->timer, &count, sizeof count)) < 0) break;
        pthread_mutex_lock(&s->lock);
        is_stopping = s->is_stopping;
        if (!is_stopping) send_if_busy(s);
        pthread_mutex_unlock(&s->lock);
    }
    return NULL;
}

late_sender_t *late_sender_new(bus_t *bus, const stage_t *stage) {
    late_sender_t *s = NEW(late_sender_t);
    *s = (late_sender_t){.bus = bus,
                         .stage = stage,
                         .timer = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC),
                         .lock = PTHREAD_MUTEX_INITIALIZER};
    if (s->timer >= 0 && !pthread_create(&s->thread, NULL, run, s)) return s;
    close_fdp(&s->timer);
    free(s);
    return NULL;
}

void late_sender_destroy(late_sender_t **sender) {
    late_sender_t *s = x_steal(sender);
    if (!s) return;
    pthread_mutex_lock(&s->lock);
    s->is_stopping = true;
    set_timer(s, 1, 0);
    pthread_mutex_unlock(&s->lock);
    pthread_join(s->thread, NULL);
    close(s->timer);
    envelope_destroy(&s->env);
    free(s);
}

void late_sender_set(late_sender_t *s, envelope_t **env, int64_t period_ms) {
    pthread_mutex_lock(&s->lock);
    envelope_destroy(&s->env);
    s->env = x_steal(env);
    set_timer(s, period_ms * 1000 + LONG_ROUND_US, period_ms * 1000 / 2);
    pthread_mutex_unlock(&s->lock);
}
