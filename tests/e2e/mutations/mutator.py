"""mutator - changes objects at random along the server's OpenAPI schema. Pure."""

import re
from collections import defaultdict
from random import Random

import values
from values import Json

METADATA = ("labels", "labels", "annotations", "annotations", "annotations", "finalizers", "ownerReferences")
# These would let a pod change the machine that runs the test, or mount from a server.
UNCHANGED = ("privileged", "hostPath", "local", "nfs", "apiVersion", "kind")
DEPTH_MAX = 12  # the schemas of definitions are recursive


class Mutator:
    def __init__(self, types: Json, examples: Json) -> None:
        self.types, self.keys = types, values.keys_of_sources()
        self.known: dict[str, list[str]] = defaultdict(list)  # texts by the name of their field
        self.rng = Random(0)
        self.learn("", examples)

    def learn(self, name: str, value: Json) -> None:
        if isinstance(value, (dict, list)):
            for key, child in value.items() if isinstance(value, dict) else ((name, item) for item in value):
                if key not in UNCHANGED:
                    self.learn(key, child)
        elif isinstance(value, str) and value not in self.known[name]:
            self.known[name].append(value)

    def chance(self, share: float) -> bool:
        return self.rng.random() < share

    def resolve(self, schema: Json) -> tuple[str, Json]:
        name = schema.get("$ref", "").split("/")[-1]
        return name.split(".")[-1], self.types[name] if name else schema

    def text(self, name: str) -> str:
        fitting = next((texts for pattern, texts in values.BY_NAME if re.search(pattern, name)), ())
        if self.known[name] and self.chance(0.2 if fitting else 0.5):
            return self.rng.choice(self.known[name])
        if fitting:
            return self.rng.choice(fitting)
        return self.rng.choice(self.rng.choice((values.NAMES, values.NAMES, values.ODD, self.keys if name == "key" else values.ODD)))

    def scalar(self, schema: Json, name: str) -> Json:
        if schema.get("type") == "boolean":
            return self.chance(0.6)
        if schema.get("type") in ("integer", "number"):
            return self.rng.choice(values.SMALL if self.chance(0.4) else values.INT32 if schema.get("format") == "int32" else values.INT64)
        return self.rng.choice(values.BYTES) if schema.get("format") == "byte" else self.text(name)

    def items(self, schema: Json, name: str, old: list[Json], depth: int) -> Json:
        if not old or self.chance(0.15):
            return old + [self.change(schema, name, None, depth)]
        at = self.rng.randrange(len(old))
        new = self.change(schema, name, old[at], depth)
        return old[:at] + self.rng.choice(([new],) * 8 + ([old[at], new], [])) + old[at + 1:]

    def entries(self, schema: Json, name: str, old: Json, depth: int) -> Json:
        keys = values.RESOURCES if self.resolve(schema)[0] == "Quantity" else self.keys if name in METADATA else values.NAMES
        key = self.rng.choice(sorted(old) if old and self.chance(0.4) else keys)
        return {**old, key: self.change(schema, key, old.get(key), depth)}

    def fields(self, schema: Json, names: list[str], old: Json, depth: int) -> Json:
        """Prefers the fields that lead to more fields. A new object gets those that it needs, and a few others."""
        new, names = dict(old or {}), [name for name in names if name not in UNCHANGED]
        deeper = [name for name in names if isinstance(new.get(name), (dict, list)) and name != "metadata"]
        chosen = [self.rng.choice(deeper if deeper and self.chance(0.65) else names)] if names and depth < DEPTH_MAX else []
        if old is None:
            chosen += schema.get("required", []) + [name for name in names if depth < DEPTH_MAX and self.chance(1 / len(names))]
        for name in chosen:
            if old and name in old and self.chance(0.05):
                del new[name]
            else:
                new[name] = self.change(schema["properties"][name], name, new.get(name), depth)
        return new

    def change(self, schema: Json, name: str, old: Json, depth: int = 0) -> Json:
        """Returns a copy of `old` with one part changed, added or removed. Without `old` it returns a new value."""
        type_name, schema = self.resolve(schema)
        if type_name in values.BY_TYPE:
            return self.rng.choice(values.BY_TYPE[type_name])
        if "properties" in schema:
            return self.fields(schema, list(METADATA) if type_name == "ObjectMeta" else sorted(schema["properties"]), old, depth + 1)
        if schema.get("type") == "array":
            return self.items(schema["items"], name, old or [], depth)
        if schema.get("type") == "object":
            return self.entries(schema.get("additionalProperties", {}), name, old or {}, depth)
        return self.scalar(schema, name)

    def put(self, schema: Json, name: str, old: Json, place: list[str], supported: list[str]) -> Json:
        """Changes the value at a place, or the last one on the way that exists in the schema."""
        inner = self.resolve(schema)[1]
        if place and place[0] in inner.get("properties", {}):
            key, old = place[0], old or {}
            is_fixed = key in UNCHANGED or key in ("name", "namespace") and name == "metadata"
            return old if is_fixed else {**old, key: self.put(inner["properties"][key], key, old.get(key), place[1:], supported)}
        if place and isinstance(old, list) and place[0].isdigit() and int(place[0]) < len(old):
            at = int(place[0])
            return old[:at] + [self.put(inner["items"], name, old[at], place[1:], supported)] + old[at + 1:]
        if supported and inner.get("type") == "string":
            return self.rng.choice(supported)
        return self.change(schema, name, old)

    def repair(self, schema: Json, obj: Json, causes: Json) -> Json:
        """Changes the fields that an error names. The schema lacks the rules, and the values of enumerations."""
        for cause in causes:
            place = re.findall(r"[^.\[\]]+", cause.get("field", ""))
            supported = re.findall(r'"([^"]*)"', cause.get("message", "").partition("supported values:")[2])
            if place and place[0] in schema["properties"]:
                obj = self.put(schema, "", obj, place, supported)
        return obj
