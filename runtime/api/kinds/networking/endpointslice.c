// endpointslice - EndpointSlice.
#include "k8s/discovery_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

// ---- defaults -----------------------------------------------------------------------------------
static void endpointslice_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Discovery__EndpointSlice *slice = (Discovery__EndpointSlice *)obj;
    object_meta(arena, obj);
    for (size_t i = 0; i < slice->n_ports; i++) {
        FILL_STR_PTR(slice->ports[i]->name, "");
        FILL_STR_PTR(slice->ports[i]->protocol, "TCP");
    }
}

// ---- preparation --------------------------------------------------------------------------------
// This version of the API cannot write the field.
static void drop_topology(Discovery__EndpointSlice *slice) {
    for (size_t i = 0; i < slice->n_endpoints; i++) {
        slice->endpoints[i]->deprecatedtopology = NULL;
        slice->endpoints[i]->n_deprecatedtopology = 0;
    }
}

static void endpointslice_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    plain_prepare_create(arena, obj);
    SET_NUM(object_meta(arena, obj), generation, 1);
    drop_topology((Discovery__EndpointSlice *)obj);
}

static bool same_endpoints(const Discovery__EndpointSlice *a, const Discovery__EndpointSlice *b) {
    for (size_t i = 0; a->n_endpoints == b->n_endpoints && i < a->n_endpoints; i++)
        if (!msg_equal(&a->endpoints[i]->base, &b->endpoints[i]->base)) return false;
    return a->n_endpoints == b->n_endpoints;
}

static bool same_labels(const Meta__ObjectMeta *a, const Meta__ObjectMeta *b) {
    if (a->n_labels != b->n_labels) return false;
    for (size_t i = 0; i < a->n_labels; i++)
        if (!streq(or_empty(a->labels[i]->key), or_empty(b->labels[i]->key)) ||
            !streq(or_empty(a->labels[i]->value), or_empty(b->labels[i]->value)))
            return false;
    return true;
}

// The generation counts what traffic depends on: everything but metadata, and the labels.
static void endpointslice_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                         const ProtobufCMessage *old) {
    plain_prepare_update(arena, obj, old);
    Discovery__EndpointSlice a = *(const Discovery__EndpointSlice *)obj;
    Discovery__EndpointSlice b = *(const Discovery__EndpointSlice *)old;
    if (!same_endpoints(&a, &b)) drop_topology(&a);
    bool same = same_labels(object_meta_read(obj), object_meta_read(old));
    a.metadata = b.metadata = NULL;
    if (!same || !msg_equal(&a.base, &b.base)) raise_generation(obj, old);
}

// ---- validation ---------------------------------------------------------------------------------
enum {
    SLICE_ENDPOINTS_MAX = 1000,
    SLICE_ADDRESSES_MAX = 100,
    SLICE_PORTS_MAX = 20000,
    SLICE_HINTS_MAX = 8,
};

static void check_hint_names(field_errors_t *e, const path_t *path, const names_t *names,
                             rule_fn *rule) {
    if (names->len > SLICE_HINTS_MAX) tell_too_many(e, path, names->len, SLICE_HINTS_MAX);
    for (size_t i = 0; i < names->len; i++) {
        const path_t *at = PATH(PATH_AT(path, i), "name");
        const char *name = field_str(names->items[i], "name");
        if (names_repeat(names, i)) tell_duplicate(strict(e), at, name);
        check_rule(e, at, name, rule);
    }
}

static void check_hints(field_errors_t *e, const path_t *path, const Discovery__EndpointHints *h) {
    const path_t *zones = PATH(path, "forZones"), *nodes = PATH(path, "forNodes");
    names_t zone_names = NAMES(e->arena, h->forzones, h->n_forzones, Discovery__ForZone, name);
    names_t node_names = NAMES(e->arena, h->fornodes, h->n_fornodes, Discovery__ForNode, name);
    check_hint_names(e, zones, &zone_names, rule_label_value);
    check_hint_names(e, nodes, &node_names, rule_dns_subdomain);
}

static void check_slice_address(field_errors_t *e, const path_t *list, size_t i, const char *text,
                                const char *type) {
    const path_t *at = PATH_AT(list, i);
    ip_family_t family = ip_parse_sloppy(text).family;
    if (streq(type, "FQDN")) {
        check_rule(e, at, text, rule_dns_subdomain);
        return;
    }
    check_ip(e, at, text);
    if (family == IP_NONE) return;
    if (streq(type, "IPv4") && family != IP_V4)
        tell_invalid(e, list, text, "must be an IPv4 address");
    if (streq(type, "IPv6") && family != IP_V6)
        tell_invalid(e, list, text, "must be an IPv6 address");
    check_endpoint_ip(e, at, text);
}

static void check_endpoint(field_errors_t *e, const path_t *path, const Discovery__Endpoint *p,
                           const char *type) {
    const path_t *addresses = PATH(path, "addresses");
    if (!p->n_addresses) tell_required(e, addresses, "must contain at least 1 address");
    if (p->n_addresses > SLICE_ADDRESSES_MAX)
        tell_too_many(e, addresses, p->n_addresses, SLICE_ADDRESSES_MAX);
    for (size_t i = 0; i < p->n_addresses; i++)
        check_slice_address(e, addresses, i, p->addresses[i], type);
    if (p->nodename) check_rule(e, PATH(path, "nodeName"), p->nodename, rule_dns_subdomain);
    if (p->hints) check_hints(e, PATH(path, "hints"), p->hints);
    if (p->hostname) check_rule(e, PATH(path, "hostname"), p->hostname, rule_dns_label);
}

static void check_slice_ports(field_errors_t *e, const Discovery__EndpointSlice *slice) {
    const path_t *ports = PATH(ROOT, "ports");
    if (slice->n_ports > SLICE_PORTS_MAX) {
        tell_too_many(e, ports, slice->n_ports, SLICE_PORTS_MAX);
        return;
    }
    names_t names = NAMES(e->arena, slice->ports, slice->n_ports, Discovery__EndpointPort, name);
    for (size_t i = 0; i < slice->n_ports; i++) {
        const Discovery__EndpointPort *port = slice->ports[i];
        const path_t *at = PATH_AT(ports, i);
        if (!is_empty(port->name)) check_rule(e, PATH(at, "name"), port->name, rule_dns_label);
        if (names_repeat(&names, i)) tell_duplicate(e, PATH(at, "name"), port->name);
        check_enum(e, PATH(at, "protocol"), port->protocol, protocols);
        if (port->appprotocol)
            check_rule(e, PATH(at, "appProtocol"), port->appprotocol, rule_qualified_name);
    }
}

static void endpointslice_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                               warnings_t *w) {
    if (!old && streq(field_str(obj, "addressType"), "FQDN"))
        warnings_add(w, "spec.addressType: FQDN endpoints are deprecated");
}

static void endpointslice_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                   field_errors_t *e) {
    static const char *const types[] = {"FQDN", "IPv4", "IPv6", NULL};
    const Discovery__EndpointSlice *slice = (const Discovery__EndpointSlice *)obj;
    const char *type = or_empty(slice->addresstype);
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_enum(e, PATH(ROOT, "addressType"), type, types);
    const path_t *endpoints = PATH(ROOT, "endpoints");
    if (slice->n_endpoints > SLICE_ENDPOINTS_MAX)
        tell_too_many(e, endpoints, slice->n_endpoints, SLICE_ENDPOINTS_MAX);
    else
        for (size_t i = 0; i < slice->n_endpoints; i++)
            check_endpoint(e, PATH_AT(endpoints, i), slice->endpoints[i], type);
    check_slice_ports(e, slice);
    const char *before =
        old ? or_empty(((const Discovery__EndpointSlice *)old)->addresstype) : type;
    if (!streq(type, before)) tell_invalid(e, PATH(ROOT, "addressType"), type, TEXT_IMMUTABLE);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(slice_type, Discovery__EndpointSlice) { return o->addresstype; }

CELL(slice_ports, Discovery__EndpointSlice) {
    cell_list_t list = {.text.arena = a};
    for (size_t i = 0; i < o->n_ports; i++) {
        const Discovery__EndpointPort *port = o->ports[i];
        const char *name = is_empty(port->name) ? "*" : port->name;
        cell_list_add(&list, port->has_port ? cell_number(a, port->port) : name);
    }
    return cell_list_text(&list, "<unset>");
}

CELL(slice_endpoints, Discovery__EndpointSlice) {
    cell_list_t list = {.text.arena = a};
    for (size_t i = 0; i < o->n_endpoints; i++)
        for (size_t j = 0; j < o->endpoints[i]->n_addresses; j++)
            cell_list_add(&list, o->endpoints[i]->addresses[j]);
    return cell_list_text(&list, "<unset>");
}

static const column_t endpointslice_columns[] = {
    COLUMN_NAME,
    {"AddressType", "The kind of address that the slice carries.", 0, slice_type},
    {"Ports", "Ports of each endpoint.", 0, slice_ports},
    {"Endpoints", "Addresses of the endpoints.", 0, slice_endpoints},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t endpointslice_kind = {
    .group = "discovery.k8s.io",
    .version = "v1",
    .name = "EndpointSlice",
    .plural = "endpointslices",
    .singular = "endpointslice",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN | STRATEGY_HAS_GENERATION,
    .type = &discovery__endpoint_slice__descriptor,
    .list_type = &discovery__endpoint_slice_list__descriptor,
    .storage_prefix = "endpointslices",
    .defaults = endpointslice_defaults,
    .prepare_create = endpointslice_prepare_create,
    .prepare_update = endpointslice_prepare_update,
    .columns = endpointslice_columns,
    .validate = endpointslice_validate,
    .warn = endpointslice_warn,
};
