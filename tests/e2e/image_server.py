#!/usr/bin/env python3
"""A registry for tests, with plain HTTP. It has every name and tag, and each is another image.

    image_server.py ADDRESS PORT BASE-ARCHIVE KIB [GATE-FOLDER]

An image has the layers of BASE-ARCHIVE (an OCI layout) and one of its own: /version holds the tag, and /data
has KIB KiB. While GATE-FOLDER/closed exists, a download of that layer stops halfway and creates GATE-FOLDER/pull.
A name with the word "limited" is found by HEAD, and each of its downloads gets 429.
"""
import hashlib
import http.server
import io
import json
import pathlib
import re
import sys
import tarfile
import time
from typing import Any

MANIFEST = "application/vnd.oci.image.manifest.v1+json"
LAYER = "application/vnd.oci.image.layer.v1.tar"


def digest_of(data: bytes) -> str:
    return "sha256:" + hashlib.sha256(data).hexdigest()


def make_layer(tag: str, kib: int) -> bytes:
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w") as archive:
        for name, data in ("version", tag.encode()), ("data", hashlib.shake_128(tag.encode()).digest(kib << 10)):
            entry = tarfile.TarInfo(name)
            entry.size = len(data)
            archive.addfile(entry, io.BytesIO(data))
    return out.getvalue()


class Images:
    def __init__(self, base: str, kib: int) -> None:
        with tarfile.open(base) as archive:
            files = {entry.name: file.read() for entry in archive if (file := archive.extractfile(entry))}
        self.blobs = {digest_of(data): data for data in files.values()}
        self.base = json.loads(self.blobs[json.loads(files["index.json"])["manifests"][0]["digest"]])
        self.kib = kib
        self.layer_tags: dict[str, str] = {}  # by digest; these layers are made again for each request

    def add(self, content: Any) -> dict[str, Any]:
        data = json.dumps(content).encode()
        self.blobs[digest_of(data)] = data
        return {"digest": digest_of(data), "size": len(data)}

    def manifest(self, tag: str) -> bytes:
        data = make_layer(tag, self.kib)
        layer = {"mediaType": LAYER, "digest": digest_of(data), "size": len(data)}
        self.layer_tags[digest_of(data)] = tag
        config = json.loads(self.blobs[self.base["config"]["digest"]])
        config["rootfs"]["diff_ids"].append(layer["digest"])
        config.pop("history", None)
        manifest = self.base | {"config": self.base["config"] | self.add(config),
                                "layers": [*self.base["layers"], layer]}
        return self.blobs[self.add(manifest)["digest"]]

    def find(self, reference: str) -> bytes | None:
        if reference in self.layer_tags:
            return make_layer(self.layer_tags[reference], self.kib)
        return self.blobs.get(reference) if ":" in reference else self.manifest(reference)


def wait_at(gate: pathlib.Path) -> None:
    if (gate / "closed").exists():
        (gate / "pull").touch()
    while (gate / "closed").exists():
        time.sleep(0.1)


def serve(address: tuple[str, int], images: Images, gate: pathlib.Path | None) -> None:
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            match = re.match(r"/v2/.+/(manifests|blobs)/([\w.:-]+)", self.path)
            data = images.find(match[2]) if match else None
            if not match or data is None:
                self.send_error(404)
                return
            if self.command == "GET" and "limited" in self.path:
                self.send_error(429)
                return
            self.send_response(200)
            self.send_header("Content-Type", MANIFEST if match[1] == "manifests" else "application/octet-stream")
            self.send_header("Content-Length", str(len(data)))
            self.send_header("Docker-Content-Digest", digest_of(data))
            self.end_headers()
            if self.command == "HEAD":
                return
            self.wfile.write(data[:len(data) // 2])
            if gate and match[2] in images.layer_tags:
                wait_at(gate)
            self.wfile.write(data[len(data) // 2:])

        do_HEAD = do_GET

    http.server.ThreadingHTTPServer(address, Handler).serve_forever()


if __name__ == "__main__":
    serve((sys.argv[1], int(sys.argv[2])), Images(sys.argv[3], int(sys.argv[4])),
          pathlib.Path(sys.argv[5]) if len(sys.argv) > 5 else None)
