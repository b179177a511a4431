// Webhooks as the API server sees them: which ones it asks, and what an answer does. The program
// that answers is an actor in the place of the one that connects to real ones.
#include "runtime/api/scheme.h"
#include "runtime/format/base64.h"
#include "support/api_rig.h"
#include "support/leaks.h"
#include "troupe/webhook.pb-c.h"

// ---- a webhook ----------------------------------------------------------------------------------
static const char *word_after(arena_t *arena, const char *json, const char *key) {
    const char *at = strstr(json, key);
    return at ? arena_strndup(arena, at + strlen(key), strcspn(at + strlen(key), "\"")) : "";
}

// By the path of its address: /deny, /silent (no answer in time), /add/KEY/VALUE (a label),
// /meta/FIELD/VALUE, /code/NUMBER, /allow.
static const char *response_to(arena_t *arena, const char *path) {
    if (has_prefix(path, "/deny"))
        return "\"allowed\":false,\"status\":{\"code\":403,\"message\":\"not today\"}";
    if (has_prefix(path, "/show")) return "\"allowed\":true,\"auditAnnotations\":{\"k\":\"v\"}";
    if (has_prefix(path, "/null"))
        return "\"allowed\":true,\"patchType\":\"JSONPatch\",\"patch\":\"bnVsbA==\"";
    bool is_label = has_prefix(path, "/add/");
    if (!is_label && !has_prefix(path, "/meta/"))
        return "\"allowed\":true,\"warnings\":[\"the name is long\"]";
    const char *key = strchr(path + 1, '/') + 1, *value = strchr(key, '/') + 1;
    text_t patch = {.arena = arena};
    text_addf(&patch, "[{\"op\":\"add\",\"path\":\"/metadata/%s%.*s\",\"value\":\"%.*s\"}]",
              is_label ? "labels/" : "", (int)strcspn(key, "/"), key, (int)strcspn(value, "?"),
              value);
    if (has_prefix(key, "bytes/")) {
        text_t list = {.arena = arena};
        for (size_t i = 0; i < patch.len; i++) text_addf(&list, "%s%d", i ? "," : "", patch.at[i]);
        return arena_printf(arena, "\"allowed\":true,\"patchType\":\"JSONPatch\",\"patch\":[%s]",
                            has_prefix(value, "no") ? patch.at : list.at);
    }
    char *coded = arena_alloc(arena, base64_size(patch.len) + 1);
    base64_print((const uint8_t *)patch.at, patch.len, coded);
    coded[base64_size(patch.len)] = 0;
    return arena_printf(arena, "\"allowed\":true,\"patchType\":\"JSONPatch\",\"patch\":\"%s\"",
                        coded);
}

static void on_call(actor_t *me, const message_t *msg, const void *body) {
    const Webhook__Call *call = body;
    arena_t *arena = actor_arena(me);
    text_t *story = *(text_t **)actor_state(me);
    const char *json = arena_strndup(arena, (const char *)call->body.data, call->body.len);
    const char *path = strchr(call->url + strlen("https://"), '/');
    text_addf(story, "%s %s %s\n", word_after(arena, json, "\"operation\":\""),
              word_after(arena, json, "\"resource\":\""), path);
    if (has_prefix(path, "/show")) text_addf(story, "%s\n", json);
    if (has_prefix(path, "/silent")) {
        actor_fail(me, msg, ERR_UNAVAILABLE, "context deadline exceeded");
        return;
    }
    const char *text =
        arena_printf(arena, "{%s\"response\":{\"uid\":\"%s\",%s}}",
                     has_prefix(path, "/no-kind")
                         ? ""
                         : "\"kind\":\"AdmissionReview\",\"apiVersion\":\"admission.k8s.io/v1\",",
                     word_after(arena, json, "\"uid\":\""), response_to(arena, path));
    Webhook__Answer answer = WEBHOOK__ANSWER__INIT;
    answer.code = has_prefix(path, "/code/") ? (int)strtol(path + strlen("/code/"), NULL, 10) : 200;
    answer.body = (ProtobufCBinaryData){strlen(text), (uint8_t *)text};
    actor_reply(me, msg, &answer.base);
}
static err_t start(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    return ERR_OK;
}
static const handler_t rows[] = {{&webhook__call__descriptor, on_call}, {NULL}};
static const actor_def_t program = {
    .role = "webhooks", .state_size = sizeof(void *), .start = start, .handlers = rows};

static api_rig_t *rig_with(text_t *story) {
    api_rig_t *rig = rig_new(1);
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "m1", "api", &program, "m1", story, &why), ERR_OK, "%s",
                 why.text);
    rig_run(rig, 100);
    return rig;
}

static void configure(api_rig_t *rig, const char *kind, const char *name, const char *path,
                      const char *more) {
    const char *text = arena_printf(
        &rig->arena,
        "{kind: %s, apiVersion: admissionregistration.k8s.io/v1, metadata: {name: %s}, "
        "webhooks: [{name: %s.example.com, admissionReviewVersions: [v1], sideEffects: None, "
        "clientConfig: {url: 'https://hooks.example.com%s'}, rules: [{apiGroups: [''], "
        "apiVersions: [v1], operations: [CREATE, UPDATE, DELETE], resources: [configmaps]}]%s}]}",
        kind, name, name, path, more);
    cr_assert_str_eq(rig_create(rig, text), "CREATED");
}
#define MUTATING   "MutatingWebhookConfiguration"
#define VALIDATING "ValidatingWebhookConfiguration"
#define MAP(name)                                                                            \
    "{kind: ConfigMap, apiVersion: v1, metadata: {name: " name ", labels: {}, annotations: " \
    "{a: b}}}"

static void done(api_rig_t **rig, text_t *story) {
    rig_destroy(rig);
    text_done(story);
    ASSERT_NO_LEAKS();
}

// ---- tests --------------------------------------------------------------------------------------
Test(webhooks, those_that_change_are_asked_one_after_the_other)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    configure(rig, MUTATING, "b", "/add/second/2", "");
    configure(rig, MUTATING, "a", "/add/first/1", "");
    // Asked only when the object has a label that another has set.
    configure(rig, MUTATING, "c", "/add/third/3", ", objectSelector: {matchLabels: {second: '2'}}");
    cr_expect_str_eq(rig_create(rig, "{kind: ConfigMap, apiVersion: v1, metadata: {name: x, "
                                     "labels: {own: '1'}}}"),
                     "CREATED");
    cr_expect_str_eq(rig_field(rig, "metadata.labels.first"), "1");
    cr_expect_str_eq(rig_field(rig, "metadata.labels.second"), "2");
    cr_expect_str_eq(text_str(&story), "CREATE configmaps /add/first/1?timeout=10s\n"
                                       "CREATE configmaps /add/second/2?timeout=10s\n"
                                       "CREATE configmaps /add/third/3?timeout=10s\n");
    done(&rig, &story);
}

Test(webhooks, one_is_asked_again_only_after_a_change_by_another)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    configure(rig, MUTATING, "a", "/add/first/1", ", reinvocationPolicy: IfNeeded");
    configure(rig, MUTATING, "b", "/add/second/2", ", reinvocationPolicy: IfNeeded");
    configure(rig, MUTATING, "c", "/add/own/1", ""); // its patch changes nothing
    rig_create(rig, "{kind: ConfigMap, apiVersion: v1, metadata: {name: x, labels: {own: '1'}}}");
    cr_expect_str_eq(text_str(&story), "CREATE configmaps /add/first/1?timeout=10s\n"
                                       "CREATE configmaps /add/second/2?timeout=10s\n"
                                       "CREATE configmaps /add/own/1?timeout=10s\n"
                                       "CREATE configmaps /add/first/1?timeout=10s\n");
    done(&rig, &story);
}

Test(webhooks, a_patch_may_be_a_list_of_bytes_but_no_other_list)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    configure(rig, MUTATING, "a", "/add/bytes/yes", "");
    rig_create(rig, "{kind: ConfigMap, apiVersion: v1, metadata: {name: x, labels: {a: b}}}");
    cr_expect_str_eq(rig_field(rig, "metadata.labels.bytes"), "yes");
    configure(rig, MUTATING, "0-first", "/add/bytes/no", "");
    cr_expect(strstr(rig_create(rig, MAP("z")), "response.patch is not base64"));
    done(&rig, &story);
}

Test(webhooks, a_patch_that_is_null_changes_nothing)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    configure(rig, MUTATING, "a", "/null", "");
    cr_expect_str_eq(rig_create(rig, MAP("x")), "CREATED");
    cr_expect_str_eq(text_str(&story), "CREATE configmaps /null?timeout=10s\n");
    done(&rig, &story);
}

Test(webhooks, an_answer_counts_with_the_codes_200_to_206)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    configure(rig, VALIDATING, "a", "/code/206", "");
    cr_expect_str_eq(rig_create(rig, MAP("x")), "CREATED");
    configure(rig, VALIDATING, "b", "/code/207", "");
    cr_expect(strstr(rig_create(rig, MAP("z")), "it answered with HTTP code 207"));
    done(&rig, &story);
}

Test(webhooks, one_can_name_a_new_object)
{
    static const char *const metadata[] = {"name: sent", "generateName: sent-", "labels: {a: b}"};
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    cr_assert_str_eq(rig_create(rig, MAP("sent")), "CREATED"); // the client's name may be taken
    configure(rig, MUTATING, "a", "/meta/name/given", "");
    for (size_t i = 0; i < LENGTH_OF(metadata); i++) {
        const char *map =
            arena_printf(&rig->arena, "{kind: ConfigMap, apiVersion: v1, metadata: {%s}}",
                         metadata[i]);
        text_done(&story);
        cr_expect_str_eq(rig_create(rig, map), "CREATED");
        cr_expect_str_eq(rig_field(rig, "metadata.name"), "given");
        cr_expect_str_eq(text_str(&story), "CREATE configmaps /meta/name/given?timeout=10s\n");
        cr_expect_str_eq(rig_create(rig, map), "configmaps \"given\" already exists");
        cr_expect_str_eq(rig_delete(rig, "v1", "ConfigMap", "default", "given"), "DELETED");
    }
    done(&rig, &story);
}

Test(webhooks, one_can_set_the_prefix_of_a_generated_name)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    configure(rig, MUTATING, "a", "/meta/generateName/given-", "");
    cr_expect_str_eq(
        rig_create(rig, "{kind: ConfigMap, apiVersion: v1, metadata: {generateName: sent-}}"),
        "CREATED");
    const char *name = rig_field(rig, "metadata.name");
    cr_expect(has_prefix(name, "given-") && strlen(name) == strlen("given-") + 5, "%s", name);
    cr_expect_str_eq(rig_get(rig, "v1", "ConfigMap", "default", name), "UNCHANGED");
    cr_expect_str_eq(rig_create(rig, MAP("x")), "CREATED");
    cr_expect_str_eq(rig_field(rig, "metadata.name"), "x");
    done(&rig, &story);
}

Test(webhooks, a_patch_that_does_not_fit_ends_the_request_although_the_webhook_may_fail)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    configure(rig, MUTATING, "a", "/add/a/b", ", failurePolicy: Ignore");
    const char *answer = rig_create(rig, "{kind: ConfigMap, apiVersion: v1, metadata: {name: x}}");
    cr_expect(strstr(answer, "the patch of webhook \"a.example.com\" does not fit"), "%s", answer);
    done(&rig, &story);
}

#define LABELS_VERSION(name, rule)                                                             \
    "{kind: " MUTATING ", apiVersion: admissionregistration.k8s.io/v1, metadata: {name: " name \
    "}, webhooks: [{name: a.example.com, admissionReviewVersions: [v1], sideEffects: None, "   \
    "clientConfig: {url: 'https://hooks.example.com/add/seen/1'}, rules: [{operations: "       \
    "[CREATE], " rule "}]}]}"
#define VERSION(name, is_stored)                                                        \
    "{name: " name ", served: true, storage: " is_stored ", schema: {openAPIV3Schema: " \
    "{type: object}}}"

Test(webhooks, one_for_another_version_is_asked_too)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    const scheme_t *scheme = NULL;
    rig_create(
        rig, LABELS_VERSION("a", "apiGroups: [autoscaling], apiVersions: [v1], resources: ['*']"));
    rig_create(rig, LABELS_VERSION("b", "apiGroups: [a.io], apiVersions: [v4], resources: ['*']"));
    cr_expect_str_eq(
        rig_create(rig, "{kind: HorizontalPodAutoscaler, apiVersion: autoscaling/v2, "
                        "metadata: {name: h, labels: {a: b}}, spec: {maxReplicas: 2, "
                        "scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}}}"),
        "CREATED");
    cr_expect_str_eq(rig_field(rig, "metadata.labels.seen"), "1");
    rig_create(
        rig,
        "{kind: CustomResourceDefinition, apiVersion: apiextensions.k8s.io/v1, metadata: "
        "{name: marks.a.io}, spec: {group: a.io, scope: Namespaced, names: {plural: marks, "
        "kind: Mark}, versions: [" VERSION("v1", "true") ", " VERSION("v2", "false") ", " VERSION(
            "v3",
            "false") ", {name: v4, served: false, schema: {openAPIV3Schema: {type: object}}}]}}");
    rig_run(rig, 1000);
    rig_learn_kinds(rig, &scheme);
    for (int version = 1; version <= 3; version++) {
        const char *mark = arena_printf(
            &rig->arena,
            "{kind: Mark, apiVersion: a.io/v%d, metadata: {name: m%d, labels: {a: b}}}", version,
            version);
        cr_expect_str_eq(rig_create(rig, mark), "CREATED");
        cr_expect_str_eq(rig_field(rig, "metadata.labels.seen"), "1", "v%d", version);
    }
    rig_destroy(&rig);
    scheme_unref(&scheme);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

Test(webhooks, one_that_refuses_ends_the_request_with_its_words)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    cr_expect_str_eq(rig_create(rig, MAP("old")), "CREATED");
    configure(rig, VALIDATING, "never", "/deny", "");
    const char *refusal = "admission webhook \"never.example.com\" denied the request: not today";
    cr_expect_str_eq(rig_create(rig, MAP("x")), refusal);
    cr_expect_str_eq(rig_delete(rig, "v1", "ConfigMap", "default", "old"), refusal);
    cr_expect_str_eq(rig_get(rig, "v1", "ConfigMap", "default", "x"), "configmaps \"x\" not found");
    cr_expect_str_eq(rig_create(rig, "{kind: Secret, apiVersion: v1, metadata: {name: x}}"),
                     "CREATED", "its rules name configmaps only");
    // It can always be taken away again.
    cr_expect_str_eq(rig_delete(rig, "admissionregistration.k8s.io/v1", VALIDATING, "", "never"),
                     "DELETED");
    cr_expect_str_eq(rig_create(rig, MAP("x")), "CREATED");
    done(&rig, &story);
}

Test(webhooks, a_validating_one_is_asked_although_a_mutating_one_has_its_names)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    cr_expect_str_eq(rig_create(rig, MAP("old")), "CREATED");
    configure(rig, MUTATING, "same", "/allow", "");
    configure(rig, VALIDATING, "same", "/deny", "");
    cr_expect_str_eq(rig_delete(rig, "v1", "ConfigMap", "default", "old"),
                     "admission webhook \"same.example.com\" denied the request: not today");
    done(&rig, &story);
}

Test(webhooks, one_that_does_not_answer_ends_the_request_unless_it_may_fail)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    configure(rig, VALIDATING, "away", "/silent", ", failurePolicy: Ignore, timeoutSeconds: 3");
    cr_expect_str_eq(rig_create(rig, MAP("x")), "CREATED");
    configure(rig, VALIDATING, "gone", "/silent", "");
    cr_expect_str_eq(rig_create(rig, MAP("second")),
                     "Internal error occurred: failed calling webhook \"gone.example.com\": failed "
                     "to call webhook: context deadline exceeded");
    done(&rig, &story);
}

Test(webhooks, a_webhook_is_asked_about_the_namespaces_that_it_selects)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    configure(rig, VALIDATING, "some", "/deny",
              ", namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-public}}");
    cr_expect_str_eq(rig_create(rig, MAP("x")), "CREATED");
    cr_expect_str_eq(rig_create(rig, "{kind: ConfigMap, apiVersion: v1, metadata: {name: x, "
                                     "namespace: kube-public}}"),
                     "admission webhook \"some.example.com\" denied the request: not today");
    done(&rig, &story);
}

Test(webhooks, conditions_keep_some_objects_from_it)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    configure(rig, VALIDATING, "some", "/deny",
              ", matchConditions: [{name: all-but-free, "
              "expression: '!object.metadata.name.startsWith(\"free\")'}]");
    cr_expect_str_eq(rig_create(rig, MAP("free")), "CREATED");
    cr_expect_str_eq(rig_create(rig, MAP("x")),
                     "admission webhook \"some.example.com\" denied the request: not today");
    configure(rig, VALIDATING, "unclear", "/allow",
              ", matchConditions: [{name: a, expression: 'object.data.a == \"b\"'}]");
    cr_expect_str_eq(rig_create(rig, MAP("free2")),
                     "configmaps \"free2\" is forbidden: expression 'object.data.a == \"b\"' "
                     "resulted in error: no such key: data");
    done(&rig, &story);
}

// ---- every write --------------------------------------------------------------------------------
#define ADMISSION "apiVersion: admissionregistration.k8s.io/v1, metadata: {name: all}"
#define ALL_RULES "[{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*']}]"
#define HOOK_OF_ALL(kind, path)                                                                  \
    "{kind: " kind ", " ADMISSION ", webhooks: [{name: a.example.com, admissionReviewVersions: " \
    "[v1], sideEffects: None, clientConfig: {url: 'https://hooks.example.com" path "'}, "        \
    "rules: " ALL_RULES "}]}"

static void create_targets(api_rig_t *rig) {
    static const char *const objects[] = {
        "{kind: ServiceAccount, apiVersion: v1, metadata: {name: a}}",
        "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {containers: [{name: c, image: "
        "i}]}}",
        "{kind: ReplicationController, apiVersion: v1, metadata: {name: a}, spec: {template: "
        "{metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}",
        "{kind: ValidatingAdmissionPolicy, " ADMISSION ", spec: {matchConstraints: "
        "{resourceRules: " ALL_RULES
        "}, validations: [{expression: 'false', message: not today}]}}"};
    for (size_t i = 0; i < LENGTH_OF(objects); i++)
        cr_assert_str_eq(rig_create(rig, objects[i]), "CREATED");
}

// Returns the answers, a line each.
static const char *write_subresources(api_rig_t *rig) {
    const char *answers[5];
    answers[0] = rig_patch(rig, "v1", "ReplicationController", "default", "a", "scale",
                           API__PATCH__TYPE__MERGE, "{\"spec\":{\"replicas\":5}}");
    answers[1] =
        rig_patch(rig, "v1", "Pod", "default", "a", "ephemeralcontainers", API__PATCH__TYPE__MERGE,
                  "{\"spec\":{\"ephemeralContainers\":[{\"name\":\"e\",\"image\":\"i\"}]}}");
    answers[2] = rig_bind(rig, "default", "a", "n1");
    answers[3] = rig_create_below(rig, "Pod", "a", "eviction", "{metadata: {name: a}}");
    answers[4] = rig_create_below(rig, "ServiceAccount", "a", "token", "{spec: {}}");
    text_t all = {.arena = &rig->arena};
    for (size_t i = 0; i < LENGTH_OF(answers); i++)
        text_addf(&all, "%s\n", strstr(answers[i], "not today") ? "denied" : answers[i]);
    return text_str(&all);
}

Test(webhooks, and_policies_can_refuse_each_subresource)
{
    static const char *const guards[] = {HOOK_OF_ALL(MUTATING, "/deny"),
                                         HOOK_OF_ALL(VALIDATING, "/deny"),
                                         "{kind: ValidatingAdmissionPolicyBinding, " ADMISSION
                                         ", spec: {policyName: all, validationActions: [Deny]}}"};
    for (size_t i = 0; i < LENGTH_OF(guards); i++) {
        text_t story = TEXT_HEAP;
        api_rig_t *rig = rig_with(&story);
        create_targets(rig);
        cr_assert_str_eq(rig_create(rig, guards[i]), "CREATED");
        rig_run(rig, 50);
        cr_expect_str_eq(write_subresources(rig), "denied\ndenied\ndenied\ndenied\ndenied\n");
        done(&rig, &story);
    }
}

Test(webhooks, are_asked_once_about_each_subresource)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    create_targets(rig);
    cr_assert_str_eq(rig_create(rig, HOOK_OF_ALL(VALIDATING, "/allow")), "CREATED");
    rig_run(rig, 50);
    cr_expect(
        has_prefix(write_subresources(rig), "CONFIGURED\nCONFIGURED\nCONFIGURED\nDELETING\n"));
    cr_expect_str_eq(text_str(&story), "UPDATE replicationcontrollers /allow?timeout=10s\n"
                                       "UPDATE pods /allow?timeout=10s\n"
                                       "CREATE pods /allow?timeout=10s\n"
                                       "CREATE pods /allow?timeout=10s\n"
                                       "CREATE serviceaccounts /allow?timeout=10s\n");
    done(&rig, &story);
}

// Sends two events at once, as a kubelet does. Returns how many are refused.
static uint32_t record_events(api_rig_t *rig) {
    Api__Resource resource = rig_resource(rig, "v1", "Event", "default", "");
    Meta__ObjectMeta meta = META__OBJECT_META__INIT;
    meta.generatename = "e-";
    Core__Event event = CORE__EVENT__INIT;
    event.metadata = &meta;
    bytes_t packed = msg_pack(&rig->arena, &event.base);
    Api__Create create = API__CREATE__INIT;
    create.resource = &resource;
    create.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    Api__Record record = API__RECORD__INIT;
    record.events = (Api__Create *[]){&create, &create};
    record.n_events = 2;
    void *reply;
    why_t why;
    cr_assert_eq(sim_ask(rig->sim, "kubelet/n1", "apiserver", &record.base, 5000, &rig->arena,
                         &api__recorded__descriptor, &reply, &why),
                 ERR_OK, "%s", why.text);
    return ((const Api__Recorded *)reply)->refused;
}

Test(webhooks, are_asked_about_the_events_of_a_kubelet)
{
    for (uint32_t denies = 0; denies < 2; denies++) {
        text_t story = TEXT_HEAP;
        api_rig_t *rig = rig_with(&story);
        rig_create(rig,
                   denies ? HOOK_OF_ALL(VALIDATING, "/deny") : HOOK_OF_ALL(VALIDATING, "/allow"));
        rig_run(rig, 50);
        cr_expect_eq(record_events(rig), 2 * denies);
        cr_expect(strstr(text_str(&story), "CREATE events"));
        rig_list(rig, "v1", "Event", &(Api__List)API__LIST__INIT);
        cr_expect_eq(rig->list->n_items, 2 - 2 * denies);
        done(&rig, &story);
    }
}

// ---- what a webhook sees ------------------------------------------------------------------------
static void expect_part(const char *text, const char *part) {
    cr_expect(strstr(text, part), "wanted %s in: %s", part, text);
}

Test(webhooks, a_validating_one_sees_the_address_of_a_new_service)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    rig_create(rig, HOOK_OF_ALL(VALIDATING, "/show"));
    cr_assert_str_eq(rig_create(rig, "{kind: Service, apiVersion: v1, metadata: {name: s}, spec: "
                                     "{ports: [{port: 1}]}}"),
                     "CREATED");
    expect_part(text_str(&story), arena_printf(&rig->arena, "\"clusterIP\":\"%s\"",
                                               rig_field(rig, "spec.clusterIP")));
    done(&rig, &story);
}

Test(webhooks, see_the_options_of_a_client_but_no_account_that_it_claims)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    rig_create(rig, MAP("x"));
    configure(rig, VALIDATING, "a", "/show", "");
    Api__Resource resource = rig_resource(rig, "v1", "ConfigMap", "default", "x");
    resource.account = "job-controller";
    Api__SentOptions sent = API__SENT_OPTIONS__INIT;
    sent.field_manager = "m";
    sent.field_validation = "Warn";
    sent.is_audited = true;
    Api__Patch patch = API__PATCH__INIT;
    patch.resource = &resource;
    patch.sent = &sent;
    patch.dry_run = true;
    patch.patch = (ProtobufCBinaryData){2, (uint8_t *)"[]"};
    rig_ask(rig, &patch.base);
    expect_part(text_str(&story), "\"fieldManager\":\"m\",\"fieldValidation\":\"Warn\"");
    expect_part(text_str(&story), "\"username\":\"kubernetes-admin\""); // it is no controller
    cr_expect_str_eq(rig->warnings, AUDIT_MARK "a.example.com/k=v\n");
    done(&rig, &story);
}

Test(webhooks, an_invalid_answer_refuses_the_request)
{
    static const char *const cases[][3] = {
        {MUTATING, "/meta/namespace/other", "does not match the namespace sent on the request"},
        {VALIDATING, "/add/k/v",
         "received invalid webhook response: validating webhook may not return response.patch"},
        {MUTATING, "/no-kind", "Kind=AdmissionReview, got /, Kind="}};
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        text_t story = TEXT_HEAP;
        api_rig_t *rig = rig_with(&story);
        configure(rig, cases[i][0], "a", cases[i][1], "");
        expect_part(rig_create(rig, MAP("x")), cases[i][2]);
        done(&rig, &story);
    }
}

// ---- connections --------------------------------------------------------------------------------
typedef struct {
    text_t *ends;
    const ProtobufCMessage *open;
    bool only_asks;
} opener_t;
static err_t open_connection(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    const opener_t *o = args;
    if (o->only_asks)
        actor_ask(me, "apiserver", o->open, 1000, 1);
    else
        actor_open(me, "apiserver", o->open, 16, 1);
    return ERR_OK;
}
static void on_end(actor_t *me, const message_t *msg, const void *body) {
    text_addf((*(opener_t **)actor_state(me))->ends, "%s\n",
              or_empty(((const Actor__StreamEnd *)body)->why));
}
static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    text_addf((*(opener_t **)actor_state(me))->ends, "refused: %s\n",
              or_empty(((const Actor__Failure *)body)->why));
}
static const handler_t opener_rows[] = {{&actor__stream_end__descriptor, on_end},
                                        {&actor__failure__descriptor, on_failure},
                                        {NULL}};
static const actor_def_t opener = {.role = "test",
                                   .state_size = sizeof(void *),
                                   .start = open_connection,
                                   .handlers = opener_rows};

static void open_in_turn(api_rig_t *rig, const actor_def_t *def, const opener_t *openers,
                         size_t len) {
    for (size_t i = 0; i < len; i++) {
        why_t why;
        const char *name = arena_printf(&rig->arena, "o%zu", i);
        cr_assert_eq(sim_spawn(rig->sim, "m1", "opener", def, name, &openers[i], &why), ERR_OK);
        rig_run(rig, 200);
    }
}

static void deny_attaching(api_rig_t *rig) {
    cr_assert_str_eq(
        rig_create(rig,
                   "{kind: " VALIDATING ", apiVersion: admissionregistration.k8s.io/v1, metadata: "
                   "{name: a}, webhooks: [{name: a.example.com, admissionReviewVersions: [v1], "
                   "sideEffects: None, clientConfig: {url: 'https://hooks.example.com/deny'}, "
                   "rules: [{apiGroups: [''], apiVersions: [v1], operations: [CONNECT], "
                   "resources: [pods/attach, services/proxy]}]}]}"),
        "CREATED");
}

Test(webhooks, are_asked_about_connections)
{
    text_t story = TEXT_HEAP, ends = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    deny_attaching(rig);
    Api__PodExec exec = API__POD_EXEC__INIT, attach = API__POD_EXEC__INIT,
                 proxy = API__POD_EXEC__INIT;
    exec.namespace_ = attach.namespace_ = proxy.namespace_ = "default";
    exec.pod = attach.pod = "p";
    attach.attach = true;
    proxy.service = "s";
    proxy.proxy_verb = "get";
    const opener_t openers[] = {{&ends, &exec.base}, {&ends, &attach.base}, {&ends, &proxy.base}};
    open_in_turn(rig, &opener, openers, LENGTH_OF(openers));
    cr_expect_str_eq(text_str(&ends),
                     "pods \"p\" not found\n"
                     "admission webhook \"a.example.com\" denied the request: not today\n"
                     "admission webhook \"a.example.com\" denied the request: not today\n");
    cr_expect_str_eq(text_str(&story), "CONNECT pods /deny?timeout=10s\n"
                                       "CONNECT services /deny?timeout=10s\n");
    text_done(&ends);
    done(&rig, &story);
}

// A gateway asks first whether a connection would be opened.
Test(webhooks, are_asked_once_about_a_connection)
{
    text_t story = TEXT_HEAP, ends = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    deny_attaching(rig);
    Api__PodExec attach = API__POD_EXEC__INIT, admitted = API__POD_EXEC__INIT;
    attach.namespace_ = admitted.namespace_ = "default";
    attach.pod = admitted.pod = "p";
    attach.attach = admitted.attach = admitted.admitted = true;
    const char *masters[] = {"system:masters"};
    Api__Identity user = API__IDENTITY__INIT;
    user.user = "u";
    user.groups = masters;
    user.n_groups = 1;
    attach.as = admitted.as = &user;
    actor_def_t gateway = opener;
    gateway.role = "gateway";
    const opener_t asks[] = {{&ends, &attach.base, true}, {&ends, &admitted.base}};
    open_in_turn(rig, &gateway, asks, LENGTH_OF(asks));
    open_in_turn(rig, &opener, &asks[1], 1); // only a gateway is believed
    cr_expect_str_eq(text_str(&ends),
                     "refused: admission webhook \"a.example.com\" denied the request: not today\n"
                     "pods \"p\" not found\n"
                     "admission webhook \"a.example.com\" denied the request: not today\n");
    cr_expect_str_eq(text_str(&story), "CONNECT pods /deny?timeout=10s\n"
                                       "CONNECT pods /deny?timeout=10s\n");
    text_done(&ends);
    done(&rig, &story);
}

#define LEASE(ns, name)                                                                           \
    "{kind: Lease, apiVersion: coordination.k8s.io/v1, metadata: {namespace: " ns ", name: " name \
    "}}"

Test(webhooks, are_not_asked_when_a_command_takes_the_lease_of_backups)
{
    text_t story = TEXT_HEAP;
    api_rig_t *rig = rig_with(&story);
    cr_assert_str_eq(
        rig_create(rig, "{kind: " VALIDATING ", apiVersion: admissionregistration.k8s.io/v1, "
                        "metadata: {name: a}, webhooks: [{name: a.example.com, sideEffects: None, "
                        "admissionReviewVersions: [v1], clientConfig: {url: "
                        "'https://hooks.example.com/silent'}, rules: [{apiGroups: ['*'], "
                        "apiVersions: ['*'], operations: ['*'], resources: [leases]}]}]}"),
        "CREATED");
    cr_expect(strstr(rig_create(rig, LEASE("kube-system", "troupe-rotate-1")), "a.example.com"));
    rig->as = "cli/c";
    cr_expect(strstr(rig_create(rig, LEASE("kube-system", "other")), "a.example.com"));
    cr_expect(strstr(rig_create(rig, LEASE("default", "troupe-rotate-1")), "a.example.com"));
    cr_expect_str_eq(rig_apply(rig, LEASE("kube-system", "troupe-rotate-1")), "CREATED");
    (void)rig_patch(rig, "coordination.k8s.io/v1", "Lease", "kube-system", "troupe-rotate-1", "",
                    API__PATCH__TYPE__MERGE, "{\"spec\":{\"holderIdentity\":\"m1\"}}");
    cr_expect_eq(rig->err, ERR_OK);
    done(&rig, &story);
}
