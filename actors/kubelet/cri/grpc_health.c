#include "actors/kubelet/cri/grpc_health.h"
#include "runtime/api/message/packed.h"
#include "runtime/base/version.h"
#include "runtime/net/grpc.h"
#include <fcntl.h>
#include <sys/epoll.h>

enum { ANSWER_MAX_BYTES = 1024, CODE_UNIMPLEMENTED = 12 };
enum { STATUS_UNKNOWN, STATUS_SERVING, STATUS_NOT_SERVING, STATUS_SERVICE_UNKNOWN };

struct grpc_health {
    grpc_t *grpc;
    int fd; // the client's copy of the owner's socket
    uint32_t events;
    char *result; // NULL: the call goes on
};

// HealthCheckResponse { ServingStatus status = 1; }
static char *result_of(const grpc_health_t *h, const grpc_result_t *r) {
    static const char *const names[] = {"UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN"};
    if (r->code == CODE_UNIMPLEMENTED)
        return str_printf("error: this server does not implement the grpc health protocol "
                          "(grpc.health.v1.Health): %s",
                          r->message);
    if (r->code)
        return str_printf("error: health rpc probe failed: %s",
                          r->err == ERR_UNAVAILABLE && !grpc_is_connected(h->grpc)
                              ? "the server does not speak gRPC"
                              : r->message);
    int status = r->body.len >= 2 && r->body.at[0] == 1 << 3 ? r->body.at[1] : STATUS_UNKNOWN;
    if (status == STATUS_SERVING) return str_dup("");
    return str_printf("service unhealthy (responded with \"%s\")",
                      names[status <= STATUS_SERVICE_UNKNOWN ? status : STATUS_UNKNOWN]);
}

static void on_result(void *arg, const grpc_result_t *result) {
    grpc_health_t *h = arg;
    h->result = result_of(h, result);
}

// The call has no deadline and no second connection, so its loop needs no time.
static void watch(void *arg, int fd, uint32_t events) { ((grpc_health_t *)arg)->events = events; }
static void unwatch(void *arg, int fd) {}
static void set_timer(void *arg, int64_t delay_ms) {}
static int64_t now_ms(void *arg) { return 0; }

grpc_health_t *grpc_health_new(int fd, const char *authority, const char *service) {
    grpc_health_t *h = NEW(grpc_health_t);
    int copy = h->fd = fcntl(fd, F_DUPFD_CLOEXEC, 0);
    h->events = EPOLLOUT;
    h->grpc = grpc_adopt(&copy, authority, "kube-probe/1." KUBERNETES_MINOR,
                         &(grpc_loop_t){h, watch, unwatch, set_timer, now_ms}, ANSWER_MAX_BYTES);
    if (h->fd < 0) h->result = str_dup("error: health rpc probe failed: too many open files");
    text_t request = TEXT_HEAP; // HealthCheckRequest { string service = 1; }
    if (*service) packed_add_field(&request, 1, bytes_of_str(service));
    grpc_send(h->grpc, "/grpc.health.v1.Health/Check",
              (bytes_t){(const uint8_t *)request.at, request.len}, 0, NULL, on_result, h);
    text_done(&request);
    return h;
}

void grpc_health_destroy(grpc_health_t **health) {
    grpc_health_t *h = x_steal(health);
    if (!h) return;
    grpc_destroy(&h->grpc);
    free(h->result);
    free(h);
}

uint32_t grpc_health_events(const grpc_health_t *h) { return h->events; }

const char *grpc_health_on_fd(grpc_health_t *h, uint32_t epoll_events) {
    grpc_on_fd(h->grpc, h->fd, epoll_events);
    // A connection that broke before the call was sent leaves that call waiting.
    if (!h->result && !grpc_is_connected(h->grpc))
        h->result = result_of(h, &(grpc_result_t){ERR_UNAVAILABLE, .code = -1});
    return h->result;
}
