// The Job for a HelmChart: Helm's arguments, and which changes start a new Job.
#include "actors/controllers/helm/helm_job.h"
#include "runtime/io/config_tree.h"
#include "support/leaks.h"

// `arg` is the value of each key of each Secret.
static bytes_t find(void *arg, bool is_secret, const char *name, const char *key) {
    return arg ? bytes_of_str(arg) : (bytes_t){0};
}

static helm_job_t render(arena_t *arena, const char *yaml, const char *secret) {
    node_t *spec;
    cr_assert_eq(config_tree_parse(arena, "spec", yaml, strlen(yaml), &spec, NULL), ERR_OK);
    return helm_job_render(arena, &(helm_chart_t){.namespace_name = "a",
                                                  .name = "b",
                                                  .uid = "u",
                                                  .spec = spec,
                                                  .image = "helm",
                                                  .find = find,
                                                  .arg = (void *)secret});
}

Test(helm_job, text_of_the_chart_is_no_option_and_no_variable)
{
    arena_t arena = {0};
    const char *job = render(&arena, "{chart: --dry-run, set: {a: '$(HOME),b=1', c: 2}}", NULL).job;
    cr_expect(strstr(job, "\"--set-string=a=$$(HOME)\\\\,b=1\",\"--set=c=2\",\"--\",\"b\","
                          "\"--dry-run\"]"),
              "%s", job);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(helm_job, values_start_a_new_job_and_a_password_does_not)
{
    static const char values[] = "{chart: c, valuesSecrets: [{name: s, keys: [k]}]}";
    static const char password[] = "{chart: c, authSecret: {name: s}}";
    arena_t arena = {0};
    cr_expect_str_neq(render(&arena, values, "1").hash, render(&arena, values, "2").hash);
    cr_expect_str_eq(render(&arena, password, "1").hash, render(&arena, password, "2").hash);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(helm_job, a_chart_with_a_missing_part_gets_no_job)
{
    static const char *const rows[][2] = {
        {"{version: '1'}", "neither chart nor chartContent"},
        {"{chartContent: '*'}", "not base64"},
        {"{chart: 'https://%{KUBERNETES_API}%/a.tgz'}", "serves no charts"},
        {"{chart: c, valuesSecrets: [{name: s, keys: [k]}]}", "Secret s has no key k"}};
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect(strstr(or_empty(render(&arena, rows[i][0], NULL).problem), rows[i][1]), "%zu", i);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(helm_job, a_new_release_is_installed_with_the_hash_of_its_upgrade)
{
    static const char yaml[] = "{chart: c, serverSide: auto}";
    CLEANUP(arena_done) arena_t arena = {0};
    node_t *spec;
    cr_assert_eq(config_tree_parse(&arena, "spec", yaml, strlen(yaml), &spec, NULL), ERR_OK);
    helm_chart_t chart = {
        .namespace_name = "a", .name = "b", .uid = "u", .spec = spec, .is_new = true, .image = "i"};
    const helm_job_t job = helm_job_render(&arena, &chart);
    static const char begin[] =
        "[\"install\",\"--namespace=a\",\"--replace\",\"--labels=troupe.io/helm-install=";
    const char *args = strstr(job.job, begin);
    cr_assert(args && !strstr(args, "--server-side"), "%s", job.job);
    cr_expect_str_eq(job.hash, render(&arena, yaml, NULL).hash);

    args += strlen(begin);
    const char *inputs = chart.failed_inputs = arena_strndup(&arena, args, strcspn(args, "\""));
    cr_expect_str_eq(helm_job_render(&arena, &chart).job, job.job);
    chart.failed_inputs = "other";
    const helm_job_t repair = helm_job_render(&arena, &chart);
    cr_expect_str_eq(repair.verb, "upgrade");
    cr_expect(strstr(
        repair.job,
        arena_printf(&arena, "\"--no-hooks\",\"--labels=troupe.io/helm-install=due%s\"", inputs)));
    cr_expect_str_eq(repair.hash, job.hash);
    cr_expect_str_neq(repair.job_hash, job.hash);
}

Test(helm_job, values_that_are_removed_leave_the_release)
{
    arena_t arena = {0};
    cr_expect(strstr(render(&arena, "{chart: c}", NULL).job, "\"--reset-values\""));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static bytes_t find_certificate(void *arg, bool is_secret, const char *name, const char *key) {
    return has_prefix(key, "tls.") ? bytes_of_str(key) : (bytes_t){0};
}

Test(helm_job, each_helm_gets_only_the_flags_that_it_takes)
{
    static const struct {
        const char *spec, *image;
        bool was_server_side;
        const char *args; // between --reset-values and the release's name; NULL: it is refused
    } rows[] = {
        {"{chart: c, forceConflicts: true}", "helm:4.1", true, "'--force-conflicts','--','b','c'"},
        {"{chart: c, forceConflicts: true, serverSide: auto}", "helm:4.1", false, "'--','b','c'"},
        {"{chart: c, forceConflicts: true, serverSide: 'false'}", "host:3/helm", true,
         "'--server-side=false','--','b','c'"},
        {"{chart: c, forceConflicts: true, serverSide: 'true'}", "helm@sha256:3", false,
         "'--force-conflicts','--server-side=true','--','b','c'"},
        {"{chart: c, forceConflicts: true, serverSide: 'false'}", "helm:v3.19", true,
         "'--','b','c'"},
        {"{chart: c, serverSide: 'true'}", "helm:3", false, NULL},
        {"{chart: stable/c}", "helm", false, "'--repo=https://charts.helm.sh/stable','--','b','c'"},
        {"{chart: c, authSecret: {name: s}}", "helm", false,
         "'--cert-file=/files/0','--key-file=/files/1','--','b','c'"},
    };
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        node_t *spec;
        cr_assert_eq(config_tree_parse(&arena, "spec", rows[i].spec, strlen(rows[i].spec), &spec,
                                       NULL),
                     ERR_OK);
        helm_chart_t chart = {.namespace_name = "a",
                              .name = "b",
                              .uid = "u",
                              .spec = spec,
                              .was_server_side = rows[i].was_server_side,
                              .image = rows[i].image,
                              .find = find_certificate};
        const helm_job_t job = helm_job_render(&arena, &chart);
        cr_assert_eq(!job.problem, !!rows[i].args, "%zu", i);
        if (!rows[i].args) continue;
        char *wanted = arena_printf(&arena, "'--reset-values',%s]", rows[i].args);
        for (char *c = wanted; (c = strchr(c, '\''));) *c = '"';
        cr_expect(strstr(job.job, wanted), "%zu: %s", i, job.job);
        chart.was_server_side = !chart.was_server_side;
        chart.image = "other";
        chart.environment = (const char *const[]){"https_proxy=http://p", NULL};
        cr_expect_str_eq(helm_job_render(&arena, &chart).hash, job.hash, "%zu", i);
    }
}

static bool is_museum(void *arg, const char *host) { return streq(host, "museum.shop"); }

Test(helm_job, the_proxy_is_not_used_for_what_is_inside)
{
    static const char *const rows[][3] = {
        {"{chart: c, repo: 'http://anna@museum.shop:80/a'}", "http_proxy=http://p",
         "/16,museum.shop,"},
        {"{chart: 'oci://charts.example/c'}", "HTTPS_PROXY=p:3128", "/16,,"},
        {"{chart: 'oci://[2001:db8::1]/c'}", "HTTPS_PROXY=http://[2001:db8::2]:3128", "/16,,"},
        {"{chart: 'oci://charts.example/c'}", "HTTPS_PROXY=http://[::1]:3128", NULL},
        {"{chart: 'oci://charts.example/c'}", "HTTPS_PROXY=anna:secret@localhost:3128", NULL},
        {"{chart: 'oci://charts.example/c'}", "HTTPS_PROXY=http://127.0.0.1:3128", NULL}};
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        node_t *spec;
        cr_assert_eq(config_tree_parse(&arena, "spec", rows[i][0], strlen(rows[i][0]), &spec, NULL),
                     ERR_OK);
        const helm_chart_t chart = {.namespace_name = "a",
                                    .name = "b",
                                    .uid = "u",
                                    .spec = spec,
                                    .image = "i",
                                    .environment = (const char *const[]){rows[i][1], NULL},
                                    .is_service = is_museum};
        const char *job = helm_job_render(&arena, &chart).job;
        cr_expect(rows[i][2] ? !!strstr(job, rows[i][2]) : !strstr(job, "PROXY"), "%s", job);
    }
}

Test(helm_job, a_master_replaces_the_service_of_the_api_and_starts_no_new_job)
{
    arena_t arena = {};
    const helm_job_t usual = render(&arena, "{chart: c}", nullptr);
    node_t *spec = node_new(&arena, NODE_MAP);
    node_put(&arena, spec, "chart", node_str(&arena, "c"));
    const helm_job_t direct = helm_job_render(&arena, &(helm_chart_t){.namespace_name = "a",
                                                                      .name = "b",
                                                                      .uid = "u",
                                                                      .spec = spec,
                                                                      .image = "helm",
                                                                      .api_host = "192.0.2.1",
                                                                      .api_port = 6443,
                                                                      .find = find});
    cr_expect(strstr(direct.job, "_HOST\",\"value\":\"192.0.2.1\"},{\"name\":\"KUBERNETES_SERVICE_"
                                 "PORT\",\"value\":\"6443\"}"),
              "%s", direct.job);
    cr_expect_str_eq(direct.hash, usual.hash);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
