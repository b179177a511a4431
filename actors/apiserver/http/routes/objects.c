// objects - serves the paths of resources. The stages have translated the request to a message; the
// sort of its answer selects the handler. This file also has the handler for one object.
#include "actors/apiserver/http/tables.h"
#include "runtime/net/upgrade.h"

// ---- one object ---------------------------------------------------------------------------------
static void ask(actor_t *me, gateway_request_t *r) { gateway_ask(me, r, r->translated.message); }

static void send_done(gateway_request_t *r) {
    Meta__Status *status = status_new(&r->arena, 201, "", "");
    status->status = "Success";
    gateway_send_status(r, status);
}

typedef struct {
    Api__Object object;
    int code;
    err_t err;
    pieces_t out;
} object_answer_t;

static void encode_object(gateway_request_t *r, void *arg) {
    object_answer_t *answer = arg;
    arena_t scratch CLEANUP(arena_done) = {0};
    answer->err = answer_object(&scratch, &r->form, &answer->object, &answer->out);
}

static void send_object(actor_t *me, gateway_request_t *r, void *arg) {
    object_answer_t *answer = arg;
    blob_unref(&r->reply);
    gateway_send_made(r, answer->code, answer->err, &answer->out, false);
}

// The watch event of a write comes right behind its reply. So the answer waits for the end of the
// round, and finds the object encoded if this gateway has a watcher for it.
static void send_written(actor_t *me, gateway_request_t *r, const Api__Object *object, int code) {
    static const gateway_step_t step = {encode_object, send_object};
    const gateway_state_t *g = actor_state(me);
    object_answer_t *answer = ARENA_NEW(&r->arena, object_answer_t);
    *answer = (object_answer_t){.object = API__OBJECT__INIT, .code = code};
    answer->object.api_version = arena_strdup(&r->arena, or_empty(object->api_version));
    answer->object.kind = arena_strdup(&r->arena, or_empty(object->kind));
    answer->object.raw = object->raw;
    // The bytes are a part of the reply, unless that came from another process.
    if ((uintptr_t)object->raw.data - (uintptr_t)blob_bytes(g->received).at < g->received->len)
        r->reply = blob_ref(g->received);
    else
        answer->object.raw.data = arena_dup(&r->arena, object->raw.data, object->raw.len);
    r->form.watched = &g->written;
    gateway_add_step(me, r, &step, answer);
}

static void on_reply(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    const Api__Reply *reply = body;
    gateway_take_warnings(r, reply->warnings, reply->n_warnings);
    bool returns_object = kind_stored(r->translated.kind)->strategy & STRATEGY_RETURNS_DELETED;
    if (r->translated.answer == ANSWER_DELETED && reply->outcome == API__OUTCOME__DELETED &&
        !returns_object) {
        gateway_send_status(r, answer_deleted(actor_arena(me), &r->form, r->translated.kind,
                                              reply->object));
        return;
    }
    if (r->translated.answer == ANSWER_DONE) {
        send_done(r);
        return;
    }
    if (r->audit) audit_set_reply(actor_arena(me), r->audit, r->form.scheme, reply->object);
    bool is_made =
        r->translated.answer == ANSWER_CREATED || reply->outcome == API__OUTCOME__CREATED;
    bool is_pending = r->translated.may_be_pending && reply->outcome == API__OUTCOME__DELETING;
    int code = is_made ? 201 : is_pending ? 202 : 200;
    if (r->form.media.type == MEDIA_YAML) r->form.written = NULL; // it is slow, and never cached
    if (reply->object && !r->form.written) {
        send_written(me, r, reply->object, code);
        return;
    }
    pieces_t out = {0};
    err_t err = answer_object(actor_arena(me), &r->form, reply->object, &out);
    gateway_send_made(r, code, err, &out, false);
}

static const gateway_handler_t object_handler = {.start = ask,
                                                 .replies = {{&api__reply__descriptor, on_reply}}};

// ---- the route ----------------------------------------------------------------------------------
static const gateway_handler_t *const handlers[] = {
    [ANSWER_OBJECT] = &object_handler,   [ANSWER_CREATED] = &object_handler,
    [ANSWER_DONE] = &object_handler,     [ANSWER_DELETED] = &object_handler,
    [ANSWER_LIST] = &list_handler,       [ANSWER_SWEPT] = &delete_collection_handler,
    [ANSWER_WATCH] = &watch_handler,     [ANSWER_LOG] = &log_handler,
    [ANSWER_REMOTE] = &remote_handler,   [ANSWER_FORWARD] = &forward_handler,
    [ANSWER_PROXY] = &pod_proxy_handler,
};

// What the rows of a Table hold besides their cells. False: refused.
static bool read_include(gateway_request_t *r) {
    const char *text = or_empty(http_query(r->http, "includeObject"));
    r->form.include = streq(text, "None")     ? INCLUDE_NONE
                      : streq(text, "Object") ? INCLUDE_OBJECT
                                              : INCLUDE_METADATA;
    if (r->form.media.shape != SHAPE_TABLE || r->form.include != INCLUDE_METADATA || !*text ||
        streq(text, "Metadata"))
        return true;
    const char *why = arena_printf(&r->arena,
                                   "Unable to convert to Table as requested: includeObject: "
                                   "Invalid value: \"%s\": must be 'Metadata', 'Object', 'None', "
                                   "or empty",
                                   text);
    gateway_send_status(r, status_bad_request(&r->arena, why));
    return false;
}

static void start(actor_t *me, gateway_request_t *r) {
    if (r->audit && r->is_allowed) audit_set_body(r->audit, r->http, &r->translated);
    translate_set_user(&r->arena, r->user, &r->translated);
    if (!read_include(r)) return;
    answer_kind_t answer = r->translated.answer;
    bool is_websocket_log = answer == ANSWER_LOG && upgrade_of(r->http) == UPGRADE_WEBSOCKET;
    gateway_set_handler(r, is_websocket_log ? &remote_handler : handlers[answer]);
    r->handler->start(me, r);
}

static bool matches(const gateway_request_t *r) { return r->route.kind == ROUTE_OBJECTS; }

const gateway_handler_t objects_route = {.matches = matches, .start = start};
