// A role for the kinds of troupe.io is not enough to write them, nor one for volumes to add a
// folder to the backups.
#include "actors/shared/volumes/joined_folder.h"
#include "runtime/format/json_writer.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

static const char *apply_text(api_rig_t *rig, const char *user, Api__Resource resource,
                              const char *json) {
    Api__Identity as = API__IDENTITY__INIT;
    Api__Patch patch = API__PATCH__INIT;
    as.user = user;
    patch.as = &as;
    patch.resource = &resource;
    patch.type = API__PATCH__TYPE__APPLY;
    patch.patch = (ProtobufCBinaryData){.len = strlen(json), .data = (uint8_t *)json};
    return rig_ask(rig, &patch.base);
}

static const char *apply_as(api_rig_t *rig, const char *user, const char *kind) {
    const char *json =
        json_printf(&rig->arena,
                    "{'apiVersion':'troupe.io/v1','kind':'%s','metadata':{'name':'a'}}", kind);
    return apply_text(rig, user, rig_resource(rig, "troupe.io/v1", kind, "", "a"), json);
}

static void bind_role(api_rig_t *rig, const char *user, const char *role) {
    rig_create(rig, arena_printf(&rig->arena,
                                 "{kind: ClusterRoleBinding, apiVersion: "
                                 "rbac.authorization.k8s.io/v1, metadata: {name: %s}, subjects: "
                                 "[{kind: User, name: %s}], roleRef: {apiGroup: "
                                 "rbac.authorization.k8s.io, kind: ClusterRole, name: %s}}",
                                 user, user, role));
    cr_assert_eq(rig->err, ERR_OK);
}

Test(operation_rights, only_a_user_with_all_rights_creates_or_changes_an_operation)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig,
               "{kind: ClusterRole, apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: "
               "group}, rules: [{apiGroups: [troupe.io], resources: ['*'], verbs: ['*']}]}");
    bind_role(rig, "operator", "group");
    bind_role(rig, "chief", "cluster-admin");
    cr_expect(strstr(apply_as(rig, "operator", "Restore"), "only a user with the role"));
    cr_expect(strstr(apply_as(rig, "operator", "Backup"), "only a user with the role"));
    cr_expect_str_eq(apply_as(rig, "chief", "Backup"), "CREATED");
    cr_expect(strstr(apply_as(rig, "operator", "Backup"), "only a user with the role"));
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(operation_rights, only_a_user_with_all_rights_adds_a_folder_and_no_update_changes_its_path)
{
    api_rig_t *rig = rig_new(1);
    rig_create(
        rig, "{kind: ClusterRole, apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: "
             "volumes}, rules: [{apiGroups: [''], resources: [persistentvolumes], verbs: ['*']}]}");
    bind_role(rig, "operator", "volumes");
    bind_role(rig, "chief", "cluster-admin");
    const Api__Resource volume = rig_resource(rig, "v1", "PersistentVolume", "",
                                              joined_folder_volume_name(&rig->arena, "w1:/srv"));
    const char *json = joined_folder_manifest(&rig->arena, "w1:/srv");
    const char *other =
        arena_printf(&rig->arena, "%.*sw1:/etc\"}}}", (int)(strstr(json, "w1:/srv") - json), json);
    cr_expect(strstr(apply_text(rig, "operator", volume, json), "only a user with the role"));
    cr_expect(
        strstr(apply_text(rig, "chief", volume, other), "is made by `troupe volume add-folder`"));
    cr_expect_str_eq(apply_text(rig, "chief", volume, json), "CREATED");
    cr_expect(strstr(apply_text(rig, "operator", volume, other), "immutable"), "%s",
              apply_text(rig, "operator", volume, other));
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
