"""A small operator's library, for the tests of `troupe dev explore`. It lists and watches as client-go does."""
import base64
import http.client
import json
import os
import queue
import re
import ssl
import tempfile
import threading
import time
from typing import Any, Callable, Optional

Object = dict[str, Any]
WIDGETS = "/apis/example.com/v1/namespaces/default/widgets"
MAPS = "/api/v1/namespaces/default/configmaps"
CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims"


class ApiError(Exception):
    def __init__(self, code: int) -> None:
        super().__init__(code)
        self.code = code


def read_kubeconfig() -> tuple[int, ssl.SSLContext]:
    with open(os.environ["KUBECONFIG"], encoding="utf-8") as file:
        values = dict(re.findall(r"([\w-]+): (\S+)", file.read()))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=base64.b64decode(values["certificate-authority-data"]).decode())
    with tempfile.NamedTemporaryFile() as pair:
        pair.write(base64.b64decode(values["client-certificate-data"]) + base64.b64decode(values["client-key-data"]))
        pair.flush()
        context.load_cert_chain(pair.name)
    return int(values["server"].rsplit(":", 1)[1]), context


PORT, TLS = read_kubeconfig()


def send(method: str, path: str, body: Optional[Object] = None) -> http.client.HTTPResponse:
    connection = http.client.HTTPSConnection("127.0.0.1", PORT, context=TLS)
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    connection.request(method, path, json.dumps(body) if body else None, {"Content-Type": kind})
    return connection.getresponse()


def call(method: str, path: str, body: Optional[Object] = None, accept: int = 0) -> Object:
    """Returns {} for the code `accept`."""
    answer = send(method, path, body)
    if answer.status == accept:
        return {}
    if answer.status >= 300:
        raise ApiError(answer.status)
    result: Object = json.load(answer)
    return result


def owned_by(widget: Object) -> list[Object]:
    return [{"apiVersion": "example.com/v1", "kind": "Widget", "name": widget["metadata"]["name"], "uid": widget["metadata"]["uid"]}]


class Operator:
    """Keeps a cache of each path. One thread calls `reconcile` after each change, and again after an error."""

    def __init__(self, *paths: str) -> None:
        self.cache: dict[str, dict[str, Object]] = {path: {} for path in paths}
        self.events: queue.Queue[tuple[str, str, Any]] = queue.Queue()
        self.lists_again = True  # after the end of a watch

    def follow(self, path: str) -> None:
        version = "0"
        while True:
            if version == "0" or self.lists_again:
                listed = call("GET", f"{path}?resourceVersion={version}")
                version = listed["metadata"]["resourceVersion"]
                self.events.put((path, "LIST", listed["items"]))
            else:
                time.sleep(0.2)
            for line in send("GET", f"{path}?watch=true&resourceVersion={version}"):
                event = json.loads(line)
                if event["type"] != "ERROR":
                    self.events.put((path, event["type"], event["object"]))

    def store(self, path: str, kind: str, content: Any) -> None:
        if kind == "LIST":
            self.cache[path] = {item["metadata"]["name"]: item for item in content}
        elif kind == "DELETED":
            self.cache[path].pop(content["metadata"]["name"], None)
        else:
            self.cache[path][content["metadata"]["name"]] = content

    def run(self, reconcile: Callable[[], None]) -> None:
        for path in self.cache:
            threading.Thread(target=self.follow, args=(path,), daemon=True).start()
        unlisted, delay = set(self.cache), 0.005
        while True:
            path, kind, content = self.events.get()
            if path:
                self.store(path, kind, content)
            unlisted.discard(path)
            try:
                if not unlisted:
                    reconcile()
                delay = 0.005
            except ApiError:
                time.sleep(delay)
                delay = min(2 * delay, 0.1)
                self.events.put(("", "", None))
