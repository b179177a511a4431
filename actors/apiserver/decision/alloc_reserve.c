#include "actors/apiserver/decision/alloc_reserve.h"
#include "actors/shared/store_keys/keys.h"
#include "runtime/api/shares.h"

enum { RESERVE_DIVISOR = 32, COUNTED_BITS_MAX = 24 };

typedef struct {
    const char *what, *field;
    const char *prefix; // of its keys
    bool is_ipv6;
    int64_t size;
} alloc_pool_t;

static bool is_in(const alloc_pool_t *pool, const char *key) {
    return has_prefix(key, pool->prefix) && (strchr(key, ':') != NULL) == pool->is_ipv6;
}

static int64_t count_in(const alloc_pool_t *pool, const char *const *keys, size_t len) {
    int64_t count = 0;
    for (size_t i = 0; i < len; i++) count += is_in(pool, keys[i]);
    return count;
}

static int64_t count_addresses(const alloc_ranges_t *ranges, ip_family_t family) {
    int64_t size = 0;
    for (size_t i = 0; i <= ranges->further_len; i++) {
        cidr_t range = i ? ranges->further[i - 1] : ranges->services;
        if (range.ip.family != family) continue;
        int bits = 8 * (int)ip_len(range.ip) - range.bits;
        size += (INT64_C(1) << (bits < COUNTED_BITS_MAX ? bits : COUNTED_BITS_MAX)) -
                (family == IP_V4 ? 2 : 1);
    }
    return size;
}

// `namespace_prefix` ends with a slash.
static bool has_room(const alloc_pool_t *pool, const allocs_t *held, const char *namespace_prefix,
                     const alloc_plan_t *plan) {
    int64_t own =
        count_in(pool, plan->take, plan->take_len) - count_in(pool, plan->give, plan->give_len);
    int64_t reserve = pool->size / RESERVE_DIVISOR, left = pool->size - own;
    if (own <= 0 || !reserve || left - (int64_t)map_len(&held->owners) >= reserve) return true;
    const char *key;
    void *owner;
    for (size_t at = 0; map_next(&held->owners, &at, &key, &owner);) {
        if (!is_in(pool, key)) continue;
        left--;
        own += has_prefix(owner, namespace_prefix);
    }
    return left >= reserve || own <= left + 1;
}

void alloc_reserve_check(arena_t *arena, const alloc_ranges_t *ranges, const allocs_t *held,
                         const Meta__ObjectMeta *service, const alloc_plan_t *plan,
                         field_errors_t *errors) {
    if (!plan->take_len || shares_item_of_service(service).is_exempt) return;
    const char *ips = keys_ip(arena, ""), *ns = or_empty(service->namespace_);
    const alloc_pool_t pools[] = {
        {.what = "node ports",
         .field = "spec.ports",
         .prefix = KEYS_PORTS,
         .size = ranges->port_last - ranges->port_first + 1},
        {.what = "cluster IPs",
         .field = "spec.clusterIPs",
         .prefix = ips,
         .size = count_addresses(ranges, IP_V4)},
        {.what = "cluster IPs",
         .field = "spec.clusterIPs",
         .prefix = ips,
         .is_ipv6 = true,
         .size = count_addresses(ranges, IP_V6)},
    };
    for (size_t i = 0; i < LENGTH_OF(pools); i++)
        if (!has_room(&pools[i], held, arena_printf(arena, "%s/", ns), plan))
            field_forbidden(
                errors, pools[i].field,
                arena_printf(arena,
                             "namespace %s exceeds its share: the last %lld of the %lld "
                             "%s are kept for namespaces that have few",
                             ns, (long long)(pools[i].size / RESERVE_DIVISOR),
                             (long long)pools[i].size, pools[i].what));
}
