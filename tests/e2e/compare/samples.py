"""samples - the smallest valid value of each type of the API, and the values that each field is tried with.

Types have the last part of their name in Kubernetes' OpenAPI document.
"""
from typing import Any

TIME = "2020-01-01T00:00:00Z"
# The first value of each row is the one that an update sends.
TEXTS = ("b", "", "A_b", "example.com/a", "/a/../b", "a b", "192.0.2.7", "a" * 64, "a." * 600 + "a")
NUMBERS = (2, 0, -1, 1, 101, 65536, 2147483647)
QUANTITIES = ("2", "0", "-1", "100m", "1Gi")
BY_TYPE: dict[str, tuple[Any, ...]] = {
    "Quantity": QUANTITIES, "IntOrString": (2, 0, -1, 65536, "a", "", "A_b", "10%", "101%"),
    "Time": (TIME,), "MicroTime": ("2020-01-02T00:00:00.000000Z",), "RawExtension": ({"b": "c"}, "a", []),
    "JSON": ("b", 1, {"a": "b"}), "JSONSchemaPropsOrBool": (True, False, {"type": "string"}),
    "JSONSchemaPropsOrArray": ({"type": "string"}, [{"type": "string"}]), "JSONSchemaPropsOrStringArray": (["a"],)}
MAP_KEYS = ("", "A b", "example.com/a", "cpu", "storage", "hugepages-2Mi", "requests.cpu", "kubernetes.io/a", "a" * 64)
# The server sets the other fields of the metadata. Names are in tests/recorded.
META = ("labels", "annotations", "finalizers", "ownerReferences")

PORT = {"port": 80}
EXEC = {"exec": {"command": ["a"]}}
SECRET = {"secretRef": {"name": "a"}}
FIELD_REF = {"fieldRef": {"fieldPath": "metadata.name"}}
ISCSI = {"iqn": "iqn.2001-04.com.example:a"}
TERM = {"matchExpressions": [{"key": "a", "operator": "Exists"}]}
STORAGE = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
AVERAGE = {"type": "AverageValue", "averageValue": "1"}
RULE = {"apiGroups": ["example.com"], "apiVersions": ["v1"], "resources": ["others"], "operations": ["CREATE"]}
WEBHOOK = {"name": "a.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"]}
DRIVER = {"driver": "a.example.com"}
OPAQUE: dict[str, Any] = {"opaque": {**DRIVER, "parameters": {}}}
CONDITION = {"type": "A", "status": "True"}

# Other required fields get the first value of their enumeration, "a" or 1.
VALID: dict[str, dict[str, Any]] = {
    "AppArmorProfile": {"type": "RuntimeDefault"}, "SeccompProfile": {"type": "RuntimeDefault"},
    "AuditAnnotation": {"valueExpression": "'a'"}, "Validation": {"expression": "true"},
    "Variable": {"expression": "1"}, "MatchCondition": {"expression": "true"},
    "AzureDiskVolumeSource": {"diskURI": "https://a"},
    "CELDeviceSelector": {"expression": "true"}, "DeviceSelector": {"cel": {"expression": "true"}},
    "CertificateSigningRequestCondition": CONDITION, "Condition": CONDITION, "JobCondition": CONDITION,
    "APIServiceCondition": CONDITION, "FlowSchemaCondition": CONDITION, "PriorityLevelConfigurationCondition": CONDITION,
    "ConfigMapEnvSource": {"name": "a"}, "ConfigMapKeySelector": {"name": "a"}, "ConfigMapProjection": {"name": "a"},
    "ConfigMapVolumeSource": {"name": "a"}, "SecretEnvSource": {"name": "a"}, "SecretKeySelector": {"name": "a"},
    "SecretProjection": {"name": "a"}, "SecretVolumeSource": {"secretName": "a"}, "LocalObjectReference": {"name": "a"},
    "SecretReference": {"name": "a", "namespace": "a"},
    "Container": {"image": "i:1"}, "EphemeralContainer": {"image": "i:1"},
    "ContainerResizePolicy": {"resourceName": "cpu", "restartPolicy": "NotRequired"},
    "ContainerRestartRule": {"action": "Restart", "exitCodes": {"operator": "In", "values": [1]}},
    "ContainerResourceMetricSource": {"name": "cpu"},
    "CrossVersionObjectReference": {"apiVersion": "apps/v1"},
    "CustomResourceColumnDefinition": {"type": "string", "jsonPath": ".a"}, "CustomResourceConversion": {"strategy": "None"},
    "SelectableField": {"jsonPath": ".spec.color"}, "ValidationRule": {"rule": "true"}, "JSONSchemaProps": {"type": "string"},
    "WebhookConversion": {"conversionReviewVersions": ["v1"], "clientConfig": {"service": {"name": "a", "namespace": "a"}}},
    "AllocatedDeviceStatus": DRIVER, "DeviceRequestAllocationResult": {**DRIVER, "request": "r"},
    "AllocationResult": {"devices": {"results": [{**DRIVER, "request": "r", "pool": "a", "device": "a"}]}},
    "DeviceAllocationConfiguration": {**OPAQUE, "source": "FromClaim"}, "DeviceClaimConfiguration": OPAQUE, "DeviceClassConfiguration": OPAQUE,
    "DeviceAttribute": {"bool": True}, "DeviceConstraint": {"matchAttribute": "a.example.com/a"},
    "DeviceToleration": {"operator": "Exists"}, "DeviceTaint": {"effect": "NoSchedule"},
    "CapacityRequestPolicy": {"default": "2"}, "CapacityRequestPolicyRange": {"min": "1"},
    "DownwardAPIVolumeFile": FIELD_REF, "EnvVarSource": FIELD_REF, "ObjectFieldSelector": FIELD_REF["fieldRef"],
    "EndpointAddress": {"ip": "192.0.2.1"}, "EndpointSubset": {"addresses": [{"ip": "192.0.2.1"}], "ports": [PORT]},
    "EnvFromSource": SECRET, "EphemeralVolumeSource": {"volumeClaimTemplate": {"spec": STORAGE}},
    "ExecAction": EXEC["exec"], "LifecycleHandler": EXEC, "Probe": EXEC,
    "FCVolumeSource": {"targetWWNs": ["a"], "lun": 1}, "FlockerVolumeSource": {"datasetName": "a"},
    "FileKeySelector": {"volumeName": "a"},
    "FlowDistinguisherMethod": {"type": "ByUser"},
    "HostAlias": {"ip": "192.0.2.1"}, "HostIP": {"ip": "192.0.2.1"}, "PodIP": {"ip": "192.0.2.1"},
    "HPAScalingPolicy": {"type": "Pods"}, "MetricTarget": AVERAGE, "MetricValueStatus": {"averageValue": "1"},
    "MetricSpec": {"type": "Resource", "resource": {"name": "cpu", "target": AVERAGE}},
    "HTTPIngressPath": {"path": "/"}, "IngressBackend": {"service": {"name": "a", "port": {"number": 80}}},
    "IngressClassParametersReference": {"scope": "Cluster"},
    "ImageVolumeSource": {"reference": "i:1"}, "IPBlock": {"cidr": "192.0.2.0/24"},
    "ISCSIPersistentVolumeSource": ISCSI, "ISCSIVolumeSource": ISCSI,
    "LabelSelectorRequirement": {"operator": "Exists"}, "FieldSelectorRequirement": {"operator": "Exists"},
    "NodeSelectorRequirement": {"operator": "Exists"}, "NodeSelectorTerm": TERM,
    "MutatingWebhook": WEBHOOK, "ValidatingWebhook": WEBHOOK, "WebhookClientConfig": {"service": {"name": "a", "namespace": "a"}},
    "NamedRuleWithOperations": RULE, "RuleWithOperations": RULE,
    "NetworkPolicyPeer": {"podSelector": {}}, "NetworkPolicyPort": PORT, "NFSVolumeSource": {"path": "/a"},
    "NonResourcePolicyRule": {"verbs": ["get"], "nonResourceURLs": ["/a"]},
    "ResourcePolicyRule": {"verbs": ["get"], "clusterScope": True},
    "PolicyRulesWithSubjects": {"subjects": [{"kind": "User", "user": {"name": "a"}}],
                                "nonResourceRules": [{"verbs": ["get"], "nonResourceURLs": ["/a"]}]},
    "OpaqueDeviceConfiguration": OPAQUE["opaque"], "OwnerReference": {"apiVersion": "v1"},
    "ParamKind": {"apiVersion": "v1", "kind": "ConfigMap"}, "ParamRef": {"name": "a", "parameterNotFoundAction": "Deny"},
    "PersistentVolumeClaimSpec": STORAGE, "PersistentVolumeClaim": {"metadata": {"name": "a"}, "spec": STORAGE},
    "PersistentVolumeSpec": {"accessModes": ["ReadWriteOnce"], "csi": {"driver": "a", "volumeHandle": "a"}},
    "PodDNSConfigOption": {"name": "a"}, "PodOS": {"name": "linux"}, "PodResourceClaim": {"resourceClaimName": "a"},
    "PodFailurePolicyRule": {"action": "Ignore", "onExitCodes": {"operator": "In", "values": [1]}},
    "PodFailurePolicyOnPodConditionsPattern": {"status": "True"},
    "QuobyteVolumeSource": {"registry": "a:1"}, "ResourceFieldSelector": {"resource": "limits.cpu", "containerName": "c"},
    "ScaleIOPersistentVolumeSource": {"volumeName": "a"}, "ScaleIOVolumeSource": {"volumeName": "a"},
    "ScopedResourceSelectorRequirement": {"scopeName": "PriorityClass", "operator": "Exists"},
    "StorageOSPersistentVolumeSource": {"volumeName": "a"}, "StorageOSVolumeSource": {"volumeName": "a"},
    "SuccessPolicyRule": {"succeededCount": 1}, "Toleration": {"key": "a"},
    "TypedLocalObjectReference": {"kind": "PersistentVolumeClaim"}, "TypedObjectReference": {"kind": "PersistentVolumeClaim"},
    "VolumeDevice": {"name": "claim"}, "VolumeNodeAffinity": {"required": {"nodeSelectorTerms": [TERM]}},
}

# A field of a row replaces the others.
ALTERNATIVES = (
    ("exec", "httpGet", "tcpSocket", "grpc", "sleep"), ("configMapRef", "secretRef"), ("url", "service"),
    ("fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef", "fileKeyRef"),
    ("resource", "containerResource", "pods", "object", "external"), ("resource", "service"),
    ("bool", "int", "string", "version"), ("matchAttribute", "distinctAttribute"), ("exactly", "firstAvailable"),
    ("resourceClaimName", "resourceClaimTemplateName"), ("onExitCodes", "onPodConditions"), ("podSelector", "ipBlock"),
    ("minAvailable", "maxUnavailable"), ("persistentVolumeName", "inlineVolumeSpec"), ("user", "group", "serviceAccount"),
    ("resourceAttributes", "nonResourceAttributes"), ("datasetName", "datasetUUID"), ("targetWWNs", "wwids"),
    ("hostPath", "csi", "awsElasticBlockStore", "azureDisk", "azureFile", "cephfs", "cinder", "fc", "flexVolume", "flocker",
     "gcePersistentDisk", "glusterfs", "iscsi", "local", "nfs", "photonPersistentDisk", "portworxVolume", "quobyte", "rbd",
     "scaleIO", "storageos", "vsphereVolume"))

INDEXED = {"completionMode": "Indexed", "completions": 3}
BALANCER = {"type": "LoadBalancer"}
# The neighbours that a field needs in order to be valid. None removes one.
NEEDS: dict[str, dict[str, Any]] = {
    "AppArmorProfile.localhostProfile": {"type": "Localhost"}, "SeccompProfile.localhostProfile": {"type": "Localhost"},
    "Container.restartPolicyRules": {"restartPolicy": "Never"}, "VolumeMount.recursiveReadOnly": {"readOnly": True},
    "CustomResourceConversion.webhook": {"strategy": "Webhook"},
    "Device.capacity": {"allowMultipleAllocations": True},
    "Device.bindingConditions": {"bindingFailureConditions": ["c"]}, "Device.bindingFailureConditions": {"bindingConditions": ["c"]},
    "IngressClassParametersReference.namespace": {"scope": "Namespace"},
    "JobSpec.backoffLimitPerIndex": INDEXED, "JobSpec.successPolicy": INDEXED,
    "JobSpec.maxFailedIndexes": {**INDEXED, "backoffLimitPerIndex": 1},
    "LabelSelectorRequirement.values": {"operator": "In"}, "NodeSelectorRequirement.values": {"operator": "In"},
    "ScopedResourceSelectorRequirement.values": {"operator": "In"}, "LoadBalancerIngress.ipMode": {"ip": "192.0.2.1"},
    "MetricSpec.containerResource": {"type": "ContainerResource"}, "MetricSpec.external": {"type": "External"},
    "MetricSpec.object": {"type": "Object"}, "MetricSpec.pods": {"type": "Pods"},
    "MetricTarget.value": {"type": "Value", "averageValue": None},
    "MetricTarget.averageUtilization": {"type": "Utilization", "averageValue": None},
    "ParamRef.selector": {"name": None}, "ServiceBackendPort.name": {"number": None},
    "PersistentVolumeSpec.local": {"nodeAffinity": VALID["VolumeNodeAffinity"]},
    "PodAffinityTerm.matchLabelKeys": {"labelSelector": {}}, "PodAffinityTerm.mismatchLabelKeys": {"labelSelector": {}},
    "TopologySpreadConstraint.matchLabelKeys": {"labelSelector": {}},
    "PriorityLevelConfigurationSpec.exempt": {"type": "Exempt", "limited": None}, "LimitResponse.queuing": {"type": "Queue"},
    "ResourceSliceSpec.nodeSelector": {"nodeName": None}, "ResourceSliceSpec.allNodes": {"nodeName": None},
    "ResourceSliceSpec.perDeviceNodeSelection": {"nodeName": None},
    "ServiceSpec.allocateLoadBalancerNodePorts": BALANCER, "ServiceSpec.externalTrafficPolicy": BALANCER,
    "ServiceSpec.loadBalancerClass": BALANCER, "ServiceSpec.loadBalancerSourceRanges": BALANCER,
    "ServiceSpec.externalName": {"type": "ExternalName"}, "ServiceSpec.sessionAffinityConfig": {"sessionAffinity": "ClientIP"},
    "ServiceSpec.healthCheckNodePort": {**BALANCER, "externalTrafficPolicy": "Local"},
    "Toleration.tolerationSeconds": {"effect": "NoExecute"},
}
