#!/usr/bin/env python3
"""image_user.py FROM.tar TO.tar NAME USER [GROUPS [PROGRAM…]]: copies an image of scripts/images under another name.

The copy runs as USER. GROUPS becomes the text of its /etc/group. It has each PROGRAM in /bin.
"""

import hashlib
import io
import json
import sys
import tarfile
from pathlib import Path
from typing import Any


def tar_of(files: dict[str, bytes]) -> bytes:
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w") as tar:
        for path, data in files.items():
            member = tarfile.TarInfo(path)
            member.size = len(data)
            member.mode = 0o755 if path.startswith("bin/") else 0o644
            tar.addfile(member, io.BytesIO(data))
    return out.getvalue()


def main(source: str, target: str, name: str, user: str, groups: str = "", *programs: str) -> None:
    with tarfile.open(source) as tar:
        files: dict[str, bytes] = {
            member.name.removeprefix("./"): tar.extractfile(member).read()  # type: ignore[union-attr]
            for member in tar
            if member.isfile()
        }

    def replace(descriptor: dict[str, Any], value: dict[str, Any]) -> None:
        del files[blob(descriptor)]
        data = json.dumps(value).encode()
        descriptor.update(digest="sha256:" + hashlib.sha256(data).hexdigest(), size=len(data))
        files[blob(descriptor)] = data

    def blob(descriptor: dict[str, Any]) -> str:
        return "blobs/" + str(descriptor["digest"]).replace(":", "/")

    index = json.loads(files["index.json"])
    manifest = json.loads(files[blob(index["manifests"][0])])
    config = json.loads(files[blob(manifest["config"])])
    config["config"]["User"] = user
    added = {"bin/" + Path(program).name: Path(program).read_bytes() for program in programs}
    if groups:
        added["etc/group"] = groups.encode() + b"\n"
    if added:
        data = tar_of(added)
        layer = dict(manifest["layers"][0], digest="sha256:" + hashlib.sha256(data).hexdigest(), size=len(data))
        files[blob(layer)] = data
        manifest["layers"].append(layer)
        config["rootfs"]["diff_ids"].append(layer["digest"])
    replace(manifest["config"], config)
    replace(index["manifests"][0], manifest)
    index["manifests"][0]["annotations"] = {
        "io.containerd.image.name": f"docker.io/library/{name}:latest",
        "org.opencontainers.image.ref.name": "latest",
    }
    files["index.json"] = json.dumps(index).encode()
    with open(target, "wb") as out:
        out.write(tar_of(files))


if __name__ == "__main__":
    main(*sys.argv[1:])
