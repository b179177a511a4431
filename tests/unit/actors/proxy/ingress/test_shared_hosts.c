// Which of an Ingress and a listener gets a host.
#include "actors/proxy/ingress/shared_hosts.h"
#include "tests/support/leaks.h"
#include "tests/unit/runtime/gateway_api/gateway_api_rig.h"

#define SECURE(rest) CLASS GATEWAY("g", "{name: l, port: 443, hostname: a.x, " rest "}", "")
#define PASSTHROUGH  SECURE("protocol: TLS, tls: {mode: Passthrough}")
#define TERMINATE SECURE("protocol: TLS, tls: {mode: Terminate, certificateRefs: [{name: good}]}")
#define HTTPS     SECURE("protocol: HTTPS, tls: {certificateRefs: [{name: good}]}")

// The Ingress has a rule for a.x. Its plan has a certificate for `host`, unless that is NULL.
static void expect_division(const char *yaml, const char *spec, const char *host, bool is_named,
                            const char *wanted) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t gateways = rig_plan(&arena, yaml);
    const Networking__Ingress *ingress =
        build(&arena, &networking__ingress__descriptor,
              arena_printf(&arena,
                           "metadata.namespace=d; metadata.name=i; spec.rules[0].host=a.x; %s",
                           spec));
    ingress_route_t route = {.host = "a.x", .ingress = ingress};
    ingress_certificate_t certificate = {.host = host, .ingress = is_named ? ingress : NULL};
    const ingress_plan_t plan = {.gateways = &gateways,
                                 .served = {.at = &ingress, .len = 1},
                                 .routes = {.at = &route, .len = 1},
                                 .certificates = {.at = &certificate, .len = host != NULL}};
    const shared_hosts_t division = shared_hosts_divide(&arena, &plan);
    text_t out = {.arena = &arena};
    if (strstr(division.rows, "ingress|a.x ")) text_add(&out, "certificate;");
    if (strstr(division.rows, "secure|a.x ")) text_add(&out, "secure;");
    for (const shared_hosts_loss_t *loss = division.losses; loss; loss = loss->next)
        text_add(&out, strstr(loss->message, "/i has TLS for a.x") ? "lost TLS;" : "lost rules;");
    cr_expect_str_eq(text_str(&out), wanted, "got %s, wanted %s", text_str(&out), wanted);
}

Test(shared_hosts, only_an_ingress_that_asks_for_tls_goes_before_passthrough)
{
    expect_division(PASSTHROUGH, "", NULL, false, "");
    expect_division(PASSTHROUGH, "", "", true, "");
    expect_division(PASSTHROUGH, "", "a.x", false, "");
    expect_division(PASSTHROUGH, "spec.tls[0].hosts[0]=b.x", "b.x", true, "");
    expect_division(PASSTHROUGH, "spec.tls[0].hosts[0]=a.x", NULL, false, "secure;lost TLS;");
    expect_division(PASSTHROUGH, "spec.tls[0].hosts[0]=*.x", "*.x", true, "certificate;lost TLS;");
    ASSERT_NO_LEAKS();
}

Test(shared_hosts, a_tls_listener_takes_no_host_from_another_namespace)
{
    expect_division(PASSTHROUGH, "metadata.namespace=e", NULL, false, "secure;lost TLS;");
    expect_division(TERMINATE, "metadata.namespace=e", NULL, false, "secure;lost TLS;");
}

Test(shared_hosts, only_the_certificate_of_a_tls_entry_goes_before_that_of_a_listener)
{
    expect_division(HTTPS, "spec.tls[0].hosts[0]=a.x", "", true, "secure;lost rules;");
    expect_division(HTTPS, "", "a.x", false, "secure;lost rules;");
    expect_division(HTTPS, "", "a.x", true, "certificate;secure;lost rules;lost TLS;");
}

Test(shared_hosts, a_listener_that_does_not_use_the_host_loses_nothing)
{
    expect_division(CLASS GATEWAY("g",
                                  "{name: l, port: 443, protocol: HTTPS, "
                                  "tls: {certificateRefs: [{name: good}]}}",
                                  ""),
                    "", "", true, "certificate;secure;");
}
