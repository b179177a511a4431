#!/usr/bin/env python3
"""Prints which paths the user of a confined process can open in that process' mount namespace.

Usage: privileges.py PID PATH...
"""
import os
import socket
import sys


def can_open(path: str) -> bool:
    try:
        if path.endswith(".sock"):
            socket.socket(socket.AF_UNIX).connect(path)
        else:
            os.close(os.open(path, os.O_RDONLY))
    except OSError:
        return False
    return True


def main() -> None:
    with open(f"/proc/{sys.argv[1]}/status", encoding="ascii") as status:
        user = next(int(line.split()[1]) for line in status if line.startswith("Uid:"))
    os.chroot(f"/proc/{sys.argv[1]}/root")
    os.chdir("/")
    os.setgroups([])
    os.setgid(user)
    os.setuid(user)
    for path in sys.argv[2:]:
        if can_open(path):
            print(path)


main()
