// plugins - the admission plugins that look at other objects, each in the file of its name; the
// table of all is in admission.c.
#pragma once
#include "actors/apiserver/decision/decide.h"

// RBAC. It is a `mutate`: Kubernetes checks this before the object's other faults.
bool escalation_check(deciding_t *d);
bool limits_mutate(deciding_t *d); // LimitRanger
bool limits_validate(deciding_t *d);
bool node_restriction_mutate(deciding_t *d); // NodeRestriction
bool node_restriction_validate(deciding_t *d);
bool node_restriction_check_token(deciding_t *d, const Authentication__TokenRequest *request);
bool dns_restriction_check(deciding_t *d); // DNSRestriction
bool priority_mutate(deciding_t *d);       // Priority
bool priority_validate(deciding_t *d);
bool quota_validate(deciding_t *d);      // ResourceQuota
bool runtimeclass_mutate(deciding_t *d); // RuntimeClass
bool runtimeclass_validate(deciding_t *d);
bool podsecurity_validate(deciding_t *d);  // PodSecurity
bool devices_validate(deciding_t *d);      // DeviceAdminAccess
bool claim_status_validate(deciding_t *d); // DeviceStatusRights
bool certificates_validate(deciding_t *d); // CertificateApproval, -Signing, -SubjectRestriction
bool policies_validate(deciding_t *d);     // ValidatingAdmissionPolicy
bool webhooks_mutate(deciding_t *d);       // MutatingAdmissionWebhook
bool policies_and_webhooks_mutate(deciding_t *d); // MutatingAdmissionPolicy, around the last one
bool webhooks_validate(deciding_t *d);            // ValidatingAdmissionWebhook

// The object after each mutating webhook.
typedef struct {
    const ProtobufCMessage **at;
    size_t len;
} webhook_results_t;
// The two rounds of webhooks_mutate. The second calls a webhook with the reinvocation policy
// IfNeeded if the object differs from that webhook's result.
bool webhooks_mutate_first(deciding_t *d, webhook_results_t *ret_results);
bool webhooks_mutate_again(deciding_t *d, const webhook_results_t *results);

bool pod_node_copy_topology(deciding_t *d);   // PodTopologyLabels
bool pod_node_check_features(deciding_t *d);  // NodeDeclaredFeatureValidator
bool pod_node_check_room(deciding_t *d);      // PodResizeValidator
bool owner_rights_validate(deciding_t *d);    // OwnerReferencesPermissionEnforcement
bool external_ips_validate(deciding_t *d);    // ExternalIPs
bool ingress_address_validate(deciding_t *d); // IngressAddress
bool event_share_validate(deciding_t *d);     // EventShare
bool backup_commands_check(deciding_t *d);    // BackupCommands
bool last_master_validate(deciding_t *d);
bool joined_folders_validate(deciding_t *d); // JoinedFolders
bool verdicts_mutate(deciding_t *d);         // ReplicatedVolumes
bool verdicts_validate(deciding_t *d);
bool helm_writes_mutate(deciding_t *d); // HelmCharts
bool helm_writes_validate(deciding_t *d);
bool cluster_settings_mutate(deciding_t *d); // ClusterSettings
bool cluster_settings_validate(deciding_t *d);

// Refuses: `pods "x" is forbidden: …`. False, so that a stage can end with it.
bool plugin_forbid(deciding_t *d, const char *why);
bool plugin_has_all_rights(const deciding_t *d); // as the role cluster-admin gives them
// The spec of a pod that is created; NULL: the request is another one.
Core__PodSpec *plugin_new_pod(const deciding_t *d);
bool plugin_is_resize(const deciding_t *d);        // of a running pod's containers
const char *change_operation(const deciding_t *d); // "CREATE", "UPDATE", "DELETE", "CONNECT"
