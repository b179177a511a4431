#include "actors/apiserver/decision/addresses.h"
#include "actors/apiserver/decision/cluster_ports.h"
#include "actors/apiserver/decision/service_families.h"
#include "k8s/networking_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/helpers/network_settings.h"

const char *address_of_key(arena_t *arena, const char *alloc_key) {
    size_t len = strlen(keys_ip(arena, ""));
    return strncmp(alloc_key, keys_ip(arena, ""), len) == 0 ? alloc_key + len : NULL;
}

blob_t *address_stored(deciding_t *d, const char *ip) {
    Networking__IPAddress *address =
        MSG_NEW(d->arena, Networking__IPAddress, networking__ipaddress__descriptor);
    Meta__ObjectMeta *meta = object_meta(d->arena, &address->base);
    meta->name = ip;
    meta->uid = decide_uuid(d);
    meta->creationtimestamp = time_new(d->arena, d->world->now_wall_ms / 1000 * 1000);
    object_set_label(d->arena, &address->base, "ipaddress.kubernetes.io/ip-family",
                     strchr(ip, ':') ? "IPv6" : "IPv4");
    object_set_label(d->arena, &address->base, "ipaddress.kubernetes.io/managed-by",
                     "ipallocator.k8s.io");
    address->spec =
        MSG_NEW(d->arena, Networking__IPAddressSpec, networking__ipaddress_spec__descriptor);
    Networking__ParentReference *parent = address->spec->parentref =
        MSG_NEW(d->arena, Networking__ParentReference, networking__parent_reference__descriptor);
    parent->resource = "services";
    parent->namespace_ = d->r->ns;
    parent->name = object_meta_read(d->obj)->name;
    return object_encode_stored(&ipaddress_kind, &address->base);
}

// The object `kubernetes` only shows the cluster's own ranges.
static alloc_ranges_t all_ranges(const deciding_t *d) {
    alloc_ranges_t ranges = d->world->ranges;
    found_t objects = decide_list(d, &servicecidr_kind, "");
    cidr_t *further = ARENA_ARRAY(d->arena, cidr_t, 2 * objects.len + 1);
    further[0] = network_settings_of(decide_find(d, &configmap_kind, NETWORK_SETTINGS_NAMESPACE,
                                                 NETWORK_SETTINGS_NAME))
                     .service_range_ipv6;
    ranges.is_dual_stack = further[0].bits && ranges.services.ip.family == IP_V4;
    ranges.further = further;
    ranges.further_len = ranges.is_dual_stack;
    for (size_t i = 0; i < objects.len; i++) {
        const Networking__ServiceCIDR *one = (const Networking__ServiceCIDR *)objects.at[i];
        if (one->metadata->deletiontimestamp || streq(one->metadata->name, "kubernetes")) continue;
        cidr_t range;
        for (size_t k = 0; one->spec && k < one->spec->n_cidrs && k < 2; k++)
            if (cidr_parse_sloppy(one->spec->cidrs[k], &range))
                further[ranges.further_len++] = cidr_masked(range);
    }
    const Core__ServiceSpec *spec = ((const Core__Service *)d->obj)->spec;
    if (spec && !streq(or_empty(spec->type), "ClusterIP")) cluster_ports_reserve(d, &ranges);
    return ranges;
}

void address_choose_family(deciding_t *d) {
    if (d->r->stored != &service_kind || d->world->ranges.services.ip.family != IP_V6) return;
    Core__Service *service = (Core__Service *)d->obj;
    const Core__Service *old = (const Core__Service *)d->old;
    if (service->spec) service_prefer_ipv6(d->arena, service->spec, old ? old->spec : NULL);
}

static bool check_second_family(deciding_t *d) {
    const char *name = object_meta_read(d->obj)->name;
    if (d->world->ranges.services.ip.family != IP_V6 || !streq(name, NETWORK_SETTINGS_NAME) ||
        !streq(d->r->ns, NETWORK_SETTINGS_NAMESPACE) ||
        !network_settings_of((const Core__ConfigMap *)d->obj).pod_range_ipv6.bits)
        return true;
    return decide_fail_err(d, ERR_INVALID,
                           "this cluster has IPv6 alone; podRangeIPv6 and serviceRangeIPv6 are "
                           "for one that has IPv4");
}

bool decide_allocate(deciding_t *d, alloc_plan_t *ret_plan) {
    if (d->r->stored == &configmap_kind) return check_second_family(d);
    bool is_machine = d->r->stored == &machine_kind;
    if (d->r->stored != &service_kind && !is_machine) return true;
    field_errors_t errors = {.arena = d->arena};
    why_t why;
    rng_t same; // a dry run names the same address each time
    rng_init(&same, 0);
    err_t err = ERR_OK;
    alloc_ranges_t ranges = is_machine ? d->world->ranges : all_ranges(d);
    if (is_machine)
        machine_allocate(d->arena, d->world->allocs, (const Machines__Machine *)d->obj,
                         (const Machines__Machine *)d->old, &errors, ret_plan);
    else
        err = service_allocate(d->arena, &ranges, d->world->allocs, d->r->dry_run ? &same : &d->rng,
                               (Core__Service *)d->obj, (const Core__Service *)d->old, &errors,
                               ret_plan, &why);
    if (err) return decide_fail_err(d, err, why.text);
    if (errors.len == 0) return true;
    return decide_fail(d, status_invalid(d->arena, d->r->stored->group, d->r->stored->name,
                                         object_meta_read(d->obj)->name, &errors));
}
