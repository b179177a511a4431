#!/usr/bin/env python3
"""proxy_probe - the client and the server of proxy.sh.

    proxy_probe.py serve                            answers on port 8080 with the address that was called
    proxy_probe.py start SERVICE-IP COMMAND...      prints the ms from the command's start until the service answers
    proxy_probe.py change SERVICE-IP API-IP DIR     prints the median ms from a write until its endpoint answers

DIR has ca.crt, admin.crt and admin.key. `start` then prints the command's process id.
"""
import http.client
import json
import socket
import ssl
import statistics
import subprocess
import sys
import time

LIMIT_S = 300
SLICE = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/s0"


def serve() -> None:
    server = socket.create_server(("", 8080))
    while True:
        connection = server.accept()[0]
        with connection:
            connection.send(connection.getsockname()[0].encode())


def ms_until(service: str, prefix: str, began: float, pause_s: float) -> float:
    while time.monotonic() < began + LIMIT_S:
        try:
            with socket.create_connection((service, 80), timeout=0.02) as connection:
                if connection.recv(64).decode().startswith(prefix):
                    return (time.monotonic() - began) * 1000
        except OSError:
            pass
        time.sleep(pause_s)
    sys.exit(f"{service} does not lead to {prefix}")


def change(service: str, api: str, folder: str) -> float:
    context = ssl.create_default_context(cafile=f"{folder}/ca.crt")
    context.load_cert_chain(f"{folder}/admin.crt", f"{folder}/admin.key")
    client = http.client.HTTPSConnection(api, 6443, context=context)
    client.connect()
    times = []
    for turn in range(11):
        time.sleep(1.5)
        prefix = f"10.200.{turn}."
        body = json.dumps({"endpoints": [{"addresses": [f"{prefix}{last}"]} for last in (1, 2, 3)]})
        began = time.monotonic()
        client.request("PATCH", SLICE, body, {"Content-Type": "application/merge-patch+json"})
        client.getresponse().read()
        times.append(ms_until(service, prefix, began, 0.001))
    return statistics.median(times)


def main() -> None:
    verb, *words = sys.argv[1:]
    if verb == "serve":
        serve()
    elif verb == "change":
        print(round(change(*words)))
    else:
        began = time.monotonic()
        child = subprocess.Popen(words[1:], stdout=sys.stderr)
        print(round(ms_until(words[0], "10.", began, 0.01)), child.pid)


if __name__ == "__main__":
    main()
