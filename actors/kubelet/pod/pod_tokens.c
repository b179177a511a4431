// pod_tokens - tokens of the pod's service account, for projected volumes: asked for, and renewed
// when four fifths of their time are over.
#include "actors/kubelet/pod/pod_state.h"
#include "k8s/authentication_v1.pb-c.h"
#include "runtime/client/api_client.h"
#include <stdlib.h>

enum { RENEW_MIN_MS = 10 * 1000, RENEW_MAX_MS = 24 * 3600 * 1000 };

// The source that an object's name means: "VOLUME/POSITION".
static const Core__ServiceAccountTokenProjection *source_of(const Core__PodSpec *spec,
                                                            const char *name) {
    size_t len = strcspn(name, "/");
    size_t at = name[len] ? strtoul(name + len + 1, NULL, 10) : 0;
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const char *volume = or_empty(spec->volumes[i]->name);
        if (strlen(volume) != len || strncmp(volume, name, len) != 0) continue;
        const Core__VolumeSource *src = spec->volumes[i]->volumesource;
        bool is_there = src && src->projected && at < src->projected->n_sources;
        return is_there ? src->projected->sources[at]->serviceaccounttoken : NULL;
    }
    return NULL;
}

void pod_ask_token(actor_t *me, const op_t *op) {
    pod_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const Core__PodSpec *spec = self->pod->spec;
    const Meta__ObjectMeta *meta = self->pod->metadata;
    const Core__ServiceAccountTokenProjection *source = source_of(spec, op->id);
    assert(source); // the name was made from it
    const Authentication__TokenRequest *request =
        pod_token_request(self->pod, source->audience, source->expirationseconds, arena);
    bytes_t packed = msg_pack(arena, &request->base);
    const char *account = is_empty(spec->serviceaccountname) ? "default" : spec->serviceaccountname;
    Api__Resource resource =
        api_resource(&serviceaccount_kind, or_empty(meta->namespace_), account, "token");
    Api__Create create = {.base.descriptor = &api__create__descriptor,
                          .resource = &resource,
                          .object = {packed.len, (uint8_t *)packed.at}};
    actor_ask(me, self->kubelet, &create.base, API_TIMEOUT_MS, POD_TAG_OP + op->number);
}

// When the first of them must be renewed; 0: there is none.
static int64_t renew_after_ms(pod_t *self, actor_t *me) {
    int64_t first_ms = 0, now_ms = actor_wall_ms(me);
    for (size_t i = 0; i < self->objects.len; i++) {
        const object_t *o = &self->objects.at[i];
        if (o->kind != OBJECT_TOKEN || !o->packed) continue;
        const Authentication__TokenRequest *request =
            msg_unpack_own(actor_arena(me), &authentication__token_request__descriptor,
                           blob_bytes(o->packed));
        if (!request || !request->status) continue;
        int64_t left_ms = time_wall_ms(request->status->expirationtimestamp) - now_ms;
        // The node's clock may be behind that of the masters.
        int64_t lifetime_ms = request->spec ? request->spec->expirationseconds * 1000 : 0;
        if (lifetime_ms && left_ms > lifetime_ms) left_ms = lifetime_ms;
        int64_t ms = left_ms / 5 * 4;
        if (ms < RENEW_MIN_MS) ms = RENEW_MIN_MS;
        if (ms > RENEW_MAX_MS) ms = RENEW_MAX_MS;
        if (!first_ms || ms < first_ms) first_ms = ms;
    }
    return first_ms;
}

void pod_tokens_heard(actor_t *me) {
    pod_t *self = actor_state(me);
    for (size_t i = 0; i < self->objects.len; i++)
        if (self->objects.at[i].kind == OBJECT_TOKEN && !self->objects.at[i].known) return;
    int64_t after_ms = renew_after_ms(self, me);
    if (after_ms) actor_timer(me, POD_TAG_TOKENS, after_ms);
}

void pod_tokens_renew(actor_t *me) {
    pod_t *self = actor_state(me);
    if (self->leaving || self->gone || self->final_) return;
    for (size_t i = 0; i < self->objects.len; i++)
        if (self->objects.at[i].kind == OBJECT_TOKEN) self->objects.at[i].known = false;
}
