#include "cli/troupe/backup/revival_consent.h"
#include "cli/troupe/backup/namespace_owner.h"
#include "runtime/base/map.h"

// What the plan brings into a namespace from another one.
typedef struct {
    bool changes, replaces, lets_in, is_weaker;
} revival_mix_t;

static const char *namespace_of(const revived_object_t *r) {
    return or_empty(object_meta_read(r->object.message)->namespace_);
}

static bool is_change(const revived_object_t *r) {
    return r->object.kind->namespaced && (!r->present || r->data);
}

// A binding and a custom object may lead to pods, too.
static bool may_start_pods(const revived_object_t *r) {
    return r->turn >= REVIVAL_CUSTOM || r->object.kind == &rolebinding_kind;
}

static revival_mix_t find_mix(const revival_batch_t *p, const ProtobufCMessage *ns) {
    revival_mix_t mix = {0};
    for (size_t i = 0; i < p->all.len; i++) {
        const revived_object_t *r = p->all.at[i];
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
static err_t ask_is_used(const revival_batch_t *p, const char *ns, bool *ret_is_used, why_t *why) {
    static const kind_t *const kinds[] = {
        &rolebinding_kind, &serviceaccount_kind, &persistentvolumeclaim_kind,
        &pod_kind,         &deployment_kind,     &statefulset_kind,
        &daemonset_kind,   &cronjob_kind,        &configmap_kind,
        &secret_kind};
    *ret_is_used = false;
    for (size_t i = 0; !*ret_is_used && i < LENGTH_OF(kinds); i++) {
        CLEANUP(arena_done) arena_t arena = {0};
        admin_list_t all = {0};
        const err_t err = admin_list(p->client, &arena, kinds[i], ns, "", &all, why);
        if (err) return err;
        for (size_t k = 0; k < all.len; k++)
            *ret_is_used |= namespace_owner_has_made(kinds[i], all.at[k]);
    }
    return ERR_OK;
}

// Prints how the namespace differs. Returns its UID if that needs a yes, or else NULL.
static err_t examine(const revival_batch_t *p, const char *name, const char **ret_uid, why_t *why) {
    void *ns;
    bool is_used;
    *ret_uid = NULL;
    err_t err = admin_get(p->client, p->arena, &namespace_kind, "", name, &ns, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    const revival_mix_t mix = find_mix(p, ns);
    if (!mix.changes) return ERR_OK;
    err = ask_is_used(p, name, &is_used, why);
    if (err) return err;
    printf("The namespace %s is ANOTHER one than these objects had, and may have another owner.\n",
           name);
    if (is_used) puts("  It is in use, so each owner may read the Secrets and data of the other.");
    if (mix.replaces) puts("  Data of its claims are replaced.");
    if (mix.lets_in) puts("  RoleBindings give the former users access to it.");
    if (mix.is_weaker) puts("  Its Pod Security is WEAKER, and does not get the former labels.");
    if (is_used || mix.replaces || mix.lets_in || mix.is_weaker)
        *ret_uid = object_meta_read(ns)->uid;
    return ERR_OK;
}

err_t revival_consent_ask(const revival_batch_t *p, const store_ops_t *ops, const char *agreed_uids,
                          why_t *why) {
    CLEANUP(map_done) map_t seen = {0};
    text_t uids = {.arena = p->arena};
    bool has_all = true;
    for (size_t i = 0; i < p->all.len; i++) {
        revived_object_t *r = p->all.at[i];
        const char *uid;
        if (!is_change(r) || map_put(&seen, namespace_of(r), r)) continue;
        const err_t err = examine(p, namespace_of(r), &uid, why);
        if (err) return err;
        if (uid) text_addf(&uids, "%s%s", uids.len ? "," : "", uid);
        has_all &= !uid || strstr(or_empty(agreed_uids), uid);
    }
    if (has_all) return ERR_OK;
    if (!ops->yes && !ops->dry_run)
        return store_confirm(ops, "The objects of both namespaces would be MIXED.", why);
    printf("To mix the objects of both anyway, add --namespace-uid %s\n", uids.at);
    return ops->dry_run ? ERR_OK
                        : why_set(why, ERR_CONFLICT,
                                  "nothing was changed: --yes does not mix two namespaces");
}
