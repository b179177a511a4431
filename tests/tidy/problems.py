#!/usr/bin/env python3
"""problems - compares the table of problems with docs/reference/problems.md, and with the code that reports them.

    tests/tidy/problems.py [--write]     --write: makes the page anew

Exit code 1 when they differ.
"""
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TABLE, PAGE = "actors/shared/problems/problem_rows.h", "docs/reference/problems.md"
MARK = "<!-- The rest is made by tests/tidy/problems.py --write from the program's table. Do not edit. -->\n"
TEXT = r'((?:\s*"(?:[^"\\]|\\.)*")+)'
ROW = re.compile(rf'^// ---- ([^\n]*?) -+$|^PROBLEM_ROW\((\w+), "(\w+)", (\w+), "([^"]+)",{TEXT},{TEXT}\)', re.MULTILINE)
# A finding of a node (host_check.h) has its id as text.
FINDING = re.compile(r'"(\w+)",\s*(?:\w+ \? )?HOST_(?:WARNING|ERROR)|\.name = "(\w+)",\s*\.severity'
                     r'|(?:finding(?:->|\.)name =|FINDING|finding(?:_of)?\(me,|report\(findings,)\s+"(\w+)"')


def cell(literals: str) -> str:
    """Joins the string literals of C, and writes placeholders in capitals."""
    text = "".join(re.findall(r'"((?:[^"\\]|\\.)*)"', literals)).replace('\\"', '"')
    return re.sub(r"\{(\w+)\}", lambda found: found[1].upper(), text).replace("|", "\\|")


def tables(rows: list[tuple[str, ...]]) -> str:
    return "".join(f"\n## {heading}\n\n| id | severity | subject | what is wrong | next step |\n|---|---|---|---|---|\n" if heading
                   else f"| `{name}` | {severity.lower()} | {subject} | {cell(message)} | {cell(step)} |\n"
                   for heading, _, name, severity, subject, message, step in rows)


def main() -> int:
    table = (ROOT / TABLE).read_text(encoding="utf-8")
    rows = ROW.findall(table)
    assert sum(not row[0] for row in rows) == table.count("\nPROBLEM_ROW("), f"{TABLE} has a row of another form"
    page = (ROOT / PAGE).read_text(encoding="utf-8")
    wanted = page.partition(MARK)[0] + MARK + tables(rows)
    if sys.argv[1:] == ["--write"]:
        (ROOT / PAGE).write_text(page := wanted, encoding="utf-8")
    code = "".join(path.read_text(encoding="utf-8") for folder in ("actors", "cli", "runtime", "store")
                   for path in (ROOT / folder).rglob("*.[ch]") if path != ROOT / TABLE)
    used = set(re.findall(r'\bPROBLEM_(\w+)', code)) | set(re.findall(r'"(\w+)"', code))
    found = [f"no code reports {row[2]}" for row in rows if not row[0] and not used & {row[1], row[2]}]
    findings = {"".join(groups) for groups in FINDING.findall(code)}
    assert {"ModuleMissing", "VolumeStuck", "KernelOld"} <= findings
    found += [f"{TABLE} lacks {name}" for name in sorted(findings - {row[2] for row in rows})]
    if page != wanted:
        found.append(f"{PAGE} differs from {TABLE}; type tests/tidy/problems.py --write")
    for line in found:
        print(line)
    return bool(found)


if __name__ == "__main__":
    sys.exit(main())
