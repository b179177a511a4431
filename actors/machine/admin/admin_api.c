#include "actors/machine/admin/admin_api.h"
#include "actors/machine/record/data_choice.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/vars.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/unknown_fields.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include "runtime/client/api_client.h"

#define MANAGER "troupe"
enum { CONNECT_MS = 1000, CALL_MS = 10 * 1000 };

err_t admin_vars_complete(arena_t *arena, topology_vars_t *vars, why_t *why) {
    last_start_t last;
    data_choice_follow(arena, vars);
    err_t err = last_start_load(arena, vars_data(arena, vars), &last, NULL);
    if (!err && !vars->node) vars->node = last.vars.node;
    if (!err) last_start_keep_node_ip(&last, vars);
    if (!err && !vars->run) vars->run = last.vars.run;
    if (!err && !vars->config) vars->config = last.vars.config;
    return vars_complete(arena, vars, why);
}

err_t admin_connect(const topology_vars_t *vars, int64_t wait_ms, client_t **ret, why_t *why) {
    if (!getenv("TROUPE_LOG")) log_set_level(LOG_LEVEL_ERROR); // the answer, not the links' log
    CLEANUP(free_charp) char *socket = str_printf("%s/troupe.sock", vars->run);
    client_options_t options = {.socket = socket, .timeout_ms = CONNECT_MS, .is_only_local = true};
    int64_t until_ms = clock_monotonic_ms() + wait_ms;
    err_t err;
    do err = client_new(&options, ret, why);
    while (err && clock_monotonic_ms() < until_ms);
    if (!err) client_set_timeout(*ret, CALL_MS);
    return err;
}

err_t admin_ask(client_t *client, arena_t *arena, const ProtobufCMessage *request,
                const ProtobufCMessageDescriptor *type, void **ret, why_t *why) {
    failure_t failure;
    err_t err = client_call(client, arena, "apiserver", request, type, ret, &failure);
    return err ? why_set(why, err, "%s", failure.message) : ERR_OK;
}

static err_t patch_object(client_t *client, arena_t *arena, Api__Resource resource,
                          Api__Patch__Type type, bytes_t json, why_t *why) {
    Api__Patch patch = API__PATCH__INIT;
    patch.resource = &resource;
    patch.type = type;
    patch.patch = (ProtobufCBinaryData){json.len, (uint8_t *)json.at};
    patch.field_manager = MANAGER;
    void *reply;
    return admin_ask(client, arena, &patch.base, &api__reply__descriptor, &reply, why);
}

static err_t apply_one(client_t *client, arena_t *arena, const manifest_t *m, why_t *why) {
    const Meta__ObjectMeta *meta = object_meta_read(m->obj);
    err_t err = patch_object(client, arena, api_resource(m->kind, meta->namespace_, meta->name, ""),
                             API__PATCH__TYPE__APPLY, m->json, why);
    return err ? why_wrap(why, err, "%s %s", m->kind->name, meta->name) : ERR_OK;
}

err_t admin_patch(client_t *client, arena_t *arena, const kind_t *k, const char *name,
                  const char *json, why_t *why) {
    return admin_patch_in(client, arena, k, "", name, json, why);
}

err_t admin_patch_in(client_t *client, arena_t *arena, const kind_t *k, const char *ns,
                     const char *name, const char *json, why_t *why) {
    return patch_object(client, arena, api_resource(k, ns, name, ""), API__PATCH__TYPE__MERGE,
                        (bytes_t){(const uint8_t *)json, strlen(json)}, why);
}

err_t admin_apply(client_t *client, arena_t *arena, const char *yaml, why_t *why) {
    manifests_t all;
    err_t err =
        manifests_read(arena, &scheme_compiled, "troupe", yaml, strlen(yaml), true, &all, why);
    for (size_t i = 0; !err && i < all.len; i++) err = apply_one(client, arena, &all.at[i], why);
    return err;
}

err_t admin_get(client_t *client, arena_t *arena, const kind_t *k, const char *ns, const char *name,
                void **ret_object, why_t *why) {
    Api__Resource resource = api_resource(k, ns, name, "");
    Api__Get request = {.base.descriptor = &api__get__descriptor, .resource = &resource};
    Api__Reply *reply = NULL;
    err_t err =
        admin_ask(client, arena, &request.base, &api__reply__descriptor, (void **)&reply, why);
    if (err) return err;
    const bytes_t packed = {reply->object->raw.data, reply->object->raw.len};
    return msg_unpack(arena, k->type, packed, ret_object, why);
}

err_t admin_list(client_t *client, arena_t *arena, const kind_t *k, const char *ns,
                 const char *field_selector, admin_list_t *ret, why_t *why) {
    Api__Resource resource = api_resource(k, ns, "", "");
    Api__List ask = API__LIST__INIT;
    ask.resource = &resource;
    ask.field_selector = field_selector;
    *ret = (admin_list_t){0};
    err_t err = ERR_OK;
    do {
        void *reply;
        err = admin_ask(client, arena, &ask.base, &api__list_reply__descriptor, &reply, why);
        if (err) return err;
        const Api__ListReply *page = reply;
        ProtobufCMessage **all =
            ARENA_ARRAY(arena, ProtobufCMessage *, ret->len + page->n_items + 1);
        if (ret->len) memcpy(all, ret->at, ret->len * sizeof *all);
        ret->at = all;
        for (size_t i = 0; !err && i < page->n_items; i++) {
            void *obj;
            const bytes_t packed = {page->items[i].data, page->items[i].len};
            err = msg_unpack_stored(arena, k->type, packed, &obj, why);
            if (!err) all[ret->len++] = obj;
        }
        ask.continue_ = or_empty(page->continue_);
    } while (!err && *ask.continue_);
    return err;
}

err_t admin_delete(client_t *client, arena_t *arena, const kind_t *k, const char *ns,
                   const char *name, why_t *why) {
    Api__Resource resource = api_resource(k, ns, name, "");
    Api__Delete ask = API__DELETE__INIT;
    ask.resource = &resource;
    void *reply;
    return admin_ask(client, arena, &ask.base, &api__reply__descriptor, &reply, why);
}
