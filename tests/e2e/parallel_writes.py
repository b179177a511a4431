#!/usr/bin/env python3
"""parallel_writes - creates many objects at once, and compares what writers, watchers and lists get.

    parallel_writes.py URL TOKEN FOLDER

Prints "PLURAL WHAT: right" or "PLURAL WHAT: wrong" for each comparison.
"""
import json
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

OBJECTS = 300
URL, TOKEN, FOLDER = sys.argv[1], sys.argv[2], Path(sys.argv[3])
CURL = ["curl", "-skN", "--max-time", "240", "-H", f"Authorization: Bearer {TOKEN}"]
Object = dict[str, Any]


def get(path: str, *options: str) -> Object:
    answer = subprocess.run([*CURL, *options, URL + path], check=True, stdout=subprocess.PIPE).stdout
    return dict(json.loads(answer))


def create_all(path: str, objects: list[Object]) -> list[Object]:
    blocks = []
    for i, obj in enumerate(objects):
        (FOLDER / f"body-{i}").write_text(json.dumps(obj))
        blocks.append(f'url = "{URL}{path}"\ninsecure\nheader = "Authorization: Bearer {TOKEN}"\n'
                      f'header = "Content-Type: application/json"\ndata-binary = "@{FOLDER}/body-{i}"\n'
                      f'output = "{FOLDER}/answer-{i}"')
    (FOLDER / "all").write_text("\nnext\n".join(blocks))
    subprocess.run(["curl", "--no-progress-meter", "-Z", "--parallel-max", "64", "-K", f"{FOLDER}/all"], check=True)
    return [json.loads((FOLDER / f"answer-{i}").read_text()) for i in range(len(objects))]


def define_gadgets(path: str) -> None:
    data = {"type": "object", "additionalProperties": {"type": "string", "pattern": "^value [0-9]+ of [0-9]+$"}}
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"data": data}}}
    create_all("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", [{
        "metadata": {"name": "gadgets.example.com"},
        "spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "gadgets", "kind": "Gadget"},
                 "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}]}}])
    deadline = time.monotonic() + 60
    while subprocess.run([*CURL, "-fo", "/dev/null", URL + path], check=False).returncode:
        if time.monotonic() > deadline:
            sys.exit("gadgets are not served")
        time.sleep(0.05)


def by_name(objects: list[Object]) -> Object:
    """The items of a list may lack their kind."""
    return {o["metadata"].get("name"): (o["metadata"], o.get("data")) for o in objects}


def read_events(watcher: "subprocess.Popen[bytes]") -> list[Object]:
    assert watcher.stdout
    return [json.loads(watcher.stdout.readline())["object"] for _ in range(OBJECTS)]


def compare(path: str, api_version: str, kind: str) -> None:
    objects: list[Object] = [
        {"apiVersion": api_version, "kind": kind, "metadata": {"name": f"o-{i}", "labels": {"test": "threads"}},
         "data": {f"key-{k}": f"value {k} of {i}" for k in range(150)}} for i in range(OBJECTS)]
    selected = f"{path}?labelSelector=test"
    watch = f"{URL}{selected}&watch=1&resourceVersion={get(path)['metadata']['resourceVersion']}"
    watchers = [subprocess.Popen([*CURL, protocol, watch], stdout=subprocess.PIPE)
                for protocol in ("--http2", "--http2", "--http1.1")]
    try:
        answers = create_all(path, objects)
        seen = [by_name(read_events(watcher)) for watcher in watchers]
    finally:
        for watcher in watchers:
            watcher.kill()
            watcher.wait()
    written = by_name(answers)
    lists = [get(selected), get(selected, "--compressed")]
    results = {
        "answers": [a.get("data") for a in answers] == [o["data"] for o in objects],
        "watchers": all(events == written for events in seen),
        "lists": all(by_name(one["items"]) == written for one in lists)}
    for what, is_right in results.items():
        print(f"{path.rsplit('/', 1)[1]} {what}: {'right' if is_right else 'wrong'}")


def main() -> None:
    gadgets = "/apis/example.com/v1/namespaces/default/gadgets"
    define_gadgets(gadgets)
    compare("/api/v1/namespaces/default/configmaps", "v1", "ConfigMap")
    compare(gadgets, "example.com/v1", "Gadget")


if __name__ == "__main__":
    main()
