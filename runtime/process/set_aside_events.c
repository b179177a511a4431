#include "runtime/process/set_aside_events.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/suspect.h"
#include "runtime/base/hash.h"
#include "troupe/api.pb-c.h"

enum { POLL_MS = 2000 };

// The name is the same in each life of the process, so a restart adds no second event.
static const char *event_name(arena_t *arena, const suspect_t *s, const char *process) {
    char line[SUSPECT_LINE_MAX];
    suspect_print(s, line);
    uint64_t hash = hash_fnv64a_more(hash_fnv64a(line, strlen(line)), process, strlen(process));
    return arena_printf(arena, "set-aside.%016llx", (unsigned long long)hash);
}

static Core__Event *event_of(actor_t *me, const suspect_t *s, const char *process) {
    arena_t *arena = actor_arena(me);
    Core__Event *event = msg_new(arena, &core__event__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &event->base);
    meta->name = event_name(arena, s, process);
    meta->namespace_ = *s->namespace_ ? s->namespace_ : "default";
    event->involvedobject = msg_new(arena, &core__object_reference__descriptor);
    event->involvedobject->kind = s->kind;
    event->involvedobject->namespace_ = s->namespace_;
    event->involvedobject->name = s->name;
    event->involvedobject->uid = s->uid;
    event->source = msg_new(arena, &core__event_source__descriptor);
    event->source->component = event->reportingcomponent = s->by;
    event->type = "Warning";
    event->reason = "SetAside";
    event->message = arena_printf(arena,
                                  "%s in process %s has crashed or hung twice on this object, and "
                                  "leaves it out until it changes; change or delete it",
                                  s->by, process);
    event->firsttimestamp = event->lasttimestamp = time_new(arena, actor_wall_ms(me));
    event->has_count = true;
    event->count = 1;
    return event;
}

static void create(actor_t *me, const Core__Event *event) {
    arena_t *arena = actor_arena(me);
    const bytes_t packed = msg_pack(arena, &event->base);
    Api__Create *request = msg_new(arena, &api__create__descriptor);
    request->resource = msg_new(arena, &api__resource__descriptor);
    request->resource->version = "v1";
    request->resource->plural = "events";
    request->resource->namespace_ = event->metadata->namespace_;
    request->object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    actor_ask(me, "apiserver", &request->base, ASK_TIMEOUT_DEFAULT_MS, SET_ASIDE_EVENTS_TAG);
}

void set_aside_events_on_timer(set_aside_events_t *events, actor_t *me) {
    size_t len = 0;
    const suspect_entry_t *list = suspect_list(&len);
    bool lacks_any = false;
    for (size_t i = 0; i < len; i++) {
        lacks_any |= !events->has_event[i];
        if (events->has_event[i] || !list[i].is_active) continue;
        events->asked = i;
        create(me, event_of(me, &list[i].suspect, events->process));
        return;
    }
    if (lacks_any) actor_timer(me, SET_ASIDE_EVENTS_TAG, POLL_MS);
}

// A namespace that is being deleted forbids the event.
void set_aside_events_on_outcome(set_aside_events_t *events, actor_t *me, err_t err) {
    bool is_final = !err || err == ERR_EXISTS || err == ERR_FORBIDDEN || err == ERR_INVALID ||
                    err == ERR_NOT_FOUND;
    events->has_event[events->asked] = is_final;
    actor_timer(me, SET_ASIDE_EVENTS_TAG, is_final ? 0 : POLL_MS);
}

void set_aside_events_list(const set_aside_events_t *events, arena_t *arena,
                           Actor__Faults *faults) {
    size_t len = 0;
    const suspect_entry_t *list = suspect_list(&len);
    faults->set_aside = ARENA_ARRAY(arena, Actor__SetAside *, len + 1);
    for (size_t i = 0; i < len; i++) {
        const suspect_t *s = &list[i].suspect;
        if (!list[i].is_active) continue;
        Actor__SetAside *one = msg_new(arena, &actor__set_aside__descriptor);
        one->object = arena_printf(arena, "%s %s%s%s", s->kind, s->namespace_,
                                   *s->namespace_ ? "/" : "", s->name);
        one->by = s->by;
        one->process = events->process;
        faults->set_aside[faults->n_set_aside++] = one;
    }
}

void set_aside_events_start(set_aside_events_t *events, actor_t *me, const char *process) {
    size_t len = 0;
    (void)suspect_list(&len);
    *events = (set_aside_events_t){.process = process};
    if (!len) return;
    events->has_event = mem_new(len * sizeof *events->has_event);
    actor_timer(me, SET_ASIDE_EVENTS_TAG, POLL_MS);
}

void set_aside_events_stop(set_aside_events_t *events) { free(events->has_event); }
