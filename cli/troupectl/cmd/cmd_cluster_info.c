// cluster-info: where the cluster answers, and the services that belong to it.
#include "cli/troupectl/ctl.h"
#include "k8s/core_v1.pb-c.h"

#define CLUSTER_SERVICES "kubernetes.io/cluster-service=true"

// ---- dump ---------------------------------------------------------------------------------------
static int dump_logs(ctl_t *ctl, const char *ns, const Core__Pod *pod) {
    int worst = 0;
    const char *name = pod->metadata->name;
    ctl->o.namespace_ = ns;
    for (size_t i = 0; pod->spec && i < pod->spec->n_containers; i++) {
        ctl->o.container = pod->spec->containers[i]->name;
        ctl->words.len = 0;
        vec_push(&ctl->words, name);
        printf("==== START logs for container %s of pod %s/%s ====\n", ctl->o.container, ns, name);
        int code = cmd_logs(ctl);
        if (code) worst = code;
        printf("==== END logs for container %s of pod %s/%s ====\n", ctl->o.container, ns, name);
    }
    return worst;
}

static int dump_kind(ctl_t *ctl, const kind_t *k, const char *ns, objects_t *ret_found) {
    failure_t failure;
    if (ctl_list(ctl, k, ns, NULL, NULL, ret_found, &failure)) return refuse_failure(&failure);
    return print_objects(ctl, k, ret_found->at, ret_found->len, true);
}

static int dump_namespace(ctl_t *ctl, const char *ns) {
    const kind_t *const kinds[] = {&event_kind,       &replicationcontroller_kind,
                                   &service_kind,     &daemonset_kind,
                                   &deployment_kind,  &replicaset_kind,
                                   &statefulset_kind, &pod_kind};
    objects_t found = {0}; // the last ones are the pods
    int worst = 0;
    for (size_t i = 0; i < LENGTH_OF(kinds); i++) {
        int code = dump_kind(ctl, kinds[i], ns, &found);
        if (code) return code;
    }
    for (size_t i = 0; i < found.len; i++) {
        int code = dump_logs(ctl, ns, (const Core__Pod *)found.at[i]);
        if (code) worst = code;
    }
    return worst;
}

// The nodes; of the namespace (or of all) and of kube-system the usual objects, and what containers
// printed. What cannot be read is reported, the rest is printed all the same.
static int dump(ctl_t *ctl) {
    objects_t namespaces;
    failure_t failure;
    const char *own = ctl_namespace(ctl);
    bool all = ctl->o.all_namespaces;
    ctl->o.output = "json";
    int worst = dump_kind(ctl, &node_kind, "", &namespaces);
    if (ctl_list(ctl, &namespace_kind, "", NULL, NULL, &namespaces, &failure))
        return refuse_failure(&failure);
    for (size_t i = 0; i < namespaces.len; i++) {
        const char *ns = object_meta_read(namespaces.at[i])->name;
        if (!all && !streq(ns, own) && !streq(ns, "kube-system")) continue;
        int code = dump_namespace(ctl, ns);
        if (code) worst = code;
    }
    return worst;
}

int cmd_cluster_info(ctl_t *ctl) {
    if (ctl->words.len == 1 && streq(ctl->words.at[0], "dump")) return dump(ctl);
    if (ctl->words.len) return refuse("cluster-info %s is not known", ctl->words.at[0]);
    Api__VersionRequest request = {PROTOBUF_C_MESSAGE_INIT(&api__version_request__descriptor)};
    void *answer;
    failure_t failure;
    objects_t services;
    const kind_t *k = kind_find("", "v1", "Service");
    if (ctl_ask(ctl, &request.base, &api__version_reply__descriptor, &answer, &failure) ||
        ctl_list(ctl, k, "kube-system", CLUSTER_SERVICES, NULL, &services, &failure))
        return refuse_failure(&failure);
    const Api__VersionReply *reply = answer;
    printf("Troupe control plane is running: process %s, version %s\n", reply->process,
           reply->version);
    for (size_t i = 0; i < services.len; i++)
        printf("%s is running: service kube-system/%s\n", object_meta_read(services.at[i])->name,
               object_meta_read(services.at[i])->name);
    return 0;
}
