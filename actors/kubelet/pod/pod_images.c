// pod_images - gets the image of a container, as its pull policy asks.
//
//     IMAGE_STATUS ─► PULL ─► PULLED_IMAGE                  Always begins with PULL
//          │           └ fails ─► STAND_IN ─► FALLBACK      the node's copy, else PULL the stand-in
//          └ Never ─► FOLDER ─► PULL, or STAND_IN ─► PULL
//
// The runtime reports a private image as missing to a pod without credentials for it.
// A stand-in is an image that comes with Troupe (registry.h). After a failed pull, the `id` of an
// operation holds the error. That of OP_PULL is set if it pulls a stand-in.
#include "actors/kubelet/images/image_access.h"
#include "actors/kubelet/images/registry.h"
#include "actors/kubelet/pod/plan/sim_script.h"
#include "actors/kubelet/pod/pod_state.h"
#include "actors/kubelet/pod/pull_secrets.h"
#include "runtime/base/backoff.h"
#include "runtime/format/duration.h"

enum { MINUTE_MS = 60 * 1000, PULL_DOUBLINGS_MAX = 6 };
static const backoff_t pull_backoff = {.first_ms = POD_PULL_DELAY_FIRST_MS,
                                       .max_ms = POD_PULL_DELAY_MAX_MS};

// containerd 1.6 never ends a download that hangs, so there is a limit. It doubles each time that
// it is reached, so that a large image also arrives over a slow line.
static int64_t pull_timeout_ms(const pod_t *self) {
    return (int64_t)POD_PULL_TIMEOUT_MS << self->pull_timeouts;
}

static const char *image_of(actor_t *me, size_t at) {
    const pod_t *self = actor_state(me);
    return or_empty(self->members.at[at].spec->image);
}

static op_t *op_for(actor_t *me, op_kind_t kind, const char *id, size_t at) {
    pod_t *self = actor_state(me);
    return pod_op(self, kind, id, self->more.at[at].name);
}

// ---- results ------------------------------------------------------------------------------------
static void image_is_here(actor_t *me, size_t at, const Cri__Image *image) {
    pod_t *self = actor_state(me);
    member_more_t *more = &self->more.at[at];
    pod_set_text((const char **)&more->image_ref, image->id);
    pod_set_text((const char **)&more->image_username, image->username);
    pod_set_text((const char **)&more->image_tag, image->n_repo_tags
                                                      ? image->repo_tags[0]
                                                      : or_empty(self->members.at[at].spec->image));
    pod_set_text((const char **)&more->image_digest,
                 image->n_repo_digests ? image->repo_digests[0] : image->id);
    self->members.at[at].image_uid = image->uid ? image->uid->value : 0;
    more->pull_delay_ms = more->pull_failed_ms = 0;
    self->members.at[at].image = IMAGE_READY;
    pod_set_waiting(self, at, NULL, NULL);
}

static void image_failed(actor_t *me, size_t at, const char *reason, const char *message) {
    pod_t *self = actor_state(me);
    member_more_t *more = &self->more.at[at];
    pod_member_t *m = &self->members.at[at];
    more->pull_delay_ms = backoff_next_ms(pull_backoff, more->pull_delay_ms);
    m->image = IMAGE_FAILED;
    m->image_retry_ms = actor_wall_ms(me) + more->pull_delay_ms;
    more->pull_failed_ms = actor_wall_ms(me);
    char *kept = str_dup(message);
    free(more->pull_error);
    more->pull_error = kept;
    pod_set_waiting(self, at, reason, message);
    pod_event(me, more->name, "Warning", "Failed", "Error: %s", reason);
}

static void image_is_missing(actor_t *me, size_t at) {
    pod_t *self = actor_state(me);
    const char *text =
        arena_printf(actor_arena(me),
                     "Container image \"%s\" is not present with pull policy of Never",
                     image_of(me, at));
    pod_event(me, self->more.at[at].name, "Warning", "ErrImageNeverPull", "%s", text);
    image_failed(me, at, "ErrImageNeverPull", text);
}

// ---- requests -----------------------------------------------------------------------------------
// On a simulated node the pod's annotations may make the pull slow, or let it fail.
static Cri__ImageSpec image_spec(actor_t *me, const op_t *op, const char *name) {
    const pod_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    Cri__ImageSpec image = {.base.descriptor = &cri__image_spec__descriptor, .image = name};
    if (!self->args->kubelet->simulated || op->kind == OP_PULLED_IMAGE) return image;
    size_t at = pod_member_at(self, op->member);
    sim_script_t script;
    if (at == SIZE_MAX || sim_script_read(self->pod, self->members.at[at].spec, &script, NULL) ||
        (script.pull_ms == SIM_UNSET && script.failure != SIM_FAILURE_PULL))
        return image;
    Cri__ImageSpec__AnnotationsEntry *note =
        MSG_NEW(arena, Cri__ImageSpec__AnnotationsEntry,
                cri__image_spec__annotations_entry__descriptor);
    note->key = SIM_NOTE_SCRIPT;
    note->value = sim_script_print(arena, &script);
    image.annotations = arena_dup(arena, &note, sizeof(void *));
    image.n_annotations = 1;
    return image;
}

static size_t credentials_of(actor_t *me, const char *image, pull_credential_t **ret_credentials) {
    pod_t *self = actor_state(me);
    const Core__PodSpec *spec = self->pod->spec;
    pod_scene_t scene = pod_scene_of(self, me);
    const Core__Secret **secrets =
        ARENA_ARRAY(actor_arena(me), const Core__Secret *, spec->n_imagepullsecrets + 1);
    size_t len = 0;
    for (size_t i = 0; i < spec->n_imagepullsecrets; i++) {
        const char *name = or_empty(spec->imagepullsecrets[i]->name);
        const Core__Secret *found = scene.find(scene.find_arg, OBJECT_SECRET, name);
        if (found) secrets[len++] = found;
    }
    return pull_credentials(actor_arena(me), secrets, len, image, ret_credentials);
}

static void add_proof(arena_t *arena, Cri__ImageSpec *image, const char *key, const char *value) {
    for (size_t i = 0; i < image->n_annotations; i++)
        if (streq(image->annotations[i]->key, key)) return;
    Cri__ImageSpec__AnnotationsEntry *proof =
        msg_new(arena, &cri__image_spec__annotations_entry__descriptor);
    proof->key = key;
    proof->value = value;
    image->annotations[image->n_annotations++] = proof;
}

// Adds why the pod may use a private image that is on the node (image_access.h).
static void add_proofs(actor_t *me, size_t at, Cri__ImageSpec *image) {
    const pod_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    pull_credential_t *credentials;
    size_t len = credentials_of(me, image_of(me, at), &credentials);
    image->user_specified_image = image_of(me, at);
    image->annotations =
        ARENA_ARRAY(arena, Cri__ImageSpec__AnnotationsEntry *, len + self->containers.len + 1);
    for (size_t i = 0; i < len; i++)
        add_proof(arena, image, image_access_hash(arena, &credentials[i].auth),
                  credentials[i].secret_uid);
    for (size_t i = 0; i < self->containers.len; i++) {
        const pod_container_t *c = &self->containers.at[i];
        if (streq(c->name, self->more.at[at].name) && !is_empty(c->image_ref))
            add_proof(arena, image, c->image_ref, IMAGE_ACCESS_RAN);
    }
    if (self->more.at[at].image_ref)
        add_proof(arena, image, self->more.at[at].image_ref, IMAGE_ACCESS_RAN);
}

static void ask_status(actor_t *me, op_t *op, const char *name) {
    const pod_t *self = actor_state(me);
    Cri__ImageSpec image = image_spec(me, op, name);
    if (!self->args->kubelet->simulated) add_proofs(me, pod_member_at(self, op->member), &image);
    Cri__ImageStatusRequest request = {.base.descriptor = &cri__image_status_request__descriptor,
                                       .image = &image};
    pod_ask_runtime(me, op, &request.base, POD_CALL_TIMEOUT_MS);
}

static void ask_folder(actor_t *me, op_t *op, const char *name) {
    Node__FindInFolder find = {.base.descriptor = &node__find_in_folder__descriptor, .image = name};
    pod_ask_runtime(me, op, &find.base, POD_CALL_TIMEOUT_MS);
}

static void ask_pull(actor_t *me, op_t *op, const char *name, Cri__AuthConfig *credential) {
    op->began_ms = actor_now_ms(me);
    Cri__ImageSpec image = image_spec(me, op, name);
    Cri__PullImageRequest request = {.base.descriptor = &cri__pull_image_request__descriptor,
                                     .image = &image,
                                     .auth = credential};
    pod_ask_runtime(me, op, &request.base, pull_timeout_ms(actor_state(me)));
}

// Pulls with the n-th credential that fits the image; without any, 0 is an anonymous pull. Returns
// false if there are not so many.
static bool pull_with(actor_t *me, size_t at, uint32_t credential) {
    pull_credential_t *credentials;
    size_t len = credentials_of(me, image_of(me, at), &credentials);
    if (credential && credential >= len) return false;
    op_t *op = op_for(me, OP_PULL, NULL, at);
    op->attempt = credential;
    ask_pull(me, op, image_of(me, at), len ? &credentials[credential].auth : NULL);
    return true;
}

static void report_missing_secrets(actor_t *me) {
    pod_t *self = actor_state(me);
    const Core__PodSpec *spec = self->pod->spec;
    pod_scene_t scene = pod_scene_of(self, me);
    text_t names = {.arena = actor_arena(me)};
    for (size_t i = 0; i < spec->n_imagepullsecrets && names.len < POD_MESSAGE_MAX_BYTES; i++) {
        const char *name = or_empty(spec->imagepullsecrets[i]->name);
        if (*name && !scene.find(scene.find_arg, OBJECT_SECRET, name))
            text_addf(&names, "%s%s", names.len ? ", " : "", name);
    }
    if (names.len)
        pod_event(me, NULL, "Warning", "FailedToRetrieveImagePullSecret",
                  "Unable to retrieve some image pull secrets (%s); attempting to pull the image "
                  "may not succeed.",
                  names.at);
}

static void pull(actor_t *me, size_t at) {
    const pod_t *self = actor_state(me);
    report_missing_secrets(me);
    pod_event(me, self->more.at[at].name, "Normal", "Pulling", "Pulling image \"%s\"",
              image_of(me, at));
    (void)pull_with(me, at, 0);
}

void pod_get_image(actor_t *me, size_t member) {
    pod_t *self = actor_state(me);
    pod_member_t *m = &self->members.at[member];
    m->image = IMAGE_BUSY;
    if (streq(or_empty(m->spec->imagepullpolicy), "Always"))
        pull(me, member);
    else
        ask_status(me, op_for(me, OP_IMAGE_STATUS, NULL, member), image_of(me, member));
}

void pod_abandon_pulls(actor_t *me) {
    pod_t *self = actor_state(me);
    bool has_useless = false;
    for (const op_t *op = self->ops.at; op < self->ops.at + self->ops.len; op++) {
        const size_t at = op->kind == OP_PULL ? pod_member_at(self, op->member) : SIZE_MAX;
        if (at != SIZE_MAX)
            has_useless |=
                self->leaving || self->gone || self->final_ || self->more.at[at].has_new_image;
    }
    if (!has_useless || self->args->kubelet->simulated) return;
    actor_tell(me, self->runtime, msg_new(actor_arena(me), &node__abandon_pulls__descriptor));
    for (size_t i = self->ops.len; i-- > 0;) {
        op_t op;
        if (self->ops.at[i].kind != OP_PULL ||
            !pod_take_op(self, POD_TAG_OP + self->ops.at[i].number, &op))
            continue;
        const size_t at = pod_member_at(self, op.member);
        if (at != SIZE_MAX) self->members.at[at].image = IMAGE_NEEDED;
        pod_op_done(&op);
    }
}

// ---- without a registry -------------------------------------------------------------------------
static void pull_stand_in(actor_t *me, size_t at) {
    const pod_t *self = actor_state(me);
    char *name CLEANUP(free_charp) = image_stand_in_name(image_of(me, at));
    if (!name) { // the pod has got another image meanwhile
        pod_get_image(me, at);
        return;
    }
    pod_event(
        me, self->more.at[at].name, "Warning", "StandIn",
        "Image \"%s\" came from no registry: Troupe's own image \"%s\" is used, which differs",
        image_of(me, at), name);
    ask_pull(me, op_for(me, OP_PULL, name, at), name, NULL);
}

// `why` is the error of the pull; NULL: the policy allows no pull.
static void fall_back(actor_t *me, size_t at, const char *why, bool may_use_copy,
                      bool has_stand_in) {
    if (why && (may_use_copy || has_stand_in)) {
        op_t *op = op_for(me, OP_FALLBACK, why, at);
        op->has_stand_in = has_stand_in;
        ask_status(me, op, image_of(me, at));
    } else if (why) {
        image_failed(me, at, "ErrImagePull", why);
    } else if (has_stand_in) {
        pull_stand_in(me, at);
    } else {
        image_is_missing(me, at);
    }
}

static void find_stand_in(actor_t *me, size_t at, const char *why, bool may_use_copy) {
    const pod_t *self = actor_state(me);
    char *name CLEANUP(free_charp) = image_stand_in_name(image_of(me, at));
    if (!name || self->args->kubelet->simulated) {
        fall_back(me, at, why, may_use_copy, false);
        return;
    }
    op_t *op = op_for(me, OP_STAND_IN, why, at);
    op->may_use_copy = may_use_copy;
    // Without the setting, only a stand-in that the node already has keeps serving its pods.
    if (self->args->kubelet->takes_stand_ins)
        ask_folder(me, op, name);
    else
        ask_status(me, op, name);
}

static bool has_found_stand_in(const ProtobufCMessage *reply) {
    if (reply->descriptor != &cri__image_status_response__descriptor) return true;
    const Cri__Image *image = ((const Cri__ImageStatusResponse *)reply)->image;
    return image && !is_empty(image->id);
}

// ---- replies ------------------------------------------------------------------------------------
static void on_image_found(actor_t *me, size_t at, const op_t *op, const Cri__Image *image) {
    const char *name = image_of(me, at);
    if (op->kind == OP_PULLED_IMAGE) {
        char took[DURATION_TEXT_MAX];
        duration_print(op->began_ms * 1000000, took);
        pod_event(me, op->member, "Normal", "Pulled",
                  "Successfully pulled image \"%s\" in %s (%s including waiting). Image size: %llu "
                  "bytes.",
                  name, took, took, (unsigned long long)image->size);
    } else if (op->kind == OP_FALLBACK) {
        pod_event(me, op->member, "Warning", "Pulled",
                  "Image \"%s\" could not be refreshed (%s): the copy on this machine is used",
                  name, op->id);
    } else {
        pod_event(me, op->member, "Normal", "Pulled",
                  "Container image \"%s\" already present on machine", name);
    }
    image_is_here(me, at, image);
}

static void on_image_absent(actor_t *me, size_t at, const op_t *op) {
    const pod_t *self = actor_state(me);
    if (op->kind == OP_PULLED_IMAGE)
        image_failed(me, at, "ErrImagePull", "the image was removed right after it was pulled");
    else if (op->has_stand_in)
        pull_stand_in(me, at);
    else if (op->kind == OP_FALLBACK)
        image_failed(me, at, "ErrImagePull", op->id);
    else if (!streq(or_empty(self->members.at[at].spec->imagepullpolicy), "Never"))
        pull(me, at);
    else if (self->args->kubelet->simulated)
        image_is_missing(me, at);
    else
        ask_folder(me, op_for(me, OP_FOLDER, NULL, at), image_of(me, at));
}

void pod_image_on_reply(actor_t *me, const op_t *op, const void *body) {
    size_t at = pod_member_at(actor_state(me), op->member);
    if (at == SIZE_MAX) return;
    if (op->kind == OP_FOLDER) {
        pull(me, at);
    } else if (op->kind == OP_STAND_IN) {
        fall_back(me, at, op->id, op->may_use_copy, has_found_stand_in(body));
    } else if (op->kind == OP_PULL) { // the container needs the image's user
        op_t *pulled = op_for(me, OP_PULLED_IMAGE, NULL, at);
        pulled->began_ms = actor_now_ms(me) - op->began_ms; // how long it took
        ask_status(me, pulled, ((const Cri__PullImageResponse *)body)->image_ref);
    } else {
        const Cri__Image *image = ((const Cri__ImageStatusResponse *)body)->image;
        member_more_t *more = &((pod_t *)actor_state(me))->more.at[at];
        bool lacks_layers = op->kind == OP_IMAGE_STATUS && more->lacks_layers;
        more->lacks_layers = false;
        if (image && !is_empty(image->id) && !lacks_layers)
            on_image_found(me, at, op, image);
        else
            on_image_absent(me, at, op);
    }
}

static void on_pull_failed(actor_t *me, size_t at, const op_t *op, err_t err, const char *why) {
    if (!op->id && pull_with(me, at, op->attempt + 1)) return;
    const char *name = op->id ? op->id : image_of(me, at);
    pull_failure_t failure = pull_failure_of(err, why);
    pod_t *self = actor_state(me);
    if (actor_now_ms(me) - op->began_ms >= pull_timeout_ms(self) - POD_HOLD_MS) {
        failure = PULL_OTHER;
        why = arena_printf(
            actor_arena(me),
            "the download has not ended within %lld minutes; the next attempt gets more time",
            (long long)pull_timeout_ms(self) / MINUTE_MS);
        self->pull_timeouts += self->pull_timeouts < PULL_DOUBLINGS_MAX;
    }
    pod_event(me, op->member, "Warning", "Failed", "Failed to pull image \"%s\": %s", name, why);
    char *whole CLEANUP(free_charp) = image_whole_name(name);
    // Docker Hub has every image that has a stand-in, so an unknown name means that it is silent.
    if (!whole || strstr(why, "invalid reference format"))
        image_failed(me, at, "InvalidImageName", why);
    else if (!op->id && (failure == PULL_NO_ANSWER || failure == PULL_UNKNOWN_NAME))
        find_stand_in(me, at, why, failure == PULL_NO_ANSWER);
    else
        image_failed(me, at, "ErrImagePull", why);
}

void pod_image_on_failure(actor_t *me, const op_t *op, err_t err, const char *why) {
    pod_t *self = actor_state(me);
    size_t at = pod_member_at(self, op->member);
    if (at == SIZE_MAX) return;
    if (err == ERR_UNAVAILABLE) { // the runtime is down, which says nothing about the image
        self->members.at[at].image = IMAGE_FAILED;
        self->members.at[at].image_retry_ms = actor_wall_ms(me) + POD_EXIT_LOOK_MS;
        return;
    }
    switch (op->kind) {
    case OP_FOLDER: find_stand_in(me, at, NULL, false); break;
    case OP_STAND_IN: fall_back(me, at, op->id, op->may_use_copy, false); break;
    case OP_PULL: on_pull_failed(me, at, op, err, why); break;
    case OP_FALLBACK: image_failed(me, at, "ErrImagePull", op->id); break;
    default:
        image_failed(me, at,
                     strstr(why, "invalid reference format") ? "InvalidImageName"
                                                             : "ImageInspectError",
                     why);
    }
}
