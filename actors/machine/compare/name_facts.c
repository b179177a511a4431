#include "actors/machine/compare/name_facts.h"
#include "actors/dns/names.h"
#include "actors/dns/wire.h"

enum { ENDPOINTS_MAX = 2000 }; // more addresses may not fit into one answer

// An ExternalName would be looked up in the internet. With services=off, a query depends on the
// user's proxy.
const char *name_facts_name(arena_t *arena, const wanted_world_t *world,
                            const Core__Service *service) {
    wanted_slices_t slices = wanted_world_slices(world, wanted_key_of(arena, &service->base));
    const char *const *ips;
    size_t endpoints = 0;
    if (world->settings.service_mode == SERVICE_MODE_OFF) return NULL;
    for (size_t i = 0; i < slices.len; i++) endpoints += slices.at[i]->n_endpoints;
    if (!service->spec || streq(or_empty(service->spec->type), "ExternalName") ||
        (endpoints > ENDPOINTS_MAX && !dns_service_ips(service->spec, &ips)))
        return NULL;
    return arena_printf(arena, "%s.%s.svc", service->metadata->name, service->metadata->namespace_);
}

static void want_address(const node_wanted_t *w, const char *name, const char *text) {
    ip_t ip = ip_parse(text);
    if (ip.family) state_facts_add(w->wanted, FACTS_NAMES, name, ip_print(w->wanted->arena, ip));
}

static void want_name(const node_wanted_t *w, const Core__Service *service, const char *name) {
    const char *const *ips;
    size_t len = dns_service_ips(service->spec, &ips);
    wanted_slices_t slices =
        wanted_world_slices(w->world, wanted_key_of(w->wanted->arena, &service->base));
    for (size_t i = 0; i < len; i++) want_address(w, name, ips[i]);
    for (size_t i = 0; !len && i < slices.len; i++)
        for (size_t k = 0; k < slices.at[i]->n_endpoints; k++) {
            const Discovery__Endpoint *endpoint = slices.at[i]->endpoints[k];
            if (endpoint->n_addresses && dns_endpoint_is_ready(endpoint))
                want_address(w, name, endpoint->addresses[0]);
        }
}

void name_facts_want(const node_wanted_t *w) {
    const char *ip = node_wanted_dns_ip(w);
    if (ip) state_facts_add(w->wanted, FACTS_ADDRESSES, DNS_FACT, ip);
    if (!ip || !state_facts_has(w->real, FACTS_ADDRESSES, DNS_FACT, ip)) return;
    for (size_t i = 0; i < w->world->services.len; i++) {
        const Core__Service *service = (const void *)w->world->services.at[i];
        const char *name = name_facts_name(w->wanted->arena, w->world, service);
        if (name) want_name(w, service, name);
    }
}

void name_facts_read(const char *name, bytes_t answer, state_facts_t *facts) {
    dns_cursor_t cursor;
    dns_record_t record;
    if (!dns_records_begin(answer, &cursor)) return;
    while (dns_record_next(&cursor, &record) > 0) {
        ip_t ip = {.family = record.type == DNS_A ? IP_V4 : IP_V6};
        if (record.section != DNS_ANSWER || (record.type != DNS_A && record.type != DNS_AAAA) ||
            record.data_len != ip_len(ip))
            continue;
        memcpy(ip.at, answer.at + record.data_at, record.data_len);
        state_facts_add(facts, FACTS_NAMES, name, ip_print(facts->arena, ip));
    }
}
