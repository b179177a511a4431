// servicecidr - ServiceCIDR: a range of addresses for services.
#include "k8s/networking_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

typedef Networking__ServiceCIDR range_object_t;
typedef Networking__ServiceCIDRSpec range_spec_t;

// ---- defaults and preparation -------------------------------------------------------------------
// Metadata stays as well.
static void range_prepare_status(arena_t *arena, ProtobufCMessage *obj,
                                 const ProtobufCMessage *old) {
    field_set_message(obj, "metadata", msg_dup(arena, field_message(old, "metadata")));
    keep_spec(arena, obj, old);
}

// ---- validation ---------------------------------------------------------------------------------
static void check_ranges(field_errors_t *e, const path_t *path, const range_spec_t *spec) {
    size_t len = spec ? spec->n_cidrs : 0;
    if (!len) {
        tell_required(e, path, "at least one CIDR required");
        return;
    }
    if (len > 2) {
        tell_invalid_raw(e, path, "{}", "may only hold up to 2 values");
        return;
    }
    for (size_t i = 0; i < len; i++)
        if (cidr_family(spec->cidrs[i]) == IP_NONE)
            tell_invalid(e, PATH_AT(path, i), spec->cidrs[i], TEXT_CIDR);
    ip_family_t first = cidr_family(spec->cidrs[0]);
    if (len == 2 && first != IP_NONE && first == cidr_family(spec->cidrs[1]))
        tell_invalid_raw(e, path, "[]",
                         "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 "
                         "and 2001:db8::/64");
}

// A range of the other family may be added; nothing else changes.
static void check_ranges_update(field_errors_t *e, const path_t *path, const range_spec_t *spec,
                                const range_spec_t *old) {
    if (spec->n_cidrs < old->n_cidrs) {
        tell_invalid_raw(e, path, "[]", TEXT_IMMUTABLE);
        return;
    }
    for (size_t i = 0; i < old->n_cidrs; i++)
        if (!streq(spec->cidrs[i], old->cidrs[i]))
            tell_invalid(e, PATH_AT(path, i), spec->cidrs[i], TEXT_IMMUTABLE);
    if (spec->n_cidrs > old->n_cidrs) check_ranges(e, path, spec);
}

static void range_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                           field_errors_t *e) {
    const range_spec_t *spec = ((const range_object_t *)obj)->spec;
    const range_spec_t *before = old ? ((const range_object_t *)old)->spec : NULL;
    const path_t *path = PATH(PATH(ROOT, "spec"), "cidrs");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (spec && before)
        check_ranges_update(e, path, spec, before);
    else
        check_ranges(e, path, spec);
}

static void range_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                  field_errors_t *e) {
    check_meta(e, obj, old, false, rule_dns_subdomain);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(range_ranges, range_object_t) {
    return o->spec ? cell_joined(a, o->spec->cidrs, o->spec->n_cidrs) : "";
}

static const column_t range_columns[] = {
    COLUMN_NAME,
    {"CIDRs", "The ranges of addresses.", 0, range_ranges},
    COLUMN_AGE,
    COLUMNS_END,
};

static void describe_range(page_t *page, const ProtobufCMessage *obj) {
    const range_object_t *range = (const range_object_t *)obj;
    size_t len = range->status ? range->status->n_conditions : 0;
    page_meta(page, obj);
    page_add(page, 0, "CIDRs:\t%s\n",
             range->spec ? page_joined(page, range->spec->cidrs, range->spec->n_cidrs, ", ") : "");
    if (len) {
        page_add(page, 0, "Status:\nConditions:\n");
        page_add(page, 1, "Type\tStatus\tLastTransitionTime\tReason\tMessage\n");
        page_add(page, 1, "----\t------\t------------------\t------\t-------\n");
    }
    for (size_t i = 0; i < len; i++) {
        const Meta__Condition *c = range->status->conditions[i];
        page_add(page, 1, "%s\t%s\t%s\t%s\t%s\n", or_empty(c->type), or_empty(c->status),
                 page_time(page, time_wall_ms(c->lasttransitiontime)), or_empty(c->reason),
                 or_empty(c->message));
    }
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t servicecidr_kind = {
    .group = "networking.k8s.io",
    .version = "v1",
    .name = "ServiceCIDR",
    .plural = "servicecidrs",
    .singular = "servicecidr",
    .verbs = ALL_VERBS,
    .strategy = WITH_STATUS,
    .type = &networking__service_cidr__descriptor,
    .list_type = &networking__service_cidrlist__descriptor,
    .storage_prefix = "servicecidrs",
    .subresources = with_status,
    .defaults = spec_status_defaults,
    .prepare_create = status_prepare_create,
    .prepare_update = keep_status,
    .prepare_status = range_prepare_status,
    .validate = range_validate,
    .validate_status = range_validate_status,
    .columns = range_columns,
    .describe = describe_range,
};
