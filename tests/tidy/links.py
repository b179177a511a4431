#!/usr/bin/env python3
"""links - checks the links of all Markdown files, and that the manual's index names each page."""
import os
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
INDEX = "docs/README.md"
FENCE = re.compile(r"^```.*?^```", re.MULTILINE | re.DOTALL)
LINK = re.compile(r"\]\((?![a-z]+:)([^)#\s]*)(?:#([^)\s]+))?\)")


def anchor_of(heading: str, separator: str = "-") -> str:
    """Returns the anchor that GitHub gives a heading."""
    return re.sub(r"[^\w\- ]", "", heading.strip().lower()).replace(" ", separator)


def anchors_of(text: str) -> list[str]:
    return [anchor_of(heading) for heading in re.findall(r"^#+ (.*)", FENCE.sub("", text), re.MULTILINE)]


def links_of(name: str, text: str) -> list[tuple[str, str]]:
    """Returns path and anchor of each link. Paths begin at the root of the repository."""
    prose = re.sub(r"`[^`\n]*`", "", FENCE.sub("", text))
    return [(os.path.normpath(Path(name).parent / path) if path else name, anchor)
            for path, anchor in LINK.findall(prose)]


def check(pages: dict[str, str]) -> list[str]:
    anchors = {name: anchors_of(text) for name, text in pages.items()}
    complaints = []
    for name, text in pages.items():
        for path, anchor in links_of(name, text):
            if path not in pages and not (ROOT / path).exists():
                complaints.append(f"{name}: {path} does not exist")
            elif anchor and anchors.get(path, []).count(anchor) != 1:
                complaints.append(f"{name}: {path} must have one heading #{anchor}")
    listed = {path for path, _ in links_of(INDEX, pages[INDEX])} | {INDEX}
    return complaints + [f"{INDEX} lacks {name}" for name in pages
                         if os.path.dirname(name) == "docs" and name not in listed]


def read_pages() -> dict[str, str]:
    names = subprocess.run(["git", "-c", "safe.directory=*", "ls-files", "-co", "--exclude-standard", "*.md"],
                           cwd=ROOT, capture_output=True, text=True, check=True).stdout.split()
    return {name: (ROOT / name).read_text(encoding="utf-8") for name in names if (ROOT / name).exists()}


def self_test() -> None:
    assert not check({INDEX: "[a](a.md#the-apis-port)", "docs/a.md": "## The API's `port`"})
    assert len(check({INDEX: "[b](b.md) [c](#c)\n```\n# c\n```", "docs/a.md": ""})) == 3


if __name__ == "__main__":
    self_test()
    if not (ROOT / ".git").exists():
        print("no git here: nothing was checked")
        sys.exit(77)
    sys.exit("\n".join(check(read_pages())) or 0)
