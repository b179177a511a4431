// The names and addresses in the gateway's certificate.
#include "actors/apiserver/http/server_names.h"
#include "runtime/base/text.h"
#include "support/leaks.h"

#define DEFAULT_NAMES                                                 \
    "localhost kubernetes kubernetes.default kubernetes.default.svc " \
    "kubernetes.default.svc.cluster.local "

static void expect_names(const gateway_args_t *args, const char *want) {
    arena_t arena = {0};
    server_names_t names = server_names(&arena, args, "m1", "10.43.0.1", "");
    text_t out = {.arena = &arena};
    for (const char **name = names.dns_names; *name; name++) text_addf(&out, "%s ", *name);
    text_addc(&out, '|');
    for (const char **ip = names.addresses; *ip; ip++) text_addf(&out, " %s", *ip);
    cr_expect_str_eq(text_str(&out), want);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(server_names, the_defaults_are_named_once)
{
    const gateway_args_t args = {.cluster_domain = "cluster.local",
                                 .address = "0.0.0.0",
                                 .node_ip = "127.0.0.1"};
    expect_names(&args, DEFAULT_NAMES "m1 | 127.0.0.1 10.43.0.1");
    expect_names(&gateway_args_default, DEFAULT_NAMES "m1 | 127.0.0.1 10.43.0.1");
}

Test(server_names, domain_and_further_names_are_added)
{
    static const char *const more[] = {"api.example.org", "*.lab", "192.0.2.7", "2001:db8::1"};
    const gateway_args_t args = {.cluster_domain = "lab.test",
                                 .address = "10.1.0.11",
                                 .node_ip = "10.0.0.11",
                                 .cert_sans = {more, LENGTH_OF(more)}};
    expect_names(&args, DEFAULT_NAMES "kubernetes.default.svc.lab.test m1 api.example.org *.lab | "
                                      "127.0.0.1 10.43.0.1 10.0.0.11 10.1.0.11 192.0.2.7 "
                                      "2001:db8::1");
}
