// Which pods a target names, and which order each gets.
#include "runtime/base/text.h"
#include "runtime/client/chaos/pod_strikes.h"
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

// Returns the names of the pods that are hit, or the error's text.
static const char *hit(Actor__FaultRule__Kind kind, const char *target, uint64_t draw) {
    const Core__Pod *pods[] = {pod_of("a", "web", 1, "Running"), pod_of("a", "web", 2, "Running"),
                               pod_of("a", "web", 3, "Pending"), pod_of("b", "web", 4, "Running"),
                               pod_of("a", "db", 5, "Running")};
    build_into(&arena, (void *)pods[3], "spec.hostNetwork=true");
    const pod_strikes_view_t view = {
        .rule = &rule, .target = target, .pods = pods, .pods_len = LENGTH_OF(pods), .draw = draw};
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
    cr_assert_str_eq(hit(ACTOR__FAULT_RULE__KIND__PARTITION, cut, 0), "db-5");
    cr_expect(strikes.at[0].order->fault->only_incoming);
}

Test(pod_strikes, a_cut_spares_the_address_of_a_node)
{
    const char *refusal = "the pod web-4 has no network of its own";
    cr_expect_str_eq(hit(ACTOR__FAULT_RULE__KIND__DROP, "pods/b/app=web:pods/a/app=db", 0),
                     refusal);
    cr_expect_str_eq(hit(ACTOR__FAULT_RULE__KIND__DROP, "pods/a/app=db:pods/b/app=web", 0),
                     refusal);
}
