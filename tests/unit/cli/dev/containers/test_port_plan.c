// Which ports and which ids a cluster of `troupe dev --containers` gets.
#include "cli/dev/containers/port_plan.h"
#include "cli/dev/containers/site_access.h"
#include "cli/dev/containers/site_layout.h"
#include "cli/dev/containers/user_namespace.h"
#include "support/build.h"
#include "support/leaks.h"

static ProtobufCMessage *machine_of(arena_t *arena, size_t index, const char *ready) {
    return build(arena, node_kind.type,
                 arena_printf(arena,
                              "metadata.name=%s; status.addresses[0].address=%s; "
                              "status.conditions[0].type=Ready; status.conditions[0].status=%s",
                              site_machine_name(arena, index), site_machine_address(arena, index),
                              ready));
}

Test(port_plan, ports_lead_to_a_machine_that_is_ready)
{
    CLEANUP(arena_done) arena_t arena = {0};
    ProtobufCMessage *nodes[] = {machine_of(&arena, 0, "Unknown"), machine_of(&arena, 1, "True")};
    ProtobufCMessage *service =
        build(&arena, service_kind.type,
              arena_printf(&arena,
                           "metadata.name=web; metadata.namespace=a; spec.ports[0].port=80; "
                           "spec.type=LoadBalancer; "
                           "spec.ports[0].nodePort=30080; status.loadBalancer.ingress[0].ip=%s",
                           site_machine_address(&arena, 0)));
    ports_wanted_t wanted = {0};
    dev_switch_machine_t both[] = {{.name = "node-1", .is_up = true},
                                   {.name = "node-2", .is_up = true}};
    const port_view_t view = {.nodes = {nodes, 2},
                              .services = {&service, 1},
                              .machines = &(dev_switch_t){.at = both, .len = 2}};
    port_plan(&arena, &view, &wanted);
    cr_assert_eq(wanted.len, 2);
    cr_expect(wanted.at[0].port == 80 && wanted.at[1].port == 30080);
    for (size_t i = 0; i < wanted.len; i++)
        cr_expect_str_eq(wanted.at[i].address, site_machine_address(&arena, 1));
    vec_done(&wanted);
    both[1].is_up = false;
    port_plan(&arena, &view, &wanted);
    cr_expect_str_eq(wanted.at[1].address, site_machine_address(&arena, 0),
                     "a Node may be not ready only because the master is unplugged");
    vec_done(&wanted);
    both[0].is_up = false;
    port_plan(&arena, &view, &wanted);
    cr_assert_eq(wanted.len, 2, "they keep their ports of the computer");
    for (size_t i = 0; i < wanted.len; i++)
        cr_expect_str_empty(wanted.at[i].address,
                            "a Node may be ready only because no master is on");
    vec_done(&wanted);
}

static ProtobufCMessage *pod_on(arena_t *arena, size_t index, const char *hash, const char *ready) {
    return build(arena, pod_kind.type,
                 arena_printf(arena,
                              "metadata.name=p; metadata.namespace=a; "
                              "metadata.labels[pod-template-hash]=%s; "
                              "metadata.ownerReferences[0].name=web-%s; spec.nodeName=%s; "
                              "spec.containers[0].ports[0].hostPort=9000; status.hostIP=%s; "
                              "status.conditions[0].type=Ready; status.conditions[0].status=%s",
                              hash, hash, site_machine_name(arena, index),
                              site_machine_address(arena, index), ready));
}

Test(port_plan, a_host_port_follows_its_workload_to_another_node)
{
    CLEANUP(arena_done) arena_t arena = {0};
    ports_wanted_t wanted = {0};
    for (size_t serving = 0; serving < 2; serving++) {
        ProtobufCMessage *pods[] = {pod_on(&arena, 0, "b4", serving ? "False" : "True"),
                                    pod_on(&arena, 1, "c5", serving ? "True" : "False")};
        port_plan(&arena, &(port_view_t){.pods = {pods, 2}, .machines = &(dev_switch_t){0}},
                  &wanted);
        cr_assert_eq(wanted.len, 2);
        cr_expect_str_eq(wanted.at[0].key, "pods of a/web, host port 9000 0");
        cr_expect_str_eq(wanted.at[0].address, site_machine_address(&arena, serving));
        cr_expect_str_neq(wanted.at[1].key, wanted.at[0].key);
        vec_done(&wanted);
    }
}

Test(site_access, only_paths_that_a_node_lacks_are_hidden)
{
    const site_access_t access = {.folders = {"/home/u/src"}, .folders_len = 1};
    static const char *const shown[] = {"/home/u/src",   "/home//u/src/a/",
                                        "/home/u/bin/x", "/etc/ssl",
                                        "/var/log/pods", "/",
                                        "/tmp",          ""};
    static const char *const hidden[] = {"/home/u", "/home/u/src2", "/home/u/src/../x", "/tmp/a"};
    for (size_t i = 0; i < LENGTH_OF(shown); i++)
        cr_expect_not(site_access_hides(&access, "/home/u/bin::/", shown[i]), "%s", shown[i]);
    for (size_t i = 0; i < LENGTH_OF(hidden); i++)
        cr_expect(site_access_hides(&access, "/home/u/bin::/", hidden[i]), "%s", hidden[i]);
}

Test(port_plan, a_port_that_is_taken_has_others)
{
    cr_expect_eq(port_plan_host_port(80, 0), 80);
    cr_expect_eq(port_plan_host_port(80, 1), 8080);
    cr_expect_eq(port_plan_host_port(80, 2), 9080);
    cr_expect_eq(port_plan_host_port(65000, 1), 0);
}

Test(id_range, a_user_is_found_by_name_or_number)
{
    static const char file[] = "small:100000:10\nbroken\nann:200000:65536\n1001:300000:65536";
    cr_expect_eq(id_range_find(file, "ann", 1000).first, 200000);
    cr_expect_eq(id_range_find(file, "bob", 1001).first, 300000);
    cr_expect_eq(id_range_find(file, "small", 7).count, 0);
    cr_expect_eq(id_range_find(file, "an", 7).count, 0);
    cr_expect_geq(id_range_find(file, "an", 7).first_free, 365536);
}
