#!/usr/bin/env python3
"""gen - writes the side table of runtime/api/message/fields.h from the schemas of API objects.

    proto/gen/gen.py PROTO_DIR OUT

The build runs it. It reads all files in PROTO_DIR/k8s, and those in PROTO_DIR/troupe whose package
begins with io.troupe. Tags say what protobuf cannot; docs/dev/api-machinery.md lists them:

    message Pod /* typeMeta */ {
      optional PodSpec spec = 2 /* emitted */;
    }

A mistake is printed as FILE:LINE: TEXT. The exit code is then 1, and OUT is not written.
"""
import json
import re
import sys
from dataclasses import dataclass, field
from pathlib import Path

SCALARS = {"string", "bytes", "bool", "int32", "int64", "double"}
FIELDS_MAX = 64  # the bits of api_type_t.pointers and api_type_t.emitted
INLINE_DEPTH_MAX = 2  # the length of api_field_t.via

# A tag's name -> the pattern of its value; "": it takes none.
Tags = dict[str, str]
LIST = r"\([^()]+\)"
MESSAGE_TAGS = {"typeMeta": "", "atomic": "", "special": "[A-Z_]+"}
FLAG_OF_TAG = {"pointer": "POINTER", "emitted": "EMITTED", "emptyList": "EMPTY_LIST", "required": "REQUIRED",
               "merge": "MERGE", "retainKeys": "RETAIN_KEYS", "replace": "REPLACE", "atomic": "ATOMIC",
               "listType": "LIST_TOLD", "mapType": "MAP_TOLD", "enum": "ENUM_TOLD"}
FIELD_TAGS = dict.fromkeys(FLAG_OF_TAG, "") | {
    "inline": "", "json": r"[\w$-]+", "listType": "atomic|set|map", "mapType": "atomic|granular",
    "keys": LIST, "enum": LIST, "values": LIST, "default": ".+"}

TAG = re.compile(r'([^\s=]+)(?:=(\([^)]*\)|"[^"]*"|\S*))?')
TAGS = r"\s*(?:/\*(?P<tags>.*)\*/\s*)?"
MESSAGE = re.compile(r"message\s+(?P<name>\w+)" + TAGS + r"\{")
FIELD = re.compile(r"(?:(?P<label>optional|repeated)\s+(?P<type>[\w.]+)|map<string,\s*(?P<value>[\w.]+)>)"
                   r"\s+(?P<name>\w+)\s*=\s*(?P<number>\d+)" + TAGS + ";")
RESERVED = re.compile(r"reserved\s+(\d+(?:,\s*\d+)*);")
COMMENT = re.compile(r"(^|(?<=[;{}]))\s*//.*")
PACKAGE = re.compile(r"^package ([\w.]+);", re.MULTILINE)
C_PACKAGE = re.compile(r'^option \(pb_c_file\)\.c_package = "(\w+)";', re.MULTILINE)


class SchemaError(Exception):
    pass


@dataclass
class Field:
    place: str  # FILE:LINE
    json: str
    number: int
    label: str  # optional, repeated or map
    type: str  # a scalar, or the full name of a message; for a map, the type of its values
    tags: Tags


@dataclass
class Message:
    place: str
    name: str  # with its package
    descriptor: str  # the name in C
    header: str
    tags: Tags
    fields: list[Field] = field(default_factory=list)  # in the order of JSON
    reserved: set[int] = field(default_factory=set)


@dataclass
class Row:
    """A field as JSON has it. `at` and `via` are those of api_field_t, but count from 0."""
    field: Field
    at: int
    via: tuple[int, ...]


Schema = dict[str, Message]  # by full name


def need(condition: object, place: str, complaint: str) -> None:
    if not condition:
        raise SchemaError(f"{place}: {complaint}")


def items_of(value: str) -> list[str]:
    return [item.strip() for item in value[1:-1].split(",")] if value else []


# ---- reading ---------------------------------------------------------------------------------------
def read_tags(text: str | None, known: Tags, place: str) -> Tags:
    tags: Tags = {}
    for name, value in TAG.findall(text or ""):
        need(name in known, place, f"unknown tag {name}; known are {', '.join(sorted(known))}")
        need(name not in tags, place, f"tag {name} is given twice")
        form = {"": "no value", LIST: "a list such as (a, b)"}.get(known[name], known[name])
        need(re.fullmatch(known[name], value), place, f'tag {name} takes {form}, but has "{value}"')
        tags[name] = value
    return tags


def read_field(found: re.Match[str], package: str, place: str) -> Field:
    kind = found["type"] or found["value"]
    if kind not in SCALARS:
        kind = kind.lstrip(".") if "." in kind else f"{package}.{kind}"
    tags = read_tags(found["tags"], FIELD_TAGS, place)
    return Field(place, tags.get("json", found["name"]), int(found["number"]), found["label"] or "map", kind, tags)


def descriptor_of(c_package: str, name: str) -> str:
    """Returns the name that protoc-c gives to the descriptor of a message."""
    return f"{c_package}__{re.sub('(?<=[^A-Z])(?=[A-Z])', '_', name).lower()}__descriptor"


def read_file(path: Path, schema: Schema) -> None:
    text = path.read_text(encoding="utf-8")
    package, c_package = PACKAGE.search(text), C_PACKAGE.search(text)
    if path.parent.name != "k8s" and not (package and package[1].startswith("io.troupe.")):
        return  # messages between actors
    if not package or not c_package:
        raise SchemaError(f"{path}:1: the lines with package and c_package are needed; see another file")
    message = None
    for number, line in enumerate(text.splitlines(), 1):
        line, place = COMMENT.sub("", line).strip(), f"{path}:{number}"
        if not line or (not message and line.startswith(("syntax ", "package ", "import ", "option "))):
            continue
        if not message:
            found = MESSAGE.fullmatch(line)
            if not found:
                raise SchemaError(f"{place}: expected: message NAME /* TAGS */ {{")
            message = Message(place, f"{package[1]}.{found['name']}", descriptor_of(c_package[1], found["name"]),
                              f"{path.parent.name}/{path.stem}.pb-c.h", read_tags(found["tags"], MESSAGE_TAGS, place))
            need(message.name not in schema, place, f"message {found['name']} is defined twice")
            schema[message.name] = message
        elif line == "}":
            message = None
        elif found := FIELD.fullmatch(line):
            message.fields.append(read_field(found, package[1], place))
        elif found := RESERVED.fullmatch(line):
            message.reserved.update(map(int, found[1].split(",")))
        else:
            raise SchemaError(f"{place}: expected: optional|repeated TYPE NAME = NUMBER /* TAGS */;")
    if message:
        raise SchemaError(f"{message.place}: the message has no closing brace")


# ---- checking --------------------------------------------------------------------------------------
def rows_of(schema: Schema, message: Message, via: tuple[int, ...] = ()) -> list[Row]:
    """Returns the fields in the order of JSON, with the fields of inlined messages in their place."""
    numbers = sorted(f.number for f in message.fields)  # the order of a descriptor
    rows = []
    for f in message.fields:
        at = numbers.index(f.number)
        if "inline" in f.tags:
            need(f.label == "optional" and f.type in schema, f.place, "only a single message can be inline")
            need(len(via) < INLINE_DEPTH_MAX, f.place, f"inline nests deeper than {INLINE_DEPTH_MAX} levels")
            need(schema[f.type].fields, f.place, "an inline message needs a field")
            rows += rows_of(schema, schema[f.type], via + (at,))
        else:
            rows.append(Row(f, at, via))
    return rows


def check_field(schema: Schema, f: Field) -> None:
    tags, keys = f.tags, items_of(f.tags.get("keys", ""))
    need(f.type in SCALARS or f.type in schema, f.place, f"unknown type {f.type}")
    need("inline" not in tags or len(tags) == 1, f.place, "inline goes with no other tag")
    for tag in ("emptyList", "merge", "keys"):
        need(tag not in tags or f.label == "repeated", f.place, f"{tag} is a tag of lists")
    for tag in ("atomic", "mapType"):
        need(tag not in tags or f.label != "repeated", f.place, f"{tag} is no tag of lists; use listType")
    need("enum" not in tags or "values" not in tags, f.place, "give enum or values, not both")
    need(keys or tags.get("listType") != "map", f.place, "listType=map needs keys")
    if keys:
        names = [row.field.json for row in rows_of(schema, schema[f.type])] if f.type in schema else []
        for key in keys:
            need(key in names, f.place, f"key {key} is no field of {f.type}")
    try:
        json.loads(tags.get("default", "null"))
    except ValueError:
        raise SchemaError(f"{f.place}: the default is no JSON; a string needs quotes") from None


def check_message(schema: Schema, message: Message) -> None:
    numbers, names = set(), set()
    for f in message.fields:
        need(f.number not in message.reserved, f.place, f"number {f.number} is reserved")
        need(f.number not in numbers, f.place, f"number {f.number} is used twice")
        numbers.add(f.number)
        check_field(schema, f)
    rows = rows_of(schema, message)
    need(len(rows) <= FIELDS_MAX, message.place, f"more than {FIELDS_MAX} fields")
    for row in rows:
        need(row.field.json not in names, row.field.place, f"{message.name} has the name {row.field.json} twice")
        names.add(row.field.json)


def read_schema(root: Path) -> Schema:
    """Reads and checks all schemas."""
    schema: Schema = {}
    for path in sorted([*root.glob("k8s/*.proto"), *root.glob("troupe/*.proto")]):
        read_file(path, schema)
    need(schema, str(root), "no schemas in k8s or troupe")
    for message in schema.values():
        check_message(schema, message)
    return schema


# ---- writing ---------------------------------------------------------------------------------------
def flags_of(f: Field) -> str:
    flags = {FLAG_OF_TAG[tag] for tag in f.tags if tag in FLAG_OF_TAG}
    if f.label == "map":
        flags.add("MAP")
    is_atomic_list = f.label == "repeated" and f.tags.get("listType", "atomic") == "atomic"
    if is_atomic_list or f.tags.get("mapType") == "atomic":
        flags.add("ATOMIC")
    return " | ".join("API_" + flag for flag in sorted(flags)) or "0"


def own_index(row: Row) -> int:
    """Returns the index of the descriptor's field that is this row, or that inlines it."""
    return row.via[0] if row.via else row.at


def c_array(declaration: str, lines: list[str]) -> list[str]:
    return ["", f"static const {declaration}[] = {{", *("    " + line for line in lines), "};"]


def side_table(schema: Schema) -> str:
    index = {name: i for i, name in enumerate(sorted(schema))}  # fields.c asserts this order; texts.py uses it
    fields: list[str] = []
    by_name, by_field, enums, defaults, types, key_arrays = [], [], [], [], [], set()
    for message in (schema[name] for name in index):
        rows = rows_of(schema, message)
        pointers = sum(1 << row.at for row in rows if not row.via and "pointer" in row.field.tags)
        first_rows = {own_index(row): i for i, row in reversed(list(enumerate(rows)))}
        emitted = sum({1 << first_rows[own_index(row)] for row in rows if "emitted" in row.field.tags})
        type_meta, atomic = (json.dumps(tag in message.tags) for tag in ("typeMeta", "atomic"))
        types.append(f"{{&{message.descriptor}, {len(fields)}, {len(rows)}, {type_meta}, {atomic}, "
                     f"SPECIAL_{message.tags.get('special', 'NONE')}, {pointers:#x}, {emitted:#x}}},")
        if rows:
            by_name.append(" ".join(f"{i}," for i in sorted(range(len(rows)), key=lambda i: rows[i].field.json)))
            by_field.append(" ".join(f"{first_rows.get(at, 0)}," for at in range(len(rows))))
        for row in rows:
            f = row.field
            if values := items_of(f.tags.get("enum", "") + f.tags.get("values", "")):
                enums.append(f"{{{len(fields)}, {json.dumps(', '.join(sorted(values)))}}},")
            if "default" in f.tags:
                defaults.append(f"{{{len(fields)}, {json.dumps(f.tags['default'])}}},")
            keys_name = "NULL"
            if keys := items_of(f.tags.get("keys", "")):
                keys_name = "KEYS_" + "_".join(keys)
                key_arrays.add(f"static const char *const {keys_name}[] = {{{', '.join(map(json.dumps, keys))}, NULL}};")
            via = [at + 1 for at in row.via] + [0, 0]
            fields.append(f'F("{f.json}", {row.at}, {via[0]}, {via[1]}, {flags_of(f)}, '
                          f"{index.get(f.type, -1)}, {keys_name}),")
    return "\n".join(["// Made by proto/gen/gen.py. runtime/api/message/fields.h explains the columns.",
                      *sorted({f'#include "{message.header}"' for message in schema.values()}), *sorted(key_arrays),
                      *c_array("api_field_t API_FIELDS", fields), *c_array("uint8_t API_SORTED", by_name),
                      *c_array("uint8_t API_ROWS_BY_FIELD", by_field),
                      *c_array("api_words_t API_ENUMS", enums), *c_array("api_words_t API_DEFAULTS", defaults),
                      *c_array("api_type_t API_TYPES", types), ""])


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    root, out = Path(sys.argv[1]), Path(sys.argv[2])
    try:
        out.write_text(side_table(read_schema(root)), encoding="utf-8")
    except (SchemaError, OSError) as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
