#!/usr/bin/env python3
"""lengths - limits the words of the manual, of each of its pages, and of each paragraph.

The manual is docs/*.md and docs/reference, without the generated pages and the known issues:
a limit there would keep faults unlisted. Words are counted as by `wc -w`.
An item of a list and a cell of a table count as paragraphs. Rare cases belong in docs/dev/cases.
"""
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MANUAL_WORDS_MAX, PAGE_WORDS_MAX, PARAGRAPH_WORDS_MAX = 42_000, 2_500, 80
GENERATED = re.compile(r"^<!-- .* Do not edit\. -->$", re.MULTILINE)
FENCE = re.compile(r"^```.*?^```", re.MULTILINE | re.DOTALL)
PARAGRAPH_END = re.compile(r"\n\s*\n|\n *(?:-|\d+\.) |(?:^| )\|(?= |$)", re.MULTILINE)


def count(text: str) -> int:
    return len(text.split())


def check(pages: dict[str, str]) -> list[str]:
    written = {name: text for name, text in pages.items() if not GENERATED.search(text)}
    complaints = []
    for name, text in written.items():
        if count(text) > PAGE_WORDS_MAX:
            complaints.append(f"{name} has {count(text)} words; the limit is {PAGE_WORDS_MAX}")
        complaints += [f"{name}: \"{part.strip()[:40]}…\" has {count(part)} words; the limit is {PARAGRAPH_WORDS_MAX}"
                       for part in PARAGRAPH_END.split(FENCE.sub("", text)) if count(part) > PARAGRAPH_WORDS_MAX]
    total = sum(count(text) for text in written.values())
    if total > MANUAL_WORDS_MAX:
        complaints.append(f"the manual has {total} words; the limit is {MANUAL_WORDS_MAX}")
    return complaints


def read_pages() -> dict[str, str]:
    paths = sorted([*ROOT.glob("docs/*.md"), *ROOT.glob("docs/reference/*.md")])
    return {str(path.relative_to(ROOT)): path.read_text(encoding="utf-8") for path in paths
            if path.name != "known-issues.md"}


def self_test() -> None:
    full = "a " * PARAGRAPH_WORDS_MAX
    page = "a\n\n" * PAGE_WORDS_MAX
    assert not check({"a": f"{full}\n\n{full}\n- {full}\n1. {full}\n\n| {full}| {full}|\n```\n{full}a\n```", "b": page})
    assert not check({"a": f"<!-- Made by b. Do not edit. -->\n{page}"})
    assert len(check({"a": f"{full}\na", "b": page + "a"})) == 2
    assert len(check({str(number): page for number in range(MANUAL_WORDS_MAX // PAGE_WORDS_MAX + 1)})) == 1


if __name__ == "__main__":
    self_test()
    sys.exit("\n".join(check(read_pages())) or 0)
