#!/usr/bin/env python3
"""metrics - compares the metrics in the code with the tables of docs/reference/metrics.md.

It also checks that the alert rules and the dashboard in configs/monitoring use only these.
Exit code 1 when they differ.
"""
import json
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MANUAL = "docs/reference/metrics.md"
# cAdvisor's families are not listed: their names are that project's.
IN_CODE = re.compile(r'\b(?:actor_count|actor_gauge|metrics_add_(?:counter|gauge|histogram))\([^";{]*"(\w+)'
                     r'|(?:FAMILY\("|# TYPE )(troupe_\w+)|\{"(kubelet_\w+)",')
ROW = re.compile(r"^\| (`[a-z_]+`(?:, `[a-z_]+`)*) \|", re.MULTILINE)
# What an expression has besides metrics: labels, ranges, lists of labels, functions, variables.
NO_METRIC = re.compile(r"\{[^}]*\}|\[[^]]*\]|\b(?:by|without|on|ignoring) ?\([^)]*\)|\w+\(|\$\w+")
OPERATORS = {"and", "or", "unless", "bool", "sum", "max", "min", "count", "offset"}


def read(name: str) -> str:
    return (ROOT / name).read_text(encoding="utf-8")


def names_in_code() -> set[str]:
    sources = [path for folder in ("actors", "cli", "runtime", "store") for path in (ROOT / folder).rglob("*.c")]
    return {"".join(groups) for path in sources for groups in IN_CODE.findall(path.read_text(encoding="utf-8"))}


def names_in_manual() -> set[str]:
    tables = read(MANUAL).partition("## Kubernetes' metrics")[2]
    return {name for cell in ROW.findall(tables) for name in re.findall(r"\w+", cell)}


def names_in(expression: str) -> set[str]:
    words = set(re.findall(r"\b[a-z]\w*", NO_METRIC.sub(" ", expression))) - OPERATORS
    return {re.sub(r"(?<=_seconds)_(?:bucket|sum|count)$", "", word) for word in words}


def expressions() -> dict[str, list[str]]:
    alerts, dashboard = "configs/monitoring/alerts.yaml", "configs/monitoring/dashboard.json"
    panels = json.loads(read(dashboard))["panels"]
    return {alerts: re.findall(r"^ *expr: (.*)", read(alerts), re.MULTILINE),
            dashboard: [target["expr"] for panel in panels for target in panel["targets"]]}


def main() -> int:
    assert names_in('sum by (a) (rate(x_seconds_bucket{b="c"}[5m])) > 1 or y') == {"x_seconds", "y"}
    code, manual = names_in_code(), names_in_manual()
    complaints = [f"{MANUAL} lacks {name}" for name in sorted(code - manual)]
    complaints += [f"{MANUAL} has {name}, which the code lacks" for name in sorted(manual - code)]
    for file, found in expressions().items():
        complaints += [f"{file}: \"{one}\" has no metric" for one in found if not names_in(one)]
        used = {name for one in found for name in names_in(one)}
        complaints += [f"{file} uses {name}, which the code lacks" for name in sorted(used - code)]
    for line in complaints:
        print(line)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
