// controllers - the table of controllers, and what several of them need.
#include "actors/controllers/rows.h"
#include "runtime/api/message/repeated.h"

const controller_def_t *const controller_rows[] = {
    &nodeipam_controller,   // node ranges
    &nodelife_controller,   // silent nodes, taints, evictions
    &namespace_controller,  // default accounts, emptying
    &deployment_controller, // rollouts
    &replicaset_controller, // numbers of pods
    &replicationcontroller_controller,
    &statefulset_controller,   // pods with names of their own
    &daemonset_controller,     // a pod on each node
    &endpoints_controller,     // who serves a service
    &mirror_controller,        // slices for endpoints that were written by hand
    &balancer_controller,      // addresses of load balancers
    &job_controller,           // pods that run to their end
    &job_strays_controller,    // pods that no job counts any more
    &cronjob_controller,       // jobs by a schedule
    &gc_controller,            // what owners left behind
    &podgc_controller,         // pods nobody else removes
    &rootca_controller,        // the CA's certificate in each namespace
    &accounttokens_controller, // Secrets with a token
    &tokencleaner_controller,  // tokens of machines that join
    &certificates_controller,  // requests for certificates
    &aggregation_controller,   // cluster roles that are sums of others
    &apiservices_controller,   // which other API servers can be reached
    &flowschemas_controller,   // which priority levels exist
    &policy_types_controller,  // types in admission policies
    &gateways_controller,      // endpoints of Service kubernetes
    &ingress_controller,       // the class, status and warnings of Ingresses
    &gateway_api_controller,   // the class, addresses and statuses of the Gateway API
    &helm_controller,          // Jobs for HelmCharts
    &servicecidrs_controller,  // further ranges of services
    &volumes_controller,       // claims and their volumes
    &copies_controller,        // second copies and failovers of replicated volumes
    &ephemeral_controller,     // claims of single pods
    &podclaims_controller,     // ResourceClaims from templates
    &deviceclaims_controller,  // frees the devices of pods that are done
    &devicetaints_controller,  // evicts pods from tainted devices
    &attachments_controller,   // volumes of CSI drivers on nodes
    &attribute_classes_controller,
    &resourcequota_controller, // what namespaces use
    &disruption_controller,    // how many pods may be evicted
    &autoscaler_controller,    // numbers of pods by their load
    &operations_controller,    // backups and moves of volumes
    &backup_policy_controller, // when backups are made
    &machines_controller,      // members of the store
    &members_controller,       // events: the store's leader, missing members
    &pauses_controller,        // longer timeouts for machines that pause
    NULL,
};

const controller_def_t *const controller_api_rows[] = {&apiservices_controller,
                                                       &flowschemas_controller,
                                                       &gateways_controller, NULL};

const char *controller_account(const controller_def_t *def, const kind_t *k) {
    static const struct {
        const controller_def_t *def;
        const char *account;
    } rows[] = {
        {&nodeipam_controller, "node-controller"},
        {&nodelife_controller, "node-controller"},
        {&namespace_controller, "namespace-controller"},
        {&deployment_controller, "deployment-controller"},
        {&replicaset_controller, "replicaset-controller"},
        {&replicationcontroller_controller, "replication-controller"},
        {&statefulset_controller, "statefulset-controller"},
        {&daemonset_controller, "daemon-set-controller"},
        {&endpoints_controller, "endpointslice-controller"},
        {&mirror_controller, "endpointslicemirroring-controller"},
        {&job_controller, "job-controller"},
        {&job_strays_controller, "job-controller"},
        {&cronjob_controller, "cronjob-controller"},
        {&gc_controller, "generic-garbage-collector"},
        {&podgc_controller, "pod-garbage-collector"},
        {&rootca_controller, "root-ca-cert-publisher"},
        {&tokencleaner_controller, "token-cleaner"},
        {&certificates_controller, "certificate-controller"},
        {&aggregation_controller, "clusterrole-aggregation-controller"},
        {&policy_types_controller, "validatingadmissionpolicy-status-controller"},
        {&servicecidrs_controller, "service-cidrs-controller"},
        {&volumes_controller, "persistent-volume-binder"},
        {&ephemeral_controller, "ephemeral-volume-controller"},
        {&podclaims_controller, "resource-claim-controller"},
        {&deviceclaims_controller, "resource-claim-controller"},
        {&devicetaints_controller, "device-taint-eviction-controller"},
        {&attachments_controller, "attachdetach-controller"},
        {&attribute_classes_controller, "volumeattributesclass-protection-controller"},
        {&resourcequota_controller, "resourcequota-controller"},
        {&disruption_controller, "disruption-controller"},
        {&autoscaler_controller, "horizontal-pod-autoscaler"},
    };
    if (def == &endpoints_controller && k == &endpoints_kind) return "endpoint-controller";
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        if (rows[i].def == def) return rows[i].account;
    return "";
}

bool object_owners_equal(const Meta__ObjectMeta *a, const Meta__ObjectMeta *b) {
    return REPEATED_EQUAL(a, b, ownerreferences);
}

bool object_labels_equal(const Meta__ObjectMeta *a, const Meta__ObjectMeta *b) {
    if (a->n_labels != b->n_labels) return false;
    for (size_t i = 0; i < a->n_labels; i++) {
        const Meta__ObjectMeta__LabelsEntry *x = a->labels[i], *y = b->labels[i];
        if (!streq(or_empty(x->key), or_empty(y->key)) ||
            !streq(or_empty(x->value), or_empty(y->value)))
            return false;
    }
    return true;
}

bool owner_is(const Meta__OwnerReference *ref, const char *group, const char *kind) {
    if (!ref || !streq(or_empty(ref->kind), kind)) return false;
    const char *version = or_empty(ref->apiversion), *slash = strchr(version, '/');
    size_t len = slash ? (size_t)(slash - version) : 0;
    return strlen(group) == len && strncmp(version, group, len) == 0;
}

bool pod_is_ready(const Core__Pod *pod) {
    const Core__PodCondition *ready = pod_condition(pod, "Ready");
    return ready && streq(or_empty(ready->status), "True");
}

int64_t pod_ready_since_ms(const Core__Pod *pod) {
    return pod_is_ready(pod) ? time_wall_ms(pod_condition(pod, "Ready")->lasttransitiontime) : 0;
}
