// The writes of an eviction and of a last deletion, and what the deletion of a collection selects.
#include "k8s/policy_v1.pb-c.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

#define POD                                                                                      \
    "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {nodeName: n1, containers: [{name: " \
    "c, image: i}]}}"

static void patch_status(api_rig_t *rig, const char *version, const char *kind, const char *json) {
    cr_assert_str_eq(rig_patch(rig, version, kind, "default", "a", "status",
                               API__PATCH__TYPE__MERGE, json),
                     "CONFIGURED");
}

static api_rig_t *rig_with_budget(void) {
    api_rig_t *rig = rig_new(1);
    rig_create(rig, POD);
    patch_status(rig, "v1", "Pod", "{\"status\":{\"phase\":\"Running\"}}");
    rig_create(rig, "{kind: PodDisruptionBudget, apiVersion: policy/v1, metadata: {name: a}, "
                    "spec: {minAvailable: 0, selector: {}}}");
    patch_status(rig, "policy/v1", "PodDisruptionBudget",
                 "{\"status\":{\"observedGeneration\":1,\"disruptionsAllowed\":1}}");
    return rig;
}

Test(deletion_steps, an_eviction_sets_its_condition_first_and_uses_the_budget_once)
{
    for (int lost = 0; lost < 3; lost++) {
        api_rig_t *rig = rig_with_budget();
        rig_get(rig, "v1", "Pod", "default", "a");
        const char *eviction = arena_printf(
            &rig->arena,
            "{metadata: {name: a}, deleteOptions: {preconditions: {resourceVersion: '%s'}}}",
            rig_field(rig, "metadata.resourceVersion"));
        rig_watcher_t *w =
            rig_watch(rig, "w",
                      &(rig_watch_t){"v1", "Pod", "default",
                                     .shows = "metadata.deletionGracePeriodSeconds"});
        rig_run(rig, 50);
        rig_seen(w);
        fake_store_lose_answers(rig->store, lost);
        cr_expect_str_eq(rig_create_below(rig, "Pod", "a", "eviction", eviction), "DELETING");
        Api__Delete now = API__DELETE__INIT;
        now.has_grace = true;
        fake_store_lose_answers(rig->store, lost);
        cr_expect_str_eq(rig_delete_with(rig, "v1", "Pod", "default", "a", &now), "DELETED");
        rig_run(rig, 50);
        cr_expect_str_eq(rig_seen(w), "MODIFIED default/a \nMODIFIED default/a 30\n"
                                      "MODIFIED default/a 0\nDELETED default/a 0\n");
        rig_get(rig, "policy/v1", "PodDisruptionBudget", "default", "a");
        cr_expect_eq(((Policy__PodDisruptionBudget *)rig->obj)->status->disruptionsallowed, 0);
        rig_destroy(&rig);
        rig_watcher_free(&w);
    }
    ASSERT_NO_LEAKS();
}

static void create_map(api_rig_t *rig, const char *name) {
    rig_create(rig, arena_printf(&rig->arena,
                                 "{kind: ConfigMap, apiVersion: v1, metadata: {name: %s}}", name));
}

static const Api__DeleteCollectionReply *sweep(api_rig_t *rig, int64_t limit, const char *token) {
    Api__Resource resource = rig_resource(rig, "v1", "ConfigMap", "default", "");
    Api__DeleteCollection ask = API__DELETE_COLLECTION__INIT;
    ask.resource = &resource;
    ask.limit = limit;
    ask.continue_ = token;
    void *reply = NULL;
    rig->err = sim_ask(rig->sim, "test/t", "apiserver", &ask.base, 5000, &rig->arena,
                       &api__delete_collection_reply__descriptor, &reply, NULL);
    return reply;
}

static const char *maps(api_rig_t *rig) {
    return rig_list(rig, "v1", "ConfigMap", &(Api__List)API__LIST__INIT);
}

Test(deletion_steps, a_collection_keeps_what_came_after_its_revision)
{
    api_rig_t *rig = rig_new(1);
    rig_delete_first_configmap(rig);
    create_map(rig, "a");
    create_map(rig, "b");
    const char *token = sweep(rig, 1, "")->list->continue_;
    create_map(rig, "c");
    const char *exact = arena_printf(&rig->arena, "%lld:", (long long)rig->revision);
    cr_expect_eq(sweep(rig, 0, token)->deleted, 1);
    cr_expect_str_eq(maps(rig), "c");
    create_map(rig, "d");
    cr_expect_eq(sweep(rig, 0, exact)->deleted, 1);
    sweep(rig, 0, "999999:");
    cr_expect_eq(rig->err, ERR_EXPIRED);
    cr_expect_str_eq(maps(rig), "d");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(deletion_steps, a_collection_has_each_warning_of_admission_once)
{
    api_rig_t *rig = rig_new(1);
    create_map(rig, "a");
    create_map(rig, "b");
    rig_create(rig,
               "{kind: ValidatingAdmissionPolicy, apiVersion: admissionregistration.k8s.io/v1, "
               "metadata: {name: p}, spec: {validations: [{expression: 'false', message: "
               "sure}], matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: "
               "[v1], resources: [configmaps], operations: [DELETE]}]}}}");
    rig_create(rig, "{kind: ValidatingAdmissionPolicyBinding, metadata: {name: p}, apiVersion: "
                    "admissionregistration.k8s.io/v1, spec: {policyName: p, validationActions: "
                    "[Warn]}}");
    const Api__DeleteCollectionReply *reply = sweep(rig, 0, "");
    cr_assert_eq(reply->n_warnings, 1);
    cr_expect(has_suffix(reply->warnings[0], ": sure"));
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
