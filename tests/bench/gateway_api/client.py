#!/usr/bin/env python3
"""client - writes routes and sends requests for run.sh. It reads API, CA and TOKEN from the environment.

    client.py ADDRESS GATEWAY PORT fill FIRST END    creates routes, and waits until the last one answers
    client.py ADDRESS GATEWAY PORT add COUNT         prints the time from the write of a route to its first answer
    client.py ADDRESS GATEWAY PORT change SECONDS    changes one route all the time, and counts its failed requests
    client.py ADDRESS GATEWAY PORT clear             deletes all routes
"""
import http.client
import json
import os
import ssl
import statistics
import sys
import threading
import time
from collections.abc import Callable

ADDRESS, GATEWAY, PORT = sys.argv[1], sys.argv[2], int(sys.argv[3])
ROUTES = "/apis/gateway.networking.k8s.io/v1/namespaces/default/httproutes"
WAIT_S = 120
api = http.client.HTTPSConnection(os.environ["API"], 6443, context=ssl.create_default_context(cafile=os.environ["CA"]))


def call(method: str, path: str, body: str = "") -> bytes:
    api.request(method, path, body, {"Authorization": "Bearer " + os.environ["TOKEN"],
                                     "Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"})
    response = api.getresponse()
    text = response.read()
    if response.status >= 300:
        sys.exit(text.decode())
    return text


def write(name: str, port: int = 80, exists: bool = False) -> None:
    body = {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute", "metadata": {"name": f"{GATEWAY}-{name}"},
            "spec": {"parentRefs": [{"name": GATEWAY}], "hostnames": [f"{name}.example"],
                     "rules": [{"backendRefs": [{"name": "web", "port": port}]}]}}
    call("PATCH" if exists else "POST", f"{ROUTES}/{GATEWAY}-{name}" if exists else ROUTES, json.dumps(body))


def answers(client: http.client.HTTPConnection, name: str) -> bool:
    try:
        client.request("GET", "/", headers={"Host": f"{name}.example"})
        response = client.getresponse()
        response.read()
        return response.status == 200
    except (OSError, http.client.HTTPException):
        client.close()
        return False


def wait_for(name: str, pause_s: float) -> None:
    client, end = http.client.HTTPConnection(ADDRESS, PORT, timeout=WAIT_S), time.monotonic() + WAIT_S
    while not answers(client, name):
        if time.monotonic() > end:
            sys.exit(f"route {name} does not answer after {WAIT_S} s")
        time.sleep(pause_s)


def fill(first: int, end: int) -> None:
    """Traefik writes only a few statuses in a second, and serves nothing new meanwhile. So the routes get a copy of the first."""
    if not first:
        write("r0")
    while not (status := json.loads(call("GET", f"{ROUTES}/{GATEWAY}-r0")).get("status")):
        time.sleep(0.2)
    for i in range(first or 1, end):
        write(f"r{i}")
        call("PATCH", f"{ROUTES}/{GATEWAY}-r{i}/status", json.dumps({"status": status}))
    wait_for(f"r{end - 1}", 0.2)


def add(count: int) -> None:
    times = []
    for i in range(count):
        time.sleep(0.5)
        start = time.monotonic()
        write(f"new{i}")
        wait_for(f"new{i}", 0.002)
        times.append(1000 * (time.monotonic() - start))
    print(f"a new route answers after {statistics.median(times):.0f} ms (median), at most {max(times):.0f} ms")


def change(seconds: int) -> None:
    end, results = time.monotonic() + seconds, []

    def load() -> None:
        client = http.client.HTTPConnection(ADDRESS, PORT, timeout=WAIT_S)
        while time.monotonic() < end:
            results.append(answers(client, "r0"))

    thread = threading.Thread(target=load)
    thread.start()
    changes = 0
    while thread.is_alive():
        changes += 1
        write("r0", 80 + changes % 2, exists=True)
        time.sleep(0.2)
    print(f"{results.count(False)} of {len(results)} requests fail during {changes} changes")


def clear() -> None:
    call("DELETE", ROUTES)


verbs: dict[str, Callable[..., None]] = {"fill": fill, "add": add, "change": change, "clear": clear}
verbs[sys.argv[4]](*map(int, sys.argv[5:]))
