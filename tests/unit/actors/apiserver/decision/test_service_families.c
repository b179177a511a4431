// The families and addresses of services, as a client of the API server sees them.
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

static api_rig_t *rig;

static void set_up(void) { rig = rig_new(1); }
static void tear_down(void) { rig_destroy(&rig); }

TestSuite(service_families, .init = set_up, .fini = tear_down);

static const char *set_ranges(const char *pods, const char *services) {
    return rig_apply(rig, arena_printf(&rig->arena,
                                       "{kind: ConfigMap, apiVersion: v1, metadata: {name: "
                                       "troupe-network, namespace: kube-system}, data: "
                                       "{podRangeIPv6: '%s', serviceRangeIPv6: '%s'}}",
                                       pods, services));
}

// Returns the families and the start of each address, or the refusal.
static const char *write_service(const char *name, const char *fields) {
    const char *says =
        rig_apply(rig, arena_printf(&rig->arena,
                                    "{kind: Service, apiVersion: v1, metadata: {name: %s}, spec: "
                                    "{selector: {app: a}, ports: [{port: 80}], %s}}",
                                    name, fields));
    if (rig->err) return says;
    const Core__ServiceSpec *spec = ((const Core__Service *)rig->obj)->spec;
    text_t out = {.arena = &rig->arena};
    for (size_t i = 0; i < spec->n_ipfamilies; i++) text_addf(&out, "%s ", spec->ipfamilies[i]);
    for (size_t i = 0; i < spec->n_clusterips; i++) text_addf(&out, "%.6s ", spec->clusterips[i]);
    return text_str(&out);
}

#define EXPECT_HAS(got, part)                                 \
    do {                                                      \
        const char *got_ = (got);                             \
        cr_expect(strstr(got_, (part)), "it says: %s", got_); \
    } while (0)

Test(service_families, a_cluster_without_dual_stack_refuses_ipv6)
{
    EXPECT_HAS(write_service("a", "ipFamilies: [IPv6]"),
               "spec.ipFamilies[0]: Invalid value: \"IPv6\": not configured on this cluster");
    EXPECT_HAS(write_service("a", "ipFamilyPolicy: RequireDualStack"),
               "this cluster is not configured for dual-stack services");
    EXPECT_HAS(write_service("a", "clusterIP: 'fd00:2::5'"), "not configured on this cluster");
    cr_expect_str_eq(write_service("a", "ipFamilyPolicy: PreferDualStack"), "IPv4 10.96. ");
    set_ranges("fd00:1::/56", "fd00:2::/112");
    cr_expect_str_eq(write_service("a", "ipFamilyPolicy: PreferDualStack, type: NodePort"),
                     "IPv4 10.96. ", "a service does not get a second address by itself");
}

Test(service_families, a_service_gets_an_address_of_each_family)
{
    static const char *const rows[][2] = {
        {"", "IPv4 10.96. "},
        {"ipFamilies: [IPv6]", "IPv6 fd00:2 "},
        {"clusterIP: 'fd00:2::5'", "IPv6 fd00:2 "},
        {"ipFamilyPolicy: PreferDualStack", "IPv4 IPv6 10.96. fd00:2 "},
        {"ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv6]", "IPv6 IPv4 fd00:2 10.96. "},
        {"ipFamilyPolicy: RequireDualStack, clusterIP: None", "IPv4 IPv6 None "},
        {"ipFamilies: [IPv4, IPv6]", "when multiple IP families are specified"},
        {"clusterIP: 'fd00:2:0::05'", "provided IP is already allocated"},
        {"clusterIP: 'fd00:3::5'", "does not match the current range"},
        {"clusterIP: 'fd00:2::'", "does not match the current range"},
    };
    set_ranges("fd00:1::/56", "fd00:2::/112");
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        EXPECT_HAS(write_service(arena_printf(&rig->arena, "s%zu", i), rows[i][0]), rows[i][1]);
}

Test(service_families, a_change_of_the_policy_takes_and_frees_the_second_address)
{
    set_ranges("fd00:1::/56", "fd00:2::/112");
    write_service("a", "");
    cr_expect_str_eq(write_service("a", "ipFamilyPolicy: RequireDualStack"),
                     "IPv4 IPv6 10.96. fd00:2 ");
    const char *same = arena_printf(&rig->arena, "clusterIP: '%s'",
                                    ((const Core__Service *)rig->obj)->spec->clusterips[1]);
    EXPECT_HAS(write_service("b", same), "already allocated");
    cr_expect_str_eq(write_service("a", "ipFamilyPolicy: SingleStack"), "IPv4 10.96. ");
    cr_expect_str_eq(write_service("b", same), "IPv6 fd00:2 ");
}

Test(service_families, a_further_range_is_used_when_it_is_named_or_the_first_is_full)
{
    set_ranges("fd00:1::/56", "fd00:2::/124");
    for (int i = 1; i < 16; i++)
        EXPECT_HAS(write_service(arena_printf(&rig->arena, "s%d", i), "ipFamilies: [IPv6]"),
                   "fd00:2");
    EXPECT_HAS(write_service("late", "ipFamilies: [IPv6]"), "range is full");
    EXPECT_HAS(write_service("named", "clusterIP: 10.97.0.1"), "does not match");
    rig_apply(rig, "{kind: ServiceCIDR, apiVersion: networking.k8s.io/v1, metadata: {name: more},"
                   " spec: {cidrs: [10.97.0.0/30, 'fd00:3::/64']}}");
    cr_expect_str_eq(write_service("late", "ipFamilies: [IPv6]"), "IPv6 fd00:3 ");
    cr_expect_str_eq(write_service("named", "clusterIP: 10.97.0.1"), "IPv4 10.97. ");
    EXPECT_HAS(write_service("broadcast", "clusterIP: 10.97.0.3"), "does not match");
}

Test(service_families, the_ranges_are_set_together_and_once)
{
    EXPECT_HAS(set_ranges("fd00:1::/56", "none"), "together");
    EXPECT_HAS(set_ranges("fd00:1::/56", "fd00:1::/112"), "must not overlap");
    EXPECT_HAS(set_ranges("fe80::/56", "fd00:2::/112"), "global or unique local");
    EXPECT_HAS(set_ranges("fd00:1::1/56", "fd00:2::/112"), "such as fd00:10:244::/56");
    EXPECT_HAS(set_ranges("10.0.0.0/16", "fd00:2::/112"), "IPv6 range of /16 to /96");
    set_ranges("fd00:1::/56", "fd00:2::/112");
    cr_expect_eq(rig->err, ERR_OK);
    EXPECT_HAS(set_ranges("fd00:1::/48", "fd00:2::/112"), "cannot change");
    EXPECT_HAS(set_ranges("none", "none"), "cannot change");
}
