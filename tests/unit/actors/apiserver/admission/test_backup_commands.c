// The right to annotate a pod is not the right to run commands in it.
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

static void create(api_rig_t *rig, const char *text) {
    const char *answer = rig_create(rig, text);
    cr_assert(strstr(answer, "CREATED"), "%s", answer);
}

static void allow(api_rig_t *rig, const char *verb, const char *resources) {
    create(rig,
           arena_printf(&rig->arena,
                        "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: "
                        "{name: %s}, rules: [{apiGroups: [''], verbs: [%s], resources: [%s]}]}",
                        verb, verb, resources));
    create(rig, arena_printf(&rig->arena,
                             "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, "
                             "metadata: {name: %s}, roleRef: {kind: Role, name: %s}, subjects: "
                             "[{kind: User, name: jane}]}",
                             verb, verb));
    rig_run(rig, 100);
}

static bool may_annotate(api_rig_t *rig, const char *subresource, const char *annotations) {
    const char *json =
        arena_printf(&rig->arena, "{\"metadata\":{\"annotations\":{%s}}}", annotations);
    Api__Resource resource = rig_resource(rig, "v1", "Pod", "default", "db");
    Api__Identity user = API__IDENTITY__INIT;
    Api__Patch patch = API__PATCH__INIT;
    user.user = "jane";
    resource.subresource = subresource;
    patch.resource = &resource;
    patch.type = API__PATCH__TYPE__MERGE;
    patch.patch = (ProtobufCBinaryData){.len = strlen(json), .data = (uint8_t *)json};
    patch.as = &user;
    const char *answer = rig_ask(rig, &patch.base);
    const bool is_refused = strstr(answer, "forbidden");
    cr_expect(!is_refused || strstr(answer, "pods/exec"), "%s", answer);
    return !is_refused;
}

Test(backup_commands, a_new_command_needs_the_right_to_exec)
{
    api_rig_t *rig = rig_new(1);
    create(rig, "{apiVersion: v1, kind: Pod, metadata: {name: db, annotations: "
                "{troupe.io/before-backup: dump}}, spec: {containers: [{name: c, image: i}]}}");
    allow(rig, "patch", "pods, pods/status");
    cr_expect(may_annotate(rig, "", "\"note\":\"x\""));
    cr_expect_not(may_annotate(rig, "", "\"troupe.io/before-backup\":\"id\""));
    cr_expect_not(may_annotate(rig, "", "\"troupe.io/backup-container\":\"c\""));
    cr_expect_not(may_annotate(rig, "status", "\"troupe.io/after-backup\":\"id\""));
    allow(rig, "create", "pods/exec");
    cr_expect(may_annotate(rig, "", "\"troupe.io/before-backup\":\"id\""));
    rig_destroy(&rig);
}
