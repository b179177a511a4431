// event_events - Event of the group events.k8s.io: the same stored objects under newer names.
#include "k8s/events_v1.pb-c.h"
#include "runtime/api/kinds/core/event.h"

typedef Events__Event new_event_t;

// ---- conversion ---------------------------------------------------------------------------------
static Core__EventSeries *series_to_stored(arena_t *arena, const Events__EventSeries *series) {
    if (!series) return NULL;
    Core__EventSeries *ret = MSG_NEW(arena, Core__EventSeries, core__event_series__descriptor);
    SET_NUM(ret, count, series->count);
    ret->lastobservedtime = series->lastobservedtime;
    return ret;
}

static Events__EventSeries *series_from_stored(arena_t *arena, const Core__EventSeries *series) {
    if (!series) return NULL;
    Events__EventSeries *ret =
        MSG_NEW(arena, Events__EventSeries, events__event_series__descriptor);
    SET_NUM(ret, count, series->count);
    ret->lastobservedtime = series->lastobservedtime;
    return ret;
}

static ProtobufCMessage *event_to_stored(arena_t *arena, const ProtobufCMessage *obj) {
    const new_event_t *from = (const new_event_t *)obj;
    Core__Event *to = MSG_NEW(arena, Core__Event, core__event__descriptor);
    to->metadata = from->metadata;
    to->eventtime = from->eventtime;
    to->series = series_to_stored(arena, from->series);
    to->reportingcomponent = from->reportingcontroller;
    to->reportinginstance = from->reportinginstance;
    to->action = from->action;
    to->reason = from->reason;
    to->involvedobject = from->regarding;
    to->related = from->related;
    to->message = from->note;
    to->type = from->type;
    to->source = from->deprecatedsource;
    to->firsttimestamp = from->deprecatedfirsttimestamp;
    to->lasttimestamp = from->deprecatedlasttimestamp;
    if (from->deprecatedcount) SET_NUM(to, count, from->deprecatedcount);
    return &to->base;
}

static ProtobufCMessage *event_from_stored(arena_t *arena, const ProtobufCMessage *obj) {
    const Core__Event *from = (const Core__Event *)obj;
    new_event_t *to = MSG_NEW(arena, Events__Event, events__event__descriptor);
    to->metadata = from->metadata;
    to->eventtime = from->eventtime;
    to->series = series_from_stored(arena, from->series);
    to->reportingcontroller = from->reportingcomponent;
    to->reportinginstance = from->reportinginstance;
    to->action = from->action;
    to->reason = from->reason;
    to->regarding = from->involvedobject;
    to->related = from->related;
    to->note = from->message;
    to->type = from->type;
    to->deprecatedsource = from->source;
    to->deprecatedfirsttimestamp = from->firsttimestamp;
    to->deprecatedlasttimestamp = from->lasttimestamp;
    if (from->count) SET_NUM(to, deprecatedcount, from->count);
    return &to->base;
}

// ---- validation ---------------------------------------------------------------------------------
// What is asked for in this version alone. Errors name the fields of the stored one.
static void check_unset(field_errors_t *e, const char *name, bool is_set, const char *printed) {
    if (is_set) tell_invalid_raw(e, PATH(ROOT, name), printed, "needs to be unset");
}

static void check_new(field_errors_t *e, const Core__Event *event) {
    static const char *const types[] = {"Normal", "Warning", NULL};
    const char *type = or_empty(event->type);
    const Core__EventSource *source = event->source;
    if (!microtime_wall_ms(event->eventtime)) tell_required(e, PATH(ROOT, "eventTime"), NULL);
    if (!is_one_of(type, types))
        tell_invalid(e, PATH(ROOT, "type"), "",
                     arena_printf(e->arena, "has invalid value: %s", type));
    check_unset(e, "firstTimestamp", time_wall_ms(event->firsttimestamp) != 0, "{}");
    check_unset(e, "lastTimestamp", time_wall_ms(event->lasttimestamp) != 0, "{}");
    check_unset(e, "count", event->count != 0, cell_number(e->arena, event->count));
    check_unset(e, "source", source && (!is_empty(source->component) || !is_empty(source->host)),
                "{}");
}

static void check_same_text(field_errors_t *e, const char *name, const char *now, const char *old) {
    if (!streq(or_empty(now), or_empty(old)))
        tell_invalid(e, PATH(ROOT, name), now, TEXT_IMMUTABLE);
}

static void check_same_part(field_errors_t *e, const char *name, const ProtobufCMessage *now,
                            const ProtobufCMessage *old) {
    if (!same_field(now, old, name)) tell_invalid_raw(e, PATH(ROOT, name), "{}", TEXT_IMMUTABLE);
}

// Only the series goes on.
static void check_same(field_errors_t *e, const Core__Event *now, const Core__Event *old) {
    check_same_part(e, "involvedObject", &now->base, &old->base);
    check_same_text(e, "reason", now->reason, old->reason);
    check_same_text(e, "message", now->message, old->message);
    check_same_part(e, "source", &now->base, &old->base);
    check_same_part(e, "firstTimestamp", &now->base, &old->base);
    check_same_part(e, "lastTimestamp", &now->base, &old->base);
    if (now->count != old->count)
        tell_invalid_int(e, PATH(ROOT, "count"), now->count, TEXT_IMMUTABLE);
    check_same_text(e, "type", now->type, old->type);
    if (microtime_wall_ms(now->eventtime) != microtime_wall_ms(old->eventtime))
        tell_invalid_raw(e, PATH(ROOT, "eventTime"), "{}", TEXT_IMMUTABLE);
    check_same_text(e, "action", now->action, old->action);
    check_same_part(e, "related", &now->base, &old->base);
    check_same_text(e, "reportingController", now->reportingcomponent, old->reportingcomponent);
    check_same_text(e, "reportingInstance", now->reportinginstance, old->reportinginstance);
}

static void new_event_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                               field_errors_t *e) {
    const Core__Event *event = (const Core__Event *)obj;
    const path_t *series = PATH(ROOT, "series");
    event_validate(obj, old, e);
    if (old)
        check_same(e, event, (const Core__Event *)old);
    else
        check_new(e, event);
    if (!event->series) return;
    if (event->series->count < 2)
        tell_invalid(e, PATH(series, "count"), "", "should be at least 2");
    if (!microtime_wall_ms(event->series->lastobservedtime))
        tell_required(e, PATH(series, "lastObservedTime"), NULL);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t event_events_kind = {
    .group = "events.k8s.io",
    .version = "v1",
    .name = "Event",
    .plural = "events",
    .singular = "event",
    .short_names = "ev",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN | STRATEGY_CREATE_ON_UPDATE | STRATEGY_EXPIRES,
    .type = &events__event__descriptor,
    .list_type = &events__event_list__descriptor,
    .stored_as = &event_kind,
    .to_stored = event_to_stored,
    .from_stored = event_from_stored,
    .storage_prefix = "events",
    .defaults = meta_defaults,
    .validate = new_event_validate,
    // Names of this version, paths of the stored one.
    .selectable_fields =
        "reason reportingController=reportingComponent type "
        "regarding.kind=involvedObject.kind regarding.namespace=involvedObject.namespace "
        "regarding.name=involvedObject.name regarding.uid=involvedObject.uid "
        "regarding.apiVersion=involvedObject.apiVersion "
        "regarding.resourceVersion=involvedObject.resourceVersion "
        "regarding.fieldPath=involvedObject.fieldPath",
    .columns = event_columns,
};
