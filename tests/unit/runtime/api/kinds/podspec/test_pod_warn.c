// What clients are told about pods and templates that are taken as they are.
#include "runtime/base/text.h"
#include "support/leaks.h"
#include "support/valid.h"

static const char POD[] = "apiVersion: v1\n"
                          "kind: Pod\n"
                          "metadata: {name: p}\n"
                          "spec: {containers: [{name: c, image: i}], imagePullSecrets: [{}]}\n";

// A line each.
static const char *warned(arena_t *arena, const ProtobufCMessage *obj,
                          const ProtobufCMessage *old) {
    warnings_t warnings = {.arena = arena};
    text_t out = {.arena = arena};
    kind_of(obj)->warn(obj, old, &warnings);
    for (size_t i = 0; i < warnings.len; i++)
        text_addf(&out, "%s%s", i ? "\n" : "", warnings.at[i]);
    return text_str(&out);
}

Test(pod_warn, what_a_pod_can_be_warned_of)
{
    static const struct {
        const char *spec, *warnings;
    } rows[] = {
        {"containers: [{name: c, image: i}]", ""},
        {"containers: [{name: c, image: i}], imagePullSecrets: [{}, {name: a}, {name: a}]",
         "spec.imagePullSecrets[0].name: invalid empty name \"\"\n"
         "spec.imagePullSecrets[2].name: duplicate name \"a\""},
        {"containers: [{name: c, image: i}], hostAliases: [{ip: 1.1.1.1}, {ip: 1.1.1.1}]",
         "spec.hostAliases[1].ip: duplicate ip \"1.1.1.1\""},
        {"containers: [{name: c, image: i}], nodeSelector: {beta.kubernetes.io/os: linux}",
         "spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "
         "\"kubernetes.io/os\" instead"},
        {"containers: [{name: c, image: i}], volumes: [{name: v, gitRepo: {repository: r}}]",
         "spec.volumes[0].gitRepo: deprecated in v1.11, and disabled by default in v1.33+"},
        {"containers: [{name: c, image: i}], terminationGracePeriodSeconds: -1", ""}, // is 1
        {"containers: [{name: c, image: i, resources: {limits: {memory: 100m}}}]",
         "spec.containers[0].resources.limits[memory]: fractional byte value \"100m\" is invalid, "
         "must be an integer\n"
         "spec.containers[0].resources.requests[memory]: fractional byte value \"100m\" is "
         "invalid, must be an integer"},
        {"containers: [{name: c, image: i}], affinity: {podAntiAffinity: "
         "{requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: k}]}}",
         "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]."
         "labelSelector: a null labelSelector results in matching no pod"},
        // The second is lost, the third goes on with the first.
        {"containers: [{name: c, image: i, env: [{name: A, value: x}, {name: A, value: other}, "
         "{name: A, value: '$(A)z'}]}]",
         "spec.containers[0].env[1]: hides previous definition of \"A\", which may be dropped when "
         "using apply"},
        {"containers: [{name: c, image: i, ports: [{name: web, containerPort: 80}]}, "
         "{name: d, image: i, ports: [{name: web, containerPort: 80}]}]",
         "spec.containers[1].ports[0]: duplicate port definition with "
         "spec.containers[0].ports[0]\n"
         "spec.containers[1].ports[0]: duplicate port name \"web\" with "
         "spec.containers[0].ports[0], services and probes that select ports by name will use "
         "spec.containers[0].ports[0]"},
        {"containers: [{name: c, image: i, ports: [{containerPort: 80, hostPort: 1}, "
         "{containerPort: 80}, {containerPort: 80, protocol: UDP}]}]",
         "spec.containers[0].ports[1]: overlapping port definition with "
         "spec.containers[0].ports[0]"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        const ProtobufCMessage *pod = valid_object(
            &arena,
            arena_printf(&arena, "apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec: {%s}\n",
                         rows[i].spec));
        cr_expect_str_eq(warned(&arena, pod, NULL), rows[i].warnings, "%s", rows[i].spec);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_warn, a_template_keeps_its_negative_grace_period)
{
    arena_t arena = {0};
    const ProtobufCMessage *template =
        valid_object(&arena, "{apiVersion: v1, kind: PodTemplate, metadata: {name: p}, template: "
                             "{spec: {containers: [{name: c, image: i}], "
                             "terminationGracePeriodSeconds: -1}}}");
    cr_expect_str_eq(warned(&arena, template, NULL),
                     "template.spec.terminationGracePeriodSeconds: must be >= 0; negative values "
                     "are invalid and will be treated as 1");
    arena_done(&arena);
}

Test(pod_warn, templates_name_their_place)
{
    static const char template[] = "{metadata: {labels: {a: b}}, spec: {containers: [{name: c, "
                                   "image: i}], imagePullSecrets: [{}]}}";
    static const struct {
        const char *head, *at;
    } rows[] = {
        {"apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: x}\nspec:\n  selector: "
         "{matchLabels: {a: b}}\n  template: ",
         "spec.template."},
        {"apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: x}\nspec:\n  schedule: '* * * * "
         "*'\n  jobTemplate:\n    spec:\n      template: ",
         "spec.jobTemplate.spec.template."},
        {"apiVersion: v1\nkind: PodTemplate\nmetadata: {name: x}\ntemplate: ", "template."},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        const ProtobufCMessage *obj =
            valid_object(&arena, arena_printf(&arena, "%s%s\n", rows[i].head, template));
        cr_expect_str_eq(warned(&arena, obj, NULL),
                         arena_printf(&arena,
                                      "%sspec.imagePullSecrets[0].name: invalid empty name \"\"",
                                      rows[i].at));
        cr_expect_str_eq(warned(&arena, obj, obj), ""); // its generation is what it was
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_warn, an_update_of_a_pod_warns_of_nothing)
{
    arena_t arena = {0};
    const ProtobufCMessage *pod = valid_object(&arena, POD);
    cr_expect_str_neq(warned(&arena, pod, NULL), "");
    cr_expect_str_eq(warned(&arena, pod, pod), "");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
