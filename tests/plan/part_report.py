"""part_report - the lines that scripts/test prints. Pure."""
from part_jobs import Result
from part_table import Part


def word_of(result: Result) -> str:
    return "FAILED" if result.failed else "skipped" if result.skipped else "ok"


def is_over_budget(part: Part, result: Result) -> bool:
    return part.cpu_s is not None and result.cpu_s > part.cpu_s


def progress(seconds: int, ended: int, total: int, text: str) -> str:
    return f"{seconds // 60:3}:{seconds % 60:02} {f'{ended}/{total}':>7}  {text}"


def table(commit: str, parts: list[Part], results: dict[str, Result]) -> str:
    def row(*cells: object) -> str:
        return "{:<14} {:<30} {:<8} {:>7} {:>8} {:>12} {:>7}{}".format(*cells)

    lines = [row("commit", "part", "result", "checks", "seconds", "cpu seconds", "budget", "")]
    for part in parts:
        result = results.get(part.name)
        lines.append(row(commit, part.name, word_of(result), result.passed + result.failed, result.wall_s, result.cpu_s,
                         part.cpu_s or "", "  over" * is_over_budget(part, result)) if result else
                     row(commit, part.name, "not run", "", "", "", "", "").rstrip())
    return "\n".join(lines)


def summary(commit: str, parts: list[Part], results: dict[str, Result], seconds: int, logs: str) -> str:
    """Returns the failed checks, the table and the sums."""
    ran = [(part, results[part.name]) for part in parts if part.name in results]
    findings = [f"{logs}/{part.name}.log:\n{result.findings}\n" for part, result in ran if result.findings]
    labs = [(part, result) for part, result in ran if part.stage == "e2e" and part.cpu_s]
    over = [part.name for part, result in ran if is_over_budget(part, result)]
    lines = ["", *findings, table(commit, parts, results), "",
             f"This run took {seconds} s. The parts used {sum(result.cpu_s for _, result in ran)} s of processor time."]
    if labs:
        lines.append(f"Labs used {sum(result.cpu_s for _, result in labs)} s of their budget of "
                     f"{sum(part.cpu_s or 0 for part, _ in labs)} s.")
    if over:
        lines.append("Over budget: " + " ".join(over))
    passed, failed, skipped = (sum(getattr(result, name) for _, result in ran) for name in ("passed", "failed", "skipped"))
    if len(ran) < len(parts):
        lines.append(f"{len(parts) - len(ran)} of {len(parts)} parts have not run.")
    return "\n".join([*lines, f"{passed} passed, {failed} failed, {skipped} skipped"])
