// Made by runtime/api/gen/gen.py; see fields.h for what the columns mean.
#include "k8s/meta_v1.pb-c.h"
#include "k8s/runtime.pb-c.h"
#include "k8s/resource.pb-c.h"
#include "k8s/intstr.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "k8s/apps_v1.pb-c.h"
#include "k8s/batch_v1.pb-c.h"
#include "k8s/discovery_v1.pb-c.h"
#include "k8s/coordination_v1.pb-c.h"
#include "k8s/events_v1.pb-c.h"
#include "k8s/rbac_v1.pb-c.h"
#include "k8s/networking_v1.pb-c.h"
#include "k8s/policy_v1.pb-c.h"
#include "k8s/autoscaling_v1.pb-c.h"
#include "k8s/autoscaling_v2.pb-c.h"
#include "k8s/storage_v1.pb-c.h"
#include "k8s/scheduling_v1.pb-c.h"
#include "k8s/node_v1.pb-c.h"
#include "k8s/authentication_v1.pb-c.h"
#include "k8s/authorization_v1.pb-c.h"
#include "k8s/certificates_v1.pb-c.h"
#include "k8s/admissionregistration_v1.pb-c.h"
#include "k8s/extensions_v1beta1.pb-c.h"
#include "k8s/apps_v1beta1.pb-c.h"
#include "k8s/apps_v1beta2.pb-c.h"
#include "k8s/policy_v1beta1.pb-c.h"
#include "k8s/batch_v1beta1.pb-c.h"
#include "k8s/apiextensions_v1.pb-c.h"
#include "k8s/flowcontrol_v1.pb-c.h"
#include "k8s/resource_v1.pb-c.h"
#include "k8s/storage_v1beta1.pb-c.h"
#include "troupe/actors.pb-c.h"
#include "troupe/experiments.pb-c.h"
#include "troupe/machines.pb-c.h"
#include "k8s/metrics_v1beta1.pb-c.h"
#include "k8s/apiregistration_v1.pb-c.h"

// clang-format off
// Merge keys of lists.
static const char *const KEYS_containerPort_protocol[] = {"containerPort", "protocol", NULL};
static const char *const KEYS_devicePath[] = {"devicePath", NULL};
static const char *const KEYS_driver_device_pool[] = {"driver", "device", "pool", NULL};
static const char *const KEYS_ip[] = {"ip", NULL};
static const char *const KEYS_mountPath[] = {"mountPath", NULL};
static const char *const KEYS_name[] = {"name", NULL};
static const char *const KEYS_port_protocol[] = {"port", "protocol", NULL};
static const char *const KEYS_resourceID[] = {"resourceID", NULL};
static const char *const KEYS_rule[] = {"rule", NULL};
static const char *const KEYS_topologyKey_whenUnsatisfiable[] = {"topologyKey", "whenUnsatisfiable", NULL};
static const char *const KEYS_type[] = {"type", NULL};
static const char *const KEYS_uid[] = {"uid", NULL};

static const api_field_t API_FIELDS[] = {
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 2, NULL),
    F("status", 2, 0, 0, API_EMITTED, 3, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST, 0, NULL),
    F("role", 0, 0, 0, 0, -1, NULL),
    F("process", 1, 0, 0, 0, -1, NULL),
    F("dispatcher", 2, 0, 0, 0, -1, NULL),
    F("host", 0, 0, 0, 0, -1, NULL),
    F("process", 1, 0, 0, 0, -1, NULL),
    F("state", 2, 0, 0, 0, -1, NULL),
    F("incarnation", 3, 0, 0, 0, -1, NULL),
    F("restarts", 4, 0, 0, 0, -1, NULL),
    F("reason", 5, 0, 0, 0, -1, NULL),
    F("messages", 6, 0, 0, 0, -1, NULL),
    F("mailbox", 7, 0, 0, 0, -1, NULL),
    F("startTime", 8, 0, 0, 0, 733, NULL),
    F("lastRestartTime", 9, 0, 0, 0, 733, NULL),
    F("mailboxMax", 10, 0, 0, 0, -1, NULL),
    F("handlingMicros", 11, 0, 0, 0, -1, NULL),
    F("epoch", 12, 0, 0, 0, -1, NULL),
    F("messagesPerMinute", 13, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 11, NULL),
    F("status", 2, 0, 0, API_EMITTED, 12, NULL),
    F("type", 0, 0, 0, 0, -1, NULL),
    F("namespace", 1, 0, 0, 0, -1, NULL),
    F("name", 2, 0, 0, 0, -1, NULL),
    F("address", 3, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("action", 1, 0, 0, 0, -1, NULL),
    F("strikes", 2, 0, 0, 0, -1, NULL),
    F("detectedMedianMillis", 3, 0, 0, 0, -1, NULL),
    F("detectedWorstMillis", 4, 0, 0, 0, -1, NULL),
    F("recoveredMedianMillis", 5, 0, 0, 0, -1, NULL),
    F("recoveredWorstMillis", 6, 0, 0, 0, -1, NULL),
    F("source", 0, 0, 0, 0, -1, NULL),
    F("message", 1, 0, 0, 0, -1, NULL),
    F("count", 2, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("action", 1, 0, 0, 0, -1, NULL),
    F("targets", 2, 0, 0, API_ATOMIC, -1, NULL),
    F("at", 3, 0, 0, 0, -1, NULL),
    F("every", 4, 0, 0, 0, -1, NULL),
    F("for", 5, 0, 0, 0, -1, NULL),
    F("probability", 6, 0, 0, 0, -1, NULL),
    F("delay", 7, 0, 0, 0, -1, NULL),
    F("jitter", 8, 0, 0, 0, -1, NULL),
    F("offset", 9, 0, 0, 0, -1, NULL),
    F("oneWay", 10, 0, 0, 0, -1, NULL),
    F("message", 11, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("holds", 1, 0, 0, 0, -1, NULL),
    F("checked", 2, 0, 0, 0, -1, NULL),
    F("message", 3, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST, 4, NULL),
    F("seed", 0, 0, 0, 0, -1, NULL),
    F("duration", 1, 0, 0, 0, -1, NULL),
    F("recoveryTimeout", 2, 0, 0, 0, -1, NULL),
    F("faults", 3, 0, 0, API_ATOMIC, 8, NULL),
    F("steadyState", 4, 0, 0, API_ATOMIC, 5, NULL),
    F("abortAfterErrors", 5, 0, 0, 0, -1, NULL),
    F("abortWhenBroken", 6, 0, 0, 0, -1, NULL),
    F("abortAfterUnsteady", 7, 0, 0, 0, -1, NULL),
    F("phase", 0, 0, 0, 0, -1, NULL),
    F("verdict", 1, 0, 0, 0, -1, NULL),
    F("message", 2, 0, 0, 0, -1, NULL),
    F("startTime", 3, 0, 0, 0, 733, NULL),
    F("completionTime", 4, 0, 0, 0, 733, NULL),
    F("invariants", 5, 0, 0, API_ATOMIC, 9, NULL),
    F("faults", 6, 0, 0, API_ATOMIC, 13, NULL),
    F("errors", 7, 0, 0, API_ATOMIC, 7, NULL),
    F("components", 8, 0, 0, API_ATOMIC, 6, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("action", 1, 0, 0, 0, -1, NULL),
    F("target", 2, 0, 0, 0, -1, NULL),
    F("atMillis", 3, 0, 0, 0, -1, NULL),
    F("detectedMillis", 4, 0, 0, 0, -1, NULL),
    F("recoveredMillis", 5, 0, 0, 0, -1, NULL),
    F("message", 6, 0, 0, 0, -1, NULL),
    F("number", 7, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 16, NULL),
    F("status", 2, 0, 0, API_EMITTED, 17, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST, 14, NULL),
    F("role", 0, 0, 0, 0, -1, NULL),
    F("publicKey", 1, 0, 0, 0, -1, NULL),
    F("address", 2, 0, 0, 0, -1, NULL),
    F("conditions", 0, 0, 0, API_ATOMIC, 700, NULL),
    F("key", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("valueExpression", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fieldRef", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("warning", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("expression", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("namespaceSelector", 0, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("objectSelector", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("resourceRules", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 25, NULL),
    F("excludeResourceRules", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, 25, NULL),
    F("matchPolicy", 4, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("clientConfig", 1, 0, 0, API_EMITTED | API_REQUIRED, 44, NULL),
    F("rules", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 29, NULL),
    F("failurePolicy", 3, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("matchPolicy", 8, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("namespaceSelector", 4, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("objectSelector", 10, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("sideEffects", 5, 0, 0, API_EMITTED | API_ENUM_TOLD | API_POINTER | API_REQUIRED, -1, NULL),
    F("timeoutSeconds", 6, 0, 0, API_POINTER, -1, NULL),
    F("admissionReviewVersions", 7, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("reinvocationPolicy", 9, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("matchConditions", 11, 0, 0, API_LIST_TOLD | API_MERGE, 20, KEYS_name),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("webhooks", 1, 0, 0, API_LIST_TOLD | API_MERGE, 22, KEYS_name),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 23, NULL),
    F("resourceNames", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("operations", 0, 2, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("apiGroups", 0, 2, 2, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("apiVersions", 1, 2, 2, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("resources", 2, 2, 2, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("scope", 3, 2, 2, API_POINTER, -1, NULL),
    F("apiVersion", 0, 0, 0, 0, -1, NULL),
    F("kind", 1, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("namespace", 1, 0, 0, 0, -1, NULL),
    F("selector", 2, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("parameterNotFoundAction", 3, 0, 0, API_POINTER, -1, NULL),
    F("apiGroups", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("apiVersions", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("resources", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("scope", 3, 0, 0, API_POINTER, -1, NULL),
    F("operations", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("apiGroups", 0, 2, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("apiVersions", 1, 2, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("resources", 2, 2, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("scope", 3, 2, 0, API_POINTER, -1, NULL),
    F("namespace", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("path", 2, 0, 0, API_POINTER, -1, NULL),
    F("port", 3, 0, 0, API_POINTER, -1, NULL),
    F("expressionWarnings", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 19, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 37, NULL),
    F("status", 2, 0, 0, API_EMITTED, 38, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 35, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 33, NULL),
    F("policyName", 0, 0, 0, 0, -1, NULL),
    F("paramRef", 1, 0, 0, API_ATOMIC | API_POINTER, 27, NULL),
    F("matchResources", 2, 0, 0, API_ATOMIC | API_POINTER, 21, NULL),
    F("validationActions", 3, 0, 0, API_LIST_TOLD, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 32, NULL),
    F("paramKind", 0, 0, 0, API_ATOMIC | API_POINTER, 26, NULL),
    F("matchConstraints", 1, 0, 0, API_ATOMIC | API_POINTER, 21, NULL),
    F("validations", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 42, NULL),
    F("failurePolicy", 3, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("auditAnnotations", 4, 0, 0, API_ATOMIC | API_LIST_TOLD, 18, NULL),
    F("matchConditions", 5, 0, 0, API_LIST_TOLD | API_MERGE, 20, KEYS_name),
    F("variables", 6, 0, 0, API_LIST_TOLD | API_MERGE, 43, KEYS_name),
    F("observedGeneration", 0, 0, 0, 0, -1, NULL),
    F("typeChecking", 1, 0, 0, API_POINTER, 31, NULL),
    F("conditions", 2, 0, 0, API_LIST_TOLD, 700, KEYS_type),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("clientConfig", 1, 0, 0, API_EMITTED | API_REQUIRED, 44, NULL),
    F("rules", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 29, NULL),
    F("failurePolicy", 3, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("matchPolicy", 8, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("namespaceSelector", 4, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("objectSelector", 9, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("sideEffects", 5, 0, 0, API_EMITTED | API_ENUM_TOLD | API_POINTER | API_REQUIRED, -1, NULL),
    F("timeoutSeconds", 6, 0, 0, API_POINTER, -1, NULL),
    F("admissionReviewVersions", 7, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("matchConditions", 10, 0, 0, API_LIST_TOLD | API_MERGE, 20, KEYS_name),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("webhooks", 1, 0, 0, API_LIST_TOLD | API_MERGE, 39, KEYS_name),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 40, NULL),
    F("expression", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("message", 1, 0, 0, 0, -1, NULL),
    F("reason", 2, 0, 0, API_POINTER, -1, NULL),
    F("messageExpression", 3, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("expression", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("url", 2, 0, 0, API_POINTER, -1, NULL),
    F("service", 0, 0, 0, API_POINTER, 30, NULL),
    F("caBundle", 1, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("data", 1, 0, 0, API_EMITTED, 739, NULL),
    F("revision", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 45, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 50, NULL),
    F("status", 2, 0, 0, API_EMITTED, 51, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 47, NULL),
    F("selector", 0, 0, 0, API_ATOMIC | API_EMITTED | API_POINTER | API_REQUIRED, 713, NULL),
    F("template", 1, 0, 0, API_EMITTED | API_REQUIRED, 390, NULL),
    F("updateStrategy", 2, 0, 0, API_EMITTED, 52, NULL),
    F("minReadySeconds", 3, 0, 0, 0, -1, NULL),
    F("revisionHistoryLimit", 4, 0, 0, API_POINTER, -1, NULL),
    F("currentNumberScheduled", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("numberMisscheduled", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("desiredNumberScheduled", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("numberReady", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("observedGeneration", 4, 0, 0, 0, -1, NULL),
    F("updatedNumberScheduled", 5, 0, 0, 0, -1, NULL),
    F("numberAvailable", 6, 0, 0, 0, -1, NULL),
    F("numberUnavailable", 7, 0, 0, 0, -1, NULL),
    F("collisionCount", 8, 0, 0, API_POINTER, -1, NULL),
    F("conditions", 9, 0, 0, API_LIST_TOLD | API_MERGE, 48, KEYS_type),
    F("type", 0, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("rollingUpdate", 1, 0, 0, API_POINTER, 64, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 56, NULL),
    F("status", 2, 0, 0, API_EMITTED, 57, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastUpdateTime", 4, 0, 0, API_EMITTED, 733, NULL),
    F("lastTransitionTime", 5, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 2, 0, 0, 0, -1, NULL),
    F("message", 3, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 53, NULL),
    F("replicas", 0, 0, 0, API_POINTER, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_EMITTED | API_POINTER | API_REQUIRED, 713, NULL),
    F("template", 2, 0, 0, API_EMITTED | API_REQUIRED, 390, NULL),
    F("strategy", 3, 0, 0, API_EMITTED | API_RETAIN_KEYS, 58, NULL),
    F("minReadySeconds", 4, 0, 0, 0, -1, NULL),
    F("revisionHistoryLimit", 5, 0, 0, API_POINTER, -1, NULL),
    F("paused", 6, 0, 0, 0, -1, NULL),
    F("progressDeadlineSeconds", 7, 0, 0, API_POINTER, -1, NULL),
    F("observedGeneration", 0, 0, 0, 0, -1, NULL),
    F("replicas", 1, 0, 0, 0, -1, NULL),
    F("updatedReplicas", 2, 0, 0, 0, -1, NULL),
    F("readyReplicas", 6, 0, 0, 0, -1, NULL),
    F("availableReplicas", 3, 0, 0, 0, -1, NULL),
    F("unavailableReplicas", 4, 0, 0, 0, -1, NULL),
    F("terminatingReplicas", 8, 0, 0, API_POINTER, -1, NULL),
    F("conditions", 5, 0, 0, API_LIST_TOLD | API_MERGE, 54, KEYS_type),
    F("collisionCount", 7, 0, 0, API_POINTER, -1, NULL),
    F("type", 0, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("rollingUpdate", 1, 0, 0, API_POINTER, 65, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 62, NULL),
    F("status", 2, 0, 0, API_EMITTED, 63, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 59, NULL),
    F("replicas", 0, 0, 0, API_POINTER, -1, NULL),
    F("minReadySeconds", 3, 0, 0, 0, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_EMITTED | API_POINTER | API_REQUIRED, 713, NULL),
    F("template", 2, 0, 0, API_EMITTED, 390, NULL),
    F("replicas", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fullyLabeledReplicas", 1, 0, 0, 0, -1, NULL),
    F("readyReplicas", 3, 0, 0, 0, -1, NULL),
    F("availableReplicas", 4, 0, 0, 0, -1, NULL),
    F("terminatingReplicas", 6, 0, 0, API_POINTER, -1, NULL),
    F("observedGeneration", 2, 0, 0, 0, -1, NULL),
    F("conditions", 5, 0, 0, API_LIST_TOLD | API_MERGE, 60, KEYS_type),
    F("maxUnavailable", 0, 0, 0, API_POINTER, 742, NULL),
    F("maxSurge", 1, 0, 0, API_POINTER, 742, NULL),
    F("maxUnavailable", 0, 0, 0, API_POINTER, 742, NULL),
    F("maxSurge", 1, 0, 0, API_POINTER, 742, NULL),
    F("partition", 0, 0, 0, API_POINTER, -1, NULL),
    F("maxUnavailable", 1, 0, 0, API_POINTER, 742, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 72, NULL),
    F("status", 2, 0, 0, API_EMITTED, 73, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 67, NULL),
    F("start", 0, 0, 0, API_EMITTED, -1, NULL),
    F("whenDeleted", 0, 0, 0, 0, -1, NULL),
    F("whenScaled", 1, 0, 0, 0, -1, NULL),
    F("replicas", 0, 0, 0, API_POINTER, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_EMITTED | API_POINTER | API_REQUIRED, 713, NULL),
    F("template", 2, 0, 0, API_EMITTED | API_REQUIRED, 390, NULL),
    F("volumeClaimTemplates", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, 352, NULL),
    F("serviceName", 4, 0, 0, API_EMITTED, -1, NULL),
    F("podManagementPolicy", 5, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("updateStrategy", 6, 0, 0, API_EMITTED, 74, NULL),
    F("revisionHistoryLimit", 7, 0, 0, API_POINTER, -1, NULL),
    F("minReadySeconds", 8, 0, 0, 0, -1, NULL),
    F("persistentVolumeClaimRetentionPolicy", 9, 0, 0, API_POINTER, 71, NULL),
    F("ordinals", 10, 0, 0, API_POINTER, 70, NULL),
    F("observedGeneration", 0, 0, 0, 0, -1, NULL),
    F("replicas", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readyReplicas", 2, 0, 0, 0, -1, NULL),
    F("currentReplicas", 3, 0, 0, 0, -1, NULL),
    F("updatedReplicas", 4, 0, 0, 0, -1, NULL),
    F("currentRevision", 5, 0, 0, 0, -1, NULL),
    F("updateRevision", 6, 0, 0, 0, -1, NULL),
    F("collisionCount", 7, 0, 0, API_POINTER, -1, NULL),
    F("conditions", 8, 0, 0, API_LIST_TOLD | API_MERGE, 68, KEYS_type),
    F("availableReplicas", 9, 0, 0, API_EMITTED, -1, NULL),
    F("type", 0, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("rollingUpdate", 1, 0, 0, API_POINTER, 66, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("data", 1, 0, 0, API_EMITTED, 739, NULL),
    F("revision", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 75, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 81, NULL),
    F("status", 2, 0, 0, API_EMITTED, 82, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastUpdateTime", 4, 0, 0, API_EMITTED, 733, NULL),
    F("lastTransitionTime", 5, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 2, 0, 0, 0, -1, NULL),
    F("message", 3, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 77, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("updatedAnnotations", 1, 0, 0, API_MAP, -1, NULL),
    F("rollbackTo", 2, 0, 0, API_EMITTED | API_REQUIRED, 84, NULL),
    F("replicas", 0, 0, 0, API_POINTER, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("template", 2, 0, 0, API_EMITTED | API_REQUIRED, 390, NULL),
    F("strategy", 3, 0, 0, API_EMITTED | API_RETAIN_KEYS, 83, NULL),
    F("minReadySeconds", 4, 0, 0, 0, -1, NULL),
    F("revisionHistoryLimit", 5, 0, 0, API_POINTER, -1, NULL),
    F("paused", 6, 0, 0, 0, -1, NULL),
    F("rollbackTo", 7, 0, 0, API_POINTER, 84, NULL),
    F("progressDeadlineSeconds", 8, 0, 0, API_POINTER, -1, NULL),
    F("observedGeneration", 0, 0, 0, 0, -1, NULL),
    F("replicas", 1, 0, 0, 0, -1, NULL),
    F("updatedReplicas", 2, 0, 0, 0, -1, NULL),
    F("readyReplicas", 6, 0, 0, 0, -1, NULL),
    F("availableReplicas", 3, 0, 0, 0, -1, NULL),
    F("unavailableReplicas", 4, 0, 0, 0, -1, NULL),
    F("terminatingReplicas", 8, 0, 0, API_POINTER, -1, NULL),
    F("conditions", 5, 0, 0, API_LIST_TOLD | API_MERGE, 78, KEYS_type),
    F("collisionCount", 7, 0, 0, API_POINTER, -1, NULL),
    F("type", 0, 0, 0, 0, -1, NULL),
    F("rollingUpdate", 1, 0, 0, API_POINTER, 85, NULL),
    F("revision", 0, 0, 0, 0, -1, NULL),
    F("maxUnavailable", 0, 0, 0, API_POINTER, 742, NULL),
    F("maxSurge", 1, 0, 0, API_POINTER, 742, NULL),
    F("partition", 0, 0, 0, API_POINTER, -1, NULL),
    F("maxUnavailable", 1, 0, 0, API_POINTER, 742, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 88, NULL),
    F("status", 2, 0, 0, API_EMITTED, 89, NULL),
    F("replicas", 0, 0, 0, 0, -1, NULL),
    F("replicas", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("selector", 1, 0, 0, API_MAP, -1, NULL),
    F("targetSelector", 2, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 95, NULL),
    F("status", 2, 0, 0, API_EMITTED, 96, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 90, NULL),
    F("start", 0, 0, 0, API_EMITTED, -1, NULL),
    F("whenDeleted", 0, 0, 0, 0, -1, NULL),
    F("whenScaled", 1, 0, 0, 0, -1, NULL),
    F("replicas", 0, 0, 0, API_POINTER, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("template", 2, 0, 0, API_EMITTED | API_REQUIRED, 390, NULL),
    F("volumeClaimTemplates", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, 352, NULL),
    F("serviceName", 4, 0, 0, API_EMITTED, -1, NULL),
    F("podManagementPolicy", 5, 0, 0, 0, -1, NULL),
    F("updateStrategy", 6, 0, 0, API_EMITTED, 97, NULL),
    F("revisionHistoryLimit", 7, 0, 0, API_POINTER, -1, NULL),
    F("minReadySeconds", 8, 0, 0, 0, -1, NULL),
    F("persistentVolumeClaimRetentionPolicy", 9, 0, 0, API_POINTER, 94, NULL),
    F("ordinals", 10, 0, 0, API_POINTER, 93, NULL),
    F("observedGeneration", 0, 0, 0, API_POINTER, -1, NULL),
    F("replicas", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readyReplicas", 2, 0, 0, 0, -1, NULL),
    F("currentReplicas", 3, 0, 0, 0, -1, NULL),
    F("updatedReplicas", 4, 0, 0, 0, -1, NULL),
    F("currentRevision", 5, 0, 0, 0, -1, NULL),
    F("updateRevision", 6, 0, 0, 0, -1, NULL),
    F("collisionCount", 7, 0, 0, API_POINTER, -1, NULL),
    F("conditions", 8, 0, 0, API_LIST_TOLD | API_MERGE, 91, KEYS_type),
    F("availableReplicas", 9, 0, 0, API_EMITTED, -1, NULL),
    F("type", 0, 0, 0, 0, -1, NULL),
    F("rollingUpdate", 1, 0, 0, API_POINTER, 86, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("data", 1, 0, 0, API_EMITTED, 739, NULL),
    F("revision", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 98, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 103, NULL),
    F("status", 2, 0, 0, API_EMITTED, 104, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 100, NULL),
    F("selector", 0, 0, 0, API_ATOMIC | API_EMITTED | API_POINTER, 713, NULL),
    F("template", 1, 0, 0, API_EMITTED | API_REQUIRED, 390, NULL),
    F("updateStrategy", 2, 0, 0, API_EMITTED, 105, NULL),
    F("minReadySeconds", 3, 0, 0, 0, -1, NULL),
    F("revisionHistoryLimit", 4, 0, 0, API_POINTER, -1, NULL),
    F("currentNumberScheduled", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("numberMisscheduled", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("desiredNumberScheduled", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("numberReady", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("observedGeneration", 4, 0, 0, 0, -1, NULL),
    F("updatedNumberScheduled", 5, 0, 0, 0, -1, NULL),
    F("numberAvailable", 6, 0, 0, 0, -1, NULL),
    F("numberUnavailable", 7, 0, 0, 0, -1, NULL),
    F("collisionCount", 8, 0, 0, API_POINTER, -1, NULL),
    F("conditions", 9, 0, 0, API_LIST_TOLD | API_MERGE, 101, KEYS_type),
    F("type", 0, 0, 0, 0, -1, NULL),
    F("rollingUpdate", 1, 0, 0, API_POINTER, 117, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 109, NULL),
    F("status", 2, 0, 0, API_EMITTED, 110, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastUpdateTime", 4, 0, 0, API_EMITTED, 733, NULL),
    F("lastTransitionTime", 5, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 2, 0, 0, 0, -1, NULL),
    F("message", 3, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 106, NULL),
    F("replicas", 0, 0, 0, API_POINTER, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_EMITTED | API_POINTER, 713, NULL),
    F("template", 2, 0, 0, API_EMITTED | API_REQUIRED, 390, NULL),
    F("strategy", 3, 0, 0, API_EMITTED | API_RETAIN_KEYS, 111, NULL),
    F("minReadySeconds", 4, 0, 0, 0, -1, NULL),
    F("revisionHistoryLimit", 5, 0, 0, API_POINTER, -1, NULL),
    F("paused", 6, 0, 0, 0, -1, NULL),
    F("progressDeadlineSeconds", 7, 0, 0, API_POINTER, -1, NULL),
    F("observedGeneration", 0, 0, 0, 0, -1, NULL),
    F("replicas", 1, 0, 0, 0, -1, NULL),
    F("updatedReplicas", 2, 0, 0, 0, -1, NULL),
    F("readyReplicas", 6, 0, 0, 0, -1, NULL),
    F("availableReplicas", 3, 0, 0, 0, -1, NULL),
    F("unavailableReplicas", 4, 0, 0, 0, -1, NULL),
    F("terminatingReplicas", 8, 0, 0, API_POINTER, -1, NULL),
    F("conditions", 5, 0, 0, API_LIST_TOLD | API_MERGE, 107, KEYS_type),
    F("collisionCount", 7, 0, 0, API_POINTER, -1, NULL),
    F("type", 0, 0, 0, 0, -1, NULL),
    F("rollingUpdate", 1, 0, 0, API_POINTER, 118, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 115, NULL),
    F("status", 2, 0, 0, API_EMITTED, 116, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 112, NULL),
    F("replicas", 0, 0, 0, API_POINTER, -1, NULL),
    F("minReadySeconds", 3, 0, 0, 0, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_EMITTED | API_POINTER, 713, NULL),
    F("template", 2, 0, 0, API_EMITTED, 390, NULL),
    F("replicas", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fullyLabeledReplicas", 1, 0, 0, 0, -1, NULL),
    F("readyReplicas", 3, 0, 0, 0, -1, NULL),
    F("availableReplicas", 4, 0, 0, 0, -1, NULL),
    F("terminatingReplicas", 6, 0, 0, API_POINTER, -1, NULL),
    F("observedGeneration", 2, 0, 0, 0, -1, NULL),
    F("conditions", 5, 0, 0, API_LIST_TOLD | API_MERGE, 113, KEYS_type),
    F("maxUnavailable", 0, 0, 0, API_POINTER, 742, NULL),
    F("maxSurge", 1, 0, 0, API_POINTER, 742, NULL),
    F("maxUnavailable", 0, 0, 0, API_POINTER, 742, NULL),
    F("maxSurge", 1, 0, 0, API_POINTER, 742, NULL),
    F("partition", 0, 0, 0, API_POINTER, -1, NULL),
    F("maxUnavailable", 1, 0, 0, API_POINTER, 742, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 121, NULL),
    F("status", 2, 0, 0, API_EMITTED, 122, NULL),
    F("replicas", 0, 0, 0, 0, -1, NULL),
    F("replicas", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_MAP | API_MAP_TOLD, -1, NULL),
    F("targetSelector", 2, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 128, NULL),
    F("status", 2, 0, 0, API_EMITTED, 129, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 123, NULL),
    F("start", 0, 0, 0, API_EMITTED, -1, NULL),
    F("whenDeleted", 0, 0, 0, 0, -1, NULL),
    F("whenScaled", 1, 0, 0, 0, -1, NULL),
    F("replicas", 0, 0, 0, API_POINTER, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_EMITTED | API_POINTER, 713, NULL),
    F("template", 2, 0, 0, API_EMITTED | API_REQUIRED, 390, NULL),
    F("volumeClaimTemplates", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, 352, NULL),
    F("serviceName", 4, 0, 0, API_EMITTED, -1, NULL),
    F("podManagementPolicy", 5, 0, 0, 0, -1, NULL),
    F("updateStrategy", 6, 0, 0, API_EMITTED, 130, NULL),
    F("revisionHistoryLimit", 7, 0, 0, API_POINTER, -1, NULL),
    F("minReadySeconds", 8, 0, 0, 0, -1, NULL),
    F("persistentVolumeClaimRetentionPolicy", 9, 0, 0, API_POINTER, 127, NULL),
    F("ordinals", 10, 0, 0, API_POINTER, 126, NULL),
    F("observedGeneration", 0, 0, 0, 0, -1, NULL),
    F("replicas", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readyReplicas", 2, 0, 0, 0, -1, NULL),
    F("currentReplicas", 3, 0, 0, 0, -1, NULL),
    F("updatedReplicas", 4, 0, 0, 0, -1, NULL),
    F("currentRevision", 5, 0, 0, 0, -1, NULL),
    F("updateRevision", 6, 0, 0, 0, -1, NULL),
    F("collisionCount", 7, 0, 0, API_POINTER, -1, NULL),
    F("conditions", 8, 0, 0, API_LIST_TOLD | API_MERGE, 124, KEYS_type),
    F("availableReplicas", 9, 0, 0, API_EMITTED, -1, NULL),
    F("type", 0, 0, 0, 0, -1, NULL),
    F("rollingUpdate", 1, 0, 0, API_POINTER, 119, NULL),
    F("kind", 0, 0, 0, 0, -1, NULL),
    F("apiVersion", 1, 0, 0, 0, -1, NULL),
    F("name", 2, 0, 0, 0, -1, NULL),
    F("uid", 3, 0, 0, 0, -1, NULL),
    F("items", 0, 0, 0, API_ATOMIC, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("status", 1, 0, 0, API_EMITTED, 134, NULL),
    F("userInfo", 0, 0, 0, API_EMITTED, 141, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 136, NULL),
    F("status", 2, 0, 0, API_EMITTED, 137, NULL),
    F("audiences", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("expirationSeconds", 2, 0, 0, API_EMITTED | API_POINTER, -1, NULL),
    F("boundObjectRef", 1, 0, 0, API_EMITTED | API_POINTER, 131, NULL),
    F("token", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("expirationTimestamp", 1, 0, 0, API_EMITTED | API_REQUIRED, 733, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 139, NULL),
    F("status", 2, 0, 0, API_EMITTED, 140, NULL),
    F("token", 0, 0, 0, 0, -1, NULL),
    F("audiences", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("authenticated", 0, 0, 0, 0, -1, NULL),
    F("user", 1, 0, 0, API_EMITTED, 141, NULL),
    F("audiences", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("error", 2, 0, 0, 0, -1, NULL),
    F("username", 0, 0, 0, 0, -1, NULL),
    F("uid", 1, 0, 0, 0, -1, NULL),
    F("groups", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("extra", 3, 0, 0, API_MAP, 132, NULL),
    F("items", 0, 0, 0, API_ATOMIC, -1, NULL),
    F("rawSelector", 0, 0, 0, 0, -1, NULL),
    F("requirements", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 704, NULL),
    F("rawSelector", 0, 0, 0, 0, -1, NULL),
    F("requirements", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 714, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 155, NULL),
    F("status", 2, 0, 0, API_EMITTED, 156, NULL),
    F("path", 0, 0, 0, 0, -1, NULL),
    F("verb", 1, 0, 0, 0, -1, NULL),
    F("verbs", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("nonResourceURLs", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("namespace", 0, 0, 0, 0, -1, NULL),
    F("verb", 1, 0, 0, 0, -1, NULL),
    F("group", 2, 0, 0, 0, -1, NULL),
    F("version", 3, 0, 0, 0, -1, NULL),
    F("resource", 4, 0, 0, 0, -1, NULL),
    F("subresource", 5, 0, 0, 0, -1, NULL),
    F("name", 6, 0, 0, 0, -1, NULL),
    F("fieldSelector", 7, 0, 0, API_POINTER, 143, NULL),
    F("labelSelector", 8, 0, 0, API_POINTER, 144, NULL),
    F("verbs", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("apiGroups", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("resources", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("resourceNames", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 151, NULL),
    F("status", 2, 0, 0, API_EMITTED, 156, NULL),
    F("resourceAttributes", 0, 0, 0, API_POINTER, 148, NULL),
    F("nonResourceAttributes", 1, 0, 0, API_POINTER, 146, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 153, NULL),
    F("status", 2, 0, 0, API_EMITTED, 157, NULL),
    F("namespace", 0, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 155, NULL),
    F("status", 2, 0, 0, API_EMITTED, 156, NULL),
    F("resourceAttributes", 0, 0, 0, API_POINTER, 148, NULL),
    F("nonResourceAttributes", 1, 0, 0, API_POINTER, 146, NULL),
    F("user", 2, 0, 0, 0, -1, NULL),
    F("groups", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("extra", 4, 0, 0, API_MAP, 142, NULL),
    F("uid", 5, 0, 0, 0, -1, NULL),
    F("allowed", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("denied", 3, 0, 0, 0, -1, NULL),
    F("reason", 1, 0, 0, 0, -1, NULL),
    F("evaluationError", 2, 0, 0, 0, -1, NULL),
    F("resourceRules", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 149, NULL),
    F("nonResourceRules", 1, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 147, NULL),
    F("incomplete", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("evaluationError", 3, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("targetAverageUtilization", 1, 0, 0, API_POINTER, -1, NULL),
    F("targetAverageValue", 2, 0, 0, API_POINTER, 692, NULL),
    F("container", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("currentAverageUtilization", 1, 0, 0, API_POINTER, -1, NULL),
    F("currentAverageValue", 2, 0, 0, API_EMITTED | API_REQUIRED, 692, NULL),
    F("container", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kind", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("apiVersion", 2, 0, 0, 0, -1, NULL),
    F("metricName", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metricSelector", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("targetValue", 2, 0, 0, API_POINTER, 692, NULL),
    F("targetAverageValue", 3, 0, 0, API_POINTER, 692, NULL),
    F("metricName", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metricSelector", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("currentValue", 2, 0, 0, API_EMITTED | API_REQUIRED, 692, NULL),
    F("currentAverageValue", 3, 0, 0, API_POINTER, 692, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 166, NULL),
    F("status", 2, 0, 0, API_EMITTED, 167, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 163, NULL),
    F("scaleTargetRef", 0, 0, 0, API_ATOMIC | API_EMITTED | API_REQUIRED, 160, NULL),
    F("minReplicas", 1, 0, 0, API_POINTER, -1, NULL),
    F("maxReplicas", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("targetCPUUtilizationPercentage", 3, 0, 0, API_POINTER, -1, NULL),
    F("observedGeneration", 0, 0, 0, API_POINTER, -1, NULL),
    F("lastScaleTime", 1, 0, 0, API_POINTER, 733, NULL),
    F("currentReplicas", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("desiredReplicas", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("currentCPUUtilizationPercentage", 4, 0, 0, API_POINTER, -1, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("object", 1, 0, 0, API_POINTER, 170, NULL),
    F("pods", 2, 0, 0, API_POINTER, 172, NULL),
    F("resource", 3, 0, 0, API_POINTER, 174, NULL),
    F("containerResource", 5, 0, 0, API_POINTER, 158, NULL),
    F("external", 4, 0, 0, API_POINTER, 161, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("object", 1, 0, 0, API_POINTER, 171, NULL),
    F("pods", 2, 0, 0, API_POINTER, 173, NULL),
    F("resource", 3, 0, 0, API_POINTER, 175, NULL),
    F("containerResource", 5, 0, 0, API_POINTER, 159, NULL),
    F("external", 4, 0, 0, API_POINTER, 162, NULL),
    F("target", 0, 0, 0, API_ATOMIC | API_EMITTED | API_REQUIRED, 160, NULL),
    F("metricName", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("targetValue", 2, 0, 0, API_EMITTED | API_REQUIRED, 692, NULL),
    F("selector", 3, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("averageValue", 4, 0, 0, API_POINTER, 692, NULL),
    F("target", 0, 0, 0, API_ATOMIC | API_EMITTED | API_REQUIRED, 160, NULL),
    F("metricName", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("currentValue", 2, 0, 0, API_EMITTED | API_REQUIRED, 692, NULL),
    F("selector", 3, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("averageValue", 4, 0, 0, API_POINTER, 692, NULL),
    F("metricName", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("targetAverageValue", 1, 0, 0, API_EMITTED | API_REQUIRED, 692, NULL),
    F("selector", 2, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("metricName", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("currentAverageValue", 1, 0, 0, API_EMITTED | API_REQUIRED, 692, NULL),
    F("selector", 2, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("targetAverageUtilization", 1, 0, 0, API_POINTER, -1, NULL),
    F("targetAverageValue", 2, 0, 0, API_POINTER, 692, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("currentAverageUtilization", 1, 0, 0, API_POINTER, -1, NULL),
    F("currentAverageValue", 2, 0, 0, API_EMITTED | API_REQUIRED, 692, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 177, NULL),
    F("status", 2, 0, 0, API_EMITTED, 178, NULL),
    F("replicas", 0, 0, 0, 0, -1, NULL),
    F("replicas", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("selector", 1, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("target", 1, 0, 0, API_EMITTED | API_REQUIRED, 195, NULL),
    F("container", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("current", 1, 0, 0, API_EMITTED | API_REQUIRED, 196, NULL),
    F("container", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kind", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("apiVersion", 2, 0, 0, 0, -1, NULL),
    F("metric", 0, 0, 0, API_EMITTED | API_REQUIRED, 192, NULL),
    F("target", 1, 0, 0, API_EMITTED | API_REQUIRED, 195, NULL),
    F("metric", 0, 0, 0, API_EMITTED | API_REQUIRED, 192, NULL),
    F("current", 1, 0, 0, API_EMITTED | API_REQUIRED, 196, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("value", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("periodSeconds", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("stabilizationWindowSeconds", 2, 0, 0, API_POINTER, -1, NULL),
    F("selectPolicy", 0, 0, 0, API_POINTER, -1, NULL),
    F("policies", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 184, NULL),
    F("tolerance", 3, 0, 0, API_POINTER, 692, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 190, NULL),
    F("status", 2, 0, 0, API_EMITTED, 191, NULL),
    F("scaleUp", 0, 0, 0, API_POINTER, 185, NULL),
    F("scaleDown", 1, 0, 0, API_POINTER, 185, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 186, NULL),
    F("scaleTargetRef", 0, 0, 0, API_EMITTED | API_REQUIRED, 181, NULL),
    F("minReplicas", 1, 0, 0, API_POINTER, -1, NULL),
    F("maxReplicas", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metrics", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, 193, NULL),
    F("behavior", 4, 0, 0, API_POINTER, 187, NULL),
    F("observedGeneration", 0, 0, 0, API_POINTER, -1, NULL),
    F("lastScaleTime", 1, 0, 0, API_POINTER, 733, NULL),
    F("currentReplicas", 2, 0, 0, 0, -1, NULL),
    F("desiredReplicas", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("currentMetrics", 4, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD, 194, NULL),
    F("conditions", 5, 0, 0, API_LIST_TOLD | API_MERGE, 188, KEYS_type),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("object", 1, 0, 0, API_POINTER, 197, NULL),
    F("pods", 2, 0, 0, API_POINTER, 199, NULL),
    F("resource", 3, 0, 0, API_POINTER, 201, NULL),
    F("containerResource", 5, 0, 0, API_POINTER, 179, NULL),
    F("external", 4, 0, 0, API_POINTER, 182, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("object", 1, 0, 0, API_POINTER, 198, NULL),
    F("pods", 2, 0, 0, API_POINTER, 200, NULL),
    F("resource", 3, 0, 0, API_POINTER, 202, NULL),
    F("containerResource", 5, 0, 0, API_POINTER, 180, NULL),
    F("external", 4, 0, 0, API_POINTER, 183, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("value", 1, 0, 0, API_POINTER, 692, NULL),
    F("averageValue", 2, 0, 0, API_POINTER, 692, NULL),
    F("averageUtilization", 3, 0, 0, API_POINTER, -1, NULL),
    F("value", 0, 0, 0, API_POINTER, 692, NULL),
    F("averageValue", 1, 0, 0, API_POINTER, 692, NULL),
    F("averageUtilization", 2, 0, 0, API_POINTER, -1, NULL),
    F("describedObject", 0, 0, 0, API_EMITTED | API_REQUIRED, 181, NULL),
    F("target", 1, 0, 0, API_EMITTED | API_REQUIRED, 195, NULL),
    F("metric", 2, 0, 0, API_EMITTED | API_REQUIRED, 192, NULL),
    F("metric", 0, 0, 0, API_EMITTED | API_REQUIRED, 192, NULL),
    F("current", 1, 0, 0, API_EMITTED | API_REQUIRED, 196, NULL),
    F("describedObject", 2, 0, 0, API_EMITTED | API_REQUIRED, 181, NULL),
    F("metric", 0, 0, 0, API_EMITTED | API_REQUIRED, 192, NULL),
    F("target", 1, 0, 0, API_EMITTED | API_REQUIRED, 195, NULL),
    F("metric", 0, 0, 0, API_EMITTED | API_REQUIRED, 192, NULL),
    F("current", 1, 0, 0, API_EMITTED | API_REQUIRED, 196, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("target", 1, 0, 0, API_EMITTED | API_REQUIRED, 195, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("current", 1, 0, 0, API_EMITTED | API_REQUIRED, 196, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 205, NULL),
    F("status", 2, 0, 0, API_EMITTED, 206, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 203, NULL),
    F("schedule", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("timeZone", 7, 0, 0, API_POINTER, -1, NULL),
    F("startingDeadlineSeconds", 1, 0, 0, API_POINTER, -1, NULL),
    F("concurrencyPolicy", 2, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("suspend", 3, 0, 0, API_POINTER, -1, NULL),
    F("jobTemplate", 4, 0, 0, API_EMITTED | API_REQUIRED, 212, NULL),
    F("successfulJobsHistoryLimit", 5, 0, 0, API_POINTER, -1, NULL),
    F("failedJobsHistoryLimit", 6, 0, 0, API_POINTER, -1, NULL),
    F("active", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 350, NULL),
    F("lastScheduleTime", 1, 0, 0, API_POINTER, 733, NULL),
    F("lastSuccessfulTime", 2, 0, 0, API_POINTER, 733, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 210, NULL),
    F("status", 2, 0, 0, API_EMITTED, 211, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastProbeTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("lastTransitionTime", 3, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 4, 0, 0, 0, -1, NULL),
    F("message", 5, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 207, NULL),
    F("parallelism", 0, 0, 0, API_POINTER, -1, NULL),
    F("completions", 1, 0, 0, API_POINTER, -1, NULL),
    F("activeDeadlineSeconds", 2, 0, 0, API_POINTER, -1, NULL),
    F("podFailurePolicy", 10, 0, 0, API_POINTER, 213, NULL),
    F("successPolicy", 15, 0, 0, API_POINTER, 217, NULL),
    F("backoffLimit", 6, 0, 0, API_POINTER, -1, NULL),
    F("backoffLimitPerIndex", 11, 0, 0, API_POINTER, -1, NULL),
    F("maxFailedIndexes", 12, 0, 0, API_POINTER, -1, NULL),
    F("selector", 3, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("manualSelector", 4, 0, 0, API_POINTER, -1, NULL),
    F("template", 5, 0, 0, API_EMITTED | API_REQUIRED, 390, NULL),
    F("ttlSecondsAfterFinished", 7, 0, 0, API_POINTER, -1, NULL),
    F("completionMode", 8, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("suspend", 9, 0, 0, API_POINTER, -1, NULL),
    F("podReplacementPolicy", 13, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("managedBy", 14, 0, 0, API_POINTER, -1, NULL),
    F("conditions", 0, 0, 0, API_ATOMIC | API_LIST_TOLD | API_MERGE, 208, KEYS_type),
    F("startTime", 1, 0, 0, API_POINTER, 733, NULL),
    F("completionTime", 2, 0, 0, API_POINTER, 733, NULL),
    F("active", 3, 0, 0, 0, -1, NULL),
    F("succeeded", 4, 0, 0, 0, -1, NULL),
    F("failed", 5, 0, 0, 0, -1, NULL),
    F("terminating", 10, 0, 0, API_POINTER, -1, NULL),
    F("completedIndexes", 6, 0, 0, 0, -1, NULL),
    F("failedIndexes", 9, 0, 0, API_POINTER, -1, NULL),
    F("uncountedTerminatedPods", 7, 0, 0, API_POINTER, 219, NULL),
    F("ready", 8, 0, 0, API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 210, NULL),
    F("rules", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 216, NULL),
    F("containerName", 0, 0, 0, API_POINTER, -1, NULL),
    F("operator", 1, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("values", 2, 0, 0, API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("action", 0, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("onExitCodes", 1, 0, 0, API_POINTER, 214, NULL),
    F("onPodConditions", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 215, NULL),
    F("rules", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 218, NULL),
    F("succeededIndexes", 0, 0, 0, API_POINTER, -1, NULL),
    F("succeededCount", 1, 0, 0, API_POINTER, -1, NULL),
    F("succeeded", 0, 0, 0, API_LIST_TOLD, -1, NULL),
    F("failed", 1, 0, 0, API_LIST_TOLD, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 222, NULL),
    F("status", 2, 0, 0, API_EMITTED, 223, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 220, NULL),
    F("schedule", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("timeZone", 7, 0, 0, API_POINTER, -1, NULL),
    F("startingDeadlineSeconds", 1, 0, 0, API_POINTER, -1, NULL),
    F("concurrencyPolicy", 2, 0, 0, 0, -1, NULL),
    F("suspend", 3, 0, 0, API_POINTER, -1, NULL),
    F("jobTemplate", 4, 0, 0, API_EMITTED | API_REQUIRED, 224, NULL),
    F("successfulJobsHistoryLimit", 5, 0, 0, API_POINTER, -1, NULL),
    F("failedJobsHistoryLimit", 6, 0, 0, API_POINTER, -1, NULL),
    F("active", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 350, NULL),
    F("lastScheduleTime", 1, 0, 0, API_POINTER, 733, NULL),
    F("lastSuccessfulTime", 2, 0, 0, API_POINTER, 733, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 210, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 228, NULL),
    F("status", 2, 0, 0, API_EMITTED, 229, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 5, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("reason", 1, 0, 0, 0, -1, NULL),
    F("message", 2, 0, 0, 0, -1, NULL),
    F("lastUpdateTime", 3, 0, 0, API_EMITTED, 733, NULL),
    F("lastTransitionTime", 4, 0, 0, API_EMITTED, 733, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 225, NULL),
    F("request", 0, 0, 0, API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("signerName", 6, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("expirationSeconds", 7, 0, 0, API_POINTER, -1, NULL),
    F("usages", 4, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("username", 1, 0, 0, 0, -1, NULL),
    F("uid", 2, 0, 0, 0, -1, NULL),
    F("groups", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("extra", 5, 0, 0, API_MAP, 230, NULL),
    F("conditions", 0, 0, 0, API_LIST_TOLD, 226, KEYS_type),
    F("certificate", 1, 0, 0, API_LIST_TOLD, -1, NULL),
    F("items", 0, 0, 0, API_ATOMIC, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 233, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 231, NULL),
    F("holderIdentity", 0, 0, 0, API_POINTER, -1, NULL),
    F("leaseDurationSeconds", 1, 0, 0, API_POINTER, -1, NULL),
    F("acquireTime", 2, 0, 0, API_POINTER, 719, NULL),
    F("renewTime", 3, 0, 0, API_POINTER, 719, NULL),
    F("leaseTransitions", 4, 0, 0, API_POINTER, -1, NULL),
    F("strategy", 5, 0, 0, API_POINTER, -1, NULL),
    F("preferredHolder", 6, 0, 0, API_POINTER, -1, NULL),
    F("volumeID", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 1, 0, 0, 0, -1, NULL),
    F("partition", 2, 0, 0, 0, -1, NULL),
    F("readOnly", 3, 0, 0, 0, -1, NULL),
    F("nodeAffinity", 0, 0, 0, API_POINTER, 332, NULL),
    F("podAffinity", 1, 0, 0, API_POINTER, 365, NULL),
    F("podAntiAffinity", 2, 0, 0, API_POINTER, 367, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("localhostProfile", 1, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("devicePath", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("preferAvoidPods", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 394, NULL),
    F("diskName", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("diskURI", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("cachingMode", 2, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("fsType", 3, 0, 0, API_POINTER, -1, NULL),
    F("readOnly", 4, 0, 0, API_POINTER, -1, NULL),
    F("kind", 5, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("secretName", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("shareName", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readOnly", 2, 0, 0, 0, -1, NULL),
    F("secretNamespace", 3, 0, 0, API_EMITTED | API_POINTER, -1, NULL),
    F("secretName", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("shareName", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readOnly", 2, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("target", 1, 0, 0, API_ATOMIC | API_EMITTED | API_REQUIRED, 350, NULL),
    F("driver", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("volumeHandle", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readOnly", 2, 0, 0, 0, -1, NULL),
    F("fsType", 3, 0, 0, 0, -1, NULL),
    F("volumeAttributes", 4, 0, 0, API_MAP, -1, NULL),
    F("controllerPublishSecretRef", 5, 0, 0, API_ATOMIC | API_POINTER, 428, NULL),
    F("nodeStageSecretRef", 6, 0, 0, API_ATOMIC | API_POINTER, 428, NULL),
    F("nodePublishSecretRef", 7, 0, 0, API_ATOMIC | API_POINTER, 428, NULL),
    F("controllerExpandSecretRef", 8, 0, 0, API_ATOMIC | API_POINTER, 428, NULL),
    F("nodeExpandSecretRef", 9, 0, 0, API_ATOMIC | API_POINTER, 428, NULL),
    F("driver", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readOnly", 1, 0, 0, API_POINTER, -1, NULL),
    F("fsType", 2, 0, 0, API_POINTER, -1, NULL),
    F("volumeAttributes", 3, 0, 0, API_MAP, -1, NULL),
    F("nodePublishSecretRef", 4, 0, 0, API_ATOMIC | API_POINTER, 321, NULL),
    F("add", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("drop", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("monitors", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("path", 1, 0, 0, 0, -1, NULL),
    F("user", 2, 0, 0, 0, -1, NULL),
    F("secretFile", 3, 0, 0, 0, -1, NULL),
    F("secretRef", 4, 0, 0, API_ATOMIC | API_POINTER, 428, NULL),
    F("readOnly", 5, 0, 0, 0, -1, NULL),
    F("monitors", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("path", 1, 0, 0, 0, -1, NULL),
    F("user", 2, 0, 0, 0, -1, NULL),
    F("secretFile", 3, 0, 0, 0, -1, NULL),
    F("secretRef", 4, 0, 0, API_ATOMIC | API_POINTER, 321, NULL),
    F("readOnly", 5, 0, 0, 0, -1, NULL),
    F("volumeID", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 1, 0, 0, 0, -1, NULL),
    F("readOnly", 2, 0, 0, 0, -1, NULL),
    F("secretRef", 3, 0, 0, API_ATOMIC | API_POINTER, 428, NULL),
    F("volumeID", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 1, 0, 0, 0, -1, NULL),
    F("readOnly", 2, 0, 0, 0, -1, NULL),
    F("secretRef", 3, 0, 0, API_ATOMIC | API_POINTER, 321, NULL),
    F("timeoutSeconds", 0, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 0, 0, API_POINTER, -1, NULL),
    F("signerName", 1, 0, 0, API_POINTER, -1, NULL),
    F("labelSelector", 2, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("optional", 4, 0, 0, API_POINTER, -1, NULL),
    F("path", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("message", 2, 0, 0, 0, -1, NULL),
    F("error", 3, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("conditions", 1, 0, 0, API_LIST_TOLD | API_MERGE, 252, KEYS_type),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 253, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("immutable", 3, 0, 0, API_POINTER, -1, NULL),
    F("data", 1, 0, 0, API_MAP, -1, NULL),
    F("binaryData", 2, 0, 0, API_MAP, -1, NULL),
    F("name", 0, 1, 0, 0, -1, NULL),
    F("optional", 1, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 1, 0, 0, -1, NULL),
    F("key", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("optional", 2, 0, 0, API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 255, NULL),
    F("namespace", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("uid", 2, 0, 0, 0, -1, NULL),
    F("resourceVersion", 3, 0, 0, 0, -1, NULL),
    F("kubeletConfigKey", 4, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 0, 1, 0, 0, -1, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 310, NULL),
    F("optional", 2, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 1, 0, 0, -1, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 310, NULL),
    F("defaultMode", 2, 0, 0, API_POINTER, -1, NULL),
    F("optional", 3, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("image", 1, 0, 0, 0, -1, NULL),
    F("command", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("args", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("workingDir", 4, 0, 0, 0, -1, NULL),
    F("ports", 5, 0, 0, API_LIST_TOLD | API_MERGE, 264, KEYS_containerPort_protocol),
    F("envFrom", 18, 0, 0, API_ATOMIC | API_LIST_TOLD, 282, NULL),
    F("env", 6, 0, 0, API_LIST_TOLD | API_MERGE, 283, KEYS_name),
    F("resources", 7, 0, 0, API_EMITTED, 415, NULL),
    F("resizePolicy", 22, 0, 0, API_ATOMIC | API_LIST_TOLD, 265, NULL),
    F("restartPolicy", 23, 0, 0, API_POINTER, -1, NULL),
    F("volumeMounts", 8, 0, 0, API_LIST_TOLD | API_MERGE, 456, KEYS_mountPath),
    F("volumeDevices", 20, 0, 0, API_LIST_TOLD | API_MERGE, 455, KEYS_devicePath),
    F("livenessProbe", 9, 0, 0, API_POINTER, 396, NULL),
    F("readinessProbe", 10, 0, 0, API_POINTER, 396, NULL),
    F("startupProbe", 21, 0, 0, API_POINTER, 396, NULL),
    F("lifecycle", 11, 0, 0, API_POINTER, 311, NULL),
    F("terminationMessagePath", 12, 0, 0, 0, -1, NULL),
    F("terminationMessagePolicy", 19, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("imagePullPolicy", 13, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("securityContext", 14, 0, 0, API_POINTER, 430, NULL),
    F("stdin", 15, 0, 0, 0, -1, NULL),
    F("stdinOnce", 16, 0, 0, 0, -1, NULL),
    F("tty", 17, 0, 0, 0, -1, NULL),
    F("names", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD, -1, NULL),
    F("sizeBytes", 1, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("hostPort", 1, 0, 0, 0, -1, NULL),
    F("containerPort", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("protocol", 3, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("hostIP", 4, 0, 0, 0, -1, NULL),
    F("resourceName", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("restartPolicy", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("waiting", 0, 0, 0, API_POINTER, 269, NULL),
    F("running", 1, 0, 0, API_POINTER, 267, NULL),
    F("terminated", 2, 0, 0, API_POINTER, 268, NULL),
    F("startedAt", 0, 0, 0, API_EMITTED, 733, NULL),
    F("exitCode", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("signal", 1, 0, 0, 0, -1, NULL),
    F("reason", 2, 0, 0, 0, -1, NULL),
    F("message", 3, 0, 0, 0, -1, NULL),
    F("startedAt", 4, 0, 0, API_EMITTED, 733, NULL),
    F("finishedAt", 5, 0, 0, API_EMITTED, 733, NULL),
    F("containerID", 6, 0, 0, 0, -1, NULL),
    F("reason", 0, 0, 0, 0, -1, NULL),
    F("message", 1, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("state", 1, 0, 0, API_EMITTED, 266, NULL),
    F("lastState", 2, 0, 0, API_EMITTED, 266, NULL),
    F("ready", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("restartCount", 4, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("image", 5, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("imageID", 6, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("containerID", 7, 0, 0, 0, -1, NULL),
    F("started", 8, 0, 0, API_POINTER, -1, NULL),
    F("allocatedResources", 9, 0, 0, API_MAP, 692, NULL),
    F("resources", 10, 0, 0, API_POINTER, 415, NULL),
    F("volumeMounts", 11, 0, 0, API_LIST_TOLD | API_MERGE, 457, KEYS_mountPath),
    F("user", 12, 0, 0, API_POINTER, 271, NULL),
    F("allocatedResourcesStatus", 13, 0, 0, API_LIST_TOLD | API_MERGE, 416, KEYS_name),
    F("stopSignal", 14, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("linux", 0, 0, 0, API_POINTER, 317, NULL),
    F("Port", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("items", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 274, NULL),
    F("path", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fieldRef", 1, 0, 0, API_ATOMIC | API_POINTER, 349, NULL),
    F("resourceFieldRef", 2, 0, 0, API_ATOMIC | API_POINTER, 409, NULL),
    F("mode", 3, 0, 0, API_POINTER, -1, NULL),
    F("items", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 274, NULL),
    F("defaultMode", 1, 0, 0, API_POINTER, -1, NULL),
    F("medium", 0, 0, 0, 0, -1, NULL),
    F("sizeLimit", 1, 0, 0, API_POINTER, 692, NULL),
    F("ip", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("hostname", 2, 0, 0, 0, -1, NULL),
    F("nodeName", 3, 0, 0, API_POINTER, -1, NULL),
    F("targetRef", 1, 0, 0, API_ATOMIC | API_POINTER, 350, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("port", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("protocol", 2, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("appProtocol", 3, 0, 0, API_POINTER, -1, NULL),
    F("addresses", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 277, NULL),
    F("notReadyAddresses", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 277, NULL),
    F("ports", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 278, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("subsets", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 279, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 280, NULL),
    F("prefix", 0, 0, 0, 0, -1, NULL),
    F("configMapRef", 1, 0, 0, API_POINTER, 256, NULL),
    F("secretRef", 2, 0, 0, API_POINTER, 424, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("value", 1, 0, 0, 0, -1, NULL),
    F("valueFrom", 2, 0, 0, API_POINTER, 284, NULL),
    F("fieldRef", 0, 0, 0, API_ATOMIC | API_POINTER, 349, NULL),
    F("resourceFieldRef", 1, 0, 0, API_ATOMIC | API_POINTER, 409, NULL),
    F("configMapKeyRef", 2, 0, 0, API_ATOMIC | API_POINTER, 257, NULL),
    F("secretKeyRef", 3, 0, 0, API_ATOMIC | API_POINTER, 425, NULL),
    F("name", 0, 1, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("image", 1, 1, 0, 0, -1, NULL),
    F("command", 2, 1, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("args", 3, 1, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("workingDir", 4, 1, 0, 0, -1, NULL),
    F("ports", 5, 1, 0, API_LIST_TOLD | API_MERGE, 264, KEYS_containerPort_protocol),
    F("envFrom", 18, 1, 0, API_ATOMIC | API_LIST_TOLD, 282, NULL),
    F("env", 6, 1, 0, API_LIST_TOLD | API_MERGE, 283, KEYS_name),
    F("resources", 7, 1, 0, API_EMITTED, 415, NULL),
    F("resizePolicy", 22, 1, 0, API_ATOMIC | API_LIST_TOLD, 265, NULL),
    F("restartPolicy", 23, 1, 0, API_POINTER, -1, NULL),
    F("volumeMounts", 8, 1, 0, API_LIST_TOLD | API_MERGE, 456, KEYS_mountPath),
    F("volumeDevices", 20, 1, 0, API_LIST_TOLD | API_MERGE, 455, KEYS_devicePath),
    F("livenessProbe", 9, 1, 0, API_POINTER, 396, NULL),
    F("readinessProbe", 10, 1, 0, API_POINTER, 396, NULL),
    F("startupProbe", 21, 1, 0, API_POINTER, 396, NULL),
    F("lifecycle", 11, 1, 0, API_POINTER, 311, NULL),
    F("terminationMessagePath", 12, 1, 0, 0, -1, NULL),
    F("terminationMessagePolicy", 19, 1, 0, API_ENUM_TOLD, -1, NULL),
    F("imagePullPolicy", 13, 1, 0, API_ENUM_TOLD, -1, NULL),
    F("securityContext", 14, 1, 0, API_POINTER, 430, NULL),
    F("stdin", 15, 1, 0, 0, -1, NULL),
    F("stdinOnce", 16, 1, 0, 0, -1, NULL),
    F("tty", 17, 1, 0, 0, -1, NULL),
    F("targetContainerName", 1, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("image", 1, 0, 0, 0, -1, NULL),
    F("command", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("args", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("workingDir", 4, 0, 0, 0, -1, NULL),
    F("ports", 5, 0, 0, API_LIST_TOLD | API_MERGE, 264, KEYS_containerPort_protocol),
    F("envFrom", 18, 0, 0, API_ATOMIC | API_LIST_TOLD, 282, NULL),
    F("env", 6, 0, 0, API_LIST_TOLD | API_MERGE, 283, KEYS_name),
    F("resources", 7, 0, 0, API_EMITTED, 415, NULL),
    F("resizePolicy", 22, 0, 0, API_ATOMIC | API_LIST_TOLD, 265, NULL),
    F("restartPolicy", 23, 0, 0, API_POINTER, -1, NULL),
    F("volumeMounts", 8, 0, 0, API_LIST_TOLD | API_MERGE, 456, KEYS_mountPath),
    F("volumeDevices", 20, 0, 0, API_LIST_TOLD | API_MERGE, 455, KEYS_devicePath),
    F("livenessProbe", 9, 0, 0, API_POINTER, 396, NULL),
    F("readinessProbe", 10, 0, 0, API_POINTER, 396, NULL),
    F("startupProbe", 21, 0, 0, API_POINTER, 396, NULL),
    F("lifecycle", 11, 0, 0, API_POINTER, 311, NULL),
    F("terminationMessagePath", 12, 0, 0, 0, -1, NULL),
    F("terminationMessagePolicy", 19, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("imagePullPolicy", 13, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("securityContext", 14, 0, 0, API_POINTER, 430, NULL),
    F("stdin", 15, 0, 0, 0, -1, NULL),
    F("stdinOnce", 16, 0, 0, 0, -1, NULL),
    F("tty", 17, 0, 0, 0, -1, NULL),
    F("volumeClaimTemplate", 0, 0, 0, API_POINTER, 357, NULL),
    F("metadata", 0, 0, 0, API_EMITTED | API_REQUIRED, 720, NULL),
    F("involvedObject", 1, 0, 0, API_ATOMIC | API_EMITTED | API_REQUIRED, 350, NULL),
    F("reason", 2, 0, 0, 0, -1, NULL),
    F("message", 3, 0, 0, 0, -1, NULL),
    F("source", 4, 0, 0, API_EMITTED, 291, NULL),
    F("firstTimestamp", 5, 0, 0, API_EMITTED, 733, NULL),
    F("lastTimestamp", 6, 0, 0, API_EMITTED, 733, NULL),
    F("count", 7, 0, 0, 0, -1, NULL),
    F("type", 8, 0, 0, 0, -1, NULL),
    F("eventTime", 9, 0, 0, API_EMITTED, 719, NULL),
    F("series", 10, 0, 0, API_POINTER, 290, NULL),
    F("action", 11, 0, 0, 0, -1, NULL),
    F("related", 12, 0, 0, API_ATOMIC | API_POINTER, 350, NULL),
    F("reportingComponent", 13, 0, 0, API_EMITTED, -1, NULL),
    F("reportingInstance", 14, 0, 0, API_EMITTED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 288, NULL),
    F("count", 0, 0, 0, 0, -1, NULL),
    F("lastObservedTime", 1, 0, 0, API_EMITTED, 719, NULL),
    F("component", 0, 0, 0, 0, -1, NULL),
    F("host", 1, 0, 0, 0, -1, NULL),
    F("command", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("targetWWNs", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("lun", 1, 0, 0, API_POINTER, -1, NULL),
    F("fsType", 2, 0, 0, 0, -1, NULL),
    F("readOnly", 3, 0, 0, 0, -1, NULL),
    F("wwids", 4, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("driver", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 1, 0, 0, 0, -1, NULL),
    F("secretRef", 2, 0, 0, API_ATOMIC | API_POINTER, 428, NULL),
    F("readOnly", 3, 0, 0, 0, -1, NULL),
    F("options", 4, 0, 0, API_MAP, -1, NULL),
    F("driver", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 1, 0, 0, 0, -1, NULL),
    F("secretRef", 2, 0, 0, API_ATOMIC | API_POINTER, 321, NULL),
    F("readOnly", 3, 0, 0, 0, -1, NULL),
    F("options", 4, 0, 0, API_MAP, -1, NULL),
    F("datasetName", 0, 0, 0, 0, -1, NULL),
    F("datasetUUID", 1, 0, 0, 0, -1, NULL),
    F("pdName", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 1, 0, 0, 0, -1, NULL),
    F("partition", 2, 0, 0, 0, -1, NULL),
    F("readOnly", 3, 0, 0, 0, -1, NULL),
    F("port", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("service", 1, 0, 0, API_EMITTED | API_POINTER, -1, NULL),
    F("repository", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("revision", 1, 0, 0, 0, -1, NULL),
    F("directory", 2, 0, 0, 0, -1, NULL),
    F("endpoints", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("path", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readOnly", 2, 0, 0, 0, -1, NULL),
    F("endpointsNamespace", 3, 0, 0, API_POINTER, -1, NULL),
    F("endpoints", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("path", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readOnly", 2, 0, 0, 0, -1, NULL),
    F("path", 0, 0, 0, 0, -1, NULL),
    F("port", 1, 0, 0, API_EMITTED | API_REQUIRED, 742, NULL),
    F("host", 2, 0, 0, 0, -1, NULL),
    F("scheme", 3, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("httpHeaders", 4, 0, 0, API_ATOMIC | API_LIST_TOLD, 303, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("value", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("ip", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("hostnames", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("ip", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("path", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("type", 1, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("targetPortal", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("iqn", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lun", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("iscsiInterface", 3, 0, 0, 0, -1, NULL),
    F("fsType", 4, 0, 0, 0, -1, NULL),
    F("readOnly", 5, 0, 0, 0, -1, NULL),
    F("portals", 6, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("chapAuthDiscovery", 7, 0, 0, 0, -1, NULL),
    F("chapAuthSession", 9, 0, 0, 0, -1, NULL),
    F("secretRef", 8, 0, 0, API_ATOMIC | API_POINTER, 428, NULL),
    F("initiatorName", 10, 0, 0, API_POINTER, -1, NULL),
    F("targetPortal", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("iqn", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lun", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("iscsiInterface", 3, 0, 0, 0, -1, NULL),
    F("fsType", 4, 0, 0, 0, -1, NULL),
    F("readOnly", 5, 0, 0, 0, -1, NULL),
    F("portals", 6, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("chapAuthDiscovery", 7, 0, 0, 0, -1, NULL),
    F("chapAuthSession", 9, 0, 0, 0, -1, NULL),
    F("secretRef", 8, 0, 0, API_ATOMIC | API_POINTER, 321, NULL),
    F("initiatorName", 10, 0, 0, API_POINTER, -1, NULL),
    F("reference", 0, 0, 0, 0, -1, NULL),
    F("pullPolicy", 1, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("key", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("path", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("mode", 2, 0, 0, API_POINTER, -1, NULL),
    F("postStart", 0, 0, 0, API_POINTER, 312, NULL),
    F("preStop", 1, 0, 0, API_POINTER, 312, NULL),
    F("stopSignal", 2, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("exec", 0, 0, 0, API_POINTER, 292, NULL),
    F("httpGet", 1, 0, 0, API_POINTER, 302, NULL),
    F("tcpSocket", 2, 0, 0, API_POINTER, 446, NULL),
    F("sleep", 3, 0, 0, API_POINTER, 442, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 316, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("max", 1, 0, 0, API_MAP, 692, NULL),
    F("min", 2, 0, 0, API_MAP, 692, NULL),
    F("default", 3, 0, 0, API_MAP, 692, NULL),
    F("defaultRequest", 4, 0, 0, API_MAP, 692, NULL),
    F("maxLimitRequestRatio", 5, 0, 0, API_MAP, 692, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 313, NULL),
    F("limits", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 314, NULL),
    F("uid", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("gid", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("supplementalGroups", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST, 739, NULL),
    F("ip", 0, 0, 0, 0, -1, NULL),
    F("hostname", 1, 0, 0, 0, -1, NULL),
    F("ipMode", 2, 0, 0, API_POINTER, -1, NULL),
    F("ports", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, 391, NULL),
    F("ingress", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 319, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("path", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 1, 0, 0, API_POINTER, -1, NULL),
    F("targetVolumeAttributesClassName", 0, 0, 0, 0, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("server", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("path", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readOnly", 2, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 328, NULL),
    F("status", 2, 0, 0, API_EMITTED, 329, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 325, NULL),
    F("finalizers", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("phase", 0, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("conditions", 1, 0, 0, API_LIST_TOLD | API_MERGE, 326, KEYS_type),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 345, NULL),
    F("status", 2, 0, 0, API_EMITTED, 346, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("address", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("requiredDuringSchedulingIgnoredDuringExecution", 0, 0, 0, API_ATOMIC | API_POINTER, 342, NULL),
    F("preferredDuringSchedulingIgnoredDuringExecution", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 395, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastHeartbeatTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("lastTransitionTime", 3, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 4, 0, 0, 0, -1, NULL),
    F("message", 5, 0, 0, 0, -1, NULL),
    F("configMap", 0, 0, 0, API_POINTER, 259, NULL),
    F("assigned", 0, 0, 0, API_POINTER, 334, NULL),
    F("active", 1, 0, 0, API_POINTER, 334, NULL),
    F("lastKnownGood", 2, 0, 0, API_POINTER, 334, NULL),
    F("error", 3, 0, 0, 0, -1, NULL),
    F("kubeletEndpoint", 0, 0, 0, API_EMITTED, 272, NULL),
    F("supplementalGroupsPolicy", 0, 0, 0, API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 330, NULL),
    F("path", 0, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED, -1, NULL),
    F("features", 1, 0, 0, API_POINTER, 341, NULL),
    F("recursiveReadOnlyMounts", 0, 0, 0, API_POINTER, -1, NULL),
    F("userNamespaces", 1, 0, 0, API_POINTER, -1, NULL),
    F("nodeSelectorTerms", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 344, NULL),
    F("key", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("operator", 1, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("values", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("matchExpressions", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 343, NULL),
    F("matchFields", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 343, NULL),
    F("podCIDR", 0, 0, 0, 0, -1, NULL),
    F("podCIDRs", 6, 0, 0, API_LIST_TOLD | API_MERGE, -1, NULL),
    F("providerID", 2, 0, 0, 0, -1, NULL),
    F("unschedulable", 3, 0, 0, 0, -1, NULL),
    F("taints", 4, 0, 0, API_ATOMIC | API_LIST_TOLD, 447, NULL),
    F("configSource", 5, 0, 0, API_POINTER, 334, NULL),
    F("externalID", 1, 0, 0, 0, -1, NULL),
    F("capacity", 0, 0, 0, API_MAP, 692, NULL),
    F("allocatable", 1, 0, 0, API_MAP, 692, NULL),
    F("phase", 2, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("conditions", 3, 0, 0, API_LIST_TOLD | API_MERGE, 333, KEYS_type),
    F("addresses", 4, 0, 0, API_LIST_TOLD | API_MERGE, 331, KEYS_type),
    F("daemonEndpoints", 5, 0, 0, API_EMITTED, 336, NULL),
    F("nodeInfo", 6, 0, 0, API_EMITTED, 348, NULL),
    F("images", 7, 0, 0, API_ATOMIC | API_LIST_TOLD, 263, NULL),
    F("volumesInUse", 8, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("volumesAttached", 9, 0, 0, API_ATOMIC | API_LIST_TOLD, 237, NULL),
    F("config", 10, 0, 0, API_POINTER, 335, NULL),
    F("runtimeHandlers", 11, 0, 0, API_ATOMIC | API_LIST_TOLD, 340, NULL),
    F("features", 12, 0, 0, API_POINTER, 337, NULL),
    F("capacity", 0, 0, 0, API_POINTER, -1, NULL),
    F("machineID", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("systemUUID", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("bootID", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kernelVersion", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("osImage", 4, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("containerRuntimeVersion", 5, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kubeletVersion", 6, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kubeProxyVersion", 7, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("operatingSystem", 8, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("architecture", 9, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("swap", 10, 0, 0, API_POINTER, 347, NULL),
    F("apiVersion", 0, 0, 0, 0, -1, NULL),
    F("fieldPath", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kind", 0, 0, 0, 0, -1, NULL),
    F("namespace", 1, 0, 0, 0, -1, NULL),
    F("name", 2, 0, 0, 0, -1, NULL),
    F("uid", 3, 0, 0, 0, -1, NULL),
    F("apiVersion", 4, 0, 0, 0, -1, NULL),
    F("resourceVersion", 5, 0, 0, 0, -1, NULL),
    F("fieldPath", 6, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 361, NULL),
    F("status", 2, 0, 0, API_EMITTED, 362, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 355, NULL),
    F("status", 2, 0, 0, API_EMITTED, 356, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastProbeTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("lastTransitionTime", 3, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 4, 0, 0, 0, -1, NULL),
    F("message", 5, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 352, NULL),
    F("accessModes", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("selector", 3, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("resources", 1, 0, 0, API_EMITTED, 460, NULL),
    F("volumeName", 2, 0, 0, 0, -1, NULL),
    F("storageClassName", 4, 0, 0, API_POINTER, -1, NULL),
    F("volumeMode", 5, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("dataSource", 6, 0, 0, API_ATOMIC | API_POINTER, 452, NULL),
    F("dataSourceRef", 7, 0, 0, API_POINTER, 453, NULL),
    F("volumeAttributesClassName", 8, 0, 0, API_POINTER, -1, NULL),
    F("phase", 0, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("accessModes", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("capacity", 2, 0, 0, API_MAP, 692, NULL),
    F("conditions", 3, 0, 0, API_LIST_TOLD | API_MERGE, 353, KEYS_type),
    F("allocatedResources", 4, 0, 0, API_MAP, 692, NULL),
    F("allocatedResourceStatuses", 5, 0, 0, API_MAP | API_MAP_TOLD, -1, NULL),
    F("currentVolumeAttributesClassName", 6, 0, 0, API_POINTER, -1, NULL),
    F("modifyVolumeStatus", 7, 0, 0, API_POINTER, 323, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 355, NULL),
    F("claimName", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readOnly", 1, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 351, NULL),
    F("gcePersistentDisk", 0, 0, 0, API_POINTER, 297, NULL),
    F("awsElasticBlockStore", 1, 0, 0, API_POINTER, 234, NULL),
    F("hostPath", 2, 0, 0, API_POINTER, 306, NULL),
    F("glusterfs", 3, 0, 0, API_POINTER, 300, NULL),
    F("nfs", 4, 0, 0, API_POINTER, 324, NULL),
    F("rbd", 5, 0, 0, API_POINTER, 400, NULL),
    F("iscsi", 6, 0, 0, API_POINTER, 307, NULL),
    F("cinder", 7, 0, 0, API_POINTER, 248, NULL),
    F("cephfs", 8, 0, 0, API_POINTER, 246, NULL),
    F("fc", 9, 0, 0, API_POINTER, 293, NULL),
    F("flocker", 10, 0, 0, API_POINTER, 296, NULL),
    F("flexVolume", 11, 0, 0, API_POINTER, 294, NULL),
    F("azureFile", 12, 0, 0, API_POINTER, 240, NULL),
    F("vsphereVolume", 13, 0, 0, API_POINTER, 462, NULL),
    F("quobyte", 14, 0, 0, API_POINTER, 399, NULL),
    F("azureDisk", 15, 0, 0, API_POINTER, 239, NULL),
    F("photonPersistentDisk", 16, 0, 0, API_POINTER, 363, NULL),
    F("portworxVolume", 17, 0, 0, API_POINTER, 392, NULL),
    F("scaleIO", 18, 0, 0, API_POINTER, 418, NULL),
    F("local", 19, 0, 0, API_POINTER, 322, NULL),
    F("storageos", 20, 0, 0, API_POINTER, 443, NULL),
    F("csi", 21, 0, 0, API_POINTER, 243, NULL),
    F("capacity", 0, 0, 0, API_MAP, 692, NULL),
    F("gcePersistentDisk", 0, 2, 0, API_POINTER, 297, NULL),
    F("awsElasticBlockStore", 1, 2, 0, API_POINTER, 234, NULL),
    F("hostPath", 2, 2, 0, API_POINTER, 306, NULL),
    F("glusterfs", 3, 2, 0, API_POINTER, 300, NULL),
    F("nfs", 4, 2, 0, API_POINTER, 324, NULL),
    F("rbd", 5, 2, 0, API_POINTER, 400, NULL),
    F("iscsi", 6, 2, 0, API_POINTER, 307, NULL),
    F("cinder", 7, 2, 0, API_POINTER, 248, NULL),
    F("cephfs", 8, 2, 0, API_POINTER, 246, NULL),
    F("fc", 9, 2, 0, API_POINTER, 293, NULL),
    F("flocker", 10, 2, 0, API_POINTER, 296, NULL),
    F("flexVolume", 11, 2, 0, API_POINTER, 294, NULL),
    F("azureFile", 12, 2, 0, API_POINTER, 240, NULL),
    F("vsphereVolume", 13, 2, 0, API_POINTER, 462, NULL),
    F("quobyte", 14, 2, 0, API_POINTER, 399, NULL),
    F("azureDisk", 15, 2, 0, API_POINTER, 239, NULL),
    F("photonPersistentDisk", 16, 2, 0, API_POINTER, 363, NULL),
    F("portworxVolume", 17, 2, 0, API_POINTER, 392, NULL),
    F("scaleIO", 18, 2, 0, API_POINTER, 418, NULL),
    F("local", 19, 2, 0, API_POINTER, 322, NULL),
    F("storageos", 20, 2, 0, API_POINTER, 443, NULL),
    F("csi", 21, 2, 0, API_POINTER, 243, NULL),
    F("accessModes", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("claimRef", 3, 0, 0, API_MAP_TOLD | API_POINTER, 350, NULL),
    F("persistentVolumeReclaimPolicy", 4, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("storageClassName", 5, 0, 0, 0, -1, NULL),
    F("mountOptions", 6, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("volumeMode", 7, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("nodeAffinity", 8, 0, 0, API_POINTER, 458, NULL),
    F("volumeAttributesClassName", 9, 0, 0, API_POINTER, -1, NULL),
    F("phase", 0, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("message", 1, 0, 0, 0, -1, NULL),
    F("reason", 2, 0, 0, 0, -1, NULL),
    F("lastPhaseTransitionTime", 3, 0, 0, API_POINTER, 733, NULL),
    F("pdID", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 1, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 385, NULL),
    F("status", 2, 0, 0, API_EMITTED, 386, NULL),
    F("requiredDuringSchedulingIgnoredDuringExecution", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 366, NULL),
    F("preferredDuringSchedulingIgnoredDuringExecution", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 463, NULL),
    F("labelSelector", 0, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("namespaces", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("topologyKey", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("namespaceSelector", 3, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("matchLabelKeys", 4, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("mismatchLabelKeys", 5, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("requiredDuringSchedulingIgnoredDuringExecution", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 366, NULL),
    F("preferredDuringSchedulingIgnoredDuringExecution", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 463, NULL),
    F("stdin", 0, 0, 0, 0, -1, NULL),
    F("stdout", 1, 0, 0, 0, -1, NULL),
    F("stderr", 2, 0, 0, 0, -1, NULL),
    F("tty", 3, 0, 0, 0, -1, NULL),
    F("container", 4, 0, 0, 0, -1, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("observedGeneration", 6, 0, 0, 0, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastProbeTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("lastTransitionTime", 3, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 4, 0, 0, 0, -1, NULL),
    F("message", 5, 0, 0, 0, -1, NULL),
    F("nameservers", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("searches", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("options", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 371, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("value", 1, 0, 0, API_POINTER, -1, NULL),
    F("stdin", 0, 0, 0, 0, -1, NULL),
    F("stdout", 1, 0, 0, 0, -1, NULL),
    F("stderr", 2, 0, 0, 0, -1, NULL),
    F("tty", 3, 0, 0, 0, -1, NULL),
    F("container", 4, 0, 0, 0, -1, NULL),
    F("command", 5, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("ip", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 364, NULL),
    F("container", 0, 0, 0, 0, -1, NULL),
    F("follow", 1, 0, 0, 0, -1, NULL),
    F("previous", 2, 0, 0, 0, -1, NULL),
    F("sinceSeconds", 3, 0, 0, API_POINTER, -1, NULL),
    F("sinceTime", 4, 0, 0, API_POINTER, 733, NULL),
    F("timestamps", 5, 0, 0, 0, -1, NULL),
    F("tailLines", 6, 0, 0, API_POINTER, -1, NULL),
    F("limitBytes", 7, 0, 0, API_POINTER, -1, NULL),
    F("insecureSkipTLSVerifyBackend", 8, 0, 0, 0, -1, NULL),
    F("stream", 9, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("ports", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("path", 0, 0, 0, 0, -1, NULL),
    F("conditionType", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("resourceClaimName", 1, 0, 0, API_POINTER, -1, NULL),
    F("resourceClaimTemplateName", 2, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("resourceClaimName", 1, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("seLinuxOptions", 0, 0, 0, API_POINTER, 417, NULL),
    F("windowsOptions", 7, 0, 0, API_POINTER, 464, NULL),
    F("runAsUser", 1, 0, 0, API_POINTER, -1, NULL),
    F("runAsGroup", 5, 0, 0, API_POINTER, -1, NULL),
    F("runAsNonRoot", 2, 0, 0, API_POINTER, -1, NULL),
    F("supplementalGroups", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("supplementalGroupsPolicy", 11, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("fsGroup", 4, 0, 0, API_POINTER, -1, NULL),
    F("sysctls", 6, 0, 0, API_ATOMIC | API_LIST_TOLD, 445, NULL),
    F("fsGroupChangePolicy", 8, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("seccompProfile", 9, 0, 0, API_POINTER, 422, NULL),
    F("appArmorProfile", 10, 0, 0, API_POINTER, 236, NULL),
    F("seLinuxChangePolicy", 12, 0, 0, API_POINTER, -1, NULL),
    F("podController", 0, 0, 0, API_ATOMIC | API_POINTER, 721, NULL),
    F("volumes", 0, 0, 0, API_LIST_TOLD | API_MERGE | API_RETAIN_KEYS, 454, KEYS_name),
    F("initContainers", 19, 0, 0, API_LIST_TOLD | API_MERGE, 262, KEYS_name),
    F("containers", 1, 0, 0, API_EMITTED | API_LIST_TOLD | API_MERGE | API_REQUIRED, 262, KEYS_name),
    F("ephemeralContainers", 33, 0, 0, API_LIST_TOLD | API_MERGE, 285, KEYS_name),
    F("restartPolicy", 2, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("terminationGracePeriodSeconds", 3, 0, 0, API_POINTER, -1, NULL),
    F("activeDeadlineSeconds", 4, 0, 0, API_POINTER, -1, NULL),
    F("dnsPolicy", 5, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("nodeSelector", 6, 0, 0, API_ATOMIC | API_MAP | API_MAP_TOLD, -1, NULL),
    F("serviceAccountName", 7, 0, 0, 0, -1, NULL),
    F("serviceAccount", 8, 0, 0, 0, -1, NULL),
    F("automountServiceAccountToken", 20, 0, 0, API_POINTER, -1, NULL),
    F("nodeName", 9, 0, 0, 0, -1, NULL),
    F("hostNetwork", 10, 0, 0, 0, -1, NULL),
    F("hostPID", 11, 0, 0, 0, -1, NULL),
    F("hostIPC", 12, 0, 0, 0, -1, NULL),
    F("shareProcessNamespace", 26, 0, 0, API_POINTER, -1, NULL),
    F("securityContext", 13, 0, 0, API_POINTER, 383, NULL),
    F("imagePullSecrets", 14, 0, 0, API_LIST_TOLD | API_MERGE, 321, KEYS_name),
    F("hostname", 15, 0, 0, 0, -1, NULL),
    F("subdomain", 16, 0, 0, 0, -1, NULL),
    F("affinity", 17, 0, 0, API_POINTER, 235, NULL),
    F("schedulerName", 18, 0, 0, 0, -1, NULL),
    F("tolerations", 21, 0, 0, API_ATOMIC | API_LIST_TOLD, 448, NULL),
    F("hostAliases", 22, 0, 0, API_LIST_TOLD | API_MERGE, 304, KEYS_ip),
    F("priorityClassName", 23, 0, 0, 0, -1, NULL),
    F("priority", 24, 0, 0, API_POINTER, -1, NULL),
    F("dnsConfig", 25, 0, 0, API_POINTER, 370, NULL),
    F("readinessGates", 27, 0, 0, API_ATOMIC | API_LIST_TOLD, 379, NULL),
    F("runtimeClassName", 28, 0, 0, API_POINTER, -1, NULL),
    F("enableServiceLinks", 29, 0, 0, API_POINTER, -1, NULL),
    F("preemptionPolicy", 30, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("overhead", 31, 0, 0, API_MAP, 692, NULL),
    F("topologySpreadConstraints", 32, 0, 0, API_LIST_TOLD | API_MERGE, 451, KEYS_topologyKey_whenUnsatisfiable),
    F("setHostnameAsFQDN", 34, 0, 0, API_POINTER, -1, NULL),
    F("os", 35, 0, 0, API_POINTER, 376, NULL),
    F("hostUsers", 36, 0, 0, API_POINTER, -1, NULL),
    F("schedulingGates", 37, 0, 0, API_LIST_TOLD | API_MERGE, 382, KEYS_name),
    F("resourceClaims", 38, 0, 0, API_LIST_TOLD | API_MERGE | API_RETAIN_KEYS, 380, KEYS_name),
    F("resources", 39, 0, 0, API_POINTER, 415, NULL),
    F("observedGeneration", 16, 0, 0, 0, -1, NULL),
    F("phase", 0, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("conditions", 1, 0, 0, API_LIST_TOLD | API_MERGE, 369, KEYS_type),
    F("message", 2, 0, 0, 0, -1, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("nominatedNodeName", 10, 0, 0, 0, -1, NULL),
    F("hostIP", 4, 0, 0, 0, -1, NULL),
    F("hostIPs", 15, 0, 0, API_ATOMIC | API_LIST_TOLD | API_MERGE, 305, KEYS_ip),
    F("podIP", 5, 0, 0, 0, -1, NULL),
    F("podIPs", 11, 0, 0, API_LIST_TOLD | API_MERGE, 373, KEYS_ip),
    F("startTime", 6, 0, 0, API_POINTER, 733, NULL),
    F("initContainerStatuses", 9, 0, 0, API_ATOMIC | API_LIST_TOLD, 270, NULL),
    F("containerStatuses", 7, 0, 0, API_ATOMIC | API_LIST_TOLD, 270, NULL),
    F("qosClass", 8, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("ephemeralContainerStatuses", 12, 0, 0, API_ATOMIC | API_LIST_TOLD, 270, NULL),
    F("resize", 13, 0, 0, 0, -1, NULL),
    F("resourceClaimStatuses", 14, 0, 0, API_LIST_TOLD | API_MERGE | API_RETAIN_KEYS, 381, KEYS_name),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("status", 1, 0, 0, API_EMITTED, 386, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("template", 1, 0, 0, API_EMITTED, 390, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 388, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 385, NULL),
    F("port", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("protocol", 1, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("error", 2, 0, 0, API_POINTER, -1, NULL),
    F("volumeID", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 1, 0, 0, 0, -1, NULL),
    F("readOnly", 2, 0, 0, 0, -1, NULL),
    F("uid", 0, 0, 0, API_POINTER, -1, NULL),
    F("podSignature", 0, 0, 0, API_EMITTED | API_REQUIRED, 384, NULL),
    F("evictionTime", 1, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 2, 0, 0, 0, -1, NULL),
    F("message", 3, 0, 0, 0, -1, NULL),
    F("weight", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("preference", 1, 0, 0, API_ATOMIC | API_EMITTED | API_REQUIRED, 344, NULL),
    F("exec", 0, 1, 0, API_POINTER, 292, NULL),
    F("httpGet", 1, 1, 0, API_POINTER, 302, NULL),
    F("tcpSocket", 2, 1, 0, API_POINTER, 446, NULL),
    F("grpc", 3, 1, 0, API_POINTER, 298, NULL),
    F("initialDelaySeconds", 1, 0, 0, 0, -1, NULL),
    F("timeoutSeconds", 2, 0, 0, 0, -1, NULL),
    F("periodSeconds", 3, 0, 0, 0, -1, NULL),
    F("successThreshold", 4, 0, 0, 0, -1, NULL),
    F("failureThreshold", 5, 0, 0, 0, -1, NULL),
    F("terminationGracePeriodSeconds", 6, 0, 0, API_POINTER, -1, NULL),
    F("exec", 0, 0, 0, API_POINTER, 292, NULL),
    F("httpGet", 1, 0, 0, API_POINTER, 302, NULL),
    F("tcpSocket", 2, 0, 0, API_POINTER, 446, NULL),
    F("grpc", 3, 0, 0, API_POINTER, 298, NULL),
    F("sources", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD, 459, NULL),
    F("defaultMode", 1, 0, 0, API_POINTER, -1, NULL),
    F("registry", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("volume", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readOnly", 2, 0, 0, 0, -1, NULL),
    F("user", 3, 0, 0, 0, -1, NULL),
    F("group", 4, 0, 0, 0, -1, NULL),
    F("tenant", 5, 0, 0, 0, -1, NULL),
    F("monitors", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("image", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 2, 0, 0, 0, -1, NULL),
    F("pool", 3, 0, 0, 0, -1, NULL),
    F("user", 4, 0, 0, 0, -1, NULL),
    F("keyring", 5, 0, 0, 0, -1, NULL),
    F("secretRef", 6, 0, 0, API_ATOMIC | API_POINTER, 428, NULL),
    F("readOnly", 7, 0, 0, 0, -1, NULL),
    F("monitors", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("image", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 2, 0, 0, 0, -1, NULL),
    F("pool", 3, 0, 0, 0, -1, NULL),
    F("user", 4, 0, 0, 0, -1, NULL),
    F("keyring", 5, 0, 0, 0, -1, NULL),
    F("secretRef", 6, 0, 0, API_ATOMIC | API_POINTER, 321, NULL),
    F("readOnly", 7, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("range", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("data", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 406, NULL),
    F("status", 2, 0, 0, API_EMITTED, 407, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 403, NULL),
    F("replicas", 0, 0, 0, API_POINTER, -1, NULL),
    F("minReadySeconds", 3, 0, 0, 0, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_MAP | API_MAP_TOLD, -1, NULL),
    F("template", 2, 0, 0, API_POINTER, 390, NULL),
    F("replicas", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fullyLabeledReplicas", 1, 0, 0, 0, -1, NULL),
    F("readyReplicas", 3, 0, 0, 0, -1, NULL),
    F("availableReplicas", 4, 0, 0, 0, -1, NULL),
    F("observedGeneration", 2, 0, 0, 0, -1, NULL),
    F("conditions", 5, 0, 0, API_LIST_TOLD | API_MERGE, 404, KEYS_type),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("request", 1, 0, 0, 0, -1, NULL),
    F("containerName", 0, 0, 0, 0, -1, NULL),
    F("resource", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("divisor", 2, 0, 0, API_EMITTED, 692, NULL),
    F("resourceID", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("health", 1, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 413, NULL),
    F("status", 2, 0, 0, API_EMITTED, 414, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 411, NULL),
    F("hard", 0, 0, 0, API_MAP, 692, NULL),
    F("scopes", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("scopeSelector", 2, 0, 0, API_ATOMIC | API_POINTER, 420, NULL),
    F("hard", 0, 0, 0, API_MAP, 692, NULL),
    F("used", 1, 0, 0, API_MAP, 692, NULL),
    F("limits", 0, 0, 0, API_MAP, 692, NULL),
    F("requests", 1, 0, 0, API_MAP, 692, NULL),
    F("claims", 2, 0, 0, API_LIST_TOLD, 408, KEYS_name),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("resources", 1, 0, 0, API_LIST_TOLD, 410, KEYS_resourceID),
    F("user", 0, 0, 0, 0, -1, NULL),
    F("role", 1, 0, 0, 0, -1, NULL),
    F("type", 2, 0, 0, 0, -1, NULL),
    F("level", 3, 0, 0, 0, -1, NULL),
    F("gateway", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("system", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("secretRef", 2, 0, 0, API_ATOMIC | API_EMITTED | API_POINTER | API_REQUIRED, 428, NULL),
    F("sslEnabled", 3, 0, 0, 0, -1, NULL),
    F("protectionDomain", 4, 0, 0, 0, -1, NULL),
    F("storagePool", 5, 0, 0, 0, -1, NULL),
    F("storageMode", 6, 0, 0, 0, -1, NULL),
    F("volumeName", 7, 0, 0, 0, -1, NULL),
    F("fsType", 8, 0, 0, 0, -1, NULL),
    F("readOnly", 9, 0, 0, 0, -1, NULL),
    F("gateway", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("system", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("secretRef", 2, 0, 0, API_ATOMIC | API_EMITTED | API_POINTER | API_REQUIRED, 321, NULL),
    F("sslEnabled", 3, 0, 0, 0, -1, NULL),
    F("protectionDomain", 4, 0, 0, 0, -1, NULL),
    F("storagePool", 5, 0, 0, 0, -1, NULL),
    F("storageMode", 6, 0, 0, 0, -1, NULL),
    F("volumeName", 7, 0, 0, 0, -1, NULL),
    F("fsType", 8, 0, 0, 0, -1, NULL),
    F("readOnly", 9, 0, 0, 0, -1, NULL),
    F("matchExpressions", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 421, NULL),
    F("scopeName", 0, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("operator", 1, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("values", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("localhostProfile", 1, 0, 0, API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("immutable", 4, 0, 0, API_POINTER, -1, NULL),
    F("data", 1, 0, 0, API_MAP, -1, NULL),
    F("stringData", 3, 0, 0, API_MAP, -1, NULL),
    F("type", 2, 0, 0, 0, -1, NULL),
    F("name", 0, 1, 0, 0, -1, NULL),
    F("optional", 1, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 1, 0, 0, -1, NULL),
    F("key", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("optional", 2, 0, 0, API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 423, NULL),
    F("name", 0, 1, 0, 0, -1, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 310, NULL),
    F("optional", 2, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("namespace", 1, 0, 0, 0, -1, NULL),
    F("secretName", 0, 0, 0, 0, -1, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 310, NULL),
    F("defaultMode", 2, 0, 0, API_POINTER, -1, NULL),
    F("optional", 3, 0, 0, API_POINTER, -1, NULL),
    F("capabilities", 0, 0, 0, API_POINTER, 245, NULL),
    F("privileged", 1, 0, 0, API_POINTER, -1, NULL),
    F("seLinuxOptions", 2, 0, 0, API_POINTER, 417, NULL),
    F("windowsOptions", 9, 0, 0, API_POINTER, 464, NULL),
    F("runAsUser", 3, 0, 0, API_POINTER, -1, NULL),
    F("runAsGroup", 7, 0, 0, API_POINTER, -1, NULL),
    F("runAsNonRoot", 4, 0, 0, API_POINTER, -1, NULL),
    F("readOnlyRootFilesystem", 5, 0, 0, API_POINTER, -1, NULL),
    F("allowPrivilegeEscalation", 6, 0, 0, API_POINTER, -1, NULL),
    F("procMount", 8, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("seccompProfile", 10, 0, 0, API_POINTER, 422, NULL),
    F("appArmorProfile", 11, 0, 0, API_POINTER, 236, NULL),
    F("reference", 0, 0, 0, API_ATOMIC | API_EMITTED, 350, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 439, NULL),
    F("status", 2, 0, 0, API_EMITTED, 440, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("secrets", 1, 0, 0, API_LIST_TOLD | API_MERGE, 350, KEYS_name),
    F("imagePullSecrets", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 321, NULL),
    F("automountServiceAccountToken", 3, 0, 0, API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 433, NULL),
    F("audience", 0, 0, 0, 0, -1, NULL),
    F("expirationSeconds", 1, 0, 0, API_POINTER, -1, NULL),
    F("path", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 432, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("protocol", 1, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("appProtocol", 5, 0, 0, API_POINTER, -1, NULL),
    F("port", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("targetPort", 3, 0, 0, API_EMITTED, 742, NULL),
    F("nodePort", 4, 0, 0, 0, -1, NULL),
    F("path", 0, 0, 0, 0, -1, NULL),
    F("ports", 0, 0, 0, API_LIST_TOLD | API_MERGE, 437, KEYS_port_protocol),
    F("selector", 1, 0, 0, API_ATOMIC | API_MAP | API_MAP_TOLD, -1, NULL),
    F("clusterIP", 2, 0, 0, 0, -1, NULL),
    F("clusterIPs", 14, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("type", 3, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("externalIPs", 4, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("sessionAffinity", 5, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("loadBalancerIP", 6, 0, 0, 0, -1, NULL),
    F("loadBalancerSourceRanges", 7, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("externalName", 8, 0, 0, 0, -1, NULL),
    F("externalTrafficPolicy", 9, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("healthCheckNodePort", 10, 0, 0, 0, -1, NULL),
    F("publishNotReadyAddresses", 11, 0, 0, 0, -1, NULL),
    F("sessionAffinityConfig", 12, 0, 0, API_POINTER, 441, NULL),
    F("ipFamilies", 15, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("ipFamilyPolicy", 13, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("allocateLoadBalancerNodePorts", 16, 0, 0, API_POINTER, -1, NULL),
    F("loadBalancerClass", 17, 0, 0, API_POINTER, -1, NULL),
    F("internalTrafficPolicy", 18, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("trafficDistribution", 19, 0, 0, API_POINTER, -1, NULL),
    F("loadBalancer", 0, 0, 0, API_EMITTED, 320, NULL),
    F("conditions", 1, 0, 0, API_LIST_TOLD | API_MERGE, 700, KEYS_type),
    F("clientIP", 0, 0, 0, API_POINTER, 250, NULL),
    F("seconds", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("volumeName", 0, 0, 0, 0, -1, NULL),
    F("volumeNamespace", 1, 0, 0, 0, -1, NULL),
    F("fsType", 2, 0, 0, 0, -1, NULL),
    F("readOnly", 3, 0, 0, 0, -1, NULL),
    F("secretRef", 4, 0, 0, API_ATOMIC | API_POINTER, 350, NULL),
    F("volumeName", 0, 0, 0, 0, -1, NULL),
    F("volumeNamespace", 1, 0, 0, 0, -1, NULL),
    F("fsType", 2, 0, 0, 0, -1, NULL),
    F("readOnly", 3, 0, 0, 0, -1, NULL),
    F("secretRef", 4, 0, 0, API_ATOMIC | API_POINTER, 321, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("value", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("port", 0, 0, 0, API_EMITTED | API_REQUIRED, 742, NULL),
    F("host", 1, 0, 0, 0, -1, NULL),
    F("key", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("value", 1, 0, 0, 0, -1, NULL),
    F("effect", 2, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("timeAdded", 3, 0, 0, API_POINTER, 733, NULL),
    F("key", 0, 0, 0, 0, -1, NULL),
    F("operator", 1, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("value", 2, 0, 0, 0, -1, NULL),
    F("effect", 3, 0, 0, API_ENUM_TOLD, -1, NULL),
    F("tolerationSeconds", 4, 0, 0, API_POINTER, -1, NULL),
    F("key", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("values", 1, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("matchLabelExpressions", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 449, NULL),
    F("maxSkew", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("topologyKey", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("whenUnsatisfiable", 2, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("labelSelector", 3, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("minDomains", 4, 0, 0, API_POINTER, -1, NULL),
    F("nodeAffinityPolicy", 5, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("nodeTaintsPolicy", 6, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("matchLabelKeys", 7, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("apiGroup", 0, 0, 0, API_EMITTED | API_POINTER, -1, NULL),
    F("kind", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("apiGroup", 0, 0, 0, API_EMITTED | API_POINTER, -1, NULL),
    F("kind", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("namespace", 3, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("hostPath", 0, 2, 0, API_POINTER, 306, NULL),
    F("emptyDir", 1, 2, 0, API_POINTER, 276, NULL),
    F("gcePersistentDisk", 2, 2, 0, API_POINTER, 297, NULL),
    F("awsElasticBlockStore", 3, 2, 0, API_POINTER, 234, NULL),
    F("gitRepo", 4, 2, 0, API_POINTER, 299, NULL),
    F("secret", 5, 2, 0, API_POINTER, 429, NULL),
    F("nfs", 6, 2, 0, API_POINTER, 324, NULL),
    F("iscsi", 7, 2, 0, API_POINTER, 308, NULL),
    F("glusterfs", 8, 2, 0, API_POINTER, 301, NULL),
    F("persistentVolumeClaim", 9, 2, 0, API_POINTER, 358, NULL),
    F("rbd", 10, 2, 0, API_POINTER, 401, NULL),
    F("flexVolume", 11, 2, 0, API_POINTER, 295, NULL),
    F("cinder", 12, 2, 0, API_POINTER, 249, NULL),
    F("cephfs", 13, 2, 0, API_POINTER, 247, NULL),
    F("flocker", 14, 2, 0, API_POINTER, 296, NULL),
    F("downwardAPI", 15, 2, 0, API_POINTER, 275, NULL),
    F("fc", 16, 2, 0, API_POINTER, 293, NULL),
    F("azureFile", 17, 2, 0, API_POINTER, 241, NULL),
    F("configMap", 18, 2, 0, API_POINTER, 261, NULL),
    F("vsphereVolume", 19, 2, 0, API_POINTER, 462, NULL),
    F("quobyte", 20, 2, 0, API_POINTER, 399, NULL),
    F("azureDisk", 21, 2, 0, API_POINTER, 239, NULL),
    F("photonPersistentDisk", 22, 2, 0, API_POINTER, 363, NULL),
    F("projected", 25, 2, 0, API_POINTER, 398, NULL),
    F("portworxVolume", 23, 2, 0, API_POINTER, 392, NULL),
    F("scaleIO", 24, 2, 0, API_POINTER, 419, NULL),
    F("storageos", 26, 2, 0, API_POINTER, 444, NULL),
    F("csi", 27, 2, 0, API_POINTER, 244, NULL),
    F("ephemeral", 28, 2, 0, API_POINTER, 287, NULL),
    F("image", 29, 2, 0, API_POINTER, 309, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("devicePath", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readOnly", 1, 0, 0, 0, -1, NULL),
    F("recursiveReadOnly", 6, 0, 0, API_POINTER, -1, NULL),
    F("mountPath", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("subPath", 3, 0, 0, 0, -1, NULL),
    F("mountPropagation", 4, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("subPathExpr", 5, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("mountPath", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("readOnly", 2, 0, 0, 0, -1, NULL),
    F("recursiveReadOnly", 3, 0, 0, API_POINTER, -1, NULL),
    F("required", 0, 0, 0, API_ATOMIC | API_POINTER, 342, NULL),
    F("secret", 0, 0, 0, API_POINTER, 427, NULL),
    F("downwardAPI", 1, 0, 0, API_POINTER, 273, NULL),
    F("configMap", 2, 0, 0, API_POINTER, 260, NULL),
    F("serviceAccountToken", 3, 0, 0, API_POINTER, 435, NULL),
    F("clusterTrustBundle", 4, 0, 0, API_POINTER, 251, NULL),
    F("limits", 0, 0, 0, API_MAP, 692, NULL),
    F("requests", 1, 0, 0, API_MAP, 692, NULL),
    F("hostPath", 0, 0, 0, API_POINTER, 306, NULL),
    F("emptyDir", 1, 0, 0, API_POINTER, 276, NULL),
    F("gcePersistentDisk", 2, 0, 0, API_POINTER, 297, NULL),
    F("awsElasticBlockStore", 3, 0, 0, API_POINTER, 234, NULL),
    F("gitRepo", 4, 0, 0, API_POINTER, 299, NULL),
    F("secret", 5, 0, 0, API_POINTER, 429, NULL),
    F("nfs", 6, 0, 0, API_POINTER, 324, NULL),
    F("iscsi", 7, 0, 0, API_POINTER, 308, NULL),
    F("glusterfs", 8, 0, 0, API_POINTER, 301, NULL),
    F("persistentVolumeClaim", 9, 0, 0, API_POINTER, 358, NULL),
    F("rbd", 10, 0, 0, API_POINTER, 401, NULL),
    F("flexVolume", 11, 0, 0, API_POINTER, 295, NULL),
    F("cinder", 12, 0, 0, API_POINTER, 249, NULL),
    F("cephfs", 13, 0, 0, API_POINTER, 247, NULL),
    F("flocker", 14, 0, 0, API_POINTER, 296, NULL),
    F("downwardAPI", 15, 0, 0, API_POINTER, 275, NULL),
    F("fc", 16, 0, 0, API_POINTER, 293, NULL),
    F("azureFile", 17, 0, 0, API_POINTER, 241, NULL),
    F("configMap", 18, 0, 0, API_POINTER, 261, NULL),
    F("vsphereVolume", 19, 0, 0, API_POINTER, 462, NULL),
    F("quobyte", 20, 0, 0, API_POINTER, 399, NULL),
    F("azureDisk", 21, 0, 0, API_POINTER, 239, NULL),
    F("photonPersistentDisk", 22, 0, 0, API_POINTER, 363, NULL),
    F("projected", 25, 0, 0, API_POINTER, 398, NULL),
    F("portworxVolume", 23, 0, 0, API_POINTER, 392, NULL),
    F("scaleIO", 24, 0, 0, API_POINTER, 419, NULL),
    F("storageos", 26, 0, 0, API_POINTER, 444, NULL),
    F("csi", 27, 0, 0, API_POINTER, 244, NULL),
    F("ephemeral", 28, 0, 0, API_POINTER, 287, NULL),
    F("image", 29, 0, 0, API_POINTER, 309, NULL),
    F("volumePath", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fsType", 1, 0, 0, 0, -1, NULL),
    F("storagePolicyName", 2, 0, 0, 0, -1, NULL),
    F("storagePolicyID", 3, 0, 0, 0, -1, NULL),
    F("weight", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("podAffinityTerm", 1, 0, 0, API_EMITTED | API_REQUIRED, 366, NULL),
    F("gmsaCredentialSpecName", 0, 0, 0, API_POINTER, -1, NULL),
    F("gmsaCredentialSpec", 1, 0, 0, API_POINTER, -1, NULL),
    F("runAsUserName", 2, 0, 0, API_POINTER, -1, NULL),
    F("hostProcess", 3, 0, 0, API_POINTER, -1, NULL),
    F("addresses", 0, 0, 0, API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("conditions", 1, 0, 0, API_EMITTED, 466, NULL),
    F("hostname", 2, 0, 0, API_POINTER, -1, NULL),
    F("targetRef", 3, 0, 0, API_ATOMIC | API_POINTER, 350, NULL),
    F("deprecatedTopology", 4, 0, 0, API_MAP, -1, NULL),
    F("nodeName", 5, 0, 0, API_POINTER, -1, NULL),
    F("zone", 6, 0, 0, API_POINTER, -1, NULL),
    F("hints", 7, 0, 0, API_POINTER, 467, NULL),
    F("ready", 0, 0, 0, API_POINTER, -1, NULL),
    F("serving", 1, 0, 0, API_POINTER, -1, NULL),
    F("terminating", 2, 0, 0, API_POINTER, -1, NULL),
    F("forZones", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 472, NULL),
    F("forNodes", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 471, NULL),
    F("name", 0, 0, 0, API_POINTER, -1, NULL),
    F("protocol", 1, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("port", 2, 0, 0, API_POINTER, -1, NULL),
    F("appProtocol", 3, 0, 0, API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("addressType", 3, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("endpoints", 1, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 465, NULL),
    F("ports", 2, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD, 468, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 469, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("eventTime", 1, 0, 0, API_EMITTED | API_REQUIRED, 719, NULL),
    F("series", 2, 0, 0, API_POINTER, 475, NULL),
    F("reportingController", 3, 0, 0, 0, -1, NULL),
    F("reportingInstance", 4, 0, 0, 0, -1, NULL),
    F("action", 5, 0, 0, 0, -1, NULL),
    F("reason", 6, 0, 0, 0, -1, NULL),
    F("regarding", 7, 0, 0, API_ATOMIC | API_EMITTED, 350, NULL),
    F("related", 8, 0, 0, API_ATOMIC | API_POINTER, 350, NULL),
    F("note", 9, 0, 0, 0, -1, NULL),
    F("type", 10, 0, 0, 0, -1, NULL),
    F("deprecatedSource", 11, 0, 0, API_EMITTED, 291, NULL),
    F("deprecatedFirstTimestamp", 12, 0, 0, API_EMITTED, 733, NULL),
    F("deprecatedLastTimestamp", 13, 0, 0, API_EMITTED, 733, NULL),
    F("deprecatedCount", 14, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 473, NULL),
    F("count", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastObservedTime", 1, 0, 0, API_EMITTED | API_REQUIRED, 719, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 479, NULL),
    F("status", 2, 0, 0, API_EMITTED, 480, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 476, NULL),
    F("selector", 0, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("template", 1, 0, 0, API_EMITTED | API_REQUIRED, 390, NULL),
    F("updateStrategy", 2, 0, 0, API_EMITTED, 481, NULL),
    F("minReadySeconds", 3, 0, 0, 0, -1, NULL),
    F("templateGeneration", 4, 0, 0, 0, -1, NULL),
    F("revisionHistoryLimit", 5, 0, 0, API_POINTER, -1, NULL),
    F("currentNumberScheduled", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("numberMisscheduled", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("desiredNumberScheduled", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("numberReady", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("observedGeneration", 4, 0, 0, 0, -1, NULL),
    F("updatedNumberScheduled", 5, 0, 0, 0, -1, NULL),
    F("numberAvailable", 6, 0, 0, 0, -1, NULL),
    F("numberUnavailable", 7, 0, 0, 0, -1, NULL),
    F("collisionCount", 8, 0, 0, API_POINTER, -1, NULL),
    F("conditions", 9, 0, 0, API_LIST_TOLD | API_MERGE, 477, KEYS_type),
    F("type", 0, 0, 0, 0, -1, NULL),
    F("rollingUpdate", 1, 0, 0, API_POINTER, 516, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 486, NULL),
    F("status", 2, 0, 0, API_EMITTED, 487, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastUpdateTime", 4, 0, 0, API_EMITTED, 733, NULL),
    F("lastTransitionTime", 5, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 2, 0, 0, 0, -1, NULL),
    F("message", 3, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 482, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("updatedAnnotations", 1, 0, 0, API_MAP, -1, NULL),
    F("rollbackTo", 2, 0, 0, API_EMITTED | API_REQUIRED, 515, NULL),
    F("replicas", 0, 0, 0, API_POINTER, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("template", 2, 0, 0, API_EMITTED | API_REQUIRED, 390, NULL),
    F("strategy", 3, 0, 0, API_EMITTED | API_RETAIN_KEYS, 488, NULL),
    F("minReadySeconds", 4, 0, 0, 0, -1, NULL),
    F("revisionHistoryLimit", 5, 0, 0, API_POINTER, -1, NULL),
    F("paused", 6, 0, 0, 0, -1, NULL),
    F("rollbackTo", 7, 0, 0, API_POINTER, 515, NULL),
    F("progressDeadlineSeconds", 8, 0, 0, API_POINTER, -1, NULL),
    F("observedGeneration", 0, 0, 0, 0, -1, NULL),
    F("replicas", 1, 0, 0, 0, -1, NULL),
    F("updatedReplicas", 2, 0, 0, 0, -1, NULL),
    F("readyReplicas", 6, 0, 0, 0, -1, NULL),
    F("availableReplicas", 3, 0, 0, 0, -1, NULL),
    F("unavailableReplicas", 4, 0, 0, 0, -1, NULL),
    F("terminatingReplicas", 8, 0, 0, API_POINTER, -1, NULL),
    F("conditions", 5, 0, 0, API_LIST_TOLD | API_MERGE, 483, KEYS_type),
    F("collisionCount", 7, 0, 0, API_POINTER, -1, NULL),
    F("type", 0, 0, 0, 0, -1, NULL),
    F("rollingUpdate", 1, 0, 0, API_POINTER, 517, NULL),
    F("path", 0, 0, 0, 0, -1, NULL),
    F("pathType", 2, 0, 0, API_POINTER, -1, NULL),
    F("backend", 1, 0, 0, API_EMITTED | API_REQUIRED, 493, NULL),
    F("paths", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 489, NULL),
    F("cidr", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("except", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 500, NULL),
    F("status", 2, 0, 0, API_EMITTED, 501, NULL),
    F("serviceName", 0, 0, 0, 0, -1, NULL),
    F("servicePort", 1, 0, 0, API_EMITTED, 742, NULL),
    F("resource", 2, 0, 0, API_ATOMIC | API_POINTER, 452, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 492, NULL),
    F("ip", 0, 0, 0, 0, -1, NULL),
    F("hostname", 1, 0, 0, 0, -1, NULL),
    F("ports", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 497, NULL),
    F("ingress", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 495, NULL),
    F("port", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("protocol", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("error", 2, 0, 0, API_POINTER, -1, NULL),
    F("host", 0, 0, 0, 0, -1, NULL),
    F("http", 0, 2, 0, API_POINTER, 490, NULL),
    F("http", 0, 0, 0, API_POINTER, 490, NULL),
    F("ingressClassName", 3, 0, 0, API_POINTER, -1, NULL),
    F("backend", 0, 0, 0, API_POINTER, 493, NULL),
    F("tls", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 502, NULL),
    F("rules", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 498, NULL),
    F("loadBalancer", 0, 0, 0, API_EMITTED, 496, NULL),
    F("hosts", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("secretName", 1, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 509, NULL),
    F("ports", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 508, NULL),
    F("to", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 507, NULL),
    F("ports", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 508, NULL),
    F("from", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 507, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 503, NULL),
    F("podSelector", 0, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("namespaceSelector", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("ipBlock", 2, 0, 0, API_POINTER, 491, NULL),
    F("protocol", 0, 0, 0, API_POINTER, -1, NULL),
    F("port", 1, 0, 0, API_POINTER, 742, NULL),
    F("endPort", 2, 0, 0, API_POINTER, -1, NULL),
    F("podSelector", 0, 0, 0, API_ATOMIC | API_EMITTED | API_REQUIRED, 713, NULL),
    F("ingress", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 505, NULL),
    F("egress", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 504, NULL),
    F("policyTypes", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 513, NULL),
    F("status", 2, 0, 0, API_EMITTED, 514, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 510, NULL),
    F("replicas", 0, 0, 0, API_POINTER, -1, NULL),
    F("minReadySeconds", 3, 0, 0, 0, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("template", 2, 0, 0, API_EMITTED, 390, NULL),
    F("replicas", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fullyLabeledReplicas", 1, 0, 0, 0, -1, NULL),
    F("readyReplicas", 3, 0, 0, 0, -1, NULL),
    F("availableReplicas", 4, 0, 0, 0, -1, NULL),
    F("terminatingReplicas", 6, 0, 0, API_POINTER, -1, NULL),
    F("observedGeneration", 2, 0, 0, 0, -1, NULL),
    F("conditions", 5, 0, 0, API_LIST_TOLD | API_MERGE, 511, KEYS_type),
    F("revision", 0, 0, 0, 0, -1, NULL),
    F("maxUnavailable", 0, 0, 0, API_POINTER, 742, NULL),
    F("maxSurge", 1, 0, 0, API_POINTER, 742, NULL),
    F("maxUnavailable", 0, 0, 0, API_POINTER, 742, NULL),
    F("maxSurge", 1, 0, 0, API_POINTER, 742, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 519, NULL),
    F("status", 2, 0, 0, API_EMITTED, 520, NULL),
    F("replicas", 0, 0, 0, 0, -1, NULL),
    F("replicas", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_MAP | API_MAP_TOLD, -1, NULL),
    F("targetSelector", 2, 0, 0, 0, -1, NULL),
    F("nominalConcurrencyShares", 0, 0, 0, API_POINTER, -1, NULL),
    F("lendablePercent", 1, 0, 0, API_POINTER, -1, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 526, NULL),
    F("status", 2, 0, 0, API_EMITTED, 527, NULL),
    F("type", 0, 0, 0, 0, -1, NULL),
    F("status", 1, 0, 0, 0, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 523, NULL),
    F("priorityLevelConfiguration", 0, 0, 0, API_EMITTED | API_REQUIRED, 536, NULL),
    F("matchingPrecedence", 1, 0, 0, API_EMITTED, -1, NULL),
    F("distinguisherMethod", 2, 0, 0, API_POINTER, 522, NULL),
    F("rules", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, 532, NULL),
    F("conditions", 0, 0, 0, API_LIST_TOLD | API_MERGE, 524, KEYS_type),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("queuing", 1, 0, 0, API_POINTER, 539, NULL),
    F("nominalConcurrencyShares", 0, 0, 0, API_EMITTED | API_POINTER, -1, NULL),
    F("limitResponse", 1, 0, 0, API_EMITTED, 529, NULL),
    F("lendablePercent", 2, 0, 0, API_POINTER, -1, NULL),
    F("borrowingLimitPercent", 3, 0, 0, API_POINTER, -1, NULL),
    F("verbs", 0, 0, 0, API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("nonResourceURLs", 1, 0, 0, API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("subjects", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 542, NULL),
    F("resourceRules", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 540, NULL),
    F("nonResourceRules", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 531, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 537, NULL),
    F("status", 2, 0, 0, API_EMITTED, 538, NULL),
    F("type", 0, 0, 0, 0, -1, NULL),
    F("status", 1, 0, 0, 0, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 533, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("limited", 1, 0, 0, API_POINTER, 530, NULL),
    F("exempt", 2, 0, 0, API_POINTER, 521, NULL),
    F("conditions", 0, 0, 0, API_LIST_TOLD | API_MERGE, 534, KEYS_type),
    F("queues", 0, 0, 0, API_EMITTED, -1, NULL),
    F("handSize", 1, 0, 0, API_EMITTED, -1, NULL),
    F("queueLengthLimit", 2, 0, 0, API_EMITTED, -1, NULL),
    F("verbs", 0, 0, 0, API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("apiGroups", 1, 0, 0, API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("resources", 2, 0, 0, API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("clusterScope", 3, 0, 0, 0, -1, NULL),
    F("namespaces", 4, 0, 0, API_EMITTED | API_LIST_TOLD, -1, NULL),
    F("namespace", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kind", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("user", 1, 0, 0, API_POINTER, 543, NULL),
    F("group", 2, 0, 0, API_POINTER, 528, NULL),
    F("serviceAccount", 3, 0, 0, API_POINTER, 541, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("path", 0, 0, 0, 0, -1, NULL),
    F("pathType", 2, 0, 0, API_EMITTED | API_ENUM_TOLD | API_POINTER | API_REQUIRED, -1, NULL),
    F("backend", 1, 0, 0, API_EMITTED | API_REQUIRED, 551, NULL),
    F("paths", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 544, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 548, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 546, NULL),
    F("parentRef", 0, 0, 0, API_POINTER | API_REQUIRED, 573, NULL),
    F("cidr", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("except", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 563, NULL),
    F("status", 2, 0, 0, API_EMITTED, 564, NULL),
    F("service", 1, 0, 0, API_POINTER, 562, NULL),
    F("resource", 0, 0, 0, API_ATOMIC | API_POINTER, 452, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 555, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 552, NULL),
    F("apiGroup", 0, 0, 0, API_POINTER, -1, NULL),
    F("kind", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("scope", 3, 0, 0, API_EMITTED | API_POINTER, -1, NULL),
    F("namespace", 4, 0, 0, API_POINTER, -1, NULL),
    F("controller", 0, 0, 0, 0, -1, NULL),
    F("parameters", 1, 0, 0, API_POINTER, 554, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 550, NULL),
    F("ip", 0, 0, 0, 0, -1, NULL),
    F("hostname", 1, 0, 0, 0, -1, NULL),
    F("ports", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 559, NULL),
    F("ingress", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 557, NULL),
    F("port", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("protocol", 1, 0, 0, API_EMITTED | API_ENUM_TOLD | API_REQUIRED, -1, NULL),
    F("error", 2, 0, 0, API_POINTER, -1, NULL),
    F("host", 0, 0, 0, 0, -1, NULL),
    F("http", 0, 2, 0, API_POINTER, 545, NULL),
    F("http", 0, 0, 0, API_POINTER, 545, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("port", 1, 0, 0, API_ATOMIC | API_EMITTED, 574, NULL),
    F("ingressClassName", 3, 0, 0, API_POINTER, -1, NULL),
    F("defaultBackend", 0, 0, 0, API_POINTER, 551, NULL),
    F("tls", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 565, NULL),
    F("rules", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 560, NULL),
    F("loadBalancer", 0, 0, 0, API_EMITTED, 558, NULL),
    F("hosts", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("secretName", 1, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 572, NULL),
    F("ports", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 571, NULL),
    F("to", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 570, NULL),
    F("ports", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 571, NULL),
    F("from", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 570, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 566, NULL),
    F("podSelector", 0, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("namespaceSelector", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("ipBlock", 2, 0, 0, API_POINTER, 549, NULL),
    F("protocol", 0, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("port", 1, 0, 0, API_POINTER, 742, NULL),
    F("endPort", 2, 0, 0, API_POINTER, -1, NULL),
    F("podSelector", 0, 0, 0, API_ATOMIC | API_EMITTED | API_REQUIRED, 713, NULL),
    F("ingress", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 568, NULL),
    F("egress", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 567, NULL),
    F("policyTypes", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("group", 0, 0, 0, 0, -1, NULL),
    F("resource", 1, 0, 0, API_REQUIRED, -1, NULL),
    F("namespace", 2, 0, 0, 0, -1, NULL),
    F("name", 3, 0, 0, API_REQUIRED, -1, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("number", 1, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 577, NULL),
    F("status", 2, 0, 0, API_EMITTED, 578, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 575, NULL),
    F("cidrs", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("conditions", 0, 0, 0, API_LIST_TOLD | API_MERGE, 700, KEYS_type),
    F("podFixed", 0, 0, 0, API_MAP, 692, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("handler", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("overhead", 2, 0, 0, API_POINTER, 579, NULL),
    F("scheduling", 3, 0, 0, API_POINTER, 582, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 580, NULL),
    F("nodeSelector", 0, 0, 0, API_ATOMIC | API_MAP | API_MAP_TOLD, -1, NULL),
    F("tolerations", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 448, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("deleteOptions", 1, 0, 0, API_POINTER, 702, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 586, NULL),
    F("status", 2, 0, 0, API_EMITTED, 587, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 584, NULL),
    F("minAvailable", 0, 0, 0, API_POINTER, 742, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_POINTER | API_REPLACE, 713, NULL),
    F("maxUnavailable", 2, 0, 0, API_POINTER, 742, NULL),
    F("unhealthyPodEvictionPolicy", 3, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("observedGeneration", 0, 0, 0, 0, -1, NULL),
    F("disruptedPods", 1, 0, 0, API_MAP, 733, NULL),
    F("disruptionsAllowed", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("currentHealthy", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("desiredHealthy", 4, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("expectedPods", 5, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("conditions", 6, 0, 0, API_LIST_TOLD | API_MERGE, 700, KEYS_type),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("deleteOptions", 1, 0, 0, API_POINTER, 702, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 591, NULL),
    F("status", 2, 0, 0, API_EMITTED, 592, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 589, NULL),
    F("minAvailable", 0, 0, 0, API_POINTER, 742, NULL),
    F("selector", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("maxUnavailable", 2, 0, 0, API_POINTER, 742, NULL),
    F("unhealthyPodEvictionPolicy", 3, 0, 0, API_POINTER, -1, NULL),
    F("observedGeneration", 0, 0, 0, 0, -1, NULL),
    F("disruptedPods", 1, 0, 0, API_MAP, 733, NULL),
    F("disruptionsAllowed", 2, 0, 0, API_EMITTED, -1, NULL),
    F("currentHealthy", 3, 0, 0, API_EMITTED, -1, NULL),
    F("desiredHealthy", 4, 0, 0, API_EMITTED, -1, NULL),
    F("expectedPods", 5, 0, 0, API_EMITTED, -1, NULL),
    F("conditions", 6, 0, 0, API_LIST_TOLD | API_MERGE, 700, KEYS_type),
    F("clusterRoleSelectors", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 713, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("rules", 1, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD, 598, NULL),
    F("aggregationRule", 2, 0, 0, API_POINTER, 593, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("subjects", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 604, NULL),
    F("roleRef", 2, 0, 0, API_ATOMIC | API_EMITTED | API_REQUIRED, 603, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 595, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 594, NULL),
    F("verbs", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("apiGroups", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("resources", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("resourceNames", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("nonResourceURLs", 4, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("rules", 1, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD, 598, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("subjects", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 604, NULL),
    F("roleRef", 2, 0, 0, API_ATOMIC | API_EMITTED | API_REQUIRED, 603, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 600, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 599, NULL),
    F("apiGroup", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kind", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kind", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("apiGroup", 1, 0, 0, 0, -1, NULL),
    F("name", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("namespace", 3, 0, 0, 0, -1, NULL),
    F("driver", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("pool", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("device", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("conditions", 3, 0, 0, API_EMITTED | API_LIST_TOLD, 700, KEYS_type),
    F("data", 4, 0, 0, API_POINTER, 739, NULL),
    F("networkData", 5, 0, 0, API_POINTER, 626, NULL),
    F("devices", 0, 0, 0, API_EMITTED, 610, NULL),
    F("nodeSelector", 1, 0, 0, API_POINTER, 342, NULL),
    F("expression", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("attributes", 1, 0, 0, API_MAP, 611, NULL),
    F("capacity", 2, 0, 0, API_MAP, 612, NULL),
    F("source", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("requests", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("opaque", 0, 3, 0, API_POINTER, 627, NULL),
    F("results", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 622, NULL),
    F("config", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 609, NULL),
    F("int", 0, 0, 0, API_POINTER, -1, NULL),
    F("bool", 1, 0, 0, API_POINTER, -1, NULL),
    F("string", 2, 0, 0, API_POINTER, -1, NULL),
    F("version", 3, 0, 0, API_POINTER, -1, NULL),
    F("value", 0, 0, 0, API_EMITTED | API_REQUIRED, 692, NULL),
    F("requests", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD, 621, NULL),
    F("constraints", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 620, NULL),
    F("config", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 614, NULL),
    F("requests", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("opaque", 0, 2, 0, API_POINTER, 627, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 618, NULL),
    F("opaque", 0, 1, 0, API_POINTER, 627, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 615, NULL),
    F("selectors", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, 623, NULL),
    F("config", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 616, NULL),
    F("opaque", 0, 0, 0, API_POINTER, 627, NULL),
    F("requests", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("matchAttribute", 1, 0, 0, API_POINTER, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("exactly", 1, 0, 0, API_POINTER, 625, NULL),
    F("firstAvailable", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 624, NULL),
    F("request", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("driver", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("pool", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("device", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("adminAccess", 4, 0, 0, API_POINTER, -1, NULL),
    F("cel", 0, 0, 0, API_POINTER, 607, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("deviceClassName", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("selectors", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, 623, NULL),
    F("allocationMode", 3, 0, 0, 0, -1, NULL),
    F("count", 4, 0, 0, 0, -1, NULL),
    F("deviceClassName", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("selectors", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 623, NULL),
    F("allocationMode", 2, 0, 0, 0, -1, NULL),
    F("count", 3, 0, 0, 0, -1, NULL),
    F("adminAccess", 4, 0, 0, API_POINTER, -1, NULL),
    F("interfaceName", 0, 0, 0, 0, -1, NULL),
    F("ips", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("hardwareAddress", 2, 0, 0, 0, -1, NULL),
    F("driver", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("parameters", 1, 0, 0, API_EMITTED | API_REQUIRED, 739, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 631, NULL),
    F("status", 2, 0, 0, API_EMITTED, 632, NULL),
    F("apiGroup", 0, 0, 0, 0, -1, NULL),
    F("resource", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("uid", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 628, NULL),
    F("devices", 0, 0, 0, API_EMITTED, 613, NULL),
    F("allocation", 0, 0, 0, API_POINTER, 606, NULL),
    F("reservedFor", 1, 0, 0, API_LIST_TOLD | API_MERGE, 629, KEYS_uid),
    F("devices", 2, 0, 0, API_LIST_TOLD, 605, KEYS_driver_device_pool),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 635, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 633, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 631, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("generation", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("resourceSliceCount", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 639, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 637, NULL),
    F("driver", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("pool", 1, 0, 0, API_EMITTED | API_REQUIRED, 636, NULL),
    F("nodeName", 2, 0, 0, API_POINTER, -1, NULL),
    F("nodeSelector", 3, 0, 0, API_POINTER, 342, NULL),
    F("allNodes", 4, 0, 0, API_POINTER, -1, NULL),
    F("devices", 5, 0, 0, API_ATOMIC | API_LIST_TOLD, 608, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("value", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("globalDefault", 2, 0, 0, 0, -1, NULL),
    F("description", 3, 0, 0, 0, -1, NULL),
    F("preemptionPolicy", 4, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 640, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 644, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 642, NULL),
    F("attachRequired", 0, 0, 0, API_POINTER, -1, NULL),
    F("podInfoOnMount", 1, 0, 0, API_POINTER, -1, NULL),
    F("volumeLifecycleModes", 2, 0, 0, API_LIST_TOLD, -1, NULL),
    F("storageCapacity", 3, 0, 0, API_POINTER, -1, NULL),
    F("fsGroupPolicy", 4, 0, 0, API_POINTER, -1, NULL),
    F("tokenRequests", 5, 0, 0, API_ATOMIC | API_LIST_TOLD, 653, NULL),
    F("requiresRepublish", 6, 0, 0, API_POINTER, -1, NULL),
    F("seLinuxMount", 7, 0, 0, API_POINTER, -1, NULL),
    F("nodeAllocatableUpdatePeriodSeconds", 8, 0, 0, API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 648, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("nodeID", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("topologyKeys", 2, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD, -1, NULL),
    F("allocatable", 3, 0, 0, API_POINTER, 662, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 645, NULL),
    F("drivers", 0, 0, 0, API_EMITTED | API_LIST_TOLD | API_MERGE | API_REQUIRED, 646, KEYS_name),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("nodeTopology", 1, 0, 0, API_ATOMIC | API_POINTER, 713, NULL),
    F("storageClassName", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("capacity", 3, 0, 0, API_POINTER, 692, NULL),
    F("maximumVolumeSize", 4, 0, 0, API_POINTER, 692, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 649, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("provisioner", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("parameters", 2, 0, 0, API_MAP, -1, NULL),
    F("reclaimPolicy", 3, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("mountOptions", 4, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("allowVolumeExpansion", 5, 0, 0, API_POINTER, -1, NULL),
    F("volumeBindingMode", 6, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("allowedTopologies", 7, 0, 0, API_ATOMIC | API_LIST_TOLD, 450, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 651, NULL),
    F("audience", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("expirationSeconds", 1, 0, 0, API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 657, NULL),
    F("status", 2, 0, 0, API_EMITTED, 658, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 654, NULL),
    F("persistentVolumeName", 0, 0, 0, API_POINTER, -1, NULL),
    F("inlineVolumeSpec", 1, 0, 0, API_POINTER, 361, NULL),
    F("attacher", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("source", 1, 0, 0, API_EMITTED | API_REQUIRED, 656, NULL),
    F("nodeName", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("attached", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("attachmentMetadata", 1, 0, 0, API_MAP, -1, NULL),
    F("attachError", 2, 0, 0, API_POINTER, 661, NULL),
    F("detachError", 3, 0, 0, API_POINTER, 661, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("driverName", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("parameters", 2, 0, 0, API_MAP, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 659, NULL),
    F("time", 0, 0, 0, API_EMITTED, 733, NULL),
    F("message", 1, 0, 0, 0, -1, NULL),
    F("errorCode", 2, 0, 0, API_POINTER, -1, NULL),
    F("count", 0, 0, 0, API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("driverName", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("parameters", 2, 0, 0, API_MAP, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 663, NULL),
    F("uid", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("desiredAPIVersion", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("objects", 2, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 739, NULL),
    F("uid", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("convertedObjects", 1, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 739, NULL),
    F("result", 2, 0, 0, API_EMITTED | API_REQUIRED, 729, NULL),
    F("request", 0, 0, 0, API_POINTER, 665, NULL),
    F("response", 1, 0, 0, API_POINTER, 666, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("type", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("format", 2, 0, 0, 0, -1, NULL),
    F("description", 3, 0, 0, 0, -1, NULL),
    F("priority", 4, 0, 0, 0, -1, NULL),
    F("jsonPath", 5, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("strategy", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("webhook", 1, 0, 0, API_POINTER, 691, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED | API_REQUIRED, 674, NULL),
    F("status", 2, 0, 0, API_EMITTED, 675, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, API_EMITTED, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 670, NULL),
    F("plural", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("singular", 1, 0, 0, 0, -1, NULL),
    F("shortNames", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("kind", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("listKind", 4, 0, 0, 0, -1, NULL),
    F("categories", 5, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("group", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("names", 1, 0, 0, API_EMITTED | API_REQUIRED, 673, NULL),
    F("scope", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("versions", 3, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 676, NULL),
    F("conversion", 4, 0, 0, API_POINTER, 669, NULL),
    F("preserveUnknownFields", 5, 0, 0, 0, -1, NULL),
    F("conditions", 0, 0, 0, API_EMITTED | API_LIST_TOLD, 671, KEYS_type),
    F("acceptedNames", 1, 0, 0, API_EMITTED, 673, NULL),
    F("storedVersions", 2, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("served", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("storage", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("deprecated", 6, 0, 0, 0, -1, NULL),
    F("deprecationWarning", 7, 0, 0, API_POINTER, -1, NULL),
    F("schema", 3, 0, 0, API_POINTER, 680, NULL),
    F("subresources", 4, 0, 0, API_POINTER, 679, NULL),
    F("additionalPrinterColumns", 5, 0, 0, API_ATOMIC | API_LIST_TOLD, 668, NULL),
    F("selectableFields", 8, 0, 0, API_ATOMIC | API_LIST_TOLD, 687, NULL),
    F("specReplicasPath", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("statusReplicasPath", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("labelSelectorPath", 2, 0, 0, API_POINTER, -1, NULL),
    F("status", 0, 0, 0, API_POINTER, 678, NULL),
    F("scale", 1, 0, 0, API_POINTER, 677, NULL),
    F("openAPIV3Schema", 0, 0, 0, API_POINTER, 683, NULL),
    F("description", 0, 0, 0, 0, -1, NULL),
    F("url", 1, 0, 0, 0, -1, NULL),
    F("raw", 0, 0, 0, 0, -1, NULL),
    F("id", 0, 0, 0, 0, -1, NULL),
    F("$schema", 1, 0, 0, 0, -1, NULL),
    F("$ref", 2, 0, 0, API_POINTER, -1, NULL),
    F("description", 3, 0, 0, 0, -1, NULL),
    F("type", 4, 0, 0, 0, -1, NULL),
    F("format", 5, 0, 0, 0, -1, NULL),
    F("title", 6, 0, 0, 0, -1, NULL),
    F("default", 7, 0, 0, API_POINTER, 682, NULL),
    F("maximum", 8, 0, 0, API_POINTER, -1, NULL),
    F("exclusiveMaximum", 9, 0, 0, 0, -1, NULL),
    F("minimum", 10, 0, 0, API_POINTER, -1, NULL),
    F("exclusiveMinimum", 11, 0, 0, 0, -1, NULL),
    F("maxLength", 12, 0, 0, API_POINTER, -1, NULL),
    F("minLength", 13, 0, 0, API_POINTER, -1, NULL),
    F("pattern", 14, 0, 0, 0, -1, NULL),
    F("maxItems", 15, 0, 0, API_POINTER, -1, NULL),
    F("minItems", 16, 0, 0, API_POINTER, -1, NULL),
    F("uniqueItems", 17, 0, 0, 0, -1, NULL),
    F("multipleOf", 18, 0, 0, API_POINTER, -1, NULL),
    F("enum", 19, 0, 0, API_ATOMIC | API_LIST_TOLD, 682, NULL),
    F("maxProperties", 20, 0, 0, API_POINTER, -1, NULL),
    F("minProperties", 21, 0, 0, API_POINTER, -1, NULL),
    F("required", 22, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("items", 23, 0, 0, API_POINTER, 684, NULL),
    F("allOf", 24, 0, 0, API_ATOMIC | API_LIST_TOLD, 683, NULL),
    F("oneOf", 25, 0, 0, API_ATOMIC | API_LIST_TOLD, 683, NULL),
    F("anyOf", 26, 0, 0, API_ATOMIC | API_LIST_TOLD, 683, NULL),
    F("not", 27, 0, 0, API_POINTER, 683, NULL),
    F("properties", 28, 0, 0, API_MAP, 683, NULL),
    F("additionalProperties", 29, 0, 0, API_POINTER, 685, NULL),
    F("patternProperties", 30, 0, 0, API_MAP, 683, NULL),
    F("dependencies", 31, 0, 0, API_MAP, 686, NULL),
    F("additionalItems", 32, 0, 0, API_POINTER, 685, NULL),
    F("definitions", 33, 0, 0, API_MAP, 683, NULL),
    F("externalDocs", 34, 0, 0, API_POINTER, 681, NULL),
    F("example", 35, 0, 0, API_POINTER, 682, NULL),
    F("nullable", 36, 0, 0, 0, -1, NULL),
    F("x-kubernetes-preserve-unknown-fields", 37, 0, 0, API_POINTER, -1, NULL),
    F("x-kubernetes-embedded-resource", 38, 0, 0, 0, -1, NULL),
    F("x-kubernetes-int-or-string", 39, 0, 0, 0, -1, NULL),
    F("x-kubernetes-list-map-keys", 40, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("x-kubernetes-list-type", 41, 0, 0, API_POINTER, -1, NULL),
    F("x-kubernetes-map-type", 42, 0, 0, API_POINTER, -1, NULL),
    F("x-kubernetes-validations", 43, 0, 0, API_LIST_TOLD | API_MERGE, 689, KEYS_rule),
    F("schema", 0, 0, 0, API_POINTER, 683, NULL),
    F("jSONSchemas", 1, 0, 0, API_ATOMIC, 683, NULL),
    F("allows", 0, 0, 0, 0, -1, NULL),
    F("schema", 1, 0, 0, API_POINTER, 683, NULL),
    F("schema", 0, 0, 0, API_POINTER, 683, NULL),
    F("property", 1, 0, 0, API_ATOMIC, -1, NULL),
    F("jsonPath", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("namespace", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("path", 2, 0, 0, API_POINTER, -1, NULL),
    F("port", 3, 0, 0, API_POINTER, -1, NULL),
    F("rule", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("message", 1, 0, 0, 0, -1, NULL),
    F("messageExpression", 2, 0, 0, 0, -1, NULL),
    F("reason", 3, 0, 0, API_ENUM_TOLD | API_POINTER, -1, NULL),
    F("fieldPath", 4, 0, 0, 0, -1, NULL),
    F("optionalOldSelf", 5, 0, 0, API_POINTER, -1, NULL),
    F("url", 2, 0, 0, API_POINTER, -1, NULL),
    F("service", 0, 0, 0, API_POINTER, 688, NULL),
    F("caBundle", 1, 0, 0, 0, -1, NULL),
    F("clientConfig", 0, 0, 0, API_POINTER, 690, NULL),
    F("conversionReviewVersions", 1, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("string", 0, 0, 0, 0, -1, NULL),
    F("", 0, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("versions", 1, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 710, NULL),
    F("preferredVersion", 2, 0, 0, API_EMITTED, 710, NULL),
    F("serverAddressByClientCIDRs", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, 728, NULL),
    F("groups", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 694, NULL),
    F("name", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("singularName", 5, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("namespaced", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("group", 7, 0, 0, 0, -1, NULL),
    F("version", 8, 0, 0, 0, -1, NULL),
    F("kind", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("verbs", 3, 0, 0, API_EMITTED | API_REQUIRED, 737, NULL),
    F("shortNames", 4, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("categories", 6, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("storageVersionHash", 9, 0, 0, 0, -1, NULL),
    F("groupVersion", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("resources", 1, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 696, NULL),
    F("versions", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("serverAddressByClientCIDRs", 1, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, 728, NULL),
    F("dryRun", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("force", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("fieldManager", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("observedGeneration", 2, 0, 0, 0, -1, NULL),
    F("lastTransitionTime", 3, 0, 0, API_EMITTED | API_REQUIRED, 733, NULL),
    F("reason", 4, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("message", 5, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("dryRun", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("fieldManager", 1, 0, 0, 0, -1, NULL),
    F("fieldValidation", 2, 0, 0, 0, -1, NULL),
    F("gracePeriodSeconds", 0, 0, 0, API_POINTER, -1, NULL),
    F("preconditions", 1, 0, 0, API_POINTER, 726, NULL),
    F("orphanDependents", 2, 0, 0, API_POINTER, -1, NULL),
    F("propagationPolicy", 3, 0, 0, API_POINTER, -1, NULL),
    F("dryRun", 4, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("ignoreStoreReadErrorWithClusterBreakingPotential", 5, 0, 0, API_POINTER, -1, NULL),
    F("duration", 0, 0, 0, 0, -1, NULL),
    F("key", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("operator", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("values", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("Raw", 0, 0, 0, 0, -1, NULL),
    F("resourceVersion", 0, 0, 0, 0, -1, NULL),
    F("group", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kind", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("group", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("resource", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("group", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("version", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("groupVersion", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("version", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("group", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("version", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kind", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("group", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("version", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("resource", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("matchLabels", 0, 0, 0, API_MAP, -1, NULL),
    F("matchExpressions", 1, 0, 0, API_ATOMIC | API_LIST_TOLD, 714, NULL),
    F("key", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("operator", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("values", 2, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 739, NULL),
    F("selfLink", 0, 0, 0, 0, -1, NULL),
    F("resourceVersion", 1, 0, 0, 0, -1, NULL),
    F("continue", 2, 0, 0, 0, -1, NULL),
    F("remainingItemCount", 3, 0, 0, API_POINTER, -1, NULL),
    F("labelSelector", 0, 0, 0, 0, -1, NULL),
    F("fieldSelector", 1, 0, 0, 0, -1, NULL),
    F("watch", 2, 0, 0, 0, -1, NULL),
    F("allowWatchBookmarks", 7, 0, 0, 0, -1, NULL),
    F("resourceVersion", 3, 0, 0, 0, -1, NULL),
    F("resourceVersionMatch", 8, 0, 0, 0, -1, NULL),
    F("timeoutSeconds", 4, 0, 0, API_POINTER, -1, NULL),
    F("limit", 5, 0, 0, 0, -1, NULL),
    F("continue", 6, 0, 0, 0, -1, NULL),
    F("sendInitialEvents", 9, 0, 0, API_POINTER, -1, NULL),
    F("manager", 0, 0, 0, 0, -1, NULL),
    F("operation", 1, 0, 0, 0, -1, NULL),
    F("apiVersion", 2, 0, 0, 0, -1, NULL),
    F("time", 3, 0, 0, API_POINTER, 733, NULL),
    F("fieldsType", 4, 0, 0, 0, -1, NULL),
    F("fieldsV1", 5, 0, 0, API_POINTER, 705, NULL),
    F("subresource", 6, 0, 0, 0, -1, NULL),
    F("seconds", 0, 0, 0, API_POINTER, -1, NULL),
    F("nanos", 1, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("generateName", 1, 0, 0, 0, -1, NULL),
    F("namespace", 2, 0, 0, 0, -1, NULL),
    F("selfLink", 3, 0, 0, 0, -1, NULL),
    F("uid", 4, 0, 0, 0, -1, NULL),
    F("resourceVersion", 5, 0, 0, 0, -1, NULL),
    F("generation", 6, 0, 0, 0, -1, NULL),
    F("creationTimestamp", 7, 0, 0, API_EMITTED, 733, NULL),
    F("deletionTimestamp", 8, 0, 0, API_POINTER, 733, NULL),
    F("deletionGracePeriodSeconds", 9, 0, 0, API_POINTER, -1, NULL),
    F("labels", 10, 0, 0, API_MAP, -1, NULL),
    F("annotations", 11, 0, 0, API_MAP, -1, NULL),
    F("ownerReferences", 12, 0, 0, API_LIST_TOLD | API_MERGE, 721, KEYS_uid),
    F("finalizers", 13, 0, 0, API_LIST_TOLD | API_MERGE, -1, NULL),
    F("managedFields", 14, 0, 0, API_ATOMIC | API_LIST_TOLD, 718, NULL),
    F("apiVersion", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kind", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("name", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("uid", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("controller", 4, 0, 0, API_POINTER, -1, NULL),
    F("blockOwnerDeletion", 5, 0, 0, API_POINTER, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 722, NULL),
    F("dryRun", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("force", 1, 0, 0, API_POINTER, -1, NULL),
    F("fieldManager", 2, 0, 0, 0, -1, NULL),
    F("fieldValidation", 3, 0, 0, 0, -1, NULL),
    F("uid", 0, 0, 0, API_POINTER, -1, NULL),
    F("resourceVersion", 1, 0, 0, API_POINTER, -1, NULL),
    F("paths", 0, 0, 0, API_ATOMIC | API_EMITTED | API_LIST_TOLD | API_REQUIRED, -1, NULL),
    F("clientCIDR", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("serverAddress", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("status", 1, 0, 0, 0, -1, NULL),
    F("message", 2, 0, 0, 0, -1, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("details", 4, 0, 0, API_LIST_TOLD | API_POINTER, 731, NULL),
    F("code", 5, 0, 0, 0, -1, NULL),
    F("reason", 0, 0, 0, 0, -1, NULL),
    F("message", 1, 0, 0, 0, -1, NULL),
    F("field", 2, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("group", 1, 0, 0, 0, -1, NULL),
    F("kind", 2, 0, 0, 0, -1, NULL),
    F("uid", 5, 0, 0, 0, -1, NULL),
    F("causes", 3, 0, 0, API_ATOMIC | API_LIST_TOLD, 730, NULL),
    F("retryAfterSeconds", 4, 0, 0, 0, -1, NULL),
    F("includeObject", 0, 0, 0, 0, -1, NULL),
    F("seconds", 0, 0, 0, API_POINTER, -1, NULL),
    F("nanos", 1, 0, 0, 0, -1, NULL),
    F("seconds", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("nanos", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("kind", 0, 0, 0, 0, -1, NULL),
    F("apiVersion", 1, 0, 0, 0, -1, NULL),
    F("dryRun", 0, 0, 0, API_ATOMIC | API_LIST_TOLD, -1, NULL),
    F("fieldManager", 1, 0, 0, 0, -1, NULL),
    F("fieldValidation", 2, 0, 0, 0, -1, NULL),
    F("items", 0, 0, 0, API_ATOMIC, -1, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("object", 1, 0, 0, API_EMITTED | API_REQUIRED, 739, NULL),
    F("raw", 0, 0, 0, 0, -1, NULL),
    F("apiVersion", 0, 0, 0, 0, -1, NULL),
    F("kind", 1, 0, 0, 0, -1, NULL),
    F("typeMeta", 0, 0, 0, API_REQUIRED, 740, NULL),
    F("contentEncoding", 2, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("contentType", 3, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("raw", 1, 0, 0, 0, -1, NULL),
    F("type", 0, 0, 0, 0, -1, NULL),
    F("intVal", 1, 0, 0, 0, -1, NULL),
    F("strVal", 2, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 720, NULL),
    F("spec", 1, 0, 0, API_EMITTED, 746, NULL),
    F("status", 2, 0, 0, API_EMITTED, 747, NULL),
    F("type", 0, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("status", 1, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("lastTransitionTime", 2, 0, 0, 0, 733, NULL),
    F("reason", 3, 0, 0, 0, -1, NULL),
    F("message", 4, 0, 0, 0, -1, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST | API_REQUIRED, 743, NULL),
    F("service", 0, 0, 0, API_POINTER, 748, NULL),
    F("group", 1, 0, 0, 0, -1, NULL),
    F("version", 2, 0, 0, 0, -1, NULL),
    F("insecureSkipTLSVerify", 3, 0, 0, 0, -1, NULL),
    F("caBundle", 4, 0, 0, API_LIST_TOLD, -1, NULL),
    F("groupPriorityMinimum", 5, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("versionPriority", 6, 0, 0, API_EMITTED | API_REQUIRED, -1, NULL),
    F("conditions", 0, 0, 0, API_LIST_TOLD | API_MERGE, 744, KEYS_type),
    F("namespace", 0, 0, 0, 0, -1, NULL),
    F("name", 1, 0, 0, 0, -1, NULL),
    F("port", 2, 0, 0, 0, -1, NULL),
    F("name", 0, 0, 0, 0, -1, NULL),
    F("usage", 1, 0, 0, API_MAP, 692, NULL),
    F("metadata", 0, 0, 0, 0, 720, NULL),
    F("timestamp", 1, 0, 0, 0, 733, NULL),
    F("window", 2, 0, 0, 0, 703, NULL),
    F("usage", 3, 0, 0, API_MAP, 692, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST, 750, NULL),
    F("metadata", 0, 0, 0, 0, 720, NULL),
    F("timestamp", 1, 0, 0, 0, 733, NULL),
    F("window", 2, 0, 0, 0, 703, NULL),
    F("containers", 3, 0, 0, API_ATOMIC, 749, NULL),
    F("metadata", 0, 0, 0, API_EMITTED, 716, NULL),
    F("items", 1, 0, 0, API_ATOMIC | API_EMITTED | API_EMPTY_LIST, 752, NULL),
};

// Per type: its fields by JSON name.
static const uint8_t API_SORTED[] = {
    0, 1, 2,   // actors.Actor
    1, 0,   // actors.ActorList
    2, 1, 0,   // actors.ActorSpec
    12, 11, 0, 3, 9, 7, 10, 6, 13, 1, 5, 4, 8, 2,   // actors.ActorStatus
    0, 1, 2,   // experiments.Experiment
    3, 2, 1, 0,   // experiments.ExperimentCheck
    1, 3, 4, 0, 5, 6, 2,   // experiments.ExperimentComponent
    2, 1, 0,   // experiments.ExperimentError
    1, 3, 7, 4, 5, 8, 11, 0, 9, 10, 6, 2,   // experiments.ExperimentFault
    2, 1, 3, 0,   // experiments.ExperimentInvariant
    1, 0,   // experiments.ExperimentList
    5, 7, 6, 1, 3, 2, 0, 4,   // experiments.ExperimentSpec
    4, 8, 7, 6, 5, 2, 0, 3, 1,   // experiments.ExperimentStatus
    1, 3, 4, 6, 0, 7, 5, 2,   // experiments.ExperimentStrike
    0, 1, 2,   // machines.Machine
    1, 0,   // machines.MachineList
    2, 1, 0,   // machines.MachineSpec
    0,   // machines.MachineStatus
    0, 1,   // admissionregistration.v1.AuditAnnotation
    0, 1,   // admissionregistration.v1.ExpressionWarning
    1, 0,   // admissionregistration.v1.MatchCondition
    3, 4, 0, 1, 2,   // admissionregistration.v1.MatchResources
    9, 1, 3, 11, 4, 0, 5, 6, 10, 2, 7, 8,   // admissionregistration.v1.MutatingWebhook
    0, 1,   // admissionregistration.v1.MutatingWebhookConfiguration
    1, 0,   // admissionregistration.v1.MutatingWebhookConfigurationList
    2, 3, 1, 0, 4, 5,   // admissionregistration.v1.NamedRuleWithOperations
    0, 1,   // admissionregistration.v1.ParamKind
    0, 1, 3, 2,   // admissionregistration.v1.ParamRef
    0, 1, 2, 3,   // admissionregistration.v1.Rule
    1, 2, 0, 3, 4,   // admissionregistration.v1.RuleWithOperations
    1, 0, 2, 3,   // admissionregistration.v1.ServiceReference
    0,   // admissionregistration.v1.TypeChecking
    0, 1, 2,   // admissionregistration.v1.ValidatingAdmissionPolicy
    0, 1,   // admissionregistration.v1.ValidatingAdmissionPolicyBinding
    1, 0,   // admissionregistration.v1.ValidatingAdmissionPolicyBindingList
    2, 1, 0, 3,   // admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec
    1, 0,   // admissionregistration.v1.ValidatingAdmissionPolicyList
    4, 3, 5, 1, 0, 2, 6,   // admissionregistration.v1.ValidatingAdmissionPolicySpec
    2, 0, 1,   // admissionregistration.v1.ValidatingAdmissionPolicyStatus
    9, 1, 3, 10, 4, 0, 5, 6, 2, 7, 8,   // admissionregistration.v1.ValidatingWebhook
    0, 1,   // admissionregistration.v1.ValidatingWebhookConfiguration
    1, 0,   // admissionregistration.v1.ValidatingWebhookConfigurationList
    0, 1, 3, 2,   // admissionregistration.v1.Validation
    1, 0,   // admissionregistration.v1.Variable
    2, 1, 0,   // admissionregistration.v1.WebhookClientConfig
    1, 0, 2,   // apps.v1.ControllerRevision
    1, 0,   // apps.v1.ControllerRevisionList
    0, 1, 2,   // apps.v1.DaemonSet
    2, 4, 3, 1, 0,   // apps.v1.DaemonSetCondition
    1, 0,   // apps.v1.DaemonSetList
    3, 4, 0, 1, 2,   // apps.v1.DaemonSetSpec
    8, 9, 0, 2, 6, 1, 3, 7, 4, 5,   // apps.v1.DaemonSetStatus
    1, 0,   // apps.v1.DaemonSetUpdateStrategy
    0, 1, 2,   // apps.v1.Deployment
    3, 2, 5, 4, 1, 0,   // apps.v1.DeploymentCondition
    1, 0,   // apps.v1.DeploymentList
    4, 6, 7, 0, 5, 1, 3, 2,   // apps.v1.DeploymentSpec
    4, 8, 7, 0, 3, 1, 6, 5, 2,   // apps.v1.DeploymentStatus
    1, 0,   // apps.v1.DeploymentStrategy
    0, 1, 2,   // apps.v1.ReplicaSet
    2, 4, 3, 1, 0,   // apps.v1.ReplicaSetCondition
    1, 0,   // apps.v1.ReplicaSetList
    1, 0, 2, 3,   // apps.v1.ReplicaSetSpec
    3, 6, 1, 5, 2, 0, 4,   // apps.v1.ReplicaSetStatus
    1, 0,   // apps.v1.RollingUpdateDaemonSet
    1, 0,   // apps.v1.RollingUpdateDeployment
    1, 0,   // apps.v1.RollingUpdateStatefulSetStrategy
    0, 1, 2,   // apps.v1.StatefulSet
    2, 4, 3, 1, 0,   // apps.v1.StatefulSetCondition
    1, 0,   // apps.v1.StatefulSetList
    0,   // apps.v1.StatefulSetOrdinals
    0, 1,   // apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy
    8, 10, 9, 5, 0, 7, 1, 4, 2, 6, 3,   // apps.v1.StatefulSetSpec
    9, 7, 8, 3, 5, 0, 2, 1, 6, 4,   // apps.v1.StatefulSetStatus
    1, 0,   // apps.v1.StatefulSetUpdateStrategy
    1, 0, 2,   // apps.v1beta1.ControllerRevision
    1, 0,   // apps.v1beta1.ControllerRevisionList
    0, 1, 2,   // apps.v1beta1.Deployment
    3, 2, 5, 4, 1, 0,   // apps.v1beta1.DeploymentCondition
    1, 0,   // apps.v1beta1.DeploymentList
    0, 2, 1,   // apps.v1beta1.DeploymentRollback
    4, 6, 8, 0, 5, 7, 1, 3, 2,   // apps.v1beta1.DeploymentSpec
    4, 8, 7, 0, 3, 1, 6, 5, 2,   // apps.v1beta1.DeploymentStatus
    1, 0,   // apps.v1beta1.DeploymentStrategy
    0,   // apps.v1beta1.RollbackConfig
    1, 0,   // apps.v1beta1.RollingUpdateDeployment
    1, 0,   // apps.v1beta1.RollingUpdateStatefulSetStrategy
    0, 1, 2,   // apps.v1beta1.Scale
    0,   // apps.v1beta1.ScaleSpec
    0, 1, 2,   // apps.v1beta1.ScaleStatus
    0, 1, 2,   // apps.v1beta1.StatefulSet
    2, 4, 3, 1, 0,   // apps.v1beta1.StatefulSetCondition
    1, 0,   // apps.v1beta1.StatefulSetList
    0,   // apps.v1beta1.StatefulSetOrdinals
    0, 1,   // apps.v1beta1.StatefulSetPersistentVolumeClaimRetentionPolicy
    8, 10, 9, 5, 0, 7, 1, 4, 2, 6, 3,   // apps.v1beta1.StatefulSetSpec
    9, 7, 8, 3, 5, 0, 2, 1, 6, 4,   // apps.v1beta1.StatefulSetStatus
    1, 0,   // apps.v1beta1.StatefulSetUpdateStrategy
    1, 0, 2,   // apps.v1beta2.ControllerRevision
    1, 0,   // apps.v1beta2.ControllerRevisionList
    0, 1, 2,   // apps.v1beta2.DaemonSet
    2, 4, 3, 1, 0,   // apps.v1beta2.DaemonSetCondition
    1, 0,   // apps.v1beta2.DaemonSetList
    3, 4, 0, 1, 2,   // apps.v1beta2.DaemonSetSpec
    8, 9, 0, 2, 6, 1, 3, 7, 4, 5,   // apps.v1beta2.DaemonSetStatus
    1, 0,   // apps.v1beta2.DaemonSetUpdateStrategy
    0, 1, 2,   // apps.v1beta2.Deployment
    3, 2, 5, 4, 1, 0,   // apps.v1beta2.DeploymentCondition
    1, 0,   // apps.v1beta2.DeploymentList
    4, 6, 7, 0, 5, 1, 3, 2,   // apps.v1beta2.DeploymentSpec
    4, 8, 7, 0, 3, 1, 6, 5, 2,   // apps.v1beta2.DeploymentStatus
    1, 0,   // apps.v1beta2.DeploymentStrategy
    0, 1, 2,   // apps.v1beta2.ReplicaSet
    2, 4, 3, 1, 0,   // apps.v1beta2.ReplicaSetCondition
    1, 0,   // apps.v1beta2.ReplicaSetList
    1, 0, 2, 3,   // apps.v1beta2.ReplicaSetSpec
    3, 6, 1, 5, 2, 0, 4,   // apps.v1beta2.ReplicaSetStatus
    1, 0,   // apps.v1beta2.RollingUpdateDaemonSet
    1, 0,   // apps.v1beta2.RollingUpdateDeployment
    1, 0,   // apps.v1beta2.RollingUpdateStatefulSetStrategy
    0, 1, 2,   // apps.v1beta2.Scale
    0,   // apps.v1beta2.ScaleSpec
    0, 1, 2,   // apps.v1beta2.ScaleStatus
    0, 1, 2,   // apps.v1beta2.StatefulSet
    2, 4, 3, 1, 0,   // apps.v1beta2.StatefulSetCondition
    1, 0,   // apps.v1beta2.StatefulSetList
    0,   // apps.v1beta2.StatefulSetOrdinals
    0, 1,   // apps.v1beta2.StatefulSetPersistentVolumeClaimRetentionPolicy
    8, 10, 9, 5, 0, 7, 1, 4, 2, 6, 3,   // apps.v1beta2.StatefulSetSpec
    9, 7, 8, 3, 5, 0, 2, 1, 6, 4,   // apps.v1beta2.StatefulSetStatus
    1, 0,   // apps.v1beta2.StatefulSetUpdateStrategy
    1, 0, 2, 3,   // authentication.v1.BoundObjectReference
    0,   // authentication.v1.ExtraValue
    0, 1,   // authentication.v1.SelfSubjectReview
    0,   // authentication.v1.SelfSubjectReviewStatus
    0, 1, 2,   // authentication.v1.TokenRequest
    0, 2, 1,   // authentication.v1.TokenRequestSpec
    1, 0,   // authentication.v1.TokenRequestStatus
    0, 1, 2,   // authentication.v1.TokenReview
    1, 0,   // authentication.v1.TokenReviewSpec
    2, 0, 3, 1,   // authentication.v1.TokenReviewStatus
    3, 2, 1, 0,   // authentication.v1.UserInfo
    0,   // authorization.v1.ExtraValue
    0, 1,   // authorization.v1.FieldSelectorAttributes
    0, 1,   // authorization.v1.LabelSelectorAttributes
    0, 1, 2,   // authorization.v1.LocalSubjectAccessReview
    0, 1,   // authorization.v1.NonResourceAttributes
    1, 0,   // authorization.v1.NonResourceRule
    7, 2, 8, 6, 0, 4, 5, 1, 3,   // authorization.v1.ResourceAttributes
    1, 3, 2, 0,   // authorization.v1.ResourceRule
    0, 1, 2,   // authorization.v1.SelfSubjectAccessReview
    1, 0,   // authorization.v1.SelfSubjectAccessReviewSpec
    0, 1, 2,   // authorization.v1.SelfSubjectRulesReview
    0,   // authorization.v1.SelfSubjectRulesReviewSpec
    0, 1, 2,   // authorization.v1.SubjectAccessReview
    4, 3, 1, 0, 5, 2,   // authorization.v1.SubjectAccessReviewSpec
    0, 1, 3, 2,   // authorization.v1.SubjectAccessReviewStatus
    3, 2, 1, 0,   // authorization.v1.SubjectRulesReviewStatus
    3, 0, 1, 2,   // autoscaling.v1.ContainerResourceMetricSource
    3, 1, 2, 0,   // autoscaling.v1.ContainerResourceMetricStatus
    2, 0, 1,   // autoscaling.v1.CrossVersionObjectReference
    0, 1, 3, 2,   // autoscaling.v1.ExternalMetricSource
    3, 2, 0, 1,   // autoscaling.v1.ExternalMetricStatus
    0, 1, 2,   // autoscaling.v1.HorizontalPodAutoscaler
    2, 4, 3, 1, 0,   // autoscaling.v1.HorizontalPodAutoscalerCondition
    1, 0,   // autoscaling.v1.HorizontalPodAutoscalerList
    2, 1, 0, 3,   // autoscaling.v1.HorizontalPodAutoscalerSpec
    4, 2, 3, 1, 0,   // autoscaling.v1.HorizontalPodAutoscalerStatus
    4, 5, 1, 2, 3, 0,   // autoscaling.v1.MetricSpec
    4, 5, 1, 2, 3, 0,   // autoscaling.v1.MetricStatus
    4, 1, 3, 0, 2,   // autoscaling.v1.ObjectMetricSource
    4, 2, 1, 3, 0,   // autoscaling.v1.ObjectMetricStatus
    0, 2, 1,   // autoscaling.v1.PodsMetricSource
    1, 0, 2,   // autoscaling.v1.PodsMetricStatus
    0, 1, 2,   // autoscaling.v1.ResourceMetricSource
    1, 2, 0,   // autoscaling.v1.ResourceMetricStatus
    0, 1, 2,   // autoscaling.v1.Scale
    0,   // autoscaling.v1.ScaleSpec
    0, 1,   // autoscaling.v1.ScaleStatus
    2, 0, 1,   // autoscaling.v2.ContainerResourceMetricSource
    2, 1, 0,   // autoscaling.v2.ContainerResourceMetricStatus
    2, 0, 1,   // autoscaling.v2.CrossVersionObjectReference
    0, 1,   // autoscaling.v2.ExternalMetricSource
    1, 0,   // autoscaling.v2.ExternalMetricStatus
    2, 0, 1,   // autoscaling.v2.HPAScalingPolicy
    2, 1, 0, 3,   // autoscaling.v2.HPAScalingRules
    0, 1, 2,   // autoscaling.v2.HorizontalPodAutoscaler
    1, 0,   // autoscaling.v2.HorizontalPodAutoscalerBehavior
    2, 4, 3, 1, 0,   // autoscaling.v2.HorizontalPodAutoscalerCondition
    1, 0,   // autoscaling.v2.HorizontalPodAutoscalerList
    4, 2, 3, 1, 0,   // autoscaling.v2.HorizontalPodAutoscalerSpec
    5, 4, 2, 3, 1, 0,   // autoscaling.v2.HorizontalPodAutoscalerStatus
    0, 1,   // autoscaling.v2.MetricIdentifier
    4, 5, 1, 2, 3, 0,   // autoscaling.v2.MetricSpec
    4, 5, 1, 2, 3, 0,   // autoscaling.v2.MetricStatus
    3, 2, 0, 1,   // autoscaling.v2.MetricTarget
    2, 1, 0,   // autoscaling.v2.MetricValueStatus
    0, 2, 1,   // autoscaling.v2.ObjectMetricSource
    1, 2, 0,   // autoscaling.v2.ObjectMetricStatus
    0, 1,   // autoscaling.v2.PodsMetricSource
    1, 0,   // autoscaling.v2.PodsMetricStatus
    0, 1,   // autoscaling.v2.ResourceMetricSource
    1, 0,   // autoscaling.v2.ResourceMetricStatus
    0, 1, 2,   // batch.v1.CronJob
    1, 0,   // batch.v1.CronJobList
    3, 7, 5, 0, 2, 6, 4, 1,   // batch.v1.CronJobSpec
    0, 1, 2,   // batch.v1.CronJobStatus
    0, 1, 2,   // batch.v1.Job
    2, 3, 5, 4, 1, 0,   // batch.v1.JobCondition
    1, 0,   // batch.v1.JobList
    2, 5, 6, 12, 1, 15, 9, 7, 0, 3, 14, 8, 4, 13, 10, 11,   // batch.v1.JobSpec
    3, 7, 2, 0, 5, 8, 10, 1, 4, 6, 9,   // batch.v1.JobStatus
    0, 1,   // batch.v1.JobTemplateSpec
    0,   // batch.v1.PodFailurePolicy
    0, 1, 2,   // batch.v1.PodFailurePolicyOnExitCodesRequirement
    1, 0,   // batch.v1.PodFailurePolicyOnPodConditionsPattern
    0, 1, 2,   // batch.v1.PodFailurePolicyRule
    0,   // batch.v1.SuccessPolicy
    1, 0,   // batch.v1.SuccessPolicyRule
    1, 0,   // batch.v1.UncountedTerminatedPods
    0, 1, 2,   // batch.v1beta1.CronJob
    1, 0,   // batch.v1beta1.CronJobList
    3, 7, 5, 0, 2, 6, 4, 1,   // batch.v1beta1.CronJobSpec
    0, 1, 2,   // batch.v1beta1.CronJobStatus
    0, 1,   // batch.v1beta1.JobTemplateSpec
    0, 1, 2,   // certificates.v1.CertificateSigningRequest
    5, 4, 3, 2, 1, 0,   // certificates.v1.CertificateSigningRequestCondition
    1, 0,   // certificates.v1.CertificateSigningRequestList
    2, 7, 6, 0, 1, 5, 3, 4,   // certificates.v1.CertificateSigningRequestSpec
    1, 0,   // certificates.v1.CertificateSigningRequestStatus
    0,   // certificates.v1.ExtraValue
    0, 1,   // coordination.v1.Lease
    1, 0,   // coordination.v1.LeaseList
    2, 0, 1, 4, 6, 3, 5,   // coordination.v1.LeaseSpec
    1, 2, 3, 0,   // core.v1.AWSElasticBlockStoreVolumeSource
    0, 1, 2,   // core.v1.Affinity
    1, 0,   // core.v1.AppArmorProfile
    1, 0,   // core.v1.AttachedVolume
    0,   // core.v1.AvoidPods
    2, 0, 1, 3, 5, 4,   // core.v1.AzureDiskVolumeSource
    2, 0, 3, 1,   // core.v1.AzureFilePersistentVolumeSource
    2, 0, 1,   // core.v1.AzureFileVolumeSource
    0, 1,   // core.v1.Binding
    8, 5, 0, 3, 9, 7, 6, 2, 4, 1,   // core.v1.CSIPersistentVolumeSource
    0, 2, 4, 1, 3,   // core.v1.CSIVolumeSource
    0, 1,   // core.v1.Capabilities
    0, 1, 5, 3, 4, 2,   // core.v1.CephFSPersistentVolumeSource
    0, 1, 5, 3, 4, 2,   // core.v1.CephFSVolumeSource
    1, 2, 3, 0,   // core.v1.CinderPersistentVolumeSource
    1, 2, 3, 0,   // core.v1.CinderVolumeSource
    0,   // core.v1.ClientIPConfig
    2, 0, 3, 4, 1,   // core.v1.ClusterTrustBundleProjection
    3, 2, 1, 0,   // core.v1.ComponentCondition
    1, 0,   // core.v1.ComponentStatus
    1, 0,   // core.v1.ComponentStatusList
    3, 2, 1, 0,   // core.v1.ConfigMap
    0, 1,   // core.v1.ConfigMapEnvSource
    1, 0, 2,   // core.v1.ConfigMapKeySelector
    1, 0,   // core.v1.ConfigMapList
    4, 1, 0, 3, 2,   // core.v1.ConfigMapNodeConfigSource
    1, 0, 2,   // core.v1.ConfigMapProjection
    2, 1, 0, 3,   // core.v1.ConfigMapVolumeSource
    3, 2, 7, 6, 1, 19, 16, 13, 0, 5, 14, 9, 8, 10, 20, 15, 21, 22, 17, 18, 23, 12, 11, 4,   // core.v1.Container
    0, 1,   // core.v1.ContainerImage
    2, 4, 1, 0, 3,   // core.v1.ContainerPort
    0, 1,   // core.v1.ContainerResizePolicy
    1, 2, 0,   // core.v1.ContainerState
    0,   // core.v1.ContainerStateRunning
    6, 0, 5, 3, 2, 1, 4,   // core.v1.ContainerStateTerminated
    1, 0,   // core.v1.ContainerStateWaiting
    9, 13, 7, 5, 6, 2, 0, 3, 10, 4, 8, 1, 14, 12, 11,   // core.v1.ContainerStatus
    0,   // core.v1.ContainerUser
    0,   // core.v1.DaemonEndpoint
    0,   // core.v1.DownwardAPIProjection
    1, 3, 0, 2,   // core.v1.DownwardAPIVolumeFile
    1, 0,   // core.v1.DownwardAPIVolumeSource
    0, 1,   // core.v1.EmptyDirVolumeSource
    1, 0, 2, 3,   // core.v1.EndpointAddress
    3, 0, 1, 2,   // core.v1.EndpointPort
    0, 1, 2,   // core.v1.EndpointSubset
    0, 1,   // core.v1.Endpoints
    1, 0,   // core.v1.EndpointsList
    1, 0, 2,   // core.v1.EnvFromSource
    0, 1, 2,   // core.v1.EnvVar
    2, 0, 1, 3,   // core.v1.EnvVarSource
    3, 2, 7, 6, 1, 19, 16, 13, 0, 5, 14, 9, 8, 10, 20, 15, 21, 22, 24, 17, 18, 23, 12, 11, 4,   // core.v1.EphemeralContainer
    3, 2, 7, 6, 1, 19, 16, 13, 0, 5, 14, 9, 8, 10, 20, 15, 21, 22, 17, 18, 23, 12, 11, 4,   // core.v1.EphemeralContainerCommon
    0,   // core.v1.EphemeralVolumeSource
    11, 7, 9, 5, 1, 6, 3, 0, 2, 12, 13, 14, 10, 4, 8,   // core.v1.Event
    1, 0,   // core.v1.EventList
    0, 1,   // core.v1.EventSeries
    0, 1,   // core.v1.EventSource
    0,   // core.v1.ExecAction
    2, 1, 3, 0, 4,   // core.v1.FCVolumeSource
    0, 1, 4, 3, 2,   // core.v1.FlexPersistentVolumeSource
    0, 1, 4, 3, 2,   // core.v1.FlexVolumeSource
    0, 1,   // core.v1.FlockerVolumeSource
    1, 2, 0, 3,   // core.v1.GCEPersistentDiskVolumeSource
    0, 1,   // core.v1.GRPCAction
    2, 0, 1,   // core.v1.GitRepoVolumeSource
    0, 3, 1, 2,   // core.v1.GlusterfsPersistentVolumeSource
    0, 1, 2,   // core.v1.GlusterfsVolumeSource
    2, 4, 0, 1, 3,   // core.v1.HTTPGetAction
    0, 1,   // core.v1.HTTPHeader
    1, 0,   // core.v1.HostAlias
    0,   // core.v1.HostIP
    0, 1,   // core.v1.HostPathVolumeSource
    7, 8, 4, 10, 1, 3, 2, 6, 5, 9, 0,   // core.v1.ISCSIPersistentVolumeSource
    7, 8, 4, 10, 1, 3, 2, 6, 5, 9, 0,   // core.v1.ISCSIVolumeSource
    1, 0,   // core.v1.ImageVolumeSource
    0, 2, 1,   // core.v1.KeyToPath
    0, 1, 2,   // core.v1.Lifecycle
    0, 1, 3, 2,   // core.v1.LifecycleHandler
    0, 1,   // core.v1.LimitRange
    3, 4, 1, 5, 2, 0,   // core.v1.LimitRangeItem
    1, 0,   // core.v1.LimitRangeList
    0,   // core.v1.LimitRangeSpec
    1, 2, 0,   // core.v1.LinuxContainerUser
    1, 0,   // core.v1.List
    1, 0, 2, 3,   // core.v1.LoadBalancerIngress
    0,   // core.v1.LoadBalancerStatus
    0,   // core.v1.LocalObjectReference
    1, 0,   // core.v1.LocalVolumeSource
    1, 0,   // core.v1.ModifyVolumeStatus
    1, 2, 0,   // core.v1.NFSVolumeSource
    0, 1, 2,   // core.v1.Namespace
    2, 4, 3, 1, 0,   // core.v1.NamespaceCondition
    1, 0,   // core.v1.NamespaceList
    0,   // core.v1.NamespaceSpec
    1, 0,   // core.v1.NamespaceStatus
    0, 1, 2,   // core.v1.Node
    1, 0,   // core.v1.NodeAddress
    1, 0,   // core.v1.NodeAffinity
    2, 3, 5, 4, 1, 0,   // core.v1.NodeCondition
    0,   // core.v1.NodeConfigSource
    1, 0, 3, 2,   // core.v1.NodeConfigStatus
    0,   // core.v1.NodeDaemonEndpoints
    0,   // core.v1.NodeFeatures
    1, 0,   // core.v1.NodeList
    0,   // core.v1.NodeProxyOptions
    1, 0,   // core.v1.NodeRuntimeHandler
    0, 1,   // core.v1.NodeRuntimeHandlerFeatures
    0,   // core.v1.NodeSelector
    0, 1, 2,   // core.v1.NodeSelectorRequirement
    0, 1,   // core.v1.NodeSelectorTerm
    5, 6, 0, 1, 2, 4, 3,   // core.v1.NodeSpec
    4, 1, 0, 3, 10, 5, 12, 7, 6, 2, 11, 9, 8,   // core.v1.NodeStatus
    0,   // core.v1.NodeSwapStatus
    9, 2, 5, 3, 7, 6, 0, 8, 4, 10, 1,   // core.v1.NodeSystemInfo
    0, 1,   // core.v1.ObjectFieldSelector
    4, 6, 0, 2, 1, 5, 3,   // core.v1.ObjectReference
    0, 1, 2,   // core.v1.PersistentVolume
    0, 1, 2,   // core.v1.PersistentVolumeClaim
    2, 3, 5, 4, 1, 0,   // core.v1.PersistentVolumeClaimCondition
    1, 0,   // core.v1.PersistentVolumeClaimList
    0, 6, 7, 2, 1, 4, 8, 5, 3,   // core.v1.PersistentVolumeClaimSpec
    1, 5, 4, 2, 3, 6, 7, 0,   // core.v1.PersistentVolumeClaimStatus
    0, 1,   // core.v1.PersistentVolumeClaimTemplate
    0, 1,   // core.v1.PersistentVolumeClaimVolumeSource
    1, 0,   // core.v1.PersistentVolumeList
    1, 15, 12, 8, 7, 21, 9, 11, 10, 0, 3, 2, 6, 19, 4, 16, 17, 14, 5, 18, 20, 13,   // core.v1.PersistentVolumeSource
    23, 2, 16, 13, 0, 9, 8, 24, 22, 10, 12, 11, 1, 4, 3, 7, 20, 27, 5, 29, 25, 17, 18, 15, 6, 19, 26, 21, 30, 28, 14,   // core.v1.PersistentVolumeSpec
    3, 1, 0, 2,   // core.v1.PersistentVolumeStatus
    1, 0,   // core.v1.PhotonPersistentDiskVolumeSource
    0, 1, 2,   // core.v1.Pod
    1, 0,   // core.v1.PodAffinity
    0, 4, 5, 3, 1, 2,   // core.v1.PodAffinityTerm
    1, 0,   // core.v1.PodAntiAffinity
    4, 2, 0, 1, 3,   // core.v1.PodAttachOptions
    3, 4, 6, 1, 5, 2, 0,   // core.v1.PodCondition
    0, 2, 1,   // core.v1.PodDNSConfig
    0, 1,   // core.v1.PodDNSConfigOption
    5, 4, 2, 0, 1, 3,   // core.v1.PodExecOptions
    0,   // core.v1.PodIP
    1, 0,   // core.v1.PodList
    0, 1, 8, 7, 2, 3, 4, 9, 6, 5,   // core.v1.PodLogOptions
    0,   // core.v1.PodOS
    0,   // core.v1.PodPortForwardOptions
    0,   // core.v1.PodProxyOptions
    0,   // core.v1.PodReadinessGate
    0, 1, 2,   // core.v1.PodResourceClaim
    0, 1,   // core.v1.PodResourceClaimStatus
    0,   // core.v1.PodSchedulingGate
    11, 7, 9, 3, 4, 2, 12, 0, 10, 5, 6, 8, 1,   // core.v1.PodSecurityContext
    0,   // core.v1.PodSignature
    6, 21, 11, 2, 27, 7, 30, 3, 24, 15, 13, 14, 36, 19, 18, 1, 12, 8, 35, 32, 31, 26, 25, 28, 38, 39, 4, 29, 22, 37, 17, 10, 9, 34, 16, 20, 5, 23, 33, 0,   // core.v1.PodSpec
    2, 12, 14, 6, 7, 11, 3, 5, 0, 1, 8, 9, 13, 4, 15, 16, 10,   // core.v1.PodStatus
    0, 1,   // core.v1.PodStatusResult
    0, 1,   // core.v1.PodTemplate
    1, 0,   // core.v1.PodTemplateList
    0, 1,   // core.v1.PodTemplateSpec
    2, 0, 1,   // core.v1.PortStatus
    1, 2, 0,   // core.v1.PortworxVolumeSource
    0,   // core.v1.Preconditions
    1, 3, 0, 2,   // core.v1.PreferAvoidPodsEntry
    1, 0,   // core.v1.PreferredSchedulingTerm
    0, 8, 3, 1, 4, 6, 7, 2, 9, 5,   // core.v1.Probe
    0, 3, 1, 2,   // core.v1.ProbeHandler
    1, 0,   // core.v1.ProjectedVolumeSource
    4, 2, 0, 5, 3, 1,   // core.v1.QuobyteVolumeSource
    2, 1, 5, 0, 3, 7, 6, 4,   // core.v1.RBDPersistentVolumeSource
    2, 1, 5, 0, 3, 7, 6, 4,   // core.v1.RBDVolumeSource
    2, 0, 1,   // core.v1.RangeAllocation
    0, 1, 2,   // core.v1.ReplicationController
    2, 4, 3, 1, 0,   // core.v1.ReplicationControllerCondition
    1, 0,   // core.v1.ReplicationControllerList
    1, 0, 2, 3,   // core.v1.ReplicationControllerSpec
    3, 5, 1, 4, 2, 0,   // core.v1.ReplicationControllerStatus
    0, 1,   // core.v1.ResourceClaim
    0, 2, 1,   // core.v1.ResourceFieldSelector
    1, 0,   // core.v1.ResourceHealth
    0, 1, 2,   // core.v1.ResourceQuota
    1, 0,   // core.v1.ResourceQuotaList
    0, 2, 1,   // core.v1.ResourceQuotaSpec
    0, 1,   // core.v1.ResourceQuotaStatus
    2, 0, 1,   // core.v1.ResourceRequirements
    0, 1,   // core.v1.ResourceStatus
    3, 1, 2, 0,   // core.v1.SELinuxOptions
    8, 0, 4, 9, 2, 3, 6, 5, 1, 7,   // core.v1.ScaleIOPersistentVolumeSource
    8, 0, 4, 9, 2, 3, 6, 5, 1, 7,   // core.v1.ScaleIOVolumeSource
    0,   // core.v1.ScopeSelector
    1, 0, 2,   // core.v1.ScopedResourceSelectorRequirement
    1, 0,   // core.v1.SeccompProfile
    2, 1, 0, 3, 4,   // core.v1.Secret
    0, 1,   // core.v1.SecretEnvSource
    1, 0, 2,   // core.v1.SecretKeySelector
    1, 0,   // core.v1.SecretList
    1, 0, 2,   // core.v1.SecretProjection
    0, 1,   // core.v1.SecretReference
    2, 1, 3, 0,   // core.v1.SecretVolumeSource
    8, 11, 0, 1, 9, 7, 5, 6, 4, 2, 10, 3,   // core.v1.SecurityContext
    0,   // core.v1.SerializedReference
    0, 1, 2,   // core.v1.Service
    3, 2, 0, 1,   // core.v1.ServiceAccount
    1, 0,   // core.v1.ServiceAccountList
    0, 1, 2,   // core.v1.ServiceAccountTokenProjection
    1, 0,   // core.v1.ServiceList
    2, 0, 5, 3, 1, 4,   // core.v1.ServicePort
    0,   // core.v1.ServiceProxyOptions
    16, 2, 3, 5, 9, 10, 11, 18, 14, 15, 17, 7, 8, 0, 12, 1, 6, 13, 19, 4,   // core.v1.ServiceSpec
    1, 0,   // core.v1.ServiceStatus
    0,   // core.v1.SessionAffinityConfig
    0,   // core.v1.SleepAction
    2, 3, 4, 0, 1,   // core.v1.StorageOSPersistentVolumeSource
    2, 3, 4, 0, 1,   // core.v1.StorageOSVolumeSource
    0, 1,   // core.v1.Sysctl
    1, 0,   // core.v1.TCPSocketAction
    2, 0, 3, 1,   // core.v1.Taint
    3, 0, 1, 4, 2,   // core.v1.Toleration
    0, 1,   // core.v1.TopologySelectorLabelRequirement
    0,   // core.v1.TopologySelectorTerm
    3, 7, 0, 4, 5, 6, 1, 2,   // core.v1.TopologySpreadConstraint
    0, 1, 2,   // core.v1.TypedLocalObjectReference
    0, 1, 2, 3,   // core.v1.TypedObjectReference
    4, 22, 18, 14, 13, 19, 28, 16, 2, 29, 17, 12, 15, 3, 5, 9, 1, 30, 8, 0, 7, 10, 23, 25, 24, 21, 11, 26, 6, 27, 20,   // core.v1.Volume
    1, 0,   // core.v1.VolumeDevice
    3, 5, 0, 1, 2, 4, 6,   // core.v1.VolumeMount
    1, 0, 2, 3,   // core.v1.VolumeMountStatus
    0,   // core.v1.VolumeNodeAffinity
    4, 2, 1, 0, 3,   // core.v1.VolumeProjection
    0, 1,   // core.v1.VolumeResourceRequirements
    3, 21, 17, 13, 12, 18, 27, 15, 1, 28, 16, 11, 14, 2, 4, 8, 0, 29, 7, 6, 9, 22, 24, 23, 20, 10, 25, 5, 26, 19,   // core.v1.VolumeSource
    1, 3, 2, 0,   // core.v1.VsphereVirtualDiskVolumeSource
    1, 0,   // core.v1.WeightedPodAffinityTerm
    1, 0, 3, 2,   // core.v1.WindowsSecurityContextOptions
    0, 1, 4, 7, 2, 5, 3, 6,   // discovery.v1.Endpoint
    0, 1, 2,   // discovery.v1.EndpointConditions
    1, 0,   // discovery.v1.EndpointHints
    3, 0, 2, 1,   // discovery.v1.EndpointPort
    1, 2, 0, 3,   // discovery.v1.EndpointSlice
    1, 0,   // discovery.v1.EndpointSliceList
    0,   // discovery.v1.ForNode
    0,   // discovery.v1.ForZone
    5, 14, 12, 13, 11, 1, 0, 9, 6, 7, 8, 3, 4, 2, 10,   // events.v1.Event
    1, 0,   // events.v1.EventList
    0, 1,   // events.v1.EventSeries
    0, 1, 2,   // extensions.v1beta1.DaemonSet
    2, 4, 3, 1, 0,   // extensions.v1beta1.DaemonSetCondition
    1, 0,   // extensions.v1beta1.DaemonSetList
    3, 5, 0, 1, 4, 2,   // extensions.v1beta1.DaemonSetSpec
    8, 9, 0, 2, 6, 1, 3, 7, 4, 5,   // extensions.v1beta1.DaemonSetStatus
    1, 0,   // extensions.v1beta1.DaemonSetUpdateStrategy
    0, 1, 2,   // extensions.v1beta1.Deployment
    3, 2, 5, 4, 1, 0,   // extensions.v1beta1.DeploymentCondition
    1, 0,   // extensions.v1beta1.DeploymentList
    0, 2, 1,   // extensions.v1beta1.DeploymentRollback
    4, 6, 8, 0, 5, 7, 1, 3, 2,   // extensions.v1beta1.DeploymentSpec
    4, 8, 7, 0, 3, 1, 6, 5, 2,   // extensions.v1beta1.DeploymentStatus
    1, 0,   // extensions.v1beta1.DeploymentStrategy
    2, 0, 1,   // extensions.v1beta1.HTTPIngressPath
    0,   // extensions.v1beta1.HTTPIngressRuleValue
    0, 1,   // extensions.v1beta1.IPBlock
    0, 1, 2,   // extensions.v1beta1.Ingress
    2, 0, 1,   // extensions.v1beta1.IngressBackend
    1, 0,   // extensions.v1beta1.IngressList
    1, 0, 2,   // extensions.v1beta1.IngressLoadBalancerIngress
    0,   // extensions.v1beta1.IngressLoadBalancerStatus
    2, 0, 1,   // extensions.v1beta1.IngressPortStatus
    0, 1,   // extensions.v1beta1.IngressRule
    0,   // extensions.v1beta1.IngressRuleValue
    1, 0, 3, 2,   // extensions.v1beta1.IngressSpec
    0,   // extensions.v1beta1.IngressStatus
    0, 1,   // extensions.v1beta1.IngressTLS
    0, 1,   // extensions.v1beta1.NetworkPolicy
    0, 1,   // extensions.v1beta1.NetworkPolicyEgressRule
    1, 0,   // extensions.v1beta1.NetworkPolicyIngressRule
    1, 0,   // extensions.v1beta1.NetworkPolicyList
    2, 1, 0,   // extensions.v1beta1.NetworkPolicyPeer
    2, 1, 0,   // extensions.v1beta1.NetworkPolicyPort
    2, 1, 0, 3,   // extensions.v1beta1.NetworkPolicySpec
    0, 1, 2,   // extensions.v1beta1.ReplicaSet
    2, 4, 3, 1, 0,   // extensions.v1beta1.ReplicaSetCondition
    1, 0,   // extensions.v1beta1.ReplicaSetList
    1, 0, 2, 3,   // extensions.v1beta1.ReplicaSetSpec
    3, 6, 1, 5, 2, 0, 4,   // extensions.v1beta1.ReplicaSetStatus
    0,   // extensions.v1beta1.RollbackConfig
    1, 0,   // extensions.v1beta1.RollingUpdateDaemonSet
    1, 0,   // extensions.v1beta1.RollingUpdateDeployment
    0, 1, 2,   // extensions.v1beta1.Scale
    0,   // extensions.v1beta1.ScaleSpec
    0, 1, 2,   // extensions.v1beta1.ScaleStatus
    1, 0,   // flowcontrol.v1.ExemptPriorityLevelConfiguration
    0,   // flowcontrol.v1.FlowDistinguisherMethod
    0, 1, 2,   // flowcontrol.v1.FlowSchema
    2, 4, 3, 1, 0,   // flowcontrol.v1.FlowSchemaCondition
    1, 0,   // flowcontrol.v1.FlowSchemaList
    2, 1, 0, 3,   // flowcontrol.v1.FlowSchemaSpec
    0,   // flowcontrol.v1.FlowSchemaStatus
    0,   // flowcontrol.v1.GroupSubject
    1, 0,   // flowcontrol.v1.LimitResponse
    3, 2, 1, 0,   // flowcontrol.v1.LimitedPriorityLevelConfiguration
    1, 0,   // flowcontrol.v1.NonResourcePolicyRule
    2, 1, 0,   // flowcontrol.v1.PolicyRulesWithSubjects
    0, 1, 2,   // flowcontrol.v1.PriorityLevelConfiguration
    2, 4, 3, 1, 0,   // flowcontrol.v1.PriorityLevelConfigurationCondition
    1, 0,   // flowcontrol.v1.PriorityLevelConfigurationList
    0,   // flowcontrol.v1.PriorityLevelConfigurationReference
    2, 1, 0,   // flowcontrol.v1.PriorityLevelConfigurationSpec
    0,   // flowcontrol.v1.PriorityLevelConfigurationStatus
    1, 2, 0,   // flowcontrol.v1.QueuingConfiguration
    1, 3, 4, 2, 0,   // flowcontrol.v1.ResourcePolicyRule
    1, 0,   // flowcontrol.v1.ServiceAccountSubject
    2, 0, 3, 1,   // flowcontrol.v1.Subject
    0,   // flowcontrol.v1.UserSubject
    2, 0, 1,   // networking.v1.HTTPIngressPath
    0,   // networking.v1.HTTPIngressRuleValue
    0, 1,   // networking.v1.IPAddress
    1, 0,   // networking.v1.IPAddressList
    0,   // networking.v1.IPAddressSpec
    0, 1,   // networking.v1.IPBlock
    0, 1, 2,   // networking.v1.Ingress
    1, 0,   // networking.v1.IngressBackend
    0, 1,   // networking.v1.IngressClass
    1, 0,   // networking.v1.IngressClassList
    0, 1, 2, 4, 3,   // networking.v1.IngressClassParametersReference
    0, 1,   // networking.v1.IngressClassSpec
    1, 0,   // networking.v1.IngressList
    1, 0, 2,   // networking.v1.IngressLoadBalancerIngress
    0,   // networking.v1.IngressLoadBalancerStatus
    2, 0, 1,   // networking.v1.IngressPortStatus
    0, 1,   // networking.v1.IngressRule
    0,   // networking.v1.IngressRuleValue
    0, 1,   // networking.v1.IngressServiceBackend
    1, 0, 3, 2,   // networking.v1.IngressSpec
    0,   // networking.v1.IngressStatus
    0, 1,   // networking.v1.IngressTLS
    0, 1,   // networking.v1.NetworkPolicy
    0, 1,   // networking.v1.NetworkPolicyEgressRule
    1, 0,   // networking.v1.NetworkPolicyIngressRule
    1, 0,   // networking.v1.NetworkPolicyList
    2, 1, 0,   // networking.v1.NetworkPolicyPeer
    2, 1, 0,   // networking.v1.NetworkPolicyPort
    2, 1, 0, 3,   // networking.v1.NetworkPolicySpec
    0, 3, 2, 1,   // networking.v1.ParentReference
    0, 1,   // networking.v1.ServiceBackendPort
    0, 1, 2,   // networking.v1.ServiceCIDR
    1, 0,   // networking.v1.ServiceCIDRList
    0,   // networking.v1.ServiceCIDRSpec
    0,   // networking.v1.ServiceCIDRStatus
    0,   // node.v1.Overhead
    1, 0, 2, 3,   // node.v1.RuntimeClass
    1, 0,   // node.v1.RuntimeClassList
    0, 1,   // node.v1.Scheduling
    1, 0,   // policy.v1.Eviction
    0, 1, 2,   // policy.v1.PodDisruptionBudget
    1, 0,   // policy.v1.PodDisruptionBudgetList
    2, 0, 1, 3,   // policy.v1.PodDisruptionBudgetSpec
    6, 3, 4, 1, 2, 5, 0,   // policy.v1.PodDisruptionBudgetStatus
    1, 0,   // policy.v1beta1.Eviction
    0, 1, 2,   // policy.v1beta1.PodDisruptionBudget
    1, 0,   // policy.v1beta1.PodDisruptionBudgetList
    2, 0, 1, 3,   // policy.v1beta1.PodDisruptionBudgetSpec
    6, 3, 4, 1, 2, 5, 0,   // policy.v1beta1.PodDisruptionBudgetStatus
    0,   // rbac.v1.AggregationRule
    2, 0, 1,   // rbac.v1.ClusterRole
    0, 2, 1,   // rbac.v1.ClusterRoleBinding
    1, 0,   // rbac.v1.ClusterRoleBindingList
    1, 0,   // rbac.v1.ClusterRoleList
    1, 4, 3, 2, 0,   // rbac.v1.PolicyRule
    0, 1,   // rbac.v1.Role
    0, 2, 1,   // rbac.v1.RoleBinding
    1, 0,   // rbac.v1.RoleBindingList
    1, 0,   // rbac.v1.RoleList
    0, 1, 2,   // rbac.v1.RoleRef
    1, 0, 2, 3,   // rbac.v1.Subject
    3, 4, 2, 0, 5, 1,   // resource.v1.AllocatedDeviceStatus
    0, 1,   // resource.v1.AllocationResult
    0,   // resource.v1.CELDeviceSelector
    1, 2, 0,   // resource.v1.Device
    2, 1, 0,   // resource.v1.DeviceAllocationConfiguration
    1, 0,   // resource.v1.DeviceAllocationResult
    1, 0, 2, 3,   // resource.v1.DeviceAttribute
    0,   // resource.v1.DeviceCapacity
    2, 1, 0,   // resource.v1.DeviceClaim
    1, 0,   // resource.v1.DeviceClaimConfiguration
    0, 1,   // resource.v1.DeviceClass
    0,   // resource.v1.DeviceClassConfiguration
    1, 0,   // resource.v1.DeviceClassList
    1, 0,   // resource.v1.DeviceClassSpec
    0,   // resource.v1.DeviceConfiguration
    1, 0,   // resource.v1.DeviceConstraint
    1, 2, 0,   // resource.v1.DeviceRequest
    4, 3, 1, 2, 0,   // resource.v1.DeviceRequestAllocationResult
    0,   // resource.v1.DeviceSelector
    3, 4, 1, 0, 2,   // resource.v1.DeviceSubRequest
    4, 2, 3, 0, 1,   // resource.v1.ExactDeviceRequest
    2, 0, 1,   // resource.v1.NetworkDeviceData
    0, 1,   // resource.v1.OpaqueDeviceConfiguration
    0, 1, 2,   // resource.v1.ResourceClaim
    0, 2, 1, 3,   // resource.v1.ResourceClaimConsumerReference
    1, 0,   // resource.v1.ResourceClaimList
    0,   // resource.v1.ResourceClaimSpec
    0, 2, 1,   // resource.v1.ResourceClaimStatus
    0, 1,   // resource.v1.ResourceClaimTemplate
    1, 0,   // resource.v1.ResourceClaimTemplateList
    0, 1,   // resource.v1.ResourceClaimTemplateSpec
    1, 0, 2,   // resource.v1.ResourcePool
    0, 1,   // resource.v1.ResourceSlice
    1, 0,   // resource.v1.ResourceSliceList
    4, 5, 0, 2, 3, 1,   // resource.v1.ResourceSliceSpec
    3, 2, 0, 4, 1,   // scheduling.v1.PriorityClass
    1, 0,   // scheduling.v1.PriorityClassList
    0, 1,   // storage.v1.CSIDriver
    1, 0,   // storage.v1.CSIDriverList
    0, 4, 8, 1, 6, 7, 3, 5, 2,   // storage.v1.CSIDriverSpec
    0, 1,   // storage.v1.CSINode
    3, 0, 1, 2,   // storage.v1.CSINodeDriver
    1, 0,   // storage.v1.CSINodeList
    0,   // storage.v1.CSINodeSpec
    3, 4, 0, 1, 2,   // storage.v1.CSIStorageCapacity
    1, 0,   // storage.v1.CSIStorageCapacityList
    5, 7, 0, 4, 2, 1, 3, 6,   // storage.v1.StorageClass
    1, 0,   // storage.v1.StorageClassList
    0, 1,   // storage.v1.TokenRequest
    0, 1, 2,   // storage.v1.VolumeAttachment
    1, 0,   // storage.v1.VolumeAttachmentList
    1, 0,   // storage.v1.VolumeAttachmentSource
    0, 2, 1,   // storage.v1.VolumeAttachmentSpec
    2, 0, 1, 3,   // storage.v1.VolumeAttachmentStatus
    1, 0, 2,   // storage.v1.VolumeAttributesClass
    1, 0,   // storage.v1.VolumeAttributesClassList
    2, 1, 0,   // storage.v1.VolumeError
    0,   // storage.v1.VolumeNodeResources
    1, 0, 2,   // storage.v1beta1.VolumeAttributesClass
    1, 0,   // storage.v1beta1.VolumeAttributesClassList
    1, 2, 0,   // apiextensions.v1.ConversionRequest
    1, 2, 0,   // apiextensions.v1.ConversionResponse
    0, 1,   // apiextensions.v1.ConversionReview
    3, 2, 5, 0, 4, 1,   // apiextensions.v1.CustomResourceColumnDefinition
    0, 1,   // apiextensions.v1.CustomResourceConversion
    0, 1, 2,   // apiextensions.v1.CustomResourceDefinition
    2, 4, 3, 1, 0,   // apiextensions.v1.CustomResourceDefinitionCondition
    1, 0,   // apiextensions.v1.CustomResourceDefinitionList
    5, 3, 4, 0, 2, 1,   // apiextensions.v1.CustomResourceDefinitionNames
    4, 0, 1, 5, 2, 3,   // apiextensions.v1.CustomResourceDefinitionSpec
    1, 0, 2,   // apiextensions.v1.CustomResourceDefinitionStatus
    7, 3, 4, 0, 5, 8, 1, 2, 6,   // apiextensions.v1.CustomResourceDefinitionVersion
    2, 0, 1,   // apiextensions.v1.CustomResourceSubresourceScale
    1, 0,   // apiextensions.v1.CustomResourceSubresources
    0,   // apiextensions.v1.CustomResourceValidation
    0, 1,   // apiextensions.v1.ExternalDocumentation
    0,   // apiextensions.v1.JSON
    2, 1, 32, 29, 24, 26, 7, 33, 31, 3, 19, 35, 9, 11, 34, 5, 0, 23, 15, 12, 20, 8, 16, 13, 21, 10, 18, 27, 36, 25, 14, 30, 28, 22, 6, 4, 17, 38, 39, 40, 41, 42, 37, 43,   // apiextensions.v1.JSONSchemaProps
    1, 0,   // apiextensions.v1.JSONSchemaPropsOrArray
    0, 1,   // apiextensions.v1.JSONSchemaPropsOrBool
    1, 0,   // apiextensions.v1.JSONSchemaPropsOrStringArray
    0,   // apiextensions.v1.SelectableField
    1, 0, 2, 3,   // apiextensions.v1.ServiceReference
    4, 1, 2, 5, 3, 0,   // apiextensions.v1.ValidationRule
    2, 1, 0,   // apiextensions.v1.WebhookClientConfig
    0, 1,   // apiextensions.v1.WebhookConversion
    0,   // resource.Quantity
    0,   // resource.QuantityValue
    0, 2, 3, 1,   // meta.v1.APIGroup
    0,   // meta.v1.APIGroupList
    8, 3, 5, 0, 2, 7, 1, 9, 6, 4,   // meta.v1.APIResource
    0, 1,   // meta.v1.APIResourceList
    1, 0,   // meta.v1.APIVersions
    0, 2, 1,   // meta.v1.ApplyOptions
    3, 5, 2, 4, 1, 0,   // meta.v1.Condition
    0, 1, 2,   // meta.v1.CreateOptions
    4, 0, 5, 2, 1, 3,   // meta.v1.DeleteOptions
    0,   // meta.v1.Duration
    0, 1, 2,   // meta.v1.FieldSelectorRequirement
    0,   // meta.v1.FieldsV1
    0,   // meta.v1.GetOptions
    0, 1,   // meta.v1.GroupKind
    0, 1,   // meta.v1.GroupResource
    0, 1,   // meta.v1.GroupVersion
    0, 1,   // meta.v1.GroupVersionForDiscovery
    0, 2, 1,   // meta.v1.GroupVersionKind
    0, 2, 1,   // meta.v1.GroupVersionResource
    1, 0,   // meta.v1.LabelSelector
    0, 1, 2,   // meta.v1.LabelSelectorRequirement
    1, 0,   // meta.v1.List
    2, 3, 1, 0,   // meta.v1.ListMeta
    3, 8, 1, 0, 7, 4, 5, 9, 6, 2,   // meta.v1.ListOptions
    2, 4, 5, 0, 1, 6, 3,   // meta.v1.ManagedFieldsEntry
    1, 0,   // meta.v1.MicroTime
    11, 7, 9, 8, 13, 1, 6, 10, 14, 0, 2, 12, 5, 3, 4,   // meta.v1.ObjectMeta
    0, 5, 4, 1, 2, 3,   // meta.v1.OwnerReference
    0,   // meta.v1.PartialObjectMetadata
    1, 0,   // meta.v1.PartialObjectMetadataList
    0, 2, 3, 1,   // meta.v1.PatchOptions
    1, 0,   // meta.v1.Preconditions
    0,   // meta.v1.RootPaths
    0, 1,   // meta.v1.ServerAddressByClientCIDR
    5, 4, 2, 0, 3, 1,   // meta.v1.Status
    2, 1, 0,   // meta.v1.StatusCause
    4, 1, 2, 0, 5, 3,   // meta.v1.StatusDetails
    0,   // meta.v1.TableOptions
    1, 0,   // meta.v1.Time
    1, 0,   // meta.v1.Timestamp
    1, 0,   // meta.v1.TypeMeta
    0, 1, 2,   // meta.v1.UpdateOptions
    0,   // meta.v1.Verbs
    1, 0,   // meta.v1.WatchEvent
    0,   // runtime.RawExtension
    0, 1,   // runtime.TypeMeta
    1, 2, 3, 0,   // runtime.Unknown
    1, 2, 0,   // intstr.IntOrString
    0, 1, 2,   // apiregistration.v1.APIService
    2, 4, 3, 1, 0,   // apiregistration.v1.APIServiceCondition
    1, 0,   // apiregistration.v1.APIServiceList
    4, 1, 5, 3, 0, 2, 6,   // apiregistration.v1.APIServiceSpec
    0,   // apiregistration.v1.APIServiceStatus
    1, 0, 2,   // apiregistration.v1.ServiceReference
    0, 1,   // metrics.v1beta1.ContainerMetrics
    0, 1, 3, 2,   // metrics.v1beta1.NodeMetrics
    1, 0,   // metrics.v1beta1.NodeMetricsList
    3, 0, 1, 2,   // metrics.v1beta1.PodMetrics
    1, 0,   // metrics.v1beta1.PodMetricsList
};

// Enumerations, by the index of their field.
static const api_words_t API_ENUMS[] = {
    {101, "Equivalent, Exact"},   // admissionregistration.v1.MatchResources.matchPolicy
    {105, "Fail, Ignore"},   // admissionregistration.v1.MutatingWebhook.failurePolicy
    {106, "Equivalent, Exact"},   // admissionregistration.v1.MutatingWebhook.matchPolicy
    {109, "None, NoneOnDryRun, Some, Unknown"},   // admissionregistration.v1.MutatingWebhook.sideEffects
    {112, "IfNeeded, Never"},   // admissionregistration.v1.MutatingWebhook.reinvocationPolicy
    {119, "*, CONNECT, CREATE, DELETE, UPDATE"},   // admissionregistration.v1.NamedRuleWithOperations.operations
    {123, "*, Cluster, Namespaced"},   // admissionregistration.v1.NamedRuleWithOperations.scope
    {129, "Allow, Deny"},   // admissionregistration.v1.ParamRef.parameterNotFoundAction
    {133, "*, Cluster, Namespaced"},   // admissionregistration.v1.Rule.scope
    {134, "*, CONNECT, CREATE, DELETE, UPDATE"},   // admissionregistration.v1.RuleWithOperations.operations
    {138, "*, Cluster, Namespaced"},   // admissionregistration.v1.RuleWithOperations.scope
    {154, "Audit, Deny, Warn"},   // admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec.validationActions
    {160, "Fail, Ignore"},   // admissionregistration.v1.ValidatingAdmissionPolicySpec.failurePolicy
    {170, "Fail, Ignore"},   // admissionregistration.v1.ValidatingWebhook.failurePolicy
    {171, "Equivalent, Exact"},   // admissionregistration.v1.ValidatingWebhook.matchPolicy
    {174, "None, NoneOnDryRun, Some, Unknown"},   // admissionregistration.v1.ValidatingWebhook.sideEffects
    {200, "False, True, Unknown"},   // apps.v1.DaemonSetCondition.status
    {221, "OnDelete, RollingUpdate"},   // apps.v1.DaemonSetUpdateStrategy.type
    {227, "False, True, Unknown"},   // apps.v1.DeploymentCondition.status
    {251, "Recreate, RollingUpdate"},   // apps.v1.DeploymentStrategy.type
    {257, "False, True, Unknown"},   // apps.v1.ReplicaSetCondition.status
    {284, "False, True, Unknown"},   // apps.v1.StatefulSetCondition.status
    {291, "Delete, Retain"},   // apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted
    {292, "Delete, Retain"},   // apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled
    {298, "OrderedReady, Parallel"},   // apps.v1.StatefulSetSpec.podManagementPolicy
    {314, "OnDelete, RollingUpdate"},   // apps.v1.StatefulSetUpdateStrategy.type
    {325, "False, True, Unknown"},   // apps.v1beta1.DeploymentCondition.status
    {353, "Recreate, RollingUpdate"},   // apps.v1beta1.DeploymentStrategy.type
    {371, "False, True, Unknown"},   // apps.v1beta1.StatefulSetCondition.status
    {378, "Delete, Retain"},   // apps.v1beta1.StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted
    {379, "Delete, Retain"},   // apps.v1beta1.StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled
    {385, "OrderedReady, Parallel"},   // apps.v1beta1.StatefulSetSpec.podManagementPolicy
    {401, "OnDelete, RollingUpdate"},   // apps.v1beta1.StatefulSetUpdateStrategy.type
    {412, "False, True, Unknown"},   // apps.v1beta2.DaemonSetCondition.status
    {433, "OnDelete, RollingUpdate"},   // apps.v1beta2.DaemonSetUpdateStrategy.type
    {439, "False, True, Unknown"},   // apps.v1beta2.DeploymentCondition.status
    {463, "Recreate, RollingUpdate"},   // apps.v1beta2.DeploymentStrategy.type
    {469, "False, True, Unknown"},   // apps.v1beta2.ReplicaSetCondition.status
    {503, "False, True, Unknown"},   // apps.v1beta2.StatefulSetCondition.status
    {510, "Delete, Retain"},   // apps.v1beta2.StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted
    {511, "Delete, Retain"},   // apps.v1beta2.StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled
    {517, "OrderedReady, Parallel"},   // apps.v1beta2.StatefulSetSpec.podManagementPolicy
    {533, "OnDelete, RollingUpdate"},   // apps.v1beta2.StatefulSetUpdateStrategy.type
    {638, "False, True, Unknown"},   // autoscaling.v1.HorizontalPodAutoscalerCondition.status
    {653, "ContainerResource, External, Object, Pods, Resource"},   // autoscaling.v1.MetricSpec.type
    {659, "ContainerResource, External, Object, Pods, Resource"},   // autoscaling.v1.MetricStatus.type
    {706, "Percent, Pods"},   // autoscaling.v2.HPAScalingPolicy.type
    {710, "Disabled, Max, Min"},   // autoscaling.v2.HPAScalingRules.selectPolicy
    {719, "False, True, Unknown"},   // autoscaling.v2.HorizontalPodAutoscalerCondition.status
    {738, "ContainerResource, External, Object, Pods, Resource"},   // autoscaling.v2.MetricSpec.type
    {744, "ContainerResource, External, Object, Pods, Resource"},   // autoscaling.v2.MetricStatus.type
    {750, "AverageValue, Utilization, Value"},   // autoscaling.v2.MetricTarget.type
    {779, "Allow, Forbid, Replace"},   // batch.v1.CronJobSpec.concurrencyPolicy
    {791, "False, True, Unknown"},   // batch.v1.JobCondition.status
    {810, "Indexed, NonIndexed"},   // batch.v1.JobSpec.completionMode
    {812, "Failed, TerminatingOrFailed"},   // batch.v1.JobSpec.podReplacementPolicy
    {829, "In, NotIn"},   // batch.v1.PodFailurePolicyOnExitCodesRequirement.operator
    {832, "False, True, Unknown"},   // batch.v1.PodFailurePolicyOnPodConditionsPattern.status
    {833, "Count, FailIndex, FailJob, Ignore"},   // batch.v1.PodFailurePolicyRule.action
    {849, "Allow, Forbid, Replace"},   // batch.v1beta1.CronJobSpec.concurrencyPolicy
    {863, "False, True, Unknown"},   // certificates.v1.CertificateSigningRequestCondition.status
    {873, "any, cert sign, client auth, code signing, content commitment, crl sign, data encipherment, decipher only, digital signature, email protection, encipher only, ipsec end system, ipsec tunnel, ipsec user, key agreement, key encipherment, microsoft sgc, netscape sgc, ocsp signing, s/mime, server auth, signing, timestamping"},   // certificates.v1.CertificateSigningRequestSpec.usages
    {899, "Localhost, RuntimeDefault, Unconfined"},   // core.v1.AppArmorProfile.type
    {906, "None, ReadOnly, ReadWrite"},   // core.v1.AzureDiskVolumeSource.cachingMode
    {909, "Dedicated, Managed, Shared"},   // core.v1.AzureDiskVolumeSource.kind
    {963, "False, True, Unknown"},   // core.v1.ComponentCondition.status
    {1003, "Always, Never, OnFailure"},   // core.v1.Container.restartPolicy
    {1011, "FallbackToLogsOnError, File"},   // core.v1.Container.terminationMessagePolicy
    {1012, "Always, IfNotPresent, Never"},   // core.v1.Container.imagePullPolicy
    {1022, "SCTP, TCP, UDP"},   // core.v1.ContainerPort.protocol
    {1025, "NotRequired, RestartContainer"},   // core.v1.ContainerResizePolicy.restartPolicy
    {1053, "SIGABRT, SIGALRM, SIGBUS, SIGCHLD, SIGCLD, SIGCONT, SIGFPE, SIGHUP, SIGILL, SIGINT, SIGIO, SIGIOT, SIGKILL, SIGPIPE, SIGPOLL, SIGPROF, SIGPWR, SIGQUIT, SIGRTMAX, SIGRTMAX-1, SIGRTMAX-10, SIGRTMAX-11, SIGRTMAX-12, SIGRTMAX-13, SIGRTMAX-14, SIGRTMAX-2, SIGRTMAX-3, SIGRTMAX-4, SIGRTMAX-5, SIGRTMAX-6, SIGRTMAX-7, SIGRTMAX-8, SIGRTMAX-9, SIGRTMIN, SIGRTMIN+1, SIGRTMIN+10, SIGRTMIN+11, SIGRTMIN+12, SIGRTMIN+13, SIGRTMIN+14, SIGRTMIN+15, SIGRTMIN+2, SIGRTMIN+3, SIGRTMIN+4, SIGRTMIN+5, SIGRTMIN+6, SIGRTMIN+7, SIGRTMIN+8, SIGRTMIN+9, SIGSEGV, SIGSTKFLT, SIGSTOP, SIGSYS, SIGTERM, SIGTRAP, SIGTSTP, SIGTTIN, SIGTTOU, SIGURG, SIGUSR1, SIGUSR2, SIGVTALRM, SIGWINCH, SIGXCPU, SIGXFSZ"},   // core.v1.ContainerStatus.stopSignal
    {1071, "SCTP, TCP, UDP"},   // core.v1.EndpointPort.protocol
    {1100, "Always, Never, OnFailure"},   // core.v1.EphemeralContainer.restartPolicy
    {1108, "FallbackToLogsOnError, File"},   // core.v1.EphemeralContainer.terminationMessagePolicy
    {1109, "Always, IfNotPresent, Never"},   // core.v1.EphemeralContainer.imagePullPolicy
    {1125, "Always, Never, OnFailure"},   // core.v1.EphemeralContainerCommon.restartPolicy
    {1133, "FallbackToLogsOnError, File"},   // core.v1.EphemeralContainerCommon.terminationMessagePolicy
    {1134, "Always, IfNotPresent, Never"},   // core.v1.EphemeralContainerCommon.imagePullPolicy
    {1198, "HTTP, HTTPS"},   // core.v1.HTTPGetAction.scheme
    {1206, "\"\", BlockDevice, CharDevice, Directory, DirectoryOrCreate, File, FileOrCreate, Socket"},   // core.v1.HostPathVolumeSource.type
    {1230, "Always, IfNotPresent, Never"},   // core.v1.ImageVolumeSource.pullPolicy
    {1236, "SIGABRT, SIGALRM, SIGBUS, SIGCHLD, SIGCLD, SIGCONT, SIGFPE, SIGHUP, SIGILL, SIGINT, SIGIO, SIGIOT, SIGKILL, SIGPIPE, SIGPOLL, SIGPROF, SIGPWR, SIGQUIT, SIGRTMAX, SIGRTMAX-1, SIGRTMAX-10, SIGRTMAX-11, SIGRTMAX-12, SIGRTMAX-13, SIGRTMAX-14, SIGRTMAX-2, SIGRTMAX-3, SIGRTMAX-4, SIGRTMAX-5, SIGRTMAX-6, SIGRTMAX-7, SIGRTMAX-8, SIGRTMAX-9, SIGRTMIN, SIGRTMIN+1, SIGRTMIN+10, SIGRTMIN+11, SIGRTMIN+12, SIGRTMIN+13, SIGRTMIN+14, SIGRTMIN+15, SIGRTMIN+2, SIGRTMIN+3, SIGRTMIN+4, SIGRTMIN+5, SIGRTMIN+6, SIGRTMIN+7, SIGRTMIN+8, SIGRTMIN+9, SIGSEGV, SIGSTKFLT, SIGSTOP, SIGSYS, SIGTERM, SIGTRAP, SIGTSTP, SIGTTIN, SIGTTOU, SIGURG, SIGUSR1, SIGUSR2, SIGVTALRM, SIGWINCH, SIGXCPU, SIGXFSZ"},   // core.v1.Lifecycle.stopSignal
    {1243, "Container, PersistentVolumeClaim, Pod"},   // core.v1.LimitRangeItem.type
    {1259, "Proxy, VIP"},   // core.v1.LoadBalancerIngress.ipMode
    {1266, "InProgress, Infeasible, Pending"},   // core.v1.ModifyVolumeStatus.status
    {1274, "False, True, Unknown"},   // core.v1.NamespaceCondition.status
    {1281, "Active, Terminating"},   // core.v1.NamespaceStatus.phase
    {1291, "False, True, Unknown"},   // core.v1.NodeCondition.status
    {1312, "DoesNotExist, Exists, Gt, In, Lt, NotIn"},   // core.v1.NodeSelectorRequirement.operator
    {1325, "Pending, Running, Terminated"},   // core.v1.NodeStatus.phase
    {1364, "False, True, Unknown"},   // core.v1.PersistentVolumeClaimCondition.status
    {1371, "ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod"},   // core.v1.PersistentVolumeClaimSpec.accessModes
    {1376, "Block, Filesystem"},   // core.v1.PersistentVolumeClaimSpec.volumeMode
    {1380, "Bound, Lost, Pending"},   // core.v1.PersistentVolumeClaimStatus.phase
    {1381, "ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod"},   // core.v1.PersistentVolumeClaimStatus.accessModes
    {1439, "ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod"},   // core.v1.PersistentVolumeSpec.accessModes
    {1441, "Delete, Recycle, Retain"},   // core.v1.PersistentVolumeSpec.persistentVolumeReclaimPolicy
    {1444, "Block, Filesystem"},   // core.v1.PersistentVolumeSpec.volumeMode
    {1447, "Available, Bound, Failed, Pending, Released"},   // core.v1.PersistentVolumeStatus.phase
    {1473, "False, True, Unknown"},   // core.v1.PodCondition.status
    {1502, "linux, windows"},   // core.v1.PodOS.name
    {1518, "Merge, Strict"},   // core.v1.PodSecurityContext.supplementalGroupsPolicy
    {1521, "Always, OnRootMismatch"},   // core.v1.PodSecurityContext.fsGroupChangePolicy
    {1524, "MountOption, Recursive"},   // core.v1.PodSecurityContext.seLinuxChangePolicy
    {1530, "Always, Never, OnFailure"},   // core.v1.PodSpec.restartPolicy
    {1533, "ClusterFirst, ClusterFirstWithHostNet, Default, None"},   // core.v1.PodSpec.dnsPolicy
    {1557, "Never, PreemptLowerPriority"},   // core.v1.PodSpec.preemptionPolicy
    {1567, "Failed, Pending, Running, Succeeded, Unknown"},   // core.v1.PodStatus.phase
    {1579, "BestEffort, Burstable, Guaranteed"},   // core.v1.PodStatus.qosClass
    {1581, "Deferred, InProgress, Infeasible"},   // core.v1.PodStatus.resize
    {1592, "SCTP, TCP, UDP"},   // core.v1.PortStatus.protocol
    {1649, "False, True, Unknown"},   // core.v1.ReplicationControllerCondition.status
    {1671, "Healthy, Unhealthy, Unknown"},   // core.v1.ResourceHealth.health
    {1678, "BestEffort, CrossNamespacePodAffinity, NotBestEffort, NotTerminating, PriorityClass, Terminating, VolumeAttributesClass"},   // core.v1.ResourceQuotaSpec.scopes
    {1712, "BestEffort, CrossNamespacePodAffinity, NotBestEffort, NotTerminating, PriorityClass, Terminating, VolumeAttributesClass"},   // core.v1.ScopedResourceSelectorRequirement.scopeName
    {1713, "DoesNotExist, Exists, In, NotIn"},   // core.v1.ScopedResourceSelectorRequirement.operator
    {1715, "Localhost, RuntimeDefault, Unconfined"},   // core.v1.SeccompProfile.type
    {1747, "Default, Unmasked"},   // core.v1.SecurityContext.procMount
    {1766, "SCTP, TCP, UDP"},   // core.v1.ServicePort.protocol
    {1776, "ClusterIP, ExternalName, LoadBalancer, NodePort"},   // core.v1.ServiceSpec.type
    {1778, "ClientIP, None"},   // core.v1.ServiceSpec.sessionAffinity
    {1782, "Cluster, Local"},   // core.v1.ServiceSpec.externalTrafficPolicy
    {1786, "IPv4, IPv6"},   // core.v1.ServiceSpec.ipFamilies
    {1787, "PreferDualStack, RequireDualStack, SingleStack"},   // core.v1.ServiceSpec.ipFamilyPolicy
    {1790, "Cluster, Local"},   // core.v1.ServiceSpec.internalTrafficPolicy
    {1812, "NoExecute, NoSchedule, PreferNoSchedule"},   // core.v1.Taint.effect
    {1815, "Equal, Exists"},   // core.v1.Toleration.operator
    {1817, "NoExecute, NoSchedule, PreferNoSchedule"},   // core.v1.Toleration.effect
    {1824, "DoNotSchedule, ScheduleAnyway"},   // core.v1.TopologySpreadConstraint.whenUnsatisfiable
    {1827, "Honor, Ignore"},   // core.v1.TopologySpreadConstraint.nodeAffinityPolicy
    {1828, "Honor, Ignore"},   // core.v1.TopologySpreadConstraint.nodeTaintsPolicy
    {1872, "Disabled, Enabled, IfPossible"},   // core.v1.VolumeMount.recursiveReadOnly
    {1875, "Bidirectional, HostToContainer, None"},   // core.v1.VolumeMount.mountPropagation
    {1880, "Disabled, Enabled, IfPossible"},   // core.v1.VolumeMountStatus.recursiveReadOnly
    {1943, "SCTP, TCP, UDP"},   // discovery.v1.EndpointPort.protocol
    {1947, "FQDN, IPv4, IPv6"},   // discovery.v1.EndpointSlice.addressType
    {1977, "False, True, Unknown"},   // extensions.v1beta1.DaemonSetCondition.status
    {1999, "OnDelete, RollingUpdate"},   // extensions.v1beta1.DaemonSetUpdateStrategy.type
    {2005, "False, True, Unknown"},   // extensions.v1beta1.DeploymentCondition.status
    {2033, "Recreate, RollingUpdate"},   // extensions.v1beta1.DeploymentStrategy.type
    {2036, "Exact, ImplementationSpecific, Prefix"},   // extensions.v1beta1.HTTPIngressPath.pathType
    {2054, "SCTP, TCP, UDP"},   // extensions.v1beta1.IngressPortStatus.protocol
    {2077, "SCTP, TCP, UDP"},   // extensions.v1beta1.NetworkPolicyPort.protocol
    {2083, "Egress, Ingress"},   // extensions.v1beta1.NetworkPolicySpec.policyTypes
    {2088, "False, True, Unknown"},   // extensions.v1beta1.ReplicaSetCondition.status
    {2119, "ByNamespace, ByUser"},   // flowcontrol.v1.FlowDistinguisherMethod.type
    {2124, "False, True, Unknown"},   // flowcontrol.v1.FlowSchemaCondition.status
    {2136, "Queue, Reject"},   // flowcontrol.v1.LimitResponse.type
    {2151, "False, True, Unknown"},   // flowcontrol.v1.PriorityLevelConfigurationCondition.status
    {2158, "Exempt, Limited"},   // flowcontrol.v1.PriorityLevelConfigurationSpec.type
    {2172, "Group, ServiceAccount, User"},   // flowcontrol.v1.Subject.kind
    {2178, "Exact, ImplementationSpecific, Prefix"},   // networking.v1.HTTPIngressPath.pathType
    {2211, "SCTP, TCP, UDP"},   // networking.v1.IngressPortStatus.protocol
    {2236, "SCTP, TCP, UDP"},   // networking.v1.NetworkPolicyPort.protocol
    {2242, "Egress, Ingress"},   // networking.v1.NetworkPolicySpec.policyTypes
    {2275, "AlwaysAllow, IfHealthyBudget"},   // policy.v1.PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy
    {2293, "AlwaysAllow, IfHealthyBudget"},   // policy.v1beta1.PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy
    {2345, "FromClaim, FromClass"},   // resource.v1.DeviceAllocationConfiguration.source
    {2382, "All, ExactCount"},   // resource.v1.DeviceSubRequest.allocationMode
    {2386, "All, ExactCount"},   // resource.v1.ExactDeviceRequest.allocationMode
    {2430, "Never, PreemptLowerPriority"},   // scheduling.v1.PriorityClass.preemptionPolicy
    {2439, "Ephemeral, Persistent"},   // storage.v1.CSIDriverSpec.volumeLifecycleModes
    {2441, "File, None, ReadWriteOnceWithFSType"},   // storage.v1.CSIDriverSpec.fsGroupPolicy
    {2465, "Delete, Recycle, Retain"},   // storage.v1.StorageClass.reclaimPolicy
    {2468, "Immediate, WaitForFirstConsumer"},   // storage.v1.StorageClass.volumeBindingMode
    {2516, "None, Webhook"},   // apiextensions.v1.CustomResourceConversion.strategy
    {2522, "False, True, Unknown"},   // apiextensions.v1.CustomResourceDefinitionCondition.status
    {2536, "Cluster, Namespaced"},   // apiextensions.v1.CustomResourceDefinitionSpec.scope
    {2619, "FieldValueDuplicate, FieldValueForbidden, FieldValueInvalid, FieldValueRequired"},   // apiextensions.v1.ValidationRule.reason
    {2652, "False, True, Unknown"},   // meta.v1.Condition.status
    {2663, "Background, Foreground, Orphan"},   // meta.v1.DeleteOptions.propagationPolicy
    {2668, "DoesNotExist, Exists, In, NotIn"},   // meta.v1.FieldSelectorRequirement.operator
    {2689, "DoesNotExist, Exists, In, NotIn"},   // meta.v1.LabelSelectorRequirement.operator
    {2702, "Exact, NotOlderThan"},   // meta.v1.ListOptions.resourceVersionMatch
    {2708, "Apply, Update"},   // meta.v1.ManagedFieldsEntry.operation
    {2752, "AlreadyExists, BadRequest, Conflict, Expired, Forbidden, Gone, InternalError, Invalid, MethodNotAllowed, NotAcceptable, NotFound, RequestEntityTooLarge, ServerTimeout, ServiceUnavailable, StorageReadError, Timeout, TooManyRequests, Unauthorized, UnsupportedMediaType"},   // meta.v1.Status.reason
    {2755, "FieldManagerConflict, FieldValueDuplicate, FieldValueForbidden, FieldValueInvalid, FieldValueNotFound, FieldValueNotSupported, FieldValueRequired, FieldValueTooLong, FieldValueTooMany, FieldValueTypeInvalid, InternalError, ResourceVersionTooLarge, UnexpectedServerResponse"},   // meta.v1.StatusCause.reason
    {2764, "Metadata, None, Object"},   // meta.v1.TableOptions.includeObject
};

// Defaults that the types name, the same.
static const api_words_t API_DEFAULTS[] = {
    {363, "0"},   // apps.v1beta1.ScaleSpec.replicas
    {495, "0"},   // apps.v1beta2.ScaleSpec.replicas
    {690, "0"},   // autoscaling.v1.ScaleSpec.replicas
    {906, "\"ReadWrite\""},   // core.v1.AzureDiskVolumeSource.cachingMode
    {907, "\"ext4\""},   // core.v1.AzureDiskVolumeSource.fsType
    {908, "false"},   // core.v1.AzureDiskVolumeSource.readOnly
    {909, "\"Shared\""},   // core.v1.AzureDiskVolumeSource.kind
    {974, "\"\""},   // core.v1.ConfigMapEnvSource.name
    {976, "\"\""},   // core.v1.ConfigMapKeySelector.name
    {986, "\"\""},   // core.v1.ConfigMapProjection.name
    {989, "\"\""},   // core.v1.ConfigMapVolumeSource.name
    {1022, "\"TCP\""},   // core.v1.ContainerPort.protocol
    {1184, "\"\""},   // core.v1.GRPCAction.service
    {1210, "\"default\""},   // core.v1.ISCSIPersistentVolumeSource.iscsiInterface
    {1221, "\"default\""},   // core.v1.ISCSIVolumeSource.iscsiInterface
    {1262, "\"\""},   // core.v1.LocalObjectReference.name
    {1629, "\"rbd\""},   // core.v1.RBDPersistentVolumeSource.pool
    {1630, "\"admin\""},   // core.v1.RBDPersistentVolumeSource.user
    {1631, "\"/etc/ceph/keyring\""},   // core.v1.RBDPersistentVolumeSource.keyring
    {1637, "\"rbd\""},   // core.v1.RBDVolumeSource.pool
    {1638, "\"admin\""},   // core.v1.RBDVolumeSource.user
    {1639, "\"/etc/ceph/keyring\""},   // core.v1.RBDVolumeSource.keyring
    {1655, "1"},   // core.v1.ReplicationControllerSpec.replicas
    {1656, "0"},   // core.v1.ReplicationControllerSpec.minReadySeconds
    {1697, "\"ThinProvisioned\""},   // core.v1.ScaleIOPersistentVolumeSource.storageMode
    {1699, "\"xfs\""},   // core.v1.ScaleIOPersistentVolumeSource.fsType
    {1707, "\"ThinProvisioned\""},   // core.v1.ScaleIOVolumeSource.storageMode
    {1709, "\"xfs\""},   // core.v1.ScaleIOVolumeSource.fsType
    {1722, "\"\""},   // core.v1.SecretEnvSource.name
    {1724, "\"\""},   // core.v1.SecretKeySelector.name
    {1729, "\"\""},   // core.v1.SecretProjection.name
    {1766, "\"TCP\""},   // core.v1.ServicePort.protocol
    {2113, "0"},   // extensions.v1beta1.ScaleSpec.replicas
};

// By full protobuf name.
static const api_type_t API_TYPES[] = {
    {&actors__actor__descriptor, 0, 3, true, false, SPECIAL_NONE, 0x0},
    {&actors__actor_list__descriptor, 3, 2, true, false, SPECIAL_NONE, 0x0},
    {&actors__actor_spec__descriptor, 5, 3, false, false, SPECIAL_NONE, 0x0},
    {&actors__actor_status__descriptor, 8, 14, false, false, SPECIAL_NONE, 0x0},
    {&experiments__experiment__descriptor, 22, 3, true, false, SPECIAL_NONE, 0x0},
    {&experiments__experiment_check__descriptor, 25, 4, false, false, SPECIAL_NONE, 0x0},
    {&experiments__experiment_component__descriptor, 29, 7, false, false, SPECIAL_NONE, 0x0},
    {&experiments__experiment_error__descriptor, 36, 3, false, false, SPECIAL_NONE, 0x0},
    {&experiments__experiment_fault__descriptor, 39, 12, false, false, SPECIAL_NONE, 0x0},
    {&experiments__experiment_invariant__descriptor, 51, 4, false, false, SPECIAL_NONE, 0x0},
    {&experiments__experiment_list__descriptor, 55, 2, true, false, SPECIAL_NONE, 0x0},
    {&experiments__experiment_spec__descriptor, 57, 8, false, false, SPECIAL_NONE, 0x0},
    {&experiments__experiment_status__descriptor, 65, 9, false, false, SPECIAL_NONE, 0x0},
    {&experiments__experiment_strike__descriptor, 74, 8, false, false, SPECIAL_NONE, 0x0},
    {&machines__machine__descriptor, 82, 3, true, false, SPECIAL_NONE, 0x0},
    {&machines__machine_list__descriptor, 85, 2, true, false, SPECIAL_NONE, 0x0},
    {&machines__machine_spec__descriptor, 87, 3, false, false, SPECIAL_NONE, 0x0},
    {&machines__machine_status__descriptor, 90, 1, false, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__audit_annotation__descriptor, 91, 2, false, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__expression_warning__descriptor, 93, 2, false, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__match_condition__descriptor, 95, 2, false, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__match_resources__descriptor, 97, 5, false, true, SPECIAL_NONE, 0x13},
    {&admissionregistration__mutating_webhook__descriptor, 102, 12, false, false, SPECIAL_NONE, 0x778},
    {&admissionregistration__mutating_webhook_configuration__descriptor, 114, 2, true, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__mutating_webhook_configuration_list__descriptor, 116, 2, true, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__named_rule_with_operations__descriptor, 118, 6, false, true, SPECIAL_NONE, 0x0},
    {&admissionregistration__param_kind__descriptor, 124, 2, false, true, SPECIAL_NONE, 0x0},
    {&admissionregistration__param_ref__descriptor, 126, 4, false, true, SPECIAL_NONE, 0xc},
    {&admissionregistration__rule__descriptor, 130, 4, false, false, SPECIAL_NONE, 0x8},
    {&admissionregistration__rule_with_operations__descriptor, 134, 5, false, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__service_reference__descriptor, 139, 4, false, false, SPECIAL_NONE, 0xc},
    {&admissionregistration__type_checking__descriptor, 143, 1, false, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__validating_admission_policy__descriptor, 144, 3, true, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__validating_admission_policy_binding__descriptor, 147, 2, true, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__validating_admission_policy_binding_list__descriptor, 149, 2, true, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__validating_admission_policy_binding_spec__descriptor, 151, 4, false, false, SPECIAL_NONE, 0x6},
    {&admissionregistration__validating_admission_policy_list__descriptor, 155, 2, true, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__validating_admission_policy_spec__descriptor, 157, 7, false, false, SPECIAL_NONE, 0xb},
    {&admissionregistration__validating_admission_policy_status__descriptor, 164, 3, false, false, SPECIAL_NONE, 0x2},
    {&admissionregistration__validating_webhook__descriptor, 167, 11, false, false, SPECIAL_NONE, 0x378},
    {&admissionregistration__validating_webhook_configuration__descriptor, 178, 2, true, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__validating_webhook_configuration_list__descriptor, 180, 2, true, false, SPECIAL_NONE, 0x0},
    {&admissionregistration__validation__descriptor, 182, 4, false, false, SPECIAL_NONE, 0x4},
    {&admissionregistration__variable__descriptor, 186, 2, false, true, SPECIAL_NONE, 0x0},
    {&admissionregistration__webhook_client_config__descriptor, 188, 3, false, false, SPECIAL_NONE, 0x5},
    {&apps__controller_revision__descriptor, 191, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps__controller_revision_list__descriptor, 194, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps__daemon_set__descriptor, 196, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps__daemon_set_condition__descriptor, 199, 5, false, false, SPECIAL_NONE, 0x0},
    {&apps__daemon_set_list__descriptor, 204, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps__daemon_set_spec__descriptor, 206, 5, false, false, SPECIAL_NONE, 0x11},
    {&apps__daemon_set_status__descriptor, 211, 10, false, false, SPECIAL_NONE, 0x100},
    {&apps__daemon_set_update_strategy__descriptor, 221, 2, false, false, SPECIAL_NONE, 0x2},
    {&apps__deployment__descriptor, 223, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps__deployment_condition__descriptor, 226, 6, false, false, SPECIAL_NONE, 0x0},
    {&apps__deployment_list__descriptor, 232, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps__deployment_spec__descriptor, 234, 8, false, false, SPECIAL_NONE, 0xa3},
    {&apps__deployment_status__descriptor, 242, 9, false, false, SPECIAL_NONE, 0x180},
    {&apps__deployment_strategy__descriptor, 251, 2, false, false, SPECIAL_NONE, 0x2},
    {&apps__replica_set__descriptor, 253, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps__replica_set_condition__descriptor, 256, 5, false, false, SPECIAL_NONE, 0x0},
    {&apps__replica_set_list__descriptor, 261, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps__replica_set_spec__descriptor, 263, 4, false, false, SPECIAL_NONE, 0x3},
    {&apps__replica_set_status__descriptor, 267, 7, false, false, SPECIAL_NONE, 0x40},
    {&apps__rolling_update_daemon_set__descriptor, 274, 2, false, false, SPECIAL_NONE, 0x3},
    {&apps__rolling_update_deployment__descriptor, 276, 2, false, false, SPECIAL_NONE, 0x3},
    {&apps__rolling_update_stateful_set_strategy__descriptor, 278, 2, false, false, SPECIAL_NONE, 0x3},
    {&apps__stateful_set__descriptor, 280, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps__stateful_set_condition__descriptor, 283, 5, false, false, SPECIAL_NONE, 0x0},
    {&apps__stateful_set_list__descriptor, 288, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps__stateful_set_ordinals__descriptor, 290, 1, false, false, SPECIAL_NONE, 0x0},
    {&apps__stateful_set_persistent_volume_claim_retention_policy__descriptor, 291, 2, false, false, SPECIAL_NONE, 0x0},
    {&apps__stateful_set_spec__descriptor, 293, 11, false, false, SPECIAL_NONE, 0x683},
    {&apps__stateful_set_status__descriptor, 304, 10, false, false, SPECIAL_NONE, 0x80},
    {&apps__stateful_set_update_strategy__descriptor, 314, 2, false, false, SPECIAL_NONE, 0x2},
    {&apps_v1beta1__controller_revision__descriptor, 316, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__controller_revision_list__descriptor, 319, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__deployment__descriptor, 321, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__deployment_condition__descriptor, 324, 6, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__deployment_list__descriptor, 330, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__deployment_rollback__descriptor, 332, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__deployment_spec__descriptor, 335, 9, false, false, SPECIAL_NONE, 0x1a3},
    {&apps_v1beta1__deployment_status__descriptor, 344, 9, false, false, SPECIAL_NONE, 0x180},
    {&apps_v1beta1__deployment_strategy__descriptor, 353, 2, false, false, SPECIAL_NONE, 0x2},
    {&apps_v1beta1__rollback_config__descriptor, 355, 1, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__rolling_update_deployment__descriptor, 356, 2, false, false, SPECIAL_NONE, 0x3},
    {&apps_v1beta1__rolling_update_stateful_set_strategy__descriptor, 358, 2, false, false, SPECIAL_NONE, 0x3},
    {&apps_v1beta1__scale__descriptor, 360, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__scale_spec__descriptor, 363, 1, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__scale_status__descriptor, 364, 3, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__stateful_set__descriptor, 367, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__stateful_set_condition__descriptor, 370, 5, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__stateful_set_list__descriptor, 375, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__stateful_set_ordinals__descriptor, 377, 1, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__stateful_set_persistent_volume_claim_retention_policy__descriptor, 378, 2, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta1__stateful_set_spec__descriptor, 380, 11, false, false, SPECIAL_NONE, 0x683},
    {&apps_v1beta1__stateful_set_status__descriptor, 391, 10, false, false, SPECIAL_NONE, 0x81},
    {&apps_v1beta1__stateful_set_update_strategy__descriptor, 401, 2, false, false, SPECIAL_NONE, 0x2},
    {&apps_v1beta2__controller_revision__descriptor, 403, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__controller_revision_list__descriptor, 406, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__daemon_set__descriptor, 408, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__daemon_set_condition__descriptor, 411, 5, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__daemon_set_list__descriptor, 416, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__daemon_set_spec__descriptor, 418, 5, false, false, SPECIAL_NONE, 0x11},
    {&apps_v1beta2__daemon_set_status__descriptor, 423, 10, false, false, SPECIAL_NONE, 0x100},
    {&apps_v1beta2__daemon_set_update_strategy__descriptor, 433, 2, false, false, SPECIAL_NONE, 0x2},
    {&apps_v1beta2__deployment__descriptor, 435, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__deployment_condition__descriptor, 438, 6, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__deployment_list__descriptor, 444, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__deployment_spec__descriptor, 446, 8, false, false, SPECIAL_NONE, 0xa3},
    {&apps_v1beta2__deployment_status__descriptor, 454, 9, false, false, SPECIAL_NONE, 0x180},
    {&apps_v1beta2__deployment_strategy__descriptor, 463, 2, false, false, SPECIAL_NONE, 0x2},
    {&apps_v1beta2__replica_set__descriptor, 465, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__replica_set_condition__descriptor, 468, 5, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__replica_set_list__descriptor, 473, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__replica_set_spec__descriptor, 475, 4, false, false, SPECIAL_NONE, 0x3},
    {&apps_v1beta2__replica_set_status__descriptor, 479, 7, false, false, SPECIAL_NONE, 0x40},
    {&apps_v1beta2__rolling_update_daemon_set__descriptor, 486, 2, false, false, SPECIAL_NONE, 0x3},
    {&apps_v1beta2__rolling_update_deployment__descriptor, 488, 2, false, false, SPECIAL_NONE, 0x3},
    {&apps_v1beta2__rolling_update_stateful_set_strategy__descriptor, 490, 2, false, false, SPECIAL_NONE, 0x3},
    {&apps_v1beta2__scale__descriptor, 492, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__scale_spec__descriptor, 495, 1, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__scale_status__descriptor, 496, 3, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__stateful_set__descriptor, 499, 3, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__stateful_set_condition__descriptor, 502, 5, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__stateful_set_list__descriptor, 507, 2, true, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__stateful_set_ordinals__descriptor, 509, 1, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__stateful_set_persistent_volume_claim_retention_policy__descriptor, 510, 2, false, false, SPECIAL_NONE, 0x0},
    {&apps_v1beta2__stateful_set_spec__descriptor, 512, 11, false, false, SPECIAL_NONE, 0x683},
    {&apps_v1beta2__stateful_set_status__descriptor, 523, 10, false, false, SPECIAL_NONE, 0x80},
    {&apps_v1beta2__stateful_set_update_strategy__descriptor, 533, 2, false, false, SPECIAL_NONE, 0x2},
    {&authentication__bound_object_reference__descriptor, 535, 4, false, false, SPECIAL_NONE, 0x0},
    {&authentication__extra_value__descriptor, 539, 1, false, false, SPECIAL_STRINGS, 0x0},
    {&authentication__self_subject_review__descriptor, 540, 2, true, false, SPECIAL_NONE, 0x0},
    {&authentication__self_subject_review_status__descriptor, 542, 1, false, false, SPECIAL_NONE, 0x0},
    {&authentication__token_request__descriptor, 543, 3, true, false, SPECIAL_NONE, 0x0},
    {&authentication__token_request_spec__descriptor, 546, 3, false, false, SPECIAL_NONE, 0x6},
    {&authentication__token_request_status__descriptor, 549, 2, false, false, SPECIAL_NONE, 0x0},
    {&authentication__token_review__descriptor, 551, 3, true, false, SPECIAL_NONE, 0x0},
    {&authentication__token_review_spec__descriptor, 554, 2, false, false, SPECIAL_NONE, 0x0},
    {&authentication__token_review_status__descriptor, 556, 4, false, false, SPECIAL_NONE, 0x0},
    {&authentication__user_info__descriptor, 560, 4, false, false, SPECIAL_NONE, 0x0},
    {&authorization__extra_value__descriptor, 564, 1, false, false, SPECIAL_STRINGS, 0x0},
    {&authorization__field_selector_attributes__descriptor, 565, 2, false, false, SPECIAL_NONE, 0x0},
    {&authorization__label_selector_attributes__descriptor, 567, 2, false, false, SPECIAL_NONE, 0x0},
    {&authorization__local_subject_access_review__descriptor, 569, 3, true, false, SPECIAL_NONE, 0x0},
    {&authorization__non_resource_attributes__descriptor, 572, 2, false, false, SPECIAL_NONE, 0x0},
    {&authorization__non_resource_rule__descriptor, 574, 2, false, false, SPECIAL_NONE, 0x0},
    {&authorization__resource_attributes__descriptor, 576, 9, false, false, SPECIAL_NONE, 0x180},
    {&authorization__resource_rule__descriptor, 585, 4, false, false, SPECIAL_NONE, 0x0},
    {&authorization__self_subject_access_review__descriptor, 589, 3, true, false, SPECIAL_NONE, 0x0},
    {&authorization__self_subject_access_review_spec__descriptor, 592, 2, false, false, SPECIAL_NONE, 0x3},
    {&authorization__self_subject_rules_review__descriptor, 594, 3, true, false, SPECIAL_NONE, 0x0},
    {&authorization__self_subject_rules_review_spec__descriptor, 597, 1, false, false, SPECIAL_NONE, 0x0},
    {&authorization__subject_access_review__descriptor, 598, 3, true, false, SPECIAL_NONE, 0x0},
    {&authorization__subject_access_review_spec__descriptor, 601, 6, false, false, SPECIAL_NONE, 0x3},
    {&authorization__subject_access_review_status__descriptor, 607, 4, false, false, SPECIAL_NONE, 0x0},
    {&authorization__subject_rules_review_status__descriptor, 611, 4, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling__container_resource_metric_source__descriptor, 615, 4, false, false, SPECIAL_NONE, 0x6},
    {&autoscaling__container_resource_metric_status__descriptor, 619, 4, false, false, SPECIAL_NONE, 0x2},
    {&autoscaling__cross_version_object_reference__descriptor, 623, 3, false, true, SPECIAL_NONE, 0x0},
    {&autoscaling__external_metric_source__descriptor, 626, 4, false, false, SPECIAL_NONE, 0xe},
    {&autoscaling__external_metric_status__descriptor, 630, 4, false, false, SPECIAL_NONE, 0xa},
    {&autoscaling__horizontal_pod_autoscaler__descriptor, 634, 3, true, false, SPECIAL_NONE, 0x0},
    {&autoscaling__horizontal_pod_autoscaler_condition__descriptor, 637, 5, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling__horizontal_pod_autoscaler_list__descriptor, 642, 2, true, false, SPECIAL_NONE, 0x0},
    {&autoscaling__horizontal_pod_autoscaler_spec__descriptor, 644, 4, false, false, SPECIAL_NONE, 0xa},
    {&autoscaling__horizontal_pod_autoscaler_status__descriptor, 648, 5, false, false, SPECIAL_NONE, 0x13},
    {&autoscaling__metric_spec__descriptor, 653, 6, false, false, SPECIAL_NONE, 0x3e},
    {&autoscaling__metric_status__descriptor, 659, 6, false, false, SPECIAL_NONE, 0x3e},
    {&autoscaling__object_metric_source__descriptor, 665, 5, false, false, SPECIAL_NONE, 0x18},
    {&autoscaling__object_metric_status__descriptor, 670, 5, false, false, SPECIAL_NONE, 0x18},
    {&autoscaling__pods_metric_source__descriptor, 675, 3, false, false, SPECIAL_NONE, 0x4},
    {&autoscaling__pods_metric_status__descriptor, 678, 3, false, false, SPECIAL_NONE, 0x4},
    {&autoscaling__resource_metric_source__descriptor, 681, 3, false, false, SPECIAL_NONE, 0x6},
    {&autoscaling__resource_metric_status__descriptor, 684, 3, false, false, SPECIAL_NONE, 0x2},
    {&autoscaling__scale__descriptor, 687, 3, true, false, SPECIAL_NONE, 0x0},
    {&autoscaling__scale_spec__descriptor, 690, 1, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling__scale_status__descriptor, 691, 2, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__container_resource_metric_source__descriptor, 693, 3, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__container_resource_metric_status__descriptor, 696, 3, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__cross_version_object_reference__descriptor, 699, 3, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__external_metric_source__descriptor, 702, 2, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__external_metric_status__descriptor, 704, 2, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__hpascaling_policy__descriptor, 706, 3, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__hpascaling_rules__descriptor, 709, 4, false, false, SPECIAL_NONE, 0xd},
    {&autoscaling_v2__horizontal_pod_autoscaler__descriptor, 713, 3, true, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__horizontal_pod_autoscaler_behavior__descriptor, 716, 2, false, false, SPECIAL_NONE, 0x3},
    {&autoscaling_v2__horizontal_pod_autoscaler_condition__descriptor, 718, 5, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__horizontal_pod_autoscaler_list__descriptor, 723, 2, true, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__horizontal_pod_autoscaler_spec__descriptor, 725, 5, false, false, SPECIAL_NONE, 0x12},
    {&autoscaling_v2__horizontal_pod_autoscaler_status__descriptor, 730, 6, false, false, SPECIAL_NONE, 0x3},
    {&autoscaling_v2__metric_identifier__descriptor, 736, 2, false, false, SPECIAL_NONE, 0x2},
    {&autoscaling_v2__metric_spec__descriptor, 738, 6, false, false, SPECIAL_NONE, 0x3e},
    {&autoscaling_v2__metric_status__descriptor, 744, 6, false, false, SPECIAL_NONE, 0x3e},
    {&autoscaling_v2__metric_target__descriptor, 750, 4, false, false, SPECIAL_NONE, 0xe},
    {&autoscaling_v2__metric_value_status__descriptor, 754, 3, false, false, SPECIAL_NONE, 0x7},
    {&autoscaling_v2__object_metric_source__descriptor, 757, 3, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__object_metric_status__descriptor, 760, 3, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__pods_metric_source__descriptor, 763, 2, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__pods_metric_status__descriptor, 765, 2, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__resource_metric_source__descriptor, 767, 2, false, false, SPECIAL_NONE, 0x0},
    {&autoscaling_v2__resource_metric_status__descriptor, 769, 2, false, false, SPECIAL_NONE, 0x0},
    {&batch__cron_job__descriptor, 771, 3, true, false, SPECIAL_NONE, 0x0},
    {&batch__cron_job_list__descriptor, 774, 2, true, false, SPECIAL_NONE, 0x0},
    {&batch__cron_job_spec__descriptor, 776, 8, false, false, SPECIAL_NONE, 0xea},
    {&batch__cron_job_status__descriptor, 784, 3, false, false, SPECIAL_NONE, 0x6},
    {&batch__job__descriptor, 787, 3, true, false, SPECIAL_NONE, 0x0},
    {&batch__job_condition__descriptor, 790, 6, false, false, SPECIAL_NONE, 0x0},
    {&batch__job_list__descriptor, 796, 2, true, false, SPECIAL_NONE, 0x0},
    {&batch__job_spec__descriptor, 798, 16, false, false, SPECIAL_NONE, 0xffdf},
    {&batch__job_status__descriptor, 814, 11, false, false, SPECIAL_NONE, 0x786},
    {&batch__job_template_spec__descriptor, 825, 2, false, false, SPECIAL_NONE, 0x0},
    {&batch__pod_failure_policy__descriptor, 827, 1, false, false, SPECIAL_NONE, 0x0},
    {&batch__pod_failure_policy_on_exit_codes_requirement__descriptor, 828, 3, false, false, SPECIAL_NONE, 0x1},
    {&batch__pod_failure_policy_on_pod_conditions_pattern__descriptor, 831, 2, false, false, SPECIAL_NONE, 0x0},
    {&batch__pod_failure_policy_rule__descriptor, 833, 3, false, false, SPECIAL_NONE, 0x2},
    {&batch__success_policy__descriptor, 836, 1, false, false, SPECIAL_NONE, 0x0},
    {&batch__success_policy_rule__descriptor, 837, 2, false, false, SPECIAL_NONE, 0x3},
    {&batch__uncounted_terminated_pods__descriptor, 839, 2, false, false, SPECIAL_NONE, 0x0},
    {&batch_v1beta1__cron_job__descriptor, 841, 3, true, false, SPECIAL_NONE, 0x0},
    {&batch_v1beta1__cron_job_list__descriptor, 844, 2, true, false, SPECIAL_NONE, 0x0},
    {&batch_v1beta1__cron_job_spec__descriptor, 846, 8, false, false, SPECIAL_NONE, 0xea},
    {&batch_v1beta1__cron_job_status__descriptor, 854, 3, false, false, SPECIAL_NONE, 0x6},
    {&batch_v1beta1__job_template_spec__descriptor, 857, 2, false, false, SPECIAL_NONE, 0x0},
    {&certificates__certificate_signing_request__descriptor, 859, 3, true, false, SPECIAL_NONE, 0x0},
    {&certificates__certificate_signing_request_condition__descriptor, 862, 6, false, false, SPECIAL_NONE, 0x0},
    {&certificates__certificate_signing_request_list__descriptor, 868, 2, true, false, SPECIAL_NONE, 0x0},
    {&certificates__certificate_signing_request_spec__descriptor, 870, 8, false, false, SPECIAL_NONE, 0x80},
    {&certificates__certificate_signing_request_status__descriptor, 878, 2, false, false, SPECIAL_NONE, 0x0},
    {&certificates__extra_value__descriptor, 880, 1, false, false, SPECIAL_STRINGS, 0x0},
    {&coordination__lease__descriptor, 881, 2, true, false, SPECIAL_NONE, 0x0},
    {&coordination__lease_list__descriptor, 883, 2, true, false, SPECIAL_NONE, 0x0},
    {&coordination__lease_spec__descriptor, 885, 7, false, false, SPECIAL_NONE, 0x7f},
    {&core__awselastic_block_store_volume_source__descriptor, 892, 4, false, false, SPECIAL_NONE, 0x0},
    {&core__affinity__descriptor, 896, 3, false, false, SPECIAL_NONE, 0x7},
    {&core__app_armor_profile__descriptor, 899, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__attached_volume__descriptor, 901, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__avoid_pods__descriptor, 903, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__azure_disk_volume_source__descriptor, 904, 6, false, false, SPECIAL_NONE, 0x3c},
    {&core__azure_file_persistent_volume_source__descriptor, 910, 4, false, false, SPECIAL_NONE, 0x8},
    {&core__azure_file_volume_source__descriptor, 914, 3, false, false, SPECIAL_NONE, 0x0},
    {&core__binding__descriptor, 917, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__csipersistent_volume_source__descriptor, 919, 10, false, false, SPECIAL_NONE, 0x3e0},
    {&core__csivolume_source__descriptor, 929, 5, false, false, SPECIAL_NONE, 0x16},
    {&core__capabilities__descriptor, 934, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__ceph_fspersistent_volume_source__descriptor, 936, 6, false, false, SPECIAL_NONE, 0x10},
    {&core__ceph_fsvolume_source__descriptor, 942, 6, false, false, SPECIAL_NONE, 0x10},
    {&core__cinder_persistent_volume_source__descriptor, 948, 4, false, false, SPECIAL_NONE, 0x8},
    {&core__cinder_volume_source__descriptor, 952, 4, false, false, SPECIAL_NONE, 0x8},
    {&core__client_ipconfig__descriptor, 956, 1, false, false, SPECIAL_NONE, 0x1},
    {&core__cluster_trust_bundle_projection__descriptor, 957, 5, false, false, SPECIAL_NONE, 0x17},
    {&core__component_condition__descriptor, 962, 4, false, false, SPECIAL_NONE, 0x0},
    {&core__component_status__descriptor, 966, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__component_status_list__descriptor, 968, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__config_map__descriptor, 970, 4, true, false, SPECIAL_NONE, 0x8},
    {&core__config_map_env_source__descriptor, 974, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__config_map_key_selector__descriptor, 976, 3, false, true, SPECIAL_NONE, 0x4},
    {&core__config_map_list__descriptor, 979, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__config_map_node_config_source__descriptor, 981, 5, false, false, SPECIAL_NONE, 0x0},
    {&core__config_map_projection__descriptor, 986, 3, false, false, SPECIAL_NONE, 0x4},
    {&core__config_map_volume_source__descriptor, 989, 4, false, false, SPECIAL_NONE, 0xc},
    {&core__container__descriptor, 993, 24, false, false, SPECIAL_NONE, 0xa04e00},
    {&core__container_image__descriptor, 1017, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__container_port__descriptor, 1019, 5, false, false, SPECIAL_NONE, 0x0},
    {&core__container_resize_policy__descriptor, 1024, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__container_state__descriptor, 1026, 3, false, false, SPECIAL_NONE, 0x7},
    {&core__container_state_running__descriptor, 1029, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__container_state_terminated__descriptor, 1030, 7, false, false, SPECIAL_NONE, 0x0},
    {&core__container_state_waiting__descriptor, 1037, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__container_status__descriptor, 1039, 15, false, false, SPECIAL_NONE, 0x5500},
    {&core__container_user__descriptor, 1054, 1, false, false, SPECIAL_NONE, 0x1},
    {&core__daemon_endpoint__descriptor, 1055, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__downward_apiprojection__descriptor, 1056, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__downward_apivolume_file__descriptor, 1057, 4, false, false, SPECIAL_NONE, 0xe},
    {&core__downward_apivolume_source__descriptor, 1061, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__empty_dir_volume_source__descriptor, 1063, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__endpoint_address__descriptor, 1065, 4, false, true, SPECIAL_NONE, 0xa},
    {&core__endpoint_port__descriptor, 1069, 4, false, true, SPECIAL_NONE, 0x8},
    {&core__endpoint_subset__descriptor, 1073, 3, false, false, SPECIAL_NONE, 0x0},
    {&core__endpoints__descriptor, 1076, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__endpoints_list__descriptor, 1078, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__env_from_source__descriptor, 1080, 3, false, false, SPECIAL_NONE, 0x6},
    {&core__env_var__descriptor, 1083, 3, false, false, SPECIAL_NONE, 0x4},
    {&core__env_var_source__descriptor, 1086, 4, false, false, SPECIAL_NONE, 0xf},
    {&core__ephemeral_container__descriptor, 1090, 25, false, false, SPECIAL_NONE, 0x0},
    {&core__ephemeral_container_common__descriptor, 1115, 24, false, false, SPECIAL_NONE, 0xa04e00},
    {&core__ephemeral_volume_source__descriptor, 1139, 1, false, false, SPECIAL_NONE, 0x1},
    {&core__event__descriptor, 1140, 15, true, false, SPECIAL_NONE, 0x1400},
    {&core__event_list__descriptor, 1155, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__event_series__descriptor, 1157, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__event_source__descriptor, 1159, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__exec_action__descriptor, 1161, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__fcvolume_source__descriptor, 1162, 5, false, false, SPECIAL_NONE, 0x2},
    {&core__flex_persistent_volume_source__descriptor, 1167, 5, false, false, SPECIAL_NONE, 0x4},
    {&core__flex_volume_source__descriptor, 1172, 5, false, false, SPECIAL_NONE, 0x4},
    {&core__flocker_volume_source__descriptor, 1177, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__gcepersistent_disk_volume_source__descriptor, 1179, 4, false, false, SPECIAL_NONE, 0x0},
    {&core__grpcaction__descriptor, 1183, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__git_repo_volume_source__descriptor, 1185, 3, false, false, SPECIAL_NONE, 0x0},
    {&core__glusterfs_persistent_volume_source__descriptor, 1188, 4, false, false, SPECIAL_NONE, 0x8},
    {&core__glusterfs_volume_source__descriptor, 1192, 3, false, false, SPECIAL_NONE, 0x0},
    {&core__httpget_action__descriptor, 1195, 5, false, false, SPECIAL_NONE, 0x0},
    {&core__httpheader__descriptor, 1200, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__host_alias__descriptor, 1202, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__host_ip__descriptor, 1204, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__host_path_volume_source__descriptor, 1205, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__iscsipersistent_volume_source__descriptor, 1207, 11, false, false, SPECIAL_NONE, 0x500},
    {&core__iscsivolume_source__descriptor, 1218, 11, false, false, SPECIAL_NONE, 0x500},
    {&core__image_volume_source__descriptor, 1229, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__key_to_path__descriptor, 1231, 3, false, false, SPECIAL_NONE, 0x4},
    {&core__lifecycle__descriptor, 1234, 3, false, false, SPECIAL_NONE, 0x7},
    {&core__lifecycle_handler__descriptor, 1237, 4, false, false, SPECIAL_NONE, 0xf},
    {&core__limit_range__descriptor, 1241, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__limit_range_item__descriptor, 1243, 6, false, false, SPECIAL_NONE, 0x0},
    {&core__limit_range_list__descriptor, 1249, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__limit_range_spec__descriptor, 1251, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__linux_container_user__descriptor, 1252, 3, false, false, SPECIAL_NONE, 0x0},
    {&core__list__descriptor, 1255, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__load_balancer_ingress__descriptor, 1257, 4, false, false, SPECIAL_NONE, 0x4},
    {&core__load_balancer_status__descriptor, 1261, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__local_object_reference__descriptor, 1262, 1, false, true, SPECIAL_NONE, 0x0},
    {&core__local_volume_source__descriptor, 1263, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__modify_volume_status__descriptor, 1265, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__nfsvolume_source__descriptor, 1267, 3, false, false, SPECIAL_NONE, 0x0},
    {&core__namespace__descriptor, 1270, 3, true, false, SPECIAL_NONE, 0x0},
    {&core__namespace_condition__descriptor, 1273, 5, false, false, SPECIAL_NONE, 0x0},
    {&core__namespace_list__descriptor, 1278, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__namespace_spec__descriptor, 1280, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__namespace_status__descriptor, 1281, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__node__descriptor, 1283, 3, true, false, SPECIAL_NONE, 0x0},
    {&core__node_address__descriptor, 1286, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__node_affinity__descriptor, 1288, 2, false, false, SPECIAL_NONE, 0x1},
    {&core__node_condition__descriptor, 1290, 6, false, false, SPECIAL_NONE, 0x0},
    {&core__node_config_source__descriptor, 1296, 1, false, false, SPECIAL_NONE, 0x1},
    {&core__node_config_status__descriptor, 1297, 4, false, false, SPECIAL_NONE, 0x7},
    {&core__node_daemon_endpoints__descriptor, 1301, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__node_features__descriptor, 1302, 1, false, false, SPECIAL_NONE, 0x1},
    {&core__node_list__descriptor, 1303, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__node_proxy_options__descriptor, 1305, 1, true, false, SPECIAL_NONE, 0x0},
    {&core__node_runtime_handler__descriptor, 1306, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__node_runtime_handler_features__descriptor, 1308, 2, false, false, SPECIAL_NONE, 0x3},
    {&core__node_selector__descriptor, 1310, 1, false, true, SPECIAL_NONE, 0x0},
    {&core__node_selector_requirement__descriptor, 1311, 3, false, false, SPECIAL_NONE, 0x0},
    {&core__node_selector_term__descriptor, 1314, 2, false, true, SPECIAL_NONE, 0x0},
    {&core__node_spec__descriptor, 1316, 7, false, false, SPECIAL_NONE, 0x20},
    {&core__node_status__descriptor, 1323, 13, false, false, SPECIAL_NONE, 0x1400},
    {&core__node_swap_status__descriptor, 1336, 1, false, false, SPECIAL_NONE, 0x1},
    {&core__node_system_info__descriptor, 1337, 11, false, false, SPECIAL_NONE, 0x400},
    {&core__object_field_selector__descriptor, 1348, 2, false, true, SPECIAL_NONE, 0x0},
    {&core__object_reference__descriptor, 1350, 7, false, true, SPECIAL_NONE, 0x0},
    {&core__persistent_volume__descriptor, 1357, 3, true, false, SPECIAL_NONE, 0x0},
    {&core__persistent_volume_claim__descriptor, 1360, 3, true, false, SPECIAL_NONE, 0x0},
    {&core__persistent_volume_claim_condition__descriptor, 1363, 6, false, false, SPECIAL_NONE, 0x0},
    {&core__persistent_volume_claim_list__descriptor, 1369, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__persistent_volume_claim_spec__descriptor, 1371, 9, false, false, SPECIAL_NONE, 0x1f8},
    {&core__persistent_volume_claim_status__descriptor, 1380, 8, false, false, SPECIAL_NONE, 0xc0},
    {&core__persistent_volume_claim_template__descriptor, 1388, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__persistent_volume_claim_volume_source__descriptor, 1390, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__persistent_volume_list__descriptor, 1392, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__persistent_volume_source__descriptor, 1394, 22, false, false, SPECIAL_NONE, 0x3fffff},
    {&core__persistent_volume_spec__descriptor, 1416, 31, false, false, SPECIAL_NONE, 0x388},
    {&core__persistent_volume_status__descriptor, 1447, 4, false, false, SPECIAL_NONE, 0x8},
    {&core__photon_persistent_disk_volume_source__descriptor, 1451, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__pod__descriptor, 1453, 3, true, false, SPECIAL_NONE, 0x0},
    {&core__pod_affinity__descriptor, 1456, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__pod_affinity_term__descriptor, 1458, 6, false, false, SPECIAL_NONE, 0x9},
    {&core__pod_anti_affinity__descriptor, 1464, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__pod_attach_options__descriptor, 1466, 5, true, false, SPECIAL_NONE, 0x0},
    {&core__pod_condition__descriptor, 1471, 7, false, false, SPECIAL_NONE, 0x0},
    {&core__pod_dnsconfig__descriptor, 1478, 3, false, false, SPECIAL_NONE, 0x0},
    {&core__pod_dnsconfig_option__descriptor, 1481, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__pod_exec_options__descriptor, 1483, 6, true, false, SPECIAL_NONE, 0x0},
    {&core__pod_ip__descriptor, 1489, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__pod_list__descriptor, 1490, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__pod_log_options__descriptor, 1492, 10, true, false, SPECIAL_NONE, 0x2d8},
    {&core__pod_os__descriptor, 1502, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__pod_port_forward_options__descriptor, 1503, 1, true, false, SPECIAL_NONE, 0x0},
    {&core__pod_proxy_options__descriptor, 1504, 1, true, false, SPECIAL_NONE, 0x0},
    {&core__pod_readiness_gate__descriptor, 1505, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__pod_resource_claim__descriptor, 1506, 3, false, false, SPECIAL_NONE, 0x6},
    {&core__pod_resource_claim_status__descriptor, 1509, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__pod_scheduling_gate__descriptor, 1511, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__pod_security_context__descriptor, 1512, 13, false, false, SPECIAL_NONE, 0x1fb7},
    {&core__pod_signature__descriptor, 1525, 1, false, false, SPECIAL_NONE, 0x1},
    {&core__pod_spec__descriptor, 1526, 40, false, false, SPECIAL_NONE, 0x9c77122018},
    {&core__pod_status__descriptor, 1566, 17, false, false, SPECIAL_NONE, 0x40},
    {&core__pod_status_result__descriptor, 1583, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__pod_template__descriptor, 1585, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__pod_template_list__descriptor, 1587, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__pod_template_spec__descriptor, 1589, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__port_status__descriptor, 1591, 3, false, false, SPECIAL_NONE, 0x4},
    {&core__portworx_volume_source__descriptor, 1594, 3, false, false, SPECIAL_NONE, 0x0},
    {&core__preconditions__descriptor, 1597, 1, false, false, SPECIAL_NONE, 0x1},
    {&core__prefer_avoid_pods_entry__descriptor, 1598, 4, false, false, SPECIAL_NONE, 0x0},
    {&core__preferred_scheduling_term__descriptor, 1602, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__probe__descriptor, 1604, 10, false, false, SPECIAL_NONE, 0x40},
    {&core__probe_handler__descriptor, 1614, 4, false, false, SPECIAL_NONE, 0xf},
    {&core__projected_volume_source__descriptor, 1618, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__quobyte_volume_source__descriptor, 1620, 6, false, false, SPECIAL_NONE, 0x0},
    {&core__rbdpersistent_volume_source__descriptor, 1626, 8, false, false, SPECIAL_NONE, 0x40},
    {&core__rbdvolume_source__descriptor, 1634, 8, false, false, SPECIAL_NONE, 0x40},
    {&core__range_allocation__descriptor, 1642, 3, true, false, SPECIAL_NONE, 0x0},
    {&core__replication_controller__descriptor, 1645, 3, true, false, SPECIAL_NONE, 0x0},
    {&core__replication_controller_condition__descriptor, 1648, 5, false, false, SPECIAL_NONE, 0x0},
    {&core__replication_controller_list__descriptor, 1653, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__replication_controller_spec__descriptor, 1655, 4, false, false, SPECIAL_NONE, 0x5},
    {&core__replication_controller_status__descriptor, 1659, 6, false, false, SPECIAL_NONE, 0x0},
    {&core__resource_claim__descriptor, 1665, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__resource_field_selector__descriptor, 1667, 3, false, true, SPECIAL_NONE, 0x0},
    {&core__resource_health__descriptor, 1670, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__resource_quota__descriptor, 1672, 3, true, false, SPECIAL_NONE, 0x0},
    {&core__resource_quota_list__descriptor, 1675, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__resource_quota_spec__descriptor, 1677, 3, false, false, SPECIAL_NONE, 0x4},
    {&core__resource_quota_status__descriptor, 1680, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__resource_requirements__descriptor, 1682, 3, false, false, SPECIAL_NONE, 0x0},
    {&core__resource_status__descriptor, 1685, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__selinux_options__descriptor, 1687, 4, false, false, SPECIAL_NONE, 0x0},
    {&core__scale_iopersistent_volume_source__descriptor, 1691, 10, false, false, SPECIAL_NONE, 0x4},
    {&core__scale_iovolume_source__descriptor, 1701, 10, false, false, SPECIAL_NONE, 0x4},
    {&core__scope_selector__descriptor, 1711, 1, false, true, SPECIAL_NONE, 0x0},
    {&core__scoped_resource_selector_requirement__descriptor, 1712, 3, false, false, SPECIAL_NONE, 0x0},
    {&core__seccomp_profile__descriptor, 1715, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__secret__descriptor, 1717, 5, true, false, SPECIAL_NONE, 0x10},
    {&core__secret_env_source__descriptor, 1722, 2, false, false, SPECIAL_NONE, 0x2},
    {&core__secret_key_selector__descriptor, 1724, 3, false, true, SPECIAL_NONE, 0x4},
    {&core__secret_list__descriptor, 1727, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__secret_projection__descriptor, 1729, 3, false, false, SPECIAL_NONE, 0x4},
    {&core__secret_reference__descriptor, 1732, 2, false, true, SPECIAL_NONE, 0x0},
    {&core__secret_volume_source__descriptor, 1734, 4, false, false, SPECIAL_NONE, 0xc},
    {&core__security_context__descriptor, 1738, 12, false, false, SPECIAL_NONE, 0xfff},
    {&core__serialized_reference__descriptor, 1750, 1, true, false, SPECIAL_NONE, 0x0},
    {&core__service__descriptor, 1751, 3, true, false, SPECIAL_NONE, 0x0},
    {&core__service_account__descriptor, 1754, 4, true, false, SPECIAL_NONE, 0x8},
    {&core__service_account_list__descriptor, 1758, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__service_account_token_projection__descriptor, 1760, 3, false, false, SPECIAL_NONE, 0x2},
    {&core__service_list__descriptor, 1763, 2, true, false, SPECIAL_NONE, 0x0},
    {&core__service_port__descriptor, 1765, 6, false, false, SPECIAL_NONE, 0x20},
    {&core__service_proxy_options__descriptor, 1771, 1, true, false, SPECIAL_NONE, 0x0},
    {&core__service_spec__descriptor, 1772, 20, false, false, SPECIAL_NONE, 0xf3000},
    {&core__service_status__descriptor, 1792, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__session_affinity_config__descriptor, 1794, 1, false, false, SPECIAL_NONE, 0x1},
    {&core__sleep_action__descriptor, 1795, 1, false, false, SPECIAL_NONE, 0x0},
    {&core__storage_ospersistent_volume_source__descriptor, 1796, 5, false, false, SPECIAL_NONE, 0x10},
    {&core__storage_osvolume_source__descriptor, 1801, 5, false, false, SPECIAL_NONE, 0x10},
    {&core__sysctl__descriptor, 1806, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__tcpsocket_action__descriptor, 1808, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__taint__descriptor, 1810, 4, false, false, SPECIAL_NONE, 0x8},
    {&core__toleration__descriptor, 1814, 5, false, false, SPECIAL_NONE, 0x10},
    {&core__topology_selector_label_requirement__descriptor, 1819, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__topology_selector_term__descriptor, 1821, 1, false, true, SPECIAL_NONE, 0x0},
    {&core__topology_spread_constraint__descriptor, 1822, 8, false, false, SPECIAL_NONE, 0x78},
    {&core__typed_local_object_reference__descriptor, 1830, 3, false, true, SPECIAL_NONE, 0x1},
    {&core__typed_object_reference__descriptor, 1833, 4, false, false, SPECIAL_NONE, 0x9},
    {&core__volume__descriptor, 1837, 31, false, false, SPECIAL_NONE, 0x0},
    {&core__volume_device__descriptor, 1868, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__volume_mount__descriptor, 1870, 7, false, false, SPECIAL_NONE, 0x50},
    {&core__volume_mount_status__descriptor, 1877, 4, false, false, SPECIAL_NONE, 0x8},
    {&core__volume_node_affinity__descriptor, 1881, 1, false, false, SPECIAL_NONE, 0x1},
    {&core__volume_projection__descriptor, 1882, 5, false, false, SPECIAL_NONE, 0x1f},
    {&core__volume_resource_requirements__descriptor, 1887, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__volume_source__descriptor, 1889, 30, false, false, SPECIAL_NONE, 0x3fffffff},
    {&core__vsphere_virtual_disk_volume_source__descriptor, 1919, 4, false, false, SPECIAL_NONE, 0x0},
    {&core__weighted_pod_affinity_term__descriptor, 1923, 2, false, false, SPECIAL_NONE, 0x0},
    {&core__windows_security_context_options__descriptor, 1925, 4, false, false, SPECIAL_NONE, 0xf},
    {&discovery__endpoint__descriptor, 1929, 8, false, false, SPECIAL_NONE, 0xec},
    {&discovery__endpoint_conditions__descriptor, 1937, 3, false, false, SPECIAL_NONE, 0x7},
    {&discovery__endpoint_hints__descriptor, 1940, 2, false, false, SPECIAL_NONE, 0x0},
    {&discovery__endpoint_port__descriptor, 1942, 4, false, true, SPECIAL_NONE, 0xf},
    {&discovery__endpoint_slice__descriptor, 1946, 4, true, false, SPECIAL_NONE, 0x0},
    {&discovery__endpoint_slice_list__descriptor, 1950, 2, true, false, SPECIAL_NONE, 0x0},
    {&discovery__for_node__descriptor, 1952, 1, false, false, SPECIAL_NONE, 0x0},
    {&discovery__for_zone__descriptor, 1953, 1, false, false, SPECIAL_NONE, 0x0},
    {&events__event__descriptor, 1954, 15, true, false, SPECIAL_NONE, 0x104},
    {&events__event_list__descriptor, 1969, 2, true, false, SPECIAL_NONE, 0x0},
    {&events__event_series__descriptor, 1971, 2, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__daemon_set__descriptor, 1973, 3, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__daemon_set_condition__descriptor, 1976, 5, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__daemon_set_list__descriptor, 1981, 2, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__daemon_set_spec__descriptor, 1983, 6, false, false, SPECIAL_NONE, 0x21},
    {&extensions_v1beta1__daemon_set_status__descriptor, 1989, 10, false, false, SPECIAL_NONE, 0x100},
    {&extensions_v1beta1__daemon_set_update_strategy__descriptor, 1999, 2, false, false, SPECIAL_NONE, 0x2},
    {&extensions_v1beta1__deployment__descriptor, 2001, 3, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__deployment_condition__descriptor, 2004, 6, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__deployment_list__descriptor, 2010, 2, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__deployment_rollback__descriptor, 2012, 3, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__deployment_spec__descriptor, 2015, 9, false, false, SPECIAL_NONE, 0x1a3},
    {&extensions_v1beta1__deployment_status__descriptor, 2024, 9, false, false, SPECIAL_NONE, 0x180},
    {&extensions_v1beta1__deployment_strategy__descriptor, 2033, 2, false, false, SPECIAL_NONE, 0x2},
    {&extensions_v1beta1__httpingress_path__descriptor, 2035, 3, false, false, SPECIAL_NONE, 0x4},
    {&extensions_v1beta1__httpingress_rule_value__descriptor, 2038, 1, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__ipblock__descriptor, 2039, 2, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__ingress__descriptor, 2041, 3, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__ingress_backend__descriptor, 2044, 3, false, false, SPECIAL_NONE, 0x4},
    {&extensions_v1beta1__ingress_list__descriptor, 2047, 2, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__ingress_load_balancer_ingress__descriptor, 2049, 3, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__ingress_load_balancer_status__descriptor, 2052, 1, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__ingress_port_status__descriptor, 2053, 3, false, false, SPECIAL_NONE, 0x4},
    {&extensions_v1beta1__ingress_rule__descriptor, 2056, 2, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__ingress_rule_value__descriptor, 2058, 1, false, false, SPECIAL_NONE, 0x1},
    {&extensions_v1beta1__ingress_spec__descriptor, 2059, 4, false, false, SPECIAL_NONE, 0x9},
    {&extensions_v1beta1__ingress_status__descriptor, 2063, 1, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__ingress_tls__descriptor, 2064, 2, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__network_policy__descriptor, 2066, 2, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__network_policy_egress_rule__descriptor, 2068, 2, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__network_policy_ingress_rule__descriptor, 2070, 2, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__network_policy_list__descriptor, 2072, 2, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__network_policy_peer__descriptor, 2074, 3, false, false, SPECIAL_NONE, 0x7},
    {&extensions_v1beta1__network_policy_port__descriptor, 2077, 3, false, false, SPECIAL_NONE, 0x7},
    {&extensions_v1beta1__network_policy_spec__descriptor, 2080, 4, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__replica_set__descriptor, 2084, 3, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__replica_set_condition__descriptor, 2087, 5, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__replica_set_list__descriptor, 2092, 2, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__replica_set_spec__descriptor, 2094, 4, false, false, SPECIAL_NONE, 0x3},
    {&extensions_v1beta1__replica_set_status__descriptor, 2098, 7, false, false, SPECIAL_NONE, 0x40},
    {&extensions_v1beta1__rollback_config__descriptor, 2105, 1, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__rolling_update_daemon_set__descriptor, 2106, 2, false, false, SPECIAL_NONE, 0x3},
    {&extensions_v1beta1__rolling_update_deployment__descriptor, 2108, 2, false, false, SPECIAL_NONE, 0x3},
    {&extensions_v1beta1__scale__descriptor, 2110, 3, true, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__scale_spec__descriptor, 2113, 1, false, false, SPECIAL_NONE, 0x0},
    {&extensions_v1beta1__scale_status__descriptor, 2114, 3, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__exempt_priority_level_configuration__descriptor, 2117, 2, false, false, SPECIAL_NONE, 0x3},
    {&flowcontrol__flow_distinguisher_method__descriptor, 2119, 1, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__flow_schema__descriptor, 2120, 3, true, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__flow_schema_condition__descriptor, 2123, 5, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__flow_schema_list__descriptor, 2128, 2, true, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__flow_schema_spec__descriptor, 2130, 4, false, false, SPECIAL_NONE, 0x4},
    {&flowcontrol__flow_schema_status__descriptor, 2134, 1, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__group_subject__descriptor, 2135, 1, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__limit_response__descriptor, 2136, 2, false, false, SPECIAL_NONE, 0x2},
    {&flowcontrol__limited_priority_level_configuration__descriptor, 2138, 4, false, false, SPECIAL_NONE, 0xd},
    {&flowcontrol__non_resource_policy_rule__descriptor, 2142, 2, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__policy_rules_with_subjects__descriptor, 2144, 3, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__priority_level_configuration__descriptor, 2147, 3, true, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__priority_level_configuration_condition__descriptor, 2150, 5, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__priority_level_configuration_list__descriptor, 2155, 2, true, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__priority_level_configuration_reference__descriptor, 2157, 1, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__priority_level_configuration_spec__descriptor, 2158, 3, false, false, SPECIAL_NONE, 0x6},
    {&flowcontrol__priority_level_configuration_status__descriptor, 2161, 1, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__queuing_configuration__descriptor, 2162, 3, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__resource_policy_rule__descriptor, 2165, 5, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__service_account_subject__descriptor, 2170, 2, false, false, SPECIAL_NONE, 0x0},
    {&flowcontrol__subject__descriptor, 2172, 4, false, false, SPECIAL_NONE, 0xe},
    {&flowcontrol__user_subject__descriptor, 2176, 1, false, false, SPECIAL_NONE, 0x0},
    {&networking__httpingress_path__descriptor, 2177, 3, false, false, SPECIAL_NONE, 0x4},
    {&networking__httpingress_rule_value__descriptor, 2180, 1, false, false, SPECIAL_NONE, 0x0},
    {&networking__ipaddress__descriptor, 2181, 2, true, false, SPECIAL_NONE, 0x0},
    {&networking__ipaddress_list__descriptor, 2183, 2, true, false, SPECIAL_NONE, 0x0},
    {&networking__ipaddress_spec__descriptor, 2185, 1, false, false, SPECIAL_NONE, 0x1},
    {&networking__ipblock__descriptor, 2186, 2, false, false, SPECIAL_NONE, 0x0},
    {&networking__ingress__descriptor, 2188, 3, true, false, SPECIAL_NONE, 0x0},
    {&networking__ingress_backend__descriptor, 2191, 2, false, false, SPECIAL_NONE, 0x3},
    {&networking__ingress_class__descriptor, 2193, 2, true, false, SPECIAL_NONE, 0x0},
    {&networking__ingress_class_list__descriptor, 2195, 2, true, false, SPECIAL_NONE, 0x0},
    {&networking__ingress_class_parameters_reference__descriptor, 2197, 5, false, false, SPECIAL_NONE, 0x19},
    {&networking__ingress_class_spec__descriptor, 2202, 2, false, false, SPECIAL_NONE, 0x2},
    {&networking__ingress_list__descriptor, 2204, 2, true, false, SPECIAL_NONE, 0x0},
    {&networking__ingress_load_balancer_ingress__descriptor, 2206, 3, false, false, SPECIAL_NONE, 0x0},
    {&networking__ingress_load_balancer_status__descriptor, 2209, 1, false, false, SPECIAL_NONE, 0x0},
    {&networking__ingress_port_status__descriptor, 2210, 3, false, false, SPECIAL_NONE, 0x4},
    {&networking__ingress_rule__descriptor, 2213, 2, false, false, SPECIAL_NONE, 0x0},
    {&networking__ingress_rule_value__descriptor, 2215, 1, false, false, SPECIAL_NONE, 0x1},
    {&networking__ingress_service_backend__descriptor, 2216, 2, false, false, SPECIAL_NONE, 0x0},
    {&networking__ingress_spec__descriptor, 2218, 4, false, false, SPECIAL_NONE, 0x9},
    {&networking__ingress_status__descriptor, 2222, 1, false, false, SPECIAL_NONE, 0x0},
    {&networking__ingress_tls__descriptor, 2223, 2, false, false, SPECIAL_NONE, 0x0},
    {&networking__network_policy__descriptor, 2225, 2, true, false, SPECIAL_NONE, 0x0},
    {&networking__network_policy_egress_rule__descriptor, 2227, 2, false, false, SPECIAL_NONE, 0x0},
    {&networking__network_policy_ingress_rule__descriptor, 2229, 2, false, false, SPECIAL_NONE, 0x0},
    {&networking__network_policy_list__descriptor, 2231, 2, true, false, SPECIAL_NONE, 0x0},
    {&networking__network_policy_peer__descriptor, 2233, 3, false, false, SPECIAL_NONE, 0x7},
    {&networking__network_policy_port__descriptor, 2236, 3, false, false, SPECIAL_NONE, 0x7},
    {&networking__network_policy_spec__descriptor, 2239, 4, false, false, SPECIAL_NONE, 0x0},
    {&networking__parent_reference__descriptor, 2243, 4, false, false, SPECIAL_NONE, 0x0},
    {&networking__service_backend_port__descriptor, 2247, 2, false, true, SPECIAL_NONE, 0x0},
    {&networking__service_cidr__descriptor, 2249, 3, true, false, SPECIAL_NONE, 0x0},
    {&networking__service_cidrlist__descriptor, 2252, 2, true, false, SPECIAL_NONE, 0x0},
    {&networking__service_cidrspec__descriptor, 2254, 1, false, false, SPECIAL_NONE, 0x0},
    {&networking__service_cidrstatus__descriptor, 2255, 1, false, false, SPECIAL_NONE, 0x0},
    {&node__overhead__descriptor, 2256, 1, false, false, SPECIAL_NONE, 0x0},
    {&node__runtime_class__descriptor, 2257, 4, true, false, SPECIAL_NONE, 0xc},
    {&node__runtime_class_list__descriptor, 2261, 2, true, false, SPECIAL_NONE, 0x0},
    {&node__scheduling__descriptor, 2263, 2, false, false, SPECIAL_NONE, 0x0},
    {&policy__eviction__descriptor, 2265, 2, true, false, SPECIAL_NONE, 0x2},
    {&policy__pod_disruption_budget__descriptor, 2267, 3, true, false, SPECIAL_NONE, 0x0},
    {&policy__pod_disruption_budget_list__descriptor, 2270, 2, true, false, SPECIAL_NONE, 0x0},
    {&policy__pod_disruption_budget_spec__descriptor, 2272, 4, false, false, SPECIAL_NONE, 0xf},
    {&policy__pod_disruption_budget_status__descriptor, 2276, 7, false, false, SPECIAL_NONE, 0x0},
    {&policy_v1beta1__eviction__descriptor, 2283, 2, true, false, SPECIAL_NONE, 0x2},
    {&policy_v1beta1__pod_disruption_budget__descriptor, 2285, 3, true, false, SPECIAL_NONE, 0x0},
    {&policy_v1beta1__pod_disruption_budget_list__descriptor, 2288, 2, true, false, SPECIAL_NONE, 0x0},
    {&policy_v1beta1__pod_disruption_budget_spec__descriptor, 2290, 4, false, false, SPECIAL_NONE, 0xf},
    {&policy_v1beta1__pod_disruption_budget_status__descriptor, 2294, 7, false, false, SPECIAL_NONE, 0x0},
    {&rbac__aggregation_rule__descriptor, 2301, 1, false, false, SPECIAL_NONE, 0x0},
    {&rbac__cluster_role__descriptor, 2302, 3, true, false, SPECIAL_NONE, 0x4},
    {&rbac__cluster_role_binding__descriptor, 2305, 3, true, false, SPECIAL_NONE, 0x0},
    {&rbac__cluster_role_binding_list__descriptor, 2308, 2, true, false, SPECIAL_NONE, 0x0},
    {&rbac__cluster_role_list__descriptor, 2310, 2, true, false, SPECIAL_NONE, 0x0},
    {&rbac__policy_rule__descriptor, 2312, 5, false, false, SPECIAL_NONE, 0x0},
    {&rbac__role__descriptor, 2317, 2, true, false, SPECIAL_NONE, 0x0},
    {&rbac__role_binding__descriptor, 2319, 3, true, false, SPECIAL_NONE, 0x0},
    {&rbac__role_binding_list__descriptor, 2322, 2, true, false, SPECIAL_NONE, 0x0},
    {&rbac__role_list__descriptor, 2324, 2, true, false, SPECIAL_NONE, 0x0},
    {&rbac__role_ref__descriptor, 2326, 3, false, true, SPECIAL_NONE, 0x0},
    {&rbac__subject__descriptor, 2329, 4, false, true, SPECIAL_NONE, 0x0},
    {&resource__allocated_device_status__descriptor, 2333, 6, false, false, SPECIAL_NONE, 0x30},
    {&resource__allocation_result__descriptor, 2339, 2, false, false, SPECIAL_NONE, 0x2},
    {&resource__celdevice_selector__descriptor, 2341, 1, false, false, SPECIAL_NONE, 0x0},
    {&resource__device__descriptor, 2342, 3, false, false, SPECIAL_NONE, 0x0},
    {&resource__device_allocation_configuration__descriptor, 2345, 3, false, false, SPECIAL_NONE, 0x0},
    {&resource__device_allocation_result__descriptor, 2348, 2, false, false, SPECIAL_NONE, 0x0},
    {&resource__device_attribute__descriptor, 2350, 4, false, false, SPECIAL_NONE, 0xf},
    {&resource__device_capacity__descriptor, 2354, 1, false, false, SPECIAL_NONE, 0x0},
    {&resource__device_claim__descriptor, 2355, 3, false, false, SPECIAL_NONE, 0x0},
    {&resource__device_claim_configuration__descriptor, 2358, 2, false, false, SPECIAL_NONE, 0x0},
    {&resource__device_class__descriptor, 2360, 2, true, false, SPECIAL_NONE, 0x0},
    {&resource__device_class_configuration__descriptor, 2362, 1, false, false, SPECIAL_NONE, 0x0},
    {&resource__device_class_list__descriptor, 2363, 2, true, false, SPECIAL_NONE, 0x0},
    {&resource__device_class_spec__descriptor, 2365, 2, false, false, SPECIAL_NONE, 0x0},
    {&resource__device_configuration__descriptor, 2367, 1, false, false, SPECIAL_NONE, 0x1},
    {&resource__device_constraint__descriptor, 2368, 2, false, false, SPECIAL_NONE, 0x2},
    {&resource__device_request__descriptor, 2370, 3, false, false, SPECIAL_NONE, 0x2},
    {&resource__device_request_allocation_result__descriptor, 2373, 5, false, false, SPECIAL_NONE, 0x10},
    {&resource__device_selector__descriptor, 2378, 1, false, false, SPECIAL_NONE, 0x1},
    {&resource__device_sub_request__descriptor, 2379, 5, false, false, SPECIAL_NONE, 0x0},
    {&resource__exact_device_request__descriptor, 2384, 5, false, false, SPECIAL_NONE, 0x10},
    {&resource__network_device_data__descriptor, 2389, 3, false, false, SPECIAL_NONE, 0x0},
    {&resource__opaque_device_configuration__descriptor, 2392, 2, false, false, SPECIAL_NONE, 0x0},
    {&resource__resource_claim__descriptor, 2394, 3, true, false, SPECIAL_NONE, 0x0},
    {&resource__resource_claim_consumer_reference__descriptor, 2397, 4, false, false, SPECIAL_NONE, 0x0},
    {&resource__resource_claim_list__descriptor, 2401, 2, true, false, SPECIAL_NONE, 0x0},
    {&resource__resource_claim_spec__descriptor, 2403, 1, false, false, SPECIAL_NONE, 0x0},
    {&resource__resource_claim_status__descriptor, 2404, 3, false, false, SPECIAL_NONE, 0x1},
    {&resource__resource_claim_template__descriptor, 2407, 2, true, false, SPECIAL_NONE, 0x0},
    {&resource__resource_claim_template_list__descriptor, 2409, 2, true, false, SPECIAL_NONE, 0x0},
    {&resource__resource_claim_template_spec__descriptor, 2411, 2, false, false, SPECIAL_NONE, 0x0},
    {&resource__resource_pool__descriptor, 2413, 3, false, false, SPECIAL_NONE, 0x0},
    {&resource__resource_slice__descriptor, 2416, 2, true, false, SPECIAL_NONE, 0x0},
    {&resource__resource_slice_list__descriptor, 2418, 2, true, false, SPECIAL_NONE, 0x0},
    {&resource__resource_slice_spec__descriptor, 2420, 6, false, false, SPECIAL_NONE, 0x1c},
    {&scheduling__priority_class__descriptor, 2426, 5, true, false, SPECIAL_NONE, 0x10},
    {&scheduling__priority_class_list__descriptor, 2431, 2, true, false, SPECIAL_NONE, 0x0},
    {&storage__csidriver__descriptor, 2433, 2, true, false, SPECIAL_NONE, 0x0},
    {&storage__csidriver_list__descriptor, 2435, 2, true, false, SPECIAL_NONE, 0x0},
    {&storage__csidriver_spec__descriptor, 2437, 9, false, false, SPECIAL_NONE, 0x1db},
    {&storage__csinode__descriptor, 2446, 2, true, false, SPECIAL_NONE, 0x0},
    {&storage__csinode_driver__descriptor, 2448, 4, false, false, SPECIAL_NONE, 0x8},
    {&storage__csinode_list__descriptor, 2452, 2, true, false, SPECIAL_NONE, 0x0},
    {&storage__csinode_spec__descriptor, 2454, 1, false, false, SPECIAL_NONE, 0x0},
    {&storage__csistorage_capacity__descriptor, 2455, 5, true, false, SPECIAL_NONE, 0x1a},
    {&storage__csistorage_capacity_list__descriptor, 2460, 2, true, false, SPECIAL_NONE, 0x0},
    {&storage__storage_class__descriptor, 2462, 8, true, false, SPECIAL_NONE, 0x68},
    {&storage__storage_class_list__descriptor, 2470, 2, true, false, SPECIAL_NONE, 0x0},
    {&storage__token_request__descriptor, 2472, 2, false, false, SPECIAL_NONE, 0x2},
    {&storage__volume_attachment__descriptor, 2474, 3, true, false, SPECIAL_NONE, 0x0},
    {&storage__volume_attachment_list__descriptor, 2477, 2, true, false, SPECIAL_NONE, 0x0},
    {&storage__volume_attachment_source__descriptor, 2479, 2, false, false, SPECIAL_NONE, 0x3},
    {&storage__volume_attachment_spec__descriptor, 2481, 3, false, false, SPECIAL_NONE, 0x0},
    {&storage__volume_attachment_status__descriptor, 2484, 4, false, false, SPECIAL_NONE, 0xc},
    {&storage__volume_attributes_class__descriptor, 2488, 3, true, false, SPECIAL_NONE, 0x0},
    {&storage__volume_attributes_class_list__descriptor, 2491, 2, true, false, SPECIAL_NONE, 0x0},
    {&storage__volume_error__descriptor, 2493, 3, false, false, SPECIAL_NONE, 0x4},
    {&storage__volume_node_resources__descriptor, 2496, 1, false, false, SPECIAL_NONE, 0x1},
    {&storage_v1beta1__volume_attributes_class__descriptor, 2497, 3, true, false, SPECIAL_NONE, 0x0},
    {&storage_v1beta1__volume_attributes_class_list__descriptor, 2500, 2, true, false, SPECIAL_NONE, 0x0},
    {&apiextensions__conversion_request__descriptor, 2502, 3, false, false, SPECIAL_NONE, 0x0},
    {&apiextensions__conversion_response__descriptor, 2505, 3, false, false, SPECIAL_NONE, 0x0},
    {&apiextensions__conversion_review__descriptor, 2508, 2, true, false, SPECIAL_NONE, 0x3},
    {&apiextensions__custom_resource_column_definition__descriptor, 2510, 6, false, false, SPECIAL_NONE, 0x0},
    {&apiextensions__custom_resource_conversion__descriptor, 2516, 2, false, false, SPECIAL_NONE, 0x2},
    {&apiextensions__custom_resource_definition__descriptor, 2518, 3, true, false, SPECIAL_NONE, 0x0},
    {&apiextensions__custom_resource_definition_condition__descriptor, 2521, 5, false, false, SPECIAL_NONE, 0x0},
    {&apiextensions__custom_resource_definition_list__descriptor, 2526, 2, true, false, SPECIAL_NONE, 0x0},
    {&apiextensions__custom_resource_definition_names__descriptor, 2528, 6, false, false, SPECIAL_NONE, 0x0},
    {&apiextensions__custom_resource_definition_spec__descriptor, 2534, 6, false, false, SPECIAL_NONE, 0x10},
    {&apiextensions__custom_resource_definition_status__descriptor, 2540, 3, false, false, SPECIAL_NONE, 0x0},
    {&apiextensions__custom_resource_definition_version__descriptor, 2543, 9, false, false, SPECIAL_NONE, 0x98},
    {&apiextensions__custom_resource_subresource_scale__descriptor, 2552, 3, false, false, SPECIAL_NONE, 0x4},
    {&apiextensions__custom_resource_subresource_status__descriptor, 2555, 0, false, false, SPECIAL_NONE, 0x0},
    {&apiextensions__custom_resource_subresources__descriptor, 2555, 2, false, false, SPECIAL_NONE, 0x3},
    {&apiextensions__custom_resource_validation__descriptor, 2557, 1, false, false, SPECIAL_NONE, 0x1},
    {&apiextensions__external_documentation__descriptor, 2558, 2, false, false, SPECIAL_NONE, 0x0},
    {&apiextensions__json__descriptor, 2560, 1, false, false, SPECIAL_RAW, 0x0},
    {&apiextensions__jsonschema_props__descriptor, 2561, 44, false, false, SPECIAL_NONE, 0x62d28b5b584},
    {&apiextensions__jsonschema_props_or_array__descriptor, 2605, 2, false, false, SPECIAL_SCHEMA_OR_LIST, 0x1},
    {&apiextensions__jsonschema_props_or_bool__descriptor, 2607, 2, false, false, SPECIAL_SCHEMA_OR_BOOL, 0x2},
    {&apiextensions__jsonschema_props_or_string_array__descriptor, 2609, 2, false, false, SPECIAL_SCHEMA_OR_STRINGS, 0x1},
    {&apiextensions__selectable_field__descriptor, 2611, 1, false, false, SPECIAL_NONE, 0x0},
    {&apiextensions__service_reference__descriptor, 2612, 4, false, false, SPECIAL_NONE, 0xc},
    {&apiextensions__validation_rule__descriptor, 2616, 6, false, false, SPECIAL_NONE, 0x28},
    {&apiextensions__webhook_client_config__descriptor, 2622, 3, false, false, SPECIAL_NONE, 0x5},
    {&apiextensions__webhook_conversion__descriptor, 2625, 2, false, false, SPECIAL_NONE, 0x1},
    {&resource__quantity__descriptor, 2627, 1, false, false, SPECIAL_QUANTITY, 0x0},
    {&resource__quantity_value__descriptor, 2628, 1, false, false, SPECIAL_QUANTITY, 0x0},
    {&meta__apigroup__descriptor, 2629, 4, true, false, SPECIAL_NONE, 0x0},
    {&meta__apigroup_list__descriptor, 2633, 1, true, false, SPECIAL_NONE, 0x0},
    {&meta__apiresource__descriptor, 2634, 10, false, false, SPECIAL_NONE, 0x0},
    {&meta__apiresource_list__descriptor, 2644, 2, true, false, SPECIAL_NONE, 0x0},
    {&meta__apiversions__descriptor, 2646, 2, true, false, SPECIAL_NONE, 0x0},
    {&meta__apply_options__descriptor, 2648, 3, true, false, SPECIAL_NONE, 0x0},
    {&meta__condition__descriptor, 2651, 6, false, false, SPECIAL_NONE, 0x0},
    {&meta__create_options__descriptor, 2657, 3, true, false, SPECIAL_NONE, 0x0},
    {&meta__delete_options__descriptor, 2660, 6, true, false, SPECIAL_NONE, 0x2f},
    {&meta__duration__descriptor, 2666, 1, false, false, SPECIAL_DURATION, 0x0},
    {&meta__field_selector_requirement__descriptor, 2667, 3, false, false, SPECIAL_NONE, 0x0},
    {&meta__fields_v1__descriptor, 2670, 1, false, false, SPECIAL_RAW, 0x0},
    {&meta__get_options__descriptor, 2671, 1, true, false, SPECIAL_NONE, 0x0},
    {&meta__group_kind__descriptor, 2672, 2, false, false, SPECIAL_NONE, 0x0},
    {&meta__group_resource__descriptor, 2674, 2, false, false, SPECIAL_NONE, 0x0},
    {&meta__group_version__descriptor, 2676, 2, false, false, SPECIAL_NONE, 0x0},
    {&meta__group_version_for_discovery__descriptor, 2678, 2, false, false, SPECIAL_NONE, 0x0},
    {&meta__group_version_kind__descriptor, 2680, 3, false, false, SPECIAL_NONE, 0x0},
    {&meta__group_version_resource__descriptor, 2683, 3, false, false, SPECIAL_NONE, 0x0},
    {&meta__label_selector__descriptor, 2686, 2, false, true, SPECIAL_NONE, 0x0},
    {&meta__label_selector_requirement__descriptor, 2688, 3, false, false, SPECIAL_NONE, 0x0},
    {&meta__list__descriptor, 2691, 2, true, false, SPECIAL_NONE, 0x0},
    {&meta__list_meta__descriptor, 2693, 4, false, false, SPECIAL_NONE, 0x8},
    {&meta__list_options__descriptor, 2697, 10, true, false, SPECIAL_NONE, 0x210},
    {&meta__managed_fields_entry__descriptor, 2707, 7, false, false, SPECIAL_NONE, 0x28},
    {&meta__micro_time__descriptor, 2714, 2, false, false, SPECIAL_MICRO_TIME, 0x1},
    {&meta__object_meta__descriptor, 2716, 15, false, false, SPECIAL_NONE, 0x300},
    {&meta__owner_reference__descriptor, 2731, 6, false, true, SPECIAL_NONE, 0x30},
    {&meta__partial_object_metadata__descriptor, 2737, 1, true, false, SPECIAL_NONE, 0x0},
    {&meta__partial_object_metadata_list__descriptor, 2738, 2, true, false, SPECIAL_NONE, 0x0},
    {&meta__patch__descriptor, 2740, 0, false, false, SPECIAL_NONE, 0x0},
    {&meta__patch_options__descriptor, 2740, 4, true, false, SPECIAL_NONE, 0x2},
    {&meta__preconditions__descriptor, 2744, 2, false, false, SPECIAL_NONE, 0x3},
    {&meta__root_paths__descriptor, 2746, 1, false, false, SPECIAL_NONE, 0x0},
    {&meta__server_address_by_client_cidr__descriptor, 2747, 2, false, false, SPECIAL_NONE, 0x0},
    {&meta__status__descriptor, 2749, 6, true, false, SPECIAL_NONE, 0x10},
    {&meta__status_cause__descriptor, 2755, 3, false, false, SPECIAL_NONE, 0x0},
    {&meta__status_details__descriptor, 2758, 6, false, false, SPECIAL_NONE, 0x0},
    {&meta__table_options__descriptor, 2764, 1, true, false, SPECIAL_NONE, 0x0},
    {&meta__time__descriptor, 2765, 2, false, false, SPECIAL_TIME, 0x1},
    {&meta__timestamp__descriptor, 2767, 2, false, false, SPECIAL_NONE, 0x0},
    {&meta__type_meta__descriptor, 2769, 2, false, false, SPECIAL_NONE, 0x0},
    {&meta__update_options__descriptor, 2771, 3, true, false, SPECIAL_NONE, 0x0},
    {&meta__verbs__descriptor, 2774, 1, false, false, SPECIAL_STRINGS, 0x0},
    {&meta__watch_event__descriptor, 2775, 2, false, false, SPECIAL_NONE, 0x0},
    {&runtime__raw_extension__descriptor, 2777, 1, false, false, SPECIAL_RAW, 0x0},
    {&runtime__type_meta__descriptor, 2778, 2, false, false, SPECIAL_NONE, 0x0},
    {&runtime__unknown__descriptor, 2780, 4, false, false, SPECIAL_NONE, 0x0},
    {&intstr__int_or_string__descriptor, 2784, 3, false, false, SPECIAL_INT_OR_STRING, 0x0},
    {&apiregistration__apiservice__descriptor, 2787, 3, true, false, SPECIAL_NONE, 0x0},
    {&apiregistration__apiservice_condition__descriptor, 2790, 5, false, false, SPECIAL_NONE, 0x0},
    {&apiregistration__apiservice_list__descriptor, 2795, 2, true, false, SPECIAL_NONE, 0x0},
    {&apiregistration__apiservice_spec__descriptor, 2797, 7, false, false, SPECIAL_NONE, 0x1},
    {&apiregistration__apiservice_status__descriptor, 2804, 1, false, false, SPECIAL_NONE, 0x0},
    {&apiregistration__service_reference__descriptor, 2805, 3, false, false, SPECIAL_NONE, 0x0},
    {&metrics_v1beta1__container_metrics__descriptor, 2808, 2, false, false, SPECIAL_NONE, 0x0},
    {&metrics_v1beta1__node_metrics__descriptor, 2810, 4, true, false, SPECIAL_NONE, 0x0},
    {&metrics_v1beta1__node_metrics_list__descriptor, 2814, 2, true, false, SPECIAL_NONE, 0x0},
    {&metrics_v1beta1__pod_metrics__descriptor, 2816, 4, true, false, SPECIAL_NONE, 0x0},
    {&metrics_v1beta1__pod_metrics_list__descriptor, 2820, 2, true, false, SPECIAL_NONE, 0x0},
};
// clang-format on
