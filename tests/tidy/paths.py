#!/usr/bin/env python3
"""Keeps calls by path, and signals by pid, out of the code of a node.

A pod can change a path, and can get a pid, between two calls. So this code uses descriptors
(runtime/io/beneath.h, runtime/linux/own_process.h). trusted_paths.txt lists the exceptions.
"""
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDERS = ["actors/kubelet", "actors/proxy/ingress", "runtime/linux", "actors/machine/compare",
           "actors/steps/volume", "actors/shared/restic", "actors/shared/host"]
TABLE = "tests/tidy/trusted_paths.txt"
BY_PATH = """open fopen creat opendir scandir glob nftw fts_open stat lstat statfs statvfs access
    realpath readlink chmod chown lchown truncate utimes mkdir mkfifo mknod rmdir unlink remove rename
    link symlink mount umount umount2 chdir chroot inotify_add_watch setxattr getxattr fchmodat
    fs_read fs_read_start fs_number_after fs_replace fs_replace_unsynced fs_create fs_write
    fs_make_dirs tree_remove tree_removal_new host_remove_folder mountinfo_open kill killpg
    pidfd_open""".split()
CALL = re.compile(r"(?<![\w.>])(" + "|".join(BY_PATH) + r")\((?!beneath_path\()|\b(AT_FDCWD)\b")
FOLLOWS_LINKS = re.compile(r"\b(openat|fstatat|fchownat)\((?![^;]*(?:NOFOLLOW|AT_EMPTY_PATH))")
NO_CODE = re.compile(r"""//.*|'(?:\\.|[^'\\])'|"(?:\\.|[^"\\])*\"""")


def calls_in(source: str) -> set[str]:
    code = NO_CODE.sub("", source)
    return {"".join(found) for found in CALL.findall(code)} | set(FOLLOWS_LINKS.findall(code))


def read_table() -> dict[str, set[str]]:
    lines = (ROOT / TABLE).read_text().splitlines()
    rows = [line.split() for line in lines if line and not line.startswith("#")]
    return {row[0]: set(row[1:]) for row in rows}


def main() -> int:
    assert calls_in('chmod(p, 0); x->open(p); // kill(1)\nf("stat(");') == {"chmod"}
    assert calls_in("chmod(beneath_path(fd).text, 0); openat(d, n, O_NOFOLLOW);") == set()
    assert calls_in("openat(AT_FDCWD, n, 0);") == {"openat", "AT_FDCWD"}
    found = {str(path.relative_to(ROOT)): calls_in(path.read_text())
             for folder in FOLDERS for path in (ROOT / folder).rglob("*.c")}
    allowed = read_table()
    complaints = []
    for file in sorted(found.keys() | allowed.keys()):
        calls, listed = found.get(file, set()), allowed.get(file, set())
        if calls - listed:
            complaints.append(f"{file} uses {' '.join(sorted(calls - listed))}: use a descriptor, "
                              f"or say in {TABLE} why no pod can change the path")
        if listed - calls:
            complaints.append(f"{TABLE}: {file} no longer uses {' '.join(sorted(listed - calls))}")
    for line in complaints:
        print(line)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
