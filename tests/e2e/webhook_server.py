"""Webhooks: webhook_server.py PORT CERTIFICATE KEY

They label what may have labels (/label), refuse objects that are labelled "forbidden" (/check) and
all connections (/connect), send a warning (/warn), and convert objects: what v1 calls `size` is
`width` in v2 (/convert). With /beta behind the path, they speak only v1beta1.
"""

import base64
import http.server
import json
import socketserver
import ssl
import sys
from typing import Any


def convert(request: dict[str, Any]) -> dict[str, Any]:
    wanted = request["desiredAPIVersion"]
    old, new = ("size", "width") if wanted.endswith("/v2") else ("width", "size")
    for one in request["objects"]:
        one["apiVersion"] = wanted
        if old in one.get("spec", {}):
            one["spec"][new] = one["spec"].pop(old)
    result = {"status": "Success"}
    return {"uid": request["uid"], "convertedObjects": request["objects"], "result": result}


def answer(path: str, request: dict[str, Any]) -> dict[str, Any]:
    if path.startswith("/convert"):
        return convert(request)
    response: dict[str, Any] = {"uid": request["uid"], "allowed": True}
    if path.startswith("/warn"):
        return {**response, "warnings": ["advice of a webhook"]}
    if path.startswith("/connect"):
        text = f"no {request['subResource']} in {request['name']}"
        return {**response, "allowed": False, "status": {"code": 403, "message": text}}
    labels = ((request["object"] or {})["metadata"]).get("labels") or {}
    if path.startswith("/label"):
        patch = [{"op": "add", "path": "/metadata/labels", "value": {**labels, "seen": "yes"}}]
        response["patchType"] = "JSONPatch"
        response["patch"] = base64.b64encode(json.dumps(patch).encode()).decode()
    elif "forbidden" in labels:
        response["allowed"] = False
        response["status"] = {"code": 403, "message": "forbidden by its label"}
    return response


class Webhook(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:  # noqa: N802 (the name that http.server calls)
        self.send_response(200)  # to a probe
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_POST(self) -> None:  # noqa: N802 (the name that http.server calls)
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        response = answer(self.path, review["request"])
        if "/beta" in self.path:
            assert review["apiVersion"].endswith("/v1beta1")
            response = {key: response[key] for key in response.keys() - {"uid", "patchType"}}
        body = json.dumps(
            {"apiVersion": review["apiVersion"], "kind": review["kind"], "response": response}
        ).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def main() -> None:
    # Not http.server's own class, which asks the resolver for this host's name.
    server = socketserver.ThreadingTCPServer(("", int(sys.argv[1])), Webhook)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(sys.argv[2], sys.argv[3])
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    print("listening", flush=True)
    server.serve_forever()


main()
