// endpoints - Endpoints.
#include "runtime/api/kinds/kind.h"

// ---- defaults -----------------------------------------------------------------------------------
static void endpoints_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Core__Endpoints *endpoints = (Core__Endpoints *)obj;
    object_meta(arena, obj);
    for (size_t i = 0; i < endpoints->n_subsets; i++)
        for (size_t j = 0; j < endpoints->subsets[i]->n_ports; j++)
            FILL_STR(endpoints->subsets[i]->ports[j]->protocol, "TCP");
}

// ---- validation ---------------------------------------------------------------------------------
static void check_addresses(field_errors_t *e, const path_t *path, Core__EndpointAddress *const *at,
                            size_t len) {
    for (size_t i = 0; i < len; i++) {
        const path_t *where = PATH_AT(path, i);
        check_ip(e, PATH(where, "ip"), at[i]->ip);
        check_endpoint_ip(e, PATH(where, "ip"), at[i]->ip);
        if (!is_empty(at[i]->hostname))
            check_rule(e, PATH(where, "hostname"), at[i]->hostname, rule_dns_label);
        if (at[i]->nodename)
            check_rule(e, PATH(where, "nodeName"), at[i]->nodename, rule_dns_subdomain);
    }
}

static void check_subset(field_errors_t *e, const path_t *path, const Core__EndpointSubset *s) {
    if (!s->n_addresses && !s->n_notreadyaddresses)
        tell_required(e, path, "must specify `addresses` or `notReadyAddresses`");
    check_addresses(e, PATH(path, "addresses"), s->addresses, s->n_addresses);
    check_addresses(e, PATH(path, "notReadyAddresses"), s->notreadyaddresses,
                    s->n_notreadyaddresses);
    for (size_t i = 0; i < s->n_ports; i++) {
        const Core__EndpointPort *port = s->ports[i];
        const path_t *at = PATH_AT(PATH(path, "ports"), i);
        if (s->n_ports > 1 && is_empty(port->name))
            tell_required(e, PATH(at, "name"), NULL);
        else if (!is_empty(port->name))
            check_rule(e, PATH(at, "name"), port->name, rule_dns_label);
        check_port(e, PATH(at, "port"), port->port);
        check_enum(e, PATH(at, "protocol"), port->protocol, protocols);
        if (port->appprotocol)
            check_rule(e, PATH(at, "appProtocol"), port->appprotocol, rule_qualified_name);
    }
}

static void endpoints_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                               field_errors_t *e) {
    const Core__Endpoints *endpoints = (const Core__Endpoints *)obj;
    check_meta(e, obj, old, true, rule_dns_subdomain);
    for (size_t i = 0; i < endpoints->n_subsets; i++)
        check_subset(e, PATH_AT(PATH(ROOT, "subsets"), i), endpoints->subsets[i]);
}

// ---- texts --------------------------------------------------------------------------------------
static const char *host_port(arena_t *a, const char *ip, int port) {
    return arena_printf(a, strchr(ip, ':') ? "[%s]:%d" : "%s:%d", ip, port);
}

static void list_subset(arena_t *a, cell_list_t *list, const Core__EndpointSubset *subset) {
    for (size_t i = 0; i < subset->n_addresses && !subset->n_ports; i++)
        cell_list_add(list, or_empty(subset->addresses[i]->ip));
    size_t pairs = subset->n_ports * subset->n_addresses, at = 0;
    for (; at < pairs && list->shown < LISTED_MAX; at++)
        cell_list_add(list, host_port(a, or_empty(subset->addresses[at % subset->n_addresses]->ip),
                                      subset->ports[at / subset->n_addresses]->port));
    list->count += pairs - at;
}

CELL(endpoints_list, Core__Endpoints) {
    if (!o->n_subsets) return "<none>";
    cell_list_t list = {.text.arena = a};
    for (size_t i = 0; i < o->n_subsets; i++) list_subset(a, &list, o->subsets[i]);
    return cell_list_text(&list, "");
}

static const column_t endpoints_columns[] = {
    COLUMN_NAME,
    {"Endpoints", "Addresses and ports behind the service.", 0, endpoints_list},
    COLUMN_AGE,
    COLUMNS_END,
};

static const char *addresses_text(const page_t *page, Core__EndpointAddress *const *at,
                                  size_t len) {
    text_t out = {.arena = page->arena};
    for (size_t i = 0; i < len; i++) text_addf(&out, "%s%s", i ? "," : "", or_empty(at[i]->ip));
    return or_none(text_str(&out));
}

static void describe_endpoints(page_t *page, const ProtobufCMessage *obj) {
    const Core__Endpoints *endpoints = (const Core__Endpoints *)obj;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    page_head(page, obj);
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    page_add(page, 0, "Subsets:\n");
    for (size_t i = 0; i < endpoints->n_subsets; i++) {
        const Core__EndpointSubset *subset = endpoints->subsets[i];
        page_add(page, 1, "Addresses:\t%s\n",
                 addresses_text(page, subset->addresses, subset->n_addresses));
        page_add(page, 1, "NotReadyAddresses:\t%s\n",
                 addresses_text(page, subset->notreadyaddresses, subset->n_notreadyaddresses));
        if (subset->n_ports) {
            page_add(page, 1, "Ports:\n");
            page_add(page, 2, "Name\tPort\tProtocol\n");
            page_add(page, 2, "----\t----\t--------\n");
        }
        for (size_t p = 0; p < subset->n_ports; p++) {
            const Core__EndpointPort *port = subset->ports[p];
            page_add(page, 2, "%s\t%d\t%s\n", is_empty(port->name) ? "<unset>" : port->name,
                     port->port, or_empty(port->protocol));
        }
        page_add(page, 0, "\n");
    }
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t endpoints_kind = {
    .group = "",
    .version = "v1",
    .name = "Endpoints",
    .plural = "endpoints",
    .singular = "endpoints",
    .short_names = "ep",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN | STRATEGY_CREATE_ON_UPDATE,
    .deprecated = "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",
    .type = &core__endpoints__descriptor,
    .list_type = &core__endpoints_list__descriptor,
    .storage_prefix = "endpoints",
    .defaults = endpoints_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .columns = endpoints_columns,
    .validate = endpoints_validate,
    .describe = describe_endpoints,
};
