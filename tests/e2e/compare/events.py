"""events - compares the watch events of each sort of write and deletion, for every kind."""
import json
from collections.abc import Iterator
from typing import Any

from answers import Answer
from cluster import OBJECTS, POD, Resource
from servers import APPLY, MERGE, Pair, Request, Server

# kube-apiserver has controllers of its own that write these.
LEFT_OUT = ("customresourcedefinitions", "apiservices", "flowschemas")
STORIES = ("written", "finalized", "foreground", "orphan", "swept", "bound", "evicted", "finished", "end")
WATCHED = {"events": "yes"}


def name_of(r: Resource, story: str) -> str:
    group = "2" if r.version.startswith("events") else r.version[-1] if r.plural == "horizontalpodautoscalers" else "1"
    return f"192.0.2.{100 + STORIES.index(story)}" if r.plural == "ipaddresses" else story + group


class Story:
    """Makes the requests for one object."""

    def __init__(self, r: Resource, story: str) -> None:
        self.r, self.path = r, r.path(name_of(r, story))
        self.body = r.body(name_of(r, story))
        self.body["metadata"]["labels"] = WATCHED | {"story": story}

    def create(self, **parts: Any) -> Request:
        return Request("POST", self.r.path(), self.body | parts)

    def patch(self, patch: dict[str, Any], sub: str = "") -> Request:
        return Request("PATCH", self.path + sub, patch, content_type=MERGE)

    def patch_meta(self, **meta: Any) -> Request:
        return self.patch({"metadata": meta})

    def delete(self, **options: Any) -> Request:
        return Request("DELETE", self.path, options)

    def end(self) -> Iterator[Request]:
        yield self.patch_meta(finalizers=None)
        yield self.delete(gracePeriodSeconds=0)


def writes(r: Resource, subresources: set[str]) -> Iterator[Request]:
    s = Story(r, "written")
    yield Request("POST", r.path() + "?dryRun=All", s.body)
    yield s.create()
    yield s.patch({})
    yield s.patch_meta(annotations={"a": "b"})
    yield Request("PUT", s.path, lambda server: server.must(Request("GET", s.path)))
    yield Request("PATCH", s.path + "?fieldManager=m", {key: s.body[key] for key in ("apiVersion", "kind", "metadata")}, content_type=APPLY)
    yield s.patch_meta(labels={"events": "no"})
    yield s.patch_meta(labels=WATCHED)
    if "status" in subresources:
        yield s.patch({"status": {}}, "/status")
        yield s.patch({"metadata": {"annotations": {"a": "c"}}}, "/status")
    if "scale" in subresources:
        yield from [s.patch({"spec": {"replicas": 3}}, "/scale")] * 2
    yield s.delete(dryRun=["All"])
    yield s.delete()
    yield from s.end()


def deletions(r: Resource) -> Iterator[Request]:
    s = Story(r, "finalized")
    yield s.create()
    yield s.patch_meta(finalizers=["example.com/a", "example.com/b"])
    yield from (s.delete(), s.delete(), s.delete(gracePeriodSeconds=0), s.patch_meta(finalizers=["example.com/b"]))
    yield from s.end()
    for story in ("foreground", "orphan"):
        s = Story(r, story)
        yield from (s.create(), s.delete(propagationPolicy=story.title()), s.delete(propagationPolicy="Background"))
        yield from s.end()
    s = Story(r, "swept")
    yield from (s.create(), Request("DELETE", r.path() + "?labelSelector=story=swept"))
    yield from s.end()


def pod_stories(r: Resource) -> Iterator[Request]:
    s = Story(r, "bound")
    yield s.create(spec=POD)
    yield Request("POST", s.path + "/binding", {"metadata": s.body["metadata"], "target": {"name": "x"}})
    yield from (s.delete(gracePeriodSeconds=100), s.delete(gracePeriodSeconds=200), s.delete(gracePeriodSeconds=0))
    s = Story(r, "evicted")
    yield from (s.create(), s.patch({"status": {"phase": "Running"}}, "/status"))
    yield Request("POST", s.path + "/eviction", {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": s.body["metadata"]})
    yield from s.end()
    s = Story(r, "finished")
    yield from (s.create(), s.patch({"status": {"phase": "Succeeded"}}, "/status"), s.delete())


def watch_from(server: Server, r: Resource, revision: str) -> dict[str, list[dict[str, Any]]]:
    """Returns the events of each story. `is_newer` says whether an event has a higher revision than the one before."""
    found: dict[str, list[dict[str, Any]]] = {story: [] for story in STORIES}
    last = int(revision)
    with server.open(Request("GET", f"{r.path()}?watch=true&labelSelector=events=yes&resourceVersion={revision}")) as response:
        while not found["end"]:
            event = json.loads(response.readline())
            meta = event["object"]["metadata"]
            found[meta["labels"]["story"]].append(event | {"is_newer": int(meta["resourceVersion"]) > last})
            last = int(meta["resourceVersion"])
    return found


def compare_events(pair: Pair, resources: list[Resource], seed: int) -> None:
    for r in resources:
        if r.sub or r.plural not in OBJECTS or r.plural in LEFT_OUT:
            continue
        subresources = {other.sub for other in resources if (other.version, other.plural) == (r.version, r.plural)}
        revisions = [server.must(Request("GET", r.path() + "?limit=1"))["metadata"]["resourceVersion"] for server in pair.both]
        end = Story(r, "end")
        for request in (*writes(r, subresources), *deletions(r), *(pod_stories(r) if r.plural == "pods" else ()), end.create(), *end.end()):
            real, troupe = pair.send(request)
            pair.record(f"events {r} {request.method} {request.path.split('/')[-1]}", Answer(real.code, None, []), Answer(troupe.code, None, []), "")
        ours, theirs = watch_from(pair.troupe, r, revisions[1]), watch_from(pair.real, r, revisions[0])
        for story in STORIES:
            types = [" ".join(event["type"] for event in events[story]) for events in (theirs, ours)]
            bodies = (theirs[story], ours[story]) if types[0] == types[1] else types
            pair.record(f"events {r} {story}", Answer(0, bodies[0], []), Answer(0, bodies[1], []), "")
