#include "actors/shared/restore/restore_consent.h"
#include "actors/shared/restore/namespace_owner.h"
#include "runtime/api/message/repeated.h"

// What the plan brings into a namespace from another one.
typedef struct {
    bool changes, replaces, lets_in, is_weaker;
} restore_mix_t;

static const char *namespace_of(const restore_item_t *r) {
    return or_empty(object_meta_read(r->object.message)->namespace_);
}

static bool is_change(const restore_item_t *r) {
    return r->object.kind->namespaced && (!r->present || r->has_data);
}

// A binding and a custom object may lead to pods, too.
static bool may_start_pods(const restore_item_t *r) {
    return r->turn >= RESTORE_TURN_CUSTOM || r->object.kind == &rolebinding_kind;
}

static restore_mix_t find_mix(const restore_batch_t *b, const ProtobufCMessage *ns) {
    restore_mix_t mix = {0};
    for (size_t i = 0; i < b->all.len; i++) {
        const restore_item_t *r = b->all.at[i];
        if (!is_change(r) || !streq(namespace_of(r), object_meta_read(ns)->name) ||
            namespace_owner_is_same(ns, r->former_namespace))
            continue;
        mix.changes = true;
        mix.replaces |= r->present != NULL;
        mix.lets_in |= namespace_owner_lets_in(&r->object);
        mix.is_weaker |= may_start_pods(r) && r->former_namespace &&
                         namespace_owner_is_weaker(ns, r->former_namespace);
    }
    return mix;
}

// Looks for objects that give access to the namespace, or that an owner would keep to itself.
static err_t ask_is_used(const restore_batch_t *b, const char *ns, bool *ret_is_used, why_t *why) {
    static const kind_t *const kinds[] = {
        &rolebinding_kind, &serviceaccount_kind, &persistentvolumeclaim_kind,
        &pod_kind,         &deployment_kind,     &statefulset_kind,
        &daemonset_kind,   &cronjob_kind,        &configmap_kind,
        &secret_kind};
    *ret_is_used = false;
    for (size_t i = 0; !*ret_is_used && i < LENGTH_OF(kinds); i++) {
        restore_list_t all;
        const err_t err = restore_list(b->client, kinds[i], ns, &all, why);
        if (err) return err;
        for (size_t k = 0; k < all.len; k++)
            *ret_is_used |= namespace_owner_has_made(kinds[i], all.at[k]);
    }
    return ERR_OK;
}

// Says how the namespace differs. Returns its UID if that needs a yes, or else NULL.
static err_t examine(restore_batch_t *b, const char *name, const char **ret_uid, why_t *why) {
    void *ns;
    bool is_used;
    *ret_uid = NULL;
    err_t err = restore_get(b->client, &namespace_kind, "", name, &ns, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    const restore_mix_t mix = find_mix(b, ns);
    if (!mix.changes) return ERR_OK;
    err = ask_is_used(b, name, &is_used, why);
    if (err) return err;
    restore_batch_warn(
        b, "The namespace %s is ANOTHER one than these objects had, and may have another owner.\n",
        name);
    if (is_used)
        text_add(&b->text,
                 "  It is in use, so each owner may read the Secrets and data of the other.\n");
    if (mix.replaces) text_add(&b->text, "  Data of its claims are replaced.\n");
    if (mix.lets_in) text_add(&b->text, "  RoleBindings give the former users access to it.\n");
    if (mix.is_weaker)
        text_add(&b->text, "  Its Pod Security is WEAKER, and does not get the former labels.\n");
    if (is_used || mix.replaces || mix.lets_in || mix.is_weaker)
        *ret_uid = object_meta_read(ns)->uid;
    return ERR_OK;
}

err_t restore_consent_find(restore_batch_t *b, why_t *why) {
    CLEANUP(map_done) map_t seen = {0};
    text_t uids = {.arena = b->client->arena};
    for (size_t i = 0; i < b->all.len; i++) {
        restore_item_t *r = b->all.at[i];
        const char *uid;
        if (!is_change(r) || map_put(&seen, namespace_of(r), r)) continue;
        const err_t err = examine(b, namespace_of(r), &uid, why);
        if (err) return err;
        if (uid) text_addf(&uids, "%s%s", uids.len ? "," : "", uid);
    }
    b->mixed_uids = uids.at;
    return ERR_OK;
}

bool restore_consent_is_given(const restore_batch_t *b) {
    char *rest = b->mixed_uids ? arena_strdup(b->client->arena, b->mixed_uids) : NULL;
    for (const char *uid; (uid = strsep(&rest, ","));)
        if (!REPEATED_HAS(b->spec, namespaceuids, uid)) return false;
    return true;
}
