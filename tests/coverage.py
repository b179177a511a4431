#!/usr/bin/env python3
"""coverage BUILD - prints the share of lines that ran, for each folder. `scripts/test --coverage` calls it.

BUILD/missed.txt gets a line for each file, with the numbers of the lines that did not run.
"""
import json
import subprocess
import sys
from collections import Counter, defaultdict
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
PROGRAM_FOLDERS = ("actors", "cli", "runtime", "store")

Lines = dict[int, bool]  # line number -> it ran


def read_counts(build: Path) -> dict[Path, Lines]:
    """A header's lines count as run if they ran in any object. An object that never ran has no .gcda."""
    files: dict[Path, Lines] = defaultdict(dict)
    notes = [str(path) for path in (build / "CMakeFiles").rglob("*.gcno")]
    if not notes:
        sys.exit(f"coverage: {build} has no object that was built with --coverage")
    output = subprocess.run(["gcov", "--json-format", "--stdout", *notes], capture_output=True, text=True, check=True)
    for report in map(json.loads, output.stdout.splitlines()):
        for file in report["files"]:
            path = (build / file["file"]).resolve()
            if any(path.is_relative_to(ROOT / folder) for folder in PROGRAM_FOLDERS) and path.exists():
                lines = files[path.relative_to(ROOT)]
                for line in file["lines"]:
                    lines[line["line_number"]] = lines.get(line["line_number"], False) or line["count"] > 0
    return files


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    build = Path(sys.argv[1])
    ran: Counter[str] = Counter()
    total: Counter[str] = Counter()
    missed = []
    for path, lines in sorted(read_counts(build).items()):
        for folder in (str(path.parent), "total"):
            ran[folder] += sum(lines.values())
            total[folder] += len(lines)
        if not all(lines.values()):
            missed.append(f"{path}: {' '.join(str(number) for number in sorted(lines) if not lines[number])}\n")
    (build / "missed.txt").write_text("".join(missed), encoding="utf-8")
    for folder in sorted(+total):
        print(f"{folder:36} {100 * ran[folder] // total[folder]:3} % of {total[folder]:6} lines")
    print(f"The lines that did not run are in {build / 'missed.txt'}.")
    if not ran["total"]:
        sys.exit("coverage: no line ran")


if __name__ == "__main__":
    main()
