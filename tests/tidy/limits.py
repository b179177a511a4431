#!/usr/bin/env python3
"""limits - makes docs/reference/limits.md from limits.in and the constants of the source, and compares it.

    tests/tidy/limits.py [--write]     --write: makes the page anew

In limits.in, {FILE NAME} stands for the number behind `NAME =` in that file, and {FILE NAME bytes} for a size.
Exit code 1 when the page differs, or a constant is gone.
"""
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TEMPLATE, PAGE = "tests/tidy/limits.in", "docs/reference/limits.md"
MARK = "<!-- Made by tests/tidy/limits.py --write from limits.in and the program's constants. Do not edit. -->\n"
PLACEHOLDER = re.compile(r"\{(\S+) ([^}]+?)( bytes)?\}")
MILLION = 1_000_000


def value_of(source: str, name: str) -> int:
    """Evaluates a constant with *, / and <<, from left to right. It may name other constants of its file."""
    found = re.findall(r"(?<!\w)" + r"\s+".join(map(re.escape, name.split())) + r" += ([\w */<']+)", source)
    if len(found) != 1:
        sys.exit(f"{TEMPLATE}: `{name}` is set {len(found)} times in its file")
    words = ["*", *found[0].replace("'", "").split()]
    value = 1
    for operator, word in zip(words[::2], words[1::2]):
        number = int(word) if word.isdigit() else value_of(source, word)
        value = value * number if operator == "*" else value // number if operator == "/" else value << number
    return value


def text_of(value: int, is_size: bool) -> str:
    if is_size:
        return f"{value / (1 << 20):g} MiB" if value >= 1 << 20 else f"{value / (1 << 10):g} KiB"
    return f"{value / MILLION:g} million" if value >= MILLION else f"{value:,}"


def fill(found: re.Match[str]) -> str:
    return text_of(value_of((ROOT / found[1]).read_text(encoding="utf-8"), found[2]), bool(found[3]))


def self_test() -> None:
    source = "enum { AB = 3 << 20, B = 2'000, C = B / 10 * 9 };"
    assert [value_of(source, name) for name in ("AB", "B", "C")] == [3 << 20, 2000, 1800]
    assert [text_of(3 << 19, True), text_of(2048, True), text_of(2048, False)] == ["1.5 MiB", "2 KiB", "2,048"]


def main() -> int:
    wanted = MARK + PLACEHOLDER.sub(fill, (ROOT / TEMPLATE).read_text(encoding="utf-8"))
    if sys.argv[1:] == ["--write"]:
        (ROOT / PAGE).write_text(wanted, encoding="utf-8")
    if (ROOT / PAGE).read_text(encoding="utf-8") != wanted:
        sys.exit(f"{PAGE} differs from the source; type tests/tidy/limits.py --write")
    return 0


if __name__ == "__main__":
    self_test()
    sys.exit(main())
