#include "actors/apiserver/http/server_names.h"
#include "runtime/api/check.h"

enum { OWN_NAMES_MAX = 10 };

static void add_once(const char **list, const char *name) {
    if (is_empty(name)) return;
    while (*list && !streq(*list, name)) list++;
    *list = name;
}

server_names_t server_names(arena_t *arena, const gateway_args_t *args, const char *node,
                            const char *service_ip, const char *api_host) {
    // The last one stays with another domain, since it is the issuer of tokens.
    static const char *const usual[] = {"localhost", "kubernetes", "kubernetes.default",
                                        "kubernetes.default.svc",
                                        "kubernetes.default.svc.cluster.local"};
    size_t room = OWN_NAMES_MAX + args->cert_sans.len + 1;
    const server_names_t all = {ARENA_ARRAY(arena, const char *, room),
                                ARENA_ARRAY(arena, const char *, room)};
    for (size_t i = 0; i < LENGTH_OF(usual); i++) add_once(all.dns_names, usual[i]);
    if (!is_empty(args->cluster_domain))
        add_once(all.dns_names,
                 arena_printf(arena, "kubernetes.default.svc.%s", args->cluster_domain));
    add_once(all.dns_names, node);
    add_once(all.addresses, "127.0.0.1");
    if (ip_is_v6(args->node_ip)) add_once(all.addresses, "::1");
    add_once(all.addresses, service_ip);
    add_once(all.addresses, args->node_ip);
    add_once(ip_parse(api_host).family ? all.addresses : all.dns_names, api_host);
    if (ip_parse_sloppy(args->address).family && !gateway_listens_on_all(args))
        add_once(all.addresses, args->address);
    for (size_t i = 0; i < args->cert_sans.len; i++) {
        const char *name = args->cert_sans.at[i];
        add_once(ip_parse_sloppy(name).family == IP_NONE ? all.dns_names : all.addresses, name);
    }
    return all;
}
