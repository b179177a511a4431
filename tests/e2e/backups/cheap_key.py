#!/usr/bin/env python3
"""cheap_key - gives a new repository of restic in a folder a key that opens at once.

    cheap_key.py RESTIC FOLDER     RESTIC_PASSWORD has the password

restic makes each of its calls compute for half a second, and a backup has twenty of them.
The format is that of restic's design document, "Keys, Encryption and MAC".
"""
import base64
import hashlib
import json
import os
import subprocess
import sys
from pathlib import Path


def aes(mode: str, key: bytes, text: bytes, *more: str) -> bytes:
    return subprocess.run(["openssl", "enc", mode, "-nopad", "-K", key.hex(), *more], input=text, capture_output=True, check=True).stdout


def poly1305(factor: bytes, mask: bytes, text: bytes) -> bytes:
    clamped, total = int.from_bytes(factor, "little") & 0x0FFFFFFC0FFFFFFC0FFFFFFC0FFFFFFF, 0
    for at in range(0, len(text), 16):
        total = (total + int.from_bytes(text[at:at + 16] + b"\1", "little")) * clamped % (2**130 - 5)
    return ((total + int.from_bytes(mask, "little")) % 2**128).to_bytes(16, "little")


def main(restic: str, folder: str) -> None:
    master = subprocess.run([restic, "-r", folder, "--no-cache", "--no-lock", "-q", "cat", "masterkey"], capture_output=True, check=True).stdout
    salt, nonce = os.urandom(64), os.urandom(16)
    key = hashlib.scrypt(os.environ["RESTIC_PASSWORD"].encode(), salt=salt, n=16, r=1, p=1, dklen=64)
    sealed = aes("-aes-256-ctr", key[:32], master, "-iv", nonce.hex())
    data = nonce + sealed + poly1305(key[48:], aes("-aes-128-ecb", key[32:48], nonce), sealed)
    old, = Path(folder, "keys").iterdir()
    text = json.dumps(json.loads(old.read_text(encoding="utf-8")) | {
        "N": 16, "r": 1, "p": 1, "salt": base64.b64encode(salt).decode(), "data": base64.b64encode(data).decode()}).encode()
    old.with_name(hashlib.sha256(text).hexdigest()).write_bytes(text)
    old.unlink()


if __name__ == "__main__":
    main(*sys.argv[1:])
