#!/usr/bin/env python3
"""released_objects FOLDER [--restored] - checks that the List on standard input has each object of FOLDER/*.json unchanged.

With --restored it leaves out the revisions, since a restore gives new ones, and what the backup itself has stored
after its file was written.
"""
import json
import re
import sys
from pathlib import Path
from typing import Any

LATER = re.compile(r"\.metadata\.(resourceVersion$|annotations\.troupe\.io/backup-)|Backup /|ConfigMap kube-system/troupe-backups$")


def flatten(value: Any, path: str = "") -> dict[str, Any]:
    """Returns each leaf by its path. A time that is not set is left out, as Kubernetes does since 1.34."""
    if isinstance(value, dict):
        value = {key: inner for key, inner in value.items() if (key, inner) != ("creationTimestamp", None)}
    if not isinstance(value, (dict, list)) or not value:
        return {path: value}
    leaves: dict[str, Any] = {}
    for key, inner in value.items() if isinstance(value, dict) else enumerate(value):
        leaves |= flatten(inner, f"{path}.{key}")
    return leaves


def name_of(item: Any) -> str:
    return f"{item['kind']} {item['metadata'].get('namespace', '')}/{item['metadata']['name']}"


def counts(name: str) -> bool:
    return "--restored" not in sys.argv or not LATER.match(name)


def main() -> int:
    present = {name_of(item): flatten(item) for item in json.load(sys.stdin)["items"]}
    recorded = [item for file in sorted(Path(sys.argv[1]).glob("*.json")) for item in json.loads(file.read_text())["items"]]
    differences = []
    for item in (item for item in recorded if counts(name_of(item))):
        was, now = flatten(item), present.get(name_of(item))
        if now is None:
            differences.append(f"{name_of(item)} is missing")
            continue
        for path in sorted(filter(counts, was.keys() | now.keys())):
            if was.get(path, "(none)") != now.get(path, "(none)"):
                differences.append(f"{name_of(item)}: {path} was {was.get(path, '(none)')!r}, and is {now.get(path, '(none)')!r}")
    print("\n".join(differences) or f"{len(recorded)} objects")
    return 1 if differences or not recorded else 0


if __name__ == "__main__":
    sys.exit(main())
