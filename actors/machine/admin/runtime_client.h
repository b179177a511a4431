// runtime_client - calls the node's container runtime from a command, one call at a time. It needs
// neither the API nor a running Troupe.
#pragma once
#include "cri/cri.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/net/grpc.h"

// Must not move while it is open.
typedef struct {
    grpc_t *grpc;
    arena_t *arena;     // holds the replies
    int64_t timeout_ms; // of a call; the caller may change it
    int fd;
    short events;
    int64_t due_ms; // when the gRPC client's timer is due; INT64_MAX: none
    // Of the call that is under way:
    const ProtobufCMessageDescriptor *type;
    bool is_done;
    void *reply;
    err_t err;
    why_t why;
} runtime_client_t;

// `socket` NULL: that of Troupe's containerd in `run_dir`. ERR_UNAVAILABLE: it is not there.
err_t runtime_client_open(runtime_client_t *c, arena_t *arena, const char *socket,
                          const char *run_dir, why_t *why) MUST_USE;
void runtime_client_close(runtime_client_t *c);
// `method` is like "ImageService/ListImages". `ret_reply` may be NULL.
err_t runtime_client_call(runtime_client_t *c, const char *method, const ProtobufCMessage *request,
                          const ProtobufCMessageDescriptor *type, void **ret_reply,
                          why_t *why) MUST_USE;
err_t runtime_client_containers(runtime_client_t *c, const Cri__ListContainersResponse **ret_list,
                                why_t *why) MUST_USE;
// Returns "NAMESPACE/NAME" of the container's pod.
const char *runtime_client_pod_of(runtime_client_t *c, const Cri__Container *container);
