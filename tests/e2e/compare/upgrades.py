"""upgrades - several managers write objects while their kind gets other versions and other list types."""
from collections.abc import Callable, Iterator
from random import Random
from typing import Any

from answers import Answer
from cluster import Resource
from servers import APPLY, MERGE, Pair, Request

GADGETS, STEPS_EACH, AUTOSCALERS, AUTOSCALER_STEPS = 40, 6, 20, 6
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
# For each release of an operator: the served versions, and whether its list and map types are swapped.
# No version is removed, because Kubernetes then refuses applies to the objects that it was used for.
VERSIONS = ["v1beta1", "v1"]
RELEASES = ((VERSIONS, False), (VERSIONS, True), (["v1"], False))
TEXT, NUMBER = {"type": "string"}, {"type": "integer"}


def struct(**properties: Any) -> dict[str, Any]:
    return {"type": "object", "properties": properties}


def list_of(is_atomic: bool) -> dict[str, Any]:
    keyed = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"]}
    return {"type": "array", "items": struct(name=TEXT, n=NUMBER) | {"required": ["name"]}} | ({} if is_atomic else keyed)


def map_of(is_atomic: bool) -> dict[str, Any]:
    return {"type": "object", "additionalProperties": TEXT, "x-kubernetes-map-type": "atomic" if is_atomic else "granular"}


def definition(group: str, number: int) -> dict[str, Any]:
    """The default of `release` shows when a server has taken the definition."""
    versions, swapped = RELEASES[number]
    half = struct(size=NUMBER, ports=list_of(swapped), rules=list_of(not swapped), labels=map_of(swapped),
                  limits=map_of(not swapped), free={"type": "object", "x-kubernetes-preserve-unknown-fields": True})
    schema = struct(spec=half, status=half, data=map_of(False), probe=struct(release=NUMBER | {"default": number}))
    return {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": f"gadgets.{group}"},
            "spec": {"group": group, "scope": "Cluster", "names": {"plural": "gadgets", "kind": "Gadget"},
                     "versions": [{"name": name, "served": name in versions, "storage": name == "v1", "subresources": {"status": {}},
                                   "schema": {"openAPIV3Schema": schema}} for name in VERSIONS]}}


def install(pair: Pair, group: str, number: int) -> None:
    def has_release(answer: Answer) -> bool:
        return answer.code == 201 and answer.body["probe"] == {"release": number}

    pair.must(Request("PATCH", f"{DEFINITIONS}/gadgets.{group}?fieldManager=helm", definition(group, number), content_type=APPLY))
    probe = {"apiVersion": f"{group}/v1", "kind": "Gadget", "metadata": {"name": "probe"}, "probe": {}}
    pair.wait(Request("POST", f"/apis/{group}/v1/gadgets?dryRun=All", probe), has_release)


def some(rng: Random, **makers: Callable[[], Any]) -> dict[str, Any]:
    """Returns at least one of the fields."""
    keys = [key for key in makers if rng.random() < 0.4] or [rng.choice(sorted(makers))]
    return {key: makers[key]() for key in keys}


def draw_gadget(rng: Random, part: str) -> dict[str, Any]:
    def items() -> list[dict[str, Any]]:
        rests: list[dict[str, Any]] = [{}, {"n": 1}, {"n": 2}]
        return [{"name": name, **rng.choice(rests)} for name in rng.choice(("a", "ab", "bc"))]

    def texts() -> dict[str, str]:
        return {key: rng.choice("12") for key in rng.choice(("a", "ab", "b"))}

    def half() -> dict[str, Any]:
        return some(rng, size=lambda: rng.randrange(2), ports=items, rules=items, labels=texts, limits=texts,
                    free=lambda: {"q": [{"a": 1, "b": None}]})

    return {"status": half()} if part else some(rng, spec=half, data=texts)


def draw_write(rng: Random, path: str, head: dict[str, Any], content: dict[str, Any]) -> Request:
    path += f"?fieldManager={rng.choice('ab')}"
    if rng.random() < 0.3:
        return Request("PATCH", path, content, content_type=MERGE)
    return Request("PATCH", path + rng.choice(("", "&force=true")), head | content, content_type=APPLY)


def is_equal(pair: Pair, case: str, request: Request) -> bool:
    """After any difference, also a known one, the two objects may differ."""
    known = pair.known_found
    return pair.compare(case, request) and pair.known_found == known


def gadget_head(version: str, number: int) -> dict[str, Any]:
    return {"apiVersion": version, "kind": "Gadget", "metadata": {"name": f"g{number}"}}


def draw_gadget_writes(rng: Random, group: str, release: int, number: int) -> Iterator[Request]:
    """The first write is an apply. Troupe's updates fit only those managers to a new schema that they concern."""
    yield Request("PATCH", f"/apis/{group}/v1/gadgets/g{number}?fieldManager=helm",
                  gadget_head(f"{group}/v1", number) | {"probe": {"release": release}}, content_type=APPLY)
    for _ in range(STEPS_EACH):
        version, part = f"{group}/{rng.choice(RELEASES[release][0])}", rng.choice(("", "", "/status"))
        yield draw_write(rng, f"/apis/{version}/gadgets/g{number}{part}", gadget_head(version, number), draw_gadget(rng, part))


def compare_gadgets(pair: Pair, resources: list[Resource], seed: int) -> None:
    group, numbers = f"seed{seed}.example.com", set(range(GADGETS))
    for release in range(len(RELEASES)):
        install(pair, group, release)
        for number in sorted(numbers):
            rng = Random(f"{seed} gadget {number} {release}")
            for step, request in enumerate(draw_gadget_writes(rng, group, release, number)):
                if not is_equal(pair, f"upgraded gadget {number}.{release}.{step}", request):
                    numbers.remove(number)
                    break


def draw_autoscaler(rng: Random, version: str) -> dict[str, Any]:
    def metrics() -> list[dict[str, Any]]:
        target = {"type": "Utilization", "averageUtilization": rng.choice((50, 60))}
        return [{"type": "Resource", "resource": {"name": "cpu", "target": target}}]

    load: dict[str, Callable[[], Any]] = (
        {"metrics": metrics} if version == "v2" else {"targetCPUUtilizationPercentage": lambda: rng.choice((50, 60))})
    spec = {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "maxReplicas": rng.choice((5, 6))}
    return {"spec": spec | some(rng, minReplicas=lambda: rng.choice((2, 3)), **load)}


def compare_autoscalers(pair: Pair, resources: list[Resource], seed: int) -> None:
    """The two versions of this kind have different fields."""
    for number in range(AUTOSCALERS):
        rng, name = Random(f"{seed} autoscaler {number}"), f"upgraded-{seed}-{number}"
        for step in range(AUTOSCALER_STEPS):
            version = rng.choice(("v1", "v2"))
            head = {"apiVersion": f"autoscaling/{version}", "kind": "HorizontalPodAutoscaler", "metadata": {"name": name}}
            path = f"/apis/autoscaling/{version}/namespaces/default/horizontalpodautoscalers/{name}"
            if not is_equal(pair, f"upgraded autoscaler {number}.{step}", draw_write(rng, path, head, draw_autoscaler(rng, version))):
                break
