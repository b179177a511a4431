// Decisions on requests, as text: what is compared, what is written.
#include "actors/apiserver/admission/admission.h"
#include "actors/apiserver/write/stages.h"
#include "k8s/apps_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "tests/support/leaks.h"

typedef struct {
    arena_t arena;
    allocs_t allocs;
    world_t world;
    present_t present;
} table_t;

static void table_init(table_t *t) {
    *t = (table_t){.world = {.now_wall_ms = 1767225600000,
                             .ns = {true, false, 3},
                             .not_ready_toleration_s = 300,
                             .unreachable_toleration_s = 300,
                             .event_ttl_ms = 3600000,
                             .plugins = admission_plugins},
                   .present = {.is_fresh = true}};
    why_t why;
    cr_assert_eq(alloc_ranges_parse("10.96.0.0/16", "30000-32767", &t->world.ranges, &why), ERR_OK);
    t->world.allocs = &t->allocs;
}

static void table_done(table_t *t) {
    allocs_done(&t->allocs);
    arena_done(&t->arena);
}

static ProtobufCMessage *object(table_t *t, const char *text, const kind_t **ret_kind) {
    why_t why;
    manifests_t all;
    cr_assert_eq(manifests_read(&t->arena, &scheme_compiled, "test", text, strlen(text), false,
                                &all, &why),
                 ERR_OK, "%s", why.text);
    *ret_kind = all.at[0].kind;
    return all.at[0].obj;
}

// The stored state, as of revision 7.
static void present(table_t *t, const char *text) {
    const kind_t *k;
    t->present =
        (present_t){.exists = true, .is_fresh = true, .revision = 7, .obj = object(t, text, &k)};
    object_meta(&t->arena, t->present.obj)->resourceversion = "7";
}

static Api__Resource resource_of(const kind_t *k, const ProtobufCMessage *obj, const char *sub) {
    Api__Resource r = API__RESOURCE__INIT;
    r.group = (char *)k->group;
    r.version = (char *)k->version;
    r.plural = (char *)k->plural;
    r.namespace_ = k->namespaced ? "default" : "";
    r.name = (char *)object_meta_read(obj)->name;
    r.subresource = (char *)sub;
    return r;
}

static Meta__Status *decide_as(table_t *t, const char *from, const ProtobufCMessage *body,
                               decision_t *ret_decision) {
    identity_t who = rights_identify(&t->arena, from, NULL);
    request_t r;
    Meta__Status *status =
        request_read(&t->arena, &scheme_compiled, &rights_builtin, &who, body, &r);
    r.seed = 1;
    if (!status) status = request_name(&t->arena, &r);
    if (!status) request_decide(&t->arena, &r, &t->present, &t->world, ret_decision);
    return status;
}

static const char *decide(table_t *t, const ProtobufCMessage *body) {
    text_t out = {.arena = &t->arena};
    decision_t d = {0};
    Meta__Status *status = decide_as(t, "cli/x", body, &d);
    if (status) return status->message;
    decision_print(&d, &out);
    blob_unref(&d.value);
    return text_str(&out);
}

static const char *create(table_t *t, const char *text) {
    const kind_t *k;
    const ProtobufCMessage *obj = object(t, text, &k);
    Api__Resource resource = resource_of(k, obj, "");
    bytes_t packed = msg_pack(&t->arena, obj);
    Api__Create create_it = API__CREATE__INIT;
    create_it.resource = &resource;
    create_it.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    return decide(t, &create_it.base);
}

static const char *update(table_t *t, const char *text, const char *sub) {
    const kind_t *k;
    const ProtobufCMessage *obj = object(t, text, &k);
    Api__Resource resource = resource_of(k, obj, sub);
    bytes_t packed = msg_pack(&t->arena, obj);
    Api__Update update_it = API__UPDATE__INIT;
    update_it.resource = &resource;
    update_it.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    return decide(t, &update_it.base);
}

static const char *delete_it(table_t *t, const char *text) {
    const kind_t *k;
    const ProtobufCMessage *obj = object(t, text, &k);
    Api__Resource resource = resource_of(k, obj, "");
    Api__Delete delete = API__DELETE__INIT;
    delete.resource = &resource;
    return decide(t, &delete.base);
}

#define MAP(data)                                                                                \
    "{kind: ConfigMap, apiVersion: v1, metadata: {name: m, namespace: default}, data: {k: " data \
    "}}"
#define SERVICE(rest) \
    "{kind: Service, apiVersion: v1, metadata: {name: s, namespace: default}, spec: {" rest "}}"

Test(request, a_create_compares_that_nothing_stands_there_and_the_namespace_lives)
{
    table_t t;
    table_init(&t);
    cr_expect_str_eq(create(&t, MAP("v")),
                     "write CREATED\n"
                     "  if /registry/configmaps/default/m is unchanged after 0\n"
                     "  if revision of /registry/namespaces/default is 3\n"
                     "  put /registry/configmaps/default/m\n");
    cr_expect_str_eq(create(&t, "{kind: Node, apiVersion: v1, metadata: {name: n1}}"),
                     "write CREATED\n"
                     "  if /registry/nodes/n1 is unchanged after 0\n"
                     "  put /registry/nodes/n1\n");
    table_done(&t);
    ASSERT_NO_LEAKS();
}

static bool replace_object(deciding_t *d) { // as the patch of a webhook does
    d->obj = object_shallow(d->arena, d->obj);
    d->obj->n_unknown_fields = 0;
    return true;
}

Test(request, unknown_fields_from_a_controller_outlast_a_mutating_plugin)
{
    table_t t;
    table_init(&t);
    t.world.plugins = (admission_plugin_t[]){{.name = "webhook", .mutate = replace_object}, {0}};
    const kind_t *k;
    ProtobufCMessage *pod = object(
        &t, "{kind: Pod, apiVersion: v1, metadata: {name: p}, spec: {containers: [{name: c, image: i}]}}", &k);
    pod->n_unknown_fields = 1;
    pod->unknown_fields = &(ProtobufCMessageUnknownField){.tag = 1000, .len = 1, .data = (uint8_t[]){1}};
    Api__Resource resource = resource_of(k, pod, "");
    bytes_t packed = msg_pack(&t.arena, pod);
    Api__Create create_it = API__CREATE__INIT;
    create_it.resource = &resource;
    create_it.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    decision_t d = {0};
    const Meta__Status *status = decide_as(&t, "controllers/m1", &create_it.base, &d);
    cr_assert_null(status, "%s", status->message);
    cr_assert_eq(d.kind, DECISION_WRITE);
    cr_expect_eq(d.obj->n_unknown_fields, 1);
    blob_unref(&d.value);
    table_done(&t);
    ASSERT_NO_LEAKS();
}

Test(request, an_event_is_put_under_the_lease_that_ends_it)
{
    table_t t;
    table_init(&t);
    const char *event = "{kind: Event, apiVersion: v1, metadata: {name: e, namespace: default}, "
                        "involvedObject: {namespace: default}}";
    cr_expect_str_eq(create(&t, event), "call store: event lease\n");
    Store__LeaseReply lease = STORE__LEASE_REPLY__INIT;
    lease.id = 9;
    const answer_t answer = {.name = CALL_EVENT_LEASE, .reply = &lease.base};
    t.world.answers = &answer;
    t.world.answers_len = 1;
    cr_expect_str_eq(create(&t, event), "write CREATED\n"
                                        "  if /registry/events/default/e is unchanged after 0\n"
                                        "  if revision of /registry/namespaces/default is 3\n"
                                        "  put /registry/events/default/e lease 9\n");
    table_done(&t);
    ASSERT_NO_LEAKS();
}

Test(request, a_service_takes_its_addresses_in_the_same_transaction)
{
    table_t t;
    table_init(&t);
    const char *text =
        SERVICE("type: NodePort, clusterIP: 10.96.0.9, ports: [{port: 80, nodePort: 30001}]");
    cr_expect_str_eq(create(&t, text), "write CREATED\n"
                                       "  if /registry/services/default/s is unchanged after 0\n"
                                       "  if revision of /registry/namespaces/default is 3\n"
                                       "  if version of /troupe/alloc/ip/10.96.0.9 is 0\n"
                                       "  if version of /troupe/alloc/port/30001 is 0\n"
                                       "  put /troupe/alloc/ip/10.96.0.9\n"
                                       "  put /registry/ipaddresses/10.96.0.9\n"
                                       "  put /troupe/alloc/port/30001\n"
                                       "  put /registry/services/default/s\n");
    present(&t, text);
    cr_expect_str_eq(delete_it(&t, text), "write DELETED\n"
                                          "  if revision of /registry/services/default/s is 7\n"
                                          "  delete /troupe/alloc/ip/10.96.0.9\n"
                                          "  delete /registry/ipaddresses/10.96.0.9\n"
                                          "  delete /troupe/alloc/port/30001\n"
                                          "  delete /registry/services/default/s\n");
    table_done(&t);
    ASSERT_NO_LEAKS();
}

Test(request, an_update_compares_the_revision_it_was_made_from)
{
    table_t t;
    table_init(&t);
    present(&t, MAP("v"));
    cr_expect_str_eq(update(&t, MAP("w"), ""),
                     "write CONFIGURED\n"
                     "  if revision of /registry/configmaps/default/m is 7\n"
                     "  put /registry/configmaps/default/m\n");
    cr_expect_str_eq(update(&t, MAP("v"), ""), "reply UNCHANGED\n");
    cr_expect_str_eq(update(&t, MAP("v"), "status"),
                     "the server could not find the requested resource");
    table_done(&t);
    ASSERT_NO_LEAKS();
}

Test(request, an_apply_makes_only_what_its_user_may_create)
{
    static const char json[] = "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\"}";
    table_t t;
    table_init(&t);
    Api__Resource resource = API__RESOURCE__INIT;
    resource.version = "v1", resource.plural = "configmaps";
    resource.namespace_ = "default", resource.name = "a";
    Apply__Manifest apply = APPLY__MANIFEST__INIT;
    apply.resource = &resource;
    apply.json = (ProtobufCBinaryData){sizeof json - 1, (uint8_t *)json};
    apply.field_manager = "me";
    identity_t who = rights_identify(&t.arena, "cli/x", NULL);
    request_t r;
    cr_assert_null(
        request_read(&t.arena, &scheme_compiled, &rights_builtin, &who, &apply.base, &r));
    decision_t d = {0};
    request_decide(&t.arena, &r, &t.present, &t.world, &d);
    cr_expect_eq(d.kind, DECISION_WRITE);
    blob_unref(&d.value);
    r.no_creation = status_forbidden(&t.arena, "", "configmaps", "a", "no right to create");
    request_decide(&t.arena, &r, &t.present, &t.world, &d);
    cr_expect_eq(d.kind, DECISION_FAIL);
    cr_expect_eq(d.status->code, 403);
    table_done(&t);
    ASSERT_NO_LEAKS();
}

// A kubelet writes the state of its pods without a revision: what it is told of them may be older
// than a finalizer that a controller has just removed.
Test(request, a_status_from_a_node_leaves_the_metadata_as_it_is)
{
    static const char *const writers[][2] = {{"kubelet/n1", "new"}, {"cli/x", "old"}};
    for (size_t i = 0; i < LENGTH_OF(writers); i++) {
        table_t t;
        table_init(&t);
        present(&t, "{kind: Node, apiVersion: v1, metadata: {name: n1, labels: {a: new}}}");
        const kind_t *k;
        const ProtobufCMessage *seen =
            object(&t,
                   "{kind: Node, apiVersion: v1, metadata: {name: n1, labels: {a: old}}, "
                   "status: {phase: Running}}",
                   &k);
        Api__Resource resource = resource_of(k, seen, "status");
        bytes_t packed = msg_pack(&t.arena, seen);
        Api__Update body = API__UPDATE__INIT;
        body.resource = &resource;
        body.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
        decision_t d = {0};
        cr_assert_null(decide_as(&t, writers[i][0], &body.base, &d));
        cr_assert_not_null(d.value);
        const ProtobufCMessage *stored = object_decode_stored(&t.arena, k, blob_bytes(d.value));
        cr_expect_str_eq(object_label(stored, "a"), writers[i][1]);
        cr_expect_str_eq(((const Core__Node *)stored)->status->phase, "Running");
        blob_unref(&d.value);
        table_done(&t);
    }
    ASSERT_NO_LEAKS();
}

Test(request, the_same_request_on_the_same_present_gives_the_same_bytes)
{
    table_t t;
    table_init(&t);
    const char *text = SERVICE("type: NodePort, ports: [{port: 80}]");
    const char *first = create(&t, text);
    for (int i = 0; i < 5; i++) cr_expect_str_eq(create(&t, text), first);
    table_done(&t);
    ASSERT_NO_LEAKS();
}

Test(request, nothing_is_refused_on_a_cached_state)
{
    table_t t;
    table_init(&t);
    present(&t, MAP("v"));
    t.present.is_fresh = false;
    cr_expect_str_eq(create(&t, MAP("v")), "call store: state /registry/configmaps/default/m "
                                           "/registry/namespaces/default\n");
    cr_expect_str_eq(update(&t, MAP("v"), ""), "call store: state /registry/configmaps/default/m "
                                               "/registry/namespaces/default\n");
    t.present = (present_t){0};
    cr_expect_str_eq(delete_it(&t, MAP("v")), "call store: state /registry/configmaps/default/m\n");
    table_done(&t);
    ASSERT_NO_LEAKS();
}

// ---- plugins that call others -------------------------------------------------------------------
// Asks "hook" for a Deployment as it should be, as a mutating webhook would.
static bool ask_hook(deciding_t *d) {
    const call_t call = {"sidecar", "hook", d->obj};
    const answer_t *answer = decide_call(d, &call);
    if (!answer) return false;
    if (answer->err)
        return decide_fail_err(d, answer->err,
                               arena_printf(d->arena, "calling webhook \"%s\": %s", answer->name,
                                            answer->why));
    d->obj = msg_dup(d->arena, answer->reply);
    return true;
}
static bool ask_first(deciding_t *d) {
    return decide_call(d, &(call_t){"first", "hook", d->obj}) != NULL;
}
static bool ask_second(deciding_t *d) {
    return decide_call(d, &(call_t){"second", "hook", d->obj}) != NULL;
}

#define DEPLOYMENT(pod_spec)                                                                   \
    "{kind: Deployment, apiVersion: apps/v1, metadata: {name: d, namespace: default}, spec: "  \
    "{selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: " pod_spec \
    "}}}"

static const char *create_with_hook(table_t *t, const char *text, answer_t answer,
                                    const Apps__Deployment **ret_written) {
    t->world.answers = &answer;
    t->world.answers_len = 1;
    const kind_t *k;
    const ProtobufCMessage *obj = object(t, text, &k);
    Api__Resource resource = resource_of(k, obj, "");
    bytes_t packed = msg_pack(&t->arena, obj);
    Api__Create create_it = API__CREATE__INIT;
    create_it.resource = &resource;
    create_it.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    create_it.dry_run = true;
    identity_t who = rights_identify(&t->arena, "cli/x", NULL);
    request_t r;
    cr_assert_null(
        request_read(&t->arena, &scheme_compiled, &rights_builtin, &who, &create_it.base, &r));
    cr_assert_null(request_name(&t->arena, &r));
    decision_t d = {0};
    request_decide(&t->arena, &r, &t->present, &t->world, &d);
    *ret_written = (const Apps__Deployment *)d.obj;
    text_t out = {.arena = &t->arena};
    decision_print(&d, &out);
    return text_str(&out);
}

Test(request, a_plugin_calls_first_and_its_answer_is_defaulted_and_validated)
{
    static const admission_plugin_t plugins[] = {{"Webhook", .mutate = ask_hook}, {0}};
    static const char plain[] = DEPLOYMENT("{containers: [{name: c, image: nginx}]}");
    table_t t;
    table_init(&t);
    t.world.plugins = plugins;
    cr_expect_str_eq(create(&t, plain), "call hook: sidecar\n");

    // A container more: it gets its defaults.
    const kind_t *k;
    const Apps__Deployment *made;
    answer_t answer = {.name = "sidecar",
                       .reply = object(&t,
                                       DEPLOYMENT("{containers: [{name: c, image: nginx}, {name: "
                                                  "proxy, image: envoy}]}"),
                                       &k)};
    cr_expect_str_eq(create_with_hook(&t, plain, answer, &made), "reply CREATED\n");
    const Core__PodSpec *spec = made->spec->template_->spec;
    cr_assert_eq(spec->n_containers, 2);
    cr_expect_str_eq(spec->containers[1]->imagepullpolicy, "Always");

    // What a webhook makes invalid is refused.
    answer.reply = object(&t, DEPLOYMENT("{containers: [{name: c}]}"), &k);
    cr_expect_str_eq(create_with_hook(&t, plain, answer, &made),
                     "fail 422 Deployment.apps \"d\" is invalid: "
                     "spec.template.spec.containers[0].image: Required value\n");

    answer = (answer_t){.name = "sidecar", .err = ERR_TIMEOUT, .why = "no answer within 10s"};
    cr_expect_str_eq(create_with_hook(&t, plain, answer, &made),
                     "fail 504 Timeout: calling webhook \"sidecar\": no answer within 10s\n");
    answer = (answer_t){.name = "sidecar", .err = ERR_FORBIDDEN, .why = "no images from there"};
    cr_expect_str_eq(create_with_hook(&t, plain, answer, &made),
                     "fail 403 calling webhook \"sidecar\": no images from there\n");
    table_done(&t);
    ASSERT_NO_LEAKS();
}

Test(request, validating_plugins_call_at_once_and_mutating_ones_in_turn)
{
    static const admission_plugin_t validating[] = {{"First", .validate = ask_first},
                                                    {"Second", .validate = ask_second},
                                                    {0}};
    static const admission_plugin_t mutating[] = {{"First", .mutate = ask_first},
                                                  {"Second", .mutate = ask_second},
                                                  {0}};
    table_t t;
    table_init(&t);
    t.world.plugins = validating;
    cr_expect_str_eq(create(&t, MAP("v")), "call hook: first\ncall hook: second\n");
    t.world.plugins = mutating;
    cr_expect_str_eq(create(&t, MAP("v")), "call hook: first\n");
    table_done(&t);
    ASSERT_NO_LEAKS();
}

// Returns the code of the refusal, or 0.
static int apply_to_deployment(table_t *t, const char *manager, const char *sub, const char *json) {
    Api__Resource resource = API__RESOURCE__INIT;
    resource.group = "apps", resource.version = "v1", resource.plural = "deployments";
    resource.namespace_ = "default", resource.name = "a", resource.subresource = sub;
    Apply__Manifest apply = APPLY__MANIFEST__INIT;
    apply.resource = &resource;
    apply.json = (ProtobufCBinaryData){strlen(json), (uint8_t *)json};
    apply.field_manager = manager;
    identity_t who = rights_identify(&t->arena, "cli/x", NULL);
    request_t r;
    cr_assert_null(
        request_read(&t->arena, &scheme_compiled, &rights_builtin, &who, &apply.base, &r));
    r.who.is_client = true;
    decision_t d = {0};
    request_decide(&t->arena, &r, &t->present, &t->world, &d);
    blob_unref(&d.value);
    return d.kind == DECISION_FAIL ? d.status->code : 0;
}

Test(request, an_apply_has_preconditions)
{
    static const char deleted[] =
        "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"uid\":\"u\"}}";
    static const char stale[] = "{\"kind\":\"Scale\",\"metadata\":{\"resourceVersion\":\"6\"}}";
    static const char fresh[] = "{\"kind\":\"Scale\",\"metadata\":{\"resourceVersion\":\"7\"}}";
    table_t t;
    table_init(&t);
    cr_expect_eq(apply_to_deployment(&t, "me", "", deleted), 409);
    cr_expect_eq(apply_to_deployment(&t, "kubectl", "", deleted), 422, "it only lacks a spec");
    present(&t, "{kind: Deployment, apiVersion: apps/v1, metadata: {name: a}, spec: {}}");
    cr_expect_eq(apply_to_deployment(&t, "me", "scale", stale), 409);
    cr_expect_neq(apply_to_deployment(&t, "me", "scale", fresh), 409);
    table_done(&t);
    ASSERT_NO_LEAKS();
}
