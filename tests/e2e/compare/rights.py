"""rights - sends every verb on every resource for every user, and compares the built-in roles."""
import itertools
from collections.abc import Iterator
from typing import Any

from answers import Answer
from cluster import BODIES, OBJECTS, RBAC, USERS, Resource
from servers import APPLY, MERGE, Pair, Request, Server

STREAMS = ("attach", "exec", "log", "portforward", "proxy")
PATHS = ("/", "/api", "/apis", "/apis/apps/v1", "/healthz", "/livez", "/readyz", "/version", "/metrics", "/logs", "/openapi/v3",
         "/openid/v1/jwks", "/.well-known/openid-configuration", "/unknown")


def requests_on(r: Resource, user: str) -> Iterator[tuple[str, Request]]:
    """Writes are dry runs, so no request changes what the next one finds."""
    # A stream to an object that does not exist is authorized, and opens no connection.
    name = "absent" if r.sub in STREAMS else r.name
    one, dry = r.path(name) + ("/" if r.sub == "proxy" else ""), "?dryRun=All"

    def current(server: Server) -> Any:
        """Returns the object as it is stored, with one more label."""
        if r.kind in BODIES or r.plural not in OBJECTS or r.sub in STREAMS:
            return r.body()
        key = (server.name, r.version, r.plural)
        if key not in STORED:
            STORED[key] = server.must(Request("GET", r.path() + "/" + name))
            STORED[key]["metadata"].setdefault("labels", {})["more"] = "yes"
        return STORED[key]

    yield "get", Request("GET", one + ("?command=x&stdout=true" if r.sub == "exec" else ""), user=user)
    yield "update", Request("PUT", one + dry, current, user)
    yield "patch", Request("PATCH", one + dry, {"metadata": {"annotations": {"a": "b"}}}, user, MERGE)
    yield "apply", Request("PATCH", one + dry + "&fieldManager=m", r.body(), user, APPLY)
    yield "delete", Request("DELETE", one + dry, user=user)
    if r.sub:
        yield "create", Request("POST", one + dry, r.body(), user)
        return
    ours = "labelSelector=compare=yes"
    yield "create", Request("POST", r.path() + dry, r.body("new" if r.name == "x" else ""), user)
    yield "list", Request("GET", f"{r.path()}?{ours}", user=user)
    yield "list by name", Request("GET", f"{r.path()}?fieldSelector=metadata.name={name}", user=user)
    yield "watch", Request("GET", f"{r.path()}?{ours}&watch=true&resourceVersion=0", user=user)
    yield "deletecollection", Request("DELETE", f"{r.path()}{dry}&{ours}", user=user)
    if r.namespaced:
        yield "list everywhere", Request("GET", f"{r.path(namespace='')}?{ours}", user=user)


STORED: dict[tuple[str, str, str], Any] = {}


def compare_verbs(pair: Pair, resources: list[Resource], seed: int) -> None:
    for r, user in itertools.product(resources, USERS):
        for verb, request in requests_on(r, user):
            pair.compare(f"{user} {verb} {r}", request)
    for path, user in itertools.product(PATHS, USERS):  # the contents describe each server
        real, troupe = (server.send(Request("GET", path, user=user)) for server in pair.both)
        if real.code == troupe.code == 200:
            real = troupe
        pair.record(f"{user} get {path}", real, troupe, "")


def rights_of(obj: dict[str, Any]) -> dict[str, bool]:
    """Returns the single rights of a role, or the subjects of a binding."""
    words: list[tuple[str, ...]] = [(obj["roleRef"]["name"], s["kind"], s["name"]) for s in obj.get("subjects") or []]
    for rule in obj.get("rules") or []:
        words += itertools.product(rule["verbs"], rule.get("nonResourceURLs", []))
        words += itertools.product(rule["verbs"], rule.get("apiGroups", []), rule.get("resources", []), rule.get("resourceNames", [""]))
    return {" ".join(filter(None, right)): True for right in words}


def compare_roles(pair: Pair, resources: list[Resource], seed: int) -> None:
    for plural in ("clusterroles", "clusterrolebindings", "roles", "rolebindings"):
        request = Request("GET", f"{RBAC}/{plural}?labelSelector=kubernetes.io/bootstrapping")
        real, troupe = (Answer(200, {f"{o['metadata'].get('namespace', '')}/{o['metadata']['name']}": rights_of(o)
                                     for o in server.must(request)["items"]}, []) for server in pair.both)
        pair.record(f"built-in {plural}", real, troupe, request.path)
