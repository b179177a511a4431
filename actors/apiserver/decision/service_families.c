#include "actors/apiserver/decision/service_families.h"

// The user writes the endpoints of a headless service without a selector, of any family.
static bool has_any_family(const Core__ServiceSpec *spec) {
    return streq(or_empty(spec->clusterip), "None") && !spec->n_selector;
}

void service_prefer_ipv6(arena_t *arena, Core__ServiceSpec *spec, const Core__ServiceSpec *old) {
    const char *ip = spec->n_clusterips ? spec->clusterips[0] : spec->clusterip;
    if (spec->n_ipfamilies || (old && old->n_ipfamilies) || ip_parse_sloppy(ip).family ||
        streq(or_empty(spec->type), "ExternalName"))
        return;
    const char *both[] = {"IPv6", "IPv4"};
    bool wants_both =
        is_empty(spec->ipfamilypolicy) || streq(spec->ipfamilypolicy, "RequireDualStack");
    spec->ipfamilies = arena_dup(arena, both, sizeof both);
    spec->n_ipfamilies = has_any_family(spec) && wants_both ? 2 : 1;
}

static bool has_same_families(const Core__ServiceSpec *a, const Core__ServiceSpec *b) {
    bool same = a->n_ipfamilies == b->n_ipfamilies &&
                streq(or_empty(a->ipfamilypolicy), or_empty(b->ipfamilypolicy));
    for (size_t i = 0; same && i < a->n_ipfamilies; i++)
        same = streq(a->ipfamilies[i], b->ipfamilies[i]);
    return same;
}

static void refuse_others(const Core__ServiceSpec *spec, ip_family_t only, field_errors_t *errors) {
    if (streq(or_empty(spec->ipfamilypolicy), "RequireDualStack"))
        field_invalid_str(errors, "spec.ipFamilyPolicy", spec->ipfamilypolicy,
                          "this cluster is not configured for dual-stack services");
    for (size_t i = 0; i < spec->n_ipfamilies; i++)
        if (!streq(spec->ipfamilies[i], ip_family_name(only)))
            field_invalid_str(errors, field_path(errors, "spec.ipFamilies[%zu]", i),
                              spec->ipfamilies[i], "not configured on this cluster");
}

void service_fit_families(arena_t *arena, Core__ServiceSpec *spec, const Core__ServiceSpec *old,
                          ip_family_t only, field_errors_t *errors) {
    if (has_any_family(spec) || !spec->n_ipfamilies || (old && has_same_families(spec, old)))
        return;
    if (only) return refuse_others(spec, only, errors);
    if (streq(or_empty(spec->ipfamilypolicy), "SingleStack")) {
        if (spec->n_ipfamilies > 1)
            field_invalid_str(errors, "spec.ipFamilyPolicy", spec->ipfamilypolicy,
                              spec->n_clusterips > 1
                                  ? "must be 'RequireDualStack' or 'PreferDualStack' when multiple "
                                    "cluster IPs are specified"
                                  : "must be 'RequireDualStack' or 'PreferDualStack' when multiple "
                                    "IP families are specified");
        return;
    }
    const char *both[] = {spec->ipfamilies[0],
                          streq(spec->ipfamilies[0], "IPv4") ? "IPv6" : "IPv4"};
    spec->ipfamilies = arena_dup(arena, both, sizeof both);
    spec->n_ipfamilies = LENGTH_OF(both);
}
