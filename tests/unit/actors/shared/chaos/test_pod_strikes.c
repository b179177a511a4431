// Which pods a target names, and which order each gets.
#include "actors/shared/chaos/pod_strikes.h"
#include "runtime/base/text.h"
#include "support/build.h"
#include "support/leaks.h"

static arena_t arena;
static Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT;
static pod_strikes_t strikes;

static void leave(void) { arena_done(&arena); }
TestSuite(pod_strikes, .fini = leave);

static const Core__Pod *pod_of(const char *ns, const char *app, int number, const char *phase) {
    return (const Core__Pod *)build(
        &arena, &core__pod__descriptor,
        arena_printf(&arena,
                     "metadata.namespace=%s; metadata.name=%s-%d; "
                     "metadata.labels[app]=%s; status.phase=%s; status.podIPs[0].ip=10.0.0.%d",
                     ns, app, number, app, phase, number));
}

static const Core__Service *service_of(const char *ns, const char *fields) {
    return (
        const Core__Service *)build(&arena, &core__service__descriptor,
                                    arena_printf(&arena, "metadata.namespace=%s; %s", ns, fields));
}

// Returns the names of the pods that are hit, or the error's text.
static const char *hit(Actor__FaultRule__Kind kind, const char *target, uint64_t draw) {
    const Core__Pod *pods[] = {
        pod_of("a", "web", 1, "Running"), pod_of("a", "web", 2, "Running"),
        pod_of("a", "web", 3, "Pending"), pod_of("b", "web", 4, "Running"),
        pod_of("a", "db", 5, "Running"),  pod_of("c", "static", 6, "Running")};
    build_into(&arena, (void *)pods[3], "spec.hostNetwork=true");
    build_into(&arena, (void *)pods[5], "metadata.annotations[kubernetes.io/config.mirror]=x");
    build_into(&arena, (void *)pods[4],
               "spec.containers[0].ports[0].hostPort=9000; status.hostIPs[0].ip=192.0.2.5");
    const Core__Service *services[] = {
        service_of("a",
                   "spec.selector[app]=db; spec.ports[0].port=5432; spec.ports[0].nodePort=30001; "
                   "spec.externalIPs[0]=192.0.2.1; status.loadBalancer.ingress[0].ip=192.0.2.2"),
        service_of(
            "a", "spec.ports[0].port=53; spec.ports[0].nodePort=30002; spec.ports[0].protocol=UDP"),
        service_of("b",
                   "spec.selector[app]=db; spec.ports[0].port=80; spec.ports[0].nodePort=30003"),
        service_of("a", "spec.selector[app]=web; spec.ports[0].port=80")};
    const pod_strikes_view_t view = {.rule = &rule,
                                     .target = target,
                                     .pods = pods,
                                     .pods_len = LENGTH_OF(pods),
                                     .services = services,
                                     .services_len = LENGTH_OF(services),
                                     .draw = draw};
    text_t names = {.arena = &arena};
    why_t why;
    rule.kind = kind;
    rule.name = "f";
    if (pod_strikes_plan(&arena, &view, &strikes, &why)) return arena_strdup(&arena, why.text);
    for (size_t i = 0; i < strikes.len; i++)
        text_addf(&names, "%s%s", i ? " " : "", strikes.at[i].pod->metadata->name);
    return text_str(&names);
}

Test(pod_strikes, a_selector_hits_the_running_pods_of_its_namespace)
{
    cr_expect_str_eq(hit(ACTOR__FAULT_RULE__KIND__PAUSE, "pods/a/app=web", 0), "web-1 web-2");
    cr_expect_str_neq(strikes.at[0].order->fault->name, strikes.at[1].order->fault->name);
    cr_expect_str_eq(hit(ACTOR__FAULT_RULE__KIND__KILL, "pods/b/app=web", 0), "web-4");
    cr_expect_null(strikes.at[0].order);
    cr_expect(has_prefix(hit(ACTOR__FAULT_RULE__KIND__KILL, "pods/b/app=db", 0), "no running pod"));
}

Test(pod_strikes, a_pattern_hits_one_pod_by_the_draw)
{
    int first = 0, second = 0;
    for (uint64_t draw = 0; draw < 20; draw++) {
        const char *name = hit(ACTOR__FAULT_RULE__KIND__KILL, "pods/a/web-*", draw);
        first += streq(name, "web-1");
        second += streq(name, "web-2");
    }
    cr_expect(first && second && first + second == 20);
}

Test(pod_strikes, each_side_of_a_cut_gets_the_addresses_of_the_other)
{
    const char *cut = "pods/a/app=web:pods/a/app=db";
    rule.both_ways = true;
    cr_assert_str_eq(hit(ACTOR__FAULT_RULE__KIND__PARTITION, cut, 0), "web-1 web-2 db-5");
    cr_expect_str_eq(strikes.at[0].order->fault->peers[0], "10.0.0.5");
    cr_expect_str_eq(strikes.at[2].order->fault->peers[1], "10.0.0.2");
    cr_expect_eq(strikes.at[2].order->fault->n_peers, 2);
    cr_expect(strstr(strikes.at[2].order->fault->holdings, " 10.0.0.2\n"));
    rule.both_ways = false;
    cr_assert_str_eq(hit(ACTOR__FAULT_RULE__KIND__PARTITION, cut, 0), "web-1 web-2 db-5");
    const Api__PodFault *sender = strikes.at[0].order->fault,
                        *receiver = strikes.at[2].order->fault;
    cr_expect(sender->only_outgoing && !sender->only_incoming);
    cr_expect(receiver->only_incoming && !receiver->only_outgoing);
}

static const char *entrances_of(size_t strike) {
    const Api__PodFault *fault = strikes.at[strike].order->fault;
    text_t all = {.arena = &arena};
    for (size_t i = 0; i < fault->n_entrances; i++)
        text_addf(&all, "%s %s:%u;", fault->entrances[i]->protocol, fault->entrances[i]->address,
                  fault->entrances[i]->port);
    return text_str(&all);
}

Test(pod_strikes, a_cut_closes_the_ports_that_hide_the_sender)
{
    cr_assert_str_eq(hit(ACTOR__FAULT_RULE__KIND__PARTITION, "pods/a/app=web:pods/a/app=db", 0),
                     "web-1 web-2 db-5");
    cr_expect_str_eq(entrances_of(0), "TCP :30001;TCP 192.0.2.1:5432;TCP 192.0.2.2:5432;"
                                      "UDP :30002;TCP 192.0.2.5:9000;");
    cr_expect_str_eq(entrances_of(2), "UDP :30002;",
                     "a Service without a selector may lead to any");
}

Test(pod_strikes, a_cut_spares_the_address_of_a_node)
{
    const char *refusal = "the pod web-4 has no network of its own";
    cr_expect_str_eq(hit(ACTOR__FAULT_RULE__KIND__DROP, "pods/b/app=web:pods/a/app=db", 0),
                     refusal);
    cr_expect_str_eq(hit(ACTOR__FAULT_RULE__KIND__DROP, "pods/a/app=db:pods/b/app=web", 0),
                     refusal);
}

Test(pod_strikes, a_fault_without_effect_is_refused)
{
    cr_expect(strstr(hit(ACTOR__FAULT_RULE__KIND__KILL, "pods/c/app=static", 0), "is static"));
    cr_expect_str_eq(hit(ACTOR__FAULT_RULE__KIND__PAUSE, "pods/c/app=static", 0), "static-6");
    cr_expect_str_eq(hit(ACTOR__FAULT_RULE__KIND__PARTITION, "pods/a/app=db:pods/a/db-*", 0),
                     "both sides of the cut are only the pod db-5");
}

Test(pod_strikes, a_pod_of_both_sides_loses_its_packets_once)
{
    const char *cut = "pods/a/app=web:pods/a/*-2";
    rule.both_ways = true;
    cr_assert_str_eq(hit(ACTOR__FAULT_RULE__KIND__DROP, cut, 0), "web-1 web-2");
    cr_expect_eq(strikes.at[0].order->fault->n_peers, 1);
    cr_expect_eq(strikes.at[1].order->fault->n_peers, 2);
    cr_assert_str_eq(hit(ACTOR__FAULT_RULE__KIND__DROP, "pods/a/app=web:pods/a/*", 0),
                     "web-1 web-2 db-5");
    cr_expect_eq(strikes.at[0].order->fault->n_peers, 3);
    cr_expect_eq(strikes.at[2].order->fault->n_peers, 2);
    rule.both_ways = false;
    cr_expect_str_eq(hit(ACTOR__FAULT_RULE__KIND__DROP, cut, 0), "web-1 web-2 web-2");
}
