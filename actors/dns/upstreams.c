#include "actors/dns/upstreams.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/number.h"
#include <arpa/inet.h>

enum { NODES_MAX = 10 * 1000, ROUTES_MAX = 1000 };
#define BLANKS " \t\r\n"

// ---- servers -----------------------------------------------------------------------------------
bool dns_server_parse(const char *text, dns_server_t *ret) {
    char ip[INET6_ADDRSTRLEN];
    bool is_bracketed = *text == '[';
    const char *colon = strchr(text, ':'), *end = text + strlen(text), *port = NULL;
    if (is_bracketed) {
        text++;
        end = strchr(text, ']');
        if (!end || (end[1] && end[1] != ':')) return false;
        if (end[1]) port = end + 2;
    } else if (colon && !strchr(colon + 1, ':')) {
        end = colon;
        port = colon + 1;
    }
    if ((size_t)(end - text) >= sizeof ip) return false;
    snprintf(ip, sizeof ip, "%.*s", (int)(end - text), text);
    *ret = (dns_server_t){0};
    struct sockaddr_in *v4 = (void *)&ret->address;
    int64_t number = DNS_PORT;
    if (port && !number_parse(port, 1, UINT16_MAX, &number)) return false;
    if (!is_bracketed && inet_pton(AF_INET, ip, &v4->sin_addr) == 1) {
        v4->sin_family = AF_INET;
        v4->sin_port = htons((uint16_t)number);
        ret->len = sizeof *v4;
        return true;
    }
    ret->address.sin6_family = AF_INET6;
    ret->address.sin6_port = htons((uint16_t)number);
    ret->len = sizeof ret->address;
    return inet_pton(AF_INET6, ip, &ret->address.sin6_addr) == 1;
}

static void add_server(dns_route_t *route, const char *text, const char *own, const char *source,
                       text_t *complaints) {
    if (route->len == DNS_SERVERS_MAX || streq(text, own)) return;
    if (dns_server_parse(text, &route->servers[route->len]))
        route->len++;
    else
        text_addf(complaints, "%s: \"%s\" is not the address of a server\n", source, text);
}

// ---- the node's resolv.conf --------------------------------------------------------------------
static void read_resolv_conf(dns_route_t *route, const char *text, const char *own,
                             text_t *complaints) {
    arena_t arena = {0};
    char *rest = NULL, *words;
    for (char *line = strtok_r(arena_strdup(&arena, text), "\n", &rest); line;
         line = strtok_r(NULL, "\n", &rest)) {
        const char *word = strtok_r(line, BLANKS, &words);
        if (word && streq(word, "nameserver") && (word = strtok_r(NULL, BLANKS, &words)))
            add_server(route, word, own, "resolv.conf", complaints);
    }
    arena_done(&arena);
}

// ---- the ConfigMap -----------------------------------------------------------------------------
static const node_t *parse_value(arena_t *arena, const Core__ConfigMap *map, const char *key,
                                 node_type_t type, text_t *complaints) {
    node_t *node = NULL;
    why_t why = {0};
    for (size_t i = 0; map && i < map->n_data; i++) {
        const char *value = or_empty(map->data[i]->value);
        if (!streq(map->data[i]->key, key)) continue;
        err_t err = node_parse_json(arena, value, strlen(value), NODES_MAX, &node, &why);
        if (!err && node->type == type) return node;
        text_addf(complaints, "ConfigMap kube-system/kube-dns: %s: %s\n", key,
                  err                 ? why.text
                  : type == NODE_LIST ? "want a list of addresses"
                                      : "want domains with lists of addresses");
    }
    return NULL;
}

static void add_servers(dns_route_t *route, const node_t *list, const char *own,
                        text_t *complaints) {
    for (const node_t *n = list->type == NODE_LIST ? list->first : NULL; n; n = n->next)
        if (n->type == NODE_STRING)
            add_server(route, n->text, own, "ConfigMap kube-system/kube-dns", complaints);
}

void dns_routes_read(dns_routes_t *routes, const char *resolv_conf, const Core__ConfigMap *map,
                     const char *own, text_t *complaints) {
    arena_t arena = {0};
    dns_route_t all = {.domain = {{0}, 1}};
    vec_reset(routes);
    const node_t *servers = parse_value(&arena, map, "upstreamNameservers", NODE_LIST, complaints);
    if (servers) add_servers(&all, servers, own, complaints);
    if (!all.len) read_resolv_conf(&all, resolv_conf, own, complaints);
    vec_push(routes, all);
    const node_t *stubs = parse_value(&arena, map, "stubDomains", NODE_MAP, complaints);
    for (const node_t *n = stubs ? stubs->first : NULL; n && routes->len < ROUTES_MAX;
         n = n->next) {
        dns_route_t stub = {0};
        if (!dns_name_parse(n->key, &stub.domain)) {
            text_addf(complaints, "ConfigMap kube-system/kube-dns: \"%s\" is not a domain\n",
                      n->key);
            continue;
        }
        add_servers(&stub, n, own, complaints);
        if (stub.len) vec_push(routes, stub);
    }
    arena_done(&arena);
}

const dns_route_t *dns_route_of(const dns_routes_t *routes, const dns_name_t *name) {
    const dns_route_t *best = NULL;
    for (size_t i = 0; i < routes->len; i++) {
        const dns_route_t *r = &routes->at[i];
        if (r->len && dns_name_below(name, &r->domain) >= 0 &&
            (!best || r->domain.len > best->domain.len))
            best = r;
    }
    return best;
}
