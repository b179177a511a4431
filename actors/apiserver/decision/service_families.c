#include "actors/apiserver/decision/service_families.h"

static bool has_same_families(const Core__ServiceSpec *a, const Core__ServiceSpec *b) {
    bool same = a->n_ipfamilies == b->n_ipfamilies &&
                streq(or_empty(a->ipfamilypolicy), or_empty(b->ipfamilypolicy));
    for (size_t i = 0; same && i < a->n_ipfamilies; i++)
        same = streq(a->ipfamilies[i], b->ipfamilies[i]);
    return same;
}

static void refuse_ipv6(const Core__ServiceSpec *spec, field_errors_t *errors) {
    if (streq(or_empty(spec->ipfamilypolicy), "RequireDualStack"))
        field_invalid_str(errors, "spec.ipFamilyPolicy", spec->ipfamilypolicy,
                          "this cluster is not configured for dual-stack services");
    for (size_t i = 0; i < spec->n_ipfamilies; i++)
        if (streq(spec->ipfamilies[i], "IPv6"))
            field_invalid_str(errors, field_path(errors, "spec.ipFamilies[%zu]", i), "IPv6",
                              "not configured on this cluster");
}

void service_fit_families(arena_t *arena, Core__ServiceSpec *spec, const Core__ServiceSpec *old,
                          bool has_ipv6, field_errors_t *errors) {
    // The user writes the endpoints of a headless service without a selector, of any family.
    bool has_any_family = streq(or_empty(spec->clusterip), "None") && !spec->n_selector;
    if (has_any_family || !spec->n_ipfamilies || (old && has_same_families(spec, old))) return;
    if (!has_ipv6) return refuse_ipv6(spec, errors);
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
