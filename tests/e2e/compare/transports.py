"""transports - reads and watches objects in every media type, over HTTP/1.1, HTTP/2 and WebSocket."""
import base64
import gzip
import io
import itertools
import json
import subprocess
from typing import Any

from answers import Answer
from cluster import NS, Resource
from servers import PATIENCE_S, Pair, Request, Server

JSON, YAML, PROTOBUF = "application/json", "application/yaml", "application/vnd.kubernetes.protobuf"
SHAPES = ("", ";stream=watch", *(f";as={name};g=meta.k8s.io;v={version}" for version in ("v1", "v1beta1")
                                 for name in ("Table", "PartialObjectMetadata", "PartialObjectMetadataList")))
ACCEPTS = ("", "*/*", "application/*", "text/html", "application/cbor", "application/cbor-seq", f"text/html, {YAML};q=0.5, {JSON};q=0.4",
           *(media + shape for media in (JSON, YAML, PROTOBUF) for shape in SHAPES))
COLLECTIONS = (NS + "/configmaps", "/apis/example.com/v1/namespaces/team/widgets")
BY_NAME = "fieldSelector=metadata.name=x"
UPGRADE = {"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13",
           "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ==", "Origin": "https://127.0.0.1"}
BEARER = "base64url.bearer.authorization.k8s.io."
SUBPROTOCOLS = ("", "binary.k8s.io", "base64.binary.k8s.io", "other", "base64.binary.k8s.io, binary.k8s.io",
                BEARER + "c2VjcmV0", f"{BEARER}c2VjcmV0, base64.binary.k8s.io", f"{BEARER}b3RoZXI, binary.k8s.io", f"{BEARER}!, binary.k8s.io")
HEADERS = ("Content-Type", "Content-Encoding", "Upgrade", "Sec-WebSocket-Accept", "Sec-WebSocket-Protocol")


def protobuf_fields(data: bytes) -> dict[int, bytes]:
    """Reads a message whose fields all have a length."""
    stream, fields = io.BytesIO(data), {}
    while tag := stream.read(1):
        size = 0
        for shift in itertools.count(0, 7):
            byte = stream.read(1)[0]
            size |= (byte & 127) << shift
            if byte < 128:
                break
        fields[tag[0] >> 3] = stream.read(size)
    return fields


def outline(data: bytes) -> Any:
    """Returns the encoding, the type of an event, and the kind. Other parts compare the content."""
    if data.startswith(b"k8s\0"):
        return ["protobuf", *(text.decode() for text in protobuf_fields(protobuf_fields(data[4:])[1]).values())]
    if data.startswith(b"\x0a\x05ADDED"):
        return ["ADDED", outline(protobuf_fields(protobuf_fields(data)[2])[1])]
    if not data.startswith(b"{"):
        return ["text", *(line for line in data.decode(errors="replace").splitlines() if line.startswith(("kind:", "apiVersion:")))]
    value = json.loads(data)
    obj = value.get("object", value)
    return ["json", value.get("type"), obj.get("apiVersion"), obj.get("kind"), obj.get("message"), data.endswith(b"\n")]


def read_frame(stream: Any) -> Any:
    head = stream.read(2)
    if not head:
        return "closed"
    size = head[1] if head[1] < 126 else int.from_bytes(stream.read(2 if head[1] == 126 else 8), "big")
    return {"first byte": head[0], "payload": outline(stream.read(size))}


def read(server: Server, request: Request) -> Answer:
    """Returns the headers, and the outline of the body or of the first watch event."""
    with server.open(request) as response:
        found: dict[str, Any] = {name: response.headers.get(name) for name in HEADERS}
        if response.status == 101:
            found["frame"] = read_frame(response.fp)
        elif response.status != 200 or "watch" not in request.path:
            found["body"] = outline(gzip.decompress(response.read()) if found["Content-Encoding"] else response.read())
        elif found["Content-Type"].startswith(PROTOBUF):
            found["event"] = outline(response.read(int.from_bytes(response.read(4), "big")))
        else:
            found["event"] = outline(response.readline())
        return Answer(response.status, found, response.headers.get_all("Warning", []))


def curl(server: Server, version: str, path: str) -> Answer:
    output = subprocess.run(["curl", "--silent", "--insecure", "--user-agent", "compare", "--noproxy", "*", "--max-time", str(PATIENCE_S), version, "--header", "Authorization: Bearer secret",
                             "--write-out", "%{http_code} %{http_version} %{content_type}", f"https://127.0.0.1:{server.port}{path}"],
                            check=False, capture_output=True).stdout
    body, _, summary = output.rpartition(b"\n")
    return Answer(0, [summary.decode(), outline(body.split(b"\n")[0])], [])


def compare_transports(pair: Pair, resources: list[Resource], seed: int) -> None:
    def compare(case: str, request: Request) -> None:
        pair.record("transport " + case, read(pair.real, request), read(pair.troupe, request), request.path)

    for collection in COLLECTIONS:
        plural, watch = collection.split("/")[-1], f"{collection}?{BY_NAME}&watch=true"
        old_watch = collection.replace("/namespaces/", "/watch/namespaces/")
        paths = {"get": collection + "/x", "get absent": collection + "/absent", "list": f"{collection}?{BY_NAME}", "watch": watch,
                 "watch by path": f"{old_watch}?{BY_NAME}", "watch one by path": old_watch + "/x"}
        for accept in ACCEPTS:
            for verb, path in paths.items():
                compare(f"{verb} {plural} as {accept!r}", Request("GET", path, headers={"Accept": accept}))
            compare(f"WebSocket watch {plural} as {accept!r}", Request("GET", watch, headers=UPGRADE | {"Accept": accept}))
        for verb, path in paths.items():
            compare(f"WebSocket {verb} {plural}", Request("GET", path, headers=UPGRADE))
            compare(f"SPDY {verb} {plural}", Request("GET", path, headers={"Connection": "Upgrade", "Upgrade": "SPDY/3.1"}))
        for protocols in SUBPROTOCOLS:
            headers = UPGRADE | ({"Sec-WebSocket-Protocol": protocols} if protocols else {})
            compare(f"WebSocket watch {plural} with {protocols!r}", Request("GET", watch, user="anonymous" if BEARER in protocols else "root", headers=headers))
        for version, path in itertools.product(("--http1.1", "--http2"), (paths["get"], watch + "&timeoutSeconds=1")):
            pair.record(f"transport {version} {path}", curl(pair.real, version, path), curl(pair.troupe, version, path), path)
    large = {"metadata": {"name": "large"}, "binaryData": {"a": base64.b64encode(bytes(200_000)).decode()}}
    pair.must(Request("POST", COLLECTIONS[0], large))
    for name, encoding, accept in itertools.product(("x", "large"), ("gzip", "br, gzip", "br"), (JSON, PROTOBUF)):
        compare(f"get {name} as {accept} in {encoding}", Request("GET", f"{COLLECTIONS[0]}/{name}", headers={"Accept": accept, "Accept-Encoding": encoding}))
    pair.must(Request("DELETE", COLLECTIONS[0] + "/large"))
