"""cluster - gives both servers the same users, and one object named "x" of every resource."""
import copy
from dataclasses import dataclass
from typing import Any

from servers import MERGE, Pair, Request, Server

NS = "/api/v1/namespaces/team"
RBAC = "/apis/rbac.authorization.k8s.io/v1"
USERS = ("anonymous", "view", "edit", "admin", "account", "node", "join", "root")
SIGNING_REQUEST = (
    "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHTE1EOENBUUF3RERFS01BZ0dBMVVFQXd3QmVEQXFNQVVHQXl0"
    "bGNBTWhBSTFGNitHYWFrYTA1YjlZVXg5YgowODNMaHBmTHVTRzRxTEZBcXUvdGdhK3pvQUF3QlFZREsyVndBMEVBK01MTk1HMGF0"
    "UlJXbE1JU3R4Mno3MHdDCjlSUWMyNVdxNnpzSzVBM0RRMnQ3QVJRZndHUkcwdWdKRXcxM2FBbkxPVmYxYWVoNnYyM1VWNmZtWU0v"
    "T0FnPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==")

POD: dict[str, Any] = {"containers": [{"name": "c", "image": "i:1"}]}
TEMPLATE = {"metadata": {"labels": {"app": "a"}}, "spec": POD}
WORKLOAD = {"selector": {"matchLabels": {"app": "a"}}, "template": TEMPLATE}
JOB = {"template": {"spec": {**POD, "restartPolicy": "Never"}}}
RULES = [{"verbs": ["get"], "apiGroups": [""], "resources": ["pods"]}]
CLAIM = {"devices": {"requests": [{"name": "r", "exactly": {"deviceClassName": "x"}}]}}
ACCESS = {"resourceAttributes": {"namespace": "team", "verb": "get", "resource": "pods"}}
WIDGET = {"type": "object", "properties": {
    "size": {"type": "integer"}, "color": {"type": "string", "default": "red"},
    "tags": {"type": "array", "items": {"type": "string"}, "x-kubernetes-list-type": "set"},
    "parts": {"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"], "items": {
        "type": "object", "required": ["name"], "properties": {"name": {"type": "string"}, "count": {"type": "integer"}}}}}}


def binding(kind: str, role: str, user: str) -> dict[str, Any]:
    return {"roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": kind, "name": role},
            "subjects": [{"kind": "User", "name": user}]}


# By resource, in the order of creation. No object names a host that a server would connect to.
OBJECTS: dict[str, dict[str, Any]] = {
    "customresourcedefinitions": {"metadata": {"name": "widgets.example.com"}, "spec": {
        "group": "example.com", "scope": "Namespaced", "names": {"plural": "widgets", "kind": "Widget"},
        "versions": [{"name": "v1", "served": True, "storage": True,
                      "subresources": {"status": {}, "scale": {"specReplicasPath": ".spec.size", "statusReplicasPath": ".status.size"}},
                      "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": WIDGET, "status": WIDGET}}}}]}},
    "namespaces": {},
    "serviceaccounts": {},
    "nodes": {},
    "secrets": {"data": {"k": "dg=="}},
    "configmaps": {"data": {"k": "v"}},
    "pods": {"spec": {**POD, "nodeName": "x", "serviceAccountName": "x", "volumes": [{"name": "v", "secret": {"secretName": "x"}}]}},
    "podtemplates": {"template": TEMPLATE},
    "replicationcontrollers": {"spec": {"template": TEMPLATE}},
    "services": {"spec": {"ports": [{"port": 80}]}},
    "endpoints": {},
    "events": {"involvedObject": {"namespace": "team", "kind": "Pod", "name": "x"}},
    "limitranges": {"spec": {"limits": [{"type": "PersistentVolumeClaim", "max": {"storage": "1Ei"}}]}},
    "resourcequotas": {"spec": {"hard": {"count/others.example.com": "1"}}},
    "persistentvolumes": {"spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/x"}}},
    "persistentvolumeclaims": {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}},
    "deployments": {"spec": WORKLOAD},
    "replicasets": {"spec": WORKLOAD},
    "statefulsets": {"spec": WORKLOAD},
    "daemonsets": {"spec": WORKLOAD},
    "controllerrevisions": {"revision": 1, "data": {"a": "b"}},
    "jobs": {"spec": JOB},
    "cronjobs": {"spec": {"schedule": "0 0 * * *", "jobTemplate": {"spec": JOB}}},
    "horizontalpodautoscalers": {"spec": {"maxReplicas": 2, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "x"}}},
    "poddisruptionbudgets": {"spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "none"}}}},
    "leases": {"spec": {"holderIdentity": "x"}},
    "endpointslices": {"addressType": "IPv4", "endpoints": [{"addresses": ["192.0.2.1"]}], "ports": [{"port": 80}]},
    "ingresses": {"spec": {"defaultBackend": {"service": {"name": "x", "port": {"number": 80}}}}},
    "ingressclasses": {"spec": {"controller": "example.com/x"}},
    "networkpolicies": {"spec": {"podSelector": {}}},
    "ipaddresses": {"metadata": {"name": "192.0.2.1"}, "spec": {"parentRef": {"resource": "widgets", "group": "example.com", "name": "x"}}},
    "servicecidrs": {"spec": {"cidrs": ["10.96.0.0/24"]}},
    "roles": {"rules": RULES},
    "clusterroles": {"rules": RULES},
    "rolebindings": binding("Role", "x", "x"),
    "clusterrolebindings": binding("ClusterRole", "x", "x"),
    "certificatesigningrequests": {"spec": {"request": SIGNING_REQUEST, "signerName": "example.com/x", "usages": ["client auth"]}},
    "priorityclasses": {"value": 1},
    "runtimeclasses": {"handler": "x"},
    "storageclasses": {"provisioner": "example.com/x"},
    "volumeattributesclasses": {"driverName": "x", "parameters": {"a": "b"}},
    "volumeattachments": {"spec": {"attacher": "x", "nodeName": "x", "source": {"persistentVolumeName": "x"}}},
    "csidrivers": {"spec": {}},
    "csinodes": {"spec": {"drivers": [{"name": "x", "nodeID": "x"}]}},
    "csistoragecapacities": {"storageClassName": "x"},
    "deviceclasses": {"spec": {}},
    "resourceclaims": {"spec": CLAIM},
    "resourceclaimtemplates": {"spec": {"spec": CLAIM}},
    "resourceslices": {"spec": {"driver": "x.example.com", "nodeName": "x", "pool": {"name": "x", "generation": 1, "resourceSliceCount": 1}}},
    "prioritylevelconfigurations": {"spec": {"type": "Limited", "limited": {"limitResponse": {"type": "Reject"}}}},
    "flowschemas": {"spec": {"priorityLevelConfiguration": {"name": "x"}}},
    "mutatingwebhookconfigurations": {},
    "validatingwebhookconfigurations": {},
    "validatingadmissionpolicies": {"spec": {"validations": [{"expression": "true"}], "matchConstraints": {"resourceRules": [
        {"apiGroups": ["example.com"], "apiVersions": ["v1"], "resources": ["others"], "operations": ["CREATE"]}]}}},
    "validatingadmissionpolicybindings": {"spec": {"policyName": "x", "validationActions": ["Deny"]}},
    "apiservices": {"metadata": {"name": "v1.x.example.com"},
                    "spec": {"group": "x.example.com", "version": "v1", "groupPriorityMinimum": 1, "versionPriority": 1}},
    "widgets": {"spec": {"size": 1}},
}
# Bodies that are not stored, by kind.
BODIES: dict[str, dict[str, Any]] = {
    "Scale": {"metadata": {"name": "x"}, "spec": {"replicas": 2}},
    "Eviction": {"metadata": {"name": "x"}},
    "Binding": {"metadata": {"name": "x"}, "target": {"name": "x"}},
    "TokenRequest": {"spec": {}},
    "TokenReview": {"spec": {"token": "view"}},
    "SelfSubjectAccessReview": {"spec": ACCESS},
    "SelfSubjectRulesReview": {"spec": {}},
    "SubjectAccessReview": {"spec": {**ACCESS, "user": "view"}},
    "LocalSubjectAccessReview": {"spec": {**ACCESS, "user": "view"}},
}


@dataclass
class Resource:
    """A resource or subresource, as Kubernetes' discovery describes it."""
    version: str  # with its group
    plural: str
    sub: str
    body_version: str
    kind: str
    namespaced: bool

    def __str__(self) -> str:
        return "/".join(filter(None, (self.version, self.plural, self.sub)))

    @property
    def name(self) -> str:
        return str(OBJECTS.get(self.plural, {}).get("metadata", {}).get("name", "x"))

    def path(self, name: str = "", namespace: str = "team") -> str:
        root = "/api/v1" if self.version == "v1" else "/apis/" + self.version
        scope = f"namespaces/{namespace}" if self.namespaced and namespace else ""
        return "/".join(filter(None, (root, scope, self.plural, name, name and self.sub)))

    def body(self, name: str = "") -> dict[str, Any]:
        head = {"apiVersion": self.body_version, "kind": self.kind}
        if self.kind in BODIES or self.plural not in OBJECTS:
            return {**head, **copy.deepcopy(BODIES.get(self.kind, {}))}
        fields = copy.deepcopy(OBJECTS[self.plural])
        if self.version == "events.k8s.io/v1":
            fields = {"regarding": fields["involvedObject"], "eventTime": "2020-01-01T00:00:00.000000Z", "type": "Normal",
                      "reportingController": "example.com/x", "reportingInstance": "x", "action": "a", "reason": "r"}
        return {**head, **fields, "metadata": {"name": name or self.name, "labels": {"compare": "yes"}}}


def discover(server: Server) -> list[Resource]:
    groups = server.must(Request("GET", "/apis"))["groups"]
    found = []
    for version in ["v1"] + sorted(v["groupVersion"] for group in groups for v in group["versions"]):
        for row in server.must(Request("GET", "/api/v1" if version == "v1" else "/apis/" + version))["resources"]:
            plural, _, sub = row["name"].partition("/")
            body_version = "/".join(filter(None, (row.get("group"), row["version"]))) if "version" in row else version
            found.append(Resource(version, plural, sub, body_version, row["kind"], row["namespaced"]))
    return sorted(found, key=str)


def aggregate_roles(server: Server) -> None:
    """Does the work of the controller that fills the roles view, edit and admin."""
    for role in ("view", "edit", "admin"):
        parts = server.must(Request("GET", f"{RBAC}/clusterroles?labelSelector=rbac.authorization.k8s.io/aggregate-to-{role}"))
        rules = [rule for part in parts["items"] for rule in part["rules"]]
        server.must(Request("PATCH", f"{RBAC}/clusterroles/{role}", {"rules": rules}, content_type=MERGE))
        server.must(Request("POST", f"{RBAC}/namespaces/team/rolebindings", {"metadata": {"name": role}, **binding("ClusterRole", role, role)}))
        server.wait(Request("GET", NS + "/pods", user=role))


def add_tokens(server: Server) -> None:
    token = server.must(Request("POST", NS + "/serviceaccounts/x/token", {"spec": {}}))
    server.tokens.update(account=token["status"]["token"], join="abcdef.0123456789abcdef")
    server.must(Request("POST", "/api/v1/namespaces/kube-system/secrets", {
        "metadata": {"name": "bootstrap-token-abcdef"}, "type": "bootstrap.kubernetes.io/token",
        "stringData": {"token-id": "abcdef", "token-secret": "0123456789abcdef", "usage-bootstrap-authentication": "true"}}))
    for user in ("account", "join"):
        server.wait(Request("GET", "/api", user=user))
    server.wait(Request("GET", NS + "/secrets/x", user="node"))


def set_up(pair: Pair) -> list[Resource]:
    """Returns the resources that Kubernetes serves."""
    pair.wait(Request("GET", "/readyz"))
    pair.wait(Request("GET", RBAC + "/namespaces/kube-system/rolebindings/system:controller:token-cleaner"))
    pair.must(Request("POST", "/api/v1/namespaces", {"metadata": {"name": "team"}}))
    pair.must(Request("POST", NS + "/serviceaccounts", {"metadata": {"name": "default"}}))
    pair.must(Request("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", OBJECTS["customresourcedefinitions"]))
    pair.wait(Request("GET", "/apis/example.com/v1/widgets"))
    pair.wait(Request("GET", "/apis"), lambda answer: any(group["name"] == "example.com" for group in answer.body["groups"]))
    pair.wait(Request("GET", "/apis/example.com/v1"))
    resources = discover(pair.real)
    for plural in list(OBJECTS)[1:]:
        of_plural = [r for r in resources if r.plural == plural and not r.sub]
        pair.compare(f"create {of_plural[-1]}", Request("POST", of_plural[-1].path(), of_plural[-1].body()))
    # kube-apiserver has controllers of its own for these.
    for path in ("apiregistration.k8s.io/v1/apiservices/v1.x.example.com", "flowcontrol.apiserver.k8s.io/v1/flowschemas/x"):
        pair.real.wait(Request("GET", "/apis/" + path), lambda answer: bool(answer.body.get("status", {}).get("conditions")))
    for server in pair.both:
        aggregate_roles(server)
        add_tokens(server)
    return resources
