"""send - sends the requests of shapes.py to the cluster on this host. Prints one line for each fault.

    send.py prepare
    send.py alone PID LIMIT-MS    one at a time; none may keep a thread of the process for longer
    send.py together              50 at a time, beside watches and lists that are not read
"""

import base64
import http.client
import itertools
import socket
import ssl
import sys
import threading
from pathlib import Path

import objects
import shapes
from shapes import DEFAULT, Request, text

AT_A_TIME, SECRETS = 50, 16
REFUSALS = (400, 404, 409, 413, 422)
CONTEXT = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
CONTEXT.check_hostname, CONTEXT.verify_mode = False, ssl.CERT_NONE


def begin(request: Request, user: str) -> http.client.HTTPSConnection:
    link = http.client.HTTPSConnection("127.0.0.1", 6443, context=CONTEXT, timeout=120)
    link.connect()
    link.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 128 << 10)
    headers = {"Authorization": f"Bearer t-{user}", "Content-Type": f"application/{request.type}"}
    link.request(request.method, request.path, request.body or None, headers)
    return link


def send(request: Request, user: str = "team0", allowed: tuple[int, ...] = REFUSALS) -> int:
    """Returns the code of the answer. A success and the `allowed` refusals are no faults."""
    try:
        link = begin(request, user)
        response = link.getresponse()
        code, answer = response.status, response.read()
        link.close()
    except (OSError, http.client.HTTPException) as error:
        code, answer = 0, repr(error).encode()
    is_refused = code in allowed or code == 500 and b"failed to create typed patch" in answer  # as in Kubernetes
    if code // 100 != 2 and not is_refused:
        print(f"{request.name}: {code} {answer[:300]!r}")
    return code


def prepare() -> None:
    def create(path: str, **obj: shapes.Json) -> None:
        while send(Request(path, "POST", path, text(obj)), "admin", (404,)) == 404:
            pass  # the definition is not served yet

    create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", **objects.definition("things", "Thing"))
    names = [f"a{i}" for i in range(10_000)]
    create("/apis/a.example/v1/namespaces/default/things", apiVersion="a.example/v1", kind="Thing",
           metadata={"name": "big"}, spec={"set": names, "map": dict.fromkeys(names, "b"), "free": {}})
    container = {"name": "c", "image": "busybox", "env": [{"name": f"A{i}"} for i in range(5000)]}
    create(f"{DEFAULT}/pods", metadata={"name": "big"}, spec={"schedulerName": "none", "containers": [container]})
    for i in range(SECRETS):
        create(f"{DEFAULT}/secrets", metadata={"name": f"s{i}"}, data={"a": base64.b64encode(bytes(1_000_000)).decode()})
    for path, obj in shapes.objects():  # or their larger forms would be refused early, and show nothing
        send(Request(obj["kind"], "POST", path + shapes.DRY, text(obj)), allowed=())


def thread_times_ms(pid: str) -> dict[str, int]:
    times = {}
    for task in Path(f"/proc/{pid}/task").iterdir():
        try:
            times[f"{(task / 'comm').read_text().strip()} {task.name}"] = int((task / "schedstat").read_text().split()[0]) // 10**6
        except OSError:
            pass  # the thread has ended
    return times


def alone(pid: str, limit_ms: int) -> None:
    results = []
    before = thread_times_ms(pid)
    for request in itertools.chain(shapes.wide((1, 8)), shapes.odd(), shapes.stored((4, 150))):
        code = send(request)
        after = thread_times_ms(pid)
        took_ms, thread = max((ms - before.get(thread, 0), thread) for thread, ms in after.items())
        results.append((took_ms, f"{request.name}: {code}, {took_ms} ms in thread {thread}"))
        before = after
    for rank, (took_ms, line) in enumerate(sorted(results, reverse=True)):
        if took_ms > limit_ms:
            print(line)
        elif rank < 10:
            print(f"# {line}", file=sys.stderr)
    print(f"# {len(results)} requests", file=sys.stderr)


def together() -> None:
    unread = [begin(Request("", "GET", f"{DEFAULT}/secrets{query}"), f"team{i % 5}")
              for i in range(AT_A_TIME // 2) for query in ("", "?watch=1")]
    requests, lock = itertools.chain(shapes.odd(), itertools.islice(shapes.wide((1, 8)), 0, None, 3)), threading.Lock()

    def work(user: str) -> None:
        while True:
            with lock:
                request = next(requests, None)
            if not request:
                return
            send(request, user, REFUSALS + (429,))

    threads = [threading.Thread(target=work, args=(f"team{i % 5}",)) for i in range(AT_A_TIME)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    for link in unread:
        link.close()


if __name__ == "__main__":
    if sys.argv[1] == "alone":
        alone(sys.argv[2], int(sys.argv[3]))
    else:
        {"prepare": prepare, "together": together}[sys.argv[1]]()
