#!/usr/bin/python3
"""device_plugins - a device plugin and the node plugin of a DRA driver, for tests/e2e/node/test_devices.sh.

    device_plugins.py plugin ROOT FOLDER                       offers toy-0, toy-1 and toy-2 as example.com/toy
    device_plugins.py driver ROOT FOLDER NAME VERSION [SPEC]   SPEC: a CDI file that it keeps while it runs
    device_plugins.py register ROOT VERSION ENDPOINT RESOURCE  prints the kubelet's answer
    device_plugins.py list ROOT                                prints the devices of the node and of its pods

ROOT is the kubelet's rootDir. Each call is added to FOLDER/calls. It waits while FOLDER/hang names its method, and
fails while FOLDER/fail does. FOLDER/unhealthy names devices. The driver keeps a file FOLDER/prepared/CLAIM.
Messages are packed by hand, so the field numbers do not come from Troupe's schemas.
"""
import json
import os
import signal
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import grpc  # type: ignore

ROOT = Path(sys.argv[2])
TOYS = ["toy-0", "toy-1", "toy-2"]


# ---- protobuf
def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def pack(*fields: tuple[int, int | str | bytes]) -> bytes:
    out = b""
    for number, value in fields:
        data = value.encode() if isinstance(value, str) else value
        out += varint(number << 3) + varint(data) if isinstance(data, int) else varint(number << 3 | 2) + varint(len(data)) + data
    return out


def field(message: bytes, wanted: int) -> list[Any]:
    """Returns the values of one field: numbers or bytes."""
    rest, found = iter(message), []

    def read(first: int) -> int:
        return first if first < 128 else first & 127 | read(next(rest)) << 7

    for byte in rest:
        key, size = read(byte), read(next(rest))
        value = bytes(next(rest) for _ in range(size)) if key & 7 == 2 else size
        if key >> 3 == wanted:
            found.append(value)
    return found


def texts(message: bytes, wanted: int) -> list[str]:
    return [value.decode() for value in field(message, wanted)]


# ---- what the test controls
def named_in(name: str) -> list[str]:
    try:
        return (Path(sys.argv[3]) / name).read_text().split()
    except FileNotFoundError:
        return []


def step(method: str, about: list[str], context: Any) -> None:
    with (Path(sys.argv[3]) / "calls").open("a") as calls:
        print(method, *about, file=calls)
    while method in named_in("hang"):
        time.sleep(0.05)
    if method in named_in("fail"):
        context.abort(grpc.StatusCode.INTERNAL, "on purpose")


def follow_health(context: Any, message: Callable[[list[str]], bytes]) -> Iterator[bytes]:
    last = None
    while context.is_active():
        if last != (now := named_in("unhealthy")):
            yield message(last := now)
        time.sleep(0.1)


def serve(path: Path, services: dict[str, dict[str, Callable[[bytes, Any], Any]]]) -> Any:
    server = grpc.server(ThreadPoolExecutor(16))
    for name, methods in services.items():
        handlers = {method: (grpc.unary_stream_rpc_method_handler if "Watch" in method else grpc.unary_unary_rpc_method_handler)(call)
                    for method, call in methods.items()}
        server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler(name, handlers)])
    server.add_insecure_port(f"unix:{path}")
    server.start()
    return server


def ask(socket: str, method: str, request: bytes) -> bytes:
    # Go's clients send such an authority.
    with grpc.insecure_channel(f"unix:{ROOT / socket}", [("grpc.default_authority", str(ROOT / socket))]) as channel:
        return bytes(channel.unary_unary(method)(request, timeout=30))


def register(version: str, endpoint: str, resource: str) -> str:
    try:
        ask("device-plugins/kubelet.sock", "/v1beta1.Registration/Register", pack((1, version), (2, endpoint), (3, resource)))
    except grpc.RpcError as error:
        return str(error.details())
    return "registered"


# ---- the device plugin
def prefer(request: bytes, context: Any) -> bytes:
    wish = field(request, 1)[0]
    step("GetPreferredAllocation", texts(wish, 1), context)
    return pack((1, pack(*((1, toy) for toy in sorted(texts(wish, 1), reverse=True)[:field(wish, 3)[0]]))))


def allocate(request: bytes, context: Any) -> bytes:
    toys = sorted(texts(field(request, 1)[0], 1))
    step("Allocate", toys, context)
    return pack((1, pack((1, pack((1, "TOYS"), (2, ",".join(toys)))), (2, pack((1, "/manual"), (2, sys.argv[3]), (3, 1))),
                         *((3, pack((1, f"/dev/{toy}"), (2, "/dev/zero"), (3, "rw"))) for toy in toys))))


def pre_start(request: bytes, context: Any) -> bytes:
    step("PreStartContainer", sorted(texts(request, 1)), context)
    return b""


def list_toys(bad: list[str]) -> bytes:
    return pack(*((1, pack((1, toy), (2, "Unhealthy" if toy in bad else "Healthy"))) for toy in TOYS + TOYS[:1]))


def run_plugin() -> None:
    """Registers again whenever its socket is removed."""
    servers: list[Any] = []
    while True:
        path = ROOT / f"device-plugins/toy-{os.getpid()}-{len(servers)}.sock"
        servers.append(serve(path, {"v1beta1.DevicePlugin": {
            "GetDevicePluginOptions": lambda request, context: pack((1, 1), (2, 1)),
            "ListAndWatch": lambda request, context: follow_health(context, list_toys),
            "GetPreferredAllocation": prefer, "Allocate": allocate, "PreStartContainer": pre_start}}))
        while path.exists() and register("v1beta1", path.name, "example.com/toy") != "registered":
            time.sleep(0.1)
        while path.exists():
            time.sleep(0.1)


# ---- the DRA driver
def change_claims(method: str, request: bytes, context: Any) -> bytes:
    claim = field(request, 1)[0]
    name, mark = texts(claim, 3)[0], Path(sys.argv[3]) / "prepared" / texts(claim, 3)[0]
    if method == "Prepare":
        mark.touch()
    step(method, [name], context)
    if method == "Unprepare":
        mark.unlink(missing_ok=True)
    device = pack((1, "gpu"), (2, "pool"), (3, "gpu-0"), *([(4, f"lab{os.getppid()}.example/gpu=zero")] if "cdi" in name else []))
    return pack((1, pack((1, texts(claim, 2)[0]), (2, pack((1, device)) if method == "Prepare" else b""))))


def list_health(bad: list[str]) -> bytes:
    return pack((1, pack((1, pack((1, "pool"), (2, "gpu-0"))), (2, 2 if bad else 1), (4, 600), (5, "too hot" if bad else ""))))


def run_driver(name: str, version: str, spec: list[Path]) -> None:
    path = ROOT / f"plugins_registry/{name}.sock"
    (Path(sys.argv[3]) / "prepared").mkdir(exist_ok=True)
    for file in spec:
        file.parent.mkdir(exist_ok=True)
        file.write_text(json.dumps({"cdiVersion": "0.5.0", "kind": f"lab{os.getppid()}.example/gpu",
                                    "devices": [{"name": "zero", "containerEdits": {"env": ["GPU=zero"]}}]}))
    services: dict[str, dict[str, Callable[[bytes, Any], Any]]] = {
        "pluginregistration.Registration": {
            "GetInfo": lambda request, context: pack((1, "DRAPlugin"), (2, name), (3, str(path)), (4, f"{version}.DRAPlugin")),
            "NotifyRegistrationStatus": lambda request, context: b""},
        f"k8s.io.kubelet.pkg.apis.dra.{version}.DRAPlugin": {
            "NodePrepareResources": lambda request, context: change_claims("Prepare", request, context),
            "NodeUnprepareResources": lambda request, context: change_claims("Unprepare", request, context)}}
    if version == "v1":
        services["v1alpha1.DRAResourceHealth"] = {"NodeWatchResources": lambda request, context: follow_health(context, list_health)}
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    server = serve(path, services)
    signal.sigwait([signal.SIGTERM])
    for file in spec:
        file.unlink()
    server.stop(0)
    os._exit(0)


def print_devices() -> None:
    def lister(method: str) -> list[Any]:
        return field(ask("pod-resources/kubelet.sock", f"/v1.PodResourcesLister/{method}", b""), 1)

    print("node", *(texts(device, 2)[0] for device in lister("GetAllocatableResources")))
    for name in sorted(texts(pod, 1)[0] for pod in lister("List")):
        pod = field(ask("pod-resources/kubelet.sock", "/v1.PodResourcesLister/Get", pack((1, name), (2, "default"))), 1)[0]
        for container in field(pod, 3):
            print(name, *(texts(device, 2)[0] for device in field(container, 2)),
                  *(texts(device, 4)[0] for claim in field(container, 5) for device in field(claim, 4)))


if sys.argv[1] == "plugin":
    run_plugin()
elif sys.argv[1] == "driver":
    run_driver(sys.argv[4], sys.argv[5], [Path(file) for file in sys.argv[6:]])
elif sys.argv[1] == "register":
    print(register(*sys.argv[3:]))
else:
    print_devices()
