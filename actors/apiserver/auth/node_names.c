#include "actors/apiserver/auth/node_names.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"
#include <strings.h>

static bool matches_name(const char *pattern, const char *name) {
    const char *domain = strchr(name, '.');
    if (has_prefix(pattern, "*.")) return domain && strcasecmp(pattern + 1, domain) == 0;
    return strcasecmp(pattern, name) == 0;
}

// Returns NULL if the name is free.
static const char *owner_of_name(const node_names_view_t *v, const char *name) {
    static const char *const of_api[] = {"localhost", "kubernetes", "kubernetes.default"};
    if (str_list_has(of_api, LENGTH_OF(of_api), name)) return "the API";
    if (has_suffix(name, ".svc") || strstr(name, ".svc.")) return "services";
    for (size_t i = 0; !v->gateway_address && i < v->reserved_len; i++)
        if (matches_name(v->reserved[i].name, name)) return v->reserved[i].owner;
    return NULL;
}

static const char *owner_of_address(const node_names_view_t *v, ip_t ip) {
    // The last range has the IPv6 forms of IPv4 addresses, which some clients take as equal.
    static const char *const local[] = {"0.0.0.0/8", "127.0.0.0/8", "::/8"};
    if (v->gateway_address && ip_compare(ip, ip_parse(v->gateway_address)) == 0) return NULL;
    for (size_t i = 0; i < LENGTH_OF(local); i++) {
        cidr_t range;
        if (cidr_parse(local[i], &range) && cidr_contains(range, ip)) return "every machine";
    }
    if (cidr_contains(v->services, ip)) return "services";
    for (size_t i = 0; i < v->reserved_len; i++)
        if (ip_compare(ip, ip_parse_sloppy(v->reserved[i].name)) == 0) return v->reserved[i].owner;
    return NULL;
}

void node_names_reported(arena_t *arena, const Core__NodeStatus *status,
                         const char *ret_addresses[static NODE_NAMES_ADDRESSES_MAX + 1]) {
    size_t len = 0;
    for (size_t i = 0; status && i < status->n_addresses && len < NODE_NAMES_ADDRESSES_MAX; i++) {
        ip_t ip = ip_parse(status->addresses[i]->address);
        const char *text = ip_print(arena, ip);
        if (ip.family && !str_list_has(ret_addresses, len, text)) ret_addresses[len++] = text;
    }
    ret_addresses[len] = NULL;
}

static bool is_free(const char *name, const char *owner, text_t *left_out) {
    if (owner) text_addf(left_out, "%s%s belongs to %s", left_out->len ? "; " : "", name, owner);
    return !owner;
}

node_names_t node_names(arena_t *arena, const node_names_view_t *v) {
    node_names_t names = {0};
    text_t left_out = {.arena = arena};
    // Some clients compare an address with the DNS names, too.
    if (!ip_parse_sloppy(v->node).family && is_free(v->node, owner_of_name(v, v->node), &left_out))
        names.dns_names[0] = v->node;
    const char *reported[NODE_NAMES_ADDRESSES_MAX + 1];
    node_names_reported(arena, v->status, reported);
    for (size_t i = 0, len = 0; reported[i]; i++)
        if (is_free(reported[i], owner_of_address(v, ip_parse(reported[i])), &left_out))
            names.addresses[len++] = reported[i];
    names.left_out = text_str(&left_out);
    return names;
}
