// grpc_health - one call of grpc.health.v1.Health/Check over HTTP/2, as bytes in and bytes out.
//
// The owner has the connection: it sends what `grpc_health_send` gives, and passes on what comes.
// Source: gRPC health checking protocol (grpc/doc/health-checking.md).
#pragma once
#include "runtime/base/text.h"

typedef struct grpc_health grpc_health_t;

// `service` "": the server as a whole.
grpc_health_t *grpc_health_new(const char *authority, const char *service) MUST_USE;
void grpc_health_destroy(grpc_health_t **health);
void grpc_health_send(grpc_health_t *health, text_t *out); // adds what is to be sent now
// False: the peer does not speak HTTP/2.
bool grpc_health_receive(grpc_health_t *health, const void *data, size_t len) MUST_USE;
bool grpc_health_is_over(const grpc_health_t *health);
// Once it is over: why the service is not healthy, *returned*; NULL: it serves.
char *grpc_health_failure(const grpc_health_t *health) MUST_USE;
