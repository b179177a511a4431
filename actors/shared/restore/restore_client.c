#include "actors/shared/restore/restore_client.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/unknown_fields.h"
#include "runtime/client/api_client.h"
#include "runtime/client/kinds_reply.h"

#define MANAGER "troupe"

enum { KIND_PAGES_MAX = 100 };

static err_t want(restore_client_t *c, restore_request_t request, why_t *why) {
    bool is_new = c->wanted_len < (request.is_write ? 1 : RESTORE_WANTED_MAX);
    for (size_t i = 0; i < c->wanted_len; i++) is_new &= !streq(c->wanted[i].key, request.key);
    if (is_new) {
        request.message = msg_dup(c->arena, request.message);
        c->wanted[c->wanted_len++] = request;
    }
    return why_set(why, RESTORE_PENDING, "no answer yet");
}

err_t restore_ask(restore_client_t *c, restore_request_t request, void **ret_reply, why_t *why) {
    if (c->perform) return c->perform(c->arg, &request, ret_reply, why);
    const restore_answer_t *a = map_get(c->answers, request.key);
    if (!a || !a->known_ms ||
        (a->err && request.repeat_ms && c->now_ms >= a->known_ms + request.repeat_ms))
        return want(c, request, why);
    if (a->err) return why_set(why, a->err, "%s", a->why);
    *ret_reply = msg_unpack_view(c->arena, request.reply_type, blob_bytes(a->reply));
    return *ret_reply ? ERR_OK : why_set(why, ERR_MALFORMED, "the answer has another type");
}

bool restore_has_answer(const restore_client_t *c, const char *key) {
    const restore_answer_t *a = map_get(c->answers, key);
    return a && a->known_ms;
}

bool restore_can_prefetch(const restore_client_t *c) {
    return !c->perform && c->wanted_len < RESTORE_WANTED_MAX;
}

// ---- objects ------------------------------------------------------------------------------------
// The controllers' own scheme keeps kinds that are deleted, and their former stored versions.
err_t restore_learn_kinds(restore_client_t *c, why_t *why) {
    CLEANUP(kinds_reply_done) kinds_reply_t told = {0};
    Api__ListKinds list = API__LIST_KINDS__INIT;
    list.custom_only = list.without_schemas = true;
    for (int page = 0; page < KIND_PAGES_MAX; page++) {
        const restore_request_t request = {.key = arena_printf(c->arena, "%s kinds %d",
                                                               or_empty(c->moment), page),
                                           .message = &list.base,
                                           .reply_type = &api__kinds__descriptor,
                                           .patience_ms = RESTORE_PATIENCE_MS};
        void *reply;
        list.known = kinds_reply_state(&told);
        err_t err = restore_ask(c, request, &reply, why);
        if (err) return err;
        if (kinds_reply_add(&told, reply)) continue;
        const scheme_t *scheme = NULL;
        err = kinds_reply_scheme(&told, &scheme_compiled, &scheme, why);
        if (err) return err;
        scheme_unref(&c->scheme);
        c->scheme = scheme;
        return ERR_OK;
    }
    return why_set(why, ERR_UNAVAILABLE, "the kinds of the cluster keep changing");
}

static restore_request_t request_for(const restore_client_t *c, const ProtobufCMessage *message,
                                     const Api__Resource *r, const char *detail) {
    return (restore_request_t){.key = arena_printf(c->arena, "%s %s %s.%s/%s/%s %s",
                                                   or_empty(c->moment), message->descriptor->name,
                                                   r->plural, r->group, r->namespace_, r->name,
                                                   detail),
                               .message = message,
                               .reply_type = &api__reply__descriptor,
                               .patience_ms = RESTORE_PATIENCE_MS};
}

err_t restore_get(restore_client_t *c, const kind_t *kind, const char *ns, const char *name,
                  void **ret_object, why_t *why) {
    Api__Resource resource = api_resource(kind, or_empty(ns), or_empty(name), "");
    const Api__Get get = {.base.descriptor = &api__get__descriptor, .resource = &resource};
    Api__Reply *reply = NULL;
    const err_t err =
        restore_ask(c, request_for(c, &get.base, &resource, ""), (void **)&reply, why);
    if (err) return err;
    if (!reply->object) return why_set(why, ERR_MALFORMED, "the answer has no object");
    return msg_unpack_stored(c->arena, kind->type,
                             (bytes_t){reply->object->raw.data, reply->object->raw.len}, ret_object,
                             why);
}

static err_t add_page(arena_t *arena, const kind_t *kind, const Api__ListReply *page,
                      restore_list_t *list, why_t *why) {
    ProtobufCMessage **all = ARENA_ARRAY(arena, ProtobufCMessage *, list->len + page->n_items + 1);
    for (size_t i = 0; i < list->len; i++) all[i] = list->at[i];
    list->at = all;
    for (size_t i = 0; i < page->n_items; i++) {
        void *object;
        const err_t err =
            msg_unpack_stored(arena, kind->type, (bytes_t){page->items[i].data, page->items[i].len},
                              &object, why);
        if (err) return err;
        all[list->len++] = object;
    }
    return ERR_OK;
}

err_t restore_list(restore_client_t *c, const kind_t *kind, const char *ns, restore_list_t *ret,
                   why_t *why) {
    Api__Resource resource = api_resource(kind, or_empty(ns), "", "");
    Api__List list = API__LIST__INIT;
    list.resource = &resource;
    *ret = (restore_list_t){0};
    do {
        restore_request_t request = request_for(c, &list.base, &resource, list.continue_);
        Api__ListReply *page = NULL;
        request.reply_type = &api__list_reply__descriptor;
        err_t err = restore_ask(c, request, (void **)&page, why);
        if (!err) err = add_page(c->arena, kind, page, ret, why);
        if (err) return err;
        list.continue_ = or_empty(page->continue_);
    } while (*list.continue_);
    return ERR_OK;
}

err_t restore_patch(restore_client_t *c, const kind_t *kind, const char *ns, const char *name,
                    const char *json, why_t *why) {
    Api__Resource resource = api_resource(kind, or_empty(ns), or_empty(name), "");
    Api__Patch patch = API__PATCH__INIT;
    void *reply;
    patch.resource = &resource;
    patch.type = API__PATCH__TYPE__MERGE;
    patch.patch = (ProtobufCBinaryData){.len = strlen(json), .data = (uint8_t *)json};
    patch.field_manager = MANAGER;
    restore_request_t request = request_for(c, &patch.base, &resource, json);
    request.is_write = true;
    return restore_ask(c, request, &reply, why);
}

// ---- nodes --------------------------------------------------------------------------------------
static err_t ask_step(restore_client_t *c, const Steps__Step *step, int64_t patience_ms,
                      Steps__Report **ret, why_t *why) {
    const char *key = arena_printf(c->arena, "step %d %s %s %lld", (int)step->action, step->node,
                                   step->n_volumes ? step->volumes[0]->claim_uid : "",
                                   step->part ? (long long)step->part->first : 0);
    return restore_ask(c,
                       (restore_request_t){.key = key,
                                           .message = &step->base,
                                           .reply_type = &steps__report__descriptor,
                                           .patience_ms = patience_ms},
                       (void **)ret, why);
}

err_t restore_ask_node(restore_client_t *c, const Steps__Step *step, int64_t patience_ms,
                       const Steps__Report **ret, why_t *why) {
    Steps__Report *report = NULL;
    const err_t err = ask_step(c, step, patience_ms, &report, why);
    if (err) return err;
    assert(report);
    if (!report->result) report->result = msg_new(c->arena, &operations__step_result__descriptor);
    *ret = report;
    return ERR_OK;
}

const Core__Node *restore_node_of(const Core__PersistentVolume *volume, restore_list_t nodes) {
    return local_volume_node(volume, (const ProtobufCMessage *const *)nodes.at, nodes.len);
}
