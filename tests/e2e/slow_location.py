#!/usr/bin/env python3
"""A REST server for restic that keeps its files in memory, and answers late for the repositories of volumes.

    slow_location.py ADDRESS PORT SECONDS
"""
import json
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

FILES: dict[str, bytes] = {}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def answer(self, code: int, body: bytes = b"") -> None:
        if "/volumes/" in self.path:
            time.sleep(float(sys.argv[3]))
        self.send_response(code)
        self.send_header("Content-Type", "application/vnd.x.restic.rest.v2")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def do_GET(self) -> None:
        if self.path.endswith("/"):
            found = [{"name": path[len(self.path):], "size": len(data)}
                     for path, data in list(FILES.items()) if path.startswith(self.path)]
            self.answer(200, json.dumps(found).encode())
        elif self.path not in FILES:
            self.answer(404)
        elif "Range" in self.headers:
            first, last = self.headers["Range"].removeprefix("bytes=").split("-")
            self.answer(206, FILES[self.path][int(first):int(last) + 1 if last else None])
        else:
            self.answer(200, FILES[self.path])

    do_HEAD = do_GET

    def do_POST(self) -> None:
        data = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if "?" not in self.path:
            FILES[self.path] = data
        self.answer(200)

    def do_DELETE(self) -> None:
        self.answer(404 if FILES.pop(self.path, None) is None else 200)


ThreadingHTTPServer((sys.argv[1], int(sys.argv[2])), Handler).serve_forever()
