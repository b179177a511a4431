"""unusual - compares requests that the other parts do not make: raw bodies, rare options, and short stories."""
from typing import Any

from answers import Answer
from cluster import ACCESS, NS, POD, Resource
from servers import JSON_PATCH, MERGE, STRATEGIC, Pair, Request

MAPS, WIDGETS, DRY = NS + "/configmaps", "/apis/example.com/v1/namespaces/team/widgets", "?dryRun=All"
REVIEWS = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
TWICE = b'{"metadata": {"labels": {"a": "1", "a": "2"}}}'
WIDGET_TWICE = b'{"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "new"}, "spec": {"size": 1, "size": 2}}'
TERM = {"topologyKey": "z", "labelSelector": {}, "matchLabelKeys": ["a", "absent"]}
KEYED = {"affinity": {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [TERM | {"mismatchLabelKeys": ["b"]}]}},
         "topologySpreadConstraints": [TERM | {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}]}
ON_NODE = {"key": "spec.nodeName", "operator": "In", "values": ["x"]}


def new(path: str, meta: dict[str, Any] | None = None, **fields: Any) -> Request:
    return Request("POST", path + DRY, {"metadata": {"name": "new", **(meta or {})}, **fields})


def node_lists_pods(selector: dict[str, Any]) -> Request:
    return Request("POST", REVIEWS, {"spec": {"user": "system:node:x", "groups": ["system:nodes"], "resourceAttributes": {
        "verb": "list", "resource": "pods", "fieldSelector": selector}}})


SINGLE = {
    "duplicate in a custom object": Request("POST", WIDGETS + DRY, WIDGET_TWICE),
    "duplicate in a strict custom object": Request("POST", WIDGETS + DRY + "&fieldValidation=Strict", WIDGET_TWICE),
    "duplicate in a merge patch": Request("PATCH", MAPS + "/x" + DRY, TWICE, content_type=MERGE),
    "duplicate in a strategic patch": Request("PATCH", MAPS + "/x" + DRY, TWICE, content_type=STRATEGIC),
    "duplicate in a JSON patch": Request("PATCH", MAPS + "/x" + DRY, b'[{"op": "add", "op": "add", "path": "/data/a", "value": "b"}]', content_type=JSON_PATCH),
    "ignored field in a patch": Request("PATCH", MAPS + "/x" + DRY + "&fieldValidation=Ignore", {"other": 1}, content_type=MERGE),
    "not UTF-8": Request("POST", MAPS + DRY, b'{"metadata": {"name": "new"}, "data": {"a": "\xff"}}'),
    "2.0": Request("PATCH", "/apis/apps/v1/namespaces/team/deployments/x" + DRY, {"spec": {"replicas": 2.0}}, content_type=STRATEGIC),
    "bytes as a list": new(MAPS, binaryData={"a": [1, 255]}),
    "options in YAML": Request("DELETE", MAPS + "/x", b"dryRun: [All]", content_type="application/yaml"),
    "comma in a time": new("/apis/coordination.k8s.io/v1/namespaces/team/leases", spec={"renewTime": "2020-01-01T00:00:00,500000Z"}),
    "the first time": new(NS + "/events", involvedObject={"namespace": "team"}, firstTimestamp="0001-01-01T00:00:00Z"),
    "spec.host": Request("GET", NS + "/pods?fieldSelector=spec.host=x,metadata.name=x"),
    "managedFields in a patch": Request("PATCH", MAPS + "/x" + DRY, {"metadata": {"managedFields": []}}, content_type=MERGE),
    "managedFields in a custom patch": Request("PATCH", WIDGETS + "/x" + DRY, {"metadata": {"managedFields": []}}, content_type=MERGE),
    "managedFields in an update": Request("PUT", MAPS + "/x" + DRY, {"metadata": {"name": "x", "managedFields": []}}),
    "managedFields in a create": new(MAPS, {"managedFields": [{}]}, data={"a": "b"}),
    "export": Request("GET", MAPS + "/x?export=true"),
    "other kind in a deletion": Request("DELETE", MAPS + "/x", {"apiVersion": "v1", "kind": "ConfigMap", "dryRun": ["All"]}),
    "empty grace period": Request("DELETE", MAPS + "/x" + DRY + "&gracePeriodSeconds="),
    "empty policy": Request("DELETE", MAPS + "/x", {"dryRun": ["All"], "propagationPolicy": ""}),
    "empty uid": Request("DELETE", MAPS + "/x", {"dryRun": ["All"], "preconditions": {"uid": ""}}),
    "empty version": Request("DELETE", MAPS + "/x", {"dryRun": ["All"], "preconditions": {"resourceVersion": ""}}),
    "watch in YAML": Request("GET", MAPS + "?watch=true&timeoutSeconds=1", headers={"Accept": "application/yaml"}),
    "label of a Scale": Request("PATCH", "/apis/apps/v1/namespaces/team/deployments/x/scale" + DRY, {"metadata": {"labels": {"a": "b c"}}}, content_type=MERGE),
    "review with both selectors": node_lists_pods({"rawSelector": "a=b", "requirements": [ON_NODE]}),
    "version that is no number": Request("POST", MAPS, {"metadata": {"name": "no-number", "resourceVersion": "v1"}}),
    "empty dryRun": Request("PATCH", MAPS + "/x?dryRun=", {}, content_type=MERGE),
    "strategic patch of a custom scale": Request("PATCH", WIDGETS + "/x/scale" + DRY, {}, content_type=STRATEGIC),
    "external name": new(NS + "/services", spec={"type": "ExternalName", "externalName": "a.example.com", "internalTrafficPolicy": "Local"}),
    "label keys": new(NS + "/pods", {"labels": {"a": "1", "b": "2"}}, spec=POD | KEYED),
    "review with a raw selector": node_lists_pods({"rawSelector": "spec.nodeName=x"}),
    "review with a requirement": node_lists_pods({"requirements": [ON_NODE]}),
    "review with an empty selector": Request("POST", REVIEWS, {"spec": {"user": "view", "resourceAttributes": ACCESS["resourceAttributes"] | {"labelSelector": {}}}}),
}


def code_only(real: Answer, troupe: Answer) -> tuple[Answer, Answer]:
    return Answer(real.code, None, []), Answer(troupe.code, None, [])


def compare_collections(pair: Pair) -> None:
    """An object that is created after the revision of a deletion stays."""
    selected = MAPS + "?labelSelector=swept"

    def create(name: str) -> None:
        pair.must(Request("POST", MAPS, {"metadata": {"name": name, "labels": {"swept": "yes"}, "resourceVersion": "0"}}))

    def compare(case: str, queries: list[str]) -> None:
        answers = [server.send(Request("DELETE", f"{selected}&{query}", {})) for server, query in zip(pair.both, queries)]
        pair.record("unusual: " + case, answers[0], answers[1], queries[0])
        pair.compare(f"unusual: {case}, then list", Request("GET", selected))

    create("swept-a")
    create("swept-b")
    tokens = [server.must(Request("DELETE", selected + "&limit=1"))["metadata"]["continue"] for server in pair.both]
    create("swept-c")
    compare("collection with continue", [f"continue={token}" for token in tokens])
    revisions = [server.must(Request("GET", selected))["metadata"]["resourceVersion"] for server in pair.both]
    create("swept-d")
    compare("collection at a revision", [f"resourceVersionMatch=Exact&resourceVersion={revision}" for revision in revisions])
    pair.must(Request("DELETE", selected))


def compare_unusual(pair: Pair, resources: list[Resource], seed: int) -> None:
    for case, request in SINGLE.items():
        pair.compare("unusual: " + case, request)
    pair.compare("unusual: duplicate in a strict patch", Request("PATCH", MAPS + "/x?fieldValidation=Strict", TWICE, content_type=MERGE), code_only)
    for address in ("192.0.2.01", "::ffff:192.0.2.1", "192.0.2.1"):
        pair.compare("unusual: address " + address, new(NS + "/pods", spec=POD | {"hostAliases": [{"ip": address, "hostnames": ["a"]}]}))
    for cidr in ("192.0.2.01/32", "::ffff:192.0.2.0/120", "192.0.2.1/24"):
        pair.compare("unusual: range " + cidr, new("/apis/networking.k8s.io/v1/namespaces/team/networkpolicies",
                                                   spec={"ingress": [{"from": [{"ipBlock": {"cidr": cidr}}]}]}))
    pair.must(Request("POST", NS + "/services", {"metadata": {"name": "balancer"}, "spec": {"type": "LoadBalancer", "ports": [{"port": 1}]}}))
    pair.compare("unusual: late class", Request("PATCH", NS + "/services/balancer" + DRY, {"spec": {"loadBalancerClass": "example.com/a"}}, content_type=MERGE))
    pair.must(Request("DELETE", NS + "/services/balancer"))
    labels = {"pod-security.kubernetes.io/enforce": "baseline", "pod-security.kubernetes.io/enforce-version": "v1.28"}
    pair.must(Request("POST", "/api/v1/namespaces", {"metadata": {"name": "pinned", "labels": labels}}))
    pair.must(Request("POST", "/api/v1/namespaces/pinned/serviceaccounts", {"metadata": {"name": "default"}}))
    for name in ("ip_local_reserved_ports", "tcp_keepalive_time", "tcp_wmem"):
        sysctls = {"securityContext": {"sysctls": [{"name": "net.ipv4." + name, "value": "1"}]}}
        pair.compare("unusual: sysctl " + name, new("/api/v1/namespaces/pinned/pods", spec=POD | sysctls))
    compare_collections(pair)
