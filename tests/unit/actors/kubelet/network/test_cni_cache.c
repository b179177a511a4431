#include "actors/kubelet/network/cni_cache.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include <criterion/criterion.h>
#include <unistd.h>

Test(cni_cache, damaged_results_of_our_networks_are_deleted_and_all_others_stay)
{
    static const struct {
        const char *name, *content;
        bool stays;
    } files[] = {
        {"troupe-a-eth0", "", false},     {"troupe-b-eth0", "{\"kind\":\"cniCa", false},
        {"cni-loopback-a-lo", "", false}, {"troupe-c-eth0", "{\"kind\":\"cniCacheV1\"}", true},
        {"podman-d-eth0", "", true},
    };
    char dir[] = "/tmp/troupe-cni-XXXXXX", path[64];
    cr_assert_not_null(mkdtemp(dir));
    for (size_t i = 0; i < LENGTH_OF(files); i++) {
        snprintf(path, sizeof path, "%s/%s", dir, files[i].name);
        cr_assert_not(
            fs_replace_unsynced(path, files[i].content, strlen(files[i].content), 0600, NULL));
    }
    cr_expect_eq(cni_cache_repair(dir), 3);
    for (size_t i = 0; i < LENGTH_OF(files); i++) {
        snprintf(path, sizeof path, "%s/%s", dir, files[i].name);
        cr_expect_eq(unlink(path) == 0, files[i].stays, "%s", files[i].name);
    }
    rmdir(dir);
    cr_expect_eq(cni_cache_repair(dir), 0);
    ASSERT_NO_LEAKS();
}

Test(cni_cache, a_result_names_the_port_and_the_gateways)
{
    static const char text[] =
        "{\"result\":{\"interfaces\":[{\"name\":\"cni0\"},{\"name\":\"veth1\"},{\"name\":\"eth0\"}]"
        ","
        "\"ips\":[{\"address\":\"10.244.3.7/24\",\"gateway\":\"10.244.3.1\"},{},"
        "{\"address\":\"fd00::7/64\",\"gateway\":\"fd00::1\"}]}}";
    CLEANUP(arena_done) arena_t arena = {0};
    const cni_link_t link = cni_cache_parse_link(&arena, text, "cni0");
    cr_assert_eq(link.gateways_len, 2);
    cr_expect_str_eq(link.port, "veth1");
    cr_expect_str_eq(cidr_print(&arena, link.gateways[0]), "10.244.3.1/24");
    cr_expect_str_eq(cidr_print(&arena, link.gateways[1]), "fd00::1/64");
    cr_expect_null(cni_cache_parse_link(&arena, text, "other").port);
    cr_expect_null(cni_cache_parse_link(&arena, "", "cni0").port);
    cr_expect_null(
        cni_cache_parse_link(&arena, "{\"result\":{\"interfaces\":[{\"name\":\"cni0\"}]}}", "cni0")
            .port);
}
