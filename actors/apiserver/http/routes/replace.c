// replace - lets a machine take the place of a lost one (replacing.h). The right to POST to the
// path of its role and name was checked before.
//
//     check     MACHINE
//     key       MACHINE ─► ACTOR, which must not be found ─► WRITE, once or twice ─► all Machines
//     volumes   RESTORE
#include "actors/apiserver/http/routes/join.h"
#include "actors/apiserver/http/routes/replacing.h"
#include "actors/apiserver/http/tables.h"

enum { HTTP_OK = 200, BAD_REQUEST = 400, NOT_FOUND = 404, CONFLICT = 409 };

typedef struct {
    replacing_request_t request;
    enum { ASKED_MACHINE, ASKED_ACTOR, ASKED_WRITE, ASKED_LAST_WRITE, ASKED_RESTORE } asked;
    Machines__Machine *stored; // NULL: the cluster has none of this name
    int64_t revision;
} replace_state_t;

static const char *name_of(const replace_state_t *s) { return s->request.wanted->metadata->name; }

static void refuse(gateway_request_t *r, int code, const char *why) {
    gateway_send_status(r, status_new(&r->arena, code, code == CONFLICT ? "Conflict" : "BadRequest",
                                      why));
}

static void ask_for_restore(actor_t *me, gateway_request_t *r) {
    replace_state_t *s = r->state;
    const char *master = strchr(actor_address(me), '/');
    s->asked = ASKED_RESTORE;
    if (*s->request.restore)
        r->ask = api_get(me, &restore_kind, NULL, s->request.restore, r->id);
    else
        r->ask =
            api_create(me, &restore_kind,
                       &replacing_restore(&r->arena, &s->request, master ? master + 1 : NULL)->base,
                       r->id);
}

static void start(actor_t *me, gateway_request_t *r) {
    replace_state_t *s = r->state;
    if (!streq(r->http->method, "POST"))
        return gateway_send_status(r, translate_not_allowed(&r->arena));
    const char *why = replacing_read(&r->arena, r->route.name, r->http->body, &s->request);
    if (why) return refuse(r, BAD_REQUEST, why);
    if (s->request.step == REPLACING_VOLUMES) return ask_for_restore(me, r);
    r->ask = api_get(me, &machine_kind, NULL, name_of(s), r->id);
}

// Each machine that is linked to this master has the actor `machines`.
static void check_machine(actor_t *me, gateway_request_t *r) {
    replace_state_t *s = r->state;
    const char *why = s->stored ? replacing_refusal(&r->arena, s->stored, s->request.wanted) : NULL;
    if (why) return refuse(r, CONFLICT, why);
    if (s->request.step == REPLACING_CHECK)
        return http_answer(r->http, HTTP_OK, "application/json", NULL, &TEXT_HEAP);
    s->asked = ASKED_ACTOR;
    r->ask =
        api_get(me, &actor_kind, NULL, arena_printf(&r->arena, "machines/%s", name_of(s)), r->id);
}

static void write_machine(actor_t *me, gateway_request_t *r) {
    replace_state_t *s = r->state;
    bool is_last = true;
    if (s->stored)
        r->ask = api_patch(me, &machine_kind, NULL, name_of(s), NULL, API__PATCH__TYPE__MERGE,
                           replacing_patch(&r->arena, s->stored, s->request.wanted,
                                           actor_wall_ms(me), &is_last),
                           s->revision, r->id);
    else
        r->ask = api_create(me, &machine_kind, &s->request.wanted->base, r->id);
    s->asked = is_last ? ASKED_LAST_WRITE : ASKED_WRITE;
}

static void answer_with_restore(gateway_request_t *r, const Operations__Restore *restore) {
    text_t body = TEXT_HEAP;
    if (!streq(or_empty(restore->spec->volumesof), name_of(r->state)))
        return refuse(r, BAD_REQUEST, "that Restore is not for this machine");
    replacing_print_restore(&body, restore);
    http_answer(r->http, HTTP_OK, "application/json", NULL, &body);
}

static void on_object(actor_t *me, gateway_request_t *r, uint64_t tag, const void *reply) {
    replace_state_t *s = r->state;
    void *object;
    if (s->asked == ASKED_ACTOR)
        return refuse(r, CONFLICT,
                      arena_printf(&r->arena,
                                   "%s is connected to the cluster. Switch that machine off, or "
                                   "type this line there",
                                   name_of(s)));
    const kind_t *kind = s->asked == ASKED_RESTORE ? &restore_kind : &machine_kind;
    const err_t err = api_reply_object(&r->arena, reply, kind, &object);
    if (err) return gateway_send_status(r, status_from_err(&r->arena, err, "unreadable object"));
    if (s->asked == ASKED_RESTORE) return answer_with_restore(r, object);
    s->stored = object;
    s->revision = strtoll(or_empty(s->stored->metadata->resourceversion), NULL, 10);
    if (s->asked == ASKED_MACHINE) return check_machine(me, r);
    if (s->asked == ASKED_WRITE) return write_machine(me, r);
    r->ask = api_list(me, &machine_kind, NULL, NULL, NULL, 0, NULL, r->id);
}

static void on_failure(actor_t *me, gateway_request_t *r, uint64_t tag,
                       const Meta__Status *failure) {
    const replace_state_t *s = r->state;
    if (failure->code == NOT_FOUND && s->asked == ASKED_MACHINE) return check_machine(me, r);
    if (failure->code == NOT_FOUND && s->asked == ASKED_ACTOR) return write_machine(me, r);
    gateway_send_status(r, failure);
}

static void on_machines(actor_t *me, gateway_request_t *r, uint64_t tag, const void *list) {
    join_send_answer(me, r, list, ((const replace_state_t *)r->state)->stored);
}

static bool matches(const gateway_request_t *r) { return r->route.kind == ROUTE_REPLACE; }

const gateway_handler_t replace_route = {
    .matches = matches,
    .reads_body = true,
    .state_size = sizeof(replace_state_t),
    .start = start,
    .replies = {{&api__list_reply__descriptor, on_machines}, {&api__reply__descriptor, on_object}},
    .on_end = on_failure,
};
