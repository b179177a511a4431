// DeviceAdminAccess: only in namespaces with a label may claims ask for devices that others use.
// DeviceStatusRights: the parts of a claim's status need rights of their own.
#include "actors/apiserver/admission/plugins.h"
#include "actors/shared/devices/pod_claims.h"
#include "k8s/resource_v1.pb-c.h"
#include "runtime/api/message/repeated.h"

#define ADMIN_LABEL "resource.kubernetes.io/admin-access"

// The path of a request, or of an allocated device, with such access; NULL: none.
static const char *asked_access(arena_t *arena, const Resource__DeviceClaim *devices) {
    for (size_t i = 0; devices && i < devices->n_requests; i++) {
        const Resource__ExactDeviceRequest *exactly = devices->requests[i]->exactly;
        if (exactly && exactly->adminaccess)
            return arena_printf(arena, "spec.devices.requests[%zu].adminAccess", i);
    }
    return NULL;
}

static const char *given_access(arena_t *arena, const ProtobufCMessage *claim) {
    const Resource__DeviceAllocationResult *devices =
        (const void *)msg_message_at(claim, "status.allocation.devices");
    for (size_t i = 0; devices && i < devices->n_results; i++)
        if (devices->results[i]->adminaccess)
            return arena_printf(arena, "status.allocation.devices.results[%zu].adminAccess", i);
    return NULL;
}

static const char *new_access(const deciding_t *d) {
    const kind_t *k = d->r->stored;
    bool is_claim = k == &resourceclaim_kind;
    if (is_claim && d->change == CHANGE_STATUS)
        return given_access(d->arena, d->old) ? NULL : given_access(d->arena, d->obj);
    if (d->change != CHANGE_CREATE || (!is_claim && k != &resourceclaimtemplate_kind)) return NULL;
    const char *path = is_claim ? "spec.devices" : "spec.spec.devices";
    return asked_access(d->arena, (const void *)msg_message_at(d->obj, path));
}

static bool refuse_field(deciding_t *d, const char *path, const char *why) {
    const kind_t *k = d->r->stored;
    field_errors_t errors = {.arena = d->arena};
    field_forbidden(&errors, path, why);
    return decide_fail(d, status_invalid(d->arena, k->group, k->name,
                                         object_meta_read(d->obj)->name, &errors));
}

bool devices_validate(deciding_t *d) {
    const char *path = new_access(d);
    const ProtobufCMessage *ns = path ? decide_find(d, &namespace_kind, "", d->r->ns) : NULL;
    if (!path || (ns && streq(or_empty(object_label(ns, ADMIN_LABEL)), "true"))) return true;
    return refuse_field(d, path,
                        "admin access to devices requires the `" ADMIN_LABEL
                        ": true` label on the containing namespace");
}

// ---- the status of a claim ----------------------------------------------------------------------
static access_t status_access(const deciding_t *d, const char *prefix, const char *subresource) {
    const char *verb = d->r->verb == VERB_UPDATE ? "update" : "patch";
    return (access_t){.verb = arena_printf(d->arena, "%s%s", prefix, verb),
                      .group = "resource.k8s.io",
                      .plural = "resourceclaims",
                      .subresource = subresource,
                      .ns = "",
                      .name = ""};
}

static const char *forbidden_text(deciding_t *d, const access_t *what) {
    return status_forbidden(d->arena, what->group, what->plural, what->name,
                            rights_refusal(d->arena, &d->r->who, what))
        ->message;
}

static bool check_binding(deciding_t *d) {
    access_t what = status_access(d, "", "binding");
    if (rights_allow(d->world->rights, &d->r->who, &what)) return true;
    return refuse_field(d, "status.allocation",
                        arena_printf(d->arena,
                                     "changing status.allocation or status.reservedFor requires "
                                     "resource=\"resourceclaims/binding\", verb=\"%s\" "
                                     "permission: %s",
                                     what.verb, forbidden_text(d, &what)));
}

// Returns whether the user is the service account of a pod on this node.
static bool runs_on(const identity_t *who, const char *node) {
    return !is_empty(node) && has_prefix(who->user, USER_ACCOUNT) &&
           streq(identity_pod_node(who), node);
}

static bool check_driver(deciding_t *d, const Resource__AllocationResult *allocation,
                         const char *driver) {
    const identity_t *who = &d->r->who;
    access_t any = status_access(d, "arbitrary-node:", "driver");
    access_t own = status_access(d, "associated-node:", "driver");
    any.ns = own.ns = d->r->ns;
    any.name = own.name = or_empty(driver);
    bool is_local = runs_on(who, allocation_node(allocation));
    if (rights_allow(d->world->rights, who, &any) ||
        (is_local && rights_allow(d->world->rights, who, &own)))
        return true;
    return refuse_field(d, "status.devices",
                        arena_printf(d->arena,
                                     "changing status.devices requires "
                                     "resource=\"resourceclaims/driver\", verb=\"[%s%s%s]\" "
                                     "permission: %s",
                                     is_local ? own.verb : "", is_local ? " " : "", any.verb,
                                     forbidden_text(d, is_local ? &own : &any)));
}

// Checks the driver of each report in `a` that `b` does not have in the same form.
static bool check_reports(deciding_t *d, const Resource__AllocationResult *allocation,
                          const Resource__ResourceClaimStatus *a,
                          const Resource__ResourceClaimStatus *b) {
    for (size_t i = 0; i < a->n_devices; i++) {
        bool is_kept = false;
        for (size_t k = 0; !is_kept && k < b->n_devices; k++)
            is_kept = msg_equal(&a->devices[i]->base, &b->devices[k]->base);
        if (!is_kept && !check_driver(d, allocation, a->devices[i]->driver)) return false;
    }
    return true;
}

bool claim_status_validate(deciding_t *d) {
    if (d->r->stored != &resourceclaim_kind || d->change != CHANGE_STATUS || !d->world->rights)
        return true;
    const Resource__ResourceClaimStatus *now = claim_status((const void *)d->obj),
                                        *was = claim_status((const void *)d->old);
    bool is_same = msg_equal((const void *)now->allocation, (const void *)was->allocation) &&
                   REPEATED_EQUAL(now, was, reservedfor);
    if (!is_same && !check_binding(d)) return false;
    return !now->allocation || (check_reports(d, now->allocation, now, was) &&
                                check_reports(d, now->allocation, was, now));
}
