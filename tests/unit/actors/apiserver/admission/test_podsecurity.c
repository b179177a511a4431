// Pod Security checks every way in which a container gets into a pod.
#include "actors/apiserver/admission/plugins.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"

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

static void enforce(api_rig_t *rig, const char *level, const char *version) {
    const char *json = arena_printf(&rig->arena,
                                    "{\"metadata\":{\"labels\":{\"pod-security.kubernetes.io/"
                                    "enforce\":\"%s\",\"pod-security.kubernetes.io/"
                                    "enforce-version\":\"%s\"}}}",
                                    level, version);
    expect_text(rig_patch(rig, "v1", "Namespace", "", "default", "", API__PATCH__TYPE__MERGE, json),
                "CONFIGURED");
}

Test(podsecurity, checks_ephemeral_containers_and_new_images)
{
    api_rig_t *rig = rig_new(1);
    expect_text(create(rig, "name: old", "hostPID: true,", ""), "CREATED");
    enforce(rig, "baseline", "latest");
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
    expect_text(patch(rig, "good", "status",
                      "{\"metadata\":{\"annotations\":{\"" APPARMOR "\":\"unconfined\"}}}"),
                "may not add AppArmor annotations");
    expect_text(rig_create_below(rig, "Pod", "good", "binding",
                                 "{metadata: {name: good, annotations: {" APPARMOR
                                 ": unconfined}}, target: {name: n1}}"),
                BASELINE "forbidden AppArmor profile");
    expect_text(rig_bind(rig, "default", "old", "n1"), "CONFIGURED");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(podsecurity, baseline_refuses_apparmor_annotations_and_hosts_of_probes)
{
    static const char probe[] = "startupProbe: {tcpSocket: {host: db, port: 1}}";
    api_rig_t *rig = rig_new(1);
    enforce(rig, "baseline", "latest");
    expect_text(create(rig, "name: a, annotations: {" APPARMOR ": runtime/default}", "", ""),
                "CREATED");
    expect_text(create(rig, "name: b, annotations: {" APPARMOR ": unconfined}", "", ""),
                "annotation must not set AppArmor profile type to");
    expect_text(create(rig, "name: b", "", probe),
                BASELINE "probe or lifecycle host (container \"c\" uses probe or lifecycle host "
                         "\"db\")");
    expect_text(create(rig, "name: b", "", "lifecycle: {preStop: {httpGet: {host: db, port: 1}}}"),
                BASELINE "probe or lifecycle host");
    enforce(rig, "baseline", "v1.33");
    expect_text(create(rig, "name: b", "", probe), "CREATED");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(podsecurity, an_apparmor_annotation_becomes_the_field_and_cannot_change)
{
    static const char type[] = "spec.containers[0].securityContext.appArmorProfile.type";
    static const char named[] =
        "{apiVersion: v1, kind: Pod, metadata: {name: b, annotations: {" APPARMOR
        ": localhost/web}}, spec: {containers: [{name: c, image: i}]}}";
    api_rig_t *rig = rig_new(1);
    expect_text(create(rig, "name: a, annotations: {" APPARMOR ": unconfined}", "", ""), "CREATED");
    cr_expect_str_eq(rig_field(rig, type), "Unconfined");
    expect_text(rig_apply(rig, named), "CREATED");
    cr_expect_str_eq(rig_field(rig, type), "Localhost");
    expect_text(rig_apply(rig, named), "UNCHANGED");
    expect_text(patch(rig, "b", "", "{\"metadata\":{\"annotations\":{\"" APPARMOR "\":null}}}"),
                "may not remove or update AppArmor annotations");
    expect_text(create(rig, "name: plain", "", ""), "CREATED");
    expect_text(patch(rig, "plain", "",
                      "{\"metadata\":{\"annotations\":{\"" APPARMOR "\":\"unconfined\"}}}"),
                "may not add AppArmor annotations");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// The pod of each row breaks one rule. The fields of the rows are those of the pod's
// securityContext, of its spec, of the container's securityContext, and of the container.
Test(podsecurity, each_check_refuses_a_pod_that_breaks_only_its_rule)
{
#define USER      "runAsNonRoot: true, "
#define PROFILE   "seccompProfile: {type: RuntimeDefault}, "
#define NO_GAIN   "allowPrivilegeEscalation: false, "
#define NO_RIGHTS "capabilities: {drop: [ALL]}, "
    static const struct {
        const char *level, *reason, *pod, *spec, *own, *container;
    } rows[] = {
        {"baseline", "forbidden AppArmor profile", "appArmorProfile: {type: Unconfined}"},
        {"baseline", "non-default capabilities", .own = "capabilities: {add: [NET_RAW]}"},
        {"baseline", "host namespaces", .spec = "hostIPC: true,"},
        {"baseline", "hostPath volumes", .spec = "volumes: [{name: v, hostPath: {path: /a}}],"},
        {"baseline", "hostPort", .container = "ports: [{containerPort: 1, hostPort: 1}]"},
        {"baseline", "privileged", .own = "privileged: true"},
        {"baseline", "seLinuxOptions", "seLinuxOptions: {type: spc_t}"},
        {"baseline", "seccompProfile", "seccompProfile: {type: Unconfined}"},
        {"baseline", "forbidden sysctls", "sysctls: [{name: kernel.msgmax, value: '1'}]"},
        {"restricted", "allowPrivilegeEscalation != false", USER PROFILE, .own = NO_RIGHTS},
        {"restricted", "unrestricted capabilities", USER PROFILE, .own = NO_GAIN},
        {"restricted", "restricted volume types", USER PROFILE,
         "volumes: [{name: v, nfs: {server: s, path: /}}],", NO_GAIN NO_RIGHTS},
        {"restricted", "runAsNonRoot != true", PROFILE, .own = NO_GAIN NO_RIGHTS},
        {"restricted", "runAsUser=0", USER PROFILE "runAsUser: 0", .own = NO_GAIN NO_RIGHTS},
        {"restricted", "seccompProfile", USER, .own = NO_GAIN NO_RIGHTS},
        {"restricted", NULL, USER PROFILE, .own = NO_GAIN NO_RIGHTS},
    };
    api_rig_t *rig = rig_new(1);
    arena_t *arena = &rig->arena;
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        rig_patch(rig, "v1", "Namespace", "", "default", "", API__PATCH__TYPE__MERGE,
                  arena_printf(arena,
                               "{\"metadata\":{\"labels\":{\"pod-security.kubernetes.io/"
                               "enforce\":\"%s\"}}}",
                               rows[i].level));
        const char *said = create(rig, "name: a",
                                  arena_printf(arena, "securityContext: {%s}, %s",
                                               or_empty(rows[i].pod), or_empty(rows[i].spec)),
                                  arena_printf(arena, "securityContext: {%s}, %s",
                                               or_empty(rows[i].own), or_empty(rows[i].container)));
        expect_text(said, rows[i].reason ? arena_printf(arena, "\"%s:latest\": %s (", rows[i].level,
                                                        rows[i].reason)
                                         : "CREATED");
        cr_expect_null(strstr(said, "), "), "a second reason: %s", said);
    }
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

static found_t list_large_pods(void *arg, const kind_t *k, const char *ns) {
    enum { PODS = 100, CAPABILITIES = 50 * 1000 };
    arena_t *arena = arg;
    Core__Pod *pod = (Core__Pod *)valid_object(
        arena, "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, "
               "image: i, securityContext: {capabilities: {}}}]}}");
    Core__Capabilities *capabilities = pod->spec->containers[0]->securitycontext->capabilities;
    capabilities->add = ARENA_ARRAY(arena, const char *, CAPABILITIES);
    while (capabilities->n_add < CAPABILITIES)
        capabilities->add[capabilities->n_add++] = "SYS_CHROOT";
    const ProtobufCMessage **pods = ARENA_ARRAY(arena, const ProtobufCMessage *, PODS);
    for (size_t i = 0; i < PODS; i++) pods[i] = &pod->base;
    return (found_t){pods, PODS};
}

static void admit(void *arg) {
    deciding_t *d = arg;
    if (podsecurity_validate(d)) d->out->kind = DECISION_WRITE;
}

Test(podsecurity, large_pods_do_not_prevent_a_stricter_level)
{
    arena_t arena = {0};
    const request_t r = {.stored = &namespace_kind, .name = "a", .sub = "", .who.is_client = true};
    const world_t world = {.list = list_large_pods, .lookup_arg = &arena};
    decision_t decision = {0};
    deciding_t d = {.arena = &arena,
                    .r = &r,
                    .world = &world,
                    .out = &decision,
                    .change = CHANGE_UPDATE,
                    .warnings.arena = &arena};
    d.old = valid_object(&arena, "{apiVersion: v1, kind: Namespace, metadata: {name: a}}");
    d.obj = msg_dup(&arena, d.old);
    object_set_label(&arena, d.obj, "pod-security.kubernetes.io/enforce", "baseline");
    decide_within_budget(&arena, &r.who, admit, &d, &decision);
    cr_expect_eq(decision.kind, DECISION_WRITE);
    cr_assert_eq(d.warnings.len, 1);
    expect_text(d.warnings.at[0], "not checked against all existing pods");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

#define CONFINED                                                                       \
    "securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, " \
    "seccompProfile: {type: RuntimeDefault}, "

Test(podsecurity, root_of_a_user_namespace_passes_from_version_35)
{
    static const char own[] = "hostUsers: false,", root[] = CONFINED "runAsUser: 0}";
    static const char unmasked[] = CONFINED "procMount: Unmasked}";
    api_rig_t *rig = rig_new(1);
    enforce(rig, "restricted", "latest");
    expect_text(create(rig, "name: a", own, root), "CREATED");
    expect_text(create(rig, "name: b", "hostUsers: true,", root), "runAsUser=0");
    expect_text(create(rig, "name: b", own, unmasked), "procMount");
    enforce(rig, "restricted", "v1.34");
    expect_text(create(rig, "name: b", own, root), "runAsNonRoot != true");
    enforce(rig, "baseline", "v1.34");
    expect_text(create(rig, "name: b", own, unmasked), "procMount");
    enforce(rig, "baseline", "v1.35");
    expect_text(create(rig, "name: b", own, unmasked), "CREATED");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

#define ADDS(capability)                                                                          \
    "securityContext: {runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {add: " \
    "[" capability "]}}"

Test(podsecurity, an_older_version_lacks_later_checks_and_keeps_those_of_baseline)
{
    api_rig_t *rig = rig_new(1);
    enforce(rig, "restricted", "v1.18");
    expect_text(create(rig, "name: a", "", ADDS("CHOWN")), "CREATED");
    expect_text(create(rig, "name: b", "", ADDS("SYS_ADMIN")), "non-default capabilities");
    enforce(rig, "restricted", "v1.22");
    expect_text(create(rig, "name: b", "", ADDS("CHOWN")), "unrestricted capabilities");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
