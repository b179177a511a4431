"""webhooks - compares the reviews that a mutating and a validating webhook get for every write."""
import base64
import json
import ssl
import subprocess
import tempfile
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from answers import Answer
from cluster import NS, Resource
from rights import requests_on
from servers import MERGE, Pair, Request, Server

CONFIGURATIONS = "/apis/admissionregistration.k8s.io/v1/{}webhookconfigurations"
SORTS = ("mutating", "validating")
REVIEWS: dict[str, list[Any]] = {}  # by the path of the webhook

NAMESPACE_PATCH = base64.b64encode(b'[{"op": "add", "path": "/metadata/namespace", "value": "other"}]').decode()
RESPONSES: dict[str, dict[str, Any]] = {  # by the name of the object
    "denied": {"allowed": False, "status": {"code": 422, "reason": "Invalid", "message": "no", "details": {
        "name": "denied", "kind": "ConfigMap", "causes": [{"reason": "FieldValueInvalid", "field": "data", "message": "no"}]}}},
    "moved": {"patchType": "JSONPatch", "patch": NAMESPACE_PATCH}}
WITH_OPTIONS = (Request("POST", NS + "/configmaps?dryRun=All&fieldManager=m&fieldValidation=Warn", {"metadata": {"name": "new"}}),
                Request("PATCH", NS + "/configmaps/x?dryRun=All&fieldManager=m&fieldValidation=Ignore", {}, content_type=MERGE),
                Request("DELETE", NS + "/configmaps/x", {"dryRun": ["All"], "orphanDependents": True}),
                Request("GET", NS + "/pods/absent/exec?command=x&stdout=true"),
                Request("GET", NS + "/pods/absent/attach?stderr=true&stdout=false&tty=true"))


class Webhook(BaseHTTPRequestHandler):
    """Allows each request, and keeps its review."""
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_POST(self) -> None:
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        REVIEWS.setdefault(self.path.split("?")[0], []).append(review)
        name = review["request"].get("name")
        body = json.dumps({"apiVersion": review["apiVersion"], "kind": "" if name == "no-kind" else review["kind"],
                           "response": {"uid": review["request"]["uid"], "allowed": True} | RESPONSES.get(name, {})}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *args: Any) -> None:
        pass


def serve() -> tuple[ThreadingHTTPServer, str]:
    """Returns the server and its certificate in base64."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    with tempfile.TemporaryDirectory() as folder:
        key, certificate = Path(folder, "key"), Path(folder, "certificate")
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=webhook",
                        "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate], check=True, capture_output=True)
        context.load_cert_chain(certificate, key)
        bundle = base64.b64encode(certificate.read_bytes()).decode()
    server = ThreadingHTTPServer(("127.0.0.1", 0), Webhook)
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server, bundle


def configuration(url: str, bundle: str) -> dict[str, Any]:
    return {"metadata": {"name": "all"}, "webhooks": [{
        "name": "all.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"], "timeoutSeconds": 30,
        "clientConfig": {"url": url, "caBundle": bundle},
        "matchConditions": [{"name": "user", "expression": "request.userInfo.username == 'root'"}],
        "rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": ["*/*"]}]}]}


def take(server: Server, sort: str) -> list[Any]:
    return REVIEWS.pop(f"/{server.name}/{sort}", [])


def wait_for_calls(server: Server, count: int) -> None:
    probe = Request("POST", NS + "/configmaps?dryRun=All", {"metadata": {"name": "new"}})
    server.wait(probe, lambda _: sum(bool(take(server, sort)) for sort in SORTS) == count)


def compare_webhooks(pair: Pair, resources: list[Resource], seed: int) -> None:
    webhook, bundle = serve()
    for server in pair.both:
        for sort in SORTS:
            server.must(Request("POST", CONFIGURATIONS.format(sort), configuration(f"https://127.0.0.1:{webhook.server_port}/{server.name}/{sort}", bundle)))
        wait_for_calls(server, len(SORTS))
    cases = [(f"{verb} {r}", request) for r in resources for verb, request in requests_on(r, "root")
             if request.method != "GET" or r.sub in ("attach", "exec", "portforward", "proxy")]
    for case, request in cases + [("with options", request) for request in WITH_OPTIONS]:
        pair.send(request)
        for sort in SORTS:
            real, troupe = (take(server, sort) for server in pair.both)
            # A server may call a webhook again when it retries a write.
            pair.record(f"{sort} webhook {case}", Answer(0, real[-1:], []), Answer(0, troupe[-1:], []), request.path)
    for name in (*RESPONSES, "no-kind"):
        pair.compare(f"webhook answers {name}", Request("POST", NS + "/configmaps?dryRun=All", {"metadata": {"name": name}}))
    for server in pair.both:
        for sort in SORTS:
            server.must(Request("DELETE", CONFIGURATIONS.format(sort) + "/all"))
        wait_for_calls(server, 0)
    webhook.shutdown()
