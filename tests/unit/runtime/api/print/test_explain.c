// What `explain` prints.
#include "runtime/api/print/explain.h"
#include "support/leaks.h"

static const char *explained(arena_t *a, const char *kind, const char *path, bool recursive) {
    text_t out = {.arena = a};
    why_t why = {0};
    err_t err = explain_print(a, kind_by_typed_name(kind), path, recursive, &out, &why);
    return err ? arena_strdup(a, why.text) : text_str(&out);
}

Test(explain, a_kind_begins_with_its_group_and_text)
{
    arena_t a = {0};
    const char *text = explained(&a, "deployment", "", false);
    cr_expect(has_prefix(
                  text,
                  "GROUP:      apps\n"
                  "KIND:       Deployment\n"
                  "VERSION:    v1\n"
                  "\n"
                  "DESCRIPTION:\n"
                  "    Runs a number of identical pods, and replaces them when their template\n"
                  "    changes.\n"
                  "    \n"
                  "FIELDS:\n"
                  "  apiVersion\t<string>\n"
                  "    Group and version of the schema that this object follows.\n"
                  "\n"
                  "  kind\t<string>\n"),
              "%s", text);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(explain, a_field_has_type_values_and_text)
{
    arena_t a = {0};
    cr_expect_str_eq(explained(&a, "pods", "spec.restartPolicy", false),
                     "KIND:       Pod\n"
                     "VERSION:    v1\n"
                     "\n"
                     "FIELD: restartPolicy <string>\n"
                     "ENUM:\n"
                     "    Always\n"
                     "    Never\n"
                     "    OnFailure\n"
                     "\n"
                     "DESCRIPTION:\n"
                     "    When the node restarts a container that has exited: Always, OnFailure (exit\n"
                     "    code other than 0) or Never. Default: Always.\n"
                     "    \n");
    const char *container = explained(&a, "pods", "spec.containers", false);
    cr_expect(strstr(container, "\n  resources\t<ResourceRequirements>\n    The cpu, memory"), "%s",
              container);
    cr_expect(strstr(container, "FIELD: containers <[]Container>\n"));
    cr_expect(
        strstr(container,
               "\n  name\t<string> -required-\n    The container's name: a DNS label"));
    cr_expect(
        strstr(container,
               "\n  imagePullPolicy\t<string>\n  enum: Always, IfNotPresent, Never\n    When the "
               "node pulls the image"),
        "%s", container);
    cr_expect(strstr(explained(&a, "pods", "metadata.labels", false),
                     "FIELD: labels <map[string]string>\n"));
    cr_expect(strstr(explained(&a, "svc", "spec.ports.targetPort", false),
                     "FIELD: targetPort <IntOrString>\n"));
    cr_expect(strstr(explained(&a, "pods", "spec.volumes.emptyDir", false),
                     "FIELD: emptyDir <EmptyDirVolumeSource>\n"));
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(explain, recursive_shows_the_tree_of_names)
{
    arena_t a = {0};
    const char *tree = explained(&a, "lease", "", true);
    cr_expect(
        strstr(tree,
               "  spec\t<LeaseSpec>\n    acquireTime\t<string>\n    holderIdentity\t<string>\n"),
        "%s", tree);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(explain, names_the_step_that_is_not_there)
{
    arena_t a = {0};
    cr_expect_str_eq(explained(&a, "pods", "spec.nothing.else", false),
                     "field \"nothing\" does not exist");
    cr_expect_str_eq(explained(&a, "pods", "spec.nodeName.x", false), "field \"x\" does not exist");
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(explain, a_field_has_its_own_text_and_that_of_its_type)
{
    arena_t a = {0};
    const char *probe = explained(&a, "pods", "spec.containers.livenessProbe", false);
    cr_expect(strstr(probe, "DESCRIPTION:\n    A periodic check."), "%s", probe);
    cr_expect(strstr(probe, "applies.\n    Set exactly one of exec,"), "%s", probe);
    cr_expect(strstr(probe, "\n  exec\t<ExecAction>\n    Runs a command"), "%s", probe); // inlined
    arena_done(&a);
    ASSERT_NO_LEAKS();
}
