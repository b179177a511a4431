"""One user sends many costly requests at once, and another one a cheap request behind them.

    impatient.py ADDRESS patch|yaml    prints the time of the cheap one, in percent of the time of all
"""
import http.client
import json
import ssl
import sys
import threading
import time

REQUESTS = 40
PATH = "/apis/apps/v1/namespaces/default/replicasets"


def connect() -> http.client.HTTPSConnection:
    connection = http.client.HTTPSConnection(sys.argv[1], 6443, context=ssl._create_unverified_context(), timeout=100)
    connection.connect()
    return connection


def send(connection: http.client.HTTPSConnection, user: str, method: str, path: str, body: object = None) -> None:
    headers = {"Authorization": f"Bearer t-{user}",
               "Accept": "application/yaml" if method == "GET" else "application/json",
               "Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"}
    connection.request(method, path, json.dumps(body) if body else None, headers)


def receive(connection: http.client.HTTPSConnection) -> int:
    response = connection.getresponse()
    response.read()
    return response.status


def main() -> None:
    labels = {"app": "large"}
    pod = {"containers": [{"name": "c", "image": "busybox"}], "volumes": [{"name": f"v{i}"} for i in range(10000)]}
    quiet = connect()
    send(quiet, "loud", "POST", PATH, {"metadata": {"name": "large"}, "spec": {
        "replicas": 0, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}})
    assert receive(quiet) in (201, 409)
    connections = [connect() for _ in range(REQUESTS)]
    answers: list[int] = []
    for connection in connections:
        if sys.argv[2] == "patch":
            send(connection, "loud", "PATCH", f"{PATH}/large?dryRun=All", {"metadata": {"labels": {"a": "b"}}})
        else:
            send(connection, "loud", "GET", f"{PATH}/large")
    readers = [threading.Thread(target=lambda c: answers.append(receive(c)), args=(c,)) for c in connections]
    for reader in readers:
        reader.start()
    time.sleep(0.1)
    began = time.monotonic()
    send(quiet, "quiet", "POST", "/api/v1/namespaces/default/configmaps", {"metadata": {"generateName": "c"}})
    assert receive(quiet) == 201
    cheap = time.monotonic() - began
    for reader in readers:
        reader.join()
    assert answers.count(200) > REQUESTS // 4 and set(answers) <= {200, 504}, answers
    print(int(100 * cheap / (time.monotonic() - began)))


main()
