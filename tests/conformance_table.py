#!/usr/bin/env python3
"""conformance_table.py [--reasons FILE] REPORT...: counts the results of Kubernetes' conformance suite.

Tests that did not pass are listed in a table.

A REPORT is a junit_01.xml that the suite wrote (--report-dir). Of several reports the last one that ran a test
counts, so a run can be split into batches and failed tests can be run again. A test that no report ran to its end is
"not run".
FILE has lines "REGEX<TAB>REASON": the first expression that matches a test's name explains why it failed or was not
run. Other failures are explained by the first line of their message.
"""

import argparse
import re
import sys
import xml.etree.ElementTree as ElementTree
from collections import Counter
from pathlib import Path

RESULTS = ("pass", "fail", "not run")
REASON_MAX = 160


def first_line(message: str) -> str:
    """The message's first line that says something, short and without a time stamp."""
    for line in message.splitlines():
        line = re.sub(r"^\[(FAILED|PANICKED|TIMEDOUT)\]|\s+(at|In \[).*$", "", line.strip()).strip()
        if line:
            return line if len(line) <= REASON_MAX else line[: REASON_MAX - 1] + "…"
    return ""


def read_report(path: Path) -> dict[str, tuple[str, str]]:
    """Result and message of each conformance test in one report."""
    results = {}
    for case in ElementTree.parse(path).iter("testcase"):
        name = case.get("name", "").removeprefix("[It] ")
        if "[Conformance]" not in name:
            continue
        name = name[: name.index("[Conformance]") + len("[Conformance]")]  # labels may follow
        failure = next((e for e in (case.find("failure"), case.find("error")) if e is not None), None)
        text = "" if failure is None else failure.text or failure.get("message") or ""
        if "Interrupted by" in text or "[INTERRUPTED]" in text:
            results[name] = ("not run", "")
        elif failure is not None:
            results[name] = ("fail", first_line(text))
        else:
            results[name] = ("pass" if case.find("skipped") is None else "not run", "")
    return results


def merge(reports: list[dict[str, tuple[str, str]]]) -> dict[str, tuple[str, str]]:
    merged: dict[str, tuple[str, str]] = {}
    for report in reports:
        for name, result in report.items():
            if result[0] != "not run" or name not in merged:
                merged[name] = result
    return merged


def read_reasons(path: Path) -> list[tuple[re.Pattern[str], str]]:
    lines = [line.split("\t", 1) for line in path.read_text().splitlines() if "\t" in line and line[0] != "#"]
    return [(re.compile(pattern), reason) for pattern, reason in lines]


def table(results: dict[str, tuple[str, str]], reasons: list[tuple[re.Pattern[str], str]]) -> str:
    count = Counter(result for result, _ in results.values())
    lines = [", ".join(f"{count[result]} {result}" for result in RESULTS) + f", of {len(results)}.", ""]
    others = sorted(name for name, (result, _) in results.items() if result != "pass")
    if others:
        lines += ["| test | result | why |", "|---|---|---|"]
    for name in others:
        result, reason = results[name]
        reason = next((text for pattern, text in reasons if pattern.search(name)), reason)
        cells = [name.removesuffix(" [Conformance]"), result, reason]
        lines.append("| " + " | ".join(cell.replace("|", "\\|").replace("<", "&lt;") for cell in cells) + " |")
    return "\n".join(lines)


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", 1)[0])
    parser.add_argument("--reasons", type=Path)
    parser.add_argument("reports", type=Path, nargs="+", metavar="REPORT")
    arguments = parser.parse_args()
    try:
        results = merge([read_report(path) for path in arguments.reports])
        reasons = read_reasons(arguments.reasons) if arguments.reasons else []
    except (OSError, ElementTree.ParseError, re.error) as error:
        sys.exit(f"conformance_table.py: {error}")
    if not results:
        sys.exit("conformance_table.py: no conformance test in these reports")
    print(table(results, reasons))


if __name__ == "__main__":
    main()
