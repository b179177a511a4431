// The order of groups and versions, and the documents that list them.
#include "actors/apiserver/http/discovery/discovery.h"
#include "actors/apiserver/http/discovery/group_versions.h"
#include "actors/apiserver/http/discovery/openapi.h"
#include "runtime/api/tree/node.h"
#include "support/leaks.h"

static const char *listed(arena_t *arena, const group_versions_t *all, size_t max) {
    text_t out = {.arena = arena};
    for (size_t i = 0; i < all->len && i < max; i++)
        text_addf(&out, "%s%s/%s", i ? " " : "", all->at[i].group, all->at[i].version);
    return text_str(&out);
}

Test(group_versions, priorities_decide_then_names)
{
    static const registered_version_t registered[] = {
        {"", "v1", 18000, 1},
        {"apps", "v1", 17800, 15},
        {"apps", "v1beta1", 17800, 9},
        {"apps", "v1beta2", 17800, 9},
        {"events.k8s.io", "v1", 17750, 15},
        {"authentication.k8s.io", "v1", 17700, 15},
        {"b.io", "v1beta1", 17760, 10, .is_external = true},
        {"b.io", "v1", 100, 10, .is_external = true}, // the group has its highest priority
        {"b.io", "v2alpha1", 100, 20, .is_external = true},
        {"a.io", "v1", 17760, 1, .is_external = true},
        {"apps", "v9", 1, 99, .is_external = true}, // a version of a group of this cluster
    };
    arena_t arena = {0};
    group_versions_t all =
        group_versions_list(&arena, &scheme_compiled, registered, LENGTH_OF(registered));
    const char *order = listed(&arena, &all, SIZE_MAX), *apps = strstr(order, " apps/v9");
    cr_assert_not_null(apps, "%s", order);
    static const char want[] = " apps/v9 apps/v1 apps/v1beta2 apps/v1beta1 a.io/v1 b.io/v2alpha1 "
                               "b.io/v1 b.io/v1beta1 events.k8s.io/v1 authentication.k8s.io/v1";
    cr_expect(has_prefix(apps, want), "%s", apps);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(group_versions, an_external_version_stands_in_for_that_of_this_cluster)
{
    static const registered_version_t metrics = {"metrics.k8s.io", "v1beta1", 100, 100,
                                                 .is_external = true};
    arena_t arena = {0};
    group_versions_t all = group_versions_list(&arena, &scheme_compiled, &metrics, 1);
    size_t at = group_versions_find(&all, "metrics.k8s.io");
    cr_assert_eq(at, all.len - 2); // by its priority; troupe.io is the last
    cr_expect_eq(all.at[at].external, &metrics);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(group_versions, the_backups_of_another_program_keep_their_bare_name)
{
    Api__Kind backup = API__KIND__INIT;
    backup.group = "velero.io";
    backup.version = "v1";
    backup.kind = "Backup";
    backup.plural = "backups";
    arena_t arena = {0};
    const scheme_t *scheme;
    cr_assert_eq(scheme_with(&scheme_compiled, (Api__Kind *[]){&backup}, 1, &scheme, NULL), ERR_OK);
    const group_versions_t all = group_versions_list(&arena, scheme, NULL, 0);
    cr_expect_lt(group_versions_find(&all, "velero.io"), group_versions_find(&all, "troupe.io"));
    cr_expect_str_eq(scheme_by_typed_name(scheme, "backups")->group, "velero.io");
    cr_expect_eq(scheme_by_typed_name(scheme, "backups.troupe.io"), &backup_kind);
    cr_expect_eq(scheme_by_typed_name(&scheme_compiled, "backups"), &backup_kind);
    scheme_unref(&scheme);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static const registered_version_t external[] = {
    {"a.io", "v1", 10, 10, .is_external = true, .is_current = true, .resources = "[{}]",
     .openapi = "/openapi/v3/apis/a.io/v1?hash=1"},
    {"b.io", "v1", 9, 10, .is_external = true},
};

// Only troupe.io comes after the groups of other servers.
static void expect_end(const text_t *out, const char *want) {
    cr_expect(strstr(text_str(out), want), "%s", text_str(out));
}

Test(group_versions, aggregated_discovery_has_the_kinds_of_other_servers)
{
    arena_t arena = {0};
    text_t out = {.arena = &arena};
    group_versions_t all = group_versions_list(&arena, &scheme_compiled, external, 2);
    discovery_aggregated(&scheme_compiled, &all, false, &out);
    expect_end(
        &out,
        "{\"metadata\":{\"name\":\"a.io\"},\"versions\":[{"
        "\"version\":\"v1\",\"resources\":[{}],\"freshness\":\"Current\"}]},"
        "{\"metadata\":{\"name\":\"b.io\"},\"versions\":[{"
        "\"version\":\"v1\",\"freshness\":\"Stale\"}]},{\"metadata\":{\"name\":\"troupe.io\"}");
    text_reset(&out);
    discovery_groups(&all, &out);
    cr_expect(
        strstr(text_str(&out), "{\"name\":\"b.io\",\"versions\":[{\"groupVersion\":\"b.io/v1\""));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(group_versions, the_openapi_index_names_their_documents)
{
    arena_t arena = {0};
    text_t out = {.arena = &arena};
    group_versions_t all = group_versions_list(&arena, &scheme_compiled, external, 2);
    openapi_index(&scheme_compiled, &all, &out);
    expect_end(&out, ",\"apis/a.io/v1\":{\"serverRelativeURL\":\"/openapi/v3/apis/a.io/"
                     "v1?hash=1\"},\"apis/troupe.io");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static const node_t *parsed(arena_t *arena, const text_t *json) {
    node_t *root;
    cr_assert_eq(node_parse_json(arena, json->at, json->len, SIZE_MAX, &root, NULL), ERR_OK);
    return root;
}

// Adds a line with the verbs if the resource is called "deployments".
static void add_verbs(const node_t *resources, const char *name_key, text_t *out) {
    for (const node_t *r = resources->first; r; r = r->next) {
        if (!streq(node_get_str(r, name_key), "deployments")) continue;
        for (const node_t *verb = node_get(r, "verbs")->first; verb; verb = verb->next)
            text_addf(out, "%s%s", verb->text, verb->next ? " " : "\n");
    }
}

Test(group_versions, a_tool_that_lists_all_kinds_finds_a_deployment_in_one_version)
{
    static const char want[] = "create delete deletecollection get list patch update watch\n"
                               "create delete get patch update\n"
                               "create delete get patch update\n"
                               "create delete get patch update\n";
    CLEANUP(arena_done) arena_t arena = {0};
    text_t json = {.arena = &arena}, aggregated = json, single = json;
    const group_versions_t all = group_versions_list(&arena, &scheme_compiled, NULL, 0);
    discovery_aggregated(&scheme_compiled, &all, false, &json);
    for (const node_t *g = node_get(parsed(&arena, &json), "items")->first; g; g = g->next)
        for (const node_t *v = node_get(g, "versions")->first; v; v = v->next)
            add_verbs(node_get(v, "resources"), "resource", &aggregated);
    for (size_t i = 0; i < all.len; i++) {
        json = (text_t){.arena = &arena};
        cr_assert(discovery_resources(&scheme_compiled, all.at[i].group, all.at[i].version, &json));
        add_verbs(node_get(parsed(&arena, &json), "resources"), "name", &single);
    }
    cr_expect_str_eq(text_str(&aggregated), want);
    cr_expect_str_eq(text_str(&single), want);
}
