// haproxy_socket - sends one line to HAProxy's admin socket and reads the answer, without waiting.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/base/text.h"

typedef struct {
    int fd; // -1: no question is open
    text_t answer;
} haproxy_socket_t;

// ERR_NOT_FOUND: no HAProxy listens.
err_t haproxy_socket_ask(haproxy_socket_t *s, actor_t *me, const char *path, const char *line,
                         why_t *why) MUST_USE;
// Returns true when the answer has ended. It is valid until haproxy_socket_close.
bool haproxy_socket_read(haproxy_socket_t *s);
void haproxy_socket_close(haproxy_socket_t *s, actor_t *me);
