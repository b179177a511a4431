// The texts that nft gets and prints. test_policy_model.c checks what the rules do.
#include "actors/proxy/policy/policy_blocks.h"
#include "actors/proxy/policy/policy_refused.h"
#include "actors/proxy/policy/policy_render.h"
#include "runtime/api/suspect.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

#define POD(name, node, ip)                                                            \
    "metadata.namespace=shop; metadata.name=" name "; metadata.labels[app]=" name "; " \
    "spec.nodeName=" node "; status.podIP=" ip
#define FROM_WEB                                                                   \
    "metadata.namespace=shop; metadata.name=secret; spec.policyTypes[0]=Ingress; " \
    "spec.podSelector.matchLabels[app]=db; "                                       \
    "spec.ingress[0].from[0].podSelector.matchLabels[app]=web"

static arena_t arena;
static policy_rendered_t rendered;

static void finish(void) {
    policy_table_done(&rendered.table);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(policy_render, .fini = finish);

// Returns the input of nft that leads from the previous call to these objects.
#define CHANGE(policy, ...) change_to(policy, (const char *const[]){__VA_ARGS__, NULL})
static const char *change_to(const char *policy_text, const char *const *pod_texts) {
    const network_policy_t *policy =
        build(&arena, &networking__network_policy__descriptor, policy_text);
    const Core__Namespace *system =
        build(&arena, &core__namespace__descriptor, "metadata.name=kube-system");
    const Core__Node *node =
        build(&arena, &core__node__descriptor, "metadata.name=here; spec.podCIDRs[0]=10.0.0.0/24");
    const Core__Pod *pods[4];
    policy_world_t world = {
        "here", "br0", {ip_parse("10.96.0.10")}, &policy, 1, pods, 0, &system, 1, &node, 1};
    for (; *pod_texts; pod_texts++)
        pods[world.pods_len++] = build(&arena, &core__pod__descriptor, *pod_texts);
    policy_table_t applied = rendered.table;
    text_t out = {.arena = &arena};
    policy_render(&world, &applied, &rendered);
    policy_table_print_change(&applied, &rendered.table, &out);
    policy_table_done(&applied);
    return text_str(&out);
}

Test(policy_render, the_first_input_replaces_the_table_and_later_ones_have_only_the_difference)
{
    cr_expect(has_prefix(CHANGE(FROM_WEB, POD("db", "here", "10.0.0.2")), POLICY_TABLE_REMOVE));
    cr_expect_str_eq(CHANGE(FROM_WEB, POD("db", "here", "10.0.0.2"), POD("x", "there", "10.0.1.3")),
                     "");
    cr_expect_str_eq(CHANGE(FROM_WEB, POD("db", "here", "10.0.0.2"),
                            POD("web", "there", "10.0.1.2")),
                     "add element inet troupe_policy peers_1 { 10.0.1.2 }\n");
    cr_expect_str_eq(CHANGE(FROM_WEB, POD("db", "here", "10.0.0.2"),
                            POD("web", "there", "10.0.1.2") "; status.phase=Failed"),
                     "delete element inet troupe_policy peers_1 { 10.0.1.2 }\n");
}

Test(policy_render, a_policy_for_pods_of_other_nodes_has_no_objects)
{
    const char *input =
        CHANGE(FROM_WEB, POD("db", "there", "10.0.1.2"), POD("web", "here", "10.0.0.2"));
    cr_expect(!strstr(input, "peers_") && !strstr(input, "policy_"), "%s", input);
    cr_assert_eq(rendered.locals_len, 1);
    cr_expect_str_eq(rendered.locals[0].pod, "shop/web");
    cr_expect(!rendered.locals[0].is_selected);
}

Test(policy_render, no_name_or_label_reaches_nft)
{
    const char *input = CHANGE(FROM_WEB "; spec.ingress[0].ports[0].port=secret",
                               POD("db", "here", "10.0.0.2"), POD("web", "here", "secret"));
    cr_expect(rendered.locals[0].is_selected);
    cr_expect(!strstr(input, "secret") && !strstr(input, "shop") && !strstr(input, "web"), "%s",
              input);
}

Test(policy_render, a_reused_address_belongs_to_the_pod_that_is_not_being_deleted)
{
    CHANGE(FROM_WEB, POD("db", "here", "10.0.0.2") "; metadata.resourceVersion=5",
           POD("old", "here", "10.0.0.2") "; metadata.resourceVersion=9; "
                                          "metadata.deletionTimestamp=1");
    cr_assert_eq(rendered.locals_len, 1);
    cr_expect_str_eq(rendered.locals[0].pod, "shop/db");
    CHANGE(FROM_WEB, POD("db", "here", "10.0.0.2") "; metadata.resourceVersion=5",
           POD("new", "here", "10.0.0.2") "; metadata.resourceVersion=10");
    cr_expect_str_eq(rendered.locals[0].pod, "shop/new");
}

Test(policy_render, a_rule_for_coredns_opens_the_dns_server_of_the_node)
{
#define TO_DNS                                                                           \
    "metadata.namespace=shop; spec.policyTypes[0]=Egress; "                              \
    "spec.egress[0].ports[0].protocol=UDP; spec.egress[0].ports[0].port=53; "            \
    "spec.egress[0].to[0].namespaceSelector.matchExpressions[0].key=x; "                 \
    "spec.egress[0].to[0].namespaceSelector.matchExpressions[0].operator=DoesNotExist; " \
    "spec.egress[0].to[0].podSelector.matchLabels[k8s-app]="
    cr_expect(!strstr(CHANGE(TO_DNS "other", POD("db", "here", "10.0.0.2")), "6453 accept"));
    const char *input = CHANGE(TO_DNS "kube-dns", POD("db", "here", "10.0.0.2"));
    cr_expect(strstr(input, "10.96.0.10 meta l4proto udp ct reply proto-src 6453 accept"), "%s",
              input);
    cr_expect(!strstr(input, "l4proto tcp"), "%s", input);
}

Test(policy_render, a_block_with_the_pod_range_opens_the_dns_server_too)
{
#define TO_BLOCK \
    "metadata.namespace=shop; spec.policyTypes[0]=Egress; spec.egress[0].to[0].ipBlock.cidr="
    static const char rule[] = "10.96.0.10 meta l4proto udp ct reply proto-src 6453 accept";
    const char *pod = POD("db", "here", "10.0.0.2");
    cr_expect(!strstr(CHANGE(TO_BLOCK "10.0.0.2/32", pod), rule));
    cr_expect(!strstr(
        CHANGE(TO_BLOCK "0.0.0.0/0; spec.egress[0].to[0].ipBlock.except[0]=10.0.0.0/8", pod),
        rule));
    cr_expect(strstr(CHANGE(TO_BLOCK "10.0.0.0/16", pod), rule));
}

Test(policy_render, blocks_become_ranges_that_neither_overlap_nor_touch)
{
    static const char *const rows[][2] = {
        {"to[0].ipBlock.cidr=0.0.0.0/0", "0.0.0.0-255.255.255.255\n"},
        {"to[0].ipBlock.cidr=010.0.0.7/24", "10.0.0.0-10.0.0.255\n"},
        {"to[0].ipBlock.cidr=10.0.0.0/25; to[1].ipBlock.cidr=10.0.0.128/25; "
         "to[2].ipBlock.cidr=10.0.0.4/30",
         "10.0.0.0-10.0.0.255\n"},
        {"to[0].ipBlock.cidr=10.0.0.0/24; to[0].ipBlock.except[0]=10.0.0.0/25; "
         "to[0].ipBlock.except[1]=10.0.0.128/25",
         ""},
        {"to[0].ipBlock.cidr=::/0; to[0].ipBlock.except[0]=8000::/1; "
         "to[0].ipBlock.except[1]=::/127",
         "::2-7fff:ffff:ffff:ffff:ffff:ffff:ffff:ffff\n"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const Networking__NetworkPolicyEgressRule *egress =
            build(&arena, &networking__network_policy_egress_rule__descriptor, rows[i][0]);
        text_t out = {.arena = &arena};
        for (ip_family_t family = IP_V4; family <= IP_V6; family++)
            policy_blocks_print(&arena, &(policy_rule_t){egress->to, egress->n_to}, family, &out);
        cr_expect_str_eq(text_str(&out), rows[i][1], "%s: %s", rows[i][0], text_str(&out));
    }
}

Test(policy_render, refused_flows_are_read_from_a_listed_set)
{
    text_t page = {.arena = &arena};
    policy_refused_parse("table inet t {\n\tset refused4 {\n\t\tflags dynamic,timeout\n\t}\n}\n",
                         &page);
    policy_refused_parse("elements = { 10.0.0.2 . 10.0", &page);
    policy_refused_parse(
        "\t\telements = { 10.0.0.2 . 10.0.1.3 . 6 . 80 counter packets 3 bytes 180 expires 598s,\n"
        "\t\t\t     fd00::1 . fd00::2 . 132 . 9 expires 10s counter packets 1 bytes 60 }\n\t}\n}\n",
        &page);
    cr_expect_str_eq(text_str(&page),
                     "10.0.0.2 10.0.1.3 TCP 80 3 2\nfd00::1 fd00::2 SCTP 9 1 590\n");
}

Test(policy_render, a_policy_that_is_set_aside_closes_all_pods_of_its_namespace)
{
    suspect_load_list("policy u 0 NetworkPolicy shop secret");
    const char *text = CHANGE("metadata.uid=u; " FROM_WEB, POD("db", "here", "10.0.0.2"),
                              POD("web", "here", "10.0.0.3"));
    suspect_load_list(NULL);
    cr_expect(rendered.locals[0].is_selected && rendered.locals[1].is_selected);
    cr_expect_str_eq(or_empty(rendered.set_aside), "shop/secret");
    cr_expect_null(strstr(text, "jump policy"), "%s", text);
    const char *first = strstr(text, "10.0.0.3 : jump");
    cr_expect(first && strstr(first + 1, "10.0.0.3 : jump"), "in both directions");
}
