// A rule about other pods holds only for the namespaces that its selector matches.
#include "actors/kubelet/kubelet.h"
#include "support/cluster.h"
#include "support/leaks.h"

static api_rig_t *rig;

static void create(const char *text) { cr_assert_str_eq(rig_create(rig, text), "CREATED"); }

static void create_pod(const char *ns, const char *fields) {
    create(
        arena_printf(&rig->arena, "{kind: Namespace, apiVersion: v1, metadata: {name: %s}}", ns));
    rig_run(rig, 5000);
    create(arena_printf(&rig->arena,
                        "{kind: Pod, apiVersion: v1, metadata: {name: p, namespace: %s}, spec: "
                        "{%s containers: [{name: c, image: i}]}}",
                        ns, fields));
}

static bool runs(const char *ns) {
    rig_run(rig, 5000);
    rig_get(rig, "v1", "Pod", ns, "p");
    return streq(rig_field(rig, "status.phase"), "Running");
}

static void set_label(const char *ns, const char *json) {
    rig_patch(rig, "v1", "Namespace", "", ns, "", API__PATCH__TYPE__MERGE,
              arena_printf(&rig->arena, "{\"metadata\":{\"labels\":{\"calm\":%s}}}", json));
    cr_assert_eq(rig->err, ERR_OK);
}

#define AVOIDS(requirement)                                                                      \
    "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey" \
    ": kubernetes.io/hostname, labelSelector: {}, namespaceSelector: {matchExpressions: "        \
    "[" requirement "]}}]}},"

Test(namespace_affinity, anti_affinity_follows_the_labels_of_namespaces)
{
    static const kubelet_args_t args = {.simulated = true};
    rig = cluster_new(1, 0);
    cr_assert_eq(sim_spawn(rig->sim, "n", "n", &kubelet_actor, "n", &args, &(why_t){0}), ERR_OK);
    rig_run(rig, 10 * 1000);
    create_pod("first",
               AVOIDS("{key: kubernetes.io/metadata.name, operator: In, values: [named]}"));
    cr_assert(runs("first"));
    create_pod("other", "");
    cr_expect(runs("other"));
    create_pod("named", "");
    cr_expect_not(runs("named"));

    set_label("other", "\"no\"");
    create_pod("late", AVOIDS("{key: calm, operator: Exists}"));
    cr_expect_not(runs("late"));
    set_label("other", "null");
    cr_expect(runs("late"));
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
