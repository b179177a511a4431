#!/usr/bin/env python3
"""fields - checks tests/data/pod_fields against the schema and the tests, and docs/pod-fields.md against it.

    tests/tidy/fields.py [--write]     --write: writes the page
"""
import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs/pod-fields.md"
TITLES = {"PodSpec": "The pod", "Container": "A container", "Lifecycle": "A container's lifecycle",
          "PodSecurityContext": "The pod's securityContext", "SecurityContext": "A container's securityContext",
          "VolumeSource": "Volumes", "VolumeMount": "A container's volumeMounts"}
HEAD = """# Fields of a pod

<!-- Written by `tests/tidy/fields.py --write` from tests/data/pod_fields. Do not edit. -->

What Troupe does with each field. If it refuses one, `troupectl describe pod` shows the reason.
"""


@dataclass
class Row:
    message: str
    fields: list[str]
    state: str
    test: str
    note: str


def read_rows() -> Iterator[Row]:
    message = ""
    for line in (ROOT / "tests/data/pod_fields").read_text().splitlines():
        if line in TITLES:
            message = line
        elif line and not line.startswith("#"):
            fields, state, test, note = (cell.strip() for cell in line.split("|"))
            yield Row(message, fields.split(), state, test, note)


def faults(rows: list[Row]) -> Iterator[str]:
    schema = (ROOT / "proto/k8s/core_v1.proto").read_text()
    for message in TITLES:
        body = re.findall(rf"^message {message} .*?^}}", schema, re.S | re.M)[0]
        wanted = re.findall(r"(\w+) = \d", body)
        listed = [field for row in rows if row.message == message for field in row.fields]
        for field in sorted({*wanted, *listed}):
            if wanted.count(field) != listed.count(field):
                yield f"{message}.{field}: {wanted.count(field)} in the schema, {listed.count(field)} in the table"
    for row in rows:
        if row.state not in ("works", "refused", "ignored") or row.state != "works" and not row.note:
            yield f"{row.fields[0]}: say works, or refused or ignored with a note"
        if row.state == "works":
            text = "".join(path.read_text() for path in (ROOT / "tests").rglob(f"test_{row.test}.*")).lower()
            yield from (f"test_{row.test} does not use {field}" for field in row.fields if field.lower() not in text)


def page(rows: list[Row]) -> str:
    out = HEAD
    for message, title in TITLES.items():
        merged: dict[tuple[str, str], list[str]] = {}
        for row in rows:
            if row.message == message:
                merged.setdefault((row.state, row.note), []).extend(row.fields)
        out += f"\n## {title}\n\n| fields | state | note |\n|---|---|---|\n"
        for (state, note), fields in merged.items():
            out += f"| {', '.join(f'`{field}`' for field in sorted(fields))} | {state} | {note} |\n"
    return out


def main() -> int:
    rows = list(read_rows())
    found = list(faults(rows))
    if sys.argv[1:] == ["--write"]:
        PAGE.write_text(page(rows))
    if PAGE.read_text() != page(rows):
        found.append("docs/pod-fields.md is outdated: tests/tidy/fields.py --write")
    print(*found, sep="\n", end="\n" if found else "")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
