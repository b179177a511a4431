// The configuration of kubectl and client libraries.
#include "actors/machine/admin/kubeconfig.h"
#include "tests/support/leaks.h"

Test(kubeconfig, names_the_cluster_and_its_user)
{
    text_t out = TEXT_HEAP;
    kubeconfig_t config = {.server = "https://m1.lab:6443", .server_name = "kubernetes", .ca = "a"};
    kubeconfig_print(&out, &config);
    const char *cluster = "apiVersion: v1\n"
                          "kind: Config\n"
                          "clusters:\n"
                          "- name: troupe\n"
                          "  cluster:\n"
                          "    server: https://m1.lab:6443\n"
                          "    tls-server-name: kubernetes\n"
                          "    certificate-authority-data: YQ==\n";
    cr_expect_str_eq(text_str(&out), cluster);
    text_reset(&out);
    config.user = "anna", config.cert = "b", config.key = "c";
    kubeconfig_print(&out, &config);
    cr_expect(has_prefix(text_str(&out), cluster));
    cr_expect_str_eq(text_str(&out) + strlen(cluster), "users:\n"
                                                       "- name: anna\n"
                                                       "  user:\n"
                                                       "    client-certificate-data: Yg==\n"
                                                       "    client-key-data: Yw==\n"
                                                       "contexts:\n"
                                                       "- name: troupe\n"
                                                       "  context:\n"
                                                       "    cluster: troupe\n"
                                                       "    user: anna\n"
                                                       "current-context: troupe\n");
    text_done(&out);
    ASSERT_NO_LEAKS();
}
