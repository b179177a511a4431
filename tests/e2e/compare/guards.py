"""guards - requests that a guard must refuse, and what policies get to see of each write."""
import base64
import json
from functools import partial
from typing import Any

from answers import Answer
from cluster import NS, POD, RBAC, Resource, binding
from rights import requests_on
from servers import MERGE, Pair, Request, Server

DRY = "?dryRun=All"
POLICIES = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolic"


def compare_policies(pair: Pair, resources: list[Resource], seed: int) -> None:
    """A policy for all resources describes each request in a warning."""
    parts = ("request.operation", "request.resource.resource", "(has(request.subResource) ? request.subResource : '-')",
             "request.kind.group", "request.kind.kind", "request.requestKind.kind",
             "(object == null ? '-' : 'object')", "(oldObject == null ? '-' : 'oldObject')")
    pair.must(Request("POST", POLICIES + "ies", {"metadata": {"name": "all"}, "spec": {
        "matchConstraints": {"resourceRules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": ["*/*"]}]},
        "matchConditions": [{"name": "user", "expression": "request.userInfo.username == 'root'"}],
        "validations": [{"expression": "false", "messageExpression": " + ' ' + ".join(parts)}]}}))
    pair.must(Request("POST", POLICIES + "ybindings", {"metadata": {"name": "all"}, "spec": {"policyName": "all", "validationActions": ["Warn"]}}))
    probe = Request("POST", NS + "/configmaps" + DRY, {"metadata": {"name": "new"}})
    pair.wait(probe, lambda answer: bool(answer.warnings))
    for r in resources:
        for verb, request in requests_on(r, "root"):
            if request.method != "GET":
                real, troupe = ([w for w in server.send(request).warnings if "'all'" in w] for server in pair.both)
                pair.record(f"policy {verb} {r}", Answer(0, None, real), Answer(0, None, troupe), request.path)
    pair.must(Request("DELETE", POLICIES + "ybindings/all"))
    pair.wait(probe, lambda answer: not answer.warnings)


def compare_names(pair: Pair) -> None:
    pair.compare("list namespaces by name", Request("GET", "/api/v1/namespaces?fieldSelector=metadata.name=team", user="view"))
    pair.compare("watch namespaces by name", Request("GET", "/api/v1/namespaces?fieldSelector=metadata.name=team&watch=true", user="view"))
    pair.compare("get the own namespace", Request("GET", NS, user="view"))
    for name in ("team:x", "team:x:y", "team:", "team:X", "other:x", ":x"):
        for user in ("edit", "root"):
            pair.compare(f"{user} impersonates {name}", Request(
                "POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", {}, user, headers={"Impersonate-User": "system:serviceaccount:" + name}))
    bodies: dict[str, dict[str, Any]] = {
        "pods/x/eviction": {"apiVersion": "policy/v1", "kind": "Eviction"}, "pods/x/binding": {"target": {"name": "x"}},
        "bindings": {"target": {"name": "x"}}, "serviceaccounts/x/token": {"spec": {}}}
    metas: list[dict[str, str]] = [{"name": "x", "namespace": "other"}, {"name": "other"}, {}]
    for path, body in bodies.items():
        for meta in metas:
            pair.compare(f"{path} with {'/'.join(meta.values()) or 'no name'}", Request("POST", f"{NS}/{path}{DRY}", {**body, "metadata": meta}))


def mirror_pod(spec: dict[str, Any], is_owned: bool, server: Server) -> dict[str, Any]:
    uid = server.must(Request("GET", "/api/v1/nodes/x"))["metadata"]["uid"]
    owners = [{"apiVersion": "v1", "kind": "Node", "name": "x", "uid": uid, "controller": True}] if is_owned else []
    return {"metadata": {"name": "new", "annotations": {"kubernetes.io/config.mirror": "m"}, "ownerReferences": owners},
            "spec": {**POD, "nodeName": "x", **spec}}


def compare_nodes(pair: Pair) -> None:
    for path in ("/api/v1/nodes/other", "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/other",
                 "/apis/storage.k8s.io/v1/csinodes/other", "/apis/storage.k8s.io/v1/volumeattachments/other"):
        pair.compare(f"node gets {path}", Request("GET", path, user="node"))
    pair.compare("node creates a mirror pod without owner", Request("POST", NS + "/pods" + DRY, partial(mirror_pod, {}, False), "node"))
    volumes = ({"secret": {"secretName": "x"}}, {"configMap": {"name": "x"}}, {"persistentVolumeClaim": {"claimName": "x"}})
    specs: list[dict[str, Any]] = [{}, {"serviceAccountName": "x"}, {"imagePullSecrets": [{"name": "x"}]}]
    specs += [{"volumes": [{"name": "v", **volume}]} for volume in volumes]
    for user in ("edit", "node"):
        for spec in specs:
            pair.compare(f"{user} creates a mirror pod with {json.dumps(spec)}",
                         Request("POST", NS + "/pods" + DRY, partial(mirror_pod, spec, True), user))


def compare_odd_role(pair: Pair) -> None:
    """The user has some rights without those that usually come with them."""
    pair.must(Request("POST", RBAC + "/namespaces/team/roles", {"metadata": {"name": "odd"}, "rules": [
        {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["deletecollection", "patch"]},
        {"apiGroups": [""], "resources": ["secrets"], "verbs": ["deletecollection", "list"], "resourceNames": ["x"]},
        {"apiGroups": [""], "resources": ["bindings"], "verbs": ["create"]}]}))
    pair.must(Request("POST", RBAC + "/namespaces/team/rolebindings", {"metadata": {"name": "odd"}, **binding("Role", "odd", "odd")}))
    pair.wait(Request("PATCH", NS + "/configmaps/x" + DRY, {}, "odd", MERGE))
    for path in ("configmaps?labelSelector=compare&", "secrets?", "secrets?fieldSelector=metadata.name=x&", "configmaps/x?"):
        pair.compare(f"odd deletes {path}", Request("DELETE", f"{NS}/{path}dryRun=All", user="odd"))
    pair.must(Request("POST", NS + "/pods", {"metadata": {"name": "free"}, "spec": POD}))
    for path in ("pods/free/binding", "bindings"):
        pair.compare(f"odd creates {path}", Request("POST", f"{NS}/{path}", {
            "metadata": {"name": "free", "annotations": {"a": "b"}}, "target": {"name": "y"}}, "odd"))
    pair.compare("the bound pod", Request("GET", NS + "/pods/free"))
    for rule in ({"resources": ["pods", "endpoints"], "verbs": ["get", "create"]}, {"resources": ["*"], "verbs": ["get"]},
                 {"resources": ["pods/log", "secrets"], "verbs": ["get"], "resourceNames": ["a", "b"]}):
        pair.compare(f"admin grants {json.dumps(rule)}", Request("POST", RBAC + "/namespaces/team/roles" + DRY, {
            "metadata": {"name": "new"}, "rules": [{"apiGroups": [""], **rule}]}, "admin"))


def claims_of(answer: Answer) -> Answer:
    if answer.code != 201:
        return answer
    claims = json.loads(base64.urlsafe_b64decode(answer.body["status"]["token"].split(".")[1] + "=="))
    issued = claims["iat"]
    for holder, key in ((claims, "iat"), (claims, "nbf"), (claims, "exp"), (claims["kubernetes.io"], "warnafter")):
        if key in holder:
            holder[key] -= issued
    return Answer(201, claims, [])


def compare_tokens(pair: Pair) -> None:
    for account, kind, seconds, audiences in (("x", "Pod", 3607, []), ("x", "Pod", 3600, []), ("x", "Pod", 3607, ["vault"]),
                                              ("default", "Pod", 3607, []), ("x", "Node", 3607, []), ("x", "Secret", 3607, [])):
        request = Request("POST", f"{NS}/serviceaccounts/{account}/token", {"spec": {
            "audiences": audiences, "expirationSeconds": seconds, "boundObjectRef": {"apiVersion": "v1", "kind": kind, "name": "x"}}})
        real, troupe = (claims_of(server.send(request)) for server in pair.both)
        pair.record(f"token of {account} for {kind}, {seconds} s, {audiences}", real, troupe, request.path)
    for server in pair.both:
        server.must(Request("POST", "/api/v1/nodes", {"metadata": {"name": "gone"}}))
        server.tokens["gone"] = server.must(Request("POST", NS + "/serviceaccounts/x/token", {
            "spec": {"boundObjectRef": {"apiVersion": "v1", "kind": "Node", "name": "gone"}}}))["status"]["token"]
        server.must(Request("DELETE", "/api/v1/nodes/gone"))
    pair.wait(Request("GET", "/api", user="gone"), lambda answer: answer.code == 401)


def compare_guards(pair: Pair, resources: list[Resource], seed: int) -> None:
    for compare in (compare_names, compare_nodes, compare_odd_role, compare_tokens):
        compare(pair)
