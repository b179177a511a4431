// dns_restriction - limits what the DNS server of a node may write. It runs without root and reads
// the packets of pods, so it must not be able to redirect the queries of other nodes.
//
// It may create the Service kube-dns, and point its Endpoints at the Service's own address.
// Webhooks and policies do not see these writes.
#include "actors/apiserver/admission/plugins.h"
#include "actors/shared/network/node_dns.h"
#include "runtime/api/check.h"
#include "runtime/base/text.h"

#define DNS_NAME "kube-dns"

static bool is_plain_metadata(const Meta__ObjectMeta *meta) {
    for (size_t i = 0; i < meta->n_labels; i++) {
        const char *key = or_empty(meta->labels[i]->key);
        if (!streq(key, "k8s-app") && !streq(key, "kubernetes.io/cluster-service")) return false;
    }
    return !meta->n_annotations && !meta->n_finalizers && !meta->n_ownerreferences;
}

static bool is_same_metadata(const Meta__ObjectMeta *a, const Meta__ObjectMeta *b) {
    Meta__ObjectMeta same = *a;
    same.n_managedfields = b->n_managedfields;
    same.managedfields = b->managedfields;
    same.resourceversion = b->resourceversion;
    return msg_equal(&same.base, &b->base);
}

static bool is_plain_service(const Core__ServiceSpec *spec) {
    if (!spec || spec->n_selector || spec->n_externalips || !spec->n_ports) return false;
    for (size_t i = 0; i < spec->n_ports; i++)
        if (spec->ports[i]->port != NODE_DNS_ASKED_PORT) return false;
    return (is_empty(spec->type) || streq(spec->type, "ClusterIP")) &&
           !streq(or_empty(spec->clusterip), "None");
}

static bool leads_to_service(const Core__Endpoints *endpoints, const Core__Service *service,
                             int32_t port) {
    if (!service || !service->spec || service->spec->n_selector || endpoints->n_subsets != 1)
        return false;
    const Core__EndpointSubset *subset = endpoints->subsets[0];
    for (size_t i = 0; i < subset->n_ports; i++)
        if (subset->ports[i]->port != port) return false;
    return subset->n_ports && subset->n_addresses == 1 && !subset->n_notreadyaddresses &&
           streq(or_empty(subset->addresses[0]->ip), or_empty(service->spec->clusterip));
}

bool dns_restriction_check(deciding_t *d) {
    const request_t *r = d->r;
    bool is_service = r->stored == &service_kind;
    if (!identity_is_role(&r->who, "dns") || !d->obj ||
        !(is_service || r->stored == &endpoints_kind))
        return true;
    const Meta__ObjectMeta *meta = object_meta_read(d->obj);
    if (!streq(or_empty(meta->name), DNS_NAME))
        return plugin_forbid(d, "the DNS server of a node can only create objects named " DNS_NAME);
    if (d->old ? !is_same_metadata(meta, object_meta_read(d->old)) : !is_plain_metadata(meta))
        return plugin_forbid(d, "the DNS server of a node cannot set this metadata");
    if (is_service)
        return is_plain_service(((const Core__Service *)d->obj)->spec) ||
               plugin_forbid(d, "the DNS server of a node can only create a ClusterIP Service "
                                "for port 53, without a selector");
    const network_settings_t settings = network_settings_of(
        decide_find(d, &configmap_kind, NETWORK_SETTINGS_NAMESPACE, NETWORK_SETTINGS_NAME));
    return leads_to_service((const Core__Endpoints *)d->obj,
                            decide_find(d, &service_kind, r->ns, DNS_NAME),
                            node_dns_endpoint_port(settings.service_mode)) ||
           plugin_forbid(d,
                         "the DNS server of a node can only point " DNS_NAME
                         " at the Service's own address, with the port that the setting services "
                         "requires");
}
