#!/usr/bin/env python3
"""texts - compiles the descriptions of messages and fields for runtime/api/print/explain_text.c.

    proto/gen/texts.py PROTO_DIR OUT

The build runs it. It reads all files below PROTO_DIR/texts; docs/dev/api-machinery.md has the rules.

    # A comment.
    Probe: The text of the message, which is optional.
      periodSeconds: The text of a field. A line that is indented
        by four spaces continues a text.

    ConfigMapEnvSource, SecretEnvSource:
      optional: The text of this field in both messages.

A text for a message or field that does not exist is a mistake. A mistake is printed as
FILE:LINE: TEXT. The exit code is then 1, and OUT is not written.
"""
import json
import re
import sys
from dataclasses import dataclass
from pathlib import Path

from gen import Message, Row, Schema, SchemaError, c_array, need, read_schema, rows_of

# A scope is a file or folder directly below texts/. It is named after a schema ("apps_v1beta1"), or
# after all versions of it ("apps"). These schemas also take the texts of other scopes:
OTHER_SCOPES = {"extensions_v1beta1": ["apps", "networking"], "intstr": ["meta"], "resource": ["meta"],
                "runtime": ["meta"]}
# All schemas use this scope last. Its names are "*SUFFIX", or KIND for each message with typeMeta.
COMMON, KIND = "common", "KIND"
TEXT_LEN_MAX = 300

HEADING = re.compile(r"(\*?\w+(?:, \*?\w+)*):(?: (\S.*))?")
FIELD = re.compile(r"  ([\w$-]+): (\S.*)")
CONTINUATION = re.compile(r"    (\S.*)")


@dataclass
class Text:
    place: str  # FILE:LINE
    words: str


Texts = dict[tuple[str, str, str], Text]  # by scope, message and field; field "": the message itself


# ---- reading ---------------------------------------------------------------------------------------
def read_file(path: Path, scope: str, texts: Texts) -> None:
    names: list[str] = []
    text = None
    for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
        place = f"{path}:{number}"
        if not line or line.lstrip().startswith("#"):
            continue
        if text and (found := CONTINUATION.fullmatch(line)):
            text.words += " " + found[1]
            continue
        if found := HEADING.fullmatch(line):
            names, field = found[1].split(", "), ""
        elif names and (found := FIELD.fullmatch(line)):
            field = found[1]
        else:
            raise SchemaError(f'{place}: expected "MESSAGE:", "  FIELD: TEXT" or "    MORE TEXT"')
        text = Text(place, found[2]) if found[2] else None
        if text:
            for name in names:
                need((scope, name, field) not in texts, place, f"{title_of(name, field)} has a text already")
                texts[scope, name, field] = text


def read_texts(folder: Path) -> Texts:
    texts: Texts = {}
    for path in sorted(folder.rglob("*.txt")):
        read_file(path, path.relative_to(folder).parts[0].removesuffix(".txt"), texts)
    return texts


# ---- finding ---------------------------------------------------------------------------------------
def title_of(name: str, field: str) -> str:
    return f"{name}.{field}" if field else name


def names_of(message: Message, suffixes: list[str]) -> list[tuple[str, str]]:
    """Returns each scope and name under which the message may have texts, the most specific first."""
    name = message.name.rpartition(".")[2]
    stem = Path(message.header).name.partition(".")[0]
    scopes = [stem, *OTHER_SCOPES.get(stem, [stem.partition("_")[0]])]
    common = [suffix for suffix in suffixes if name.endswith(suffix[1:])]
    common += [KIND] if "typeMeta" in message.tags else []
    return [(scope, name) for scope in scopes] + [(COMMON, pattern) for pattern in common]


def owners_of(schema: Schema, message: Message, row: Row) -> list[Message]:
    """Returns the message, and then the inlined messages that lead to the row."""
    owners = [message]
    for at in row.via:
        owners.append(schema[sorted(owners[-1].fields, key=lambda f: f.number)[at].type])
    return owners


def find_texts(schema: Schema, texts: Texts) -> tuple[list[str], list[str]]:
    """Returns the texts of all messages and of all fields, in the order of the side table. "": none."""
    suffixes = sorted({name for scope, name, _ in texts if scope == COMMON and name.startswith("*")})
    unused = dict(texts)

    def find(owners: list[Message], field: str) -> str:
        for owner in owners:
            for scope, name in names_of(owner, suffixes):
                if text := texts.get((scope, name, field)):
                    unused.pop((scope, name, field), None)
                    return text.words
        return ""

    messages = [schema[name] for name in sorted(schema)]
    of_messages = [find([message], "") for message in messages]
    of_fields = [find(owners_of(schema, message, row), row.field.json)
                 for message in messages for row in rows_of(schema, message)]
    if unused:
        raise SchemaError("\n".join(f"{text.place}: {title_of(name, field)} does not exist in {scope}"
                                    for (scope, name, field), text in unused.items()))
    return of_messages, of_fields


def check_text(text: Text) -> None:
    need(text.words.isascii() and text.words.isprintable(), text.place, "a text has only printable ASCII")
    need(text.words.endswith("."), text.place, "a text ends with a full stop")
    need(len(text.words) <= TEXT_LEN_MAX, text.place, f"a text has at most {TEXT_LEN_MAX} characters")


# ---- writing ---------------------------------------------------------------------------------------
def text_table(of_messages: list[str], of_fields: list[str]) -> str:
    """Returns one string with all texts, and their offsets. Pointers would be relocated at each start."""
    offsets: dict[str, int] = {}
    end = 0
    for words in dict.fromkeys(["", *of_messages, *of_fields]):
        offsets[words] = end
        end += len(words) + 1
    return "\n".join(["// Made by proto/gen/texts.py. The offset 0 means that there is no text.",
                      *c_array("char EXPLAIN_TEXTS", [json.dumps(words)[:-1] + '\\0"' for words in offsets]),
                      *c_array("uint32_t EXPLAIN_TYPE_OFFSETS", [f"{offsets[words]}," for words in of_messages]),
                      *c_array("uint32_t EXPLAIN_FIELD_OFFSETS", [f"{offsets[words]}," for words in of_fields]), ""])


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    root, out = Path(sys.argv[1]), Path(sys.argv[2])
    try:
        texts = read_texts(root / "texts")
        for text in texts.values():
            check_text(text)
        out.write_text(text_table(*find_texts(read_schema(root), texts)), encoding="utf-8")
    except (SchemaError, OSError) as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
