// first_rights - creates the roles and bindings that every cluster has, and repairs them at start.
#include "actors/apiserver/auth/bootstrap.h"
#include "actors/apiserver/startup/startup.h"

typedef struct {
    size_t pending; // writes under way
    bool is_done;
} first_rights_t;

static void on_told(actor_t *me, uint64_t arg, err_t err, const char *why, int64_t revision) {
    first_rights_t *first = module_state(me, MODULE_FIRST_RIGHTS);
    assert(first->pending > 0);
    first->pending--;
    // Another API server does the same at the same time.
    if (!err || err == ERR_EXISTS || err == ERR_CONFLICT) return;
    log_warn("apiserver", "default roles and bindings: %s", why);
    if (err_is_retryable(err)) first->is_done = false;
}

static void settle(actor_t *me) {
    server_t *s = actor_state(me);
    first_rights_t *first = module_state(me, MODULE_FIRST_RIGHTS);
    if (!s->feed.is_ready || !s->first_objects_done || first->pending || first->is_done ||
        s->args.without_first_objects)
        return;
    first->is_done = true;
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
        first->pending++;
        first_write(me, k, now, cached != NULL, on_told);
    }
}

const module_t first_rights_module = {.state_size = sizeof(first_rights_t), .settle = settle};
