// What a stage tells of its actors: for `get actors` and for metrics.
#include "runtime/actor/stage_inner.h"

const char *actor_state_text(const actor_t *a) {
    switch (a->life) {
    case LIFE_STARTING: return "starting";
    case LIFE_ALIVE: return a->paused ? "paused" : a->ready ? "ready" : "running";
    case LIFE_STOPPING: return "stopping";
    case LIFE_BACKOFF: return "backoff";
    case LIFE_DONE: return "done";
    }
    return "";
}

static Actor__ActorInfo *info_of(const stage_t *s, const actor_t *a, arena_t *arena) {
    const stage_options_t *o = &s->options;
    Actor__ActorInfo *info = ARENA_NEW(arena, Actor__ActorInfo);
    *info = (Actor__ActorInfo){
        .base = PROTOBUF_C_MESSAGE_INIT(&actor__actor_info__descriptor),
        .address = arena_strdup(arena, a->name->text),
        .role = arena_strdup(arena, a->def->role),
        .process = arena_strdup(arena, or_empty(o->process)),
        .host = arena_strdup(arena, or_empty(o->host_name)),
        .dispatcher = arena_strdup(arena, or_empty(o->dispatcher)),
        .state = (char *)actor_state_text(a),
        .last_reason = arena_strdup(arena, or_empty(a->exit_reason)),
        .warning = arena_strdup(arena, or_empty(a->warning)),
        .incarnation = a->incarnation,
        .restarts = a->restarts,
        .messages = a->messages,
        .messages_per_minute = rate_per_minute(&a->rate, s->clocks.monotonic_us),
        .mailbox_depth = a->depth,
        .mailbox_max = a->def->mailbox_max ? a->def->mailbox_max : MAILBOX_MAX_DEFAULT,
        .mailbox_wait_us = a->wait_us,
        .handling_us = a->handling_us,
        .started_wall_ms = a->started_wall_ms,
        .epoch = a->epoch,
        .overruns = a->overruns,
        .dead_letters = a->dead_letters,
    };
    return info;
}

void stage_list(const stage_t *s, arena_t *arena, Actor__ActorInfos *ret_infos) {
    ret_infos->actors = ARENA_ARRAY(arena, Actor__ActorInfo *, s->order.len + 1);
    ret_infos->n_actors = 0;
    for (size_t i = 0; i < s->order.len; i++)
        if (s->order.at[i])
            ret_infos->actors[ret_infos->n_actors++] = info_of(s, s->order.at[i], arena);
}

void metrics_set_collector(actor_t *me, metrics_collector_fn *collector) {
    actor_desk(me)->collector = collector;
}

static void collect(actor_t *a, metrics_sink_t *sink) {
    if (!a || !a->desk) return;
    if (metrics_is_of_cluster(sink)) sink->actor = arena_strdup(sink->arena, a->name->text);
    for (size_t i = 0; i < a->desk->counters.len; i++) {
        const counter_t *c = &a->desk->counters.at[i];
        (c->is_gauge ? metrics_add_gauge : metrics_add_counter)(sink, c->metric, NULL, c->value);
    }
    if (a->desk->collector) a->desk->collector(a, sink);
}

void metrics_collect_actor(actor_t *me, const char *address, metrics_sink_t *sink) {
    collect(stage_find(actor_stage(me), address), sink);
}

void metrics_collect_all(actor_t *me, const char *process, metrics_sink_t *sink) {
    const stage_t *s = actor_stage(me);
    sink->process = process;
    for (size_t i = 0; i < s->order.len; i++) collect(s->order.at[i], sink);
}
