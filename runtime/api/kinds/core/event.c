// event - Event.
#include "runtime/api/kinds/core/event.h"

// ---- defaults -----------------------------------------------------------------------------------
static void event_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Core__Event *event = (Core__Event *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, event->involvedobject, Core__ObjectReference,
             core__object_reference__descriptor);
    FILL_MSG(arena, event->source, Core__EventSource, core__event_source__descriptor);
}

// ---- validation ---------------------------------------------------------------------------------
enum { EVENT_WORD_MAX = 128, EVENT_MESSAGE_MAX = 1024 };

static void check_word(field_errors_t *e, const path_t *path, const char *value) {
    if (is_empty(value)) tell_required(e, path, NULL);
    if (strlen(or_empty(value)) > EVENT_WORD_MAX)
        tell_invalid(e, path, "", "can have at most 128 characters");
}

// An event of the old form lies in the namespace of its object. One about an object without a
// namespace lies in "default", of the old form also in none, of the new form also in "kube-system".
static void check_event_namespace(field_errors_t *e, const Core__Event *event, bool is_new) {
    const char *ns = or_empty(object_meta_read(&event->base)->namespace_);
    const char *about = event->involvedobject ? or_empty(event->involvedobject->namespace_) : "";
    bool right = *about   ? is_new || streq(ns, about)
                 : is_new ? streq(ns, "default") || streq(ns, "kube-system")
                          : !*ns || streq(ns, "default");
    if (!right)
        tell_invalid(e, PATH(PATH(ROOT, "involvedObject"), "namespace"), about,
                     "does not match event.namespace");
}

void event_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old, field_errors_t *e) {
    const Core__Event *event = (const Core__Event *)obj;
    bool is_new = microtime_wall_ms(event->eventtime) != 0;
    check_meta(e, obj, old, true, rule_any_name);
    check_event_namespace(e, event, is_new);
    if (is_new) {
        const path_t *controller = PATH(ROOT, "reportingController");
        if (is_empty(event->reportingcomponent)) tell_required(e, controller, NULL);
        check_rule(e, controller, event->reportingcomponent, rule_qualified_name);
        check_word(e, PATH(ROOT, "reportingInstance"), event->reportinginstance);
        check_word(e, PATH(ROOT, "action"), event->action);
        check_word(e, PATH(ROOT, "reason"), event->reason);
        if (strlen(or_empty(event->message)) > EVENT_MESSAGE_MAX)
            tell_invalid(e, PATH(ROOT, "message"), "", "can have at most 1024 characters");
    }
    check_rule(e, PATH(ROOT, "namespace"), object_meta_read(obj)->namespace_, rule_dns_subdomain);
}

// ---- texts --------------------------------------------------------------------------------------
// Cells are asked of either version.
static const Core__Event *stored_event(arena_t *a, const ProtobufCMessage *obj) {
    if (obj->descriptor == &core__event__descriptor) return (const Core__Event *)obj;
    return (const Core__Event *)event_events_kind.to_stored(a, obj);
}

#define EVENT_CELL(name)                                                               \
    static const char *name##_of(arena_t *a, const Core__Event *o, int64_t now_ms);    \
    static const char *name(arena_t *a, const ProtobufCMessage *obj, int64_t now_ms) { \
        return name##_of(a, stored_event(a, obj), now_ms);                             \
    }                                                                                  \
    static const char *name##_of(arena_t *a, const Core__Event *o, int64_t now_ms)

EVENT_CELL(event_first_seen) {
    int64_t first = time_wall_ms(o->firsttimestamp);
    return cell_since(a, first ? first : microtime_wall_ms(o->eventtime), now_ms);
}

EVENT_CELL(event_last_seen) {
    if (o->series) return cell_since(a, microtime_wall_ms(o->series->lastobservedtime), now_ms);
    int64_t last = time_wall_ms(o->lasttimestamp);
    return last ? cell_since(a, last, now_ms) : event_first_seen_of(a, o, now_ms);
}

EVENT_CELL(event_type) { return o->type; }
EVENT_CELL(event_reason) { return o->reason; }

EVENT_CELL(event_object) {
    const Core__ObjectReference *about = o->involvedobject;
    if (!about) return "";
    char *kind = arena_strdup(a, or_empty(about->kind));
    for (char *p = kind; *p; p++)
        if (*p >= 'A' && *p <= 'Z') *p += 'a' - 'A';
    return is_empty(about->name) ? kind : arena_printf(a, "%s/%s", kind, about->name);
}

EVENT_CELL(event_subobject) { return o->involvedobject ? o->involvedobject->fieldpath : NULL; }

EVENT_CELL(event_source) {
    const char *component = o->source ? or_empty(o->source->component) : "";
    const char *host = o->source ? or_empty(o->source->host) : "";
    if (!*component) component = or_empty(o->reportingcomponent);
    if (!*host) host = or_empty(o->reportinginstance);
    return *host ? arena_printf(a, "%s, %s", component, host) : component;
}

EVENT_CELL(event_message) {
    const char *message = or_empty(o->message);
    message += strspn(message, " \t\n\r");
    size_t len = strlen(message);
    while (len && strchr(" \t\n\r", message[len - 1])) len--;
    return arena_strndup(a, message, len);
}

EVENT_CELL(event_count) {
    if (o->series) return cell_number(a, o->series->count);
    return cell_number(a, o->count ? o->count : 1);
}

const column_t event_columns[] = {
    {"Last Seen", "Time since this happened last.", 0, event_last_seen},
    {"Type", "Normal or Warning.", 0, event_type},
    {"Reason", "What happened, in one word.", 0, event_reason},
    {"Object", "The object that this is about.", 0, event_object},
    {"Subobject", "The part of the object that this is about.", 1, event_subobject},
    {"Source", "Who reports it.", 1, event_source},
    {"Message", "What happened, as a sentence.", 0, event_message},
    {"First Seen", "Time since this happened first.", 1, event_first_seen},
    {"Count", "How often it happened.", 1, event_count, COLUMN_COUNT},
    {"Name", "Name must be unique within a namespace.", 1, cell_name},
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t event_kind = {
    .group = "",
    .version = "v1",
    .name = "Event",
    .plural = "events",
    .singular = "event",
    .short_names = "ev",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN | STRATEGY_CREATE_ON_UPDATE | STRATEGY_EXPIRES,
    .type = &core__event__descriptor,
    .list_type = &core__event_list__descriptor,
    .storage_prefix = "events",
    .defaults = event_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .selectable_fields =
        "involvedObject.kind involvedObject.namespace involvedObject.name "
        "involvedObject.uid involvedObject.apiVersion involvedObject.resourceVersion "
        "involvedObject.fieldPath reason reportingComponent "
        "source=source.component|reportingComponent type",
    .columns = event_columns,
    .validate = event_validate,
};
