#!/usr/bin/env python3
"""Keeps the calls that start a child process in runtime/linux/spawn.c."""
import re
import sys
from pathlib import Path

from paths import NO_CODE

ROOT = Path(__file__).resolve().parents[2]
CALL = re.compile(r"(?<![\w.>])(v?fork|posix_spawnp?|popen|system|daemon)\(")
# keeper.c lies in a layer below spawn.c.
ALLOWED = {"spawn.c", "keeper.c"}


def calls_in(source: str) -> set[str]:
    return set(CALL.findall(NO_CODE.sub("", source)))


def main() -> int:
    assert calls_in("pid = fork(); spawn_fork(&c); // popen(x)") == {"fork"}
    complaints = [f"{path.relative_to(ROOT)} calls {call}: use spawn_start or spawn_fork of "
                  "runtime/linux/spawn.h"
                  for folder in ["runtime", "store", "actors", "cli"]
                  for path in sorted((ROOT / folder).rglob("*.c")) if path.name not in ALLOWED
                  for call in sorted(calls_in(path.read_text()))]
    for line in complaints:
        print(line)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
