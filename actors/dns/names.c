#include "actors/dns/names.h"

// ---- records -----------------------------------------------------------------------------------
// Returns the record that stood there; the caller drops it.
static record_t *exchange(map_t *map, const char *key, const record_t *is) {
    return is ? map_put(map, key, record_ref(is)) : map_remove(map, key);
}

void dns_names_set_namespace(dns_names_t *n, const char *key, const record_t *is) {
    record_t *was = exchange(&n->namespaces, key, is);
    record_unref(&was);
}

// ---- services ----------------------------------------------------------------------------------
static void set_addresses(dns_names_t *n, const record_t *r, bool is_there) {
    const Core__ServiceSpec *spec = RECORD_AS(Core__Service, r)->spec;
    const char *const *ips;
    size_t len = spec ? dns_service_ips(spec, &ips) : 0;
    for (size_t i = 0; i < len; i++) {
        if (is_there)
            map_put(&n->addresses, ips[i], (void *)r);
        else if (map_get(&n->addresses, ips[i]) == r) // another service may have it by now
            map_remove(&n->addresses, ips[i]);
    }
}

void dns_names_set_service(dns_names_t *n, const char *key, const record_t *is) {
    record_t *was = exchange(&n->services, key, is);
    if (was) set_addresses(n, was, false);
    if (is) set_addresses(n, is, true);
    record_unref(&was);
}

// ---- slices ------------------------------------------------------------------------------------
// An address may be in thousands of slices, so a slice keeps its links and no list is searched.
static void add_link(map_t *map, const char *key, dns_link_t *link,
                     const Discovery__EndpointSlice *slice) {
    dns_link_t *first = map_get(map, key);
    if (first && first->slice == slice) return; // an address that is there twice
    *link = (dns_link_t){.slice = slice, .next = first};
    if (first) first->previous = link;
    map_put(map, key, link);
}

static void remove_link(map_t *map, const char *key, dns_link_t *link,
                        const Discovery__EndpointSlice *slice) {
    if (link->slice != slice) return;
    if (link->next) link->next->previous = link->previous;
    if (link->previous)
        link->previous->next = link->next;
    else if (link->next)
        map_put(map, key, link->next);
    else
        map_remove(map, key);
}

static void set_links(dns_names_t *n, const record_t *r, bool is_there) {
    const Discovery__EndpointSlice *slice = RECORD_AS(Discovery__EndpointSlice, r);
    void (*set)(map_t *, const char *, dns_link_t *, const Discovery__EndpointSlice *) =
        is_there ? add_link : remove_link;
    const char *service = NULL;
    for (size_t i = 0; slice->metadata && i < slice->metadata->n_labels; i++)
        if (streq(slice->metadata->labels[i]->key, "kubernetes.io/service-name"))
            service = slice->metadata->labels[i]->value;
    if (is_empty(service)) return;
    size_t len = 1;
    for (size_t i = 0; i < slice->n_endpoints; i++) len += slice->endpoints[i]->n_addresses;
    if (is_there) imap_put(&n->links, (uintptr_t)slice, mem_new(len * sizeof(dns_link_t)));
    dns_link_t *link = imap_get(&n->links, (uintptr_t)slice);
    char *key = str_printf("%s/%s", r->namespace_, service);
    set(&n->of_services, key, link++, slice);
    free(key);
    for (size_t i = 0; i < slice->n_endpoints; i++)
        for (size_t k = 0; k < slice->endpoints[i]->n_addresses; k++)
            set(&n->endpoints, slice->endpoints[i]->addresses[k], link++, slice);
    if (!is_there) free(imap_remove(&n->links, (uintptr_t)slice));
}

void dns_names_set_slice(dns_names_t *n, const char *key, const record_t *is) {
    record_t *was = exchange(&n->slices, key, is);
    if (was) set_links(n, was, false);
    if (is) set_links(n, is, true);
    record_unref(&was);
}

// ---- the end -----------------------------------------------------------------------------------
static void drop_records(map_t *map) {
    size_t at = 0;
    void *record;
    while (map_next(map, &at, NULL, &record)) record_unref((record_t **)&record);
    map_done(map);
}

void dns_names_done(dns_names_t *n) {
    void *links;
    for (size_t at = 0; imap_next(&n->links, &at, NULL, &links);) free(links);
    imap_done(&n->links);
    map_done(&n->of_services);
    map_done(&n->endpoints);
    map_done(&n->addresses);
    drop_records(&n->slices);
    drop_records(&n->services);
    drop_records(&n->namespaces);
}
