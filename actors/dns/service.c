#include "actors/dns/service.h"
#include "actors/shared/network/node_dns.h"
#include "runtime/api/codec/codec.h"
#include "runtime/client/api_client.h"
#include "runtime/format/ip.h"
#include "runtime/format/json_writer.h"

// The usual address is the tenth of the range, of which default/kubernetes has the first.
enum { USUAL_OFFSET = 9 };
#define PORTS                                     \
    "[{'name':'dns','port':%d,'protocol':'UDP'}," \
    "{'name':'dns-tcp','port':%d,'protocol':'TCP'}]"
#define METADATA                                                         \
    "'metadata':{'name':'kube-dns','namespace':'kube-system','labels':{" \
    "'k8s-app':'kube-dns','kubernetes.io/cluster-service':'true'}}"

static const Core__Service *find(const dns_names_t *names, const char *key) {
    const record_t *record = map_get(&names->services, key);
    const Core__Service *s = record ? RECORD_AS(Core__Service, record) : NULL;
    return s && s->spec ? s : NULL;
}

const char *dns_service_address(const dns_names_t *names, bool *ret_is_own) {
    const Core__Service *s = find(names, DNS_SERVICE);
    const char *const *ips;
    *ret_is_own = s && !s->spec->n_selector;
    return s && dns_service_ips(s->spec, &ips) ? ips[0] : "";
}

static const char *usual_address(arena_t *arena, const dns_names_t *names) {
    const Core__Service *api = find(names, "default/kubernetes");
    ip_t ip = ip_parse(api ? api->spec->clusterip : NULL);
    return ip_print(arena, ip_add(ip, USUAL_OFFSET));
}

static void create(actor_t *me, const kind_t *k, const char *json, uint64_t tag) {
    void *object;
    why_t why;
    err_t err = json_read_msg(actor_arena(me), k->type, json, strlen(json), true, &object, &why);
    assert(!err);
    api_create(me, k, object, tag);
}

static bool has_port(const Discovery__EndpointSlice *slice, int32_t port) {
    for (size_t i = 0; i < slice->n_ports; i++)
        if (slice->ports[i]->port == port) return true;
    return false;
}

static bool has_endpoint(const dns_names_t *names, const char *ip, int32_t port) {
    for (const dns_link_t *at = map_get(&names->endpoints, ip); at; at = at->next)
        for (const dns_link_t *own = map_get(&names->of_services, DNS_SERVICE); own;
             own = own->next)
            if (own->slice == at->slice && has_port(at->slice, port)) return true;
    return false;
}

bool dns_service_publish(actor_t *me, const dns_names_t *names, bool is_usual_taken, int32_t port,
                         uint64_t tag) {
    arena_t *arena = actor_arena(me);
    if (!map_get(&names->services, DNS_SERVICE)) {
        const char *ip = is_usual_taken ? "" : usual_address(arena, names);
        create(me, &service_kind,
               json_printf(arena, "{" METADATA ",'spec':{'clusterIP':'%s','ports':" PORTS "}}", ip,
                           NODE_DNS_ASKED_PORT, NODE_DNS_ASKED_PORT),
               tag);
        return true;
    }
    bool is_own;
    const char *ip = dns_service_address(names, &is_own);
    if (!*ip || !is_own || has_endpoint(names, ip, port)) return false;
    // Without endpoints the proxies reject what the nodes themselves ask. One of the two requests
    // fails: the object is there already, or not yet.
    const char *subsets =
        json_printf(arena, "'subsets':[{'addresses':[{'ip':'%s'}],'ports':" PORTS "}]", ip, port,
                    port);
    create(me, &endpoints_kind, json_printf(arena, "{" METADATA ",%s}", subsets), 0);
    api_patch(me, &endpoints_kind, "kube-system", "kube-dns", NULL, API__PATCH__TYPE__MERGE,
              arena_printf(arena, "{%s}", subsets), 0, 0);
    return true;
}
