#include "actors/controllers/network/mirror_plan.h"
#include "actors/controllers/common/metadata_merge.h"
#include "actors/controllers/common/owned.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/hash.h"

#define MANAGED_BY   "endpointslice.kubernetes.io/managed-by"
#define MANAGER      "endpointslicemirroring-controller.k8s.io"
#define SKIP         "endpointslice.kubernetes.io/skip-mirror"
#define LEADER       "control-plane.alpha.kubernetes.io/leader"
#define LAST_APPLIED "kubectl.kubernetes.io/last-applied-configuration"
#define LAST_CHANGE  "endpoints.kubernetes.io/last-change-trigger-time"

typedef Discovery__EndpointSlice mirror_slice_t;
typedef struct {
    const mirror_view_t *view;
    arena_t *arena;
    mirror_slice_t **wanted;
    size_t wanted_len;
    uint64_t names; // seed: a creation that is repeated takes the same name
} mirror_planning_t;

bool mirror_made(const ProtobufCMessage *slice) {
    const char *by = object_label(slice, MANAGED_BY);
    return by && streq(by, MANAGER);
}

static bool is_mirrored(const mirror_view_t *v) {
    if (!v->service || !v->endpoints || (v->service->spec && v->service->spec->n_selector))
        return false;
    const ProtobufCMessage *endpoints = &v->endpoints->base;
    const char *skip = object_label(endpoints, SKIP);
    return !object_meta_read(endpoints)->deletiontimestamp && !(skip && streq(skip, "true")) &&
           !object_annotation(endpoints, LEADER);
}

// ---- slices -------------------------------------------------------------------------------------
static Discovery__EndpointPort **ports_of(arena_t *arena, const Core__EndpointSubset *subset) {
    Discovery__EndpointPort **ports =
        ARENA_ARRAY(arena, Discovery__EndpointPort *, subset->n_ports + 1);
    for (size_t i = 0; i < subset->n_ports; i++) {
        const Core__EndpointPort *from = subset->ports[i];
        ports[i] = MSG_NEW(arena, Discovery__EndpointPort, discovery__endpoint_port__descriptor);
        ports[i]->name = or_empty(from->name);
        ports[i]->protocol = is_empty(from->protocol) ? "TCP" : from->protocol;
        ports[i]->has_port = true;
        ports[i]->port = from->port;
        ports[i]->appprotocol = from->appprotocol;
    }
    return ports;
}

static bool is_alike(const mirror_slice_t *slice, const char *family,
                     Discovery__EndpointPort *const *ports, size_t len) {
    if (!streq(or_empty(slice->addresstype), family) || slice->n_ports != len) return false;
    for (size_t i = 0; i < len; i++)
        if (!msg_equal(&slice->ports[i]->base, &ports[i]->base)) return false;
    return true;
}

// Labels and annotations of the Endpoints go along.
static void copy_metadata(mirror_planning_t *p, mirror_slice_t *slice) {
    const Meta__ObjectMeta *from = p->view->endpoints->metadata;
    metadata_merge_labels(p->arena, &slice->base, from->labels, from->n_labels);
    object_set_label(p->arena, &slice->base, "kubernetes.io/service-name", from->name);
    object_set_label(p->arena, &slice->base, MANAGED_BY, MANAGER);
    metadata_merge_annotations(p->arena, &slice->base, from->annotations, from->n_annotations);
    object_set_annotation(p->arena, &slice->base, LAST_APPLIED, NULL);
    object_set_annotation(p->arena, &slice->base, LAST_CHANGE, NULL);
}

static mirror_slice_t *new_slice(mirror_planning_t *p, const char *family,
                                 Discovery__EndpointPort **ports, size_t len) {
    const Meta__ObjectMeta *of = p->view->endpoints->metadata;
    mirror_slice_t *slice =
        MSG_NEW(p->arena, mirror_slice_t, discovery__endpoint_slice__descriptor);
    slice->metadata = MSG_NEW(p->arena, Meta__ObjectMeta, meta__object_meta__descriptor);
    slice->metadata->namespace_ = of->namespace_;
    slice->metadata->generatename = arena_printf(p->arena, "%s-", of->name);
    slice->metadata->ownerreferences = ARENA_NEW(p->arena, Meta__OwnerReference *);
    slice->metadata->ownerreferences[0] = controller_reference(p->arena, "v1", "Endpoints", of);
    slice->metadata->n_ownerreferences = 1;
    copy_metadata(p, slice);
    slice->addresstype = family;
    slice->ports = ports;
    slice->n_ports = len;
    slice->endpoints = ARENA_ARRAY(p->arena, Discovery__Endpoint *, MIRRORED_ADDRESSES_MAX);
    return p->wanted[p->wanted_len++] = slice;
}

static mirror_slice_t *slice_for(mirror_planning_t *p, const Core__EndpointSubset *subset,
                                 const char *family) {
    Discovery__EndpointPort **ports = ports_of(p->arena, subset);
    for (size_t i = 0; i < p->wanted_len; i++)
        if (is_alike(p->wanted[i], family, ports, subset->n_ports)) return p->wanted[i];
    return new_slice(p, family, ports, subset->n_ports);
}

// `slices` has the subset's slice of each family, once it is known.
static void add_address(mirror_planning_t *p, const Core__EndpointSubset *subset,
                        mirror_slice_t *slices[2], const Core__EndpointAddress *address,
                        bool is_ready) {
    bool is_ipv6 = strchr(or_empty(address->ip), ':');
    if (!slices[is_ipv6]) slices[is_ipv6] = slice_for(p, subset, is_ipv6 ? "IPv6" : "IPv4");
    mirror_slice_t *slice = slices[is_ipv6];
    if (slice->n_endpoints == MIRRORED_ADDRESSES_MAX) return;
    Discovery__Endpoint *e =
        MSG_NEW(p->arena, Discovery__Endpoint, discovery__endpoint__descriptor);
    e->addresses = arena_dup(p->arena, &address->ip, sizeof address->ip);
    e->n_addresses = 1;
    e->conditions = MSG_NEW(p->arena, Discovery__EndpointConditions,
                            discovery__endpoint_conditions__descriptor);
    e->conditions->has_ready = true;
    e->conditions->ready = is_ready;
    e->hostname = is_empty(address->hostname) ? NULL : address->hostname;
    e->nodename = address->nodename;
    e->targetref = address->targetref;
    slice->endpoints[slice->n_endpoints++] = e;
}

static void want_slices(mirror_planning_t *p) {
    const Core__Endpoints *e = p->view->endpoints;
    p->wanted = ARENA_ARRAY(p->arena, mirror_slice_t *, 2 * e->n_subsets + 1); // two families
    for (size_t i = 0; i < e->n_subsets; i++) {
        const Core__EndpointSubset *s = e->subsets[i];
        mirror_slice_t *slices[2] = {0};
        for (size_t j = 0; j < s->n_addresses; j++)
            add_address(p, s, slices, s->addresses[j], true);
        for (size_t j = 0; j < s->n_notreadyaddresses; j++)
            add_address(p, s, slices, s->notreadyaddresses[j], false);
    }
}

// ---- against what is there ----------------------------------------------------------------------
static mirror_slice_t *take_wanted(mirror_planning_t *p, const mirror_slice_t *was) {
    for (size_t i = 0; i < p->wanted_len; i++) {
        mirror_slice_t *wanted = p->wanted[i];
        if (!wanted || !is_alike(was, wanted->addresstype, wanted->ports, wanted->n_ports))
            continue;
        p->wanted[i] = NULL;
        return wanted;
    }
    return NULL;
}

// The wanted slice in the place of the present one.
static void replace(mirror_planning_t *p, const mirror_slice_t *was, mirror_slice_t *wanted,
                    endpoints_plan_t *plan) {
    Meta__ObjectMeta *meta = msg_dup(p->arena, &was->metadata->base);
    meta->labels = wanted->metadata->labels;
    meta->n_labels = wanted->metadata->n_labels;
    meta->annotations = wanted->metadata->annotations;
    meta->n_annotations = wanted->metadata->n_annotations;
    meta->ownerreferences = wanted->metadata->ownerreferences;
    meta->n_ownerreferences = wanted->metadata->n_ownerreferences;
    wanted->metadata = meta;
    if (!msg_equal(&was->base, &wanted->base))
        plan->actions[plan->actions_len++] = (endpoints_action_t){ENDPOINTS_UPDATE, &wanted->base};
}

static const char *free_name(mirror_planning_t *p) {
    for (;;) {
        const char *name = generated_name(p->arena, p->view->endpoints->metadata->name, &p->names);
        bool is_taken = false;
        for (size_t i = 0; i < p->view->slices_len; i++)
            is_taken |= streq(p->view->slices[i]->metadata->name, name);
        if (!is_taken) return name;
    }
}

void mirror_plan(const mirror_view_t *view, arena_t *arena, endpoints_plan_t *ret_plan) {
    mirror_planning_t p = {.view = view, .arena = arena};
    if (is_mirrored(view)) {
        const char *uid = or_empty(view->endpoints->metadata->uid);
        p.names = hash_fnv64a(uid, strlen(uid));
        want_slices(&p);
    }
    *ret_plan = (endpoints_plan_t){
        .actions = ARENA_ARRAY(arena, endpoints_action_t, view->slices_len + p.wanted_len + 1)};
    for (size_t i = 0; i < view->slices_len; i++) {
        mirror_slice_t *wanted = take_wanted(&p, view->slices[i]);
        if (wanted)
            replace(&p, view->slices[i], wanted, ret_plan);
        else
            ret_plan->actions[ret_plan->actions_len++] =
                (endpoints_action_t){ENDPOINTS_DELETE, &view->slices[i]->base};
    }
    for (size_t i = 0; i < p.wanted_len; i++) {
        if (!p.wanted[i]) continue;
        p.wanted[i]->metadata->name = free_name(&p);
        ret_plan->actions[ret_plan->actions_len++] =
            (endpoints_action_t){ENDPOINTS_CREATE, &p.wanted[i]->base};
    }
}
