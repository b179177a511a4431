// The client whose requests the page's strip shows. Like a client with a list of masters, it stays
// with one API server until a request fails. Each request needs the store's leader and a majority.
#include "cli/troupectl/ui/ui.h"
#include "runtime/client/api_client.h"
#include "runtime/format/json_writer.h"

enum {
    TAG_PROBE = 1, // of the timer and of the ask
    CALM_MS = 500,
    BUSY_MS = 25,
    TIMEOUT_MS = 1000,
};

typedef struct {
    char server[ADDRESS_MAX];
    int64_t asked_us; // 0: no request is under way
    bool is_on, is_fast, writes, has_failed;
} ui_probe_t;

static ui_probe_t *probe_of(actor_t *me) { return module_state(me, MODULE_PROBE); }

typedef struct {
    const char *after;
    char first[ADDRESS_MAX], next[ADDRESS_MAX];
} server_search_t;

static void note_server(void *arg, const char *address, const char *process) {
    server_search_t *s = arg;
    if (!*s->first) snprintf(s->first, sizeof s->first, "%s", address);
    if (!*s->next && strcmp(address, s->after) > 0)
        snprintf(s->next, sizeof s->next, "%s", address);
}

static void take_next_server(actor_t *me) {
    ui_probe_t *p = probe_of(me);
    server_search_t search = {.after = p->server};
    actor_each_known(me, API_SERVER, note_server, &search);
    memcpy(p->server, *search.next ? search.next : search.first, sizeof p->server);
}

const char *ui_probe_server(actor_t *me) {
    ui_probe_t *p = probe_of(me);
    if (!*p->server || !actor_is_known(me, p->server)) take_next_server(me);
    return *p->server ? p->server : API_SERVER;
}

uint64_t ui_probe_ask(actor_t *me, bool writes, uint64_t tag) {
    Api__Resource resource =
        writes ? api_resource(&configmap_kind, UI_PROBE_NAMESPACE, UI_PROBE_NAME, NULL)
               : api_resource(&namespace_kind, NULL, UI_PROBE_NAMESPACE, NULL);
    Api__Get get = API__GET__INIT;
    Api__Patch patch = API__PATCH__INIT;
    get.resource = patch.resource = &resource;
    if (!writes) return actor_ask(me, ui_probe_server(me), &get.base, TIMEOUT_MS, tag);
    const char *json = json_printf(actor_arena(me),
                                   "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'%s'},"
                                   "'data':{'time':'%lld'}}",
                                   UI_PROBE_NAME, (long long)actor_now_us(me));
    patch.type = API__PATCH__TYPE__APPLY;
    patch.patch = (ProtobufCBinaryData){strlen(json), (uint8_t *)json};
    atomic_store(((ui_t *)actor_state(me))->args->has_written, true);
    return actor_ask(me, ui_probe_server(me), &patch.base, TIMEOUT_MS, tag);
}

void ui_probe_set_writes(actor_t *me, bool writes) {
    probe_of(me)->writes = writes;
    page_feed_set(ui_feed(me), "setting", "writes", writes ? "true" : NULL);
}

static void on_timer(actor_t *me, uint64_t id) {
    ui_probe_t *p = probe_of(me);
    if (!p->is_on || p->asked_us) return;
    p->asked_us = actor_now_us(me);
    ui_probe_ask(me, p->writes, module_tag(MODULE_PROBE, TAG_PROBE));
}

// `why` NULL: the request has succeeded.
static void finish(actor_t *me, const message_t *msg, const char *why) {
    ui_probe_t *p = probe_of(me);
    page_feed_note(ui_feed(me), "probe",
                   json_printf(actor_arena(me), "{'ms':%.2f,'server':'%s','error':'%s'}",
                               (double)(actor_now_us(me) - p->asked_us) / 1000, msg->from, why));
    p->asked_us = 0;
    if (why) take_next_server(me);
    if (why) ui_set_busy(me);
    if (!why && p->has_failed) ui_objects_refresh(me); // their server may be the failed one
    p->has_failed = why;
    actor_timer(me, module_tag(MODULE_PROBE, TAG_PROBE), ui_is_busy(me) ? BUSY_MS : CALM_MS);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) { finish(me, msg, NULL); }

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    const char *why = api_failure(actor_arena(me), failure->body).why;
    finish(me, msg, *why ? why : err_text(failure->err));
}

static void settle(actor_t *me) {
    ui_probe_t *p = probe_of(me);
    bool is_watched = ((ui_t *)actor_state(me))->is_watched, is_fast = ui_is_busy(me);
    if (is_watched && (!p->is_on || (is_fast && !p->is_fast)))
        actor_timer(me, module_tag(MODULE_PROBE, TAG_PROBE), 0);
    p->is_on = is_watched;
    p->is_fast = is_fast;
    p->writes &= is_watched;
}

const module_t ui_probe_module = {.state_size = sizeof(ui_probe_t),
                                  .settle = settle,
                                  .on_timer = on_timer,
                                  .replies = {{&api__reply__descriptor, on_reply}},
                                  .on_failure = on_failure};
