// image_check - refuses and deletes a pulled image that would fill the runtime's list of images.
//
//     PullImage ─► ImageStatus ─► RemoveImage, if its user name is too long
//
// The list has the user name of each image, and must fit into one message.
#pragma once
#include "runtime/net/grpc.h"

typedef struct {
    grpc_t *grpc;
    grpc_done_fn *on_checked; // gets the result of the pull, or the refusal; may free the check
    void *arg;
    blob_t *pulled; // PullImageResponse; owned
} image_check_t;

// Is the callback of a PullImage call. `arg` is an image_check_t.
void image_check_on_pulled(void *arg, const grpc_result_t *result);
void image_check_done(image_check_t *check);
