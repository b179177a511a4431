// Large policies close the pods of their own namespace, and those of no other.
#include "actors/proxy/policy/policy_render.h"
#include "runtime/api/codec/codec.h"
#include "tests/support/leaks.h"

enum { OBJECTS_MAX = 4000 };
static arena_t arena;
static const network_policy_t *policies[OBJECTS_MAX];
static const Core__Pod *pods[OBJECTS_MAX];
static policy_world_t world = {.node = "here", .policies = policies, .pods = pods};
static policy_rendered_t rendered;

static void finish(void) {
    policy_table_done(&rendered.table);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(policy_limits, .fini = finish);

// `text` is JSON with single quotes.
static const void *object_of(const kind_t *kind, const char *text) {
    char *json = arena_strdup(&arena, text);
    for (char *quote = json; (quote = strchr(quote, '\''));) *quote = '"';
    void *object;
    why_t why;
    cr_assert_eq(json_read_msg(&arena, kind->type, json, strlen(json), true, &object, &why), ERR_OK,
                 "%s", why.text);
    return object;
}

static const char *address(size_t number) {
    return ip_print(&arena, ip_add(ip_parse("10.0.0.0"), number));
}

static void add_pod(const char *namespace_name, const char *app, const char *node) {
    const char *json = arena_printf(&arena,
                                    "{'metadata':{'namespace':'%s','labels':{'app':'%s'}},'spec':{'"
                                    "nodeName':'%s'},'status':{'podIP':'%s'}}",
                                    namespace_name, app, node, address(world.pods_len));
    pods[world.pods_len++] = object_of(&pod_kind, json);
}

// The policy selects app=web. Its rules are `start`, `count` items from the number `first`, and
// `end`.
typedef struct {
    const char *start, *end;
    const char *(*item)(size_t number);
} policy_shape_t;

static void add_policy(const char *namespace_name, policy_shape_t shape, size_t first,
                       size_t count) {
    text_t json = {.arena = &arena};
    text_addf(&json,
              "{'metadata':{'namespace':'%s','name':'p%zu'},'spec':{'policyTypes':['Ingress'],"
              "'podSelector':{'matchLabels':{'app':'web'}},'ingress':[%s",
              namespace_name, world.policies_len, shape.start);
    for (size_t i = 0; i < count; i++)
        text_addf(&json, "%s%s", i ? "," : "", shape.item(first + i));
    text_addf(&json, "%s]}}", shape.end);
    policies[world.policies_len++] = object_of(&networkpolicy_kind, text_str(&json));
}

static const char *hole(size_t number) {
    return arena_printf(&arena, "'%s/32'", address(2 * number + 1));
}
static const char *port(size_t number) { return arena_printf(&arena, "{'port':%zu}", number + 1); }
static const char *peer(size_t number) {
    return arena_printf(
        &arena, "{'podSelector':{'matchExpressions':[{'key':'k%zu','operator':'DoesNotExist'}]}}",
        number);
}
static const char *rule(size_t number) {
    return arena_printf(&arena, "{'from':[%s]}", peer(number));
}
static const char *no_peer(size_t number) {
    return arena_printf(&arena,
                        "{'podSelector':{'matchExpressions':[{'key':'k%zu','operator':'Exists'}]}}",
                        number);
}
static const policy_shape_t holes = {.start = "{'from':[{'ipBlock':{'cidr':'10.0.0.0/8','except':[",
                                     .end = "]}}]}",
                                     .item = hole},
                            ports = {.start = "{'ports':[", .end = "]}", .item = port},
                            peers = {.start = "{'from':[", .end = "]}", .item = no_peer},
                            rules = {.start = "", .end = "", .item = rule};

// Returns the rules of the chain of the pod with this number; NULL: it is not isolated.
static const char *chain_of(size_t pod) {
    const policy_object_t *map = map_get(&rendered.table.by_name, "ingress4");
    const char *start = arena_printf(&arena, "%s : jump ", address(pod));
    for (size_t i = 0; i < map->elements_len; i++)
        if (has_prefix(map->elements[i], start))
            return ((const policy_object_t *)map_get(&rendered.table.by_name,
                                                     map->elements[i] + strlen(start)))
                ->rules;
    return NULL;
}

static void add_neighbours(const char *large) {
    add_pod(large, "web", "here");
    add_pod(large, "other", "here");
    add_pod("small", "web", "here");
}

// Adds a small policy after the large ones. `limit` NULL: no namespace is closed.
static void expect_closed(const char *limit) {
    add_policy("small", ports, 79, 1);
    policy_render(&world, &(policy_table_t){0}, &rendered);
    cr_expect(has_prefix(or_empty(chain_of(2)), "jump policy_"), "the small policy is enforced");
    cr_expect_null(chain_of(1), "a pod that no policy selects stays open");
    cr_assert_eq(rendered.closed_len, limit != NULL);
    cr_expect_eq(streq(chain_of(0), "goto refuse\n"), limit != NULL);
    if (!limit) return;
    cr_expect(has_prefix(rendered.closed[0].limit->what, limit), "%s",
              rendered.closed[0].limit->what);
    cr_expect_str_eq(rendered.closed[0].policy->metadata->namespace_, "large");
    cr_expect_lt(rendered.table.objects.len, 30, "nothing of the large policies is in the table");
    cr_expect_lt(rendered.steps, 3 * (uint64_t)POLICY_STEPS_MAX);
}

static void add_many_ranges(const char *namespace_name, size_t distance) {
    add_neighbours(namespace_name);
    for (size_t i = 0; i < 3; i++)
        add_policy(namespace_name, holes, i * distance, POLICY_RANGES_MAX / 2);
}

Test(policy_limits, too_many_ranges)
{
    add_many_ranges("large", 1);
    expect_closed("address ranges");
}

Test(policy_limits, equal_sets_count_once)
{
    add_many_ranges("large", 0);
    expect_closed(NULL);
}

Test(policy_limits, kube_system_is_never_closed)
{
    add_many_ranges("kube-system", 1);
    expect_closed(NULL);
}

Test(policy_limits, too_many_rules)
{
    add_neighbours("large");
    for (size_t i = 0; i < 2; i++) add_policy("large", ports, i, POLICY_RULES_MAX / 2);
    expect_closed("rules");
}

Test(policy_limits, a_common_list_costs_nothing_when_another_limit_is_exceeded)
{
    static const char *const teams[] = {"a", "b", "c"};
    add_neighbours("large");
    for (size_t i = 0; i < 2; i++) add_policy("large", ports, i, POLICY_RULES_MAX / 2);
    for (size_t i = 0; i < LENGTH_OF(teams); i++) {
        add_pod(teams[i], "web", "here");
        add_policy(teams[i], holes, 0, POLICY_RANGES_MAX / 2);
    }
    expect_closed("rules");
}

Test(policy_limits, a_common_list_costs_nothing_when_one_namespace_alone_has_too_many_ranges)
{
    static const char *const teams[] = {"a", "b", "c"};
    add_many_ranges("large", 1);
    for (size_t i = 0; i < LENGTH_OF(teams); i++) {
        add_pod(teams[i], "web", "here");
        add_policy(teams[i], holes, 0, POLICY_RANGES_MAX / 2);
    }
    expect_closed("address ranges");
}

Test(policy_limits, a_long_list_of_ports_counts_for_each_rule)
{
    add_neighbours("large");
    for (size_t i = 0; i < 51; i++) add_policy("large", ports, 0, POLICY_RULES_MAX / 50);
    expect_closed("rules");
}

static const char *value(size_t number) { return arena_printf(&arena, "'v%zu'", number); }

Test(policy_limits, a_long_selector_costs_more_steps)
{
    static const policy_shape_t values = {
        .start =
            "{'from':[{'podSelector':{'matchExpressions':[{'key':'app','operator':'In','values':[",
        .end = "]}]}}]}",
        .item = value};
    add_neighbours("large");
    for (size_t i = 0; i < 2000; i++) add_pod("large", "web", "there");
    for (size_t i = 0; i < 20; i++) add_policy("large", values, i, 4000);
    expect_closed("steps");
}

Test(policy_limits, the_ports_of_a_large_pod_are_found_by_an_index)
{
    text_t json = {.arena = &arena};
    text_add(&json, "{'status':{'podIP':'10.0.0.1'},'spec':{'containers':[{'ports':[");
    for (int i = 1; i <= 100; i++) text_addf(&json, "{'name':'p%d','containerPort':%d},", i, i);
    text_add(&json, "{'name':'u','containerPort':200,'protocol':'UDP'}]},"
                    "{'ports':[{'name':'p1','containerPort':300}]}]}}");
    pods[world.pods_len++] = object_of(&pod_kind, json.at);
    CLEANUP(policy_pods_done) policy_pods_t all;
    policy_pods_init(&all, &world, &arena, &arena);
    cr_assert(all.all_len == 1 && all.all->has_indexed_ports);
    cr_expect_eq(policy_pods_port(&all, all.all, "p1", "TCP"), 1);
    cr_expect_eq(policy_pods_port(&all, all.all, "u", "UDP"), 200);
    cr_expect_eq(policy_pods_port(&all, all.all, "u", "TCP"), 0);
}

Test(policy_limits, too_many_sets)
{
    add_neighbours("large");
    add_policy("large", rules, 0, POLICY_OBJECTS_MAX);
    expect_closed("sets and chains");
}

Test(policy_limits, too_many_pods_in_sets)
{
    add_neighbours("large");
    for (size_t i = 0; i < 1000; i++) add_pod("large", "web", "there");
    add_policy("large", rules, 0, POLICY_ELEMENTS_MAX / 1000);
    expect_closed("pods in sets");
}

Test(policy_limits, too_much_work_for_one_set)
{
    add_neighbours("large");
    for (size_t i = 0; i < 2000; i++) add_pod("large", "web", "there");
    add_policy("large", peers, 0, POLICY_STEPS_MAX / 2000);
    expect_closed("steps");
}

Test(policy_limits, of_two_namespaces_that_fit_alone_the_larger_one_is_closed)
{
    add_neighbours("large");
    add_policy("large", ports, 0, POLICY_RULES_MAX * 3 / 4);
    add_policy("small", ports, 1, POLICY_RULES_MAX / 3);
    policy_render(&world, &(policy_table_t){0}, &rendered);
    cr_expect_str_eq(chain_of(0), "goto refuse\n");
    cr_expect(has_prefix(chain_of(2), "jump policy_"));
}
