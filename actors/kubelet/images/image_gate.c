#include "actors/kubelet/images/image_gate.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "troupe/devices.pb-c.h"
#include <errno.h>
#include <unistd.h>

#define RECORDS "image-access"
#define MARK    ".image-access-used"
enum { RECORDS_MAX_BYTES = 64 << 20, CALL_TIMEOUT_MS = 60 * 1000 };

static const char *path_of(const image_gate_t *g, const char *name) {
    return arena_printf(actor_arena(g->me), "%s/%s", g->data_dir, name);
}

static void *unpack(const image_gate_t *g, const ProtobufCMessageDescriptor *type, bytes_t bytes) {
    void *message;
    return msg_unpack(actor_arena(g->me), type, bytes, &message, NULL) ? NULL : message;
}

static void remove_pull(image_gate_t *g, size_t at) {
    free(g->pulls.at[at]->repository);
    free(g->pulls.at[at]->holder);
    free(g->pulls.at[at]);
    vec_remove(&g->pulls, at);
}

// ---- one update ---------------------------------------------------------------------------------
static void begin_update(image_gate_t *g);

// Returns a pull that waits for the present update. After an error all pulls that wait fail.
static image_pull_t *next_waiting(const image_gate_t *g, err_t err) {
    for (size_t i = 0; i < g->pulls.len; i++)
        if (g->pulls.at[i]->on_ready && (err || g->pulls.at[i]->is_guarded)) return g->pulls.at[i];
    return NULL;
}

// A callback may begin and end pulls.
static void end_update(image_gate_t *g, err_t err, const char *why) {
    for (image_pull_t *pull; (pull = next_waiting(g, err));) {
        image_gate_fn *on_ready = pull->on_ready;
        pull->on_ready = NULL;
        on_ready(pull->arg, &(grpc_result_t){.err = err, .message = why});
    }
    g->is_busy = false;
    if (g->is_due && !err) begin_update(g);
}

static void store(const image_gate_t *g, const char *name, const text_t *content) {
    Devices__Store file = {.base.descriptor = &devices__store__descriptor,
                           .path = path_of(g, name),
                           .content = {content->len, (uint8_t *)content->at}};
    actor_ask(g->me, arena_printf(actor_arena(g->me), "host/%s", actor_name(g->me)), &file.base,
              CALL_TIMEOUT_MS, g->tag);
}

// The mark is written second. Without the records it would close all images.
void image_gate_on_stored(image_gate_t *g, err_t err, const char *why) {
    if (err) {
        g->access.has_changed = true;
        g->is_marked = false;
        end_update(g, err, arena_printf(actor_arena(g->me), "store the image's record: %s", why));
    } else if (!g->is_marked) {
        g->is_marked = true;
        store(g, MARK, &(text_t){0});
    } else {
        end_update(g, ERR_OK, "");
    }
}

static bool has_begun_pull(const image_gate_t *g) {
    for (size_t i = 0; i < g->pulls.len; i++)
        if (!g->pulls.at[i]->on_ready) return true;
    return false;
}

static void on_images(void *arg, const grpc_result_t *result) {
    image_gate_t *g = arg;
    const Cri__ListImagesResponse *images =
        result->err ? NULL : unpack(g, &cri__list_images_response__descriptor, result->body);
    if (!images) {
        // After ERR_UNAVAILABLE a pod retries soon, without an event. The cause may be the image of
        // another pull, which image_check.h deletes.
        bool is_lasting = (!result->err || result->err == ERR_TOO_LARGE) && !has_begun_pull(g);
        end_update(g, is_lasting ? ERR_TOO_LARGE : ERR_UNAVAILABLE,
                   "the node's images cannot be listed; see `troupe status`");
        return;
    }
    CLEANUP(map_done) map_t busy = {0};
    for (size_t i = 0; i < g->pulls.len; i++) map_put(&busy, g->pulls.at[i]->repository, g);
    image_access_update(&g->access, images, &busy);
    for (size_t i = 0; i < g->pulls.len; i++) {
        image_pull_t *pull = g->pulls.at[i];
        if (pull->holder && pull->on_ready)
            image_access_guard(&g->access, images, pull->repository);
        pull->is_guarded = true;
    }
    if (!g->access.has_changed) {
        end_update(g, ERR_OK, "");
        return;
    }
    text_t text = {.arena = actor_arena(g->me)};
    image_access_print(&g->access, &text);
    g->access.has_changed = false;
    store(g, RECORDS, &text);
}

static void forget_ended_pulls(image_gate_t *g) {
    for (size_t i = g->pulls.len; i-- > 0;)
        if (g->pulls.at[i]->has_ended) remove_pull(g, i);
}

static void begin_update(image_gate_t *g) {
    g->is_due = g->is_busy;
    if (g->is_busy) return;
    g->is_busy = true;
    forget_ended_pulls(g);
    (void)grpc_call(g->grpc, "/runtime.v1.ImageService/ListImages",
                    msg_new(actor_arena(g->me), &cri__list_images_request__descriptor),
                    CALL_TIMEOUT_MS, on_images, g);
}

// ---- pulls and pods -----------------------------------------------------------------------------
void image_gate_begin_pull(image_gate_t *g, const Cri__PullImageRequest *request,
                           image_gate_fn *on_ready, void *arg) {
    image_pull_t *pull = NEW(image_pull_t);
    pull->repository = image_access_repository(request->image ? request->image->image : "");
    pull->arg = arg;
    if (request->auth) pull->holder = str_dup(image_access_hash(actor_arena(g->me), request->auth));
    vec_push(&g->pulls, pull);
    if (!pull->holder && !g->access.is_lost) {
        on_ready(arg, &(grpc_result_t){.message = ""});
        return;
    }
    pull->on_ready = on_ready;
    begin_update(g);
}

void image_gate_end_pull(image_gate_t *g, const void *arg, const grpc_result_t *result) {
    const Cri__PullImageResponse *pulled =
        result->err ? NULL : unpack(g, &cri__pull_image_response__descriptor, result->body);
    bool is_guarded = false;
    for (size_t i = 0; i < g->pulls.len; i++) {
        image_pull_t *pull = g->pulls.at[i];
        if (pull->has_ended || pull->arg != arg) continue;
        pull->has_ended = true;
        is_guarded = map_get(&g->access.guarded, pull->repository);
        if (pulled)
            image_access_grant(&g->access, pull->repository, pulled->image_ref, pull->holder);
    }
    if (is_guarded) begin_update(g);
    if (!g->is_busy) forget_ended_pulls(g);
}

bool image_gate_admit(image_gate_t *g, bytes_t request, bytes_t response) {
    if (!g->access.is_lost && !map_len(&g->access.guarded)) return true;
    const Cri__ImageStatusRequest *asked =
        unpack(g, &cri__image_status_request__descriptor, request);
    const Cri__ImageStatusResponse *found =
        unpack(g, &cri__image_status_response__descriptor, response);
    bool may_use = asked && asked->image && found && found->image &&
                   image_access_admit(&g->access, asked->image, found->image);
    if (g->access.has_changed) begin_update(g);
    return may_use;
}

// ---- life ---------------------------------------------------------------------------------------
void image_gate_init(image_gate_t *g, actor_t *me, grpc_t *grpc, const char *data_dir,
                     uint64_t tag) {
    *g = (image_gate_t){.me = me, .grpc = grpc, .data_dir = data_dir, .tag = tag};
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    g->is_marked = !access(path_of(g, MARK), F_OK) || errno != ENOENT;
    err_t err = fs_read(path_of(g, RECORDS), RECORDS_MAX_BYTES, &text, NULL);
    if (err == ERR_NOT_FOUND && !g->is_marked) return;
    image_access_parse(&g->access, text_str(&text), err ? 0 : text.len);
    if (g->access.is_lost)
        log_warn(actor_address(me),
                 "%s is missing or damaged: each image is checked with its registry before a new "
                 "pod uses it",
                 path_of(g, RECORDS));
}

void image_gate_done(image_gate_t *g) {
    while (g->pulls.len) remove_pull(g, g->pulls.len - 1);
    vec_done(&g->pulls);
    image_access_done(&g->access);
}
