#!/usr/bin/env python3
"""operator_work - sends the requests of operators and Helm to an API server, for kubernetes.sh.

    operator_work.py URL TOKEN FOLDER "PID…" [ROW…]

Prints "ROW RATE" and "cpu_ROW MICROSECONDS" for each row. The CPU time is that of the PIDs.
If Troupe has thread pools, "serial_ROW PERCENT" is the largest share that one thread must do alone.
With COUNTER=callgrind the PIDs run under that tool, and thousands of instructions take the place of microseconds.
The client is curl, and asks as client-go does: one connection with HTTP/2, gzip accepted, protobuf for pods and
Secrets, and JSON for custom objects and patches.
Each write changes its object, and a row ends when every watcher has received every change.
"""
import json
import os
import random
import re
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

OBJECTS = int(os.environ.get("OBJECTS", "5000"))
WATCHERS = 2  # of each kind
PATIENCE_S = 120
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
WIDGETS = "/apis/bench.example.com/v1/namespaces/default/widgets"
PODS = "/api/v1/namespaces/default/pods"
SECRETS = "/api/v1/namespaces/default/secrets"
DISPATCHERS = {"gateway": "gateway", "api": "apiserver", "store": "store", "disk": "disk"}  # and their roles
PROTOBUF = "vnd.kubernetes.protobuf"
COUNTS = {WIDGETS: OBJECTS // 5, PODS: OBJECTS, SECRETS: OBJECTS * 3 // 50}


# ---- the requests --------------------------------------------------------------------------------
@dataclass
class Request:
    method: str
    path: str
    body: object = None
    media: str = "json"


def message(*fields: tuple[int, bytes | str | int]) -> bytes:
    """Encodes fields by their numbers, as protobuf does."""
    def varint(n: int) -> bytes:
        return bytes([n]) if n < 128 else bytes([n & 127 | 128]) + varint(n >> 7)

    def field(number: int, value: bytes | str | int) -> bytes:
        if isinstance(value, int):
            return varint(number << 3) + varint(value)
        data = value.encode() if isinstance(value, str) else value
        return varint(number << 3 | 2) + varint(len(data)) + data

    return b"".join(field(*f) for f in fields)


def entry(key: str, value: bytes | str) -> bytes:
    return message((1, key), (2, value))


def create(collection: str, kind: str, raw: bytes) -> Request:
    return Request("POST", collection, b"k8s\0" + message((1, entry("v1", kind)), (2, raw)), PROTOBUF)


def accept(path: str) -> str:
    return "Accept: application/" + (PROTOBUF if path.startswith((PODS, SECRETS)) else "json")


def struct(**properties: object) -> dict[str, object]:
    return {"type": "object", "properties": properties}


def keyed_list(key: str, item: dict[str, object]) -> dict[str, object]:
    return {"type": "array", "maxItems": 100, "items": item | {"required": [key]},
            "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": [key]}


def definition() -> Request:
    text, number = {"type": "string"}, {"type": "integer"}
    part = struct(name=text | {"pattern": "^[a-z][a-z0-9-]*$", "maxLength": 63}, value=text,
                  weight=number | {"default": 1})
    rule = {"x-kubernetes-validations": [{"rule": "self.parts.all(p, p.weight <= self.size)"}]}
    schema = struct(spec=struct(size=number, parts=keyed_list("name", part)) | rule,
                    status=struct(phase=text, observedGeneration=number))
    version = {"name": "v1", "served": True, "storage": True, "subresources": {"status": {}},
               "schema": {"openAPIV3Schema": schema}}
    return Request("POST", DEFINITIONS, {
        "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": "widgets.bench.example.com"},
        "spec": {"group": "bench.example.com", "scope": "Namespaced", "versions": [version],
                 "names": {"plural": "widgets", "kind": "Widget"}}})


def apply_widget(i: int, size: int) -> Request:
    parts = [{"name": f"part-{k}", "value": f"value {k} of widget {i}"} for k in range(20)]
    return Request("PATCH", f"{WIDGETS}/w-{i}?fieldManager=operator&force=true", {
        "apiVersion": "bench.example.com/v1", "kind": "Widget",
        "metadata": {"labels": {"app": "bench"}, "name": f"w-{i}"},
        "spec": {"parts": parts, "size": size}}, "apply-patch+yaml")


def patch_status(i: int) -> Request:
    status = {"status": {"observedGeneration": 2, "phase": "Ready"}}
    return Request("PATCH", f"{WIDGETS}/w-{i}/status", status, "merge-patch+json")


def create_pod(i: int) -> Request:
    requests = message((2, entry("cpu", message((1, "100m")))), (2, entry("memory", message((1, "64Mi")))))
    container = message((1, "web"), (2, "nginx:1"), (6, message((3, 80))), (7, entry("MODE", "bench")), (8, requests))
    metadata = message((1, f"p-{i}"), (11, entry("app", "bench")))
    return create(PODS, "Pod", message((1, metadata), (2, message((2, container)))))


def patch_image(i: int) -> Request:
    patch = {"spec": {"containers": [{"name": "web", "image": "nginx:2"}]}}
    return Request("PATCH", f"{PODS}/p-{i}", patch, "strategic-merge-patch+json")


def patch_label(i: int) -> Request:
    return Request("PATCH", f"{PODS}/p-{i}", {"metadata": {"labels": {"step": "2"}}}, "merge-patch+json")


def create_secret(i: int) -> Request:
    data = entry("release", random.Random(i).randbytes(200_000))
    return create(SECRETS, "Secret", message((1, message((1, f"s-{i}"))), (2, data)))


@dataclass
class Row:
    collection: str
    request: Callable[[int], Request] | None  # None: one list of the collection
    after: str = ""  # the row that makes its objects
    clients: int = 16
    share: int = 1  # it changes one of so many objects


ROWS = {
    "apply_create": Row(WIDGETS, lambda i: apply_widget(i, 3)),
    "apply_change": Row(WIDGETS, lambda i: apply_widget(i, 4), "apply_create"),
    "status_patch": Row(WIDGETS, patch_status, "apply_create"),
    "pod_create": Row(PODS, create_pod),
    "pod_patch": Row(PODS, patch_image, "pod_create"),
    "merge_patch": Row(PODS, patch_label, "pod_create", clients=1, share=5),
    "first_list": Row(PODS, None, "pod_create"),
    "secret_create": Row(SECRETS, create_secret, clients=4),
    "secret_list": Row(SECRETS, None, "secret_create"),
}


# ---- the client ----------------------------------------------------------------------------------
def wait_until(what: str, holds: Callable[[], bool]) -> None:
    deadline = time.monotonic() + PATIENCE_S
    while not holds():
        if time.monotonic() > deadline:
            sys.exit(f"no result in time: {what}")
        time.sleep(0.005)


class Watcher(threading.Thread):
    """Counts the events of a watch."""

    def __init__(self, command: list[str], is_json: bool) -> None:
        super().__init__(daemon=True)
        self.is_json = is_json
        self.curl = subprocess.Popen(command, stdout=subprocess.PIPE)
        self.events = 0
        self.start()

    def run(self) -> None:
        assert self.curl.stdout
        while self.is_json and (data := os.read(self.curl.stdout.fileno(), 1 << 20)):
            self.events += data.count(b"\n")
        while length := self.curl.stdout.read(4):  # a frame of protobuf
            self.curl.stdout.read(int.from_bytes(length, "big"))
            self.events += 1


@dataclass
class Server:
    url: str
    token: str
    folder: Path
    pids: list[int]

    def curl(self, path: str) -> list[str]:
        return ["curl", "-sfkN", "-H", f"Authorization: Bearer {self.token}", self.url + path]

    def prepare(self, requests: list[Request]) -> None:
        blocks = []
        for i, r in enumerate(requests):
            lines = [f'url = "{self.url}{r.path}"', f"request = {r.method}", "insecure", "output = /dev/null",
                     f'header = "Authorization: Bearer {self.token}"', 'header = "Accept-Encoding: gzip"',
                     f'header = "{accept(r.path)}"',
                     r'write-out = "%{http_code}\n"']
            if r.body:
                body = self.folder / f"body-{i}"
                body.write_bytes(r.body if isinstance(r.body, bytes) else json.dumps(r.body, separators=(",", ":")).encode())
                lines += [f'header = "Content-Type: application/{r.media}"', f'data-binary = "@{body}"']
            blocks.append("\n".join(lines))
        (self.folder / "requests").write_text("\nnext\n".join(blocks))

    def send_prepared(self, clients: int = 1) -> None:
        command = ["curl", "--no-progress-meter", "-Z", "--parallel-max", str(clients), "-K", f"{self.folder}/requests"]
        codes = set(subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.split())
        if not codes or codes - {"200", "201"}:
            sys.exit(f"the server answered with {sorted(codes)}")

    def revision(self, collection: str) -> str:
        """Returns "" while the collection is not served."""
        answer = subprocess.run(self.curl(collection + "?limit=1"), check=False, stdout=subprocess.PIPE).stdout
        return str(json.loads(answer)["metadata"]["resourceVersion"]) if answer else ""

    def instructions(self, pid: int) -> int:
        status = subprocess.run(["vgdb", f"--pid={pid}", "status", "internal"], check=True, capture_output=True, text=True)
        return sum(int(count) for count in re.findall(r"^events-\d+: (\d+)", status.stdout, re.M))

    def cpu_s(self) -> float:
        if os.environ.get("COUNTER") == "callgrind":
            return sum(self.instructions(pid) for pid in self.pids) / 1e9
        return sum(time.clock_gettime(~pid << 3 | 2) for pid in self.pids)  # as clock_getcpuclockid(3)

    def serial_s(self) -> dict[str, float]:
        """Returns the CPU time of Troupe's dispatchers without the loops of their pools."""
        if int(os.environ.get("THREADS", "0")) < 2:
            return {}
        metrics = subprocess.run(self.curl("/metrics"), check=True, stdout=subprocess.PIPE, text=True).stdout
        seconds = {}
        for task in (task for pid in self.pids for task in Path(f"/proc/{pid}/task").iterdir()):
            if (name := (task / "comm").read_text().strip()) in DISPATCHERS:
                in_loops = re.search(rf"^{DISPATCHERS[name]}_parallel_microseconds_total\S* (\d+)", metrics, re.M)
                on_cpu_ns = int((task / "schedstat").read_text().split()[0])
                seconds[name] = on_cpu_ns / 1e9 - (int(in_loops[1]) / 1e6 if in_loops else 0)
        return seconds

    @contextmanager
    def watched(self, collection: str, count: int) -> Iterator[list[Watcher]]:
        path = f"{collection}?watch=true&resourceVersion={self.revision(collection)}"
        watchers = [Watcher([*self.curl(path), "-H", accept(path)], collection == WIDGETS) for _ in range(count)]
        try:
            yield watchers
        finally:
            for watcher in watchers:
                watcher.curl.terminate()
                watcher.curl.wait()

    @contextmanager
    def profiled(self, name: str) -> Iterator[None]:
        if not os.environ.get("PROFILE"):
            yield
            return
        command = ["perf", "record", "-q", "-o", f"{os.environ['PROFILE']}/{name}", "-p", ",".join(map(str, self.pids)),
                   "-D", "-1", "--control", "fd:0,1", *os.environ.get("PERF_OPTIONS", "").split()]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as perf:
            assert perf.stdin and perf.stdout
            try:
                perf.stdin.write(b"enable\n")
                perf.stdout.readline()  # it records from here on
                yield
            finally:
                perf.send_signal(signal.SIGINT)
                perf.wait()


def measure(server: Server, name: str) -> str:
    row = ROWS[name]
    count = COUNTS[row.collection] // row.share if row.request else 1
    server.prepare([row.request(i) if row.request else Request("GET", row.collection) for i in range(count)])
    with server.watched(row.collection, WATCHERS if row.request else 0) as watchers, server.profiled(name):
        serial_before = server.serial_s()
        began, cpu_before = time.monotonic(), server.cpu_s()
        server.send_prepared(row.clients)
        wait_until(f"the events of {name}", lambda: all(w.events >= count for w in watchers))
        seconds, cpu = time.monotonic() - began, server.cpu_s() - cpu_before
        serial = [after - serial_before[thread] for thread, after in server.serial_s().items()]
    lines = [f"{name} {count / seconds}", f"cpu_{name} {cpu * 1e6 / count}"]
    return "\n".join(lines + ([f"serial_{name} {100 * max(serial) / cpu}"] if serial else []))


def main() -> None:
    url, token, folder, pids, *wanted = sys.argv[1:]
    wanted = wanted or list(ROWS)
    if set(wanted) - set(ROWS):
        sys.exit(f"the rows are: {' '.join(ROWS)}")
    server = Server(url, token, Path(folder), [int(pid) for pid in pids.split()])
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"}}
    server.prepare([definition(), Request("POST", "/api/v1/namespaces/default/serviceaccounts", account)])
    server.send_prepared()
    wait_until("widgets are served", lambda: server.revision(WIDGETS) != "")
    for name in ROWS:
        if name in wanted:
            print(measure(server, name))
        elif any(ROWS[other].after == name for other in wanted):
            measure(server, name)


if __name__ == "__main__":
    main()
