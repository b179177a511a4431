#!/usr/bin/env python3
"""add_ons - compares the import's table of known add-ons with docs/add-ons.md.

Each add-on has a row in the section that says how it was tested, and that row has its values.
Exit code 1 when they differ.
"""
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TABLE, PAGE = "actors/machine/import/import_add_ons.c", "docs/add-ons.md"
SECTIONS = {"IMPORT_BUILT_IN": "Built in", "ADD_ON_READ": "Only read", "ADD_ON_RUN": "run"}
NOT_RUN = "Not run"


def page_rows() -> list[tuple[str, list[str], str]]:
    """Returns the section, the names in the first cell and the text of each row."""
    rows, section = [], ""
    for line in (ROOT / PAGE).read_text(encoding="utf-8").splitlines():
        if line.startswith("## "):
            section = line[3:] if line[3:] in (NOT_RUN, *SECTIONS.values()) else "run"
        elif line.startswith("| ") and not line.startswith("| add-on |"):
            rows.append((section, [re.sub(r" \d.*", "", name) for name in line.split("|")[1].strip().split(", ")], line))
    return rows


def main() -> int:
    rows, findings = page_rows(), []
    add_ons = re.findall(r'\{\.name = "([^"]+)"(.*?)\},\n', (ROOT / TABLE).read_text(encoding="utf-8"), re.DOTALL)
    for name, fields in add_ons:
        wanted = next((section for word, section in SECTIONS.items() if word in fields), NOT_RUN)
        values = set("".join(re.findall(r'\.values = "([^"]*)"', fields)).split())
        text = next((line for section, names, line in rows if section == wanted and name in names), None)
        if text is None:
            findings.append(f'{name} has no row among those of "{wanted}"')
        elif wanted != SECTIONS["IMPORT_BUILT_IN"] and values != set(re.findall(r"[\w.]+=[\w/]+(?=`)", text.split("|")[-2])):
            findings.append(f"the row of {name} must have these values: {' '.join(sorted(values)) or 'none'}")
    findings += [f"{name} is not in {TABLE}" for section, names, _ in rows for name in names
                 if section == SECTIONS["ADD_ON_READ"] and name not in dict(add_ons)]
    for finding in findings:
        print(f"{PAGE}: {finding}")
    return 1 if findings or not add_ons else 0


if __name__ == "__main__":
    sys.exit(main())
