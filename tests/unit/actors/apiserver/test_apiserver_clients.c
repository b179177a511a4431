// Behaviour of Kubernetes' API server on which operators and their test suites rely.
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

#define POD(name)                                        \
    "{kind: Pod, apiVersion: v1, metadata: {name: " name \
    "}, spec: {containers: [{name: c, image: i}]}}"

Test(apiserver_clients, a_pod_that_goes_at_once_is_first_stored_with_its_deletion)
{
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(rig_create(rig, POD("a")), "CREATED");
    cr_expect_str_eq(rig_field(rig, "spec.serviceAccountName"), "default");
    rig_watcher_t *watcher =
        rig_watch(rig, "w",
                  &(rig_watch_t){.api_version = "v1",
                                 .kind = "Pod",
                                 .ns = "default",
                                 .from_revision = rig->revision,
                                 .shows = "metadata.deletionGracePeriodSeconds"});
    cr_expect_str_eq(rig_delete(rig, "v1", "Pod", "default", "a"), "DELETED");
    rig_run(rig, 100);
    cr_expect_str_eq(rig_seen(watcher), "MODIFIED default/a 0\nDELETED default/a 0\n");
    rig_destroy(&rig);
    rig_watcher_free(&watcher);
    ASSERT_NO_LEAKS();
}

Test(apiserver_clients, without_the_plugins_a_pod_gets_no_service_account_and_no_tolerations)
{
    const char *plugins[] = {"ServiceAccount", "DefaultTolerationSeconds"};
    apiserver_args_t args = apiserver_args_default;
    args.disabled_plugins = (config_strings_t){plugins, LENGTH_OF(plugins)};
    api_rig_t *rig = rig_new_with(1, &args);
    cr_assert_str_eq(rig_create(rig, POD("a")), "CREATED");
    cr_expect_str_eq(rig_field(rig, "spec.serviceAccountName"), "");
    cr_expect_str_eq(rig_field(rig, "spec.tolerations[0].key"), "");
    cr_expect_str_eq(rig_update(rig, POD("a, labels: {b: c}"), NULL), "CONFIGURED");
    cr_expect_str_eq(rig_field(rig, "spec.preemptionPolicy"), "PreemptLowerPriority");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

#define EVENT_OF_NODE(name, blocks)                                                                \
    "{kind: Event, apiVersion: v1, involvedObject: {kind: Pod, name: a, namespace: default}, "     \
    "metadata: {name: " name ", ownerReferences: [{apiVersion: v1, kind: Node, name: n1, uid: u, " \
    "blockOwnerDeletion: " blocks "}]}}"

// A kubelet may create and patch events, but it may not delete them or finalize its Node.
Test(apiserver_clients, owner_references_can_need_rights)
{
    const char *plugin = "OwnerReferencesPermissionEnforcement";
    for (size_t is_on = 0; is_on < 2; is_on++) {
        apiserver_args_t args = apiserver_args_default;
        args.enabled_plugins = (config_strings_t){&plugin, is_on};
        api_rig_t *rig = rig_new_with(1, &args);
        rig->as = "kubelet/n1";
        cr_expect_str_eq(rig_create(rig, EVENT_OF_NODE("a", "false")), "CREATED");
        const char *answer = rig_create(rig, EVENT_OF_NODE("b", "true"));
        cr_expect(strstr(answer, is_on ? "can't set finalizers on" : "CREATED"), "%s", answer);
        answer = rig_patch(rig, "v1", "Event", "default", "a", NULL, API__PATCH__TYPE__MERGE,
                           "{\"metadata\":{\"ownerReferences\":null}}");
        cr_expect(strstr(answer, is_on ? "a resource you can't delete" : "CONFIGURED"), "%s",
                  answer);
        rig_destroy(&rig);
    }
    ASSERT_NO_LEAKS();
}
