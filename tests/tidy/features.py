#!/usr/bin/env python3
"""features - checks that each row of features.tsv names a test or a documented difference that exists.

Exit code 1 when a file lacks the text of its row.
"""
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TABLE = ROOT / "tests/tidy/features.tsv"
DIFFERENCES = "docs/kubernetes.md"


def complaint(names: str, file: str = DIFFERENCES, text: str = "") -> str:
    content = (ROOT / file).read_text(encoding="utf-8") if (ROOT / file).is_file() else ""
    wanted = [text] if text else [f"`{name}`" for name in names.split()]
    return "".join(f"{names}: {file} lacks {part}\n" for part in wanted if part not in content)


def main() -> int:
    rows = [line.split("\t") for line in TABLE.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")]
    complaints = "".join(complaint(*row) for row in rows)
    print(complaints, end="")
    return 1 if complaints or not rows else 0


if __name__ == "__main__":
    sys.exit(main())
