// pod_objects - fetches the objects that a pod names: ConfigMaps, Secrets, claims, services,
// tokens.
#include "actors/kubelet/pod/object_copies.h"
#include "actors/kubelet/pod/plan/pod_env.h"
#include "actors/kubelet/pod/plan/pod_resolver.h"
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "actors/kubelet/pod/pod_state.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/backoff.h"
#include "runtime/client/api_client.h"

enum {
    OBJECTS_AT_ONCE = 8,
    OBJECTS_MAX_BYTES = 32 << 20, // all ConfigMaps and Secrets of one pod
    FIRST_PAUSE_MS = 10,          // after a failure; doubles up to POD_HOLD_MS
    REFRESH_WAIT_MS = 3000,       // containers must restart without an API server, too
};
static const backoff_t fetch_backoff = {.first_ms = FIRST_PAUSE_MS, .max_ms = POD_HOLD_MS};

// ---- asking -------------------------------------------------------------------------------------
static void ask_object(actor_t *me, size_t at) {
    static const char *const kinds[] = {
        [OBJECT_CONFIG_MAP] = "ConfigMap",
        [OBJECT_SECRET] = "Secret",
        [OBJECT_MASTER] = "Service",
        [OBJECT_SERVICES] = "Service",
        [OBJECT_CLAIM] = "PersistentVolumeClaim",
        [OBJECT_VOLUME] = "PersistentVolume",
        [OBJECT_DNS] = "Service",
        [OBJECT_RUNTIME_CLASS] = "RuntimeClass",
    };
    pod_t *self = actor_state(me);
    const object_t *o = &self->objects.at[at];
    op_t *op = pod_op(self, OP_OBJECT, o->name, NULL);
    op->object = at;
    self->objects_asked++;
    if (o->kind == OBJECT_TOKEN) {
        pod_ask_token(me, op);
        return;
    }
    if (o->kind == OBJECT_RUNTIME) {
        pod_ask_runtime(me, op, msg_new(actor_arena(me), &cri__status_request__descriptor),
                        POD_CALL_TIMEOUT_MS);
        return;
    }
    bool is_list = o->kind == OBJECT_SERVICES, is_class = o->kind == OBJECT_RUNTIME_CLASS;
    const char *ns = o->kind == OBJECT_MASTER               ? "default"
                     : o->kind == OBJECT_VOLUME || is_class ? NULL
                     : o->kind == OBJECT_DNS ? "kube-system"
                                             : or_empty(self->pod->metadata->namespace_);
    Api__Resource resource =
        api_resource(kind_find(is_class ? "node.k8s.io" : "", "v1", kinds[o->kind]), ns,
                     is_list ? NULL : op->id, NULL);
    Api__Get get = {.base.descriptor = &api__get__descriptor, .resource = &resource};
    Api__List list = {.base.descriptor = &api__list__descriptor, .resource = &resource};
    // The kubelet passes it on: rights are the node's.
    actor_ask(me, self->kubelet, is_list ? &list.base : &get.base, API_TIMEOUT_MS,
              POD_TAG_OP + op->number);
}

static bool is_among_first(const pod_t *self, size_t len, const object_ref_t *ref) {
    for (size_t i = 0; i < len; i++)
        if (self->objects.at[i].kind == ref->kind && streq(self->objects.at[i].name, ref->name))
            return true;
    return false;
}

// Runs again when the pod gets an ephemeral container.
static void list_objects(actor_t *me) {
    pod_t *self = actor_state(me);
    size_t listed = self->objects.len;
    object_ref_t *refs;
    size_t len = pod_object_refs(self->pod, actor_arena(me), &refs);
    for (size_t i = 0; i < len; i++) {
        if (is_among_first(self, listed, &refs[i])) continue;
        // A simulated container has no environment.
        bool is_unused = self->args->kubelet->simulated &&
                         (object_is_of_services(refs[i].kind) || refs[i].kind == OBJECT_RUNTIME);
        vec_push(
            &self->objects,
            ((object_t){.kind = refs[i].kind, .name = str_dup(refs[i].name), .known = is_unused}));
    }
    if (!listed && pod_needs_dns_service(self->args->kubelet, self->pod))
        vec_push(&self->objects, ((object_t){.kind = OBJECT_DNS, .name = str_dup(DNS_SERVICE)}));
    self->objects_listed = true;
}

// Goes on where the last call has stopped, so objects that fail do not block the others.
void pod_fetch_objects(actor_t *me) {
    pod_t *self = actor_state(me);
    if (self->objects_asked || self->is_fetch_paused) return;
    if (!self->objects_listed) list_objects(me);
    for (size_t left = self->objects.len; left && self->objects_asked < OBJECTS_AT_ONCE; left--) {
        size_t at = self->object_next++ % self->objects.len;
        if (!self->objects.at[at].known) ask_object(me, at);
    }
}

// Adds the volume that a claim is bound to.
static void add_volume(actor_t *me, const char *claim) {
    pod_t *self = actor_state(me);
    pod_scene_t scene = pod_scene_of(self, me);
    const Core__PersistentVolumeClaim *found = scene.find(scene.find_arg, OBJECT_CLAIM, claim);
    const char *name = found && found->spec ? or_empty(found->spec->volumename) : "";
    for (size_t i = 0; i < self->objects.len; i++)
        if (self->objects.at[i].kind == OBJECT_VOLUME && streq(self->objects.at[i].name, name))
            return;
    if (*name) vec_push(&self->objects, ((object_t){.kind = OBJECT_VOLUME, .name = str_dup(name)}));
}

static void pause_fetching(actor_t *me, int64_t pause_ms) {
    pod_t *self = actor_state(me);
    self->is_fetch_paused = true;
    actor_timer(me, POD_TAG_FETCH, pause_ms);
}

// ---- answers ------------------------------------------------------------------------------------
static blob_t *packed_object(object_kind_t kind, const void *body) {
    if (kind == OBJECT_SERVICES) return pod_env_reduce_services(body);
    if (kind == OBJECT_RUNTIME) return msg_blob(body);
    const Api__Reply *reply = body;
    return reply->object ? blob_from(reply->object->raw.data, reply->object->raw.len) : NULL;
}

static bool is_for_containers(const object_t *o) {
    return o->kind == OBJECT_SERVICES || object_is_in_files(o);
}

// Takes `packed`. Returns false, and changes nothing, if the objects would be too large together.
static bool store(pod_t *self, object_t *o, blob_t *packed) {
    if (self->final_ && is_for_containers(o)) blob_unref(&packed); // a late answer
    size_t bytes = self->objects_bytes;
    if (object_is_in_files(o)) bytes = bytes - blob_bytes(o->packed).len + blob_bytes(packed).len;
    if (bytes > OBJECTS_MAX_BYTES) {
        blob_unref(&packed);
        return false;
    }
    self->objects_bytes = bytes;
    blob_t *copy = object_copies_share(&packed);
    object_copies_release(&o->packed);
    o->packed = copy;
    return true;
}

// A pod that runs keeps the old form of the object. Another one frees all, and tries again later.
static void refuse(actor_t *me, object_t *o) {
    pod_t *self = actor_state(me);
    pod_event(me, NULL, "Warning", "FailedMount",
              "the ConfigMaps and Secrets of this pod have more than %d MiB together%s",
              OBJECTS_MAX_BYTES >> 20, self->prepared ? "; its files are not updated" : "");
    o->known = self->prepared;
    if (self->prepared) return;
    for (size_t i = 0; i < self->objects.len; i++) {
        if (!object_is_in_files(&self->objects.at[i])) continue;
        self->objects.at[i].known = false;
        (void)store(self, &self->objects.at[i], NULL);
    }
    pause_fetching(me, POD_RETRY_MAX_MS);
}

void pod_release_objects(pod_t *self) {
    for (size_t i = 0; i < self->objects.len; i++)
        if (is_for_containers(&self->objects.at[i])) (void)store(self, &self->objects.at[i], NULL);
}

static bool knows_all(const pod_t *self) {
    for (size_t i = 0; i < self->objects.len; i++)
        if (!self->objects.at[i].known) return false;
    return true;
}

void pod_object_received(actor_t *me, const op_t *op, const void *body) {
    pod_t *self = actor_state(me);
    object_t *o = &self->objects.at[op->object];
    self->objects_asked--;
    self->fetch_pause_ms = 0;
    o->known = store(self, o, body ? packed_object(o->kind, body) : NULL);
    o->was_fetched = true;
    if (!o->known) refuse(me, o);
    if (o->kind == OBJECT_TOKEN) pod_tokens_heard(me);
    if (body && o->kind == OBJECT_DNS) pod_dns_record(me);
    if (body && o->kind == OBJECT_CLAIM) add_volume(me, op->id);
    if (knows_all(self)) self->refresh_until_ms = 0;
    if (!self->objects_asked) pod_files_sync(me);
}

// A static pod starts without an API server, and then gets no variables for services.
static bool goes_without(const pod_t *self, object_kind_t kind) {
    return object_is_of_services(kind) && pod_is_static(self->pod);
}

void pod_object_failed(actor_t *me, const op_t *op, err_t err) {
    pod_t *self = actor_state(me);
    object_kind_t kind = self->objects.at[op->object].kind;
    const bool is_missing = goes_without(self, kind) || err == ERR_NOT_FOUND;
    if (is_missing && !(kind == OBJECT_DNS && pod_dns_waits(me))) {
        pod_object_received(me, op, NULL);
        return;
    }
    self->objects_asked--;
    self->refresh_until_ms = 0;
    if (self->is_fetch_paused) return;
    self->fetch_pause_ms = backoff_next_ms(fetch_backoff, self->fetch_pause_ms);
    const int64_t dns_ms = self->dns_tries < POD_DNS_QUICK_TRIES ? POD_DNS_QUICK_MS : POD_DNS_MS;
    pause_fetching(me, kind == OBJECT_DNS ? dns_ms : self->fetch_pause_ms);
}

void pod_refresh_objects(actor_t *me) {
    pod_t *self = actor_state(me);
    if (self->args->kubelet->simulated || goes_without(self, OBJECT_SERVICES)) return;
    for (size_t i = 0; i < self->objects.len; i++) {
        object_t *o = &self->objects.at[i];
        if (!is_for_containers(o)) continue;
        o->known = false;
        if (!self->fetch_pause_ms) self->refresh_until_ms = actor_wall_ms(me) + REFRESH_WAIT_MS;
    }
}
