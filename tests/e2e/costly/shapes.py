"""shapes - generates requests that are large, deep or repetitive, up to the limits of docs/limits.md."""

import itertools
import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote

from objects import OBJECTS, definition

Json = Any
Place = tuple[Any, ...]
BODY_MAX, VALUES_MAX = 3 << 20, 200_000
DEFAULT = "/api/v1/namespaces/default"
DRY = "?dryRun=All&fieldManager=test"
APPLY = "apply-patch+yaml"


@dataclass
class Request:
    name: str
    method: str
    path: str
    body: str = ""
    type: str = "json"


def text(value: Json) -> str:
    return json.dumps(value, separators=(",", ":"))


def places(value: Json, place: Place = ()) -> Iterator[tuple[Place, Json]]:
    """Finds the lists, and the maps whose keys a user chooses."""
    maps = ("labels", "annotations", "matchLabels", "data", "limits", "hard", "max", "properties", "free", "map")
    if isinstance(value, list) or isinstance(value, dict) and place and place[-1] in maps:
        yield place, value
    if isinstance(value, (list, dict)):
        for key, child in enumerate(value) if isinstance(value, list) else value.items():
            yield from places(child, place + (key,))


def replaced(value: Json, place: Place, new: Json) -> Json:
    if not place:
        return new
    copy = value.copy()
    copy[place[0]] = replaced(value[place[0]], place[1:], new)
    return copy


def numbered(item: Json, number: int) -> Json:
    """Makes an item differ from its siblings."""
    if isinstance(item, dict):
        keys = ("name", "key", "path", "mountPath", "uid", "topologyKey", "containerPort", "hostPort", "port", "host")
        return {key: numbered(child, number) if key in keys else child for key, child in item.items()}
    if isinstance(item, int):
        return number % 65535 + 1
    return f"{item}{number}" if isinstance(item, str) and number else item


def enlarged(value: Json, count: int, unique: bool) -> Json:
    if isinstance(value, list):
        return [numbered(value[0], i) for i in range(count)] if unique else value * count
    key, child = next(iter(value.items()))
    return {numbered(key, i): child for i in range(count)}


def most(value: Json) -> int:
    """How many items like the first one a body may have."""
    one = text(enlarged(value, 1, False))
    values = one.count(",") + one.count("{") + one.count("[")
    return min(BODY_MAX // (len(one) + 6 * values), VALUES_MAX // values) * 9 // 10


def objects() -> Iterator[tuple[str, Json]]:
    """Yields the path of a collection, and an object for it."""
    for version, kind, plural, namespaced, rest in OBJECTS:
        path = f"/api{'' if version == 'v1' else 's'}/{version}{'/namespaces/default' if namespaced else ''}/{plural}"
        yield path, {"apiVersion": version, "kind": kind, **rest, "metadata": {"name": "a", **rest.get("metadata", {})}}


def wide(shares: tuple[int, ...]) -> Iterator[Request]:
    """Each list and map of each object in turn, at the given fractions of the limit. Nothing is stored."""
    for path, obj in objects():
        for place, value in places(obj):
            name = ".".join(map(str, (obj["kind"],) + place))
            for count in (most(value) // share for share in shares):
                body = text(replaced(obj, place, enlarged(value, count, True)))
                yield Request(f"{name} x {count}", "POST", path + DRY, body)
            yield Request(f"{name} x {count}, applied", "PATCH", f"{path}/{obj['metadata']['name']}{DRY}", body, APPLY)
            if isinstance(value, list):
                body = text(replaced(obj, place, enlarged(value, count, False)))
                yield Request(f"{name} x {count}, all equal", "POST", path + DRY, body)


def stored(shares: tuple[int, ...]) -> Iterator[Request]:
    """Large objects that controllers, scheduler, kubelet and proxy act on. Each one is deleted again."""
    for path, obj in objects():
        if obj["kind"] not in ("Pod", "Service", "Endpoints", "Deployment", "Role", "Thing"):
            continue
        for (place, value), share in itertools.product(places(obj), shares):
            count = most(value) // share
            if place[-1] in ("containers", "initContainers"):
                count = max(count, 1001)  # fewer would really be started
            name = ".".join(map(str, (obj["kind"],) + place)) + f" x {count}"
            yield Request(name + ", stored", "POST", path, text(replaced(obj, place, enlarged(value, count, True))))
            yield Request(name + ", deleted", "DELETE", path + "/a?gracePeriodSeconds=0")


def odd() -> Iterator[Request]:
    """Deep documents, aliases, patches, patterns and selectors. The pod `big` and the thing `big` must exist."""
    things, pod = "/apis/a.example/v1/namespaces/default/things", f"{DEFAULT}/pods/big"
    head = '{"apiVersion":"a.example/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"free":'
    for kind in "json", "yaml":
        for depth in 50, 120, 100_000:
            nest = '{"a":' * depth + "1" + "}" * depth
            body = head + '{"a":[' + ",".join([nest] * max(1, 150_000 // depth)) + "]}}}"
            yield Request(f"{kind} of depth {depth}", "POST", things + DRY, body, kind)
            yield Request(f"{kind} of depth {depth}, applied", "PATCH", f"{things}/a{DRY}", body, APPLY)
        for name, filler in ("zeros", "0,"), ("empty lists", "[],"), ("escapes", '"\\u00e4",'):
            body = head + '{"a":[' + filler * (BODY_MAX // len(filler) - 99) + "0]}}}"
            yield Request(f"{kind} of {name}", "POST", things + DRY, body, kind)
        yield Request(f"{kind} with one long text", "POST", things + DRY, head + '{"a":"' + "x" * 1_500_000 + '"}}}', kind)
    aliases = "".join(f"a{i + 1}: &a{i + 1} [{f'*a{i},' * 9}]\n" for i in range(30))
    yield Request("aliases of aliases", "POST", things + DRY, "a0: &a0 x\n" + aliases, "yaml")
    anchors = "".join(f"- &a{i} x\n" for i in range(90_000)) + "- *a0\n" * 90_000
    yield Request("many anchors", "POST", things + DRY, anchors, "yaml")
    yield Request("open brackets", "POST", things + DRY, "[" * (BODY_MAX - 1), "yaml")
    steps: dict[str, Json] = {
        "copies": {"op": "copy", "from": "/spec", "path": "/spec/free/a"},
        "moves": {"op": "move", "from": "/spec/set/9000", "path": "/spec/set/0"},
        "tests": {"op": "test", "path": "/spec/map/a9999", "value": "b"},
    }
    for name, step in steps.items():
        yield Request(f"10,000 {name}", "PATCH", f"{things}/big{DRY}", text([step] * 10_000), "json-patch+json")
    keys = {f"a{i}": None for i in range(100_000, 0, -1)}
    yield Request("a merge patch", "PATCH", f"{things}/big{DRY}", text({"spec": {"map": keys}}), "merge-patch+json")
    for count in 5_000, 60_000:
        env = [{"name": f"A{i}"} for i in range(count, 0, -1)]
        for key in "env", "$setElementOrder/env":
            body = text({"spec": {"containers": [{"name": "c", key: env}]}})
            yield Request(f"a strategic patch of {key} x {count}", "PATCH", pod + DRY, body, "strategic-merge-patch+json")
    patterns = {"classes": "[\\pL\\pN]{1,1000}", "classes with a flag": "a(?i)\\pL{25}", "many classes": "\\pL" * 390,
                "counts": "a{0,1000}" * 3, "optional parts": "a?" * 2900, "any characters": "(?s).{0,1000}b" * 3,
                "PCRE": "a{0,9000}"}
    for name, pattern in patterns.items():
        schema = {"type": "object", "properties": {f"a{i}": {"type": "string", "pattern": f"{pattern}{i}"} for i in range(100)}}
        body = text(replaced(definition("others", "Other"), ("spec", "versions", 0, "schema", "openAPIV3Schema"), schema))
        yield Request(f"patterns of {name}", "POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions" + DRY, body)
    for name, selector in {"terms": ",".join(f"!k{i}" for i in range(1000)),
                           "values": "k notin (" + ",".join(f"v{i}" for i in range(5000)) + ")"}.items():
        yield Request(f"a selector with many {name}", "GET", f"{DEFAULT}/secrets?labelSelector={quote(selector)}")
