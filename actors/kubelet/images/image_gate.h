// image_gate - keeps the state of image_access.h for runtime/NODE, and stores it before a pull with
// a pod's credentials begins.
//
//     ListImages ─► update, guard ─► host/NODE stores DATA/image-access ─► the pulls begin
//
// DATA/.image-access-used shows that the file has existed. Until a pod pulls with credentials there
// is neither, and the gate sends no message.
#pragma once
#include "actors/kubelet/images/image_access.h"
#include "runtime/actor/kit.h"
#include "runtime/net/grpc.h"

// `result` has the error if the pull must not begin.
typedef void image_gate_fn(void *arg, const grpc_result_t *result);

typedef struct {
    char *repository, *holder; // `holder` is NULL without credentials
    image_gate_fn *on_ready;   // NULL once it has been called
    void *arg;
    bool is_guarded, has_ended;
} image_pull_t;

typedef struct {
    actor_t *me;
    grpc_t *grpc;
    const char *data_dir;
    uint64_t tag; // of its requests to host/NODE
    image_access_t access;
    VEC(image_pull_t *) pulls; // one that has ended stays until a later list is asked for
    bool is_busy, is_due, is_marked;
} image_gate_t;

void image_gate_init(image_gate_t *gate, actor_t *me, grpc_t *grpc, const char *data_dir,
                     uint64_t tag);
void image_gate_done(image_gate_t *gate); // after grpc_destroy

// Calls `on_ready` once, maybe before it returns. `arg` identifies the pull.
void image_gate_begin_pull(image_gate_t *gate, const Cri__PullImageRequest *request,
                           image_gate_fn *on_ready, void *arg);
// `result` has a PullImageResponse, or an error.
void image_gate_end_pull(image_gate_t *gate, const void *arg, const grpc_result_t *result);
// Returns false if a pod must not learn of the image. The arguments are a packed ImageStatusRequest
// and its response.
bool image_gate_admit(image_gate_t *gate, bytes_t request, bytes_t response);
// Takes the outcome of a request with the gate's tag.
void image_gate_on_stored(image_gate_t *gate, err_t err, const char *why);
