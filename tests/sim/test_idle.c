// An idle cluster writes and wakes rarely. Its Leases are still correct, and failures are found.
#include "actors/chaos/chaos_actor.h"
#include "actors/controllers/controllers_actor.h"
#include "actors/kubelet/kubelet.h"
#include "actors/scheduler/scheduler_actor.h"
#include "actors/shared/liveness/own_lease.h"
#include "actors/shared/network/api_address.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/client/api_client.h"
#include "runtime/client/informers_actor.h"
#include "tests/support/cluster.h"
#include "tests/support/leaks.h"
#include "tests/support/seeds.h"
#include "troupe/store.pb-c.h"

#define LEASES "coordination.k8s.io/v1"
enum { SECOND_MS = 1000, MINUTE_MS = 60 * 1000, INTERVAL_MS = 10 * 1000 };

// ---- a gateway's presence, without its sockets --------------------------------------------------
enum { TAG_WRITE = 1, TAG_RENEWAL };

static const char *holder_of(actor_t *me) {
    return arena_printf(actor_arena(me), "10.0.0.%s:6443", actor_name(me) + 1);
}

static void gateway_write(actor_t *me) {
    arena_t *arena = actor_arena(me);
    Coordination__Lease *lease = msg_new(arena, &coordination__lease__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &lease->base);
    meta->name = arena_printf(arena, GATEWAY_LEASE_PREFIX "%s", actor_name(me));
    meta->namespace_ = "kube-system";
    object_set_label(arena, &lease->base, GATEWAY_LABEL, "true");
    own_lease_mark(arena, &lease->base);
    lease->spec = msg_new(arena, &coordination__lease_spec__descriptor);
    lease->spec->holderidentity = holder_of(me);
    lease->spec->has_leasedurationseconds = true;
    lease->spec->leasedurationseconds = 30;
    lease->spec->renewtime = microtime_new(arena, actor_wall_ms(me));
    text_t json = {.arena = arena};
    json_write_object(&lease_kind, &lease->base, &json);
    api_create(me, &lease_kind, &lease->base, TAG_WRITE);
    api_patch(me, &lease_kind, "kube-system", meta->name, NULL, API__PATCH__TYPE__MERGE,
              text_str(&json), 0, TAG_WRITE);
}

static void gateway_renew(actor_t *me, uint64_t tag) {
    actor_timer(me, TAG_RENEWAL, INTERVAL_MS);
    own_lease_renew(me, holder_of(me), TAG_RENEWAL);
}

static void gateway_on(actor_t *me, const message_t *msg, const void *body) {
    if (streq(msg->type, actor__up__descriptor.name)) actor_timer(me, TAG_RENEWAL, 100);
    if (streq(msg->type, actor__failure__descriptor.name) && msg->tag == TAG_RENEWAL)
        gateway_write(me);
}

static err_t gateway_start(actor_t *me, const void *args, why_t *why) {
    actor_monitor(me, API_SERVER);
    return ERR_OK;
}

static const handler_t gateway_rows[] = {{&api__reply__descriptor, gateway_on},
                                         {&api__lease_renewal_reply__descriptor, gateway_on},
                                         {&actor__failure__descriptor, gateway_on},
                                         {&actor__up__descriptor, gateway_on},
                                         {NULL}};
static const actor_def_t present_gateway = {
    .role = "gateway", .start = gateway_start, .handlers = gateway_rows, .on_timer = gateway_renew};

// ---- clusters -----------------------------------------------------------------------------------
static const kubelet_args_t simulated = {.simulated = true};

static void spawn(api_rig_t *rig, const char *where, const actor_def_t *def, const char *name,
                  const void *args) {
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, name, where, def, name, args, &why), ERR_OK, "%s", why.text);
}

// Threads as in configs/all-in-one.yaml. The rig's API server is in the process "api".
static api_rig_t *add_machine(api_rig_t *rig, const controllers_args_t *controllers) {
    spawn(rig, "api/control", &informers_actor, "m1", NULL);
    spawn(rig, "api/control", &controllers_actor, "m1", controllers);
    spawn(rig, "api/control", &scheduler_actor, "m1", NULL);
    spawn(rig, "api/control", &chaos_actor, "m1", NULL);
    spawn(rig, "api/gateway", &present_gateway, "m1", NULL);
    spawn(rig, "api/node", &kubelet_actor, "m1", &simulated);
    rig_run(rig, MINUTE_MS);
    return rig;
}

static api_rig_t *one_machine(uint64_t seed) { return add_machine(rig_new(seed), NULL); }

// Its API server, gateway and kubelet are in the process "control-NAME".
static void add_master(api_rig_t *rig, const char *name) {
    const char *process = arena_printf(&rig->arena, "control-%s", name);
    cluster_add_master(rig, name, true);
    spawn(rig, process, &present_gateway, name, NULL);
    spawn(rig, process, &kubelet_actor, name, &simulated);
}

static api_rig_t *three_masters(uint64_t seed) {
    api_rig_t *rig = one_machine(seed);
    add_master(rig, "m2");
    add_master(rig, "m3");
    rig_run(rig, MINUTE_MS);
    return rig;
}

static int64_t writes_in(api_rig_t *rig, int64_t ms) {
    int64_t before = fake_store_revision(rig->store);
    rig_run(rig, ms);
    return fake_store_revision(rig->store) - before;
}

static void finish(api_rig_t *rig) {
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// ---- silence ------------------------------------------------------------------------------------
static uint64_t log_entries(api_rig_t *rig) {
    const Store__StatusRequest request = STORE__STATUS_REQUEST__INIT;
    void *status;
    cr_assert_eq(sim_ask(rig->sim, "test/t", "store/m1", &request.base, SECOND_MS, &rig->arena,
                         &store__status_reply__descriptor, &status, NULL),
                 ERR_OK);
    return ((const Store__StatusReply *)status)->last_index;
}

Test(idle, one_machine_writes_only_the_status_of_its_node_and_wakes_rarely)
{
    api_rig_t *rig = add_machine(rig_new_on_real_store(1), NULL);
    uint64_t entries = log_entries(rig), before = sim_wakeups(rig->sim, "api");
    rig_run(rig, 30 * MINUTE_MS);
    cr_expect_eq(log_entries(rig) - entries, 6);
    double per_second = (double)(sim_wakeups(rig->sim, "api") - before) / (30 * 60);
    cr_expect_lt(per_second, 2.5, "%.1f wake-ups a second", per_second);
    finish(rig);
}

Test(idle, three_masters_write_only_the_status_of_their_nodes)
{
    api_rig_t *rig = three_masters(2);
    cr_expect_eq(writes_in(rig, 10 * MINUTE_MS), 3 * 2);
    finish(rig);
}

// ---- Leases -------------------------------------------------------------------------------------
// The API server sets the creationTimestamp by its clock. The result is up to a second too small.
static int64_t age_ms(api_rig_t *rig, const Coordination__Lease *lease) {
    static int number;
    rig_create(rig, arena_printf(&rig->arena,
                                 "{kind: ConfigMap, apiVersion: v1, metadata: {name: clock-%d}}",
                                 number++));
    return time_wall_ms(object_meta_read(rig->obj)->creationtimestamp) -
           microtime_wall_ms(lease->spec->renewtime);
}

static const Coordination__Lease *read_lease(api_rig_t *rig, const char *server, const char *node) {
    Api__Resource resource = rig_resource(rig, LEASES, "Lease", "kube-node-lease", node);
    Api__Get get = API__GET__INIT;
    get.resource = &resource;
    void *reply;
    why_t why;
    cr_assert_eq(sim_ask(rig->sim, "test/t", server, &get.base, 5000, &rig->arena,
                         &api__reply__descriptor, &reply, &why),
                 ERR_OK, "%s", why.text);
    const ProtobufCBinaryData raw = ((const Api__Reply *)reply)->object->raw;
    return msg_unpack_own(&rig->arena, lease_kind.type, (bytes_t){raw.data, raw.len});
}

static const Coordination__Lease *stored_lease(api_rig_t *rig, const char *path) {
    return cluster_stored(rig, &rig->arena, "coordination.k8s.io", "v1", "Lease",
                          arena_printf(&rig->arena, "/registry/leases/%s", path));
}

Test(idle, every_server_answers_a_get_with_the_last_renewal_and_stores_it)
{
    static const char *const servers[] = {"apiserver/m1", "apiserver/m2", "apiserver/m3"};
    api_rig_t *rig = three_masters(3);
    for (size_t i = 0; i < LENGTH_OF(servers); i++) {
        rig_run(rig, 2 * MINUTE_MS);
        const Coordination__Lease *lease = read_lease(rig, servers[i], "m2");
        cr_expect_leq(age_ms(rig, lease), INTERVAL_MS, "%s", servers[i]);
        cr_expect(
            msg_equal(&lease->spec->base, &stored_lease(rig, "kube-node-lease/m2")->spec->base));
    }
    cr_expect_gt(age_ms(rig, stored_lease(rig, "kube-node-lease/m3")), 6 * MINUTE_MS, "not read");
    finish(rig);
}

Test(idle, a_list_has_the_last_renewals)
{
    static const char *const versions[] = {"", "0"};
    api_rig_t *rig = one_machine(4);
    for (size_t i = 0; i < LENGTH_OF(versions); i++) {
        rig_run(rig, 2 * MINUTE_MS);
        Api__List options = API__LIST__INIT;
        options.resource_version = versions[i];
        cr_assert(strstr(rig_list(rig, LEASES, "Lease", &options), "gateway-m1"));
        const Api__ListReply *list = rig->list;
        size_t renewed = 0;
        for (size_t n = 0; n < list->n_items; n++) {
            bytes_t item = {list->items[n].data, list->items[n].len};
            renewed +=
                age_ms(rig, msg_unpack_own(&rig->arena, lease_kind.type, item)) <= INTERVAL_MS;
        }
        cr_expect_eq(renewed, 2, "those of the node and the gateway");
    }
    finish(rig);
}

Test(idle, a_watcher_gets_every_renewal_and_the_writes_end_with_it)
{
    api_rig_t *rig = one_machine(5);
    rig_run(rig, INTERVAL_MS / 2);
    rig_watcher_t *w =
        rig_watch(rig, "w",
                  &(rig_watch_t){.api_version = LEASES, .kind = "Lease", .ns = "kube-node-lease"});
    rig_run(rig, SECOND_MS);
    cr_expect_str_eq(rig_seen(w), "ADDED kube-node-lease/m1\nMARK\n");
    cr_expect_leq(age_ms(rig, stored_lease(rig, "kube-node-lease/m1")), INTERVAL_MS);
    cr_expect_eq(writes_in(rig, MINUTE_MS), 6);
    size_t events = 0;
    for (const char *at = rig_seen(w); (at = strstr(at, "MODIFIED")); at++) events++;
    cr_expect_eq(events, 6);
    sim_crash_process(rig->sim, "client");
    rig_run(rig, SECOND_MS);
    cr_expect_eq(writes_in(rig, MINUTE_MS), 0);
    rig_destroy(&rig);
    rig_watcher_free(&w);
    ASSERT_NO_LEAKS();
}

Test(idle, a_server_that_has_just_started_answers_with_the_last_renewal)
{
    api_rig_t *rig = one_machine(6);
    spawn(rig, "n1", &kubelet_actor, "n1", &simulated);
    rig_run(rig, 2 * MINUTE_MS + 2 * SECOND_MS);
    sim_set_latency(rig->sim, 50 * 1000, 50 * 1000);
    Actor__FaultRule late = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor), .name = "f",
                             .type = "*LeaseRenewal", .kind = ACTOR__FAULT_RULE__KIND__DELAY,
                             .delay_ms = 1500};
    sim_set_fault(rig->sim, &late);
    sim_kill(rig->sim, "apiserver/m1", "test");
    rig_wait_ready(rig);
    cr_expect_leq(age_ms(rig, read_lease(rig, "apiserver/m1", "n1")), INTERVAL_MS);
    finish(rig);
}

Test(idle, the_last_renewal_of_a_lost_node_is_stored)
{
    api_rig_t *rig = one_machine(7);
    spawn(rig, "n1", &kubelet_actor, "n1", &simulated);
    rig_run(rig, 2 * MINUTE_MS + SECOND_MS);
    sim_crash_process(rig->sim, "n1");
    rig_run(rig, 30 * SECOND_MS);
    const Coordination__Lease *lease = stored_lease(rig, "kube-node-lease/n1");
    cr_expect_not(own_lease_is_on_demand(&lease->base));
    cr_expect_leq(llabs(age_ms(rig, lease) - 31 * SECOND_MS), SECOND_MS);
    sim_restart_process(rig->sim, "n1");
    rig_run(rig, SECOND_MS);
    cr_expect(own_lease_is_on_demand(&stored_lease(rig, "kube-node-lease/n1")->base));
    finish(rig);
}

Test(idle, a_lease_that_a_client_has_deleted_or_changed_is_written_again)
{
    api_rig_t *rig = one_machine(8);
    rig_delete(rig, LEASES, "Lease", "kube-node-lease", "m1");
    rig_run(rig, INTERVAL_MS + 2 * SECOND_MS);
    cr_assert_not_null(stored_lease(rig, "kube-node-lease/m1"));
    rig_patch(rig, LEASES, "Lease", "kube-node-lease", "m1", NULL, API__PATCH__TYPE__MERGE,
              "{\"spec\":{\"holderIdentity\":\"other\"}}");
    rig_run(rig, INTERVAL_MS + SECOND_MS);
    cr_expect_str_eq(stored_lease(rig, "kube-node-lease/m1")->spec->holderidentity, "m1");
    finish(rig);
}

Test(idle, a_node_renews_only_its_own_lease_and_only_with_a_valid_time)
{
    api_rig_t *rig = one_machine(9);
    Api__LeaseRenewal renewal = {.base.descriptor = &api__lease_renewal__descriptor,
                                 .holder = "m1",
                                 .renew_time_ms = 1};
    rig->as = "kubelet/n1";
    rig_ask(rig, &renewal.base);
    cr_expect_eq(rig->err, ERR_CONFLICT);
    renewal.renew_time_ms = INT64_MAX;
    rig_ask(rig, &renewal.base);
    cr_expect_eq(rig->err, ERR_BAD_REQUEST);
    finish(rig);
}

Test(idle, beside_a_server_of_an_earlier_release_every_renewal_is_stored)
{
    static const handler_t no_rows[] = {{NULL}};
    static const actor_def_t earlier = {.role = "apiserver",
                                        .handlers = no_rows,
                                        .starts_unready = true};
    api_rig_t *rig = one_machine(10);
    spawn(rig, "m2", &earlier, "m2", NULL);
    for (int i = 0; i < 10; i++) {
        rig_run(rig, 7 * SECOND_MS);
        cr_expect_leq(age_ms(rig, stored_lease(rig, "kube-node-lease/m1")), INTERVAL_MS);
    }
    finish(rig);
}

// ---- failures -----------------------------------------------------------------------------------
static size_t api_endpoints(api_rig_t *rig) {
    const Core__Endpoints *e = cluster_stored(rig, &rig->arena, "", "v1", "Endpoints",
                                              "/registry/endpoints/default/kubernetes");
    return e->subsets[0]->n_addresses;
}

Test(idle, a_lost_gateway_leaves_the_service_when_its_lease_expires)
{
    api_rig_t *rig = three_masters(11);
    cr_expect_eq(api_endpoints(rig), 3);
    sim_crash_process(rig->sim, "control-m3");
    rig_run(rig, 19 * SECOND_MS);
    cr_expect_eq(api_endpoints(rig), 3);
    rig_run(rig, 21 * SECOND_MS);
    cr_expect_eq(api_endpoints(rig), 2);
    finish(rig);
}

Test(idle, a_server_that_was_paused_ends_no_lease_of_others)
{
    api_rig_t *rig = three_masters(12);
    int64_t before =
        microtime_wall_ms(stored_lease(rig, "kube-system/gateway-m2")->spec->renewtime);
    Actor__FaultRule lose = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor), .name = "f",
                             .to = "apiserver/m3", .type = "*LeaseRenewal"};
    sim_set_fault(rig->sim, &lose);
    sim_pause(rig->sim, "control-m3", true);
    rig_run(rig, MINUTE_MS);
    sim_pause(rig->sim, "control-m3", false);
    for (int i = 0; i < 100; i++) {
        rig_run(rig, 100);
        cr_assert(own_lease_is_on_demand(&stored_lease(rig, "kube-system/gateway-m2")->base));
    }
    cr_expect_gt(microtime_wall_ms(stored_lease(rig, "kube-system/gateway-m2")->spec->renewtime),
                 before, "it is written while a server does not answer");
    finish(rig);
}

static bool is_node_lost(void *rig) {
    arena_t arena = {0};
    const Core__Node *node = cluster_stored(rig, &arena, "", "v1", "Node", "/registry/nodes/m1");
    bool is_lost = streq(node_condition(node->status, "Ready")->status, "Unknown");
    arena_done(&arena);
    return is_lost;
}

static void expect_hang_found(api_rig_t *rig, int64_t within_ms) {
    size_t node = 0;
    while (!streq(sim_dispatcher(rig->sim, "api", node), "node")) node++;
    sim_starve(rig->sim, "api", node, true);
    cr_expect(sim_run_until(rig->sim, is_node_lost, rig, within_ms));
    finish(rig);
}

Test(idle, a_kubelet_that_hangs_is_found_within_the_timeout)
{
    controllers_args_t args = controllers_args_default;
    args.node_silent_after_ms = 800;
    expect_hang_found(add_machine(rig_new(13), &args), 850);
}

Test(idle, the_only_node_has_a_longer_timeout)
{ expect_hang_found(one_machine(13), 8050); }

Test(idle, a_second_node_brings_the_short_timeout_back_without_a_false_alarm)
{
    api_rig_t *rig = one_machine(15);
    spawn(rig, "w1", &kubelet_actor, "w1", &simulated);
    cr_expect_not(sim_run_until(rig->sim, is_node_lost, rig, 2 * INTERVAL_MS));
    expect_hang_found(rig, 850);
}

Test(idle, the_only_node_stays_ready_when_its_api_server_restarts)
{
    api_rig_t *rig = one_machine(16);
    for (int i = 0; i < 6; i++) {
        sim_kill(rig->sim, "apiserver/m1", "test");
        cr_expect_not(sim_run_until(rig->sim, is_node_lost, rig, 3 * INTERVAL_MS + 500));
    }
    finish(rig);
}

Test(idle, a_short_timeout_of_nodes_keeps_their_reports_frequent)
{
    controllers_args_t args = controllers_args_default;
    args.node_silent_after_ms = 300;
    api_rig_t *rig = add_machine(rig_new(14), &args);
    cr_expect_not(sim_run_until(rig->sim, is_node_lost, rig, MINUTE_MS));
    finish(rig);
}

static const char *epoch(api_rig_t *rig) {
    return fake_store_value(rig->store, "/troupe/epoch/scheduler");
}

Test(idle, a_leader_that_rests_stays_when_a_candidate_or_a_server_comes)
{
    for (int with_server = 0; with_server < 2; with_server++)
        for (int is_restarted = 0; is_restarted < 2; is_restarted++) {
            api_rig_t *rig = one_machine(15);
            if (is_restarted) sim_kill(rig->sim, "apiserver/m1", "test");
            rig_run(rig, 3 * SECOND_MS);
            cluster_add_master(rig, "m2", with_server);
            rig_run(rig, MINUTE_MS);
            cr_expect_str_eq(epoch(rig), "1", "%d %d", with_server, is_restarted);
            sim_starve(rig->sim, "api", 1, true); // "control"
            rig_run(rig, 450);
            cr_expect_str_eq(epoch(rig), "2", "%d %d", with_server, is_restarted);
            finish(rig);
        }
}

// Lasts up to 40 s. The gateway m1 is left alone.
static void random_fault(api_rig_t *rig) {
    static const char *const actors[] = {"apiserver/m1", "apiserver/m2", "apiserver/m3",
                                         "gateway/m2",   "kubelet/m2",   "controllers/m1"};
    rng_t *rng = sim_rng(rig->sim);
    const char *process = rng_between(rng, 0, 1) ? "control-m2" : "control-m3";
    const Actor__FaultRule lose = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor),
                                   .name = "f", .type = "*LeaseRenewal*", .probability = 0.5};
    enum { KILL, CRASH, PAUSE, LOSE } fault = rng_between(rng, KILL, LOSE);
    if (fault == KILL) sim_kill(rig->sim, actors[rng_between(rng, 0, LENGTH_OF(actors) - 1)], "");
    if (fault == CRASH) sim_crash_process(rig->sim, process);
    if (fault == PAUSE) sim_pause(rig->sim, process, true);
    if (fault == LOSE) sim_set_fault(rig->sim, &lose);
    for (int64_t steps = rng_between(rng, 10, 80); steps; steps--) {
        rig_run(rig, 500);
        const Coordination__Lease *lease = stored_lease(rig, "kube-system/gateway-m1");
        cr_assert(own_lease_is_on_demand(&lease->base) || age_ms(rig, lease) < 29 * SECOND_MS);
    }
    if (fault == CRASH) sim_restart_process(rig->sim, process);
    if (fault == PAUSE) sim_pause(rig->sim, process, false);
    sim_clear_faults(rig->sim);
    rig_run(rig, SECOND_MS);
}

Test(idle, after_random_faults_the_leases_are_correct_and_the_writes_end)
{
    for (uint64_t seed = seed_first(1), n = seeds_count(3); n--; seed++) {
        api_rig_t *rig = three_masters(seed);
        for (int i = 0; i < 12; i++) {
            random_fault(rig);
            rig_run(rig, 7 * SECOND_MS);
            const char *server = arena_printf(&rig->arena, "apiserver/m%d", 1 + i % 3);
            cr_assert_leq(age_ms(rig, read_lease(rig, server, "m2")), 2 * INTERVAL_MS,
                          "seed %d, fault %d", (int)seed, i);
        }
        rig_run(rig, MINUTE_MS);
        cr_expect_eq(api_endpoints(rig), 3, "seed %d", (int)seed);
        cr_expect_eq(writes_in(rig, 5 * MINUTE_MS), 3, "seed %d", (int)seed);
        finish(rig);
    }
}
