// What a user must give to the successor of a lost machine.
#include "cli/troupe/location/lost_node.h"
#include "support/build.h"
#include "support/leaks.h"

#define AUTOMATIC                                                \
    "metadata.name=w; metadata.labels[kubernetes.io/os]=linux; " \
    "metadata.labels[troupe.io/drbd]=true; "                     \
    "spec.taints[0].key=node.kubernetes.io/unreachable"

Test(lost_node, labels_taints_and_bare_pods_are_named)
{
    arena_t arena = {0};
    ProtobufCMessage *all[] = {
        build(&arena, pod_kind.type, "metadata.name=a; metadata.namespace=x; spec.nodeName=w"),
        build(&arena, pod_kind.type,
              "metadata.ownerReferences[0].controller=true; spec.nodeName=w"),
        build(&arena, pod_kind.type, "metadata.name=c; spec.nodeName=other")};
    text_t out = {.arena = &arena};
    lost_node_advise(&out, build(&arena, node_kind.type, AUTOMATIC), &(admin_list_t){all + 1, 2});
    cr_expect_eq(out.len, 0);
    lost_node_advise(&out,
                     build(&arena, node_kind.type,
                           AUTOMATIC "; metadata.labels[disk]=ssd; spec.taints[1].key=own; "
                                     "spec.taints[1].effect=NoSchedule"),
                     &(admin_list_t){all, LENGTH_OF(all)});
    cr_expect_str_eq(strchr(out.at, '\n'),
                     "\n    add to its join:  --register-with-taints own=:NoSchedule\n"
                     "    then type:        troupectl label node w disk=ssd\n"
                     "    for the pod a:  sudo troupe restore --only x\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

#define MASTER "metadata.name=m; metadata.labels[node-role.kubernetes.io/control-plane]=x"

Test(lost_node, the_successor_joins_in_the_same_role)
{
    static const char *const cases[][2] = {
        {AUTOMATIC, "--node w"},
        {MASTER, "--node m --master --workload"},
        {MASTER "; spec.taints[0].key=node-role.kubernetes.io/control-plane", "--node m --master"}};
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(cases); i++)
        cr_expect_str_eq(lost_node_join_flags(&arena, build(&arena, node_kind.type, cases[i][0])),
                         cases[i][1]);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
