#include "runtime/io/side_call.h"
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <sys/eventfd.h>

enum { STACK_BYTES = 2 << 20 };

int side_call_start_thread(void *(*run)(void *arg), void *arg) {
    pthread_attr_t attributes;
    pthread_t id;
    sigset_t all;
    sigfillset(&all);
    pthread_attr_init(&attributes);
    pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
    pthread_attr_setstacksize(&attributes, STACK_BYTES);
    pthread_attr_setsigmask_np(&attributes, &all);
    int code = pthread_create(&id, &attributes, run, arg);
    pthread_attr_destroy(&attributes);
    return code;
}

side_call_t *side_call_new(void (*run)(side_call_t *call)) {
    side_call_t *call = NEW(side_call_t);
    call->run = run;
    call->fd = -1;
    call->owners = 1;
    return call;
}

void side_call_release(side_call_t **call) {
    side_call_t *c = *call;
    *call = NULL;
    if (!c || --c->owners) return;
    close_fdp(&c->fd);
    arena_done(&c->arena);
    free(c);
}

static void *run_call(void *arg) {
    side_call_t *call = arg;
    call->run(call);
    call->has_ended = true;
    (void)eventfd_write(call->fd, 1);
    side_call_release(&call);
    return NULL;
}

int side_call_start(side_call_t *call) {
    call->fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (call->fd < 0) return errno;
    call->owners++;
    int code = side_call_start_thread(run_call, call);
    if (code) call->owners--;
    return code;
}
