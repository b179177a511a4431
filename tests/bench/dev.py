#!/usr/bin/env python3
"""dev - measures `troupe dev`, and Troupe in place of envtest beside kube-apiserver and etcd.

    [KUBE_BIN=DIR] tests/bench/dev.py [ROUNDS]      5 rounds unless said; medians are printed

DIR has kube-apiserver and etcd; without it only Troupe is measured. Both systems are started with
envtest's flags, by turns, and get the same requests. All sockets are on 127.0.0.1; needs no root.
Variables: BIN with Troupe's programs [build/release/bin], CLUSTERS that run at once [50].
"""
import http.client
import json
import os
import socket
import ssl
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

BIN = Path(os.environ.get("BIN") or Path(__file__).parents[2] / "build/release/bin").resolve()
LIMIT_S = 120
WIDGETS = 100
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"


def ms_since(began: float) -> float:
    return (time.monotonic() - began) * 1000


def await_true(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + LIMIT_S
    while not condition():
        if time.monotonic() > deadline:
            sys.exit("no result in time")
        time.sleep(0.005)


def memory_mib(pid: int) -> float:
    """The PSS of a process and its descendants."""
    words = Path(f"/proc/{pid}/smaps_rollup").read_text().split()
    lists = Path(f"/proc/{pid}/task").glob("*/children")
    children = [int(child) for one in lists for child in one.read_text().split()]
    return int(words[words.index("Pss:") + 1]) / 1024 + sum(map(memory_mib, children))


@contextmanager
def running(*command: str | Path) -> Iterator["subprocess.Popen[str]"]:
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as one:
        try:
            yield one
        finally:
            one.terminate()


# ---- in place of envtest ------------------------------------------------------------------------
def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return int(server.getsockname()[1])


def answers(connection: http.client.HTTPConnection, path: str) -> bool:
    try:
        connection.request("GET", path)
        reply = connection.getresponse()
        reply.read()
        return reply.status == 200
    except (OSError, http.client.HTTPException):
        connection.close()
        return False


def call(api: http.client.HTTPConnection, method: str, path: str, body: Any = None) -> Any:
    text = None if body is None else json.dumps(body).encode()
    api.request(method, path, text, {"Content-Type": "application/json"})
    reply = api.getresponse()
    answer = json.load(reply)
    if reply.status >= 300:
        sys.exit(f"{method} {path}: {answer}")
    return answer


def operator_test(api: http.client.HTTPConnection) -> None:
    """Installs a definition. Each of its objects gets a Deployment and a status, and is deleted."""
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    version = {"name": "v1", "served": True, "storage": True, "schema": schema, "subresources": {"status": {}}}
    names = {"plural": "widgets", "kind": "Widget"}
    spec = {"group": "example.com", "scope": "Namespaced", "names": names, "versions": [version]}
    call(api, "POST", DEFINITIONS, {"metadata": {"name": "widgets.example.com"}, "spec": spec})
    widgets = "/apis/example.com/v1/namespaces/default/widgets"
    deployments = "/apis/apps/v1/namespaces/default/deployments"
    await_true(lambda: answers(api, widgets))
    for number in range(WIDGETS):
        name, kind = f"w{number}", {"apiVersion": "example.com/v1", "kind": "Widget"}
        widget = call(api, "POST", widgets, {**kind, "metadata": {"name": name}})
        owner = {**kind, "name": name, "uid": widget["metadata"]["uid"]}
        pod = {"metadata": {"labels": {"w": name}}, "spec": {"containers": [{"name": "c", "image": "x"}]}}
        call(api, "POST", deployments, {"metadata": {"name": name, "ownerReferences": [owner]},
                                        "spec": {"selector": {"matchLabels": {"w": name}}, "template": pod}})
        call(api, "PUT", f"{widgets}/{name}/status", {**widget, "status": {"ready": True}})
        call(api, "GET", deployments)
        call(api, "DELETE", f"{deployments}/{name}")
        call(api, "DELETE", f"{widgets}/{name}")


def make_certificate(work: Path) -> ssl.SSLContext:
    """One certificate is the server's, the client's and their CA; its key also signs tokens."""
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
                    "-subj", "/CN=admin/O=system:masters", "-addext", "subjectAltName=IP:127.0.0.1",
                    "-keyout", work / "apiserver.key", "-out", work / "apiserver.crt"], check=True, capture_output=True)
    context = ssl.create_default_context(cafile=work / "apiserver.crt")
    context.load_cert_chain(work / "apiserver.crt", work / "apiserver.key")
    return context


def measure_envtest(assets: Path) -> dict[str, float]:
    with tempfile.TemporaryDirectory() as folder, ExitStack() as programs:
        work, etcd_port, port = Path(folder), free_port(), free_port()
        api = http.client.HTTPSConnection("127.0.0.1", port, context=make_certificate(work))
        url, began = f"http://127.0.0.1:{etcd_port}", time.monotonic()
        etcd = programs.enter_context(running(
            assets / "etcd", f"--data-dir={work}/etcd", f"--listen-client-urls={url}", f"--advertise-client-urls={url}",
            f"--listen-peer-urls=http://127.0.0.1:{free_port()}", "--unsafe-no-fsync=true"))
        await_true(lambda: answers(http.client.HTTPConnection("127.0.0.1", etcd_port), "/health"))
        server = programs.enter_context(running(
            assets / "kube-apiserver", f"--etcd-servers={url}", "--bind-address=127.0.0.1", f"--secure-port={port}",
            "--advertise-address=127.0.0.1", f"--cert-dir={work}", f"--client-ca-file={work}/apiserver.crt",
            "--allow-privileged=true", "--authorization-mode=RBAC", "--disable-admission-plugins=ServiceAccount",
            "--service-cluster-ip-range=10.0.0.0/24", "--service-account-issuer=https://bench",
            f"--service-account-key-file={work}/apiserver.crt", f"--service-account-signing-key-file={work}/apiserver.key"))
        await_true(lambda: answers(api, "/healthz") and answers(api, "/api/v1/namespaces/default"))
        figures = {"start until healthy, ms": ms_since(began)}
        began = time.monotonic()
        operator_test(api)
        figures[f"operator test: a definition and {6 * WIDGETS} requests, ms"] = ms_since(began)
        figures["memory after it, MiB"] = memory_mib(etcd.pid) + memory_mib(server.pid)
        api.close()
        began = time.monotonic()
    return {**figures, "stop, ms": ms_since(began)}


# ---- troupe dev ---------------------------------------------------------------------------------
@contextmanager
def cluster(*options: str) -> Iterator[tuple[int, Path]]:
    """Yields its process and its folder, when it is ready."""
    with running(BIN / "troupe", "dev", *options) as one:
        assert one.stdout
        line = next(line for line in one.stdout if "TROUPE_SOCKET=" in line)
        yield one.pid, Path(line.split("=", 1)[1].strip()).parent


def used_mib(pid: int, folder: Path) -> float:
    """The folder counts, because it usually lies in memory."""
    return memory_mib(pid) + sum(file.stat().st_blocks for file in folder.rglob("*")) / 2048


def measure_dev(*options: str) -> dict[str, float]:
    name, began = " ".join(("troupe dev", *options)), time.monotonic()
    with cluster(*options) as (pid, folder):
        figures = {f"{name}: ready, ms": ms_since(began), f"{name}: memory and files, MiB": used_mib(pid, folder)}
        env = {**os.environ, "TROUPE_SOCKET": str(folder / "troupe.sock"), "TROUPE_CONFIG": ""}
        for command in ("create deployment web --image=x --replicas=100", "rollout status deployment/web"):
            subprocess.run([BIN / "troupectl", *command.split()], env=env, check=True, capture_output=True)
        began = time.monotonic()
        subprocess.run([BIN / "troupe", "dev", "reset"], env=env, check=True)
        return {**figures, f"{name}: reset after 100 pods, ms": ms_since(began)}


def measure_many(count: int) -> dict[str, float]:
    with ExitStack() as stack:
        clusters = [stack.enter_context(cluster()) for _ in range(count)]
        used = sum(used_mib(*one) for one in clusters)
    return {f"{count} clusters at once: memory and files, MiB": used}


def print_medians(*systems: list[dict[str, float]]) -> None:
    for title in systems[0][0]:
        medians = [statistics.median(one[title] for one in rounds) for rounds in systems if rounds]
        ratio = f"{medians[1] / medians[0]:9.1f}×" if len(medians) == 2 else ""
        print(f"{title:62}" + "".join(f"{median:11.0f}" for median in medians) + ratio, flush=True)


def main() -> None:
    rounds = int(sys.argv[1]) if len(sys.argv) > 1 else 5
    print(f"load of the machine: {os.getloadavg()[0]:.2f}\n{'':62}{'Troupe':>11}{'Kubernetes':>11}{'better by':>10}")
    ours, theirs = [], []
    with tempfile.TemporaryDirectory() as assets:
        subprocess.run([BIN / "troupe", "dev", "assets", assets], check=True, capture_output=True)
        for _ in range(rounds):
            ours.append(measure_envtest(Path(assets)))
            if os.environ.get("KUBE_BIN"):
                theirs.append(measure_envtest(Path(os.environ["KUBE_BIN"])))
    print_medians(ours, theirs)
    for options in ("", "--masters=3", "--nodes=1000"):
        print_medians([measure_dev(*options.split()) for _ in range(rounds)])
    print_medians([measure_many(int(os.environ.get("CLUSTERS", "50")))])


main()
