"""part_table - reads the tables of tests/plan, and selects the parts of a run. Pure."""
import re
from dataclasses import dataclass
from pathlib import PurePosixPath
from typing import Callable, Iterable, Optional

TIERS = ("test", "ci", "all")
STAGES = ("tidy", "unit", "simulate", "asan", "tsan", "fuzz", "lint", "e2e", "vm")
PREPARATIONS = ("build", "fetch")  # these run only for parts that need them


@dataclass(frozen=True)
class Part:
    name: str
    tier: str
    stage: str
    cpu_s: Optional[int]  # the budget; None: it has none
    wall_s: Optional[int]  # the usual duration; None: not known
    needs: tuple[str, ...]
    command: tuple[str, ...]  # may begin with VARIABLE=VALUE

    @property
    def script(self) -> str:
        return next(word for word in self.command if "=" not in word)

    @property
    def is_lab(self) -> bool:
        return self.stage in ("e2e", "vm")


def rows_of(text: str) -> list[list[str]]:
    return [line.split() for line in text.splitlines() if line.strip() and not line.startswith("#")]


def parse_parts(text: str) -> list[Part]:
    """Raises ValueError for a wrong row. A part stands below the parts that it needs."""
    parts: dict[str, Part] = {}
    for row in rows_of(text):
        if len(row) < 7:
            raise ValueError(f"{row[0]}: the row has too few columns")
        name, tier, stage, cpu, wall, needed, *command = row
        needs = () if needed == "-" else tuple(needed.split(","))
        if name in parts or tier not in TIERS or stage not in STAGES + PREPARATIONS:
            raise ValueError(f"{name}: the name is taken, or the tier or the stage is unknown")
        if not set(needs) <= set(parts):
            raise ValueError(f"{name}: it needs a part that is not above it")
        parts[name] = Part(name, tier, stage, None if cpu == "-" else int(cpu), None if wall == "-" else int(wall),
                           needs, tuple(command))
    return list(parts.values())


def parse_folders(text: str) -> dict[str, list[str]]:
    return {row[0]: row[1:] for row in rows_of(text)}


def with_needs(parts: list[Part], names: Iterable[str]) -> list[Part]:
    """Returns the named parts and all that they need, in the order of the table."""
    wanted = set(names)
    for part in reversed(parts):
        if part.name in wanted:
            wanted.update(part.needs)
    return [part for part in parts if part.name in wanted]


def of_tiers(parts: list[Part], tiers: Iterable[str]) -> list[Part]:
    return [part for part in parts if part.tier in tiers and part.stage not in PREPARATIONS]


def matching(parts: list[Part], stages: list[str], pattern: str) -> list[Part]:
    return [part for part in parts if (not stages or part.stage in stages) and re.search(pattern, part.name)]


def rows_for(path: str, folders: dict[str, list[str]]) -> list[str]:
    """Returns the keys that apply to a file: itself, each folder above it, and "*.SUFFIX"."""
    file = PurePosixPath(path)
    return [key for key in (path, *map(str, file.parents), "*" + file.suffix) if key in folders]


def affected_by(path: str, parts: list[Part], folders: dict[str, list[str]], read: Callable[[str], str]) -> set[str]:
    """Returns the parts that a change of this file can break. For a file that no table has, that is the first tier."""
    keys = rows_for(path, folders)
    names = {name for key in keys for name in folders[key]}
    file = PurePosixPath(path).name
    own = [part for part in parts if part.is_lab and part.script == path]
    users = own or [part for part in parts if part.is_lab and path.startswith(("tests/e2e/", "tests/vm/"))
                    and f"/{file}" in read(part.script)]
    if users:
        first_tier = min(TIERS.index(part.tier) for part in users)
        names |= {part.name for part in users if TIERS.index(part.tier) == first_tier}
    elif not any(not key.startswith("*") or key == "*.md" for key in keys):
        names |= {part.name for part in of_tiers(parts, ["test"])}
    return names
