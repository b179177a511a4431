// byte_queue - bytes that their receiver has not taken yet. An empty queue holds no memory.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"

typedef struct {
    text_t bytes;
    size_t taken; // of them
} byte_queue_t;

static inline size_t byte_queue_len(const byte_queue_t *q) { return q->bytes.len - q->taken; }
void byte_queue_add(byte_queue_t *q, bytes_t bytes);
void byte_queue_take(byte_queue_t *q, void *to, size_t len); // `len` is at most byte_queue_len
void byte_queue_done(byte_queue_t *q);

// For a socket that does not block. False: the peer has closed it.
bool byte_queue_flush(byte_queue_t *q, int fd);
bool byte_queue_send(byte_queue_t *q, int fd,
                     bytes_t bytes); // keeps what the socket does not take now
