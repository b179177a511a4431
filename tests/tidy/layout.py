#!/usr/bin/env python3
"""layout - checks the folders of the source tree against the rules of docs/dev/layout.md.

Exit code 1 when a rule is broken. test_tidy.c checks the order of the layers.
"""
import graphlib
import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path, PurePosixPath

ROOT = Path(__file__).resolve().parents[2]
FIRST_RELEASE = "69f21e4"
PROGRAM_FOLDERS = ("actors/", "cli/", "runtime/", "store/")
DATA_FOLDERS = ("tests/fuzz/corpus/", "tests/golden/", "tests/data/", "tests/recorded/")
# The files directly in these folders define types that the subfolders use, and call the subfolders.
# Circles among the subfolders are still refused.
HUBS = ("runtime/api", "runtime/api/kinds", "actors/proxy", "actors/kubelet")
INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
# A path of this project in a text: "actors/dns/lookups.c", "tests/e2e/lab.sh".
PATH = re.compile(r"(?<![\w/.$}-])((?:actors|cli|runtime|store|tests|docs|scripts|proto|configs|cmake|packaging)"
                  r"/[\w/.-]*\.(?:c|h|cc|sh|py|md|proto|tsv|cmake|txt))\b(?![*/])")

PLACEHOLDER = re.compile(r"\.pb-c\.|NAME")  # generated, or an example

Includes = dict[str, list[str]]  # file -> files that it includes


def git(*words: str) -> list[str]:
    done = subprocess.run(["git", "-c", "safe.directory=*", "-C", str(ROOT), *words],
                          capture_output=True, text=True, check=False)
    return done.stdout.splitlines() if done.returncode == 0 else []


def read(name: str) -> str:
    return (ROOT / name).read_text(encoding="utf-8", errors="replace")


def folder_of(name: str) -> str:
    return str(PurePosixPath(name).parent)


def is_hub_edge(a: str, b: str) -> bool:
    return (a in HUBS and b.startswith(a + "/")) or (b in HUBS and a.startswith(b + "/"))


def check_circles(includes: Includes) -> list[str]:
    """Reports one circle of folders, with an include line for each step."""
    uses: dict[str, dict[str, str]] = defaultdict(dict)
    for name, headers in includes.items():
        for header in headers:
            a, b = folder_of(name), folder_of(header)
            if a != b and not is_hub_edge(a, b):
                uses[a][b] = f"{name} includes {header}"
    try:
        graphlib.TopologicalSorter(uses).prepare()
    except graphlib.CycleError as error:
        circle = error.args[1][::-1]
        return ["folders include each other: " + "; ".join(uses[a][b] for a, b in zip(circle, circle[1:]))]
    return []


def check_map(files: list[str], page: str) -> list[str]:
    """Each folder has a row "| `folder` | job | `file to read first` |"."""
    rows = dict(re.findall(r"^\| `([\w/]+)` \|.*\| `([\w.]+)` \|$", page, re.MULTILINE))
    folders = {folder_of(name) for name in files if name.startswith(PROGRAM_FOLDERS)}
    return ([f"docs/dev/layout.md has no row for {folder}" for folder in sorted(folders - set(rows))] +
            [f"docs/dev/layout.md names {folder}/{first}, which does not exist"
             for folder, first in rows.items() if f"{folder}/{first}" not in files])


def check_mirror(files: list[str]) -> list[str]:
    """A unit test that is named after one module lies in the mirror of that module's folder."""
    homes = defaultdict(set)
    for name in files:
        if name.startswith(PROGRAM_FOLDERS):
            homes[PurePosixPath(name).stem].add(folder_of(name))
    folders = set().union(*homes.values())
    complaints = []
    for name in files:
        if name.startswith("tests/unit/"):
            mirror = folder_of(name).removeprefix("tests/unit/")
            below = {home for home in homes[PurePosixPath(name).stem.removeprefix("test_")]
                     if f"{home}/".startswith(f"{mirror}/")}
            if mirror not in folders:
                complaints.append(f"{name}: the source has no folder {mirror}")
            elif len(below) == 1 and mirror not in below:
                complaints.append(f"{name} belongs into tests/unit/{below.pop()}")
    return complaints


def check_paths(texts: dict[str, str], files: list[str]) -> list[str]:
    known = set(files)
    return [f"{name} names {path}, which does not exist" for name, text in texts.items()
            for path in sorted(set(PATH.findall(text)) - known) if not PLACEHOLDER.search(path)]


def check_first_release(listed: list[str], files: list[str], released: list[str]) -> list[str]:
    """Files of the first release keep their names when they move. `released` is empty without a history."""
    names = {PurePosixPath(name).name for name in released}
    return [f"tests/tidy/first_release.txt: {name} " + ("is newer" if name in files else "does not exist")
            for name in listed if name not in files or (names and PurePosixPath(name).name not in names)]


def self_test() -> None:
    assert check_circles({"a/x.c": ["b/y.h"], "b/y.c": ["c/z.h"], "c/z.c": ["a/x.h"]})
    assert check_circles({"a/x.c": ["a/b/y.h"], "a/b/y.c": ["a/x.h"]})
    assert not check_circles({"runtime/api/x.c": ["runtime/api/b/y.h"], "runtime/api/b/y.c": ["runtime/api/x.h"]})
    assert len(check_map(["cli/a/x.c"], "| `cli/b` | job | `y.h` |")) == 2
    assert check_mirror(["cli/a/b/x.c", "cli/a/y.c", "tests/unit/cli/a/test_x.c"])
    assert check_paths({"page": "see `cli/x.c`"}, []) and not check_paths({"page": "see cli/x.c."}, ["cli/x.c"])
    assert check_first_release(["a/x.c"], ["a/x.c"], ["y.c"]) and not check_first_release(["a/x.c"], ["a/x.c"], ["x.c"])


def main() -> int:
    self_test()
    files = [name for name in git("ls-files", "--cached", "--others", "--exclude-standard") if (ROOT / name).is_file()]
    if not files:
        print("no git here: nothing was checked")
        return 77
    texts = {name: read(name) for name in files
             if not name.startswith(DATA_FOLDERS + ("tests/tidy/", "packaging/debian/changelog"))}
    includes = {name: [header for header in INCLUDE.findall(text) if header.startswith(PROGRAM_FOLDERS)]
                for name, text in texts.items() if name.startswith(PROGRAM_FOLDERS)}
    complaints = (check_circles(includes) + check_map(files, texts["docs/dev/layout.md"]) +
                  check_mirror(files) + check_paths(texts, files) +
                  check_first_release(read("tests/tidy/first_release.txt").split(), files,
                                      git("ls-tree", "-r", "--name-only", FIRST_RELEASE)))
    for line in complaints:
        print(line)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
