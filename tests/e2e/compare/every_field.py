"""every_field - sends every field of every kind with valid and invalid values, one field at a time."""
import itertools
import re
from collections.abc import Iterator
from typing import Any

from answers import Answer
from cluster import BODIES, OBJECTS, POD, Resource
from drawn import Schemas
from samples import ALTERNATIVES, BY_TYPE, MAP_KEYS, META, NEEDS, NUMBERS, TEXTS, VALID
from servers import MERGE, Pair, Request

Schema = dict[str, Any]
Case = tuple[str, Any, bool]  # the field and its value as text; the value of the part around it; whether an update sends it, too
DRY = "?dryRun=All"
# Objects that have what the samples refer to, and on which more fields are valid than on those of cluster.py.
BASES: dict[str, dict[str, Any]] = {
    "pods": {"spec": {**POD, "volumes": [{"name": "a"}, {"name": "claim", "persistentVolumeClaim": {"claimName": "a"}}],
                      "resourceClaims": [{"name": "a", "resourceClaimName": "a"}], "automountServiceAccountToken": False}}}
# Many kinds have these types. One resource gets all their fields, and the others only those at the top.
SHARED = {"PodSpec": "pods", "ObjectMeta": "configmaps", "LabelSelector": "poddisruptionbudgets", "JobSpec": "jobs",
          "PersistentVolumeSpec": "persistentvolumes"}
FEW = 4  # values of a field that was sent before, at another place
FATAL = "validRange.step = '0'"  # kube-apiserver 1.34 divides by it, and closes the connection
SUBRESOURCE_PARTS = {"status": "status", "approval": "status", "finalize": "spec"}
POD_PARTS = {"ephemeralcontainers": "ephemeralContainers", "resize": "containers"}


def short(value: Any) -> str:
    return f"{value[:4]}*{len(value)}" if isinstance(value, str) and len(value) > 40 else repr(value)


class Walk:
    """Yields the cases of one resource. A type gets all cases at its first place, and only a few at other places."""

    def __init__(self, schemas: Schemas, plural: str) -> None:
        self.types = schemas.types
        self.entered = {name for name, owner in SHARED.items() if owner != plural}

    def resolve(self, schema: Schema) -> tuple[str, Schema]:
        name = schema.get("$ref", "").split("/")[-1]
        return name.split(".")[-1], self.types[name] if name else schema

    def valid(self, schema: Schema) -> Any:
        name, schema = self.resolve(schema)
        if name in BY_TYPE:
            return BY_TYPE[name][0]
        if "properties" in schema:
            given = VALID.get(name, {})
            return {key: self.valid(schema["properties"][key]) for key in schema.get("required", []) if key not in given} | given
        if schema.get("type") == "array":
            return [self.valid(schema["items"])]
        if schema.get("type") == "object":
            return {"a": self.valid(schema["additionalProperties"])} if "additionalProperties" in schema else {}
        if "enum" in schema:
            return min(schema["enum"])
        return "dg==" if schema.get("format") == "byte" else {"string": "a", "boolean": True}.get(schema.get("type", ""), 1)

    def cases(self, schema: Schema, old: Any) -> Iterator[Case]:
        value = self.valid(schema) if old is None else old
        name, schema = self.resolve(schema)
        if name in BY_TYPE or schema.get("type") not in ("array", "object"):
            for index, one in enumerate(BY_TYPE.get(name) or scalars(schema)):
                yield f" = {short(one)}", one, index == 0
        elif "properties" in schema:
            yield " = {}", {}, False
            yield " = valid", value, True
            yield from self.of_fields(name, schema, value, META if name == "ObjectMeta" else sorted(schema["properties"]))
        elif schema["type"] == "array":
            yield " = twice", value[:1] + value, False
            for text, item, is_update in self.cases(schema["items"], value[0]):
                yield "[0]" + text, [item] + value[1:], is_update
        elif "additionalProperties" in schema:
            first = next(iter(value))
            for key in MAP_KEYS:
                yield f" = key {short(key)}", value | {key: value[first]}, False
            for text, item, is_update in self.cases(schema["additionalProperties"], value[first]):
                yield f"[{first}]" + text, value | {first: item}, is_update

    def of_fields(self, name: str, schema: Schema, value: dict[str, Any], keys: Any) -> Iterator[Case]:
        is_first = name not in self.entered
        self.entered.add(name)
        for key in keys:
            if key in value:
                yield f".{key} = absent", {k: v for k, v in value.items() if k != key}, True
            replaced = {other for row in ALTERNATIVES if key in row for other in row}
            around = {k: v for k, v in value.items() if k not in replaced} | NEEDS.get(f"{name}.{key}", {})
            around = {k: v for k, v in around.items() if v is not None}
            field = schema["properties"][key]
            few = (3 if field.get("type") == "array" else 2) if self.has_parts(field) else FEW
            cases = self.cases(field, value.get(key))
            for text, part, is_update in cases if is_first or key == "template" else itertools.islice(cases, few):
                yield f".{key}{text}", around | {key: part}, is_update

    def has_parts(self, schema: Schema) -> bool:
        name, schema = self.resolve(schema.get("items", schema.get("additionalProperties", schema)))
        return name not in BY_TYPE and "properties" in schema


def scalars(schema: Schema) -> tuple[Any, ...]:
    if "enum" in schema:
        return (*sorted(schema["enum"], reverse=True), "b", "")
    if schema.get("format") == "byte":
        return "Yg==", ""
    return {"string": TEXTS, "boolean": (True, False)}.get(schema.get("type", ""), NUMBERS)


def merge_patch(old: Any, new: Any) -> Any:
    if not isinstance(old, dict) or not isinstance(new, dict):
        return new
    return {key: merge_patch(old.get(key), new.get(key)) for key in sorted(old.keys() | new.keys()) if old.get(key) != new.get(key)}


def requests_of(schemas: Schemas, r: Resource) -> Iterator[tuple[str, Request]]:
    schema, walk = schemas.kinds[r.body_version, r.kind], Walk(schemas, r.plural)
    name = "fields" if r.plural in BASES and r.kind not in BODIES else r.name
    base = r.body(name) | (BASES[r.plural] if name == "fields" else {})
    keys = sorted(set(schema["properties"]) - {"apiVersion", "kind", "status"})
    if r.sub in POD_PARTS:
        walk.entered |= {"Probe", "Lifecycle"} | ({"EnvVar", "SecurityContext", "VolumeMount"} if r.sub == "resize" else set())
        cases = walk.of_fields("PodSpec", walk.resolve(schema["properties"]["spec"])[1], base["spec"], [POD_PARTS[r.sub]])
        for text, spec, _ in cases:
            yield f"update {r} .spec{text}", Request("PATCH", r.path(name) + DRY, merge_patch(base, base | {"spec": spec}), content_type=MERGE)
        return
    for text, obj, is_update in walk.of_fields(r.kind, schema, base, [SUBRESOURCE_PARTS[r.sub]] if r.sub in SUBRESOURCE_PARTS else keys):
        if r.sub == "finalize":
            yield f"update {r} {text}", Request("PUT", r.path(name) + DRY, obj)
        elif r.sub in (*SUBRESOURCE_PARTS, "scale") or (is_update and r.kind not in BODIES):
            yield f"update {r} {text}", Request("PATCH", r.path(name) + DRY, merge_patch(base, obj), content_type=MERGE)
        if r.kind in BODIES and r.sub != "scale":
            yield f"create {r} {text}", Request("POST", r.path(r.sub and name) + DRY, obj)
        elif not r.sub and "metadata" in obj:
            yield f"create {r} {text}", Request("POST", r.path() + DRY, renamed(r, obj))


def renamed(r: Resource, obj: dict[str, Any]) -> dict[str, Any]:
    """Returns the object with a name that is free."""
    names = {"ipaddresses": "192.0.2.2", "customresourcedefinitions": "widgets.new.com", "apiservices": "v1.new.example.com"}
    groups = {"example.com": "new.com", "x.example.com": "new.example.com"}
    result = obj | {"metadata": obj["metadata"] | {"name": names.get(r.plural, "new")}}
    if obj.get("spec", {}).get("group") in groups:
        result["spec"] = obj["spec"] | {"group": groups[obj["spec"]["group"]]}
    return result


def has_fields(r: Resource) -> bool:
    return r.kind in BODIES or (r.plural in OBJECTS and r.sub in ("", *SUBRESOURCE_PARTS, *POD_PARTS))


def outline_refusals(real: Answer, troupe: Answer) -> tuple[Answer, Answer]:
    """Two refusals agree if they name a common field. tests/recorded and drawn.py compare their words."""
    def fields_of(answer: Answer) -> set[str]:
        return {re.sub(r"\[\d+\]", "", cause.get("field", "")) for cause in answer.body.get("details", {}).get("causes", [])}

    if real.code != 422 or troupe.code != 422:
        return real, troupe
    common = fields_of(real) & fields_of(troupe)
    return Answer(422, sorted(common or fields_of(real)), real.warnings), Answer(422, sorted(common or fields_of(troupe)), troupe.warnings)


def compare_fields(pair: Pair, resources: list[Resource], seed: int) -> None:
    schemas = Schemas(pair)
    for r in resources:
        if r.plural in BASES and not r.sub:
            pair.must(Request("POST", r.path(), r.body("fields") | BASES[r.plural]))
        for case, request in requests_of(schemas, r) if has_fields(r) else ():
            if not case.endswith(FATAL):
                pair.compare("field " + case, request, outline_refusals)
