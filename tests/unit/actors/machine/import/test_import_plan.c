// What the import says about objects and options of another cluster, and what it makes of them.
#include "actors/machine/import/import_plan.h"
#include "runtime/base/fs.h"
#include "runtime/io/config_tree.h"
#include "runtime/io/tree_remove.h"
#include "support/leaks.h"
#include <sys/time.h>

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
static const char *outcome_of(arena_t *arena, const char *objects, bool lists_all) {
    const topology_vars_t vars = {.data = "/data", .config = "/config"};
    const char *yaml =
        arena_printf(arena, "{issuer: 'https://old', timeZone: Europe/Berlin, objects: [%s]}",
                     objects);
    text_t out = {.arena = arena};
    import_plan_t plan;
    node_t *export;
    why_t why;
    cr_assert_eq(config_tree_parse(arena, "export", yaml, strlen(yaml), &export, &why), ERR_OK,
                 "%s", why.text);
    import_plan_init(&plan, arena, &vars, export);
    import_report(&plan.all, lists_all, &out);
    text_add(&out, text_str(&plan.others));
    if (plan.k3s.data) import_plan_print_stop(&plan, &out);
    for (size_t i = 0; i < plan.all.len; i++)
        if (!plan.all.at[i].is_left_out) node_write_json(plan.all.at[i].tree, &out);
    import_plan_done(&plan);
    return text_str(&out);
}

// A text that begins with "!" must be missing.
static void expect_outcome(const char *objects, bool lists_all, const char *const *texts) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *outcome = outcome_of(&arena, objects, lists_all);
    for (; *texts; texts++)
        cr_expect_eq(!strstr(outcome, *texts + (**texts == '!')), **texts == '!', "%s in:\n%s",
                     *texts, outcome);
}
#define EXPECT(objects, ...) expect_outcome(objects, true, (const char *const[]){__VA_ARGS__, NULL})
#define EXPECT_SHORT(objects, ...) \
    expect_outcome(objects, false, (const char *const[]){__VA_ARGS__, NULL})

Test(import_plan, options_become_settings_or_are_named)
{
    EXPECT(SERVER(", \"--tls-san\", \"a.test\", \"--tls-san\", \"b.test\", \"--cluster-cidr\", "
                  "\"10.9.0.0/16,fd00:1::/56\", \"--service-cidr\", \"10.8.0.0/16,fd00:2::/112\", "
                  "\"--flannel-backend\", \"wireguard-native\", \"--kube-apiserver-arg\", "
                  "\"--oidc-client-id=x\", \"--secrets-encryption\", \"--selinux\""),
           "certSANs=a.test,b.test", "podRange=10.9.0.0/16", "serviceRangeIPv6=fd00:2::/112",
           "podNetwork=wireguard", "serviceAccountIssuer=https://old",
           "LOST      kube-apiserver-arg oidc-client-id of k3s on s1: these users",
           "LOST      selinux of k3s on s1");
    ASSERT_NO_LEAKS();
}

Test(import_plan, an_option_of_another_machine_stays_one_word_of_the_shell)
{
    EXPECT(SERVER("") "{apiVersion: v1, kind: Node, metadata: {name: a1, annotations: "
                      "{k3s.io/node-args: '[\"--resolv-conf\", \"/a; b''c\"]'}}}",
           "on a1: --resolv-conf='/a; b'\\''c' --");
    ASSERT_NO_LEAKS();
}

Test(import_plan, pods_keep_the_sysctls_that_k3s_allows)
{
    EXPECT(SERVER("") "{apiVersion: v1, kind: Node, metadata: {name: a1, annotations: "
                      "{k3s.io/node-args: '[\"agent\"]'}}}",
           "allowedUnsafeSysctls=net.ipv4.ip_forward,net.ipv6.conf.all.forwarding ",
           "on a1: --allowed-unsafe-sysctls=net.ipv4.ip_forward,");
    EXPECT(SERVER(", \"--kubelet-arg\", \"allowed-unsafe-sysctls=net.core.*\""),
           "allowedUnsafeSysctls=net.core.* ");
    EXPECT(SERVER(", \"--disable\", \"servicelb\""), "!allowedUnsafeSysctls");
    ASSERT_NO_LEAKS();
}

Test(import_plan, endpoints_move_unless_a_controller_makes_them)
{
#define ENDPOINTS SERVER("") "{apiVersion: v1, kind: Endpoints, metadata: {name: e, namespace: a}},"
#define SERVICE_OF_ENDPOINTS(selector)                                                     \
    "{apiVersion: v1, kind: Service, metadata: {name: e, namespace: a}, spec: {selector: " \
    "{" selector "}, ports: [{port: 1}]}}"
    EXPECT(ENDPOINTS, "\"Endpoints\"");
    EXPECT(ENDPOINTS SERVICE_OF_ENDPOINTS(""), "\"Endpoints\"");
    EXPECT(ENDPOINTS SERVICE_OF_ENDPOINTS("a: b"), "!\"Endpoints\"");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_manifest_that_will_have_another_effect_is_named)
{
#define MAP_WITH(rest) "{apiVersion: v1, kind: ConfigMap, metadata: {name: m}, " rest "}"
    static const char *const files[][2] = {
        {"a.yaml", MAP_WITH("data: {k: first}")},   {"b.yaml", MAP_WITH("data: {k: first}")},
        {"c.yaml", MAP_WITH("data: {k: last}")},    {"d.yaml", MAP_WITH("dta: {}")},
        {"e.yaml", MAP_WITH("data: {k: skipped}")}, {"e.yaml.skip", ""}};
    CLEANUP(arena_done) arena_t arena = {0};
    char dir[] = "/tmp/troupe-import-XXXXXX";
    cr_assert(mkdtemp(dir));
    const char *folder = arena_printf(&arena, "%s/server/manifests", dir);
    cr_assert(!fs_make_dirs(folder, 0700, NULL));
    for (size_t i = 0; i < LENGTH_OF(files); i++)
        cr_expect(!fs_write(arena_printf(&arena, "%s/%s", folder, files[i][0]), files[i][1],
                            strlen(files[i][1]), NULL));
    EXPECT(arena_printf(&arena, SERVER(", \"--data-dir\", \"%s\""), dir),
           "copied    manifest a.yaml", "changes   manifest b.yaml: ConfigMap m is also in a.yaml",
           "LOST      manifest c.yaml: its ConfigMap m is replaced by the one in a.yaml",
           "changes   manifest d.yaml: its objects stay", "dta", "copied    manifest e.yaml",
           "Lost: 1");
    cr_expect(!tree_remove(dir, TREE_MOUNTS_STAY, NULL));
}

Test(import_plan, an_option_that_join_would_refuse_is_named_before)
{
#define AGENT_WITH(argument)                                                             \
    SERVER("")                                                                           \
    "{apiVersion: v1, kind: Node, metadata: {name: a1, annotations: {k3s.io/node-args: " \
    "'[\"--kubelet-arg\", \"" argument "\"]'}}}"
    EXPECT(AGENT_WITH("eviction-soft-grace-period=memory.available=1m,nodefs.available=2m"),
           "LOST      Node a1: `troupe join` refuses", "make them equal");
    EXPECT(AGENT_WITH("max-pods=many"), "LOST      Node a1: `troupe join` refuses");
    EXPECT(AGENT_WITH("address=nas"), "LOST      Node a1", "--kubelet-bind-address must be");
    EXPECT(AGENT_WITH("allowed-unsafe-sysctls=net.core.*,vm.x"), "LOST      Node a1");
    EXPECT(AGENT_WITH("max-pods=200"), "Lost: 0");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_tainted_node_that_begins_to_serve_load_balancers_is_named)
{
#define TAINTED(key, effect)                                                        \
    SERVER("")                                                                      \
    "{apiVersion: v1, kind: Node, metadata: {name: a1}, spec: {taints: [{key: " key \
    ", effect: " effect "}]}}"
    EXPECT(TAINTED("edge", "NoSchedule"), "LOST      Node a1: it will serve load balancers");
    EXPECT(TAINTED("edge", "PreferNoSchedule"), "Lost: 0");
    EXPECT(TAINTED("CriticalAddonsOnly", "NoExecute"), "Lost: 0");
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

Test(import_plan, a_service_whose_deletion_waits_only_for_k3s_is_left_out)
{
#define DELETED_SERVICE(finalizer)                                                                \
    SERVER("")                                                                                    \
    "{apiVersion: v1, kind: Service, metadata: {name: old, namespace: a, finalizers: [" finalizer \
    "], deletionTimestamp: '2026-01-01T00:00:00Z'}, spec: {type: LoadBalancer, ports: [{port: "   \
    "1}]}}"
    EXPECT(DELETED_SERVICE("service.kubernetes.io/load-balancer-cleanup"), "!\"Service\"");
    EXPECT(DELETED_SERVICE("example.com/own"), "\"Service\"");
    ASSERT_NO_LEAKS();
}

Test(import_plan, an_unknown_kind_is_lost_and_its_name_steers_no_terminal)
{
    EXPECT("{apiVersion: x.k8s.io/v1alpha1, kind: Odd, metadata: {name: \"a\\eb\"}}",
           "LOST      Odd a b: Troupe does not have this kind", "Lost: 1");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_node_has_room_for_its_pods_before_its_kubelet_reports)
{
    EXPECT(SERVER("") "{apiVersion: v1, kind: Node, metadata: {name: a1}, status: {allocatable: "
                      "{pods: '110', a.test/gpu: '1'}, phase: Running}}",
           "\"status\":{\"allocatable\":{\"pods\":\"110\"}}");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_load_balancer_keeps_its_port_or_is_named)
{
#define BALANCER(spec, address)                                                                  \
    SERVER("")                                                                                   \
    "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: svclb-a, namespace: kube-system}}," \
    "{apiVersion: v1, kind: Service, metadata: {name: b, namespace: a}, spec: {type: "           \
    "LoadBalancer, " spec "}, status: {loadBalancer: {ingress: [" address "]}}},"
    EXPECT(BALANCER("", "{ip: 10.0.0.1}"), "\"reason\":\"NodeAddresses\"", "!10.0.0.1", "Lost: 0");
    EXPECT(BALANCER("", ""), "!NodeAddresses", "a/b: it has no address now");
    EXPECT(BALANCER("loadBalancerIP: 10.0.0.9", "{ip: 10.0.0.1}"), "!\"loadBalancerIP\"",
           "LOST      Service a/b");
    EXPECT(BALANCER("loadBalancerIP: 127.0.0.1", "{ip: 127.0.0.1}"), "\"loadBalancerIP\"",
           "Lost: 0");
    EXPECT(BALANCER("loadBalancerIP: 10.0.0.1", "{ip: 10.0.0.1}"),
           "no node has its loadBalancerIP");
    EXPECT(BALANCER("ports: [{port: 32400}]",
                    "{ip: 127.0.0.1}") "{apiVersion: v1, kind: Service, metadata: {name: c, "
                                       "namespace: a}, spec: {type: "
                                       "NodePort, ports: [{port: 80, nodePort: 32400}]}}",
           "a/c has the node port 32400");
    EXPECT(BALANCER("ports: [{port: 22}]", "{ip: 10.0.0.1}"), "sshd");
    EXPECT(BALANCER("", "") "{apiVersion: v1, kind: Node, metadata: {name: a1, labels: "
                            "{svccontroller.k3s.cattle.io/enablelb: 'true'}}}",
           "LOST      Node s1", "!LOST      Node a1");
    EXPECT(SERVER(", \"--disable\", \"traefik,servicelb\", \"--disable\", \"x\""),
           "loadBalancer=off");
    ASSERT_NO_LEAKS();
}

Test(import_plan, all_that_the_uninstall_deletes_is_named)
{
    EXPECT(SERVER("") "{apiVersion: v1, kind: PersistentVolume, metadata: {name: v}, spec: "
                      "{local: {path: /missing/k3s/storage/v}}}",
           "LOST      PersistentVolume v: k3s deletes /missing/k3s/storage/v");
    EXPECT(SERVER(", \"--kube-apiserver-arg\", \"audit-policy-file=/missing/k3s/audit.yaml\""),
           "LOST      k3s on s1: k3s deletes /missing/k3s/audit.yaml");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_webhook_that_can_refuse_the_join_token_is_named)
{
#define WEBHOOK(policy, group, resource)                                                        \
    SERVER("")                                                                                  \
    "{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, "        \
    "metadata: {name: w}, webhooks: [{failurePolicy: " policy ", clientConfig: {service: {}}, " \
    "rules: [{operations: [CREATE], apiGroups: ['" group "'], resources: ['" resource "']}]}]}"
    EXPECT(WEBHOOK("Fail", "", "secrets"), "LOST      MutatingWebhookConfiguration w");
    EXPECT(WEBHOOK("Fail", "*", "*"), "Lost: 1");
    EXPECT(WEBHOOK("Ignore", "", "secrets"), "Lost: 0");
    EXPECT(WEBHOOK("Fail", "cert-manager.io", "*/*"), "Lost: 0");
    EXPECT(WEBHOOK("Fail", "", "pods"), "Lost: 0");
    ASSERT_NO_LEAKS();
}

Test(import_plan, another_default_class_stays_the_only_one)
{
    EXPECT(SERVER("") "{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: a.test/b, "
                      "metadata: {name: longhorn}}",
           "\"name\":\"local-path\"", "!is-default-class", "Lost: 0");
    ASSERT_NO_LEAKS();
}

Test(import_plan, options_of_all_programs_and_of_the_environment_count)
{
    EXPECT(
        SERVER(
            ", \"--kube-proxy-arg\", \"nodeport-addresses=10.0.0.0/8\", "
            "\"--kube-scheduler-arg\", \"config=/a\"") "{apiVersion: v1, kind: Node, metadata: "
                                                       "{name: a1, annotations: {k3s.io/node-env: "
                                                       "'{\"K3S_RESOLV_CONF\": \"/r\"}'}}}",
        "LOST      kube-proxy-arg nodeport-addresses of k3s on s1",
        "LOST      kube-scheduler-arg config", "on a1: --resolv-conf=/r");
    ASSERT_NO_LEAKS();
}

Test(import_plan, own_names_among_the_hosts_of_coredns_are_an_addition)
{
#define HOSTS(lines) \
    SERVER("") SYSTEM_MAP("coredns", "{Corefile: '.:53', NodeHosts: \"" lines "\"}")
    EXPECT(HOSTS("10.0.0.1 s1\\n"), "!CoreDNS stays");
    EXPECT(HOSTS("10.0.0.1 s1\\n10.0.0.2 nas\\n"), "CoreDNS stays");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_chart_without_a_release_gets_a_job_with_a_usable_image)
{
#define CHART                                                                                     \
    SERVER("")                                                                                    \
    "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: "            \
    "{name: helmcharts.helm.cattle.io}, spec: {group: helm.cattle.io, scope: Namespaced, names: " \
    "{kind: HelmChart, plural: helmcharts}, versions: [{name: v1, served: true, storage: true, "  \
    "schema: {openAPIV3Schema: {type: object}}}]}, status: {acceptedNames: {kind: HelmChart, "    \
    "plural: helmcharts}, conditions: "                                                           \
    "[{type: Established, status: 'True'}]}}, {apiVersion: helm.cattle.io/v1, kind: "             \
    "HelmChart, metadata: {name: c, namespace: a}},"
    EXPECT(CHART "{apiVersion: batch/v1, kind: Job, metadata: {name: helm-install-c}, spec: "
                 "{template: {spec: {containers: [{image: 'rancher/klipper-helm:v0.8.4'}]}}}}",
           "!\"imported\"", "helmImage=alpine/helm");
    EXPECT(CHART "{apiVersion: v1, kind: Secret, metadata: {name: r, namespace: a, labels: "
                 "{owner: helm, name: c, status: deployed}}}",
           "\"imported\"");
    ASSERT_NO_LEAKS();
}

Test(import_plan, what_relies_on_the_network_of_k3s_is_kept_or_named)
{
#define AGENT(port)                                                                         \
    SERVER("")                                                                              \
    "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: cilium, namespace: a}, spec: " \
    "{template: {spec: {containers: [{env: [{name: KUBERNETES_SERVICE_PORT, value: '" port  \
    "'}]}]}}}}"
    EXPECT(AGENT("6444"), "LOST      DaemonSet a/cilium: Troupe has no API at 127.0.0.1:6444");
    EXPECT(AGENT("6443"), "Lost: 0", "podNetwork=vxlan", "!firewalls");
    EXPECT(SERVER("") SYSTEM_MAP("calico", "{KUBERNETES_SERVICE_PORT: '6444'}"), "Lost: 1");
    EXPECT(BALANCER("", "{ip: 10.0.0.1}"), "a/b: it no longer answers at localhost");
    EXPECT(SERVER("") "{apiVersion: v1, kind: Node, metadata: {name: a1}}",
           "firewalls: other machines also need the TCP ports 6440 and 6441");
    EXPECT(SERVER(", \"--tls-san\", \"a.test\", \"--node-external-ip\", \"203.0.113.5\""),
           "certSANs=a.test,203.0.113.5");
    ASSERT_NO_LEAKS();
}

Test(import_plan, clients_without_credentials_get_no_role_that_k3s_has_denied)
{
#define BINDING(labels)                                                                         \
    "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: b, " \
    "labels: {" labels "}}, roleRef: {kind: ClusterRole, name: view}, subjects: [{kind: User, " \
    "name: 'system:anonymous'}, {kind: Group, name: 'system:unauthenticated'}, {kind: User, "   \
    "name: anna}]}"
    EXPECT(SERVER("") BINDING(""), "\"subjects\":[{\"kind\":\"User\",\"name\":\"anna\"}]",
           "LOST      ClusterRoleBinding b: its subject system:anonymous");
    EXPECT(SERVER("") BINDING("kubernetes.io/bootstrapping: rbac-defaults"), "Lost: 2");
    EXPECT(SERVER("") "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, "
                      "metadata: {name: b}, "
                      "roleRef: {kind: ClusterRole, name: 'system:public-info-viewer'}, subjects: "
                      "[{kind: Group, "
                      "name: 'system:unauthenticated'}]}",
           "Lost: 0");
    EXPECT(SERVER(", \"--kube-apiserver-arg\", \"anonymous-auth=true\"") BINDING(""),
           "\"system:anonymous\"");
    EXPECT(BINDING(""), "\"system:anonymous\"");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_plan_that_upgrades_k3s_is_left_out)
{
#define PLAN(image)                                                                            \
    SERVER("")                                                                                 \
    "{apiVersion: upgrade.cattle.io/v1, kind: Plan, metadata: {name: p, namespace: a}, spec: " \
    "{upgrade: {image: " image "}}}"
    EXPECT(PLAN("rancher/k3s-upgrade"), "LOST      Plan a/p: it would cordon", "Lost: 1");
    EXPECT(PLAN("debian"), "!cordon");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_class_names_its_new_provisioner_for_manifests)
{
    EXPECT(SERVER("") "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: keep}, "
                      "provisioner: rancher.io/local-path}",
           "until it says `provisioner: troupe.io/local-path`");
    ASSERT_NO_LEAKS();
}

Test(import_plan, another_machine_keeps_its_own_file_of_registries)
{
#define REGISTRIES(path)                                                                 \
    SERVER("")                                                                           \
    "{apiVersion: v1, kind: Node, metadata: {name: a1, annotations: {k3s.io/node-args: " \
    "'[\"--private-registry\", \"" path "\"]'}}}"
    EXPECT(REGISTRIES("/etc/r.yaml"), " --registries-file=/etc/r.yaml", "!registriesFile");
    EXPECT(REGISTRIES(K3S_REGISTRIES), "!--registries-file");
    ASSERT_NO_LEAKS();
}

Test(import_plan, the_options_of_k3s_decide_on_pod_network_and_policies)
{
#define PLUGIN(path)                                                                              \
    "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: w, namespace: a}, spec: {template: " \
    "{spec: {volumes: [{hostPath: {path: " path "}}]}}}}"
#define NO_FLANNEL ", \"--flannel-backend\", \"none\""
    EXPECT(SERVER("") PLUGIN("/etc/cni/net.d"), "podNetwork=vxlan", "policies=on",
           "LOST      DaemonSet a/w: Troupe's pod network calls no other CNI plugin");
    EXPECT(SERVER("") PLUGIN("/var/lib/rancher/k3s/agent/etc/cni/net.d"), "Lost: 1");
    EXPECT(SERVER(NO_FLANNEL) PLUGIN("/etc/cni"), "podNetwork=none", "policies=on", "Lost: 0");
    EXPECT(SERVER(NO_FLANNEL ", \"--disable-network-policy\""), "policies=off");
    EXPECT(PLUGIN("/etc/cni"), "podNetwork=none", "policies=off", "Lost: 0");
    ASSERT_NO_LEAKS();
}

Test(import_plan, containers_that_outlive_k3s_are_named)
{
    EXPECT(SERVER(", \"--docker\""), "LOST      docker of k3s on s1: k3s-killall.sh leaves");
    EXPECT(SERVER(", \"--container-runtime-endpoint\", \"unix:///run/crio/crio.sock\""), "Lost: 1",
           "!containerdSocket");
    ASSERT_NO_LEAKS();
}

Test(import_plan, addresses_of_nodes_and_both_families_are_kept_or_named)
{
    EXPECT(SERVER(", \"--cluster-cidr\", \"10.9.0.0/16\", \"--cluster-cidr\", \"fd00:1::/56\", "
                  "\"--service-cidr\", \"10.8.0.0/16\", \"--service-cidr\", \"fd00:2::/112\", "
                  "\"--node-external-ip\", \"203.0.113.5\", \"--node-external-ip\", \"fd00::5\""),
           "podRange=10.9.0.0/16", "podRangeIPv6=fd00:1::/56", "serviceRange=10.8.0.0/16",
           "nodeExternalIP=203.0.113.5", "Lost: 0");
    EXPECT(SERVER(", \"--cluster-cidr\", \"fd00:1::/56,10.9.0.0/16\""), "Lost: 1");
    EXPECT(SERVER(", \"--vpn-auth-file\", \"/a\""), "nodeIP=127.0.0.1");
    EXPECT(SERVER(", \"--flannel-external-ip\""), "LOST      flannel-external-ip");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_debug_container_does_not_run_again)
{
    EXPECT(SERVER("") "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: a}, spec: "
                      "{ephemeralContainers: [{name: d}]}, status: {phase: Running}}",
           "\"kind\":\"Pod\"", "!ephemeralContainers");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_seccomp_profile_that_the_uninstall_deletes_is_named)
{
    EXPECT(SERVER("") "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: a}, spec: "
                      "{containers: [{securityContext: {seccompProfile: {localhostProfile: f}}}]}}",
           "Pod a/p: k3s deletes /var/lib/kubelet/seccomp/f");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_load_balancer_that_would_stay_pending_is_named)
{
#define HOST_PORT(app, protocol, phase)                                                       \
    BALANCER("selector: {app: own}, ports: [{port: 80, protocol: TCP}]", "{ip: 127.0.0.1}")   \
    "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: a, labels: {app: " app "}}, " \
    "spec: {containers: [{ports: [{hostPort: 80, protocol: " protocol                         \
    "}]}]}, status: {phase: " phase "}}"
    EXPECT(HOST_PORT("other", "TCP", "Running"),
           "LOST      Service a/b: no node serves it while pod a/p has the hostPort 80");
    EXPECT(HOST_PORT("own", "TCP", "Running"), "Lost: 0");
    EXPECT(HOST_PORT("other", "UDP", "Running"), "Lost: 0");
    EXPECT(HOST_PORT("other", "TCP", "Failed"), "Lost: 0");
    EXPECT(BALANCER("ports: [{port: 6441}]", "{ip: 127.0.0.1}"), "Troupe uses port 6441");
    EXPECT(BALANCER("ports: [{port: 80}]",
                    "{ip: 127.0.0.1}") "{apiVersion: v1, kind: Service, metadata: {name: c, "
                                       "namespace: a}, spec: {type: "
                                       "LoadBalancer, ports: [{port: 80}]}, status: {loadBalancer: "
                                       "{ingress: [{ip: 10.0.0.2}]}}}",
           "LOST      Service a/c: Service a/b has port 80, too");
    ASSERT_NO_LEAKS();
}

Test(import_plan, the_map_of_the_ca_moves_only_with_that_ca)
{
    EXPECT(SERVER("") SYSTEM_MAP("kube-root-ca.crt", "{}") SYSTEM_MAP("manifests-mine", "{}"),
           "\"kube-root-ca.crt\"", "\"manifests-mine\"");
    EXPECT(SYSTEM_MAP("kube-root-ca.crt", "{}"), "!kube-root-ca.crt");
    ASSERT_NO_LEAKS();
}

Test(import_plan, another_address_of_dns_and_a_quota_of_the_system_are_named)
{
    EXPECT(SERVER("")
               SYSTEM_MAP("coredns",
                          "{Corefile: '.:53 {'}") "{apiVersion: v1, kind: Service, metadata: "
                                                  "{name: kube-dns, namespace: kube-system}, "
                                                  "spec: {clusterIP: 10.43.0.53}}, {apiVersion: "
                                                  "v1, kind: ResourceQuota, metadata: {name: "
                                                  "q, namespace: kube-system}}",
           "DNS moves from 10.43.0.53", "this quota has no room");
    ASSERT_NO_LEAKS();
}

Test(import_plan, a_policy_that_would_deny_the_join_is_named)
{
    EXPECT(SERVER(
               "") "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, "
                   "metadata: {name: p}, spec: {validations: [{expression: "
                   "\"object.subjects.all(s, s.name "
                   "!= 'system:anonymous')\"}]}}",
           "LOST      ValidatingAdmissionPolicy p: machines join");
    ASSERT_NO_LEAKS();
}

Test(import_plan, an_address_of_metallb_stays_beside_the_load_balancer_of_k3s)
{
#define POOLS                                                                          \
    "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: " \
    "{name: ipaddresspools.metallb.io}, spec: {group: metallb.io, scope: Namespaced, " \
    "names: {kind: IPAddressPool, plural: ipaddresspools}}}"
    EXPECT(BALANCER("", "{ip: 10.0.0.9}") POOLS, "\"ip\":\"10.0.0.9\"", "!NodeAddresses");
    EXPECT(BALANCER("", "{ip: 127.0.0.1}") POOLS, "!of MetalLB", "NodeAddresses");
    ASSERT_NO_LEAKS();
}

static const char *text_of_file(arena_t *arena, const char *folder, const char *name) {
    text_t text = {.arena = arena};
    (void)fs_read(arena_printf(arena, "%s/%s", folder, name), 4096, &text, NULL);
    return text_str(&text);
}

Test(import_plan, a_second_import_replaces_its_own_earlier_files)
{
    static const char settings[] = "maxPods: 5 # by troupe import\neventTTL: 1h\n";
    CLEANUP(arena_done) arena_t arena = {0};
    char dir[] = "/tmp/troupe-import-XXXXXX";
    cr_assert(mkdtemp(dir));
    const topology_vars_t vars = {.data = dir, .config = dir};
    const char *from = arena_printf(&arena, "%s/k3s.yaml", dir);
    const char *copy = arena_printf(&arena, "%s/registries.yaml", dir);
    const char *config = arena_printf(&arena, "%s/config.yaml", dir);
    import_plan_t plan = {.all.arena = &arena,
                          .k3s = {.arena = &arena, .vars = &vars, .data = dir, .registries = from},
                          .own = node_new(&arena, NODE_MAP)};
    import_put(&arena, plan.own, "", "maxPods", "7");
    cr_assert(!fs_replace(config, settings, strlen(settings), 0600, NULL));
    cr_assert(!fs_replace(copy, "old", 3, 0600, NULL) && !fs_replace(from, "new", 3, 0600, NULL));
    cr_assert(!utimes(copy, (struct timeval[2]){0}));
    setenv("PATH", dir, 1);
    cr_expect(!import_plan_write_settings(&plan, NULL) && !k3s_files_copy_node(&plan.k3s, NULL));
    cr_expect_str_eq(text_of_file(&arena, dir, "config.yaml"),
                     "eventTTL: 1h\nmaxPods: \"7\" # by troupe import\n");
    cr_expect_str_eq(text_of_file(&arena, dir, "registries.yaml"), "new");
    const char *const made[] = {from, copy, config, arena_printf(&arena, "%s/images", dir), dir};
    for (size_t i = 0; i < LENGTH_OF(made); i++) remove(made[i]);
}

#define OF_ADDON(name)                                        \
    "annotations: {objectset.rio.cattle.io/owner-name: " name \
    ", objectset.rio.cattle.io/owner-gvk: 'k3s.cattle.io/v1, Kind=Addon'}"
#define DNS_OF(addon)                                                               \
    SYSTEM_MAP("coredns", "{Corefile: \".:53 {\\n}\"}")                             \
    "{apiVersion: apps/v1, kind: Deployment, metadata: {name: coredns, namespace: " \
    "kube-system, " OF_ADDON(                                                       \
        addon) "}, spec: {template: {metadata: {labels: {k8s-app: kube-dns}}}}},"
#define SELECTING(name, label)                                                             \
    "{apiVersion: v1, kind: Service, metadata: {name: " name ", namespace: kube-system}, " \
    "spec: {selector: {k8s-app: " label "}, ports: [{port: 53}]}},"

Test(import_plan, coredns_stays_for_a_manifest_or_a_service_of_the_user)
{
    EXPECT(SERVER("") DNS_OF("coredns") SELECTING("kube-dns", "kube-dns") SELECTING("web", "web"),
           "built in  Deployment kube-system/coredns", "!CoreDNS stays");
    EXPECT(SERVER("") DNS_OF("coredns-ha"), "for your manifest coredns-ha", "\"Corefile\"");
    EXPECT(SERVER("") DNS_OF("coredns") SELECTING("dns-lan", "kube-dns"),
           "for your Service dns-lan", "\"Corefile\"");
}

Test(import_plan, pods_go_on_asking_a_dns_service_of_another_name)
{
#define ASKED(name)                                                            \
    SERVER("")                                                                 \
    DNS_OF("coredns")                                                          \
    "{apiVersion: v1, kind: Service, metadata: {name: kubernetes, namespace: " \
    "default}, spec: "                                                         \
    "{clusterIP: 10.43.0.1}}, {apiVersion: v1, kind: Service, metadata: "      \
    "{name: " name ", namespace: kube-system}, spec: {clusterIP: 10.43.0.10, " \
    "ports: [{port: 53}]}}"
    EXPECT(ASKED("coredns"), "clusterDNS=10.43.0.10", "\"Corefile\"");
    EXPECT(ASKED("kube-dns"), "!clusterDNS", "!\"Corefile\"");
}

Test(import_plan, a_node_keeps_only_the_extended_resources_that_a_user_has_written)
{
    EXPECT(SERVER("") "{apiVersion: v1, kind: Node, metadata: {name: a1, managedFields: ["
                      "{manager: k3s, fieldsV1: {'f:status': {'f:capacity': {'f:a.io/gpu': {}}}}},"
                      "{manager: curl, fieldsV1: {'f:status': {'f:capacity': {'f:a.io/usb': {}}}}}"
                      "]}, status: {capacity: {a.io/gpu: '1', a.io/usb: '2'}}}",
           "\"capacity\":{\"a.io/usb\":\"2\"}", "\"allocatable\":{\"a.io/usb\":\"2\"}");
}

// Returns the objects behind those of a server whose data folder has this one file.
static const char *with_file(arena_t *arena, char *dir, const char *name, const char *text,
                             const char *objects) {
    cr_assert(mkdtemp(dir));
    const char *path = arena_printf(arena, "%s/%s", dir, name);
    cr_assert(
        !fs_make_dirs(arena_strndup(arena, path, (size_t)(strrchr(path, '/') - path)), 0700, NULL));
    cr_assert(!fs_write(path, text, strlen(text), NULL));
    return arena_printf(arena, SERVER(", \"--data-dir\", \"%s\"") "%s", dir, objects);
}

Test(import_plan, the_objects_of_a_copied_manifest_go_to_the_folder)
{
    CLEANUP(arena_done) arena_t arena = {0};
    char dir[] = "/tmp/troupe-import-XXXXXX";
    EXPECT(
        with_file(
            &arena, dir, "server/manifests/a.yaml",
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: m}}\n---\n"
            "{apiVersion: v1, kind: ServiceAccount, metadata: {name: svclb, namespace: "
            "kube-system}}",
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: m, namespace: default, " OF_ADDON(
                "a") ", managedFields: ["
                     "{manager: deploy@s1, operation: Update, fieldsV1: {'f:data': {'f:a': {}}}},"
                     "{manager: kubectl, operation: Update, fieldsV1: {'f:data': {'f:b': {}}}},"
                     "{manager: deploy@s2, operation: Update, fieldsV1: {'f:data': {'f:c': "
                     "{}}}}]}},"
                     "{apiVersion: v1, kind: ServiceAccount, metadata: {name: svclb, namespace: "
                     "kube-system}}"),
        "\"manifests.troupe.io/s1\":\"a.yaml\"", "!deploy@", "\"manager\":\"kubectl\"",
        ("{\"manager\":\"manifests-s1\",\"operation\":\"Apply\",\"fieldsV1\":{\"f:data\":"
         "{\"f:a\":{},\"f:c\":{}}}}"),
        "changes   manifest a.yaml: its ServiceAccount svclb does not move");
    cr_expect(!tree_remove(dir, TREE_MOUNTS_STAY, NULL));
}

Test(import_plan, earlier_keys_of_tokens_are_named_as_lost)
{
#define PEM "-----BEGIN KEY-----\nAA==\n-----END KEY-----\n"
    CLEANUP(arena_done) arena_t arena = {0};
    char one[] = "/tmp/troupe-import-XXXXXX", two[] = "/tmp/troupe-import-XXXXXX";
    EXPECT(with_file(&arena, one, "server/tls/service.key", PEM, ""), "Lost: 0");
    EXPECT(with_file(&arena, two, "server/tls/service.key", PEM PEM, ""), "Lost: 1",
           "tokens from before its last rotation");
    cr_expect(!tree_remove(one, TREE_MOUNTS_STAY, NULL) &&
              !tree_remove(two, TREE_MOUNTS_STAY, NULL));
}

#define NODE(name, address, ready, day)                                                 \
    "{apiVersion: v1, kind: Node, metadata: {name: " name                               \
    "}, status: {addresses: [{type: InternalIP, address: " address "}], "               \
    "conditions: [{type: Ready, status: '" ready "', lastHeartbeatTime: '2026-01-0" day \
    "T00:00:00Z'}]}},"

Test(import_plan, the_earlier_node_of_a_renamed_machine_is_no_machine)
{
    EXPECT(NODE("a", "127.0.0.1", "Unknown", "2") NODE("b", "127.0.0.1", "True", "1")
               NODE("c", "192.0.2.1", "Unknown", "1") NODE("d", "192.0.2.1", "False", "2"),
           "node=b", "!node=a", "and b has its address", "and d has its address",
           "on d:", "!on c:");
}

Test(import_plan, names_that_the_certificate_loses_are_named)
{
    EXPECT(
        SERVER(
            ", \"--tls-san\", \"a.old.test\"") "{apiVersion: v1, kind: Secret, metadata: {name: "
                                               "k3s-serving, namespace: kube-system, annotations: {"
                                               "listener.cattle.io/cn-1: a.old.test, "
                                               "listener.cattle.io/cn-2: old.test, "
                                               "listener.cattle.io/cn-3: s1, "
                                               "listener.cattle.io/cn-4: kubernetes.default.svc, "
                                               "listener.cattle.io/fingerprint: x}}}",
        "on each master: old.test\n");
}

Test(import_plan, coredns_stays_for_the_policies_of_another_plugin)
{
    EXPECT(SERVER(", \"--flannel-backend\", \"none\"") DNS_OF("coredns"), "network plugin",
           "\"Corefile\"");
    EXPECT(SERVER(", \"--disable-network-policy\"") DNS_OF("coredns"), "network plugin",
           "\"Corefile\"");
}

Test(import_plan, a_load_balancer_keeps_its_address_while_the_cluster_stops)
{
#define EXPORT_WITH(status)                                                               \
    "{objects: [{kind: Service, metadata: {uid: u}, spec: {type: LoadBalancer}, status: " \
    "{loadBalancer: " status "}}]}"
    static const char *const texts[] = {EXPORT_WITH("{ingress: [{ip: 192.0.2.1}]}"),
                                        EXPORT_WITH("{}"),
                                        EXPORT_WITH("{ingress: [{ip: 192.0.2.2}]}")};
    CLEANUP(arena_done) arena_t arena = {0};
    node_t *exports[LENGTH_OF(texts)];
    for (size_t i = 0; i < LENGTH_OF(texts); i++) {
        cr_assert_eq(config_tree_parse(&arena, "export", texts[i], strlen(texts[i]), &exports[i],
                                       NULL),
                     ERR_OK);
        if (i) import_plan_keep_addresses(&arena, exports[i], exports[i - 1]);
        const node_t *address =
            import_first_at(import_first_at(exports[i], "objects"), "status.loadBalancer.ingress");
        cr_expect_str_eq(import_text_at(address, "ip"), i < 2 ? "192.0.2.1" : "192.0.2.2");
    }
}

Test(import_plan, what_the_network_needs_before_the_stop_is_named)
{
    EXPECT(SERVER(", \"--flannel-backend\", \"wireguard-native\""), "needs the program wg");
    EXPECT(SERVER(
               "") "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: cilium, namespace: a}}",
           "reboot instead", "!program wg", "k3s-agent; sudo reboot\n", "! k3s-killall.sh\n");
    EXPECT(SERVER(", \"--docker\""), "k3s-agent; sudo reboot\n", "! k3s-killall.sh\n");
}

Test(import_plan, a_cron_job_keeps_the_time_zone_of_the_server)
{
#define CRON_JOB(more)                                                                           \
    SERVER("")                                                                                   \
    "{apiVersion: batch/v1, kind: CronJob, metadata: {name: c, namespace: a}, spec: {schedule: " \
    "'0 3 * * *'" more "}}"
    EXPECT(CRON_JOB(""), "\"timeZone\":\"Europe/Berlin\"", "gets the timeZone");
    EXPECT(CRON_JOB(", timeZone: Asia/Tokyo"), "!Berlin");
}

Test(import_plan, only_the_leases_of_the_old_cluster_itself_are_left_out)
{
#define LEASE(ns, name)                                                                           \
    "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {namespace: " ns ", name: " name \
    "}},"
    EXPECT(SERVER("") LEASE("kube-system", "operator") LEASE("kube-system", "kube-scheduler")
               LEASE("kube-node-lease", "n9"),
           "\"operator\"", "!\"kube-scheduler\"", "!\"n9\"");
}

#define WORKER(name, annotations) \
    "{apiVersion: v1, kind: Node, metadata: {name: " name ", annotations: {" annotations "}}},"
#define DISABLE "sudo systemctl disable k3s || sudo systemctl disable k3s-agent; "
#define HASH    "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

Test(import_plan, the_lines_for_each_machine_have_its_data_folder)
{
    EXPECT(SERVER("") WORKER("a1", "k3s.io/node-args: '[\"agent\", \"-d\", \"/missing/k3s/\"]'"),
           "type:\n\n    sudo troupe import --prepare --k3s-data /missing/k3s\n",
           "last:\n\n    " DISABLE "sudo env K3S_DATA_DIR=/missing/k3s k3s-killall.sh\n",
           "!On a1 instead");
    EXPECT(SERVER("") WORKER("a1", "k3s.io/node-args: '[\"agent\"]'")
               WORKER("a2", "k3s.io/node-env: '{\"K3S_DATA_DIR\": \"/big; disk\"}'"),
           "On a1 instead:\n\n    sudo troupe import --prepare\n",
           "On a1 instead:\n\n    " DISABLE "sudo k3s-killall.sh\n",
           "On a2 instead:\n\n    sudo troupe import --prepare --k3s-data '/big; disk'\n",
           "On a2 instead:\n\n    " DISABLE "sudo env K3S_DATA_DIR='/big; disk' k3s-killall.sh\n");
    ASSERT_NO_LEAKS();
}

Test(import_plan, an_old_k3s_names_the_folder_of_its_programs)
{
    EXPECT(SERVER("") WORKER("a1", "k3s.io/node-env: '{\"K3S_DATA_DIR\": \"/old/data/" HASH "\"}'")
               WORKER("a2", "k3s.io/node-env: '{\"K3S_DATA_DIR\": \"/new/data/k3s\"}'"),
           "--k3s-data /old\n", "--k3s-data /new/data/k3s\n");
    ASSERT_NO_LEAKS();
}

#define OPTION(name, value) ", \"--" name "\", \"" value "\""

Test(import_plan, an_option_with_a_key_is_carried)
{
    EXPECT(SERVER(OPTION("kube-apiserver-arg", "bind-address=192.0.2.1") OPTION(
               "kubelet-arg", "address=127.0.0.1") OPTION("kubelet-arg", "root-dir=/mnt/kubelet")
                      OPTION("etcd-snapshot-retention", "30") OPTION("etcd-snapshot-dir", "/mnt/b")
                          OPTION("tls-san", "NAS.Home.test")
                              OPTION("kube-controller-manager-arg", "node-cidr-mask-size=23")),
           "apiBindAddress=192.0.2.1", "kubeletBindAddress=127.0.0.1", "rootDir=/mnt/kubelet",
           "backupKeep=30", "backupDir=/mnt/b", "certSANs=nas.home.test", "nodeRangeBits=23",
           "Lost: 0");
    EXPECT(SERVER(OPTION("kube-apiserver-arg", "bind-address=127.0.0.1")), "!BindAddress");
    EXPECT(SERVER("") WORKER("a1", "k3s.io/node-args: '[\"agent\"" OPTION("bind-address",
                                                                          "192.0.2.2") "]'"),
           "--kubelet-bind-address=192.0.2.2", "!--api-bind-address");
    EXPECT(SERVER(OPTION("etcd-snapshot-schedule-cron", "0 */6 * * *")), "backupInterval=6h ",
           "Lost: 0");
    EXPECT(SERVER(OPTION("etcd-snapshot-schedule-cron", "30 03 * * *")),
           "backupInterval=24h backupHour=3 ");
    EXPECT(SERVER(OPTION("etcd-snapshot-schedule-cron", "0 3 * * 1")),
           "!backupInterval=", "Lost: 1");
    EXPECT(SERVER("") "{apiVersion: v1, kind: Node, metadata: {name: a1}, status: {capacity: "
                      "{pods: '250'}}}",
           "on a1: --max-pods=250");
}

Test(import_plan, a_special_value_keeps_its_meaning_or_is_lost)
{
    EXPECT(SERVER(OPTION("kube-apiserver-arg", "audit-log-maxbackup=0") OPTION(
               "kube-apiserver-arg", "audit-log-maxsize=20") OPTION("etcd-snapshot-retention", "0")
                      OPTION("kube-controller-manager-arg", "terminated-pod-gc-threshold=-1")),
           "auditLogFiles=10000", "auditLogSize=20Mi", "backupKeep=10000", "finishedPodsMax=0",
           "backupKeep becomes 10000", "auditLogFiles becomes 10000", "Lost: 0");
    EXPECT(SERVER(OPTION("kubelet-arg", "eviction-hard=")
                      OPTION("kube-apiserver-arg", "audit-log-path=-")),
           "explain evictionHard", "explain auditLog", "Lost: 2");
    EXPECT(SERVER(", \"--etcd-disable-snapshots\"" OPTION("etcd-snapshot-schedule-cron",
                                                          "0 */6 * * *")),
           "backupInterval=0s");
    EXPECT(SERVER(OPTION("bind-address", "192.0.2.1")), "apiBindAddress=192.0.2.1",
           "kubeletBindAddress=192.0.2.1");
}

Test(import_plan, a_tunnel_at_another_address_is_lost)
{
    EXPECT(SERVER("") WORKER("a1", "flannel.alpha.coreos.com/public-ip: 100.64.0.11"),
           "LOST      k3s on a1: pods' traffic to this node goes to 100.64.0.11");
}

Test(import_plan, an_option_is_lost_unless_it_is_known_to_be_harmless)
{
    EXPECT(SERVER(OPTION("of-tomorrow", "secret") OPTION("kubelet-arg", "feature-gates=A=true")
                      OPTION("etcd-s3", "true") OPTION("etcd-s3-bucket", "b")
                          OPTION("default-local-storage-path", "/mnt")
                              OPTION("kubelet-arg", "config=/etc/k")),
           "LOST      of-tomorrow", "LOST      kubelet-arg feature-gates", "LOST      etcd-s3 of",
           "LOST      default-local-storage-path", "LOST      kubelet-arg config", "Lost: 5");
    EXPECT(SERVER("") WORKER("a1", "k3s.io/node-env: '{\"K3S_SELINUX\": \"true\"}'"),
           "LOST      selinux of k3s on a1");
    EXPECT(SERVER(OPTION("write-kubeconfig-mode", "644") OPTION("kubelet-arg", "v=2")
                      OPTION("etcd-s3", "false")
                          OPTION("kube-scheduler-arg", "bind-address=0.0.0.0")),
           "Lost: 0", "!BindAddress", "changes   kube-scheduler-arg bind-address");
}

#define WORKLOAD(kind, metadata, container)                      \
    "{apiVersion: apps/v1, kind: " kind ", metadata: {" metadata \
    "}, spec: {template: {spec: {containers: [{" container "}]}}}},"

Test(import_plan, services_are_off_without_kube_proxy_unless_a_feature_needs_them)
{
#define NO_PROXY  ", \"--disable-kube-proxy\""
#define OWN_PROXY WORKLOAD("DaemonSet", "name: kube-proxy, namespace: kube-system", "")
    EXPECT(SERVER(NO_FLANNEL NO_PROXY) OWN_PROXY, "services=off loadBalancer=off", "Lost: 0",
           "\"kube-proxy\"");
    EXPECT(SERVER(NO_FLANNEL) OWN_PROXY, "!services=", "!\"kube-proxy\"");
    EXPECT(SERVER(NO_PROXY), "LOST      disable-kube-proxy", "its pod network", "!services=off ");
    EXPECT(SERVER(NO_FLANNEL NO_PROXY)
               WORKLOAD("DaemonSet", "name: svclb-a, namespace: kube-system", ""),
           "its load balancer", "loadBalancer=nodes");
}

Test(import_plan, each_node_keeps_its_addresses)
{
    EXPECT(SERVER("") "{apiVersion: v1, kind: Node, metadata: {name: a1}, status: {addresses: "
                      "[{type: InternalIP, address: 100.64.0.2}, "
                      "{type: InternalIP, address: 'fd00::2'}]}}",
           "nodeIP=127.0.0.1", "on a1: --node-ip=100.64.0.2 --node-ipv6=");
}

Test(import_plan, a_load_balancer_of_another_class_leaves_that_of_troupe_on)
{
#define SERVED(spec)                                                                   \
    SERVER("")                                                                         \
    "{apiVersion: v1, kind: Service, metadata: {name: b, namespace: a}, spec: {type: " \
    "LoadBalancer" spec "}, status: {loadBalancer: {ingress: [{hostname: b.example}]}}}"
    EXPECT(SERVED(", loadBalancerClass: tailscale"), "loadBalancer=nodes", "b.example");
    EXPECT(SERVED(""), "loadBalancer=off");
}

Test(import_plan, a_provisioner_of_the_user_keeps_its_classes)
{
#define PROVISIONER(container)                                                     \
    SERVER("")                                                                     \
    VOLUME("/disk/v")                                                              \
    WORKLOAD("Deployment", "name: mine, namespace: a", container)                  \
    "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: bulk}, " \
    "provisioner: rancher.io/local-path, parameters: {nodePath: /disk}},"
    EXPECT(PROVISIONER("image: rancher/local-path-provisioner"), "nodePath",
           "!not deleted with its claim");
    EXPECT(PROVISIONER("image: rancher/local-path-provisioner, args: [--provisioner-name, "
                       "cluster.local/mine]"),
           "!nodePath", "not deleted with its claim");
    EXPECT(SERVER("")
               SYSTEM_MAP("local-path-config", "{config.json: '[\"/missing/k3s/storage\"]'}"),
           "LOST      ConfigMap kube-system/local-path-config");
}

Test(import_plan, what_helm_flux_or_argo_cd_owns_is_not_left_out)
{
#define MANAGED_DNS(mark)                       \
    SERVER("")                                  \
    SYSTEM_MAP("coredns", "{Corefile: '.:53'}") \
    SELECTING("kube-dns", "kube-dns")           \
    WORKLOAD("Deployment", "name: coredns, namespace: kube-system, " mark, "")
    EXPECT(MANAGED_DNS("labels: {a: b}"), "built in", "!\"Corefile\"");
    EXPECT(MANAGED_DNS("annotations: {meta.helm.sh/release-name: dns}"), "!built in",
           "\"Corefile\"", "\"Service\"");
    EXPECT(MANAGED_DNS("labels: {kustomize.toolkit.fluxcd.io/name: dns}"), "!built in",
           "\"Corefile\"");
    EXPECT(MANAGED_DNS("annotations: {argocd.argoproj.io/tracking-id: dns}"), "!built in",
           "\"Corefile\"");
}

Test(import_plan, a_known_add_on_gets_its_verdict_and_its_values)
{
#define LONGHORN(container) \
    SERVER("") WORKLOAD("Deployment", "name: longhorn-driver-deployer, namespace: l", container)
    EXPECT_SHORT(LONGHORN(""), "LOST      Longhorn: ", "csi.kubeletRootDir=/var/lib/kubelet",
                 "read, but not run");
    EXPECT_SHORT(LONGHORN("env: [{name: KUBELET_ROOT_DIR, value: /var/lib/kubelet}]"),
                 "stays     Longhorn", "Lost: 0");
    EXPECT_SHORT(SERVER("") WORKLOAD("DaemonSet", "name: node-agent, namespace: v",
                                     "image: 'velero/velero:v1'"),
                 "stays     Velero: ", "1.17");
    EXPECT_SHORT(SERVER("") WORKLOAD("Deployment", "name: velero, namespace: v",
                                     "image: 'velero/velero:v1'"),
                 "Lost: 0");
    EXPECT_SHORT(SERVER("") WORKLOAD("DaemonSet", "name: a, namespace: a",
                                     "image: ghcr.io/kubereboot/kured")
                     WORKLOAD("Deployment", "name: b, namespace: a",
                              "image: ghcr.io/fluxcd/source-controller")
                         WORKLOAD("Deployment", "name: c, namespace: a",
                                  "image: ghcr.io/fluxcd/helm-controller"),
                 "stays     kured, Flux: ");
}

Test(import_plan, the_short_report_counts_what_is_copied_and_what_is_alike)
{
    CLEANUP(arena_done) arena_t arena = {0};
    text_t objects = {.arena = &arena};
    text_add(&objects, SERVER(""));
    for (int i = 0; i < 100; i++)
        text_addf(&objects,
                  "{apiVersion: v1, kind: Secret, metadata: {name: s%1$d, namespace: a}},"
                  "{apiVersion: v1, kind: Pod, metadata: {name: p%1$d, namespace: a}, spec: "
                  "{restartPolicy: Never, runtimeClassName: r%1$d}},"
                  "{apiVersion: x.k8s.io/v1, kind: Odd, metadata: {name: o%1$d}},",
                  i);
    const char *report = outcome_of(&arena, objects.at, false);
    size_t lines = 0;
    for (const char *at = report; at < strstr(report, "Lost: "); at++) lines += *at == '\n';
    cr_expect_leq(lines, 12, "%s", report);
    EXPECT_SHORT(objects.at, "!copied  ", "201 objects are copied",
                 "Pod a/p0, Pod a/p1, Pod a/p2 and 97 more: it has not ended", "RuntimeClass r2\n",
                 "!RuntimeClass r3\n", "of which 97 are like those above",
                 "LOST      Odd o0, Odd o1, Odd o2 and 97 more");
    EXPECT(objects.at, "copied    Secret a/s99", "RuntimeClass r99", "LOST      Odd o99");
}

Test(import_plan, a_volume_may_name_its_node_by_a_field)
{
    EXPECT(SERVER("") "{apiVersion: v1, kind: Node, metadata: {name: a1, labels: "
                      "{kubernetes.io/hostname: host1}}},"
                      "{apiVersion: v1, kind: PersistentVolume, metadata: {name: v, annotations: "
                      "{pv.kubernetes.io/provisioned-by: rancher.io/local-path}}, "
                      "spec: {local: {path: /missing/k3s/storage/v}, nodeAffinity: {required: "
                      "{nodeSelectorTerms: [{matchFields: "
                      "[{key: metadata.name, operator: In, values: [a1]}]}]}}}}",
           "\"troupe.io/imported-on\":\"host1\"",
           "\"matchExpressions\":[{\"key\":\"kubernetes.io/hostname\"", "!matchFields", "Lost: 0");
}

Test(import_plan, a_release_that_has_failed_is_named_so)
{
#define REVISION(number, status)                                                          \
    "{apiVersion: v1, kind: Secret, metadata: {name: r" number ", namespace: a, labels: " \
    "{owner: helm, name: c, version: '" number "', status: " status "}}},"
    EXPECT(CHART REVISION("1", "failed"), "status failed; Helm installs it again", "!no release",
           "!\"imported\"");
    EXPECT(CHART REVISION("10", "failed") REVISION("9", "deployed"), "status failed; it stays so",
           "\"imported\"");
    EXPECT(CHART REVISION("1", "uninstalled"), "it has no release");
}
