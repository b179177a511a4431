"""frozen_copy - a checkout of one commit for `scripts/test --all`, and the parts that have passed on a commit.

The copy keeps its folder build/ between commits, with old releases and the disks of virtual machines.
"""
import json
import subprocess
from dataclasses import asdict
from pathlib import Path

from part_jobs import Result


def git(folder: Path, *words: str) -> str:
    """Raises CalledProcessError if git fails."""
    return subprocess.run(["git", "--no-optional-locks", "-c", "safe.directory=*", "-C", str(folder), *words],
                          stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def freeze(root: Path, revision: str, copy: Path) -> None:
    commit = git(root, "rev-parse", "--verify", f"{revision}^{{commit}}")
    git(root, "init", "--quiet", str(copy))
    git(copy, "fetch", "--quiet", "--update-shallow", "--upload-pack", "git -c 'safe.directory=*' upload-pack", str(root),
        commit)
    git(copy, "checkout", "--quiet", "--force", "--detach", commit)
    git(copy, "clean", "--quiet", "--force", "-d")


def load_passed(folder: Path) -> dict[str, Result]:
    """A damaged file counts as a part that has not run."""
    passed = {}
    for file in folder.glob("*.json"):
        try:
            passed[file.stem] = Result(**json.loads(file.read_text()))
        except (ValueError, TypeError):
            pass
    return passed


def save_if_passed(folder: Path, name: str, result: Result) -> None:
    if not result.failed and not result.skipped:
        folder.mkdir(parents=True, exist_ok=True)
        (folder / f"{name}.json").write_text(json.dumps(asdict(result)))
