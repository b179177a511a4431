#include "actors/kubelet/images/image_check.h"
#include "cri/cri.pb-c.h"
#include "runtime/api/message/msg.h"

enum { USER_MAX_BYTES = 256, CALL_TIMEOUT_MS = 60 * 1000 }; // 256: LOGIN_NAME_MAX of Linux

static Cri__ImageSpec *pulled_image(const image_check_t *check, arena_t *arena) {
    Cri__ImageSpec *image = msg_new(arena, &cri__image_spec__descriptor);
    void *pulled;
    if (!msg_unpack(arena, &cri__pull_image_response__descriptor, blob_bytes(check->pulled),
                    &pulled, NULL))
        image->image = ((const Cri__PullImageResponse *)pulled)->image_ref;
    return image;
}

static bool breaks_list(const grpc_result_t *result, arena_t *arena) {
    void *status;
    if (result->err) return result->err == ERR_TOO_LARGE;
    if (msg_unpack(arena, &cri__image_status_response__descriptor, result->body, &status, NULL))
        return true; // the list could not be unpacked either
    const Cri__Image *image = ((const Cri__ImageStatusResponse *)status)->image;
    return image && strlen(image->username) > USER_MAX_BYTES;
}

static void on_removed(void *arg, const grpc_result_t *result) {
    const image_check_t *check = arg;
    const grpc_result_t refusal = {
        .err = ERR_INVALID,
        .message = "the image is refused: its USER has more than 256 bytes, or is not text"};
    check->on_checked(check->arg, &refusal);
}

static void on_status(void *arg, const grpc_result_t *result) {
    image_check_t *check = arg;
    CLEANUP(arena_done) arena_t arena = {0};
    if (!breaks_list(result, &arena)) {
        check->on_checked(check->arg,
                          &(grpc_result_t){.message = "", .body = blob_bytes(check->pulled)});
        return;
    }
    Cri__RemoveImageRequest *request = msg_new(&arena, &cri__remove_image_request__descriptor);
    request->image = pulled_image(check, &arena);
    (void)grpc_call(check->grpc, "/runtime.v1.ImageService/RemoveImage", &request->base,
                    CALL_TIMEOUT_MS, on_removed, check);
}

void image_check_on_pulled(void *arg, const grpc_result_t *result) {
    image_check_t *check = arg;
    if (result->err) return check->on_checked(check->arg, result);
    CLEANUP(arena_done) arena_t arena = {0};
    check->pulled = blob_from(result->body.at, result->body.len);
    Cri__ImageStatusRequest *request = msg_new(&arena, &cri__image_status_request__descriptor);
    request->image = pulled_image(check, &arena);
    (void)grpc_call(check->grpc, "/runtime.v1.ImageService/ImageStatus", &request->base,
                    CALL_TIMEOUT_MS, on_status, check);
}

void image_check_done(image_check_t *check) { blob_unref(&check->pulled); }
