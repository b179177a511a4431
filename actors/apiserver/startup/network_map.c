// network_map - writes the network settings that are in force when their ConfigMap is missing.
//
// A cluster from 0.1.0 has none, and gets one with all features off. A ConfigMap that is lost all
// the same comes back with its last values. The API server does not wait for this write, because a
// webhook or a quota may refuse it.
#include "actors/apiserver/startup/startup.h"
#include "runtime/api/helpers/network_settings.h"

typedef struct {
    cached_t *last;  // the ConfigMap as it was last seen; NULL: not since the start
    bool is_written; // since it went missing; the write may still be in progress
} network_map_t;

static void on_written(actor_t *me, uint64_t arg, err_t err, const char *why, int64_t revision) {
    network_map_t *state = module_state(me, MODULE_NETWORK_MAP);
    if (!err || err == ERR_EXISTS) return;
    log_warn("apiserver", "configmap " NETWORK_SETTINGS_NAME " is missing and is not created: %s",
             why);
    if (err_is_retryable(err)) state->is_written = false;
}

// Returns NULL if the deleted ConfigMap had no effect.
static Core__ConfigMap *map_in_force(arena_t *arena, const cached_t *last) {
    if (!last) return network_settings_upgraded(arena);
    const Core__ConfigMap *deleted = cached_object(arena, last);
    if (!network_settings_have_effect(deleted)) return NULL;
    log_warn("apiserver",
             "configmap " NETWORK_SETTINGS_NAME " was deleted: creating it with its last values");
    Core__ConfigMap *map = network_settings_initial(arena);
    map->data = deleted->data;
    map->n_data = deleted->n_data;
    return map;
}

static void settle(actor_t *me) {
    const server_t *s = actor_state(me);
    network_map_t *state = module_state(me, MODULE_NETWORK_MAP);
    if (!s->feed.is_ready || s->args.without_first_objects) return;
    cached_t *cached =
        cache_get(&s->cache, &configmap_kind, NETWORK_SETTINGS_NAMESPACE "/" NETWORK_SETTINGS_NAME);
    if (cached && cached != state->last) {
        cached_unref(&state->last);
        *state = (network_map_t){.last = cached_ref(cached)};
    }
    if (cached || state->is_written || !s->first_objects_done) return;
    state->is_written = true;
    const Core__ConfigMap *map = map_in_force(actor_arena(me), state->last);
    if (map) first_write(me, &configmap_kind, &map->base, false, on_written);
}

static void stop(actor_t *me) {
    network_map_t *state = module_state(me, MODULE_NETWORK_MAP);
    cached_unref(&state->last);
}

const module_t network_map_module = {.state_size = sizeof(network_map_t),
                                     .settle = settle,
                                     .stop = stop};
