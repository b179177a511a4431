"""A small API server behind an APIService: api_server.py PORT CERTIFICATE KEY CLIENT-CA [modern]

Its group has the kind Guest. There is one object of it: the client, as the gateway names it.
Its kind Coat has namespaces. The namespace "cloakroom" has one coat, until that is deleted.
It also serves one external metric for autoscalers, and prints the user that reads it.
The metric "held" has the same value, and is answered only after a request for /release.
A modern server has aggregated discovery and OpenAPI documents, too.
/page is an HTML page; /moved leads there and names the path at which the proxy was asked; /cut is a
page that breaks off; /echo changes to a protocol that sends back each line.
"""

import http.server
import json
import socketserver
import ssl
import sys
import threading
from typing import Any

GROUP = "guests.example.com"
GROUP_VERSION = f"{GROUP}/v1"
ROOT = f"/apis/{GROUP_VERSION}"
DISCOVERY = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
KIND = {"group": GROUP, "version": "v1", "kind": "Guest"}

QUEUE = "/apis/external.metrics.k8s.io/v1beta1/namespaces/default/queue"
HELD = QUEUE.replace("queue", "held")
RELEASED = threading.Event()
COATS = f"{ROOT}/namespaces/cloakroom/coats"
HUNG = {"red"}
PAGE = b'<a href="/rewriteme">test</a>'
RESOURCES = {
    "kind": "APIResourceList",
    "apiVersion": "v1",
    "groupVersion": GROUP_VERSION,
    "resources": [
        {
            "name": "guests",
            "singularName": "guest",
            "namespaced": False,
            "kind": "Guest",
            "verbs": ["get", "list"],
        },
        {"name": "coats", "namespaced": True, "kind": "Coat", "verbs": ["list", "delete"]},
    ],
}


def modern_document(path: str, accept: str) -> dict[str, Any] | None:
    """Aggregated discovery, and the description of the kind's fields."""
    resource = {
        "resource": "guests",
        "responseKind": KIND,
        "scope": "Cluster",
        "singularResource": "guest",
        "verbs": ["get", "list"],
        "shortNames": ["gst"],
    }
    operation = {
        "x-kubernetes-action": "list",
        "x-kubernetes-group-version-kind": KIND,
        "responses": {"200": {"description": "OK"}},
    }
    schema = {
        "description": "A client that has asked.",
        "type": "object",
        "properties": {"proxy": {"description": "Name of the gateway.", "type": "string"}},
        "x-kubernetes-group-version-kind": [KIND],
    }
    documents: dict[str, dict[str, Any]] = {
        "/openapi/v3": {
            "paths": {ROOT[1:]: {"serverRelativeURL": f"/openapi/v3{ROOT}?hash=1"}},
        },
        f"/openapi/v3{ROOT}": {
            "openapi": "3.0.0",
            "info": {"title": "guests", "version": "v1"},
            "paths": {f"{ROOT}/guests": {"get": operation}},
            "components": {"schemas": {"com.example.Guest": schema}},
        },
        "/openapi/v2": {
            "swagger": "2.0",
            "info": {"title": "guests", "version": "v1"},
            "paths": {f"{ROOT}/guests": {"get": operation}},
            "definitions": {"com.example.Guest": schema},
        },
    }
    if DISCOVERY in accept:
        version = {"version": "v1", "freshness": "Current", "resources": [resource]}
        documents["/apis"] = {
            "kind": "APIGroupDiscoveryList",
            "apiVersion": "apidiscovery.k8s.io/v2",
            "metadata": {},
            "items": [{"metadata": {"name": GROUP}, "versions": [version]}],
        }
    return documents.get(path)


def document(path: str, user: str, groups: list[str], proxy: str) -> dict[str, Any] | None:
    guest = {
        "kind": "Guest",
        "apiVersion": GROUP_VERSION,
        "metadata": {"name": user},
        "groups": groups,
        "proxy": proxy,
    }
    documents: dict[str, dict[str, Any]] = {
        ROOT: RESOURCES,
        f"{ROOT}/guests": {
            "kind": "GuestList",
            "apiVersion": GROUP_VERSION,
            "metadata": {},
            "items": [guest],
        },
        COATS: {"items": [{"metadata": {"name": name}} for name in HUNG]},
        QUEUE: {"kind": "ExternalMetricValueList", "items": [{"metricName": "queue", "value": "30"}]},
    }
    return documents.get(path)


class Server(http.server.BaseHTTPRequestHandler):
    def do_DELETE(self) -> None:  # noqa: N802 (the name that http.server calls)
        HUNG.discard(self.path.removeprefix(f"{COATS}/"))
        print(self.path, "deleted by", self.headers.get("X-Remote-User"), flush=True)
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_GET(self) -> None:  # noqa: N802 (the name that http.server calls)
        certificate = self.connection.getpeercert()
        names = dict(part[0] for part in (certificate or {}).get("subject", ()))
        path = self.path.partition("?")[0]
        if path == "/release":
            RELEASED.set()
        if path == HELD:
            print("a metric is held", flush=True)
            RELEASED.wait(60)
            path = QUEUE
        found = document(
            path,
            self.headers.get("X-Remote-User", ""),
            self.headers.get_all("X-Remote-Group", []),
            names.get("commonName", "unknown"),
        )
        if found and "X-Remote-Uid" in self.headers:
            found = {**found, "uid": self.headers["X-Remote-Uid"]}
        if path == QUEUE:
            print("metric read by", self.headers.get("X-Remote-User"), flush=True)
        if not found and "modern" in sys.argv:
            found = modern_document(path, self.headers.get("Accept", ""))
        if path.endswith("/echo") and self.headers.get("Upgrade") == "echo":
            self.send_response(101)
            self.send_header("Connection", "Upgrade")
            self.send_header("Upgrade", "echo")
            self.end_headers()
            for line in self.rfile:
                self.wfile.write(line)
            return
        if path == "/moved":
            self.send_response(302)
            self.send_header("Location", f"/page?from={self.headers.get('X-Forwarded-Uri')}")
            self.send_header("Access-Control-Allow-Origin", "*")
            self.send_header("X-Protocols", self.headers.get("Sec-WebSocket-Protocol", "none"))
            self.end_headers()
            return
        is_page = path in ("/page", "/cut")
        body = PAGE if is_page else json.dumps(found or {}).encode()
        self.send_response(200 if found or is_page or path == "/" else 404)
        self.send_header("Content-Type", "text/html" if is_page else "application/json")
        self.send_header("Content-Length", str(len(body) + (path == "/cut")))
        self.end_headers()
        self.wfile.write(body)


def main() -> None:
    # Not http.server's own class, which asks the resolver for this host's name.
    server = socketserver.ThreadingTCPServer(("", int(sys.argv[1])), Server)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(sys.argv[2], sys.argv[3])
    context.load_verify_locations(sys.argv[4])
    context.verify_mode = ssl.CERT_OPTIONAL  # a probe has none
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()


main()
