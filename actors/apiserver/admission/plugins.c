#include "actors/apiserver/admission/plugins.h"

bool plugin_forbid(deciding_t *d, const char *why) {
    const request_t *r = d->r;
    return decide_fail(d,
                       status_forbidden(d->arena, r->asked->group, r->asked->plural, r->name, why));
}

bool plugin_has_all_rights(const deciding_t *d) {
    static const access_t all = {
        .verb = "*", .group = "*", .plural = "*", .subresource = "", .ns = "", .name = ""};
    return !d->world->rights || rights_allow(d->world->rights, &d->r->who, &all);
}

Core__PodSpec *plugin_new_pod(const deciding_t *d) {
    bool is_new = d->change == CHANGE_CREATE && d->r->stored == &pod_kind;
    return is_new ? ((Core__Pod *)d->obj)->spec : NULL;
}

bool plugin_is_resize(const deciding_t *d) {
    return d->r->stored == &pod_kind && d->change == CHANGE_STATUS && streq(d->r->sub, "resize");
}

const char *change_operation(const deciding_t *d) {
    if (d->change == CHANGE_CREATE) return "CREATE";
    if (d->change == CHANGE_CONNECT) return "CONNECT";
    return d->change == CHANGE_DELETE ? "DELETE" : "UPDATE";
}
