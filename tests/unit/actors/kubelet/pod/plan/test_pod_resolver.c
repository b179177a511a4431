// Which of the node's resolver files a pod gets.
#include "actors/kubelet/pod/plan/pod_resolver.h"
#include "support/leaks.h"

#define STUB     "nameserver 127.0.0.53\nnameserver ::1\n"
#define RESOLVED "/run/systemd/resolve/resolv.conf"

Test(pod_resolver, a_local_resolver_is_replaced_by_the_servers_behind_it)
{
    static const struct {
        const char *policy, *option, *text, *want;
        unsigned reads;
        bool is_on_host;
    } rows[] = {
        {"Default", NULL, NULL, NODE_RESOLV_CONF, 0, false},
        {"Default", NULL, STUB, RESOLVED, 1, false},
        {"Default", NULL, STUB, "/run/NetworkManager/no-stub-resolv.conf", 2, false},
        {"Default", NULL, STUB, "", 3, false},
        {"Default", NULL, STUB "nameserver 192.0.2.1\n", "", 1, false},
        {"Default", NULL, NULL, "", 0, true},
        {"ClusterFirst", NULL, STUB, "", 1, false},
        {"Default", "/other", NULL, "/other", 0, true},
        {"Default", "/other", STUB, "", 1, false},
        {"None", "/other", NULL, "", 0, false},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        Core__PodSpec spec = {.dnspolicy = rows[i].policy, .hostnetwork = rows[i].is_on_host};
        const Core__Pod pod = {.spec = &spec};
        const kubelet_args_t args = {.resolv_conf = rows[i].option, .has_dns = true};
        const pod_scene_t scene = {.args = &args, .pod = &pod, .resolv_conf = rows[i].text};
        cr_expect_str_eq(or_empty(pod_resolv_conf_to_read(&scene, rows[i].reads, &arena)),
                         rows[i].want, "row %zu", i);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
