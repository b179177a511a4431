"""websocket_watches - checks watches by WebSocket. Arguments: ADDRESS CA CERTIFICATE KEY"""
import http.client
import json
import socket
import ssl
import sys

ADDRESS, CA, CERTIFICATE, KEY = sys.argv[1:]
TEXT, BINARY, CLOSE, PING, PONG = 0x81, 0x82, 0x88, 0x89, 0x8A
MAPS = "/api/v1/namespaces/kube-public/configmaps"
OURS = MAPS + "?watch=true&labelSelector=socket"
context = ssl.create_default_context(cafile=CA)
context.load_cert_chain(CERTIFICATE, KEY)
api = http.client.HTTPSConnection(ADDRESS, 6443, context=context, timeout=60)


def call(method: str, path: str, body: object = None) -> bytes:
    api.request(method, path, json.dumps(body) if body else None, {"Content-Type": "application/json"})
    answer = api.getresponse()
    text = answer.read()
    assert answer.status < 300, text
    return text


def create(name: str, size: int = 1) -> None:
    call("POST", MAPS, {"metadata": {"name": name, "labels": {"socket": ""}}, "data": {"v": "x" * size}})


class Watch:
    def __init__(self, path: str, headers: str = "") -> None:
        self.socket = context.wrap_socket(socket.create_connection((ADDRESS, 6443), 60), server_hostname=ADDRESS)
        self.socket.sendall(f"GET {path} HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n{headers}"
                            "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n".encode())
        self.input = self.socket.makefile("rb")
        self.code = int(self.input.readline().split()[1])
        self.headers = http.client.parse_headers(self.input)

    def frame(self) -> tuple[int, bytes]:
        kind, size = self.input.read(2)
        if size > 125:
            size = int.from_bytes(self.input.read(2 if size == 126 else 8), "big")
        return kind, self.input.read(size)

    def event(self) -> str:
        kind, text = self.frame()
        assert kind == TEXT, (kind, text)
        event = json.loads(text)
        return f"{event['type']} {event['object']['metadata'].get('name')}"

    def send(self, kind: int, payload: bytes = b"") -> None:
        self.socket.sendall(bytes([kind, 0x80 | len(payload), 0, 0, 0, 0]) + payload)

    def close(self) -> None:
        self.send(CLOSE)
        while self.frame()[0] != CLOSE:
            pass
        assert self.input.read() == b""
        self.input.close()
        self.socket.close()


def expect(got: object, wanted: object) -> None:
    assert got == wanted, f"got {got!r}, wanted {wanted!r}"


# The first events come in one batch. Input of the client does not end the watch.
create("a")
create("b")
watch = Watch(OURS)
expect((watch.code, watch.event(), watch.event()), (101, "ADDED a", "ADDED b"))
watch.send(TEXT, b"ignored")
watch.send(PING, b"p")
expect(watch.frame(), (PONG, b"p"))
call("DELETE", MAPS + "/b")
expect(watch.event(), "DELETED b")
watch.close()

watch = Watch(OURS + "&timeoutSeconds=1", "Sec-WebSocket-Protocol: base64.binary.k8s.io\r\n")
expect(watch.headers["Sec-WebSocket-Protocol"], "base64.binary.k8s.io")
expect((watch.event(), watch.frame()[0], watch.input.read()), ("ADDED a", CLOSE, b""))
watch.send(CLOSE)

# A browser ends the connection if none of its offers is confirmed.
watch = Watch(OURS, "Sec-WebSocket-Protocol: v4.channel.k8s.io\r\n")
expect((watch.headers["Sec-WebSocket-Protocol"], watch.event()), ("v4.channel.k8s.io", "ADDED a"))
watch.close()

watch = Watch(OURS + "&sendInitialEvents=false&resourceVersionMatch=NotOlderThan&resourceVersion=0")
call("DELETE", MAPS + "/a")
create("a")
expect((watch.event(), watch.event()), ("DELETED a", "ADDED a"))
watch.close()

watch = Watch(OURS, "Accept: application/vnd.kubernetes.protobuf\r\n")
frame_kind, message = watch.frame()
expect((frame_kind, message[:7]), (BINARY, b"\x0a\x05ADDED"))
watch.close()

expect(Watch(MAPS + "?watch=true&fieldSelector=no.such%3Dfield").code, 400)

# A client that reads late pauses its watch, and then gets every event.
watch = Watch(OURS)
expect(watch.event(), "ADDED a")
for i in range(24):
    create(f"large-{i}", 500_000)
expect([watch.event() for _ in range(24)], [f"ADDED large-{i}" for i in range(24)])
watch.close()
call("DELETE", MAPS + "?labelSelector=socket")
