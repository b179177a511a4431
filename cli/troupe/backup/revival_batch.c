#include "cli/troupe/backup/revival_batch.h"
#include "k8s/apiextensions_v1.pb-c.h"
#include "k8s/storage_v1.pb-c.h"
#include "runtime/api/helm/helm_inputs.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/map.h"
#include "runtime/client/api_client.h"
#include "runtime/retry/wait.h"

enum { POLL_MS = 100, BIND_MS = 60 * 1000, WEBHOOK_POLL_MS = 1000, WEBHOOK_MS = 120 * 1000 };

static const Meta__ObjectMeta *meta_of(const revived_object_t *r) {
    return object_meta_read(r->object.message);
}

static err_t get(const revival_batch_t *p, const revived_object_t *r, void **ret, why_t *why) {
    return admin_get(p->client, p->arena, r->object.kind, or_empty(meta_of(r)->namespace_),
                     meta_of(r)->name, ret, why);
}

// ---- the plan -----------------------------------------------------------------------------------
// A controller gives each new namespace this account. The former one may have pull secrets.
static bool is_fresh_account(const kind_t *kind, const void *object) {
    const Core__ServiceAccount *account = object;
    return kind == &serviceaccount_kind && streq(account->metadata->name, "default") &&
           !account->metadata->n_annotations && !account->n_imagepullsecrets &&
           !account->has_automountserviceaccounttoken;
}

err_t revival_batch_add(revival_batch_t *p, const backup_object_t *o, const char *ns,
                        revived_object_t **ret, why_t *why) {
    revived_object_t *r = *ret = ARENA_NEW(p->arena, revived_object_t);
    void *present = NULL;
    *r = (revived_object_t){.object = *o,
                            .turn = revival_turn(o),
                            .former = *object_meta_read(o->message)};
    revival_prepare(p->arena, o, ns);
    // A claim that is marked as bound would be lost for good, since its volume names another one.
    if (o->kind == &persistentvolumeclaim_kind)
        object_set_annotation(p->arena, o->message, ANNOTATION_BIND_DONE, NULL);
    vec_push(&p->all, r);
    err_t err = get(p, r, &present, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    if (is_fresh_account(o->kind, present) && !is_fresh_account(o->kind, o->message) &&
        !streq(object_meta_read(present)->uid, or_empty(r->former.uid)))
        return ERR_OK;
    r->present = present;
    if (!object_meta_read(present)->deletiontimestamp) return ERR_OK;
    return why_set(why, ERR_CONFLICT, "%s is still being deleted; try again when it is gone%s",
                   revival_batch_name(p->arena, r),
                   o->kind == &persistentvolumeclaim_kind ? ". It stays while a pod uses it" : "");
}

const char *revival_batch_name(arena_t *arena, const revived_object_t *r) {
    const char *ns = or_empty(meta_of(r)->namespace_);
    return arena_printf(arena, "%s %s%s%s", r->object.kind->name, ns, *ns ? "/" : "",
                        meta_of(r)->name);
}

const char *revival_batch_describe(arena_t *arena, const revived_object_t *r) {
    if (r->note) return r->note;
    if (!r->data && r->present) return "exists, and stays";
    if (revival_rollout_warning(&r->object)) return revival_rollout_warning(&r->object);
    if (!r->data) return "is created";
    return arena_printf(arena,
                        r->present ? "its data on %s are REPLACED, and go to the trash"
                                   : "is created, with its data on %s",
                        r->node);
}

void revival_batch_print(const revival_batch_t *p) {
    for (size_t i = 0; i < p->all.len; i++)
        printf("%s: %s\n", revival_batch_name(p->arena, p->all.at[i]),
               revival_batch_describe(p->arena, p->all.at[i]));
}

void revival_batch_print_bindings(const revival_batch_t *p) {
    const char *heading = "These bindings give access again:\n";
    for (size_t i = 0; i < p->all.len; i++) {
        const revived_object_t *r = p->all.at[i];
        const char *grant = r->present ? NULL : revival_describe_grant(p->arena, &r->object);
        if (!grant) continue;
        printf("%s  %s\n", heading, grant);
        heading = "";
    }
}

void revival_batch_done(revival_batch_t *p) { vec_done(&p->all); }

// ---- charts -------------------------------------------------------------------------------------
// Marks the chart if it names existing objects of this kind, and prints each of them.
static err_t hold_for_kind(const revival_batch_t *p, const revived_object_t *r, const kind_t *kind,
                           why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    admin_list_t all = {0};
    const node_t *spec = helm_inputs_spec(&arena, r->object.message);
    const err_t err = admin_list(p->client, &arena, kind, meta_of(r)->namespace_, "", &all, why);
    for (size_t i = 0; !err && i < all.len; i++) {
        const char *name = object_meta_read(all.at[i])->name;
        if (!helm_inputs_has_name(spec, kind == &secret_kind, name)) continue;
        object_set_annotation(p->arena, r->object.message, HELM_UNAPPROVED_KEY, HELM_WHOLE_OBJECT);
        printf(
            "%s: is HELD, since another user may have changed its %s %s meanwhile. Check that, and "
            "afterwards type: kubectl annotate %s -n %s %s " HELM_UNAPPROVED_KEY "-\n",
            revival_batch_name(&arena, r), kind->name, name, r->object.kind->singular,
            meta_of(r)->namespace_, meta_of(r)->name);
    }
    return err;
}

err_t revival_batch_hold_charts(const revival_batch_t *p, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < p->all.len; i++) {
        const revived_object_t *r = p->all.at[i];
        if (r->present || !streq(r->object.kind->group, HELM_GROUP)) continue;
        if (helm_inputs_is_unapproved(r->object.message, "")) continue;
        err = hold_for_kind(p, r, &secret_kind, why);
        if (!err) err = hold_for_kind(p, r, &configmap_kind, why);
    }
    return err;
}

// ---- objects ------------------------------------------------------------------------------------
// The schema of the present version would prune the fields of an earlier one.
static err_t find_conversion(const revival_batch_t *p, const backup_object_t *o,
                             bool *ret_is_needed, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    void *found;
    *ret_is_needed = false;
    if (!kind_is_custom(o->kind) || !o->version || streq(o->version, o->kind->version))
        return ERR_OK;
    const err_t err = admin_get(p->client, &arena, &customresourcedefinition_kind, "",
                                kind_qualified_plural(&arena, o->kind), &found, why);
    if (err) return err;
    const Apiextensions__CustomResourceConversion *conversion =
        ((const Apiextensions__CustomResourceDefinition *)found)->spec->conversion;
    *ret_is_needed = conversion && streq(or_empty(conversion->strategy), "Webhook");
    return ERR_OK;
}

static err_t create(const revival_batch_t *p, const revived_object_t *r, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const bytes_t packed = msg_pack(&arena, r->object.message);
    Api__Resource resource = api_resource(r->object.kind, or_empty(meta_of(r)->namespace_), "", "");
    Api__Create request = API__CREATE__INIT;
    void *reply;
    bool needs_conversion;
    err_t err = find_conversion(p, &r->object, &needs_conversion, why);
    if (err) return err;
    if (needs_conversion) resource.version = r->object.version;
    request.resource = &resource;
    request.object = (ProtobufCBinaryData){.len = packed.len, .data = (uint8_t *)packed.at};
    err = admin_ask(p->client, &arena, &request.base, &api__reply__descriptor, &reply, why);
    if (err && err != ERR_EXISTS && needs_conversion)
        return why_wrap(why, err, "it needs the version %s of its kind to be served",
                        r->object.version);
    if (err != ERR_EXISTS) return err;
    if (r->data)
        return why_set(why, ERR_CONFLICT,
                       "%s was created meanwhile, and does not have its data. Stop its pods, and "
                       "type the command for this claim alone",
                       revival_batch_name(p->arena, r));
    if (r->object.kind == &namespace_kind)
        return why_set(why, ERR_CONFLICT, "it was created meanwhile, and may have another owner");
    if (r->object.kind != &serviceaccount_kind) return ERR_OK;
    Api__Update update = API__UPDATE__INIT;
    resource.name = meta_of(r)->name;
    update.resource = &resource;
    update.object = request.object;
    return admin_ask(p->client, &arena, &update.base, &api__reply__descriptor, &reply, why);
}

// Returns whether the error is that of a webhook whose Service is in the plan.
static bool is_of_own_webhook(const revival_batch_t *p, const why_t *why) {
    for (size_t i = 0; i < p->all.len; i++) {
        if (p->all.at[i]->object.kind != &service_kind) continue;
        const Meta__ObjectMeta *meta = meta_of(p->all.at[i]);
        CLEANUP(free_charp)
        char *url = str_printf("https://%s.%s.svc", meta->name, meta->namespace_);
        if (strstr(why->text, url)) return true;
    }
    return false;
}

static err_t create_turn(const revival_batch_t *p, revival_turn_t turn, why_t *why) {
    size_t failed = 0;
    for (size_t i = 0; i < p->all.len; i++) {
        revived_object_t *r = p->all.at[i];
        if (r->turn != turn || r->present || r->data || !create(p, r, why)) continue;
        r->awaits_webhook = turn >= REVIVAL_CUSTOM && is_of_own_webhook(p, why);
        if (r->awaits_webhook) continue;
        if (revival_free_addresses(&r->object) && !create(p, r, why)) {
            printf("%s: has new addresses and node ports, since others have its former ones\n",
                   revival_batch_name(p->arena, r));
            continue;
        }
        printf("%s: FAILED: %s\n", revival_batch_name(p->arena, r), why->text);
        failed++;
    }
    if (!failed) return ERR_OK;
    return why_set(why, ERR_INVALID,
                   "%zu objects are refused. Remove the cause, or create them yourself, and type "
                   "the command again",
                   failed);
}

// An operator often checks its objects by a webhook in the same namespace.
static err_t create_after_webhooks(const revival_batch_t *p, why_t *why) {
    int64_t end_ms = clock_monotonic_ms() + WEBHOOK_MS;
    for (size_t i = 0; i < p->all.len; i++) {
        const revived_object_t *r = p->all.at[i];
        err_t err;
        if (!r->awaits_webhook) continue;
        printf("%s: waits for its webhook\n", revival_batch_name(p->arena, r));
        fflush(stdout);
        do err = create(p, r, why);
        while (err && is_of_own_webhook(p, why) && wait_until(end_ms, WEBHOOK_POLL_MS));
        if (err)
            return why_wrap(why, err, "%s is refused. Type the command again when its webhook runs",
                            revival_batch_name(p->arena, r));
    }
    return ERR_OK;
}

// `planned` has the objects by their former UIDs. A copy in another namespace finds no live owner
// there, and must not share one of the cluster.
static err_t find_owner(const revival_batch_t *p, const revived_object_t *r, const map_t *planned,
                        const Meta__OwnerReference *ref, void **ret, why_t *why) {
    const revived_object_t *owner = map_get(planned, or_empty(ref->uid));
    if (owner)
        return get(p, owner, ret, why)
                   ? why_wrap(why, ERR_UNAVAILABLE, "%s %s", ref->kind, ref->name)
                   : ERR_OK;
    const char *ns = or_empty(meta_of(r)->namespace_);
    const kind_t *kind = scheme_by_api_version(*p->scheme, ref->apiversion, ref->kind);
    if (!kind || !streq(ns, or_empty(r->former.namespace_)) ||
        !streq(meta_of(r)->name, r->former.name))
        return ERR_NOT_FOUND;
    const err_t err =
        admin_get(p->client, p->arena, kind, kind->namespaced ? ns : "", ref->name, ret, why);
    if (err) return err;
    const Meta__ObjectMeta *live = object_meta_read(*ret);
    return streq(live->uid, or_empty(ref->uid)) && !live->deletiontimestamp ? ERR_OK
                                                                            : ERR_NOT_FOUND;
}

static err_t give_owners(const revival_batch_t *p, const revived_object_t *r, const map_t *planned,
                         why_t *why) {
    text_t owners = {.arena = p->arena};
    for (size_t i = 0; i < r->former.n_ownerreferences; i++) {
        const Meta__OwnerReference *ref = r->former.ownerreferences[i];
        void *now = NULL;
        const err_t err = find_owner(p, r, planned, ref, &now, why);
        if (err == ERR_NOT_FOUND) continue;
        if (err) return err;
        if (owners.len) text_addc(&owners, ',');
        text_add(&owners, json_printf(p->arena,
                                      "{'apiVersion':'%s','kind':'%s','name':'%s','uid':'%s',"
                                      "'controller':%s,'blockOwnerDeletion':%s}",
                                      ref->apiversion, ref->kind, object_meta_read(now)->name,
                                      object_meta_read(now)->uid, json_bool(ref->controller),
                                      json_bool(ref->blockownerdeletion)));
    }
    if (!owners.len) return ERR_OK;
    return admin_patch_in(
        p->client, p->arena, r->object.kind, or_empty(meta_of(r)->namespace_), meta_of(r)->name,
        arena_printf(p->arena, "{\"metadata\":{\"ownerReferences\":[%s]}}", owners.at), why);
}

static void give_all_owners(const revival_batch_t *p) {
    CLEANUP(map_done) map_t planned = {0};
    why_t why;
    for (size_t i = 0; i < p->all.len; i++)
        map_put(&planned, or_empty(p->all.at[i]->former.uid), p->all.at[i]);
    for (size_t i = 0; i < p->all.len; i++) {
        const revived_object_t *r = p->all.at[i];
        void *created;
        if (r->present || !r->former.n_ownerreferences ||
            get(p, r, &created, &why) == ERR_NOT_FOUND)
            continue;
        if (give_owners(p, r, &planned, &why))
            printf("%s: stays without its owner: %s\n", revival_batch_name(p->arena, r), why.text);
    }
}

// ---- claims with data ---------------------------------------------------------------------------
// `value` is JSON.
static err_t annotate_claim(const revival_batch_t *p, const revived_object_t *r, const char *value,
                            why_t *why) {
    return admin_patch_in(p->client, p->arena, r->object.kind, meta_of(r)->namespace_,
                          meta_of(r)->name,
                          json_printf(p->arena,
                                      "{'metadata':{'annotations':{'" ANNOTATION_SELECTED_NODE
                                      "':'%s','" ANNOTATION_NEEDS_NEW "':%s}}}",
                                      r->node, value),
                          why);
}

static err_t await_volume(const revival_batch_t *p, const revived_object_t *r,
                          const char **ret_volume, why_t *why) {
    for (int64_t end_ms = clock_monotonic_ms() + BIND_MS; wait_until(end_ms, POLL_MS);) {
        void *claim;
        const err_t err = get(p, r, &claim, why);
        if (err) return err;
        *ret_volume = ((Core__PersistentVolumeClaim *)claim)->spec->volumename;
        if (!is_empty(*ret_volume)) return ERR_OK;
    }
    return why_set(why, ERR_TIMEOUT, "claim %s gets no volume; see `troupectl events -n %s`",
                   meta_of(r)->name, meta_of(r)->namespace_);
}

static err_t check_place(const revival_batch_t *p, const revived_object_t *r, const char *name,
                         why_t *why) {
    void *volume, *node;
    err_t err = admin_get(p->client, p->arena, &persistentvolume_kind, "", name, &volume, why);
    if (!err) err = admin_get(p->client, p->arena, &node_kind, "", r->node, &node, why);
    if (err || (volume_local_folder(volume) && node_is_selected(volume_nodes(volume), node)))
        return err;
    return why_set(why, ERR_CONFLICT,
                   "%s has got the volume %s meanwhile, which does not have its data. Stop its "
                   "pods, delete the claim, and type the command again",
                   revival_batch_name(p->arena, r), name);
}

// Backups leave out a volume that no pod has used, but this one has data.
static err_t mark_used(const revival_batch_t *p, const revived_object_t *r, const char *volume,
                       why_t *why) {
    const char *policy =
        r->is_retained ? ",\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}" : "";
    return admin_patch(p->client, p->arena, &persistentvolume_kind, volume,
                       arena_printf(p->arena,
                                    "{\"metadata\":{\"annotations\":{\"" ANNOTATION_FOLDER_USED
                                    "\":\"yes\"}}%s}",
                                    policy),
                       why);
}

static err_t finish_claim(const revival_batch_t *p, const revived_object_t *r, why_t *why) {
    const char *volume = NULL;
    err_t err = await_volume(p, r, &volume, why);
    if (!err) err = check_place(p, r, volume, why);
    if (!err) err = mark_used(p, r, volume, why);
    return err ? err : annotate_claim(p, r, "null", why);
}

// An earlier run has created the claim, and has stopped before it had its volume.
static err_t resume_claim(const revival_batch_t *p, revived_object_t *r, why_t *why) {
    if (!r->present || !object_annotation(r->present, ANNOTATION_NEEDS_NEW)) return ERR_OK;
    r->node = object_annotation(r->present, ANNOTATION_SELECTED_NODE);
    return r->node && r->object.kind == &persistentvolumeclaim_kind ? finish_claim(p, r, why)
                                                                    : ERR_OK;
}

static err_t revive_claim(const revival_batch_t *p, const revived_object_t *r,
                          revival_bring_fn bring, void *arg, why_t *why) {
    void *ns;
    err_t err =
        admin_get(p->client, p->arena, &namespace_kind, "", meta_of(r)->namespace_, &ns, why);
    // Otherwise a pod could bind the claim on another node while the data are on their way.
    if (!err && r->present) err = annotate_claim(p, r, "\"yes\"", why);
    if (!err) err = bring(arg, r, object_meta_read(ns)->uid, why);
    object_set_annotation(p->arena, r->object.message, ANNOTATION_NEEDS_NEW, "yes");
    if (!err && !r->present) err = create(p, r, why);
    return err ? err : finish_claim(p, r, why);
}

// The class may have been created again with the other provisioner, which cannot use the data.
static err_t check_class(const revival_batch_t *p, const revived_object_t *r, why_t *why) {
    if (!r->data || r->present || !r->former_volume) return ERR_OK;
    const char *name =
        or_empty(((Core__PersistentVolumeClaim *)r->object.message)->spec->storageclassname);
    const char *needed = volume_is_sized(r->former_volume) ? LOCAL_SIZED : LOCAL_PATH;
    void *class;
    if (!*name) return ERR_OK;
    const err_t err = admin_get(p->client, p->arena, &storageclass_kind, "", name, &class, why);
    if (err)
        return why_wrap(why, err, "%s needs its class; create or undelete that first",
                        revival_batch_name(p->arena, r));
    if (class_is_sized(class) == volume_is_sized(r->former_volume)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the data of %s need the provisioner %s, and the class %s has another one now. "
                   "Create the class as it was, and type the command again",
                   revival_batch_name(p->arena, r), needed, name);
}

// No workload starts while something that it may need, such as a policy, is missing.
err_t revival_batch_run(const revival_batch_t *p, revival_bring_fn bring, void *arg, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < p->all.len; i++) err = check_class(p, p->all.at[i], why);
    if (!err) err = create_turn(p, REVIVAL_CLUSTER, why);
    for (size_t i = 0; !err && i < p->all.len; i++)
        err = p->all.at[i]->data ? revive_claim(p, p->all.at[i], bring, arg, why)
                                 : resume_claim(p, p->all.at[i], why);
    if (!err) err = revival_batch_hold_charts(p, why); // the question and the data have taken time
    for (revival_turn_t turn = REVIVAL_NEEDS; !err && turn <= REVIVAL_WORKLOADS; turn++)
        err = create_turn(p, turn, why);
    if (!err) err = create_after_webhooks(p, why);
    give_all_owners(p); // also after a failure: the next run leaves these objects alone
    return err;
}
