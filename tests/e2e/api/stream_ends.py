"""stream_ends - checks that streams lose no data at their ends. Arguments: ADDRESS CA CERTIFICATE KEY"""
import http.client
import json
import socket
import ssl
import sys
import time
import unittest
import urllib.parse
from collections.abc import Callable

ADDRESS, CA, CERTIFICATE, KEY = sys.argv[1:]
BINARY, CLOSE = 0x82, 0x88
DEFAULT = "/api/v1/namespaces/default"
POD = DEFAULT + "/pods/stream-ends"
LINGER_S = 10  # the gateway waits so long for a client to close its connection
context = ssl.create_default_context(cafile=CA)
context.load_cert_chain(CERTIFICATE, KEY)


def call(method: str, path: str, body: object = None) -> http.client.HTTPResponse:
    api = http.client.HTTPSConnection(ADDRESS, 6443, context=context, timeout=60)
    media = "application/merge-patch+json" if method == "PATCH" else "application/json"
    api.request(method, path, json.dumps(body) if body else None, {"Content-Type": media})
    answer = api.getresponse()
    assert answer.status < 300, answer.read()
    return answer


def wait_for(read: Callable[[], object], wanted: object) -> None:
    deadline = time.monotonic() + 60
    while (got := read()) != wanted:
        assert time.monotonic() < deadline, f"got {got!r}, wanted {wanted!r}"
        time.sleep(0.2)


class Stream:
    def __init__(self, path: str) -> None:
        self.socket = context.wrap_socket(socket.create_connection((ADDRESS, 6443), 60), server_hostname=ADDRESS)
        self.socket.sendall(f"GET {POD}/{path} HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                            "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n".encode())
        self.input = self.socket.makefile("rb")
        assert b" 101 " in self.input.readline()
        http.client.parse_headers(self.input)

    def send(self, payload: bytes, closes: bool) -> bytes:
        """Sends one short message, and returns the output."""
        close = bytes([CLOSE, 0x80, 0, 0, 0, 0]) if closes else b""
        self.socket.sendall(bytes([BINARY, 0x80 | len(payload), 0, 0, 0, 0]) + payload + close)
        return self.output()

    def output(self) -> bytes:
        parts = []
        while (head := self.input.read(2)) and head[0] != CLOSE:
            size = head[1] if head[1] < 126 else int.from_bytes(self.input.read(2 if head[1] == 126 else 8), "big")
            parts.append(self.input.read(size))
        self.input.close()
        self.socket.close()
        return b"".join(part[1:] for part in parts if part[:1] == b"\1")


def shell(command: str, options: str = "") -> Stream:
    return Stream(f"exec?stdout=1&command=sh&command=-c&command={urllib.parse.quote(command)}{options}")


class StreamEnds(unittest.TestCase):
    def test_input_of_attach(self) -> None:
        Stream("attach?stdin=1&stdout=1").send(b"\0words", closes=True)
        wait_for(lambda: shell("cat /attached").output(), b"words")

    def test_input_of_a_port(self) -> None:
        wait_for(lambda: shell("netstat -ltn | grep -c :90").output(), b"1\n")
        Stream("portforward?ports=90").send(b"\0words", closes=True)
        wait_for(lambda: shell("cat /forwarded").output(), b"words")

    def test_input_of_a_terminal(self) -> None:
        shell("head -n1 > /typed", "&stdin=1&tty=1").send(b"\0words\n", closes=True)
        wait_for(lambda: shell("cat /typed").output(), b"words\n")

    def test_size_in_lower_case(self) -> None:
        terminal = shell("until stty size 2>&1 | grep 33; do sleep 0.2; done", "&stdin=1&tty=1")
        self.assertIn(b"33 99", terminal.send(b'\4{"height":33,"width":99}', closes=False))

    def test_late_reader(self) -> None:
        # Some size fills the kernel's buffers, and leaves its end in the gateway.
        sizes = list(range(3_500_000, 5_000_000, 100_000))
        streams = [shell(f"head -c {size} /dev/zero") for size in sizes]
        for stream in streams:
            stream.input.peek(1)
        shell(f"head -c {sizes[-1]} /dev/zero").output()  # the others have come as far as they can
        time.sleep(LINGER_S + 2)
        self.assertEqual([len(stream.output()) for stream in streams], sizes)

    def test_slow_watch_ends_without_an_error(self) -> None:
        maps = DEFAULT + "/configmaps"
        call("POST", maps, {"metadata": {"name": "large"}, "data": {"a": "x" * 900_000}}).read()
        watch = call("GET", maps + "?watch=true&fieldSelector=metadata.name%3Dlarge")
        for i in range(80):
            call("PATCH", maps + "/large", {"data": {"b": str(i)}}).read()
        call("DELETE", maps + "/large")
        self.assertEqual({json.loads(line)["type"] for line in watch}, {"ADDED", "MODIFIED"})


# `; true` keeps the shell, and so stdout. containerd ends an attach at once if stdout is closed.
call("POST", DEFAULT + "/pods", {"metadata": {"name": "stream-ends"}, "spec": {"containers": [{
    "name": "main", "image": "busybox", "stdin": True,
    "command": ["sh", "-c", "nc -l -p 90 -e sh -c 'cat > /forwarded; true' & cat > /attached; true"]}]}})
wait_for(lambda: json.load(call("GET", POD))["status"]["phase"], "Running")
try:
    unittest.main(argv=sys.argv[:1], warnings="ignore")
finally:
    call("DELETE", POD + "?gracePeriodSeconds=1")
