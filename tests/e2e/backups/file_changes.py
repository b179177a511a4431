#!/usr/bin/env python3
"""file_changes - changes the files of a folder in each way that a file can change, and describes a folder.

    file_changes.py count                   prints the number of ways
    file_changes.py make FOLDER SEED        fills the folder
    file_changes.py change FOLDER SEED N    makes the N-th change of that seed, and prints its name
    file_changes.py describe FOLDER         prints all that a backup must keep

Wherever it can, a change keeps the size and the mtime.
"""
import hashlib
import mmap
import os
import random
import stat
import sys
from collections.abc import Callable
from pathlib import Path

Change = Callable[[Path, random.Random], object]


def make(top: Path, draw: random.Random) -> None:
    for folder in (top / "a", top / "a" / "b", top / "c"):
        folder.mkdir()
        for number in range(8):
            (folder / f"file{number}").write_bytes(draw.randbytes(8192))
    (top / "link").symlink_to("a/file0")


def some_file(top: Path, draw: random.Random) -> Path:
    return draw.choice(sorted(path for path in top.rglob("file*") if path.is_file() and path.stat().st_size >= 8192))


def in_place(edit: Change) -> Change:
    def change(top: Path, draw: random.Random) -> None:
        file = some_file(top, draw)
        before = file.stat()
        edit(file, draw)
        os.utime(file, ns=(before.st_atime_ns, before.st_mtime_ns))
    return change


def overwrite(file: Path, draw: random.Random) -> None:
    with file.open("r+b") as opened:
        opened.write(draw.randbytes(9))


def write_mapped(top: Path, draw: random.Random) -> None:
    with some_file(top, draw).open("r+b") as opened, mmap.mmap(opened.fileno(), 0) as pages:
        pages[:9] = draw.randbytes(9)


def punch_hole(file: Path, _: random.Random) -> None:
    with file.open("r+b") as opened, mmap.mmap(opened.fileno(), 0) as pages:
        pages.madvise(mmap.MADV_REMOVE, 0, 4096)


def replace(file: Path, draw: random.Random) -> None:
    new = file.with_name("new")
    new.write_bytes(draw.randbytes(file.stat().st_size))
    new.rename(file)


def share_blocks(file: Path, draw: random.Random) -> None:
    """XFS and btrfs make a reflink."""
    with some_file(file.parent, draw).open("rb") as source, file.open("r+b") as target:
        os.copy_file_range(source.fileno(), target.fileno(), 4096, 4096, 0)


def swap_folders(top: Path, _: random.Random) -> None:
    (top / "a").rename(top / "swapped")
    (top / "c").rename(top / "a")
    (top / "swapped").rename(top / "c")


def redirect_link(top: Path, _: random.Random) -> None:
    before = (top / "link").lstat()
    (top / "link").unlink()
    os.symlink(b"a/fil\xff0", top / "link")
    os.utime(top / "link", ns=(before.st_atime_ns, before.st_mtime_ns), follow_symlinks=False)


CHANGES: dict[str, Change] = {
    "overwrite": in_place(overwrite),
    "mmap": write_mapped,
    "hole": in_place(punch_hole),
    "replace": in_place(replace),
    "reflink": in_place(share_blocks),
    "truncate": in_place(lambda file, _: os.truncate(file, 100)),
    "extend": in_place(lambda file, _: os.truncate(file, 1 << 24)),
    "mode": lambda top, draw: some_file(top, draw).chmod(0o4611),
    "owner": lambda top, draw: os.chown(some_file(top, draw), 7, 8),
    "attribute": lambda top, draw: os.setxattr(some_file(top, draw), "user.colour", b"blue"),
    "attribute-of-top": lambda top, _: os.setxattr(top, "user.colour", b"red"),
    "mtime": lambda top, draw: os.utime(some_file(top, draw), (0, 0)),
    "delete": lambda top, draw: some_file(top, draw).unlink(),
    "hard-link": lambda top, draw: (top / "c" / "twin").hardlink_to(some_file(top, draw)),
    "pipe": lambda top, _: os.mkfifo(top / "a" / "pipe"),
    "swap": swap_folders,
    "link": redirect_link,
}


def describe(top: Path) -> None:
    for path in [top, *sorted(top.rglob("*"))]:
        facts = path.lstat()
        content = hashlib.sha256(path.read_bytes()).hexdigest() if stat.S_ISREG(facts.st_mode) else ""
        colours = [os.getxattr(path, name) for name in os.listxattr(path, follow_symlinks=False) if name.startswith("user.")]
        print(path.relative_to(top), oct(facts.st_mode), facts.st_uid, facts.st_gid, colours,
              ascii(os.readlink(path)) if path.is_symlink() else "", *((content, facts.st_mtime_ns, facts.st_nlink) if content else ()))


def main(verb: str, folder: str = "", seed: str = "", number: str = "") -> None:
    if verb == "count":
        print(len(CHANGES))
    elif verb == "make":
        make(Path(folder), random.Random(seed))
    elif verb == "change":
        name = random.Random(seed).sample(sorted(CHANGES), len(CHANGES))[int(number)]
        CHANGES[name](Path(folder), random.Random(f"{seed} {number}"))
        print(name)
    else:
        describe(Path(folder))


if __name__ == "__main__":
    main(*sys.argv[1:])
