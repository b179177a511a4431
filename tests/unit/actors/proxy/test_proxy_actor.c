// The proxy in the simulator: an API server, rules and routes in memory.
#include "actors/proxy/proxy_actor.h"
#include "actors/proxy/rules.h"
#include "actors/shared/network/cluster_ranges.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

typedef struct {
    api_rig_t *rig;
    proxy_args_t args;
} proxy_actor_world_t;

static proxy_actor_world_t world_on(api_rig_t *rig) {
    proxy_actor_world_t w = {.rig = rig, .args = PROXY_ARGS_DEFAULT};
    w.args.backend = "legacy";
    w.args.fake = tables_fake_new();
    w.args.fake_routes = netlink_fake_new();
    return w;
}

static proxy_actor_world_t new_world(void) { return world_on(rig_new(1)); }

static void end_world(proxy_actor_world_t *w) {
    rig_destroy(&w->rig);
    tables_fake_destroy(&w->args.fake);
    netlink_destroy(&w->args.fake_routes);
}

static void start_proxy(proxy_actor_world_t *w) {
    why_t why;
    cr_assert_eq(sim_spawn(w->rig->sim, "n1", "n1", &proxy_actor, "n1", &w->args, &why), ERR_OK);
}

static size_t count_routes(const proxy_actor_world_t *w) {
    route_t *routes;
    size_t len;
    why_t why;
    cr_assert_eq(netlink_routes(w->args.fake_routes, &w->rig->arena, &routes, &len, &why), ERR_OK);
    return len;
}

#define NODE(name, range, ip)                                                         \
    "{kind: Node, apiVersion: v1, metadata: {name: " name "}, spec: {podCIDR: " range \
    "}, status: "                                                                     \
    "{addresses: [{type: InternalIP, address: " ip "}]}}"

Test(proxy_actor, routes_that_could_not_be_listed_are_made_soon_after)
{
    proxy_actor_world_t w = new_world();
    cr_assert_str_eq(rig_create(w.rig, NODE("n2", "10.244.2.0/24", "172.31.0.2")), "CREATED");
    netlink_fake_fail(w.args.fake_routes, 3);
    start_proxy(&w);
    rig_run(w.rig, 3000); // 200, 400 and 800 ms
    cr_assert_eq(count_routes(&w), 1);
    end_world(&w);
    ASSERT_NO_LEAKS();
}

Test(proxy_actor, a_route_that_somebody_removed_comes_back)
{
    proxy_actor_world_t w = new_world();
    why_t why;
    cr_assert_str_eq(rig_create(w.rig, NODE("n2", "10.244.2.0/24", "172.31.0.2")), "CREATED");
    start_proxy(&w);
    rig_run(w.rig, 1000);
    cr_assert_eq(count_routes(&w), 1);
    cr_assert_eq(netlink_delete_route(w.args.fake_routes, &(route_t){"10.244.2.0/24", "", "", ""},
                                      &why),
                 ERR_OK);
    rig_run(w.rig, w.args.check_interval_ms);
    cr_assert_eq(count_routes(&w), 1);
    end_world(&w);
    ASSERT_NO_LEAKS();
}

Test(proxy_actor, flushed_rules_come_back_while_services_keep_changing)
{
    proxy_actor_world_t w = new_world();
    text_t saved = {.arena = &w.rig->arena};
    why_t why;
    w.args.check_interval_ms = 3000;
    start_proxy(&w);
    rig_run(w.rig, 1000);
    cr_assert_eq(tables_fake_restore(w.args.fake, "*nat\n:KUBE-POSTROUTING - [0:0]\nCOMMIT\n",
                                     &why),
                 ERR_OK);
    for (int i = 0; i < 5; i++) {
        const char *service = arena_printf(&w.rig->arena,
                                           "{kind: Service, apiVersion: v1, metadata: {name: s%d, "
                                           "namespace: default}, spec: {ports: [{port: 80}]}}",
                                           i);
        cr_assert_str_eq(rig_create(w.rig, service), "CREATED");
        rig_run(w.rig, 1000);
    }
    tables_fake_save(w.args.fake, &saved);
    cr_assert_not_null(strstr(text_str(&saved), "\n-A KUBE-POSTROUTING "));
    end_world(&w);
    ASSERT_NO_LEAKS();
}

static bool has_rule(const proxy_actor_world_t *w, const char *part) {
    text_t saved = {.arena = &w->rig->arena};
    tables_fake_save(w->args.fake, &saved);
    return strstr(text_str(&saved), part);
}

Test(proxy_actor, the_ranges_stay_while_the_service_kubernetes_is_deleted)
{
    apiserver_args_t args = apiserver_args_default;
    args.without_first_objects = true; // or the API server creates the Service again at once
    proxy_actor_world_t w = world_on(rig_new_with(1, &args));
    cr_assert_str_eq(rig_create(w.rig,
                                "{kind: Namespace, apiVersion: v1, metadata: {name: default}}"),
                     "CREATED");
    cr_assert_str_eq(rig_create(w.rig,
                                "{kind: Service, apiVersion: v1, metadata: {name: kubernetes, "
                                "annotations: {" CLUSTER_POD_RANGE_KEY
                                ": 10.42.0.0/16, " CLUSTER_SERVICE_RANGE_KEY ": 10.43.0.0/16}}, "
                                "spec: {ports: [{port: 443}]}}"),
                     "CREATED");
    start_proxy(&w);
    rig_run(w.rig, 1000);
    cr_assert(has_rule(&w, "default/kubernetes"));
    rig_delete(w.rig, "v1", "Service", "default", "kubernetes");
    rig_run(w.rig, 1000);
    cr_assert_not(has_rule(&w, "default/kubernetes"));
    cr_expect(has_rule(&w, "10.42.0.0/16") && !has_rule(&w, CLUSTER_POD_RANGE));
    cr_expect(has_rule(&w, "10.43.0.0/16") && !has_rule(&w, CLUSTER_SERVICE_RANGE));
    end_world(&w);
    ASSERT_NO_LEAKS();
}

static void create_service(api_rig_t *rig, const char *ns, int number, int ports) {
    text_t text = {.arena = &rig->arena};
    text_addf(
        &text,
        "{kind: Service, apiVersion: v1, metadata: {namespace: %s, name: s%03d}, spec: {ports: [",
        ns, number);
    for (int i = 1; i <= ports; i++) text_addf(&text, "{name: p%d, port: %d},", i, i);
    text_add(&text, "]}}");
    cr_assert_str_eq(rig_create(rig, text_str(&text)), "CREATED");
}

Test(proxy_actor, the_namespace_with_too_many_ports_loses_its_newest_services)
{
    enum { PORTS = 250, SERVICES = PROXY_PORTS_MAX / PORTS };
    proxy_actor_world_t w = new_world();
    rig_create(w.rig, "{kind: Namespace, apiVersion: v1, metadata: {name: a}}");
    for (int i = 1; i <= SERVICES; i++) create_service(w.rig, "a", i, PORTS);
    create_service(w.rig, "default", 0, 1);
    start_proxy(&w);
    rig_run(w.rig, 1000);
    cr_expect(has_rule(&w, "default/kubernetes") && has_rule(&w, "default/s000"));
    cr_expect(has_rule(&w, "a/s199:p250") && !has_rule(&w, "a/s200"));
    Api__Resource events = rig_resource(w.rig, "v1", "Event", "a", "");
    Api__List list = {.base.descriptor = &api__list__descriptor,
                      .resource = &events,
                      .field_selector = "reason=ShareExceeded"};
    const char *names = rig_list(w.rig, "v1", "Event", &list);
    cr_expect(w.rig->list->n_items == 1 && strstr(names, "s200."), "%s", names);
    rig_delete(w.rig, "v1", "Service", "default", "s000");
    rig_run(w.rig, 1000);
    cr_expect(has_rule(&w, "a/s200:p250"), "it is served when all fit");
    end_world(&w);
    ASSERT_NO_LEAKS();
}

// An API server without objects. While its argument is true, it refuses to show ConfigMaps.
static err_t start_refusing(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    return ERR_OK;
}

static void on_watch(actor_t *me, const message_t *msg, const void *body) {
    const bool *refuses = *(const void **)actor_state(me);
    if (*refuses && streq(((const Api__Watch *)body)->resource->plural, "configmaps"))
        return actor_fail(me, msg, ERR_FORBIDDEN, "refused");
    Api__WatchEvent mark = API__WATCH_EVENT__INIT, *events[] = {&mark};
    Api__WatchEvents chunk = API__WATCH_EVENTS__INIT;
    mark.type = API__WATCH_EVENT__TYPE__BOOKMARK;
    mark.revision = chunk.revision = 1;
    chunk.events = events;
    chunk.n_events = 1;
    actor_stream_send(me, actor_stream_accept(me, msg, 0), &chunk.base);
}

Test(proxy_actor, refused_settings_do_not_count_as_settings_that_are_off)
{
    static const handler_t rows[] = {{&api__watch__descriptor, on_watch}, {}};
    static const actor_def_t refusing = {.role = "apiserver",
                                         .state_size = sizeof(void *),
                                         .start = start_refusing,
                                         .handlers = rows};
    api_rig_t rig = {.sim = sim_new(1)};
    proxy_actor_world_t w = world_on(&rig);
    bool refuses = true;
    cr_assert_eq(sim_spawn(rig.sim, "m1", "m1", &refusing, "m1", &refuses, nullptr), ERR_OK);
    start_proxy(&w);
    sim_run_for(rig.sim, 5000);
    cr_expect_not(has_rule(&w, "KUBE-POSTROUTING"));
    refuses = false;
    sim_run_for(rig.sim, 60000);
    cr_expect(has_rule(&w, "KUBE-POSTROUTING"));
    sim_destroy(&rig.sim);
    arena_done(&rig.arena);
    tables_fake_destroy(&w.args.fake);
    netlink_destroy(&w.args.fake_routes);
}
