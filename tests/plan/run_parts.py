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
    if (options.shard or options.commit or options.changed) and not is_clone():
        parser.error("--shard, --commit and --changed need a clone, and this folder has no .git")
    jobs = os.environ.get("TEST_JOBS") or "4"
    if not re.fullmatch("[1-9][0-9]*", jobs):
        parser.error(f"TEST_JOBS is '{jobs}'; it must be the number of labs that run at a time")
    options.labs_max = int(jobs)
    try:
        re.compile(options.match)
    except re.error as error:
        parser.error(f"--match: {error}")
    return options


def is_clone() -> bool:
    return (ROOT / ".git").exists()


def trust_clone() -> None:
    """Lets the git of each part read a clone that belongs to another user. Root runs its scripts anyway."""
    count = int(os.environ.get("GIT_CONFIG_COUNT") or 0)
    os.environ.update({"GIT_CONFIG_COUNT": str(count + 1), f"GIT_CONFIG_KEY_{count}": "safe.directory",
                       f"GIT_CONFIG_VALUE_{count}": str(ROOT)})


def lock_folder(path: str) -> int:
    """Returns the file descriptor that holds the lock. Exits if another run holds it."""
    (ROOT / path).mkdir(parents=True, exist_ok=True)
    lock = os.open(ROOT / path, os.O_RDONLY)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        sys.exit(f"scripts/test: another run is using {path}")
    return lock


def show(text: str) -> bool:
    """Prints a text. Returns False if the terminal or the reader of the pipe is gone."""
    try:
        print(text, flush=True)
    except OSError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return False
    return True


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
    early, late = (matching(of_tiers(parts, tiers), options.only, options.match) for tiers in (TIERS[:2], TIERS[2:]))
    if early and late and options.match:
        print("Only with --all:", *(part.name for part in late), file=sys.stderr)
    return early or late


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
    limit_s = os.environ.get("E2E_TIMEOUT_S", "3600" if part.tier == "all" or part.stage == "vm" else "1200")
    return ["env", "LAB_SWITCHES=", *variables, f"LOG_DIR={LOGS}/labs/{part.name}", "timeout", "-k", "60", limit_s,
            "bash", *words]


def install_packages(parts: list[Part]) -> bool:
    """Without root it only names the missing packages: the user may have their files from elsewhere."""
    if os.geteuid():
        subprocess.run(["scripts/packages", "build"], check=False)
        return True
    groups = ["build", "run", "test", "package"]
    groups += ["vm"] if any(part.stage == "vm" for part in parts) else []
    groups += ["cross", "released", "site"] if any(part.tier == "all" and part.is_lab for part in parts) else []
    return subprocess.run(["scripts/packages", *groups], check=False).returncode == 0


def name_of_checkout() -> str:
    if not is_clone():
        return "-"
    return git(ROOT, "rev-parse", "--short=8", "HEAD") + (".dirty" if git(ROOT, "status", "--porcelain") else "")


def run_frozen(options: argparse.Namespace) -> int:
    """Starts the copy's own scripts/test, which inherits the lock."""
    os.set_inheritable(lock_folder("build/frozen"), True)
    freeze(ROOT, options.commit or "HEAD", ROOT / "build/frozen")
    show("Testing a copy of the commit in build/frozen. Uncommitted changes are not in it.")
    script = ROOT / "build/frozen/scripts/test"
    os.execv(script, [script, "--all", "--frozen", *["--shard"] * options.shard,
                      *(["--switches", options.switches] if options.switches else [])])


def run(table: list[Part], chosen: list[Part], options: argparse.Namespace) -> int:
    lock_folder("build/log")
    logs = "build/frozen/build/log" if options.frozen else "build/log"  # as seen from where the command was typed
    commit = name_of_checkout()
    passed_folder = ROOT / "build/passed" / (commit + (f"-{options.switches}" if options.switches else ""))
    earlier = load_passed(passed_folder) if options.frozen else {}
    parts = complete(table, [part for part in chosen if part.name not in earlier])
    if not install_packages(parts):
        return 1
    for part in parts:
        shutil.rmtree(LOGS / "labs" / part.name, ignore_errors=True)
    jobs = Jobs(LOGS, lambda part: command_of(part, options.switches), options.labs_max,
                is_strict=os.environ.get("CI") == "true")

    def say(text: str) -> None:
        if not show(part_report.progress(jobs.seconds(), len(jobs.results), len(parts), text)):
            jobs.stop()

    def on_end(part: Part, result: Result) -> None:
        say(f"{part.name:<30} {part_report.word_of(result)}" + f", see {logs}/{part.name}.log" * bool(result.failed))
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
        switches = f" --switches {options.switches}" if options.switches else ""
        show(f"\nTo go on: scripts/test --all{' --shard' * options.shard} --commit {commit}{switches}")
    if options.coverage and is_whole and not results["coverage"].failed:
        show(read("build/log/coverage.txt"))
    show(part_report.summary(commit, shown, results, jobs.seconds(), logs))
    return 0 if is_whole and not any(result.failed for result in results.values()) else 1


def main() -> int:
    options = parse_options()
    os.chdir(ROOT)
    os.environ.setdefault("TROUPE_TEST_PATIENCE_S", "60")
    trust_clone()
    if options.all and not (options.is_narrowed or options.frozen or options.list) and is_clone():
        return run_frozen(options)
    table = parse_parts(read("tests/plan/parts.txt"))
    chosen = choose(table, options)
    if not chosen and options.changed:
        print(f"Nothing to test: the changes since {options.changed} affect no such part. `--changed HEAD~` tests the "
              "last commit.")
        return 0
    if not chosen:
        sys.exit("scripts/test: no part matches; `scripts/test --all --list` prints all")
    if options.list:
        show("\n".join(f"{part.name:<30} {part.tier:<5} {part.stage}" for part in chosen))
        return 0
    return run(table, chosen, options)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except subprocess.CalledProcessError:
        sys.exit("scripts/test: git has failed")
    except OSError as problem:
        sys.exit(f"scripts/test: {problem.filename}: {problem.strerror}")
    except KeyboardInterrupt:
        sys.exit(130)
    except ValueError as problem:
        sys.exit(f"scripts/test: tests/plan/parts.txt: {problem}")
