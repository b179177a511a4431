// pod_claim_steps - reads the ResourceClaims of a pod, and has their drivers prepare and unprepare
// them.
#include "actors/kubelet/devices/devices_state.h"
#include "actors/shared/devices/pod_claims.h"
#include "runtime/api/message/repeated.h"

// ---- reading claims -----------------------------------------------------------------------------
// The claim of extended resources follows those of the spec. NULL: it is not generated yet.
static const char *claim_at(const Core__Pod *pod, size_t at) {
    return at < pod->spec->n_resourceclaims
               ? pod_device_claim_name(pod, pod->spec->resourceclaims[at])
               : or_empty(pod_extended_claim_name(pod));
}

static bool is_prepared(const Devices__Pod *saved, const char *claim) {
    size_t parts = 0, done = 0;
    for (size_t i = 0; i < saved->n_claims; i++) {
        parts += streq(saved->claims[i]->claim, claim);
        done += streq(saved->claims[i]->claim, claim) && saved->claims[i]->is_done;
    }
    return parts && parts == done;
}

bool claims_fetch(actor_t *me, device_pod_t *p, const Core__Pod *pod) {
    for (; p->at <= pod->spec->n_resourceclaims; p->at++) {
        const char *name = claim_at(pod, p->at);
        if (!name) {
            device_pod_fail(me, p, "ResourceClaim not created yet");
            return false;
        }
        if (!*name || is_prepared(p->saved, name)) continue;
        p->is_busy = true;
        api_get(me, &resourceclaim_kind, p->saved->namespace_, name,
                module_tag(MODULE_DEVICES, p->number));
        return false;
    }
    return true;
}

// Returns the uid of another claim of this name that is still prepared on the node, or NULL.
static const char *older_uid(actor_t *me, const Meta__ObjectMeta *claim) {
    const node_devices_t *d = node_devices(me);
    for (size_t i = 0; i < d->pods.len; i++) {
        const Devices__Pod *other = d->pods.at[i]->saved;
        for (size_t k = 0; streq(other->namespace_, claim->namespace_) && k < other->n_claims; k++)
            if (streq(other->claims[k]->claim, claim->name) &&
                !streq(other->claims[k]->uid, claim->uid))
                return other->claims[k]->uid;
    }
    return NULL;
}

static const char *refusal_of(actor_t *me, const device_pod_t *p, const Core__Pod *pod,
                              const Resource__ResourceClaim *claim) {
    arena_t *arena = actor_arena(me);
    const Meta__ObjectMeta *meta = object_meta_read(&claim->base);
    const Resource__DeviceAllocationResult *devices =
        allocation_devices(claim_status(claim)->allocation);
    bool is_shared =
        p->at < pod->spec->n_resourceclaims && pod->spec->resourceclaims[p->at]->resourceclaimname;
    const char *why = NULL, *older = older_uid(me, meta);
    if (!claim_is_reserved_for(claim, p->saved->uid) ||
        (!is_shared && !claim_is_owned_by(claim, pod)))
        return arena_printf(arena, "pod %s (%s) is not allowed to use ResourceClaim %s (%s)",
                            pod->metadata->name, p->saved->uid, meta->name, meta->uid);
    if (older)
        return arena_printf(arena,
                            "old ResourceClaim with same name %s and different UID %s still exists",
                            meta->name, older);
    for (size_t i = 0; !why && i < devices->n_results; i++)
        why = claim_driver_missing(me, or_empty(devices->results[i]->driver));
    return why;
}

static void add_part(actor_t *me, device_pod_t *p, const Meta__ObjectMeta *claim,
                     const char *driver) {
    for (size_t i = 0; i < p->saved->n_claims; i++)
        if (streq(p->saved->claims[i]->uid, claim->uid) &&
            streq(p->saved->claims[i]->driver, driver))
            return;
    Devices__Prepared *part = msg_new(&p->arena, &devices__prepared__descriptor);
    part->claim = arena_strdup(&p->arena, claim->name);
    part->uid = arena_strdup(&p->arena, claim->uid);
    part->driver = arena_strdup(&p->arena, driver);
    REPEATED_ADD(&p->arena, p->saved, claims, part);
    p->waits_for = devices_changed(me);
}

void claims_fetched(actor_t *me, uint64_t number, const Api__Reply *reply, const char *error) {
    device_pod_t *p = device_pod_called(me, number);
    const Core__Pod *pod = p && p->stage == STAGE_FETCH ? device_pod_object(me, p) : NULL;
    void *claim = NULL;
    if (!pod) return;
    if (!reply || api_reply_object(actor_arena(me), reply, &resourceclaim_kind, &claim))
        error = arena_printf(actor_arena(me), "fetch ResourceClaim %s: %s",
                             or_empty(claim_at(pod, p->at)), error ? error : "no object");
    else
        error = refusal_of(me, p, pod, claim);
    if (error) {
        device_pod_fail(me, p, error);
        return;
    }
    const Resource__DeviceAllocationResult *devices =
        allocation_devices(claim_status(claim)->allocation);
    for (size_t i = 0; i < devices->n_results; i++)
        add_part(me, p, object_meta_read(claim), devices->results[i]->driver);
    if (!devices->n_results) add_part(me, p, object_meta_read(claim), "");
    p->at++;
}

// ---- calling drivers ----------------------------------------------------------------------------
// Returns another pod that has this part of the claim; with `is_calling`, only one that is calling
// a driver about the claim.
static const device_pod_t *other_user(actor_t *me, const device_pod_t *p,
                                      const Devices__Prepared *part, bool is_calling) {
    const node_devices_t *d = node_devices(me);
    for (size_t i = 0; i < d->pods.len; i++) {
        const device_pod_t *other = d->pods.at[i];
        if (other == p ||
            (is_calling && !(other->is_busy && streq(or_empty(other->calling), part->uid))))
            continue;
        for (size_t k = 0; k < other->saved->n_claims; k++)
            if (streq(other->saved->claims[k]->uid, part->uid) &&
                streq(other->saved->claims[k]->driver, part->driver))
                return other;
    }
    return NULL;
}

// The calls about one claim do not overlap: a pod waits for the call of another one.
static void call_driver(actor_t *me, device_pod_t *p, const Devices__Prepared *part,
                        const char *method, const ProtobufCMessageDescriptor *reply_type,
                        plugin_reply_fn *on_done) {
    if (other_user(me, p, part, true)) return;
    Dra__Claim claim = {.base.descriptor = &dra__claim__descriptor,
                        .namespace_ = p->saved->namespace_,
                        .uid = part->uid,
                        .name = part->claim},
               *claims[] = {&claim};
    Dra__ClaimsRequest request = {.base.descriptor = &dra__claims_request__descriptor,
                                  .n_claims = 1,
                                  .claims = claims};
    const char *why =
        claim_driver_call(me, part->driver, method,
                          (plugin_call_t){NULL, &request.base, reply_type, DEVICES_CALL_TIMEOUT_MS,
                                          on_done, NULL, p->number});
    p->calling = part->uid;
    p->is_busy = !why;
    if (why) device_pod_fail(me, p, why);
}

static void call_failed(actor_t *me, device_pod_t *p, const char *method, const char *claim,
                        const char *why) {
    device_pod_fail(me, p,
                    arena_printf(actor_arena(me), "%s failed for ResourceClaim %s: %s", method,
                                 claim, why));
}

#define SKIPPED "the driver's answer does not name the claim"

static void on_prepared(actor_t *me, uint64_t number, const plugin_reply_t *reply) {
    device_pod_t *p = device_pod_called(me, number);
    if (!p) return;
    p->calling = NULL;
    if (p->stage != STAGE_PREPARE) return;
    Devices__Prepared *part = p->saved->claims[p->at];
    const Dra__NodePrepareResourcesResponse *all = reply->body;
    const Dra__NodePrepareResourceResponse *own = NULL;
    for (size_t i = 0; all && i < all->n_claims; i++)
        if (streq(all->claims[i]->key, part->uid)) own = all->claims[i]->value;
    if (!own || *own->error) {
        call_failed(me, p, "NodePrepareResources", part->claim,
                    own          ? own->error
                    : reply->err ? reply->message
                                 : SKIPPED);
        return;
    }
    own = msg_dup(&p->arena, &own->base);
    part->n_devices = own->n_devices;
    part->devices = own->devices;
    part->is_done = true;
    p->waits_for = devices_changed(me);
}

bool claims_prepare(actor_t *me, device_pod_t *p, const Core__Pod *pod) {
    for (; p->at < p->saved->n_claims; p->at++) {
        Devices__Prepared *part = p->saved->claims[p->at];
        part->is_done |= !*part->driver;
        if (part->is_done) continue;
        call_driver(me, p, part, "NodePrepareResources",
                    &dra__node_prepare_resources_response__descriptor, on_prepared);
        return false;
    }
    return true;
}

static void on_unprepared(actor_t *me, uint64_t number, const plugin_reply_t *reply) {
    device_pod_t *p = device_pod_called(me, number);
    if (!p) return;
    const Devices__Prepared *part = p->saved->claims[p->saved->n_claims - 1];
    const Dra__NodeUnprepareResourcesResponse *all = reply->body;
    const char *error = reply->err ? reply->message : SKIPPED;
    p->calling = NULL;
    for (size_t i = 0; all && i < all->n_claims; i++)
        if (streq(all->claims[i]->key, part->uid))
            error = all->claims[i]->value ? all->claims[i]->value->error : "";
    if (*error)
        call_failed(me, p, "NodeUnprepareResources", part->claim, error);
    else
        p->saved->n_claims--;
}

// Only the last pod of a claim on this node has it unprepared.
bool claims_unprepare(actor_t *me, device_pod_t *p) {
    for (; p->saved->n_claims; p->saved->n_claims--) {
        const Devices__Prepared *part = p->saved->claims[p->saved->n_claims - 1];
        if (!*part->driver || other_user(me, p, part, false)) continue;
        call_driver(me, p, part, "NodeUnprepareResources",
                    &dra__node_unprepare_resources_response__descriptor, on_unprepared);
        return false;
    }
    return true;
}
