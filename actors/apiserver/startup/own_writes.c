// own_writes - requests that the API server sends to itself.
#include "actors/apiserver/startup/startup.h"
#include "actors/apiserver/verbs/verbs.h"

static void on_told(actor_t *me, uint64_t arg, err_t err, const char *why, int64_t revision) {
    server_t *s = actor_state(me);
    assert(s->first_objects_pending > 0);
    s->first_objects_pending--;
    // Another API server does the same at the same time.
    if (err && err != ERR_EXISTS && err != ERR_NOT_FOUND && err != ERR_CONFLICT)
        log_warn("apiserver", "first objects: %s", why);
}

// As Kubernetes names the parts of its API server that write them.
static const char *manager_of(const kind_t *k) {
    bool is_flow = k == &flowschema_kind || k == &prioritylevelconfiguration_kind;
    return is_flow                 ? "api-priority-and-fairness-config-producer-v1"
           : k == &apiservice_kind ? "kube-apiserver"
                                   : "";
}

Api__Resource first_resource(const kind_t *k, const char *name) {
    Api__Resource resource = API__RESOURCE__INIT;
    resource.group = k->group;
    resource.version = k->version;
    resource.plural = k->plural;
    resource.name = name;
    return resource;
}

void first_request(actor_t *me, const ProtobufCMessage *request) {
    server_t *s = actor_state(me);
    s->first_objects_pending++;
    job_t *job = job_own(me, actor_address(me), request, &request_job, on_told, 0);
    job->is_first = true;
    job_start(me, job);
}

void first_object(actor_t *me, const kind_t *k, ProtobufCMessage *obj) {
    server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    if (cache_get(&s->cache, k, keys_path(arena, k, meta->namespace_, meta->name))) return;
    bytes_t packed = msg_pack(arena, obj);
    Api__Resource resource = first_resource(k, "");
    resource.namespace_ = or_empty(meta->namespace_);
    Api__Create create = API__CREATE__INIT;
    create.resource = &resource;
    create.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    create.field_manager = manager_of(k);
    first_request(me, &create.base);
}

void first_object_drop(actor_t *me, const kind_t *k, const char *name) {
    Api__Resource resource = first_resource(k, name);
    Api__Delete ask = API__DELETE__INIT;
    ask.resource = &resource;
    first_request(me, &ask.base);
}

void first_write(actor_t *me, const kind_t *k, const ProtobufCMessage *obj, bool exists,
                 job_told_fn told) {
    arena_t *arena = actor_arena(me);
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    bytes_t packed = msg_pack(arena, obj);
    ProtobufCBinaryData object = {packed.len, (uint8_t *)packed.at};
    Api__Create create = API__CREATE__INIT;
    Api__Update update = API__UPDATE__INIT;
    Api__Resource resource = first_resource(k, exists ? meta->name : "");
    resource.namespace_ = or_empty(meta->namespace_);
    create.resource = update.resource = &resource;
    create.object = update.object = object;
    job_t *job =
        job_own(me, actor_address(me), exists ? &update.base : &create.base, &request_job, told, 0);
    job_start(me, job);
}
