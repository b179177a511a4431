// Pod Security checks every way in which a container gets into a pod.
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

#define BASELINE "violates PodSecurity \"baseline:latest\": "
#define APPARMOR "container.apparmor.security.beta.kubernetes.io/c"

static void expect_text(const char *got, const char *part) {
    cr_expect(strstr(got, part), "wanted \"%s\" in: %s", part, got);
}

static const char *create(api_rig_t *rig, const char *meta, const char *spec, const char *more) {
    return rig_create(rig, arena_printf(&rig->arena,
                                        "{apiVersion: v1, kind: Pod, metadata: {%s}, spec: {%s "
                                        "containers: [{name: c, image: i, %s}]}}",
                                        meta, spec, more));
}

static const char *patch(api_rig_t *rig, const char *pod, const char *sub, const char *json) {
    return rig_patch(rig, "v1", "Pod", "default", pod, sub, API__PATCH__TYPE__STRATEGIC, json);
}

static void enforce_baseline(api_rig_t *rig, const char *version) {
    const char *json = arena_printf(&rig->arena,
                                    "{\"metadata\":{\"labels\":{\"pod-security.kubernetes.io/"
                                    "enforce\":\"baseline\",\"pod-security.kubernetes.io/"
                                    "enforce-version\":\"%s\"}}}",
                                    version);
    expect_text(rig_patch(rig, "v1", "Namespace", "", "default", "", API__PATCH__TYPE__MERGE, json),
                "CONFIGURED");
}

Test(podsecurity, checks_ephemeral_containers_and_new_images)
{
    api_rig_t *rig = rig_new(1);
    expect_text(create(rig, "name: old", "hostPID: true,", ""), "CREATED");
    enforce_baseline(rig, "latest");
    expect_text(create(rig, "name: good", "", ""), "CREATED");
    static const char plain[] =
        "{\"spec\":{\"ephemeralContainers\":[{\"name\":\"a\",\"image\":\"i\"}]}}";
    static const char image[] = "{\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"j\"}]}}";
    expect_text(patch(rig, "good", "ephemeralcontainers", plain), "CONFIGURED");
    expect_text(patch(rig, "good", "", image), "CONFIGURED");
    expect_text(patch(rig, "good", "ephemeralcontainers",
                      "{\"spec\":{\"ephemeralContainers\":[{\"name\":\"b\",\"image\":\"i\","
                      "\"securityContext\":{\"capabilities\":{\"add\":[\"SYS_ADMIN\"]}}}]}}"),
                BASELINE "non-default capabilities (container \"b\"");
    expect_text(patch(rig, "old", "ephemeralcontainers", plain), BASELINE "host namespaces");
    expect_text(patch(rig, "old", "", image), BASELINE "host namespaces");
    expect_text(patch(rig, "old", "", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}"), "CONFIGURED");
    patch(rig, "good", "", "{\"metadata\":{\"annotations\":{\"" APPARMOR "\":\"unconfined\"}}}");
    cr_expect_neq(rig->err, ERR_OK);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(podsecurity, baseline_refuses_apparmor_annotations_and_hosts_of_probes)
{
    static const char probe[] = "startupProbe: {tcpSocket: {host: db, port: 1}}";
    api_rig_t *rig = rig_new(1);
    enforce_baseline(rig, "latest");
    expect_text(create(rig, "name: a, annotations: {" APPARMOR ": runtime/default}", "", ""),
                "CREATED");
    expect_text(create(rig, "name: b, annotations: {" APPARMOR ": unconfined}", "", ""),
                "annotation must not set AppArmor profile type to");
    expect_text(create(rig, "name: b", "", probe),
                BASELINE "probe or lifecycle host (container \"c\" uses probe or lifecycle host "
                         "\"db\")");
    expect_text(create(rig, "name: b", "", "lifecycle: {preStop: {httpGet: {host: db, port: 1}}}"),
                BASELINE "probe or lifecycle host");
    enforce_baseline(rig, "v1.33");
    expect_text(create(rig, "name: b", "", probe), "CREATED");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
