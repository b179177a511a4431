// What the import says about objects and options of another cluster, and what it makes of them.
#include "cli/troupe/import/import_plan.h"
#include "runtime/io/config_tree.h"
#include "support/leaks.h"

#define SERVER(arguments)                                                               \
    "{apiVersion: v1, kind: Node, metadata: {name: s1, labels: "                        \
    "{node-role.kubernetes.io/control-plane: 'true'}, annotations: {k3s.io/node-args: " \
    "'[\"server\", \"--data-dir\", \"/missing/k3s\", \"--private-registry\", "          \
    "\"/missing/r\"" arguments                                                          \
    "]'}}, status: {addresses: [{type: InternalIP, address: 127.0.0.1}]}},"
#define VOLUME(path)                                                                     \
    "{apiVersion: v1, kind: PersistentVolume, metadata: {name: v, annotations: "         \
    "{pv.kubernetes.io/provisioned-by: rancher.io/local-path}}, spec: {hostPath: "       \
    "{path: " path ", type: DirectoryOrCreate}, capacity: {storage: 1Gi}, accessModes: " \
    "[ReadWriteOnce], nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: " \
    "[{key: kubernetes.io/hostname, operator: In, values: [s1]}]}]}}}},"
#define SYSTEM_MAP(name, data)                                 \
    "{apiVersion: v1, kind: ConfigMap, metadata: {name: " name \
    ", namespace: kube-system}, data: " data "},"

// Returns the report, the lines for other machines, and the objects that move as JSON.
static const char *outcome_of(arena_t *arena, const char *objects) {
    const topology_vars_t vars = {.data = "/data", .config = "/config"};
    const char *yaml = arena_printf(arena, "{issuer: 'https://old', objects: [%s]}", objects);
    text_t out = {.arena = arena};
    import_plan_t plan;
    node_t *export;
    why_t why;
    cr_assert_eq(config_tree_parse(arena, "export", yaml, strlen(yaml), &export, &why), ERR_OK,
                 "%s", why.text);
    import_plan_init(&plan, arena, &vars, export);
    import_report(&plan.all, IMPORT_WORKS, &out);
    text_add(&out, text_str(&plan.others));
    for (size_t i = 0; i < plan.all.len; i++)
        if (!plan.all.at[i].is_left_out) node_write_json(plan.all.at[i].tree, &out);
    import_plan_done(&plan);
    return text_str(&out);
}

// A text that begins with "!" must be missing.
static void expect_outcome(const char *objects, const char *const *texts) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *outcome = outcome_of(&arena, objects);
    for (; *texts; texts++)
        cr_expect_eq(!strstr(outcome, *texts + (**texts == '!')), **texts == '!', "%s in:\n%s",
                     *texts, outcome);
}
#define EXPECT(objects, ...) expect_outcome(objects, (const char *const[]){__VA_ARGS__, NULL})

Test(import_plan, options_become_settings_or_are_named)
{
    EXPECT(SERVER(", \"--tls-san\", \"a.test\", \"--tls-san\", \"b.test\", \"--cluster-cidr\", "
                  "\"10.9.0.0/16,fd00:1::/56\", \"--service-cidr\", \"10.8.0.0/16,fd00:2::/112\", "
                  "\"--flannel-backend\", \"wireguard-native\", \"--kube-apiserver-arg\", "
                  "\"--oidc-client-id=x\", \"--secrets-encryption\", \"--selinux\""),
           "certSANs=a.test,b.test", "podRange=10.9.0.0/16", "serviceRangeIPv6=fd00:2::/112",
           "podNetwork=wireguard", "serviceAccountIssuer=https://old",
           "LOST      k3s on s1: oidc-client-id", "LOST      k3s on s1: Secrets are stored",
           "changes   k3s on s1: selinux has no effect");
    ASSERT_NO_LEAKS();
}

Test(import_plan, an_option_of_another_machine_stays_one_word_of_the_shell)
{
    EXPECT(SERVER("") "{apiVersion: v1, kind: Node, metadata: {name: a1, annotations: "
                      "{k3s.io/node-args: '[\"--resolv-conf\", \"/a; b''c\"]'}}}",
           "on a1: --resolv-conf='/a; b'\\''c' --node=a1\n");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_volume_never_starts_empty)
{
    EXPECT(SERVER("") VOLUME("/missing/k3s/storage/v"), "\"type\":\"Directory\"",
           "\"troupe.io/imported-on\":\"s1\"", "Lost: 0");
    EXPECT(SERVER("") VOLUME("/disk/v"), "\"type\":\"Directory\"", "!imported-on",
           "/disk/v stays in use");
    EXPECT(VOLUME("/disk/v"), "\"type\":\"Directory\"", "LOST      PersistentVolume v: its data");
    ASSERT_NO_LEAKS();
}

Test(import_plan, coredns_stays_only_with_additions)
{
#define COREDNS(more) \
    SERVER("") SYSTEM_MAP("coredns", "{Corefile: \".:53 {\\n errors\\n" more "}\"}")
    EXPECT(COREDNS(""), "!\"Corefile\"");
    EXPECT(COREDNS(" rewrite name a b\\n"), "\"Corefile\"", "CoreDNS stays");
    EXPECT(COREDNS("") SYSTEM_MAP("coredns-custom", "{a.server: x}"), "\"Corefile\"",
           "coredns-custom: CoreDNS stays");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_claim_outlives_an_owner_that_is_left_out)
{
#define OWNED(kind)                                                                            \
    "{apiVersion: v1, kind: " kind ", metadata: {name: owned, namespace: a, ownerReferences: " \
    "[{apiVersion: k3s.cattle.io/v1, kind: Addon, name: o, uid: u}]}},"
    EXPECT(SERVER("") OWNED("Secret")
               OWNED("PersistentVolumeClaim") "{apiVersion: k3s.cattle.io/v1, kind: Addon, "
                                              "metadata: {name: o, uid: u}}",
           "\"PersistentVolumeClaim\"", "!\"Secret\"", "!ownerReferences", "Lost: 0");
    ASSERT_NO_LEAKS();
}

Test(import_plan, an_unknown_kind_is_lost_and_its_name_steers_no_terminal)
{
    EXPECT("{apiVersion: x.k8s.io/v1alpha1, kind: Odd, metadata: {name: \"a\\eb\"}}",
           "LOST      Odd a b: Troupe does not have this kind", "Lost: 1");
    ASSERT_NO_LEAKS();
}
