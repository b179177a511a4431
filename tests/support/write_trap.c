#include "tests/support/write_trap.h"
#include "actors/shared/chaos/write_faults.h"
#include "runtime/api/message/msg.h"

enum { HOLD_MS = 8000, CONFLICT_MS = 50, ROUND_MS = 10 };

static void *body_of(arena_t *arena, const envelope_t *env) {
    return msg_unpack_own(arena, env->type, env->body ? blob_bytes(env->body) : (bytes_t){0});
}

// Returns NULL for a message that is no write of the controllers or the scheduler.
static const Api__Resource *written_resource(arena_t *arena, const envelope_t *env) {
    if (!has_prefix(env->from->text, "controllers/") && !has_prefix(env->from->text, "scheduler/"))
        return NULL;
    const Api__Resource *r =
        env->type == &api__create__descriptor   ? ((Api__Create *)body_of(arena, env))->resource
        : env->type == &api__update__descriptor ? ((Api__Update *)body_of(arena, env))->resource
        : env->type == &api__patch__descriptor  ? ((Api__Patch *)body_of(arena, env))->resource
        : env->type == &api__delete__descriptor ? ((Api__Delete *)body_of(arena, env))->resource
                                                : NULL;
    return r && !streq(r->plural, "events") && !streq(r->plural, "leases") ? r : NULL;
}

static const kind_t *hit_kind(const write_trap_t *t) {
    return kind_by_plural(t->resource.group, t->resource.version, t->resource.plural);
}

static int64_t hit(write_trap_t *t, const envelope_t *env, const Api__Resource *resource) {
    arena_t *arena = &t->rig->arena;
    const int64_t now_ms = sim_now_ms(t->rig->sim);
    t->resource = *(Api__Resource *)msg_dup(arena, &resource->base);
    t->text = arena_printf(arena, "%s %s/%s %s", env->type->short_name, resource->plural,
                           resource->subresource, resource->name);
    t->sender = arena_strdup(arena, env->from->text);
    t->sender_incarnation = env->from_incarnation;
    t->ask = env->id;
    if (t->faults & (FAULT_BIT(LATE) | FAULT_BIT(EXPIRED))) t->held_until_ms = now_ms + HOLD_MS;
    t->wants_conflict = t->faults & FAULT_BIT(CONFLICT) && *resource->name;
    return t->wants_conflict ? now_ms + CONFLICT_MS : 0;
}

static bool is_held(const write_trap_t *t, arena_t *arena, const envelope_t *env) {
    return sim_now_ms(t->rig->sim) < t->held_until_ms &&
           env->type == &api__watch_events__descriptor && has_prefix(env->to->text, "informers/") &&
           streq(((Api__WatchEvents *)body_of(arena, env))->kind, hit_kind(t)->name);
}

static int64_t filter(void *arg, const envelope_t *env) {
    write_trap_t *t = arg;
    CLEANUP(arena_done) arena_t arena = {0};
    const Api__Resource *resource = written_resource(&arena, env);
    if (resource && ++t->writes == t->nth) return hit(t, env, resource);
    if (is_held(t, &arena, env))
        return t->held_until_ms + (t->faults & FAULT_BIT(EXPIRED) ? HOLD_MS : 0);
    if (!t->ask || env->in_reply_to != t->ask || !streq(env->to->text, t->sender) ||
        env->to_incarnation != t->sender_incarnation || env->is_kits)
        return 0;
    t->ask = 0;
    t->wants_kill = t->faults & FAULT_BIT(KILL);
    return t->faults & (FAULT_BIT(KILL) | FAULT_BIT(LOST)) ? SIM_DROP : 0;
}

void write_trap_set(write_trap_t *t) { sim_set_filter(t->rig->sim, filter, t); }

static bool has_work(void *arg) {
    const write_trap_t *t = arg;
    return t->wants_kill || t->wants_conflict;
}

static void change_first(write_trap_t *t) {
    t->wants_conflict = false;
    rig_patch(t->rig, kind_api_version(&t->rig->arena, hit_kind(t)), hit_kind(t)->name,
              t->resource.namespace_, t->resource.name, "", API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"annotations\":{\"" EXPLORE_ANNOTATION "\":\"1\"}}}");
}

// The new API server cannot resume the watches, so the informers list again.
static void expire(write_trap_t *t) {
    t->held_until_ms = 0;
    fake_store_compact(t->rig->store, fake_store_revision(t->rig->store));
    sim_kill(t->rig->sim, "apiserver/m1", "test");
}

void write_trap_run_for(write_trap_t *t, int64_t ms) {
    sim_t *sim = t->rig->sim;
    for (const int64_t end_ms = sim_now_ms(sim) + ms; sim_now_ms(sim) < end_ms;) {
        if (!sim_run_until(sim, has_work, t, ROUND_MS) && t->faults & FAULT_BIT(EXPIRED) &&
            t->held_until_ms && sim_now_ms(sim) + 2 * ROUND_MS >= t->held_until_ms)
            expire(t);
        if (t->wants_conflict) change_first(t);
        if (!t->wants_kill) continue;
        t->wants_kill = false;
        sim_crash_process(sim, "control-m1");
        sim_restart_process(sim, "control-m1");
    }
}
