"""Runs a command while one address holds idle connections.

Usage: idle_connections.py SOURCE ADDRESS PORT:COUNT... -- COMMAND...
"""

import contextlib
import resource
import socket
import subprocess
import sys
import time


def main() -> int:
    end = sys.argv.index("--")
    source, address, *wanted = sys.argv[1:end]
    resource.setrlimit(resource.RLIMIT_NOFILE, (20000, 20000))
    peers = []
    for one in wanted:
        port, count = map(int, one.split(":"))
        for i in range(count):
            with contextlib.suppress(ConnectionResetError):
                peers.append(socket.create_connection((address, port), 10, (source, 0)))
            if i % 200 == 0:
                time.sleep(0.02)  # a full backlog would delay a connection by a second
    return subprocess.call(sys.argv[end + 1 :])


if __name__ == "__main__":
    sys.exit(main())
