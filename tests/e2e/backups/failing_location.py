#!/usr/bin/env python3
"""failing_location - stands before an S3 server, and lets one request of restic fail.

    failing_location.py serve ADDRESS PORT WORK [UPSTREAM]
    failing_location.py save|load UPSTREAM FOLDER      copies the bucket to a folder, or back

Without UPSTREAM it answers by itself, as a REST server of restic for the folder WORK/bucket.
The file WORK/fault has "NUMBER KIND". Writing it restarts the count in WORK/count, and that request fails.
WORK/failed then names it. While WORK/append-only exists, only locks can be deleted.
With WORK/server.crt and WORK/server.key it speaks HTTPS.
"""
import http.client
import json
import re
import ssl
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import urlsplit

BUCKET = "/backups"
HANG_S = 2
S3_CODES = {403: "AccessDenied", 404: "NoSuchKey", 503: "ServiceUnavailable"}
Answer = tuple[int, dict[str, str], bytes]


def ask(upstream: str, method: str, path: str, body: bytes = b"", headers: dict[str, str] | None = None) -> Answer:
    connection = http.client.HTTPConnection(upstream, timeout=60)
    connection.request(method, path, body, headers or {})
    answer = connection.getresponse()
    return answer.status, dict(answer.getheaders()), answer.read()


def answer_from_folder(root: Path, method: str, url: str, body: bytes, wanted: str) -> Answer:
    path = urlsplit(url).path
    file = root / re.sub(r"/data/(..)", r"/data/\1/\1", path.removeprefix(BUCKET)).lstrip("/")
    if path.endswith("/"):
        listed = [{"name": found.name, "size": found.stat().st_size} for found in file.rglob("*") if found.is_file()]
        return 200, {"Content-Type": "application/vnd.x.restic.rest.v2"}, json.dumps(listed).encode()
    if method == "POST":
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(body)
        return 200, {}, b""
    if not file.is_file():
        return 404, {}, b""
    content = file.read_bytes()
    if method == "DELETE":
        file.unlink()
        return 200, {}, b""
    first, _, last = wanted.removeprefix("bytes=").partition("-")
    return (206, {}, content[int(first):int(last) + 1 if last else None]) if wanted else (200, {}, content)


class Location(ThreadingHTTPServer):
    def __init__(self, address: str, port: int, work: Path, upstream: str) -> None:
        super().__init__((address, port), Handler)
        self.work, self.upstream, self.lock = work, upstream, threading.Lock()
        self.count, self.number, self.kind = 0, 0, ""
        if (work / "server.crt").exists():
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(work / "server.crt", work / "server.key")
            self.socket = context.wrap_socket(self.socket, server_side=True)

    def next_fault(self, request: str) -> str:
        with self.lock:
            order = self.work / "fault"
            if order.exists():
                number, self.kind = order.read_text(encoding="utf-8").split()
                self.count, self.number = 0, int(number)
                order.unlink()
            self.count += 1
            (self.work / "count").write_text(str(self.count), encoding="utf-8")
            if self.count != self.number:
                return ""
            (self.work / "failed").write_text(request, encoding="utf-8")
            return self.kind


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: Location

    def find_answer(self, fault: str, body: bytes) -> Answer:
        if fault.isdigit():
            return int(fault), {}, f"<Error><Code>{S3_CODES[int(fault)]}</Code></Error>".encode()
        if self.command == "DELETE" and "/locks/" not in self.path and (self.server.work / "append-only").exists():
            return 403, {}, b""
        if self.server.upstream:
            return ask(self.server.upstream, self.command, self.path, body, dict(self.headers.items()))
        return answer_from_folder(self.server.work / "bucket", self.command, self.path, body, self.headers.get("Range", ""))

    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        fault = self.server.next_fault(f"{self.command} {self.path[:110]}")
        self.close_connection = fault in ("hang", "cut")
        if fault == "hang":
            time.sleep(HANG_S)
            return
        status, headers, content = self.find_answer(fault, body)
        if fault == "cut" and (self.command == "HEAD" or not content):
            return
        self.send_response_only(status)
        for name, value in ({"Content-Length": str(len(content))} | headers).items():
            if name != "Transfer-Encoding":
                self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(content[:len(content) // 2] if fault == "cut" else content)

    do_HEAD = do_PUT = do_POST = do_DELETE = do_GET


def copy_bucket(verb: str, upstream: str, folder: Path) -> None:
    ask(upstream, "PUT", BUCKET)
    status, _, listing = ask(upstream, "GET", f"{BUCKET}?list-type=2")
    assert status == 200 and b"<IsTruncated>true" not in listing, listing
    for key in re.findall(r"<Key>([^<]*[^/<])</Key>", listing.decode()):
        if verb == "save":
            (folder / key).parent.mkdir(parents=True, exist_ok=True)
            (folder / key).write_bytes(ask(upstream, "GET", f"{BUCKET}/{key}")[2])
        else:
            assert ask(upstream, "DELETE", f"{BUCKET}/{key}")[0] == 204
    for file in folder.rglob("*") if verb == "load" else ():
        if file.is_file():
            assert ask(upstream, "PUT", f"{BUCKET}/{file.relative_to(folder)}", file.read_bytes())[0] == 200


if __name__ == "__main__":
    if sys.argv[1] == "serve":
        Location(sys.argv[2], int(sys.argv[3]), Path(sys.argv[4]), "".join(sys.argv[5:])).serve_forever()
    else:
        copy_bucket(sys.argv[1], sys.argv[2], Path(sys.argv[3]))
