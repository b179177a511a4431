// What a user without the role cluster-admin writes for a Job of Helm is refused or marked.
#include "actors/controllers/helm/helm_kinds.h"
#include "runtime/api/scheme.h"
#include "runtime/format/json_writer.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

#define KEY           "troupe.io/helm-unapproved"
#define ADMIN         NULL
#define OWNER         "owner" // may do everything in the namespace default
#define MARK(value)   "{'metadata':{'annotations':{'" KEY "':" value "}}}"
#define RELEASE(name) "{'metadata':{'labels':{'owner':'helm','name':'" name "'}}}"

static api_rig_t *rig;
static const scheme_t *scheme;

static void set_image(const char *image) {
    rig_patch(rig, "v1", "ConfigMap", "kube-system", "troupe-network", "", API__PATCH__TYPE__MERGE,
              json_printf(&rig->arena, "{'data':{'helmImage':'%s'}}", image));
    cr_assert_eq(rig->err, ERR_OK);
}

static void set_up(void) {
    rig = rig_new(1);
    rig_create(rig, "{kind: RoleBinding, apiVersion: rbac.authorization.k8s.io/v1, metadata: "
                    "{name: owner}, subjects: [{kind: User, name: owner}], roleRef: {apiGroup: "
                    "rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}}");
    for (helm_kind_t kind = 0; kind < HELM_KINDS; kind++) {
        rig_create(rig, arena_printf(&rig->arena,
                                     "{\"kind\":\"CustomResourceDefinition\",\"apiVersion\":"
                                     "\"apiextensions.k8s.io/v1\",%s",
                                     helm_kinds_definition(&rig->arena, kind) + 1));
        cr_assert_eq(rig->err, ERR_OK);
    }
    rig_run(rig, 1000);
    rig_learn_kinds(rig, &scheme);
    set_image("helm");
}

static void tear_down(void) {
    rig_destroy(&rig);
    scheme_unref(&scheme);
    ASSERT_NO_LEAKS();
}
TestSuite(helm_writes, .init = set_up, .fini = tear_down);

static const char *send_patch(const char *user, Api__Resource resource, Api__Patch__Type type,
                              const char *json) {
    Api__Identity as = API__IDENTITY__INIT;
    Api__Patch patch = API__PATCH__INIT;
    as.user = user;
    patch.as = user ? &as : NULL;
    patch.resource = &resource;
    patch.type = type;
    patch.patch = (ProtobufCBinaryData){.len = strlen(json), .data = (uint8_t *)json};
    return rig_ask(rig, &patch.base);
}

// Creates the object if it is missing, and patches it. Returns its mark, "unmarked" or a refusal.
static const char *change(const char *user, const char *kind, const char *name, const char *json) {
    const char *version = has_prefix(kind, "Helm") ? "helm.cattle.io/v1" : "v1";
    const Api__Resource resource = rig_resource(rig, version, kind, "default", name);
    char *quoted = arena_strdup(&rig->arena, json);
    for (char *c = quoted; (c = strchr(c, '\''));) *c = '"';
    rig_get(rig, version, kind, "default", name);
    const char *answer = "";
    if (rig->err)
        answer = send_patch(user, resource, API__PATCH__TYPE__APPLY,
                            json_printf(&rig->arena,
                                        "{'apiVersion':'%s','kind':'%s','metadata':{'name':'%s'}}",
                                        version, kind, name));
    if (!rig->err) answer = send_patch(user, resource, API__PATCH__TYPE__MERGE, quoted);
    if (rig->err) return answer;
    const char *mark = object_annotation(rig->obj, KEY);
    return mark ? mark : "unmarked";
}

Test(helm_writes, each_object_that_a_chart_names_is_marked_and_no_other)
{
    change(ADMIN, "HelmChart", "web",
           "{'spec':{'valuesSecrets':[{'name':'a'},{'name':'b'}],'authSecret':{'name':'c'},"
           "'dockerRegistrySecret':{'name':'d'},'repoCAConfigMap':{'name':'e'}}}");
    change(ADMIN, "HelmChartConfig", "web", "{'spec':{'valuesSecrets':[{'name':'f'}]}}");
    for (const char *name = "abcdefg"; *name; name++) {
        const char one[] = {*name, 0};
        cr_expect_str_eq(change(OWNER, "Secret", one, "{'stringData':{'v':'1'}}"),
                         strchr("abcdf", *name) ? "v" : "unmarked", "Secret %s", one);
        cr_expect_str_eq(change(OWNER, "ConfigMap", one, "{'data':{'v':'1'}}"),
                         *name == 'e' ? "v" : "unmarked", "ConfigMap %s", one);
    }
}

Test(helm_writes, a_key_stays_marked_until_an_administrator_writes_or_approves_it)
{
    static const char *const steps[][3] = {
        {ADMIN, "{'stringData':{'a':'1','b':'1','c':'1'}}", "unmarked"},
        {OWNER, "{'metadata':{'labels':{'x':'y'}}}", "unmarked"},
        {OWNER, "{'stringData':{'a':'2','b':'1'}}", "a"},
        {OWNER, MARK("null"), "a"},
        {OWNER, MARK("''"), "a"},
        {OWNER, "{'stringData':{'A':'2'}}", "a A"},
        {ADMIN, "{'data':{'A':null}}", "a"},
        {OWNER, "{'data':{'b':null}}", "a b"},
        {ADMIN, "{'stringData':{'c':'3'},'metadata':{'labels':{'x':'z'}}}", "a b"},
        {ADMIN, "{'stringData':{'a':'3'}}", "b"},
        {ADMIN, MARK("null"), "unmarked"}};
    change(ADMIN, "HelmChart", "web", "{'spec':{'valuesSecrets':[{'name':'values'}]}}");
    for (size_t i = 0; i < LENGTH_OF(steps); i++)
        cr_expect_str_eq(change(steps[i][0], "Secret", "values", steps[i][1]), steps[i][2],
                         "step %zu", i);
}

Test(helm_writes, a_mark_stays_while_no_chart_names_the_secret)
{
    change(ADMIN, "HelmChart", "web", "{'spec':{'authSecret':{'name':'login'}}}");
    change(OWNER, "Secret", "login", "{'stringData':{'a':'1'}}");
    change(ADMIN, "HelmChart", "web", "{'spec':{'authSecret':null}}");
    cr_expect_str_eq(change(OWNER, "Secret", "login", MARK("null")), "a");
}

Test(helm_writes, many_changed_keys_mark_the_whole_object)
{
    text_t data = {.arena = &rig->arena};
    for (int i = 0; i < 500; i++) text_addf(&data, "%s'key%d':''", i ? "," : "", i);
    change(ADMIN, "HelmChart", "web", "{'spec':{'authSecret':{'name':'login'}}}");
    cr_expect_str_eq(
        change(OWNER, "Secret", "login", arena_printf(&rig->arena, "{'data':{%s}}", data.at)), "*");
    cr_expect_str_eq(change(ADMIN, "Secret", "login", "{'stringData':{'key1':'1'}}"), "*");
}

Test(helm_writes, a_chart_is_refused_with_the_setting_and_marked_without_it)
{
    static const char *const kinds[] = {"HelmChart", "HelmChartConfig"};
    for (size_t i = 0; i < LENGTH_OF(kinds); i++) {
        set_image("helm");
        cr_expect(strstr(change(OWNER, kinds[i], "own", "{}"), "only a user with the role"));
        set_image("none");
        cr_expect_str_eq(change(OWNER, kinds[i], "own", MARK("''")), "*");
        cr_expect_str_eq(change(ADMIN, kinds[i], "web", "{}"), "");
        cr_expect_str_eq(change(OWNER, kinds[i], "web", "{'spec':{'values':{'a':1}}}"), "*");
        cr_expect_str_eq(change(ADMIN, kinds[i], "web", "{'spec':{'values':{'b':1}}}"), "*");
        cr_expect_str_eq(change(ADMIN, kinds[i], "web", MARK("''")), "*");
        cr_expect_str_eq(change(ADMIN, kinds[i], "web", MARK("null")), "");
    }
}

Test(helm_writes, a_release_is_refused_if_a_chart_has_it_and_marked_otherwise)
{
    static const char *const kinds[] = {"Secret", "ConfigMap"};
    rig_create(rig, "{kind: HelmChart, apiVersion: helm.cattle.io/v1, metadata: {name: web, "
                    "namespace: kube-system}, spec: {targetNamespace: default}}");
    change(ADMIN, "HelmChart", "far", "{'spec':{'targetNamespace':'other'}}");
    change(ADMIN, "HelmChart", "free",
           "{'metadata':{'annotations':{'helmcharts.helm.cattle.io/unmanaged':''}}}");
    for (size_t i = 0; i < LENGTH_OF(kinds); i++) {
        cr_expect(strstr(change(OWNER, kinds[i], "a", RELEASE("web")), "kube-system/web"));
        cr_expect_str_eq(change(ADMIN, kinds[i], "a", RELEASE("web")), "unmarked");
        cr_expect_str_eq(change(OWNER, kinds[i], "b", RELEASE("far")), "*");
        cr_expect_str_eq(change(OWNER, kinds[i], "c", RELEASE("free")), "*");
        cr_expect_str_eq(change(OWNER, kinds[i], "d", RELEASE("later")), "*");
    }
    set_image("none");
    cr_expect_str_eq(change(OWNER, "Secret", "e", RELEASE("web")), "*");
}
