// ipaddress - IPAddress: an address of the services' range that is in use.
#include "k8s/networking_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

typedef Networking__IPAddress address_object_t;

// ---- validation ---------------------------------------------------------------------------------
static rule_errors_t rule_ip_name(arena_t *arena, const char *value) {
    rule_errors_t faults = {0};
    if (ip_parse_sloppy(value).family == IP_NONE) faults.at[faults.len++] = TEXT_IP;
    return faults;
}

static void check_segment(field_errors_t *e, const path_t *path, const char *value) {
    check_required_rule(e, path, value, rule_path_segment);
}

static void address_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                             field_errors_t *e) {
    const Networking__IPAddressSpec *spec = ((const address_object_t *)obj)->spec;
    const Networking__ParentReference *parent = spec ? spec->parentref : NULL;
    const path_t *path = PATH(PATH(ROOT, "spec"), "parentRef");
    check_meta(e, obj, old, false, rule_ip_name);
    if (old) {
        if (!same_field(obj, old, "spec")) tell_invalid_raw(e, path, "{}", TEXT_IMMUTABLE);
        return;
    }
    if (!parent) {
        tell_required(e, path, NULL);
        return;
    }
    if (!is_empty(parent->group))
        check_rule(e, PATH(path, "group"), parent->group, rule_dns_subdomain);
    check_segment(e, PATH(path, "resource"), parent->resource);
    check_segment(e, PATH(path, "name"), parent->name);
    if (!is_empty(parent->namespace_))
        check_rule(e, PATH(path, "namespace"), parent->namespace_, rule_path_segment);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(address_parent, address_object_t) {
    const Networking__ParentReference *p = o->spec ? o->spec->parentref : NULL;
    if (!p) return "<none>";
    const char *group = or_empty(p->group), *ns = or_empty(p->namespace_);
    return lower_text(a, arena_printf(a, "%s%s%s%s%s/%s", or_empty(p->resource), *group ? "." : "",
                                      group, *ns ? "/" : "", ns, or_empty(p->name)));
}

static const column_t address_columns[] = {
    COLUMN_NAME,
    {"ParentRef", "The object that has the address.", 0, address_parent},
    COLUMNS_END,
};

static void describe_address(page_t *page, const ProtobufCMessage *obj) {
    const Networking__IPAddressSpec *spec = ((const address_object_t *)obj)->spec;
    const Networking__ParentReference *parent = spec ? spec->parentref : NULL;
    page_meta(page, obj);
    if (parent) {
        page_add(page, 0, "Parent Reference:\n");
        page_add(page, 1, "Group:\t%s\n", or_empty(parent->group));
        page_add(page, 1, "Resource:\t%s\n", or_empty(parent->resource));
        page_add(page, 1, "Namespace:\t%s\n", or_empty(parent->namespace_));
        page_add(page, 1, "Name:\t%s\n", or_empty(parent->name));
    }
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t ipaddress_kind = {
    .group = "networking.k8s.io",
    .version = "v1",
    .name = "IPAddress",
    .plural = "ipaddresses",
    .singular = "ipaddress",
    .short_names = "ip",
    .verbs = ALL_VERBS,
    .strategy = PLAIN,
    .type = &networking__ipaddress__descriptor,
    .list_type = &networking__ipaddress_list__descriptor,
    .storage_prefix = "ipaddresses",
    .defaults = spec_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .validate = address_validate,
    .columns = address_columns,
    .describe = describe_address,
};
