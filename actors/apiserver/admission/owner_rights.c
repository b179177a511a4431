// owner_rights - the plugin OwnerReferencesPermissionEnforcement, which is off by default. An owner
// reference lets the garbage collector delete an object, or delay the deletion of its owner, so the
// user needs the rights for that.
#include "actors/apiserver/admission/plugins.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/map.h"

static bool may_delete(const deciding_t *d) {
    const request_t *r = d->r;
    const access_t what = {.verb = "delete",
                           .group = r->stored->group,
                           .plural = r->stored->plural,
                           .subresource = r->sub,
                           .ns = r->ns,
                           .name = r->name};
    return rights_allow(d->world->rights, &r->who, &what);
}

static bool check_blocking(deciding_t *d, const Meta__OwnerReference *ref) {
    const scheme_t *scheme = d->world->scheme ? d->world->scheme : &scheme_compiled;
    const kind_t *owner =
        scheme_by_api_version(scheme, or_empty(ref->apiversion), or_empty(ref->kind));
    bool is_known = owner && owner->plural;
    const access_t what = {.verb = "update",
                           .group = is_known ? owner->group : "*",
                           .plural = is_known ? owner->plural : "*",
                           .subresource = "finalizers",
                           .ns = is_known && owner->namespaced ? d->r->ns : "",
                           .name = or_empty(ref->name)};
    if (rights_allow(d->world->rights, &d->r->who, &what)) return true;
    if (!is_known)
        return plugin_forbid(d, arena_printf(d->arena,
                                             "cannot set blockOwnerDeletion: the cluster has no "
                                             "kind %s in version %s",
                                             or_empty(ref->kind), or_empty(ref->apiversion)));
    return plugin_forbid(d, "cannot set blockOwnerDeletion if an ownerReference refers to a "
                            "resource you can't set finalizers on");
}

bool owner_rights_validate(deciding_t *d) {
    if ((d->change != CHANGE_CREATE && d->change != CHANGE_UPDATE) || !d->world->rights)
        return true;
    static const Meta__ObjectMeta none = {0};
    const Meta__ObjectMeta *meta = object_meta_read(d->obj);
    const Meta__ObjectMeta *old = d->old ? object_meta_read(d->old) : &none;
    if (REPEATED_EQUAL(meta, old, ownerreferences)) return true;
    if (d->old && !may_delete(d))
        return plugin_forbid(d, "cannot set an ownerRef on a resource you can't delete");
    CLEANUP(map_done) map_t blocking = {.borrows_keys = true}; // by uid, before this change
    for (size_t i = 0; i < old->n_ownerreferences; i++)
        if (old->ownerreferences[i]->blockownerdeletion)
            map_put(&blocking, or_empty(old->ownerreferences[i]->uid), old->ownerreferences[i]);
    for (size_t i = 0; i < meta->n_ownerreferences; i++) {
        const Meta__OwnerReference *ref = meta->ownerreferences[i];
        if (ref->blockownerdeletion && !map_get(&blocking, or_empty(ref->uid)) &&
            !check_blocking(d, ref))
            return false;
    }
    return true;
}
