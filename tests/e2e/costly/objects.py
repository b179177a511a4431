"""objects - small valid objects that have many lists and maps. shapes.py enlarges each of them."""

from typing import Any

Json = Any
LABELS = {"app": "a"}
SELECTOR = {"matchLabels": LABELS, "matchExpressions": [{"key": "app", "operator": "In", "values": ["a"]}]}
TERM = {"topologyKey": "zone", "labelSelector": SELECTOR, "namespaces": ["default"]}
CONTAINER = {
    "name": "c", "image": "busybox", "args": ["a"], "env": [{"name": "A", "value": "$(A)"}],
    "envFrom": [{"configMapRef": {"name": "m", "optional": True}}],
    "ports": [{"name": "p", "containerPort": 1, "hostPort": 1}],
    "volumeMounts": [{"name": "v", "mountPath": "/v"}],
    "resources": {"limits": {"a.example/r": "0"}},
}
SMALL_SPEC = {"containers": [{"name": "c", "image": "busybox"}]}
SPEC = {
    "containers": [CONTAINER], "initContainers": [{"name": "i", "image": "busybox"}],
    "volumes": [{"name": "v", "configMap": {"name": "m", "optional": True, "items": [{"key": "k", "path": "p"}]}}],
    "tolerations": [{"key": "t", "operator": "Exists"}], "hostAliases": [{"ip": "192.0.2.1", "hostnames": ["h"]}],
    "imagePullSecrets": [{"name": "s"}], "readinessGates": [{"conditionType": "g"}],
    "securityContext": {"supplementalGroups": [1], "sysctls": [{"name": "net.a", "value": "1"}]},
    "affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [TERM]}},
    "topologySpreadConstraints": [{"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "ScheduleAnyway"}],
}
METADATA = {
    "labels": LABELS, "annotations": {"a": "b"}, "finalizers": ["a.example/f"],
    "ownerReferences": [{"apiVersion": "v1", "kind": "Node", "name": "o", "uid": "u"}],
}
RULE = {"apiGroups": ["g"], "resources": ["r"], "verbs": ["v"]}
SCHEMA = {"type": "object", "required": ["spec"], "properties": {"spec": {"type": "object", "properties": {
    "set": {"type": "array", "x-kubernetes-list-type": "set", "items": {"type": "string"}},
    "keyed": {
        "type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"],
        "items": {"type": "object", "required": ["name"], "properties": {
            "name": {"type": "string", "pattern": "^[a-z0-9]+$"},
            "mode": {"type": "string", "enum": ["a", "b"], "default": "a"}}}},
    "free": {"type": "object", "x-kubernetes-preserve-unknown-fields": True},
    "map": {"type": "object", "additionalProperties": {"type": "string"}}},
    "x-kubernetes-validations": [{"rule": "has(self.set) || true"}]}}}


def definition(plural: str, kind: str) -> Json:
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": SCHEMA}}
    return {"metadata": {"name": f"{plural}.a.example"}, "spec": {
        "group": "a.example", "scope": "Namespaced", "versions": [version],
        "names": {"plural": plural, "kind": kind, "shortNames": [plural[:2]]}}}


def template(**more: str) -> Json:
    return {"metadata": {"labels": LABELS}, "spec": {**SMALL_SPEC, **more}}


# API version, kind, plural, whether it has a namespace, the rest of the object
OBJECTS: list[tuple[str, str, str, bool, Json]] = [
    ("v1", "Pod", "pods", True, {"spec": SPEC}),
    ("v1", "ConfigMap", "configmaps", True, {"metadata": METADATA, "data": {"a": "b"}}),
    ("v1", "Service", "services", True, {"spec": {"externalIPs": ["192.0.2.1"], "ports": [{"name": "p", "port": 1}]}}),
    ("v1", "Endpoints", "endpoints", True,
     {"subsets": [{"addresses": [{"ip": "192.0.2.1"}], "ports": [{"name": "p", "port": 1}]}]}),
    ("v1", "ResourceQuota", "resourcequotas", True, {"spec": {"hard": {"count/as.a.example": "1"}}}),
    ("v1", "LimitRange", "limitranges", True, {"spec": {"limits": [{"type": "Container", "max": {"a.example/r": "1"}}]}}),
    ("v1", "ServiceAccount", "serviceaccounts", True, {"secrets": [{"name": "s"}]}),
    ("v1", "Node", "nodes", False, {"spec": {"taints": [{"key": "k", "effect": "NoSchedule"}]}}),
    ("apps/v1", "Deployment", "deployments", True, {"spec": {"selector": SELECTOR, "template": template()}}),
    ("batch/v1", "Job", "jobs", True, {"spec": {"template": template(restartPolicy="Never")}}),
    ("networking.k8s.io/v1", "NetworkPolicy", "networkpolicies", True, {"spec": {"podSelector": {}, "ingress": [
        {"ports": [{"port": 1}], "from": [{"ipBlock": {"cidr": "192.0.2.0/24", "except": ["192.0.2.1/32"]}}]}]}}),
    ("networking.k8s.io/v1", "Ingress", "ingresses", True, {"spec": {"rules": [{"host": "h", "http": {"paths": [
        {"path": "/p", "pathType": "Prefix", "backend": {"service": {"name": "s", "port": {"number": 1}}}}]}}]}}),
    ("rbac.authorization.k8s.io/v1", "Role", "roles", True, {"rules": [RULE]}),
    ("rbac.authorization.k8s.io/v1", "RoleBinding", "rolebindings", True, {
        "roleRef": {"kind": "ClusterRole", "name": "view"}, "subjects": [{"kind": "User", "name": "u"}]}),
    ("apiextensions.k8s.io/v1", "CustomResourceDefinition", "customresourcedefinitions", False, definition("others", "Other")),
    ("a.example/v1", "Thing", "things", True,
     {"spec": {"set": ["a"], "keyed": [{"name": "a"}], "free": {"list": [[1]]}, "map": {"a": "b"}}}),
]
