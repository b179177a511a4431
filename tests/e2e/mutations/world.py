"""world - valid objects that refer to each other, so that every actor has work with them. Mutations begin from these."""

import base64
from pathlib import Path

from values import Json

NAMESPACE = "mutated"
NETWORKING, RESOURCE, RBAC = "networking.k8s.io/v1", "resource.k8s.io/v1", "rbac.authorization.k8s.io/v1"
PORTS = [{"name": "http", "port": 80, "targetPort": "http"}, {"name": "a", "port": 53, "protocol": "UDP"}]
STORAGE = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "20Mi"}}}
DEVICES = {"devices": {"requests": [{"name": "a", "exactly": {"deviceClassName": "a", "selectors": [{"cel": {"expression": "true"}}]}}]}}
BACKEND = {"service": {"name": "a", "port": {"name": "http"}}}
SIZES = {"requests": {"cpu": "1m", "memory": "20Mi"}, "limits": {"cpu": "1", "memory": "64Mi"}}
READY = [{"type": "Ready", "status": "True"}]
RULES = [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}]


def obj(version: str, kind: str, name: str = "a", app: str = "", metadata: Json = None, **fields: Json) -> Json:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "labels": {"app": app or name}, **(metadata or {})}, **fields}


def selector(app: str) -> Json:
    return {"matchLabels": {"app": app}}


def container(name: str = "c", **fields: Json) -> Json:
    return {"name": name, "image": "busybox", "command": ["httpd", "-f", "-p", "8080"], **fields}


def pod_spec(main: Json = None, **fields: Json) -> Json:
    ports = [{"name": "http", "containerPort": 8080}]
    return {"containers": [container(ports=ports, **(main or {}))], "terminationGracePeriodSeconds": 1, **fields}


def template(app: str, main: Json = None, **fields: Json) -> Json:
    return {"metadata": {"labels": {"app": app}}, "spec": pod_spec(main, **fields)}


def workload(app: str, **fields: Json) -> Json:
    return {"selector": selector(app), "template": template(app), **fields}


def job(**fields: Json) -> Json:
    return {"template": template("job", {"command": ["false"]}, restartPolicy="Never"), **fields}


def running(number: int) -> Json:
    return {"phase": "Running", "podIP": f"10.244.77.{number}", "conditions": READY, "containerStatuses": [
        {"name": "c", "image": "busybox", "imageID": "a", "ready": True, "restartCount": 0, "state": {"running": {}}}]}


def of_cluster(folder: Path) -> list[Json]:
    device = {"attributes": {"a": {"int": 1}}, "capacity": {"a": {"value": "2"}}}
    schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": {"a": {"type": "integer", "default": 1}}}}}
    room = {"cpu": "4", "memory": "1Gi", "pods": "10", "a.test/a": "2"}
    return [
        obj("v1", "Node", "far", metadata={"labels": {"topology.kubernetes.io/zone": "a"}},
            spec={"taints": [{"key": "a", "effect": "NoSchedule"}]},
            status={"capacity": room, "allocatable": room, "conditions": READY, "addresses": [{"type": "InternalIP", "address": "172.31.20.77"}]}),
        obj("storage.k8s.io/v1", "CSINode", "far", spec={"drivers": [{"name": "a.test", "nodeID": "a", "allocatable": {"count": 1}}]}),
        obj("storage.k8s.io/v1", "CSIDriver", "a.test", spec={}),
        obj("storage.k8s.io/v1", "StorageClass", provisioner="kubernetes.io/no-provisioner", allowVolumeExpansion=True),
        obj("v1", "PersistentVolume", spec={"storageClassName": "a", "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "20Mi"},
                                            "hostPath": {"path": str(folder / "volume"), "type": "DirectoryOrCreate"}}),
        obj("v1", "PersistentVolume", "b", spec={"storageClassName": "a", "accessModes": ["ReadWriteMany"], "capacity": {"storage": "20Mi"},
                                                 "csi": {"driver": "a.test", "volumeHandle": "a"}}),
        obj("scheduling.k8s.io/v1", "PriorityClass", value=1),
        obj("node.k8s.io/v1", "RuntimeClass", handler="runc", overhead={"podFixed": {"cpu": "1m"}}),
        obj(NETWORKING, "IngressClass", spec={"controller": "troupe.io/ingress"}),
        obj(RESOURCE, "DeviceClass", spec={}),
        obj(RESOURCE, "ResourceSlice", spec={"driver": "a.test", "allNodes": True, "pool": {"name": "a", "generation": 1, "resourceSliceCount": 1},
                                             "devices": [{"name": name, **device} for name in "abc"]}),
        obj(RBAC, "ClusterRole", rules=RULES, aggregationRule={"clusterRoleSelectors": [selector("a")]}),
        obj("apiextensions.k8s.io/v1", "CustomResourceDefinition", "things.a.test", spec={
            "group": "a.test", "scope": "Namespaced", "names": {"plural": "things", "kind": "Thing"},
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}]}),
    ]


def settings(folder: Path) -> list[Json]:
    pair = {f"tls.{part}": base64.b64encode((folder / f"tls.{part}").read_bytes()).decode() for part in ("crt", "key")}
    return [
        obj("v1", "ServiceAccount"),
        obj("v1", "ConfigMap", data={"a": "b"}),
        obj("v1", "Secret", type="kubernetes.io/tls", data=pair),
        obj("v1", "Secret", "b", metadata={"annotations": {"kubernetes.io/service-account.name": "a"}}, type="kubernetes.io/service-account-token"),
        obj("v1", "PersistentVolumeClaim", spec={**STORAGE, "storageClassName": "a"}),
        obj("v1", "PersistentVolumeClaim", "b", spec={**STORAGE, "storageClassName": "a", "accessModes": ["ReadWriteMany"]}),
        obj(RESOURCE, "ResourceClaim", spec=DEVICES),
        obj(RESOURCE, "ResourceClaimTemplate", spec={"spec": DEVICES}),
        obj(RBAC, "RoleBinding", roleRef={"kind": "ClusterRole", "name": "a"}, subjects=[{"kind": "ServiceAccount", "name": "a"}]),
        obj("coordination.k8s.io/v1", "Lease", spec={"holderIdentity": "a"}),
        obj("events.k8s.io/v1", "Event", eventTime="2020-01-01T00:00:00.000000Z", type="Normal", reason="a", action="a",
            reportingController="a.test/a", reportingInstance="a", regarding={"kind": "Pod", "namespace": NAMESPACE, "name": "a"}),
    ]


def pods() -> list[Json]:
    field: Json = {"fieldRef": {"fieldPath": "metadata.name"}}
    size: Json = {"resourceFieldRef": {"containerName": "c", "resource": "limits.memory", "divisor": "1"}}
    sources = [{"secret": {"name": "a"}}, {"serviceAccountToken": {"path": "t"}},
               {"downwardAPI": {"items": [{"path": "f", **field}, {"path": "s", **size}]}}]
    volumes = [{"name": "a", "configMap": {"name": "a", "items": [{"key": "a", "path": "a"}]}}, {"name": "b", "emptyDir": {}},
               {"name": "c", "projected": {"sources": sources}}, {"name": "d", "persistentVolumeClaim": {"claimName": "a"}}]
    mounts = [{"name": name, "mountPath": f"/{name}"} for name in "abcd"]
    probed = {"readinessProbe": {"tcpSocket": {"port": "http"}, "periodSeconds": 1}, "resources": SIZES,
              "livenessProbe": {"httpGet": {"port": 8080, "path": "/etc/passwd"}, "periodSeconds": 1},
              "lifecycle": {"postStart": {"exec": {"command": ["true"]}}, "preStop": {"sleep": {"seconds": 1}}}}
    variables = {"env": [{"name": "A", "valueFrom": field}, {"name": "B", "valueFrom": size}, {"name": "C", "value": "$(A)"}],
                 "envFrom": [{"configMapRef": {"name": "a"}}], "resources": SIZES, "securityContext": {"runAsUser": 1}}
    term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": selector("a")}
    placed = {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "podAffinityTerm": term}]},
              "podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]},
              "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [
                  {"matchExpressions": [{"key": "a", "operator": "DoesNotExist"}]}]}}}
    claims = [{"name": "a", "resourceClaimName": "a"}, {"name": "b", "resourceClaimTemplateName": "a"}]
    return [
        obj("v1", "Pod", spec=pod_spec(probed, hostname="a", subdomain="b")),
        obj("v1", "Pod", "b", "a", spec=pod_spec({"volumeMounts": mounts}, volumes=volumes, securityContext={"fsGroup": 1})),
        obj("v1", "Pod", "c", "a", spec=pod_spec(variables, initContainers=[container("i", command=["true"])], serviceAccountName="a",
                                                 dnsConfig={"searches": ["a.test"]}, hostAliases=[{"ip": "10.244.0.77", "hostnames": ["a"]}])),
        obj("v1", "Pod", "placed", spec=pod_spec({"resources": SIZES}, affinity=placed, priorityClassName="a", runtimeClassName="a",
                                                 topologySpreadConstraints=[{**term, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}])),
        obj("v1", "Pod", "devices", spec=pod_spec(resourceClaims=claims, tolerations=[{"operator": "Exists"}])),
        # No kubelet corrects the statuses of these. Their labels make the workloads adopt them.
        obj("v1", "Pod", "far", "a", status=running(2), spec=pod_spec(nodeName="far", volumes=[{"name": "a", "persistentVolumeClaim": {"claimName": "b"}}])),
        *(obj("v1", "Pod", f"{app}-1", app, spec=pod_spec(nodeName="far"), status=running(3 + i))
          for i, app in enumerate(("set", "stateful", "daemon", "job"))),
    ]


def network() -> list[Json]:
    peer = [{"podSelector": selector("a"), "namespaceSelector": {}}, {"ipBlock": {"cidr": "10.244.0.0/16", "except": ["10.244.77.0/24"]}}]
    ports = [{"port": "http"}, {"port": 1, "endPort": 80, "protocol": "UDP"}]
    return [
        obj("v1", "Service", spec={"type": "LoadBalancer", "selector": {"app": "a"}, "ports": PORTS, "ipFamilyPolicy": "PreferDualStack"}),
        obj("v1", "Service", "b", spec={"clusterIP": "None", "selector": {"app": "a"}, "ports": PORTS}),
        obj("v1", "Service", "c", spec={"type": "NodePort", "ports": PORTS, "sessionAffinity": "ClientIP", "externalIPs": ["172.31.20.78"]}),
        obj("v1", "Service", "far", spec={"type": "ExternalName", "externalName": "a.test"}),
        obj("v1", "Endpoints", "c", subsets=[{"addresses": [{"ip": "10.244.0.77"}], "ports": [{"name": "http", "port": 80}]}]),
        *(obj("discovery.k8s.io/v1", "EndpointSlice", name, metadata={"labels": {"kubernetes.io/service-name": name}}, addressType="IPv4",
              ports=[{"name": "http", "port": 80}], endpoints=[{"addresses": ["10.244.0.77"], "conditions": {"ready": True}}]) for name in "ab"),
        obj(NETWORKING, "NetworkPolicy", spec={"podSelector": selector("a"), "ingress": [{"from": peer, "ports": ports}]}),
        obj(NETWORKING, "NetworkPolicy", "b", spec={"podSelector": {}, "egress": [{"to": peer, "ports": ports}]}),
        *(obj(NETWORKING, "Ingress", name, spec={"tls": [{"hosts": ["a.test"], "secretName": "a"}], "defaultBackend": BACKEND, "rules": [
            {"host": "a.test", "http": {"paths": [{"path": f"/{name}", "pathType": "Prefix", "backend": BACKEND}]}}]}) for name in "ab"),
    ]


def workloads() -> list[Json]:
    rolling = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 1}}
    revisions = {"annotations": {f"deployment.kubernetes.io/{key}": "1" for key in ("revision", "desired-replicas", "max-replicas")}}
    metric = {"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}}}
    failures = {"rules": [{"action": "Count", "onExitCodes": {"operator": "In", "values": [1]}}]}
    return [
        obj("apps/v1", "ReplicaSet", "set", metadata=revisions, spec=workload("set", replicas=2)),
        obj("apps/v1", "Deployment", spec=workload("set", replicas=2, strategy=rolling)),
        *(obj("apps/v1", "ControllerRevision", app, revision=1, data={"spec": {"template": template(app)}}) for app in ("stateful", "daemon")),
        obj("apps/v1", "StatefulSet", "stateful", spec=workload(
            "stateful", replicas=2, serviceName="b", updateStrategy=rolling, volumeClaimTemplates=[{"metadata": {"name": "a"}, "spec": STORAGE}])),
        obj("apps/v1", "DaemonSet", spec=workload("daemon", updateStrategy=rolling)),
        obj("v1", "ReplicationController", spec={"template": template("rc", schedulerName="none")}),
        obj("batch/v1", "Job", spec=job(manualSelector=True, selector=selector("job"), podFailurePolicy=failures)),
        obj("batch/v1", "Job", "b", spec=job(completionMode="Indexed", completions=2, backoffLimitPerIndex=0)),
        obj("batch/v1", "CronJob", spec={"schedule": "@every 5s", "concurrencyPolicy": "Replace", "jobTemplate": {"spec": job()}}),
        obj("autoscaling/v2", "HorizontalPodAutoscaler", spec={
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "a"}, "maxReplicas": 3, "metrics": [metric]}),
        obj("policy/v1", "PodDisruptionBudget", spec={"selector": selector("set"), "maxUnavailable": "50%"}),
    ]


def objects(folder: Path) -> list[Json]:
    """Returns them in the order of their creation. `folder` has a certificate. Limits come last, since they refuse pods."""
    return of_cluster(folder) + settings(folder) + pods() + network() + workloads() + [
        obj("v1", "LimitRange", spec={"limits": [{"type": "Container", "defaultRequest": {"cpu": "1m"}}]}),
        obj("v1", "ResourceQuota", spec={"hard": {"requests.storage": "1Pi", "services.nodeports": "100"}}),
    ]
