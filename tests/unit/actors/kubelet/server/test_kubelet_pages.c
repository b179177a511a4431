// The kubelet's HTTP pages, through the real API server, of a simulated node with one pod.
#include "actors/kubelet/kubelet.h"
#include "support/leaks.h"
#include "tests/support/api_rig.h"
#include "troupe/port.pb-c.h"

typedef struct {
    const char *node, *request;
    text_t answer; // and how the stream ended
} page_visit_t;

// ---- a client of nodes/proxy ----------------------------------------------------------------------
static page_visit_t *visit_of(actor_t *me) { return *(page_visit_t **)actor_state(me); }

static err_t visitor_start(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    Api__PodExec open = API__POD_EXEC__INIT;
    open.node = visit_of(me)->node;
    open.proxy_verb = "get";
    actor_open(me, "apiserver", &open.base, 16, 1);
    return ERR_OK;
}
static void visitor_on_credit(actor_t *me, const message_t *msg, const void *body) {
    page_visit_t *v = visit_of(me);
    Api__ExecInput input = API__EXEC_INPUT__INIT;
    input.data = (ProtobufCBinaryData){strlen(v->request), (uint8_t *)v->request};
    if (*v->request && actor_push(me, ((const Actor__StreamCredit *)body)->stream, &input.base))
        v->request = "";
}
static void visitor_on_output(actor_t *me, const message_t *msg, const void *body) {
    const Api__ExecOutput *output = body;
    text_addn(&visit_of(me)->answer, output->data.data, output->data.len);
}
static void visitor_on_end(actor_t *me, const message_t *msg, const void *body) {
    const Actor__StreamEnd *end = body;
    text_addf(&visit_of(me)->answer, "END %s", or_empty(end->why));
}
static const handler_t visitor_rows[] = {{&api__exec_output__descriptor, visitor_on_output},
                                         {&actor__stream_end__descriptor, visitor_on_end},
                                         {&actor__stream_credit__descriptor, visitor_on_credit},
                                         {NULL}};
static const actor_def_t visitor_actor = {
    .role = "test", .state_size = sizeof(void *), .start = visitor_start, .handlers = visitor_rows};

Test(kubelet_pages, are_served_through_the_api_server)
{
    static const struct {
        const char *node, *request, *code, *text;
    } rows[] = {
        {"n1", "GET /healthz HTTP/1.1\r\n\r\n", "200", "\r\n\r\nokEND "},
        {"n1", "GET /metrics?x=y HTTP/1.1\r\n\r\n", "200", "kubelet_running_pods 1\n"},
        {"n1", "GET /pods/ HTTP/1.1\r\n\r\n", "200", "\"items\":[{\"metadata\":{\"name\":\"a\","},
        {"n1", "GET /runningpods/ HTTP/1.1\r\n\r\n", "200",
         "\"containers\":[{\"name\":\"c\",\"image\":\"nginx\"}]}}]}"},
        {"n1", "GET /configz HTTP/1.1\r\n\r\n", "200", "\"maxPods\":110,"},
        {"n1", "GET /metrics/cadvisor HTTP/1.1\r\n\r\n", "200",
         "namespace=\"default\",pod=\"a\"} 16777216 "},
        {"n1", "GET /stats/summary HTTP/1.1\r\n\r\n", "200", "\"workingSetBytes\":16777216,"},
        {"n1", "HEAD /healthz HTTP/1.1\r\n\r\n", "200", "close\r\n\r\nEND "},
        {"n1", "GET /logs/ HTTP/1.1\r\n\r\n", "404", "page not found"},
        {"n1", "POST /pods HTTP/1.1\r\n\r\n", "405", "use GET"},
        {"n1", "nonsense\r\n\r\n", "400", "bad request"},
        {"n9", "GET /healthz HTTP/1.1\r\n\r\n", "", "END nodes \"n9\" not found"},
    };
    api_rig_t *rig = rig_new(7);
    const kubelet_args_t args = {.simulated = true, .pod_range = "10.244.3.0/24"};
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "n1", "n1", &kubelet_actor, "n1", &args, &why), ERR_OK);
    rig_run(rig, 2000);
    cr_expect_str_eq(rig_create(rig, "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: "
                                     "{nodeName: n1, terminationGracePeriodSeconds: -5,"
                                     " containers: [{name: c, image: nginx}]}}"),
                     "CREATED");
    cr_expect_str_eq(rig_field(rig, "spec.terminationGracePeriodSeconds"), "1");
    rig_run(rig, 3000);
    rig_get(rig, "coordination.k8s.io/v1", "Lease", "kube-node-lease", "n1");
    cr_expect_str_eq(rig_field(rig, "metadata.ownerReferences[0].kind"), "Node");
    // A node of an earlier release gets the labels at its next start.
    rig_patch(rig, "v1", "Node", "", "n1", NULL, API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"labels\":{\"beta.kubernetes.io/arch\":null}}}");
    cr_assert_null(object_label(rig->obj, "beta.kubernetes.io/arch"));
    sim_kill(rig->sim, "kubelet/n1", "test");
    rig_run(rig, 3000);
    rig_get(rig, "v1", "Node", "", "n1");
    cr_expect_str_eq(or_empty(object_label(rig->obj, "beta.kubernetes.io/arch")), "amd64");
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        page_visit_t visit = {rows[i].node, rows[i].request, TEXT_HEAP};
        const char *name = arena_printf(&rig->arena, "v%zu", i);
        cr_assert_eq(sim_spawn(rig->sim, "m1", "visitor", &visitor_actor, name, &visit, &why),
                     ERR_OK);
        rig_run(rig, 500);
        const char *answer = text_str(&visit.answer);
        const char *head = arena_printf(&rig->arena, "HTTP/1.1 %s ", rows[i].code);
        cr_expect(!*rows[i].code || has_prefix(answer, head), "row %zu: %.300s", i, answer);
        cr_expect_not_null(strstr(answer, rows[i].text), "row %zu: %.300s", i, answer);
        text_done(&visit.answer);
    }
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// ---- a port that skips the check of its client ----------------------------------------------------
static err_t careless_port_start(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    Port__Page page = PORT__PAGE__INIT;
    page.method = "GET";
    page.path = visit_of(me)->request;
    actor_open(me, "kubelet/n1", &page.base, 16, 1);
    return ERR_OK;
}
static const actor_def_t careless_port_actor = {.role = "port",
                                                .state_size = sizeof(void *),
                                                .start = careless_port_start,
                                                .handlers = visitor_rows};

Test(kubelet_pages, the_port_gets_none_without_the_credential_of_a_client)
{
    api_rig_t *rig = rig_new(7);
    const kubelet_args_t args = {.simulated = true, .pod_range = "10.244.3.0/24"};
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "n1", "n1", &kubelet_actor, "n1", &args, &why), ERR_OK);
    rig_run(rig, 2000);
    page_visit_t visit = {"n1", "/logs/", TEXT_HEAP};
    cr_assert_eq(sim_spawn(rig->sim, "n1", "edge", &careless_port_actor, "n1", &visit, &why),
                 ERR_OK);
    rig_run(rig, 500);
    cr_expect_str_eq(text_str(&visit.answer),
                     "END no client has shown the right to read this page");
    text_done(&visit.answer);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
