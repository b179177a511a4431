#!/usr/bin/env python3
"""Clients of a lab's gateway that send much, read nothing, or leave early.

    rude_clients.py CASE [ARGUMENT…]     prints one line about what happened

The lab has the tokens t-admin and t-team, and Secrets in the namespace default.
"""
import collections
import concurrent.futures
import contextlib
import gzip
import http.client
import json
import re
import resource
import select
import socket
import ssl
import subprocess
import sys
import time
import urllib.parse
from typing import Callable, Iterator, Optional

DEFAULT = "/api/v1/namespaces/default/"
PROTOBUF = "application/vnd.kubernetes.protobuf"
UPGRADE = {"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13",
           "Sec-WebSocket-Key": "A" * 22 + "==", "Sec-WebSocket-Protocol": "v5.channel.k8s.io"}
CONTEXT = ssl._create_unverified_context()
Link = http.client.HTTPSConnection


def begin(method: str, path: str, user: str = "team", headers: Optional[dict[str, str]] = None) -> Link:
    """Sends the headers of a request. The kernel takes little of an answer that is not read."""
    link = Link("127.0.0.1", 6443, context=CONTEXT, timeout=90)
    link.connect()
    link.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 128 << 10)
    link.putrequest(method, path if path.startswith("/") else DEFAULT + path, skip_accept_encoding=True)
    if user:
        link.putheader("Authorization", "Bearer t-" + user)
    for name, value in (headers or {}).items():
        link.putheader(name, value)
    link.endheaders()
    return link


def upload(size: int, sent: int, user: str = "team") -> Link:
    """Sends so many bytes of a ConfigMap of this size, in a dry run."""
    link = begin("POST", "configmaps?dryRun=All", user, {"Content-Type": "application/json", "Content-Length": str(size)})
    link.send(json.dumps({"metadata": {"name": "large"}, "data": {"a": "x" * (size // 4)}}).encode().ljust(size)[:sent])
    return link


def read(response: http.client.HTTPResponse) -> bytes:
    """Returns the body, or nothing if it breaks off."""
    try:
        body = response.read()
    except (OSError, http.client.HTTPException):
        return b""
    return gzip.decompress(body) if response.getheader("Content-Encoding") == "gzip" else body


def metric(name: str) -> int:
    text = read(begin("GET", "/metrics", "admin").getresponse()).decode()
    return sum(int(value) for value in re.findall(r"^\S*" + name + r".* (\d+)$", text, re.M))


def wait_until(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, "waited without result"
        time.sleep(0.1)


def at_once(count: int, work: Callable[[int], object]) -> str:
    """Returns how often each result came: "200: 48, 429: 2"."""
    with concurrent.futures.ThreadPoolExecutor(min(count, 50)) as threads:
        counts = collections.Counter(str(result) for result in threads.map(work, range(count)))
    return ", ".join(f"{result}: {times}" for result, times in sorted(counts.items()))


# ---- bodies
def refused_uploads() -> str:
    links = [upload(3_000_000, 2_999_990, "") for _ in range(20)]
    held = 0
    for link in links:
        link.send(b" " * 10)
        held += metric('gateway_bytes.*use="bodies"')
    return f"codes {sorted({link.getresponse().status for link in links})}, held {held}"


def uploads() -> str:
    return at_once(50, lambda _: upload(3_000_000, 3_000_000).getresponse().status)


def slow_uploads() -> str:
    """Two bodies that never end fill the share of a user."""
    slow = [upload(3 << 20, 100_000) for _ in range(2)]
    wait_until(lambda: metric('gateway_bytes.*use="bodies"') == 6 << 20)
    admin = upload(3_000_000, 3_000_000, "admin").getresponse().status
    time.sleep(10)  # both must be overdue: once one has given way, the other one may stay
    third = upload(3_000_000, 3_000_000).getresponse().status
    for link in slow:
        link.send(b" " * ((3 << 20) - 100_000))
    return f"administrator {admin}, third {third}, slow {sorted(link.getresponse().status for link in slow)}"


# ---- lists
def fields(message: bytes) -> Iterator[tuple[int, bytes]]:
    """Yields the fields of a protobuf message that has only fields with a length."""
    at = 0
    while at < len(message):
        number, size, shift = message[at] >> 3, 0, 0
        at += 1
        while True:
            size |= (message[at] & 127) << shift
            shift += 7
            at += 1
            if message[at - 1] < 128:
                break
        assert at + size <= len(message), "a field is cut off"
        yield number, message[at:at + size]
        at += size


def names_in(body: bytes, accept: str) -> list[str]:
    if accept == PROTOBUF:
        items = [item for number, item in fields(dict(fields(body[4:]))[2]) if number == 2]
        return [next(fields(next(fields(item))[1]))[1].decode() for item in items]
    if accept == "application/yaml":
        text = body.decode()
        assert text.startswith("apiVersion: v1\nitems:\n- ") and "\nkind: SecretList\nmetadata:\n" in text[-200:]
        return re.findall(r"^    name: (\S+)$", text, re.M)
    answer = json.loads(body)
    return [item.get("object", item)["metadata"]["name"] for item in answer.get("items") or answer["rows"]]


def list_forms() -> str:
    """Compares whole lists in each form with the pages that a client asks for."""
    wanted, token = [], ""
    while True:
        page = json.loads(read(begin("GET", "secrets?limit=3&continue=" + token).getresponse()))
        wanted += [item["metadata"]["name"] for item in page["items"]]
        if not (token := page["metadata"].get("continue")):
            break
    wrong = []
    for accept in "application/json", PROTOBUF, "application/yaml", "application/json;as=Table;v=v1;g=meta.k8s.io":
        for encoding, query in ("identity", ""), ("gzip", "?labelSelector=!none"):
            response = begin("GET", "secrets" + query, headers={"Accept": accept, "Accept-Encoding": encoding}).getresponse()
            if names_in(read(response), accept) != wanted:
                wrong.append(f"{accept} {encoding}")
    return f"{len(wanted)} items, wrong: {wrong}"


def count_items(response: http.client.HTTPResponse) -> int:
    return read(response).count(b'"type":"Opaque"')


def lists() -> str:
    return at_once(50, lambda _: count_items(begin("GET", "secrets").getresponse()))


def unread_lists() -> str:
    """Unread lists fill the share of a user, so its last list waits until they are cut off."""
    before = metric("gateway_unread_answers_total")
    unread = []
    for _ in range(5):
        link = begin("GET", "secrets")
        unread.append((link, link.getresponse()))
    small = begin("GET", "serviceaccounts").getresponse().status
    admin, last = (count_items(begin("GET", "secrets", user).getresponse()) for user in ("admin", "team"))
    return f"small {small}, administrator {admin}, last {last}, cut off {metric('gateway_unread_answers_total') - before}"


# ---- watches
def complete_watches(count: str) -> str:
    """Opens a watch of an administrator and many of a user. Then reads that one and the last."""
    before = metric("gateway_unread_answers_total")
    watches = []
    for user in ["admin"] + ["team"] * int(count):
        link = begin("GET", "secrets?watch=1", user)
        watches.append((link, link.getresponse()))
    complete = [all(response.readline().endswith(b"}\n") for _ in range(16)) for _, response in (watches[0], watches[-1])]
    return f"complete {complete}, cut off {metric('gateway_unread_answers_total') - before}"


def flood(path: str, accept: str = "*/*") -> str:
    """Leaves 50 requests unread, until the gateway has cut some off or holds much for them."""
    before = metric("gateway_unread_answers_total")
    with concurrent.futures.ThreadPoolExecutor(50) as threads:
        links = list(threads.map(lambda _: begin("GET", path, headers={"Accept": accept}), range(50)))
    wait_until(lambda: metric("gateway_unread_answers_total") > before or metric('gateway_bytes.*use="answers"') > 28 << 20)
    for link in links:
        link.close()
    wait_until(lambda: not metric("gateway_bytes"))
    return "done"


# ---- all ways to end
def endings() -> str:
    """Leaves requests at each point of their life. Then nothing may be held."""
    large = {"X-Large": "x" * 30_000}
    starts: list[Callable[[], Link]] = [
        lambda: begin("GET", "secrets"),
        lambda: begin("GET", "secrets", headers={"Accept": PROTOBUF}),
        lambda: begin("GET", "secrets?limit=9"),
        lambda: begin("GET", "secrets?watch=1", headers=large),
        lambda: begin("GET", "secrets/s1", headers=large),
        lambda: begin("GET", "pods/none/log"),
        lambda: begin("GET", "pods/none/exec?command=x", headers={"Connection": "Upgrade", "Upgrade": "websocket"}),
        lambda: begin("GET", "/api/v1/secrets", "unknown", large),
        lambda: upload(3_000_000, 0),
        lambda: upload(3_000_000, 50_000),
        lambda: upload(3_000_000, 50_000, ""),
        lambda: upload(100_000, 100_000),
        lambda: upload(4_000_000, 50_000),
    ]
    for start in starts:
        start().close()
    links = [start() for start in starts * 6]
    wait_until(lambda: metric("gateway_watches") > 0 and metric("gateway_bytes") > 0)
    for link in links:
        link.close()
    subprocess.run(["curl", "-sk", "--http2", "--parallel", "-m", "0.2", "-H", "Authorization: Bearer t-team",
                    f"https://127.0.0.1:6443{DEFAULT}secrets?n=[1-20]"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)
    names = "gateway_bytes", "gateway_seats", "gateway_waiting_requests", "gateway_watches"
    try:  # the connection that asks for the metrics may be counted
        wait_until(lambda: not any(metric(name) for name in names) and metric("gateway_user_connections") <= 1)
    except AssertionError:
        return " ".join(re.findall(r"^\S*gateway_.*", read(begin("GET", "/metrics", "admin").getresponse()).decode(), re.M))
    return "nothing is held"


# ---- shares
def beside_streams(count: str, path: str, other_path: str) -> str:
    """Keeps many requests of a user open. Meanwhile other users and a health check ask."""
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    kept = []

    def keep(_: int) -> int:
        link = begin("GET", path)
        response = link.getresponse()
        if response.status == 200:
            kept.append((link, response))
        return response.status

    codes = at_once(int(count), keep)
    others = [begin("GET", other_path, user).getresponse().status for user in ("admin", "other")]
    return f"{codes}; others {others}, health {begin('GET', '/readyz', '').getresponse().status}"


def input_frame(size: int) -> bytes:
    """Returns a WebSocket frame with so many zeros for stdin. Its mask and its channel are zeros, too."""
    length = bytes([0x80 | (size + 1)]) if size < 125 else b"\xff" + (size + 1).to_bytes(8, "big")
    return b"\x82" + length + bytes(4 + 1 + size)


def input_and_close(size: str) -> str:
    """Sends input to a command in the pod p and closes at once, as the official Python client does."""
    script = f"until [ -e /tmp/go ]; do sleep 0.1; done; wc -c > /tmp/count{size}"
    command = "command=sh&command=-c&command=" + urllib.parse.quote(script)
    link = begin("GET", f"pods/p/exec?{command}&stdin=true&stdout=true", headers=UPGRADE).sock
    link.recv(4096)
    link.sendall(input_frame(int(size)) + b"\x88\x80" + bytes(4))
    while link.recv(4096):
        pass
    return "closed"


def unread_input(streams: str, frames: str) -> str:
    """Sends frames of 512 KiB to commands in the pod p that read nothing. Returns why the first one ends."""
    frame = input_frame((512 << 10) - 1)
    received = {}
    for _ in range(int(streams)):
        link = begin("GET", "pods/p/exec?command=sleep&command=600&stdin=true&stdout=true", headers=UPGRADE).sock
        received[link] = link.recv(4096)
        with contextlib.suppress(OSError):  # the stream may have ended
            link.sendall(frame * int(frames))
    while not (found := re.search(rb'"message":"([^"]*)"', b"".join(received.values()))):
        ready = select.select(list(received), [], [], 60)[0]
        assert ready, "no stream has ended"
        more = ready[0].recv(4096)
        assert more, f"a stream has ended without a status: {received[ready[0]]!r}"
        received[ready[0]] += more
    return found[1].decode()


if __name__ == "__main__":
    print(globals()[sys.argv[1]](*sys.argv[2:]))
