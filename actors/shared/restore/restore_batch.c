#include "actors/shared/restore/restore_batch.h"
#include "actors/shared/helm/helm_inputs.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "actors/shared/routing/object_age.h"
#include "actors/shared/store_keys/object_keys.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/repeated.h"
#include "runtime/format/hex.h"

enum { PLAN_MAX_BYTES = OBJECT_MAX_BYTES / 4 * 3 }; // the status has steps and notes, too

static const Meta__ObjectMeta *meta_of(const restore_item_t *r) {
    return object_meta_read(r->object.message);
}

// ---- objects ------------------------------------------------------------------------------------
restore_object_t restore_batch_read_part(arena_t *arena, const scheme_t *scheme,
                                         const Steps__PartContent *part, const char *place) {
    for (size_t i = 0; i < part->n_objects; i++) {
        const Steps__PartObject *o = part->objects[i];
        if (streq(o->place, place))
            return restore_object_decode(arena, restore_object_kind(arena, scheme, place),
                                         (bytes_t){o->value.data, o->value.len});
    }
    return (restore_object_t){0};
}

void *restore_batch_find(arena_t *arena, const Steps__PartContent *part, const kind_t *kind,
                         const char *ns, const char *name) {
    const char *place = keys_object(arena, kind, ns, name) + strlen(KEYS_REGISTRY);
    return restore_batch_read_part(arena, &scheme_compiled, part, place).message;
}

restore_copy_t restore_batch_prepare(arena_t *arena, const Operations__RestoreSpec *spec,
                                     const restore_object_t *o) {
    Meta__ObjectMeta *meta = object_meta(arena, o->message);
    const char *own = or_empty(o->kind == &namespace_kind ? meta->name : meta->namespace_);
    const Operations__RestorePart *only = spec->only;
    const char *ns = only && !is_empty(only->newnamespace) ? only->newnamespace : own;
    const restore_copy_t copy = streq(ns, own) ? (restore_copy_t){} : restore_copy_make(arena, o);
    if (copy.refusal) return copy;
    restore_object_prepare(arena, o, ns);
    if (o->kind == &persistentvolume_kind) {
        Core__ObjectReference *claim = ((Core__PersistentVolume *)o->message)->spec->claimref;
        if (claim) claim->uid = claim->resourceversion = NULL;
    }
    if (o->kind != &persistentvolumeclaim_kind) return copy;
    if (only && !is_empty(only->newclaim)) meta->name = only->newclaim;
    // A claim that is marked as bound would be lost for good, since its volume names another one.
    object_set_annotation(arena, o->message, ANNOTATION_BIND_DONE, NULL);
    return copy;
}

// A controller gives each new namespace this account. The former one may have pull secrets.
static bool is_fresh_account(const kind_t *kind, const void *object) {
    const Core__ServiceAccount *account = object;
    return kind == &serviceaccount_kind && streq(account->metadata->name, "default") &&
           !account->metadata->n_annotations && !account->n_imagepullsecrets &&
           !account->has_automountserviceaccounttoken;
}

err_t restore_batch_add(restore_batch_t *b, const char *source, const restore_object_t *o,
                        restore_item_t **ret, why_t *why) {
    arena_t *arena = b->client->arena;
    restore_item_t *r = ARENA_NEW(arena, restore_item_t);
    void *present = NULL;
    *r = (restore_item_t){.source = source,
                          .object = *o,
                          .turn = restore_turn(o),
                          .former = *object_meta_read(o->message)};
    r->copy = restore_batch_prepare(arena, b->spec, o);
    *ret = r;
    if (r->copy.refusal) return ERR_OK;
    vec_push(&b->all, r);
    const err_t err =
        restore_get(b->client, o->kind, meta_of(r)->namespace_, meta_of(r)->name, &present, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    if (is_fresh_account(o->kind, present) && !is_fresh_account(o->kind, o->message) &&
        !streq(object_meta_read(present)->uid, or_empty(r->former.uid)))
        return ERR_OK;
    r->present = present;
    if (!object_meta_read(present)->deletiontimestamp) return ERR_OK;
    return why_set(why, ERR_CONFLICT, "%s is still being deleted; try again when it is gone%s",
                   restore_object_name(arena, o),
                   o->kind == &persistentvolumeclaim_kind ? ". It stays while a pod uses it" : "");
}

// ---- texts --------------------------------------------------------------------------------------
const char *restore_batch_describe(arena_t *arena, const restore_item_t *r) {
    if (r->note) return r->note;
    if (!r->has_data && r->present) return "exists, and stays";
    const char *warning = restore_object_rollout_warning(&r->object);
    const char *created = warning ? warning : "is created";
    if (r->copy.changes) return arena_printf(arena, "%s, %s", created, r->copy.changes);
    if (!r->has_data) return created;
    return arena_printf(arena,
                        r->present ? "its data on %s are REPLACED, and go to the trash"
                                   : "is created, with its data on %s",
                        r->node);
}

void restore_batch_warn(restore_batch_t *b, const char *format, ...) {
    text_t line = {.arena = b->client->arena};
    va_list args;
    va_start(args, format);
    text_addv(&line, format, args);
    va_end(args);
    text_add(&b->text, text_str(&line));
    vec_push(&b->warnings, text_str(&line));
}

void restore_batch_add_bindings(restore_batch_t *b) {
    const char *heading = "These bindings give access again:\n";
    for (size_t i = 0; i < b->all.len; i++) {
        const restore_item_t *r = b->all.at[i];
        const char *grant =
            r->present ? NULL : restore_object_describe_grant(b->client->arena, &r->object);
        if (!grant) continue;
        text_addf(&b->text, "%s  %s\n", heading, grant);
        heading = "";
    }
}

// ---- checks -------------------------------------------------------------------------------------
err_t restore_batch_find_holds(restore_client_t *c, const restore_object_t *o, const char **ret,
                               why_t *why) {
    static const kind_t *const kinds[] = {&secret_kind, &configmap_kind};
    const Meta__ObjectMeta *meta = object_meta_read(o->message);
    text_t lines = {.arena = c->arena};
    *ret = "";
    if (!streq(o->kind->group, HELM_GROUP) || helm_inputs_is_unapproved(o->message, ""))
        return ERR_OK;
    const node_t *spec = helm_inputs_spec(c->arena, o->message);
    for (size_t k = 0; k < LENGTH_OF(kinds); k++) {
        restore_list_t all;
        const err_t err = restore_list(c, kinds[k], meta->namespace_, &all, why);
        if (err) return err;
        for (size_t i = 0; i < all.len; i++) {
            const char *name = object_meta_read(all.at[i])->name;
            if (!helm_inputs_has_name(spec, kinds[k] == &secret_kind, name)) continue;
            text_addf(&lines,
                      "%s: is HELD, since another user may have changed its %s %s meanwhile. Check "
                      "that, and afterwards type: kubectl annotate %s -n %s %s " HELM_UNAPPROVED_KEY
                      "-\n",
                      restore_object_name(c->arena, o), kinds[k]->name, name, o->kind->singular,
                      meta->namespace_, meta->name);
        }
    }
    *ret = text_str(&lines);
    return ERR_OK;
}

// The class may have been created again with the other provisioner, which cannot use the data.
static err_t check_class(restore_client_t *c, const restore_item_t *r, why_t *why) {
    if (!r->has_data || r->present || !r->former_volume) return ERR_OK;
    const char *name =
        or_empty(((Core__PersistentVolumeClaim *)r->object.message)->spec->storageclassname);
    const char *needed = volume_is_sized(r->former_volume) ? LOCAL_SIZED : LOCAL_PATH;
    void *class;
    if (!*name) return ERR_OK;
    const err_t err = restore_get(c, &storageclass_kind, "", name, &class, why);
    if (err)
        return why_wrap(why, err, "%s needs its class; create or undelete that first",
                        restore_object_name(c->arena, &r->object));
    if (class_is_sized(class) == volume_is_sized(r->former_volume)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the data of %s need the provisioner %s, and the class %s has another one now. "
                   "Create the class as it was, and type the command again",
                   restore_object_name(c->arena, &r->object), needed, name);
}

// Without its access policy, a route would serve everybody.
static err_t check_policy(const restore_batch_t *b, const restore_item_t *r, why_t *why) {
    if (!b->lost_policy || r->present || !streq(r->object.kind->group, GATEWAY_API_GROUP))
        return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "%s would come back without the %s that may restrict access to it. Bring the "
                   "CustomResourceDefinition of that kind back, and type the command again",
                   restore_object_name(b->client->arena, &r->object), b->lost_policy);
}

// ---- the plan -----------------------------------------------------------------------------------
static err_t add_namespace(restore_batch_t *b, const restore_item_t *r, why_t *why) {
    const char *name =
        or_empty(r->object.kind == &namespace_kind ? meta_of(r)->name : meta_of(r)->namespace_);
    void *found;
    if (!*name || REPEATED_NAMED(b->plan, namespaces, name)) return ERR_OK;
    const err_t err = restore_get(b->client, &namespace_kind, "", name, &found, why);
    if (err && err != ERR_NOT_FOUND) return err;
    Operations__RestoreNamespace *ns =
        msg_new(b->client->arena, &operations__restore_namespace__descriptor);
    ns->name = name;
    ns->uid = err ? NULL : object_meta_read(found)->uid;
    REPEATED_ADD(b->client->arena, b->plan, namespaces, ns);
    return ERR_OK;
}

static void add_object(const restore_batch_t *b, const restore_item_t *r) {
    Operations__RestoreObject *o =
        msg_new(b->client->arena, &operations__restore_object__descriptor);
    o->source = r->source;
    o->has_turn = (o->turn = r->turn) != 0;
    o->has_unbound = o->unbound = r->is_unbound;
    o->has_held = o->held = r->is_held;
    b->plan->objects[b->plan->n_objects++] = o;
}

// An earlier restore has created the claim, and has ended before it had its volume.
static const char *unfinished_node(const restore_item_t *r) {
    return r->object.kind == &persistentvolumeclaim_kind && r->present &&
                   object_annotation(r->present, ANNOTATION_NEEDS_NEW)
               ? object_annotation(r->present, ANNOTATION_SELECTED_NODE)
               : NULL;
}

static void add_claim(const restore_batch_t *b, const restore_item_t *r) {
    arena_t *arena = b->client->arena;
    Operations__RestoreClaim *claim = msg_new(arena, &operations__restore_claim__descriptor);
    claim->source = r->has_data ? r->source : NULL;
    claim->namespace_ = meta_of(r)->namespace_;
    claim->name = meta_of(r)->name;
    claim->uid = r->present ? object_meta_read(r->present)->uid : NULL;
    claim->node = r->has_data ? r->node : unfinished_node(r);
    claim->state = r->has_data ? RESTORE_CLAIM_PENDING : RESTORE_CLAIM_BINDING;
    claim->has_retained = claim->retained = r->is_retained;
    claim->formeruid = r->former.uid;
    b->plan->claims[b->plan->n_claims++] = claim;
    if (!r->has_data || !b->spec->only) return;
    Steps__Step step = STEPS__STEP__INIT;
    const Steps__Volume *volume = local_volume_add_to_step(arena, &step, r->former_volume);
    claim->formerclaim = volume->owner;
    claim->volume = volume->name;
    claim->folder = volume->folder;
    claim->bytes = volume->bytes;
    if (claim->bytes && r->present && quantity_value(claim_size(r->present)) > claim->bytes)
        claim->bytes = quantity_value(claim_size(r->present));
    claim->has_bytes = claim->bytes != 0;
}

// `by_uid` has the objects by their former UIDs. A copy under another name must not share an owner
// with its original.
static void add_owners(const restore_batch_t *b, const restore_item_t *r, const map_t *by_uid) {
    arena_t *arena = b->client->arena;
    const bool is_copy = !streq(or_empty(meta_of(r)->namespace_), or_empty(r->former.namespace_)) ||
                         !streq(meta_of(r)->name, r->former.name);
    if (!r->former.n_ownerreferences) return;
    Operations__RestoreOwner *owned = msg_new(arena, &operations__restore_owner__descriptor);
    for (size_t i = 0; i < r->former.n_ownerreferences; i++) {
        Meta__OwnerReference *ref = msg_dup(arena, &r->former.ownerreferences[i]->base);
        const restore_item_t *owner = map_get(by_uid, or_empty(ref->uid));
        if (!owner && (is_copy || is_empty(ref->uid))) continue;
        if (owner) ref->name = meta_of(owner)->name;
        if (owner) ref->uid = NULL;
        REPEATED_ADD(arena, owned, references, ref);
    }
    const kind_t *kind = r->object.kind;
    owned->apiversion =
        arena_printf(arena, "%s%s%s", kind->group, *kind->group ? "/" : "", kind->version);
    owned->kind = kind->name;
    owned->namespace_ = meta_of(r)->namespace_;
    owned->name = meta_of(r)->name;
    if (owned->n_references) b->plan->owners[b->plan->n_owners++] = owned;
}

// An earlier restore has created the object, and has ended before it created its owner.
static bool lacks_its_owner(const restore_batch_t *b, const restore_item_t *r,
                            const map_t *by_uid) {
    const Meta__ObjectMeta *live = object_meta_read(r->present);
    const restore_item_t *owner = r->former.n_ownerreferences
                                      ? map_get(by_uid, or_empty(r->former.ownerreferences[0]->uid))
                                      : NULL;
    return owner && !owner->present && !live->n_ownerreferences &&
           !streq(live->uid, or_empty(r->former.uid)) &&
           restore_object_has_content(b->client->arena, &r->object, r->present);
}

static err_t add_to_plan(restore_batch_t *b, restore_item_t *r, const map_t *by_uid, why_t *why) {
    const char *holds = "";
    if (r->present && !r->has_data && !unfinished_node(r)) {
        if (!lacks_its_owner(b, r, by_uid)) return ERR_OK;
        add_owners(b, r, by_uid);
        return add_namespace(b, r, why);
    }
    err_t err = check_class(b->client, r, why);
    if (!err) err = check_policy(b, r, why);
    if (!err && !r->present) err = restore_batch_find_holds(b->client, &r->object, &holds, why);
    if (!err) err = add_namespace(b, r, why);
    if (err) return err;
    text_add(&b->text, holds);
    r->is_held = *holds;
    (r->has_data || r->present ? add_claim : add_object)(b, r);
    if (!r->present) add_owners(b, r, by_uid);
    return ERR_OK;
}

static Meta__ObjectMeta age_of(const restore_item_t *r) {
    Meta__ObjectMeta meta = *meta_of(r);
    meta.creationtimestamp = r->former.creationtimestamp;
    return meta;
}

static int by_age(const void *left, const void *right) {
    const Meta__ObjectMeta a = age_of(*(restore_item_t *const *)left);
    const Meta__ObjectMeta b = age_of(*(restore_item_t *const *)right);
    return object_age_compare(&a, &b);
}

// Returns the items in the order of their creation. Those that claim hosts keep their former order.
static restore_item_t **order_items(const restore_batch_t *b) {
    restore_item_t **all = ARENA_ARRAY(b->client->arena, restore_item_t *, b->all.len + 1);
    size_t others = 0, last = b->all.len;
    for (size_t i = 0; i < b->all.len; i++)
        all[restore_object_claims_hosts(b->all.at[i]->object.kind) ? --last : others++] =
            b->all.at[i];
    qsort(all + others, b->all.len - others, sizeof(void *), by_age);
    return all;
}

err_t restore_batch_complete(restore_batch_t *b, why_t *why) {
    arena_t *arena = b->client->arena;
    CLEANUP(map_done) map_t by_uid = {0};
    err_t err = ERR_OK;
    b->plan->objects = ARENA_ARRAY(arena, Operations__RestoreObject *, b->all.len + 1);
    b->plan->claims = ARENA_ARRAY(arena, Operations__RestoreClaim *, b->all.len + 1);
    b->plan->owners = ARENA_ARRAY(arena, Operations__RestoreOwner *, b->all.len + 1);
    for (size_t i = 0; i < b->all.len; i++)
        map_put(&by_uid, or_empty(b->all.at[i]->former.uid), b->all.at[i]);
    restore_item_t **items = order_items(b);
    for (size_t i = 0; !err && i < b->all.len; i++) err = add_to_plan(b, items[i], &by_uid, why);
    if (err || msg_packed_size(&b->plan->base) <= PLAN_MAX_BYTES) return err;
    return why_set(why, ERR_TOO_LARGE, "%zu objects are too many for one restore",
                   b->plan->n_objects);
}

const char *restore_batch_hash(const restore_batch_t *b) {
    arena_t *arena = b->client->arena;
    const bytes_t packed = msg_pack(arena, &b->plan->base);
    text_t all = {.arena = arena};
    text_addf(&all, "%lld ", b->part ? (long long)b->part->made_ms : 0);
    hex_add(&all, packed.at, packed.len, HEX_LOWER);
    return csi_hash(arena, all.at);
}

void restore_batch_done(restore_batch_t *b) {
    vec_done(&b->all);
    vec_done(&b->warnings);
    scheme_unref(&b->scheme);
}
