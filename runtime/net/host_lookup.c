#include "runtime/net/host_lookup.h"
#include "runtime/base/text.h"
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <pthread.h>
#include <unistd.h>

typedef struct {
    char *host, *port;
    int out;
} host_lookup_question_t;

static void question_free(host_lookup_question_t *q) {
    close(q->out);
    free(q->host);
    free(q->port);
    free(q);
}

static void *ask(void *arg) {
    host_lookup_question_t *q = arg;
    struct addrinfo wanted = {.ai_socktype = SOCK_STREAM}, *found = NULL;
    host_lookup_t answer = {.code = getaddrinfo(q->host, q->port, &wanted, &found)};
    if (!answer.code) {
        answer.len = found->ai_addrlen;
        memcpy(&answer.address, found->ai_addr, found->ai_addrlen);
        freeaddrinfo(found);
    }
    // One write of less than a page is never cut; it is not read when the request has ended.
    ssize_t put = write(q->out, &answer, sizeof answer);
    (void)put;
    question_free(q);
    return NULL;
}

int host_lookup_begin(const char *host, const char *port) {
    int ends[2];
    if (pipe2(ends, O_CLOEXEC | O_NONBLOCK)) return -1;
    host_lookup_question_t *q = NEW(host_lookup_question_t);
    *q = (host_lookup_question_t){str_dup(host), str_dup(port), ends[1]};
    pthread_t thread;
    int code = pthread_create(&thread, NULL, ask, q);
    if (code) {
        question_free(q);
        close(ends[0]);
        errno = code;
        return -1;
    }
    pthread_detach(thread);
    return ends[0];
}

host_lookup_t host_lookup_read(int fd) {
    host_lookup_t answer;
    ssize_t got = read(fd, &answer, sizeof answer);
    return got == sizeof answer ? answer : (host_lookup_t){.code = EAI_FAIL};
}
