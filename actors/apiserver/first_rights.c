// first_rights - creates the roles and bindings that every cluster has, and repairs them at start.
#include "actors/apiserver/auth/bootstrap.h"
#include "actors/apiserver/server.h"

static void on_told(actor_t *me, uint64_t arg, err_t err, const char *why, int64_t revision) {
    server_t *s = actor_state(me);
    assert(s->first_rights_pending > 0);
    s->first_rights_pending--;
    // Another API server does the same at the same time.
    if (!err || err == ERR_EXISTS || err == ERR_CONFLICT) return;
    log_warn("apiserver", "default roles and bindings: %s", why);
    if (err_is_retryable(err)) s->first_rights_done = false;
}

static Api__Resource *resource_of(arena_t *arena, const kind_t *k, const Meta__ObjectMeta *meta) {
    Api__Resource *resource = MSG_NEW(arena, Api__Resource, api__resource__descriptor);
    resource->group = k->group;
    resource->version = k->version;
    resource->plural = k->plural;
    resource->namespace_ = or_empty(meta->namespace_);
    return resource;
}

void first_write(actor_t *me, const kind_t *k, const ProtobufCMessage *obj, bool exists,
                 job_told_fn told) {
    arena_t *arena = actor_arena(me);
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    bytes_t packed = msg_pack(arena, obj);
    ProtobufCBinaryData object = {packed.len, (uint8_t *)packed.at};
    Api__Create create = API__CREATE__INIT;
    Api__Update update = API__UPDATE__INIT;
    create.resource = update.resource = resource_of(arena, k, meta);
    create.object = update.object = object;
    if (exists) update.resource->name = meta->name;
    job_t *job =
        job_own(me, actor_address(me), exists ? &update.base : &create.base, &request_job, told, 0);
    job_start(me, job);
}

void first_rights(actor_t *me) {
    server_t *s = actor_state(me);
    if (!s->feed.is_ready || !s->first_objects_done || s->first_rights_pending ||
        s->first_rights_done || s->args.without_first_objects)
        return;
    s->first_rights_done = true;
    arena_t *arena = actor_arena(me);
    const kind_t *k;
    const ProtobufCMessage *wanted;
    for (bootstrap_cursor_t at = {0}; (wanted = bootstrap_next(arena, &at, &k));) {
        const Meta__ObjectMeta *meta = object_meta_read(wanted);
        const cached_t *cached =
            cache_get(&s->cache, k, keys_path(arena, k, meta->namespace_, meta->name));
        const ProtobufCMessage *now =
            cached ? bootstrap_repair(arena, k, wanted, cached_object(arena, cached)) : wanted;
        if (!now) continue;
        s->first_rights_pending++;
        first_write(me, k, now, cached != NULL, on_told);
    }
}
