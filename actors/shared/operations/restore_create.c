// restore_create - creates the objects of a Restore's plan, and gives them their owners. Pure.
#include "actors/shared/helm/helm_inputs.h"
#include "actors/shared/operations/restore_phases.h"
#include "actors/shared/restore/deleted_copies.h"
#include "actors/shared/restore/namespace_owner.h"
#include "actors/shared/restore/undelete_claim.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "k8s/apiextensions_v1.pb-c.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/message/unknown_fields.h"
#include "runtime/client/api_client.h"
#include "runtime/format/json_writer.h"

enum { POLL_MS = 100, KIND_MS = 30 * 1000, WEBHOOK_POLL_MS = 1000, WEBHOOK_MS = 120 * 1000 };

#define OTHER_NAMESPACE ERR_EXPIRED // the answer to a creation with another `namespace_uid`
#define CHARTS_STEP     STEP_KEY(STEP_ID_CHECK_CHARTS)
#define NEEDS_STEP      STEP_KEY(STEP_ID_CREATE_NEEDS)

// ---- sources ------------------------------------------------------------------------------------
err_t restore_read_part(const operation_plan_t *p, const Steps__PartContent **ret, why_t *why) {
    Steps__PartContent *all = msg_new(p->arena, &steps__part_content__descriptor);
    for (bool has_more = true; has_more;) {
        Steps__Step *step = restore_master_step(p, STEPS__STEP__ACTION__READ_PART);
        const Steps__Report *report;
        step->operation = ""; // so that the kubelet does not keep the Secrets
        step->part->first = (int64_t)all->n_objects;
        const err_t err =
            restore_ask_node(p->view->client, step, RESTORE_PATIENCE_MS, &report, why);
        if (err) return err;
        const Steps__PartContent *page = report->part;
        if (!page) return why_set(why, ERR_MALFORMED, "node %s has sent no objects", step->node);
        Steps__PartObject **objects =
            ARENA_ARRAY(p->arena, Steps__PartObject *, all->n_objects + page->n_objects + 1);
        for (size_t i = 0; i < all->n_objects; i++) objects[i] = all->objects[i];
        for (size_t i = 0; i < page->n_objects; i++) objects[all->n_objects++] = page->objects[i];
        all->objects = objects;
        all->made_ms = page->made_ms;
        has_more = page->has_more && page->n_objects;
    }
    *ret = all;
    return ERR_OK;
}

err_t restore_read_source(const operation_plan_t *p, const char *source, restore_object_t *ret,
                          why_t *why) {
    const Steps__PartContent *part = NULL;
    if (restore_spec(p)->deleted)
        return deleted_copies_read(p->view->client, or_empty(source), ret, why);
    const err_t err = restore_read_part(p, &part, why);
    if (err) return err;
    *ret = restore_batch_read_part(p->arena, p->view->client->scheme, part, or_empty(source));
    return ret->message
               ? ERR_OK
               : why_set(why, ERR_NOT_FOUND, "the cluster lacks the kind of %s", or_empty(source));
}

static err_t read_prepared(const operation_plan_t *p, const Operations__RestoreObject *planned,
                           restore_object_t *ret, why_t *why) {
    const err_t err = restore_read_source(p, planned->source, ret, why);
    if (err) return err;
    (void)restore_batch_prepare(p->arena, restore_spec(p), ret);
    const Operations__RestorePart *only = restore_spec(p)->only;
    if (planned->unbound && ret->kind == &persistentvolumeclaim_kind) {
        restore_object_unbind(p->arena, ret->message, NULL);
        if (only && !streq(object_meta_read(ret->message)->namespace_, only->namespace_))
            restore_copy_detach_claim(p->arena, (Core__PersistentVolumeClaim *)ret->message);
    }
    if (planned->held)
        object_set_annotation(p->arena, ret->message, HELM_UNAPPROVED_KEY, HELM_WHOLE_OBJECT);
    return ERR_OK;
}

static const kind_t *planned_kind(const operation_plan_t *p,
                                  const Operations__RestoreObject *planned) {
    const char *source = or_empty(planned->source);
    return restore_object_kind(p->arena, p->view->client->scheme,
                               restore_spec(p)->deleted ? deleted_copies_place(source) : source);
}

// ---- namespaces ---------------------------------------------------------------------------------
const char *restore_namespace_uid(const operation_plan_t *p, const char *name) {
    const Operations__RestoreNamespace *ns =
        REPEATED_NAMED(p->status->plan, namespaces, or_empty(name));
    return or_empty(ns ? ns->uid : NULL);
}

err_t restore_check_namespace(const operation_plan_t *p, const char *moment, const char *name,
                              why_t *why) {
    const char *uid = restore_namespace_uid(p, name);
    void *found;
    if (!*uid) return ERR_OK;
    const err_t err =
        restore_get(restore_client_at(p, moment), &namespace_kind, "", name, &found, why);
    if (err || streq(object_meta_read(found)->uid, uid)) return err;
    return why_set(why, ERR_CONFLICT,
                   "the namespace %s was created meanwhile, and may have another owner", name);
}

// ---- one object ---------------------------------------------------------------------------------
// The schema of the present version would prune the fields of an earlier one.
static err_t find_conversion(restore_client_t *c, const restore_object_t *o, bool *ret_is_needed,
                             why_t *why) {
    void *found;
    *ret_is_needed = false;
    if (!kind_is_custom(o->kind) || !o->version || streq(o->version, o->kind->version))
        return ERR_OK;
    const err_t err = restore_get(c, &customresourcedefinition_kind, "",
                                  kind_qualified_plural(c->arena, o->kind), &found, why);
    if (err) return err;
    const Apiextensions__CustomResourceConversion *conversion =
        ((const Apiextensions__CustomResourceDefinition *)found)->spec->conversion;
    *ret_is_needed = conversion && streq(or_empty(conversion->strategy), "Webhook");
    return ERR_OK;
}

static restore_request_t write_request(const char *key, const ProtobufCMessage *message) {
    return (restore_request_t){.key = key,
                               .message = message,
                               .reply_type = &api__reply__descriptor,
                               .is_write = true,
                               .patience_ms = RESTORE_PATIENCE_MS};
}

static ProtobufCBinaryData pack(arena_t *arena, const restore_object_t *o) {
    const bytes_t packed = msg_pack(arena, o->message);
    return (ProtobufCBinaryData){.len = packed.len, .data = (uint8_t *)packed.at};
}

// A quota or a port may refuse a repeated creation before the name does, so the object is looked
// for after each failure.
static err_t create_again_after(const operation_plan_t *p, const char *key,
                                const restore_object_t *o, int64_t repeat_ms,
                                const ProtobufCMessage **ret, why_t *why) {
    restore_client_t *c = restore_client_at(p, key);
    const Meta__ObjectMeta *meta = object_meta_read(o->message);
    Api__Resource resource = api_resource(o->kind, or_empty(meta->namespace_), "", "");
    Api__Create create = API__CREATE__INIT;
    restore_request_t request = write_request(key, &create.base);
    Api__Reply *reply = NULL;
    bool needs_conversion;
    err_t err = find_conversion(c, o, &needs_conversion, why);
    if (err) return err;
    if (needs_conversion) resource.version = o->version;
    create.resource = &resource;
    create.object = pack(p->arena, o);
    create.field_manager = OPERATION_RESTORER;
    create.namespace_uid = restore_namespace_uid(p, meta->namespace_);
    request.repeat_ms = repeat_ms;
    err = restore_ask(c, request, (void **)&reply, why);
    if (!err && reply->object)
        return msg_unpack_stored(p->arena, o->kind->type,
                                 (bytes_t){reply->object->raw.data, reply->object->raw.len},
                                 (void **)ret, why);
    if (err == RESTORE_PENDING || err == OTHER_NAMESPACE) return err;
    const err_t found = restore_get(c, o->kind, meta->namespace_, meta->name, (void **)ret, NULL);
    if (!found || found == RESTORE_PENDING) return found ? found : ERR_EXISTS;
    if (!err || err == ERR_EXISTS)
        return why_set(why, ERR_CONFLICT, "it has come and gone meanwhile");
    if (!needs_conversion) return err;
    return why_wrap(why, err, "it needs the version %s of its kind to be served", o->version);
}

err_t restore_create(const operation_plan_t *p, const char *key, const restore_object_t *o,
                     const ProtobufCMessage **ret, why_t *why) {
    return create_again_after(p, key, o, 0, ret, why);
}

static err_t replace_account(const operation_plan_t *p, const char *key, const restore_object_t *o,
                             const ProtobufCMessage *live, why_t *why) {
    Meta__ObjectMeta *meta = object_meta(p->arena, o->message);
    Api__Resource resource = api_resource(o->kind, meta->namespace_, meta->name, "");
    Api__Update update = API__UPDATE__INIT;
    void *reply;
    const err_t err = restore_check_namespace(p, key, meta->namespace_, why);
    if (err) return err;
    meta->uid = object_meta_read(live)->uid;
    update.resource = &resource;
    update.object = pack(p->arena, o);
    return restore_ask(p->view->client,
                       write_request(PLAN_TEXT(p, "%s: replace", key), &update.base), &reply, why);
}

static err_t take_namespace(const operation_plan_t *p, const restore_object_t *o,
                            const ProtobufCMessage *live, why_t *why) {
    if (!namespace_owner_is_same(o->message, live))
        return why_set(why, ERR_CONFLICT, "it was created meanwhile, and may have another owner");
    for (size_t i = 0; i < p->status->plan->n_namespaces; i++) {
        Operations__RestoreNamespace *ns = p->status->plan->namespaces[i];
        if (streq(or_empty(ns->name), object_meta_read(live)->name))
            ns->uid = object_meta_read(live)->uid;
    }
    return ERR_OK;
}

static void note_freed(const operation_plan_t *p, const restore_object_t *o,
                       restore_freed_t freed) {
    const char *name = restore_object_name(p->arena, o);
    if (freed.cluster_ips) restore_note(p, "%s: has a new cluster IP; its own is not free", name);
    if (freed.node_ports) restore_note(p, "%s: has a new node port; its own is not free", name);
}

// Clients outside know the node ports, so these go last. The ranges may have changed, too.
static err_t create_with_free_addresses(const operation_plan_t *p, const char *key,
                                        const restore_object_t *o, err_t err,
                                        const ProtobufCMessage **ret, why_t *why) {
    Core__Service *service = (Core__Service *)o->message;
    restore_list_t others;
    const err_t unlisted = restore_list(restore_client_at(p, key), o->kind, "", &others, why);
    if (unlisted) return unlisted;
    restore_freed_t freed = restore_object_free_taken(service, others.at, others.len);
    if (freed.cluster_ips || freed.node_ports)
        err = restore_create(p, PLAN_TEXT(p, "%s: not taken", key), o, ret, why);
    if (err == ERR_INVALID && restore_object_free_cluster_ips(service)) {
        freed.cluster_ips = true;
        err = restore_create(p, PLAN_TEXT(p, "%s: new addresses", key), o, ret, why);
    }
    if (err == ERR_INVALID && restore_object_free_node_ports(service)) {
        freed.node_ports = true;
        err = restore_create(p, PLAN_TEXT(p, "%s: new ports", key), o, ret, why);
    }
    if (!err) note_freed(p, o, freed);
    return err;
}

// ERR_EXISTS: another object has its name, and stays.
static err_t create_object(const operation_plan_t *p, const char *key, const restore_object_t *o,
                           int64_t repeat_ms, why_t *why) {
    const ProtobufCMessage *live = NULL;
    err_t err = create_again_after(p, key, o, repeat_ms, &live, why);
    if (err && err != ERR_EXISTS && err != RESTORE_PENDING && o->kind == &service_kind)
        err = create_with_free_addresses(p, key, o, err, &live, why);
    if (err && err != ERR_EXISTS) return err;
    if (o->kind == &namespace_kind) return take_namespace(p, o, live, why);
    if (err && o->kind == &serviceaccount_kind && streq(object_meta_read(live)->name, "default"))
        return replace_account(p, key, o, live, why);
    return !err || restore_object_has_content(p->arena, o, live) ? ERR_OK : ERR_EXISTS;
}

// ---- turns --------------------------------------------------------------------------------------
// An operator often checks its objects by a webhook in the same namespace.
static bool is_of_own_webhook(const operation_plan_t *p, const why_t *why) {
    const Operations__RestorePlan *plan = p->status->plan;
    bool has_workloads = false;
    for (size_t i = 0; i < plan->n_objects; i++)
        has_workloads |= plan->objects[i]->turn >= RESTORE_TURN_WORKLOADS;
    for (size_t i = 0; has_workloads && strstr(why->text, "https://") && i < plan->n_namespaces;
         i++)
        if (strstr(why->text, PLAN_TEXT(p, ".%s.svc", or_empty(plan->namespaces[i]->name))))
            return true;
    return false;
}

static const char *key_of(const operation_plan_t *p, size_t index) {
    return PLAN_TEXT(p, "create %zu in turn %d", index, p->status->plan->objects[index]->turn);
}

// A request is sent only while the status is stored, so that has the outcomes of all objects before
// the last one with an answer. A new leader has no answers, and begins with the first.
static size_t find_last_answered(const operation_plan_t *p, restore_turn_t turn) {
    size_t i = p->status->plan->n_objects;
    while (i && !(p->status->plan->objects[--i]->turn == turn &&
                  restore_has_answer(p->view->client, key_of(p, i)))) {}
    return i;
}

// Returns RESTORE_PENDING while the object waits, and another error if it is refused.
static err_t take_turn(operation_plan_t *p, size_t index) {
    Operations__RestoreObject *planned = p->status->plan->objects[index];
    const char *key = key_of(p, index);
    const bool is_late = planned->turn == RESTORE_TURN_AFTER_WEBHOOKS;
    const bool repeats = is_late && p->quiet_ms < WEBHOOK_MS;
    restore_object_t o = {0};
    why_t why;
    err_t err = read_prepared(p, planned, &o, &why);
    if (!err) err = create_object(p, key, &o, repeats ? WEBHOOK_POLL_MS : 0, &why);
    if (err == OTHER_NAMESPACE) (void)plan_fail(p, "%s", why.text);
    if (!err || err == RESTORE_PENDING || err == OTHER_NAMESPACE) return err;
    const char *name = o.message ? restore_object_name(p->arena, &o) : or_empty(planned->source);
    if (err == ERR_EXISTS) {
        planned->has_taken = planned->taken = true;
        restore_note(p, "%s: exists already with other contents, and stays", name);
        return ERR_OK;
    }
    const bool awaits = planned->turn >= RESTORE_TURN_CUSTOM && is_of_own_webhook(p, &why);
    if (awaits && !is_late) {
        planned->turn = RESTORE_TURN_AFTER_WEBHOOKS;
        restore_note(p, "%s: waits for its webhook", name);
        return ERR_OK;
    }
    if (awaits && repeats) {
        plan_poll(p, WEBHOOK_POLL_MS);
        return RESTORE_PENDING;
    }
    restore_note(p, "%s: FAILED: %s", name, why.text);
    return err;
}

// A route must not serve without its access policy. The routes are the last objects of the plan.
// They stay out if an object before them is refused, and wait with one that waits for its webhook.
static bool create_turn(operation_plan_t *p, restore_turn_t turn, step_key_t key) {
    const Operations__RestorePlan *plan = p->status->plan;
    const size_t first = find_last_answered(p, turn);
    size_t len = 0, failed = 0;
    bool has_refusal = false, has_waiting = false;
    for (size_t i = 0; i < plan->n_objects; i++) len += plan->objects[i]->turn == turn;
    if (!len || plan_find(p, key)) return true;
    for (size_t i = 0; i < plan->n_objects; i++) {
        Operations__RestoreObject *o = plan->objects[i];
        const bool is_due = i >= first && o->turn == turn;
        const kind_t *kind = is_due && (has_refusal || has_waiting) ? planned_kind(p, o) : NULL;
        if (kind && streq(kind->group, GATEWAY_API_GROUP)) {
            if (!has_refusal) o->turn = RESTORE_TURN_AFTER_WEBHOOKS;
            continue;
        }
        if (is_due) {
            const err_t err = take_turn(p, i);
            if (err == RESTORE_PENDING || err == OTHER_NAMESPACE) return false;
            o->has_refused = o->refused = err != ERR_OK;
        }
        has_refusal |= o->refused != 0;
        has_waiting |=
            o->turn == RESTORE_TURN_AFTER_WEBHOOKS && turn != RESTORE_TURN_AFTER_WEBHOOKS;
    }
    for (size_t i = 0; i < plan->n_objects; i++) failed += plan->objects[i]->refused != 0;
    if (!failed) return plan_add_done(p, key);
    return plan_fail(p,
                     "%zu objects are refused. Remove the cause, or create them yourself, and type "
                     "the command again",
                     failed);
}

// ---- before the data ----------------------------------------------------------------------------
// The objects of a definition can be created only when the API serves their kind again.
static bool await_kind(operation_plan_t *p) {
    const Operations__RestoreDeleted *deleted = restore_spec(p)->deleted;
    why_t why;
    if (!deleted ||
        scheme_by_typed_name(&scheme_compiled, deleted->resource) != &customresourcedefinition_kind)
        return true;
    for (int waited_ms = 0; waited_ms < KIND_MS; waited_ms = 2 * waited_ms + POLL_MS) {
        restore_client_t *c = restore_client_at(p, PLAN_TEXT(p, "after %d ms", waited_ms));
        if (p->quiet_ms < waited_ms) return plan_poll(p, POLL_MS);
        if (!restore_goes_on(p, restore_learn_kinds(c, &why), &why)) return false;
        if (scheme_by_typed_name(c->scheme, deleted->name)) return true;
    }
    return plan_fail(p, "the API does not serve %s yet", deleted->name);
}

bool restore_prepare(operation_plan_t *p) {
    return create_turn(p, RESTORE_TURN_CLUSTER, STEP_KEY(STEP_ID_CREATE_GLOBAL)) && await_kind(p);
}

// ---- after the data -----------------------------------------------------------------------------
// A retained volume waits for any claim with the former name, or again only for the former claim.
static err_t for_each_retained(const operation_plan_t *p, undelete_claim_fn *change, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && restore_spec(p)->deleted && i < p->status->plan->n_objects; i++) {
        const Operations__RestoreObject *planned = p->status->plan->objects[i];
        restore_object_t o;
        if (planned->unbound || planned_kind(p, planned) != &persistentvolumeclaim_kind) continue;
        err = restore_read_source(p, planned->source, &o, why);
        if (!err) err = change(p->view->client, (const void *)o.message, why);
    }
    return err;
}

// No later claim of that name may get the data, if this one was not created.
bool restore_unreserve_volumes(operation_plan_t *p) {
    why_t why;
    if (is_empty(p->status->outcome)) return true;
    const err_t err = for_each_retained(p, undelete_claim_unreserve, &why);
    if (err && err != RESTORE_PENDING) restore_note(p, "A retained volume is open: %s", why.text);
    return err != RESTORE_PENDING;
}

// The data have taken time, so a chart may name further objects that exist.
static err_t hold_charts(operation_plan_t *p, why_t *why) {
    for (size_t i = 0; i < p->status->plan->n_objects; i++) {
        Operations__RestoreObject *planned = p->status->plan->objects[i];
        const kind_t *kind = planned->turn == RESTORE_TURN_CUSTOM ? planned_kind(p, planned) : NULL;
        const char *holds = "";
        restore_object_t o;
        if (!kind || !streq(kind->group, HELM_GROUP)) continue;
        err_t err = read_prepared(p, planned, &o, why);
        if (!err) err = restore_batch_find_holds(restore_client_at(p, "charts"), &o, &holds, why);
        if (err) return err;
        if (!*holds) continue;
        planned->has_held = planned->held = true;
        restore_note(p, "%.*s", (int)strcspn(holds, "\n"), holds);
    }
    return ERR_OK;
}

// No workload starts while something that it may need, such as a policy, is missing.
bool restore_create_objects(operation_plan_t *p) {
    why_t why;
    if (!restore_goes_on(p, restore_learn_kinds(restore_client_at(p, "objects"), &why), &why))
        return false;
    if (!plan_find(p, CHARTS_STEP)) {
        if (!restore_goes_on(p, hold_charts(p, &why), &why)) return false;
        (void)plan_add_done(p, CHARTS_STEP);
    }
    if (!plan_find(p, NEEDS_STEP) &&
        !restore_goes_on(p, for_each_retained(p, undelete_claim_reserve, &why), &why))
        return false;
    return create_turn(p, RESTORE_TURN_NEEDS, NEEDS_STEP) &&
           create_turn(p, RESTORE_TURN_CUSTOM, STEP_KEY(STEP_ID_CREATE_CUSTOM)) &&
           create_turn(p, RESTORE_TURN_WORKLOADS, STEP_KEY(STEP_ID_CREATE_WORKLOADS)) &&
           create_turn(p, RESTORE_TURN_AFTER_WEBHOOKS, STEP_KEY(STEP_ID_CREATE_AFTER_WEBHOOKS));
}

// ---- owners -------------------------------------------------------------------------------------
// An owner that is not part of the restore counts only if it is the same object as before.
static err_t add_owner(restore_client_t *c, const char *ns, const Meta__OwnerReference *ref,
                       text_t *json, why_t *why) {
    const kind_t *kind =
        scheme_by_reference(c->scheme, or_empty(ref->apiversion), or_empty(ref->kind));
    void *found = NULL;
    const err_t err =
        !kind || !kind->plural
            ? why_set(why, ERR_NOT_FOUND, "the cluster lacks that kind")
            : restore_get(c, kind, kind->namespaced ? ns : "", ref->name, &found, why);
    if (err == ERR_NOT_FOUND && !is_empty(ref->uid)) return ERR_OK;
    if (err) return why_wrap(why, err, "%s %s", or_empty(ref->kind), or_empty(ref->name));
    const Meta__ObjectMeta *live = object_meta_read(found);
    if (live->deletiontimestamp || (!is_empty(ref->uid) && !streq(live->uid, ref->uid)))
        return ERR_OK;
    if (json->len) text_addc(json, ',');
    json_addf(json,
              "{'apiVersion':'%s','kind':'%s','name':'%s','uid':'%s','controller':%s,"
              "'blockOwnerDeletion':%s}",
              ref->apiversion, ref->kind, live->name, live->uid, json_bool(ref->controller),
              json_bool(ref->blockownerdeletion));
    return ERR_OK;
}

static err_t give_owners(const operation_plan_t *p, const Operations__RestoreOwner *owned,
                         why_t *why) {
    const char *ns = or_empty(owned->namespace_);
    restore_client_t *c = restore_client_at(p, "owners");
    const kind_t *kind =
        scheme_by_reference(c->scheme, or_empty(owned->apiversion), or_empty(owned->kind));
    text_t owners = {.arena = p->arena};
    void *object;
    if (!kind || !kind->plural) return ERR_OK;
    err_t err = restore_get(c, kind, ns, owned->name, &object, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    if (object_meta_read(object)->n_ownerreferences) return ERR_OK;
    err = restore_check_namespace(p, "owners", ns, why);
    for (size_t i = 0; !err && i < owned->n_references; i++)
        err = add_owner(c, ns, owned->references[i], &owners, why);
    if (err || !owners.len) return err;
    return restore_patch(c, kind, ns, owned->name,
                         PLAN_TEXT(p, "{\"metadata\":{\"uid\":\"%s\",\"ownerReferences\":[%s]}}",
                                   object_meta_read(object)->uid, owners.at),
                         why);
}

// This also follows a failure, since another restore leaves objects alone that exist.
bool restore_give_owners(operation_plan_t *p) {
    why_t unknown;
    const err_t lacks_kinds = p->status->plan->n_owners
                                  ? restore_learn_kinds(restore_client_at(p, "owners"), &unknown)
                                  : ERR_OK;
    if (lacks_kinds == RESTORE_PENDING) return false;
    if (lacks_kinds)
        restore_note(p, "Custom objects own nothing, and have no owners: %s", unknown.text);
    for (size_t i = 0; i < p->status->plan->n_owners; i++) {
        const Operations__RestoreOwner *owned = p->status->plan->owners[i];
        why_t why;
        const err_t err = give_owners(p, owned, &why);
        if (err == RESTORE_PENDING) return false;
        if (err)
            restore_note(p, "%s %s%s%s: stays without its owner: %s", or_empty(owned->kind),
                         or_empty(owned->namespace_), is_empty(owned->namespace_) ? "" : "/",
                         or_empty(owned->name), why.text);
    }
    return true;
}
