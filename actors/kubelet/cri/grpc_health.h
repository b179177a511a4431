// grpc_health - one call of grpc.health.v1.Health/Check on a connected socket.
//
// Source: gRPC health checking protocol (grpc/doc/health-checking.md).
#pragma once
#include "runtime/base/check.h"

typedef struct grpc_health grpc_health_t;

// `fd` is borrowed: the owner watches it, and ends a call that takes too long. `service` "": the
// server as a whole.
grpc_health_t *grpc_health_new(int fd, const char *authority, const char *service) MUST_USE;
void grpc_health_destroy(grpc_health_t **health);
uint32_t grpc_health_events(const grpc_health_t *health);
// Returns NULL while the call goes on, "" if the service is healthy, else why it is not. Borrowed.
const char *grpc_health_on_fd(grpc_health_t *health, uint32_t epoll_events);
