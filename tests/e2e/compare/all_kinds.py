"""all_kinds - walks every kind of both servers by discovery, as tools for pruning and backup do, and prints TAP.

`save` lists, saves and prunes. `restore` creates the saved objects in two new servers.
"""
import argparse
import json
import re
import sys
from collections import Counter
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

import cluster
from answers import Answer
from compare import report
from servers import Pair, Request, Server

AGGREGATED = {"Accept": "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"}
FIRST = ("customresourcedefinitions", "namespaces", "serviceaccounts", "priorityclasses", "roles", "clusterroles")


@dataclass
class Found:
    group: str
    plural: str
    collection: str  # its path
    body: dict[str, Any]

    @property
    def key(self) -> str:
        meta = self.body["metadata"]
        return f"{self.plural}.{self.group} {meta.get('namespace', '')}/{meta['name']}"

    @property
    def path(self) -> str:
        return f"{self.collection}/{self.body['metadata']['name']}"


def walk(server: Server, query: str = "") -> list[Found]:
    """Lists each resource of a group once, in the first version that can."""
    found = []
    for root in ("/api", "/apis"):
        for item in server.must(Request("GET", root, headers=AGGREGATED))["items"]:
            group, seen = item["metadata"].get("name", ""), set()
            for version in item["versions"]:
                api_version = "/".join(filter(None, (group, version["version"])))
                for row in version.get("resources", []):
                    plural = row["resource"]
                    if plural in seen or not {"create", "delete", "list"} <= set(row["verbs"]):
                        continue
                    seen.add(plural)
                    for body in server.must(Request("GET", f"{root}/{api_version}/{plural}{query}"))["items"]:
                        space = body["metadata"].get("namespace")
                        collection = "/".join(filter(None, (root, api_version, space and f"namespaces/{space}", plural)))
                        found.append(Found(group, plural, collection, {**body, "apiVersion": api_version, "kind": row["responseKind"]["kind"]}))
    return found


def labelled(server: Server) -> list[Found]:
    return walk(server, "?labelSelector=compare%3Dyes")


def unequal(real: list[str], troupe: list[str]) -> list[str]:
    return [f"only in {name}: {key}" for name, more in (("Kubernetes", Counter(real) - Counter(troupe)), ("Troupe", Counter(troupe) - Counter(real)))
            for key in more] + ([] if real else ["nothing was found"])


def twins(objects: list[Found]) -> list[str]:
    counts = Counter(one.body["metadata"]["uid"] for one in objects)
    return sorted({f"{one.plural}.{one.group}" for one in objects if counts[one.body["metadata"]["uid"]] > 1})


def prune(server: Server, applied: set[str]) -> list[str]:
    """Deletes what has the label and was not applied. Returns what is left."""
    for one in labelled(server):
        if one.key not in applied:
            server.send(Request("DELETE", one.path + "?gracePeriodSeconds=0"))
    return [one.key for one in labelled(server) if "deletionTimestamp" not in one.body["metadata"]]


def save(pair: Pair, folder: Path) -> list[tuple[str, list[str]]]:
    cluster.set_up(pair)
    real, troupe = walk(pair.real), walk(pair.troupe)
    for server, objects in zip(pair.both, (real, troupe), strict=True):
        (folder / server.name).write_text(json.dumps([asdict(one) for one in objects]))
    keys = [[one.key for one in labelled(server)] for server in pair.both]
    applied = {key for key in keys[0] if not key.startswith(("configmaps.", "statefulsets.", "ingresses.", "jobs.", "widgets."))}
    return [(f"both list the same {len(keys[0])} objects", unequal(*keys)),
            ("only events are listed twice", unequal(twins(real), twins(troupe))),
            ("pruning leaves what was applied", [line for server in pair.both for line in unequal(sorted(applied), prune(server, applied))])]


def create_again(server: Server, folder: Path) -> dict[str, int]:
    objects = [Found(**one) for one in json.loads((folder / server.name).read_text())]
    codes = {}
    for one in sorted(objects, key=lambda one: (*FIRST, one.plural).index(one.plural)):
        meta = {name: value for name, value in one.body["metadata"].items() if name not in ("uid", "resourceVersion", "managedFields")}
        if one.plural == "widgets":
            server.wait(Request("GET", one.collection))
        codes[one.key] = server.send(Request("POST", one.collection, {**one.body, "metadata": meta})).code
    return codes


def restore(pair: Pair, folder: Path) -> list[tuple[str, list[str]]]:
    pair.wait(Request("GET", "/readyz"))
    real, troupe = (create_again(server, folder) for server in pair.both)
    theirs, ours = ({one.key: one for one in labelled(server)} for server in pair.both)
    for key in theirs.keys() & ours.keys():
        one, other = (Answer(200, {**side[key].body, "status": None, "metadata": {**side[key].body["metadata"], "managedFields": []}}, [])
                      for side in (theirs, ours))
        pair.record(key, one, other, "")
    return [("the same objects are created again", unequal(list(theirs), list(ours))),
            ("with the same content", [line for line, _ in pair.found]),
            ("the others are created, or exist", [f"{key}: {code}" for key, code in troupe.items() if code not in (201, 409, real.get(key))]),
            ("Troupe is still ready", [] if pair.troupe.send(Request("GET", "/readyz")).code == 200 else ["/readyz fails"])]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("real_port", type=int)
    parser.add_argument("troupe_port", type=int)
    parser.add_argument("known", type=Path, help="the list of known differences")
    parser.add_argument("step", choices=("save", "restore"))
    parser.add_argument("folder", type=Path)
    args = parser.parse_args()
    known = [re.compile(line) for line in args.known.read_text().splitlines() if line and not line.startswith("#")]
    pair = Pair(Server("Kubernetes", args.real_port), Server("Troupe", args.troupe_port), known)
    results = save(pair, args.folder) if args.step == "save" else restore(pair, args.folder)
    passed = [report(number, *result) for number, result in enumerate(results, 1)]
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
