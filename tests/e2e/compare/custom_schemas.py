"""custom_schemas - formats, defaults, embedded objects and rules in CEL of a custom kind."""
from typing import Any

from answers import Answer
from cluster import Resource
from servers import APPLY, MERGE, Pair, Request

PATH = "/apis/schemas.example.com/v1/forms"
UUID = "123e4567-e89b-{}2d3-a456-426614174000"
TEXTS = {
    "duration": ["1d", "PT5S", "22 ns", "3 weeks", "1h30m", "5", "1 year", ""],
    "bsonobjectid": ["507f1f77bcf86cd799439011", "507f"],
    "byte": ["YQ==", "YQ", "*"],
    "creditcard": ["4111 1111 1111 1111", "4111"],
    "datetime": ["2026-01-02T03:04:05Z", "2026-01-02"],
    "email": ["a@example.com", "A <a@example.com>", "a", "a@"],
    "hexcolor": ["#fff", "A0B1C2", "#ffff"],
    "hostname": ["a", "a-b", "web-1.example.com", "a_b", "-a", "a.b", "10.0.0.1"],
    "isbn": ["0321751043", "978-0321751041", "1"],
    "mac": ["02:00:5e:10:00:01", "0200.5e10.0001", "02:00"],
    "rgbcolor": ["rgb(255, 0,9)", "rgb(256,0,0)"],
    "ssn": ["111-11-1111", "111"],
    "uri": ["https://example.com/a?b", "/a", "a b"],
    "uuid4": [UUID.format(4), UUID.format(5)],
}
EMBEDDED: list[dict[str, Any]] = [
    {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a", "labels": {"a/b": "c"}}}, {"kind": "Pod"}, {"apiVersion": "v1"},
    {"apiVersion": "a/b/c", "kind": "Pod"}, {"apiVersion": "v1", "kind": "A_b"},
    {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a/b"}}, {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"a": "b c"}}}]
NULLS: list[dict[str, Any]] = [{"uri": None}, {"open": None}, {"list": None}, {"map": {"a": None}}, {"limited": [{"id": 1, "n": None}]},
                               {"status": None}, {"embedded": {"apiVersion": "v1", "kind": "Pod", "spec": None}}]
PRINTED = ["'%s'.format([['a', 'b\"']])", "'%s'.format([{'b': [1.5], 'a': [2.0]}])", "'%s'.format([[duration('1s')]])",
           "'%b %b %x %X %x'.format([5, true, 'hi', b'\\xab', -26])",
           "'%s'.format([self.tags + ['b', 'c']])", "'%s'.format([(self.parts[0] + self.parts[1]).map(p, p.n)])",
           "'%s'.format([self.period == duration('36h')])"]


def by_id(**limits: int) -> dict[str, Any]:
    item = {"type": "object", "required": ["id"], "properties": {"id": {"type": "integer"}, "n": {"type": "integer"}}}
    return {"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["id"], "items": item, **limits}


def schema(items_max: int) -> dict[str, Any]:
    short: dict[str, Any] = {"type": "string", "maxLength": 9}
    printed = {"type": "object", "x-kubernetes-validations": [{"rule": "false", "messageExpression": text} for text in PRINTED], "properties": {
        "tags": {"type": "array", "x-kubernetes-list-type": "set", "maxItems": 9, "items": short},
        "parts": {"type": "array", "maxItems": 2, "items": by_id(maxItems=9)}, "period": {**short, "format": "duration"}}}
    return {"openAPIV3Schema": {"type": "object", "properties": {
        **{name: {"type": "string", "format": name} for name in TEXTS}, "printed": printed, "limited": by_id(maxItems=items_max),
        "embedded": {"type": "object", "x-kubernetes-embedded-resource": True, "x-kubernetes-preserve-unknown-fields": True},
        "metadata": {"type": "object", "properties": {"name": {"type": "string", "maxLength": 3}}},
        "apiVersion": {"type": "string", "pattern": "/v1$"}, "open": {"type": "string", "nullable": True},
        "typed": {"type": "object", "x-kubernetes-embedded-resource": True, "properties": {"apiVersion": {"type": "string", "enum": ["v1"]}}},
        "status": {"type": "object", "default": {}, "properties": {"phase": {"type": "string", "default": "New"}}},
        "list": {"type": "array", "items": {"type": "integer", "default": 7}},
        "map": {"type": "object", "additionalProperties": {"type": "integer", "default": 8}}}}}


def create(content: dict[str, Any], query: str = "?dryRun=All") -> Request:
    return Request("POST", PATH + query, {"apiVersion": "schemas.example.com/v1", "kind": "Form", "metadata": {"name": "x"}, **content})


def messages(real: Answer, troupe: Answer) -> tuple[Answer, Answer]:
    one, other = (Answer(a.code, [cause["message"].split(": ", 2)[-1].removeprefix('"object": ') for cause in a.body["details"]["causes"]], [])
                  for a in (real, troupe))
    return one, other


def compare_schemas(pair: Pair, resources: list[Resource], seed: int) -> None:
    definitions, name = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "forms.schemas.example.com"
    version = {"name": "v1", "served": True, "storage": True, "subresources": {"status": {}}}
    pair.must(Request("POST", definitions, {"metadata": {"name": name}, "spec": {
        "group": "schemas.example.com", "scope": "Cluster", "names": {"plural": "forms", "kind": "Form"},
        "versions": [{**version, "schema": schema(2)}, {**version, "name": "v2", "storage": False, "schema": schema(2)}]}}))
    pair.wait(create({}))
    pair.compare("the default of a status in a dry run", create({}))
    pair.compare("the default of a status", create({"metadata": {"name": "s"}}, ""))
    pair.compare("a schema for the name", create({"metadata": {"name": "long"}}))
    pair.compare("a schema for apiVersion", Request("POST", PATH.replace("v1", "v2") + "?dryRun=All", {
        "apiVersion": "schemas.example.com/v2", "kind": "Form", "metadata": {"name": "x"}}))
    for text in ("v1", "v2"):
        pair.compare(f"a schema for the embedded apiVersion {text}", create({"typed": {"apiVersion": text, "kind": "Pod"}}))
    for target in ("s", "new"):
        for nulls in NULLS:
            pair.compare(f"apply {nulls} to {target}", Request("PATCH", f"{PATH}/{target}?dryRun=All&fieldManager=m", {
                "apiVersion": "schemas.example.com/v1", "kind": "Form", "metadata": {"name": target}, **nulls}, content_type=APPLY))
    for form, texts in TEXTS.items():
        for text in texts:
            pair.compare(f"format {form} of {text!r}", create({form: text}))
    for number, embedded in enumerate(EMBEDDED):
        pair.compare(f"embedded object {number}", create({"embedded": embedded}))
    pair.compare("null items", create({"list": [1, None], "map": {"a": None}}))
    pair.compare("texts of rules", create({"printed": {
        "tags": ["a", "b"], "parts": [[{"id": 1, "n": 1}, {"id": 2, "n": 2}], [{"id": 1, "n": 3}, {"id": 4, "n": 4}]], "period": "1d12h"}}), messages)

    pair.must(create({"limited": [{"id": 1}, {"id": 2}]}, ""))
    pair.must(Request("PATCH", f"{definitions}/{name}", {"spec": {"versions": [{**version, "schema": schema(1)}]}}, content_type=MERGE))
    pair.wait(create({"metadata": {"name": "y"}, "limited": [{"id": 1}, {"id": 2}]}), lambda answer: answer.code == 422)
    for ids in ((2, 1), (2, 3)):
        pair.compare(f"a list that is too long becomes {ids}",
                     Request("PATCH", PATH + "/x?dryRun=All", {"limited": [{"id": n} for n in ids]}, content_type=MERGE))
    pair.must(Request("DELETE", f"{definitions}/{name}"))
    pair.wait(Request("GET", f"{definitions}/{name}"), lambda answer: answer.code == 404)
