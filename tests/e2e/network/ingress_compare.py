#!/usr/bin/env python3
"""ingress_compare - the backends and the client of test_ingress_traefik.sh.

    ingress_compare.py serve PORT…             answers each request with the port and the path that it has reached
    ingress_compare.py send ADDRESS HTTP HTTPS  sends all requests to these ports, and prints NAME, a tab and the result of each
"""

import hashlib
import http.client
import itertools
import socket
import socketserver
import ssl
import sys
import threading
from collections.abc import Iterator

HOSTS = ["a.test", "A.Test", "a.test:8080", "a.test.", "x.wild.test", "x.y.wild.test", "wild.test", "x_y.wild.test",
         "xn--bcher-kva.wild.test", "other.test", "10.0.0.1", "[::1]:80"]
PATHS = ["/", "/api", "/api/", "/api/v1?x=/../y", "/apix", "/API", "/exact", "/exact/", "/exact?a", "/dir", "/dir/", "//api",
         "/api//v1", "/api/a%2Fb", "/api/%2e%2e/x", "/api/./x", "/api/../exact", "/api/..x", "/api/x/..", "/%61pi", "/api;v=1",
         "/api/a%20b", "/api/100%25", "/api/100%", "/api/%zz", "/api/%00", "/api/a%0Ab", "/api/%C3%A4", "/api/\xc3\xa4", "/api/%E4",
         "/api/a+b", "/api/a%5Cb", "/api/a\\b", "/api/{a}|[b]^", "/api/@scope%2fname", "/api/..%2Fx", "/api/a%3Fb%23c", "/api?q=%zz",
         "/api?q=\xc3\xa4", "/api?a=1;b=2", "/api/https://b.test//c", "/.well-known/x", "/api/" + "x" * 8000, "/api?" + "x" * 20000]
METHODS = ["GET", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "PROPFIND", "MKCOL", "REPORT", "M-SEARCH", "PURGE"]
HEADERS = {"underscore": "X_A: b\r\n", "dot": "X.A: b\r\n", "utf-8": "X-A: \xc3\xa4\r\n", "empty": "X-A:\r\n",
           "folded": "X-A: b\r\n c\r\n", "expect": "Expect: 100-continue\r\n", "h2c": "Connection: Upgrade\r\nUpgrade: h2c\r\n",
           **{f"{n} kB": f"Cookie: {'x' * n * 1000}\r\n" for n in (8, 16, 30, 64, 300)},
           **{f"{n} lines": "".join(f"X-{i}: a\r\n" for i in range(n)) for n in (90, 150, 900)}}
NAMES = ["a.test", "A.TEST", "second.test", "foreign.test",
         "x.wild.test", "exact.wild.test", "x.y.wild.test", "bare.test", "other.test", None]


class Backend(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        target = self.rfile.readline().split(b" ")[1]
        while self.rfile.readline().strip():
            pass
        big = b"Set-Cookie: %s\r\n" % (b"x" * int(target[5:]) * 1000) if target.startswith(b"/big/") else b""
        body = b"%d %s" % (self.connection.getsockname()[1], target)
        self.wfile.write(b"HTTP/1.1 200 OK\r\nConnection: close\r\n%sContent-Length: %d\r\n\r\n%s" % (big, len(body), body))


def short(text: str) -> str:
    text = text.encode("unicode_escape").decode()
    return text if len(text) < 60 else f"{text[:20]}… of {len(text)} bytes"


def request(target: str = "/api", host: str = "a.test", method: str = "GET", more: str = "", version: str = "1.1") -> str:
    return f"{method} {target} HTTP/{version}\r\n" + (f"Host: {host}\r\n" if host else "") + more + "\r\n"


def requests() -> Iterator[tuple[str, str]]:
    for host, path in itertools.product(HOSTS, ["/", "/api"]):
        yield f"host {host}{path}", request(path, host)
    for path in PATHS:
        yield f"path {short(path)}", request(path)
    for method in METHODS:
        yield f"method {method}", request(method=method, more="Content-Length: 0\r\n")
    for name, header in HEADERS.items():
        yield f"header {name}", request(more=header)
    for size in (8, 30, 60):
        yield f"response header {size} kB", request(f"/big/{size}")
    for host in ("web.test", "websecure.test", "tls.test"):
        yield f"entry {host}", request("/", host)
    yield "absolute target", request("http://a.test/api")
    yield "HTTP/1.0", request(version="1.0")
    yield "HTTP/1.0 without host", request(host="", version="1.0")


def connect(address: str, port: int, is_tls: bool, name: str | None) -> socket.socket:
    plain = socket.create_connection((address, port), timeout=20)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context.wrap_socket(plain, server_hostname=name) if is_tls else plain


def result_of(connection: socket.socket, text: str) -> str:
    try:
        connection.sendall(text.encode("latin-1"))
        response = http.client.HTTPResponse(connection)
        response.begin()
        return f"served {short(response.read().decode('latin-1'))}" if response.status == 200 else str(response.status)
    except (OSError, http.client.HTTPException):
        return "closed"


def send(address: str, http_port: int, https_port: int) -> None:
    for (name, text), is_tls in itertools.product(requests(), (False, True)):
        with connect(address, https_port if is_tls else http_port, is_tls, "a.test") as connection:
            print(f"{'https' if is_tls else 'http'} {name}\t{result_of(connection, text)}")
    for server_name in NAMES:
        with connect(address, https_port, True, server_name) as connection:
            assert isinstance(connection, ssl.SSLSocket)
            print(f"certificate {server_name}\t{hashlib.sha256(connection.getpeercert(True) or b'').hexdigest()}")


if sys.argv[1] == "serve":
    for number in sys.argv[2:]:
        threading.Thread(target=socketserver.ThreadingTCPServer(("", int(number)), Backend).serve_forever).start()
else:
    send(sys.argv[2], int(sys.argv[3]), int(sys.argv[4]))
