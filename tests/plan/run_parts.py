"""run_parts - the program behind scripts/test, whose head describes the options."""
import argparse
import fcntl
import os
import re
import shutil
import signal
import subprocess
import sys
from dataclasses import replace
from pathlib import Path
from typing import Optional

import part_report
from frozen_copy import freeze, git, load_passed, save_if_passed
from part_jobs import Jobs, Result
from part_table import (PREPARATIONS, STAGES, TIERS, Part, affected_by, matching, of_tiers, parse_folders, parse_parts,
                        with_needs)

ROOT = Path(__file__).resolve().parents[2]
LOGS = ROOT / "build/log"
SHARD_S = 98 * 60  # leaves two minutes for the labs to clean up
UNKNOWN_WALL_S = 20 * 60
IDLE_STAGES = ("build", "simulate", "fuzz", "lint")  # they depend on no clock, so they use what the labs leave


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="scripts/test", usage="see scripts/test --help", allow_abbrev=False)
    for flag in ("--all", "--shard", "--frozen", "--coverage", "--list"):
        parser.add_argument(flag, action="store_true")
    parser.add_argument("--commit")
    parser.add_argument("--tier", choices=TIERS)
    parser.add_argument("--changed", nargs="?", const="HEAD")
    parser.add_argument("--only", action="append", choices=STAGES, default=[])
    parser.add_argument("--unit", action="append_const", const="unit", dest="only")
    parser.add_argument("--match", default="")
    parser.add_argument("--switches")
    options = parser.parse_args()
    options.is_narrowed = bool(options.only or options.match or options.changed or options.tier or options.coverage)
    if (options.shard or options.commit) and (not options.all or options.is_narrowed):
        parser.error("--shard and --commit go with --all, and with no other selection")
    try:
        re.compile(options.match)
    except re.error as error:
        parser.error(f"--match: {error}")
    return options


def read(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def changed_parts(parts: list[Part], since: str) -> list[Part]:
    files = (git(ROOT, "diff", "--name-only", "--no-renames", "-z", since, "--") + "\0" +
             git(ROOT, "ls-files", "--others", "--exclude-standard", "-z")).split("\0")
    files = [file for file in files if file]
    folders = parse_folders(read("tests/plan/folders.txt"))
    names = {name for file in files for name in affected_by(file, parts, folders, read)}
    new_files = sorted(set(files) - set(read("tests/tidy/first_release.txt").split()))
    lintable = [file for file in new_files if (ROOT / file).is_file() and not file.endswith((".md", ".txt"))]
    names |= {"tidy"} if files else set()
    return ([part for part in parts if part.name in names] +
            [replace(part, command=("scripts/lint", *lintable), cpu_s=None) for part in parts
             if part.name == "lint" and lintable])


def choose(parts: list[Part], options: argparse.Namespace) -> list[Part]:
    if options.coverage:
        return [Part("coverage", "all", "unit", None, None, (), ("tests/plan/stage", "coverage", options.match))]
    if options.changed:
        return matching(changed_parts(parts, options.changed), options.only, options.match)
    if options.tier or options.all or not options.is_narrowed:
        tiers = [options.tier] if options.tier else TIERS if options.all else ["test"]
        return matching(of_tiers(parts, tiers), options.only, options.match)
    return (matching(of_tiers(parts, ["test", "ci"]), options.only, options.match) or
            matching(of_tiers(parts, ["all"]), options.only, options.match))


def complete(table: list[Part], chosen: list[Part]) -> list[Part]:
    """Adds what the chosen parts need. Without root, the labs become one skipped check."""
    if os.geteuid() and any(part.is_lab for part in chosen):
        chosen = [part for part in chosen if not part.is_lab]
        chosen.append(Part("labs", "test", "tidy", None, None, (), ("echo", "ok - labs # SKIP they need root")))
    by_name = {part.name: part for part in table + chosen}
    return with_needs(list(by_name.values()), [part.name for part in chosen])


def command_of(part: Part, switches: Optional[str]) -> list[str]:
    """After a signal to stop, `timeout` kills a part that has not ended within a minute."""
    variables = list(part.command[:part.command.index(part.script)])
    words = list(part.command[len(variables):])
    if not part.is_lab:
        idle = ["chrt", "--idle", "0"] if part.stage in IDLE_STAGES else []
        return ["env", *variables, "timeout", "-k", "60", "0", *idle, *words]
    if switches and re.search("/e2e/(node|faults)/", part.script):
        variables.append(f"LAB_SWITCHES={switches}")
    limit_s = os.environ.get("E2E_TIMEOUT_S", "3600" if part.tier == "all" else "1200")
    return ["env", "LAB_SWITCHES=", *variables, f"LOG_DIR={LOGS}/labs/{part.name}", "timeout", "-k", "60", limit_s,
            "bash", *words]


def install_packages(parts: list[Part]) -> bool:
    groups = ["build", "run", "test", "package"]
    groups += ["vm"] if any(part.stage == "vm" for part in parts) else []
    groups += ["cross", "released", "site"] if any(part.tier == "all" and part.is_lab for part in parts) else []
    return bool(os.geteuid()) or subprocess.run(["scripts/packages", *groups], check=False).returncode == 0


def name_of_checkout() -> str:
    if not (ROOT / ".git").exists():
        return "-"
    return git(ROOT, "rev-parse", "--short=8", "HEAD") + (".dirty" if git(ROOT, "status", "--porcelain") else "")


def run_frozen(options: argparse.Namespace) -> int:
    """Starts the copy's own scripts/test, which inherits the lock."""
    (ROOT / "build").mkdir(exist_ok=True)
    lock = os.open(ROOT / "build/frozen.lock", os.O_RDWR | os.O_CREAT, 0o600)
    os.set_inheritable(lock, True)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        sys.exit("scripts/test: another run of --all is using build/frozen")
    freeze(ROOT, options.commit or "HEAD", ROOT / "build/frozen")
    print("Testing a copy of the commit in build/frozen, which also has the logs. Uncommitted changes are not in it.",
          flush=True)
    script = ROOT / "build/frozen/scripts/test"
    os.execv(script, [script, "--all", "--frozen", *["--shard"] * options.shard,
                      *(["--switches", options.switches] if options.switches else [])])


def run(table: list[Part], chosen: list[Part], options: argparse.Namespace) -> int:
    commit = name_of_checkout()
    passed_folder = ROOT / "build/passed" / (commit + (f"-{options.switches}" if options.switches else ""))
    earlier = load_passed(passed_folder) if options.frozen else {}
    parts = complete(table, [part for part in chosen if part.name not in earlier])
    if not install_packages(parts):
        return 1
    LOGS.mkdir(parents=True, exist_ok=True)
    for part in parts:
        shutil.rmtree(LOGS / "labs" / part.name, ignore_errors=True)
    jobs = Jobs(LOGS, lambda part: command_of(part, options.switches), int(os.environ.get("TEST_JOBS", "4")),
                is_strict=os.environ.get("CI") == "true")

    def say(text: str) -> None:
        print(part_report.progress(jobs.seconds(), len(jobs.results), len(parts), text), flush=True)

    def on_end(part: Part, result: Result) -> None:
        say(f"{part.name:<30} {part_report.word_of(result)}" + f", see build/log/{part.name}.log" * bool(result.failed))
        if options.frozen and part.stage not in PREPARATIONS:
            save_if_passed(passed_folder, part.name, result)

    def fits(part: Part, seconds: int) -> bool:
        return not options.shard or seconds + (part.wall_s or UNKNOWN_WALL_S) <= SHARD_S

    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGALRM):
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, lambda *_: jobs.stop())
    signal.alarm(SHARD_S if options.shard else 0)
    jobs.run(parts, fits, on_end, lambda: say("running: " + " ".join(part.name for part in jobs.running)))
    results = {**earlier, **jobs.results}
    shown = [part for part in table if part.name in earlier and part not in parts] + parts
    is_whole = all(part.name in results for part in shown)
    if options.frozen and not is_whole:
        print(f"\nTo go on: scripts/test --all{' --shard' * options.shard} --commit {commit}")
    if options.coverage and is_whole and not results["coverage"].failed:
        print(read("build/log/coverage.txt"))
    print(part_report.summary(commit, shown, results, jobs.seconds()))
    return 0 if is_whole and not any(result.failed for result in results.values()) else 1


def main() -> int:
    options = parse_options()
    os.chdir(ROOT)
    os.environ.setdefault("TROUPE_TEST_PATIENCE_S", "60")
    if options.all and not (options.is_narrowed or options.frozen or options.list) and (ROOT / ".git").exists():
        return run_frozen(options)
    table = parse_parts(read("tests/plan/parts.txt"))
    chosen = choose(table, options)
    if not chosen and options.changed:
        print(f"Nothing to test: no such file differs from {options.changed}. `--changed HEAD~` tests the last commit.")
        return 0
    if not chosen:
        sys.exit("scripts/test: no part matches; `scripts/test --all --list` prints all")
    if options.list:
        print("\n".join(f"{part.name:<30} {part.tier:<5} {part.stage}" for part in chosen))
        return 0
    return run(table, chosen, options)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except subprocess.CalledProcessError:
        sys.exit("scripts/test: git has failed")
    except ValueError as problem:
        sys.exit(f"scripts/test: tests/plan/parts.txt: {problem}")
