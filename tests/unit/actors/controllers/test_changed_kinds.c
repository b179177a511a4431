// The controllers follow a definition that changes its versions, with a real API server.
#include "actors/controllers/controllers_actor.h"
#include "runtime/api/scheme.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

#define VERSION(name, served, stored)                                      \
    "{\"name\":\"" name "\",\"served\":" served ",\"storage\":" stored "," \
    "\"schema\":{\"openAPIV3Schema\":{\"type\":\"object\"}}}"

static const char *own(api_rig_t *rig, const char *version, const char *kind, const char *name) {
    return arena_printf(&rig->arena,
                        "{apiVersion: %s, kind: %s, metadata: {name: %s, ownerReferences: "
                        "[{apiVersion: v1, kind: ConfigMap, name: owner, uid: %s}]}}",
                        version, kind, name, rig_field(rig, "metadata.uid"));
}

Test(changed_kinds, objects_of_a_removed_version_are_collected_without_a_restart)
{
    api_rig_t *rig = rig_new(1);
    const scheme_t *scheme = nullptr;
    why_t why;
    cr_assert_not(sim_spawn(rig->sim, "m1", "controllers", &controllers_actor, "m1",
                            &controllers_args_default, &why));
    cr_assert_str_eq(
        rig_create(rig,
                   "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, "
                   "metadata: {name: cats.a.io}, spec: {group: a.io, scope: Namespaced, names: "
                   "{plural: cats, kind: Cat}, versions: [" VERSION("v1", "true", "true") "]}}"),
        "CREATED");
    rig_run(rig, 3000);
    rig_learn_kinds(rig, &scheme);
    rig_create(rig, "{apiVersion: v1, kind: ConfigMap, metadata: {name: owner}}");
    const char *later = own(rig, "a.io/v2", "Cat", "later");
    cr_assert_str_eq(rig_create(rig, own(rig, "a.io/v1", "Cat", "earlier")), "CREATED");
    rig_run(rig, 1000);
    const uint64_t before = actor_incarnation(sim_actor(rig->sim, "controllers/m1"));

    cr_assert_str_eq(rig_patch(rig, "apiextensions.k8s.io/v1", "CustomResourceDefinition", "",
                               "cats.a.io", "", API__PATCH__TYPE__MERGE,
                               "{\"spec\":{\"versions\":[" VERSION(
                                   "v1", "false", "false") "," VERSION("v2", "true", "true") "]}}"),
                     "CONFIGURED");
    rig_run(rig, 3000);
    rig_learn_kinds(rig, &scheme);
    cr_assert_str_eq(rig_create(rig, later), "CREATED");
    rig_run(rig, 1000);
    cr_expect_str_eq(rig_list(rig, "a.io/v2", "Cat", &(Api__List)API__LIST__INIT), "earlier later");
    rig_delete(rig, "v1", "ConfigMap", "default", "owner");
    rig_run(rig, 3000);
    cr_expect_str_eq(rig_list(rig, "a.io/v2", "Cat", &(Api__List)API__LIST__INIT), "");
    cr_expect_eq(actor_incarnation(sim_actor(rig->sim, "controllers/m1")), before);
    rig_destroy(&rig);
    scheme_unref(&scheme);
    ASSERT_NO_LEAKS();
}
