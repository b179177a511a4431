"""loud - a tenant with the role `edit` in the namespace `loud` goes to the limits of the kinds that it may write.

    loud.py PART FOLDER    PART is `early` or `late`; FOLDER has the certificates. Prints one line for each fault.

The objects are small where a product of two sizes is the point. An administrator's requests stand for what other nodes
would report: the addresses of pods.
"""

import base64
import http.client
import sys
from collections.abc import Iterable
from pathlib import Path

from send import CONTEXT
from shapes import Json, text

PODS, PORTS = 100, 3000
CORE, APPS, BATCH = "/api/v1", "/apis/apps/v1", "/apis/batch/v1"
NETWORKING, RESOURCE = "/apis/networking.k8s.io/v1", "/apis/resource.k8s.io/v1"
LINK = http.client.HTTPSConnection("127.0.0.1", 6443, context=CONTEXT, timeout=120)


def send(method: str, place: str, body: Json, user: str = "loud", allowed: int = 0) -> int:
    """Returns the code of the answer. A success and the `allowed` refusal are no faults."""
    form = "merge-patch+json" if method == "PATCH" else "json"
    LINK.request(method, place, text(body), {"Authorization": f"Bearer t-{user}", "Content-Type": f"application/{form}"})
    response = LINK.getresponse()
    answer = response.read()
    if response.status // 100 != 2 and response.status != allowed:
        print(f"{place}: {response.status} {answer[:400]!r}")
    return response.status


def create(group: str, plural: str, name: str, metadata: Json = None, **fields: Json) -> None:
    send("POST", f"{group}/namespaces/loud/{plural}", {"metadata": {"name": name, **(metadata or {})}, **fields})


def is_refused(group: str, plural: str, name: str, spec: Json) -> bool:
    return send("POST", f"{group}/namespaces/loud/{plural}", {"metadata": {"name": name}, "spec": spec}, allowed=422) == 422


def must_refuse(group: str, plural: str, spec: Json) -> None:
    if not is_refused(group, plural, "too-large", spec):
        print(f"{plural}/too-large is not refused")


def keys(count: int) -> dict[str, str]:
    return {f"k{i}": "" for i in range(count)}


def pod_spec(container: Json = None, **fields: Json) -> Json:
    safe = {"runAsNonRoot": True, "runAsUser": 1000, "allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]},
            "seccompProfile": {"type": "RuntimeDefault"}}
    main = {"name": "c", "image": "busybox", "command": ["sleep", "9999"], "securityContext": safe, **(container or {})}
    return {"containers": [main], "automountServiceAccountToken": False, "terminationGracePeriodSeconds": 0, **fields}


def ports(count: int) -> Json:
    return [{"name": f"p{i}", "port": i + 1} for i in range(count)]


def path(name: str, service: str, port: int) -> Json:
    return {"path": name, "pathType": "Prefix", "backend": {"service": {"name": service, "port": {"number": port}}}}


def rule(host: str, paths: Iterable[Json]) -> Json:
    return {"host": host, "http": {"paths": list(paths)}}


def pods_of_other_nodes() -> None:
    for i in range(PODS):
        own_ports = [{"name": f"p{k}", "containerPort": 1 + i + k} for k in range(300)]
        create(CORE, "pods", f"far{i}", {"labels": {"app": "far"}}, spec=pod_spec({"ports": own_ports}, schedulerName="none"))
        status = {"podIP": f"10.244.200.{i + 1}", "phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
        send("PATCH", f"{CORE}/namespaces/loud/pods/far{i}/status", {"status": status}, "admin")


def services() -> None:
    far = {"selector": {"app": "far"}, "clusterIP": "None"}
    create(CORE, "services", "a-wide", spec={**far, "ports": ports(PORTS)})
    create(CORE, "services", "b-named", spec={**far, "ports": [{**port, "targetPort": port["name"]} for port in ports(300)]})
    create(CORE, "services", "c-labels", {"labels": keys(30_000)}, spec={**far, "ports": [{"port": 1, "targetPort": "p0"}]})
    create(CORE, "services", "d-selector", spec={"selector": keys(30_000), "clusterIP": "None"})
    create(CORE, "services", "e-routed", spec={"selector": {"app": "far"}, "ports": ports(50)})
    for i in range(300):
        create(CORE, "services", f"many{i}", spec=far)
    for i in range(2):
        create(CORE, "services", f"wide{i}", spec={**far, "ports": ports(PORTS)})
    for i in range(18):
        create(CORE, "services", f"x-ports{i}", spec={"ports": ports(PORTS)})
    must_refuse(CORE, "services", {"ports": ports(PORTS + 1)})
    must_refuse(CORE, "services", {"ports": ports(PORTS), "externalIPs": [f"192.0.2.{i}" for i in range(1, 100)]})


def addresses() -> None:
    for i in range(6):
        create(CORE, "services", f"balanced{i}", spec={"type": "LoadBalancer", "ports": ports(1)})
    create(CORE, "services", "node-ports", spec={"type": "NodePort", "ports": ports(2600)})
    if not any(is_refused(CORE, "services", f"node-port{i}", {"type": "NodePort", "ports": ports(1)}) for i in range(160)):
        print("all node ports are given to one namespace")


def policies() -> None:
    create(CORE, "pods", "here", {"labels": {"app": "here"}}, spec=pod_spec())
    for n in range(3):
        excepted = [f"10.{n * 8 + i // 12000}.{i // 48 % 250}.{i % 48 * 2 + 1}/32" for i in range(45_000)]
        create(NETWORKING, "networkpolicies", f"ranges{n}", spec={
            "podSelector": {"matchLabels": {"app": "here"}},
            "ingress": [{"from": [{"ipBlock": {"cidr": "10.0.0.0/8", "except": excepted}}]}]})


def ingresses() -> None:
    create(NETWORKING, "ingresses", "backends", spec={"rules": [rule("b.loud", (path(f"/{i}", "a-wide", i + 1) for i in range(600)))]})
    for n in range(26):
        create(NETWORKING, "ingresses", f"paths{n}",
               spec={"rules": [rule(f"p{n}.loud", (path(f"/{i}", "x-ports0", i + 1) for i in range(1990)))]})
    must_refuse(NETWORKING, "ingresses", {"rules": [{"host": f"h{i}.loud"} for i in range(10_000)], "tls": [{"secretName": "s"}] * 10_000})


def certificates(folder: Path) -> None:
    def pair(name: str) -> Json:
        return {f"tls.{part}": base64.b64encode((folder / f"{name}.{part}").read_bytes()).decode() for part in ("crt", "key")}

    names = [f"weak{i}" for i in range(40)] + [f"s{i}.{'.'.join(['a' * 60] * 4)}" for i in range(2150)]
    for name in names:
        create(CORE, "secrets", name, type="kubernetes.io/tls", data=pair("weak" if name.startswith("weak") else "good"))
    create(NETWORKING, "ingresses", "a-certificates", spec={
        "rules": [{"host": "c.loud"}], "tls": [{"hosts": [f"c{i}.loud"], "secretName": name} for i, name in enumerate(names)]})


def pending_pods() -> None:
    create(CORE, "pods", "resources", spec=pod_spec({"resources": {"limits": {f"loud.example/r{i}": "1" for i in range(100)}}}))
    # Thirteen devices with different values cannot be found among twelve values, but the search tries.
    search = {"requests": [{"name": "r", "exactly": {"deviceClassName": "toy", "count": 13}}],
              "constraints": [{"distinctAttribute": "toy.example/group"}]}
    create(RESOURCE, "resourceclaimtemplates", "search", spec={"metadata": {"labels": keys(100)}, "spec": {"devices": search}})
    create(RESOURCE, "resourceclaimtemplates", "labels", spec={"metadata": {"labels": keys(30_000)}, "spec": {"devices": search}})
    for i in range(150):
        claims = [{"name": "c", "resourceClaimTemplateName": "search" if i else "labels"}]
        create(CORE, "pods", f"search{i}", {"labels": {"n": str(i)}}, spec=pod_spec(resourceClaims=claims))
        values = {"key": "a", "operator": "In", "values": [f"v{k}" for k in range(2000)]}
        near = [{"topologyKey": f"t{i}", "labelSelector": {"matchExpressions": [values]}}]
        create(CORE, "pods", f"near{i}", spec=pod_spec(affinity={"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": near}}))
    must_refuse(CORE, "pods", pod_spec(resourceClaims=[{"name": f"c{i}", "resourceClaimTemplateName": "search"} for i in range(2000)]))


def workloads() -> None:
    def template(name: str, labels: int = 0, **fields: Json) -> Json:
        return {"metadata": {"labels": {"app": name, **keys(labels)}}, "spec": pod_spec(schedulerName="none", **fields)}

    def spec(name: str, labels: int = 0, **fields: Json) -> Json:
        return {"selector": {"matchLabels": {"app": name, **keys(min(labels, 999))}}, "template": template(name, labels), **fields}

    def claims(count: int) -> Json:
        storage = {"accessModes": ["ReadWriteOnce"], "storageClassName": "none", "resources": {"requests": {"storage": "1Mi"}}}
        return [{"metadata": {"name": f"v{i}"}, "spec": storage} for i in range(count)]

    large = {"matchExpressions": [{"key": f"k{i}", "operator": "NotIn", "values": [f"v{k}" for k in range(1000)]} for i in range(30)]}
    for i in range(10):
        create("/apis/policy/v1", "poddisruptionbudgets", f"b{i}", spec={"selector": large, "minAvailable": 1})
    create(APPS, "deployments", "notes", {"annotations": keys(30_000)}, spec=spec("notes"))
    create(APPS, "daemonsets", "labels", spec=spec("daemons", 20_000))
    create(APPS, "statefulsets", "claims",
           spec=spec("claims", 999, replicas=10**6, podManagementPolicy="Parallel", volumeClaimTemplates=claims(2000)))
    must_refuse(APPS, "statefulsets", spec("more", volumeClaimTemplates=claims(2001)))
    create(CORE, "replicationcontrollers", "labels", spec={"template": template("rc", 20_000)})
    create(APPS, "replicasets", "endless", spec=spec("endless", replicas=10**9))
    job = {"completionMode": "Indexed", "completions": 10**5, "parallelism": 10**5, "template": template("job", 2000, restartPolicy="Never")}
    create(BATCH, "jobs", "indexes", spec=job)
    create(BATCH, "cronjobs", "often", spec={"schedule": "* * * * *", "jobTemplate": {"spec": job}})
    create("/apis/autoscaling/v2", "horizontalpodautoscalers", "metrics", spec={
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "endless"}, "maxReplicas": 10**9,
        "metrics": [{"type": "Resource", "resource": {"name": f"r{i}", "target": {"type": "Utilization", "averageUtilization": 1}}}
                    for i in range(1000)]})


def plain_objects() -> None:
    owners = [{"apiVersion": "v1", "kind": "Secret", "name": f"o{i}", "uid": f"u{i}"} for i in range(5000)]
    create(CORE, "configmaps", "owners", {"ownerReferences": owners}, data=keys(20_000))
    create(CORE, "serviceaccounts", "secrets", secrets=[{"name": f"s{i}"} for i in range(20_000)])
    create("/apis/coordination.k8s.io/v1", "leases", "labels", {"labels": keys(30_000)})
    create(CORE, "events", "long", involvedObject={"namespace": "loud"}, message="a" * 500_000)


if sys.argv[1] == "early":
    pods_of_other_nodes()
    certificates(Path(sys.argv[2]))
    addresses()
else:
    for part in (services, policies, ingresses, pending_pods, plain_objects, workloads):
        part()
