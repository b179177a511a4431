"""drawn - sends random objects, patches, applies and delete options. Each case has its own seed."""
from random import Random
from typing import Any

from cluster import OBJECTS, Resource
from servers import APPLY, JSON_PATCH, MERGE, STRATEGIC, Pair, Request

OBJECTS_EACH, PATCHES_EACH, APPLIES_EACH, APPLY_STEPS, DELETES_EACH = 12, 6, 6, 6, 20
WORDS = ("a", "b", "x", "c", "web-1", "example.com/a", "/a", "A_b", "", "TCP", "Always", "192.0.2.7", "10%", "a b")
NUMBERS = (0, 1, 1, 2, 80, 100, 65536, -1)
BY_TYPE: dict[str, tuple[Any, ...]] = {
    "Quantity": ("1", "100m", "0.5", "1Gi", "1024Mi", "0", "-1"), "IntOrString": (0, 1, 80, "a", "10%", -1),
    "Time": ("2020-01-01T00:00:00Z",), "MicroTime": ("2020-01-01T00:00:00.000000Z",), "RawExtension": ({"a": "b"},)}
META = ("labels", "annotations", "finalizers", "ownerReferences")
# Definitions take their names from their content. An APIService would make the server connect to a service.
LEFT_OUT = ("customresourcedefinitions", "apiservices")


class Schemas:
    """Draws values that have the types of Kubernetes' OpenAPI document."""

    def __init__(self, pair: Pair) -> None:
        pair.real.wait(Request("GET", "/openapi/v2"), lambda answer: "com.example.v1.Widget" in answer.body["definitions"])
        self.types = pair.real.must(Request("GET", "/openapi/v2"))["definitions"]
        self.kinds = {("/".join(filter(None, (k["group"], k["version"]))), k["kind"]): schema
                      for schema in self.types.values() for k in schema.get("x-kubernetes-group-version-kind", [])}

    def draw(self, rng: Random, schema: dict[str, Any], old: Any) -> Any:
        """Returns `old`, which may be None, with one part changed or added."""
        name = schema.get("$ref", "").split("/")[-1]
        if name.split(".")[-1] in BY_TYPE:
            return rng.choice(BY_TYPE[name.split(".")[-1]])
        schema = self.types[name] if name else schema
        if "properties" in schema:
            keys = META if name.endswith(".ObjectMeta") else sorted(schema["properties"])
            return self.draw_fields(rng, schema, list(keys), old)
        if schema.get("type") == "array":
            items = list(old or [])
            if items and rng.random() < 0.7:
                return [self.draw(rng, schema["items"], items[0])] + items[1:]
            return items + [self.draw(rng, schema["items"], None)]
        if schema.get("type") == "object":
            key = rng.choice(("a", "cpu", "memory", "example.com/a"))
            return {**(old or {}), key: self.draw(rng, schema.get("additionalProperties", {}), None)}
        return self.draw_scalar(rng, schema)

    @staticmethod
    def draw_scalar(rng: Random, schema: dict[str, Any]) -> Any:
        if "enum" in schema and rng.random() < 0.9:
            return rng.choice(sorted(schema["enum"]))
        if schema.get("format") == "byte":
            return rng.choice(("", "dg=="))
        if schema.get("type") == "boolean":
            return rng.random() < 0.5
        if schema.get("type") in ("integer", "number"):
            return rng.choice(NUMBERS)
        return rng.choice(WORDS[:4] if rng.random() < 0.5 else WORDS)

    def draw_fields(self, rng: Random, schema: dict[str, Any], keys: list[str], old: Any) -> dict[str, Any]:
        result = dict(old or {})
        for key in schema.get("required", []):
            if key not in result and old is None:
                result[key] = self.draw(rng, schema["properties"][key], None)
        deeper = [key for key in keys if isinstance(result.get(key), (dict, list)) and key != "metadata"]
        key = rng.choice(deeper if deeper and rng.random() < 0.6 else keys)
        result[key] = self.draw(rng, schema["properties"][key], result.get(key))
        return result

    def changed(self, rng: Random, r: Resource, obj: dict[str, Any]) -> dict[str, Any]:
        schema = self.kinds[r.version, r.kind]
        keys = sorted(set(schema["properties"]) - {"apiVersion", "kind", "status"})
        return self.draw_fields(rng, schema, ["status"] if r.sub else keys, obj)


def merge_patch(old: Any, new: Any) -> Any:
    if not isinstance(old, dict) or not isinstance(new, dict):
        return new
    return {key: merge_patch(old.get(key), value) for key, value in new.items() if old.get(key) != value}


def json_patch(old: Any, new: Any, path: str = "") -> list[dict[str, Any]]:
    if not isinstance(old, dict) or not isinstance(new, dict):
        return [] if old == new else [{"op": "add", "path": path, "value": new}]
    return [op for key, value in new.items() for op in json_patch(old.get(key), value, f"{path}/{key.replace('/', '~1')}")]


def compare_objects(pair: Pair, resources: list[Resource], seed: int) -> None:
    schemas = Schemas(pair)
    for r in resources:
        if r.plural not in OBJECTS or r.plural in LEFT_OUT or r.sub not in ("", "status"):
            continue
        for number in range(0 if r.sub else OBJECTS_EACH):
            rng = Random(f"{seed} object {r} {number}")
            obj = r.body("new" if r.name == "x" else "192.0.2.2")
            for _ in range(rng.randint(1, 2)):
                obj = schemas.changed(rng, r, obj)
            pair.compare(f"random object {r} {number}", Request("POST", r.path() + "?dryRun=All", obj))
        for number in range(PATCHES_EACH):
            rng = Random(f"{seed} patch {r} {number}")
            old, how = r.body(), (MERGE, STRATEGIC, JSON_PATCH)[number % 3]
            new = schemas.changed(rng, r, old)
            patch = json_patch(old, new) if how == JSON_PATCH else merge_patch(old, new)
            pair.compare(f"random patch {r} {number}", Request("PATCH", r.path(r.name) + "?dryRun=All", patch, content_type=how))


def compare_applies(pair: Pair, resources: list[Resource], seed: int) -> None:
    """Several managers change one object. After the first difference the two objects may differ."""
    schemas = Schemas(pair)
    for r in resources:
        if r.sub or r.plural not in ("configmaps", "deployments", "services", "roles", "cronjobs", "networkpolicies", "widgets"):
            continue
        for number in range(APPLIES_EACH):
            rng, name = Random(f"{seed} apply {r} {number}"), f"apply-{seed}-{number}"
            base = wanted = r.body(name)
            for step in range(APPLY_STEPS):
                wanted = schemas.changed(rng, r, rng.choice((base, wanted))) if step else base
                path = f"{r.path(name)}?fieldManager={rng.choice('ab')}"
                if step and rng.random() < 0.25:
                    request = Request("PATCH", path, merge_patch(base, wanted), content_type=MERGE)
                else:
                    request = Request("PATCH", path + rng.choice(("", "&force=true")), wanted, content_type=APPLY)
                if not pair.compare(f"random apply {r} {number}.{step}", request):
                    break


def draw_options(rng: Random) -> dict[str, Any]:
    choices: dict[str, tuple[Any, ...]] = {
        "gracePeriodSeconds": (0, 1, 100, -1), "propagationPolicy": ("Orphan", "Background", "Foreground", "Other"),
        "orphanDependents": (True, False), "dryRun": (["All"], ["All"], ["Other"]),
        "preconditions": ({"uid": "other"}, {"resourceVersion": "1"}, {})}
    return {key: rng.choice(values) for key, values in choices.items() if rng.random() < 0.3}


def compare_deletes(pair: Pair, resources: list[Resource], seed: int) -> None:
    for r in resources:
        if r.sub or r.plural not in ("configmaps", "pods", "jobs", "deployments", "replicationcontrollers", "widgets"):
            continue
        for number in range(DELETES_EACH):
            rng, name = Random(f"{seed} delete {r} {number}"), f"delete-{seed}-{number}"
            obj = r.body(name)
            obj["metadata"]["finalizers"] = rng.choice(([], [], ["example.com/a"], ["orphan"]))
            pair.must(Request("POST", r.path(), obj))
            for step in range(2):
                options = draw_options(rng)
                if not (pair.compare(f"random delete {r} {number}.{step}", Request("DELETE", r.path(name), options))
                        and pair.compare(f"random delete {r} {number}.{step}, then get", Request("GET", r.path(name)))):
                    break
