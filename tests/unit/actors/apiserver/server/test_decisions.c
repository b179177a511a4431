// Many requests in one round: the threads that decide them change no result.
#include "runtime/client/api_client.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

enum { PODS_MAX = 60 };

// An actor that sends all its creates at once.
typedef struct {
    arena_t arena;
    size_t len;
    bytes_t pods[PODS_MAX];
    const char *results[PODS_MAX]; // the name, the CPU limit and the owners; or the refusal
    int64_t revisions[PODS_MAX];   // 0: refused
} burst_t;

static burst_t *burst_of(actor_t *me) { return *(burst_t **)actor_state(me); }

static err_t send_all(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    const burst_t *burst = args;
    Api__Resource resource = API__RESOURCE__INIT;
    resource.version = "v1";
    resource.plural = "pods";
    resource.namespace_ = "default";
    for (size_t i = 0; i < burst->len; i++) {
        Api__Create create = API__CREATE__INIT;
        create.resource = &resource;
        create.field_manager = "burst";
        create.object = (ProtobufCBinaryData){burst->pods[i].len, (uint8_t *)burst->pods[i].at};
        actor_ask(me, API_SERVER, &create.base, 30 * 1000, i);
    }
    return ERR_OK;
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    burst_t *burst = burst_of(me);
    ProtobufCBinaryData raw = ((const Api__Reply *)body)->object->raw;
    const Core__Pod *pod =
        msg_unpack_own(actor_arena(me), pod_kind.type, (bytes_t){raw.data, raw.len});
    const char *limit =
        msg_text_at(actor_arena(me), &pod->base, "spec.containers[0].resources.limits.cpu");
    burst->revisions[msg->tag] = strtoll(pod->metadata->resourceversion, NULL, 10);
    burst->results[msg->tag] = arena_printf(&burst->arena, "%s %s %zu", pod->metadata->name, limit,
                                            pod->metadata->managedfields[0]->fieldsv1->raw.len);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    burst_t *burst = burst_of(me);
    burst->results[msg->tag] = arena_strdup(&burst->arena, ((const Actor__Failure *)body)->why);
}

static const handler_t handlers[] = {{&api__reply__descriptor, on_reply},
                                     {&actor__failure__descriptor, on_failure},
                                     {NULL}};
static const actor_def_t burst_actor = {
    .role = "test", .state_size = sizeof(burst_t *), .start = send_all, .handlers = handlers};

// Each fifth pod is invalid, and each seventh has the name of the one before it.
static void make_pods(burst_t *burst, size_t len, int variables) {
    for (burst->len = 0; burst->len < len; burst->len++) {
        size_t i = burst->len;
        text_t json = {.arena = &burst->arena};
        json_addf(&json, "{'metadata':{'name':'p-%zu'},'spec':{'containers':[", i - (i % 7 == 6));
        json_addf(&json, "{'name':'%s','image':'a','env':[", i % 5 == 4 ? "WRONG" : "c");
        for (int k = 0; k < variables; k++) json_addf(&json, ",{'name':'V%d','value':'1'}", k);
        text_add(&json, "]}]}}");
        void *pod;
        cr_assert_eq(json_read_msg(&burst->arena, pod_kind.type, json.at, json.len, true, &pod,
                                   NULL),
                     ERR_OK);
        burst->pods[i] = msg_pack(&burst->arena, pod);
    }
}

static void send_burst(burst_t *burst, int64_t threads) {
    apiserver_args_t args = apiserver_args_default;
    args.threads = threads;
    api_rig_t *rig = rig_new_with(1, &args);
    // Admission looks these up for each pod.
    rig_create(rig, "{kind: ServiceAccount, apiVersion: v1, metadata: {name: default}}");
    rig_create(rig, "{kind: LimitRange, apiVersion: v1, metadata: {name: l},"
                    " spec: {limits: [{type: Container, default: {cpu: 250m}}]}}");
    cr_assert_eq(sim_spawn(rig->sim, "client", "client", &burst_actor, "burst", burst, NULL),
                 ERR_OK);
    rig_run(rig, 5000);
    rig_destroy(&rig);
    int64_t last = 0;
    for (size_t i = 0; i < burst->len; i++) {
        if (!burst->revisions[i]) continue;
        cr_expect_gt(burst->revisions[i], last, "pod %zu is written too early", i);
        last = burst->revisions[i];
    }
    cr_expect_gt(last, 0);
}

static void expect_same_with_threads(size_t pods, int variables) {
    burst_t alone = {0}, together = {0};
    make_pods(&alone, pods, variables);
    make_pods(&together, pods, variables);
    send_burst(&alone, 1);
    send_burst(&together, 4);
    for (size_t i = 0; i < pods; i++) {
        cr_assert(alone.results[i] && together.results[i], "pod %zu has no answer", i);
        cr_expect_str_eq(together.results[i], alone.results[i]);
        bool is_taken = i % 7 == 6 && i % 5 != 0; // else the one before is invalid
        const char *wanted = i % 5 == 4 ? "is invalid" : is_taken ? "already exists" : " 250m ";
        cr_expect(strstr(alone.results[i], wanted), "pod %zu: %s", i, alone.results[i]);
    }
    arena_done(&alone.arena);
    arena_done(&together.arena);
    ASSERT_NO_LEAKS();
}

Test(decisions, are_the_same_on_one_thread_and_on_four)
{ expect_same_with_threads(PODS_MAX, 20); }

// A few of these pods use up the steps of a round.
Test(decisions, that_do_not_fit_into_a_round_follow_in_their_order)
{ expect_same_with_threads(21, 1500); }
