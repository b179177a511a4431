#!/usr/bin/python3
"""csi_driver - the node part of a CSI driver, which records its calls and checks their order.

    csi_driver.py NAME NODE ROOT DATA FOLDER      ROOT and DATA are the kubelet's

A volume is FOLDER/volumes/HANDLE, and is bind-mounted. The driver keeps no state but the mounts.
FOLDER/calls gets a line for each call, and a line that begins with FAULT for each broken rule.
Files in FOLDER change what it does:

    hold-METHOD     the call has its effect, and is answered only when the file is gone
    fail-METHOD     the call fails with the status code that the file names, without an effect
    limit, zone     for NodeGetInfo

A handle that begins with "dead" gets a file system that never answers. Block volumes are FOLDER/device.
"""
import ctypes
import hashlib
import importlib
import os
import stat
import sys
import threading
import time
from collections import defaultdict
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

grpc: Any = importlib.import_module("grpc")  # it has no type annotations
NAME, NODE = sys.argv[1:3]
ROOT, DATA, FOLDER = map(Path, sys.argv[3:6])
MS_RDONLY, MS_REMOUNT, MS_BIND, MNT_DETACH = 1, 32, 4096, 2
libc = ctypes.CDLL(None, use_errno=True)
busy: set[str] = set()
Fields = dict[int, list[Any]]


# ---- protobuf, by the field numbers of the specification -------------------------------------------
def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def field(number: int, value: int | str | bytes) -> bytes:
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    data = value.encode() if isinstance(value, str) else value
    return varint(number << 3 | 2) + varint(len(data)) + data


def parse(data: bytes) -> Fields:
    fields: Fields = defaultdict(list)
    at = 0

    def number() -> int:
        nonlocal at
        at += 1
        return data[at - 1] if data[at - 1] < 128 else data[at - 1] & 127 | number() << 7

    while at < len(data):
        tag, value = number(), number()
        fields[tag >> 3].append(data[at:at + value] if tag & 7 == 2 else value)
        at += value if tag & 7 == 2 else 0
    return fields


def text(fields: Fields, number: int) -> str:
    return str(b"".join(fields[number]).decode())


def pairs(fields: Fields, number: int) -> str:
    return ",".join(sorted(f"{text(entry, 1)}={text(entry, 2)}" for entry in map(parse, fields[number])))


def capability(fields: Fields, number: int) -> str:
    whole = parse(fields[number][0])
    mode = parse(whole[3][0])[1][0]
    if whole[1]:
        return f"mode={mode} block"
    how = parse(whole[2][0])
    return f"mode={mode} fs={text(how, 1)} flags={b','.join(how[2]).decode()}"


# ---- the machine -----------------------------------------------------------------------------------
def log(line: str) -> None:
    with open(FOLDER / "calls", "a", encoding="utf-8") as calls:
        calls.write(line + "\n")


def need(condition: object, complaint: str) -> None:
    if not condition:
        log(f"FAULT {complaint}")


def setting(name: str, default: str) -> str:
    return (FOLDER / name).read_text().strip() if (FOLDER / name).exists() else default


def mount_points(handle: str = "") -> list[str]:
    """Returns where that volume, or anything, is mounted."""
    rows = [line.split() for line in Path("/proc/self/mountinfo").read_text().splitlines()]
    return [row[4] for row in rows if not handle or row[3].endswith(f"/volumes/{handle}")]


def mount(source: str, target: str, kind: str, flags: int, options: str = "") -> None:
    if libc.mount(source.encode(), target.encode(), kind.encode(), flags, options.encode()):
        raise OSError(ctypes.get_errno(), f"mount {target}")


def unmount(path: str) -> None:
    if path in mount_points():
        libc.umount2(path.encode(), MNT_DETACH)


def volume(handle: str) -> Path:
    (FOLDER / "volumes" / handle).mkdir(parents=True, exist_ok=True)
    return FOLDER / "volumes" / handle


def need_record(path: str) -> None:
    need((DATA / "mounts" / hashlib.sha256(path.encode()).hexdigest()).exists(), f"no record of {path}")


# ---- calls -----------------------------------------------------------------------------------------
def stage(r: Fields) -> bytes:
    handle, path = text(r, 1), text(r, 3)
    log(f"stage {handle} {capability(r, 4)} attached={pairs(r, 2)} secrets={pairs(r, 5)} at {path}")
    need_record(path)
    if path not in mount_points():
        mount(str(volume(handle)), path, "", MS_BIND)
    return b""


def publish(r: Fields) -> bytes:
    handle, staged, path = text(r, 1), text(r, 3), text(r, 4)
    log(f"publish {handle} {capability(r, 5)} ro={len(r[6])} secrets={pairs(r, 7)} context={pairs(r, 8)} at {path}")
    need_record(path)
    need(staged in mount_points(handle) if staged else handle.startswith("csi-"), f"{handle} is not staged")
    if "block" in capability(r, 5):
        if not os.path.exists(path):
            os.mknod(path, stat.S_IFBLK | 0o600, (FOLDER / "device").stat().st_rdev)
    elif path not in mount_points():
        Path(path).mkdir(exist_ok=True)
        if handle.startswith("dead"):
            mount("dead", path, "fuse", 0, f"fd={os.open('/dev/fuse', os.O_RDWR)},rootmode=40000,user_id=0,group_id=0")
        else:
            mount(staged or str(volume(handle)), path, "", MS_BIND)
        if r[6]:
            mount("", path, "", MS_BIND | MS_REMOUNT | MS_RDONLY)
    return b""


def unpublish(r: Fields) -> bytes:
    handle, path = text(r, 1), text(r, 2)
    log(f"unpublish {handle} at {path}")
    need_record(path)
    need(not any(f.name[len("in-use-"):] in path for f in volume(handle).glob("in-use-*")), f"{path} is in use")
    unmount(path)
    return b""


def unstage(r: Fields) -> bytes:
    handle, path = text(r, 1), text(r, 2)
    log(f"unstage {handle} at {path}")
    need(set(mount_points(handle)) <= {path}, f"{handle} is still mounted at {mount_points(handle)}")
    unmount(path)
    return b""


def expand(r: Fields) -> bytes:
    log(f"expand {text(r, 1)} to {parse(r[3][0])[1][0]} secrets={pairs(r, 6)}")
    need({text(r, 2), text(r, 4)} <= set(mount_points(text(r, 1))), f"{text(r, 1)} is not mounted")
    return b""


def node_info(_: Fields) -> bytes:
    zone = field(1, field(1, "csi.test/zone") + field(2, setting("zone", "a")))
    return field(1, f"id-of-{NODE}") + field(2, int(setting("limit", "0"))) + field(3, zone)


def registered(r: Fields) -> bytes:
    log("registered" if r[1] else f"refused: {text(r, 2)}")
    return b""


METHODS: dict[str, Callable[[Fields], bytes]] = {
    "GetInfo": lambda _: field(1, "CSIPlugin") + field(2, NAME) + field(3, f"{ROOT}/plugins/{NAME}.sock") + field(4, "1.0.0"),
    "NotifyRegistrationStatus": registered,
    "NodeGetInfo": node_info,
    "NodeGetCapabilities": lambda _: b"".join(field(1, field(1, field(1, one))) for one in (1, 2, 3, 5)),
    "NodeGetVolumeStats": lambda _: field(1, field(1, 600) + field(2, 1000) + field(3, 400) + field(4, 1)),
    "NodeStageVolume": stage, "NodePublishVolume": publish, "NodeExpandVolume": expand,
    "NodeUnpublishVolume": unpublish, "NodeUnstageVolume": unstage,
}


def serve(method: str, data: bytes, context: Any) -> bytes:
    request = parse(data)
    handle = text(request, 1) if method.endswith("Volume") else ""
    if code := setting(f"fail-{method}", ""):
        log(f"failed {method} {handle}")
        context.abort(grpc.StatusCode[code], "as the test wants")
    need(handle not in busy, f"two calls at once for {handle}")
    busy.update({handle} - {""})
    try:
        reply = METHODS[method](request)
    finally:
        busy.discard(handle)
    if (FOLDER / f"hold-{method}").exists():
        log(f"holds {method} {handle}")
    while (FOLDER / f"hold-{method}").exists() and context.is_active():
        time.sleep(0.05)
    return reply


class Service:
    def service(self, details: Any) -> Any:
        service, method = details.method.split("/")[1:]
        if service not in ("csi.v1.Node", "pluginregistration.Registration") or method not in METHODS:
            return None
        return grpc.unary_unary_rpc_method_handler(lambda data, context: serve(method, data, context))


def main() -> None:
    server = grpc.server(ThreadPoolExecutor(16), handlers=[Service()])
    server.add_insecure_port(f"unix:{ROOT}/plugins/{NAME}.sock")
    server.add_insecure_port(f"unix:{ROOT}/plugins_registry/{NAME}-reg.sock")
    server.start()
    threading.Event().wait()


if __name__ == "__main__":
    main()
