#include "actors/machine/import/import_add_ons.h"

// clang-format off
static const import_add_on_t add_ons[] = {
    {.name = "CoreDNS", .kinds = "Deployment Service ConfigMap ServiceAccount",
     .names = "coredns kube-dns", .files = "coredns",
     .verdict = IMPORT_BUILT_IN, .text = "each node has a DNS server"},
    {.name = "local-path-provisioner", .files = "local-storage",
     .verdict = IMPORT_BUILT_IN, .text = "Troupe makes local-path volumes"},
    {.name = "metrics-server",
     .files = "aggregated-metrics-reader auth-delegator auth-reader metrics-apiservice "
              "metrics-server-deployment metrics-server-service resource-reader",
     .verdict = IMPORT_BUILT_IN, .text = "Troupe serves metrics.k8s.io"},
    {.name = "ServiceLB", .kinds = "DaemonSet ServiceAccount", .names = "svclb*",
     .verdict = IMPORT_BUILT_IN, .text = "Troupe has load balancers"},
    {.name = "kube-proxy", .kinds = "DaemonSet ConfigMap", .names = "kube-proxy",
     .verdict = IMPORT_BUILT_IN, .text = "each node routes Services"},

    {.name = "Traefik", .names = "traefik", .verdict = IMPORT_STAYS, .test = ADD_ON_RUN},
    {.name = "MetalLB", .image = "metallb/speaker", .verdict = IMPORT_STAYS, .test = ADD_ON_RUN,
     .values = "loadBalancer=off"},
    {.name = "Argo CD", .image = "argoproj/argocd", .verdict = IMPORT_STAYS, .test = ADD_ON_RUN},
    {.name = "kube-vip", .image = "/kube-vip/kube-vip", .names = "kube-vip kube-vip-ds",
     .verdict = IMPORT_STAYS, .test = ADD_ON_RUN, .values = "loadBalancer=off",
     .text = "only its svc_enable needs the value"},
    {.name = "kured", .image = "/kured", .verdict = IMPORT_STAYS, .test = ADD_ON_RUN},
    {.name = "Flux", .image = "fluxcd/", .names = "kustomize-controller",
     .verdict = IMPORT_STAYS, .test = ADD_ON_RUN},
    {.name = "Velero", .kinds = "DaemonSet", .image = "velero/velero",
     .verdict = IMPORT_STAYS, .test = ADD_ON_RUN,
     .text = "its node agent needs version 1.17 or later for emptyDir and local volumes"},

    {.name = "Tailscale", .image = "tailscale/k8s-operator",
     .verdict = IMPORT_STAYS, .test = ADD_ON_READ},
    {.name = "Cilium", .kinds = "DaemonSet", .names = "cilium",
     .verdict = IMPORT_CHANGES, .test = ADD_ON_READ,
     .values = "podNetwork=none policies=off services=off k8sServicePort=6443",
     .text = "k3s-killall.sh can cut its machine off the network, so disable k3s and reboot "
             "instead. Before k3s' uninstall, delete the links cilium_host, cilium_net and "
             "cilium_vxlan. Only kubeProxyReplacement needs the last two values"},
    {.name = "Longhorn", .names = "longhorn-driver-deployer",
     .verdict = IMPORT_LOST, .test = ADD_ON_READ, .variable = "KUBELET_ROOT_DIR",
     .values = "csi.kubeletRootDir=/var/lib/kubelet",
     .text = "its driver deployer exits, since no process is named kubelet or k3s. Set the value, "
             "or your own rootDir, before the move"},

    {.name = "Multus", .image = "multus", .verdict = IMPORT_STAYS, .values = "podNetwork=none"},
    {.name = "system-upgrade-controller", .names = "system-upgrade-controller",
     .verdict = IMPORT_STAYS, .text = "it does not upgrade Troupe"},
};
// clang-format on

static const node_t *first_container(const import_object_t *o) {
    return import_first_at(o->tree, "spec.template.spec.containers");
}

static bool belongs_to(const import_object_t *o, const import_add_on_t *add_on) {
    if (add_on->files && import_object_is_of_file(o, add_on->files)) return true;
    if ((add_on->verdict == IMPORT_BUILT_IN && !streq(o->ns, "kube-system")) ||
        !import_object_is(o, add_on->kinds ? add_on->kinds : "Deployment DaemonSet"))
        return false;
    for (const node_t *c = first_container(o); c && add_on->image; c = c->next)
        if (strstr(import_text_at(c, "image"), add_on->image)) return true;
    return import_name_is(o->name, or_empty(add_on->names));
}

const import_add_on_t *import_add_on_of(const import_object_t *o) {
    for (size_t i = 0; i < LENGTH_OF(add_ons); i++)
        if (belongs_to(o, &add_ons[i])) return &add_ons[i];
    return NULL;
}

static void note_add_on(import_objects_t *all, const import_object_t *o,
                        const import_add_on_t *add_on) {
    static const char *const tests[] = {[ADD_ON_UNTESTED] = "it was not tested with Troupe",
                                        [ADD_ON_READ] = "its source was read, but not run",
                                        [ADD_ON_RUN] = "it was run with Troupe"};
    const bool is_set =
        add_on->variable &&
        *import_variable(import_node_at(o->tree, "spec.template.spec"), add_on->variable);
    text_t text = {.arena = all->arena};
    if (add_on->text && !is_set) text_addf(&text, "%s; ", add_on->text);
    if (add_on->values && !is_set) text_addf(&text, "values: %s; ", add_on->values);
    import_note_about(all, add_on->name, is_set ? IMPORT_STAYS : add_on->verdict, "%s%s",
                      text_str(&text), tests[add_on->test]);
}

void import_add_ons_note(import_objects_t *all) {
    bool is_noted[LENGTH_OF(add_ons)] = {0};
    for (const import_object_t *o = all->at; o < all->at + all->len; o++) {
        const import_add_on_t *add_on = o->is_left_out ? NULL : import_add_on_of(o);
        if (!add_on || add_on->verdict == IMPORT_BUILT_IN || is_noted[add_on - add_ons]) continue;
        is_noted[add_on - add_ons] = true;
        note_add_on(all, o, add_on);
    }
}
