#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/values/quantity.h"
#include "runtime/format/duration.h"

enum {
    LOAD_BALANCER,
    INGRESS,
    POLICIES,
    POD_NETWORK,
    SERVICES,
    POD_RANGE,
    SERVICE_RANGE,
    KUBELET_PORT,
    NODE_ADDRESSES,
    INGRESS_ADDRESS,
    INGRESS_TRUSTED,
    INGRESS_HEADERS,
    INGRESS_TIMEOUT,
    INGRESS_LOG,
    HELM_IMAGE
};
const network_option_t network_options[] = {
    [LOAD_BALANCER] = {"loadBalancer", "off nodes RANGE", "nodes",
                       "addresses for services of type LoadBalancer"},
    [INGRESS] = {"ingress", "off on", "on", "HAProxy serves the Ingresses of class troupe"},
    [POLICIES] = {"policies", "off on", "on", "nodes enforce NetworkPolicies"},
    [POD_NETWORK] = {"podNetwork", "routes auto wireguard none vxlan", "auto",
                     "how pods on different nodes reach each other"},
    [SERVICES] = {"services", "iptables nftables auto off", "auto",
                  "what routes services on each node"},
    [POD_RANGE] = {"podRangeIPv6", "none CIDR", "none", "dual stack: the IPv6 addresses of pods"},
    [SERVICE_RANGE] = {"serviceRangeIPv6", "none CIDR", "none",
                       "dual stack: the IPv6 addresses of services"},
    [KUBELET_PORT] = {"kubeletPort", "off on", "on", "nodes serve metrics and logs at port 10250"},
    [NODE_ADDRESSES] = {"loadBalancerAddresses", "first all", "all",
                        "with loadBalancer=nodes: the addresses of a node that serve"},
    [INGRESS_ADDRESS] = {"ingressAddress", "none ADDRESS", "none",
                         "one address of the Ingresses, which outlives each node"},
    [INGRESS_TRUSTED] = {"ingressTrustedProxies", "none CIDRS", "none",
                         "clients whose X-Forwarded headers reach the pods"},
    [INGRESS_HEADERS] = {"ingressHeaderSize", "32Ki SIZE", "32Ki",
                         "the most for all headers of a request or a response"},
    [INGRESS_TIMEOUT] = {"ingressTimeout", "10m DURATION", "10m",
                         "how long a request may be without traffic"},
    [INGRESS_LOG] = {"ingressLog", "errors off all", "errors",
                     "the requests that each node writes to its access log"},
    [HELM_IMAGE] = {HELM_IMAGE_KEY, "none IMAGE", "none",
                    "an image with `helm`; turns on HelmChart and HelmChartConfig"},
    {NULL},
};

// ---- the pool -----------------------------------------------------------------------------------

static ip_t last_of(cidr_t cidr) {
    ip_t ip = cidr.ip;
    for (size_t bit = (size_t)cidr.bits; bit < 8 * ip_len(ip); bit++)
        ip.at[bit / 8] |= 0x80 >> bit % 8;
    return ip;
}

// Excludes unspecified, loopback, link-local, multicast and broadcast addresses.
static bool is_usable(address_range_t range) {
    static const char *const special[] = {"0.0.0.0/8",   "127.0.0.0/8", "169.254.0.0/16",
                                          "224.0.0.0/3", "::/8",        "fe80::/10",
                                          "ff00::/8"};
    for (size_t i = 0; i < LENGTH_OF(special); i++) {
        cidr_t cidr;
        if (cidr_parse(special[i], &cidr) && ip_compare(cidr.ip, range.last) <= 0 &&
            ip_compare(range.first, last_of(cidr)) <= 0)
            return false;
    }
    return true;
}

// Reads FIRST-LAST, a CIDR or one address.
static bool read_range(char *text, address_range_t *ret_range) {
    cidr_t cidr;
    const char *first = strsep(&text, "-");
    if (!text && cidr_parse(first, &cidr))
        *ret_range = (address_range_t){cidr_masked(cidr).ip, last_of(cidr)};
    else
        *ret_range = (address_range_t){ip_parse(first), ip_parse(text ? text : first)};
    return ret_range->first.family && ret_range->last.family == ret_range->first.family &&
           ip_compare(ret_range->first, ret_range->last) <= 0;
}

static err_t read_pool(const char *text, address_pool_t *ret_pool, why_t *why) {
    char *copy CLEANUP(free_charp) = str_dup(text);
    address_pool_t pool = {0};
    for (char *rest = copy, *item; (item = strsep(&rest, ","));) {
        if (pool.len == ADDRESS_POOL_RANGES_MAX)
            return why_set(why, ERR_INVALID, "loadBalancer: more than %d ranges",
                           ADDRESS_POOL_RANGES_MAX);
        if (!read_range(item, &pool.at[pool.len]))
            return why_set(why, ERR_INVALID,
                           "loadBalancer \"%.80s\": choose off, nodes, or ranges such as "
                           "192.168.1.240-192.168.1.250,192.168.1.64/28",
                           text);
        if (!is_usable(pool.at[pool.len++]))
            return why_set(why, ERR_INVALID,
                           "loadBalancer \"%.80s\" has loopback, link-local or multicast "
                           "addresses: choose free addresses of the nodes' network",
                           text);
    }
    *ret_pool = pool;
    return ERR_OK;
}

bool address_pool_contains(const address_pool_t *pool, ip_t ip) {
    for (size_t i = 0; i < pool->len; i++)
        if (ip_compare(pool->at[i].first, ip) <= 0 && ip_compare(ip, pool->at[i].last) <= 0)
            return true;
    return false;
}

// ---- the ingress --------------------------------------------------------------------------------

static err_t set_ingress_address(ingress_settings_t *ingress, const char *value, why_t *why) {
    ip_t ip = ip_parse(value);
    if (!streq(value, "none") && !(ip.family && is_usable((address_range_t){ip, ip})))
        return why_set(why, ERR_INVALID,
                       "ingressAddress \"%.60s\": choose none, or a free address of the nodes' "
                       "network",
                       value);
    ingress->address = ip;
    return ERR_OK;
}

static err_t set_trusted_proxies(ingress_settings_t *ingress, const char *value, why_t *why) {
    char *copy CLEANUP(free_charp) = str_dup(value);
    ingress_settings_t next = *ingress;
    next.trusted_len = 0;
    for (char *rest = copy, *item; !streq(value, "none") && (item = strsep(&rest, ","));) {
        cidr_t range = {.ip = ip_parse(item), .bits = 8 * (int)ip_len(ip_parse(item))};
        if (next.trusted_len == INGRESS_TRUSTED_MAX ||
            !(range.ip.family || cidr_parse(item, &range)))
            return why_set(why, ERR_INVALID,
                           "ingressTrustedProxies \"%.80s\": choose none, or up to %d addresses "
                           "and networks, such as 192.168.1.2,10.244.0.0/16",
                           value, INGRESS_TRUSTED_MAX);
        next.trusted[next.trusted_len++] = cidr_masked(range);
    }
    *ingress = next;
    return ERR_OK;
}

static err_t set_header_size(ingress_settings_t *ingress, const char *value, why_t *why) {
    enum { BYTES_MIN = 15 << 10, BYTES_MAX = 256 << 10 };
    quantity_t size;
    int64_t bytes = quantity_parse(value, &size) ? 0 : quantity_value(size);
    if (bytes < BYTES_MIN || bytes > BYTES_MAX)
        return why_set(why, ERR_INVALID, "ingressHeaderSize \"%.40s\": choose 15Ki to 256Ki",
                       value);
    ingress->header_bytes = bytes;
    return ERR_OK;
}

static err_t set_timeout(ingress_settings_t *ingress, const char *value, why_t *why) {
    enum { MS_MIN = 1000, MS_MAX = 7 * 24 * 3600 * 1000, NANOS_PER_MS = 1000 * 1000 };
    int64_t nanos, ms = duration_parse(value, strlen(value), &nanos) ? 0 : nanos / NANOS_PER_MS;
    if (ms < MS_MIN || ms > MS_MAX)
        return why_set(why, ERR_INVALID, "ingressTimeout \"%.40s\": choose 1s to 168h", value);
    ingress->timeout_ms = ms;
    return ERR_OK;
}

// ---- the settings -------------------------------------------------------------------------------

// Returns the position of `word` among `words`, or -1.
static int position_of(const char *word, const char *words) {
    for (int position = 0; *words; position++) {
        size_t len = strcspn(words, " ");
        if (strlen(word) == len && strncmp(word, words, len) == 0) return position;
        words += len + (words[len] == ' ');
    }
    return -1;
}

static err_t set_load_balancer(network_settings_t *settings, const char *value, why_t *why) {
    address_pool_t pool = {0};
    err_t err = position_of(value, "off nodes") < 0 ? read_pool(value, &pool, why) : ERR_OK;
    if (err) return err;
    settings->has_load_balancer = !streq(value, "off");
    settings->pool = pool;
    return ERR_OK;
}

// A node's part of the pods' range is up to 16 bits longer, and needs 16 bits for its pods.
static err_t set_ipv6_range(network_settings_t *settings, size_t row, const char *value,
                            why_t *why) {
    enum { BITS_MIN = 16, POD_BITS_MAX = 96, SERVICE_BITS_MAX = 124 };
    bool is_of_pods = row == POD_RANGE;
    int bits_max = is_of_pods ? POD_BITS_MAX : SERVICE_BITS_MAX;
    cidr_t range = {0};
    bool is_valid = cidr_parse(value, &range) && range.ip.family == IP_V6 &&
                    range.bits >= BITS_MIN && range.bits <= bits_max &&
                    !ip_compare(range.ip, cidr_masked(range).ip);
    bool is_unicast = (range.ip.at[0] & 0xe0) == 0x20 || (range.ip.at[0] & 0xfe) == 0xfc;
    if (!streq(value, "none") && !(is_valid && is_unicast))
        return why_set(why, ERR_INVALID,
                       "%s \"%.60s\": choose none, or a global or unique local IPv6 range of /%d "
                       "to /%d, such as %s",
                       network_options[row].key, value, BITS_MIN, bits_max,
                       is_of_pods ? "fd00:10:244::/56" : "fd00:10:96::/112");
    *(is_of_pods ? &settings->pod_range_ipv6 : &settings->service_range_ipv6) = range;
    return ERR_OK;
}

static err_t set_helm_image(network_settings_t *settings, const char *value, why_t *why) {
    if (!*value || strpbrk(value, " \t\r\n") || strstr(value, "://"))
        return why_set(why, ERR_INVALID,
                       HELM_IMAGE_KEY " \"%.80s\": choose none, or an image such as alpine/helm",
                       value);
    settings->has_helm = !streq(value, "none");
    return ERR_OK;
}

static bool has_changed(cidr_t range, cidr_t before) {
    return before.bits && (range.bits != before.bits || ip_compare(range.ip, before.ip));
}

err_t network_settings_check(const network_settings_t *settings, const network_settings_t *before,
                             why_t *why) {
    cidr_t pods = settings->pod_range_ipv6, services = settings->service_range_ipv6;
    if (has_changed(pods, before->pod_range_ipv6) ||
        has_changed(services, before->service_range_ipv6))
        return why_set(why, ERR_INVALID,
                       "podRangeIPv6 and serviceRangeIPv6 cannot change once they are set: nodes "
                       "and services keep their addresses");
    if (!pods.bits != !services.bits)
        return why_set(why, ERR_INVALID, "set podRangeIPv6 and serviceRangeIPv6 together");
    if (pods.bits && cidr_overlaps(pods, services))
        return why_set(why, ERR_INVALID, "podRangeIPv6 and serviceRangeIPv6 must not overlap");
    if (settings->service_mode == SERVICE_MODE_OFF &&
        (settings->pod_network != POD_NETWORK_NONE || settings->has_load_balancer ||
         settings->ingress.address.family))
        return why_set(why, ERR_INVALID,
                       "services=off needs podNetwork=none, loadBalancer=off and "
                       "ingressAddress=none, because these features use the rules of services");
    return ERR_OK;
}

err_t network_settings_set(network_settings_t *settings, const char *key, const char *value,
                           why_t *why) {
    size_t row = 0;
    while (network_options[row].key && !streq(network_options[row].key, key)) row++;
    if (!network_options[row].key)
        return why_set(why, ERR_INVALID,
                       "unknown setting \"%.40s\": `troupe config explain` lists all", key);
    if (row == LOAD_BALANCER) return set_load_balancer(settings, value, why);
    if (row == POD_RANGE || row == SERVICE_RANGE) return set_ipv6_range(settings, row, value, why);
    if (row == HELM_IMAGE) return set_helm_image(settings, value, why);
    if (row == INGRESS_ADDRESS) return set_ingress_address(&settings->ingress, value, why);
    if (row == INGRESS_TRUSTED) return set_trusted_proxies(&settings->ingress, value, why);
    if (row == INGRESS_HEADERS) return set_header_size(&settings->ingress, value, why);
    if (row == INGRESS_TIMEOUT) return set_timeout(&settings->ingress, value, why);
    int position = position_of(value, network_options[row].values);
    if (position < 0)
        return why_set(why, ERR_INVALID, "%s \"%.40s\": choose one of: %s", key, value,
                       network_options[row].values);
    if (row == INGRESS) settings->has_ingress = position;
    if (row == POLICIES) settings->has_policies = position;
    if (row == KUBELET_PORT) settings->has_kubelet_port = position;
    if (row == NODE_ADDRESSES) settings->balances_all_addresses = position;
    if (row == INGRESS_LOG) settings->ingress.log = (ingress_log_t)position;
    if (row == POD_NETWORK) settings->pod_network = (pod_network_t)position;
    if (row == SERVICES) settings->service_mode = (service_mode_t)position;
    return ERR_OK;
}

bool network_settings_have_effect(const Core__ConfigMap *map) {
    for (const network_option_t *option = network_options; map && option->key; option++) {
        const char *value = str_entry_find(map->data, map->n_data, option->key);
        if (value && position_of(value, option->values) != 0) return true;
    }
    return false;
}

network_settings_t network_settings_over(network_settings_t last, const Core__ConfigMap *map) {
    if (!map) return last;
    for (size_t i = 0; i < map->n_data; i++)
        if (network_settings_set(&last, or_empty(map->data[i]->key), or_empty(map->data[i]->value),
                                 NULL))
            continue; // written by a later release
    last.has_proxy_pages = !object_annotation(&map->base, NETWORK_SETTINGS_UPGRADED) ||
                           network_settings_have_effect(map);
    return last;
}

static bool has_key(const Core__ConfigMap *map, size_t row) {
    return map && str_entry_find(map->data, map->n_data, network_options[row].key);
}

network_settings_t network_settings_of(const Core__ConfigMap *map) {
    network_settings_t closed = {.has_policies = has_key(map, POLICIES),
                                 .pod_network = has_key(map, POD_NETWORK) ? POD_NETWORK_WIREGUARD
                                                                          : POD_NETWORK_ROUTES};
    return network_settings_over(closed, map);
}

static Core__ConfigMap *new_map(arena_t *arena, bool is_upgraded) {
    Core__ConfigMap *map = MSG_NEW(arena, Core__ConfigMap, core__config_map__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &map->base);
    meta->namespace_ = NETWORK_SETTINGS_NAMESPACE;
    meta->name = NETWORK_SETTINGS_NAME;
    if (is_upgraded) object_set_annotation(arena, &map->base, NETWORK_SETTINGS_UPGRADED, "true");
    map->data = ARENA_ARRAY(arena, Core__ConfigMap__DataEntry *, LENGTH_OF(network_options));
    for (const network_option_t *option = network_options; option->key; option++) {
        Core__ConfigMap__DataEntry *entry =
            MSG_NEW(arena, Core__ConfigMap__DataEntry, core__config_map__data_entry__descriptor);
        entry->key = option->key;
        entry->value = is_upgraded
                           ? arena_strndup(arena, option->values, strcspn(option->values, " "))
                           : option->initial;
        map->data[map->n_data++] = entry;
    }
    return map;
}

Core__ConfigMap *network_settings_initial(arena_t *arena) { return new_map(arena, false); }
Core__ConfigMap *network_settings_upgraded(arena_t *arena) { return new_map(arena, true); }
