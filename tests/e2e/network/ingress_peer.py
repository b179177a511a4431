#!/usr/bin/env python3
"""ingress_peer - the clients and the WebSocket server of test_ingress.sh.

    ingress_peer.py serve ADDRESS PORT          echoes WebSocket frames; answers other requests with the address that they reached
    ingress_peer.py socket ADDRESS HOST STOP    echoes frames over one WebSocket until the file STOP exists
    ingress_peer.py load ADDRESS HOST STOP      sends requests until then, and never repeats one
    ingress_peer.py idle ADDRESS HOST STOP      sends one request now, and one then on the same connection
    ingress_peer.py crowd ADDRESS HOST STOP     opens more connections than a node takes, and keeps them until then
    ingress_peer.py hang ADDRESS HOST STOP      sends 22,000 requests by HTTP/2, and is their backend at port 8099, which never answers

A client prints "ready" after its first answer or its last request, and "done: N answers, M failures" at its end.
"""
import base64
import contextlib
import hashlib
import http.client
import os
import resource
import socket
import socketserver
import ssl
import sys
import time

KEY = b"dHJvdXBlIGluZ3Jlc3MgMQ=="
FRAME = b"\x81\x84\0\0\0\0ping"  # masked with zeros
ECHO = b"\x81\x04ping"
PAUSE_S = 0.005
TIMEOUT_S = 30


class Echo(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        key = b""
        while line := self.rfile.readline().strip():
            if line.lower().startswith(b"sec-websocket-key:"):
                key = line.split()[1]
        if not key:
            self.wfile.write(b"HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n" + self.connection.getsockname()[0].encode())
            return
        accept = base64.b64encode(hashlib.sha1(key + b"258EAFA5-E914-47DA-95CA-C5AB0DC85B11").digest())
        self.wfile.write(b"HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                         b"Sec-WebSocket-Accept: " + accept + b"\r\n\r\n")
        while self.rfile.read(len(FRAME)) == FRAME:
            self.wfile.write(ECHO)


class Counts:
    def __init__(self) -> None:
        self.answers = self.failures = 0

    def add(self, failure: str) -> None:
        if failure:
            self.failures += 1
            print(f"{time.time():.3f} {failure}", flush=True)
            return
        self.answers += 1
        if self.answers == 1:
            print("ready", flush=True)


def request(connection: http.client.HTTPConnection, host: str) -> str:
    """Returns what went wrong, or an empty text."""
    try:
        connection.request("POST", "/", body=b"x", headers={"Host": host})
        response = connection.getresponse()
        response.read()
        return "" if response.status == 200 else f"status {response.status}"
    except (OSError, http.client.HTTPException) as error:
        connection.close()
        return repr(error)


def load(address: str, host: str, stop: str, counts: Counts) -> None:
    kept, fresh = (http.client.HTTPConnection(address, timeout=TIMEOUT_S) for _ in range(2))
    while not os.path.exists(stop):
        counts.add(request(kept, host))
        counts.add(request(fresh, host))
        fresh.close()
        time.sleep(PAUSE_S)


def idle(address: str, host: str, stop: str, counts: Counts) -> None:
    connection = http.client.HTTPConnection(address, timeout=TIMEOUT_S)
    counts.add(request(connection, host))
    while not os.path.exists(stop):
        time.sleep(10 * PAUSE_S)
    counts.add(request(connection, host))


def web_socket(address: str, host: str, stop: str, counts: Counts) -> None:
    with socket.create_connection((address, 80), TIMEOUT_S) as peer, peer.makefile("rb") as reader:
        peer.sendall(b"GET / HTTP/1.1\r\nHost: " + host.encode() + b"\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                     b"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: " + KEY + b"\r\n\r\n")
        while reader.readline().strip():
            pass
        while not os.path.exists(stop) and not counts.failures:
            peer.sendall(FRAME)
            counts.add("" if reader.read(len(ECHO)) == ECHO else "no echo")
            time.sleep(10 * PAUSE_S)


def hold(stop: str, counts: Counts) -> None:
    counts.add("")
    while not os.path.exists(stop):
        time.sleep(10 * PAUSE_S)


def crowd(address: str, host: str, stop: str, counts: Counts) -> None:
    resource.setrlimit(resource.RLIMIT_NOFILE, (20000, 20000))
    peers = []
    for _ in range(10500):
        with contextlib.suppress(ConnectionResetError):
            peers.append(socket.create_connection((address, 443), TIMEOUT_S))
    hold(stop, counts)


def http2_frame(kind: int, flags: int, stream: int, body: bytes) -> bytes:
    return len(body).to_bytes(3, "big") + bytes([kind, flags]) + stream.to_bytes(4, "big") + body


def hang(address: str, host: str, stop: str, counts: Counts) -> None:
    servers = [socket.create_server(("", 8099), backlog=4096, reuse_port=True) for _ in range(6)]
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    tls.set_alpn_protocols(["h2"])
    headers = b"\x82\x87\x84\x01" + bytes([len(host)]) + host.encode()  # GET https://HOST/
    requests = b"".join(http2_frame(1, 5, 2 * i + 1, headers) for i in range(100))
    peers = [tls.wrap_socket(socket.create_connection((address, 443), TIMEOUT_S)) for _ in range(220)]
    for peer in peers:
        peer.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + http2_frame(4, 0, 0, b"") + requests + http2_frame(6, 0, 0, b"the ping"))
    for peer in peers:
        with contextlib.suppress(OSError):
            while (data := peer.recv(1 << 16)) and b"the ping" not in data:
                pass
    hold(stop, counts)
    for server in servers:
        server.close()


def main() -> None:
    if sys.argv[1] == "serve":
        socketserver.ThreadingTCPServer((sys.argv[2], int(sys.argv[3])), Echo).serve_forever()
    counts = Counts()
    clients = {"load": load, "idle": idle, "socket": web_socket, "crowd": crowd, "hang": hang}
    clients[sys.argv[1]](sys.argv[2], sys.argv[3], sys.argv[4], counts)
    print(f"done: {counts.answers} answers, {counts.failures} failures")


if __name__ == "__main__":
    main()
