// pauses - stores the allowances of machines that have paused
// (actors/shared/liveness/allowances.h). There is one key: the ConfigMap of the timeouts.
//
// Only machines that have a Machine object get one, since only those follow the ConfigMap. The
// machines of `troupe dev` get none: a developer stops them on purpose.
#include "actors/controllers/rows.h"
#include "actors/shared/liveness/allowances.h"
#include "runtime/actor/timeouts.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/message/fill.h"
#include "runtime/format/json_writer.h"
#include "runtime/linux/dev_machine.h"

#define KEY TIMEOUTS_NAMESPACE "/" TIMEOUTS_CONFIGMAP
enum { CONFIGMAPS, MACHINES, NODES };
enum { WRITE_REST_MS = 500 }; // many machines return at once
static const follow_t follows[] = {
    [CONFIGMAPS] = {"", "v1", "ConfigMap"},
    [MACHINES] = {"cluster.troupe.io", "v1", "Machine"},
    [NODES] = {"", "v1", "Node"},
    {0},
};

typedef struct {
    arena_t arena;
    allowances_t pending; // pauses that the ConfigMap may lack
} pauses_t;

static const Machines__Machine *machine_of(controller_t *c, const char *name) {
    const record_t *r = informer_get(controller_cache(c, MACHINES), NULL, name);
    return r ? RECORD_AS(Machines__Machine, r) : NULL;
}

static void on_pause(controller_t *c, const Pauses__Pause *pause) {
    pauses_t *self = controller_state(c);
    const Machines__Machine *machine = machine_of(c, pause->machine);
    const bool has_own_key = streq(pause->cause, PAUSE_NODE) &&
                             controller_args(c)->node_silent_after_ms != TIMEOUT_UNSET;
    const record_t *node = informer_get(controller_cache(c, NODES), NULL, pause->machine);
    const bool is_dev = node && object_label(node->object, DEV_MACHINE_LABEL);
    if (!machine || has_own_key || is_dev || !controller_leads(c)) return;
    self->pending.arena = &self->arena;
    allowances_note(&self->pending,
                    (allowance_t){.machine = arena_strdup(&self->arena, pause->machine),
                                  .cause = arena_strdup(&self->arena, pause->cause),
                                  .is_member = machine_role_stores(machine_role(machine)),
                                  .pause_ms = pause->length_ms,
                                  .paused_wall_ms = actor_wall_ms(controller_actor(c))});
    controller_touch(c, KEY);
}

static void forget_pending(controller_t *c) {
    pauses_t *self = controller_state(c);
    arena_done(&self->arena);
    *self = (pauses_t){0};
}

// Leaves out the machines that were removed, and follows a change of role.
static void follow_machines(controller_t *c, allowances_t *all) {
    size_t kept = 0;
    for (size_t i = 0; i < all->len; i++) {
        const Machines__Machine *machine = machine_of(c, all->at[i].machine);
        if (!machine) continue;
        all->at[i].is_member = machine_role_stores(machine_role(machine));
        all->at[kept++] = all->at[i];
    }
    all->len = kept;
}

static void create_map(controller_t *c, const char *grown) {
    arena_t *arena = controller_arena(c);
    Core__ConfigMap *map = msg_new(arena, &core__config_map__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &map->base);
    const char *const pairs[][2] = {{TIMEOUTS_GROWN_KEY, grown},
                                    {TIMEOUTS_KEY, timeouts_standard.name}};
    meta->name = TIMEOUTS_CONFIGMAP;
    meta->namespace_ = TIMEOUTS_NAMESPACE;
    map->data = ARENA_ARRAY(arena, Core__ConfigMap__DataEntry *, LENGTH_OF(pairs));
    for (size_t i = 0; i < LENGTH_OF(pairs); i++) {
        Core__ConfigMap__DataEntry *entry =
            msg_new(arena, &core__config_map__data_entry__descriptor);
        entry->key = pairs[i][0];
        entry->value = pairs[i][1];
        map->data[map->n_data++] = entry;
    }
    controller_create(c, controller_kind(c, CONFIGMAPS), &map->base);
}

static void patch_map(controller_t *c, const record_t *r, const char *grown) {
    arena_t *arena = controller_arena(c);
    const char *json = *grown
                           ? json_printf(arena, "{'data':{'" TIMEOUTS_GROWN_KEY "':'%s'}}", grown)
                           : "{\"data\":{\"" TIMEOUTS_GROWN_KEY "\":null}}";
    controller_patch(c, controller_kind(c, CONFIGMAPS), TIMEOUTS_NAMESPACE, TIMEOUTS_CONFIGMAP,
                     NULL, json, r->revision);
}

static void sync(controller_t *c, const char *key) {
    const pauses_t *self = controller_state(c);
    const record_t *r = informer_get_key(controller_cache(c, CONFIGMAPS), KEY);
    const Core__ConfigMap *map = r ? RECORD_AS(Core__ConfigMap, r) : NULL;
    allowances_t all = allowances_parse(controller_arena(c), map);
    for (size_t i = 0; allowances_are_on(map) && i < self->pending.len; i++)
        allowances_note(&all, self->pending.at[i]);
    follow_machines(c, &all);
    const int64_t next_ms = allowances_age(&all, actor_wall_ms(controller_actor(c)));
    if (next_ms != INT64_MAX) controller_touch_after(c, key, next_ms);
    const char *grown = allowances_print(&all);
    const char *stored = map ? str_entry_find(map->data, map->n_data, TIMEOUTS_GROWN_KEY) : NULL;
    if (streq(grown, or_empty(stored)) || (map && map->immutable))
        forget_pending(c);
    else if (r)
        patch_map(c, r, grown);
    else
        create_map(c, grown);
}

static void on_map(void *arg, const record_t *was, const record_t *is) {
    if (is && streq(is->key, KEY)) controller_touch(arg, KEY);
}

static void on_machine(void *arg, const record_t *was, const record_t *is) {
    controller_touch(arg, KEY);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, CONFIGMAPS), on_map, c);
    informer_subscribe(controller_cache(c, MACHINES), on_machine, c);
}

const controller_def_t pauses_controller = {
    .name = "pauses",
    .rest_ms = WRITE_REST_MS,
    .state_size = sizeof(pauses_t),
    .follows = follows,
    .start = start,
    .sync = sync,
    .on_pause = on_pause,
    .stop = forget_pending,
};
