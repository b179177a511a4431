#include "actors/controllers/network/balancer_wishes.h"
#include "actors/shared/routing/load_balancer.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/fill.h"

enum { ADDRESSES_MAX_BYTES = 100 }; // one of each family

static const char *first_annotation(const Core__Service *service, const char *const *keys) {
    for (; *keys; keys++)
        if (!is_empty(object_annotation(&service->base, *keys)))
            return object_annotation(&service->base, *keys);
    return "";
}

const char *balancer_wishes_text(const Core__Service *service) {
    static const char *const keys[] = {"metallb.io/loadBalancerIPs",
                                       "metallb.universe.tf/loadBalancerIPs",
                                       "kube-vip.io/loadbalancerIPs", "lbipam.cilium.io/ips", NULL};
    return is_empty(service->spec->loadbalancerip) ? first_annotation(service, keys) : "";
}

static ip_t address_in(const char *list, ip_family_t family) {
    char copy[ADDRESSES_MAX_BYTES];
    snprintf(copy, sizeof copy, "%.*s", ADDRESSES_MAX_BYTES - 1, list);
    for (char *rest = copy, *item; (item = strsep(&rest, ", "));)
        if (ip_parse(item).family == family) return ip_parse(item);
    return (ip_t){0};
}

ip_t balancer_wishes_address(const Core__Service *service, ip_family_t family) {
    return address_in(balancer_wishes_text(service), family);
}

ip_t balancer_wishes_former(const Core__Service *service, ip_family_t family) {
    const Core__LoadBalancerStatus *now = service->status ? service->status->loadbalancer : NULL;
    if ((now && now->n_ingress) || balancer_wishes_names_address(service)) return (ip_t){0};
    return address_in(or_empty(object_annotation(&service->base, LOAD_BALANCER_FORMER_KEY)),
                      family);
}

const char *balancer_wishes_sharing_key(const Core__Service *service) {
    static const char *const keys[] = {"metallb.io/allow-shared-ip",
                                       "metallb.universe.tf/allow-shared-ip", NULL};
    return first_annotation(service, keys);
}

const char *balancer_wishes_pool(const Core__Service *service) {
    static const char *const keys[] = {"metallb.io/address-pool",
                                       "metallb.universe.tf/address-pool", NULL};
    return first_annotation(service, keys);
}

bool balancer_wishes_is_local(const Core__Service *service) {
    return streq(or_empty(service->spec->externaltrafficpolicy), "Local") &&
           !load_balancer_is_of_gateway(service);
}

static bool have_same_pods(const Core__Service *a, const Core__Service *b) {
    const Core__ServiceSpec *left = a->spec, *right = b->spec;
    if (!left->n_selector || left->n_selector != right->n_selector ||
        !streq(a->metadata->namespace_, b->metadata->namespace_))
        return false;
    for (size_t i = 0; i < left->n_selector; i++) {
        const char *value =
            str_entry_find(right->selector, right->n_selector, left->selector[i]->key);
        if (!value || !streq(value, or_empty(left->selector[i]->value))) return false;
    }
    return true;
}

bool balancer_wishes_names_address(const Core__Service *service) {
    return !is_empty(service->spec->loadbalancerip) || *balancer_wishes_text(service);
}

// With the policy Local, Services with different pods could need different nodes.
bool balancer_wishes_may_share(const Core__Service *a, const Core__Service *b) {
    const char *key = balancer_wishes_sharing_key(a);
    bool agree = (*key && streq(key, balancer_wishes_sharing_key(b))) ||
                 (balancer_wishes_names_address(a) && balancer_wishes_names_address(b) &&
                  streq(a->metadata->namespace_, b->metadata->namespace_));
    return agree && balancer_wishes_is_local(a) == balancer_wishes_is_local(b) &&
           (!balancer_wishes_is_local(a) || have_same_pods(a, b));
}
