#include "runtime/client/recorder.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/hash.h"
#include "runtime/base/text.h"
#include "runtime/client/api_client.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"

// Everything is found by the hash of what makes it one: a node of a thousand pods keeps numbers,
// not texts.

// One Event object on the server. Its name is the name of what it is about and this number.
typedef struct {
    uint64_t nanos;
    int64_t last_ms;
    int32_t count;  // 0: the server has none
    bool is_raised; // the count, and the server does not know yet
} told_t;

// These two are so small that they stand in the map, in place of a pointer.
static_assert(sizeof(void *) >= sizeof(uint64_t), "a number of 64 bits");
typedef union {
    void *value;
    struct {
        uint64_t last_ms : 48, len : 16; // different messages; never 0
    };
} similar_t; // of one source, object, type and reason
typedef union {
    void *value;
    struct {
        uint64_t refilled_ms : 48, tokens : 15, is_set : 1;
    };
} event_budget_t;

void recorder_init(recorder_t *r, const char *component, const char *host, uint64_t tag) {
    *r = (recorder_t){.component = component, .host = host, .tag = tag};
}

static void clear(imap_t *map) {
    size_t at = 0;
    uint64_t key;
    void *value;
    while (imap_next(map, &at, &key, &value)) free(value);
    imap_done(map);
}

static void repeats_done(repeats_t *repeats) {
    for (size_t i = 0; i < repeats->len; i++) {
        free(repeats->at[i].ns);
        free(repeats->at[i].name);
    }
    vec_done(repeats);
}

void recorder_done(recorder_t *r) {
    repeats_done(&r->repeats);
    repeats_done(&r->due);
    clear(&r->events);
    imap_done(&r->similar);
    imap_done(&r->budgets);
    imap_done(&r->asks);
    vec_done(&r->waiting);
    arena_done(&r->arena);
}

// Old enough to be forgotten? Events and their kin are hints: losing one costs a count that starts
// again at 1.
static void forget_old(recorder_t *r, int64_t now_ms) {
    if (imap_len(&r->events) < RECORDER_KEYS_MAX) return;
    size_t at = 0;
    uint64_t key;
    void *value;
    while (imap_next(&r->events, &at, &key, &value)) {
        if (now_ms - ((told_t *)value)->last_ms < RECORDER_WINDOW_MS / 2) continue;
        imap_remove(&r->events, key);
        free(value);
    }
    if (imap_len(&r->events) >= RECORDER_KEYS_MAX) clear(&r->events);
    imap_done(&r->similar);
    imap_done(&r->budgets);
}

static bool has_budget(recorder_t *r, uint64_t source, int64_t now_ms) {
    event_budget_t b = {.value = imap_get(&r->budgets, source)};
    if (!b.is_set)
        b = (event_budget_t){.refilled_ms = (uint64_t)now_ms,
                             .tokens = RECORDER_BURST,
                             .is_set = 1};
    uint64_t refills = ((uint64_t)now_ms - b.refilled_ms) / RECORDER_REFILL_MS,
             tokens = b.tokens + refills;
    b.refilled_ms += refills * RECORDER_REFILL_MS;
    if (tokens > RECORDER_BURST) tokens = RECORDER_BURST;
    b.tokens = tokens ? tokens - 1 : 0;
    imap_put(&r->budgets, source, b.value);
    return tokens > 0;
}

// Is this message, if it is new, one too many of its like?
static bool is_to_be_combined(recorder_t *r, uint64_t like, bool is_new, int64_t now_ms) {
    similar_t s = {.value = imap_get(&r->similar, like)};
    if (now_ms - (int64_t)s.last_ms > RECORDER_WINDOW_MS) s.len = 0;
    bool is_beyond = is_new && s.len == RECORDER_SIMILAR_MAX;
    if (s.len == 0 || (is_new && !is_beyond)) s.len++;
    s.last_ms = (uint64_t)now_ms;
    imap_put(&r->similar, like, s.value);
    return is_beyond;
}

// What was told under this key; made when it is not there yet.
static told_t *told_of(recorder_t *r, uint64_t key) {
    told_t *told = imap_get(&r->events, key);
    if (told) return told;
    told = NEW(told_t);
    imap_put(&r->events, key, told);
    return told;
}

typedef struct {
    const kind_t *kind;
    const Meta__ObjectMeta *meta;
    const char *component, *field, *type, *reason, *message;
} event_t;

static void remember_ask(recorder_t *r, uint64_t id, uint64_t key) {
    if (key) imap_put(&r->asks, id, (void *)(uintptr_t)key);
}

static const char *event_namespace(const event_t *e) {
    return is_empty(e->meta->namespace_) ? "default" : e->meta->namespace_;
}

static const char *event_name(actor_t *me, const event_t *e, const told_t *told) {
    return arena_printf(actor_arena(me), "%s.%llx", or_empty(e->meta->name),
                        (unsigned long long)told->nanos);
}

static void flush(recorder_t *r, actor_t *me) {
    Api__Record record = {.base.descriptor = &api__record__descriptor,
                          .n_events = r->waiting.len,
                          .events = r->waiting.at};
    if (record.n_events) actor_ask(me, API_SERVER, &record.base, API_TIMEOUT_MS, r->tag);
    vec_reset(&r->waiting);
    arena_done(&r->arena);
}

static void set_turn(recorder_t *r, actor_t *me) {
    if (!r->turn_is_set) actor_timer(me, r->tag, RECORDER_HOLD_MS);
    r->turn_is_set = true;
}

static void write_count(recorder_t *r, actor_t *me, const repeat_t *repeat) {
    told_t *told = imap_get(&r->events, repeat->key);
    if (!told || !told->is_raised) return; // forgotten, or made anew
    told->is_raised = false;
    char when[TIME_TEXT_MAX];
    const char *json =
        json_printf(actor_arena(me), "{'count':%d,'lastTimestamp':'%s'}", told->count,
                    rfc3339_of_ms(actor_wall_ms(me) - (actor_now_ms(me) - told->last_ms), when));
    const kind_t *kind = kind_find("", "v1", "Event");
    assert(kind);
    remember_ask(r,
                 api_patch(me, kind, repeat->ns, repeat->name, NULL, API__PATCH__TYPE__MERGE, json,
                           0, r->tag),
                 repeat->key);
}

bool recorder_timer(recorder_t *r, actor_t *me, uint64_t tag) {
    if (tag != r->tag) return false;
    r->turn_is_set = false;
    for (size_t i = 0; i < r->due.len; i++) write_count(r, me, &r->due.at[i]);
    repeats_done(&r->due);
    r->due = r->repeats;
    r->repeats = (repeats_t){0};
    flush(r, me);
    if (r->due.len) set_turn(r, me);
    return true;
}

static void wait_to_be_written(recorder_t *r, actor_t *me, const Core__Event *event) {
    const kind_t *kind = kind_find("", "v1", "Event");
    assert(kind);
    set_turn(r, me);
    Api__Create *create = MSG_NEW(&r->arena, Api__Create, api__create__descriptor);
    create->resource = MSG_NEW(&r->arena, Api__Resource, api__resource__descriptor);
    *create->resource =
        api_resource(kind, arena_strdup(&r->arena, event->metadata->namespace_), NULL, NULL);
    bytes_t packed = msg_pack(&r->arena, &event->base);
    create->object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    create->field_manager = "";
    vec_push(&r->waiting, create);
    if (r->waiting.len == API_RECORD_MAX) flush(r, me);
}

static Core__Event *make(const recorder_t *r, actor_t *me, const event_t *e, const told_t *told,
                         int64_t wall_ms) {
    arena_t *arena = actor_arena(me);
    Core__Event *event = MSG_NEW(arena, Core__Event, core__event__descriptor);
    event->metadata = MSG_NEW(arena, Meta__ObjectMeta, meta__object_meta__descriptor);
    event->metadata->name = event_name(me, e, told);
    event->metadata->namespace_ = event_namespace(e);
    Core__ObjectReference *about =
        MSG_NEW(arena, Core__ObjectReference, core__object_reference__descriptor);
    about->kind = e->kind->name;
    about->apiversion = kind_api_version(arena, e->kind);
    about->namespace_ = e->meta->namespace_;
    about->name = e->meta->name;
    about->uid = e->meta->uid;
    about->resourceversion = e->meta->resourceversion;
    about->fieldpath = e->field;
    event->involvedobject = about;
    event->reason = e->reason;
    event->message = e->message;
    event->type = e->type;
    event->source = MSG_NEW(arena, Core__EventSource, core__event_source__descriptor);
    event->source->component = e->component;
    event->source->host = r->host;
    event->reportingcomponent = e->component;
    event->reportinginstance = r->host;
    event->firsttimestamp = time_new(arena, wall_ms);
    event->lasttimestamp = event->firsttimestamp;
    event->has_count = true;
    event->count = told->count;
    return event;
}

static void count_up(recorder_t *r, actor_t *me, const event_t *e, uint64_t key, told_t *told) {
    told->count++;
    told->last_ms = actor_now_ms(me);
    if (told->is_raised) return;
    told->is_raised = true;
    repeat_t repeat = {key, str_dup(event_namespace(e)), str_dup(event_name(me, e, told))};
    vec_push(&r->repeats, repeat);
    set_turn(r, me);
}

// With its NUL: "ab", "c" is not "a", "bc".
static uint64_t hash_more(uint64_t state, const char *part) {
    return hash_fnv64a_more(state, or_empty(part), strlen(or_empty(part)) + 1);
}

static void record(recorder_t *r, actor_t *me, event_t *e) {
    int64_t now_ms = actor_now_ms(me), wall_ms = actor_wall_ms(me);
    forget_old(r, now_ms);
    const char *const about[] = {e->component, e->kind->name, e->meta->namespace_, e->meta->name,
                                 e->meta->uid};
    uint64_t source = HASH_FNV64_START;
    for (size_t i = 0; i < LENGTH_OF(about); i++) source = hash_more(source, about[i]);
    uint64_t like = hash_more(hash_more(hash_more(source, e->type), e->reason), e->field);
    uint64_t key = hash_more(like, e->message);
    if (is_to_be_combined(r, like, !imap_get(&r->events, key), now_ms)) {
        e->message =
            arena_printf(actor_arena(me), "(combined from similar events): %s", e->message);
        key = like;
    }
    told_t *told = told_of(r, key);
    if (!has_budget(r, source, now_ms)) {
        actor_count(me, "events_discarded_total", 1);
        return;
    }
    if (told->count && now_ms - told->last_ms <= RECORDER_WINDOW_MS) {
        count_up(r, me, e, key, told);
        return;
    }
    // Several nodes may report on one object in the same millisecond.
    uint64_t number = hash_more(source, r->host) % 1000000 + r->sequence++;
    *told = (told_t){(uint64_t)wall_ms * 1000000 + number % 1000000, now_ms, 1, false};
    wait_to_be_written(r, me, make(r, me, e, told, wall_ms));
}

static void record_v(recorder_t *r, actor_t *me, event_t e, const ProtobufCMessage *obj,
                     const char *fmt, va_list args) {
    text_t message = {.arena = actor_arena(me)};
    text_addv(&message, fmt, args);
    e.meta = object_meta_read(obj);
    e.message = text_str(&message);
    record(r, me, &e);
}

void recorder_event(recorder_t *r, actor_t *me, const kind_t *k, const ProtobufCMessage *obj,
                    const char *field, const char *type, const char *reason, const char *fmt, ...) {
    va_list args;
    va_start(args, fmt);
    event_t e = {
        .kind = k, .component = r->component, .field = field, .type = type, .reason = reason};
    record_v(r, me, e, obj, fmt, args);
    va_end(args);
}

void recorder_event_as(recorder_t *r, actor_t *me, const char *component, const kind_t *k,
                       const ProtobufCMessage *obj, const char *field, const char *type,
                       const char *reason, const char *fmt, ...) {
    va_list args;
    va_start(args, fmt);
    event_t e = {.kind = k, .component = component, .field = field, .type = type, .reason = reason};
    record_v(r, me, e, obj, fmt, args);
    va_end(args);
}

bool recorder_handle(recorder_t *r, actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag != r->tag || !body) return false;
    uint64_t key = (uint64_t)(uintptr_t)imap_remove(&r->asks, msg->in_reply_to);
    const ProtobufCMessageDescriptor *type = ((const ProtobufCMessage *)body)->descriptor;
    if (type == &actor__failure__descriptor) {
        // Expired on the server, or never made: the next one is made anew.
        told_t *told = imap_get(&r->events, key);
        if (told) told->count = 0;
        actor_count(me, "events_failed_total", 1);
    } else if (type == &api__recorded__descriptor) {
        actor_count(me, "events_failed_total", ((const Api__Recorded *)body)->refused);
    }
    return true;
}
