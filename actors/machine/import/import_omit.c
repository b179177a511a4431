#include "actors/machine/import/import_omit.h"
#include "actors/machine/import/import_add_ons.h"
#include "actors/machine/import/import_settings.h"
#include "runtime/base/map.h"
#include "runtime/format/ip.h"

bool import_omit_is_packaged(const char *file) {
    return import_name_is(file, "ccm.yaml coredns.yaml gateway-api-crd.yaml local-storage.yaml "
                                "metrics-server/* rolebindings.yaml runtimes.yaml traefik.yaml");
}

static bool is_system(const import_object_t *o, const char *kinds, const char *names) {
    return streq(o->ns, "kube-system") && import_name_is(o->name, names) &&
           import_object_is(o, kinds);
}

// ---- DNS ----------------------------------------------------------------------------------------
// Returns true for a Corefile as k3s or kubeadm write it.
static bool is_plain_corefile(arena_t *arena, const char *text) {
    size_t servers = 0;
    for (char *rest = arena_strdup(arena, text), *line; (line = strsep(&rest, "\n"));) {
        line += strspn(line, " \t");
        servers += has_prefix(line, ".:53");
        if (has_prefix(line, "forward . /etc/resolv.conf") ||
            has_prefix(line, "hosts /etc/coredns/NodeHosts") ||
            has_prefix(line, "import /etc/coredns/custom/"))
            continue;
        line[strcspn(line, " \t\r")] = 0;
        if (*line && !import_name_is(line, "#* } .:53 errors health lameduck ready kubernetes pods "
                                           "fallthrough ttl reload prometheus max_concurrent cache "
                                           "disable loop loadbalance log"))
            return false;
    }
    return servers == 1;
}

static bool names_only_nodes(const import_objects_t *all, const char *hosts) {
    for (char *rest = arena_strdup(all->arena, hosts), *word; (word = strsep(&rest, " \t\r\n"));)
        if (*word && !ip_parse(word).family && !import_objects_find(all, "Node", "", word))
            return false;
    return true;
}

static const import_object_t *find_other_service(const import_objects_t *all,
                                                 const import_object_t *deployment) {
    const node_t *labels = import_node_at(deployment->tree, "spec.template.metadata.labels");
    for (const import_object_t *o = all->at; o < all->at + all->len; o++)
        if (import_object_is(o, "Service") && streq(o->ns, deployment->ns) &&
            !is_system(o, "Service", "coredns kube-dns") && import_service_selects(o, labels))
            return o;
    return NULL;
}

// A file of the user would make the Deployment again, without what k3s has added to it.
static bool needs_coredns_pods(import_objects_t *all) {
    const import_object_t *pods = import_objects_find(all, "Deployment", "kube-system", "coredns");
    const import_object_t *service = pods ? find_other_service(all, pods) : NULL;
    if (!service && !(pods && import_object_is_of_file(pods, "*") &&
                      !import_object_is_of_file(pods, "coredns")))
        return false;
    import_note(all, pods, IMPORT_CHANGES,
                "CoreDNS stays as an ordinary Deployment, for your %s %s. You upgrade it yourself, "
                "and add new nodes to its NodeHosts",
                service ? "Service" : "manifest",
                service ? service->name : import_annotation(pods, IMPORT_OWNER_NAME));
    return true;
}

// Troupe's DNS server has no plugins. So a CoreDNS with additions stays, as an ordinary workload.
static bool keeps_coredns(import_objects_t *all, bool is_managed, const node_t *settings) {
    const import_object_t *own = import_objects_find(all, "ConfigMap", "kube-system", "coredns");
    const import_object_t *more =
        import_objects_find(all, "ConfigMap", "kube-system", "coredns-custom");
    const import_object_t *service = import_own_dns_service(all);
    if (service)
        import_note(all, service, IMPORT_CHANGES,
                    "pods go on asking it for names. Give a machine that you add later "
                    "`--cluster-dns %s`",
                    import_text_at(service->tree, "spec.clusterIP"));
    if (!own || service || is_managed || needs_coredns_pods(all)) return true;
    if (streq(import_text_at(settings, "podNetwork"), "none") ||
        streq(import_text_at(settings, "policies"), "off")) {
        import_note(
            all, own, IMPORT_CHANGES,
            "CoreDNS stays as an ordinary Deployment, because the policies of your network plugin "
            "may name its pods. You upgrade it yourself, and add new nodes to its NodeHosts");
        return true;
    }
    if (is_plain_corefile(all->arena, import_text_at(own->tree, "data.Corefile")) &&
        names_only_nodes(all, import_text_at(own->tree, "data.NodeHosts")) &&
        !(more && import_first_at(more->tree, "data"))) {
        if (*import_text_at(own->tree, "data.NodeHosts"))
            import_note(
                all, own, IMPORT_CHANGES,
                "pods no longer find nodes by their names, unless your DNS server has them");
        return false;
    }
    import_note(all, more ? more : own, IMPORT_CHANGES,
                "CoreDNS stays as an ordinary Deployment, for these additions. You upgrade it "
                "yourself, and add new nodes to its NodeHosts");
    return true;
}

// ---- single objects -----------------------------------------------------------------------------
// Such a program would make the object again, or fail without it. Before version 3, Argo CD sets
// only the usual label of an instance, which no object of k3s has.
static bool is_managed(const import_object_t *o) {
    return *import_annotation(o, "meta.helm.sh/release-name") ||
           *import_label(o, "kustomize.toolkit.fluxcd.io/name") ||
           *import_annotation(o, "argocd.argoproj.io/tracking-id") ||
           *import_label(o, "argocd.argoproj.io/instance") ||
           *import_label(o, "app.kubernetes.io/instance");
}

// An add-on stays whole if a part of it is managed. A ConfigMap can stay alone.
static void find_managed_add_ons(const import_objects_t *all, map_t *staying) {
    for (const import_object_t *o = all->at; o < all->at + all->len; o++) {
        const import_add_on_t *add_on = is_managed(o) ? import_add_on_of(o) : NULL;
        if (add_on && !import_object_is(o, "ConfigMap StorageClass"))
            map_put(staying, add_on->name, staying);
    }
}

// Returns what Troupe has in the object's place, or NULL. `staying` has names of add-ons.
static const char *find_built_in(const import_object_t *o, const map_t *staying) {
    const import_add_on_t *add_on = import_add_on_of(o);
    return add_on && add_on->verdict == IMPORT_BUILT_IN && !map_get(staying, add_on->name) &&
                   !is_managed(o) && !import_object_is(o, "StorageClass")
               ? add_on->text
               : NULL;
}

static bool is_of_k3s(const import_object_t *o) {
    return import_object_is_of_file(o, "ccm rolebindings") || streq(o->group, "k3s.cattle.io") ||
           (import_object_is(o, "CustomResourceDefinition") &&
            has_suffix(o->name, ".k3s.cattle.io")) ||
           has_suffix(import_annotation(o, IMPORT_OWNER_KIND), "Kind=HelmChart") ||
           is_system(o, "Secret", "k3s-serving") ||
           (is_system(o, "Secret", "*") && has_suffix(o->name, ".node-password.k3s")) ||
           is_system(o, "ConfigMap", "cluster-dns k3s-etcd-snapshots");
}

// Endpoints without a Service stay: programs such as Patroni keep their state in them.
static bool follows_service(const import_objects_t *all, const import_object_t *endpoints) {
    for (const import_object_t *o = all->at; o < all->at + all->len; o++)
        if (streq(o->name, endpoints->name) && streq(o->ns, endpoints->ns) &&
            import_object_is(o, "Service"))
            return o->is_left_out || import_first_at(o->tree, "spec.selector");
    return false;
}

static bool is_ca_map(const import_object_t *o) {
    return import_object_is(o, "ConfigMap") && streq(o->name, "kube-root-ca.crt");
}

// A quota or a policy could refuse the ConfigMap of the CA as a new one, and no pod would start.
static bool is_made_again(const import_objects_t *all, const import_object_t *o, bool is_k3s) {
    if (import_object_is(o, "Endpoints")) return follows_service(all, o);
    if (import_object_is(o, "EndpointSlice"))
        return has_suffix(import_label(o, "endpointslice.kubernetes.io/managed-by"),
                          "-controller.k8s.io") ||
               (streq(o->ns, "default") && streq(o->name, "kubernetes"));
    if (import_object_is(o, "Pod"))
        return *import_annotation(o, "kubernetes.io/config.mirror") ||
               *import_text_at(o->tree, "metadata.deletionTimestamp");
    if (import_object_is(o, "Lease"))
        return streq(o->ns, "kube-node-lease") ||
               is_system(o, "Lease",
                         "apiserver-* k3s* kube-controller-manager kube-scheduler troupe-*");
    return import_object_is(o, "CSINode IPAddress ResourceSlice CertificateSigningRequest "
                               "Machine.cluster.troupe.io") ||
           (import_object_is(o, "APIService") && !*import_text_at(o->tree, "spec.service.name")) ||
           (import_object_is(o, "ServiceCIDR") && streq(o->name, "kubernetes")) ||
           (import_object_is(o, "Service") && streq(o->ns, "default") &&
            streq(o->name, "kubernetes")) ||
           (!is_k3s && (is_ca_map(o) || is_system(o, "ConfigMap", "manifests-*"))) ||
           streq(import_annotation(o, "apf.kubernetes.io/autoupdate-spec"), "true") ||
           streq(import_text_at(o->tree, "type"), "bootstrap.kubernetes.io/token") ||
           is_system(o, "ConfigMap",
                     "extension-apiserver-authentication kube-apiserver-legacy-* troupe-*");
}

// On other machines, controllers make their pods anew.
static bool is_of_old_machines(const import_object_t *o) {
    const char *owner =
        import_text_at(import_first_at(o->tree, "metadata.ownerReferences"), "kind");
    return import_object_is(o, "Node VolumeAttachment") ||
           (import_object_is(o, "Pod") &&
            import_name_is(owner, "ReplicaSet StatefulSet DaemonSet ReplicationController"));
}

// ---- all objects --------------------------------------------------------------------------------
static bool has_only_owners_in(const import_object_t *o, const map_t *uids) {
    const node_t *owner = import_first_at(o->tree, "metadata.ownerReferences");
    for (const node_t *n = owner; n; n = n->next)
        if (!map_get(uids, import_text_at(n, "uid"))) return false;
    return owner;
}

// The garbage collector would delete these. Claims and volumes stay, and lose their owners.
static void omit_dependents(import_objects_t *all) {
    CLEANUP(map_done) map_t gone = {0};
    for (bool has_more = true; has_more;) {
        has_more = false;
        for (import_object_t *o = all->at; o < all->at + all->len; o++) {
            if (!o->is_left_out && has_only_owners_in(o, &gone)) {
                o->is_left_out = !import_object_is(o, "PersistentVolume*");
                import_put(all->arena, o->tree, "metadata", "ownerReferences", NULL);
            }
            if (o->is_left_out && *o->uid) has_more |= !map_put(&gone, o->uid, o);
        }
    }
}

void import_omit(import_objects_t *all, bool is_k3s, const node_t *settings) {
    CLEANUP(map_done) map_t staying = {0};
    find_managed_add_ons(all, &staying);
    if (keeps_coredns(all, map_get(&staying, "CoreDNS"), settings))
        map_put(&staying, "CoreDNS", &staying);
    if (streq(import_text_at(settings, "services"), "off"))
        map_put(&staying, "kube-proxy", &staying);
    for (import_object_t *o = all->at; o < all->at + all->len; o++) {
        const char *built_in = find_built_in(o, &staying);
        if (built_in && import_object_is(o, "Deployment DaemonSet"))
            import_note(all, o, IMPORT_BUILT_IN, "%s", built_in);
        const char *address = import_text_at(o->tree, "spec.clusterIP");
        if (built_in && is_system(o, "Service", "kube-dns") && *address &&
            !has_suffix(address, ".10"))
            import_note(all, o, IMPORT_LOST,
                        "DNS moves from %s to the tenth address of the range. Change what names "
                        "the old one, such as a dnsConfig",
                        address);
        o->is_left_out = built_in || is_of_k3s(o) || (!all->own_node && is_of_old_machines(o));
        o->is_quiet |= is_ca_map(o) || *import_label(o, "kubernetes.io/bootstrapping") ||
                       import_object_is_of_file(o, "runtimes") || has_prefix(o->name, "system-") ||
                       (import_object_is(o, "ServiceAccount") &&
                        (streq(o->name, "default") || has_suffix(o->name, "-controller")));
    }
    // The Services come first, because Endpoints follow them.
    for (int pass = 0; pass < 2; pass++)
        for (import_object_t *o = all->at; o < all->at + all->len; o++)
            if (import_object_is(o, "Service") == !pass)
                o->is_left_out |= is_made_again(all, o, is_k3s);
    omit_dependents(all);
}
