#include "runtime/net/host_lookup.h"
#include "runtime/base/text.h"
#include "runtime/net/http_client.h"
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/tcp.h>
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
    for (struct addrinfo *one = found; one && answer.len < LENGTH_OF(answer.at);
         one = one->ai_next) {
        assert(one->ai_addrlen <= sizeof answer.at->address);
        memcpy(&answer.at[answer.len].address, one->ai_addr, one->ai_addrlen);
        answer.at[answer.len++].len = one->ai_addrlen;
    }
    if (found) freeaddrinfo(found);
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

int host_lookup_connect(host_lookup_t *found) {
    assert(host_lookup_has_more(found));
    const int retries = 1;
    int fd = -1;
    for (; fd < 0 && host_lookup_has_more(found); found->tried++)
        fd = http_socket_connect((const struct sockaddr *)&found->at[found->tried].address,
                                 found->at[found->tried].len);
    if (fd >= 0 && host_lookup_has_more(found))
        (void)setsockopt(fd, IPPROTO_TCP, TCP_SYNCNT, &retries, sizeof retries);
    return fd;
}
