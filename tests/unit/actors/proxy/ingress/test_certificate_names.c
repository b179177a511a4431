// Which hosts without a `tls` entry get a certificate by the names in it.
#include "actors/proxy/ingress/certificate_names.h"
#include "runtime/base/text.h"
#include "support/build.h"
#include "support/leaks.h"

static const char *names_of(void *arg, const char *key) {
    return streq(key, "a/one") ? "listed second *.wild foreign public " : "public ";
}

Test(certificate_names, only_uncovered_hosts_of_the_same_namespace_get_one)
{
    static const char *const hosts[] = {"listed", "second",   "second",
                                        "x.wild", "x.y.wild", "public"};
    arena_t arena = {0};
    const Networking__Ingress *own =
        build(&arena, &networking__ingress__descriptor, "metadata.namespace=a");
    const Networking__Ingress *other =
        build(&arena, &networking__ingress__descriptor, "metadata.namespace=b");
    ingress_plan_t plan = {0};
    text_t added = {.arena = &arena};
    vec_push(&plan.certificates, ((ingress_certificate_t){"listed", "a/one"}));
    vec_push(&plan.certificates, ((ingress_certificate_t){"", "c/default"}));
    vec_push(&plan.routes, ((ingress_route_t){.host = "foreign", .ingress = other}));
    vec_push(&plan.routes, ((ingress_route_t){.host = "foreign", .ingress = own}));
    for (size_t i = 0; i < LENGTH_OF(hosts); i++)
        vec_push(&plan.routes, ((ingress_route_t){.host = hosts[i], .ingress = own}));
    certificate_names_apply(&arena, &plan, names_of, NULL);
    for (size_t i = 2; i < plan.certificates.len; i++)
        text_addf(&added, "%s=%s ", plan.certificates.at[i].host,
                  plan.certificates.at[i].secret_key);
    cr_expect_str_eq(text_str(&added), "second=a/one x.wild=a/one ");
    ingress_plan_done(&plan);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
